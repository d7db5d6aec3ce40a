# SPDX-License-Identifier: Apache-2.0
"""The runtime runs this file first, as vt_boot. It makes the others importable."""
import __future__

import gc
import io
import json
import marshal
import re
import sys
from contextlib import contextmanager
from importlib.machinery import ModuleSpec
from traceback import walk_tb
from types import CodeType, FrameType
from typing import Any, Callable, Iterator

runtime: Any = sys.modules["__main__"]
request = runtime.request

# Libraries import these tools at their top, for functions that a contract never calls.
DEVELOPER_TOOLS = ("doctest", "pdb", "pydoc")
# A class of errors, a part of the message, and the cure. The first match counts.
MISUSE = (TypeError, AttributeError)
ADVICE: list[tuple[Any, str, str]] = [
    (MISUSE, "'Cell'", "Use get(), set() or delete()."),
    (MISUSE, "'Map'", "Use [], in, get() or items(), and count its rows in a Cell."),
    (MISUSE, "'MapView'", "Pass it to list() first."),
    (MISUSE, "'Index'", "Use items(), first() or page()."),
    (MemoryError, "", "A contract has about 48 MiB. Import less, or hold fewer rows."),
    (ModuleNotFoundError, "'asyncio", "There is no event loop, so remove async."),
    (ModuleNotFoundError, "", "Add a library with `pip install --target . NAME`, or "
     "remove the import if it needs files, a network or other processes."),
]
MESSAGE_MAX = 1000
PIECE_SIZE = 8192
DEFINITION = re.compile(r"\n\n(?=def |class |@)")

SMALL_HOLE_MAX = 16384
LARGE_HOLE_MAX = 1 << 19
# A bytes object has a header and a final zero, and malloc adds a word.
BYTES_OVERHEAD = bytes.__basicsize__ + 4

fillers: list[object] = []
sources: dict[str, str] = {}
# The files of the contract, as opposed to those of the SDK.
own: dict[str, None] = {}
folders: set[str] = set()
compiled: dict[str, list[CodeType]] = {}
sdk: dict[str, bytes] = {}
compiler_flags = 0
vt_call: Callable[[], None]

# json.dumps and json.loads spend most of their time on making these anew.
_json = __import__("_json")
_encode = _json.make_encoder(
    None, None, _json.encode_basestring_ascii, None, ":", ",", False, False, False
)
_scan = _json.make_scanner(json.JSONDecoder())


def dumps(value: object) -> str:
    return "".join(_encode(value, 0))


def loads(text: str) -> Any:
    return _scan(text, 0)[0]


def fill(size: int, hole_max: int) -> list[object]:
    """Returns objects that fill the holes from size to hole_max. malloc takes the
    smallest hole that fits, so they are gone once that many bytes are neighbours.
    """
    made = []
    start = last = count = 0
    while last - start < hole_max:
        filler = bytes(size - BYTES_OVERHEAD) if size > 16 else object()
        made.append(filler)
        # The numbers of this loop may come between two neighbours.
        if not 0 < id(filler) - last < size + 128:
            start, count = id(filler), 0
        last, count = id(filler), count + 1
    return made[:-count]


@contextmanager
def side_by_side() -> Iterator[None]:
    """Makes new objects lie together, and not in the holes that compiling has left all
    over the heap. A call pays for each block that it touches.

    Small holes stay filled. Large ones are free again afterwards.
    """
    gc.collect()  # which also frees the objects that CPython keeps for reuse
    large = fill(SMALL_HOLE_MAX, LARGE_HOLE_MAX)
    for size in (4096, 1024, *range(256, 8, -8)):
        fillers.extend(fill(size, 8 * size if size < 256 else SMALL_HOLE_MAX))
    yield
    large.clear()


def prepare_for_calls() -> None:
    # malloc keeps large holes in a tree, and a call touches each one that it passes
    # there. These two are the smallest, so it finds them first.
    with side_by_side():
        fillers.extend([bytes(size) for size in (6144, 512, 14336, 512)][1::2])
    # A lookup that replaces an entry would touch the old name, wherever that is.
    sys._clear_type_cache()


def compile_sdk() -> None:
    """Every call runs the SDK. Compiling it in place would scatter its names and its
    code among the compiler's own objects.
    """
    files = [file for file in sources if file not in own and file.endswith(".py")]
    text = " ".join(sources[file] for file in files)
    names = " ".join(dict.fromkeys(re.findall(r"\w+", text)))
    with side_by_side():
        fillers.extend(map(sys.intern, names.split()))
    for file in files:
        sdk[file] = marshal.dumps([compile(sources[file], file, "exec", optimize=2)])
        sources[file] = ""  # which would otherwise be in the image twice


def moved_down(code: Any, lines: int) -> Any:
    inner = [moved_down(c, lines) if type(c) is CodeType else c for c in code.co_consts]
    return code.replace(co_firstlineno=code.co_firstlineno + lines, co_consts=(*inner,))


