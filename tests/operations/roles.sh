#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# roles.sh [PLUGIN...] - every node role follows a chain of every consensus
# plugin while validators stall and payments are pending.
#
# node1 is a validator that is removed, which changes the others' indexes.
# node2 and node3 stay validators, node4 is an observer, node5 joins late, and
# node6 is a light client.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# Short slots and timeouts, so that a stall of a second outlasts them.
# Miners get only idle time, so the difficulty must fall quickly on a busy machine.
options_of()
{
    case $1 in
    dpos) echo slot=50ms run=1 timeout=300ms retransmit=100ms ;;
    pbft) echo window=8 view_timeout=500ms ;;
    pos) echo slot=100ms pointer_timeout=300ms retransmit=100ms ;;
    pow) echo interval=50ms halflife=2s first=100000 limit=1000 depth=12 ;;
    raft) echo window=8 election_timeout=300ms ping=30ms ;;
    universal) echo timeout=300ms retransmit=100ms lane_wait=200ms ;;
    esac
}

start_light_client()
{
    nodes=6
    mkdir "$net/node6"
    eval "api_6=127.0.0.1:$((first_port + 56))"
    "$vtchain" light --connect "$(api_of 1),$(api_of 4)" --listen "$(api_of 6)" \
        --genesis "$net/main.ini" --data "$net/node6/data" \
        >"$net/node6/node.log" 2>&1 &
    eval "pid_6=$!"
}

# all_see_payments NODE...
all_see_payments()
{
    for node; do
        eventually 120 bob_owns "$node" "$paid" || finish
    done
}

# stall VALIDATOR NODE NODE: each node accepts a payment meanwhile.
stall()
{
    kill -STOP "$(pid_of "$1")"
    require on_node "$2" tx send "$bob" 1 --key alice --wait received
    require on_node "$3" tx send "$bob" 1 --key carol --wait received
    paid=$((paid + 2))
    sleep 1
    kill -CONT "$(pid_of "$1")"
}

try_plugin()
{
    make_chain "$1" 3 5
    set_option "$net/main.ini" chain switch_freeze 32
    for option in $(options_of "$1"); do
        set_option "$net/main.ini" "consensus.$1" "${option%=*}" "${option#*=}"
    done
    for node in 1 2 3 4 5; do
        set_option "$net/node$node/node.ini" plugins validate on
        [ "$node" = 5 ] || start_node "$node"
    done
    ready 1 2 3 4
    start_light_client
    require pay_bob 4 1
    paid=1
    all_see_payments 1 2 3 4 6
    stall 1 2 4
    all_see_payments 1 2 3 4

    require on_node 2 chain remove-validator main node1 --key alice --at +72 \
        --timeout 60s
    start_node 5
    for node in 1 2 3 4 5; do
        eventually 180 chain_is "$node" '.epoch == 1' || finish
    done
    stall 2 1 5
    all_see_payments 1 2 3 4 5

    # The removed validator restarts with the votes of its last epoch on disk.
    stop_node KILL 1
    start_node 1
    ready 1
    stall 3 1 4
    all_see_payments 1 2 3 4 5 6
    no_breach
    for node in 6 5 4 3 2 1; do
        stop_node TERM "$node"
        same "$node_code" 0 "exit code of node$node with $1"
    done
}

[ $# -gt 0 ] || set -- dpos pbft pos pow raft universal
for plugin; do
    echo "roles with $plugin"
    try_plugin "$plugin"
done
finish
