#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Tests the decoder's properties, and compares Osaka with anvil. EVM_FIRST_SEED
# and EVM_SEEDS choose other programs, or more of them.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
runner=$VT_TEST_BUILD_DIR/plugins/engine/evm/tests/runner
PATH=$VT_TEST_BUILD_DIR/servers/ethereum/bin:$PATH
for tool in node anvil; do
    if ! command -v "$tool" >/dev/null; then
        echo "$tool is not installed: skipped"
        exit 77
    fi
done
node "$here/decoder.mjs" "$runner"
exec node "$here/differential.mjs" "$runner" "${EVM_FIRST_SEED:-1}" "${EVM_SEEDS:-25}"
