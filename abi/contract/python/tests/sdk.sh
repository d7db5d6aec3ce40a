#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
language=python
main=contract.py
# shellcheck source=../../javascript/tests/lib.sh
. "$(dirname "$0")/../../javascript/tests/lib.sh"

check_saved_forms
check_plain_build
check_everything
check_sm3 <<'END'
from vtchain import Contract, chain, view
class A(Contract):
    @view
    def hash(self, text: str) -> bytes:
        return chain.sm3(text)
END
project cpython "$sdk/tests/cpython"
expect 0 '' "$vtchain" contract test "$tmp/cpython"

project differential "$sdk/tests/differential"
{
    echo 'deploy c'
    for seed in $(seq "${VT_TEST_SEEDS:-20}"); do
        printf '%s\n' "call c run $seed" 'call c check'
    done
} >"$tmp/differential/seeds.test"
expect 0 '' "$vtchain" contract test "$tmp/differential"

# __post_init__ runs on each read, but does not change what was stored.
project records <<'END'
from dataclasses import dataclass
from vtchain import Cell, Contract
@dataclass
class Line:
    due: int
    count: int
    total: int | None = None
    limit: int | None = None
    def __post_init__(self):
        self.due += 1
        self.is_late = self.due > 9
        self.total = 10 * self.count
        self.limit = self.limit or 100
class A(Contract):
    line: Cell[Line]
    def g(self, line: Line) -> None:
        line.count, line.limit = 3, None
        self.line.set(line)
    def h(self) -> Line:
        return self.line.get()
END
printf '%s\n' 'deploy c' 'call c g {"due": 1, "count": 1}' \
    'call c h => {"due": 2, "count": 3, "total": 10}' >"$tmp/records/records.test"
expect 0 '' "$vtchain" contract test "$tmp/records"

# Only the top level can set the context of decimal for later calls.
project precision <<'END'
from decimal import BasicContext, Decimal, getcontext, localcontext, setcontext
from vtchain import Contract
getcontext().prec = 3
class A(Contract):
    def third(self, how: str) -> Decimal:
        if how == "set":
            getcontext().prec = 5
        if how == "replace":
            setcontext(BasicContext)
        if how == "local":
            with localcontext(prec=4):
                return Decimal(1) / 3
        return Decimal(1) / 3
END
cat >"$tmp/precision/precision.test" <<'END'
deploy c
call c third nothing => "0.333"
call c third local => "0.3333"
call c third set => error UnstoredChange contract.py:5
call c third replace => error UnstoredChange localcontext
END
expect 0 '' "$vtchain" contract test "$tmp/precision"

# A library of many files, which pip has installed, and named time zones.
project library <<'END'
from datetime import datetime
from zoneinfo import ZoneInfo
from formats import country9, load, read
from vtchain import Contract
ZONES = ("Europe/Berlin", 'Etc/GMT+8')
DATA = 'formats/named.dat'
class A(Contract):
    def length(self, country: int) -> int:
        return load(country).LENGTH + country9.LENGTH
    def local(self, zone: str, seconds: int) -> str:
        return f"{datetime.fromtimestamp(seconds, ZoneInfo(zone)):%F %R %Z}"
    def read(self, how: int, name: str) -> int:
        return len(read(how, name))
    def help(self) -> None:
        __import__("pydoc").getdoc(A)
END
mkdir "$tmp/library/formats" "$tmp/library/formats-1.dist-info"
for n in $(seq 260); do echo "LENGTH = $n" >"$tmp/library/formats/country$n.py"; done
printf 'formats/%s,,\n' __init__.py small.dat named.dat large.dat >"$tmp/library/formats-1.dist-info/RECORD"
printf 'é\r\n\0' >"$tmp/library/formats/small.dat"
seq 10000 | tee "$tmp/library/formats/named.dat" >"$tmp/library/formats/large.dat"
cat >"$tmp/library/formats/__init__.py" <<'END'
import importlib.resources, os, pkgutil, pydoc
def read(how, name):
    if how == 0:
        return importlib.resources.files(__package__).joinpath(name).read_bytes()
    if how == 1:
        return pkgutil.get_data(__name__, name)
    with open(os.path.join(os.path.dirname(os.path.abspath(__file__)), name)) as file:
        return file.read()
