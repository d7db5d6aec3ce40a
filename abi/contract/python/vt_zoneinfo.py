# SPDX-License-Identifier: Apache-2.0
"""The package zoneinfo, with the zones that the build has put into the folder vt_zones.

The runtime has CPython's class ZoneInfo, but not the modules that give it its data.
"""
import io
import struct
import sys
from typing import Any

from vt_data import files

zones = [path.removeprefix("vt_zones/") for path in files if "vt_zones/" in path]


class ZoneInfoNotFoundError(KeyError):
    pass


def available_timezones() -> set[str]:
    return set(zones)


def load_tzdata(key: str) -> Any:
    if key not in zones:
        raise ZoneInfoNotFoundError(
            f"the contract has no time zone {key}. Check the name, and write it as a "
            "string in the source, where the build looks for the zones to include."
        )
    return open(f"vt_zones/{key}", "rb")


def load_data(file: io.BytesIO) -> tuple[Any, ...]:
    """Reads a TZif file of version 2 or later, as RFC 8536 describes it."""

    def read(layout: str) -> tuple[Any, ...]:
        return struct.unpack(layout, file.read(struct.calcsize(layout)))

    utc, standard, leaps, count, kinds, letters = read(">20x6L")
    # The data comes twice, first with times of 32 bits.
    file.read(5 * count + 6 * kinds + letters + 8 * leaps + standard + utc)
    utc, standard, leaps, count, kinds, letters = read(">20x6L")
    times, indexes = read(f">{count}q"), read(f">{count}B")
    offsets, is_dst, starts = zip(*[read(">lBB") for _ in range(kinds)])
    text = file.read(letters).decode()
    names = tuple(text[start:].partition("\0")[0] for start in starts)
    file.read(12 * leaps + standard + utc)
    return indexes, times, offsets, is_dst, names, file.read().strip()


for name in ("zoneinfo", "zoneinfo._common", "zoneinfo._tzpath"):
    sys.modules[name] = sys.modules[__name__]
__all__ = ["ZoneInfo", "ZoneInfoNotFoundError", "available_timezones"]
find_tzfile = dict[str, str]().get  # No zone has a file.
ZoneInfo = __import__("_zoneinfo").ZoneInfo
# ZoneInfo returns an instance that is still alive, so no call has to read a zone.
loaded = [ZoneInfo(key) for key in zones]
