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
expect 3 'needs Node.js 26' env PATH="$tmp/bin" "$sdk/build" "$tmp/a b" "$tmp/out"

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
refused 'contract.ts:2: f cannot be a generator' <<'END'
export default class A {
  async * f() {}
}
END
refused 'contract.ts:2: nothing is undefined here' <<'END'
export default class A {
  f(a: string | null) {}
}
END

refused 'contract.ts:4: TypeError: open is not a plain value' <<'END'
import { cell } from 'vtchain';
export default class A {
  open = cell<boolean>();
  f(): boolean { return !this.open; }
}
END

# The compiler itself would list "b" first.
project unions <<'END'
import { first } from '@lib/first';
type Letter = 'c' | 'a' | 'b';
export default class A {
  async f(letter?: Letter): Promise<Letter> { return letter ?? first(0); }
}
END
mkdir "$tmp/unions/lib"
echo "export const first = (untyped): 'b' => 'b';" >"$tmp/unions/lib/first.ts"
echo '{"compilerOptions": {"strict": false, "baseUrl": ".", "paths": {"@lib/*": ["lib/*"]}}}' \
    >"$tmp/unions/tsconfig.json"
expect 0 '' "$sdk/build" "$tmp/unions" "$tmp/out"
expect 0 '' grep -F '"types":{"Letter":["c","a","b"]}' "$tmp/out/code"
expect 0 '' grep -F '"f":"(letter: Letter?) -> Letter"' "$tmp/out/code"
expect 0 'typescript ' cat "$tmp/out/tools"

# No other compiler stands in for the project's own.
echo '{"devDependencies": {"typescript": "7"}}' >"$tmp/unions/package.json"
expect 3 'Run: npm install' "$sdk/build" "$tmp/unions" "$tmp/out"
mkdir -p "$tmp/unions/node_modules/typescript"
echo '{"version": "7.0.2"}' >"$tmp/unions/node_modules/typescript/package.json"
: >"$tmp/unions/node_modules/typescript/index.js"
expect 3 'TypeScript 7.0.2 in' "$sdk/build" "$tmp/unions" "$tmp/out"

project deletes <<'END'
export default class A {
  /** @internal */
  migrateRowsV2(id: number, old: string): string | null { return id > 0 ? old : null; }
}
END
expect 0 '' "$sdk/build" "$tmp/deletes" "$tmp/out"
expect 0 '' grep -F 'old: string) -> string?"' "$tmp/out/code"
