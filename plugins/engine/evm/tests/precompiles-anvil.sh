#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Compares the precompiles' results and prices with anvil's.
set -eu
PATH=$VT_TEST_BUILD_DIR/servers/ethereum/bin:$PATH
for tool in anvil python3; do
    command -v "$tool" >/dev/null || {
        echo "$tool is not installed: skipped"
        exit 77
    }
done
exec python3 -B "$VT_TEST_SRC_DIR/plugins/engine/evm/tests/precompile_checks.py" anvil anvil
