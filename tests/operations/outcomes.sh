#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# outcomes.sh - the exit code 0 means that the intended thing has happened, with
# the intended key, or that the answer is up to date.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# fails_with EXIT CODE COMMAND...
fails_with()
{
    exit_code=$1 error_code=$2
    shift 2
    expect "$exit_code" "$@" --json
    same "$(json .error.code)" "$error_code" "the error of $*"
}
# shellcheck disable=SC2317 # expect calls it.
verify() { vtchain tx verify --genesis "$net/main.ini" "$@"; }
sender_of() { on_node 1 tx show "$1" --json | jq -r .tx.sender; }

make_chain raft 3
start_all
ready 1 2 3

echo "== only the proof of a success verifies"
require on_node 1 tx send "$bob" 5 --key alice --proof
cp out.txt paid.json
expect 0 verify paid.json --json
same "$(json '.stage + " " + .receipt.code')" "executed done" "the default proof"
jq -c '.stage = "final" | del(.executed)' paid.json >included.json
fails_with 1 outcome_unproven verify included.json
expect 0 verify included.json --inclusion-only

# The second of two waiting payments finds too little.
require on_node 1 tx send "$bob" 900000 --key carol --nonce 1 --wait received --json
failed=$(json .id)
fails_with 5 time_over on_node 1 tx wait "$failed" --timeout 100ms
require on_node 1 tx send "$alice" 900000 --key carol --nonce 0
fails_with 1 no_funds on_node 1 tx wait "$failed"
require on_node 1 tx show "$failed" --proof
cp out.txt failed.json
fails_with 1 tx_failed verify failed.json
expect 0 verify failed.json --inclusion-only --json
same "$(json .receipt.code)" no_funds "the proven receipt"

echo "== a context brings its own keys"
for name in treasury clients; do
    require vtchain key new ops --keys "$name" --no-password
done
treasury=$(vtchain key address treasury/ops.key)
require on_node 1 tx send "$treasury" 5 --key alice
require vtchain context set treasury "$(api_of 1)" --keys treasury
require vtchain context set clients "$(api_of 2)" --keys clients
require vtchain tx send "$alice" 1 --key ops --node treasury --json
same "$(sender_of "$(json .id)")" "$treasury" "the signer with --node"
same "$(VTCHAIN_NODE=treasury vtchain key address ops)" "$treasury" "the key with VTCHAIN_NODE"
expect 4 on_node 1 key address ops
fails_with 4 bad_input on_node 3 tx send "$alice" 1 --key ops
has "$out" "names different keys" --keys
same "$(on_node 3 key address ops --keys treasury)" "$treasury" "the key with --keys"
# Copies of one key are no rivals, but the user's own key of that name is one.
cp -p treasury/ops.key clients
same "$(on_node 3 key address ops)" "$treasury" "a key that two contexts have"
require vtchain key new alice --keys clients --no-password
fails_with 4 bad_input on_node 3 tx send "$bob" 1 --key alice
rm clients/alice.key
require vtchain context remove clients --json
same "$(json 'any(.current)')" false "a current context after the removal"

echo "== alice signs unasked only on the network of \`vtchain dev\`"
keys=$XDG_DATA_HOME/vtchain/keys
for name in production dev; do
    require vtchain context set "$name" "$(api_of 1)" --keys "$keys"
    fails_with 2 usage vtchain contract pause "$bob"
    fails_with 2 usage vtchain contract pause "$bob" --keys "$keys"
done

echo "== a node that lags gives no balance unless that is allowed"
in_step main
stop_node TERM 3
require pay_bob 1 5
kill -STOP "$(pid_of 1)" "$(pid_of 2)"
start_node 3
eventually 60 chain_is 3 '.caught_up == false'
fails_with 1 not_caught_up on_node 3 account show "$bob"
fails_with 1 not_caught_up on_node 3 tx send "$bob" 1 --key alice --timeout 200ms
expect 0 on_node 3 account show "$bob" --allow-stale --json
same "$(json '.balances[0].amount')" 5 "the old balance"
for command in status peers 'chain list' 'chain status main' 'block show'; do
    # shellcheck disable=SC2086 # A command may have several words.
    expect 0 on_node 3 $command
done
bob_owns 3 10 &
reader=$!
sleep 1
kill -CONT "$(pid_of 1)" "$(pid_of 2)"
expect 0 wait "$reader"
finish
