# SPDX-License-Identifier: Apache-2.0
"""Reads and checks schema files. docs/modules.md describes the format."""
from __future__ import annotations

import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable, TypeVar

import yaml

Spec = dict[str, Any]
T = TypeVar("T")
WIDTHS = {"rest": 0, "bool": 1, "u8": 1, "u16": 2, "u32": 4, "u64": 8}
# For each field type: its enum vt_layout, C type and default JSON format.
TYPES = {
    "bool": ("integer", "int", "bool"),
    "u8": ("integer", "uint8_t", "number"),
    "u16": ("integer", "uint16_t", "number"),
    "u32": ("integer", "uint32_t", "number"),
    "u64": ("integer", "uint64_t", "number"),
    "amount": ("amount", "struct vt_amount", "token"),
    "hash": ("fixed", "struct vt_hash", "hash"),
    "address": ("fixed", "struct vt_address", "address"),
    "fixed": ("fixed", "uint8_t", "hex"),
    "bytes": ("view", "struct vt_view", "hex"),
    "text": ("view", "struct vt_view", "text"),
    "string": ("string", "char", "text"),
    "list": ("list", "struct vt_view", "list"),
    "array": ("array", "", "list"),
    "record": ("record", "", "record"),
    "derived": ("", "", ""),
}
PLAIN_TYPES = ("u8", "u16", "u32", "u64", "hash", "address", "text")
# For each further type of a command's argument: the field or list item that it fills.
INPUT_TYPES = {"account": "address", "asset": "hash", "amount": "amount",
               "gas": "amount", "addresses": "address_item", "flag": "bool",
               "count": "u32"}
# For each type of an event's field: its member in struct vt_event_field, and C type.
EVENT_TYPES = {"string": ("text", "char"), "decimal": ("text", "char"),
               "units": ("amount", "struct vt_amount"),
               "address": ("address", "struct vt_address")}


class SchemaError(Exception):
    """A mistake in a schema. The message starts with its place."""


def build(make: Callable[..., T], specs: Spec, **shared: Any) -> list[T]:
    """Makes one object for each item of a mapping from names to keys."""
    if not isinstance(specs, dict):
        raise SchemaError("expected a mapping of the form `name: {key: value}`")
    made = []
    for name, spec in specs.items():
        try:
            made.append(make(name=name, **shared | spec))
        except (TypeError, SchemaError) as error:
            cause = re.sub(r"^\w+\.__init__\(\) |keyword\S* ", "", str(error))
            raise SchemaError(f"{name}: {cause}") from error
        except KeyError as error:
            raise SchemaError(f"{name}: {error} is not defined") from error
    return made


class Loader(yaml.SafeLoader):
    """Refuses a repeated key, which would silently drop a field."""

    def construct_mapping(self, node: Any, deep: bool = False) -> Any:
        for i, (key, _) in enumerate(node.value):
            if any(key.value == other.value for other, _ in node.value[:i]):
                raise SchemaError(f"{key.value} is repeated\n{key.start_mark}")
        return super().construct_mapping(node, deep)


@dataclass(kw_only=True)
class Value:
    """What the templates need to pass a field or a record to a function."""

    name: str
    help: str
    known: dict[str, Record] = field(repr=False)
    c_type: str = field(init=False)

    @property
    def by_value(self) -> bool:
        return self.c_type.startswith(("uint", "int", "enum")) or (
            self.c_type in ("struct vt_amount", "struct vt_view"))

    def parameter(self, name: str) -> str:
        form = "{} {}" if self.by_value else "const {} *{}"
        return form.format(self.c_type, name)

    def pointer(self, name: str) -> str:
        return f"&{name}" if self.by_value else name


