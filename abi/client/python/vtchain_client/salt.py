# SPDX-License-Identifier: Apache-2.0
"""Gives equal transactions different ids. core/wire/salt.h defines the method."""
import secrets
from dataclasses import replace

from .amount import parse_amount
from .api import ApiChainStatusResult, Methods
from .codec import encode_record
from .layout import Payload
from .transaction import Envelope

SALT_MIN = 1 << 52
EXTRA_GAS_RANGE = 1 << 16


def random_salt() -> int:
    """Returns a random height that no chain reaches, for `Envelope.valid_until`."""
    return SALT_MIN + secrets.randbelow(SALT_MIN)


def salted(envelope: Envelope, payload: Payload, status: ApiChainStatusResult,
           rpc: Methods, is_fee_fixed: bool) -> Envelope:
    salt = random_salt()
    if envelope.valid_until == 0:
        return replace(envelope, valid_until=salt)
    if "metered" not in payload.FLAGS:
        return replace(envelope, gas_limit=salt)
    gas, extra = envelope.gas_limit, salt % EXTRA_GAS_RANGE
    if (contracts := status["contracts"]) and gas + extra > int(contracts["block_gas"]):
        extra = -(extra % (gas // 1024 + 1))
    # The status of a chain without contracts lacks the gas price.
    quote = rpc.tx_fee(kind=payload.KIND, payload=encode_record(payload).hex(), gas=1)
    price = parse_amount(quote["gas"], int(status["gas"]["decimals"]))
    if is_fee_fixed and extra > 0:
        spare = envelope.fee - int(quote["units"]) - (gas - 1) * price
        while extra > 0 and extra * price > spare:
            extra //= 2
        return replace(envelope, gas_limit=gas + extra)
    return replace(envelope, gas_limit=gas + extra,
                   fee=max(envelope.fee + extra * price, 0))
