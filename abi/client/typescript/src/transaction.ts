// SPDX-License-Identifier: Apache-2.0
import { addressOf, type Prefix } from './address.js';
import { concat, fromHex, Reader, sized, taggedHash, toHex, uint } from './bytes.js';
import { decodeRecord, encodeRecord } from './codec.js';
import { InputError } from './errors.js';
import { kinds, type Payloads, type Records } from './generated/records.js';
import { schemeCodes, type Signer } from './key.js';

const VERSION = 1;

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
}

/** Two strings, so that it can be stored as JSON and sent again after a restart. */
export interface SignedTransaction {
  id: string;
  /** Its bytes in hexadecimal. */
  raw: string;
}

export interface DecodedTransaction extends Envelope {
  id: string;
  sender: string;
  /** The kind is a number if this release cannot decode the payload. */
  action: Action | { kind: number; payload: Uint8Array };
}

export function encodePayload({ kind, payload }: Action): Uint8Array {
  if (!Object.hasOwn(kinds, kind)) throw new InputError(`no transaction has the kind '${kind}'`);
  return encodeRecord<keyof Records>(`tx_${kind}`, payload);
}

/** Signs without a node. `Client.send` fills in the envelope for you. */
export async function signTransaction(
  signer: Signer,
  action: Action,
  envelope: Envelope,
): Promise<SignedTransaction> {
  const payload = encodePayload(action);
  const sender = { scheme: schemeCodes[signer.scheme], publicKey: signer.publicKey };
  const body = encodeUnsigned(sender, kinds[action.kind].code, payload, envelope);
  const id = taggedHash('VTC/tx/1', body);
  return { id: toHex(id), raw: toHex(concat(body, sized(await signer.sign(id)))) };
}

/** Returns the bytes before the signature. The sender may be an account of several keys. */
export function encodeUnsigned(
  sender: { scheme: number; publicKey: Uint8Array },
  kind: number,
  payload: Uint8Array,
  envelope: Envelope,
): Uint8Array {
  return concat(
    uint(VERSION, 2),
    fromHex(envelope.chainId, 32),
    uint(sender.scheme, 1),
    sized(sender.publicKey),
    uint(envelope.nonce, 8),
    uint(envelope.validUntil, 8),
    uint(envelope.gasLimit, 8),
    uint(envelope.fee, 16),
    uint(kind, 2),
    sized(payload),
  );
}

/** Decodes the bytes of a signed transaction. It does not verify the signature. */
export function decodeTransaction(raw: string, prefix?: Prefix): DecodedTransaction {
  const reader = new Reader(fromHex(raw));
  if (reader.number(2) !== VERSION) throw new InputError('the transaction has an unknown version');
  const fields = {
    chainId: reader.hash(),
    sender: addressOf(reader.number(1), reader.sized(), prefix),
    nonce: reader.bigint(8),
    validUntil: reader.bigint(8),
    gasLimit: reader.bigint(8),
    fee: reader.bigint(16),
    action: decodeAction(reader.number(2), reader.sized(), prefix),
    id: toHex(taggedHash('VTC/tx/1', reader.source.subarray(0, reader.offset))),
  };
  reader.sized();
  reader.end();
  return fields;
}

function decodeAction(code: number, payload: Uint8Array, prefix?: Prefix) {
  const kind = (Object.keys(kinds) as Kind[]).find((name) => kinds[name].code === code);
  try {
    if (kind) return { kind, payload: decodeRecord(`tx_${kind}`, payload, prefix) } as Action;
  } catch (error) {
    // A block may hold a transaction that failed with `bad_payload`.
    if (!(error instanceof InputError)) throw error;
  }
  return { kind: code, payload };
}
