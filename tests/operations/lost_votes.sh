#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# lost_votes.sh - a validator that is restored while the chain needs its vote
# waits for the others, signs nothing twice, and the chain goes on.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

for engine in universal pbft dpos pos; do
    echo "== $engine"
    make_chain "$engine" 3
    start_all
    ready 1 2 3
    require pay_bob 1 1
    eventually 60 bob_owns 3 1
    stop_node TERM 3
    stop_node TERM 1
    cp -a "$net/node1/data" "$net/backup"

    # An ordinary restart is no loss. The votes that follow find no quorum.
    start_node 1
    eventually 60 chain_is 1 '.caught_up and .voting_paused == null'
    cp "$net"/node1/node.key.votes/main-* record
    require on_node 1 tx send "$bob" 2 --key alice --wait received
    eventually 60 sh -c "! cmp -s record $net/node1/node.key.votes/main-*"
    stop_node KILL 1
    rm -r "$net/node1/data"
    mv "$net/backup" "$net/node1/data"

    start_node 1
    eventually 60 chain_is 1 '.voting_paused | test("lacks its last votes")'
    require on_node 1 tx send "$bob" 4 --key carol --wait received
    start_node 3
    eventually 60 logged 1 'votes, because it has the final blocks of all'
    expect 0 pay_bob 1 8 carol
    for n in 1 2 3; do
        expect 0 chain_is "$n" '.evidence_count == 0'
    done
done

echo "== the record moves out of the data folder, and then outlasts it"
make_chain pbft 1
# A file in the place of a folder cannot be written to, even by root.
rm -rf "$net/node1/node.key.votes"
touch "$net/node1/node.key.votes" "$net/node1/data.votes"
start_node 1
ready 1
require pay_bob 1 1
stop_node TERM 1
expect 0 test -s "$net"/node1/data/.votes/main-*
rm "$net/node1/data.votes"
start_node 1
ready 1
stop_node TERM 1
expect 1 logged 1 'was copied or restored'
same "$(ls "$net/node1/data/.votes")" "" "the records in the data folder"
rm -r "$net/node1/data"
expect 1 vtchain node "$net/node1/node.ini" --check
has "$out$err" 'had finalised block'
start_node 1
eventually 60 chain_is 1 '.voting_paused | test("has lost final block")'
finish