@dataclass(kw_only=True)
class Field(Value):
    type: str
    min: int | str = 0
    max: int | str = ""
    length: str = "u32"
    check: str = ""
    of: str = ""
    count: str = ""
    ascending: bool = False
    omit_zero: bool = False
    enum: str = ""
    values: dict[str, int] = field(default_factory=dict)
    when: list[str] = field(default_factory=list)
    json: str | bool = True
    format: str = ""
    value: str = ""
    condition: str = ""
    history: str = ""

    def __post_init__(self) -> None:
        self.layout, self.c_type, default = TYPES[self.type]
        self.format = self.format or ("name" if self.values else default)
        self.json = self.name if self.json is True else self.json
        self.width = WIDTHS.get(self.type, WIDTHS[self.length])
        self.borrows: bool = self.layout in ("view", "list")
        if self.layout in ("list", "array", "record"):
            self.record = self.known[self.of]
            self.c_type = self.c_type or self.record.c_type
            self.borrows |= self.record.borrows
        if self.layout in ("list", "array"):
            self.count = self.count or f"{self.name}_count"
        if self.enum:
            self.c_type = f"enum vt_{self.enum}"
        if self.type == "bool":
            self.max = 1
        self.dimension = {"fixed": "[{}]", "array": "[{}]",
                          "string": "[{} + 1]"}.get(self.type, "")
        self.dimension = self.dimension.format(self.max)
        if not self.max and (self.dimension or self.count
                             or self.layout == "view"):
            raise SchemaError("every length needs a limit; add `max`")

    def bind(self, record: Record) -> None:
        """Completes the C expressions, in which `p` points to the record."""
        first = record.members[0]
        if self.omit_zero and not (self.type == "bool" and self is record.members[-1]
                                   and isinstance(record, Entry)):
            raise SchemaError("`omit_zero` is only for a bool at the end of an entry")
        self.variants = sum(1 << first.values[name] for name in self.when)
        if self.when and not self.condition:
            self.condition = f"({self.variants}u >> p->{first.name} & 1) != 0"
        at = "*p" if record.is_bare else f"p->{self.name}"
        if self.values:
            at = (f"vt_field_value_name(&vt_{record.c_name}_record.fields"
                  f"[{record.members.index(self)}], {at})")
        self.value = self.value or {
            "string": f"vt_view_str({at})",
            "fixed": f"vt_view_of({at}, {self.max})"}.get(self.type, at)


@dataclass(kw_only=True)
class Record(Value):
    fields: Spec = field(default_factory=dict)
    like: str = ""
    valid: str = ""
    since: int = 1
    prefix = ""

    def __post_init__(self) -> None:
        self.c_name = self.prefix + self.name
        if self.c_name in self.known:
            raise SchemaError("another record has this name; choose another")
        self.shape: Record = self.known[self.like].shape if self.like else self
        self.all_fields = build(Field, self.shape.fields, known=self.known)
        self.members = [f for f in self.all_fields if f.layout]
        self.shown = [f for f in self.all_fields if f.json]
        if not self.members:
            raise SchemaError("add `fields` or `like`")
        first = self.members[0]
        # A single plain field needs no struct around it.
        self.is_bare = len(self.members) == 1 and not (
            first.count or first.dimension)
        self.c_type = (first.c_type if self.is_bare
                       else f"struct vt_{self.shape.c_name}")
        self.borrows: bool = any(m.borrows for m in self.members)
        self.known[self.c_name] = self
        for member in self.all_fields:
            member.bind(self)


@dataclass(kw_only=True)
class Transaction(Record):
    kind: int
    hooks: list[str] = field(default_factory=list)
    permit: str = ""
    fits: str = ""
    charge: str = ""
    summary: str = ""
    says: list[str] | Spec | None = None  # wording.py checks it.
    flags: list[str] = field(default_factory=list)
    prefix = "tx_"


@dataclass(kw_only=True)
class Entry(Record):
    tag: int
    domain: str | None
    ledger: str = "log"
    key: dict[str, str] = field(default_factory=dict)
    default_zero: bool = False
    ordered: bool = False
    in_index: bool = False
    key_prefix: int = 0
    ignores_scheme: bool = False

    def __post_init__(self) -> None:
        super().__post_init__()
        self.parts = build(Field, {n: {"type": t} for n, t in self.key.items()},
                           known=self.known, help="", max="VT_ENTRY_KEY_MAX")
        if any(part.borrows for part in self.parts[:-1]):
            raise SchemaError("only the last part of a key may vary in length")
        if self.in_index and (not self.ordered or self.ledger == "asset"
                              or any(part.borrows for part in self.parts)):
            raise SchemaError("`in_index` is for an `ordered` entry outside the asset "
                              "ledger whose key has a fixed length")
        if self.key_prefix and (self.key_prefix not in range(5) or not self.domain
                                or [*self.key.values()][-1:] != ["hash"]):
            raise SchemaError("`key_prefix` is at most 4, and needs a `domain` and a "
                              "key that ends with a hash")
        if self.ignores_scheme and [*self.key.values()][-1:] != ["address"]:
            raise SchemaError("`ignores_scheme` needs a key that ends with an address")
        self.parameters = [part.parameter(part.name) for part in self.parts]


