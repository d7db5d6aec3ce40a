#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A node without the optional modules follows a chain until it uses one of them.
# Functions that only `eventually` calls look unreachable:
# shellcheck disable=SC2317
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

minimal=$VT_TEST_BUILD_DIR/tests/modules/minimal_node
cause='it needs the module invoices, which this node was built without'
ini=$net/node2/node.ini
log=$net/node2/node.log

start_minimal()
{
    "$minimal" "$ini" >"$log" 2>&1 &
    eval "pid_2=$!"
}

make_chain raft 1 2
start_node 1
start_minimal
ready 1 2

echo "== it computes the same state, and refuses the module's transactions"
expect 0 pay_bob 2 5
expect 0 pay_bob 1 5
same_state main
expect 1 on_node 2 invoices create 1 BVC --reference first --key alice
has "$err" "$cause"
expect 0 is_ready 2

echo "== it stops at the first block that needs the module"
expect 0 on_node 1 invoices create 1 BVC --reference first --key alice
eventually 60 grep "cannot be executed: $cause" "$log"
expect 0 test "$(height_of 2 main)" -lt "$(height_of 1 main)"
stop_node TERM 2

echo "== a full build goes on from there, and its data folder is then refused"
for amount in 1 2 3 4 5 6; do
    expect 0 pay_bob 1 "$amount"
done
start_node 2
ready 2
same_state main
stop_node TERM 2
expect 4 timeout 60 "$minimal" "$ini"
has "$err" "the state cannot be loaded: $cause"

echo "== so is a snapshot"
rm -r "$net/node2/data"
set_option "$net/main.ini" chain snapshot_lag 2
start_minimal
eventually 60 grep "the state cannot be loaded: $cause" "$log"
stop_node TERM 2
start_node 2
ready 2
same_state main
finish
