# SPDX-License-Identifier: Apache-2.0
"""Makes the interface of a contract, and dispatches calls."""
import functools
import inspect
from operator import attrgetter
from types import GeneratorType
from typing import Any, Callable, get_args, get_origin

import vt_cache
import vt_effects
import vt_reflect
import vt_types
import vtchain
from vt_reflect import DeclarationError, Variable, lineage, public_functions, resolve
from vtchain import _camel_case, _decode_stored, _host, _plain, _request, _send

# The node refuses other results too, but it does not know the method's line.
BOUNDS = {
    "int32": (-(1 << 31), 1 << 31),
    "int": (-(1 << 63), 1 << 63),
    "amount": (0, 1 << 128),
}
# Only through these can a callee read or change this contract's storage.
reentrant: list["Method"] = []


def subclasses(root: type) -> list[Any]:
    return [cls for cls in vt_reflect.defined if issubclass(cls, root)]


class Method:
    def __init__(self, contract: object, name: str, function: Any) -> None:
        parameters, returned = vt_reflect.read_signature(function)
        self.where = returned.where
        member = inspect.getattr_static(contract, name)
        if isinstance(member, (property, functools.cached_property, staticmethod)):
            raise DeclarationError(self.where, f"make {name} a plain or private method")
        flags = vt_reflect.flags.get(function, [])
        result = returned.hint and vt_types.parse(returned)
        self.run = getattr(contract, name)
        self.returns = bool(result)
        self.bounds = BOUNDS.get(result[0].rstrip("?")) if result else None
        self.may_write = "view" not in flags
        if "reentrant" in flags:
            reentrant.append(self)
        stem = _camel_case(name).lower().rstrip("0123456789")
        self.is_converter = "internal" in flags and stem[:7] + stem[-1:] == "migratev"
        self.parameters, params = [], []
        for parameter in parameters:
            kind, decode = vt_types.parse(parameter)
            if parameter.has_value and not kind.endswith("?"):
                kind += "?"
            if self.is_converter:
                decode = functools.partial(_decode_stored, decode)
            self.parameters.append((parameter.name, parameter.has_value, decode))
            params.append({"name": _camel_case(parameter.name), "type": kind})
        self.described: dict[str, Any] = {"name": _camel_case(name), "params": params}
        self.described |= {"returns": result[0]} if result else {}
        self.described |= dict.fromkeys(flags, True)

    def call(self, values: list[Any]) -> None:
        args: list[Any] = []
        kwargs = {}
        for name, has_default, decode in self.parameters:
            value = values.pop(0) if values else None
            if not has_default:
                args.append(decode(value))
            elif value is not None:
                kwargs[name] = decode(value)
        vtchain._may_write = self.may_write
        result = self.run(*args, **kwargs)
        if type(result) is GeneratorType:
            raise TypeError("a method cannot be a generator. Return a list.")
        if self.bounds and type(result) is int:
            low, high = self.bounds
            if not low <= result < high:
                cause = f"the result {result} is not from {low} to {high - 1}"
                raise TypeError(f"{cause}. For other numbers, declare it as BigInt.")
        # Dropping the result also reveals a coroutine that nothing has awaited.
        if not self.returns or self.is_converter and result is None:
            result = None  # The node refuses a converter that returns nothing.
        else:
            is_deleted = self.is_converter and result is vtchain.DELETE_ROW
            result = [None if is_deleted else _plain(result)]
        vt_effects.check_call(self.where)
        vt_cache.flush()
        if result:
            _send(vtchain._RETURN, _host.dumps(result))


def remote_method(name: str, function: Any) -> Callable[..., Any]:
    parameters, returned = vt_reflect.read_signature(function)
    method, names = _camel_case(name), [each.name for each in parameters]
    result = returned.hint and vt_types.parse(returned)
    for parameter in parameters:
        vt_types.parse(parameter)  # prepares records for encoding

    def call(self: vtchain.Remote, *args: Any, **kwargs: Any) -> Any:
        values = [method, *args, *(kwargs.pop(key, None) for key in names[len(args):])]
        if kwargs:
            raise TypeError(f"{name} got an unexpected {min(kwargs)}")
        if reentrant:
            vt_cache.flush(evict=True)
        may_change = vtchain._may_write and any(each.may_write for each in reentrant)
        if may_change:
            vt_cache.refresh(is_after_call=False)
        answer = _request(vtchain._CALL, self._address, values, *self._options)
        if may_change:
            vt_cache.refresh(is_after_call=True)
        return _decode_stored(result[1], answer) if result else None

    return call


