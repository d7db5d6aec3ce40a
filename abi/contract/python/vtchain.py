# SPDX-License-Identifier: Apache-2.0
"""The SDK for Python contracts, which README.md describes.

It is published with each contract, and type checkers read this same file. The node
checks every value against the interface, so nothing here repeats those checks.
"""
from __future__ import annotations

from binascii import hexlify, unhexlify
from decimal import Decimal
from enum import Enum
from operator import call
from typing import Any, Callable, Generic, Iterator, NoReturn, TypeVar, overload

# These select the type on the chain. vt_reflect makes them distinct.
Amount = int
Int32 = int
BigInt = int
Address = str
Asset = str
DecimalStr = str

# A converter returns this to delete its row. None would not do, because it is also
# the result of a forgotten `return`.
DELETE_ROW: Any = object()

K = TypeVar("K")
V = TypeVar("V")
T = TypeVar("T")
_Key = tuple[Any, ...]

(
    _INPUT, _RETURN, _FAIL, _GET, _PUT, _SCAN, _CALLER, _CONTEXT, _BALANCE, _TRANSFER,
    _CALL, _EMIT, _SCHEDULE, _CANCEL, _HASH, _VERIFY, _ROLES, _LOG, _ASSETS, _RANGE,
) = range(20)
_PAGE_ROWS = 64

_host: Any = __import__("vt_boot")
_running = False
_may_write = False
_is_decoding_stored = False
# By the class of a record: the attributes that may be there, and its decoder.
_records: dict[type, tuple[set[str], Callable[[Any], Any]]] = {}
# Each call starts from the state after loading, in which these are empty.
_answers: dict[int, Any] = {}
_unemitted: dict[int, tuple[Event, str | None]] = {}


class ContractError(Exception):
    """The base of named errors. Those of the node and of callees have it too."""

    name = ""


def _camel_case(name: str) -> str:
    words = name.rstrip("_").split("_")
    return words[0] + "".join(word[:1].upper() + word[1:] for word in words[1:])


def _plain(value: Any, declared: type | None = None) -> Any:
    """Converts a value to what JSON can hold. With the class that is declared for it or
    its items, this refuses what storage would not give back.
    """
    kind = type(value)
    if kind is str or value is None or kind is bool:
        return value
    if kind is int:
        return value if -0x3FFFFFFF < value < 0x3FFFFFFF else str(value)
    if kind is list or kind is tuple:
        return [_plain(item, declared) for item in value]
    if kind is bytes or kind is bytearray:
        return hexlify(value).decode()
    if not hasattr(kind, "_keys"):
        return _plain_other(value, declared)
    if not declared:
        return {key: _plain(getattr(value, name)) for name, key, _ in kind._keys}
    if kind is not declared:
        raise _wrong_class(kind, declared)
    plain = {key: _plain(getattr(value, name), cls) for name, key, cls in kind._keys}
    if not _records[kind][0].issuperset(getattr(value, "__dict__", ())):
        _check_attributes(value, plain)
    return plain


def _wrong_class(kind: type, declared: type) -> TypeError:
    return TypeError(
        f"storage would turn this {kind.__name__} into a plain {declared.__name__}. "
        f"Convert it, or declare a field or a Map of the type {kind.__name__}."
    )


def _check_attributes(record: Any, plain: Any) -> None:
    """Only fields are kept. A constructor or a cached_property makes its own again."""
    kind = type(record)
    known, decode = _records[kind]
    for name in [name for name in vars(record) if name not in known]:
        is_lost = name[0] != "_" and not hasattr(getattr(kind, name, None), "__get__")
        try:
            is_lost = is_lost and name not in vars(_decode_stored(decode, plain))
        except Exception:
            is_lost = False  # The constructor refuses the values, so nothing is known.
        if is_lost:
            cause = f"{kind.__name__} has no field {name}, so its value would be lost"
            cure = "Correct the name, declare the field, or start the name with _"
            raise _error("UnstoredChange", f"{cause}. {cure}.")
        known.add(name)


