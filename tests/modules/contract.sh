#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A contract trades on a validator without the exchange. Only that chain stops.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

log=$net/node1/node.log
cause='it needs the module exchange'

start_contract_net dynamic
stop_node TERM 1
"$VT_TEST_BUILD_DIR/tests/modules/minimal_node" "$net/node1/node.ini" >"$log" 2>&1 &
eval "pid_1=$!"
ready 1
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"

expect 0 vtchain contract new shop
cp "$VT_TEST_SRC_DIR/core/modules/exchange/tests/shop.js" shop/contract.js
ledger=$(grep -o 'vt1qqq[a-z0-9]*' "$VT_TEST_SRC_DIR/docs/exchange.md")
expect 0 vtchain contract deploy shop "$ledger" --chain trade --key alice --json
shop=$(json .contract)

echo "== the simulation before a call names the module, and stops nothing"
refused 1 "$cause" vtchain contract call "$shop" withdraw --chain trade --key alice
expect 0 is_ready 1

echo "== a call that is not simulated stops the chain"
run vtchain contract call "$shop" withdraw --gas 50000000 --chain trade --key alice \
    --wait received
expect 0 until_true 60 grep "cannot be built: $cause" "$log"
expect 0 vtchain tx send "$(vtchain key address bob)" 1 --chain main --key alice
finish
