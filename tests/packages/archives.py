# SPDX-License-Identifier: Apache-2.0
"""Usage: archives.py TARBALL PREBUILT

Checks what the two archives of a release contain.
"""

import re
import subprocess
import sys
import tarfile
from collections.abc import Iterator
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
# A release has no use for dot files, and no distribution takes old binaries.
NOT_RELEASED = re.compile(r"\..*|.*/\.gitignore|tests/abi/old/.*\.gz")
# Distributions make these again with autoreconf.
AUTOTOOLS = re.compile(
    r"\.tarball-version|configure|Makefile\.in|aclocal\.m4|plugins/plugins\.(am|m4)"
    r"|core/modules/optional\.am"
    r"|packaging/autotools/(config\.h\.in|aux/.*|m4/(libtool|lt.*)\.m4)"
)
# ELF, ar, WebAssembly, Java and Windows.
COMPILED = (b"\x7fELF", b"!<arch>", b"\0asm", b"\xca\xfe\xba\xbe", b"MZ\x90")
BUILD_PRODUCT = re.compile(r".*\.(o|lo|la|a|so|pyc|class|log|trs)")
MAY_BE_BINARY = re.compile(r".*/corpus/.*|docs/images/.*\.png")
DATA = re.compile(r".*/corpus/.*|.*\.(csv|json|png|svg|txt)")
LINE_MAX = 2000
# The largest table that somebody wrote down has 812 bytes.
LISTED_BYTES_MAX = 1200


def members(archive: str) -> dict[str, bytes]:
    with tarfile.open(archive) as tar:
        return {
            member.name.partition("/")[2]: file.read()
            for member in tar
            if (file := tar.extractfile(member))
        }


def why_not_source(name: str, data: bytes) -> str | None:
    if data.startswith(COMPILED) or BUILD_PRODUCT.fullmatch(name):
        return "is a product of a build"
    if b"\0" in data and not MAY_BE_BINARY.fullmatch(name):
        return "is binary"
    if DATA.fullmatch(name) or AUTOTOOLS.fullmatch(name):
        return None
    if max(map(len, data.split(b"\n"))) > LINE_MAX:
        return "looks minified"
    if len(re.findall(rb"0x[0-9a-fA-F]{2},", data)) > LISTED_BYTES_MAX:
        return "looks like a binary that is written as text"
    return None


def check_the_rules() -> None:
    for name, data in {
        "tests/fuzz/corpus/wasm/seed": b"\0asm\1\0\0\0",
        "core/base/buf.lo": b"pic_object='.libs/buf.o'\n",
        "tests/stored.tar.xz": b"\xfd7zXZ\0",
        "docs/site/search.js": b"a=1;" * LINE_MAX,
        "core/code.c": b"0x60,\n" * 2 * LISTED_BYTES_MAX,
    }.items():
        assert why_not_source(name, data), f"{name} would pass for source code"


def git_files(*options: str) -> set[str]:
    listed = subprocess.check_output(["git", "-C", TOP, "ls-files", "-z", *options])
    return set(listed.decode().split("\0")[:-1])


def faults(source: dict[str, bytes], prebuilt: dict[str, bytes]) -> Iterator[str]:
    for name, data in source.items():
        if reason := why_not_source(name, data):
            yield f"{name} {reason}: list it in packaging/bundled/components.yaml"
    described = re.findall("^- `(.*?)`", prebuilt["PREBUILT.md"].decode(), re.M)
    for name in prebuilt.keys() - {"PREBUILT.md"}:
        if name in source or BUILD_PRODUCT.fullmatch(name):
            yield f"{name} does not belong in the prebuilt archive"
        if not any(Path(name).is_relative_to(path) for path in described):
            yield f"PREBUILT.md does not describe {name}"
    if not (TOP / ".git").exists():
        print(f"{TOP} is not a clone, so there is no list of files to compare with")
        return
    for name in git_files() - source.keys() - prebuilt.keys():
        if not NOT_RELEASED.fullmatch(name):
            yield f"{name} is in neither archive: add it to EXTRA_DIST"
    for name in source.keys() - git_files("-co", "--exclude-standard"):
        if not AUTOTOOLS.fullmatch(name):
            yield f"{name} is in the source tarball, but not in the repository"


check_the_rules()
if found := sorted(faults(members(sys.argv[1]), members(sys.argv[2]))):
    sys.exit("\n".join(f"FAIL: {fault}" for fault in found))
print("PASS: the archives hold the whole tree, and the first only sources")
