# SPDX-License-Identifier: Apache-2.0
"""Conversions between whole and smallest units."""
import re
from decimal import Decimal

from .address import parse_address
from .errors import InputError
from .wire import tagged_hash

# The asset ids of every chain's token, and of the asset that pays fees.
TOKEN = "00" * 32
GAS = "01" + "00" * 31


def asset_parameter(asset: str) -> str:
    """Turns ISSUER/SYMBOL into the id, because a node knows only native symbols."""
    issuer, slash, symbol = asset.partition("/")
    if not slash:
        return asset
    if not symbol:
        raise InputError(f"{asset!r} lacks a symbol; give ISSUER/SYMBOL")
    return tagged_hash("VTC/asset/1", parse_address(issuer), symbol.encode()).hex()


def parse_amount(amount: str | Decimal, decimals: int) -> int:
    """Converts whole units, such as "12.5", to smallest units. It never rounds."""
    text = format(amount, "f") if isinstance(amount, Decimal) else amount
    pattern = r"([0-9]{1,39})(?:\.([0-9]{1,39}))?"
    if not isinstance(text, str) or not (match := re.fullmatch(pattern, text)):
        raise InputError(f"{amount!r} is not an amount; give whole units as a Decimal "
                         "or a string such as '12.5', or convert smallest units with "
                         f"format_amount(units, {decimals})")
    fraction = (match[2] or "").rstrip("0")
    if len(fraction) > decimals:
        raise InputError(f"'{text}' has more than the asset's {decimals} "
                         "decimal places")
    return int(match[1] + fraction.ljust(decimals, "0"))


def format_amount(units: int, decimals: int) -> str:
    whole, fraction = divmod(abs(units), 10 ** decimals)
    text = f"{whole}.{fraction:0{decimals}}".rstrip("0").rstrip(".")
    return f"-{text}" if units < 0 else text