def _plain_other(value: Any, declared: type | None) -> Any:
    if isinstance(value, Enum):
        return value.value if type(value.value) is str else value.name
    if type(value) is Decimal:
        return format(value, "f")
    for kind in (int, str, list, tuple, Decimal):
        if isinstance(value, kind):
            if declared:
                raise _wrong_class(type(value), kind)
            return _plain(kind(value))
    advice = " Divide with //, or use Decimal." if type(value) is float else ""
    raise TypeError(f"the chain has no type for a {type(value).__name__}.{advice}")


def _decode_stored(decode: Callable[[Any], Any], stored: Any) -> Any:
    global _is_decoding_stored
    before, _is_decoding_stored = _is_decoding_stored, True
    try:
        return decode(stored)
    finally:
        _is_decoding_stored = before


def _send(operation: int, text: str) -> Any:
    if not _running:
        raise RuntimeError("the chain can be used only inside a method")
    answer = _host.request(operation, text)
    if answer[0] == "!":
        raise _error(*_host.loads(answer[1:])[:2])
    return None if answer == "null" else _host.loads(answer)


def _request(operation: int, *parts: Any) -> Any:
    return _send(operation, _host.dumps([_plain(part) for part in parts]))


def _error(name: str, message: str, where: str | None = None) -> ContractError:
    error = ContractError(message)
    vars(error).update(name=name, _where=where)
    return error


def _flag(method: T) -> T:
    """For type checkers. vt_reflect replaces it with a function for each flag."""
    return method


view = _flag
payable = _flag
reentrant = _flag
internal = _flag


class Contract:
    """Its subclass in contract.py is the contract."""

    def __setattr__(self, name: str, value: object) -> None:
        raise AttributeError(
            f"only storage lasts beyond a call: declare {name} as a Cell, and use set()"
        )


class Event:
    """The base of dataclasses that are events."""

    _fields: list[str]

    def __new__(cls, *args: Any, **kwargs: Any) -> Any:
        event = object.__new__(cls)
        if _may_write and cls not in _records:
            _unemitted[id(event)] = (event, _host.here())
        return event

    def emit(self) -> None:
        _unemitted.pop(id(self), None)
        _request(_EMIT, type(self).__name__, *[getattr(self, n) for n in self._fields])


class Remote:
    """The base of classes that declare the methods of another contract."""

    def __init__(
        self, address: Address, amount: Amount = 0, asset: Asset | None = None,
        gas: int | None = None,
    ) -> None:
        self._address, self._options = address, (amount, asset, gas)


class _Handle:
    """A Cell, a Map or an Index, which must not pass for the value that it holds."""

    def _misuse(self) -> NoReturn:
        raise TypeError(f"a '{type(self).__name__}' is not a plain value")

    def __eq__(self, other: object) -> bool:
        return self is other if isinstance(other, _Handle) else self._misuse()

    __bool__ = __str__ = _misuse
    __hash__ = object.__hash__


