#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# simulate.sh - contracts are uploaded, deployed, called, woken by timers,
# upgraded and retired under faults, on every consensus plugin.
# SEEDS=N runs more.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"

here=core/modules/contracts/tests
if ! command -v wat2wasm >/dev/null || [ ! -f "$VT_TEST_PLUGIN_DIR/wasm.so" ]; then
    echo "needs wat2wasm (Debian: wabt) and the plugin wasm"
    exit 77
fi
expect 0 wat2wasm "$VT_TEST_SRC_DIR/$here/journal.wat" -o journal.wasm
for engine in dpos pbft pos pow raft universal; do
    expect 0 "$VT_TEST_BUILD_DIR/$here/simulate" journal.wasm "$engine" \
        "$(quick "$engine")" "${SEEDS:-4}"
done
finish
