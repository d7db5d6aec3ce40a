#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Four nodes of a build without optional modules pay. check-minimal runs this.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

make_net
set_option "$net/node1/node.ini" hosting capacity 1GiB
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
start_all
ready 1 2 3 4
has "$(cat "$net/node1/node.log")" "[hosting] capacity: ignored"

expect 0 on_node 1 tx send "$(vtchain key address bob)" 5 --key alice --json
final_everywhere "$(json .id)" main
same_state main

VTCHAIN_NODE=$(api_of 1)
call_rpc rpc.discover '{}'
same "$(json '[.result.methods[].name | select(test("^(notary.get|exchange|app)"))] | join(" ")')" \
    notary.get "the methods of modules"
call_rpc tx.fee '{"chain": "main", "kind": 54, "payload": ""}'
has "$out" "the module exchange"
finish
