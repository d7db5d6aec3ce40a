# SPDX-License-Identifier: Apache-2.0
"""Loads a contract under MicroPython. It is the counterpart of vt_reflect.py."""
import builtins
import sys

import vt_stdlib

vt_stdlib.install(lambda: vtchain.chain.time)

from typing import Any, Callable  # noqa: E402

import vt_contract  # noqa: E402
import vt_types  # noqa: E402
import vtchain  # noqa: E402
from vt_model import Variable  # noqa: E402
from vt_source import declaration  # noqa: E402

build_class = builtins.__build_class__
defined: list[Any] = []


def build_and_record_class(*args: Any) -> Any:
    """Takes the place of metaclasses, which MicroPython lacks."""
    applied = len(vtchain._flags_applied)
    cls = build_class(*args)
    if vtchain._running or cls.__module__ not in sys.modules:
        return cls
    if issubclass(cls, vt_stdlib.Enum):
        vt_stdlib.finish_enum(cls)
    if len(vtchain._flags_applied) > applied:
        check_flags(cls, len(vtchain._flags_applied) - applied)
    vt_types.add_class(cls.__name__, cls)
    defined.append(cls)
    return cls


def check_flags(cls: type, applied: int) -> None:
    """Flags are read from the source, where an alias would go unnoticed."""
    names = [name for each in declaration(cls).functions for name in each.decorators]
    if applied != sum(name in vt_contract.FLAGS for name in names):
        raise TypeError("write @view, @payable, @reentrant and @internal by name")


def record_fields(cls: Any) -> list[Variable] | None:
    return getattr(cls, "_declared", None)


def is_dataclass(cls: Any) -> bool:
    return "_declared" in cls.__dict__


def is_frozen(cls: Any) -> bool:
    return False


def decoder(cls: Any, steps: Any) -> Any:
    # Loading is expensive, so only a source that needs this module gets it.
    has_post_init = hasattr(cls, "__post_init__")
    if has_post_init:
        names, where = cls._fields, declaration(cls).where
        return __import__("vt_records").decoder(
            lambda values: cls(*values), names, names, steps, where
        )
    return lambda record: cls(*[decode(record.get(key)) for key, decode in steps])


def enum_members(cls: Any) -> Any:
    return cls._members


def check_call(method_place: str) -> None:
    pass


def load() -> Callable[[], None]:
    setattr(builtins, "__build_class__", build_and_record_class)
    setattr(builtins, "print", vtchain.chain.log)
    __import__("contract")
    # Built-in names are found by a linear search, and a module's own by their hash.
    for module in (vtchain, vt_contract):
        for name in "bool bytearray dict id int len list str type".split():
            setattr(module, name, getattr(builtins, name))
    return vt_contract.load(sys.modules[__name__])
