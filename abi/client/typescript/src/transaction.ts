// SPDX-License-Identifier: Apache-2.0
import { keccak_256 } from '@noble/hashes/sha3.js';
import {
  addressOf, formatAddress, parseAddress, SECP256K1_SCHEME, type Prefix,
} from './address.js';
import { concat, fromHex, Reader, sized, taggedHash, toHex, uint } from './bytes.js';
import { decodeRecord, encodeRecord } from './codec.js';
import { InputError } from './errors.js';
import { decodeEthereum } from './ethereum.js';
import { kinds, type Payloads, type Records } from './generated/records.js';
import { MULTISIG_SCHEME, PASSKEY_SCHEME, senderOf, type AnySigner, type Sender } from './key.js';
import { EXPIRY_MS, randomRequest } from './requests.js';

const VERSION = 1;
const VERSION_3 = 3;
const VERSION_3_SIZE_MAX = 65_536;
const VERSION_ETHEREUM = 4;
const ETHEREUM_KIND = 200;
/** One unit of Ethereum's gas counts as this many of the chain's. */
const ETHEREUM_GAS_FACTOR = 32n;
const FORM_OWN_KEY = 0;
const FORM_ACCOUNT = 1;
const GUARD_NONCE = 0;
const GUARD_RANDOM_ID = 1;
const GUARD_REQUEST_KEY = 2;
/** What the node reports as the nonce of a transaction with a request id. */
const NO_NONCE = 2n ** 53n - 1n;

export type Kind = keyof Payloads;

/** What a transaction does, such as `{ kind: 'notarize', payload: { hash, note } }`. */
export type Action = { [K in Kind]: { kind: K; payload: Payloads[K] } }[Kind];

export interface Envelope {
  chainId: string;
  nonce: bigint;
  /** The last height that may include it; 0 for any. */
  validUntil: bigint;
  gasLimit: bigint;
  /** In smallest units of the gas asset. */
  fee: bigint;
  /** If it is present, it replaces `nonce` and `validUntil`. */
  requestId?: RequestId;
  /** Asks for the wire format of version 3 even with a nonce. */
  version?: 3;
}

/**
 * An envelope without a nonce. Unless it has `requestId`, each transaction that is signed with it
 * gets a random one, which expires in 5 minutes by this machine's clock.
 */
export type RequestEnvelope = Omit<Envelope, 'nonce' | 'validUntil'>;

/** Two strings, so that it can be stored as JSON and sent again after a restart. */
export interface SignedTransaction {
  id: string;
  /** Its bytes in hexadecimal. */
  raw: string;
}

/** What protects a transaction of version 3 against replay in place of a nonce. */
export interface RequestId {
  /** 32 bytes in hexadecimal. */
  id: string;
  /** Whether the id is the hash of a key that the sender chose. Otherwise it is random. */
  isKeyed: boolean;
  /** The last block time that the transaction may have, in Unix milliseconds. */
  expiresMs: bigint;
}

export interface DecodedTransaction extends Envelope {
  /** If it is present, `nonce` is the placeholder 2^53 - 1 and `validUntil` is 0. */
  requestId?: RequestId;
  id: string;
  sender: string;
  /** The address of the key that signs, if that is not the sender's. */
  signer?: string;
  /** The kind is a number if this release cannot decode the payload. */
  action: Action | { kind: number; payload: Uint8Array };
}

export function encodePayload({ kind, payload }: Action): Uint8Array {
  if (!Object.hasOwn(kinds, kind)) throw new InputError(`no transaction has the kind '${kind}'`);
  return encodeRecord<keyof Records>(`tx_${kind}`, payload);
}

/** Signs without a node. `Client.send` fills in the envelope for you. */
export async function signTransaction(
  signer: AnySigner,
  action: Action,
  envelope: Envelope | RequestEnvelope,
): Promise<SignedTransaction> {
  const payload = encodePayload(action);
  const body = encodeUnsigned(senderOf(signer), kinds[action.kind].code, payload, envelope);
  const id = taggedHash('VTC/tx/1', body);
  return { id: toHex(id), raw: withSignature(body, await signer.sign(id)) };
}

/** Returns `SignedTransaction.raw`. */
export function withSignature(unsigned: Uint8Array, signature: Uint8Array): string {
  return toHex(concat(unsigned, sized(signature)));
}

function encodeGuard(envelope: Envelope | RequestEnvelope, isVersion3: boolean): Uint8Array {
  const { requestId, nonce, validUntil } = envelope as Envelope;
  if (!requestId) {
    const guard = Uint8Array.from(isVersion3 ? [GUARD_NONCE] : []);
    return concat(guard, uint(nonce, 8), uint(validUntil, 8));
  }
  const { id, isKeyed, expiresMs } = requestId;
  if ((nonce ?? NO_NONCE) !== NO_NONCE || validUntil) {
    throw new InputError('a request id replaces the nonce, so leave out nonce and validUntil');
  }
  if (expiresMs >= 2n ** 63n) throw new InputError('the expiry is not below 2^63');
  const guard = uint(isKeyed ? GUARD_REQUEST_KEY : GUARD_RANDOM_ID, 1);
  return concat(guard, fromHex(id, 32), uint(expiresMs, 8));
}