class _Storage(_Handle):
    # How often a call back into this contract may have changed any storage.
    _refreshes = 0
    # These are set by vt_contract: the class of the values or their items, and the
    # vt_cache.Cache, which is needed only for values that can be changed in place.
    _class: type | None = None
    _cache: Any = None
    _is_mutable = False

    def __init__(self, name: str, decoders: list[Callable[[Any], Any]]) -> None:
        self._name = name
        self._decoders = decoders  # of each part of the key, and of the value
        self._written: list[_Key] = []  # the keys, for running scans

    def __setattr__(self, name: str, value: object) -> None:
        if name[0] != "_":
            raise AttributeError(f"{self._name}.{name} is not stored. Use set() or [].")
        object.__setattr__(self, name, value)

    def _decode(self, stored: Any) -> Any:
        decode, has_record = self._decoders[-1], type(stored) in (dict, list)
        return _decode_stored(decode, stored) if has_record else decode(stored)

    def _read(self, key: _Key) -> Any:
        return _send(_GET, _host.dumps([self._name, *key]))

    def _write(self, key: _Key, state: Any) -> None:
        _send(_PUT, _host.dumps([self._name, *key, state]))
        self._written.append(key)

    def _get(self, key: Any, default: Any) -> Any:
        if self._is_mutable:
            value = self._cache.get(self._cache.key_of(key))
        elif (value := self._read(_plain_key(key))) is not None:
            return self._decode(value)
        return default if value is None else value

    def _put(self, key: Any, value: Any) -> None:
        if self._is_mutable or type(value) is bytearray:
            self._is_mutable = True
            self._cache.put(key, value, _plain(value, self._class))
        else:
            self._write(_plain_key(key), _plain(value, self._class))

    def _set(self, key: Any, value: Any) -> None:
        if value is None:
            raise TypeError(f"{self._name} cannot hold None. Delete the value.")
        self._put(key, value)

    def _setdefault(self, key: Any, default: T) -> T:
        value: T | None = self._get(key, None)
        if value is None:
            self._set(key, default)
        return default if value is None else value

    def stored_as(self, annotation: str) -> Any:
        """Returns this storage for reading copies of the previous version's values."""
        variable = __import__("vt_reflect").Variable("", "", annotation, {})
        decode = __import__("vt_types").parse(variable)[1]
        old = type(self)(self._name, self._decoders[:-1] + [decode])
        vars(old).update(_put=self._put, _written=self._written)
        return old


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

    def setdefault(self, default: V) -> V:
        return self._setdefault((), default)

    def delete(self) -> None:
        self._put((), None)


def _plain_key(key: Any) -> _Key:
    if type(key) is str:  # isinstance costs far more gas.
        return (key,)
    return tuple(map(_plain, key if isinstance(key, (tuple, list)) else (key,)))


def _bound(key: Any) -> _Key | None:
    return None if key is None else _plain_key(key)


class MapView(Generic[T]):
    """What items(), keys() and values() give. Like the view of a dict, it reads the
    rows again for each use. It has no len(), since list() would then read them twice.
    """

    def __init__(
        self, scan: Callable[[int | None], Iterator[Any]], limit: int | None,
        kind: str = "items", whole: Any = None,
    ) -> None:
        self._scan, self._limit, self._kind = scan, limit, kind
        self._whole = whole  # the Map, if these are all of its keys
        self._rest: Iterator[T] | None = None

    def __next__(self) -> T:
        """This turns the view into an iterator, so a loop goes on from here."""
        self._rest = iter(self)
        return next(self._rest)

    def __iter__(self) -> Iterator[T]:
        part = {"keys": 0, "values": 1, "items": slice(2)}[self._kind]
        return self._rest or (row[part] for row in self._scan(self._limit))

    def __bool__(self) -> bool:
        return any(self._scan(1 if self._limit is None else min(self._limit, 1)))

    def __contains__(self, item: object) -> bool:
        return item in (iter(self) if self._whole is None else self._whole)

    def _in_memory(self) -> Any:
        return getattr(dict(row[:2] for row in self._scan(self._limit)), self._kind)()

    @staticmethod
    def _delegate(name: str) -> Callable[..., Any]:
        def method(*views: Any) -> Any:
            first, *rest = (v._in_memory() if type(v) is MapView else v for v in views)
            return getattr(first, name)(*rest)

        return method

    __eq__, __lt__, __le__, __gt__, __ge__, __repr__, __reversed__ = map(
        _delegate, [f"__{name}__" for name in "eq lt le gt ge repr reversed".split()]
    )
    __and__, __or__, __sub__, __xor__, __rand__, __ror__, __rsub__, __rxor__ = map(
        _delegate, [f"__{r}{n}__" for r in ("", "r") for n in "and or sub xor".split()]
    )
    isdisjoint = _delegate("isdisjoint")


