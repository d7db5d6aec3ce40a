# SPDX-License-Identifier: Apache-2.0
"""Several actions in one transaction, and the gas that they need."""
from collections.abc import Sequence

from .address import format_address
from .api import ApiContractSimulateResult, ApiTxSimulateResult
from .codec import encode_record
from .errors import ContractError, ExecutionError, InputError
from .layout import Payload
from .records import Action, TxCompound, TxInvoke

NO_SPONSOR = format_address(bytes(21))


def compound(actions: Sequence[Payload], sponsor: str | None) -> TxCompound:
    for number, action in enumerate(actions, 1):
        if "action" not in action.FLAGS or (isinstance(action, TxInvoke)
                                            and action.act != "call"):
            raise InputError(f"action {number} ({action.NAME}) must be a transaction "
                             "of its own, without a sponsor")
    return TxCompound(
        sponsor=NO_SPONSOR if sponsor is None else sponsor,
        actions=[Action(kind=a.KIND, payload=encode_record(a)) for a in actions])


def gas_estimate(trial: ApiContractSimulateResult | ApiTxSimulateResult) -> int:
    """Returns the gas limit that a simulation suggests, or raises its failure."""
    if "run" in trial and "error" in trial["run"]:
        raise ContractError(trial["run"]["error"], trial["code"], text=trial["text"])
    if trial["code"] != "done":
        raise ExecutionError(trial["text"], trial["code"])
    return int(trial["gas_estimate"])
