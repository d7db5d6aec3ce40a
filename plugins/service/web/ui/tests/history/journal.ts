// SPDX-License-Identifier: Apache-2.0
// Serves a prepared history, and reads from its postings and receipts what the views must show.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import {
  Client, ethereumAddress, formatAddress, formatAmount, isAlias, parseAddress,
  type ApiPosting, type ApiRun,
} from '@vtchain/client';
import { until, type Network, type Session } from '../support/index.js';
import { reservePorts } from '../support/network.js';

export interface Site {
  api: string;
  urls: Network['urls'];
  /** Some histories end with a listed chain, which only a token opens. */
  token?: { text: string; file: string };
  /** The one chain to compare, if the others keep growing. */
  only?: string;
}

/** Its addresses are `canonical`, and its amount is worked out from the smallest units. */
export type Posting = Pick<ApiPosting, 'from' | 'to' | 'asset' | 'amount' | 'reason' | 'reference'>
  & { units: bigint; label: string; decimals: number; tx?: string | null };

export interface Tx {
  id: string;
  kind: string;
  act?: string;
  sender: string;
  code: string;
  postings: Posting[];
  /** The postings that are not the fee's. */
  payments: Posting[];
  /** It began a transfer between chains that a later posting gives back. */
  isRefunded: boolean;
  /** What a contract says about its failure. */
  refusal?: string;
}

export interface Chain {
  name: string;
  id: string;
  /** The ids of all chains that the node knows, by their names. */
  known: Map<string, string>;
  /** Oldest first. */
  txs: Map<string, Tx>;
  senders: Set<string>;
  /** The names of outside ledgers, and of the addresses and transactions on them. */
  outside: Set<string>;
  postings: Posting[];
}

/** The wallet shows an Ethereum account in Ethereum's form, and subchains have their own prefix. */
export function canonical(text: string): string {
  return text.replace(/\bv[ts]1[0-9a-z]{40}\b|\b0x[0-9a-f]{40}\b/gi, (address) => (
    address.startsWith('0x') ? address.toLowerCase()
      : isAlias(address) ? ethereumAddress(address).toLowerCase()
        : formatAddress(parseAddress(address))));
}

let firstPort: number | undefined;

/** Starts a node without a key or peers, so the history stays as it is. */
export async function serve(root: string, name: string, defer: Session['defer']): Promise<Site> {
  const port = firstPort ??= reservePorts();
  const [api, pages, wallet] = [0, 1, 2].map((i) => `127.0.0.1:${port + i}`);
  const folder = `${root}/histories/${name}`;
  const chains = readdirSync(`${folder}/data`).sort((a) => (a === 'main' ? -1 : 1));
  const ini = `${folder}/node.ini`;
  writeFileSync(ini, `[node]\nname = history\nroles = data, coordinator
data = data\n[api]\nlisten = ${api}\n[plugins]\npath = ${root}/plugins
[chains]\n${chains.map((chain) => `${chain} = ${chain}.ini`).join('\n')}
[services]\nindex = sql\nweb = web\n[service.index]\nchains = *
[service.web]\nlisten = ${pages}\nwallet_listen = ${wallet}\nnodes = http://${api}
pages = ${process.env.VT_TEST_BUILD_DIR}/web-built/pages\n`);
  const file = `${folder}/reader.token`;
  execFileSync('vtchain',
    ['access', 'token', 'reader', '--config', ini, '--rights', '*:read+subscribe', '--out', file],
    { stdio: 'pipe' });
  const site = {
    api: api!, token: { file, text: readFileSync(file, 'utf8').trim() },
    urls: { explorer: `http://${pages}/explorer/`, wallet: `http://${wallet}/wallet/`, apps: '' },
  };
  const node = spawn('vtchain', ['node', ini], { stdio: ['ignore', 'ignore', 'pipe'] });
  let said = '';
  node.stderr.on('data', (text: Buffer) => (said = (said + text.toString()).slice(-2000)));
  defer(async () => void (node.kill() && await once(node, 'exit')));
  for (const chain of chains) {
    await until(`the index has all of ${chain}`, async () => {
      const response = await get(site, `http://${pages}/index/${chain}/status`);
      const { height } = await response.json() as { height?: number };
      return height === (await clientOf(site, chain).call('chain.status', {})).final_height;
    }).catch((cause: unknown) => Promise.reject(new Error(said, { cause })));
  }
  return site;
}

