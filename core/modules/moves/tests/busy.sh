#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# busy.sh - transfers, refunds and an asset's controls reach another chain while
# their source makes blocks with transfers faster than that chain makes blocks.
# The subchain `fast` outruns the main chain, which outruns the subchain `slow`.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

needs python3
export PYTHONPATH="$VT_TEST_BUILD_DIR/client-built/python"

# shellcheck disable=SC2317
traffic()
{
    "$VT_TEST_PYTHON" -B "$VT_TEST_SRC_DIR/core/modules/moves/tests/traffic.py" \
        "$VTCHAIN_NODE" "$XDG_DATA_HOME/vtchain/keys" "$@"
}

# create NAME CONSENSUS [LINE...]: it needs all three nodes for a quorum.
create()
{
    name=$1
    consensus=$2
    shift 2
    printf '%s\n' '[chain]' "name = $name" "consensus = $consensus" "rules = $rules" \
        "genesis_time = $(($(date +%s) - 60))000" '[governors]' "alice = $alice" \
        '[economy]' 'token = GLD' 'gas = GLG' 'token_supply = 2000' \
        '[genesis]' "$alice = 1000 GLD" "$carol = 1000 GLD" "$@" >"$name.ini"
    require vtchain chain create "$name" --genesis "$name.ini" --key alice \
        --validators "node1; node2; node3$absent"
    for n in 1 2 3; do
        eventually 60 on_node "$n" chain status "$name" || finish
    done
}

# ends_as STATE ARGUMENT...: a `move` command of Alice.
ends_as()
{
    state=$1
    shift
    expect 0 vtchain move "$@" --key alice --timeout 60s --json
    same "$(json .state)" "$state" "move $*"
}

# shellcheck disable=SC2317
has_sent()
{
    vtchain move list --chain "$1" --to-chain "$2" --json | satisfies 'length > 32'
}

# has_delivered CHAIN: Carol's only transfer to `manual` may stay.
# shellcheck disable=SC2317
has_delivered()
{
    vtchain account holds "$carol" --chain "$1" --json |
        satisfies 'all(.items[]; .to_chain == "manual")'
}

make_chain dpos 3 4
set_option "$net/main.ini" chain fee_min 1
set_option "$net/main.ini" economy gas_supply 2000
set_option "$net/main.ini" consensus.dpos slot 200ms
sed -i 's/^\(.* = \)1000000 BVC$/&\n\11000 BVG/' "$net/main.ini"
require vtchain config check "$net/main.ini"
for n in 1 2 3; do
    set_option "$net/node$n/node.ini" subchains accept auto
done
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
start_all
ready 1 2 3 4
rules=4 absent=
create fast pbft
create slow dpos '[consensus.dpos]' 'slot = 1s'
# An absent validator keeps this one at rules under which only clients deliver.
rules=3 absent="; away = $(vtchain key show bob --json | jq -r .public_key)"
create manual pbft

# Transfers that start in the same millisecond have the same deadline. A command
# completes those that it cannot tell from its own, and no others.
ends_as arrived send "$bob" 0.00000001 --to-chain manual --request-id first
require traffic imitate main manual 0
ends_as arrived send "$bob" 0.00000001 --to-chain manual --request-id first
expect 0 vtchain move list --to-chain manual --json
same "$(json 'map(.state) | join(" ")')" 'arrived arrived pending pending pending' \
    'transfers with one deadline'

traffic send fast main 2>fast.err &
senders=$!
traffic send main slow 2>main.err &
senders="$senders $!"
eventually 60 has_sent fast main
eventually 60 has_sent main slow

ends_as arrived send "$bob" 5 --chain fast --to-chain main --asset GLD
ends_as arrived send "$bob" 7 --to-chain slow

# Node 4 runs only the main chain, and proves against the state that it is told.
eventually 60 traffic relay main slow "$(api_of 4)"

# A refund needs a state of the busy destination.
require traffic miss main fast
ends_as returned finish "$out" --to-chain fast

require vtchain asset register PTS --controls freeze --chain fast --key alice
require vtchain asset issue "$alice" 50 "$alice/PTS" --chain fast --key alice
require vtchain asset approve-chain main "$alice/PTS" --chain fast --key alice
ends_as arrived send "$bob" 20 --chain fast --to-chain main --asset "$alice/PTS"
# The validators of a busy chain relay its decisions, too.
expect 0 vtchain asset assign freeze "$bob" "$alice/PTS" --chain fast --key alice \
    --timeout 60s --json
require vtchain account show "$bob" --json
copy=$(json '.balances[] | select(.symbol == "PTS").asset')
eventually 60 sh -c "vtchain asset show $copy --json | jq -e '.freeze_role == \"$bob\"'"

# A claim that cannot succeed is refused at once for its cause, not for its fee.
expect 0 traffic claim fast main
same "$out" not_vouched "a claim against a false height"
vtchain move finish 2 --to-chain manual --key bob --timeout 60s >rival 2>&1 &
rival=$!
ends_as arrived finish 2 --to-chain manual
wait "$rival" || fail "the rival's claim: $(cat rival)"

touch load.stop
for sender in $senders; do
    wait "$sender" || fail "the traffic ended early: $(cat fast.err main.err)"
done
# The validators deliver all that the traffic has left behind.
eventually 120 has_delivered fast
eventually 120 has_delivered main
finish
