// SPDX-License-Identifier: Apache-2.0
import { toHex } from '@vtchain/client';
import { createContext } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import { useAddressForm, useKnownChain, useSystemName } from './chain-names.js';
import { IconButton } from './controls.js';
import { locale, pick } from './language.js';
import { t } from './strings.js';
import { Facts } from './tables.js';

const BYTES_SHOWN = 48;
const DEPTH_MAX = 32;
/** Control characters, and those that reorder or hide the text around them. */
const INVISIBLE = /(?![\n\t])[\p{Cc}\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/gu;

/** Where addresses and assets lead. Without a provider they are plain text. */
export const Links = createContext<{
  address?: (address: string) => string;
  asset?: (id: string) => string;
}>({});

/** Text that somebody else wrote. It cannot change the direction of the text around it. */
export function UserText({ text }: { text: string | Uint8Array | undefined | null }) {
  if (text instanceof Uint8Array) return <Bytes bytes={text} />;
  const escape = (found: string) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return <bdi class="user-text">{String(text ?? '').replace(INVISIBLE, escape)}</bdi>;
}

export function CopyButton({ text }: { text: string }) {
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    const timer = isCopied ? setTimeout(() => setCopied(false), 1500) : undefined;
    return () => clearTimeout(timer);
  }, [isCopied]);
  // Browsers offer the clipboard only on HTTPS and on loopback.
  if (!navigator.clipboard) return null;
  const copy = () => navigator.clipboard.writeText(text).then(() => setCopied(true), () => {});
  return isCopied ? <IconButton icon="check" label={t('copied')} onClick={copy} />
    : <IconButton icon="copy" label={t('copy')} onClick={copy} />;
}

interface HashProps {
  value: string;
  href?: string;
  /** Shows all of it, with a button that copies it. Use this wherever somebody signs. */
  full?: boolean;
}

export function Hash({ value, href, full }: HashProps) {
  const text = full || value.length <= 16 ? value : `${value.slice(0, 8)}…${value.slice(-6)}`;
  return (
    <span class={full ? 'hash full' : 'hash'} title={full ? undefined : value}>
      {href ? <a href={href}>{text}</a> : <span>{text}</span>}
      {full && <CopyButton text={value} />}
    </span>
  );
}

/** With `full`, the value follows its name. */
function Named({ name, value, href, full }: HashProps & { name: string }) {
  return (
    <>
      {href ? <a href={href} title={value}>{name}</a> : <span title={value}>{name}</span>}
      {full && <span class="muted"> <Hash value={value} full /></span>}
    </>
  );
}

/** It has the form of the page's chain, and the ledger's own accounts have names. */
export function Address({ value: given, href, full }: HashProps) {
  const value = useAddressForm(given);
  const links = useContext(Links);
  const shown = { value, full, href: href ?? links.address?.(value) };
  const name = useSystemName(value);
  return name ? <Named name={pick(name)} {...shown} /> : <Hash {...shown} />;
}

/** `name` is what an answer calls the chain, for when the node does not list it. */
export function ChainName({ id, name, full }: { id: string; name?: string; full?: boolean }) {
  const known = useKnownChain(id)?.name ?? name;
  return known ? <Named name={known} value={id} full={full} />
    : <>{t('unknownChain')} <Hash value={id} full={full} /></>;
}

/** Groups the digits of a decimal number without rounding it. */
export function formatNumber(value: string | number | bigint): string {
  return String(value).replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));
}

/** An amount in whole units, as the API gives it. */
export function Amount({ value, symbol }: { value: string; symbol?: string }) {
  return (
    <span class="amount">
      {formatNumber(value)}{symbol && <> <span class="muted"><UserText text={symbol} /></span></>}
    </span>
  );
}

/** Uses the largest unit that fits: '3 minutes'. */
export function formatDuration(ms: number): string {
  const units = [['day', 86_400_000], ['hour', 3_600_000], ['minute', 60_000], ['second', 1000]];
  const [unit, size] = units.find(([, size]) => ms >= Number(size)) ?? ['millisecond', 1];
  const style = { style: 'unit', unit, unitDisplay: 'long', maximumFractionDigits: 1 };
  return (ms / Number(size)).toLocaleString(locale(), style as Intl.NumberFormatOptions);
}

/** A moment in the browser's time zone: '2027-01-15 09:30:00'. */
export function formatTime(ms: number | string | bigint): string {
  const date = new Date(Number(ms));
  if (Number.isNaN(date.getTime())) return String(ms);
  const two = (...parts: number[]) => parts.map((part) => String(part).padStart(2, '0'));
  const day = two(date.getFullYear(), date.getMonth() + 1, date.getDate()).join('-');
  return `${day} ${two(date.getHours(), date.getMinutes(), date.getSeconds()).join(':')}`;
}

/** With `brief`, a moment of today is only its time. */
export function Time({ ms, brief }: { ms: number | string | bigint; brief?: boolean }) {
  const date = new Date(Number(ms));
  if (Number.isNaN(date.getTime())) return <>{String(ms)}</>;
  const isToday = date.toDateString() === new Date().toDateString();
  const [iso, text] = [date.toISOString(), formatTime(ms)];
  return <time dateTime={iso} title={iso}>{brief && isToday ? text.slice(-8) : text}</time>;
}

export function Bytes({ bytes }: { bytes: Uint8Array }) {
  if (bytes.length === 0) return <span class="muted">{t('none')}</span>;
  if (bytes.length <= BYTES_SHOWN) return <code>{toHex(bytes)}</code>;
  return (
    <details>
      <summary>{t('bytes', { count: formatNumber(bytes.length) })}</summary>
      <code>{toHex(bytes)}</code>
    </details>
  );
}

/** Any JSON value, such as the result of a contract or the fields of its event. */
export function JsonValue({ value, depth = 0 }: { value: unknown; depth?: number }) {
  if (value === null || value === undefined) return <span class="muted">{t('none')}</span>;
  if (typeof value === 'boolean') return <>{t(value ? 'yes' : 'no')}</>;
  if (value instanceof Uint8Array) return <Bytes bytes={value} />;
  if (typeof value !== 'object') {
    const text = String(value);
    return /^v[ts]1[a-z0-9]{40}$/.test(text) ? <Address value={text} full />
      : <UserText text={text} />;
  }
  if (depth >= DEPTH_MAX) return <>…</>;
  const items = Object.entries(value).map(([key, item]) =>
    [<UserText text={key} />, <JsonValue value={item} depth={depth + 1} />] as const);
  if (items.length === 0) return <span class="muted">{t('none')}</span>;
  return Array.isArray(value) ? <ol class="values">{items.map(([, item]) => <li>{item}</li>)}</ol>
    : <Facts items={items} />;
}
