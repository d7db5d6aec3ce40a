# SPDX-License-Identifier: Apache-2.0
"""Finds changed variables, and dropped events, coroutines or generators."""
import ast
import gc
import inspect
import itertools
import random
import sys
import warnings
from collections import defaultdict, deque
from contextlib import suppress
from copy import copy
from decimal import getcontext
from enum import Enum
from functools import cached_property
from opcode import opmap
from operator import length_hint
from types import CodeType, FunctionType, ModuleType, SimpleNamespace
from typing import Any, Iterable, Iterator

import vtchain
from vt_reflect import DeclarationError
from vtchain import _host

CONTAINERS = (list, dict, set, bytearray, deque)
LAZY = inspect.CO_GENERATOR | inspect.CO_ASYNC_GENERATOR
MISSING = object()
PADDING = bytes([opmap["CACHE"], opmap["EXTENDED_ARG"]])

unawaited: list[Exception] = []
has_coroutines = False
variables: "Variables | None" = None
# The context of decimal after loading, if any code may change it.
context: list[object] | None = None


class Variables:
    """The contract's global, class and closure variables, as they were after loading.

    A call compares whole lists, which is far cheaper than a loop in Python.
    """

    def __init__(self, classes: list[type]) -> None:
        self.classes = {*classes, SimpleNamespace}
        self.seen: set[int] = set()
        self.labels: dict[object, str] = {}
        self.owners: list[object] = []
        self.names: list[str] = []
        self.values: list[object] = []
        self.containers: list[Any] = []
        self.copies: list[Any] = []
        self.sequences: list[tuple[object, object]] = []
        # Objects and classes can also get attributes that they do not have yet.
        self.extensible: list[tuple[str, object, set[str]]] = []
        self.namespaces: list[Any] = []
        self.sizes: list[int] = []
        # The ids of the globals to whose attributes the source assigns.
        self.targets: set[int] = set()

    def add_attribute(self, label: str, owner: object, name: str) -> None:
        value = getattr(owner, name, MISSING)
        self.labels[id(owner), name] = label
        self.owners.append(owner)
        self.names.append(name)
        self.values.append(value)
        self.add(label, value)

    def add_namespace(self, prefix: str, owner: object) -> None:
        fields = getattr(owner, "__dataclass_fields__", {})
        for name, value in vars(owner).items():
            if is_variable(name, value) and name not in fields:
                self.add_attribute(prefix + name, owner, name)

    def add_extensible(self, prefix: str, owner: object) -> None:
        self.extensible.append((prefix, owner, set(vars(owner))))
        self.namespaces.append(vars(owner))
        self.sizes.append(len(vars(owner)))

    def add_function(self, function: FunctionType) -> None:
        code = function.__code__
        # Watching every function for new attributes would cost each call too much.
        is_target = id(function) in self.targets or code.co_name in code.co_freevars
        if is_target or any(is_variable(*each) for each in vars(function).items()):
            self.add_namespace(f"{function.__name__}.", function)
            self.add_extensible(f"{function.__name__}.", function)
        cells = function.__closure__ or ()
        for name, cell in zip(code.co_freevars, cells):
            with suppress(ValueError):  # an empty cell
                if is_variable(name, cell.cell_contents):
                    self.add_attribute(name, cell, "cell_contents")
        for default in (function.__defaults__, function.__kwdefaults__):
            for value in default.values() if type(default) is dict else default or ():
                self.add(f"a default argument of {function.__name__}", value)

    def add(self, label: str, value: Any) -> None:
        if type(value) in (int, str) or id(value) in self.seen:
            return
        self.seen.add(id(value))
        self.labels[id(value)] = label
        if isinstance(value, CONTAINERS):
            self.containers.append(value)
            self.copies.append(copy(value))
        if isinstance(value, (list, dict, deque, tuple)):
            for item in value.values() if isinstance(value, dict) else value:
                self.add(label, item)
        elif isinstance(value, random.Random) or is_iterator(value):
            self.sequences.append((value, position(value)))
        elif type(value) in self.classes and not isinstance(value, Enum):
            slots = getattr(value, "__slots__", ())
            for name in [*getattr(value, "__dict__", ()), *slots]:
                self.add_attribute(f"{label}.{name}", value, name)
            if hasattr(value, "__dict__"):
                self.add_extensible(f"{label}.", value)

    def added(self) -> Iterator[str]:
        for prefix, owner, names in self.extensible:
            for name, value in vars(owner).items():
                is_cache = isinstance(getattr(type(owner), name, None), cached_property)
                if name not in names and is_variable(name, value) and not is_cache:
                    yield prefix + name

    def changed(self) -> Iterator[str]:
        now = list(map(getattr, self.owners, self.names, itertools.repeat(MISSING)))
        if now != self.values:
            for owner, name, new, old in zip(self.owners, self.names, now, self.values):
                if [new] != [old]:
                    yield self.labels[id(owner), name]
        if self.containers != self.copies:
            for new, old in zip(self.containers, self.copies):
                if without_defaults(new) != without_defaults(old):
                    yield self.labels[id(new)]
        for sequence, before in self.sequences:
            if position(sequence) != before:
                yield self.labels[id(sequence)]
        if list(map(len, self.namespaces)) != self.sizes:
            yield from self.added()


