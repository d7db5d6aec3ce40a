# SPDX-License-Identifier: Apache-2.0
"""The section `params` of a schema; see docs/modules.md."""
from __future__ import annotations

from dataclasses import dataclass

from model import Module, SchemaError, Spec, build

# For each type: its enum vt_key_type, and its C types as read and in the rules.
TYPES = {
    "u32": ("UINT", "uint32_t", "uint32_t"),
    "u64": ("UINT", "uint64_t", "uint64_t"),
    "choice": ("ENUM", "int", "int"),
    "duration": ("DURATION_NS", "uint64_t", "int64_t"),
    "amount": ("STRING", "char *", "struct vt_amount"),
    "text": ("STRING", "char *", "char"),
}


@dataclass(kw_only=True)
class Key:
    name: str
    type: str
    default: int | str
    range: str
    help: str
    since: str
    member: str = ""

    def __post_init__(self) -> None:
        self.key_type, self.config_type, self.rules_type = TYPES[self.type]
        member, is_duration = self.member or self.name, self.type == "duration"
        self.config_member = member + "_ns" * is_duration
        self.rules_member = member + "_ms" * is_duration
        if self.type == "text":
            self.rules_member += f"[{self.range.split('..')[1]} + 1]"


class Section:
    """A section of a chain's INI whose keys are consensus parameters."""

    def __init__(self, name: str, module: Module, struct: str, since: str,
                 keys: Spec, derived: Spec | None = None) -> None:
        self.name, self.module, self.struct = name, module, struct
        self.keys = build(Key, keys, since=since)
        self.derived = derived or {}


def load(modules: list[Module], optional: list[str]) -> list[Section]:
    sections = []
    for module in modules:
        try:
            if module.params and module.name in optional:
                raise SchemaError("they enter the chain id, so only a module that "
                                  "every node has may declare them")
            sections += build(Section, module.params, module=module)
        except SchemaError as error:
            place = f"{module.folder}/schema.yaml: params"
            raise SchemaError(f"{place}: {error}") from error
    return sections
