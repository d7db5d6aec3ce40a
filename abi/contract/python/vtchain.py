# SPDX-License-Identifier: Apache-2.0
"""The SDK for Python contracts, which README.md describes.

It is published with each contract and runs on MicroPython. Type checkers read
this same file. The node checks every value against the interface, so nothing
here repeats those checks.
"""
from __future__ import annotations

import json
from binascii import hexlify, unhexlify
from typing import Any, Callable, Generic, Iterator, TypeVar, overload

# The names of these aliases select the type on the chain.
Amount = int
Int32 = int
BigInt = int
Address = str
Asset = str
DecimalStr = str

K = TypeVar("K")
V = TypeVar("V")
T = TypeVar("T")

(
    _INPUT, _RETURN, _FAIL, _GET, _PUT, _SCAN, _CALLER, _CONTEXT, _BALANCE, _TRANSFER,
    _CALL, _EMIT, _SCHEDULE, _CANCEL, _HASH, _VERIFY, _ROLES, _LOG, _ASSETS,
) = range(19)
_PAGE_ROWS = 64

_vt_request: Any = __import__("vt_request")
_running = False
_flags_applied: list[str] = []


class ContractError(Exception):
    """The base of named errors. Those of the node and of callees have it too."""

    name = ""


def _camel_case(name: str) -> str:
    words = name.rstrip("_").split("_")
    return words[0] + "".join(word[:1].upper() + word[1:] for word in words[1:])


def _plain(value: Any) -> Any:
    """Converts a value to what JSON can hold."""
    kind = type(value)
    if kind is str or value is None or kind is bool:
        return value
    if kind is int:
        return value if -0x3FFFFFFF < value < 0x3FFFFFFF else str(value)
    if kind is list or kind is tuple:
        return [_plain(item) for item in value]
    if kind is bytes or kind is bytearray:
        return hexlify(value).decode()
    if hasattr(kind, "_keys"):
        return {key: _plain(getattr(value, name)) for name, key in kind._keys}
    if hasattr(kind, "_members"):
        return value.value if type(value.value) is str else value.name
    advice = " Divide with //." if kind is float else ""
    raise TypeError(f"the chain has no type for a {kind.__name__}.{advice}")


def _send(operation: int, text: str) -> Any:
    if not _running:
        raise RuntimeError("the chain can be used only inside a method")
    answer = _vt_request(operation, text)
    if answer == "null":
        return None
    if not answer.startswith("!"):
        return json.loads(answer)
    name, message = json.loads(answer[1:])[:2]
    error = ContractError(message)
    error.name = name
    raise error


def _request(operation: int, *parts: Any) -> Any:
    return _send(operation, json.dumps([_plain(part) for part in parts]))


def _flag(name: str) -> Callable[[T], T]:
    def decorate(method: T) -> T:
        _flags_applied.append(name)
        return method

    return decorate


view = _flag("view")
payable = _flag("payable")
reentrant = _flag("reentrant")
internal = _flag("internal")


class Contract:
    """Its subclass in contract.py is the contract."""

    def __setattr__(self, name: str, value: object) -> None:
        raise AttributeError(
            f"only storage lasts beyond a call: declare {name} as a Cell, and use set()"
        )


class Event:
    """The base of dataclasses that are events."""

    _fields: list[str]

    def emit(self) -> None:
        values = [getattr(self, name) for name in self._fields]
        _request(_EMIT, type(self).__name__, *values)


class Remote:
    """The base of classes that declare the methods of another contract."""

    def __init__(
        self,
        address: Address,
        amount: Amount = 0,
        asset: Asset | None = None,
        gas: int | None = None,
    ) -> None:
        self._address = address
        self._options = (amount, asset, gas)


class _Storage:
    def __init__(self, name: str, decoders: list[Callable[[Any], Any]]) -> None:
        self._name = name
        self._decoders = decoders  # of each part of the key, and of the value

    def _get(self, key: tuple[Any, ...], default: Any) -> Any:
        value = _request(_GET, self._name, *key)
        return default if value is None else self._decoders[-1](value)

    def _set(self, key: tuple[Any, ...], value: Any) -> None:
        if value is None:
            raise TypeError(f"{self._name} cannot hold None. Delete the value.")
        _request(_PUT, self._name, *(key + (value,)))

    def stored_as(self, annotation: str) -> Any:
        """Returns this storage with the value type of the previous version."""
        decode = __import__("vt_types").parse(annotation, "")[1]
        return type(self)(self._name, self._decoders[:-1] + [decode])


