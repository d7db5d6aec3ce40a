#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_moves.sh - assets between the main chain and a subchain that begins while
# the nodes run: there and back, late ones return, and nodes that are killed at
# any step lose nothing and double nothing.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# move WANT TIME COMMAND...: by node1, as alice, in this time
move()
{
    want=$1
    time=$2
    shift 2
    expect "$want" vtchain move "$@" --key alice --keys "$net/keys" \
        --node "$(api_of 1)" --timeout "$time" --json
}

# owns CHAIN ADDRESS SYMBOL
owns()
{
    vtchain account show "$2" --chain "$1" --node "$(api_of 1)" --json |
        jq -r "[.balances[] | select(.symbol == \"$3\").amount] | first // 0"
}

# used by until_true
# shellcheck disable=SC2317
runs_gold()
{
    [ "$(vtchain chain status gold --node "$(api_of "$1")" --json |
        jq -r .name)" = gold ]
}

make_net
bob=$(vtchain key address bob --keys "$net/keys")
alice=$(vtchain key address alice --keys "$net/keys")
start_all
ready 1 2 3 4
expect 0 vtchain chain create gold --genesis "$VT_TEST_SRC_DIR/configs/chains/pbft.ini" \
    --validators 'node1; node2; node3' --key alice --keys "$net/keys" \
    --node "$(api_of 1)"
for n in 1 2 3; do
    checks=$((checks + 1))
    until_true 60 runs_gold "$n" || fail "node$n does not run gold"
done

# there
before=$(owns main "$alice" BVC)
move 0 30s send "$bob" 5 --to-chain gold
same "$(json .state)" arrived "the first move: $out"
same "$(json '.amount + " " + .symbol')" "5 BVC" "what it moved"
same "$(owns gold "$bob" BVC)" 5 "what bob has on gold"
expect 0 vtchain move list --to-chain gold --node "$(api_of 1)" --json
same "$(json '.[0] | [.number, .amount, .home, .returned] | join(" ")')" \
    "0 5 false false" "the list"
asset=$(vtchain account show "$bob" --chain gold --node "$(api_of 1)" --json |
    jq -r '.balances[] | select(.symbol == "BVC").asset')
expect 0 vtchain asset list --chain gold --node "$(api_of 1)" --json
same "$(json '.[2:][] | .id + " " + .supply')" "$asset 5" "the moved asset in the list"

# and back, a part of it
# shellcheck disable=SC2317
send_home()
{
    vtchain move send "$@" --chain gold --to-chain main --asset "$asset" \
        --key bob --keys "$net/keys" --node "$(api_of 1)"
}
repeats send_home "$alice" 2
same "$(json .state)" arrived "the way home: $out"
same "$(json '[.amount, .label, .asset] | join(" ")')" "2 BVC@main $asset" "what went home"
expect 1 send_home "$alice" 50
has "$err" no_funds "needs 50 BVC@main on gold"
expect 1 send_home "$alice" 1 --request-id "$request_id"
has "$err" "other contents"
expect 1 send_home "$bob" 2 --request-id "$request_id"
has "$err" "other contents"
same "$(owns gold "$bob" BVC)" 3 "what is left on gold"
same "$(jq -n "$before - $(owns main "$alice" BVC)")" 3 "what alice lacks"

# the validators have introduced themselves, so no appointment is needed
expect 1 vtchain chain appoint gold --key alice --keys "$net/keys" \
    --node "$(api_of 1)"
has "$err" "validator node3 = " "already knows that epoch"

# a chain nobody registered, a number there is not
move 1 30s send "$bob" 5 --to-chain scratch
has "$out$err" no_chain
move 1 30s finish 77 --to-chain gold
has "$out$err" not_found

expect 4 vtchain chain create main --genesis "$VT_TEST_SRC_DIR/configs/chains/raft.ini" \
    --validators node1 --key alice --keys "$net/keys" --node "$(api_of 1)"
has "$err" "the name of its parent"

# gold stands still, the main chain does not: what is late comes back
stop_node KILL 3
move 5 5s send "$bob" 7 --to-chain gold --within 3s --request-id late
same "$(json '.error | [.code, .number, .amount] | join(" ")')" "time_over 1 7" "a stalled deposit"
has "$out" "transfer 1 is still pending" "7 BVC has left the account on main" \
    "do not send it again" "move finish 1 --chain main --to-chain gold"
