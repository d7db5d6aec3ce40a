#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
language=javascript
main=contract.js
# shellcheck source=../../javascript/tests/lib.sh
. "$(dirname "$0")/../../javascript/tests/lib.sh"

check_saved_forms
check_plain_build
check_everything
check_sm3 <<'END'
import { chain } from 'vtchain';
export default class A {
  static methods = { hash: 'view (text: string) -> bytes' };
  hash(text) { return chain.sm3(text); }
}
END

refused 'contract.js:3: SyntaxError' <<'END'
export default class A {
  f() {
    return 1 +* 2;
  }
}
END
refused "contract.js:2: TypeError: unknown type 'money'" <<'END'
import { cell } from 'vtchain';
export default class A { funds = cell('money'); }
END
refused "contract.js:2: TypeError: unknown type 'float'" <<'END'

export default class A { static types = { B: { c: 'float' } }; }
END
refused 'contract.js:2: TypeError: add f to "static methods"' <<'END'
export default class A {
  f() {}
}
END
refused 'contract.js:3: SyntaxError: the signature of f' <<'END'
export default class A {
  static methods = { f: 'veiw () -> int' };
  f() {}
}
END
refused 'contract.js:3: TypeError: f cannot be a generator' <<'END'
export default class A {
  static methods = { f: '()' };
  * f() {}
}
END
refused 'contract.js:2: Error: the chain can be used only inside a method' <<'END'
import { chain } from 'vtchain';
export default class A { owner = chain.caller; }
END
refused 'contract.js:2: TypeError: a cell, map, event or remote must be' <<'END'
import { cell } from 'vtchain';
export default class A { #count = cell('int'); }
END
refused 'export default class' <<'END'
class A {}
END

refused 'contract.js:1: NotSupported: there is no present time' <<'END'
const started = Date.now();
export default class A {}
END

refused 'contract.js:4: TypeError: Paid is not a plain value or a function. It is an event' <<'END'
import { event } from 'vtchain';
export default class A {
  static methods = { f: '()' };
  f() { this.Paid({}); }
  Paid = event({});
}
END

# The build refuses each marked line, and no other.
project misuse <<'END'
import { cell, map } from 'vtchain';
class Form { open = Boolean(1); check() { return this.open ? 1 : 0; } }
export default class A {
  static methods = { f: '(a: bool)' };
  open = cell('bool');
  rows = map('int', 'int');
  f(a) {
    if (!this.open) return; // wrong
    if (a && (this.open)) a = 1; // wrong
    a = [1].some(() => a === this.open); // wrong
    a = this.open ? 1 : 2; // wrong
    for (const key in this.rows) a = key; // wrong
    a = Object.keys(this.rows); // wrong
    a = this.open.name; // wrong
    a = this.open.get() ? this.rows : this.open;
    for (const row of this.rows) a = (a || this.rows).get(row[0]);
    if (Object.is(a, this.rows) || typeof this.open === 'object') new Form().check();
  }
}
END
for line in 8 9 10 11 12 13 14; do
    expect 4 "contract.js:$line: TypeError" "$vtchain" contract build "$tmp/misuse"
    sed -i "${line}s/.*//" "$tmp/misuse/contract.js"
done
printf '%s\n' 'deploy it' 'call it f true' >"$tmp/misuse/misuse.test"
expect 0 '' "$vtchain" contract test "$tmp/misuse"

project book "$sdk/tests/book"
project book2 "$sdk/tests/book2"
echo 'data_version = 2' >>"$tmp/book2/contract.ini"
cp "$sdks/scenarios/book.test" "$tmp/book"
printf '%s\n' 'test a forgotten return deletes nothing' 'call book add 1 forgotten 1 null' \
    'upgrade book --from ../book2 => error TypeError "returned nothing"' >>"$tmp/book/book.test"
expect 0 '' "$vtchain" contract test "$tmp/book"

# marked_project NAME: its scenario expects each failure at the line that a comment marks.
marked_project()
{
    project "$1" "$sdk/tests/$1"
    grep -no 'fails: [a-z]*' "$tmp/$1/contract.js" |
        sed 's/\(.*\):fails: \(.*\)/s,@\2@,contract.js:\1,/' >"$tmp/places.sed"
    sed -f "$tmp/places.sed" "$sdk/tests/$1/$1.test" >"$tmp/$1/$1.test"
}

marked_project aliases
expect 0 '' "$vtchain" contract test "$tmp/aliases"

marked_project effects
expect 0 '' "$vtchain" contract test "$tmp/effects"

marked_project rows
expect 0 '' "$vtchain" contract test "$tmp/rows"

# Without an alias, the build finds the used result by the name of the field.
project results <<'END'
import { cell } from 'vtchain';
export default class A {
  static methods = { f: '() -> bool[]' };
  one = cell('int32');
  all = cell('int32[]');
  f() {
    this.one.set(1);
    this.all.set([1]);
    return [this.one.delete(), this.one.delete(), this.all.delete(), this.all.delete()];
  }
}
END
printf '%s\n' 'deploy it' 'call it f => [true, false, true, false]' >"$tmp/results/results.test"
expect 0 '' "$vtchain" contract test "$tmp/results"

# SEEDS random programs give the same results on stored collections as in memory.
project differential "$sdk/tests/differential"
for seed in $(seq "${SEEDS:-16}"); do
    printf '%s\n' "test seed $seed" 'deploy it' "call it run $seed 0" "call it run $seed 1" "call it run $seed 2"
done >"$tmp/differential/seeds.test"
expect 0 '' "$vtchain" contract test "$tmp/differential"

need node esbuild
expect 0 '' node "$sdk/tests/compare.mjs" "$vtchain" "$sdk/tests/programs"
marked_project packages
mv "$tmp/packages/modules" "$tmp/packages/node_modules"
expect 0 'warning: the variable isChecked' "$vtchain" contract test "$tmp/packages"
grep -q 'warning: an object of this package' "$tmp/log" || fail "a discarded change gives no warning"
[ "$(grep -c ': warning' "$tmp/log")" = 2 ] || fail "there are other warnings"

project bundled <<'END'
import half from 'halves';
import {
  check,
} from './lib/rules.js';

export default class Bundled {
  static methods = { half: '(n: int32) -> int32' };

