# SPDX-License-Identifier: Apache-2.0
"""Gives equal transactions different ids. core/wire/salt.h defines the method."""
import secrets
from dataclasses import replace

from .api import ApiContractSimulateResult, ApiTxSimulateResult
from .compound import gas_estimate
from .layout import Payload
from .transaction import Envelope

SALT_MIN = 1 << 52
GAS_RANGE = 1 << 14


def random_salt() -> int:
    """Returns a random height that no chain reaches, for `Envelope.valid_until`."""
    return SALT_MIN + secrets.randbelow(SALT_MIN)


def salted(envelope: Envelope, payload: Payload, valid_for: int) -> Envelope:
    salt = random_salt()
    if envelope.valid_until == 0:
        return replace(envelope, valid_until=salt)
    if "metered" not in payload.FLAGS:
        return replace(envelope, gas_limit=salt)
    earlier = salt % (valid_for // 16 + 1)
    return replace(envelope, valid_until=envelope.valid_until - earlier)


def salted_estimate(trial: ApiContractSimulateResult | ApiTxSimulateResult,
                    valid_for: int) -> int:
    gas = gas_estimate(trial)
    margin = gas - int(trial["gas_used"])
    return gas - random_salt() % GAS_RANGE % margin if valid_for and margin > 0 else gas