same "$(json '.error.message | contains("tx wait")')" false "advice about a later step"
expect 0 vtchain account holds "$alice" --node "$(api_of 1)" --json
same "$(json '[.items[] | .amount, .command] | join(" ")')" \
    "7 vtchain move finish 1 --to-chain gold --chain main" "only the late one is held"
start_node 3
ready 1 2 3 4
move 0 30s finish 1 --to-chain gold
same "$(json .state)" returned "the late one: $out"
move 1 30s send "$bob" 7 --to-chain gold --within 3s --request-id late
same "$(json '.error | .code + " " + .state')" 'returned returned' "its sender's answer"
expect 0 vtchain account holds "$alice" --node "$(api_of 1)"
has "$out" "no holds"
same "$(jq -n "$before - $(owns main "$alice" BVC)")" 3 "after its return"

# nodes die while things are under way, one after the other
i=0
while [ "$i" -lt 6 ]; do
    n=$((i % 3 + 2))
    vtchain move send "$bob" 1 --to-chain gold --key alice --keys "$net/keys" \
        --node "$(api_of 1)" --timeout 20s >>moves 2>&1 &
    wallet=$!
    sleep "0.$((i * 7 % 10))"
    stop_node KILL "$n"
    start_node "$n"
    wait "$wallet"
    ready "$n"
    i=$((i + 1))
done
stop_all KILL
start_all
ready 1 2 3 4
for number in $(vtchain move list --to-chain gold --node "$(api_of 1)" --json |
    jq '.[].number'); do
    move 0 30s finish "$number" --to-chain gold
done
arrived=$(owns gold "$bob" BVC)
same "$(jq -n "$before - $(owns main "$alice" BVC)")" "$arrived" \
    "what left, and what arrived: $(cat moves)"
checks=$((checks + 1))
[ "$(jq -n "$arrived > 3")" = true ] || fail "nothing arrived: $(cat moves)"

# on to another subchain: through the parent, and under the same id
# shellcheck disable=SC2317
runs_silver()
{
    vtchain chain status silver --node "$(api_of 1)" >/dev/null 2>&1
}
# shellcheck disable=SC2317
send_across()
{
    vtchain move send "$@" --chain gold --to-chain silver --key bob \
        --keys "$net/keys" --node "$(api_of 1)"
}
# ask COMMAND...: on silver
ask()
{
    want=$1
    shift
    expect "$want" vtchain "$@" --chain silver --node "$(api_of 1)"
}
expect 0 vtchain chain create silver --genesis "$VT_TEST_SRC_DIR/configs/chains/raft.ini" \
    --validators node1 --key alice --keys "$net/keys" --node "$(api_of 1)"
until_true 60 runs_silver || fail "node1 does not run silver"
repeats send_across "$bob" 1 --asset BVC@main
same "$(json '[.chain, .via, .to_chain, .state] | join(" ")')" \
    "gold main silver arrived" "the way across"
move 0 30s send "$bob" 2 --to-chain silver
expect 0 vtchain asset register BVC --chain gold --key alice --keys "$net/keys" \
    --node "$(api_of 1)"
expect 0 vtchain asset issue "$bob" 9 "$alice/BVC" --chain gold --key alice \
    --keys "$net/keys" --node "$(api_of 1)"
expect 0 send_across "$bob" 9 --asset "$alice/BVC"
same "$(owns silver "$bob" BVC)" 3 "the parent's token on silver, by both routes"
# The issuer is attested after the state that brings the asset.
# shellcheck disable=SC2317
knows_issuer()
{
    vtchain account show "$bob" --chain silver --node "$(api_of 1)" | grep -q BVC@gold
}
until_true 60 knows_issuer || fail "silver does not learn the issuer"
ask 0 account show "$bob" --json
same "$(json '[.balances[].label | sub("#[0-9a-f]{16}$"; "#")] | sort | join(" ")')" \
    "BVC@gold# BVC@main" "the labels on silver"
