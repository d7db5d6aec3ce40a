# SPDX-License-Identifier: Apache-2.0
"""Turns annotations into the types of the interface, and into decoders.

A decoder turns parsed JSON into the value that a contract sees.
"""
from __future__ import annotations

from binascii import unhexlify
from typing import Any, Callable

from vt_source import DeclarationError, Variable, split
from vtchain import _camel_case, _plain


def same(value: Any) -> Any:
    return value


known: dict[str, tuple[str, Callable[[Any], Any]]] = {
    "bool": ("bool", same),
    "Int32": ("int32", same),
    "int": ("int", int),
    "Amount": ("amount", int),
    "BigInt": ("bigint", int),
    "DecimalStr": ("decimal", same),
    "str": ("string", same),
    "bytes": ("bytes", unhexlify),
    "Address": ("address", same),
    "Asset": ("asset", same),
}
# The contract's classes by name; None if two have the same.
classes: dict[str, Any] = {}
# The records and enums that the interface uses.
described: list[dict[str, Any]] = []


def generic(annotation: str) -> tuple[str, list[str]]:
    """Splits `module.Name[A, B]` into "Name" and its arguments."""
    text = annotation.replace('"', "").replace(";", ",").strip()
    name, _, arguments = text.partition("[")
    parts = split(arguments[:-1], ",")
    return name.split(".")[-1].strip(), [part for part in parts if part]


def parse(annotation: str, where: str) -> tuple[str, Callable[[Any], Any]]:
    """Returns the type's name in the interface, and its decoder."""
    if annotation in known:
        return known[annotation]
    options = split(annotation.replace('"', ""), "|")
    name, arguments = generic(annotation)
    if len(options) == 2 and "None" in options:
        options.remove("None")
        name, arguments = "Optional", options
    if name in ("Optional", "list", "List") and len(arguments) == 1:
        inner, decode = parse(arguments[0], where)
        if name == "Optional":
            return inner + "?", lambda value: None if value is None else decode(value)
        return inner + "[]", lambda items: [decode(item) for item in items]
    if len(options) > 1 or arguments or not (name in known or declare(name)):
        raise DeclarationError(
            where,
            f"the chain has no type {annotation}. Use bool, int, str, bytes, a type of "
            "vtchain, a list, T | None, or a dataclass or Enum with a unique name.",
        )
    return known[name]


def parse_variable(variable: Variable) -> tuple[str, Callable[[Any], Any]]:
    if not variable.annotation or variable.name.startswith("*"):
        raise DeclarationError(
            variable.where, f"{variable.name} must be a plain name with an annotation"
        )
    return parse(variable.annotation, variable.where)


def describe_fields(cls: Any) -> list[dict[str, str]]:
    return [
        {"name": _camel_case(field.name), "type": parse_variable(field)[0]}
        for field in cls._declared
    ]


def declare(name: str) -> bool:
    """Adds a dataclass or an enum to the interface."""
    cls = classes.get(name)
    if hasattr(cls, "_members"):
        declare_enum(name, cls)
    elif hasattr(cls, "_declared"):
        declare_record(name, cls)
    return name in known


def declare_enum(name: str, cls: Any) -> None:
    values = [_plain(member) for member in cls._members]
    members = dict(zip(values, cls._members))
    known[name] = (name, lambda value: members[value])
    described.append({"name": name, "values": values})


def declare_record(name: str, cls: Any) -> None:
    steps: list[tuple[str, Callable[[Any], Any]]] = []
    # A record may refer to itself, so it is known before its fields are.
    known[name] = (
        name, lambda record: cls(*[decode(record.get(key)) for key, decode in steps])
    )
    cls._keys = [(field, _camel_case(field)) for field in cls._fields]
    for field in cls._declared:
        steps.append((_camel_case(field.name), parse_variable(field)[1]))
    described.append({"name": name, "fields": describe_fields(cls)})
