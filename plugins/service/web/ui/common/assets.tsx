// SPDX-License-Identifier: Apache-2.0
import { formatAmount, GAS, TOKEN } from '@vtchain/client';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { client, session } from './node.js';
import { useQuery } from './query.js';
import { t } from './strings.js';
import { Amount, formatNumber, Hash, Links, UserText } from './values.js';

/** What people see in place of a symbol. It names the chain that a foreign asset comes from. */
export function labelOf({ label, symbol }: { label?: string; symbol?: string }): string {
  return label ?? symbol ?? '';
}

export interface AssetInfo {
  /** The label, if the asset has one. */
  symbol: string;
  decimals: number;
}

/** An asset's symbol and decimal places never change. */
const known = new Map<string, Promise<AssetInfo>>();
session.subscribe(() => known.clear());

export function assetInfo(chain: string, asset: string): Promise<AssetInfo> {
  const key = `${chain}/${asset}`;
  if (!known.has(key)) {
    const info = client(chain).call('asset.get', { asset })
      .then((found) => ({ symbol: labelOf(found), decimals: Number(found.decimals) }));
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

export function useAsset(chain: string, asset: string): AssetInfo | undefined {
  return useQuery(() => assetInfo(chain, asset), [chain, asset]).data;
}

/** Anybody can register any symbol, so an issued asset is shown with its id. */
export function AssetName({ chain, asset }: AssetProps) {
  const info = useAsset(chain, asset);
  const target = useContext(Links).asset?.(asset);
  if (!info) return <Hash value={asset} href={target} />;
  const symbol = <UserText text={info.symbol} />;
  return (
    <>
      {target ? <a href={target}>{symbol}</a> : symbol}
      {asset !== TOKEN && asset !== GAS && <span class="muted"> <Hash value={asset} /></span>}
    </>
  );
}

/** An amount in smallest units, shown in whole units once the asset is known. */
export function Units({ chain, asset, units }: AssetProps & { units: bigint }) {
  const loaded = useAsset(chain, asset);
  const info = useContext(StoredAssets)[asset] ?? loaded;
  if (!info) return <>{formatNumber(units)} {t('units')} <Hash value={asset} /></>;
  return <Amount value={formatAmount(units, info.decimals)} symbol={info.symbol} />;
}