fake=$(json '.balances[] | select(.amount == "9").label')
ask 0 account show "$bob"
has "$out" "$fake" BVC@main
ask 0 asset show "$fake" --json
same "$(json '[.origin_name, .supply] | join(" ")')" "gold 9" "the lookalike"
ask 0 asset register TIN --name GLD@gold --key alice --keys "$net/keys"
ask 0 asset list
has "$out" "from chain gold" "from chain main" 'local asset named "GLD@gold"'
ask 0 asset show bvc --json
same "$(json .label)" BVC@main "a bare symbol"
for name in BVC@gold BVC@copper "BVC@main#${fake#*#}"; do
    ask 1 asset show "$name"
    has "$err" "does not identify an asset" "$fake"
done
for name in '@' '#' 'BVC@' 'BVC#12' 'BVC@0x#' "$fake$fake"; do
    ask 1 asset show "$name"
    has "$err" "is not the symbol"
done
expect 2 vtchain move send "$bob" 3 --chain silver --to-chain gold --key bob \
    --keys "$net/keys" --node "$(api_of 1)"
has "$err" "needs --asset"
expect 0 vtchain move send "$bob" 3 --asset BVC --chain silver --to-chain gold --key bob \
    --keys "$net/keys" --node "$(api_of 1)"
same "$(owns gold "$bob" BVC)" $((arrived + 2)) "what came back to gold"

# a route stops on the parent, where its sender has no gas for the fee
# shellcheck disable=SC2317
by_rita()
{
    vtchain move send "$@" --key rita --keys "$net/keys" --node "$(api_of 1)"
}
# shellcheck disable=SC2317
has_fee()
{
    vtchain chain status main --node "$(api_of 1)" --json |
        satisfies '.gas.fee_min | tonumber > 0'
}
expect 0 vtchain key new rita --no-password --keys "$net/keys"
rita=$(vtchain key address rita --keys "$net/keys")
move 0 30s send "$rita" 4 --to-chain silver
keyless=vt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqysfc409
expect 1 by_rita "$keyless" 3 --asset BVC --chain silver --to-chain gold
has "$err" "nothing was sent" "no key and no contract"
same "$(owns silver "$rita" BVC)" 4 "after a dead recipient"
expect 1 by_rita "$rita" 3 --asset BVC --chain silver --to-chain scratch --other-key
has "$err" "now in your own account on main" \
    "move send $rita 3 --chain main --to-chain scratch --asset"
# a registration whose validators are not those of the chain that runs
expect 0 vtchain chain create scratch --genesis "$VT_TEST_SRC_DIR/configs/chains/raft.ini" \
    --validators node2 --key alice --keys "$net/keys" --node "$(api_of 1)"
move 1 1s send "$bob" 5 --to-chain scratch
same "$(json .error.code)" wrong_attesters "a deposit that others could take"

# the stopped route goes on without a fee, and silver begins to wind down
expect 0 vtchain chain archive silver --key alice --keys "$net/keys" --node "$(api_of 1)"
expect 0 vtchain chain set main chain.fee_min=5 --key alice --keys "$net/keys" \
    --node "$(api_of 1)"
until_true 60 has_fee || fail "the main chain takes no fee"
expect 1 by_rita "$rita" 4 --to-chain gold
has "$err" "needs the whole amount"
repeats by_rita "$rita" 3 --to-chain gold
same "$(owns gold "$rita" BVC)" 3 "what was sent on without a fee"

# a route to a closing subchain does not begin
expect 1 by_rita "$rita" 1 --asset BVC --chain gold --to-chain silver
has "$err" "nothing was sent, because silver is closing"
same "$(owns gold "$rita" BVC)" 3 "what stayed on gold"

# the second leg is pending, so sending the amount on would pay twice
# shellcheck disable=SC2317
stops_in_second_leg()
{
    run by_rita "$rita" 1 --asset BVC --chain silver --to-chain gold --request-id slow --timeout 1s
    grep -q -e "--chain main --to-chain gold" err.txt
}
stop_node KILL 3
until_true 60 stops_in_second_leg || fail "the second leg is not sent: $err"
has "$err" "still pending" "the same --request-id"
same "$(grep -c "send it on" err.txt)" 0 "advice to send it on"
finish
