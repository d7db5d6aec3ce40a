#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# exchange.sh - the commands and methods of the exchange and the rates, on a
# subchain with fees.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

start_contract_net dynamic
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
expect 0 vtchain key new merchant --no-password

trade()
{
    vtchain "$@" --chain trade
}

# balance_of KEY SYMBOL
balance_of()
{
    trade account show "$(vtchain key address "$1")" --json |
        jq -r --arg s "$2" '[.balances[] | select(.symbol == $s) | .amount][0] // "0"'
}

alice=$(vtchain key address alice)
for symbol in GOLD WOOL; do
    expect 0 trade asset register $symbol --name $symbol --decimals 2 --key alice
    for key in alice bob; do
        expect 0 trade asset issue "$(vtchain key address $key)" 1000 "$alice/$symbol" --key alice
    done
done
gold=$alice/GOLD wool=$alice/WOOL

echo "== orders"
refused 1 "no market yet" trade exchange book TRD TGAS
refused 1 "have no market" trade pay merchant 1 TRD --with TGAS --key bob
expect 0 trade exchange sell 10 TRD --for TGAS --price 2.5 --id 7 --key alice
refused 1 "your own orders" trade pay alice 1 TRD --with TGAS --quote --key alice
refused 1 "your own orders" trade pay merchant 1 TRD --with TGAS --key alice
expect 0 trade exchange sell 5 trd --for tgas --price 2,6 --id 8 --key alice --json
sent=$(json .id)
expect 0 trade tx show "$sent" --json
same "$(json '.tx | [.id, .order_id, .quantity, .price] | join(" ")')" "$sent 8 5 2.6" "an order as JSON"
expect 0 trade exchange buy 4 TRD --with TGAS --price 2.7 --key bob --json
same "$(json '.events[0].fields | .price + " " + .total')" "2.5 1000000000" "a trade"
expect 0 trade tx show "$(json .id)"
has "$out" "placed an order to buy 4 TRD with TGAS, spending 10 TGAS, receiving 4 TRD." \
    "10 TGAS from escrow to vs1" "4 TRD from escrow" "(fee)"
repeats trade exchange buy 1 TRD --with TGAS --price 2 --expires 1h --key bob
repeats trade exchange buy 7 TRD --with TGAS --key bob
same "$(json '[.traded, .symbol, .resting, .cancelled, .reason] | join(" ")')" "6 TRD 0 1 unfilled" \
    "a market order stops at its slippage"
expect 0 trade exchange book TGAS TRD --json
same "$(json '[.bids[], .asks[] | .price + "x" + .quantity] | join(" ")')" "2x1 2.6x5" "the book"
expect 0 trade exchange ticker TRD TGAS --json
same "$(json '[.bid, .ask, .market.last_price, .day.volume] | join(" ")')" "2 2.6 2.5 10" "the ticker"
expect 0 trade exchange candles TRD TGAS --interval day --json
same "$(json '[.[].trades] | add')" 2 "the candles"
expect 0 trade exchange trades TRD TGAS --json
same "$(json '[.trades[] | "\(.number) \(.side) \(.quantity) \(.price)"] | join(", ")')" \
    "2 buy 6 2.5, 1 buy 4 2.5" "the trades"
for view in markets "book TRD TGAS" "trades TRD TGAS" "ticker TRD TGAS" "candles TRD TGAS" "orders alice"; do
    # shellcheck disable=SC2086
    expect 0 trade exchange $view
    has "$out" "2."
done
refused 4 "exchange sell QUANTITY TRD --for TGAS" trade exchange buy 1 TGAS --with TRD --price 1 --key bob
refused 4 "8 significant digits" trade exchange buy 1 TRD --with TGAS --price 1.123456789 --key bob
refused 2 "needs --price" trade exchange sell 1 TRD --for TGAS --spread 1 --key bob
refused 1 "nothing was sent" trade exchange buy 9000 TRD --with TGAS --price 2 --key bob
refused 1 "open order with this id" trade exchange sell 1 TRD --for TGAS --price 9 --id 8 --key alice

echo "== a market's direction and terms, and what becomes of an order"
refused 1 "only the issuer" trade exchange set TRD "$gold" --tick 1 --key bob
expect 0 trade exchange set TRD "$gold" --tick 0.5 --minimum 1 --key alice
has "$err" "market.tick: not set -> 0.5 GOLD"
expect 0 trade exchange markets --json
same "$(json '[.[] | "\(.quote_symbol) \(.tick) \(.minimum)"] | sort | join(", ")')" \
    "GOLD 0.5 1, TGAS 0 0" "the terms"
refused 1 "market's tick" trade exchange sell 2 TRD --for "$gold" --price 900.1 --key alice
refused 1 "market's minimum" trade exchange sell 0.5 TRD --for "$gold" --price 900 --key alice
expect 0 trade exchange sell 1 TRD --for "$gold" --price 2 --key bob --json
same "$(json '[.traded, .resting, .cancelled] | join(" ")')" "0 1 0" "an order that rests"
expect 0 trade exchange sell 1 TRD --for "$gold" --price 2 --key alice
expect 0 trade exchange buy 1.5 TRD --with "$gold" --price 2.5 --key alice
has "$(echo "$out" | tr -s ' \n' ' ')" \
    "traded 1 resting 0 cancelled 0.5 because it is too small" "own orders cancelled 1"
