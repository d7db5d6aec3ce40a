// SPDX-License-Identifier: Apache-2.0
// Runs an application's page from the disk in the client's sandbox, with its published contracts.
import {
  formatAmount, GAS, InputError, parseAmount, TOKEN,
  type Action, type Client, type records,
} from '@vtchain/client';
import { sleep } from '@vtchain/client/transport';
import { useEffect } from 'preact/hooks';
import type { Application } from '../apps/application.js';
import type { Feed } from '../apps/feed.js';
import { Sandbox } from '../apps/sandbox.js';
import { accountFor, type Wallet } from '../apps/signing.js';
import { emissionOf } from '../common/emissions.js';
import { assetInfo, client, Loaded, useQuery, useStore } from '../common/index.js';
import { deploymentOf, releases } from './actions.js';
import { account, chain, read, run, signing } from './api.js';
import { sentOf, wordsOf, type Sent } from './calls.js';
import type { Manifest } from './manifest.js';
import { join } from './problems.js';
import { traced } from './results.js';
import { t } from './strings.js';
import { entries } from './workspace.js';

const POLL_MS = 400;

async function ownAddress(): Promise<string> {
  const keys = await run<{ name: string; address: string }[]>('key list');
  return keys.find(({ name }) => name === account.value)?.address ?? '';
}

async function wholeUnits(units: bigint, asset: string): Promise<string> {
  return formatAmount(units, (await assetInfo(chain.value, asset)).decimals);
}

function refuseFiles(): never {
  throw new InputError(t('previewFiles'));
}

async function transfer({ to, amount, asset, memo }: records.TxTransfer, sponsor?: string) {
  const words = [to, await wholeUnits(amount, asset), asset];
  return run<Sent>('tx send', words, { ...signing(), sponsor, memo: String(memo) || undefined });
}

/** The sandbox sends one transfer, or one call, perhaps after the payment of a use fee. */
async function send(_: Client, request: { action: Action | Action[]; sponsor?: string }) {
  const actions = [request.action].flat();
  if (actions[0]?.kind === 'transfer') return transfer(actions[0].payload, request.sponsor);
  if (actions.at(-1)!.kind !== 'invoke') refuseFiles();
  const call = actions.at(-1)!.payload as Extract<records.TxInvoke, { act: 'call' }>;
  const fee = actions.length > 1 ? actions[0]!.payload as records.TxAppPay : undefined;
  const words = wordsOf(JSON.parse(String(call.input)) as unknown[]);
  const sent = await run<Sent>('contract call', [call.contract, ...words], {
    ...signing(),
    'sponsor': request.sponsor,
    'asset': call.asset === TOKEN ? undefined : call.asset,
    'value': call.amount ? await wholeUnits(call.amount, call.asset) : undefined,
    'use-fee': fee && await wholeUnits(fee.fee_max, GAS),
  }).catch((error: unknown) => {
    const failure = sentOf(error).run?.error;
    throw failure ? Object.assign(new Error(failure.message), { reason: failure.name }) : error;
  });
  traced.set(sent.id);
  return sent;
}

const wallet = {
  connect: async () => ({ address: await ownAddress() }),
  send,
  sendWithKey: refuseFiles,
  readFile: refuseFiles,
} as unknown as Wallet;

/** The IDE's server passes on calls but no stream, so this reads each new block instead. */
const pollBlocks: Feed = async ({ chain: on, index, height: from }, listener) => {
  const { signal } = listener;
  const node = client(on);
  const contracts = Object.values(index.contracts).map(({ address }) => address);
  for (let height = from + 1; ; await sleep(POLL_MS, signal)) {
    const status = await node.call('chain.status', {}).catch(() => undefined);
    listener.onLive(status !== undefined);
    for (; height <= Number(status?.executed_height) && !signal.aborted; height++) {
      const { txs = [], time_ms: stamp } = await node.call('block.get', { height });
      for (const [place, id] of (txs as string[]).entries()) {
        const { run } = await node.call('tx.get', { id });
        const time = Number(stamp);
        const emission = emissionOf({ height, index: place, time_ms: time, id, run }, contracts);
        if (emission) await listener.onEmission(emission);
      }
    }
  }
};

async function load(dir: string, manifest: Manifest, web: string, paths: string[]) {
  const { name, version: label, title } = manifest;
  const node = client(chain.value);
  const status = await node.call('app.status', { name });
  const chainId = (await node.call('chain.status', {})).chain_id;
  const contracts: Application['index']['contracts'] = {};
  for (const [key, path] of manifest.contracts) {
    const deployed = await deploymentOf(join(dir, path));
    if (!deployed) throw new InputError(t('notPublished', { chain: chain.value }));
    contracts[key] = { address: deployed.contract, package: deployed.package };
  }
  const index = { name, version: label, title, chain: chain.value, chain_id: chainId, contracts };
  const files = new Map<string, Uint8Array>(await Promise.all(
    paths.map(async (path) => [path.slice(web.length), (await read(path)).bytes] as const)));
  files.set('app.json', new TextEncoder().encode(JSON.stringify(index)));
  const { decimals } = await assetInfo(chain.value, GAS);
  const version = { ...status.version, use_fee: parseAmount(status.version!.use_fee, decimals) };
  return {
    chain: chain.value, chainId, name, index, files, version, isPinned: false,
    height: Number(status.height),
    owner: status.application!.owner,
    number: Number(status.application!.current),
  } as unknown as Application;
}

export function Preview({ dir, manifest }: { dir: string; manifest: Manifest }) {
  const [on, signer] = [useStore(chain), useStore(account)];
  const web = `${join(dir, manifest.web!)}/`;
  const files = useStore(entries)
    .filter(({ path, kind }) => kind === 'file' && path.startsWith(web));
  const query = useQuery(() => load(dir, manifest, web, files.map(({ path }) => path)), [on, web],
    `${useStore(releases)} ${files.map(({ stamp }) => stamp)}`);
  const address = useQuery(ownAddress, [signer]).data;
  useEffect(() => accountFor(on, manifest.name).set(address ?? ''), [on, manifest.name, address]);
  return (
    <>
      <Loaded query={query}>
        {(loaded) => <Sandbox application={loaded} wallet={wallet} feed={pollBlocks} />}
      </Loaded>
      <p class="muted small">{t('previewHelp', { account: signer })}</p>
    </>
  );
}