def is_variable(name: str, value: object) -> bool:
    is_code = callable(value) or hasattr(type(value), "__get__")
    is_sdk = name in ("_keys", "_fields") or type(value).__module__ == "vtchain"
    is_module = isinstance(value, ModuleType)
    return not (is_code or is_sdk or is_module or name.startswith("__"))


def is_iterator(value: object) -> bool:
    kind = type(value)
    return kind.__module__ in ("builtins", "itertools") and hasattr(kind, "__next__")


def position(sequence: Any, outer: tuple[int, ...] = ()) -> object:
    """An iterator hides its position, but what it refers to shows when it moves."""
    if type(sequence) is random.Random:
        return sequence.getstate()
    if isinstance(sequence, (itertools.count, random.Random)):
        return repr(sequence)
    if not is_iterator(sequence) or id(sequence) in outer:
        return sequence
    frame = getattr(sequence, "gi_frame", None)
    outer += (id(sequence),)
    parts = [position(part, outer) for part in gc.get_referents(sequence)]
    return frame and frame.f_lasti, length_hint(sequence), parts


def without_defaults(container: Any) -> Any:
    """Merely reading a defaultdict adds keys to it."""
    if not isinstance(container, defaultdict) or container.default_factory is None:
        return container
    default = container.default_factory()
    return {key: value for key, value in container.items() if value != default}


def all_code(constants: Iterable[object]) -> Iterator[CodeType]:
    for code in constants:
        if type(code) is CodeType:
            yield code
            yield from all_code(code.co_consts)


def names_used(code: CodeType, operation: str) -> Iterator[str]:
    """Yields the names that are operands of an operation; dis would take too long. For
    STORE_ATTR, it yields the global `name` of each `name.attribute = value`.
    """
    operations, operands = code.co_code[::2], code.co_code[1::2]
    is_attribute, found = operation == "STORE_ATTR", -1
    while (found := operations.find(opmap[operation], found + 1)) >= 0:
        at = len(operations[:found].rstrip(PADDING)) - 1 if is_attribute else found
        if not is_attribute or operations[at] == opmap["LOAD_GLOBAL"]:
            high = operands[at - 1] * (operations[at - 1] == opmap["EXTENDED_ARG"])
            yield code.co_names[(high << 8 | operands[at]) >> is_attribute]


def decimal_settings() -> list[object]:
    """The flags are left out, since any calculation may set them."""
    now = getcontext()
    limits = [now.prec, now.Emin, now.Emax, now.clamp]
    return [*limits, now.rounding, now.capitals, now.traps.copy()]