/** Returns the bytes before the signature. The sender may be an account of several keys. */
export function encodeUnsigned(
  sender: Pick<Sender, 'scheme' | 'publicKey'> & Partial<Sender>,
  kind: number,
  payload: Uint8Array,
  envelope: Envelope | RequestEnvelope,
): Uint8Array {
  if (!envelope.requestId && ((envelope as Envelope).nonce ?? NO_NONCE) === NO_NONCE) {
    envelope = { ...envelope, requestId: randomRequest(Date.now() + EXPIRY_MS) };
  }
  const account = sender.signer === undefined ? undefined : parseAddress(sender.address!);
  // Version 1 has no room for an account, or for the signature of a passkey.
  const isVersion3 = Boolean(account ?? envelope.requestId) || envelope.version === VERSION_3 ||
    sender.scheme === PASSKEY_SCHEME;
  const form = account ? FORM_ACCOUNT : FORM_OWN_KEY;
  return concat(
    isVersion3 ? concat(uint(VERSION_3, 2), uint(form, 1)) : uint(VERSION, 2),
    fromHex(envelope.chainId, 32),
    account ?? new Uint8Array(),
    uint(sender.scheme, 1),
    sized(sender.publicKey),
    encodeGuard(envelope, isVersion3),
    uint(envelope.gasLimit, 8),
    uint(envelope.fee, 16),
    uint(kind, 2),
    sized(payload),
  );
}

/** Decodes the bytes of a signed transaction. It does not verify the signature. */
export function decodeTransaction(raw: string, prefix?: Prefix): DecodedTransaction {
  const reader = new Reader(fromHex(raw));
  const version = readVersion(reader);
  if (version === VERSION_ETHEREUM) return readEthereum(reader, prefix);
  const isVersion3 = version === VERSION_3;
  const form = isVersion3 ? reader.number(1) : FORM_OWN_KEY;
  if (form > FORM_ACCOUNT) throw new InputError('the transaction has a reserved form');
  const chainId = reader.hash();
  const account = form === FORM_ACCOUNT ? formatAddress(reader.bytes(21), prefix) : undefined;
  const scheme = reader.number(1);
  const [keyMax, signatureMax]: [number, number] =
    scheme === MULTISIG_SCHEME ? [1027, 4130] : isVersion3 ? [4096, 8192] : [64, 256];
  const signer = addressOf(scheme, readAtMost(reader, keyMax, 'public key'), prefix);
  if (account === signer) throw new InputError("the transaction names its key's own account");
  const fields = {
    chainId,
    ...(isVersion3 && { version: VERSION_3 } as const),
    sender: account ?? signer,
    ...(account && { signer }),
    ...readGuard(reader, isVersion3 ? reader.number(1) : GUARD_NONCE),
    gasLimit: reader.bigint(8),
    fee: reader.bigint(16),
    action: decodeAction(reader.number(2), reader.sized(), prefix),
    id: toHex(taggedHash('VTC/tx/1', reader.source.subarray(0, reader.offset))),
  };
  readAtMost(reader, signatureMax, 'signature');
  reader.end();
  return fields;
}

function readEthereum(reader: Reader, prefix?: Prefix): DecodedTransaction {
  const chainId = reader.hash();
  const sender = addressOf(SECP256K1_SCHEME, reader.bytes(64), prefix);
  const fee = reader.bigint(16);
  const payload = reader.source.subarray(reader.offset);
  const { nonce, gasLimit } = decodeEthereum(payload);
  return {
    chainId, sender, nonce, validUntil: 0n, gasLimit: gasLimit * ETHEREUM_GAS_FACTOR, fee,
    action: decodeAction(ETHEREUM_KIND, payload, prefix),
    id: toHex(keccak_256(payload)),
  };
}

function readVersion(reader: Reader): number {
  const version = reader.number(2);
  if (version === VERSION || version === VERSION_ETHEREUM) return version;
  if (version !== VERSION_3) throw new InputError('the transaction has an unknown version');
  if (reader.source.length > VERSION_3_SIZE_MAX) {
    throw new InputError(`the transaction has more than ${VERSION_3_SIZE_MAX} bytes`);
  }
  return version;
}

function readAtMost(reader: Reader, max: number, what: string): Uint8Array {
  const bytes = reader.sized();
  if (bytes.length > max) throw new InputError(`the ${what} has more than ${max} bytes`);
  return bytes;
}

function readGuard(
  reader: Reader,
  guard: number,
): Pick<DecodedTransaction, 'nonce' | 'validUntil' | 'requestId'> {
  if (guard === GUARD_NONCE) return { nonce: reader.bigint(8), validUntil: reader.bigint(8) };
  if (guard > GUARD_REQUEST_KEY) throw new InputError('the transaction has an unknown guard');
  const id = reader.hash();
  const expiresMs = reader.bigint(8);
  if (expiresMs >= 2n ** 63n) throw new InputError('the expiry is not below 2^63');
  const requestId = { id, isKeyed: guard === GUARD_REQUEST_KEY, expiresMs };
  return { nonce: NO_NONCE, validUntil: 0n, requestId };
}

/** The kind stays a number if this release cannot decode the payload. */
export function decodeAction(code: number, payload: Uint8Array, prefix?: Prefix) {
  const kind = (Object.keys(kinds) as Kind[]).find((name) => kinds[name].code === code);
  try {
    if (kind) return { kind, payload: decodeRecord(`tx_${kind}`, payload, prefix) } as Action;
  } catch (error) {
    // A block may hold a transaction that failed with `bad_payload`.
    if (!(error instanceof InputError)) throw error;
  }
  return { kind: code, payload };
}
