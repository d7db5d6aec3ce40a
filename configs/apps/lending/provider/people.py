# SPDX-License-Identifier: Apache-2.0
"""Checks a table of people, and turns their exact figures into bands."""
import re
import unicodedata
from bisect import bisect_right
from dataclasses import dataclass
from fractions import Fraction

from sources import BadSource, Table

COLUMNS = {
    "account": ("address", "账户", "地址"),
    "monthly_income": ("income", "月收入"),
    "months_employed": ("在职月数",),
    "monthly_debt": ("debt", "月还款额"),
    "missed_payments": ("missed", "逾期次数"),
}
# The least value of the bands 1, 2 and 3. web/texts.js tells the users the same.
INCOME_BANDS = (4_000, 8_000, 20_000)
EMPLOYMENT_BANDS = (6, 24, 60)
DEBT_SHARE_BANDS = (Fraction(1, 10), Fraction(3, 10), Fraction(1, 2))
MISSED_BANDS = (1, 2, 4)

PROBLEMS_MAX = 100
NUMBER_LENGTH_MAX = 40
ADDRESS = re.compile(r"v[ts]1[02-9ac-hj-np-z]{40}")


@dataclass(frozen=True)
class Person:
    place: str
    account: str
    record: dict[str, str]
    bands: dict[str, int]


def column_of(title: str) -> str:
    """Maps "Monthly income" to monthly_income, and leaves other titles as they are."""
    key = re.sub(r"[\s_-]+", "_", unicodedata.normalize("NFKC", title).strip().lower())
    for name, aliases in COLUMNS.items():
        if key == name or key in aliases:
            return name
    return title


def is_header(cells: list[str]) -> bool:
    return "account" in map(column_of, cells)


def parse_number(cell: str, decimal: str | None) -> Fraction:
    """Reads 1250.5, 1,250.50, 1.250,50 and 1 250,5, but does not guess at 1,250."""
    text = unicodedata.normalize("NFKC", cell).strip("¥$€£元 ")
    readings = set()
    for mark, groups in ((".", ",'’ "), (",", ".'’ ")):
        whole = rf"[0-9]+|[1-9][0-9]{{0,2}}(?:[{groups}][0-9]{{3}})+"
        found = re.fullmatch(rf"({whole})(?:[{mark}]([0-9]+))?", text)
        if found and decimal in (None, mark) and len(text) <= NUMBER_LENGTH_MAX:
            digits = re.sub("[^0-9]", "", found[1])
            readings.add(Fraction(f"{digits}.{found[2] or 0}"))
    if len(readings) > 1:
        raise ValueError(f"'{cell}' is ambiguous; give --decimal point or comma")
    if not readings:
        raise ValueError(f"'{cell[:NUMBER_LENGTH_MAX]}' is not a number of 0 or more")
    return readings.pop()


def person_of(place: str, record: dict[str, str], decimal: str | None) -> Person:
    account = record["account"].lower()
    if not ADDRESS.fullmatch(account):
        raise ValueError(f"account: '{account[:60]}' is not an address")
    numbers = []
    for name in list(COLUMNS)[1:]:
        try:
            numbers.append(parse_number(record[name], decimal))
        except ValueError as error:
            raise ValueError(f"{name}: {error}") from None
    income, employed, debt, missed = numbers
    share = debt / income if income else Fraction(debt > 0)
    return Person(place, account, record, {
        "income": bisect_right(INCOME_BANDS, income),
        "employment": bisect_right(EMPLOYMENT_BANDS, employed),
        "debt": bisect_right(DEBT_SHARE_BANDS, share),
        "missed": bisect_right(MISSED_BANDS, missed),
    })


def check_header(place: str, names: list[str]) -> None:
    for name in COLUMNS:
        if name not in names:
            raise BadSource(f"{place}: the column {name} is missing")
    for name in names:
        if name and names.count(name) > 1:
            raise BadSource(f"{place}: two columns are called {name}")


def read_people(table: Table, decimal: str | None) -> list[Person]:
    """Returns everybody, or raises one error that lists the problems."""
    (place, titles), *rows = table
    names = [column_of(title) for title in titles]
    check_header(place, names)
    people: dict[str, Person] = {}
    problems = []
    for place, cells in rows:
        try:
            if any(cells[len(names):]):
                raise ValueError("it has more cells than the header; quote separators")
            filled = cells + [""] * len(names)
            record = {name: cell for name, cell in zip(names, filled) if name}
            person = person_of(place, record, decimal)
            # An account has two spellings, which differ in prefix and checksum.
            first = people.setdefault(person.account[3:-6], person)
            if first is not person:
                raise ValueError(f"the account is also in {first.place}")
        except ValueError as error:
            problems.append(f"{place}: {error}")
    if problems:
        raise BadSource("\n".join(problems[:PROBLEMS_MAX]))
    return list(people.values())
