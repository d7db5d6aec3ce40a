// SPDX-License-Identifier: Apache-2.0
// Hosted files in an application's page, against the files and grants of the command line.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import {
  FileClient, Key, PrivateFileClient, toHex, type Fetch, type records,
} from '@vtchain/client';
import * as age from '@vtchain/client/age';
import { test, until, type Network, type Session } from './support/index.js';
import { approve, decline, look, setUpWallet, walletWindow } from './wallet.js';

const CHAIN = 'archive';
let published: Promise<unknown> | undefined;

function cli<T = { id: string }>(network: Network, key: string, ...words: string[]): Promise<T> {
  return network.cli<T>(...words, '--chain', CHAIN, '--key', key);
}

async function publish(network: Network): Promise<void> {
  await network.cli('app', 'prepare', '--chain', CHAIN, '--consensus', 'raft');
  await network.cli('app', 'new', 'cabinet');
  await cli(network, 'alice', 'app', 'publish', 'cabinet');
}

async function contentOf(network: Network, id: string, key = 'alice'): Promise<Buffer> {
  await cli(network, key, 'file', 'get', id, 'copy', '--force');
  return readFileSync('copy');
}

/** Opens the application, and returns what runs an expression in it; an error gives its reason. */
async function openAs(session: Session, key: string) {
  const { page, network, context } = session;
  await Promise.all([(published ??= publish(network)), setUpWallet(session, key)]);
  await page.goto(`${network.urls.apps}#/${CHAIN}/cabinet`);
  const frame = await until('the application runs', async () =>
    (await page.frames()[1]?.evaluate('"vtchain" in window')) ? page.frames()[1] : undefined);
  await page.getByRole('button', { name: 'Connect the wallet' }).first().click();
  await approve(context);
  return <T = string>(code: string) =>
    frame.evaluate<T>(`(async () => ${code})().catch((error) => error.reason)`);
}

async function lookAtWallet({ context }: Session, name: string): Promise<void> {
  const wallet = await walletWindow(context);
  await wallet.locator('.decision .primary').click({ trial: true });
  await look(wallet, name);
}

test('files: a page uploads public and private files', async (session) => {
  const { network, context } = session;
  const run = await openAs(session, 'alice');
  const size = (1 << 20) + 5000;
  const photo = `Uint8Array.from({ length: ${size} }, (_, i) => i % 251)`;
  const uploaded = run<string[]>(`vtchain.upload([${photo}, Uint8Array.of(7)], { days: 2 })`);
  await lookAtWallet(session, 'upload');
  assert.match(await approve(context), /public 1,053,576-byte file.*Deposit for rent/s);
  const [large, small] = await uploaded;
  const expected = Buffer.from(Array.from({ length: size }, (_, i) => i % 251));
  assert.ok((await contentOf(network, large!)).equals(expected));
  assert.equal(await run(`String(await vtchain.file('${small}'))`), '7');
  // The rent is paid, so the wallet is not asked again.
  assert.equal(await run(`vtchain.upload(${photo}, { days: 2 })`), large);

  const secret = 'vtchain.upload(new TextEncoder().encode("payslip"), { private: true })';
  await cli(network, 'alice', 'file', 'reader-key', 'publish');
  const stored = run(secret);
  assert.match(await approve(context), /private 207-byte file/);
  assert.equal(String(await contentOf(network, await stored)), 'payslip');

  const refusals = {
    'vtchain.upload("text")': 'InputError',
    'vtchain.upload(new Uint8Array((16 << 20) + 1))': 'InputError',
    'vtchain.upload(Uint8Array.of(1), { days: 0.5 })': 'InputError',
    'vtchain.upload(new Uint8Array())': 'BadSize',
    [`vtchain.file('${'ab'.repeat(32)}')`]: 'NoFile',
    [`vtchain.grant('${small}', '${network.address('bob')}')`]: 'NotAllowed',
  };
  for (const [code, reason] of Object.entries(refusals)) {
    assert.equal(await run(code), reason, code);
  }
});