def compile_own(file: str) -> list[CodeType]:
    """For each f-string, CPython copies the rest of the text that it compiles. Pieces
    that end before a definition keep the time linear in the size of the file.
    """
    text, flags = sources[file], compiler_flags
    pieces, start, lines, size = [], 0, 0, PIECE_SIZE
    while start < len(text):
        match = DEFINITION.search(text, start + size)
        piece = text[start:match.end() if match else None]
        try:
            pieces.append(moved_down(compile(piece, file, "exec", flags), lines))
        except SyntaxError:
            if not match:
                return [compile(text, file, "exec", flags)]  # for the error's line
            size *= 2  # The match may lie inside a string.
            continue
        flags |= pieces[-1].co_flags & __future__.annotations.compiler_flag
        start, lines, size = start + len(piece), lines + piece.count("\n"), PIECE_SIZE
    return pieces


def code_of(file: str) -> Any:
    if file in sdk:
        return marshal.loads(sdk.pop(file))
    if file not in compiled:
        compiled[file] = compile_own(file)
        if file == "contract.py":
            # A copy has each method's parts together, whatever the size of the file.
            packed = marshal.dumps(compiled.pop(file))
            with side_by_side():
                compiled[file] = marshal.loads(packed)
    return compiled[file]


class Files:
    """Finds and loads the modules that were published."""

    @classmethod
    def find_spec(cls, name: str, path: object = None, target: object = None) -> Any:
        stem = name.replace(".", "/")
        loader: Any = cls
        for file in (f"{stem}/__init__.py", f"{stem}.py"):
            if file in sources:
                is_package = file != f"{stem}.py"
                spec = ModuleSpec(name, loader, origin=file, is_package=is_package)
                spec.has_location = True
                return spec
        # As on a disk, a folder without __init__.py does not hide the library.
        if stem in folders and name not in sys.stdlib_module_names:
            return ModuleSpec(name, loader, is_package=True)
        return ModuleSpec(name, loader) if name in DEVELOPER_TOOLS else None

    @staticmethod
    def create_module(spec: ModuleSpec) -> None:
        return None

    @staticmethod
    def exec_module(module: Any) -> None:
        def refuse(name: str) -> None:
            kind = AttributeError if name[0] == "_" else ModuleNotFoundError
            raise kind(f"{module.__name__}.{name} is missing")

        if file := module.__spec__.origin:
            for piece in code_of(file):
                exec(piece, vars(module))
        elif module.__name__ in DEVELOPER_TOOLS:
            module.__getattr__ = refuse


class Log(io.TextIOBase):
    """Standard output and standard error. Each line goes to chain.log."""

    line = ""

    def write(self, text: str) -> int:
        if runtime.is_loaded:
            self.line += text
            if text.endswith("\n"):
                self.end_line()
        return len(text)

    def end_line(self) -> None:
        line, self.line = self.line, ""
        sys.modules["vtchain"].chain.log(line.removesuffix("\n"))


log = Log()


def describe(error: BaseException, fallback: str) -> tuple[str, str, str]:
    """Returns the error's name, its message, and its innermost line in the contract."""
    named = getattr(sys.modules.get("vtchain"), "ContractError", ())
    name = isinstance(error, named) and getattr(error, "name") or type(error).__name__
    lines = [(f.f_code.co_filename, line) for f, line in walk_tb(error.__traceback__)]
    text = str(error)[:MESSAGE_MAX]
    if isinstance(error, SyntaxError):
        text, lines = error.msg, [*lines, (error.filename or "", error.lineno or 1)]
    for kind, part, cure in ADVICE:
        if isinstance(error, kind) and part in text:
            text = f"{text}. {cure}" if text else cure
            break
    places = [fallback] + [f"{file}:{line}" for file, line in lines if file in own]
    return name, text, getattr(error, "_where", None) or places[-1]


def here() -> str | None:
    """Returns file:line of the contract's own source that is running."""
    frame: FrameType | None = sys._getframe(2)
    while frame and frame.f_code.co_filename not in own:
        frame = frame.f_back
    return f"{frame.f_code.co_filename}:{frame.f_lineno}" if frame else None


def vt_add(name: str, text: str) -> None:
    if name == "vt_others":  # The build packs files in the runtime's own format.
        for file in runtime.source_files(text.encode()):
            vt_add(*file)
        return
    sources[name] = text
    if not name.startswith(("vt_", "vtchain.")):
        own[name] = None
        while name := name.rpartition("/")[0]:
            folders.add(name)


def vt_load() -> str | None:
    global vt_call
    sys.meta_path.insert(1, Files)
    vars(sys).update(stdout=log, stderr=log)
    try:
        compile_sdk()
        with side_by_side():
            contract = __import__("vt_contract")
        for name in ("vt_data", "vt_zoneinfo"):
            if f"{name}.py" in sources:
                __import__(name)
        vt_call = contract.load()
        prepare_for_calls()
    except BaseException as error:
        return "{2}: {0}: {1}".format(*describe(error, "contract.py:1"))
    return None
