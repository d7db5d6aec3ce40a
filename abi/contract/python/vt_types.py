# SPDX-License-Identifier: Apache-2.0
"""Turns annotations into the types of the interface, and into decoders.

A decoder turns parsed JSON into the value that a contract sees.
"""
import dataclasses
import inspect
from binascii import unhexlify
from contextlib import suppress
from decimal import Decimal
from enum import Enum
from types import NoneType, UnionType
from typing import Any, Callable, Union, get_args, get_origin

import vtchain
from vt_reflect import DeclarationError, Variable, record_fields, resolve
from vtchain import _camel_case, _plain, _records, chain

Decoder = Callable[[Any], Any]

# The classes of the objects inside a value that can change or lead to such objects.
containers: set[type] = {list, tuple, dict, bytearray}
# The addresses and assets that came from the node, which spells each in one way.
canonical: set[str] = set()


def same(value: Any) -> Any:
    return value


def note_canonical(text: str) -> str:
    canonical.add(text)
    return text


known: dict[type, tuple[str, Decoder]] = {
    bool: ("bool", same),
    vtchain.Int32: ("int32", same),
    int: ("int", int),
    vtchain.Amount: ("amount", int),
    vtchain.BigInt: ("bigint", int),
    vtchain.DecimalStr: ("decimal", same),
    Decimal: ("decimal", Decimal),
    str: ("string", same),
    bytes: ("bytes", unhexlify),
    vtchain.Address: ("address", note_canonical),
    vtchain.Asset: ("asset", note_canonical),
}
# The records and enums that the interface uses.
described: list[dict[str, Any]] = []
# The types whose values cannot be changed in place.
immutable = {name for name, _ in known.values()}


def class_of(kind: str) -> Any:
    """Returns the class of a type of the interface, or of its items, or None."""
    return next((cls for cls in known if known[cls][0] == kind.rstrip("?[]")), None)


def parse(at: Variable, part: Any = None) -> tuple[str, Decoder]:
    """Returns the name in the interface and the decoder of a variable's type, or of a
    part of that type.
    """
    hint = resolve(part or at.hint, at.scope)
    origin, parts = get_origin(hint), get_args(hint)
    if origin in (Union, UnionType) and len(parts) == 2 and NoneType in parts:
        inner, decode = parse(at, parts[parts[0] is NoneType])
        return inner + "?", lambda value: None if value is None else decode(value)
    if origin is list and len(parts) == 1:
        inner, decode = parse(at, parts[0] or NoneType)
        return inner + "[]", lambda items: [decode(item) for item in items]
    if not isinstance(hint, type) or not (hint in known or declare(hint, at)):
        raise DeclarationError(
            at.where,
            f"the chain has no type {inspect.formatannotation(hint)}. Use bool, int, "
            "str, bytes, Decimal, a type of vtchain, a list, T | None, a dataclass or "
            "an Enum.",
        )
    return known[hint]


def describe_fields(fields: list[Variable]) -> list[dict[str, str]]:
    return [
        {"name": _camel_case(field.name), "type": parse(field)[0]}
        for field in fields
    ]


def declare(cls: type, at: Variable) -> bool:
    """Adds a record or an enum to the interface."""
    name = cls.__name__
    if class_of(name):
        raise DeclarationError(at.where, f"two types are named {name}. Rename one.")
    if issubclass(cls, Enum):
        members = {_plain(member): member for member in cls.__members__.values()}
        known[cls] = (name, lambda value: members[value])
        immutable.add(name)
        described.append({"name": name, "values": list(members)})
    elif (fields := record_fields(cls)) is not None:
        declare_record(cls, fields)
    return cls in known


def declare_record(cls: Any, fields: list[Variable]) -> None:
    steps: list[tuple[str, Decoder]] = []
    # A record may refer to itself, so it is known before its fields are.
    known[cls] = (cls.__name__, record_decoder(cls, steps))
    containers.add(cls)
    _records[cls] = ({field.name for field in fields}, known[cls][1])
    steps += [(_camel_case(field.name), parse(field)[1]) for field in fields]
    shown = describe_fields(fields)
    cls._keys = [
        (field.name, each["name"], class_of(each["type"]))
        for field, each in zip(fields, shown)
    ]
    described.append({"name": cls.__name__, "fields": shown})
    is_frozen = issubclass(cls, tuple) or cls.__dataclass_params__.frozen
    if is_frozen and all(each["type"].rstrip("?") in immutable for each in shown):
        immutable.add(cls.__name__)


def record_decoder(cls: Any, steps: list[tuple[str, Decoder]]) -> Decoder:
    """Returns a function that makes a record. `steps` decode its fields."""
    fields = () if issubclass(cls, tuple) else dataclasses.fields(cls)
    is_plain = all(field.init and not field.kw_only for field in fields)
    if is_plain and not hasattr(cls, "__post_init__"):
        return lambda record: cls(*[decode(record.get(key)) for key, decode in steps])

    def construct(values: list[Any]) -> Any:
        given = [pair for pair in zip(fields, values) if pair[0].init]
        return cls(
            *(value for field, value in given if not field.kw_only),
            **{field.name: value for field, value in given if field.kw_only},
        )

    def make(record: dict[str, Any]) -> Any:
        values = [decode(record.get(key)) for key, decode in steps]
        # The arguments of a timer come from the contract itself.
        if not vtchain._is_decoding_stored and chain.caller != chain.address:
            return construct(values)
        # __post_init__ ran when the value was first made, and must not change it
        # twice. It runs again for its checks, and for attributes that are no fields.
        states = _plain(values)
        made = construct(values)
        for field, before, (key, decode) in zip(fields, states, steps):
            with suppress(TypeError):  # The chain has no type for the new value.
                if _plain(getattr(made, field.name, ...)) == before:
                    continue
            object.__setattr__(made, field.name, decode(record.get(key)))
        return made

    return make
