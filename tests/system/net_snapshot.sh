#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_snapshot.sh - a node that comes late takes over the others' state instead
# of executing all blocks, takes part, and fetches the older blocks, also after a
# crash and when its state store is lost.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# takes_over N: it does when it starts next, for want of the blocks.
takes_over()
{
    sed 's/^\[chain\]$/[chain]\nsnapshot_lag = 10/' "$net/chains/main.ini" \
        >"$net/chains/main$1.ini"
    sed -i "s|^main = .*|main = ../chains/main$1.ini|" "$net/node$1/node.ini"
}

# pay COUNT: one transfer after the other
pay()
{
    for i in $(seq 1 "$1"); do
        expect 0 vtchain tx send "$bob" 1 --key alice --keys "$net/keys" \
            --node "$(api_of 1)"
    done
}

# used by until_true
# shellcheck disable=SC2317
owns()
{
    vtchain account show "$bob" --proof --node "$(api_of "$1")" --json |
        jq -e "any(.balances[]; .symbol == \"BVC\" and (.amount | tonumber) >= $2)"
}

# has_paid N AMOUNT: node N proves what bob has
has_paid()
{
    until_true 10 owns "$1" "$2" || fail "node$1 does not know of $2"
}

# shellcheck disable=SC2317
has_all_blocks()
{
    vtchain chain status main --node "$(api_of "$1")" --json |
        jq -e '.first_height == 0'
}

make_net
bob=$(vtchain key address zoe --keys "$net/keys" 2>/dev/null ||
    vtchain key new zoe --no-password --keys "$net/keys" --json | jq -r .address)
cat >gold.ini <<END
[chain]
name = gold
parent = main
consensus = raft
genesis_time = $(date +%s)000
[economy]
token = GLD
token_supply = 1
[genesis]
$bob = 1 GLD
END
takes_over 4
start_node 1
start_node 2
start_node 3
ready 1 2 3
expect 0 vtchain chain create gold --genesis gold.ini --validators node1 \
    --non-validators node4 --key alice --keys "$net/keys" --node "$(api_of 1)"
pay 30
start_node 4
ready 4
has_paid 4 29
has "$(cat "$net/node4/node.log")" "goes on from block"
until_true 60 has_all_blocks 4 || fail "node4 does not fetch the older blocks"
expect 0 vtchain block show 3 --node "$(api_of 4)"

# It runs a subchain whose registration lies in the blocks that it has skipped.
until_true 60 vtchain chain status gold --node "$(api_of 4)" ||
    fail "node4 does not run gold"

# it is a member like any other
stop_node KILL 3
pay 2
has_paid 4 31

# and comes back, also without its state store
stop_node KILL 4
rm -r "$net/node4/data/main/state-leveldb"
start_node 3
start_node 4
ready 1 3 4
has "$(cat "$net/node4/node.log")" "is made again from the log"
pay 1
has_paid 4 32
finish
