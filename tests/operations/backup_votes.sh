#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2317
#
# backup_votes.sh - a validator that has voted since its backup is restored
# with nothing but its key, and does not sign those rounds again.
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

is_paused()
{
    on_node "${2:-1}" chain status main --json | jq -r 'select(.caught_up).voting_paused' |
        grep -q "$1"
}

for engine in pbft universal; do
    echo "== $engine"
    make_chain "$engine" 4
    set_option "$net/main.ini" chain switch_freeze 16
    start_all
    ready 1 2 3 4
    require pay_bob 1 1
    rm -rf backups
    require on_node 1 backup create backups

    # Its last votes find no quorum, so only node2 has seen them.
    require pay_bob 1 2
    eventually 60 bob_owns 2 3
    stop_node TERM 3
    stop_node TERM 4
    cp "$net"/node1/node.key.votes/main-* record
    require on_node 1 tx send "$bob" 4 --key alice --wait received
    eventually 60 sh -c "! cmp -s record $net/node1/node.key.votes/main-*"
    stop_node KILL 1
    rm -r "$data" "$net/node1/node.key.votes"

    require vtchain backup restore backups "$ini"
    start_node 1
    eventually 60 is_paused "restored from a backup"
    stop_node KILL 1
    start_node 1
    eventually 60 is_paused "restored from a backup"
    require on_node 1 tx send "$bob" 8 --key carol --wait received
    start_node 3
    start_node 4
    expect 0 chain_is 2 '.awaits_epoch == null'
    if [ "$engine" = universal ]; then
        expect 0 pay_bob 2 1 carol
        expect 0 is_paused "until the next epoch"
        expect 0 chain_is 1 .awaits_epoch
        require on_node 2 chain switch main --to pbft --at +40 --key alice
    fi
    eventually 60 sh -c "vtchain tx send $bob 1 --key carol --node $(api_of 2) &&
        grep -q 'votes, because the others have finalised' $net/node1/node.log"

    # Now the chain needs its vote.
    stop_node TERM 4
    expect 0 pay_bob 1 1 carol
    for n in 1 2 3; do
        same "$(on_node "$n" chain status main --json | jq .evidence_count)" 0 \
            "evidence on node$n"
    done
done

echo "== a record that agrees with the backup does not vouch for it"
stop_all TERM
require vtchain backup create backups --config "$ini"
require vtchain backup restore backups "$ini" --replace
# Node2 is merely emptied. It resumes when all validators agree, and node1 must
# not do the same.
rm -r "$net/node2/data"
: >"$net/node1/node.log"
: >"$net/node2/node.log"
for n in 1 3 4; do
    start_node "$n"
done
eventually 60 is_paused "until the others finalise a block"
start_node 2
eventually 60 logged 2 'votes, because it has the final blocks of all'
sleep 1
expect 1 logged 1 'votes, because it has the final blocks of all'

echo "== a block that one restored validator knows of holds back all of them"
eventually 60 sh -c "vtchain tx send $bob 1 --key carol --node $(api_of 2) &&
    grep -q 'votes, because the others have finalised' $net/node1/node.log"
require on_node 1 backup create early
require pay_bob 1 1 carol
require pay_bob 1 2 carol
stop_all TERM
rm -r "$net"/node[1-4]/data "$net"/node[2-4]/node.key.votes
require vtchain backup restore early "$ini" --json
awaited=$(json '.chains[0].awaited.last_height')
for n in 2 3 4; do
    require vtchain backup restore early "$net/node$n/node.ini"
done
start_all
eventually 60 is_paused "block $awaited, which a peer knows" 2
sleep 4 # longer than they would wait otherwise
for n in 2 3 4; do
    eventually 60 is_paused "block $awaited, which a peer knows" "$n"
done

echo "== and it stops if they make that block anew"
for n in 2 3 4; do
    require on_node "$n" chain resume-voting main
done
require pay_bob 2 3 carol
eventually 60 has_problem 1 fork

echo "== under proof of work, a node with peers is restored, and gets the missing blocks from them"
make_chain pow 1 2
printf '%s\n' '[consensus.pow]' 'interval = 50ms' 'first = 16' 'limit = 16' 'depth = 2' \
    >>"$net/main.ini"
start_all
ready 1 2
require pay_bob 1 1
require on_node 2 backup create mined
require pay_many 1 1
eventually 60 bob_owns 2 2
stop_node TERM 2
require vtchain backup create mined --config "$net/node2/node.ini"
flip_text mined/00000002.vtb 'row 1'
rm -r "$net/node2/data"
expect 0 vtchain backup restore mined "$net/node2/node.ini" --number 1 --json
same "$(json '.chains[0].awaited.known_from')" "backup 2" "the witness"
start_node 2
eventually 60 bob_owns 2 2
finish
