# SPDX-License-Identifier: Apache-2.0
"""Keeps one object for each key during a call, and stores the objects that changed.

Assignments and deletions go to the node at once, so it always knows which keys exist.
A change inside an object is found by comparing the object with a snapshot.
"""
from dataclasses import dataclass
from functools import partial
from gc import get_referents
from operator import call, is_, length_hint
from sys import getrefcount
from types import NoneType
from typing import Any, Callable, Iterable

import vtchain
from vt_types import canonical, containers, same
from vtchain import ContractError, _Key, _host, _plain, _plain_key, _request

EVICTION_INTERVAL = 32

# The caches that this call has filled, in the order of their first use.
active: dict["Cache", None] = {}


@dataclass
class Entry:
    """An object that the contract has read or stored, and its state in storage."""

    key: _Key
    value: Any
    where: str | None
    is_written: bool = False

    def save(self, state: Any, indexed: Callable[[Any], Any] | None) -> None:
        """The snapshot has the lists and records inside the value, and all that they
        refer to. That takes far less gas than encoding the value, since it runs in C.
        """
        self.saved = state
        self.indexed = indexed and indexed(self.value)
        found, level, parts = {id(self.value): self.value}, [self.value], []
        while level:
            parts += (level := get_referents(*level))
            level = [
                found.setdefault(id(part), part) for part in level
                if type(part) in containers and id(part) not in found
            ]
        self.nodes, self.parts = list(found.values()), parts
        self.sizes = list(map(length_hint, self.nodes))

    def is_untouched(self) -> bool:
        parts = get_referents(*self.nodes)
        return (
            len(parts) == len(self.parts)
            and all(map(is_, parts, self.parts))
            and list(map(length_hint, self.nodes)) == self.sizes
            and bytearray not in map(type, self.nodes)  # whose bytes are no objects
        )


def is_equal(one: Any, other: Any) -> bool:
    """Compares two states. JSON has a number either as such or as a string."""
    if one == other:
        return True
    if type(one) is type(other) is dict and one.keys() == other.keys():
        return all(map(is_equal, one.values(), map(other.get, one)))
    if type(one) is type(other) is list:
        return len(one) == len(other) and all(map(is_equal, one, other))
    return {type(one), type(other)} == {int, str} and str(one) == str(other)


class Cache:
    """The entries of one Cell or Map."""

    # Returns the fields of a record by which the map's indexes are sorted.
    indexed: Callable[[Any], Any] | None = None

    def __init__(self, storage: Any) -> None:
        self.storage = storage
        self.entries: dict[_Key, Entry] = {}
        self.added: list[_Key] = []  # for running scans of an index
        self.limit = EVICTION_INTERVAL

    def key_of(self, given: Any) -> _Key:
        """The node accepts several spellings of an address, an asset or a number. They
        must lead to one object, so it is asked for the spelling of an existing row.
        """
        key, decoders = _plain_key(given), self.storage._decoders
        caller = vtchain._answers.get(vtchain._CALLER, "")
        parts = given if isinstance(given, (tuple, list)) else (given,)
        for part, decode in zip(parts, decoders):
            is_text = decode is not same and type(part) in (str, NoneType)
            if is_text and part not in canonical and part != caller:
                rows = _request(vtchain._SCAN, self.storage._name, key, None, 1)
                return _plain_key([*map(call, decoders, rows[0][:-1])]) if rows else key
        return key

    def name_of(self, entry: Entry) -> str:
        return f"{self.storage._name}{list(entry.key) or ''}"

    def add(self, key: _Key, value: Any, state: Any, where: str | None) -> Entry:
        if len(self.entries) >= self.limit:
            self.evict()
        active[self] = None
        self.added.append(key)
        entry = self.entries[key] = Entry(key, value, where or _host.here())
        entry.save(state, self.indexed)
        return entry

    def get(self, key: _Key, stored: Any = None, where: str | None = None) -> Any:
        """Returns the key's object or None. A scan has the stored value already."""
        if key in self.entries:
            return self.entries[key].value
        if stored is None and (stored := self.storage._read(key)) is None:
            return None
        return self.add(key, self.storage._decode(stored), stored, where).value

    def put(self, given: Any, value: Any, state: Any) -> None:
        key = self.key_of(given)
        entry = self.entries.get(key)
        if not (entry and entry.is_written and entry.saved == state):
            try:
                self.storage._write(key, state)
            except ContractError as error:
                # The other row may have given up the unique value in this call.
                moved = [each for each in self.moved(self.entries) if each is not entry]
                if error.name != "Duplicate" or not moved:
                    raise
                self.write_back(moved, lambda: self.storage._write(key, state))
        self.entries.pop(key, None)
        if value is not None:
            key = key if entry else self.key_of(given)  # The row exists only now.
            self.add(key, value, state, None).is_written = True

    def write(self, entry: Entry) -> None:
        if entry.is_untouched():
            return
        # A view stores nothing, so it may give a row any attribute.
        state = _plain(entry.value, self.storage._class if vtchain._may_write else None)
        if not is_equal(state, entry.saved):
            self.storage._write(entry.key, state)
            entry.is_written = True
        entry.save(state, self.indexed)

    def write_back(
        self, entries: Iterable[Entry], meanwhile: Any = None, is_retry: bool = False
    ) -> None:
        """Rows may have exchanged unique values, so one that clashes leaves the indexes
        until the others are written and `meanwhile` has run.
        """
        clashing = []
        for entry in entries:
            try:
                self.write(entry)
            except Exception as error:
                name, message, _ = _host.describe(error, "")
                if is_retry or name != "Duplicate":
                    # This ends the call, since no handler expects the error here.
                    row = self.name_of(entry)
                    message = f"{row} was changed and cannot be stored: {message}"
                    if name == "ReadOnly":
                        message += ". Change a copy.deepcopy() of it."
                    _request(vtchain._FAIL, name, message, entry.where or "")
                self.storage._write(entry.key, None)
                clashing.append(entry)
        try:
            if meanwhile:
                meanwhile()
        finally:
            if clashing:
                self.write_back(clashing, is_retry=True)

    def moved(self, keys: Iterable[_Key]) -> list[Entry]:
        """Returns those entries whose places in the indexes are out of date."""
        indexed, entries = self.indexed, map(self.entries.__getitem__, keys)
        return [e for e in entries if indexed(e.value) != e.indexed] if indexed else []

    def update_indexes(self, ahead: Iterable[_Key]) -> set[_Key]:
        """Lets a scan of an index see the changes to the rows that it has yet to pass.
        Returns those of the keys that still have entries.
        """
        ahead = set(filter(self.entries.__contains__, ahead))
        if ahead and self.moved(ahead):
            self.write_back(self.moved(self.entries))
        return ahead

    def evict(self) -> None:
        """Stores and forgets the objects that the contract can no longer reach, which
        bounds the memory of a long scan.
        """
        for entry in list(self.entries.values()):
            # Its references are the entry, the snapshot and the argument. An object
            # inside it has its parent in place of the entry, and one in `parts`.
            if getrefcount(entry.value) == 3:
                try:
                    self.write(entry)
                except Exception:
                    continue  # The contract may yet read the row again and correct it.
                if sum(map(getrefcount, entry.nodes)) == 4 * len(entry.nodes) - 1:
                    del self.entries[entry.key]
        self.limit = 2 * len(self.entries) + EVICTION_INTERVAL


