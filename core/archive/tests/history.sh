#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# history.sh - logs and archives get the blocks that they lack from each other,
# and a gap that nobody can fill is a problem until somebody can.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

# archive_in N FOLDER
archive_in()
{
    set_option "$net/node$1/node.ini" archive folder "$2"
    set_option "$net/node$1/node.ini" archive segment_size 16KiB
    set_option "$net/node$1/node.ini" archive interval 1s
    set_option "$net/node$1/node.ini" archive snapshot_after 32KiB
}

# chain_option N KEY VALUE
chain_option()
{
    set_option "$net/main$1.ini" chain "$2" "$3"
}

restart()
{
    stop_node "$1" "$2"
    start_node "$2"
}

# announces N FILTER: about the first height of that node's archive.
announces()
{
    chain_is 1 "any(.retention.archives[]; .name == \"node$1\" and
        (.first_height | $2))"
}

# lacks N PURPOSE: its problem names the heights.
lacks()
{
    on_node "$1" status | grep -E "the $2 needs blocks 1 to [0-9]+, but neither"
}

# posting N HEIGHT: prints the first posting from that block on.
posting()
{
    curl -sN -m 120 --noproxy '*' \
        "http://$(api_of "$1")/events?chain=main&types=posting&from=$2" |
        grep -m 1 '^data:.*"amount"'
}

# has_payment N: its own log gives the original answer.
has_payment()
{
    eventually 120 chain_is "$1" ".first_height == 0 and .backfill == [] and
        (.retention.complete_from // 0) == 0 and .executed_height > $height + 30"
    expect 0 on_node "$1" tx show "$id" --json
    # Blocks that are fetched afterwards come without their journal.
    set -- "$1" 'del(.outcome.payments, .outcome.payments_unknown)'
    same "$(echo "$out" | jq "$2")" "$(jq "$2" tx.json)" "the payment at node$1"
}

make_chain pbft 1 3
set_option "$net/main.ini" consensus.pbft heartbeat 25ms
sed -i '/^node3 = /d' "$net/node2/node.ini"
sed -i '/^node2 = /d' "$net/node3/node.ini"
for number in 1 2 3; do
    cp "$net/main.ini" "$net/main$number.ini"
    set_option "$net/node$number/node.ini" chains main "../main$number.ini"
done
# This archive gets a history that is then undone.
archive_in 1 "$work/undone"
chain_option 1 retain '1000 blocks'
start_node 1
eventually 60 chain_is 1 '.retention.archives[0].last_height > 1'
stop_node TERM 1
rm -r "$net/node1/data" "$net/node1/node.key.votes"

chain_option 1 retain '10 blocks'
archive_in 1 "$work/first"
start_node 1
ready 1
require on_node 1 backup create backups
require on_node 1 tx send "$bob" 5 --key alice --json
id=$(json .id) height=$(json .height)
eventually 60 has_reached 1 main $((height + 2))
require on_node 1 tx show "$id" --json
cp out.txt tx.json
require posting 1 "$height"
cp out.txt first.txt
eventually 120 chain_is 1 ".first_height > $height + 100" || finish
require on_node 1 tx send "$carol" 7 --key alice --json
later=$(json .height)
require posting 1 "$later"
cp out.txt later.txt

echo "== without a source, the log and the archive say what they lack"
archive_in 1 ''
restart TERM 1
archive_in 2 "$work/second"
start_node 2
eventually 120 chain_is 2 '[.backfill[] | select(.state == "missing" and
    .first_height == 1) | .purpose] == ["retention", "archive"]'
eventually 60 has_problem 2 history_gap
eventually 60 lacks 2 retention
expect 0 doctor_finds history_gap --node "$(api_of 2)"
expect 0 on_node 2 chain status main
has "$out" 'are needed (retention): missing'
eventually 60 announces 2 '. > 100'

