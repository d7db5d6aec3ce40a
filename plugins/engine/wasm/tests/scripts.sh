#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the project's own .wast files and the differential tests against V8.
# WASM_FIRST_SEED and WASM_SEEDS choose other modules, or more of them.
# A small WASM_UNIT_SIZE splits them, and leaves functions to the interpreter.
set -eu
for tool in node wat2wasm "${WASM_CC:-cc}"; do
    if ! command -v "$tool" >/dev/null; then
        echo "no $tool (Node.js 26, and the Debian packages wabt and gcc): skipped"
        exit 77
    fi
done
here=$(cd "$(dirname "$0")" && pwd)
runner=${VT_TEST_BUILD_DIR:-$PWD/build}/plugins/engine/wasm/tests/run_script
first=${WASM_FIRST_SEED:-1}
seeds=${WASM_SEEDS:-100}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

node "$here/wast.mjs" . "$here"/*.wast
# Compiling is slow, so only a few of the modules run in both modes.
node "$here/differential.mjs" run "$first" $((seeds / 50 + 1)) >both.script
"$runner" cache ./*.script

node "$here/differential.mjs" run "$first" "$seeds" >interpreted
node "$here/differential.mjs" validate "$first" $((seeds * 2)) >validated
"$runner" - interpreted validated
