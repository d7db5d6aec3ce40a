#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_parallel.sh - a real node runs contract calls in parallel, repeats those
# that conflict, and comes to the same roots when it replays its log in order.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"

if ! command -v wat2wasm >/dev/null || ! command -v python3 >/dev/null ||
    [ ! -f "$VT_TEST_PLUGIN_DIR/wasm.so" ]; then
    echo "needs python3, wat2wasm (Debian: wabt) and the plugin wasm"
    exit 77
fi
port=$(reserve_ports)

expect 0 env TMPDIR="$work" python3 -B "$VT_TEST_SRC_DIR/tests/bench/parallel.py" \
    --json --port "$port" --threads 2 --rounds 1 --calls 24 --keys 3 \
    --steps 50000 "$VT_TEST_BUILD_DIR/vtchain"
same "$(json '.two_cores.adopted > 0')" true "results are adopted: $out"
same "$(json '.two_cores.discarded > 0')" true "conflicts are found: $out"
same "$(json '.blocks_replayed > 3')" true "the log is replayed: $out"
finish