@dataclass(kw_only=True)
class Error:
    name: str
    code: int
    text: str
    void: bool = False


def require_plain(fields: list[Field]) -> list[Field]:
    """Returns the fields if vt_field_parse can read them from text."""
    for f in fields:
        if f.type not in PLAIN_TYPES or f.values or f.when:
            raise SchemaError(f"{f.name}: an argument has one of the types "
                              f"{', '.join(PLAIN_TYPES)}, and no `values` or `when`")
    return fields


class Query:
    """A look-up of an entry, or with `scan` a scan below a prefix of its key."""

    def __init__(self, name: str, module: Module, help: str, entry: str,
                 scan: list[str] | None = None) -> None:
        self.name, self.help, self.method = name, help, f"{module.name}.{name}"
        self.entry = {e.name: e for e in module.entries}[entry]
        self.is_scan, parts = scan is not None, self.entry.parts
        if self.entry.in_index and scan is None:
            raise SchemaError("an entry with `in_index` can only be scanned")
        if scan is not None:
            if not self.entry.ordered or scan != [*self.entry.key][:-1][:len(scan)]:
                raise SchemaError("`scan` lists the first parts of the key of an "
                                  "`ordered` entry, but not all of them")
            parts = parts[:len(scan)]
        self.parts = parts
        require_plain([part for part in parts if part.type != "bytes"])
        self.hex_parts = sum(1 << i for i, p in enumerate(parts) if p.type == "bytes")
        for part in {"chain", "proof", "after", "count"} & {p.name for p in parts}:
            raise SchemaError(f"the parameter {part} is reserved; rename the part")


@dataclass(kw_only=True)
class Input:
    """An argument of a command, or an option if its name starts with `--`."""

    name: str
    help: str
    field: str = ""
    type: str = "plain"
    value: str = "TEXT"
    default: str = ""
    optional: bool = False
    none: str = ""
    invalid: str = ""
    read: str = ""
    range: str = ""
    complete: str = "none"

    def __post_init__(self) -> None:
        key = self.name.lstrip("-").replace("-", "_").lower()
        self.option = key if self.name.startswith("--") else ""
        self.field = self.field or key
        if self.type in ("flag", "count") and not self.option:
            raise SchemaError(f"a {self.type} is an option; start its name with --")

    @staticmethod
    def of(f: Field, may_be_option: bool) -> Input:
        if f.type == "hash":
            return Input(name="FILE", field=f.name, complete="file",
                         help="a file, whose SHA-256 is taken, or that hash as 64 "
                         "hexadecimal digits")
        is_option = may_be_option and f.type == "text" and not f.min
        return Input(name=f"--{f.name}" if is_option else f.name.upper(),
                     help=f.help or f.type)


