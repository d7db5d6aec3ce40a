#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# compound.sh - atomic actions and sponsors through the commands, on a real node.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

start_contract_net dynamic
stop_node TERM 1
sed -i 's/^roles.*/&, coordinator/' "$net/node1/node.ini"
start_node 1
ready 1
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
expect 0 vtchain key new newcomer --no-password
for name in alice newcomer; do
    expect 0 vtchain account show "$(vtchain key address $name)" --chain trade --json
    json .address >$name.address
done
alice=$(cat alice.address) newcomer=$(cat newcomer.address)
expect 0 vtchain contract new counter
expect 0 vtchain contract deploy counter --chain trade --key alice --json
counter=$(json .contract)

count()
{
    vtchain contract query "$counter" get --chain trade --json | jq -r .result
}

# as_newcomer CODE WORDS COMMAND...: on the chain that has fees.
as_newcomer()
{
    want=$1 words=$2
    shift 2
    expect "$want" vtchain "$@" --chain trade --key newcomer
    has "$out$err" "$words"
}

echo "== a sponsor pays for an account without funds"
as_newcomer 1 no_fee_funds contract call "$counter" add 1
as_newcomer 1 no_sponsorship contract call "$counter" add 1 --sponsor "$alice"
refused 4 "--contracts is empty" vtchain sponsor set 5 --anybody --contracts '' --key alice
refused 4 "--role is one name" vtchain sponsor set 5 --role a,b --key alice
refused 4 "say whose fees" vtchain sponsor set 5 --contracts "$counter" --key alice
refused 4 "say whose fees" vtchain sponsor set 5 --anybody --role a --key alice
expect 0 vtchain sponsor set 5 --accounts "$alice" --chain trade --key alice
as_newcomer 1 not_sponsored contract call "$counter" add 1 --sponsor "$alice"
expect 0 vtchain sponsor set 5 --accounts "$newcomer" --contracts "$counter" \
    --chain trade --key alice
has "$err" "ends your earlier offer, with 5" "stop paying for $(vtchain key address alice --subchain)"
expect 0 vtchain sponsor accounts "$alice" --chain trade
has "$out" "$newcomer"
as_newcomer 0 result contract call "$counter" add 1 --sponsor "$alice" --json
id=$(json .id) fee=$(json .receipt.fee)
same "$(json .result)" 1 "the call's result"
expect 0 vtchain sponsor list "$alice" --chain trade --json
same "$(json '.items[0] | .account + " " + .paid')" "$newcomer $fee" "what was paid"
expect 0 vtchain tx show "$id" --chain trade --json
same "$(json '.tx | [.sponsor, .actions[0].action.contract] | join(" ")')" \
    "$alice $counter" "the decoded transaction"
for address in "$alice" "$counter"; do
    call_rpc tx.list "{\"chain\": \"trade\", \"address\": \"$address\"}"
    has "$out" "$id"
done
as_newcomer 1 not_sponsored notary add "$id" --sponsor "$alice"

echo "== what the sponsor no longer pays is dropped, but not called rejected"
# shellcheck disable=SC2317
waiting_are()
{
    [ "$(vtchain chain status trade --json | jq .mempool_count)" = "$1" ]
}
# It waits behind a gap. On a slow machine, its timeout may end before the drop.
for timeout in 1s 4s 16s 64s; do
    expect 0 vtchain sponsor set 5 --anybody --chain trade --key alice
    expect 0 vtchain sponsor show "$alice" --chain trade --json
    same "$(json .value.role)" "*" "an offer to anybody"
    vtchain notary add "$id" --sponsor "$alice" --chain trade --key newcomer \
        --nonce 9 --timeout $timeout --json >dropped.json 2>dropped.err &
    client=$!
    until_true 60 waiting_are 1
    expect 0 vtchain sponsor set 0 --chain trade --key alice
    until_true 60 waiting_are 0
    wait $client
    ! grep -q "was dropped" dropped.json || break
done
same "$(jq -r .error.code dropped.json)" time_over "the code of a dropped one"
has "$(cat dropped.json)" "may have the transaction" "was dropped" "sponsors nobody"
as_newcomer 1 no_sponsorship contract call "$counter" add 1 --sponsor "$alice"

echo "== actions in a file take effect together"
expect 0 vtchain tx send "$newcomer" 1 TGAS --chain trade --key alice --add-to order
expect 0 vtchain contract call "$counter" add 2 --chain trade --key alice --add-to order
expect 0 vtchain contract call "$counter" add 3 --chain trade --key alice --add-to order --json
same "$(json .actions) $(count)" "3 1" "nothing is sent yet"
refused 4 "order:1: this action is not for chain main" vtchain tx compound order --key alice
{
    printf '\357\273\277# An order\r\n\r\n'
    sed 's/$/ \r/' order
} >saved
expect 0 vtchain tx compound saved --chain trade --key alice --json
same "$(json .result) $(count)" "6 6" "both calls ran"
expect 0 vtchain tx trace "$(json .id)" --chain trade --json
same "$(json '[.steps[] | select(.step == "call")] | length')" 2 "calls in the trace"

expect 0 vtchain tx send "$newcomer" 900,000,000,000 TGAS --chain trade --key alice --add-to order
refused 1 "action 4 failed" vtchain tx compound order --chain trade --key alice
has "$err" "nothing was sent" "not enough funds"
refused 1 "action 4 failed" vtchain tx compound order --chain trade --key alice --gas 90000000
has "$err" "its fee was charged"
same "$(count)" 6 "the calls were undone"

cp counter/contract.ini other
refused 4 "other:1: this is not an action" vtchain tx send "$newcomer" 1 --key alice --add-to other
same "$(cat other)" "$(cat counter/contract.ini)" "another file is left alone"
: >empty
refused 4 "has no actions" vtchain tx compound empty --key alice

echo "== the examples run as printed"
expect 0 vtchain tx send "$newcomer" 3 --key alice --add-to daily
expect 0 vtchain tx compound daily --key alice
refused 4 "may have been sent already" vtchain tx send "$newcomer" 4 --key alice --add-to daily
expect 0 vtchain tx send "$newcomer" 1 --key alice --add-to order.actions
expect 0 vtchain tx send "$newcomer" 1 --key bob --sponsor "$alice" --dry-run
vtchain help --json | jq -r '.commands[].example' |
    grep -E '^vtchain (sponsor|tx compound) ' >examples
same "$(wc -l <examples)" 5 "examples"
while read -r example; do
    expect 0 sh -c "$example"
done <examples
expect 0 vtchain tx send "$newcomer" 1 --key bob --sponsor "$alice"
finish
