# SPDX-License-Identifier: Apache-2.0
"""Gives different ids to equal transactions that have one nonce or one key.

Otherwise they would be one transaction, and both senders would get its receipt.
"""
import secrets

from .layout import Payload

GAS_RANGE = 1 << 14
# Such a limit may be the chain's maximum, and the salt is under a thousandth of it.
GAS_AMPLE = 1 << 24


def salted_gas(payload: Payload, gas_limit: int, uses_nonce: bool) -> int:
    """Unused gas is refunded, and a kind that is not metered ignores the limit."""
    if "metered" not in payload.FLAGS:
        return secrets.randbits(52)
    salt = secrets.randbelow(GAS_RANGE) if uses_nonce else 0
    return gas_limit - salt if gas_limit >= GAS_AMPLE else gas_limit + salt


def salted_expiry(payload: Payload, expiry_ms: int) -> int:
    if "metered" not in payload.FLAGS:
        return expiry_ms
    return expiry_ms - secrets.randbelow(expiry_ms // 10 + 1)