expect 0 trade exchange sell 1 TRD --for "$gold" --price 2 --key alice
# Programs for rule version 2 ask like this, and rely on the direction.
expect 0 trade exchange ticker "$gold" TRD --json
same "$(json '[.inverted, .market.base_symbol, .market.last_price, .bid, .ask, .day.volume] | map(tostring) | join(" ")')" \
    "true GOLD 0.5 0.5 null 2" "the inverted ticker"
expect 0 trade exchange book "$gold" TRD --json
same "$(json '[.bids[] | .price + "x" + .quantity] | join(" ")')" 0.5x2 "the inverted book"
expect 0 trade exchange trades "$gold" TRD --json
same "$(json '.trades[] | "\(.side) \(.quantity) \(.price)"')" "sell 2 0.5" "the inverted trades"
expect 0 trade exchange candles "$gold" TRD
has "$err" "candles of TRD"
expect 0 trade exchange ticker TRD "$gold" --json
same "$(json '.market.base_symbol + " " + .ask')" "TRD 2" "the ticker in the market's direction"
expect 0 trade exchange sell 2 "$gold" --for TRD --key bob --json
same "$(json '[.traded, .symbol, .events[0].fields.price] | join(" ")')" "2 GOLD 2" "a converted order"
before=$(balance_of bob GOLD)
expect 0 trade exchange sell 2 "$gold" --for TRD --spread 1 --price 0.5 --key bob
expect 0 trade exchange set "$gold" TRD --key alice
has "$err" "market.pair: TRD at prices in GOLD -> GOLD at prices in TRD" "0.5 GOLD -> none" "1 TRD -> none" \
    "All orders of the market, market.orders: open -> cancelled"
same "$(balance_of bob GOLD)" "$before" "the balance after the market was turned round"

echo "== rates from a price server, and a payment through the token"
mkdir prices
echo '{"gold": {"usd": 40.0}, "wool": [{"usd": "2.00"}]}' >prices/now.json
python3 -u -m http.server --bind 127.0.0.1 --directory prices 0 >server.log 2>&1 &
server=$!
expect 0 until_true 60 grep -q 'port [0-9]' server.log
url=http://127.0.0.1:$(sed -n 's/.*port \([0-9]*\).*/\1/p' server.log)
expect 0 trade exchange sell 100 "$gold" --for TRD --spread 0.5% --price 1 --key alice
expect 0 trade exchange buy 500 "$wool" --with TRD --spread 1 --price 10 --key alice
refused 1 "stale" trade pay merchant 2 "$gold" --with "$wool" --key bob
refused 1 "feeders that the governors named" trade rates feed TRD=0.5 --key alice
expect 0 trade rates feeders "$alice" --key alice
refused 4 "say nobody" trade rates feeders '' --key alice
expect 0 trade rates feeders nobody --key alice
expect 0 trade rates list
has "$out" "no feeders"
expect 0 trade rates feeders "$alice" --max-age 1h --key alice
refused 1 "HTTP status 404" trade rates feed "$gold=$url/none?secret#gold.usd" --key alice
same "$(echo "$err" | grep -c secret)" 0 "a query in an error"
refused 1 "'gold.eur' is absent" trade rates feed "$gold=$url/now.json#gold.eur" --key alice
expect 0 trade rates feed TRD=0.5 "$gold=$url/now.json#gold.usd" "$wool=$url/now.json#wool[0].usd" --key alice
has "$out" "TRD 0.5, GOLD 40, WOOL 2"
kill "$server"
expect 0 trade pay merchant 2 "$gold" --with "$wool" --quote --key bob --json
same "$(json '.cost + " " + .cost_at_rate')" "40.61 40" "the quote"
refused 1 "more than its limit" trade pay merchant 2 "$gold" --with "$wool" --limit 40.60 --key bob
expect 0 trade pay merchant 2 "$gold" --with "$wool" --memo "invoice 1" --key bob --request-id 1
has "$err" "2 GOLD cost 40.61 WOOL"
has "$(echo "$out" | tr -s ' \n' ' ')" "spent 40.61 asset WOOL"
same "$(echo "$out" | grep -c "^result\|^event")" 0 "lines in smallest units"
same "$(balance_of merchant GOLD) $(balance_of bob WOOL)" "2 959.39" "the balances"
expect 0 trade rates feed "$gold=50" --key alice
expect 0 trade rates list --json
same "$(json '.rates[] | select(.symbol == "GOLD") | .state')" paused "after a jump"
refused 1 "paused after a jump" trade pay merchant 2 "$gold" --with "$wool" --key bob
expect 0 trade pay merchant 2 "$gold" --with "$wool" --memo "invoice 1" --key bob --request-id 1 --json
same "$(json '"\(.repeated) \(.spent)"')" "true 40.61" "a repeat without a quote"
refused 1 request_conflict trade pay merchant 3 "$gold" --with "$wool" --memo "invoice 1" --key bob --request-id 1
refused 1 "TRD is a native asset" trade asset issue "$alice" 1 TRD --key alice
repeats trade rates feed TGAS=0.5 --key alice
refused 1 "give --limit" trade pay merchant 1 TRD --with TGAS --key bob
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --exchange "$VTCHAIN_NODE" "$alice"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --events \
    "$VTCHAIN_NODE" trade Trade