@dataclass(kw_only=True)
class Command:
    """A command of `vtchain`."""

    name: str
    module: Module
    help: str
    example: str = ""
    details: str = ""
    chain: str = "option"
    chain_name: str = "CHAIN"
    prefix: str = ""
    send: str = ""
    query: str = ""
    verify: str = ""
    call: str = ""
    args: Spec | None = None
    set: Spec = field(default_factory=dict)
    default_key: bool = False
    print: str = ""
    fields: dict[str, str] = field(default_factory=dict)
    columns: dict[str, str] = field(default_factory=dict)
    right: list[str] = field(default_factory=list)
    rows: str = ""
    empty: str = "no entries"

    def __post_init__(self) -> None:
        self.path = self.name if " " in self.name else self.prefix + self.name
        self.example = f"vtchain {self.path} {self.example}".rstrip()
        actions = [a for a in ("send", "query", "verify", "call") if getattr(self, a)]
        if len(actions) != 1:
            raise SchemaError("give exactly one of `send`, `query`, `verify` and "
                              "`call`")
        if self.chain not in ("option", "argument", "several", "none") or (
                self.chain == "none" and (self.args or not self.call)):
            raise SchemaError("`chain` is option, argument or several, or none for a "
                              "`call` without arguments")
        self.action = actions[0]
        self.inputs = build(Input, self.args or {})
        if self.send:
            self.bind_transaction()
        elif self.call:
            self.bind_call()
        else:
            self.bind_query()
        self.arguments = [i for i in self.inputs if not i.option]
        if len(self.arguments) + (self.chain == "argument") + bool(self.verify) > 4:
            raise SchemaError("a command has at most four arguments; use options")

    def bind_transaction(self) -> None:
        self.tx = {t.name: t for t in self.module.transactions}[self.send]
        members = {f.name: f for f in self.tx.members}
        if self.args is None:
            self.inputs = [Input.of(f, True) for f in self.tx.members]
        for i in self.inputs:
            f = members[i.field]
            if i.read:
                continue
            if i.type == "plain":
                require_plain([f])
            elif INPUT_TYPES[i.type] != (f.of or f.type):
                raise SchemaError(f"{i.name}: the type {i.type} is for a field of "
                                  f"{INPUT_TYPES[i.type]}")
        self.inputs_by_field = sorted(self.inputs,
                                      key=lambda i: [*members].index(i.field))
        self.constants = {name: members[name].values[value]
                          for name, value in self.set.items()}
        given = [*self.set, *(i.field for i in self.inputs)]
        order = [i.type for i in self.inputs_by_field]
        if "amount" in order and "asset" in order[order.index("amount"):]:
            raise SchemaError("the field of an asset must precede its amounts")
        for f in self.tx.members:
            if f.when and self.set.get(self.tx.members[0].name) not in [None, *f.when]:
                continue
            if f.name not in given and (f.min or f.values or f.layout == "record"):
                raise SchemaError(f"{f.name} needs a value; add it to `args`, or "
                                  "write this command by hand")

    def bind_call(self) -> None:
        self.method = self.call
        self.is_scan = any(q.is_scan and q.method == self.call
                           for q in self.module.queries)
        if not (self.fields or self.columns or self.print):
            raise SchemaError("add `fields`, `columns` or `print`")
        if {i.read or i.type for i in self.inputs} - {"plain", "asset", "account"}:
            raise SchemaError("the arguments of a call are plain, asset or account")

    def bind_query(self) -> None:
        query = {q.name: q for q in self.module.queries}[self.query or self.verify]
        self.method, self.is_scan = query.method, query.is_scan
        if self.args is not None or self.chain != "option":
            raise SchemaError("`args` and `chain` are for `send` and `call`")
        if self.verify and self.is_scan:
            raise SchemaError("a scan has no proof; name a look-up")
        self.inputs = [Input.of(part, False) for part in query.parts]
        self.takes_key_name = any(part.type == "address" for part in query.parts)

    def shared_options(self) -> list[str]:
        """Names the macros of command_options.h and cmd_module.h that apply."""
        chain = [] if self.chain in ("argument", "none") else ["CHAIN"]
        if self.send:
            key = ["SIGNER" if self.default_key else "KEY", "ENVELOPE_BUT_KEY"]
            return chain + key + ["ACTION_OPTIONS"] * ("action" in self.tx.flags)
        if self.call:
            return chain + ["KEYS"] * any(i.type == "account" for i in self.inputs)
        keys = ["KEYS"] * self.takes_key_name
        if self.verify:
            return ["GENESIS", "RECOVERIES", "PLUGINS"] + keys
        return ["SCAN_OPTIONS" if self.is_scan else "LOOKUP_OPTIONS"] + keys


class Event:
    """An event that a module adds to the result of an action."""

    def __init__(self, name: str, help: str, fields: Spec) -> None:
        if not re.fullmatch("[A-Z][A-Za-z0-9]*", name) or not fields:
            raise SchemaError("an event has a name such as OrderFilled, and fields")
        self.name, self.help, self.fields = name, help, fields
        self.c_name = re.sub("(?<=.)([A-Z])", r"_\1", name).lower()
        self.members = [self.member(key, str(value))
                        for keys, value in fields.items() for key in keys.split()]

    @staticmethod
    def member(name: str, value: str) -> Spec:
        kind, _, text = value.partition(" ")
        form = "string" if kind.startswith("(") else kind
        if form not in EVENT_TYPES or not name.isidentifier():
            raise SchemaError(f"{name}: a field of an event is required, and its type "
                              f"is {', '.join(EVENT_TYPES)} or (word|word)")
        slot, c_type = EVENT_TYPES[form]
        return dict(name=name, type=kind, help=text, slot=slot, c_type=c_type)


