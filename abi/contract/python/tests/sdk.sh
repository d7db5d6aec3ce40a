#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
language=python
main=contract.py
# shellcheck source=../../javascript/tests/lib.sh
. "$(dirname "$0")/../../javascript/tests/lib.sh"

[ -f "$VTCHAIN_RUNTIME_DIR/python/cpython.wasm" ] || [ -f "$sdk/cpython.wasm" ] || {
    echo "skipped: cpython.wasm is missing; run \`make runtimes\`"
    exit 77
}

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

project old <<'END'
from vtchain import Cell, Contract, Map; from records import Line
memo = {}
class A(Contract):
    def f(self) -> int:
        items = [1]
        self.items.set(items)
        items.clear()
        return memo.setdefault(1, 2)
    items: Cell[list[int]]
    line: Cell[Line]
    def g(self, line: Line) -> Line:
        line.count, line.limit = 3, None
        self.line.set(line)
        return self.line.get()
    lists: Map[int, list[int]]
    def h(self) -> int:
        self.lists.get(3, []).append(1)
        self.lists[1] = [1]
        pattern = self.lists[1]
        pattern.append(2)
        self.lists[2] = pattern
        line = Line(1, 1)
        line.note = 1
        self.line.set(line)
        return len((self.lists or None)[2])
END
cat >"$tmp/old/records.py" <<'END'
from dataclasses import dataclass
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
END
as_old old
call='call c g {"due": 1, "count": 1} => {"due": 2, "count": 3,'
printf '%s\n' 'deploy c' 'call c f => 2' 'call c h => 2' \
    "$call"' "total": 30, "limit": 100}' >"$tmp/old/old.test"
expect 0 'old.vtc runs on MicroPython' "$vtchain" contract build "$tmp/old"
expect 0 'contract.py:4: warning: memo was changed' "$vtchain" contract test "$tmp/old"
grep -q 'contract.py:6: warning: the value of items' "$tmp/log" || fail "no warning about items"
grep -q 'records.py:3: warning: .* total' "$tmp/log" || fail "no warning about total"
for warning in '17: warning: the value of lists.3' '19: warning: .* another key' \
    '24: warning: Line has no field note' "25: warning: a 'Map' is not"; do
    grep -q "contract.py:$warning" "$tmp/log" || fail "no contract.py:$warning"
done
! grep -q MicroPython "$tmp/log" || fail "the test warns about MicroPython"

{
    printf '%s\n' 'from vtchain import Cell, Contract, Map' 'class A(Contract):' \
        '    rows: Map[int, int]'
    for i in $(seq 113); do
        echo "    def f$i(self, key: int, amount: int) -> int:
        total = self.rows.get(key, 0) + amount
        if total > $i:
            raise ValueError('too much')
        self.rows[key] = total
        return total"
    done
} >"$tmp/source"
check_old_size --rules 2 <"$tmp/source"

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

# A chain at rule version 2 gets MicroPython, and so does the rest of this test.
expect 0 'can differ from CPython' env VTCHAIN_RULE_VERSION=2 \
    "$sdk/build" "$sdk/templates/counter" "$tmp/out"
expect 0 '' grep -q micropython "$tmp/out/tools"
settings='[python]
interpreter = micropython'

# The checks for lost changes must cost a call nothing if it has no records or lists.
project cheap "$sdk/templates/counter"
printf '%s\n' 'deploy c' 'call c add 5 => 5' 'call c add 2 => 7' >"$tmp/cheap/cheap.test"
"$vtchain" contract test "$tmp/cheap" --json >"$tmp/cheap.json" 2>"$tmp/log"
expect 0 '' grep -q micropython "$tmp/cheap/build/tools"
expect 0 '' jq -e '.tests[0].steps[2].gas_used | . > 0 and . <= 760000' "$tmp/cheap.json"

check_everything
expect 0 '' grep -q micropython "$tmp/everything/build/tools"
echo "$settings" >>"$tmp/old/contract.ini"
expect 0 'replaced the stored value of total' "$vtchain" contract test "$tmp/old"
project records "$tmp/old"
printf '%s\n' 'deploy c' "$call"' "total": 10}' >"$tmp/records/old.test"
expect 0 '' "$vtchain" contract test "$tmp/records"

refused_class 'contract.py:5: DeclarationError: _check is never awaited' <<'END'
async def _check(self): pass
def f(self) -> None:
    self._check()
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
refused_class 'contract.py:2: TypeError: write @view' <<'END'
hidden = internal
@hidden
def f(self) -> None: pass
END
refused "contract.py:2: ImportError: no module named 'numpy'" <<'END'

import numpy
END
refused 'must define one subclass of vtchain.Contract' </dev/null

# tests/lint/python.sh checks the SDK itself.
need mypy python3
for folder in templates/counter templates/token tests/everything tests/book; do
    expect 0 '' env MYPYPATH="$sdk:$sdk/$folder" mypy --strict --cache-dir="$tmp/cache" \
        "$sdk/$folder/contract.py"
done
expect 0 '' python3 -B "$sdk/tests/read_source.py"
