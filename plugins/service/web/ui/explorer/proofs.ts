// SPDX-License-Identifier: Apache-2.0
// Each check compares what the node has said with what its proofs show. The functions throw a
// ProofError for a difference, and `judge` turns the outcome into what the user sees.
import {
  AccessError, decodeHeader, formatAmount, GAS, ProofError, TOKEN, UnavailableError, verifyEntry,
  type ApiAccountGetResult, type ApiAssetGetResult, type ApiBalance, type ApiStateProof,
  type ApiTxGetResult, type CallOptions, type ProvenTransaction,
} from '@vtchain/client';
import { checkProof, messageOf } from '@vtchain/client/errors';
import type { Keys } from '@vtchain/client/generated/records';
import { useEffect } from 'preact/hooks';
import {
  anchorOf, assetInfo, client, decodeAction, labelOf, type AnyAction, type AssetInfo, type Query,
} from '../common/index.js';
import { orNull } from './data.js';
import { t, type Key } from './strings.js';

export type Verdict =
  | { state: 'proven'; height: number; isPinned: boolean }
  | { state: 'unproven' | 'false'; reason: string; isTemporary?: boolean };

/** The light client refuses these although the node may be honest. */
const BEYOND_CLIENT = /^this client cannot verify|^block \d+ claims to be a recovery/;

/** The rule version from which an asset can have controls, and with them another issuer. */
const CONTROLS_RULES = 3;
const RETRY_MS = 2000;

/** `useRetry` brings a new attempt, so a proof that is not there yet is not waited for. */
export function briefly(signal: AbortSignal): CallOptions {
  return { signal, timeoutMs: 500 };
}

/** `check` returns the height of the block that vouches for the data. */
export async function judge(chain: string, check: () => Promise<number>): Promise<Verdict> {
  try {
    const { isPinned } = await anchorOf(chain);
    return { state: 'proven', height: await check(), isPinned };
  } catch (error) {
    const reason = error instanceof AccessError ? t('noProofRight') : messageOf(error);
    const isFalse = error instanceof ProofError && !BEYOND_CLIENT.test(reason);
    const isTemporary = error instanceof UnavailableError;
    return { state: isFalse ? 'false' : 'unproven', reason, isTemporary };
  }
}

/** Loads again while a proof is late. On an idle chain, no new block would cause that. */
export function useRetry({ data, reload }: Query<{ verdict?: Verdict }>): void {
  useEffect(() => {
    const isLate = data?.verdict?.state === 'unproven' && data.verdict.isTemporary;
    const timer = isLate ? setTimeout(reload, RETRY_MS) : undefined;
    return () => clearTimeout(timer);
  }, [data]);
}

function checkEqual(what: Key, claimed: unknown, proven: unknown): void {
  checkProof(String(claimed) === String(proven),
    t('mismatch', { what: t(what), claimed: String(claimed), proven: String(proven) }));
}

export async function checkHeader(chain: string, encoded: string, options: CallOptions) {
  const { height, id } = decodeHeader(encoded);
  const final = await (await anchorOf(chain)).light.header(height, options);
  checkEqual('id', id, final.id);
  return final;
}

/** Returns the entry that the proof in an answer shows, and the height of its header. */
export async function provenEntry<N extends keyof Keys>(
  chain: string,
  name: N,
  key: Keys[N],
  { header = '', proof = '' }: Partial<ApiStateProof>,
  options: CallOptions,
) {
  const { stateRoot, height } = await checkHeader(chain, header, options);
  const { prefix } = (await anchorOf(chain)).light.checkpoint;
  return { value: verifyEntry(name, key, proof, stateRoot, prefix), height };
}