function clientOf({ api, token }: Site, chain: string): Client {
  return new Client({ nodes: [api], chain, token: token?.text, allowStale: true });
}

function get({ token }: Site, url: string): Promise<Response> {
  return fetch(url, { headers: token && { Authorization: `Bearer ${token.text}` } });
}

type Event = ApiPosting & {
  height: number;
  tx_count?: number;
  code?: string;
  run?: ApiRun;
  tx?: null | string | Pick<Tx, 'id' | 'act' | 'sender'> & {
    kind: string | number; network?: { name?: string }; destination?: string; reference?: string;
  };
};

async function* eventsOf(site: Site, chain: string, height: number): AsyncGenerator<Event> {
  const query = `chain=${chain}&from=1&types=final,transaction,posting`;
  const { body } = await get(site, `http://${site.api}/events?${query}`);
  let rest = '';
  for await (const text of body!.pipeThrough(new TextDecoderStream())) {
    const lines = (rest + text).split('\n');
    rest = lines.pop()!;
    for (const line of lines.filter((one) => one.startsWith('data:'))) {
      const event = JSON.parse(line.slice(5)) as Event;
      if (event.tx_count !== undefined && event.height >= height) return;
      yield event;
    }
  }
  throw new Error(`the events of ${chain} end early`);
}

async function readChain(site: Site, name: string, height: number) {
  const node = clientOf(site, name);
  const [txs, postings] = [new Map<string, Tx>(), [] as Posting[]];
  const outside = new Set<string>();
  const places = new Map<string, number>();
  for await (const event of eventsOf(site, name, height)) {
    const { tx, code, asset, reason, reference } = event;
    if (event.units !== undefined) {
      if (!places.has(asset)) {
        places.set(asset, Number((await node.call('asset.get', { asset })).decimals));
      }
      const [units, decimals] = [BigInt(event.units), places.get(asset)!];
      postings.push({
        tx: tx as string | null, from: canonical(event.from), to: canonical(event.to),
        asset, reason, reference, units, decimals, amount: formatAmount(units, decimals),
        label: event.label ?? event.symbol!,
      });
    } else if (code && tx && typeof tx === 'object') {
      const { id, kind, act, sender } = tx;
      const error = event.run?.error;
      const isOwn = error && !/^action \d+ failed$/.test(error.message);
      const refusal = isOwn ? `${error.name}: ${error.message}` : undefined;
      const rest = { postings: [], payments: [], isRefunded: false, refusal };
      const isReport = String(kind).startsWith('report_');
      const word = tx.network?.name ?? tx.destination ?? (isReport && tx.reference);
      if (word) outside.add(word);
      txs.set(id, { id, kind: String(kind), act, sender, code, ...rest });
    }
  }
  const references = new Set(postings.map(({ reference }) => reference));
  for (const posting of postings) {
    const tx = txs.get(posting.tx ?? '');
    if (!tx) continue;
    tx.postings.push(posting);
    if (posting.reason !== 'fee' && posting.from !== 'fees') tx.payments.push(posting);
    tx.isRefunded ||= posting.reason === 'move' && references.has(`refund of ${posting.reference}`);
  }
  const senders = new Set([...txs.values()].map(({ sender }) => sender));
  return { txs, postings, senders, outside };
}

export async function readJournal(site: Site): Promise<Chain[]> {
  const main = clientOf(site, 'main');
  const running = await main.call('chain.list', {});
  const registered = await main.call('subchain.list', {}) as { id: string; name: string }[];
  const known = new Map([...running, ...registered].map(({ name, id }) => [name, id]));
  const wanted = running
    .filter((one) => (site.only ?? one.name) === one.name && Number(one.height) > 0);
  return Promise.all(wanted.map(async ({ name, id, height }) =>
    ({ name, id, known, ...await readChain(site, name, Number(height)) })));
}
