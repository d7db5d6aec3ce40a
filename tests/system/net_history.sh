#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_history.sh - a coordinator lists what has happened to an address, an asset
# and a certificate: page by page under load, after a crash, and on a node that
# becomes one later.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# used by expect
# shellcheck disable=SC2317
as_alice()
{
    vtchain "$@" --key alice --keys "$net/keys" --node "$(api_of 1)" --json
}

# coordinator N: it keeps the history when it starts next.
coordinator()
{
    sed -i '/^\[node\]/,/^\[/s/^roles .*/roles = consensus, data, coordinator/' \
        "$net/node$1/node.ini"
}

# pages N SIZE ARGS...: ids from node N, newest first, over all pages.
pages()
{
    where=$(api_of "$1")
    size=$2
    shift 2
    before=
    while :; do
        # shellcheck disable=SC2086
        vtchain tx list "$@" --count "$size" $before --node "$where" --json \
            >page || return
        jq -r '.txs[].tx.id' page
        next=$(jq -r '.next // empty' page)
        [ -n "$next" ] || return 0
        before="--before $next"
    done
}

# lists N WHAT ARGS...: node N lists what is in the file sent, newest first.
lists()
{
    n=$1
    what=$2
    shift 2
    pages "$n" 7 "$@" >listed
    same "$(cat listed)" "$(tac sent)" "$what on node$n"
}

make_net
coordinator 1
start_all
ready 1 2 3 4
bob=$(vtchain key address bob --keys "$net/keys")
eve=$(vtchain key address dave --keys "$net/keys")

# others' transfers in between are not listed
for i in $(seq 1 25); do
    expect 0 as_alice tx send "$bob" "$i"
    json .id >>sent
    [ $((i % 5)) != 0 ] || expect 0 as_alice tx send "$eve" 1
done
lists 1 "transfers to bob" "$bob"
expect 1 vtchain tx list "$bob" --node "$(api_of 2)"
has "$err" coordinator
expect 4 vtchain tx list --node "$(api_of 1)"
has "$err" "give one of"

# an asset, from its first transaction on
mv sent bob
expect 0 as_alice asset register GOLD --name Gold --decimals 2
json .id >>sent
gold=$(vtchain asset show "$(vtchain key address alice --keys "$net/keys")/GOLD" \
    --node "$(api_of 1)" --json | jq -r .id)
expect 0 as_alice asset issue "$bob" 5 "$gold"
json .id >>sent
tail -n 1 sent >>bob
lists 1 "GOLD" --asset "$gold"

# a certificate
rm sent
expect 0 as_alice tx certify "$net/node4/node.crt"
json .id >sent
lists 1 "certificate of node4" --certificate \
    "$(vtchain ca inspect "$net/node4/node.crt" --json | jq -r .id)"

# a crash costs nothing; who becomes a coordinator knows all of it, too
mv bob sent
stop_node KILL 1
start_node 1
stop_node TERM 2
coordinator 2
start_node 2
ready 1 2
has "$(cat "$net/node2/node.log")" "is a coordinator now"
lists 1 "after a crash" "$bob"
lists 2 "as a new coordinator" "$bob"
stop_all TERM
finish
