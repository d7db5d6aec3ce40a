# SPDX-License-Identifier: Apache-2.0
"""The JSON-RPC methods, events and their OpenRPC document; see core/api/README.md."""
from __future__ import annotations

import re
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml

from model import Field, Loader, Module, Query, Record, SchemaError, Spec, build

CHAIN_RIGHTS = ("read", "submit", "subscribe", "administer")
# For each value of `compute`: its place in struct vt_computed.
PLACES = {"loop": "LOOP", "state": "LOOP", "chain": "CHAIN", "blocks": "BLOCKS"}
HEX = "^([0-9a-fA-F]{2})%s$"
# For each parameter type: its member in struct vt_args and its JSON Schema.
PARAM_TYPES: dict[str, tuple[str, Spec]] = {
    "string": ("const char *", {"type": "string"}),
    "integer": ("uint64_t", {"type": "integer", "minimum": 0}),
    "bool": ("int", {"type": "boolean"}),
    "hex": ("struct vt_buf", {"type": "string", "pattern": HEX % "*"}),
    "hash": ("struct vt_hash", {"type": "string", "pattern": HEX % "{32}"}),
    "address": ("struct vt_address", {"type": "string"}),
    "stage": ("enum vt_api_stage", {"$ref": "#/components/schemas/stage"}),
    "place": ("struct vt_place", {"type": "string"}),
}
ENVELOPE = {
    "id": "hash The transaction id.",
    "sender": "address The account that sent it.",
    "signer?": "address The key that signed it, unless that is the sender's own.",
    "nonce valid_until gas_limit": "number Its nonce, last height and gas limit.",
    "request_id?": "hash Its request id, if it has one; `nonce` is then 2^53 - 1.",
    "request_expires_ms?": "number With a request id, its last block time.",
    "fee": "gas The fee offered.",
    "scheme size_bytes": "number Its signature scheme and encoded size.",
    "public_key signature": "hex The signer's public key and signature.",
}


@dataclass(kw_only=True)
class Param:
    """Without a `type`, give a `schema`; the handler then reads args->json."""

    name: str
    help: str
    type: str = ""
    schema: Spec = field(default_factory=dict)
    required: bool = True
    member: str = ""
    wire: str = ""
    min: int = 0
    max: int = 0
    default: int = 0
    check: str = ""

    def __post_init__(self) -> None:
        if self.type:
            self.member = self.member or self.name
            self.name = self.wire or self.name
            self.c_type, self.schema = PARAM_TYPES[self.type]
        if self.type == "integer":
            limits = dict(minimum=self.min, maximum=self.max, default=self.default)
            self.schema = self.schema | {k: v for k, v in limits.items() if v}


@dataclass
class OwnRule:
    """What the right `own` allows of a method, as in struct vt_own_rule."""

    param: str = ""
    param_is_optional: bool = False
    member: str = ""
    proofs: str = "on_request"
    check: str = ""
    trim: str = ""

    def read(self, word: str, params: list[str]) -> None:
        key, _, value = word.partition(":")
        if key in ("member", "proofs", "check", "trim") and value:
            setattr(self, key, value)
        elif word.strip("[]") in params:
            self.param, self.param_is_optional = word.strip("[]"), word[0] == "["
        elif word != "public":
            raise SchemaError(f"{word} is neither a parameter nor a rule")

    def __str__(self) -> str:
        if self.check or self.trim or self.member:
            return "restricted"
        return "account" if self.param else "public"


@dataclass(kw_only=True)
class Method:
    """`handler` names a C function, which is generated for a computed query."""

    name: str
    help: str
    result: Spec
    params: list[Param] = field(default_factory=list)
    access: str = "read"
    errors: list[str] = field(default_factory=list)
    state: bool = False
    light: bool = False
    handler: str = ""
    compute: str = ""
    guard: str = ""
    shape: str = field(init=False, default="")
    own: OwnRule | None = field(init=False, default=None)

    def __post_init__(self) -> None:
        self.c_name = self.name.replace(".", "_")
        self.handler = self.handler or f"vt_rpc_{self.c_name}"
        if self.compute not in ("", *PLACES):
            raise SchemaError(f"`compute` is one of {', '.join(PLACES)}")
        if (self.compute and self.state) or (self.guard and not self.compute):
            raise SchemaError("`compute` replaces `state`, and `guard` needs it")
        if self.compute not in ("", "loop") and self.access not in CHAIN_RIGHTS:
            raise SchemaError("a method without a chain needs `compute: loop`")
        self.state |= self.compute == "state"
        self.place = PLACES.get(self.compute)
        self.ends_with_height = self.state and (
            self.result.get("required", [])[-1:] == ["height"])


def closed(*parts: Spec) -> Spec:
    """Returns the schema of an object with exactly the properties of `parts`."""
    return {"type": "object", "additionalProperties": False,
            "properties": {k: v for p in parts for k, v in p["properties"].items()},
            "required": [name for p in parts for name in p["required"]]}


