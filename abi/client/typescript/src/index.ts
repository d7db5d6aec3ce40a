// SPDX-License-Identifier: Apache-2.0
export {
  addressOf, formatAddress, parseAddress, sameAddress, SECP256K1_SCHEME, type Prefix,
} from './address.js';
export { formatAmount, GAS, parseAmount, TOKEN } from './amount.js';
export { fromHex, toHex } from './bytes.js';
export * from './client.js';
export { decodeRecord, encodeRecord, entryKey, recordNames } from './codec.js';
export { compound, gasEstimate } from './compound.js';
export type { Endpoint, Fetch } from './connection.js';
export * from './contract.js';
export {
  AccessError, ContractError, ExecutionError, FileError, InputError, MultisigError,
  OutcomeUnknownError, ProofError, RejectedError, RpcError, UnavailableError, VTChainError,
  type FileReason, type MultisigReason, type ReceiptCode,
} from './errors.js';
export * from './ethereum.js';
export type { ChainEvent, EventData, EventOptions, EventType } from './events.js';
export * from './files.js';
export type * from './generated/api.js';
export { rpcCodes } from './generated/api.js';
export type * as records from './generated/records.js';
export { kinds, receiptCodes } from './generated/records.js';
export type { Arguments, ContractEvent, Interface, Result, Value } from './interface.js';
export * from './key.js';
export * from './light/client.js';
export type { Checkpoint, Epoch, Validator } from './light/epoch.js';
export { fetchGenesis, parseGenesis, type Genesis } from './light/genesis.js';
export * from './light/verifier.js';
export {
  formatMultisigFile, MultisigAccount, parseMultisigFile,
  type Contribution, type MultisigFile, type MultisigPolicy,
} from './multisig.js';
export * from './private-files.js';
export * from './proof.js';
export { Proposal } from './proposal.js';
export { deployedAddress, keyedRequest, randomRequest } from './requests.js';
export { decodeSignIn, signIn, signOut, verifySignIn, type SignInClaims } from './sign-in.js';
export type { Statement, StatementEntry, StatementOptions } from './statement.js';
export {
  decodeTransaction, encodePayload, signTransaction,
  type Action, type DecodedTransaction, type Envelope, type Kind, type RequestEnvelope,
  type RequestId, type SignedTransaction,
} from './transaction.js';
export type { CallOptions, ConnectOptions } from './transport.js';
export {
  WalletError, WalletLink,
  type LinkAccount, type LinkSession, type SendRequest, type WalletErrorCode, type WalletOptions,
} from './wallet-link.js';
