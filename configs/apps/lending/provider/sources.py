# SPDX-License-Identifier: Apache-2.0
"""Reads a table from a CSV file, PostgreSQL or an HTTP service."""
import codecs
import csv
import io
import json
import subprocess
import urllib.request
from collections.abc import Callable
from http.client import HTTPException
from urllib.parse import urlsplit

BYTES_MAX = 32 << 20
TITLE_ROWS_MAX = 20
TIMEOUT_SECONDS = 60
LOOPBACK = ("localhost", "127.0.0.1", "::1")

# Each row has its place for messages, such as "line 7". The first is the header.
Table = list[tuple[str, list[str]]]


class BadSource(Exception):
    """The source cannot be read. The message says where and why."""


def limited(data: bytes) -> bytes:
    if len(data) > BYTES_MAX:
        raise BadSource(f"it has more than {BYTES_MAX >> 20} MiB; split it")
    return data


def decode(data: bytes, encoding: str | None) -> str:
    is_wide = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    name = encoding or ("utf-16" if is_wide else "utf-8")
    try:
        return data.decode(name).removeprefix("\ufeff")
    except LookupError:
        raise BadSource(f"there is no encoding {name}") from None
    except UnicodeError:
        raise BadSource(f"it is not {name}; give --encoding, such as gb18030") from None


def parse_csv(text: str, is_header: Callable[[list[str]], bool]) -> Table:
    """Finds the separator by the header, and skips titles and repeated headers."""
    for separator in ",;\t|":
        reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator,
                            skipinitialspace=True, strict=True)
        table: Table = []
        try:
            for number, raw in enumerate(reader):
                cells = [cell.strip() for cell in raw]
                if not table and number > TITLE_ROWS_MAX:
                    break
                if any(cells) and is_header(cells) != bool(table):
                    table.append((f"line {reader.line_num}", cells))
        except csv.Error as error:
            if table:
                raise BadSource(f"line {reader.line_num}: {error}") from None
        if table:
            return table
    raise BadSource("no header has the column account; the manual lists the columns")


def parse_json(text: str) -> Table:
    try:
        items = json.loads(text, parse_int=str, parse_float=str, parse_constant=str)
    except (ValueError, RecursionError) as error:
        raise BadSource(f"it is not JSON: {error}") from None
    if not isinstance(items, list) or not all(isinstance(i, dict) for i in items):
        raise BadSource("JSON must be an array with one object for each person")
    names = list(dict.fromkeys(name for item in items for name in item))

    def cell(value: object) -> str:
        if value is None or isinstance(value, str):
            return (value or "").strip()
        return json.dumps(value, ensure_ascii=False)

    return [("the keys", names)] + [
        (f"item {number}", [cell(item.get(name)) for name in names])
        for number, item in enumerate(items, 1)
    ]


def read_file(path: str) -> bytes:
    try:
        with open(path, "rb") as file:
            return limited(file.read(BYTES_MAX + 1))
    except OSError as error:
        raise BadSource(error.strerror) from None


def read_postgresql(url: str, query: str) -> bytes:
    """psql takes the password from ~/.pgpass or PGPASSWORD."""
    steps = ["SET client_encoding = 'UTF8'", "SET default_transaction_read_only = on",
             query]
    command = ["psql", "-Xqw", "--csv", "-v", "ON_ERROR_STOP=1", "-d", url]
    try:
        done = subprocess.run(command + [f"--command={step}" for step in steps],
                              capture_output=True, timeout=TIMEOUT_SECONDS)
    except FileNotFoundError:
        raise BadSource("psql is missing; install postgresql-client") from None
    except subprocess.TimeoutExpired:
        raise BadSource(f"no answer within {TIMEOUT_SECONDS} seconds") from None
    if done.returncode != 0:
        raise BadSource(done.stderr.decode(errors="replace").strip())
    return limited(done.stdout)


def read_http(url: str, token: str | None) -> bytes:
    """Follows no redirect, which could pass the token to another host."""
    opener = urllib.request.OpenerDirector()
    opener.add_handler(urllib.request.HTTPSHandler())
    opener.add_handler(urllib.request.HTTPHandler())
    headers = {"Accept": "application/json, text/csv"}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    try:
        parts = urlsplit(url)
        if parts.scheme == "http" and parts.hostname not in LOOPBACK:
            raise BadSource("personal data from another machine needs https")
        request = urllib.request.Request(url, headers=headers)
        with opener.open(request, timeout=TIMEOUT_SECONDS) as answer:
            if answer.status != 200:
                raise BadSource(f"it answers with the status {answer.status}")
            data = limited(answer.read(BYTES_MAX + 1))
            if answer.length:
                raise BadSource("its answer was cut short")
            return data
    except (OSError, ValueError, HTTPException) as error:
        raise BadSource(f"it does not answer: {error}") from None
