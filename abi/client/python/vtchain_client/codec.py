# SPDX-License-Identifier: Apache-2.0
"""The bytes of every record that a schema declares."""
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from typing import Any, TypeVar

from .address import format_address, parse_address
from .errors import InputError
from .layout import Entry, Field, Record
from .records import RECORDS
from .wire import Reader, from_hex, tagged_hash, uint

R = TypeVar("R", bound=Record)


def encode_record(record: Record) -> bytes:
    """The node also applies the rules that the schema gives in C."""
    with _within(record.NAME):
        return _write_record(type(record), vars(record))


def decode_record(cls: type[R], data: bytes, prefix: str = "vt") -> R:
    """A text that is not UTF-8 stays bytes."""
    with _within(cls.NAME):
        reader = Reader(data)
        values = _read_record(cls, reader, prefix)
        if cls.FLAGGED and reader.left == 1 and data[-1] == 1:
            reader.take(1)
        reader.end()
        return cls(**values)


def entry_key(cls: type[Entry], key: Mapping[str, Any]) -> bytes:
    """Returns the place of an entry in the tree of its ledger."""
    parts = []
    for part in cls.KEY:
        with _within(part.name):
            field = replace(part, width=0) if part.has_length else part
            data = _write_field(field, key.get(part.name))
        parts.append(data[::-1] if cls.ORDERED and part.type[0] == "u" else data)
    if cls.SKIP:
        parts[-1] = parts[-1][cls.SKIP:]
    if cls.DOMAIN is None:
        return b"".join(parts)
    prefix = parts[-1][:cls.PREFIX] if cls.PREFIX else b""
    return prefix + tagged_hash(cls.DOMAIN, *parts)[cls.PREFIX:]


@contextmanager
def _within(place: str) -> Iterator[None]:
    try:
        yield
    except InputError as error:
        raise InputError(f"{place}: {error}") from None


def _is_present(field: Field, cls: type[Record], values: Mapping[str, Any]) -> bool:
    return not field.when or values[cls.FIELDS[0].name] in field.when


def _expect(value: Any, cls: type, what: str) -> None:
    if not isinstance(value, cls):
        raise InputError("it is missing" if value is None else f"expected {what}")


def _check_bounds(field: Field, value: int, what: str) -> None:
    if value < field.min:
        raise InputError(f"the {what} is {value}, but at least {field.min} is needed")
    if field.max is not None and value > field.max:
        raise InputError(f"the {what} is {value}, but the limit is {field.max}")


def _check_content(field: Field, data: bytes) -> None:
    _check_bounds(field, len(data), "length")
    if field.type == "string" and 0 in data:
        raise InputError("it contains U+0000")


def _check_elements(field: Field, elements: list[bytes]) -> None:
    _check_bounds(field, len(elements), "count")
    # Elements sort by their content, not by the length in front of it.
    first = RECORDS[field.of].FIELDS[0]
    keys = [data[first.width * first.has_length:] for data in elements]
    if field.ascending and keys != sorted(set(keys)):
        raise InputError("the elements must be sorted by their bytes, without repeats")


def _write_record(cls: type[Record], values: Mapping[str, Any]) -> bytes:
    parts = [bytes([cls.TAG])] if cls.TAG else []
    for field in cls.FIELDS:
        with _within(field.name):
            if _is_present(field, cls, values):
                parts.append(_write_field(field, values[field.name]))
            elif values[field.name] is not None:
                raise InputError(f"it exists only for {', '.join(field.when)}")
    return b"".join(parts)


def _write_element(field: Field, value: Any) -> bytes:
    cls = RECORDS[field.of]
    if cls.BARE:
        return _write_record(cls, {cls.FIELDS[0].name: value})
    _expect(value, cls, f"a {cls.__name__}")
    return _write_record(cls, vars(value))


def _write_count(field: Field, count: int) -> bytes:
    return uint(count, field.width) if field.width else b""


def _write_field(field: Field, value: Any) -> bytes:
    match field.type:
        case "hash":
            return from_hex(value, 32)
        case "address":
            return parse_address(value)
        case "fixed" | "bytes" | "text" | "string":
            return _write_bytes(field, value)
        case "record":
            return _write_element(field, value)
        case "list":
            _expect(value, list, "a list")
            elements = [_write_element(field, item) for item in value]
            _check_elements(field, elements)
            return _write_count(field, len(elements)) + b"".join(elements)
    number = field.values.get(value) if field.values else value
    if not isinstance(number, int):
        raise InputError(f"expected {' or '.join(field.values or ['an integer'])}")
    _check_bounds(field, number, "value")
    return uint(number, field.width)


def _write_bytes(field: Field, value: Any) -> bytes:
    is_text = field.type in ("text", "string")
    data: bytes = value.encode() if is_text and isinstance(value, str) else value
    _expect(data, bytes, "a string" if is_text else "bytes")
    if field.has_length:
        _check_content(field, data)
        return _write_count(field, len(data)) + data
    if len(data) != field.width:
        raise InputError(f"expected {field.width} bytes")
    return data


def _read_record(cls: type[Record], reader: Reader, prefix: str) -> dict[str, Any]:
    if cls.TAG and reader.number(1) != cls.TAG:
        raise InputError("it is another kind of entry")
    values: dict[str, Any] = {}
    for field in cls.FIELDS:
        if _is_present(field, cls, values):
            with _within(field.name):
                values[field.name] = _read_field(field, reader, prefix)
    return values


def _read_element(field: Field, reader: Reader, prefix: str) -> Any:
    cls = RECORDS[field.of]
    values = _read_record(cls, reader, prefix)
    return values[cls.FIELDS[0].name] if cls.BARE else cls(**values)


def _read_field(field: Field, reader: Reader, prefix: str) -> Any:
    match field.type:
        case "hash":
            return reader.hash()
        case "address":
            return format_address(reader.take(field.width), prefix)
        case "fixed":
            return reader.take(field.width)
        case "bytes" | "text" | "string":
            return _read_bytes(field, reader)
        case "record":
            return _read_element(field, reader, prefix)
        case "list":
            return _read_list(field, reader, prefix)
    number = reader.number(field.width)
    _check_bounds(field, number, "value")
    if not field.values:
        return bool(number) if field.type == "bool" else number
    names = {value: name for name, value in field.values.items()}
    if number not in names:
        raise InputError(f"the value {number} is not known")
    return names[number]


def _read_bytes(field: Field, reader: Reader) -> bytes | str:
    data = reader.take(reader.number(field.width) if field.width else reader.left)
    _check_content(field, data)
    try:
        return data if field.type == "bytes" else data.decode()
    except UnicodeDecodeError:
        return data


def _read_list(field: Field, reader: Reader, prefix: str) -> list[Any]:
    count = reader.number(field.width)
    values: list[Any] = []
    elements = []
    while len(values) < count if field.width else reader.left:
        start = reader.offset
        values.append(_read_element(field, reader, prefix))
        elements.append(reader.source[start:reader.offset])
    _check_elements(field, elements)
    return values
