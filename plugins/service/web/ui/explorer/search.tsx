// SPDX-License-Identifier: Apache-2.0
import {
  AccessError, aliasOf, parseAddress, RpcError, type ApiChainSummary,
} from '@vtchain/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import {
  assetInfo, Card, client, Hash, Heading, href, Icon, labelOf, Loaded, navigate, Notice, Table,
  useQuery, useRoute, UserText,
} from '../common/index.js';
import { askIndex, hasIndex } from './data.js';
import { resolve } from './evm.js';
import { chains } from './live.js';
import type { ChainProps } from './parts.js';
import { t, type Key } from './strings.js';

const TEXT_MAX = 128;
const CHAINS_MAX = 16;
const ASSETS_MAX = 10;

interface Match {
  kind: Key;
  text: string;
  /** The chain, the view and the id. */
  path: (string | number)[];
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

async function byName({ name: chain }: ApiChainSummary, text: string, signal: AbortSignal) {
  const name = text.toLowerCase();
  const matches: Match[] = name === chain ? [{ kind: 'chain', text: chain, path: [chain] }] : [];
  if ((await attempt(client(chain).call('applications.get', { name }, { signal })))?.value) {
    matches.push({ kind: 'application', text: name, path: [chain, 'application', name] });
  }
  if (!(await hasIndex(chain, signal))) return matches;
  const pages = await Promise.all(['symbol', 'name'].map((field) =>
    askIndex(chain, 'assets', { [field]: text, count: ASSETS_MAX }, signal)));
  const assets = new Map(pages.flatMap(({ items }) => items).map((asset) => [asset.id, asset]));
  const found = [...assets.values()].map(async ({ id, symbol, name }): Promise<Match> => {
    const label = labelOf((await attempt(assetInfo(chain, id))) ?? { symbol });
    const text = name && name !== label ? `${label} ${name}` : label;
    return { kind: 'asset', text, path: [chain, 'asset', id] };
  });
  return matches.concat(await Promise.all(found));
}

/** Heights and addresses exist on every chain, so they are looked up on the present one. */
async function find(chain: string, text: string, signal: AbortSignal): Promise<Match[]> {
  const all = chains.value.list!;
  const present = all.find(({ name }) => name === chain)!;
  const height = /^#?\d[\d,]{0,18}$/.test(text) ? Number(text.replace(/\D/g, '')) : Infinity;
  if (height <= Number(present.height)) {
    return [{ kind: 'block', text, path: [chain, 'block', height] }];
  }
  if (isAddress(text)) {
    const typed = aliasOf(text.toLowerCase(), present.parent ? 'vs' : 'vt');
    const found = await attempt(resolve(chain, typed, signal));
    const kind = found?.isContract ? 'contract' : 'account';
    return [{ kind, text, path: [chain, kind, found?.address ?? typed] }];
  }
  const hash = /^(?:0x)?([0-9a-f]{64})$/.exec(text.toLowerCase())?.[1];
  const searched = [present, ...all.filter((one) => one !== present)].slice(0, CHAINS_MAX);
  return (await Promise.all(searched.map((one) =>
    hash ? byHash(one, hash, signal) : byName(one, text, signal)))).flat();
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
  const query = useQuery(async (signal) => (text ? find(chain, text, signal) : []), [chain, text]);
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
              { title: t('match'), cell: ({ text, path }) =>
                <a href={href(path)}><UserText text={text} /></a> },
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
