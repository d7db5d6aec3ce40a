#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_light.sh - an ordinary node in little memory: the wallet's commands work
# through it, and a data node that shows a wrong balance or an old block is
# named, while the right answer comes from another one.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

light=
port=$(reserve_ports)
VTCHAIN_NODE=127.0.0.1:$port
export VTCHAIN_NODE

state=.ready # what start_light waits for
# used by until_true
# shellcheck disable=SC2317
answers()
{
    vtchain status --json 2>/dev/null | satisfies "$state"
}

# start_light ADDRESS,... [OPTION...]: a new one, which has asked them all once
start_light()
{
    addresses=$1
    shift
    "$vtchain" light --connect "$addresses" "$@" \
        --genesis "$net/chains/main.ini" --data light --listen "$VTCHAIN_NODE" --lag-max 2s >light.log 2>&1 &
    light=$!
    checks=$((checks + 1))
    until_true 30 answers || fail "no ordinary node: $(cat light.log)"
}

stop_light()
{
    kill "$light"
    wait "$light"
    same "$?" 0 "an ordinary node's end: $(tail -n 3 light.log)"
}

# used by until_true
# shellcheck disable=SC2317
says()
{
    grep -q "$@" light.log
}

token_of()
{
    vtchain account show "$1" --json |
        jq -r '.balances[] | select(.symbol == "BVC") | .amount'
}

make_net
for n in 1 2; do
    sed -i 's/^roles .*/roles = consensus, data, coordinator/' \
        "$net/node$n/node.ini"
