#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# failover.sh - two nodes share one validator's key, and a leader loses its
# signer.
# shellcheck source=plugins/signer/remote/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/signer/remote/tests/lib.sh"

is_locked_out()
{
    status_is "$1" 'any(.problems[]; .message | test("another process votes"))'
}

make_twins()
{
    make_fast_chain pbft 1 2
    move_key 1
    wear 2 "$net/node1"
    cp -p "$net/node1/node.key" "$net/node2"
    sed -i '/^node[0-9] =/d; s/^name = .*/name = node1/' "$net"/node?/node.ini
}

echo "node2 is a twin of the only validator, and they cannot see each other"
make_twins
start_signer --lease 1h
start_node 1
ready 1
require pay_bob 1 1
start_node 2
ready 2
expect 0 on_node 2 tx send "$bob" 7 --key carol --wait received
eventually 60 is_locked_out 2

echo "a restart of the signer does not let the twin in"
kill -STOP "$(pid_of 1)"
kill_signer
eventually 60 status_is 2 'any(.problems[]; .message | test("another") | not)'
start_signer --lease 1h
eventually 60 is_locked_out 2
kill -CONT "$(pid_of 1)"
expect 0 pay_bob 1 1
expect 0 metric_is 2 signer_signatures_total 0

echo "it takes over, but cannot vote where node1 has voted"
stop_node TERM 1
eventually 60 metric_is 2 signer_refused_votes_total '[1-9][0-9]*'
expect 0 logged 2 'the guard refuses the vote'
kill_signer

echo "a node whose chain has halted leaves the key to its twin"
make_twins
start_signer --lease 2s
cp "$net/main.ini" "$net/unlimited.ini"
sed -i 's/main\.ini/unlimited.ini/' "$net/node2/node.ini"
set_option "$net/main.ini" chain disk_max 4KiB
start_node 1
ready 1
run on_node 1 tx send "$bob" 1 --key alice --wait received
eventually 60 chain_is 1 .halted
start_node 2
ready 2
expect 0 on_node 2 tx send "$bob" 7 --key carol --wait received
eventually 60 metric_is 2 signer_refused_votes_total '[1-9][0-9]*'
expect 0 chain_is 1 .halted
kill_signer

echo "a chain that begins anew is refused until the signer forgets it"
make_fast_chain raft 1
move_key 1
cp -pR "$net/node1" fresh
start_signer
start_all
ready 1
for _ in $(seq 10); do require pay_bob 1 1; done
chain_id=$(on_node 1 chain status main --json | jq -r .chain_id)
stop_node TERM 1
rm -rf "$net/node1"
mv fresh "$net/node1"
start_node 1
ready 1
# Each block is one refusal, until the chain passes the height that it had.
for count in 1 2 3; do
    run on_node 1 tx send "$bob" "$count" --key alice --wait received
    eventually 60 metric_is 1 signer_refused_votes_total "[$count-9]"
done
eventually 60 status_is 1 'any(.problems[]; .message | test("refusing.*signer forget"))'
stop_node TERM 1
kill_signer
expect 0 vtchain signer forget "$net/signer/v1.key" "$chain_id" \
    --state "$net/signer/state"
start_signer
start_node 1
ready 1
expect 0 pay_bob 1 1 carol
kill_signer

echo "a crashed node gets its key back when its lease ends; a command signs, too"
make_fast_chain pbft 1
move_key 1
cp -p "$XDG_DATA_HOME/vtchain/keys/alice.key" "$net/signer/valice.key"
start_signer --lease 2s
start_all
ready 1
expect 0 pay_bob 1 1
stop_node KILL 1
start_node 1
ready 1
require vtchain key link "$net/node1/alice.key" "$(uri_of valice)"
expect 0 pay_bob 1 1 "$net/node1/alice.key"
kill_signer

# take_turns ENGINE VALIDATORS: the payment enters at the node without signer.
take_turns()
{
    make_fast_chain "$1" "$2"
    all=$(seq "$2")
    for n in $all; do move_key "$n"; done
    start_signer
    start_all
    # shellcheck disable=SC2086
    ready $all
    for absent in 1 2 3; do
        kill_signer
        mv "$net/signer/v$absent.key" absent.key
        start_signer
        expect 0 pay_bob "$absent" 1
        eventually 60 chain_is "$absent" '.voting_paused // "" | test("signer")'
        mv absent.key "$net/signer/v$absent.key"
    done
    eventually 60 chain_is 1 '.voting_paused == null'
    kill_signer
}

echo "each validator in turn loses its signer, so the leader does too"
take_turns raft 3
take_turns pbft 4
finish
