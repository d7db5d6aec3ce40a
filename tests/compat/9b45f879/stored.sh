#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# What the killed nodes of release 9b45f879 left opens and stays usable.
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/bac1b6e/lib.sh
. "$compat/bac1b6e/lib.sh"
# shellcheck source=tests/compat/9b45f879/lib.sh
. "$compat/9b45f879/lib.sh"

# payee_owns AMOUNT
payee_owns()
{
    expect 0 answer_is 1 ".balances[0].amount == \"$1\"" \
        account show "$(vtchain key address payee)"
}

needs python3 sqlite3
open_fixture 9b45f879
index=$net/node1/data/index.sqlite
# Reading the original would recover its write-ahead log before the node does.
mkdir copied
cp "$index"* copied
save_index sqlite3 copied/index.sqlite

echo "== the data folder, after starts that were killed too"
interrupt node "$net/node1/node.ini"
start_from "$current" 1
eventually 120 on_node 1 chain status branch || finish
answers_as_recorded 1 ''

echo "== grants and cursors"
restart_exposed "$current" on
expect 0 as_client shop rpc events.cursors '{"chain": "main"}' --allow-stale
same "$(json '.[] | select(.cursor == "till") | .block')" \
    "$(jq -r '.[] | select(.cursor == "till") | .block' cursors.json)" "the token's cursor"
has "$out" till
expect 1 as_client dismissed chain status main
expect 0 vtchain access list --config "$net/node1/node.ini"
has "$out" shop main:read+subscribe node4
restart_exposed "$current" off
run curl -sm 2 "http://$(api_of 1)/events?chain=main&cursor=audit"
same "$(echo "$out" | grep -m 1 -o '"height":[0-9]*')" '"height":2' 'the first event of audit'

echo "== a new node executes every block, also the passkey's payment"
start_from "$current" 4
answers_as_recorded 4 "$history|$state"
stop_all TERM

echo "== the archive of a pruned node"
interrupt node "$net/node3/node.ini"
start_from "$current" 3
answers_as_recorded 3 "$history"
expect 0 chain_is 3 '.first_height > 2'
expect 0 vtchain archive verify "$net/node3/node.ini" --chain main
stop_all TERM

echo "== the full backup and its increment, in place of node 1 and without a peer"
mv "$net/node1/data" "$net/node1/grants" copied
interrupt backup restore backups "$net/node1/node.ini" --replace
require vtchain backup restore backups "$net/node1/node.ini" --replace
start_from "$current" 1
eventually 120 on_node 1 chain status branch || finish
answers_as_recorded 1 '"(block|tx)\.get"'"|$state"
expect 0 vtchain access list --config "$net/node1/node.ini"
has "$out" shop node4
stop_all TERM
rm -r "$net/node1/data" "$net/node1/grants"
mv copied/data copied/grants "$net/node1"

echo "== the chains are upgraded and go on: the SQL index, imports and files"
start_from "$current" 1 2 3
resume_voting 1 2
for number in 1 2; do
    run on_node "$number" chain resume-voting branch
done
has_newest_rules 1 main branch
has_newest_rules 3 main
transact bob contract call "$(cat contracts/c)" transfer carol 30
index_goes_on "$(json .id)" sqlite3 -cmd '.timeout 10000' "$index"
index_adds_up 1 "$index"

transact alice tx import payments.csv --yes --same-batch
transact alice tx import unfinished.csv --yes --same-batch
payee_owns 350

# The data node registers its new port by itself.
eventually 120 answer_is 1 ".[0].url == \"http://$(api_of 1)\"" data-node list || finish
for name in public private; do
    expect 0 on_node 1 file get "$(cat "files/$name.id")" "$name" --key bob
    expect 0 cmp "$name" "files/$name"
done
finish
