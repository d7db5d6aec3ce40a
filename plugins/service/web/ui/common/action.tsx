// SPDX-License-Identifier: Apache-2.0
import { amountFormats } from '@generated/schema';
import {
  decodeRecord, formatAmount, GAS, InputError, parseAddress, TOKEN,
  type Action, type DecodedTransaction, type Kind, type Prefix,
} from '@vtchain/client';
import { kinds, layouts, type Records } from '@vtchain/client/generated/records';
import type { Field } from '@vtchain/client/layout';
import type { ComponentChildren } from 'preact';
import { AssetName, Units } from './assets.js';
import { t } from './strings.js';
import { Facts } from './tables.js';
import { fieldLabel, kindLabel, termLabel } from './terms.js';
import {
  Address, Amount, Bytes, ChainName, formatDuration, formatNumber, Hash, JsonValue, Time, UserText,
} from './values.js';

export type AnyAction = DecodedTransaction['action'];
type Values = Record<string, unknown>;

interface Place {
  chain: string;
  prefix?: Prefix;
  record: keyof Records;
  values: Values;
}

/** Such as 'Payment' or 'Contract: Deploy'. It takes a kind and an `act` of the API's JSON too. */
export function kindTitle(kind: string | number, act?: unknown): string {
  if (typeof kind === 'number') return t('unknownKind', { code: kind });
  return typeof act === 'string' && kind !== 'evm_deploy'
    ? `${kindLabel(kind)} · ${termLabel(act)}` : kindLabel(kind);
}

export function actionTitle({ kind, payload }: AnyAction): string {
  return kindTitle(kind, (payload as { act?: unknown }).act);
}

/** Decodes one of the `actions` of a compound transaction. */
export function decodeAction(code: number, payload: Uint8Array, prefix?: Prefix): AnyAction {
  const kind = (Object.keys(kinds) as Kind[]).find((name) => kinds[name].code === code);
  try {
    // A compound transaction cannot hold another one, and refusing it here bounds the depth.
    if (kind && kind !== 'compound') {
      return { kind, payload: decodeRecord(`tx_${kind}`, payload, prefix) } as Action;
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return { kind: code, payload };
}

/** Every field of what a transaction does. `chain` names the chain that knows its assets. */
export function ActionView(props: { chain: string; action: AnyAction; prefix?: Prefix }) {
  const { chain, prefix, action: { kind, payload } } = props;
  if (typeof kind === 'number') {
    return <Facts items={[[termLabel('payload'), <Bytes bytes={payload as Uint8Array} />]]} />;
  }
  return recordView({ chain, prefix, record: `tx_${kind}`, values: payload as unknown as Values });
}

function recordView(place: Place) {
  const fields = layouts[place.record].fields
    .filter(({ name }) => (place.values[name] ?? '') !== '');
  return (
    <Facts items={fields.map((field) =>
      [fieldLabel(place.record, field.name), fieldView(place, field, place.values[field.name])])} />
  );
}

function fieldView(place: Place, field: Field, value: unknown): ComponentChildren {
  if (field.values) return termLabel(value as string);
  switch (field.type) {
    case 'amount':
      return amountView(place, field, value as bigint);
    case 'address':
      return addressView(field.name, value as string);
    case 'hash':
      if (field.name === 'chain' || field.name === 'parent') {
        // A subchain has no name in the register before this transaction.
        const name = place.record === 'tx_subchain' ? String(place.values.name) : undefined;
        return <ChainName id={value as string} name={name} full />;
      }
      return ['asset', 'base', 'quote'].includes(field.name)
        ? <AssetName chain={place.chain} asset={value as string} />
        : <Hash value={value as string} full />;
    case 'text':
    case 'string':
      return <UserText text={value as string | Uint8Array} />;
    case 'record':
      return elementView(place, field, value);
    case 'list': {
      const items = (value as unknown[]).map((item) => <li>{elementView(place, field, item)}</li>);
      return items.length > 0 ? <ol class="values">{items}</ol> : <JsonValue value={null} />;
    }
    case 'bool':
    case 'bytes':
    case 'fixed':
      return <JsonValue value={value} />;
    default:
      return integerView(field.name, value as number | bigint);
  }
}

/** The issuer of all outside assets. A payout that it owns is a batch of withdrawals. */
export function isOutsideIssuer(address: string): boolean {
  return parseAddress(address).every((byte, i, all) => byte === (i === all.length - 1 ? 2 : 0));
}

function addressView(name: string, address: string): ComponentChildren {
  if (!parseAddress(address).some(Boolean)) return <JsonValue value={null} />;
  const isBatch = name === 'owner' && isOutsideIssuer(address);
  return <><Address value={address} full />{isBatch && <p class="muted">{t('batchOwner')}</p>}</>;
}

function integerView(name: string, value: number | bigint): ComponentChildren {
  if (!name.endsWith('_ms')) return formatNumber(value);
  if (Number(value) === 0) return <JsonValue value={null} />;
  const isDuration = /(period|max|pause|delay|lifetime)_ms$/.test(name);
  return isDuration ? formatDuration(Number(value)) : <Time ms={String(value)} />;
}

function amountView({ chain, record, values }: Place, field: Field, units: bigint) {
  const [format, unit] = amountFormats[`${record}.${field.name}`]!;
  if (format === 'decimal' && record !== 'tx_report_balance') {
    return <Amount value={formatAmount(units, Number(values[unit] ?? unit))} />;
  }
  const assetField = format === 'asset_amount' ? unit : 'asset';
  const named = format === 'token' ? undefined : (values[assetField] as string | undefined);
  return <Units chain={chain} asset={format === 'gas' ? GAS : named ?? TOKEN} units={units} />;
}

function elementView(place: Place, field: Field, value: unknown): ComponentChildren {
  const inner = { ...place, record: field.of as keyof Records, values: value as Values };
  const { bare, fields } = layouts[inner.record];
  if (bare) return fieldView({ ...inner, values: {} }, fields[0]!, value);
  if (inner.record !== 'action') return recordView(inner);
  const { kind, payload } = value as Records['action'];
  const action = decodeAction(kind, payload, place.prefix);
  return (
    <>
      <strong>{actionTitle(action)}</strong>
      <ActionView chain={place.chain} action={action} prefix={place.prefix} />
    </>
  );
}
