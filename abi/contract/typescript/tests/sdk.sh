#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
language=typescript
main=contract.ts
# shellcheck source=../../javascript/tests/lib.sh
. "$(dirname "$0")/../../javascript/tests/lib.sh"

need node esbuild tsc
check_saved_forms
check_everything

only_tools sh
expect 3 'apt install nodejs' env PATH="$tmp/bin" "$sdk/build" "$tmp/a b" "$tmp/out"

refused "contract.ts:3: Type 'number' is not assignable to type 'Amount'" <<'END'
import type { Amount } from 'vtchain';
export default class A {
  f(): Amount { return 1; }
}
END
refused 'contract.ts:3: the chain has no type for Map<string, number>' <<'END'
interface B {
  first: string;
  second: Map<string, number>;
}
export default class A { f(b: B) {} }
END
refused 'contract.ts:2: f cannot be async' <<'END'
export default class A {
  async f() {}
}
END
refused 'contract.ts:2: nothing is undefined here' <<'END'
export default class A {
  f(a: string | null) {}
}
END

# The compiler itself would list "b" first.
project unions <<'END'
const first: 'b' = 'b';
type Letter = 'c' | 'a' | 'b';
export default class A {
  f(letter?: Letter): Letter { return letter ?? first; }
}
END
expect 0 '' "$sdk/build" "$tmp/unions" "$tmp/out"
expect 0 '' grep -F '"types":{"Letter":["c","a","b"]}' "$tmp/out/code"
