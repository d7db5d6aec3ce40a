#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# What release bac1b6e stored opens and stays usable, and its blocks execute to
# the same roots, receipts and gas.
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/bac1b6e/lib.sh
. "$compat/bac1b6e/lib.sh"

needs python3 sqlite3
open_fixture bac1b6e
has_every_kind
index=$net/node1/data/index.sqlite
save_index sqlite3 "$index"

echo "== the data folder, after starts that were killed"
interrupt node "$net/node1/node.ini"
start_from "$current" 1
eventually 120 on_node 1 chain status raft || finish
answers_as_recorded 1 ''

echo "== the journal of the release's blocks adds up to every balance"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/journal.py" "$(api_of 1)" main
echo "$out"
for reason in transfer burn fee fee_refund reward issue contract timer_fee order trade \
    payment invoice stake move deposit withdrawal rent use_fee; do
    has "$out" " $reason "
done
# shellcheck disable=SC2046 # Each kind is a word.
outcomes_agree "$(api_of 1)" $(grep -vx -e wake -e period_end kinds)

echo "== a new node executes every block"
start_from "$current" 5
answers_as_recorded 5 "$history|$state"
stop_all TERM

echo "== the backup, without a peer that could make up for a loss"
rm -r "$net/node5/data/main" # A restore would roll forward from it.
interrupt backup restore backups "$net/node5/node.ini" --chain main --replace
require vtchain backup restore backups "$net/node5/node.ini" --chain main --replace
start_from "$current" 5
answers_as_recorded 5 "$some_history|$state"
stop_all TERM

echo "== the archive of a pruned node"
interrupt node "$net/node3/node.ini"
start_from "$current" 3
answers_as_recorded 3 "$some_history"
expect 0 chain_is 3 '.first_height > .executed_height - 100'
expect 0 answer_is 3 '.balances[0].amount == "1000000"' \
    account show "$(vtchain key address carol)" --height 1 --proof --allow-stale
expect 0 vtchain archive verify "$net/node3/node.ini" --chain main

echo "== the chain is upgraded and goes on: its timer, contracts, SQL index, import journal and files"
start_from "$current" 1 4
resume_voting 1 3 4
upgrade_with_empty_node2
eventually 120 answer_is 1 '.balances[0].amount | tonumber | round == 2' \
    account show "$(cat contracts/trader)"
transact bob contract call "$(cat contracts/c)" transfer carol 30
index_goes_on "$(json .id)" sqlite3 -cmd '.timeout 10000' "$index"
index_adds_up 1 "$index"
expect 0 logged 1 'adding the postings of the stored blocks 0 to'

payee=$(vtchain key address payee)
echo "$payee,400" >>payments.csv
transact alice tx import payments.csv --yes
expect 0 answer_is 1 '.balances[0].amount == "699.993"' account show "$payee"

# The data node registers its new port by itself.
eventually 120 answer_is 1 ".[0].url == \"http://$(api_of 1)\"" data-node list || finish
for name in public private; do
    expect 0 on_node 1 file get "$(cat "files/$name.id")" "$name" --key bob
    expect 0 cmp "$name" "files/$name"
done
expect 0 on_node 1 app fetch shop --out shop

echo "== its subchain is upgraded once node 3 has joined it again"
require on_node 3 chain join raft
has_newest_rules 1 raft
finish