echo "== both go on after a kill, when the archive is back"
# Without the oldest segment, the filling stands half done when it is killed.
oldest=$(echo first/*/blocks/000000/000)
mv "$oldest" oldest
require on_node 2 chain status main --json
unfilled=$(json .first_height)
archive_in 1 "$work/first"
restart TERM 1
eventually 120 chain_is 2 ".first_height < $unfilled and
    any(.backfill[]; .purpose == \"retention\" and .state == \"missing\")"
stop_node TERM 1
restart KILL 2
eventually 60 chain_is 2 ".first_height > 1 and .first_height < $unfilled"
mv oldest "$oldest"
start_node 1
has_payment 2
eventually 120 announces 2 '. == 0'
eventually 60 has_no_problem 2
stop_node TERM 2
expect 0 vtchain db check "$net/node2/node.ini"
expect 0 vtchain archive verify "$net/node2/node.ini"

echo "== an archive serves a node that catches up"
start_node 3
has_payment 3
expect 1 logged 3 "with the others' state"

echo "== a new archive gets the whole past, though its node keeps none"
stop_node TERM 3
rm -r "$net/node3/data"
chain_option 3 snapshot_lag 8
chain_option 3 retain '10 blocks'
archive_in 3 "$work/third"
start_node 3
eventually 120 announces 3 '. == 0'
expect 0 logged 3 "with the others' state"
expect 0 on_node 3 account show "$bob" --height "$height" --json
same "$(json '.balances[0].amount')" 5 "the past balance"
same "$(posting 3 "$height")" "$(cat first.txt)" "a posting, replayed from genesis"
eventually 120 chain_is 3 ".first_height > $later"
stop_node TERM 3

echo "== a fork below the log is known after a restart without peers"
archive_in 3 "$work/undone"
start_node 3
eventually 60 has_problem 3 reader_fork
stop_node TERM 1
restart KILL 3
eventually 60 has_problem 3 reader_fork
expect 1 on_node 3 block show 1
stop_node TERM 3

echo "== an archive that has lost segments says so, and fetches them"
rm -f first/*/blocks/000000/00[01]
expect 1 vtchain archive verify first
has "$err" 'blocks/000000/000: the object is missing' 'blocks/000000/001'
start_node 1
eventually 60 announces 1 '. > 1'
eventually 60 lacks 1 archive
archive_in 3 ''
start_node 3
ready 3
same "$(posting 3 "$later")" "$(cat later.txt)" "one from a peer's snapshot"
stop_node TERM 3
start_node 2
eventually 120 announces 1 '. == 0'
expect 0 vtchain archive verify first
stop_node TERM 2

echo "== so it does with its newest segment, and with index objects"
stop_node TERM 1
newest=$(printf '%s\n' first/*/blocks/000000/[0-9][0-9][0-9] | tail -n 1)
rm "$newest" first/*/index/0/000000/001
start_node 2
start_node 1
eventually 120 test -e "$newest"
eventually 120 vtchain archive verify first
stop_node TERM 2

echo "== a gap's lost segments and damaged ones are fetched, too"
set -- second/*/gaps/*/blocks/000000/[0-9][0-9][0-9]
expect 0 test $# -ge 2
eval "rm \"\$1\" \"\${$#}\""
damaged=$(echo second/*/blocks/000000/000)
rm "$damaged"
echo damaged >"$damaged"
start_node 2
eventually 120 vtchain archive verify second
same "$(cat "$damaged".damaged-*)" damaged "the old bytes"
eventually 60 announces 2 '. == 0'
stop_node TERM 2

echo "== a longer retention is filled from the node's own archive"
chain_option 1 retain all
restart TERM 1
has_payment 1
eventually 60 has_no_problem 1

echo "== a backfill pauses below disk_max, and then splices no histories"
chain_option 3 retain all
chain_option 3 disk_max 16MiB
start_node 3
eventually 60 has_problem 3 history_gap
expect 0 chain_is 3 '.backfill[0].state == "paused" and .first_height > 1'
expect 0 on_node 3 status
has "$out" 'the last 16 MiB of disk_max'
stop_node TERM 3
rm "$net/node3/data/main/archive-fork"
chain_option 3 disk_max 1GiB
archive_in 3 "$work/undone"
start_node 3
eventually 60 has_problem 3 reader_fork
eventually 120 chain_is 3 '.first_height == 0'
stop_node TERM 3
expect 0 vtchain archive verify undone
expect 4 vtchain archive verify first --from 1
has "$err" 'add --chain or --chain-id'
expect 0 vtchain archive verify "$net/node1/node.ini" --chain main --from 2

echo "== a restore rolls forward through a gap that was filled later"
rm -rf "$net/node3/data" "$net/node3/node.key.votes"
archive_in 3 ''
expect 0 test -d second/*/gaps
expect 0 vtchain backup restore backups "$net/node3/node.ini" --archive second --json
same "$(json ".chains[0] | .height > $height + 100 and .awaited == null")" true "$out"
finish
