// SPDX-License-Identifier: Apache-2.0
import type { ApiReceipt } from './generated/api.js';
import type { receiptCodes } from './generated/records.js';
import type { SignedTransaction } from './transaction.js';

/** A result of a transaction. A newer node may use names that this release does not know. */
export type ReceiptCode = keyof typeof receiptCodes | (string & {});

/** The base of every error that this package throws. */
export class VTChainError extends Error {
  override name = 'VTChainError';
}

/** A value, some bytes or a key file is malformed, or a password is wrong. */
export class InputError extends VTChainError {
  override name = 'InputError';
}

/** No node gave a usable answer in time. If a transaction was being sent, no node has it. */
export class UnavailableError extends VTChainError {
  override name = 'UnavailableError';
}

/** The node refused the credentials or the request, or its TLS certificate is not trusted. */
export class AccessError extends VTChainError {
  override name = 'AccessError';
}

/** A JSON-RPC error that has no class of its own; `rpcCodes` names the codes. */
export class RpcError extends VTChainError {
  override name = 'RpcError';

  constructor(message: string, readonly code: number, readonly data: unknown) {
    super(message);
  }
}

/** The chain did not take the transaction, so it has cost nothing. */
export class RejectedError extends VTChainError {
  override name = 'RejectedError';

  constructor(message: string, readonly code: ReceiptCode, readonly data?: unknown) {
    super(message);
  }
}

/** The transaction may still execute. Pass it to `Client.wait`; do not sign it again. */
export class OutcomeUnknownError extends VTChainError {
  override name = 'OutcomeUnknownError';

  constructor(readonly transaction: SignedTransaction, cause: unknown) {
    super(
      `transaction ${transaction.id} may still execute, so wait for it and do not sign it ` +
        `again: ${messageOf(cause)}`,
      { cause },
    );
  }
}

/** The transaction failed. With a `receipt` it is final and has paid its fee. */
export class ExecutionError extends VTChainError {
  override name = 'ExecutionError';

  constructor(message: string, readonly code: ReceiptCode, readonly receipt?: ApiReceipt) {
    super(message);
  }
}

/** A contract failed. `reason` is the error's name, such as `InsufficientBalance`. */
export class ContractError extends ExecutionError {
  override name = 'ContractError';
  readonly reason: string;
  readonly location: string;

  constructor(
    error: { name: string; message: string; location: string },
    code: ReceiptCode,
    receipt?: ApiReceipt,
    text?: string,
  ) {
    // The error of an action has only its number, and the code's text has the cause.
    const isAction = text && error.name === 'ActionFailed' && code !== 'run_reverted';
    super(`${error.name}: ${error.message}${isAction ? `: ${text}` : ''}`, code, receipt);
    this.reason = error.name;
    this.location = error.location;
  }
}

export type FileReason =
  | 'NoFile' | 'Erased' | 'BadSize' | 'NoGrant' | 'NoReaderKey' | 'NotAllowed' | 'Damaged';

/** A hosted file cannot be stored, read or granted. */
export class FileError extends InputError {
  override name = 'FileError';

  constructor(readonly reason: FileReason, message: string, options?: ErrorOptions) {
    super(message, options);
  }
}

export type MultisigReason =
  | 'BadScheme' | 'BadMembers' | 'BadKey' | 'BadThreshold' | 'Damaged' | 'WrongFile'
  | 'OtherSender' | 'OtherTransaction' | 'ForeignKey' | 'BadSignature' | 'TooFew' | 'TwoRounds';

/** A multisig account, file or signature is wrong. `facts` has the numbers for a translation. */
export class MultisigError extends InputError {
  override name = 'MultisigError';

  constructor(
    readonly reason: MultisigReason,
    message: string,
    readonly facts: Record<string, number> = {},
  ) {
    super(message);
  }
}

/** A proof does not hold. */
export class ProofError extends VTChainError {
  override name = 'ProofError';
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** A text such as 'false' would count as true, and turn a protection off. */
export function checkSwitch(name: string, value: unknown): void {
  if (value !== undefined && typeof value !== 'boolean') {
    throw new InputError(`${name} must be true or false, but its type is ${typeof value}`);
  }
}

export function checkProof(condition: boolean, failure: string): asserts condition {
  if (!condition) throw new ProofError(failure);
}
