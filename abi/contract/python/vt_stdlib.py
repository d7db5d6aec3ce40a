# SPDX-License-Identifier: Apache-2.0
"""Stands in for the standard modules that MicroPython lacks, or that a contract
must not have: the common parts of typing, dataclasses and enum; time; random.
"""
import sys
import time

from vt_source import declaration

if sys.implementation.name != "micropython":
    from typing import Any, Callable


class Module:
    def __init__(self, **members: Any) -> None:
        for name, value in members.items():
            setattr(self, name, value)


class Hint:
    """Any name of the module typing. Generic[T] and the like are `object`."""

    def __call__(self, *args: Any, **kwargs: Any) -> Any:
        return self

    def __getitem__(self, parameters: Any) -> Any:
        return object


class Typing(Module):
    def __getattr__(self, name: str) -> Hint:
        if name in ("NamedTuple", "TypedDict") or name.startswith("__"):
            raise AttributeError(f"typing has no {name} here. Use a dataclass.")
        return Hint()


class Random:
    def __getattr__(self, name: str) -> Any:
        raise RuntimeError(
            "random is not available, because all nodes must agree. Let the "
            "parties commit to secrets, and hash them when they are revealed."
        )


class Field:
    def __init__(self, default: Any = None, default_factory: Any = None) -> None:
        self.make = default_factory or (lambda: default)


def record_init(self: Any, *args: Any, **kwargs: Any) -> None:
    names = self._fields
    if len(args) > len(names):
        raise TypeError(f"{type(self).__name__} has only {len(names)} fields")
    for name, value in zip(names, args):
        setattr(self, name, value)
    for name in names[len(args):]:
        if name in kwargs:
            value = kwargs.pop(name)
        elif hasattr(type(self), name):
            value = getattr(type(self), name)
        else:
            raise TypeError(f"{type(self).__name__} needs a value for {name}")
        setattr(self, name, value.make() if isinstance(value, Field) else value)
    if kwargs:
        raise TypeError(f"{type(self).__name__} got an unexpected {min(kwargs)}")
    if hasattr(self, "__post_init__"):
        self.__post_init__()


def astuple(record: Any) -> tuple[Any, ...]:
    return tuple(getattr(record, name) for name in record._fields)


def record_equals(self: Any, other: Any) -> bool:
    return type(self) is type(other) and astuple(self) == astuple(other)


def record_repr(self: Any) -> str:
    fields = (name + "=" + repr(getattr(self, name)) for name in self._fields)
    return type(self).__name__ + "(" + ", ".join(fields) + ")"


def dataclass(cls: Any = None, frozen: bool = False) -> Any:
    if cls is None:
        return dataclass
    own = [each for each in declaration(cls).attributes if each.annotation]
    cls._declared = getattr(cls, "_declared", []) + own
    cls._fields = [each.name for each in cls._declared]
    for name, function in (
        ("__init__", record_init), ("__eq__", record_equals), ("__repr__", record_repr)
    ):
        if name not in cls.__dict__:
            setattr(cls, name, function)
    return cls


def replace(record: Any, **changes: Any) -> Any:
    return type(record)(**dict(zip(record._fields, astuple(record)), **changes))


class Enum:
    _members: list[Any] = []
    name: str
    value: Any

    def __new__(cls, value: Any) -> Any:
        for member in cls._members:
            if member.value == value:
                return member
        raise ValueError(f"{value!r} is not a valid {cls.__name__}")

    def __repr__(self) -> str:
        return type(self).__name__ + "." + self.name


def finish_enum(cls: Any) -> None:
    """Replaces the values in a new enum's body by members."""
    cls._members = []
    for attribute in declaration(cls).attributes:
        if attribute.has_value and not attribute.name.startswith("_"):
            member = object.__new__(cls)
            member.name, member.value = attribute.name, getattr(cls, attribute.name)
            if member.value is finish_enum:
                member.value = len(cls._members) + 1
            setattr(cls, member.name, member)
            cls._members.append(member)


def install(time_ms: Callable[[], int]) -> None:
    modules: dict[str, Any] = sys.modules
    modules["__future__"] = Module(annotations=None)
    modules["typing"] = modules["collections.abc"] = Typing(
        TYPE_CHECKING=False,
        Protocol=object,
        cast=lambda hint, value: value,
        final=lambda target: target,
        overload=lambda function: function,
        NewType=lambda name, base: lambda value: value,
    )
    modules["dataclasses"] = Module(dataclass=dataclass, field=Field, replace=replace)
    modules["enum"] = Module(Enum=Enum, auto=lambda: finish_enum)
    modules["random"] = Random()
    modules["time"] = Module(
        time=lambda: time_ms() / 1000,
        time_ns=lambda: time_ms() * 1000000,
        gmtime=lambda seconds=None: time.gmtime(
            time_ms() // 1000 if seconds is None else int(seconds)
        ),
        mktime=time.mktime,
    )
    modules["time"].localtime = modules["time"].gmtime