class _Order(_Handle, Generic[K, V]):
    """What a Map and an Index share. An Index gets `_rows` from its Map."""

    _index: str | None = None
    _rows: Callable[..., Iterator[tuple[K, V, Any]]]
    items: Callable[..., MapView[tuple[K, V]]]

    def keys(self, *args: Any, **bounds: Any) -> MapView[K]:
        rows = self.items(*args, **bounds)
        whole = None if args or bounds or self._index else self
        return MapView(rows._scan, rows._limit, "keys", whole)

    def values(self, *args: Any, **bounds: Any) -> MapView[V]:
        rows = self.items(*args, **bounds)
        return MapView(rows._scan, rows._limit, "values")

    def _span(
        self, prefix: Any, start: Any = None, stop: Any = None, reverse: bool = False
    ) -> _Key:
        return self._index, _bound(prefix), _bound(start), _bound(stop), reverse

    def page(
        self, size: int, after: str | None = None, prefix: Any = (), **bounds: Any
    ) -> tuple[list[tuple[K, V]], str | None]:
        """Returns up to `size` rows, and the `after` of the next page or None."""
        rows = list(self._rows(self._span(prefix, **bounds), after, size))
        return [row[:2] for row in rows], rows[-1][2] if 0 < size == len(rows) else None


class Map(_Storage, _Order[K, V]):
    """Stored values in key order. A tuple is a key of several parts."""

    @overload
    def get(self, key: K) -> V | None: ...

    @overload
    def get(self, key: K, default: V) -> V: ...

    def get(self, key: K, default: Any = None) -> Any:
        return self._get(key, default)

    def __getitem__(self, key: K) -> V:
        if (value := self.get(key)) is None:
            raise KeyError(key)
        return value

    def __contains__(self, key: K) -> bool:
        return self._read(_plain_key(key)) is not None

    def __setitem__(self, key: K, value: V) -> None:
        self._set(key, value)

    def __delitem__(self, key: K) -> None:
        self._put(key, None)

    def __iter__(self) -> Iterator[K]:
        return iter(self.keys())

    def setdefault(self, key: K, default: V) -> V:
        return self._setdefault(key, default)

    def pop(self, key: K, *default: T) -> V | T:
        value = self.get(key) if default else self[key]
        if value is not None:
            del self[key]
        return default[0] if value is None else value

    def items(
        self, prefix: Any = (), after: K | None = None, limit: int | None = None,
        *, start: Any = None, stop: Any = None, reverse: bool = False,
    ) -> MapView[tuple[K, V]]:
        is_range = start is not None or stop is not None or reverse
        if is_range and after is not None:
            raise TypeError("after excludes start, stop and reverse. Use page().")
        span = self._span(prefix, start, stop, reverse) if is_range else None
        return MapView(lambda n: self._rows(span, _bound(after), n, prefix), limit)

    def _rows(
        self, span: Any, after: Any, limit: int | None, prefix: Any = None
    ) -> Iterator[tuple[K, V, Any]]:
        """Yields key, value and cursor. Without a span, this is a plain scan."""
        name, parts = self._name, len(self._decoders) - 1
        size, left = _PAGE_ROWS, (1 << 62) if limit is None else limit
        cache, place = self._is_mutable and self._cache, _host.here()
        is_indexed, passed = span and span[0], set[_Key]()
        ahead: Any = cache and is_indexed and cache.update_indexes(cache.entries)
        while left > 0:
            where = (*span[:4], after, span[4]) if span else (_bound(prefix), after)
            rows = _request(_RANGE if span else _SCAN, name, *where, min(left, size))
            if not rows:
                return
            size = min(2 * size, _PAGE_ROWS)
            for row in rows:
                left -= 1
                after = row[-1] if span else row[:parts]
                refreshes, count = _Storage._refreshes, len(self._written)
                if parts > 1:
                    key: Any = tuple(map(call, self._decoders, row[:parts]))
                    passed.add(plain := _plain_key(key))
                else:
                    passed.add(plain := (_plain(key := self._decoders[0](row[0])),))
                if cache:
                    value, added = cache.get(plain, row[parts], place), len(cache.added)
                yield key, value if cache else self._decode(row[parts]), after
                if cache and is_indexed and left > 0:
                    ahead.update(cache.added[added:])
                    ahead = cache.update_indexes(ahead - passed)
                # In key order, writing rows that were passed leaves the others valid.
                written = self._written[count:]
                is_stale = written and (is_indexed or not passed.issuperset(written))
                if is_stale or refreshes != _Storage._refreshes:
                    size = 1
                    break


