# SPDX-License-Identifier: Apache-2.0
"""The SDK for Python contracts, which README.md describes.

It is published with each contract, and type checkers read this same file. The node
checks every value against the interface, so nothing here repeats those checks.
"""
from __future__ import annotations

from binascii import hexlify, unhexlify
from enum import Enum
from typing import Any, Callable, Generic, Iterator, TypeVar, overload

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

(
    _INPUT, _RETURN, _FAIL, _GET, _PUT, _SCAN, _CALLER, _CONTEXT, _BALANCE, _TRANSFER,
    _CALL, _EMIT, _SCHEDULE, _CANCEL, _HASH, _VERIFY, _ROLES, _LOG, _ASSETS,
    _RANGE,
) = range(20)
_PAGE_ROWS = 64

_host: Any = __import__("vt_boot")
_running = False
_is_decoding_stored = False

# What a call that is no view has read or stored and could change, by the value's id.
_is_checking = False
_copies: dict[int, _Copy] = {}
# The copies inside the value that is being stored.
_storing: list[_Copy] = []
# By the class of a record: the attributes that may be there, and its decoder.
_records: dict[type, tuple[set[str], Callable[[Any], Any]]] = {}
# The copy that is being checked after the method has returned.
_examined: _Copy | None = None
_unemitted: dict[int, tuple[Event, str | None]] = {}


class ContractError(Exception):
    """The base of named errors. Those of the node and of callees have it too."""

    name = ""


def _camel_case(name: str) -> str:
    if "_" not in name:
        return name
    words = name.rstrip("_").split("_")
    return words[0] + "".join(word[:1].upper() + word[1:] for word in words[1:])


def _plain(value: Any) -> Any:
    """Converts a value to what JSON can hold."""
    kind = type(value)
    if kind is str or value is None or kind is bool:
        return value
    if kind is int:
        return value if -0x3FFFFFFF < value < 0x3FFFFFFF else str(value)
    if id(value) in _copies:
        _storing.append(_copies[id(value)])
    if kind is list or kind is tuple:
        return [_plain(item) for item in value]
    if kind is bytes or kind is bytearray:
        return hexlify(value).decode()
    if hasattr(kind, "_keys"):
        plain = {key: _plain(getattr(value, name)) for name, key in kind._keys}
        if _examined and kind in _records:
            if not _records[kind][0].issuperset(getattr(value, "__dict__", ())):
                _check_attributes(value, plain, _examined.where)
        return plain
    return _plain_other(value)


def _check_attributes(record: Any, plain: Any, where: str | None) -> None:
    """Only fields are kept. A constructor or a cached_property makes its own again."""
    kind = type(record)
    known, decode = _records[kind]
    for name in [name for name in record.__dict__ if name not in known]:
        known.add(name)
        if name[0] == "_" or hasattr(getattr(kind, name, None), "__get__"):
            continue
        try:
            if name in _decode_stored(decode, plain).__dict__:
                continue
        except Exception:
            continue  # The constructor refuses these values, so nothing is known.
        message = (
            f"{kind.__name__} has no field {name}, so its value would be lost. "
            "Correct the name, declare the field, or start the name with _."
        )
        raise _lost("UnstoredChange", where, message)


def _plain_other(value: Any) -> Any:
    if isinstance(value, Enum):
        return value.value if type(value.value) is str else value.name
    if isinstance(value, _host.Decimal):
        return format(value, "f")
    for kind in (int, str, list, tuple):
        if isinstance(value, kind):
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
    if answer == "null":
        return None
    if not answer.startswith("!"):
        return _host.loads(answer)
    name, message = _host.loads(answer[1:])[:2]
    error = ContractError(message)
    error.name = name
    raise error


def _request(operation: int, *parts: Any) -> Any:
    return _send(operation, _host.dumps([_plain(part) for part in parts]))


def _lost(name: str, where: str | None, message: str) -> ContractError:
    error = ContractError(
        message + " `stored_values = copies` in contract.ini turns this check off."
    )
    error.name = name
    setattr(error, "_where", where)
    return error


class _Copy:
    """A mutable value that stands for keys, and its state when it was last stored."""

    def __init__(self, value: Any, saved: Any, is_new: bool, home: str = "") -> None:
        self.home = home  # the key that it was read from, until that is written
        self.places: list[str] = []
        self.value = value
        self.saved = self.first = saved
        self.is_new = is_new
        self.where = _host.here()
        _copies[id(value)] = self

    def stand_for(self, place: str) -> None:
        self.places.append(place)
        _Storage._copies_at.setdefault(place, []).append(self)

    def state(self) -> Any:
        try:
            return _plain(self.value)
        except (TypeError, AttributeError):
            return None

    def examine(self) -> Any:
        """Returns the state, and objects to attributes that are not fields."""
        global _examined
        _examined = self
        try:
            return self.state()
        finally:
            _examined = None


