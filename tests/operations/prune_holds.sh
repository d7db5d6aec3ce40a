#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# prune_holds.sh - subchains, their anchors and an index hold pruning back.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

# prunes INI: empty blocks come fast, and almost none is to stay.
prunes()
{
    set_option "$1" chain retain '10 blocks'
    set_option "$1" chain retain_archives 0
    set_option "$1" consensus.pbft heartbeat 20ms
}

gold_is()
{
    on_node 1 chain status gold --json | satisfies "$1"
}

# in_index SQL: prints the first value of its result.
in_index()
{
    python3 -c 'import sqlite3, sys
for row in sqlite3.connect("late/index.sqlite", timeout=30).execute(sys.argv[1]):
    print(row[0])' "$1"
}

make_chain pbft 2
prunes "$net/main.ini"
sed 's/^name .*/name = gold\nparent = main\nanchor_every = 10/; /^node2 = /d
    s/BVC/GLD/; s/^\[economy\]/&\ntoken = GLD\ngas = GGAS/' "$net/main.ini" >"$net/gold.ini"
set_option "$net/node1/node.ini" chains gold ../gold.ini
set_option "$net/node2/node.ini" services index sql
set_option "$net/node2/node.ini" service.index file "$work/late/index.sqlite"
start_all

echo "== the parent of a subchain that anchors, and an index that cannot write"
eventually 120 chain_is 2 '.executed_height > 100 and .retention.held.by == "indexes"
    and .first_height == 0'
mkdir late
eventually 120 chain_is 2 '.first_height > 1'
eventually 120 chain_is 1 '.retention.held.by == "subchains" and .first_height == 0'

echo "== an index that reads blocks, but fails to store them"
require in_index "CREATE TRIGGER refuse BEFORE INSERT ON blocks
    BEGIN SELECT RAISE(ABORT, 'the test refuses it'); END"
stored=$(in_index 'SELECT next_height FROM indexed_chain')
eventually 120 chain_is 2 ".executed_height > $stored + 800"
require chain_is 2 ".first_height <= $stored"
require in_index 'DROP TRIGGER refuse'
eventually 120 chain_is 2 ".first_height > $stored"

echo "== a subchain keeps its last anchored block while its parent stands still"
eventually 120 gold_is '.first_height > 10'
stop_node TERM 2
eventually 120 gold_is '.retention.held == {by: "anchors", height: .first_height}
    and .first_height % 10 == 0'
require on_node 1 chain status gold --json
anchored=$(json .first_height)
# Release 0.2.0 wrote an index without these.
for object in 'VIEW account_entries' 'TABLE postings' 'TABLE indexed_postings'; do
    require in_index "DROP $object"
done
start_node 2
eventually 120 gold_is ".first_height > $anchored"

echo "== the index of a pruned node begins its postings with its balances"
eventually 60 logged 2 'opening balances, because this node lacks the oldest'
same "$(in_index "SELECT count(*) > 0 AND min(units + 0 = (SELECT sum(units)
    FROM account_entries e WHERE account = address AND e.asset = b.asset))
    FROM balances b")" 1 "balances that equal the sum of their entries"
finish
