#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# ready_observers.sh - a node that dials no validator is ready only while its
# peers lead to a quorum.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

answers() { [ "$(curl -s -o /dev/null -w '%{http_code}' --noproxy '*' "http://$(api_of "$1")/ready")" = "$2" ]; }

# The validator node1 dials node2, and node3 knows only node2.
make_chain pbft 1 3
sed -i '/^node1 = /d' "$net/node2/node.ini" "$net/node3/node.ini"
sed -i '/^node3 = /d' "$net/node1/node.ini"

start_node 2
start_node 3
for number in 2 3; do
    eventually 60 chain_is "$number" '.peers_up == 1 and .caught_up'
    expect 0 chain_is "$number" '.quorum_reachable | not'
    expect 0 answers "$number" 503
done

start_node 1
eventually 60 answers 3 200
require pay_bob 1 1
eventually 60 bob_owns 3 1

stop_node TERM 1
eventually 60 answers 2 503
eventually 60 answers 3 503
finish
