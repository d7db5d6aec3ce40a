#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Each build takes over a second, so `make check-python-sdk` has the rest.
language=python
main=contract.py
# shellcheck source=../../javascript/tests/lib.sh
. "$(dirname "$0")/../../javascript/tests/lib.sh"

project book "$sdk/tests/book"
project book2 "$sdk/tests/book2"
echo 'data_version = 2' >>"$tmp/book2/contract.ini"
cp "$sdks/scenarios/book.test" "$tmp/book"
printf '%s\n' 'test a forgotten return deletes nothing' 'call book add 1 forgotten 1 null' \
    'upgrade book --from ../book2 => error TypeError "returned nothing"' >>"$tmp/book/book.test"
expect 0 '' "$vtchain" contract test "$tmp/book"

refused 'contract.py:2: RuntimeError: the time is known only' <<'END'
import time
YEAR = time.strftime("%Y")
END
refused 'contract.py:5: DeclarationError: _pay is a generator' <<'END'
from vtchain import Contract
class A(Contract):
    def _pay(self): yield
    def f(self) -> None:
        self._pay()
END
refused 'contract.py:3: DeclarationError: the chain has no type dict[str, int]' <<'END'
from vtchain import Cell, Contract
class A(Contract):
    rates: Cell[dict[str, int]]
END
refused 'contract.py:5: DeclarationError: internal could mean several' <<'END'
from vtchain import Contract, internal
class A(Contract):
    def f(self) -> None: pass
    def g(self) -> None: pass
    g = internal(lambda self, both=(f, g): both[1](self))
END