done
# Only a chain with this scheme takes payments to 0x addresses.
sed -i 's/^signatures .*/&, secp256k1/' "$net/chains/main.ini"
rm -rf "$net"/node*/data "$net"/node*/*.votes
start_all
ready 1 2 3 4
python3 "$VT_TEST_SRC_DIR/tests/system/relay.py" "$(api_of 1)" relay &
until_true 30 test -s relay || fail "no relay"
relay=$(cat relay)
alice=$(vtchain key address alice --keys "$net/keys")
carol=$(vtchain key address carol --keys "$net/keys")
had=$(vtchain account show "$carol" --json --node "$(api_of 2)" |
    jq -r '.balances[] | select(.symbol == "BVC") | .amount')

# ---- the wallet through it ---------------------------------------------------
start_light "$relay,$(api_of 2)"
same "$(token_of "$carol") $had" "200000000 200000000" "before the first block"
run vtchain tx send "$carol" 7 --nonce next --key alice --keys "$net/keys" --json
same "$code" 0 "a transfer: $out$err"
same "$(json .stage)" final "its stage"
id=$(json .id)
run vtchain tx show "$id" --json
same "$(json .where) $(json .receipt.code) $(json .tx.amount)" "final done 7" \
    "a transaction: $out"
same "$(json '.outcome | [.payments, .payments_unknown, .says.en] | tojson')" \
    "[null,\"light_node\",\"$(json .tx.sender) sent 7 BVC to $carol.\"]" "its outcome"
run vtchain tx show "$id" --proof
printf '%s\n' "$out" >proof.json
expect 0 vtchain tx verify proof.json --genesis "$net/chains/main.ini"
got=$(python3 -c "from decimal import *; print(Decimal('$had') + 7 - Decimal('0.00007'))")
same "$(token_of "$carol")" "$got" "what carol has"
expect 0 vtchain account show "$carol" --proof
run vtchain asset register GOLD --name Gold --decimals 2 --supply-max 1000 --nonce next \
    --key alice --keys "$net/keys" --json
same "$code" 0 "an asset: $out$err"
expect 0 vtchain asset issue "$carol" 12.5 "$alice/GOLD" --nonce next --key alice --keys "$net/keys"
expect 0 vtchain asset show "$alice/GOLD"
has "$out" "12.5" "1000"
expect 0 vtchain account show "$carol"
has "$out" "12.5" GOLD
has "$err" "a light node cannot prove them"
expect 1 vtchain account holds "$carol"
has "$err" "nothing proves the result"
expect 1 vtchain tx send "$carol" 999999999999 --key alice --keys "$net/keys"
has "$err" "not enough funds"
expect 0 vtchain block show
for api in "$VTCHAIN_NODE" "$(api_of 2)"; do
    expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" "$api" "$id"
done
expect 1 vtchain stake show "$carol"
has "$err" "ask a data node"
expect 1 vtchain tx show "$(printf '0%.0s' $(seq 64))"

# 16 MiB is what it may take; the sanitizers' own memory is not ours
memory=$(awk '/VmHWM/ { print $2 }' "/proc/$light/status")
if ! grep -q '^#define VT_SANITIZER' \
    "$VT_TEST_BUILD_DIR/packaging/autotools/config.h"; then
    checks=$((checks + 1))
    [ "$memory" -le 16384 ] || fail "an ordinary node took $memory KiB"
fi

# ---- a wrong balance ---------------------------------------------------------
echo balance >relay.mode
same "$(token_of "$carol")" "$got" "what carol has, for all a liar says"
has "$(cat light.log)" "$relay" "gave an invalid response" "other balances"
run vtchain peers --json
same "$(jq -r '.[] | select(.score == 0) | .address' out.txt)" "$relay" \
    "the liar among the data nodes"
stop_light

# ---- a transaction left out of a list ----------------------------------------
sent_by_alice()
{
    vtchain tx list "$alice" --json "$@" | jq -c '[.txs[].tx.id]'
}
in_step main
all=$(sent_by_alice --node "$(api_of 2)")
echo omit >relay.mode
start_light "$relay,$(api_of 2)"
checks=$((checks + 1))
[ "$(sent_by_alice --node "$relay")" != "$all" ] || fail "nothing is left out"
same "$(sent_by_alice)" "$all" "what alice sent, for all that is left out"
has "$(cat light.log)" "leaves out the transaction of $alice with nonce"
# what somebody else sent has no nonce of its own: another node knows of it
stop_light
start_light "$relay,$(api_of 2)"
of_carol=$(vtchain tx list "$carol" --json --node "$(api_of 2)" | jq -c '[.txs[].tx.id]')
same "$(vtchain tx list "$carol" --json | jq -c '[.txs[].tx.id]')" "$of_carol" \
    "what carol got, for all that is left out"
has "$(cat light.log)" "leaves out a transaction of block"
same "$(vtchain tx list --asset "$(vtchain asset show "$alice/GOLD" --json |
    jq -r .id)" --json | jq '.txs | length')" 2 "transactions about GOLD"
stop_light

# ---- a payment to the 0x form of an account that uses only request ids --------
bob=$(vtchain key address bob --keys "$net/keys")
from_node2()
{
    vtchain "$@" --keys "$net/keys" --json --node "$(api_of 2)"
}
expect 0 from_node2 tx send "$(from_node2 evm address "$bob" | jq -r .ethereum_address)" 1 --key alice
expect 0 from_node2 tx send "$alice" 1 --key bob
in_step main
start_light "$relay,$(api_of 2)"
same "$(vtchain tx list "$bob" --json | jq -c '[.txs[].tx.id]')" \
    "$(vtchain tx list "$bob" --json --node "$(api_of 2)" | jq -c '[.txs[].tx.id]')" "the payments to both forms"
has "$(cat light.log)" "leaves out a transaction of block"
stop_light

# ---- a transaction that comes while a list is on its way ----------------------
echo slow >relay.mode
start_light "$relay,$(api_of 2)"
vtchain tx list "$carol" --json >list.txt &
list=$!
checks=$((checks + 1))
until_true 30 test -e relay.held || fail "nobody asked for a list"
run vtchain tx send "$carol" 1 --key alice --keys "$net/keys" \
    --node "$(api_of 3)" --json
same "$code" 0 "a transfer meanwhile: $out$err"
in_step main
expect 0 vtchain chain status main # now the relay has shown the newer block
rm relay.held
wait "$list"
same "$?" 0 "a list that took its time"
got=$(python3 -c "from decimal import *; print(Decimal('$got') + 1 - Decimal('0.00001'))")
checks=$((checks + 1))
! says "gave an invalid response" || fail "an honest node is blamed: $(cat light.log)"
stop_light

# ---- a refusal after a lost answer --------------------------------------------
echo lose >relay.mode
start_light "$relay,$(api_of 2)"
run vtchain tx send "$carol" 999999999999 --key alice --keys "$net/keys" --timeout 2s --json
same "$(json .error.code)" time_over "the first node may hold it: $out"
stop_light
start_light "$relay"
run vtchain tx send "$carol" 1 --key alice --keys "$net/keys" --timeout 2s --json
same "$(json .error.code)" time_over "the only node may hold it: $out"
has "$(json .error.message)" "may have the transaction" "$relay" "vtchain tx wait"
stop_light
echo busy >relay.mode
run vtchain tx send "$alice" 1 --key alice --keys "$net/keys" --node "$relay" --json
same "$(json .error.code)" time_over "a busy node has received it: $out"
expect 0 vtchain tx wait --node "$(api_of 2)" "$(json .error.message | grep -oE '[0-9a-f]{64}')"
echo behind >relay.mode
run vtchain tx send "$alice" 1 --key alice --keys "$net/keys" --node "$relay" --json
same "$(json .error.code)" nonce_gap "another node refuses what one has received: $out"
has "$(json .error.message)" "not known yet"
expect 0 vtchain tx wait --node "$(api_of 2)" "$(json .error.message | grep -oE '[0-9a-f]{64}' | head -n 1)"
echo stall >relay.mode
start_light "$(api_of 2),$relay"
run vtchain tx send "$carol" 999999999999 --key alice --keys "$net/keys" --timeout 2s --json
same "$(json .error.code)" time_over "the second node may yet take it: $out"
stop_light
stop_node TERM 4
start_light "$(api_of 4),$(api_of 2)"
expect 1 vtchain tx send "$carol" 999999999999 --key alice --keys "$net/keys"
has "$err" "not enough funds"
stop_light
start_node 4
ready 4

# ---- an old block ------------------------------------------------------------
echo honest >relay.mode
start_light "$relay,$(api_of 2)"
expect 0 vtchain account show "$carol"
echo stale >relay.mode
run vtchain tx send "$carol" 1 --key alice --keys "$net/keys" \
    --node "$(api_of 3)" --json
same "$code" 0 "a transfer nobody tells of: $out$err"
checks=$((checks + 1))
until_true 30 says "$relay.*is behind" || fail "not named: $(cat light.log)"
same "$(token_of "$carol")" \
    "$(python3 -c "from decimal import *; print(Decimal('$got') + 1 - Decimal('0.00001'))")" \
    "what carol has now"

# ---- an idle chain whose nodes start again -----------------------------------
has=$(token_of "$carol")
stop_all KILL
start_all
ready 1 2 3 4
checks=$((checks + 1))
until_true 30 answers || fail "not back: $(cat light.log)"
same "$(token_of "$carol")" "$has" "what carol has after a restart of all"

# ---- nobody left to ask ------------------------------------------------------
stop_node KILL 2
expect 1 vtchain account show "$carol"
has "$err" "no data node is left" "$relay" "$(api_of 2)"
stop_light

# ---- more of them from the directory -----------------------------------------
# used by until_true
# shellcheck disable=SC2317
knows()
{
    vtchain peers --json | jq -e "any(.[]; .name == \"$1\" and .connected)"
}
# used by until_true
# shellcheck disable=SC2317
serves()
{
    vtchain chain directory main --node "$(api_of 3)" --json |
        jq -e "any(.[]; .name == \"$1\")"
}
checks=$((checks + 1))
until_true 30 serves node4 || fail "node4 is not in the directory"
start_light "$(api_of 3)" --ca "$net/ca/ca.crt"
checks=$((checks + 1))
until_true 30 knows node4 || fail "not found: $(cat light.log)"
stop_node KILL 3
expect 0 vtchain account show "$carol"
stop_light
# whose authority is another one learns of nobody, and blames nobody
expect 0 vtchain ca init rival --no-password --ca rival
# Two of four validators are down: it serves reads, but is not ready.
state='.reason | test("cannot reach a quorum")'
start_light "$(api_of 4)" --ca rival/trust.crt
expect 0 vtchain account show "$carol"
checks=$((checks + 1))
! says "gave an invalid response" || fail "an honest node is blamed: $(cat light.log)"
stop_light
finish