def shared_parts() -> set[int]:
    """Returns the ids of the held objects that occur in more than one place."""
    entries = [entry for cache in active for entry in cache.entries.values()]
    nodes = {id(node): node for entry in entries for node in entry.nodes}
    seen: set[int] = set()
    shared: set[int] = set()
    for part in [entry.value for entry in entries] + get_referents(*nodes.values()):
        if id(part) in nodes:
            (shared if id(part) in seen else seen).add(id(part))
    return shared


def merge(held: Any, fresh: Any, shared: set[int], refuse: Callable[[], None]) -> Any:
    """Returns `held` with the contents of `fresh`, or `fresh` in place of a value that
    cannot change. Storage keeps no identities, so this refuses an object whose place is
    not certain, and a shared one, whose change would also reach another row.
    """
    old, new = _plain(held), _plain(fresh)
    if old == new:
        return held
    if type(held) not in containers or type(held) is bytearray:
        return fresh
    if fresh is None or id(held) in shared:
        refuse()
    if type(fresh) is list:
        if old != new[:len(old)] and not containers.isdisjoint(map(type, held)):
            refuse()
        fresh[:len(held)] = [merge(a, b, shared, refuse) for a, b in zip(held, fresh)]
        if type(held) is tuple:
            return fresh
        held[:] = fresh
        return held
    values = {
        name: merge(getattr(held, name), getattr(fresh, name), shared, refuse)
        for name, _, _ in held._keys
    }
    return assign_fields(held, fresh, values)


def assign_fields(held: Any, fresh: Any, values: dict[str, Any]) -> Any:
    """Returns `held` with these values, or else a record like `fresh` with them."""
    try:
        for name, value in values.items():
            if value is not getattr(held, name):
                setattr(held, name, value)
    except AttributeError:  # The record is frozen, so it was replaced.
        if isinstance(fresh, tuple):
            return tuple.__new__(type(fresh), values.values())
        for name, value in values.items():
            object.__setattr__(fresh, name, value)
        return fresh
    return held


def flush(evict: bool = False) -> None:
    for cache in active:
        if evict:
            cache.evict()
        cache.write_back(cache.entries.values())


def refuse_stale(row: str, is_after_call: bool) -> None:
    """Ends the call, since a handler would go on with the old objects."""
    message = (
        f"a call back has deleted, moved or changed an object of {row}, which this "
        "call still holds. Read the row only after the call, or store a list's items "
        "under their own keys."
    )
    if is_after_call:
        _request(vtchain._FAIL, "StaleRow", message, _host.here() or "")


def refresh(is_after_call: bool) -> None:
    """Gives the held objects the stored states. Before a call, that is just the node's
    spelling of what was written, which would otherwise look like a call back's work.
    """
    vtchain._Storage._refreshes += is_after_call
    shared = None
    for cache in active:
        for entry in cache.entries.values():
            if not is_after_call and not entry.is_written:
                continue
            stored = cache.storage._read(entry.key)
            if is_equal(stored, entry.saved):
                continue
            refuse = partial(refuse_stale, cache.name_of(entry), is_after_call)
            if stored is None:
                refuse()
            shared = shared_parts() if shared is None else shared
            fresh = cache.storage._decode(stored)
            entry.value = merge(entry.value, fresh, shared, refuse)
            entry.save(stored, cache.indexed)
