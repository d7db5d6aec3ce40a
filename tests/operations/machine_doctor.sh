#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_doctor.sh - vtchain doctor names why a node or chain makes no
# progress.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

make_fast_chain pbft 2
ini=$net/node2/node.ini
start_node 1

echo "a node that is down"
expect 3 on_node 2 doctor
has "$err" "vtchain doctor NODE.ini"
expect 1 vtchain doctor "$ini" --json
same "$(json '[.error.findings[].cause] | join(" ")')" not_running findings
eventually 30 doctor_finds no_quorum --node "$(api_of 1)"
expect 1 on_node 1 doctor
has "$out" "no quorum" "peer node2 is not connected" "fix: "

echo "a node that could not start"
cp "$ini" good.ini
set_option "$ini" api listen "$(api_of 1)"
expect 0 doctor_finds cannot_listen "$ini"
set_option "$ini" node key ../node1/node.key
expect 0 doctor_finds cannot_start "$ini"
set_option "$ini" node workers "$(printf 'x\033[2J')"
expect 0 doctor_finds bad_config "$ini"
expect 1 vtchain doctor "$ini"
same "$(tr -cd '\033' <out.txt)" "" "escape characters"
cp good.ini "$ini"

echo "a healthy node"
start_node 2
ready 1 2
require pay_bob 2 1
expect 0 vtchain doctor "$ini" --json
same "$(json '[.findings[].cause] | join(" ")')" survives_no_failure "the findings with two validators"

echo "a transaction that waits for a missing nonce"
require submit 1 --nonce 7
expect 0 chain_is 1 '.mempool_count == 1 and .mempool_runnable == 0'
expect 0 on_node 1 doctor --watch 1s

echo "a validator that is connected, but does not vote"
kill -STOP "$pid_2"
require submit 1
eventually 30 doctor_finds stalled --node "$(api_of 1)" --watch 1s
finish
