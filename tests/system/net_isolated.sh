#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_isolated.sh - four nodes whose engines, PBFT and Universal, have processes of
# their own. Under load these are killed, one by one and all of a node at once: both
# chains go on, no transfer is lost or done twice, and all nodes agree. A node that
# is killed takes its engines with it.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# engines_of N: the processes of node N's engines
engines_of()
{
    pgrep -P "$(pid_of "$1")" -f vtchain-plugin-host
}

# load CHAIN FEE KEY: transfers, one after the other; ids told to be final go to
# CHAIN.finals, what went wrong to CHAIN.err
load()
{
    while load_goes_on; do
        vtchain tx send "$bob" 1 --chain "$1" --key "$3" --fee "$2" \
            --keys "$net/keys" --node "$(api_of 1)" --timeout 20s --json \
            >"$1.sent" 2>&1 || cat "$1.sent" >>"$1.err"
        jq -r 'select(.stage == "final") | .id' "$1.sent" >>"$1.finals"
    done
}

# used by until_true
# shellcheck disable=SC2317
has_more()
{
    [ "$(wc -l <"$1.finals")" -gt "$2" ]
}

# goes_on CHAIN...: three more transfers become final on each
goes_on()
{
    for chain; do
        checks=$((checks + 1))
        until_true 20 has_more "$chain" "$(($(wc -l <"$chain.finals") + 2))" ||
            fail "$chain stands still: $(tail -n 3 "$chain.err")"
    done
}

net_chains=wide=universal
make_net
sed -i 's/^consensus .*/&\nisolation = process/' "$net/chains/trade.ini" \
    "$net/chains/wide.ini"
# the plugin files themselves, not the node's copies of them
sed -i 's/^cache .*/cache = off/' "$net/node4/node.ini"
start_all
ready 1 2 3 4
bob=$(vtchain key address bob --keys "$net/keys")
: >trade.finals
: >wide.finals
load trade 0.001 erin &
loads=$!
load wide 0 alice &
loads="$loads $!"
goes_on trade wide
for n in 1 2 3 4; do
    [ "$(engines_of "$n" | wc -l)" -ge 2 ] ||
        fail "node$n runs $(engines_of "$n" | wc -l) engines by themselves"
done

# the client's own node, then another one
for n in 1 3; do
    engines_of "$n" | xargs kill -KILL
    goes_on trade wide
done
for pid in $(engines_of 2); do
    kill -KILL "$pid"
    sleep 0.3
done
goes_on trade wide
touch load.stop
# two words
# shellcheck disable=SC2086
wait $loads
for chain in trade wide; do
    same "$(cat "$chain.err" 2>/dev/null)" "" "refusals on $chain"
    same "$(sort "$chain.finals" | uniq -d)" "" "transfers final twice on $chain"
    while read -r id; do
        checks=$((checks + 1))
        until_true 30 is_final 4 "$id" "$chain" || {
            fail "transfer $id is lost on $chain"
            break
        }
    done <"$chain.finals"
    same_state "$chain"
done
for n in 1 2 3; do
    for chain in trade wide; do
        grep -q " chain: $chain: .* its engine was killed from outside" \
            "$net/node$n/node.log" || fail "node$n says nothing about $chain"
    done
done

# used by until_true
# shellcheck disable=SC2317
is_gone()
{
    [ ! -e "/proc/$1" ]
}
engines=$(engines_of 4)
stop_node KILL 4
for pid in $engines; do
    checks=$((checks + 1))
    until_true 10 is_gone "$pid" || fail "an engine outlives its node"
done
finish
