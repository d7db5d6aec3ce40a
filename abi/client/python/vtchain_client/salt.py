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


def salted(envelope: Envelope, payload: Payload) -> Envelope:
    salt = random_salt()
    if envelope.valid_until == 0:
        return replace(envelope, valid_until=salt)
    if "metered" not in payload.FLAGS:
        return replace(envelope, gas_limit=salt)
    return envelope


def salted_request(payload: Payload, gas_limit: int, expiry_ms: int) -> tuple[int, int]:
    """Returns a gas limit and an expiry that tell attempts with one key apart."""
    if "metered" not in payload.FLAGS:
        return random_salt(), expiry_ms
    return gas_limit, expiry_ms - random_salt() % (expiry_ms // 10 + 1)


def salted_estimate(trial: ApiContractSimulateResult | ApiTxSimulateResult,
                    valid_for: int) -> int:
    gas = gas_estimate(trial)
    spare = (gas - int(trial["gas_used"])) // 4
    if valid_for and spare > 0:
        gas -= random_salt() % GAS_RANGE % (spare + 1)
    return gas