def _check_effects() -> None:
    for copy in _copies.values():
        if copy.examine() != copy.saved:
            raise _lost(
                "UnstoredChange",
                copy.where,
                f"the value of {copy.places[-1]} is a copy, which was changed and not "
                "stored. Store it again, or change a copy.deepcopy() of it.",
            )
        if copy.home and copy.saved != copy.first:
            message = (
                f"the value of {copy.home} was changed and stored only under another "
                "key. Write or delete its own key, or change a copy.deepcopy() of it."
            )
            raise _lost("UnstoredChange", copy.where, message)
    for event, where in _unemitted.values():
        name = type(event).__name__
        message = f"a {name} was made without .emit()."
        raise _lost("UnemittedEvent", where, message)


def _flag(method: T) -> T:
    """For type checkers. vt_reflect replaces it with a function for each flag."""
    return method


view = payable = reentrant = internal = _flag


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
        if _is_checking and not hasattr(cls, "_keys"):  # which a record has
            _unemitted[id(event)] = (event, _host.here())
        return event

    def emit(self) -> None:
        _unemitted.pop(id(self), None)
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


class _Handle:
    """A Cell, a Map or an Index, which must not pass for the value that it holds."""

    def _misuse(self) -> TypeError:
        return TypeError(f"a '{type(self).__name__}' is not a plain value")

    def __bool__(self) -> bool:
        raise self._misuse()

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, _Handle):
            raise self._misuse()
        return self is other

    def __hash__(self) -> int:
        return id(self)

    def __str__(self) -> str:
        raise self._misuse()


class _Storage(_Handle):
    # Scans drop the rows that they have buffered when one of these counts changes.
    _calls = 0
    _writes: dict[str, int] = {}
    _last_keys: dict[str, Any] = {}
    _copies_at: dict[str, list[_Copy]] = {}
    _is_mutable = False

    def __init__(self, name: str, decoders: list[Callable[[Any], Any]]) -> None:
        self._name = name
        self._decoders = decoders  # of each part of the key, and of the value

    def __setattr__(self, name: str, value: object) -> None:
        if name[0] != "_":
            raise AttributeError(f"{self._name}.{name} is not stored. Use set() or [].")
        object.__setattr__(self, name, value)

    def _place(self, key: tuple[Any, ...]) -> str:
        return self._name + (str(_host.dumps(_plain(key))) if key else "")

    def _decode(self, key: tuple[Any, ...], stored: Any) -> Any:
        kind = type(stored)
        if kind is not dict and kind is not list:  # No record, and it cannot change.
            return self._decoders[-1](stored)
        value = _decode_stored(self._decoders[-1], stored)
        if self._is_mutable and _is_checking:
            place = self._place(key)
            _Copy(value, _plain(value), False, place).stand_for(place)
        return value

    def _get(self, key: tuple[Any, ...], default: Any) -> Any:
        parts = [self._name]
        for part in key:
            parts.append(_plain(part))
        value = _send(_GET, _host.dumps(parts))
        if value is not None:
            return self._decode(key, value)
        if self._is_mutable and _is_checking and default is not None:
            place = self._place(key)
            copy = _copies.get(id(default))
            if not copy:
                copy = _Copy(default, None, True, place)
                copy.saved = copy.first = copy.state()
            # A row that serves as the default still belongs to its own key alone.
            if copy.is_new:
                copy.stand_for(place)
        return default

    def _put(self, key: tuple[Any, ...], value: Any) -> None:
        _storing.clear()
        parts = [self._name]
        for part in key + (value,):
            parts.append(_plain(part))
        _send(_PUT, _host.dumps(parts))
        if key:  # Only a Map has scans.
            self._writes[self._name] = self._writes.get(self._name, 0) + 1
            self._last_keys[self._name] = key
        is_mutable = self._is_mutable and value is not None or type(value) is bytearray
        if _copies or is_mutable and _is_checking:
            for each in _storing[:]:
                each.saved = parts[-1] if each.value is value else each.state()
            place = self._place(key)
            released = self._copies_at.pop(place, ())
            if is_mutable:
                copy = _copies.get(id(value)) or _Copy(value, parts[-1], True)
                copy.stand_for(place)
            for each in released:
                each.places.remove(place)
                if each.home == place:
                    each.home = ""
                if not each.places:
                    if value is not None and each.saved is not each.first:
                        each.examine()  # It was stored, and the end will not see it.
                    del _copies[id(each.value)]

    def _set(self, key: tuple[Any, ...], value: Any) -> None:
        if value is None:
            raise TypeError(f"{self._name} cannot hold None. Delete the value.")
        self._put(key, value)

    def stored_as(self, annotation: str) -> Any:
        """Returns this storage with the value type of the previous version."""
        variable = __import__("vt_reflect").Variable("", "", annotation, {})
        decode = __import__("vt_types").parse_variable(variable)[1]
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
        self._put((), None)


