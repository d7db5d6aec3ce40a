# SPDX-License-Identifier: Apache-2.0
"""The VTChain client. `records` and `api` have the types of the schemas."""
from .address import address_of, format_address, parse_address, same_address
from .amount import GAS, TOKEN, format_amount, parse_amount
from .asynchronous import AsyncClient, AsyncContract
from .client import Client, Outcome, SendOptions
from .codec import decode_record, encode_record, entry_key
from .connection import Endpoint
from .contract import CallResult, Contract, ContractEvent, upload
from .errors import (AccessError, ContractError, ExecutionError, InputError,
                     OutcomeUnknownError, ProofError, RejectedError, RpcError,
                     UnavailableError, VTChainError)
from .events import Event
from .key import AccountSigner, Key, Signer, load_signer
from .multisig import MultisigAccount, MultisigSigner, Proposal, Signature
from .proof import (Header, decode_header, verify_entry, verify_inclusion,
                    verify_transaction)
from .signin import sign_in
from .statement import Statement
from .transaction import (Envelope, RequestId, SignedTransaction, decode_transaction,
                          sign_transaction)

__all__ = [
    "AccessError", "AccountSigner", "AsyncClient", "AsyncContract", "CallResult",
    "Client", "Contract", "ContractError", "ContractEvent", "Endpoint", "Envelope",
    "Event", "ExecutionError", "GAS", "Header", "InputError", "Key",
    "MultisigAccount", "MultisigSigner", "Outcome", "OutcomeUnknownError",
    "ProofError", "Proposal", "RejectedError", "RequestId", "RpcError", "SendOptions",
    "Signature", "SignedTransaction", "Signer", "Statement",
    "TOKEN", "UnavailableError", "VTChainError", "address_of", "decode_header",
    "decode_record", "decode_transaction", "encode_record", "entry_key",
    "format_address", "format_amount", "load_signer", "parse_address", "parse_amount",
    "same_address", "sign_in", "sign_transaction", "upload", "verify_entry",
    "verify_inclusion", "verify_transaction",
]