def declare_storage(cls: type, attribute: Variable) -> dict[str, Any] | None:
    hint = resolve(attribute.hint, attribute.scope)
    kind, arguments = get_origin(hint) or hint, get_args(hint)
    count = 1 if kind is vtchain.Cell else 2 if kind is vtchain.Map else None
    if attribute.has_value and not count:
        return None  # a constant
    if attribute.has_value or len(arguments) != count:
        form = "Cell[Value] or Map[Key, Value], without a value"
        raise DeclarationError(attribute.where, f"declare {attribute.name} as {form}")
    key = resolve(arguments[0], attribute.scope)
    if kind is vtchain.Map and get_origin(key) is tuple:
        arguments = get_args(key) + arguments[1:]
    types = [vt_types.parse(attribute, argument) for argument in arguments]
    name = _camel_case(attribute.name)
    storage = kind(name, [decode for _, decode in types])
    storage._class = vt_types.class_of(types[-1][0])
    storage._cache = vt_cache.Cache(storage)
    storage._is_mutable = types[-1][0] not in vt_types.immutable
    setattr(cls, attribute.name, storage)
    parts = {"key": [part for part, _ in types[:-1]]} if kind is vtchain.Map else {}
    return {"name": name, "value": types[-1][0], **parts}


def declare_indexes(cls: type, storage: list[dict[str, Any]]) -> None:
    maps = {each["name"]: each for each in storage if "key" in each}
    for name, index in sorted(vars(cls).items()):
        if not isinstance(index, vtchain.Index):
            continue
        if _camel_case(index._of) not in maps:
            where = index._where or vt_reflect.place(cls)
            raise DeclarationError(where, f"the contract has no Map {index._of}")
        index._index = _camel_case(name)
        described = dict(index._described, name=index._index)
        indexes = maps[_camel_case(index._of)].setdefault("indexes", [])
        indexes.append(described)
        rows = getattr(contract_class(), index._of)
        index._rows = rows._rows
        keys = {key for each in indexes for key in each.get("fields", ())}
        fields = getattr(rows._class, "_keys", ())
        if names := [name for name, key, _ in fields if key in keys]:
            rows._cache.indexed = attrgetter(*names)


def describe_event(cls: Any) -> dict[str, Any]:
    if "__dataclass_fields__" not in vars(cls):
        raise DeclarationError(vt_reflect.place(cls), "an event needs @dataclass")
    fields = vt_reflect.record_fields(cls) or []
    cls._fields = [field.name for field in fields]
    return {"name": cls.__name__, "fields": vt_types.describe_fields(fields)}


def contract_class() -> Any:
    own = [c for c in subclasses(vtchain.Contract) if c.__module__ == "contract"]
    leaves = [c for c in own if not any(c in other.__bases__ for other in own)]
    if len(leaves) != 1:
        raise TypeError("contract.py must define one subclass of vtchain.Contract")
    return leaves[0]


def make_dispatcher() -> Callable[[], None]:
    cls = contract_class()
    storage = [
        described
        for each in lineage(cls, vtchain.Contract)
        for name in inspect.get_annotations(each)
        if (described := declare_storage(cls, vt_reflect.read_attribute(each, name)))
    ]
    for each in lineage(cls, vtchain.Contract):
        declare_indexes(each, storage)
    for remote in subclasses(vtchain.Remote):
        for name, function in public_functions(remote, vtchain.Remote).items():
            setattr(remote, name, remote_method(name, function))
    contract = cls()
    functions = public_functions(cls, vtchain.Contract)
    methods = [Method(contract, *each) for each in functions.items()]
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
                _request(vtchain._FAIL, *_host.describe(error, method.where))
        elif values == ["$interface"]:
            _send(vtchain._RETURN, _host.dumps([interface]))

    return dispatch


def warm_up() -> None:
    """CPython specializes code that has run a few times. Unless that happens before the
    image is recorded, every call pays for it again.
    """

    def run(self: object, number: int) -> int:
        for key, row in rows.items(limit=1):
            rows[key] = row + [1]
            rows["b"].append(1)
        return number

    answers = {vtchain._GET: '["1"]', vtchain._SCAN: '[["a",["1"]]]'}
    request, vtchain._running = _host.request, True
    _host.request = lambda operation, text: answers.get(operation, "null")
    method = Method(type("Sample", (), {"run": run})(), "run", run)
    for is_mutable in (True, False) * 3:
        rows: Any = vtchain.Map("rows", [vt_types.same, list])
        rows._cache, rows._is_mutable = vt_cache.Cache(rows), is_mutable
        method.call([1])
    vt_cache.active.clear()
    _host.request, vtchain._running, vtchain._may_write = request, False, False


def load() -> Callable[[], None]:
    """Returns the function that runs one call."""
    vt_reflect.load()
    with _host.side_by_side():
        dispatch = make_dispatcher()
        warm_up()
    vt_effects.prepare(vt_reflect.defined)
    vt_reflect.lines_of.cache_clear()
    return dispatch
