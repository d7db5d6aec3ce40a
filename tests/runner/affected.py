# SPDX-License-Identifier: Apache-2.0
"""Finds the tests that a change affects, and how closely.

Nearly every test runs the node, so exact dependencies would select them all.
The tests are ranked instead, from the layout of the tree and the tests' text.
"""

import os
import re
from enum import IntEnum
from functools import cache
from pathlib import Path, PurePosixPath


class Reason(IntEnum):
    """Why a test is selected; the lowest value is the closest."""

    CHANGED = 0
    SAME_COMPONENT = 1
    BASELINE = 2
    USES_FILE = 3
    NAMES_COMPONENT = 4


# After any change of the node, stored data must open and a network must pay.
BASELINE = re.compile(r"tests/compat/(\w+/)?(stored|rules)|tests/system/net_dev\.sh")
COMPONENT = re.compile(
    r"(core/(modules|tools)|plugins/\w+|abi/(client|contract)|configs/apps"
    r"|core|abi|configs|packaging)/[\w-]+/"
)
FILE_NAME = re.compile(r"[\w./-]+\.\w+")


def component_of(file: str) -> str | None:
    """The folder of the module, plugin, SDK or layer that holds a file."""
    found = COMPONENT.match(file)
    if not found or file.endswith(".md"):
        return None
    # Common code belongs to all plugins of its kind.
    return found[0].removesuffix("common/")


def source_of(test: str) -> str:
    return test if PurePosixPath(test).suffix else test + ".c"


@cache
def text_of(path: Path) -> str:
    return path.read_text(errors="replace") if path.is_file() else ""


@cache
def files_named_in(top: Path, file: str) -> set[str]:
    """The files that a test includes, sources or reads, as far as its text tells."""
    folder = PurePosixPath(file).parent
    bases = [folder, folder.parent, *map(PurePosixPath, (".", "core", "tests", "abi"))]
    found = set()
    for name in set(FILE_NAME.findall(text_of(top / file))):
        # The first part of a path may be a shell variable.
        for path in {name.lstrip("/"), name.partition("/")[2].lstrip("/")}:
            places = {os.path.normpath(base / path) for base in bases}
            found |= {place for place in places if os.path.isfile(top / place)}
    # Whoever includes a header also uses the code behind it.
    return found | {name[:-1] + "c" for name in found if name.endswith(".h")}


def files_used_by(top: Path, test: str) -> set[str]:
    """Follows the names through test code, but not into the product."""
    used: set[str] = set()
    pending = [source_of(test)]
    while pending:
        new = files_named_in(top, pending.pop()) - used
        used |= new
        pending += [name for name in new if re.search(r"tests/.*\.(sh|c|h|py)$", name)]
    return used


def affected(top: Path, tests: list[str], changed: list[str]) -> dict[str, Reason]:
    components = tuple({folder for file in changed if (folder := component_of(file))})
    product = [f for f in changed if component_of(f) and "/tests/" not in f]
    names = {PurePosixPath(component_of(file) or "").name for file in product}
    node_changed = any(f.startswith(("core/", "plugins/", "abi/vt/")) for f in product)
    # A test's data lies in its folder, and a pattern may be all that names it.
    data_folders = tuple(
        "/".join(file.split("/")[:2]) + "/"
        for file in changed
        if file.startswith("tests/") and not file.endswith((".md", ".sh", ".c", ".h"))
    )

    def reason_for(test: str) -> Reason | None:
        if source_of(test) in changed:
            return Reason.CHANGED
        if test.startswith(components):
            return Reason.SAME_COMPONENT
        if node_changed and BASELINE.match(test):
            return Reason.BASELINE
        if test.startswith(data_folders) or files_used_by(top, test) & set(changed):
            return Reason.USES_FILE
        words = re.findall(r"[a-z0-9]+", f"{test} {text_of(top / source_of(test))}")
        return Reason.NAMES_COMPONENT if names.intersection(words) else None

    return {test: reason for test in tests if (reason := reason_for(test)) is not None}
