# SPDX-License-Identifier: Apache-2.0
"""Reads core/modules/optional.yaml, and checks it against the schemas."""
from __future__ import annotations

from dataclasses import asdict, dataclass, field
from pathlib import Path

import yaml

from model import Loader, Module, SchemaError, build

CATALOG = Path(__file__).parents[2] / "modules" / "optional.yaml"


@dataclass(kw_only=True)
class Reservation:
    """What a node knows about an optional module even without its folder."""

    name: str
    code: int
    since: int = 1
    ledger: str = "asset"
    kinds: list[int] = field(default_factory=list)
    callable: list[str] = field(default_factory=list)
    tags: dict[str, list[int]] = field(default_factory=dict)

    def claims(self) -> list[str]:
        return [f"code {self.code}", *(f"kind {kind}" for kind in self.kinds),
                *(f"tag {tag} of the {ledger} ledger"
                  for ledger, tags in self.tags.items() for tag in tags)]


def reservation_of(module: Module, code: int) -> Reservation:
    return Reservation(
        name=module.name, code=code, since=module.since, ledger=module.ledger,
        kinds=sorted(t.kind for t in module.transactions),
        callable=sorted(t.name for t in module.transactions if "callable" in t.flags),
        tags={ledger: sorted({e.tag for e in module.entries if e.ledger == ledger})
              for ledger in sorted({e.ledger for e in module.entries})})


def check(reserved: Reservation, module: Module) -> None:
    if module.name == reserved.name:
        for key, value in asdict(reservation_of(module, reserved.code)).items():
            if getattr(reserved, key) != value:
                raise SchemaError(f"{CATALOG}: {module.name} differs from its "
                                  f"schema; write `{key}: {value}`")
        return
    taken = reserved.claims()
    for name, what, _ in module.claims():
        if what in taken:
            raise SchemaError(f"{module.folder}/schema.yaml: {name}: {what} is "
                              f"reserved for the module {reserved.name}")


def load(modules: list[Module]) -> list[Reservation]:
    """Returns all optional modules, whether they are among `modules` or not."""
    with CATALOG.open("rb") as stream:
        catalog = build(Reservation, yaml.load(stream, Loader))
    if len({reserved.code for reserved in catalog}) < len(catalog):
        raise SchemaError(f"{CATALOG}: give each module a `code` of its own")
    for reserved in catalog:
        for module in modules:
            check(reserved, module)
    return catalog
