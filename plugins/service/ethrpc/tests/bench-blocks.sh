#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench-blocks.sh [PATTERN]: the CPU time of one durable node for full blocks of
# the worst opcodes and precompiles, beside that for ERC-20 transfers.
# shellcheck source=plugins/service/ethrpc/tests/tools_lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/ethrpc/tests/tools_lib.sh"

nodes=1
port=$(reserve_ports)
ln -s "$VT_TEST_SRC_DIR"/plugins/engine/evm/tests/*.mjs .
require "$vtchain" dev --evm --no-web --nodes 1 --port "$port" --keep net --for 1s
# A few contracts then suffice to miss the cache in every call.
set_option net/chains/main.ini engine.evm cache_size 1MiB
"$vtchain" dev --evm --no-web --port "$port" --keep net --json >dev.json &
eventually 120 grep -q accounts dev.json || finish
checks=$((checks + 1))
NODE_PATH=$VT_TEST_BUILD_DIR/servers/ethereum/node_modules node bench-blocks.js \
    "$(jq -r .evm.rpc dev.json)" "$(jq '.nodes[0].pid' dev.json)" "$@" ||
    fail "the benchmark has failed or missed its target"
finish
