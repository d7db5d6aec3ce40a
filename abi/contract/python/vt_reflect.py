# SPDX-License-Identifier: Apache-2.0
"""Loads a contract, and reads its declarations from its objects."""
import __future__

import builtins
import dataclasses
import decimal
import functools
import gc
import inspect
import re
import sys
import types
import typing
from traceback import walk_stack
from typing import Any, NamedTuple

import vtchain
from vtchain import _host

build_class = builtins.__build_class__
# The contract's classes, in the order of their definition.
defined: list[Any] = []
# By module and qualified name of a class: its first line, and its functions.
first_lines: dict[tuple[str, str], int] = {}
members: dict[tuple[str, str], dict[str, Any]] = {}
flags: dict[Any, list[str]] = {}
# Each use of a flag: its name, what it got, and the lines that were running.
flags_applied: list[tuple[str, Any, list[tuple[str, int]]]] = []


class DeclarationError(Exception):
    """A mistake in a declaration, with its file and line."""

    def __init__(self, where: str, message: str) -> None:
        super().__init__(message)
        self._where = where


class Variable(NamedTuple):
    """A parameter, a result or an attribute. `scope` has the names of its module."""

    where: str
    name: str
    hint: Any
    scope: dict[str, Any]
    has_value: bool = False


class Alias(type):
    """Amount and the like differ from int and str only as annotations."""

    def __call__(cls, *args: Any, **kwargs: Any) -> Any:
        return cls.__bases__[0](*args, **kwargs)

    def __instancecheck__(cls, value: object) -> bool:
        return isinstance(value, cls.__bases__[0])


for alias in ("Amount", "Int32", "BigInt", "Address", "Asset", "DecimalStr"):
    setattr(vtchain, alias, Alias(alias, (getattr(vtchain, alias),), {}))


def build_and_record_class(body: Any, *args: Any, **kwargs: Any) -> Any:
    cls = build_class(body, *args, **kwargs)
    if body.__code__.co_filename in _host.own and isinstance(cls, type):
        first_lines[cls.__module__, cls.__qualname__] = body.__code__.co_firstlineno
        defined.append(cls)
    return cls


def evaluate(text: str, scope: dict[str, Any]) -> Any:
    try:
        return eval(text, scope)
    except (NameError, TypeError):  # as for an import under `if TYPE_CHECKING`
        names = vars(typing) | vars(decimal) | vars(vtchain)
        names |= {cls.__name__: cls for cls in defined} | scope
        return eval(re.sub(r"\w+\.|['\"]", "", text), names)


def resolve(hint: Any, scope: dict[str, Any]) -> Any:
    """Returns the type that a text or an alias stands for, or else the text."""
    if isinstance(hint, (str, typing.ForwardRef)):
        text = hint if isinstance(hint, str) else hint.__forward_arg__
        try:
            return resolve(evaluate(text, scope), scope)
        except (NameError, TypeError, SyntaxError):
            return text
    if isinstance(hint, typing.NewType):
        return resolve(hint.__supertype__, scope)
    if type(hint).__name__ == "TypeAliasType":
        return resolve(hint.__value__, scope)
    if typing.get_origin(hint) in (typing.Annotated, typing.Final):
        return resolve(hint.__args__[0], scope)
    return None if hint in (None, types.NoneType) else hint


@functools.cache
def lines_of(file: str) -> list[str]:
    return str(_host.sources.get(file, "")).split("\n")


def find_line(file: str, first: int, *starts: str) -> int:
    lines = lines_of(file)
    numbers = range(first, len(lines) + 1)
    return next((n for n in numbers if lines[n - 1].lstrip().startswith(starts)), first)


def place(cls: type, start: str = "class ") -> str:
    """Returns file:line of the class's first line that starts like this."""
    file = getattr(sys.modules[cls.__module__], "__file__", "contract.py")
    first = first_lines.get((cls.__module__, cls.__qualname__), 1)
    return f"{file}:{find_line(file, first, start)}"


def read_attribute(cls: type, name: str) -> Variable:
    owner = next(each for each in cls.__mro__ if name in inspect.get_annotations(each))
    scope = vars(sys.modules[owner.__module__])
    hint = owner.__annotations__[name]
    return Variable(place(owner, f"{name}:"), name, hint, scope, name in vars(owner))


def line_of_def(code: types.CodeType) -> int:
    return find_line(code.co_filename, code.co_firstlineno, "def ", "async ")


def read_signature(function: Any) -> tuple[list[Variable], Variable]:
    """Returns the parameters after self, and the result."""
    code, name, scope = function.__code__, function.__name__, function.__globals__
    where = f"{code.co_filename}:{line_of_def(code)}"
    signature = inspect.signature(function)
    if code.co_flags & (inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR):
        cure = "Storage and other contracts answer at once, so remove async and await."
        raise DeclarationError(where, f"{name} cannot be async. {cure}")
    if signature.return_annotation is signature.empty:
        raise DeclarationError(where, f"{name} needs a result type, such as -> None")
    parameters = []
    for each in list(signature.parameters.values())[1:]:
        has_default, label = each.default is not each.empty, each.name
        if each.annotation is each.empty or str(each).startswith("*"):
            message = f"{label} must be a plain name with an annotation"
            raise DeclarationError(where, message)
        if each.kind is (each.POSITIONAL_ONLY if has_default else each.KEYWORD_ONLY):
            raise DeclarationError(where, f"remove the / or * beside {label}")
        parameters.append(Variable(where, label, each.annotation, scope, has_default))
    result = resolve(signature.return_annotation, scope)
    return parameters, Variable(where, name, result, scope)


