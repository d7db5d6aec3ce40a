# SPDX-License-Identifier: Apache-2.0
"""Converts values between Python and the JSON of the contract ABI."""
import json
from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from .errors import InputError

Interface = dict[str, Any]


def find(interface: Interface, section: str, name: str) -> dict[str, Any]:
    """Returns a declaration, or an empty one."""
    return next((d for d in interface.get(section, []) if d["name"] == name), {})


def encode_input(method: str, args: Sequence[Any]) -> str:
    """Writes the input of a call. The node checks it against the interface."""
    return json.dumps(_to_json([method, *args]), separators=(",", ":"),
                      ensure_ascii=False)


def _to_json(value: Any) -> Any:
    match value:
        case None | bool() | str():
            return value
        case int():
            return str(value)
        case Decimal():
            return format(value, "f")
        case bytes():
            return value.hex()
        case list() | tuple():
            return [_to_json(item) for item in value]
        case dict():
            return {key: _to_json(item) for key, item in value.items()}
    raise InputError(f"a contract takes no {type(value).__name__}; "
                     "for a fraction, pass a Decimal")


def decode_value(interface: Interface, kind: str, value: Any) -> Any:
    if value is None:
        return None
    if kind.endswith("?"):
        return decode_value(interface, kind[:-1], value)
    if kind.endswith("[]"):
        return [decode_value(interface, kind[:-2], item) for item in value]
    if kind in ("int", "amount", "bigint"):
        return int(value)
    if kind == "decimal":
        return Decimal(value)
    if kind == "bytes":
        return bytes.fromhex(value)
    declared = find(interface, "types", kind)
    return decode_fields(interface, declared, value) if "fields" in declared else value


def decode_fields(interface: Interface, declared: dict[str, Any],
                  values: dict[str, Any]) -> dict[str, Any]:
    """Fields that another version of the contract added stay as they are."""
    kinds = {field["name"]: field["type"] for field in declared.get("fields", [])}
    return {name: decode_value(interface, kinds.get(name, ""), value)
            for name, value in values.items()}
