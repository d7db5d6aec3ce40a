#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do the templates and a contract that uses the whole SDK pass their scenarios?
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

# A contract's exceptions are never serialised.
run_javac -Xlint:-serial -cp "$classes/sdk" -d "$work/lint" "$sdk"/templates/*/src/main/java/*.java

scenario "$sdk/templates/counter" "$sdk/../scenarios/counter.test"
scenario "$sdk/tests/everything" "$sdk/tests/everything/everything.test"
# One contract is optimised, as users build it. Then clang would run a wasm-opt.
mkdir "$work/bin"
printf '#!/bin/sh\nexit 1\n' >"$work/bin/wasm-opt"
chmod +x "$work/bin/wasm-opt"
PATH=$work/bin:$PATH
unset VTCHAIN_JAVA_OPTIMIZE
scenario "$sdk/templates/token" "$sdk/../scenarios/token.test"
