// SPDX-License-Identifier: Apache-2.0
import {
  AccessError, aliasOf, parseAddress, RpcError, type ApiChainSummary,
} from '@vtchain/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import {
  Address, Card, client, Hash, Heading, href, Icon, isCustomer, kindTitle, labelOf, language,
  loadAccess, Loaded, navigate, Notice, pick, Table, Time, useQuery, useRoute, UserText,
} from '../common/index.js';
import { foldTyped } from '../common/numbers.js';
import { systemAccounts } from '../common/system-accounts.js';
import { askIndex, hasIndex, history, type Parameters, type TransactionRow } from './data.js';
import { resolve } from './evm.js';
import { chains } from './live.js';
import type { ChainProps } from './parts.js';
import { t, type Key } from './strings.js';

const TEXT_MAX = 128;
const CHAINS_MAX = 16;
const ASSETS_MAX = 10;
const OWN_TRANSACTIONS_MAX = 100;
/** The index takes no longer parameter. */
const PARAMETER_BYTES_MAX = 256;
/** The start of an id, alone or after a symbol, as in 1f0c9a7b…d45a63 and USD (1f0c9a7b…). */
const SHORT_ID = /(?:^(?:0x)?|[#(])([0-9a-f]{6,63})(?:(?:…|\.{3})([0-9a-f]*))?\)?$/;

interface Match {
  kind: Key;
  text: string;
  /** The chain, the view and the id. */
  path: (string | number)[];
  /** The transaction that has the text as its reference. */
  row?: TransactionRow;
}

/** The key `/` leads here from anywhere on the page. */
export function SearchBox({ chain }: ChainProps) {
  const [text, setText] = useState('');
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const focus = (event: KeyboardEvent) => {
      const isTyping = (event.target as Element).closest('input, textarea, select');
      if (event.key !== '/' || isTyping || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      input.current?.focus();
    };
    addEventListener('keydown', focus);
    return () => removeEventListener('keydown', focus);
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    if (text.trim()) navigate(href([chain, 'search'], { q: text.trim() }));
    setText('');
  };
  return (
    <form role="search" class="search" onSubmit={submit}>
      <Icon name="search" />
      <input ref={input} type="search" aria-label={t('search')} placeholder={t('searchHint')}
        maxLength={TEXT_MAX} spellcheck={false} value={text}
        onInput={(event) => setText(event.currentTarget.value)} />
    </form>
  );
}

/** A refusal means that this is not the thing sought. An outage is still an error. */
function attempt<T>(promise: Promise<T>): Promise<T | null> {
  return promise.catch((error: unknown) =>
    error instanceof RpcError || error instanceof AccessError ? null : Promise.reject(error));
}

function isAddress(text: string): boolean {
  try {
    return parseAddress(aliasOf(text)).length > 0;
  } catch {
    return false;
  }
}

async function byHash({ name, id: chainId }: ApiChainSummary, id: string, signal: AbortSignal) {
  const [node, options] = [client(name), { signal }];
  if (id === chainId) return [{ kind: 'chain', text: id, path: [name] } satisfies Match];
  const [tx, block, asset, document] = await Promise.all([
    attempt(node.call('tx.get', { id }, options)),
    attempt(node.call('block.get', { id, count: 0 }, options)),
    attempt(node.call('asset.get', { asset: id }, options)),
    attempt(node.call('notary.get', { hash: id }, options)),
  ]);
  const match = (kind: Key, ...path: Match['path']) => [{ kind, text: id, path: [name, ...path] }];
  return [
    tx && tx.where !== 'unknown' ? match('transaction', 'tx', id) : [],
    block ? match('block', 'block', block.height) : [],
    asset ? match('asset', 'asset', id) : [],
    document?.value ? match('document', 'block', document.value.height) : [],
  ].flat();
}

/** The node reads a whole label, and the index finds beginnings. */
async function assetIds(chain: string, text: string, signal: AbortSignal): Promise<string[]> {
  const asset = text.toLowerCase().replace(/^[^@#]*/, (symbol) => symbol.toUpperCase());
  const named = await attempt(client(chain).call('asset.get', { asset }, { signal }));
  if (named && /[@#]/.test(text)) return [named.id];
  const ids = named ? [named.id] : [];
  if (!(await hasIndex(chain, signal))) return ids;
  const ask = async (filter: Parameters) => (await askIndex(
    chain, 'assets', { ...filter, count: ASSETS_MAX }, signal)).items.map(({ id }) => id);
  const [, start, end = ''] = SHORT_ID.exec(text.toLowerCase()) ?? [];
  const found = await Promise.all([
    start ? ask({ id: start }).then((all) => all.filter((id) => id.endsWith(end))) : [],
    ask({ symbol: text.replace(/(?<=.)@.*/, '') }),
    ask({ name: text }),
  ]);
  return [...new Set([...ids, ...found.flat()])];
}

async function byName({ name: chain, parent }: ApiChainSummary, text: string, signal: AbortSignal) {
  const [node, name] = [client(chain), text.toLowerCase().replace(new RegExp(`^${chain}/`), '')];
  const matches: Match[] = name === chain ? [{ kind: 'chain', text: chain, path: [chain] }] : [];
  if ((await attempt(node.call('applications.get', { name }, { signal })))?.value) {
    matches.push({ kind: 'application', text: name, path: [chain, 'application', name] });
  }
  for (const [address, names] of systemAccounts) {
    const isNamed = names.some((one) => one.toLowerCase() === name);
    if (isNamed && address.startsWith(parent ? 'vs' : 'vt')) {
      matches.push({ kind: 'account', text: pick(names), path: [chain, 'account', address] });
    }
  }
  const assets = await Promise.all((await assetIds(chain, text, signal)).map((asset) =>
    attempt(node.call('asset.get', { asset }, { signal }))));
  // What names a chain must not lead to a local asset that has taken this symbol or name.
  const origin = /^\w+@[\w-]+/.exec(name)?.[0];
  return matches.concat(assets.filter((asset) => asset !== null).flatMap((asset) => {
    const label = labelOf(asset);
    if (origin && label.split('#')[0]!.toLowerCase() !== origin) return [];
    const text = asset.name && asset.name !== asset.symbol ? `${label} ${asset.name}` : label;
    return { kind: 'asset', text, path: [chain, 'asset', asset.id] };
  }));
}

/** The index shows a customer no transactions, so her newest ones are read from the node. */
async function referring(chain: string, forms: string[], signal: AbortSignal) {
  const access = await loadAccess(client(chain), signal);
  if (isCustomer(access)) {
    const page = { count: OWN_TRANSACTIONS_MAX };
    const { items } = await history(chain, { address: access.account! }, page, signal);
    const members = forms.flatMap((form) =>
      ['memo', 'reference'].map((key) => `"${key}":${JSON.stringify(form)}`));
    return items.filter(({ tx }) =>
      members.some((member) => lowerAscii(JSON.stringify(tx)).includes(member)));
  }
  if (!(await hasIndex(chain, signal))) return [];
  const pages = await Promise.all(forms.map((form) =>
    askIndex(chain, 'transactions', { subject: `ref:${form}` }, signal)));
  return pages.flatMap(({ items }) => items);
}

/** The index folds no other letters. */
const lowerAscii = (text: string) => text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());

/** Finds a memo, an order's reference, or an outside transaction's id with or without its 0x. */
async function byReference(chain: string, texts: string[], signal: AbortSignal): Promise<Match[]> {
  const rows = await attempt(referring(chain, [...new Set(texts.map(lowerAscii))], signal));
  return (rows ?? []).map((row) =>
    ({ kind: 'transaction', text: kindTitle(row.tx.kind), path: [chain, 'tx', row.tx.id], row }));
}

/** Heights and addresses exist on every chain, so they are looked up on the present one. */
async function find(chain: string, typed: string, signal: AbortSignal): Promise<Match[]> {
  const [all, text] = [chains.value.list!, foldTyped(typed)];
  const present = all.find(({ name }) => name === chain)!;
  if (isAddress(text)) {
    const address = aliasOf(text.toLowerCase(), present.parent ? 'vs' : 'vt');
    const found = await attempt(resolve(chain, address, signal));
    const kind = found?.isContract ? 'contract' : 'account';
    return [{ kind, text, path: [chain, kind, found?.address ?? address] }];
  }
  if (!text || new TextEncoder().encode(`ref:${typed}`).length > PARAMETER_BYTES_MAX) return [];
  const searched = [present, ...all.filter((one) => one !== present)].slice(0, CHAINS_MAX);
  const onEach = async (look: (one: ApiChainSummary) => Promise<Match[]>) =>
    (await Promise.all(searched.map(look))).flat();
  const hash = /^(?:0x)?([0-9a-f]{64})$/.exec(text.toLowerCase())?.[1];
  const height = /^#?\d[\d,]{0,18}$/.test(text) ? Number(text.replace(/\D/g, '')) : Infinity;
  const matches: Match[] = height <= Number(present.height)
    ? [{ kind: 'block', text, path: [chain, 'block', height] }]
    : await onEach((one) => (hash ? byHash(one, hash, signal) : byName(one, text, signal)));
  // Anybody can put an id into a memo, which must not compete with the thing that has this id.
  if (hash && matches.length > 0) return matches;
  const texts = hash ? [hash, `0x${hash}`] : [typed, text];
  return matches.concat(await onEach(({ name }) => byReference(name, texts, signal)));
}

/** Anybody can choose any reference, so such a match says who has sent it, and when. */
function MatchLink({ text, path, row }: Match) {
  return (
    <>
      <a href={href(path)}><UserText text={text} /></a>
      {row && (
        <div class="muted small"><Time ms={row.time_ms} /> · <Address value={row.tx.sender} /></div>
      )}
    </>
  );
}

/** What is sought may be on a chain that the node cannot open. */
function NoMatch({ help }: { help: string }) {
  const query = useQuery((signal) => client().call('node.status', {}, { signal }), []);
  return (
    <Loaded query={query}>{(node) => node.chains_complete === false
      ? <Notice tone="warning" title={t('notSearched')}>{t('notSearchedHelp')}</Notice>
      : <Notice title={t('noMatch')}>{help}</Notice>}
    </Loaded>
  );
}

export function Search({ chain }: ChainProps) {
  const text = (useRoute().query.get('q') ?? '').trim().slice(0, TEXT_MAX);
  // The matches have texts in the page's language.
  const query = useQuery((signal) => find(chain, text, signal), [chain, text, language.value]);
  useEffect(() => {
    if (query.data?.length === 1) navigate(href(query.data[0]!.path), { replace: true });
  }, [query.data]);
  const help = t(/^(v[ts]1\w{20,}|0x\w{40})$/i.test(text) ? 'mistypedAddress' : 'searchHelp');
  return (
    <>
      <Heading title={t('search')} subtitle={<UserText text={text} />} />
      <Loaded query={query}>{(matches) => matches.length === 0
        ? <NoMatch help={help} />
        : (
          <Card flush>
            <Table label={t('search')} rows={matches} columns={[
              { title: t('match'), cell: (match) => <MatchLink {...match} /> },
              { title: t('kind'), cell: ({ kind }) => t(kind) },
              { title: t('chain'), cell: ({ path }) => path[0] },
              { title: t('id'), cell: ({ path }) => <Hash value={String(path.at(-1))} /> },
            ]} />
          </Card>
        )}
      </Loaded>
    </>
  );
}