  half(n) {
    check(n);
    return half(n);
  }
}
END
mkdir -p "$tmp/bundled/lib" "$tmp/bundled/node_modules/halves"
printf '\357\273\277// é\r\n\r\nexport function check(n) {\r\n  if (n < 0) throw new RangeError();\r\n}\r\n' \
    >"$tmp/bundled/lib/rules.js"
echo 'module.exports = (n) => { if (n % 2) throw new Error("odd"); return n / 2; };' \
    >"$tmp/bundled/node_modules/halves/index.js"
echo '{"version": "1.2.3"}' >"$tmp/bundled/node_modules/halves/package.json"
cat >"$tmp/bundled/bundled.test" <<'END'
deploy it
call it half 8 => 4
call it half -2 => error RangeError lib/rules.js:4
call it half 7 => error Error contract.js:11
END
expect 0 '' "$vtchain" contract test "$tmp/bundled"
cp -R "$tmp/bundled" "$tmp/a b/copy"
expect 0 '' "$sdk/build" "$tmp/bundled" "$tmp/out"
expect 0 '' "$sdk/build" "$tmp/a b/copy" "$tmp/a b/copy/deep/out"
expect 0 '' cmp "$tmp/out/code" "$tmp/a b/copy/deep/out/code"
expect 0 'halves 1.2.3' cat "$tmp/out/tools"

only_tools sh
expect 3 'needs Node.js 26' env PATH="$tmp/bin" "$sdk/build" "$tmp/bundled" "$tmp/out"
only_tools node
expect 3 'apt install esbuild' env PATH="$tmp/bin" "$sdk/build" "$tmp/bundled" "$tmp/out"
refused 'contract.js:2: Could not resolve "node:fs"' <<'END'
export default class A {}
import 'node:fs';
END

need tsc
expect 0 '' tsc --project "$sdk/tests/tsconfig.json"
