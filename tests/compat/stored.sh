#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# What release 877ebae stored opens, gives the same answers and stays usable.

command -v python3 >/dev/null || {
    echo "python3 is not installed: skipped"
    exit 77
}
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/workload.sh
. "$compat/workload.sh"

require python3 -B -m doctest "$compat/answers.py"
open_fixture 877ebae

# The release was killed on node 2. Without a peer, it has every block.
start_from "$current" 2
eventually 120 on_node 2 chain status raft || finish
expect 0 python3 "$compat/answers.py" compare "$(api_of 2)" answers.jsonl \
    '"(block|tx)\.get".*"main"'
stop_node KILL 2

# One validator alone cannot add blocks, so its answers are repeatable.
start_from "$current" 1
eventually 120 on_node 1 chain status raft || finish
expect 0 python3 "$compat/answers.py" compare "$(api_of 1)" answers.jsonl
tail -n 1 out.txt

# The CA goes on. The certificate that it renews must be accepted by the peers.
set -- --ca "$net/ca" --password-file password --out issued
expect 0 vtchain ca approve applicant "$@"
expect 0 vtchain ca renew node5 "$@"
wear 5 issued/node5

# Every chain takes the newest rules and goes on, and every key signs. Node 5 has
# no data, so it executes all of the release's blocks and must reach the same state.
start_from "$current" 2 3 4 5
require_ready 1 2 3 4 5
for number in 1 5; do
    has_newest_rules "$number" main pbft raft dpos pos pow
done
bob=$(vtchain key address bob)
send_payments
for chain in main pbft raft dpos pos pow; do
    transact alice tx send "$bob" 1 --chain "$chain" --wait received
    echo "$chain $(json .id)" >>payments
done
while read -r chain id; do
    for number in 4 5; do
        eventually 300 answer_is "$number" '.where == "final"' \
            tx show "$id" --chain "$chain" || finish
    done
    same_state "$chain"
done <payments

# Every method answers as the OpenRPC document says. move.proof needs a transfer
# since the node started.
transact alice move send "$bob" 1 --to-chain raft
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" "$(api_of 1)" \
    "$(sed -n 's/^main //p' payments)" answers.jsonl
tail -n 1 out.txt

# The release's contract still runs, beside the kinds of later rule versions.
contract=$(jq -r 'select(.[0][1] == "contract.get") | .[0][2].address' answers.jsonl |
    head -n 1)
transact alice contract call "$contract" 0
same "$(json .run.output)" 0000000000000018 'twice the counter'
transact alice notary add answers.jsonl --wait executed
eventually 120 on_node 5 notary show answers.jsonl
same_state main
finish