/** The part of a label that an asset's entry proves. */
function symbolIn(label = '', proven: string): string {
  const [symbol] = label.split(/[@#]/);
  return label === proven || symbol === proven.replace(/[@#/ ]/g, '?') ? proven : label;
}

/** A false number of decimal places would make a proven amount look like another. */
async function provenAsset(chain: string, id: string, options: CallOptions): Promise<AssetInfo> {
  const { light, parameters } = await anchorOf(chain);
  if (id === TOKEN || id === GAS) {
    const key = id === TOKEN ? 'economy.token' : 'economy.gas';
    return { symbol: parameters.get(key)!, decimals: Number(parameters.get(`${key}_decimals`)) };
  }
  const { value } = await light.asset(id, options);
  if (!value) throw new UnavailableError(`no final block proves the asset ${id} yet`);
  return { symbol: String(value.symbol), decimals: value.decimals };
}

async function checkBalance(chain: string, claim: ApiBalance, units: bigint, options: CallOptions) {
  const { symbol, decimals } = await provenAsset(chain, claim.asset, options);
  checkEqual('balance', `${claim.amount} ${symbolIn(labelOf(claim), symbol)}`,
    `${formatAmount(units, decimals)} ${symbol}`);
}

/** An account with a page of its balances. With proofs, each issued asset has one of its own. */
export type Holdings = Omit<ApiAccountGetResult, 'balances'> & {
  balances: (ApiBalance & Partial<ApiStateProof>)[];
};

const isNative = ({ asset }: ApiBalance) => asset === TOKEN || asset === GAS;

/** The node lists issued assets only without a proof, so each is then asked for by its id. */
export async function askHoldings(
  chain: string,
  params: { address: string; after?: string; count: number },
  proof: boolean,
  options: CallOptions,
): Promise<Holdings> {
  const listed = await client(chain).call('account.get', params, options);
  if (!proof) return listed;
  const { address } = params;
  const [account, ...issued] = await Promise.all([
    client(chain).call('account.get', { address, proof }, options),
    ...listed.balances.filter((balance) => !isNative(balance)).map(({ asset }) =>
      client(chain).call('balance.get', { address, asset, proof }, options)),
  ]);
  const balances = [...account.balances.filter(isNative), ...issued];
  return { ...account, balances, next: listed.next };
}

/** Returns the oldest of the heights that prove the balances. */
export async function checkHoldings(
  chain: string,
  address: string,
  answer: Holdings,
  options: CallOptions,
): Promise<number> {
  const { value, height } = await provenEntry(chain, 'account', { address }, answer, options);
  checkEqual('nonce', answer.nonce, value?.nonce ?? 0n);
  const native = new Map([[TOKEN, value?.token ?? 0n], [GAS, value?.gas ?? 0n]]);
  for (const [asset, units] of native) {
    checkProof(units === 0n || answer.balances.some((balance) => balance.asset === asset),
      t('balanceLeftOut'));
  }
  const heights = answer.balances.map(async (balance) => {
    const { asset } = balance;
    const holding = isNative(balance) ? { value: { amount: native.get(asset)! }, height }
      : await provenEntry(chain, 'holding', { address, asset }, balance, options);
    await checkBalance(chain, balance, holding.value?.amount ?? 0n, options);
    return holding.height;
  });
  return Math.min(height, ...await Promise.all(heights));
}

/** The node could claim an older version, so this comes from the verified epochs. */
async function provenRules(chain: string): Promise<number> {
  const { light, parameters } = await anchorOf(chain);
  return light.checkpoint.epochs.at(-1)!.rules ?? Number(parameters.get('chain.rules') ?? 1);
}

export async function checkAsset(
  chain: string,
  id: string,
  answer: ApiAssetGetResult,
  options: CallOptions,
): Promise<number> {
  const { value, height } = await provenEntry(chain, 'asset', { id }, answer, options);
  checkProof(value !== null, t('assetDisproven'));
  const amounts = {
    supply: formatAmount(value.supply, value.decimals),
    supply_max: formatAmount(value.supply_max, value.decimals),
  };
  // The asset's entry keeps its first issuer. A node of an earlier release sends no such proof.
  const { header, controls_proof: proof } = answer;
  checkProof(proof !== undefined || (await provenRules(chain)) < CONTROLS_RULES,
    t('controlsLeftOut'));
  const later = proof === undefined ? undefined
    : (await provenEntry(chain, 'asset_controls', { asset: id }, { header, proof }, options)).value;
  const proven = { ...value, ...amounts, issuer: later?.issuer ?? value.issuer };
  checkEqual('symbol', symbolIn(labelOf(answer), String(value.symbol)), value.symbol);
  for (const name of ['decimals', 'issuer', 'supply'] as const) {
    checkEqual(name, answer[name], proven[name]);
  }
  checkEqual('supplyMax', answer.supply_max, proven.supply_max);
  if (answer.name !== undefined) checkEqual('name', answer.name, value.name);
  return height;
}

function assetsOf({ kind, payload }: AnyAction): string[] {
  if (kind === 'compound') {
    return payload.actions.flatMap((action) => assetsOf(decodeAction(action.kind, action.payload)));
  }
  return 'asset' in payload ? [payload.asset] : [];
}

/** Checks the place and the receipt in an answer of `tx.get`, and the assets on display. */
export async function checkTransaction(
  chain: string,
  answer: ApiTxGetResult,
  { action, block, index, receipt }: ProvenTransaction,
  options: CallOptions,
): Promise<number> {
  checkEqual('block', `${answer.height}.${answer.index}`, `${block.height}.${index}`);
  for (const id of new Set([TOKEN, GAS, ...assetsOf(action)])) {
    const shown = await orNull(assetInfo(chain, id));
    if (!shown) continue;
    const proven = await provenAsset(chain, id, options);
    checkEqual('symbol', symbolIn(shown.symbol, proven.symbol), proven.symbol);
    checkEqual('decimals', shown.decimals, proven.decimals);
  }
  if (!receipt) throw new UnavailableError('receiptLater');
  // A newer node may have a name for a code that this page knows only by its number.
  if (!/^\d+$/.test(receipt.code) || answer.receipt?.code === 'done') {
    checkEqual('result', answer.receipt?.code, receipt.code);
  }
  const whole = async (asset: string, units: bigint) =>
    formatAmount(units, (await provenAsset(chain, asset, options)).decimals);
  checkEqual('fee', answer.receipt?.fee, await whole(GAS, receipt.fee));
  checkEqual('burned', answer.receipt?.burned, await whole(TOKEN, receipt.burned));
  checkEqual('gasUsed', answer.receipt?.gas_used ?? 0, receipt.gasUsed ?? 0);
  return block.height + 1;
}

/** Asks with a proof and checks it. If the node has none to give, it asks without one. */
export async function withProof<T>(
  chain: string,
  ask: (proof: boolean, options: CallOptions) => Promise<T>,
  check: (answer: T, options: CallOptions) => Promise<number>,
  signal: AbortSignal,
): Promise<{ answer: T; verdict: Verdict }> {
  let answer: T | undefined;
  const verdict = await judge(chain, async () => {
    const newest = (await anchorOf(chain)).light.checkpoint.height;
    answer = await ask(true, briefly(signal));
    const height = await check(answer, briefly(signal));
    // An old proof is as valid as ever, so only this page's memory can tell that it is stale.
    if (height >= newest) return height;
    throw new UnavailableError(`the proof is of block ${height}, but block ${newest} is final`);
  });
  return { answer: answer ?? await ask(false, { signal }), verdict };
}