class Index(_Order[K, V]):
    """The rows of the Map named `of`, in the order of some fields of their values."""

    def __init__(self, of: str, *fields: str, unique: bool = False) -> None:
        self._of, self._where = of, _host.here()
        self._described: dict[str, Any] = {"unique": True} if unique else {}
        if fields:
            self._described["fields"] = [_camel_case(field) for field in fields]

    def items(
        self, prefix: Any = (), limit: int | None = None,
        *, start: Any = None, stop: Any = None, reverse: bool = False,
    ) -> MapView[tuple[K, V]]:
        span = self._span(prefix, start, stop, reverse)
        return MapView(lambda n: self._rows(span, None, n), limit)

    def first(self, prefix: Any = (), **bounds: Any) -> tuple[K, V] | None:
        return next(self.items(prefix, 1, **bounds), None)


def _hash(name: str, data: bytes | str) -> bytes:
    data = data.encode() if isinstance(data, str) else data
    return unhexlify(_request(_HASH, name, data))


def _ask(operation: int) -> Any:
    if operation not in _answers:
        _answers[operation] = _send(operation, "[]")
    return _answers[operation]


class _Member(Generic[T]):
    """A member of `chain` that is a part of the node's answer to an operation."""

    def __init__(self, operation: int, index: int, convert: Callable[[Any], T]) -> None:
        self.operation, self.index, self.convert = operation, index, convert

    def __get__(self, chain: object, cls: object = None) -> T:
        return self.convert(_ask(self.operation)[self.index])


class _Chain:
    __slots__ = ()  # which keeps the members from being assigned
    address = _Member[Address](_CONTEXT, 0, str)
    owner = _Member[Address | None](_CONTEXT, 1, lambda owner: owner and str(owner))
    height = _Member(_CONTEXT, 2, int)
    time = _Member(_CONTEXT, 3, int)
    id = _Member(_CONTEXT, 4, str)
    asset = _Member[Asset](_CONTEXT, 5, str)
    amount = _Member[Amount](_CONTEXT, 6, int)
    token = _Member[Asset](_ASSETS, 0, str)
    gas_asset = _Member[Asset](_ASSETS, 1, str)

    @property
    def caller(self) -> Address:
        return str(_ask(_CALLER))

    def balance(self, address: Address, asset: Asset | None = None) -> Amount:
        return int(_request(_BALANCE, address, asset))

    def transfer(self, to: Address, amount: Amount, asset: Asset | None = None) -> None:
        _request(_TRANSFER, to, amount, asset)

    def schedule(self, time: int, method: str, args: list[Any], gas: int) -> int:
        return int(_request(_SCHEDULE, time, [_camel_case(method)] + args, gas))

    def cancel(self, timer: int) -> None:
        _request(_CANCEL, timer)

    def sha256(self, data: bytes | str) -> bytes:
        return _hash("sha256", data)

    def keccak256(self, data: bytes | str) -> bytes:
        return _hash("keccak256", data)

    def sm3(self, data: bytes | str) -> bytes:
        return _hash("sm3", data)

    def verify(
        self, scheme: str, public_key: bytes, digest: bytes, signature: bytes
    ) -> Address | None:
        signer = _request(_VERIFY, scheme, public_key, digest, signature)
        return str(signer) if signer else None

    def roles(self, address: Address) -> list[str]:
        return list(_request(_ROLES, address))

    def log(self, *values: object, sep: str = " ", **ignored: object) -> None:
        if _running:
            _request(_LOG, sep.join(str(value) for value in values))


chain = _Chain()
