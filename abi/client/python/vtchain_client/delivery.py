# SPDX-License-Identifier: Apache-2.0
"""Submits the same bytes again and again; the chain executes them at most once."""
from .api import ApiStage, ApiTxSubmitResult
from .connection import Connection
from .errors import (AccessError, OutcomeUnknownError, RejectedError, RpcError,
                     VTChainError)
from .transaction import SignedTransaction
from .transport import Transport

# Rejections that pass when the sender's earlier transactions are final.
TEMPORARY = ("pool_sender_full", "nonce_gap")
# Rejections after which no block can include the transaction any more.
PERMANENT = ("replay", "expired")
# The same for a request id. The state proves these, so any node can tell.
SETTLED = ("request_conflict", "request_expired")
# A proof from another chain takes effect at most once, so a fresh one may replace it.
SUPERSEDED = ("not_vouched", "move_over", "controls_outdated")
# Rejections that leave open whether an attempt under this request id runs.
UNSETTLED = ("request_pending", "request_forgotten")


def deliver(transport: Transport, transaction: SignedTransaction, stage: ApiStage,
            may_be_held: bool, timeout: float | None) -> ApiTxSubmitResult:
    """Once any node may hold it, only a proven rejection is a known outcome."""

    def attempt(node: Connection) -> ApiTxSubmitResult:
        nonlocal may_be_held
        was_sent_before, may_be_held = may_be_held, True
        try:
            result = node.rpc.tx_submit(
                raw=transaction.raw, wait=stage,
                timeout_ms=min(int(node.timeout * 500) + 1, 60_000))
            transport.health.record_write(node, int(result.get("height", 0)))
            return result
        except AccessError:
            may_be_held = was_sent_before
            raise
        except (RejectedError, RpcError) as error:
            may_be_held = error.code in UNSETTLED or was_sent_before and not (
                error.code in SETTLED + SUPERSEDED
                or error.code in PERMANENT and _has_all_blocks(node)
                # A gateway may have changed nodes since the rejection.
                and node.rpc.tx_get(id=transaction.id)["where"] == "unknown")
            # Another node may hold what this one rejects.
            if may_be_held or error.code in TEMPORARY:
                raise node.unavailable(error) from error
            raise

    try:
        return transport.run(attempt, timeout, is_lenient=True)
    except VTChainError as error:
        if may_be_held:
            raise OutcomeUnknownError(transaction, error) from error
        raise


def _has_all_blocks(node: Connection) -> bool:
    """Any other node calls even an executed transaction a replay."""
    status = node.rpc.chain_status()
    retention = status.get("retention")
    if not status.get("caught_up", True):
        return False
    if int(status["first_height"]) > 1 or retention and int(retention["complete_from"]):
        return False
    # A light node reports the first height 0, although it has no blocks.
    return "ordinary" not in node.rpc.node_status()["roles"]
