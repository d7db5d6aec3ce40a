#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# stale_node.sh - a node that is behind or alone says so, and no command
# reports an earlier transaction as its own.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

make_chain raft 3 4
start_all
ready 1 2 3 4
stop_node TERM 3
require pay_bob 1 5

echo "== restarted, and no peer has answered yet"
kill -STOP "$(pid_of 1)" "$(pid_of 2)" "$(pid_of 4)"
start_node 3
eventually 60 chain_is 3 '.caught_up == false'
expect 0 on_node 3 account show "$alice" --allow-stale --json
same "$(json '[.caught_up, .next_nonce] | tostring')" "[false,null]" "the nonce"
expect 1 pay_bob 3 5 alice 200ms
has "$err" "has not caught up"
kill -CONT "$(pid_of 1)" "$(pid_of 2)" "$(pid_of 4)"
expect 0 pay_bob 3 5
expect 0 bob_owns 3 10

echo "== equal payments with one nonce are different transactions"
ready 1 2 3 4
in_step main
kill -STOP "$(pid_of 1)" "$(pid_of 2)" "$(pid_of 3)"
require on_node 4 tx send "$bob" 5 --key alice --nonce next --wait received --json
first=$(json .raw)
stop_all KILL # before a validator has read it
start_all
ready 1 2 3 4
require on_node 1 tx send "$bob" 5 --key alice --nonce next --json
second=$(json .raw)
expect 1 on_node 1 tx submit "$first"
has "$err" replay
expect 6 on_node 1 tx submit "$second" --json
same "$(json .error.code)" duplicate "the same bytes again"
expect 6 on_node 1 tx submit "$second"
has "$err" "submitted before"

echo "== without a quorum neither validator nor observer is ready"
stop_node TERM 2
stop_node TERM 3
for n in 1 4; do
    eventually 60 sh -c "curl -s http://$(api_of "$n")/ready |
        grep 'cannot reach a quorum of validators; missing: node2, node3'"
    has "$(curl -s -w '%{http_code}' "http://$(api_of "$n")/ready" | tail -n 1)" 503
    has "$(curl -s "http://$(api_of "$n")/metrics")" \
        'vtchain_chain_quorum_reachable{chain="main"} 0'
done
require vtchain context set both "$(api_of 2),$(api_of 1)"
expect 0 vtchain chain status main --node both --json
same "$(json .quorum_reachable)" false "the context's node that still answers"
start_node 2
ready 1 4

echo "== a waiting transaction is found by its request id"
make_chain raft 1 2
start_all
ready 1 2
require on_node 2 tx send "$bob" 1 --key alice --request-id order --json
require on_node 2 rpc tx.get "{\"chain\": \"main\", \"id\": \"$(json .id)\"}"
request=$(json .tx.request_id)
kill -STOP "$(pid_of 1)"
require on_node 2 tx send "$bob" 1 --key carol --request-id order --wait received --json
for pair in "$carol $(json .id)" "$alice null"; do
    expect 0 on_node 2 rpc tx.waiting \
        "{\"chain\": \"main\", \"address\": \"${pair% *}\", \"id\": \"$request\"}"
    same "$(json .tx)" "${pair#* }" "what waits under the request id"
done
kill -CONT "$(pid_of 1)"
finish
