#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_subchains.sh - chains that begin while their nodes run: registered on the
# main chain with an engine each, taken by the nodes they name, used, left,
# archived, and all of that still so after a restart.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# registered N NAME FILTER: what node N says about a subchain
registered()
{
    vtchain chain registry --node "$(api_of "$1")" --json |
        jq -r ".[] | select(.name == \"$2\") | $3"
}

# used by until_true
# shellcheck disable=SC2317
is_here()
{
    [ "$(registered "$1" "$2" .here)" = "$3" ]
}

# here_is STATE NAME N...
here_is()
{
    state=$1
    name=$2
    shift 2
    for n; do
        checks=$((checks + 1))
        until_true 60 is_here "$n" "$name" "$state" ||
            fail "$name on node$n is not '$state': $(registered "$n" "$name" .)"
    done
}

# as WHO N EXIT COMMAND...: a transaction of somebody, by node N
as()
{
    who=$1
    by=$2
    want=$3
    shift 3
    in_step main
    expect "$want" vtchain "$@" --key "$who" --keys "$net/keys" \
        --node "$(api_of "$by")" --timeout 60s
}

# serves NAME N...: the first of these nodes takes a transaction, all have it.
serves()
{
    name=$1
    shift
    as alice "$1" 0 tx send "$bob" 5 --chain "$name" --fee 0.001 --json
    id=$(json .id)
    for n; do
        checks=$((checks + 1))
        until_true 60 is_final "$n" "$id" "$name" ||
            fail "transaction $id is not final on node$n, chain $name"
    done
}

# used by until_true
# shellcheck disable=SC2317
decide_gold()
{
    [ "$(registered 1 gold '.members | join(" ")')" = "$*" ]
}

# deciders N...: the main chain comes to know that these nodes decide gold.
deciders()
{
    checks=$((checks + 1))
    until_true 60 decide_gold "$@" ||
        fail "not '$*' decide gold: $(registered 1 gold .members)"
}

# node4_is ROLE: on gold, as node4 itself knows it.
# shellcheck disable=SC2317 # It is called through expect and until_true.
node4_is()
{
    [ "$(vtchain chain list --node "$(api_of 4)" --json |
        jq -r '.[] | select(.name == "gold") | .role')" = "$1" ]
}

# node4 wants to be asked, and has no Raft yet
make_net
sed -i 's/^accept = auto/accept = ask/' "$net/node4/node.ini"
mkdir few
cp "$VT_TEST_PLUGIN_DIR"/*.so few
rm few/raft.so
bob=$(vtchain key address bob --keys "$net/keys")
for n in 1 2 3; do
    start_node "$n"
done
VT_PLUGIN_PATH=$work/few
start_node 4
VT_PLUGIN_PATH=$VT_TEST_PLUGIN_DIR
ready 1 2 3 4

# one command each; the nodes' own chains have other members
trade=$net/chains/trade.ini
sed -e 's/^consensus .*/consensus = raft/' -e '/^\[consensus\.pbft\]/,/^$/d' \
    "$trade" >swift.ini
as alice 1 0 chain create gold --genesis "$trade" \
    --validators 'node1; node2; node3' --non-validators node4
as alice 1 0 chain create swift --genesis swift.ini --validators 'node2; node3; node4'
here_is runs gold 1 2 3
here_is runs swift 2 3
here_is no swift 1
here_is invited gold 4
here_is invited swift 4
serves gold 3 1 2
serves swift 2 3

# a stranger checks what happened there with the INI that is registered
vtchain tx show "$id" --chain swift --proof --node "$(api_of 2)" >swift.json
vtchain chain genesis swift --node "$(api_of 1)" >registered.ini
expect 0 vtchain tx verify swift.json --genesis registered.ini
has "$out" "$id"

# what cannot be is said
sed 's/^consensus .*/consensus = tarot/' "$trade" >tarot.ini
as alice 1 4 chain create odd --genesis tarot.ini
has "$err" tarot
as alice 1 1 chain create gold --genesis "$trade"
has "$err" chain_exists
as alice 1 1 chain create deeper --genesis "$trade" --chain gold --fee 1
has "$err" not_main
as bob 1 1 chain archive gold
has "$err" not_owner
expect 1 vtchain chain join swift --node "$(api_of 1)"
has "$err" "does not list this node"
expect 1 vtchain chain join silver --node "$(api_of 1)"
has "$err" "no chain silver"
expect 1 vtchain chain join swift --node "$(api_of 4)"
has "$err" raft
has "$(registered 4 swift .why)" raft

# nobody restarts: not for a guest, not for a plugin that was missing
cp "$VT_TEST_PLUGIN_DIR/raft.so" few
for name in gold swift; do
    expect 0 vtchain chain join "$name" --node "$(api_of 4)"
    here_is runs "$name" 4
done
serves gold 4 1 2 3
expect 0 node4_is observer

# who decides a chain may change, too
as alice 4 0 chain add-validator gold node4 --fee 0.001
has "$err" "4 validators will validate gold: node1 node2 node3 node4"
deciders node1 node2 node3 node4
expect 0 until_true 60 node4_is member
as alice 4 4 chain remove-validator gold node5 --fee 0.001
has "$err" "node5 is not a validator"
as alice 4 0 chain remove-validator gold node4 --fee 0.001
deciders node1 node2 node3

# a member leaves, the others go on; the other chain ends
expect 0 vtchain chain leave swift --node "$(api_of 2)"
here_is invited swift 2
serves swift 4 3
as alice 1 0 chain remove-node gold node4
here_is no gold 4
as alice 1 0 chain archive gold
here_is archived gold 1 2 3 4

stop_all TERM
start_all
ready 1 2 3 4
here_is runs swift 3 4
here_is invited swift 2
here_is archived gold 1 2 3 4
serves swift 3 4
expect 1 vtchain chain join gold --node "$(api_of 1)"
has "$err" "is archived"
expect 0 vtchain chain join swift --node "$(api_of 2)"
serves swift 2 3 4
stop_all TERM
finish
