#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_state.sh - nodes without a state cache, and with their ledgers in several
# backends, agree with the others and come back from a kill without a rebuild.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# configure N SECTIONS: for the next start of node N
configure()
{
    {
        sed 's/^\[chain\]$/&\nstate_cache = 0/' "$net/chains/main.ini"
        printf '\n%b\n' "$2"
    } >"$net/chains/main$1.ini"
    sed -i "s|^main = .*|main = ../chains/main$1.ini|" "$net/node$1/node.ini"
}

# work NAME: changes the asset and the application ledger through node 1
work()
{
    to=$(vtchain key new "$1" --no-password --keys "$net/keys" --json | jq -r .address)
    echo "$1" >document
    set -- --key alice --keys "$net/keys" --node "$(api_of 1)"
    expect 0 vtchain tx send "$to" 7 "$@"
    expect 0 vtchain notary add document "$@"
}

rebuilds()
{
    grep -c 'main: the state store .* is made again' "$net/node$1/node.log"
}

make_net
configure 1 ''
configure 2 '[ledger.application]\nstorage = segment'
for n in 1 2 3 4; do
    start_node "$n"
done
ready 1 2 3 4
for round in 1 2 3; do
    for i in 1 2 3; do
        work "user$round$i"
    done
    stop_node KILL 2
    work "late$round"
    start_node 2
    ready 2
done
in_step main
same "$(rebuilds 2)" 0 "rebuilds after a kill"
expect 0 vtchain notary show document --node "$(api_of 2)"

# A ledger that gets another backend is filled from the log.
stop_node TERM 2
expect 0 vtchain db check "$net/node2/node.ini"
configure 2 '[ledger.application]\nstorage = memory'
start_node 2
ready 2
same "$(rebuilds 2)" 1 "rebuilds after a change of backend"
work last
in_step main
expect 0 vtchain notary show document --node "$(api_of 2)"
finish
