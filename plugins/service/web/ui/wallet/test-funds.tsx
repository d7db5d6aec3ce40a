// SPDX-License-Identifier: Apache-2.0
// Asks `vtchain dev` to pay the account. No key of the network comes to the browser.
import { InputError } from '@vtchain/client';
import { sleep } from '@vtchain/client/transport';
import { Amount, Button, client, Dialog, Notice, useTask } from '../common/index.js';
import { loadBalances, refresh, type Chain } from './chains.js';
import { ChainField, Problem, useChain, type ViewProps } from './parts.js';
import { t } from './strings.js';

const POLL_MS = 300;
const PATIENCE_MS = 60_000;

async function requestFunds(chain: Chain, address: string) {
  const balance = () => client(chain.name).balance(address);
  const before = await balance();
  const response = await fetch(`/faucet/${chain.name}/${address}`, { method: 'POST' });
  if (!response.ok) throw new InputError(t('testFundsBusy'));
  const deadline = performance.now() + PATIENCE_MS;
  while ((await balance()) === before) {
    if (performance.now() > deadline) throw new InputError(t('testFundsLate'));
    await sleep(POLL_MS);
  }
  refresh();
  return { chain: chain.name, token: (await loadBalances(chain.name, address))[0]! };
}

export function TestFunds({ account, chains, onClose }: ViewProps & { onClose: () => void }) {
  const chain = useChain(chains);
  const task = useTask(() => requestFunds(chain, account.address));
  const paid = task.outcome?.value;
  return (
    <Dialog title={t('testFunds')} onClose={onClose}>
      <p>{t('testFundsHelp')}</p>
      <ChainField chains={chains} />
      <Problem error={task.error} />
      {paid && (
        <Notice tone="good" title={t('balanceOn', { chain: paid.chain })}>
          <Amount value={paid.token.amount} symbol={paid.token.symbol} />
        </Notice>
      )}
      <div class="row end">
        <Button variant="primary" isBusy={task.isBusy} onClick={() => task.run()}>
          {t('requestFunds')}
        </Button>
      </div>
    </Dialog>
  );
}