echo "== a contract pays and places orders"
expect 0 vtchain contract new shop
cp "$VT_TEST_SRC_DIR/core/modules/exchange/tests/shop.js" shop/contract.js
ledger=$(grep -o 'vt1qqq[a-z0-9]*' "$VT_TEST_SRC_DIR/docs/exchange.md")
expect 0 trade contract deploy shop "$ledger" --key alice --json
shop=$(json .contract)
expect 0 trade contract call "$shop" fund --value 10 --asset TGAS --key alice
merchant=$(vtchain key address merchant)
expect 0 trade contract call "$shop" payOut "$merchant" 10000 1 --key bob --json
same "$(json .result) $(json '.events | length')" "ActionFailed: over_limit 0" "a refusal"
expect 0 trade contract call "$shop" payOut "$merchant" 10000 300000000 --key bob --json
same "$(json .result) $(json '.events[0].name')" "spent 260000000 Trade" "a contract's payment"
expect 0 trade contract call "$shop" bid buy --key bob
expect 0 trade exchange orders "$shop" --json
same "$(json '.[0].escrow')" 0.1 "a contract's order"
expect 0 trade account holds "$shop" --json
same "$(json '.items[] | "\(.kind) \(.command)"')" "order null" "a contract's hold"
expect 0 trade contract call "$shop" withdraw --key bob
refused 1 "no_order" trade contract call "$shop" withdraw --key bob
refused 1 "TypeError" trade contract call "$shop" bid sideways --key bob
refused 1 "UnknownMethod" trade contract call "$shop" forbidden --key bob

echo "== what a retired contract still holds"
expect 0 trade tx send "$shop" 3 "$gold" --key alice
expect 0 trade contract retire "$shop" --key alice
has "$err" "still holds 3 GOLD"
expect 0 sh -c "$(echo "$err" | grep -o 'vtchain contract retire.*trade') --key alice"
same "$(echo "$err" | grep -c warning)" 0 "warnings after the last asset"
expect 0 trade contract retire "$shop" --asset "$gold" --key alice
has "$err" "nothing of this asset"
before=$(balance_of bob TGAS)
for dead in "$shop" "$ledger"; do
    refused 1 dead_recipient trade tx send "$dead" 1 --key bob
done
same "$(balance_of bob TGAS)" "$before" "the gas asset after payments that were not sent"

echo "== the examples run as printed, with this chain's assets"
for group in exchange pay rates; do
    vtchain help $group --json | jq -r '.commands[].example'
done | sed "s/BVC/TRD/g; s/BVG/TGAS/g; /rates feeders/s/vt1[a-z0-9]*/$alice/
    /vtchain pay/s/$/ --limit 6/" >examples
same "$(wc -l <examples)" 14 "the number of examples"
while read -r example; do
    expect 0 sh -c "$example --chain trade"
done <examples

expect 0 trade exchange cancel 8 --key alice
refused 1 "no open order" trade exchange cancel 8 --key alice

echo "== an asset that lay in an order during a restart is listed again"
expect 0 trade asset register RARE --decimals 0 --key alice
expect 0 trade asset issue "$alice" 1 "$alice/RARE" --key alice
expect 0 trade exchange sell 1 "$alice/RARE" --for TGAS --price 9 --id 99 --key alice
expect 0 trade account holds "$alice" --json
same "$(json '.items[] | select(.symbol == "RARE") | [.kind, .id, .amount, .command] | join(" ")')" \
    "order 99 1 vtchain exchange cancel 99 --chain trade" "the order as a hold"
stop_node TERM 1
start_node 1
ready 1
expect 0 trade exchange cancel 99 --key alice
same "$(balance_of alice RARE)" 1 "the balance after the restart"

echo "== a block with little gas"
expect 0 vtchain chain set trade contracts.block_gas=200000 --at +110 --key alice
expect 0 until_true 120 sh -c \
    "vtchain chain status trade --json | jq -e '.contracts.block_gas == 200000'"
expect 0 trade exchange sell 1 "$alice/RARE" --for TGAS --price 1 --key alice
before=$(balance_of bob TGAS)
refused 1 "contracts.block_gas" trade pay bob 1 "$alice/RARE" --with TGAS --gas 200001 --key bob
same "$(balance_of bob TGAS)" "$before" "the gas asset after a refusal"
expect 0 trade pay bob 1 "$alice/RARE" --with TGAS --key bob
finish
