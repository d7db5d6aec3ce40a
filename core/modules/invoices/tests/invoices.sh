#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# invoices.sh - the commands of invoices, on a subchain with fees.
# Functions that only until_true calls look unreachable:
# shellcheck disable=SC2317
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

start_contract_net dynamic
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
alice=$(vtchain key address alice)

invoices()
{
    vtchain invoices "$@" --chain trade
}

# is_in STATE REFERENCE
is_in()
{
    invoices show "$alice" "$2" --json | jq -e --arg s "$1" '.value.state == $s'
}

echo "== a link, and one payment with another asset"
expect 0 invoices create 4 TRD --reference '订 #1.' --wallet https://pay.example/wallet/ --key alice
same "$out" "https://pay.example/wallet/#/pay?chain=trade&merchant=$alice&reference=%E8%AE%A2%20%231%2E" "the link"
expect 0 is_in open '订 #1.'
refused 1 "used this reference" invoices create 5 TRD --reference '订 #1.' --key alice
refused 4 "1 to 64 bytes" invoices create 5 TRD --reference "$(printf '%065d' 0)" --key alice
refused 1 "no invoice" invoices pay alice other --key bob
refused 1 "no quote" invoices pay alice '订 #1.' --with TGAS --key bob
expect 0 vtchain exchange sell 10 TRD --for TGAS --price 0.5 --chain trade --key alice
refused 1 "more than its limit" invoices pay alice '订 #1.' --with TGAS --limit 1.9 --key bob
repeats invoices pay alice '订 #1.' --with TGAS --key bob
same "$(json '.spent + " " + .symbol')" "2 TGAS" "the cost"
expect 0 is_in paid '订 #1.'
refused 1 "paid already" invoices pay alice '订 #1.' --key bob

echo "== an idle chain lets an invoice expire"
expect 0 invoices create 1 TRD --reference soon --expires 5s --key alice
expect 0 until_true 60 is_in expired soon
refused 1 "in the past" invoices pay alice soon --key bob

echo "== the examples run as printed, with this chain's assets"
expect 0 invoices create 1 TRD --reference order-18 --key alice
vtchain help invoices --json | jq -r '.commands[].example' | sed 's/BVC/TRD/' >examples
same "$(wc -l <examples)" 5 "the number of examples"
while read -r example; do
    expect 0 sh -c "$example --chain trade"
done <examples
expect 0 invoices list "$alice" --json
same "$(json '[.items[] | .state] | join(" ")')" "paid cancelled expired paid" "the list"
by_address=$(json .items)
expect 0 invoices list alice --json
same "$(json .items)" "$by_address" "the list by a key's name"
expect 0 invoices show alice order-18 --json
same "$(json .value.state)" cancelled "an invoice by a key's name"

echo "== workers that create one invoice at the same time"
invoices create 2 TRD --reference twice --request-id twice --key alice --json >rival.json &
rival=$!
expect 0 invoices create 2 TRD --reference twice --request-id twice --key alice --json
wait $rival || fail "$(cat rival.json)"
same "$(json .id)" "$(jq -r .id rival.json)" "their transactions"
refused 1 request_conflict invoices create 3 TRD --reference twice --request-id twice --key alice
repeats invoices create 2 TRD --reference again --key alice

finish
