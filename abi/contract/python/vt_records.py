# SPDX-License-Identifier: Apache-2.0
"""Decodes records whose constructor does more than set the fields.

__post_init__ ran when a value was first made, and may not change it twice. It runs
again for its checks, and for attributes that are no fields.
"""
from typing import Any, Callable

import vtchain
from vtchain import _host, _plain, chain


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
    parameters: list[str],
    steps: list[tuple[str, Callable[[Any], Any]]],
    where: str,
) -> Any:
    """`construct` takes the values of all fields, and uses those of `parameters`."""

    def is_settled(states: list[Any], i: int) -> bool:
        """Would another run leave field i as it is?"""
        try:
            again = construct([step[1](state) for step, state in zip(steps, states)])
        except Exception:
            return False
        return bool(states_of(again, names)[i] == states[i])

    def keeps_change(stored: Any, states: list[Any], i: int) -> bool:
        """Sources of release 0.2.0 may fill in or compute a field on each read."""
        if "vt_warn" not in _host.sources or names[i] not in parameters:
            return False
        if stored is None:
            return True
        if not is_settled(states, i):
            return False
        chain.log(
            f"{where}: warning: __post_init__ replaced the stored value of {names[i]}. "
            "`stored_values = checked` in contract.ini keeps that value."
        )
        return True

    def make(record: dict[str, Any]) -> Any:
        values = [decode(record.get(key)) for key, decode in steps]
        # The arguments of a timer come from the contract itself.
        if not vtchain._is_decoding_stored and chain.caller != chain.address:
            return construct(values)
        before = _plain(values)
        made = construct(values)
        after = states_of(made, names)
        for i, (key, decode) in enumerate(steps):
            if after[i] != before[i] and not keeps_change(before[i], after, i):
                object.__setattr__(made, names[i], decode(record.get(key)))
        return made

    return make