def array(items: Spec) -> Spec:
    return {"type": "array", "items": items}


def merge(spec: Spec, module: Module) -> None:
    """Adds the `api` section of a module to the declarations of the core."""
    place = f"{module.folder}/schema.yaml: api"
    for section, items in module.api.items():
        if section not in ("params", "types", "methods", "own"):
            raise SchemaError(f"{place}: unknown section {section}")
        for name in items.keys() & spec[section].keys():
            raise SchemaError(f"{place}: {name} is declared already; rename it")
        spec[section] |= items


class Api:
    """All methods and types. A module contributes with add() and record()."""

    def __init__(self, path: Path, modules: list[Module]) -> None:
        with path.open("rb") as stream:
            spec = yaml.load(stream, Loader)
        sections = [(str(path), dict(spec["methods"]))]
        for module in modules:
            sections += [(f"{module.folder}/schema.yaml: api",
                          module.api.get("methods", {}))]
            merge(spec, module)
        self.errors: Spec = spec["errors"]
        self.formats: Spec = spec["formats"]
        self.params = dict(zip(spec["params"], build(Param, spec["params"])))
        self.records = {r.c_name: r for m in modules for r in m.all_records}
        self.types: Spec = {"transaction": {}}
        for name, fields in spec["types"].items():
            self.types[name] = self.object(fields)
        self.add_transactions(modules)
        self.methods: list[Method] = []
        for place, declared in sections:
            try:
                for method in build(self.parse_method, declared):
                    self.add(method)
            except SchemaError as error:
                raise SchemaError(f"{place}: {error}") from error
        for query in (query for module in modules for query in module.queries):
            self.add_query(query)
        for names, rule in spec["own"].items():
            for name in names.split():
                self.allow_own(name, rule)
        try:
            self.events = build(self.parse_event, spec["events"])
        except SchemaError as error:
            raise SchemaError(f"{path}: events: {error}") from error
        self.event_types = [e["name"] for e in self.events if not e["always"]]
        self.module_events = [
            {"name": event.name, "module": module.name, "description": event.help,
             "schema": self.object(event.fields)}
            for module in modules for event in module.events]

    def add(self, method: Method) -> None:
        """Adds a method, with `chain` and the errors that its access implies."""
        if any(other.name == method.name for other in self.methods):
            raise SchemaError(f"{method.name}: another method has this name")
        if method.access in CHAIN_RIGHTS:
            method.params.insert(0, self.params["chain"])
            method.errors += ["not_found", "busy", "time_over", "denied", "elsewhere"]
        elif method.access in ("public", "all_chains"):
            method.light = True
        else:
            raise SchemaError(f"{method.name}: unknown access {method.access}")
        self.methods.append(method)

    def allow_own(self, name: str, rule: str) -> None:
        method = next((m for m in self.methods if m.name == name), None)
        if method is None or method.own:
            raise SchemaError(f"own: {name} is no method, or has two rules")
        method.own = OwnRule()
        try:
            for word in rule.split():
                method.own.read(word, [param.name for param in method.params])
        except SchemaError as error:
            raise SchemaError(f"own: {name}: {error}") from error

    def shape(self, result: Spec) -> str:
        name = result.get("$ref", "").split("/")[-1]
        kind = self.types.get(name, result).get("type")
        if kind not in ("object", "array"):
            raise SchemaError("a computed result is an object or an array")
        return str(kind)

    def add_query(self, query: Query) -> None:
        params = [self.key_part(part) for part in query.parts]
        entry = query.entry.c_name
        if query.is_scan:
            params += [replace(self.params["after"], required=False),
                       replace(self.params["count"], required=False, min=1, max=200,
                               default=50, help="the size of a page, 1 to 200")]
            result = self.object({
                "items": f"{entry}[] The entries in key order.",
                "next": "hex|null The `after` of the next page; null at the end.",
                "height": "number The height of the state that was read.",
                "state_root": "hash Its root."})
        else:
            params += [replace(self.params["proof"], required=False)]
            value = self.member("value", f"{entry}|null The entry; null if absent.")
            result = closed(value, self.types["state_proof"])
        self.add(Method(name=query.method, help=query.help, params=params,
                        result=result, state=True, light=not query.is_scan,
                        handler="vt_rpc_module_query"))

    def key_part(self, part: Field) -> Param:
        """The handler builds the key from args->json, so members may be shared."""
        if part.type in ("hash", "address"):
            like: Param = self.params["id" if part.type == "hash" else "address"]
            return replace(like, name=part.name)
        if part.type == "bytes":
            return Param(name=part.name, help="bytes of the key, in hexadecimal",
                         schema=self.type("hex"))
        return Param(name=part.name, help=f"a {part.type} of the key",
                     schema=self.type("string" if part.borrows else "number"))

    def record(self, record: Record) -> Spec:
        """Returns the schema of the object that vt_NAME_describe fills."""
        return closed(*map(self.record_field, record.shown))

    def record_field(self, f: Field) -> Spec:
        kind = f.format
        if f.values and kind == "name":
            kind = f"({'|'.join(f.values)})"
        elif kind in ("list", "record"):
            kind = f.record.members[0].format if f.record.is_bare else f.of
            kind += "[]" * (f.format == "list")
        when = f" Only for {', '.join(f.when)}." if f.when else ""
        return self.member(str(f.json) + "?" * bool(f.condition),
                           f"{kind} {f.help}{when}")

    def add_transactions(self, modules: list[Module]) -> None:
        kinds = {"unknown_transaction": self.object({
            "kind": "number A kind that this node cannot decode.",
            "payload": "hex The encoded payload."})}
        for tx in (tx for module in modules for tx in module.transactions):
            kind = self.member("kind", f"({tx.name}) {tx.help}")
            kinds[f"{tx.name}_transaction"] = closed(kind, self.record(tx))
        for name, payload in kinds.items():
            self.types[name] = closed(payload, self.object(ENVELOPE))
        self.types["transaction"] = {"oneOf": [self.type(name) for name in kinds]}

    def type(self, text: str) -> Spec:
        """Translates NAME, TYPE[], TYPE|TYPE, null or (WORD|WORD)."""
        if text.startswith("("):
            return {"enum": text.strip("()").split("|")}
        if "|" in text:
            return {"anyOf": [self.type(part) for part in text.split("|")]}
        if text.endswith("[]"):
            return array(self.type(text[:-2]))
        if text == "null":
            return {"type": "null"}
        if text not in self.formats and text not in self.types:
            if text not in self.records:
                raise SchemaError(f"the type or format {text} is not defined")
            self.types[text] = self.record(self.records[text])
        return {"$ref": f"#/components/schemas/{text}"}

    def member(self, key: str, value: str | Spec) -> Spec:
        """Translates `NAME: TYPE HELP`, or NAME, NAME[] or NAME|null with fields."""
        name, others = re.split(r"[?[|]", key)[0], []
        if isinstance(value, str):
            kind, _, text = value.partition(" ")
            schema = self.type(kind) | {"description": text}
            alternatives = self.formats.get(kind.split("|")[0], {}).get("or", {})
            others = [self.member(f"{other.format(name)}?", f"{form} See `{name}`.")
                      for other, form in alternatives.items()]
        else:
            schema = array(self.object(value)) if "[]" in key else self.object(value)
            if key.endswith("|null"):
                schema["type"] = [schema["type"], "null"]
        required = [] if "?" in key or others else [name]
        return closed({"properties": {name: schema}, "required": required}, *others)

    def object(self, fields: Spec) -> Spec:
        return closed(*(self.fields_of(value) if key == "include"
                        else self.member(key, value)
                        for keys, value in fields.items() for key in keys.split()))

    def fields_of(self, name: str) -> Spec:
        if name in self.records:
            return self.record(self.records[name])
        return dict(self.types[name])

    def parse_event(self, name: str, help: str, fields: Spec | None = None,
                    always: bool = False) -> Spec:
        event = {"name": name, "description": help, "always": always}
        return event | ({"schema": self.object(fields)} if fields else {})

    def parse_method(self, params: str = "", paged: bool = False,
                     **spec: Any) -> Method:
        key = "result[]" if "result[]" in spec else "result"
        value = spec.pop(key)
        result = (self.type(value) if isinstance(value, str)
                  else self.member(key, value)["properties"]["result"])
        if paged:
            params += " [before_number] [count]"
            spec["help"] += " With paging, the result is `{items, next}`."
            result = {"anyOf": [result, closed(
                {"properties": {"items": result}, "required": ["items"]},
                self.member("next", "number|null The next value of `before`."))]}
        method = Method(result=result, **spec, params=[
            replace(self.params[word.strip("[]")], required=word[0] != "[")
            for word in params.split()])
        if method.compute:
            method.shape = "page" if paged else self.shape(result)
        return method

    def describe(self, method: Method) -> Spec:
        return {"name": method.name, "description": method.help,
                "paramStructure": "either",
                "params": [{"name": p.name, "description": p.help, "schema": p.schema,
                            "required": p.required} for p in method.params],
                "result": {"name": "result", "schema": method.result},
                "errors": [{"$ref": f"#/components/errors/{name}"}
                           for name in method.errors],
                "x-access": method.access, "x-light-node": method.light,
                "x-own": str(method.own or "none")}

    def document(self, version: str) -> Spec:
        formats = {name: {k: v for k, v in schema.items() if k != "or"}
                   for name, schema in self.formats.items()}
        return {"openrpc": "1.3.2",
                "info": {"title": "VTChain JSON-RPC API", "version": version},
                "methods": [self.describe(method) for method in self.methods],
                "x-events": self.events, "x-module-events": self.module_events,
                "components": {"schemas": formats | self.types, "errors": self.errors}}
