// SPDX-License-Identifier: Apache-2.0
// Connects the shared scenario to this SDK; abi/client/README.md describes the protocol.
import { readFileSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import * as vt from '@vtchain/client/node';

let client, lastSigned, collected, token;

const read = (path) => path && readFileSync(path);
const onSigned = (transaction) => { lastSigned = transaction; };

function fromNeutral(key, value) {
  if (typeof value !== 'string' || key === 'text') return value;
  if (/^-?\d+n$/.test(value)) return BigInt(value.slice(0, -1));
  return value.startsWith('0x') ? vt.fromHex(value.slice(2)) : value;
}

function toNeutral(_, value) {
  if (typeof value === 'number' || typeof value === 'bigint') return `${value}n`;
  return value instanceof Uint8Array ? `0x${vt.toHex(value)}` : value;
}

const text = (path) => readFileSync(path, 'utf8');

async function loadAccount(name) {
  const [path, account] = name.split('@');
  const found = await vt.loadMultisigAccount(path);
  return account ? found.forAccount(account) : found;
}

async function openToken() {
  const { PKCS11, CKF_SERIAL_SESSION, CKU_USER } = (await import('pkcs11js')).default;
  const module = new PKCS11();
  module.load(process.env.VT_PKCS11_MODULE);
  module.C_Initialize();
  const session = module.C_OpenSession(module.C_GetSlotList(true)[0], CKF_SERIAL_SESSION);
  module.C_Login(session, CKU_USER, process.env.VT_PKCS11_PIN);
  return [module, session];
}

async function signerOf(key) {
  const [name, account] = key.split('@');
  if (account) return vt.signerFor(account, await signerOf(name));
  if (name.startsWith('pkcs11:')) {
    return vt.pkcs11Signer(...await (token ??= openToken()), name.slice('pkcs11:'.length));
  }
  if (name.includes('p256')) return vt.loadSigner(name);
  // A signer that wraps a key must keep its account.
  const loaded = await vt.loadKey(name);
  return { ...loaded, sign: (hash) => loaded.sign(hash) };
}

function sendOptions({ fee, wait, sponsor, ordered, ...request }) {
  if ('instead' in request) return request.instead;
  return {
    ...request.stray,
    fee, wait, sponsor, ordered, gasLimit: request.gas_limit ?? undefined,
    validFor: request.valid_for, requestId: request.request_id ?? undefined,
    requestExpiry: request.request_expiry_ms, onSigned,
  };
}

function describe(error) {
  const { name, message, code, reason, transaction } = error;
  if (error instanceof vt.InputError) return { error: 'InputError', message };
  return { error: name, message, code, reason, transaction };
}

async function attempt(work) {
  try {
    return { result: (await work()) ?? null };
  } catch (error) {
    if (!(error instanceof vt.VTChainError)) throw error;
    return describe(error);
  }
}

async function take(events, count) {
  const taken = [];
  for await (const event of events) {
    if (taken.push(event) === count) return taken;
  }
}

const operations = {
  record({ record, bytes }) {
    const name = vt.recordNames[record];
    const value = vt.decodeRecord(name, bytes);
    return { value, bytes: vt.encodeRecord(name, value) };
  },
  address: ({ text }) => vt.parseAddress(text),
  same_address: ({ text, address }) => vt.sameAddress(text, address),
  amount({ text, decimals }) {
    const units = vt.parseAmount(text, decimals);
    return [units, vt.formatAmount(units, decimals)];
  },
  load_key: async ({ file, password }) => (await vt.loadKey(file, password ?? undefined)).address,
  async new_key({ file, scheme, password }) {
    const key = vt.Key.generate(scheme);
    await vt.saveKey(file, key, password);
    return key.address;
  },
  decode({ raw }) {
    const { id, sender, signer, nonce, validUntil, fee, requestId: found } =
      vt.decodeTransaction(raw);
    const request = found ? [found.id, found.isKeyed, found.expiresMs] : [];
    return [id, sender, nonce, validUntil, fee, ...request, ...signer ? [signer] : []];
  },
  async sign({ key, raw }) {
    const decoded = vt.decodeTransaction(raw);
    return vt.signTransaction(await signerOf(key), decoded.action, decoded);
  },
  async sign_plainly({ key, raw }) {
    const { action, chainId, gasLimit, fee } = vt.decodeTransaction(raw);
    return vt.signTransaction(await signerOf(key), action, { chainId, gasLimit, fee });
  },
  connect({ nodes, chain, token, ca, certificate, certificate_key, ...rest }) {
    const tls = { ca: read(ca), cert: read(certificate), key: read(certificate_key) };
    client = new vt.Client({
      nodes, chain, token, fetch: ca && vt.tlsFetch(tls), chainId: rest.chain_id,
      timeoutMs: rest.timeout_ms, requestTimeoutMs: rest.request_timeout_ms,
      allowStale: rest.allow_stale, onOutage: ({ message }) => writeFileSync('outage', message),
    });
  },
  rpc: ({ method, params }) => client.call(method, params),
  balance: ({ address, asset }) => client.balance(address, asset),
  async pay({ key, to, amounts, memo, ...rest }) {
    const signer = await signerOf(key);
    return Promise.all(amounts.map((amount) =>
      attempt(() => client.transfer(signer, { to, amount, memo }, sendOptions(rest)))));
  },
  send: async ({ key, raw, ...rest }) =>
    client.send(await signerOf(key), vt.decodeTransaction(raw).action, sendOptions(rest)),
  async statement({ address, asset, from_ms: from, to_ms: to, page_size: pageSize }) {
    const statement = await client.statement(address, { asset, from, to, pageSize });
    const amounts = [];
    for await (const { amount } of statement) amounts.push(amount);
    return { opening: statement.opening, closing: statement.closing, amounts };
  },
  multisig_address: async ({ account }) => (await loadAccount(account)).address,
  async multisig_propose({ account, to, amount, out, ...rest }) {
    const action = await client.payment({ to, amount });
    const proposal = await client.propose(await loadAccount(account), action, sendOptions(rest));
    writeFileSync(out, proposal.export());
  },
  async multisig_sign({ file, key, out }) {
    writeFileSync(out, await vt.Proposal.parse(text(file)).sign(await signerOf(key)));
  },
  multisig_send: ({ files }) => client.wait(vt.Proposal.parse(...files.map(text)).signed()),
  async multisig_pay({ account, keys, to, amount, ...rest }) {
    const members = await Promise.all(keys.map((key) => vt.loadKey(key)));
    const signer = (await loadAccount(account)).signer(members);
    return client.transfer(signer, { to, amount }, sendOptions(rest));
  },
  last_signed: () => lastSigned,
  wait: ({ id, raw }) => client.wait({ id, raw }),
  submit: async ({ id, raw }) => (await client.submit({ id, raw }, 'final')).id,
  submit_many: async ({ transactions }) =>
    (await client.submitMany(transactions))
      .map((error) => error ? describe(error) : { result: null }),
  async deploy({ key, package: file, runtime, args, ...rest }) {
    const options = { ...sendOptions(rest), args, runtime: read(runtime) };
    return (await vt.Contract.deploy(client, await signerOf(key), read(file), options)).address;
  },
  wait_for_migration: ({ contract }) => client.waitForMigration(contract),
  view: async ({ contract, method, args }) =>
    (await vt.Contract.at(client, contract)).view(method, args),
  async call({ key, contract, method, args, amount, ...rest }) {
    const target = await vt.Contract.at(client, contract);
    const options = { ...sendOptions(rest), amount };
    const { result, events, repeated } =
      await target.call(await signerOf(key), method, args, options);
    return { result, events, repeated };
  },
  async compound({ key, actions, ...rest }) {
    const list = await Promise.all(actions.map(async ({ to, amount, contract, method, args }) =>
      to ? client.payment({ to, amount })
        : (await vt.Contract.at(client, contract)).action(method, args)));
    return client.send(await signerOf(key), list, sendOptions(rest));
  },
  async contract_event({ contract, start }) {
    const target = await vt.Contract.at(client, contract);
    return (await take(target.events({ from: start }), 1))[0].events;
  },
  subscribe({ start, after, count }) {
    collected = take(client.events(['transaction'], { from: start, after }), count);
    collected.catch(() => undefined); // `collect` reports it.
  },
  collect: async () => (await collected).map(({ id, data }) => ({ id, tx: data.tx.id })),
  verify_transaction({ proof, block }) {
    const { id, receipt } = vt.verifyTransaction(proof, block);
    return { id, code: receipt.code };
  },
  verify_inclusion: ({ proof, block }) => vt.verifyInclusion(proof, block).id,
  verify_account: ({ address, proof, root }) =>
    vt.verifyEntry('account', { address }, proof, root)?.token,
  verify_holder: ({ address, id, proof, root }) =>
    vt.verifyEntry('asset_holder', { asset: id, address }, proof, root)?.freeze_reason,
  verify_request: ({ address, id, proof, root }) =>
    vt.verifyEntry('request_entry', { sender: address, id }, proof, root)?.tx,
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line, fromNeutral);
  console.log(JSON.stringify(await attempt(() => operations[request.op](request)), toNeutral));
}
