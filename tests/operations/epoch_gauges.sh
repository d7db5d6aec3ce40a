#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# epoch_gauges.sh - the gauges of a consensus plugin begin anew with each epoch.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

has_one_leader()
{
    [ "$(for n in 1 2 3; do metrics "$n"; done |
        grep -c '^vtchain_raft_leading{.*} 1')" = 1 ]
}

make_chain raft 3
start_all
eventually 60 pay_bob 1 1
# All three must report that they are ready, within the empty blocks up to the count.
for n in 2 3; do
    eventually 60 bob_owns "$n" 1
done
for epoch in 1 2 3 4; do
    require on_node 1 chain switch main --to raft --at +500 --key alice
    for n in 1 2 3; do
        eventually 60 chain_is "$n" ".epoch == $epoch"
    done
    require pay_bob 1 1
    eventually 30 has_one_leader
done
finish
