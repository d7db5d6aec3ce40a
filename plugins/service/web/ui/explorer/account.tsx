// SPDX-License-Identifier: Apache-2.0
import { aliasOf, ethereumAddress, formatAddress, InputError, parseAddress } from '@vtchain/client';
import {
  Address, Amount, AssetName, Card, client, ErrorNotice, Facts, formatNumber, Hash, Heading,
  HoldList, holdText, href, labelOf, Loaded, loadHolds, Notice, pick, Table, useRoute,
  UserText,
} from '../common/index.js';
import { Statement } from '../common/statement.js';
import { PAGE_SIZE, useLive } from './data.js';
import { hasEvm, resolve } from './evm.js';
import { useChain, useHeight } from './live.js';
import { Native, ProofMark, ProofNote, type ChainProps, type ViewProps } from './parts.js';
import { askHoldings, checkHoldings, useRetry, withProof } from './proofs.js';
import { t } from './strings.js';
import { History } from './transactions.js';

type AccountProps = ChainProps & { address: string };

/** Gives an address the prefix of the chain, as the index stores it. */
export function useAddress(chain: string, text: string): { address?: string; error?: unknown } {
  const prefix = useChain(chain)?.parent ? 'vs' : 'vt';
  try {
    return { address: formatAddress(parseAddress(aliasOf(text)), prefix) };
  } catch {
    return { error: new InputError(t('badAddress', { text })) };
  }
}

export function Account({ chain, id }: ViewProps) {
  const { address, error } = useAddress(chain, id);
  if (!address) return <><Heading title={t('account')} /><ErrorNotice error={error} /></>;
  return (
    <>
      <Heading title={t('account')} subtitle={<Hash value={address} full />} />
      <ContractHint chain={chain} address={address} />
      <div class="grid">
        <Balances chain={chain} address={address} />
        <Standing chain={chain} address={address} />
      </div>
      <Holds chain={chain} address={address} />
      <AccountHistory chain={chain} address={address} />
    </>
  );
}

export function AccountHistory({ chain, address }: AccountProps) {
  return (
    <Statement chain={chain} address={address} refresh={useHeight(chain)}
      party={(other, full) => <Address value={other} full={full} />}
      link={(id, label) => <a href={href([chain, 'tx', id])}>{label}</a>}>
      {() => <History chain={chain} subject={{ address }} />}
    </Statement>
  );
}

function ContractHint({ chain, address }: AccountProps) {
  const { data } = useLive(chain, (signal) => resolve(chain, address, signal), address);
  if (data?.isContract) {
    return (
      <Notice title={t('isContract')}>
        <a href={href([chain, 'contract', data.address])}>{t('openContract')}</a>
      </Notice>
    );
  }
  return !data || data.address === address ? null
    : <Notice title={t('isAlias')}><Address value={data.address} full /></Notice>;
}

export function Balances({ chain, address }: AccountProps) {
  const { path, query: search } = useRoute();
  const after = search.get('after') ?? undefined;
  const query = useLive(chain, (signal) => withProof(
    chain,
    (proof, options) => askHoldings(chain, { address, after, count: PAGE_SIZE }, proof, options),
    (answer, options) => checkHoldings(chain, address, answer, options),
    signal,
  ), address, after);
  useRetry(query);
  const verdict = query.data?.verdict;
  const mark = verdict && <ProofMark chain={chain} verdict={verdict} />;
  return (
    <Card title={t('balances')} actions={mark}>
      <Loaded query={query}>{({ answer: { balances, nonce, next }, verdict }) => (
        <>
          <div class={verdict.state === 'false' ? 'balances false' : 'balances'}>
            <Facts items={[
              ...balances.map((balance) => [
                <AssetName chain={chain} asset={balance.asset} />,
                <Amount value={balance.amount} symbol={labelOf(balance)} />,
              ] as const),
              balances.length === 0 && [t('assets'), <span class="muted">{t('none')}</span>],
              [t('nonce'), formatNumber(nonce)],
            ]} />
          </div>
          {next && <a href={href(path, { after: next })}>{t('moreAssets')}</a>}
          <ProofNote verdict={verdict} />
        </>
      )}</Loaded>
    </Card>
  );
}

function Holds({ chain, address }: AccountProps) {
  const query = useLive(chain, async (signal) =>
    ({ holds: await loadHolds(chain, address, signal) }), address);
  return (
    <Card title={holdText('holds')} actions={<ProofMark chain={chain} />} flush>
      <Loaded query={query}>{({ holds }) => <HoldList chain={chain} holds={holds} />}</Loaded>
    </Card>
  );
}

/** What an account has staked, and the roles that a registrar has certified. */
function Standing({ chain, address }: AccountProps) {
  const query = useLive(chain, async (signal) => {
    const stake = await client(chain).call('stake.get', { address }, { signal });
    const bound = await client(chain)
      .call('certificates.participant', { account: address }, { signal });
    // A light node knows neither, and others may tell them only to the account's owner.
    const [policy, keys] = await Promise.all([
      client(chain).call('permissions.get', { address }, { signal }).catch(() => null),
      client(chain).call('account.keys', { address }, { signal }).catch(() => null)]);
    const status = policy?.account?.revoked_on_main ? 'revoked' : policy?.account?.status;
    const ended = status === 'revoked' ? pick(['Revoked', '已吊销'])
      : status === 'expired' && t('expired');
    const key = keys?.key !== address && keys?.key;
    return { stake, bound: bound.value, ended, key, isEvm: await hasEvm(chain, signal) };
  }, address);
  const none = <span class="muted">{t('none')}</span>;
  return (
    <Card title={t('standing')} actions={<ProofMark chain={chain} />}>
      <Loaded query={query}>{({ stake: { staked, vote, leaving }, bound, ended, key, isEvm }) => (
        <>
          <Facts items={[
            isEvm && [t('ethereumAddress'), <Hash value={ethereumAddress(address)} full />],
            [t('staked'), <Native chain={chain} value={staked} />],
            [t('votesFor'), vote ? <Address value={vote} /> : none],
            !!key && [pick(['Key replaced by', '密钥已更换为']), <Hash value={key} />],
            [t('certificate'), ended ? <b>{ended}</b>
              : bound ? <Hash value={bound.certificate} /> : none],
            [t('roles'), !ended && bound?.roles ? <UserText text={bound.roles} /> : none],
          ]} />
          {leaving.length > 0 && (
            <Table label={t('unbonding')} rows={leaving} columns={[
              { title: t('unbonding'), cell: (row) => <Native chain={chain} value={row.amount} /> },
              { title: t('freeAt'), cell: (row) => formatNumber(row.free_at), isNumeric: true },
            ]} />
          )}
        </>
      )}</Loaded>
    </Card>
  );
}
