#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The release's CLI and light client work with our nodes, and ours with the
# release's nodes. The CLI also writes the keys and certificates of those nodes.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/workload.sh
. "$compat/workload.sh"

# try_client CLI_BUILD NODE_BUILD
try_client()
{
    echo "the CLI of $1 with nodes of $2"
    use_cli "$1"
    rm -rf forth issued light
    make_network universal
    start_from "$2" 1 2 3 4
    require_ready 1 2 3 4
    send_everything
    read_commands >commands
    while read -r arguments; do
        # shellcheck disable=SC2086 # A line holds several arguments.
        expect 0 on_node 1 $arguments
    done <commands

    # The light client takes the place of node 5.
    vtchain light --connect "$(api_of 1),$(api_of 2)" --listen "$(api_of 5)" \
        --genesis "$net/main.ini" --data light --plugins plugins \
        >"$net/node5/node.log" 2>&1 &
    pid_5=$!
    transact alice tx send "$bob" 1 --wait executed
    require on_node 1 tx show "$(json .id)" --proof
    cp out.txt proof.json
    expect 0 vtchain tx verify proof.json --genesis "$net/main.ini" --plugins plugins
    # Bob was sent 10.5 in all, of which 0.001 % was burnt.
    expect 0 bob_owns 1 10.499895
    eventually 120 bob_owns 5 10.499895
    expect 0 kill -0 "$pid_5"
    stop_all TERM
}

try_client "$release" "$current"
try_client "$current" "$release"
finish
