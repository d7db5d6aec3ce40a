# SPDX-License-Identifier: Apache-2.0
"""Makes the interface of a contract that was imported, and dispatches calls."""
from typing import Any, Callable

import vt_types
import vtchain
from vt_model import DeclarationError, Function, Variable, lineage
from vtchain import _camel_case, _decode_stored, _host, _plain, _request, _send

FLAGS = ("view", "payable", "reentrant", "internal")
GENERATOR = type(flag for flag in FLAGS)
MESSAGE_MAX = 1000
# The node refuses other results too, but it does not know the method's line.
BOUNDS = {
    "int32": (-(1 << 31), 1 << 31),
    "int": (-(1 << 63), 1 << 63),
    "amount": (0, 1 << 128),
}
# For the errors in which the interpreter names one of these classes.
ADVICE = {
    "'Cell'": ". Use get(), set() or delete().",
    "'Map'": ". Use [], in, del, get() or items(), and count its rows in a Cell.",
    "'Index'": ". Use items(), first() or page().",
}

# The module vt_reflect, which imports this one.
reader: Any = None


def subclasses(root: type) -> list[Any]:
    return [cls for cls in reader.defined if issubclass(cls, root)]


def public_functions(cls: type, root: type) -> list[Function]:
    found: list[Function] = []
    for each in lineage(cls, root):
        own = [f for f in reader.declaration(each).functions if f.name[0] != "_"]
        names = {f.name for f in own}
        found = [f for f in found if f.name not in names] + own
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


def checks_changes() -> bool:
    """The build adds this file for `stored_values = copies`."""
    return "vt_copies" not in _host.sources


def as_stored(decode: Callable[[Any], Any]) -> Callable[[Any], Any]:
    return lambda raw: _decode_stored(decode, raw)


class Method:
    def __init__(self, contract: object, function: Function) -> None:
        if "property" in function.decorators or "staticmethod" in function.decorators:
            raise DeclarationError(
                function.where, f"make {function.name} a plain method, or private"
            )
        result = result_type(function)
        self.run = getattr(contract, function.name)
        self.where = function.where
        self.returns = result is not None
        self.bounds = BOUNDS.get(result[0].rstrip("?")) if result else None
        self.is_checked = "view" not in function.decorators and checks_changes()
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
        for flag in function.decorators:
            if flag in FLAGS:
                self.described[flag] = True
        self.is_converter = False
        if "internal" in function.decorators:
            stem = self.described["name"].lower().rstrip("0123456789")
            self.is_converter = stem[:7] + stem[-1] == "migratev"
        if self.is_converter:
            self.parameters = [(p, as_stored(read)) for p, read in self.parameters]

    def encode(self, result: Any) -> list[Any]:
        # The node refuses a converter that returns nothing, and deletes for null.
        if self.is_converter and result is None:
            return []
        if self.is_converter and result is vtchain.DELETE_ROW:
            return [None]
        return [_plain(result)]

    def call(self, values: list[Any]) -> None:
        args: list[Any] = []
        kwargs = {}
        for parameter, decode in self.parameters:
            value = values.pop(0) if values else None
            if not parameter.has_value:
                args.append(decode(value))
            elif value is not None:
                kwargs[parameter.name] = decode(value)
        vtchain._is_checking = self.is_checked
        result = self.run(*args, **kwargs)
        if type(result) is GENERATOR:
            raise TypeError("a method cannot be a generator. Return a list.")
        if self.bounds and type(result) is int:
            low, high = self.bounds
            if not low <= result < high:
                raise TypeError(
                    f"the result {result} is not from {low} to {high - 1}. For other "
                    "numbers, declare it as BigInt."
                )
        # Dropping the result also reveals a coroutine that nothing has awaited.
        result = self.encode(result) if self.returns else None
        reader.check_call(self.where)
        if vtchain._copies or vtchain._unemitted:
            vtchain._check_effects()
        if result:
            _send(vtchain._RETURN, _host.dumps(result))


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
        vtchain._Storage._calls += 1
        answer = _request(
            vtchain._CALL, self._address, [method] + values, *self._options
        )
        return _decode_stored(result[1], answer) if result else None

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
    storage._is_mutable = vt_types.is_mutable(types[-1][0])
    setattr(cls, attribute.name, storage)
    described: dict[str, Any] = {"name": name, "value": types[-1][0]}
    if kind == "Map":
        described["key"] = [key for key, _ in types[:-1]]
    return described


def declare_indexes(cls: type, storage: list[dict[str, Any]]) -> None:
    maps = {each["name"]: each for each in storage if "key" in each}
    for name in sorted(cls.__dict__):
        index = cls.__dict__[name]
        if not isinstance(index, vtchain.Index):
            continue
        if _camel_case(index._of) not in maps:
            where = index._where or reader.declaration(cls).where
            raise DeclarationError(where, f"the contract has no Map {index._of}")
        index._index = _camel_case(name)
        described = dict(index._described, name=index._index)
        maps[_camel_case(index._of)].setdefault("indexes", []).append(described)
        index._map = getattr(contract_class(), index._of)


def describe_event(cls: Any) -> dict[str, Any]:
    if not reader.is_dataclass(cls):
        where = reader.declaration(cls).where
        raise DeclarationError(where, "an event needs @dataclass")
    cls._fields = [field.name for field in reader.record_fields(cls)]
    return {"name": cls.__name__, "fields": vt_types.describe_fields(cls)}


def contract_class() -> Any:
    own = [c for c in subclasses(vtchain.Contract) if c.__module__ == "contract"]
    leaves = [c for c in own if not any(c in other.__bases__ for other in own)]
    if len(leaves) != 1:
        raise TypeError("contract.py must define one subclass of vtchain.Contract")
    return leaves[0]


def message_of(error: BaseException) -> str:
    text = str(error)[:MESSAGE_MAX]
    if isinstance(error, (TypeError, AttributeError)):
        text += "".join([ADVICE[kind] for kind in ADVICE if kind in text][:1])
    return text


def fail(error: BaseException, method: Method) -> None:
    name = isinstance(error, vtchain.ContractError) and error.name
    _request(
        vtchain._FAIL,
        name or type(error).__name__,
        message_of(error),
        getattr(error, "_where", None) or _host.origin(error) or method.where,
    )


def describe_storage(cls: type) -> list[dict[str, Any]]:
    declared = [
        declare_storage(cls, attribute)
        for each in lineage(cls, vtchain.Contract)
        for attribute in reader.declaration(each).attributes
    ]
    storage = [each for each in declared if each]
    for each in lineage(cls, vtchain.Contract):
        declare_indexes(each, storage)
    return storage


def load(given_reader: Any) -> Callable[[], None]:
    """Returns the function that runs one call."""
    global reader
    reader = vt_types.reader = given_reader
    cls = contract_class()
    storage = describe_storage(cls)
    for remote in subclasses(vtchain.Remote):
        for function in public_functions(remote, vtchain.Remote):
            setattr(remote, function.name, remote_method(function))
    contract = cls()
    methods = [Method(contract, f) for f in public_functions(cls, vtchain.Contract)]
    by_name = {method.described["name"]: method for method in methods}
    interface = {
        "name": cls.__name__,
        "language": "python",
        "storage": storage,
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
            _send(vtchain._RETURN, _host.dumps([interface]))

    return dispatch
