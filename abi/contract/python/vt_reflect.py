# SPDX-License-Identifier: Apache-2.0
"""Loads a contract, and reads its declarations from its objects."""
import __future__

import builtins
import dataclasses
import functools
import gc
import inspect
import sys
import types
import typing
from typing import Any, Callable

import vt_contract
import vt_effects
import vt_records
import vt_types
import vtchain
from vt_model import Class, DeclarationError, Function, Variable
from vtchain import _host

BUILT_IN_NAMES = frozenset(vt_types.known)
VARIADIC = {inspect.Parameter.VAR_POSITIONAL: "*", inspect.Parameter.VAR_KEYWORD: "**"}

build_class = builtins.__build_class__
check_call = vt_effects.check_call
# The contract's classes, in the order of their definition.
defined: list[Any] = []
# By module and qualified name of a class: its first line, and its functions.
first_lines: dict[tuple[str, str], int] = {}
members: dict[tuple[str, str], dict[str, Any]] = {}
flags: dict[Any, list[str]] = {}
# Each use of a flag: its name, what it got, and the lines that were running.
flags_applied: list[tuple[str, Any, list[tuple[str, int]]]] = []


class Alias(type):
    """Amount and the like differ from int and str only as annotations."""

    def __call__(cls, *args: Any, **kwargs: Any) -> Any:
        return cls.__bases__[0](*args, **kwargs)

    def __instancecheck__(cls, value: object) -> bool:
        return isinstance(value, cls.__bases__[0])


def build_and_record_class(body: Any, *args: Any, **kwargs: Any) -> Any:
    cls = build_class(body, *args, **kwargs)
    if _host.is_own(body.__code__.co_filename) and isinstance(cls, type):
        first_lines[cls.__module__, cls.__qualname__] = body.__code__.co_firstlineno
        defined.append(cls)
    return cls


def name_in_annotations(cls: type) -> str:
    """A contract may have its own class Address, for example."""
    is_built_in = isinstance(cls, Alias) or cls.__module__ in ("builtins", "decimal")
    clashes = cls.__name__ in BUILT_IN_NAMES and not is_built_in
    return f"{cls.__name__}_" if clashes else cls.__name__


def text_of(hint: Any, scope: dict[str, Any]) -> str:
    """Writes an annotation without aliases, for vt_types.parse."""
    if isinstance(hint, (str, typing.ForwardRef)):
        text = hint if isinstance(hint, str) else hint.__forward_arg__
        try:
            return text_of(eval(text, scope), scope)
        except (NameError, TypeError, SyntaxError):  # as under `if TYPE_CHECKING`
            return text.replace("'", '"')
    if hint in (None, types.NoneType):
        return "None"
    if isinstance(hint, typing.NewType):
        return text_of(hint.__supertype__, scope)
    if type(hint).__name__ == "TypeAliasType":
        return text_of(hint.__value__, scope)
    origin: Any = typing.get_origin(hint)
    if origin is None:
        return name_in_annotations(hint) if isinstance(hint, type) else repr(hint)
    if origin in (typing.Annotated, typing.Final):
        return text_of(hint.__args__[0], scope)
    parts = [text_of(each, scope) for each in typing.get_args(hint)]
    if origin in (typing.Union, types.UnionType):
        return " | ".join(parts)
    return f"{origin.__name__}[{', '.join(parts)}]"


@functools.cache
def lines_of(file: str) -> list[str]:
    return str(_host.sources.get(file, "")).split("\n")


def place(cls: type, start: str = "class ") -> str:
    """Returns file:line of the class's first line that starts like this."""
    file = getattr(sys.modules[cls.__module__], "__file__", "contract.py")
    first = first_lines.get((cls.__module__, cls.__qualname__), 1)
    lines = lines_of(file)
    for index in range(first - 1, len(lines)):
        if lines[index].lstrip().startswith(start):
            return f"{file}:{index + 1}"
    return f"{file}:{first}"


def read_attribute(cls: type, name: str) -> Variable:
    owner = next(each for each in cls.__mro__ if name in inspect.get_annotations(each))
    scope = vars(sys.modules[owner.__module__])
    annotation = text_of(owner.__annotations__[name], scope)
    return Variable(place(owner, f"{name}:"), name, annotation, name in vars(owner))


def line_of_def(code: types.CodeType) -> int:
    lines, line = lines_of(code.co_filename), code.co_firstlineno
    while not lines[line - 1].lstrip().startswith(("def ", "async ")):
        line += 1  # past the decorators
    return line


def read_function(cls: type, function: Any) -> Function:
    code = function.__code__
    line = line_of_def(code)
    decorators = list(flags.get(function, ()))
    member = vars(cls)[function.__name__]
    if isinstance(member, (property, functools.cached_property, staticmethod)):
        decorators.append("property")
    is_async = code.co_flags & (inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR)
    read = Function(f"{code.co_filename}:{line}", code.co_name, is_async, decorators)
    hints = {
        name: text_of(hint, function.__globals__)
        for name, hint in function.__annotations__.items()
    }
    for each in list(inspect.signature(function).parameters.values())[1:]:
        name = VARIADIC.get(each.kind, "") + each.name  # type: ignore[call-overload]
        has_default = each.default is not each.empty
        if each.kind is (each.POSITIONAL_ONLY if has_default else each.KEYWORD_ONLY):
            raise DeclarationError(read.where, f"remove the / or * beside {name}")
        variable = Variable(read.where, name, hints.get(name, ""), has_default)
        read.parameters.append(variable)
    read.returns = hints.get("return", "")
    return read