class Cell(_Storage, Generic[V]):
    """One stored value."""

    @overload
    def get(self) -> V | None: ...

    @overload
    def get(self, default: V) -> V: ...

    def get(self, default: Any = None) -> Any:
        return self._get((), default)

    def set(self, value: V) -> None:
        self._set((), value)

    def delete(self) -> None:
        _request(_PUT, self._name, None)


def _parts(key: Any) -> tuple[Any, ...]:
    return key if type(key) is tuple else (key,)


class Map(_Storage, Generic[K, V]):
    """Stored values in key order. A tuple is a key of several parts."""

    @overload
    def get(self, key: K) -> V | None: ...

    @overload
    def get(self, key: K, default: V) -> V: ...

    def get(self, key: K, default: Any = None) -> Any:
        return self._get(_parts(key), default)

    def __getitem__(self, key: K) -> V:
        value = self.get(key)
        if value is None:
            raise KeyError(key)
        return value

    def __contains__(self, key: K) -> bool:
        return _request(_GET, self._name, *_parts(key)) is not None

    def __setitem__(self, key: K, value: V) -> None:
        self._set(_parts(key), value)

    def __delitem__(self, key: K) -> None:
        _request(_PUT, self._name, *(_parts(key) + (None,)))

    def __iter__(self) -> Iterator[K]:
        return (key for key, _ in self.items())

    def items(
        self,
        prefix: tuple[Any, ...] = (),
        after: K | None = None,
        limit: int | None = None,
    ) -> Iterator[tuple[K, V]]:
        last = None if after is None else _parts(after)
        left = (1 << 62) if limit is None else limit
        while left > 0:
            rows = _request(_SCAN, self._name, prefix, last, min(left, _PAGE_ROWS))
            if not rows:
                return
            left -= len(rows)
            last = rows[-1][:-1]
            for row in rows:
                parts = [decode(part) for decode, part in zip(self._decoders, row)]
                key: Any = parts[0] if len(parts) == 2 else tuple(parts[:-1])
                yield key, parts[-1]


def _bytes(data: bytes | str) -> bytes:
    return data.encode() if isinstance(data, str) else data


class _Chain:
    # Each call starts from the state after loading, so these start out empty.
    _caller = ""
    _context: Any = None

    def _from_context(self, index: int) -> Any:
        self._context = self._context or _send(_CONTEXT, "[]")
        return self._context[index]

    @property
    def caller(self) -> Address:
        self._caller = self._caller or _send(_CALLER, "[]")
        return self._caller

    @property
    def address(self) -> Address:
        return str(self._from_context(0))

    @property
    def owner(self) -> Address | None:
        owner: Address | None = self._from_context(1)
        return owner

    @property
    def height(self) -> int:
        return int(self._from_context(2))

    @property
    def time(self) -> int:
        return int(self._from_context(3))

    @property
    def id(self) -> str:
        return str(self._from_context(4))

    @property
    def asset(self) -> Asset:
        return str(self._from_context(5))

    @property
    def amount(self) -> Amount:
        return int(self._from_context(6))

    @property
    def token(self) -> Asset:
        return str(_send(_ASSETS, "[]")[0])

    @property
    def gas_asset(self) -> Asset:
        return str(_send(_ASSETS, "[]")[1])

    def balance(self, address: Address, asset: Asset | None = None) -> Amount:
        return int(_request(_BALANCE, address, asset))

    def transfer(self, to: Address, amount: Amount, asset: Asset | None = None) -> None:
        _request(_TRANSFER, to, amount, asset)

    def schedule(self, time: int, method: str, args: list[Any], gas: int) -> int:
        return int(_request(_SCHEDULE, time, [_camel_case(method)] + args, gas))

    def cancel(self, timer: int) -> None:
        _request(_CANCEL, timer)

    def sha256(self, data: bytes | str) -> bytes:
        return unhexlify(_request(_HASH, "sha256", _bytes(data)))

    def keccak256(self, data: bytes | str) -> bytes:
        return unhexlify(_request(_HASH, "keccak256", _bytes(data)))

    def verify(
        self, scheme: str, public_key: bytes, digest: bytes, signature: bytes
    ) -> Address | None:
        signer: Address | None = _request(
            _VERIFY, scheme, public_key, digest, signature
        )
        return signer

    def roles(self, address: Address) -> list[str]:
        return list(_request(_ROLES, address))

    def log(self, *values: object, sep: str = " ", **ignored: object) -> None:
        if _running:
            _request(_LOG, sep.join(str(value) for value in values))


chain = _Chain()