def examine(file: str, codes: list[CodeType]) -> None:
    global context, has_coroutines
    if any({"getcontext", "setcontext"} & {*code.co_names} for code in codes):
        context = decimal_settings()
    has_coroutines |= any(code.co_flags & inspect.CO_COROUTINE for code in codes)
    names = {code.co_name for code in codes if code.co_flags & LAZY} - {"<genexpr>"}
    names -= {code.co_name for code in codes if not code.co_flags & LAZY}
    # Parsing again is slow, so this first looks for a line that could be such a call.
    starts = tuple(f"{owner}{name}(" for name in names for owner in ("", "self."))
    source = _host.sources[file]
    if starts and any(line.lstrip().startswith(starts) for line in source.split("\n")):
        for each in ast.walk(ast.parse(source)):
            if isinstance(each, ast.Expr) and isinstance(call := each.value, ast.Call):
                if (name := ast.unparse(call.func).removeprefix("self.")) in names:
                    text = f"{name} is a generator, so iterate over it to run it."
                    raise DeclarationError(f"{file}:{each.lineno}", text)
    # An import inside a function would otherwise run in every call.
    for name in [name for code in codes for name in names_used(code, "IMPORT_NAME")]:
        is_library = name in _host.runtime.modules
        if is_library and not _host.Files.find_spec(name.split(".")[0]):
            with suppress(Exception):
                __import__(name)


def watch(found: Variables, classes: list[type], files: set[str]) -> None:
    """Adds the variables of classes and functions to those of the modules."""
    global variables
    classes = [cls for cls in classes if not issubclass(cls, (Enum, tuple))]
    for cls in classes:
        found.add_namespace(f"{cls.__name__}.", cls)
    for each in gc.get_objects():
        if type(each) is FunctionType and each.__code__.co_filename in files:
            found.add_function(each)
    if found.names or found.containers or found.extensible:
        variables = found
        for cls in classes:
            found.add_extensible(f"{cls.__name__}.", cls)


def prepare(classes: list[type]) -> None:
    """Runs once the contract is loaded."""
    # What an installed library changes is a cache, which the contract cannot avoid.
    files = _host.own.keys() - _host.sources["vt_installed"].split()
    modules = {getattr(each, "__file__", None): each for each in sys.modules.values()}
    watched = {modules[file].__name__ for file in files if file in modules}
    classes = [cls for cls in classes if cls.__module__ in watched]
    found = Variables(classes)
    for file in _host.own:
        try:
            codes = list(all_code(_host.code_of(file)))
        except SyntaxError:
            continue  # Nothing has imported this file so far.
        examine(file, codes)
        if file in modules and file in files:
            found.add_namespace("", modules[file])
            # A contract of one file should not pay for this.
            if len(files) > 1 or any("globals" in code.co_names for code in codes):
                found.add_extensible(f"{modules[file].__name__}.", modules[file])
            for code in codes:
                for name in names_used(code, "STORE_GLOBAL"):
                    found.add_attribute(name, modules[file], name)
                is_dynamic = "setattr" in code.co_names
                names = code.co_names if is_dynamic else names_used(code, "STORE_ATTR")
                found.targets.update(id(vars(modules[file]).get(n)) for n in names)
        _host.sources[file] = ""  # which would otherwise be in the image twice
    watch(found, classes, files)
    # With a seed from the top level, every call would draw the same numbers.
    vars(random)["_inst"].is_seeded = False
    check_call()


def notice_unawaited(coroutine: Any) -> None:
    code = coroutine.cr_code
    error = RuntimeError(f"{code.co_name} is never awaited. Remove async and await.")
    vars(error)["_where"] = _host.here() or f"{code.co_filename}:{code.co_firstlineno}"
    unawaited.append(error)


setattr(warnings, "_warn_unawaited_coroutine", notice_unawaited)


def check_call(method_place: str = "") -> None:
    """Runs after a method has returned."""
    if has_coroutines:
        gc.collect()
    if unawaited:
        raise unawaited[0]
    if _host.log.line:
        _host.log.end_line()
    if variables and vtchain._may_write:
        for label in variables.changed():
            message = (
                f"{label} was changed, but only storage lasts beyond a call. Use a "
                "Cell or a Map, a local variable, or functools.cache. If it is a "
                "library's cache, add the library with `pip install --target .`."
            )
            raise vtchain._error("UnstoredChange", message, method_place)
    if context and vtchain._may_write and decimal_settings() != context:
        message = (
            "the context of decimal was changed, and the next call would not see that. "
            "Use `with decimal.localcontext()`, or set it at the top level."
        )
        raise vtchain._error("UnstoredChange", message, method_place)
    for event, place in vtchain._unemitted.values():
        message = f"a {type(event).__name__} was made without .emit()."
        raise vtchain._error("UnemittedEvent", message, place)
