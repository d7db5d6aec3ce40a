# SPDX-License-Identifier: Apache-2.0
"""Loads contract.py, makes its interface and dispatches calls."""
import builtins
import json
import sys

import vt_stdlib

vt_stdlib.install(lambda: vtchain.chain.time)

from typing import Any, Callable  # noqa: E402

import vt_types  # noqa: E402
import vtchain  # noqa: E402
from vt_source import (  # noqa: E402
    DeclarationError, Function, Variable, declaration, lineage,
)
from vtchain import _camel_case, _request, _send  # noqa: E402

FLAGS = ("view", "payable", "reentrant", "internal")
MESSAGE_MAX = 1000

build_class = builtins.__build_class__
defined: list[Any] = []


def build_and_record_class(*args: Any) -> Any:
    """Takes the place of metaclasses, which MicroPython lacks."""
    applied = len(vtchain._flags_applied)
    cls = build_class(*args)
    if vtchain._running or cls.__module__ not in sys.modules:
        return cls
    if issubclass(cls, vt_stdlib.Enum):
        vt_stdlib.finish_enum(cls)
    if len(vtchain._flags_applied) > applied:
        check_flags(cls, len(vtchain._flags_applied) - applied)
    name = cls.__name__
    vt_types.classes[name] = None if name in vt_types.classes else cls
    defined.append(cls)
    return cls


def check_flags(cls: type, applied: int) -> None:
    """Flags are read from the source, where an alias would go unnoticed."""
    functions = declaration(cls).functions
    if applied != sum(name in FLAGS for each in functions for name in each.decorators):
        raise TypeError("write @view, @payable, @reentrant and @internal by name")


def subclasses(root: type) -> list[Any]:
    return [cls for cls in defined if issubclass(cls, root)]


def public_functions(cls: type, root: type) -> list[Function]:
    found: list[Function] = []
    for each in lineage(cls, root):
        own = [f for f in declaration(each).functions if not f.name.startswith("_")]
        found = [f for f in found if all(f.name != g.name for g in own)] + own
    return found


def result_type(function: Function) -> tuple[str, Callable[[Any], Any]] | None:
    if function.is_async:
        raise DeclarationError(
            function.where,
            f"{function.name} cannot be async. Storage and calls to other contracts "
            "answer at once, so remove async and await.",
        )
    if not function.returns:
        raise DeclarationError(
            function.where, f"{function.name} needs a result type, such as -> None"
        )
    if function.returns == "None":
        return None
    return vt_types.parse(function.returns, function.where)


class Method:
    def __init__(self, contract: object, function: Function) -> None:
        if any(n in function.decorators for n in ("property", "staticmethod")):
            raise DeclarationError(
                function.where, f"make {function.name} a plain method, or private"
            )
        result = result_type(function)
        self.run = getattr(contract, function.name)
        self.where = function.where
        self.returns = result is not None
        self.parameters = []
        self.described: dict[str, Any] = {
            "name": _camel_case(function.name), "params": []
        }
        for parameter in function.parameters:
            kind, decode = vt_types.parse_variable(parameter)
            if parameter.has_value and not kind.endswith("?"):
                kind += "?"
            self.parameters.append((parameter, decode))
            self.described["params"].append(
                {"name": _camel_case(parameter.name), "type": kind}
            )
        if result:
            self.described["returns"] = result[0]
        self.described.update({f: True for f in function.decorators if f in FLAGS})

    def call(self, values: list[Any]) -> None:
        args: list[Any] = []
        kwargs = {}
        for index, (parameter, decode) in enumerate(self.parameters):
            value = values[index] if index < len(values) else None
            if not parameter.has_value:
                args.append(decode(value))
            elif value is not None:
                kwargs[parameter.name] = decode(value)
        result = self.run(*args, **kwargs)
        if type(result).__name__ == "generator":
            raise TypeError("a method cannot be a generator. Return a list.")
        if self.returns:
            _request(vtchain._RETURN, result)


