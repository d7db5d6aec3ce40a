# SPDX-License-Identifier: Apache-2.0
"""Usage: generate.py TEMPLATE_FOLDER OUTPUT_FOLDER SCHEMA...

Renders the templates of one client SDK from the node's schemas. Everything here is
independent of the language. PYTHONPATH must name core/tools/generate.
"""
import json
import keyword
import re
import sys
from pathlib import Path

import jinja2

import methods
import model
from model import Spec

METHODS = Path(__file__).resolve().parents[2] / "core" / "api" / "methods.yaml"
LEDGERS = ("asset", "contract", "application", "log")
# The types whose size never varies, in bytes.
SIZES = {"amount": 16, "hash": 32, "address": 21}
C_LIMITS = {"INT32_MAX": 2**31 - 1, "INT64_MAX": 2**63 - 1}


def pascal(name: str) -> str:
    return "".join(word.capitalize() for word in re.split(r"[_.]", name))


def field_layout(field: model.Field, limits: dict[str, int]) -> Spec:
    """Describes a field for the codecs; abi/client/README.md lists the keys."""
    layout: Spec = {"name": field.name, "width": SIZES.get(field.type, field.width),
                    "type": {"array": "list"}.get(field.type, field.type)}
    for key in ("min", "max"):
        if bound := getattr(field, key):
            if isinstance(bound, str) and bound not in limits:
                raise model.SchemaError(f"{field.name}: add {bound} to `limits`")
            layout[key] = limits.get(bound, bound)
    for key in ("of", "values", "when", "ascending"):
        if value := getattr(field, key):
            layout[key] = value
    if field.type == "fixed":
        layout["width"] = layout["max"]
    return layout


class NamedTypes:
    """The API's JSON Schemas, with a name for every object, as most languages need."""

    def __init__(self, schemas: Spec) -> None:
        self.types: Spec = {}
        for name, schema in schemas.items():
            self.types[name] = self.flatten(name, schema)

    def flatten(self, name: str, schema: Spec) -> Spec:
        flat = dict(schema)
        if "properties" in schema:
            flat["properties"] = {key: self.refer(f"{name}_{key}", value)
                                  for key, value in schema["properties"].items()}
        if "items" in schema:
            flat["items"] = self.refer(f"{name}_item", schema["items"])
        if choices := schema.get("anyOf", schema.get("oneOf")):
            flat["anyOf"] = [self.refer(f"{name}_{i}", choice)
                             for i, choice in enumerate(choices, 1)]
        return flat

    def refer(self, name: str, schema: Spec) -> Spec:
        """Returns the schema with references in place of its objects."""
        flat = self.flatten(name, schema)
        if "properties" not in flat:
            return flat
        if self.types.setdefault(name, flat) is not flat:
            raise model.SchemaError(f"two types of the API are named {name}")
        reference = {"$ref": name}
        if "null" in flat["type"]:
            return {"anyOf": [reference, {"type": "null"}]}
        return reference


def context(schemas: list[Path]) -> Spec:
    modules = model.load(schemas)
    limits = C_LIMITS | model.limits(modules)
    api = methods.Api(METHODS, modules)
    named = NamedTypes(api.formats | api.types)
    entries = [entry for module in modules for entry in module.entries]
    transactions = [tx for module in modules for tx in module.transactions]
    # A released record keeps its members, so readers only pass over such a flag.
    flagged = {name for name, record in api.records.items()
               if record.members[-1].omit_zero}
    for name in flagged:
        api.records[name].members.pop()
    return {
        "records": api.records,
        "layouts": {name: {"tag": getattr(record, "tag", 0), "bare": record.is_bare,
                           "flagged": name in flagged,
                           "fields": [field_layout(f, limits) for f in record.members]}
                    for name, record in api.records.items()},
        "transactions": transactions,
        "entries": entries,
        "keys": {e.name: {"ledger": LEDGERS.index(e.ledger), "domain": e.domain,
                          "ordered": e.ordered, "prefix": e.key_prefix,
                          "skip": int(e.ignores_scheme),
                          "parts": [field_layout(part, limits) for part in e.parts]}
                 for e in entries},
        "lookups": [q for module in modules for q in module.queries if not q.is_scan],
        "receipt_codes": [error for module in modules for error in module.errors],
        "rpc_errors": api.errors,
        "methods": [{"name": m.name, "help": m.help,
                     "on_chain": (m.access in methods.CHAIN_RIGHTS
                                  or any(p.name == "chain" for p in m.params)),
                     "params": [p for p in m.params if p.name != "chain"],
                     "result": named.refer(f"{m.name}_result", m.result)}
                    for m in api.methods],
        "types": named.types,
    }


def python_name(name: str) -> str:
    return name + "_" if keyword.iskeyword(name) else name


def main(templates: Path, output: Path, *schemas: Path) -> None:
    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(templates), trim_blocks=True,
        lstrip_blocks=True, keep_trailing_newline=True,
        undefined=jinja2.StrictUndefined)
    environment.filters.update(quote=json.dumps, pascal=pascal, repr=repr,
                               python_name=python_name)
    environment.globals.update(context(list(schemas)))
    output.mkdir(parents=True, exist_ok=True)
    for name in environment.list_templates(["j2"]):
        text = environment.get_template(name).render()
        (output / name).with_suffix("").write_text(text, "utf-8")


if __name__ == "__main__":
    try:
        main(*map(Path, sys.argv[1:]))
    except model.SchemaError as error:
        sys.exit(f"schema error: {error}")
