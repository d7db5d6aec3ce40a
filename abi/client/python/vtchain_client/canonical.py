# SPDX-License-Identifier: Apache-2.0
"""A repeat under a request id must have the bytes of the first attempt, whichever
client made it."""
import json
import re
from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

from .address import format_address, parse_address
from .amount import GAS, TOKEN
from .api import ApiChainStatusResult
from .errors import InputError
from .interface import Interface, encode_input, find

AskStatus = Callable[[], ApiChainStatusResult]
NUMBER = re.compile(r"(-?)0*(0|[1-9][0-9]*)(\.[0-9]+)?")
CONTROLS = {"b": r"\u0008", "t": r"\u0009", "n": r"\u000a", "f": r"\u000c",
            "r": r"\u000d"}


def canonical_input(interface: Interface, method: str, args: Sequence[Any],
                    ask_status: AskStatus) -> str:
    """Writes the input of a call in the canonical JSON of the contract ABI."""
    values, status = json.loads(encode_input(method, args))[1:], cache(ask_status)
    for i, param in enumerate(find(interface, "methods", method).get("params", [])):
        if i < len(values):
            values[i] = _rewrite(interface, param["type"], values[i], status)
        elif i == len(values) and param["type"].endswith("?"):
            values.append(None)
    text = json.dumps([method, *values], separators=(",", ":"), ensure_ascii=False)
    return re.sub(r"\\(.)", lambda escape: CONTROLS.get(escape[1], escape[0]), text)


def _rewrite(interface: Interface, kind: str, value: Any, status: AskStatus) -> Any:
    """Leaves whatever does not fit its type, for the node to refuse."""
    if kind.endswith("?"):
        return None if value is None else _rewrite(interface, kind[:-1], value, status)
    if kind.endswith("[]") and isinstance(value, list):
        return [_rewrite(interface, kind[:-2], item, status) for item in value]
    if isinstance(value, dict):
        kinds = {field["name"]: field["type"]
                 for field in find(interface, "types", kind).get("fields", [])}
        required = {name for name in kinds if not kinds[name].endswith("?")}
        if not required <= value.keys() <= kinds.keys():
            return value
        return {name: _rewrite(interface, kinds[name], value.get(name), status)
                for name in kinds}
    if kind == "asset" and value is None:
        value = TOKEN
    return _scalar(kind, value, status) if isinstance(value, str) else value


def _scalar(kind: str, text: str, status: AskStatus) -> str | int:
    match kind:
        case "int32" | "int" | "amount" | "bigint" | "decimal":
            return _number(kind, text)
        case "bytes" if re.fullmatch("(0x)?[0-9a-fA-F]*", text):
            return text.removeprefix("0x").lower()
        case "asset" if text in (TOKEN, GAS):
            return (status()["token"] if text == TOKEN else status()["gas"])["symbol"]
        case "asset" if re.fullmatch("[0-9a-fA-F]{64}", text):
            return text.lower()
        case "address":
            try:
                data = parse_address(text)
            except InputError:
                return text
            return format_address(data, "vs" if status()["parent"] else "vt")
    return text


def _number(kind: str, text: str) -> str | int:
    if not (parts := NUMBER.fullmatch(text)):
        return text
    sign, whole, fraction = parts.groups("")
    text = (sign if re.search("[1-9]", text) else "") + whole + fraction
    is_bare = kind in ("int32", "int") and not fraction and float(whole) < 2**53
    return int(text) if is_bare else text