def _parts(key: Any) -> tuple[Any, ...]:
    return tuple(key) if isinstance(key, (tuple, list)) else (key,)


def _bound(key: Any) -> Any:
    return None if key is None else _parts(key)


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
        self._put(_parts(key), None)

    def __iter__(self) -> Iterator[K]:
        return (key for key, _ in self.items())

    def items(
        self,
        prefix: Any = (),
        after: K | None = None,
        limit: int | None = None,
        *,
        start: Any = None,
        stop: Any = None,
        reverse: bool = False,
    ) -> Iterator[tuple[K, V]]:
        is_range = start is not None or stop is not None or reverse
        if is_range and after is not None:
            raise TypeError("after excludes start, stop and reverse. Use page().")
        span = (None, _bound(start), _bound(stop), reverse) if is_range else None
        return (row[:2] for row in self._rows(prefix, span, _bound(after), limit))

    def page(
        self, size: int, after: str | None = None, prefix: Any = (), **bounds: Any
    ) -> tuple[list[tuple[K, V]], str | None]:
        """Returns up to `size` rows, and the `after` of the next page or None."""
        return self._page(None, size, after, prefix, **bounds)

    def _page(
        self, index: str | None, size: int, after: str | None, prefix: Any,
        start: Any = None, stop: Any = None, reverse: bool = False,
    ) -> tuple[list[tuple[K, V]], str | None]:
        span = (index, _bound(start), _bound(stop), reverse)
        rows = list(self._rows(prefix, span, after, size))
        return [row[:2] for row in rows], rows[-1][2] if 0 < size == len(rows) else None

    def _rows(
        self, prefix: Any, span: Any, after: Any, limit: int | None
    ) -> Iterator[tuple[K, V, Any]]:
        """Yields key, value and cursor. A span is (index, start, stop, reverse);
        without one, this is a plain scan."""
        name, prefix, parts = self._name, _bound(prefix), len(self._decoders) - 1
        left = (1 << 62) if limit is None else limit
        size = _PAGE_ROWS
        while left > 0:
            if span:
                where = (span[0], prefix, span[1], span[2], after, span[3])
                rows = _request(_RANGE, name, *(where + (min(left, size),)))
            else:
                rows = _request(_SCAN, name, prefix, after, min(left, size))
            if not rows:
                return
            size = min(2 * size, _PAGE_ROWS)
            for row in rows:
                left -= 1
                after = row[-1] if span else row[:parts]
                key: Any = tuple(self._decoders[i](row[i]) for i in range(parts))
                calls, writes = _Storage._calls, self._writes.get(name, 0)
                yield key if parts > 1 else key[0], self._decode(key, row[parts]), after
                writes = self._writes.get(name, 0) - writes
                # In key order, writing the row itself leaves the others as they are.
                if writes == 1 and not (span and span[0]):
                    writes = self._last_keys[name] != key
                if writes or calls != _Storage._calls:
                    size = 1
                    break


class Index(_Handle, Generic[K, V]):
    """The rows of the Map named `of`, in the order of some fields of their values."""

    _map: Map[K, V]
    _index: str

    def __init__(self, of: str, *fields: str, unique: bool = False) -> None:
        self._of = of
        self._where = _host.here()
        self._described: dict[str, Any] = {"unique": True} if unique else {}
        if fields:
            self._described["fields"] = [_camel_case(field) for field in fields]

    def items(
        self,
        prefix: Any = (),
        limit: int | None = None,
        *,
        start: Any = None,
        stop: Any = None,
        reverse: bool = False,
    ) -> Iterator[tuple[K, V]]:
        span = (self._index, _bound(start), _bound(stop), reverse)
        return (row[:2] for row in self._map._rows(prefix, span, None, limit))

    def first(self, prefix: Any = (), **bounds: Any) -> tuple[K, V] | None:
        rows = list(self.items(prefix, 1, **bounds))
        return rows[0] if rows else None

    def page(
        self, size: int, after: str | None = None, prefix: Any = (), **bounds: Any
    ) -> tuple[list[tuple[K, V]], str | None]:
        return self._map._page(self._index, size, after, prefix, **bounds)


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

    def sm3(self, data: bytes | str) -> bytes:
        return unhexlify(_request(_HASH, "sm3", _bytes(data)))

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
