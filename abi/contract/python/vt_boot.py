# SPDX-License-Identifier: Apache-2.0
"""The first file of a contract for MicroPython, which the sandbox runs as __main__.

It mounts the other files as a read-only file system, so that MicroPython's own
import statement finds them. The other modules know it as vt_boot, and find the
same names in vt_cpython.py.
"""
import io
import json
import sys

# These exist only in MicroPython.
vfs = __import__("vfs")
print_exception = getattr(sys, "print_exception")

request = __import__("vt_request")
dumps, loads = json.dumps, json.loads

ENOENT = 2
FOLDER = 0x4000
FILE = 0x8000

sources: dict[str, str] = {}


class Decimal:
    """MicroPython has no such type."""


class Files:
    def mount(self, read_only: bool, create: bool) -> None:
        pass

    def stat(self, path: str) -> tuple[int, ...]:
        path = path.lstrip("/")
        if path in sources:
            return (FILE,) + (0,) * 9
        if "\n" + path + "/" in "\n" + "\n".join(sources):
            return (FOLDER,) + (0,) * 9
        raise OSError(ENOENT)

    def open(self, path: str, mode: str) -> io.BytesIO:
        text = sources.get(path.lstrip("/"))
        if text is None or mode != "rb":
            raise OSError("contracts have no files. Use storage.")
        return io.BytesIO(text.encode())


def origin(error: BaseException) -> str | None:
    """Returns file:line of the innermost frame in the contract's own source."""
    traceback = io.StringIO()
    print_exception(error, traceback)
    where = None
    for line in traceback.getvalue().split("\n")[1:]:
        if not line.startswith('  File "'):
            break
        _, name, rest = line.split('"', 2)
        if name in sources and not name.startswith(("vt_", "vtchain.")):
            where = name + ":" + rest.split(",")[1].split()[1]
    return where


def here() -> str | None:
    """MicroPython cannot look at its stack."""
    return None


def vt_add(name: str, text: str) -> None:
    sources[name] = text


def vt_load() -> str | None:
    global dispatch
    sys.modules["vt_boot"] = __import__("__main__")
    vfs.umount("/")
    vfs.mount(Files(), "/")
    try:
        dispatch = __import__("vt_micropython").load()
    except BaseException as error:
        where = getattr(error, "where", None) or origin(error) or "contract.py:1"
        return f"{where}: {type(error).__name__}: {error}"
    return None


def vt_call() -> None:
    dispatch()


def dispatch() -> None:
    raise RuntimeError("the contract is not loaded")
