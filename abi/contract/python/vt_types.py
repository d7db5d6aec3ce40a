# SPDX-License-Identifier: Apache-2.0
"""Turns annotations into the types of the interface, and into decoders.

A decoder turns parsed JSON into the value that a contract sees.
"""
from __future__ import annotations

from binascii import unhexlify
from enum import Enum
from typing import Any, Callable

from vt_model import DeclarationError, Variable, split
from vtchain import _camel_case, _host, _plain
from vtchain import _records


def same(value: Any) -> Any:
    return value


known: dict[str, tuple[str, Callable[[Any], Any]]] = {
    "bool": ("bool", same),
    "Int32": ("int32", same),
    "int": ("int", int),
    "Amount": ("amount", int),
    "BigInt": ("bigint", int),
    "DecimalStr": ("decimal", same),
    "Decimal": ("decimal", _host.Decimal),
    "str": ("string", same),
    "bytes": ("bytes", unhexlify),
    "Address": ("address", same),
    "Asset": ("asset", same),
}
# The contract's classes by name; None if two have the same.
classes: dict[str, Any] = {}
# The records and enums that the interface uses.
described: list[dict[str, Any]] = []
# The types of the records' fields; None if the record itself can be changed.
records: dict[str, list[str] | None] = {}
# The module vt_reflect, which imports this one.
reader: Any = None


def add_class(name: str, cls: Any) -> None:
    classes[name] = None if name in classes else cls


def is_mutable(kind: str, outer: tuple[str, ...] = ()) -> bool:
    """Can a value of this type of the interface be changed in place?"""
    kind = kind.rstrip("?")
    if kind not in records or kind in outer:
        return kind.endswith("]")
    fields = records[kind]
    return fields is None or any(is_mutable(each, outer + (kind,)) for each in fields)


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
            f"the chain has no type {annotation}. Use bool, int, str, bytes, Decimal, "
            "a type of vtchain, a list, T | None, or a dataclass or Enum with a unique "
            "name.",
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
        for field in reader.record_fields(cls)
    ]


def declare(name: str) -> bool:
    """Adds a dataclass or an enum to the interface."""
    cls = classes.get(name)
    if cls is not None and issubclass(cls, Enum):
        declare_enum(name, cls)
    elif cls is not None and reader.record_fields(cls) is not None:
        declare_record(name, cls)
    return name in known


def declare_enum(name: str, cls: Any) -> None:
    values = [_plain(member) for member in reader.enum_members(cls)]
    members = dict(zip(values, reader.enum_members(cls)))
    known[name] = (cls.__name__, lambda value: members[value])
    described.append({"name": cls.__name__, "values": values})


def declare_record(name: str, cls: Any) -> None:
    fields = reader.record_fields(cls)
    steps: list[tuple[str, Callable[[Any], Any]]] = []
    # A record may refer to itself, so it is known before its fields are.
    known[name] = (cls.__name__, reader.decoder(cls, steps))
    cls._keys = [(field.name, _camel_case(field.name)) for field in fields]
    _records[cls] = ({field.name for field in fields}, known[name][1])
    for field in fields:
        steps.append((_camel_case(field.name), parse_variable(field)[1]))
    shown = describe_fields(cls)
    described.append({"name": cls.__name__, "fields": shown})
    kinds = [field["type"] for field in shown]
    records[cls.__name__] = kinds if reader.is_frozen(cls) else None
