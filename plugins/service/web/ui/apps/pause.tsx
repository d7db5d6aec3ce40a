// SPDX-License-Identifier: Apache-2.0
// Pauses and resumes contracts: at once for their owner, and by a vote for a governor.
import { useState } from 'preact/hooks';
import { isSameAddress } from '../common/emissions.js';
import {
  Button, calmClock, Card, catalogue, client, Dialog, ErrorNotice, Notice, refresh, useQuery,
  useStore, useTask,
} from '../common/index.js';
import { findWallet } from '../common/wallet-link.js';
import type { Signing } from './signing.js';

const t = catalogue({
  application: ['Pause or resume the application', '暂停或恢复应用'],
  contract: ['Pause or resume the contract', '暂停或恢复合约'],
  pause: ['Pause', '暂停'],
  resume: ['Resume', '恢复'],
  pauseVote: ['Vote to pause', '投票暂停'],
  resumeVote: ['Vote to resume', '投票恢复'],
  pauseHelp: [
    'Every call will fail, also one that takes funds out. Timers will wait. The contracts’ orders '
      + 'on the exchange are cancelled, and do not come back.',
    '所有调用都将失败，包括取回资金；定时器将等待。合约在交易所的挂单将被撤销，且不会恢复。',
  ],
  resumeHelp: ['Calls will work again, and overdue timers will run.', '调用将恢复，已到期的定时器将随即运行。'],
  count: ['Contracts that this affects: {count}.', '涉及 {count} 个合约。'],
  governed: ['Only the governors can end a pause of theirs.', '治理者作出的暂停只能由治理者解除。'],
  voted: ['Your vote is in. It takes effect once enough governors agree.', '已投票，足够多的治理者同意后即生效。'],
  cancel: ['Cancel', '取消'],
});

export function useContracts(chain: string, addresses: readonly string[]) {
  const load = (signal: AbortSignal) => Promise.all(addresses.map((address) =>
    client(chain).call('contract.get', { address, count: 1 }, { signal })));
  return useQuery(load, [chain, ...addresses], useStore(calmClock)).data ?? [];
}

type Props = { addresses: readonly string[]; signing: Signing; what: 'application' | 'contract' };

export function PauseCard({ addresses, signing, what }: Props) {
  const [node, account] = [client(signing.chain), useStore(signing.account)];
  const all = useContracts(signing.chain, account ? addresses : []);
  const isGovernor = useQuery(() => node.call('chain.params', {}), [signing.chain]).data?.parameters
    .some(({ name, value }) => name.startsWith('governors.') && isSameAddress(value, account));
  const owned = all.filter(({ owner }) => isSameAddress(owner, account));
  const governed = isGovernor ? all : [];
  const having = (list: typeof all, ...states: string[]) =>
    list.filter(({ status }) => states.includes(status)).map(({ contract }) => contract);
  const choices = ([
    ['pause', false, having(owned, 'active', 'migrating')],
    ['resume', false, having(owned, 'paused')],
    ['pause', true, having(governed, 'active', 'migrating', 'paused')],
    ['resume', true, having(governed, 'paused_by_governors')],
  ] as const).map(([act, as_governor, contracts]) =>
    ({ act, as_governor, contracts, label: as_governor ? `${act}Vote` as const : act }));
  const open = choices.filter(({ contracts }) => contracts.length > 0);
  const [question, ask] = useState<string>();
  const asked = open.find(({ label }) => label === question);
  // A compound transaction cannot hold these, so the wallet signs one for each contract.
  const task = useTask(async ({ act, as_governor, contracts, label }: (typeof open)[number]) => {
    ask(undefined);
    const list = contracts.map((contract) =>
      ({ action: { kind: 'manage', payload: { act, contract, as_governor } } as const }));
    const signed = await findWallet().sign(list, await signing.request());
    for (const one of signed) await node.submit(one);
    await Promise.all(signed.map((one) => node.wait(one))).finally(refresh);
    return as_governor && label;
  });
  const needsVotes = open.some(({ label }) => label === task.outcome?.value);
  return owned.length + governed.length === 0 ? null : (
    <Card title={t(what)}>
      <div class="stack">
        {having(all, 'paused_by_governors').length > 0 && <p>{t('governed')}</p>}
        {needsVotes && <Notice>{t('voted')}</Notice>}
        <ErrorNotice error={task.error} />
        <div class="row">
          {open.map(({ label }) =>
            <Button isBusy={task.isBusy} onClick={() => ask(label)}>{t(label)}</Button>)}
        </div>
      </div>
      {asked && (
        <Dialog title={t(asked.label)} onClose={() => ask(undefined)}>
          <p>{t(`${asked.act}Help`)} {t('count', { count: asked.contracts.length })}</p>
          <div class="row end">
            <Button onClick={() => ask(undefined)}>{t('cancel')}</Button>
            <Button variant="danger" onClick={() => task.run(asked)}>{t(asked.label)}</Button>
          </div>
        </Dialog>
      )}
    </Card>
  );
}
