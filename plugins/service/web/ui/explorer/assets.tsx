// SPDX-License-Identifier: Apache-2.0
import { GAS, TOKEN, type ApiAssetGetResult } from '@vtchain/client';
import {
  Address, Amount, Badge, Card, ChainName, client, ControlFacts, controlText, Facts, Hash, Heading,
  href, labelOf, Loaded, locale, OriginWarning, useAsset, UserText,
} from '../common/index.js';
import { useIndex, useLive } from './data.js';
import {
  PagedTable, ProofMark, ProofNote, Sections, useFrom, type ChainProps, type ViewProps,
} from './parts.js';
import { checkAsset, useRetry, withProof, type Verdict } from './proofs.js';
import { t } from './strings.js';
import { History } from './transactions.js';

function NativeBadge({ id }: { id: string }) {
  if (id !== TOKEN && id !== GAS) return null;
  return <Badge tone="info">{t(id === TOKEN ? 'token' : 'gasAsset')}</Badge>;
}

/** The index has no supply for the token and the gas asset. */
function NativeSupply({ chain, id }: ChainProps & { id: string }) {
  const { data } = useLive(chain, (signal) =>
    client(chain).call('asset.get', { asset: id }, { signal }), id);
  return data ? <Amount value={data.supply} /> : null;
}

/** The index has only the symbol, so the node is asked for the label. */
function AssetLink({ chain, id, symbol }: ChainProps & { id: string; symbol: string }) {
  const text = useAsset(chain, id)?.symbol ?? symbol;
  return <a href={href([chain, 'asset', id])}><strong><UserText text={text} /></strong></a>;
}

export function Assets({ chain }: ChainProps) {
  const query = useIndex(chain, 'assets', { from: useFrom() });
  return (
    <>
      <Heading title={t('assets')} subtitle={t('symbolsHelp')} />
      <Card flush>
        <PagedTable label={t('assets')} query={query} columns={[
          { title: t('symbol'), cell: ({ id, symbol }) => <>
            <AssetLink chain={chain} id={id} symbol={symbol} />
            {' '}<NativeBadge id={id} />
          </> },
          { title: t('name'), cell: ({ name }) => <UserText text={name} /> },
          { title: t('id'), cell: ({ id }) => <Hash value={id} /> },
          { title: t('issuer'), cell: ({ issuer }) => issuer && <Address value={issuer} /> },
          { title: t('supply'), isNumeric: true, cell: ({ id, supply }) =>
            supply ? <Amount value={supply} /> : <NativeSupply chain={chain} id={id} /> },
        ]} />
      </Card>
    </>
  );
}

export function Asset({ chain, id, tab }: ViewProps) {
  const isNative = id === TOKEN || id === GAS;
  const query = useLive<{ answer: ApiAssetGetResult; verdict?: Verdict }>(chain, async (signal) => {
    const ask = (proof: boolean, options = { signal } as object) =>
      client(chain).call('asset.get', { asset: id, proof }, options);
    // The token and the gas asset have no entry in the state that a proof could show.
    if (isNative) return { answer: await ask(false) };
    return withProof(chain, ask, checkAsset.bind(null, chain, id), signal);
  }, id);
  useRetry(query);
  return (
    <>
      <Heading title={`${t('asset')} ${labelOf(query.data?.answer ?? {})}`}
        subtitle={<Hash value={id} full />}><NativeBadge id={id} /></Heading>
      <Loaded query={query}>{({ answer, verdict }) => (
        <>
          <OriginWarning {...answer} />
          <Card title={t('details')} actions={<ProofMark chain={chain} verdict={verdict} />}>
            <Facts items={[
              !!answer.name && [t('name'), <UserText text={answer.name} />],
              !!answer.origin_chain && [t('originChain'),
                <ChainName id={answer.origin_chain} name={answer.origin_name} />],
              !!answer.issuer && [t('issuer'), <Address value={answer.issuer} full />],
              [t('supply'), <Amount value={answer.supply} symbol={labelOf(answer)} />],
              [t('supplyMax'), answer.supply_max === '0' ? t('unlimited')
                : <Amount value={answer.supply_max} symbol={labelOf(answer)} />],
              [t('decimals'), answer.decimals],
            ]} />
            {verdict && <ProofNote verdict={verdict} />}
          </Card>
          {!!answer.controls?.length && (
            <Card title={controlText('controls')} actions={<ProofMark chain={chain} />}>
              <ControlFacts asset={answer} />
            </Card>
          )}
          <Sections path={[chain, 'asset', id]} tab={tab} views={{
            holders: () => <Holders chain={chain} asset={answer} />,
            ...(!isNative && {
              history: () => <History chain={chain} subject={{ asset: id }} />,
            }),
          }} />
        </>
      )}</Loaded>
    </>
  );
}

function Holders({ chain, asset }: ChainProps & { asset: ApiAssetGetResult }) {
  const query = useIndex(chain, 'holders', { asset: asset.id, from: useFrom() });
  const share = (amount: string) => Math.min(Number(amount) / Number(asset.supply), 1);
  const percent = { style: 'percent', minimumFractionDigits: 2 } as const;
  return (
    <Card flush>
      <PagedTable label={t('holders')} query={query} columns={[
        { title: t('account'), cell: ({ address }) => <Address value={address} full /> },
        { title: t('balance'), cell: ({ amount }) => <Amount value={amount} />, isNumeric: true },
        { title: t('share'), isNumeric: true, cell: ({ amount }) => <>
          {share(amount).toLocaleString(locale(), percent)}
          <span class="share" style={{ '--share': share(amount) }} />
        </> },
      ]} />
    </Card>
  );
}
