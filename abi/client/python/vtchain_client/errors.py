# SPDX-License-Identifier: Apache-2.0
"""The exceptions. They have the same names and meanings in every SDK."""
from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from .api import ApiContractError, ApiReceipt
    from .transaction import SignedTransaction


class VTChainError(Exception):
    """The base of every error that this package raises."""


class InputError(VTChainError, ValueError):
    """A value, some bytes or a key file is malformed, or a password is wrong."""


class UnavailableError(VTChainError):
    """No node answered in time. If a transaction was being sent, no node has it."""


class AccessError(VTChainError):
    """The node refused the credentials or the request, or is not trusted by TLS."""

    # The node's `data.reason`, such as "no_statements", if it gave one.
    reason: str | None = None


class RpcError(VTChainError):
    """A JSON-RPC error that has no class of its own; see `api.RpcCode`."""

    def __init__(self, message: str, code: int, data: Any) -> None:
        super().__init__(message)
        self.code, self.data = code, data


class RejectedError(VTChainError):
    """The chain did not take the transaction, so it has cost nothing."""

    def __init__(self, message: str, code: str, data: Any) -> None:
        super().__init__(message)
        self.code, self.data = code, data


class OutcomeUnknownError(VTChainError):
    """The transaction may still execute. Pass it to `Client.wait`."""

    def __init__(self, transaction: SignedTransaction, reason: object) -> None:
        super().__init__(f"transaction {transaction.id} may still execute, so wait "
                         f"for it and do not sign it again: {reason}")
        self.transaction = transaction


class ExecutionError(VTChainError):
    """The transaction failed. With a `receipt` it is final and has paid its fee."""

    def __init__(self, message: str, code: str,
                 receipt: ApiReceipt | None = None) -> None:
        super().__init__(message)
        self.code, self.receipt = code, receipt


class ContractError(ExecutionError):
    """A contract failed. `reason` is the error's name."""

    def __init__(self, error: ApiContractError, code: str,
                 receipt: ApiReceipt | None = None, text: str = "") -> None:
        message = f"{error['name']}: {error['message']}"
        # The error of an action has only its number, and the code's text has the cause.
        if text and error["name"] == "ActionFailed" and code != "run_reverted":
            message += f": {text}"
        super().__init__(message, code, receipt)
        self.reason, self.location = error["name"], error["location"]


class ProofError(VTChainError):
    """A proof does not hold."""