def lineage(cls: type, root: type) -> list[type]:
    """Returns the class and its ancestors below `root`, the oldest first."""
    return [each for each in reversed(cls.__mro__) if root in each.__mro__[1:]]


def public_functions(cls: type, root: type) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for each in lineage(cls, root):
        own = members.get((each.__module__, each.__qualname__), {})
        for name in [name for name in own if name in vars(each) and name[0] != "_"]:
            found.pop(name, None)  # An override takes its place in the subclass.
            found[name] = own[name]
    return found


def record_fields(cls: Any) -> list[Variable] | None:
    if dataclasses.is_dataclass(cls):
        return [read_attribute(cls, field.name) for field in dataclasses.fields(cls)]
    names = inspect.get_annotations(cls) if issubclass(cls, tuple) else ()
    return [read_attribute(cls, name) for name in names] or None  # for a NamedTuple


def find_members() -> None:
    """Finds each function as it was written, whatever its decorators have made of it.

    The collector lists only what was made since the runtime started.
    """
    found = [each for each in gc.get_objects() if inspect.isfunction(each)]
    for function in sorted(found, key=lambda each: each.__code__.co_firstlineno):
        owner, _, name = function.__code__.co_qualname.rpartition(".")
        key = (function.__globals__.get("__name__", ""), owner)
        if key not in first_lines or not name.isidentifier():
            continue
        # A first attempt to import the module may have left functions behind.
        if function.__globals__ is getattr(sys.modules.get(key[0]), "__dict__", None):
            members.setdefault(key, {})[name] = function


def apply_flag(name: str, method: Any) -> Any:
    lines = [(f.f_code.co_filename, line) for f, line in walk_stack(sys._getframe())]
    flags_applied.append((name, method, lines))
    return method


def wrapped_members(decorated: Any, functions: set[Any]) -> list[Any]:
    """Looks through wrappers for those of the functions that they refer to."""
    queue, seen, found = [decorated], set(), []
    for each in queue:  # which grows meanwhile
        if id(each) in seen or isinstance(each, (type, types.ModuleType)):
            continue
        seen.add(id(each))
        if not isinstance(each, types.FunctionType):
            queue += gc.get_referents(each)
        elif each in functions:
            found.append(each)
        else:
            queue += [vars(each), each.__closure__, each.__defaults__]
    return found


def read_flags() -> None:
    """A flag belongs to the function whose decorators were being applied."""
    functions = {each for own in members.values() for each in own.values()}
    below = {
        (each.__code__.co_filename, line): each
        for each in functions
        for line in range(each.__code__.co_firstlineno, line_of_def(each.__code__))
    }
    for name, decorated, lines in flags_applied:
        found = [below[line] for line in lines if line in below][:1]
        found = found or wrapped_members(decorated, functions)
        if len(found) > 1:
            file, line = next(each for each in lines if each[0] in _host.own)
            message = f"{name} could mean several methods. Write @{name} above one."
            raise DeclarationError(f"{file}:{line}", message)
        for function in found:
            flags.setdefault(function, []).insert(0, name)


def import_contract() -> None:
    # As on a disk, a folder without __init__.py does not hide the library.
    stems = {
        file.split("/")[0].removesuffix(".py") for file in _host.own
        if file.endswith("/__init__.py")
        or file.split("/")[0] not in sys.stdlib_module_names
    }
    for name in [name for name in sys.modules if name.split(".")[0] in stems]:
        del sys.modules[name]  # A module of the contract hides one of the library.
    for each in (defined, flags_applied, _host.compiled):
        each.clear()
    setattr(builtins, "__build_class__", build_and_record_class)
    try:
        __import__("contract")
    finally:
        setattr(builtins, "__build_class__", build_class)


def final_class(cls: type) -> Any:
    """A decorator such as dataclass(slots=True) replaces the class."""
    final = vars(sys.modules.get(cls.__module__, sys)).get(cls.__qualname__)
    is_same = isinstance(final, type) and final.__bases__ == cls.__bases__
    return final if is_same else cls


def load() -> None:
    for name in ("view", "payable", "reentrant", "internal"):
        setattr(vtchain, name, functools.partial(apply_flag, name))
    try:
        import_contract()
    except (NameError, TypeError):
        # Annotations may name what is defined later.
        _host.compiler_flags = __future__.annotations.compiler_flag
    if _host.compiler_flags:  # Outside of the handler, the first attempt is garbage.
        import_contract()
    defined[:] = dict.fromkeys(map(final_class, defined))
    gc.collect()
    find_members()
    read_flags()
    flags_applied.clear()