test('files: the subject of a record reads, grants, revokes and erases it', async (session) => {
  const { network, context } = session;
  const run = await openAs(session, 'bob');
  const [alice, carol] = [network.address('alice'), network.address('carol')];
  assert.equal(await run('vtchain.readerKey(vtchain.account)'), null);
  const publication = run('vtchain.publishReaderKey()');
  assert.match(await approve(context), /Publish your reader key/);
  await publication;

  const record = randomBytes(2 * 65_536 + 1).toString('hex');
  writeFileSync('record', record);
  const put = (...words: string[]) => cli(network, 'alice', 'file', 'put', 'record', ...words);
  const { id } = await put('--subject', 'bob');
  assert.equal(await run(`(await vtchain.fileInfo('${id}')).subject === vtchain.account`), true);
  const read = `new TextDecoder().decode(await vtchain.file('${id}'))`;
  const refused = run(read);
  await lookAtWallet(session, 'private-file');
  await decline(context);
  assert.equal(await refused, 'declined');
  const shown = run(read);
  assert.match(await approve(context), /archive\/cabinet.*could keep it or pass it on/s);
  assert.ok((await shown) === record);
  assert.equal(await run(`vtchain.file('${(await put('--private')).id}')`), 'NoGrant');

  assert.equal(await run(`vtchain.grant('${id}', '${carol}')`), 'NoReaderKey');
  await cli(network, 'carol', 'file', 'reader-key', 'publish');
  await cli(network, 'alice', 'sponsor', 'set', '10', '--anybody');
  const sent: string[] = [];
  context.on('request', (request) => sent.push(request.postData() ?? ''));
  const granted = run(`vtchain.grant('${id}', '${carol}', { sponsor: '${alice}' })`);
  await lookAtWallet(session, 'grant');
  const hasGrant = () => sent.join().includes(toHex(Buffer.from('age-encryption.org')));
  assert.equal(hasGrant(), false, 'the node saw the grant before the user agreed');
  assert.match(await approve(context), /Let .* read a private file/s);
  await granted;
  assert.equal(hasGrant(), true);
  assert.ok(String(await contentOf(network, id, 'carol')) === record);
  assert.equal(await run(`(await vtchain.readers('${id}')).length`), 3);
  assert.equal((await put('--subject', 'bob')).id, id);

  assert.equal(await run(`vtchain.revoke('${id}', '${alice}')`), 'NotAllowed');
  const revoked = run(`vtchain.revoke('${id}', '${carol}')`);
  assert.match(await approve(context), /Withdraw the grant/);
  await revoked;
  await assert.rejects(contentOf(network, id, 'carol'), /no_grant/);
  const erased = run(`vtchain.erase('${id}')`);
  await approve(context);
  await erased;
  assert.equal(await run(read), 'Erased');
});

test('files: the SDK stores a record for a subject', async ({ network }) => {
  await (published ??= publish(network));
  const files = new PrivateFileClient({ nodes: network.nodes.map(({ api }) => api), chain: CHAIN });
  const provider = await Key.parse(readFileSync(network.keyFile('dave'), 'utf8'));
  for (const key of ['dave', 'alice']) await cli(network, key, 'file', 'reader-key', 'publish');
  for (const size of [0, 65_536]) {
    const record = randomBytes(size);
    const subject = network.address('alice');
    const upload = await files.prepareEncrypted(record, provider.address, { subject });
    await network.client(CHAIN).send(provider, upload.actions);
    await files.upload(upload);
    assert.ok((await contentOf(network, upload.id, 'alice')).equals(record));
    assert.ok(record.equals(await files.read(await files.find(upload.id), provider)));
  }
});

test('files: a deposit pays for each copy, started MiB and day', async ({ network }) => {
  await (published ??= publish(network));
  const nodes = network.nodes.map(({ api }) => api);
  const { gas } = await network.client(CHAIN).call('chain.status', {});
  // The development chains ask for no rent, so this node claims one whole unit.
  const priced: Fetch = async (url, init) =>
    new Response((await (await fetch(url, init)).text()).replace(/"rent": ?"0"/, '"rent":"1"'));
  const { actions } = await new FileClient({ nodes, chain: CHAIN, fetch: priced })
    .prepare(new Uint8Array((1 << 20) + 1), network.address('bob'), { days: 7 });
  const { copies, deposit } = actions[0]!.payload as records.TxFileStore;
  assert.deepEqual([copies, deposit], [3, 3n * 2n * 7n * 10n ** BigInt(gas.decimals)]);
});

test('files: no changed or shortened age file decrypts', async () => {
  const seeded = (label: string, outputLength: number) =>
    createHash('shake128', { outputLength }).update(label).digest();
  const [identity, fileKey] = [seeded('identity', 32), seeded('key', age.FILE_KEY_BYTES)];
  const header = age.wrap(fileKey, age.recipientOf(identity));
  const plain = seeded('content', 65_536 + 40);
  const stored = Buffer.concat([header, age.encryptPayload(plain, fileKey)]);
  assert.ok(plain.equals(age.decrypt(stored, age.unwrap(header, identity))));
  assert.throws(() => age.unwrap(header, seeded('other', 32)));
  assert.throws(() => age.wrap(fileKey, new Uint8Array(32)));
  for (const size of [0, 168, 184, 200, 184 + 65_552, 184 + 65_552 + 16, stored.length - 1]) {
    assert.throws(() => age.decrypt(stored.subarray(0, size), fileKey), `${size} bytes`);
  }
  for (let round = 0; round < 300; round++) {
    const random = seeded(`round ${round}`, 5);
    const at = round < 200 ? round : random.readUInt32LE() % stored.length;
    const changed = Buffer.from(stored);
    changed[at]! ^= 1 << (random[4]! & 7);
    assert.throws(() => age.decrypt(changed, fileKey), `byte ${at}`);
  }
});