class Module:
    """One schema file. Its folder gives the module its name."""

    def __init__(self, name: str, known: dict[str, Record], help: str,
                 since: int = 1, **sections: Any) -> None:
        folder = Path(name).parent
        self.name, self.help, self.since = folder.name, help, since
        self.folder = (f"modules/{self.name}"
                       if folder.parent.name == "modules" else self.name)
        self.has_header = (folder / f"{self.name}.h").exists()
        self.ledger: str = sections.pop("ledger", "asset")
        if self.ledger not in ("asset", "contract", "application", "log"):
            raise SchemaError("ledger must be asset, contract, application "
                              "or log")
        self.uses: list[str] = sections.pop("uses", [])
        self.hooks: list[str] = sections.pop("hooks", [])
        self.api: Spec = sections.pop("api", {})
        self.params: Spec = sections.pop("params", {})
        self.node: list[str] = sections.pop("node", [])
        parts = ("settings", "service", "monitor", "follower", "process", "changes")
        if not set(self.node) <= set(parts):
            raise SchemaError(f"node lists some of {', '.join(parts)}")
        self.limits: dict[str, int] = sections.pop("limits", {})

        def section(make: Callable[..., T], key: str) -> list[T]:
            return build(make, sections.pop(key, {}), known=known, since=since)

        self.records = section(Record, "records")
        self.transactions = section(Transaction, "transactions")
        self.entries = section(Entry, "state")
        self.events = build(Event, sections.pop("events", {}))
        if self.events and "contracts" not in [self.name, *self.uses]:
            raise SchemaError("events need the meter; add contracts to `uses`")
        self.errors = build(Error, sections.pop("errors", {}))
        self.queries = build(Query, sections.pop("queries", {}), module=self)
        self.commands = build(Command, sections.pop("commands", {}), module=self,
                              prefix=f"{self.name} ")
        self.all_records = [*self.records, *self.transactions, *self.entries]
        if sections:
            raise SchemaError(f"unknown section {', '.join(sections)}")

    def claims(self) -> list[tuple[str, str, object]]:
        """Lists what must be unique: its place, itself and its holder."""
        claims: list[tuple[str, str, object]] = []
        claims += [(t.name, f"kind {t.kind}", t) for t in self.transactions]
        claims += [(e.name, f"the event {e.c_name}", e) for e in self.events]
        for e in self.entries:
            claims += [(e.name, f"domain {e.domain}", e),
                       (e.name, f"tag {e.tag} of the {e.ledger} ledger", e.shape)]
        for error in self.errors:
            claims += [(error.name, f"code {error.code}", error),
                       (error.name, f"the error name {error.name}", error)]
        return claims


def limits(modules: list[Module]) -> dict[str, int]:
    """Finds the numbers behind the names in `max`, for the reference pages."""
    core = Path(__file__).parents[2]
    found = {name: int(number)
             for path in [*core.glob("wire/*.h"), core / "ledger/store.h"]
             for name, number in re.findall(r"#define (\w+) (\d+)u",
                                            path.read_text("utf-8"))}
    return found | {name: n for m in modules for name, n in m.limits.items()}


def commands(path: Path, modules: list[Module]) -> list[Command]:
    """Lists the file's commands, which have no module, and those of the modules."""
    with path.open("rb") as stream:
        own = build(Command, yaml.load(stream, Loader), module=modules[0])
    return own + [command for module in modules for command in module.commands]


def load(paths: list[Path]) -> list[Module]:
    """Reads the schemas. A module may only use those listed before it."""
    specs = {}
    for path in paths:
        with path.open("rb") as stream:
            specs[str(path)] = yaml.load(stream, Loader)
    modules = build(Module, specs, known={})
    taken: dict[str, tuple[str, object]] = {}
    for i, module in enumerate(modules):
        for name in set(module.uses) - {m.name for m in modules[:i]}:
            raise SchemaError(f"{paths[i]}: list {name} before {module.name} "
                              "in core/modules/modules.am or optional.yaml")
        for name, what, holder in module.claims():
            place = f"{paths[i]}: {name}"
            if taken.setdefault(what, (place, holder))[1] is not holder:
                raise SchemaError(f"{place}: {what} is taken by {taken[what][0]}")
    return modules