def remote_method(function: Function) -> Callable[..., Any]:
    method = _camel_case(function.name)
    names = [parameter.name for parameter in function.parameters]
    result = result_type(function)
    for parameter in function.parameters:
        vt_types.parse_variable(parameter)  # prepares records for encoding

    def call(self: vtchain.Remote, *args: Any, **kwargs: Any) -> Any:
        values = list(args) + [kwargs.pop(name, None) for name in names[len(args):]]
        if kwargs:
            raise TypeError(f"{function.name} got an unexpected {min(kwargs)}")
        answer = _request(
            vtchain._CALL, self._address, [method] + values, *self._options
        )
        return result[1](answer) if result else None

    return call


def declare_storage(cls: type, attribute: Variable) -> dict[str, Any] | None:
    kind, arguments = vt_types.generic(attribute.annotation)
    if attribute.has_value and kind not in ("Cell", "Map"):
        return None  # a constant
    if attribute.has_value or len(arguments) != {"Cell": 1, "Map": 2}.get(kind):
        raise DeclarationError(
            attribute.where,
            f"declare {attribute.name} as Cell[Value] or Map[Key, Value], "
            "without a value",
        )
    container, parts = vt_types.generic(arguments[0])
    if kind == "Map" and container in ("tuple", "Tuple"):
        arguments = parts + arguments[1:]
    types = [vt_types.parse(argument, attribute.where) for argument in arguments]
    name = _camel_case(attribute.name)
    storage = getattr(vtchain, kind)(name, [decode for _, decode in types])
    setattr(cls, attribute.name, storage)
    described: dict[str, Any] = {"name": name, "value": types[-1][0]}
    if kind == "Map":
        described["key"] = [key for key, _ in types[:-1]]
    return described


def describe_event(cls: Any) -> dict[str, Any]:
    if "_declared" not in cls.__dict__:
        raise DeclarationError(declaration(cls).where, "an event needs @dataclass")
    return {"name": cls.__name__, "fields": vt_types.describe_fields(cls)}


def contract_class() -> Any:
    setattr(builtins, "__build_class__", build_and_record_class)
    setattr(builtins, "print", vtchain.chain.log)
    __import__("contract")
    own = [c for c in subclasses(vtchain.Contract) if c.__module__ == "contract"]
    leaves = [c for c in own if not any(c in other.__bases__ for other in own)]
    if len(leaves) != 1:
        raise TypeError("contract.py must define one subclass of vtchain.Contract")
    return leaves[0]


def fail(error: BaseException, method: Method) -> None:
    name = isinstance(error, vtchain.ContractError) and error.name
    _request(
        vtchain._FAIL,
        name or type(error).__name__,
        str(error)[:MESSAGE_MAX],
        __import__("__main__").origin(error) or method.where,
    )


def load() -> Callable[[], None]:
    """Returns the function that runs one call."""
    cls = contract_class()
    storage = [
        declare_storage(cls, attribute)
        for each in lineage(cls, vtchain.Contract)
        for attribute in declaration(each).attributes
    ]
    for remote in subclasses(vtchain.Remote):
        for function in public_functions(remote, vtchain.Remote):
            setattr(remote, function.name, remote_method(function))
    contract = cls()
    methods = [Method(contract, f) for f in public_functions(cls, vtchain.Contract)]
    by_name = {method.described["name"]: method for method in methods}
    interface = {
        "name": cls.__name__,
        "language": "python",
        "storage": [each for each in storage if each],
        "methods": [method.described for method in methods],
        "events": [describe_event(event) for event in subclasses(vtchain.Event)],
        "errors": [{"name": e.__name__} for e in subclasses(vtchain.ContractError)],
        "types": vt_types.described,
    }

    def dispatch() -> None:
        vtchain._running = True
        values = _send(vtchain._INPUT, "[]")
        # The input is empty in a deployment without init, and the like.
        method = by_name.get(values[0]) if values else None
        if method:
            try:
                method.call(values[1:])
            except BaseException as error:
                fail(error, method)
        elif values == ["$interface"]:
            _send(vtchain._RETURN, json.dumps([interface]))

    return dispatch
