# SPDX-License-Identifier: Apache-2.0
"""The module __main__ of cpython.wasm. glue.mjs calls evaluate, call, now and
split_time. A change to this file makes a new runtime, with a new hash.

The first source file of a contract runs as the module vt_boot. It defines
vt_add(name, text), vt_load() and vt_call(), as guest_micropython.c describes.
"""
import gc
import marshal
import sys
import zlib

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable, NoReturn

# make.mjs provides these.
request: "Callable[[int, str], str]" = globals()["request"]
refuse: "Callable[[bytes], NoReturn]" = globals()["refuse"]
modules: "dict[str, tuple[bool, bytes]]" = marshal.loads(globals().pop("_library"))

# Importing these costs a contract nothing.
PRELOADED = """
    __future__ _strptime base64 binascii bisect calendar collections collections.abc
    contextlib copy csv dataclasses datetime decimal encodings.ascii encodings.latin_1
    enum fractions functools hashlib heapq hmac itertools json math operator random
    re statistics string struct textwrap typing unicodedata warnings
""".split()
CONTEXT = 7

boot: "Any" = type(sys)("vt_boot")
is_loaded = False
block_time: "float | None" = None


class Library:
    """Finds and loads the modules of the standard library."""

    @classmethod
    def find_spec(cls, name: str, path: object = None, target: object = None) -> "Any":
        if name not in modules:
            return None
        spec = sys.modules["_frozen_importlib"].ModuleSpec
        return spec(name, cls, is_package=modules[name][0])

    @staticmethod
    def create_module(spec: object) -> None:
        return None

    @staticmethod
    def exec_module(module: "Any") -> None:
        code = marshal.loads(zlib.decompress(modules[module.__spec__.name][1]))
        exec(code, vars(module))


sys.meta_path.append(Library)


def prepare() -> None:
    sandbox = __import__("vt_sandbox")
    sandbox.install()
    globals()["split_time"] = sandbox.split_time
    for name in PRELOADED:
        __import__(name)
    del sys.meta_path[-1]  # the finder of files


def lasting_objects() -> "tuple[list[object], bytes]":
    """Returns all objects that exist now, and their addresses as 32-bit words."""
    gc.collect()
    objects = gc.get_objects()
    gc.freeze()
    seen = set(map(id, objects))
    for each in objects:  # which grows meanwhile
        parts = gc.get_referents(each)
        if isinstance(each, dict):
            parts += each.keys()
        elif isinstance(each, type(prepare.__code__)):
            parts += (each.co_consts, each.co_names, each.co_name, each.co_qualname)
        for part in parts:
            if id(part) not in seen:
                seen.add(id(part))
                objects.append(part)
    return objects, b"".join(id(each).to_bytes(4, "little") for each in objects)


def now() -> float:
    """Returns the time of the block in milliseconds."""
    global block_time
    if is_loaded:
        if block_time is None:
            block_time = float(request(CONTEXT, "[]").split(",")[3].strip('"'))
        return block_time
    # A contract would keep this time for ever. The library may note it in a log
    # record, or when it is imported.
    frame: "Any" = sys._getframe(1)
    while (file := frame.f_code.co_filename).startswith("<"):
        if frame.f_code.co_name == "<module>" and file != "<string>":
            return 0.0
        if file.startswith("<library>/logging/"):
            return 0.0
        frame = frame.f_back
    refuse(
        f"{file}:{frame.f_lineno}: RuntimeError: the time is known only inside a "
        "method".encode()
    )


def source_files(code: bytes) -> "list[tuple[str, str]]":
    """The guest has checked the form of the list, which guest_script.h describes."""
    files = []
    at = 0
    while at < len(code):
        start = code.index(b"\n", at) + 1
        size, name = code[at:start].split()
        at = start + int(size) + 1
        files.append((name.decode(), code[start:at - 1].decode()))
    return files


def load(code: bytes) -> "str | None":
    (name, text), *others = source_files(code)
    sys.modules["vt_boot"] = boot
    exec(compile(text, name, "exec"), vars(boot))
    for name, text in others:
        boot.vt_add(name, text)
    problem: "str | None" = boot.vt_load()
    return problem


def evaluate(code: bytes) -> None:
    global is_loaded
    try:
        problem = load(code)
    except BaseException as error:
        problem = f"{type(error).__name__}: {error}"
    if problem is not None:
        refuse(problem.encode(errors="replace"))
    # A collection during a call then visits only the objects of that call.
    gc.collect()
    gc.freeze()
    is_loaded = True


def call() -> None:
    try:
        boot.vt_call()
    except BaseException as error:
        refuse(f"{type(error).__name__}: {error}".encode(errors="replace"))
