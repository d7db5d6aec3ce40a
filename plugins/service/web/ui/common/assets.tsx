// SPDX-License-Identifier: Apache-2.0
import { formatAmount, GAS, TOKEN } from '@vtchain/client';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { client, session } from './node.js';
import { Notice } from './notices.js';
import { useQuery } from './query.js';
import { t } from './strings.js';
import { Amount, formatNumber, Hash, Links, UserText } from './values.js';

/** How long it is assumed that the chain of a voucher has not closed. */
const VOUCHER_CACHE_MS = 3000;
/** How long it is assumed that an asset without a label has got no namesake. */
const SYMBOL_CACHE_MS = 60_000;

export interface NamedAsset {
  label?: string;
  symbol?: string;
  origin_closed?: boolean;
}

/**
 * What people see in place of a symbol. It tells look-alikes apart, names the chain that a foreign
 * asset comes from, and says in the page's language if that chain has closed.
 */
export function labelOf({ label, symbol, origin_closed }: NamedAsset): string {
  const name = label ?? symbol ?? '';
  return origin_closed ? t('unredeemable', { label: name }) : name;
}

/** The label of one of a market's two assets. */
export function sideLabel<S extends 'base' | 'quote'>(
  market: { [K in keyof NamedAsset as `${S}_${K}`]: NamedAsset[K] },
  side: S,
): string {
  const field = <K extends keyof NamedAsset>(name: K) =>
    (market as Record<string, unknown>)[`${side}_${name}`] as NamedAsset[K];
  return labelOf({
    label: field('label'), symbol: field('symbol'), origin_closed: field('origin_closed'),
  });
}

/** Shows nothing unless the chain that issued the asset has closed. */
export function OriginWarning({ label, symbol, origin_closed }: NamedAsset) {
  const text = t('originClosed', { label: labelOf({ label, symbol }) });
  return origin_closed ? <Notice tone="warning"><UserText text={text} /></Notice> : null;
}

export interface AssetInfo {
  /** The label, if the asset has one. */
  symbol: string;
  decimals: number;
  origin_closed?: boolean;
}

/** Symbols and decimal places never change, but a label may, and a voucher's chain may close. */
const known = new Map<string, Promise<AssetInfo>>();
/** The latest answers. Without them, an amount would first appear in smallest units. */
const answered = new Map<string, AssetInfo>();
session.subscribe(() => {
  known.clear();
  answered.clear();
});

export function assetInfo(chain: string, asset: string): Promise<AssetInfo> {
  const key = `${chain}/${asset}`;
  if (!known.has(key)) {
    const info = client(chain).call('asset.get', { asset }).then((found) => {
      const { label, symbol, decimals, origin_chain, origin_closed } = found;
      const forget = () => known.delete(key);
      if (origin_chain && !origin_closed) setTimeout(forget, VOUCHER_CACHE_MS);
      else if (!label && asset !== TOKEN && asset !== GAS) setTimeout(forget, SYMBOL_CACHE_MS);
      const name = labelOf({ label, symbol });
      const answer = { symbol: name, decimals: Number(decimals), origin_closed };
      answered.set(key, answer);
      return answer;
    });
    known.set(key, info);
    info.catch(() => known.delete(key));
  }
  return known.get(key)!;
}

/** Assets by id that were stored earlier, so that `Units` needs no node to show them. */
export const StoredAssets = createContext<Record<string, AssetInfo | undefined>>({});

interface AssetProps {
  chain: string;
  asset: string;
}

/** Its `symbol` is ready to be shown. */
export function useAsset(chain: string, asset: string): AssetInfo | undefined {
  const { data, error } = useQuery(() => assetInfo(chain, asset), [chain, asset]);
  const info = data ?? (error ? undefined : answered.get(`${chain}/${asset}`));
  return info && { symbol: labelOf(info), decimals: info.decimals };
}

/** Anybody can register any symbol, so an issued asset is shown with its id. */
export function AssetName({ chain, asset }: AssetProps) {
  const info = useAsset(chain, asset);
  const target = useContext(Links).asset?.(asset);
  if (!info) return <Hash value={asset} href={target} />;
  const symbol = <UserText text={info.symbol} />;
  const needsId = asset !== TOKEN && asset !== GAS && !info.symbol.includes('#');
  return (
    <>
      {target ? <a href={target}>{symbol}</a> : symbol}
      {needsId && <span class="muted"> <Hash value={asset} /></span>}
    </>
  );
}

/** An amount in smallest units, shown in whole units once the asset is known. */
export function Units({ chain, asset, units }: AssetProps & { units: bigint }) {
  const loaded = useAsset(chain, asset);
  const info = useContext(StoredAssets)[asset] ?? loaded;
  if (!info) return <>{formatNumber(units)} {t('units')} <Hash value={asset} /></>;
  return <Amount value={formatAmount(units, info.decimals)} symbol={labelOf(info)} />;
}
