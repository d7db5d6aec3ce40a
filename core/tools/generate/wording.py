# SPDX-License-Identifier: Apache-2.0
"""Checks the `says` of each transaction, and prepares it for core/api/outcome."""
from __future__ import annotations

import re
from dataclasses import dataclass

from model import Field, Module, SchemaError, Transaction

PLACEHOLDER = re.compile(r"\{([^{}]*)\}")
# The forms of the values that the node adds to the fields of every kind.
ADDED = {"flows": "flows", "spent": "plain", "payee": "plain", "method": "quoted"}
FORMS = {"asset_amount": "amount", "moved_amount": "amount", "gas": "gas",
         "token": "token", "address": "account", "optional_address": "account",
         "remote_address": "plain", "number": "plain", "text": "quoted",
         "hash": "hash"}
HASHES = {"asset": "asset", "base": "asset", "quote": "asset", "chain": "chain"}


@dataclass
class Wording:
    """As struct vt_kind_wording. A placeholder has become {PATH:FORM}."""

    kind: str
    condition: str
    verb: str
    past: str
    english: str
    chinese: str
    may_be_step: bool = False


def field_at(tx: Transaction, path: str) -> Field:
    fields = tx.shown
    for name in path.split("."):
        found = next((f for f in fields if f.json == name), None)
        if found is None:
            raise SchemaError(f"{path} is no field of its JSON")
        fields = found.record.shown if found.format == "record" else []
    assert found is not None
    return found


def form_of(tx: Transaction, path: str) -> str:
    if path in ADDED:
        return ADDED[path]
    f = field_at(tx, path)
    if f.of == "action":
        return "actions"
    if f.format not in FORMS:
        raise SchemaError(f"a sentence cannot show {path}, whose format is {f.format}")
    return HASHES.get(f.name, "hash") if f.format == "hash" else FORMS[f.format]


def check_conditions(tx: Transaction, conditions: list[str]) -> None:
    """Some wording must fit every payload."""
    for test in " ".join(conditions).split():
        name, _, value = test.partition("=")
        if name not in ("else", "happened", *ADDED):
            values = field_at(tx, name).values
            if value and value not in values:
                raise SchemaError(f"{name} has no value {value}")
    if conditions[-1] != "else" and not any(
            f.values and all(f"{f.json}={v}" in conditions for v in f.values)
            for f in tx.shown):
        raise SchemaError("end with `else`, or list all values of a field")


def parse(tx: Transaction, condition: str, texts: object) -> Wording:
    if not isinstance(texts, list) or [type(t) for t in texts] != [str, str]:
        raise SchemaError("give a wording as [ENGLISH, CHINESE]")
    if len({frozenset(PLACEHOLDER.findall(text)) for text in texts}) != 1:
        raise SchemaError("both languages need the same placeholders")
    if any(re.search("[{}]", PLACEHOLDER.sub("", text)) for text in texts):
        raise SchemaError("a brace has no partner")
    english, chinese = (
        PLACEHOLDER.sub(lambda m: f"{{{m[1]}:{form_of(tx, m[1])}}}", text)
        for text in texts)
    condition = "" if condition == "else" else condition
    if english.endswith(":actions}"):
        return Wording(tx.name, condition, "", "", english, chinese)
    verbs = re.fullmatch("([a-z]+)/([a-z]+)( .*)", english)
    if not verbs or chinese.isascii():
        raise SchemaError("the English begins with a verb and its past tense, such as "
                          "send/sent, and the Chinese follows it")
    return Wording(tx.name, condition, verbs[1], verbs[2], verbs[3], chinese)


def of_transaction(tx: Transaction) -> list[Wording]:
    if not tx.says:
        raise SchemaError("every kind needs its wording in English and Chinese")
    variants = tx.says if isinstance(tx.says, dict) else {"else": tx.says}
    check_conditions(tx, [*variants])
    return [parse(tx, condition, texts) for condition, texts in variants.items()]


def load(modules: list[Module]) -> list[Wording]:
    found = []
    for module in modules:
        for tx in module.transactions:
            try:
                wordings = of_transaction(tx)
            except SchemaError as error:
                raise SchemaError(f"{module.folder}/schema.yaml: {tx.name}: "
                                  f"says: {error}") from error
            for wording in wordings:
                # A vote belongs to a proposal, which another module describes.
                wording.may_be_step = "process" in module.node or wording.verb == "vote"
            found += wordings
    return found
