#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench-transfers.sh [COUNT]: the CPU time of one durable node for each ERC-20
# transfer, beside anvil's for the same transactions.
# shellcheck source=plugins/service/ethrpc/tests/tools_lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/ethrpc/tests/tools_lib.sh"

needs anvil
nodes=1
port=$(reserve_ports)
"$vtchain" dev --evm --no-web --nodes 1 --port "$port" --keep net --json >dev.json &
eventually 120 grep -q accounts dev.json || finish
set -- "${1:-10000}" --silent --chain-id "$(jq .evm.chain_id dev.json)"
count=$1
shift
# By default anvil mines each transaction at once. The first one has the node's
# block interval, which takes less time.
anvil "$@" --port $((port + 20)) --block-time 0.25 &
interval=$!
anvil "$@" --port $((port + 21)) &
instant=$!
checks=$((checks + 1))
NODE_PATH=$VT_TEST_BUILD_DIR/servers/ethereum/node_modules node bench-transfers.js "$count" \
    vtchain "$(jq -r .evm.rpc dev.json)" "$(jq '.nodes[0].pid' dev.json)" \
    'anvil, a block every 250 ms' "http://127.0.0.1:$((port + 20))" $interval \
    'anvil, its default' "http://127.0.0.1:$((port + 21))" $instant ||
    fail "the benchmark has failed or missed its target"
finish
