#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_request_ids.sh - workers that share one key pay each order once, although
# all amounts are equal, all of them send every order, and a node is killed.
# Then the other outcomes of a request id.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

orders=12
make_net
sed -i 's/^roles .*/&, coordinator/' "$net/node1/node.ini"
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
start_all
ready 1 2 3 4
expect 0 vtchain key new shop --no-password
shop=$(vtchain key address shop)

pay()
{
    vtchain tx send "$shop" "$@" --key alice --json
}

# work NODE: sends every order until it has the outcome.
work()
{
    for order in $(seq "$orders"); do
        until pay 1 --request-id "order-$order" --node "$(api_of "$1")" \
            --timeout 10s >"answer$1.json" 2>>"worker$1.log"; do
            load_goes_on || return
        done
        jq -r --arg order "$order" '[$order, .id, .stage] | join(" ")' \
            "answer$1.json" >>"paid$1.txt"
    done
}

# used by until_true
# shellcheck disable=SC2317
has_paid()
{
    [ "$(wc -l <"paid$1.txt")" -ge "$2" ]
}

# account NAME FILTER
account()
{
    run vtchain account show "$(vtchain key address "$1")" --json
    json "$2"
}

for worker in 1 2 3 4; do
    touch "paid$worker.txt"
    work "$worker" &
done
until_true 60 has_paid 2 3
stop_node KILL 2
expect 0 vtchain tx send "$(vtchain key address bob)" 1 --key alice
start_node 2
for worker in 1 2 3 4; do
    until_true 120 has_paid "$worker" "$orders"
    same "$(cat "paid$worker.txt")" "$(cat paid1.txt)" "reports of worker $worker"
done
same "$(grep ' final$' paid1.txt | cut -d ' ' -f 2 | sort -u | wc -l)" "$orders" \
    "final transactions"
in_step main
same "$(account shop '.balances[0].amount')" 11.99988 "twelve payments, less the burn"
same "$(account alice .nonce)" 0 "nonces used"

# ---- a repeat, and another intent --------------------------------------------

first_id=$(sed -n '1s/^1 \(.*\) final$/\1/p' paid1.txt)
expect 0 pay 1 --request-id order-1 --fee 0
same "$(json '[.id, .repeated, .receipt.code] | join(" ")')" "$first_id true done" "a repeat"
expect 0 vtchain tx send "$shop" 1 --key alice --request-id order-1
has "$err" "an earlier transaction has this request id"
expect 1 pay 2 --request-id order-1
has "$out" request_conflict "$first_id"
expect 0 vtchain tx show "$first_id" --json
call_rpc ledger.request "$(json '{chain: "main", sender: .tx.sender, id: .tx.request_id}')"
same "$(json .result.value.tx)" "$first_id" "the ledger's entry"

# The first transaction has spent what its repeat would need.
bob=$(vtchain key address bob)
expect 0 vtchain tx send "$bob" 11 --key shop --request-id order-1
expect 0 vtchain tx send "$bob" 11 --key shop --request-id order-1 --json
same "$(json .repeated)" true "a repeat without funds"
expect 0 vtchain tx send "$bob" 0.9 --key shop --add-to actions.txt
expect 0 vtchain tx compound actions.txt --key shop --request-id both
expect 0 vtchain tx compound actions.txt --key shop --request-id both --json
same "$(json .repeated)" true "a repeat that a simulation would refuse"

# ---- a failure stays one -----------------------------------------------------

expect 1 vtchain tx compound actions.txt --key shop --request-id late --gas 1000000
has "$err" "without effect"
expect 0 pay 5
expect 1 vtchain tx compound actions.txt --key shop --request-id late
has "$err" "an earlier transaction has this request id" "without effect"

# ---- an expiry, on an idle chain ---------------------------------------------

expect 0 pay 1 --request-id slow --request-expiry 1ms --dry-run
raw=$(json .raw)
expect 1 vtchain tx submit "$raw" --json
has "$out" request_expired
expect 1 vtchain tx submit "$raw" --json
has "$out" request_expired
expect 0 pay 1 --request-id slow
same "$(json .repeated)" null "an expired attempt leaves its key free"

# ---- without a key -----------------------------------------------------------

# lasts MINUTES: the transaction in the last answer expires after about that long.
lasts()
{
    expect 0 vtchain tx show "$(json .id)" --json
    same "$(json '.tx.request_expires_ms / 60000 - now / 60 | ceil')" "$1" "minutes until the expiry"
}

expect 0 vtchain key new till --no-password
till=$(vtchain key address till)
sign()
{
    vtchain tx send "$till" 1 --key alice --dry-run "$@"
}

