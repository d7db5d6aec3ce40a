# SPDX-License-Identifier: Apache-2.0
"""Decodes records whose constructor does more than set the fields.

__post_init__ ran when a value was first made, and may not change it twice. It runs
again for its checks, and for attributes that are no fields.
"""
from typing import Any, Callable

import vtchain
from vtchain import _plain, chain


def state_of(value: Any) -> Any:
    try:
        return _plain(value)
    except TypeError:
        return ...


def states_of(record: Any, names: list[str]) -> list[Any]:
    return [state_of(getattr(record, name, ...)) for name in names]


def decoder(
    construct: Callable[[list[Any]], Any],
    names: list[str],
    steps: list[tuple[str, Callable[[Any], Any]]],
) -> Any:
    """`construct` takes the values of all fields."""

    def make(record: dict[str, Any]) -> Any:
        values = [decode(record.get(key)) for key, decode in steps]
        # The arguments of a timer come from the contract itself.
        if not vtchain._is_decoding_stored and chain.caller != chain.address:
            return construct(values)
        before = _plain(values)
        made = construct(values)
        after = states_of(made, names)
        for i, (key, decode) in enumerate(steps):
            if after[i] != before[i]:
                object.__setattr__(made, names[i], decode(record.get(key)))
        return made

    return make