cache = {}
def load(n):
    return cache.setdefault(n, importlib.import_module(f"formats.country{n}"))
END
cat >"$tmp/library/library.test" <<'END'
deploy c
call c length 99 => 108
call c local Europe/Berlin 1711846799 => "2024-03-31 01:59 CET"
call c local Europe/Berlin 1711846800 => "2024-03-31 03:00 CEST"
call c local Etc/GMT+8 0 => "1969-12-31 16:00 -08"
call c local Asia/Tokyo 0 => error ZoneInfoNotFoundError "write it as a string"
call c read 0 small.dat => 5
call c read 1 named.dat => 48894
call c read 2 small.dat => 3
call c read 0 large.dat => error FileNotFoundError "formats/large.dat. If a library has it, write"
call c help => error ModuleNotFoundError "pydoc.getdoc is missing"
END
expect 0 '' "$vtchain" contract test "$tmp/library"
expect 0 '' grep '^tzdata 2' "$tmp/library/build/tools"
rm -r "$tmp/library/formats"
expect 3 'install tzdata' env TZDIR="$tmp" "$sdk/build" "$tmp/library" "$tmp/out"
mkdir "$tmp/library/tables"
seq 700000 >"$tmp/library/tables/all.py"
expect 1 'tables/all.py:1: the source has' "$sdk/build" "$tmp/library" "$tmp/out"

# A long file is compiled in pieces, which keep its strings, flags and line numbers.
awk 'BEGIN {
    print "from __future__ import annotations\nTEXT = \"\"\""
    for (i = 0; i < 4; i++) printf "%8000s\n\ndef inside(\n", ""
    print "\"\"\""
    for (i = 0; i < 4; i++) printf "\ndef f() -> 1 // 0: pass # %8000s\n", ""
    print "raise ValueError(TEXT.count(\"inside\"))"
}' | refused 'contract.py:24: ValueError: 4'

# Another interpreter would give other results, so this setting is not ignored.
printf '[python]\ninterpreter = micropython\n' >>"$tmp/records/contract.ini"
expect 4 'contract.ini:5: Python contracts run on CPython' "$vtchain" contract build "$tmp/records"

# refused_class TEXT: standard input is the body of a contract, from line 3.
refused_class()
{
    {
        printf 'from vtchain import *\nclass A(Contract):\n'
        sed 's/^/    /'
    } | refused "$1"
}

refused_class 'contract.py:4: SyntaxError' <<'END'
def f(self) -> int:
    return 1 +* 2
END

refused_class 'contract.py:3: DeclarationError: the chain has no type float' <<'END'
def f(self, price: float) -> None: pass
END
refused_class 'contract.py:3: DeclarationError: n must be a plain name' <<'END'
def f(self, n) -> None: pass
END
refused_class 'contract.py:3: DeclarationError: f needs a result type' <<'END'
def f(self): pass
END
refused_class 'contract.py:3: DeclarationError: f cannot be async' <<'END'
async def f(self) -> None: pass
END
refused_class 'contract.py:3: DeclarationError: declare count as Cell' <<'END'
count: int
END
refused_class 'contract.py:3: RuntimeError: the chain can be used only' <<'END'
owner = chain.caller
END
refused "contract.py:2: ModuleNotFoundError: No module named 'numpy'. Add" <<'END'

import numpy
END
refused 'must define one subclass of vtchain.Contract' </dev/null

# tests/lint/python.sh checks the SDK itself.
need mypy python3
for folder in templates/counter templates/token tests/everything tests/book \
    tests/differential; do
    expect 0 '' env MYPYPATH="$sdk:$sdk/$folder" mypy --strict --cache-dir="$tmp/cache" \
        "$sdk/$folder/contract.py"
done