@functools.cache
def declaration(cls: type) -> Class:
    read = Class(place(cls))
    annotated = inspect.get_annotations(cls)
    read.attributes = [read_attribute(cls, name) for name in annotated]
    own = members.get((cls.__module__, cls.__qualname__), {})
    read.functions = [
        read_function(cls, function)
        for name, function in own.items()
        if name in vars(cls) and not name.startswith("_")
    ]
    return read


def is_dataclass(cls: Any) -> bool:
    return "__dataclass_fields__" in vars(cls)


def record_fields(cls: Any) -> list[Variable] | None:
    if dataclasses.is_dataclass(cls):
        names = [field.name for field in dataclasses.fields(cls)]
    elif issubclass(cls, tuple) and inspect.get_annotations(cls):  # a NamedTuple
        names = list(inspect.get_annotations(cls))
    else:
        return None
    return [read_attribute(cls, name) for name in names]


def is_frozen(cls: Any) -> bool:
    return issubclass(cls, tuple) or cls.__dataclass_params__.frozen


def decoder(cls: Any, steps: list[tuple[str, Callable[[Any], Any]]]) -> Any:
    """Returns a function that makes a record. `steps` decode its fields."""
    fields = () if issubclass(cls, tuple) else dataclasses.fields(cls)
    is_plain = all(field.init and not field.kw_only for field in fields)
    if is_plain and not hasattr(cls, "__post_init__"):
        return lambda record: cls(*[decode(record.get(key)) for key, decode in steps])

    def construct(values: list[Any]) -> Any:
        given = [pair for pair in zip(fields, values) if pair[0].init]
        return cls(
            *(value for field, value in given if not field.kw_only),
            **{field.name: value for field, value in given if field.kw_only},
        )

    names = [field.name for field in fields]
    return vt_records.decoder(construct, names, steps)


def enum_members(cls: Any) -> list[Any]:
    return list(dict.fromkeys(cls.__members__.values()))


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


def flag(name: str) -> Callable[[Any], Any]:
    def decorate(method: Any) -> Any:
        lines = []
        frame: Any = sys._getframe()
        while frame := frame.f_back:
            lines.append((frame.f_code.co_filename, frame.f_lineno))
        flags_applied.append((name, method, lines))
        return method

    return decorate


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
            file, line = next(each for each in lines if _host.is_own(each[0]))
            raise DeclarationError(
                f"{file}:{line}",
                f"{name} could mean several methods here. Write @{name} above one.",
            )
        for function in found:
            flags.setdefault(function, []).insert(0, name)


def import_contract() -> None:
    stems = {file.split("/")[0].removesuffix(".py") for file in own_modules()}
    for name in [name for name in sys.modules if name.split(".")[0] in stems]:
        del sys.modules[name]  # A module of the contract hides one of the library.
    for each in (defined, flags_applied, _host.compiled):
        each.clear()
    setattr(builtins, "__build_class__", build_and_record_class)
    try:
        __import__("contract")
    finally:
        setattr(builtins, "__build_class__", build_class)


def own_modules() -> list[str]:
    return [
        file for file in _host.sources
        if _host.is_own(file) and (
            file.endswith("/__init__.py")
            or "/" not in file
            or file.split("/")[0] not in sys.stdlib_module_names
        )
    ]


def final_class(cls: type) -> Any:
    """A decorator such as dataclass(slots=True) replaces the class."""
    final = vars(sys.modules.get(cls.__module__, sys)).get(cls.__qualname__)
    is_same = isinstance(final, type) and final.__bases__ == cls.__bases__
    return final if is_same else cls


def load() -> Callable[[], None]:
    for name in ("Amount", "Int32", "BigInt", "Address", "Asset", "DecimalStr"):
        setattr(vtchain, name, Alias(name, (getattr(vtchain, name),), {}))
    for name in vt_contract.FLAGS:
        setattr(vtchain, name, flag(name))
    vt_effects.notice_coroutines()
    try:
        import_contract()
        may_be_annotation = False
    except (NameError, TypeError):
        may_be_annotation = True
    if may_be_annotation:
        # Annotations may name what is defined later.
        _host.compiler_flags = __future__.annotations.compiler_flag
        import_contract()
    defined[:] = dict.fromkeys(map(final_class, defined))
    gc.collect()
    for cls in defined:
        vt_types.add_class(name_in_annotations(cls), cls)
    find_members()
    read_flags()
    with _host.side_by_side():
        dispatch = vt_contract.load(sys.modules[__name__])
    vt_effects.prepare(defined)
    flags_applied.clear()
    lines_of.cache_clear()
    declaration.cache_clear()
    return dispatch
