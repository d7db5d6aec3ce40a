# SPDX-License-Identifier: Apache-2.0
"""Fits the standard library to a machine in UTC that has no files and no entropy.

A change to this file makes a new runtime, with a new hash.
"""
import builtins
import io
import os
import re
import struct
import sys
import time
from datetime import date
from typing import Any, Callable, NoReturn

NO_ENTROPY = (
    "there is no randomness, because all nodes must agree. Let the parties commit "
    "to secrets, and hash them when they are revealed."
)
EPOCH = date(1970, 1, 1).toordinal()
DAYS_IN_400_YEARS = 146097

DAYS = "Monday Tuesday Wednesday Thursday Friday Saturday Sunday".split()
MONTHS = """January February March April May June July August September October
    November December""".split()
DIRECTIVE = re.compile(r"%([-_0^#]*)(\d*)[EO]?(.)", re.DOTALL)
COMPOSED = {
    "c": "%a %b %e %H:%M:%S %Y", "D": "%m/%d/%y", "F": "%Y-%m-%d", "r": "%I:%M:%S %p",
    "R": "%H:%M", "T": "%H:%M:%S", "x": "%m/%d/%y", "X": "%H:%M:%S",
}
# A directive's value, and the width and character with which it is padded.
FIELDS: dict[str, tuple[Callable[[time.struct_time], object], int, str]] = {
    "a": (lambda t: DAYS[t.tm_wday % 7][:3], 0, " "),
    "A": (lambda t: DAYS[t.tm_wday % 7], 0, " "),
    "b": (lambda t: MONTHS[t.tm_mon - 1][:3], 0, " "),
    "B": (lambda t: MONTHS[t.tm_mon - 1], 0, " "),
    "C": (lambda t: t.tm_year // 100, 2, "0"),
    "d": (lambda t: t.tm_mday, 2, "0"),
    "e": (lambda t: t.tm_mday, 2, " "),
    "g": (lambda t: date(*t[:3]).isocalendar().year % 100, 2, "0"),
    "G": (lambda t: date(*t[:3]).isocalendar().year, 4, "0"),
    "h": (lambda t: MONTHS[t.tm_mon - 1][:3], 0, " "),
    "H": (lambda t: t.tm_hour, 2, "0"),
    "I": (lambda t: t.tm_hour % 12 or 12, 2, "0"),
    "j": (lambda t: t.tm_yday, 3, "0"),
    "k": (lambda t: t.tm_hour, 2, " "),
    "l": (lambda t: t.tm_hour % 12 or 12, 2, " "),
    "m": (lambda t: t.tm_mon, 2, "0"),
    "M": (lambda t: t.tm_min, 2, "0"),
    "n": (lambda t: "\n", 0, " "),
    "p": (lambda t: "AM" if t.tm_hour < 12 else "PM", 0, " "),
    "P": (lambda t: "am" if t.tm_hour < 12 else "pm", 0, " "),
    "s": (lambda t: int(mktime(t)), 0, " "),
    "S": (lambda t: t.tm_sec, 2, "0"),
    "t": (lambda t: "\t", 0, " "),
    "u": (lambda t: t.tm_wday % 7 + 1, 1, "0"),
    "U": (lambda t: (t.tm_yday + 6 - (t.tm_wday + 1) % 7) // 7, 2, "0"),
    "V": (lambda t: date(*t[:3]).isocalendar().week, 2, "0"),
    "w": (lambda t: (t.tm_wday + 1) % 7, 1, "0"),
    "W": (lambda t: (t.tm_yday + 6 - t.tm_wday % 7) // 7, 2, "0"),
    "y": (lambda t: t.tm_year % 100, 2, "0"),
    "Y": (lambda t: t.tm_year, 4, "0"),
    "z": (lambda t: "+0000", 0, " "),
    "Z": (lambda t: t.tm_zone or "UTC", 0, " "),
    "%": (lambda t: "%", 0, " "),
}


def expand(directive: re.Match[str], moment: time.struct_time) -> str:
    flags, digits, letter = directive.groups()
    if letter in COMPOSED:
        text, width, fill = strftime(COMPOSED[letter], moment), 0, " "
    elif letter in FIELDS:
        value, width, fill = FIELDS[letter]
        text = str(value(moment))
    else:
        return directive[0]
    for flag in flags:
        if flag in "^#":
            is_lower = letter == "P" or flag == "#" and letter in "pZ"
            text = text.lower() if is_lower else text.upper()
        else:
            width, fill = (0 if flag == "-" else width), "0" if flag == "0" else " "
    return text.rjust(max(width, int(digits or 0)), fill)


def strftime(format: str, moment: Any = None, /) -> str:
    """Formats like the GNU C library in the C locale."""
    if not isinstance(moment, time.struct_time):
        moment = time.gmtime() if moment is None else time.struct_time(moment)
    time.asctime(moment)  # checks the ranges
    return DIRECTIVE.sub(lambda directive: expand(directive, moment), format)


def mktime(moment: Any, /) -> float:
    year, month, day, hour, minute, second = moment[:6]
    years, month = divmod(month - 1, 12)
    days = date(year + years, month + 1, 1).toordinal() - EPOCH + day - 1
    return float(((days * 24 + hour) * 60 + minute) * 60 + second)


def split_time(seconds: int) -> bytes:
    """Returns the first eight fields of C's struct tm."""
    days, rest = divmod(seconds, 86400)
    cycles, ordinal = divmod(days + EPOCH - 1, DAYS_IN_400_YEARS)
    day = date.fromordinal(ordinal + 1).timetuple()
    year = max(-(1 << 30), min(day.tm_year + 400 * cycles - 1900, 1 << 30))
    return struct.pack(
        "<8i", rest % 60, rest // 60 % 60, rest // 3600, day.tm_mday, day.tm_mon - 1,
        year, (day.tm_wday + 1) % 7, day.tm_yday - 1,
    )


def failing(kind: type[Exception], message: str) -> Callable[..., NoReturn]:
    def fail(*args: object, **kwargs: object) -> NoReturn:
        raise kind(message)

    return fail


def replace(target: object, **members: object) -> None:
    for name, value in members.items():
        setattr(target, name, value)


def demand_seeds() -> None:
    """Without entropy, `random` would seed itself with the same number each time."""
    import random

    no_entropy = failing(RuntimeError, NO_ENTROPY)
    original = random.Random.seed

    def seed(self: random.Random, a: Any = None, version: int = 2) -> None:
        original(self, no_entropy() if a is None else a, version)

    class Shared(random.Random):
        """The generator behind the module's functions, which works once seeded."""

        is_seeded = False

        def seed(self, a: Any = None, version: int = 2) -> None:
            super().seed(a, version)
            self.is_seeded = True

        def random(self) -> float:
            return super().random() if self.is_seeded else no_entropy()

        def getrandbits(self, k: int, /) -> int:
            return super().getrandbits(k) if self.is_seeded else no_entropy()

    replace(random.Random, seed=seed)
    shared = Shared(0)
    shared.is_seeded = False
    names = [name for name in random.__all__ if hasattr(shared, name)]
    replace(random, _inst=shared, **{name: getattr(shared, name) for name in names})


def install() -> None:
    for module in (os, sys.modules["posix"]):
        replace(module, urandom=failing(RuntimeError, NO_ENTROPY))
    demand_seeds()
    for module in (builtins, io):
        replace(module, open=failing(OSError, "contracts have no files. Use storage."))
    replace(
        time,
        strftime=strftime,
        mktime=mktime,
        sleep=failing(RuntimeError, "a contract cannot wait. Use chain.schedule."),
    )
    for clock in ("monotonic", "perf_counter", "process_time"):
        replace(time, **{clock: time.time, f"{clock}_ns": time.time_ns})
    # Programs use this as a number above all others, and expect that of 64 bits.
    replace(sys, maxsize=(1 << 63) - 1)
