#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# lost_data.sh - each way in which a Raft validator loses data is noticed,
# and none of them undoes a final payment.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

data=$net/node2/data
records=$net/node2/node.key.votes

# paused_because WORDS: node2 starts, is paused and not ready, and stops.
paused_because()
{
    start_node 2
    eventually 60 chain_is 2 ".caught_up and (.voting_paused | test(\"$1\"))"
    has "$(curl -s -w '%{http_code}' "http://$(api_of 2)/ready")" 503 resume-voting
    stop_node TERM 2
}

make_chain raft 3
start_all
ready 1 2 3
require pay_bob 1 1
eventually 60 bob_owns 3 1
stop_node TERM 3
stop_node TERM 2
cp -a "$net/node2" backup
start_node 2
require pay_bob 1 100
stop_all TERM

# Only node1 has the payment now, and node2 meets node3 first.
start_node 3
rm -r "$data"
cp -a "$net/node3/data" "$data"
paused_because "lacks its last votes"
paused_because "lacks its last votes" # a restart does not end the pause
rm -r "$data"
cp -a backup/. "$net/node2"
paused_because "copied or restored"
rm -r "$data" "$records"
paused_because "was empty"
start_node 2
eventually 60 chain_is 3 '.peers_up == 1 and (.quorum_reachable | not)'
expect 5 pay_bob 3 10 carol 3s
start_node 1
ready 1 2 3
for n in 1 2 3; do
    eventually 60 bob_owns "$n" 111
done

echo "== the restored validator votes again"
stop_node TERM 1
expect 0 pay_bob 2 1

echo "== the operator vouches for a moved folder while a validator is away"
stop_node TERM 2
mv "$net/node2" moved
cp -a moved "$net/node2"
start_node 2
eventually 60 chain_is 2 '.voting_paused != null'
expect 0 on_node 2 chain resume-voting main --json
same "$(json .resumed)" true "resumed"
expect 0 pay_bob 2 1
expect 0 on_node 2 chain resume-voting main
has "$out" "was not paused"

echo "== a network that is reset as a whole starts again only when told to"
stop_all TERM
rm -r "$net"/node*/data
start_all
for n in 1 2 3; do
    eventually 60 chain_is "$n" '.peers_up == 2 and (.voting_paused | test("has lost final block"))'
done
expect 1 on_node 1 chain resume-voting main
has "$err" --discard-record
for n in 1 2 3; do
    expect 0 on_node "$n" chain resume-voting main --discard-record
done
ready 1 2 3
expect 0 pay_bob 1 5
expect 0 bob_owns 1 5
expect 0 logged 1 'rolled back to block'

echo "== nor does it go back to older copies of its folders"
stop_all TERM
for n in 1 2 3; do cp -a "$net/node$n/data" "older$n"; done
start_all
ready 1 2 3
require pay_bob 1 1
for n in 1 2 3; do eventually 60 bob_owns "$n" 6; done
stop_all TERM
for n in 1 2 3; do
    rm -r "$net/node$n/data"
    mv "older$n" "$net/node$n/data"
done
start_all
for n in 1 2 3; do
    eventually 60 chain_is "$n" '.voting_paused | test("has lost final block")'
done

echo "== an emptied validator also waits for what a data node's archive holds"
make_chain raft 1 2
set_option "$net/node2/node.ini" node roles data
set_option "$net/node2/node.ini" archive folder "$work/archive"
set_option "$net/node2/node.ini" archive interval 500ms
set_option "$net/node1/node.ini" subchains accept auto
start_node 1
ready 1 # A new network does not wait for it.
require pay_bob 1 7
start_node 2
eventually 60 vtchain archive verify archive
stop_all TERM
rm -r "$net/node1/data"
mv "$data" kept
start_node 1
eventually 60 chain_is 1 '.voting_paused | test("has lost final block")'
expect 1 on_node 1 tx send "$alice" 1 --key carol --timeout 4s
has "$err" "not caught up"
start_node 2
eventually 60 chain_is 2 '.voting_paused | test("empty folder or prefix on this node")'
eventually 60 logged 2 'validators wait for block'
stop_node TERM 2
rm -r "$data"
mv kept "$data"
start_node 2
ready 1
eventually 60 bob_owns 1 7

echo "== a subchain waits, too"
printf '%s\n' '[chain]' 'name = gold' 'parent = main' 'consensus = raft' \
    "genesis_time = $(($(date +%s) - 60))000" '[governors]' "alice = $alice" \
    '[economy]' 'token = GLD' 'token_supply = 1000' \
    '[genesis]' "$alice = 1000 GLD" >gold.ini
require on_node 1 chain create gold --genesis gold.ini --key alice \
    --validators "node1 = $(public_key_of 1)"
eventually 60 on_node 1 chain status gold
require on_node 1 tx send "$bob" 1 GLD --chain gold --key alice --timeout 60s
stop_node TERM 1
require rm -r "$net/node1/data/subchains/gold"
start_node 1
eventually 60 logged 1 'gold: .*has lost final block'
expect 0 on_node 1 status --json
has "$(json .reason)" "chain gold" "has lost final block"
require on_node 1 chain resume-voting gold --discard-record
expect 0 logged 1 'gold: the chain is rolled back'

echo "== nor does it crash a node that joins it again with its vote record"
require on_node 1 tx send "$bob" 1 GLD --chain gold --key alice --timeout 60s
stop_node TERM 1
rm -r "$net/node1/data/subchains"
start_node 1
eventually 60 on_node 1 chain status gold

echo "== one record holds back the validators that have none, even after its node stops"
make_chain raft 3
start_all
ready 1 2 3
require pay_bob 1 1
stop_all TERM
rm -r "$net"/node*/data "$net"/node[23]/node.key.votes
start_node 1
start_node 2
eventually 60 chain_is 2 '.voting_paused | test("final; see the status of node1")'
stop_node KILL 1
start_node 3
eventually 60 chain_is 2 '.caught_up and (.voting_paused | test("start and ask node1"))'
expect 5 pay_bob 3 1 alice 4s
finish