expect 0 vtchain tx send "$till" 1 --key alice --json
lasts 5
first=$(sign) second=$(sign)
expect 0 vtchain tx submit "$first"
expect 0 vtchain tx submit "$second" --json
lasts 1439
expect 6 vtchain tx submit "$second"
has "$err" "was submitted before"
first=$(sign --nonce 0) second=$(sign --nonce next)
expect 0 vtchain tx submit "$first"
expect 1 vtchain tx submit "$second"
has "$err" replay
first=$(sign --request-id twice) second=$(sign --request-id twice)
expect 0 vtchain tx submit "$first"
expect 6 vtchain tx submit "$second"
expect 1 vtchain tx submit "$(sign --request-expiry 1ms)"
has "$err" request_expired
same "$(account till '.balances[0].amount')" 4.99995 "each payment that was reported"

# ---- a multisig account, and a light node ------------------------------------

expect 0 vtchain key multisig board alice bob --threshold 1
expect 0 vtchain tx send "$(vtchain key address board)" 2 --key alice
expect 0 vtchain tx send "$shop" 1 --key board --request-id one --unsigned one.tx
expect 0 vtchain tx sign one.tx --key bob --out bob.sig
has "$err" request_id "expires 2"
expect 1 vtchain tx send "$shop" 1 --key board --request-id two --request-expiry 2d --unsigned two.tx
has "$err" "at most 1d"
expect 0 vtchain tx send "$shop" 1 --key board --request-id two --request-expiry 1ms --unsigned two.tx
expect 0 vtchain tx sign two.tx --key bob --out two.sig
has "$err" "the transaction has expired"
for name in equal1 equal2; do
    expect 0 vtchain tx send "$till" 0.25 --key board --unsigned $name.tx
    expect 0 vtchain tx sign $name.tx --key bob --out $name.sig
done
for name in equal1 equal2; do
    expect 0 vtchain tx submit "$(vtchain tx combine $name.tx $name.sig)" --json
    lasts 1439
done
expect 0 vtchain tx combine one.tx bob.sig
expect 0 vtchain tx submit "$out"

in_step main
light=127.0.0.1:$(reserve_ports)
"$vtchain" light --connect "$(api_of 1),$(api_of 3)" --genesis "$net/chains/main.ini" \
    --data light --listen "$light" >light.log 2>&1 &
until_true 30 vtchain account show "$shop" --node "$light"
expect 0 pay 1 --request-id order-1 --node "$light"
same "$(json '[.id, .repeated, .receipt.code] | join(" ")')" "$first_id true done" \
    "a proven repeat"
expect 0 pay 1 --node "$light"

# ---- a node that invents the first transaction -------------------------------

python3 "$VT_TEST_SRC_DIR/tests/system/relay.py" "$VTCHAIN_NODE" relay &
until_true 30 test -s relay || fail "no relay"
relay=$(cat relay)
echo first >relay.mode

# offer COPIED CHAIN KEY REQUEST_ID [FILTER]: does a repeat copy the height from
# such a transaction, which the jq filter has changed?
offer()
{
    expect 0 vtchain chain switch "$2" --to raft --at 777777 --key "$3" --request-id "$4" \
        --dry-run --json
    json "${5:-.}" >relay.first
    expect 0 vtchain chain switch main --to raft --at +5 --key alice --request-id switch \
        --dry-run --json --node "$relay"
    # These are the bytes of 777777.
    same "$(json '.raw | contains("31de0b0000000000")')" "$1" "the height is copied from '$*'"
}
offer true main alice switch
offer false main bob switch
offer false main alice other
offer false trade alice switch
offer false main alice switch '.id = "00" * 32'
offer false main alice switch '.raw |= .[:-16] + "00" * 8'

# ---- a node with another time ------------------------------------------------

echo ahead >relay.mode
# With that hour, the expiry is more than a day away. Only the second name
# makes the command use libcurl.
for node in "$relay" "localhost:${relay#*:}"; do
    expect 1 pay 1 --request-id clock --request-expiry 1410m --node "$node"
    has "$out" request_too_early
done

echo future >relay.mode
expect 1 pay 1 --request-id clock --node "$relay"
has "$out" clock_skew "minutes ahead of this machine's"
expect 0 pay 1 --node "$relay" --nonce next --dry-run

# ---- limits ------------------------------------------------------------------

expect 1 pay 1 --request-id far --request-expiry 2d
has "$out" request_too_early
expect 2 pay 1 --request-id ''
expect 2 pay 1 --request-id one --nonce 7
expect 2 pay 1 --request-id one --add-to more.txt
expect 2 pay 1 --request-expiry 1m --valid-for 9
expect 2 pay 1 --nonce last
same_state main
# The SDKs' types are generated from this description of the answers.
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" "$VTCHAIN_NODE" "$first_id"
finish
