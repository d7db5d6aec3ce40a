#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# wording.sh - sentences, simulated postings and warnings of recipients on one real node.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

cp -R "$VT_TEST_SRC_DIR/tests/contracts/desk" desk
chmod -R u+w desk
run vtchain contract build desk --json
[ "$(json .error.code)" != missing_tool ] || exit 77

echo "== a fault names its file and line"
cp -R desk bad
sed -i 's/ at {rate}//' bad/wording.ini
refused 4 "bad/wording.ini:5: en: the sentence leaves out {rate}" vtchain contract build bad

echo "== wording does not change the bindings"
rm bad/wording.ini
sed -i '/customers/,$d' bad/contract.ini
for language in c csharp go java python typescript; do
    vtchain contract bindings bad --language $language >plain.txt
    expect 0 vtchain contract bindings desk --language $language
    same "$out" "$(cat plain.txt)" "the bindings for $language"
done

echo "== a language without images has its wording in its package too"
expect 0 vtchain contract new plain --language c
printf '[method.add]\nen = Add {n}.\nzh = 加 {n}。\n' >plain/wording.ini
run vtchain contract build plain --json
if [ "$(json .error.code)" != missing_tool ]; then
    same "$(json '.interface.methods[] | select(.name == "add").sentence.en')" "Add {n}." "$out"
    expect 0 grep -q 'Add {n}' plain/build/plain.vtc
fi

start_contract_net dynamic
mkdir -p "$XDG_DATA_HOME/vtchain/keys"
cp -p "$net"/keys/*.key "$XDG_DATA_HOME/vtchain/keys"
alice=$(vtchain key address alice)
expect 0 vtchain asset register YUAN --key alice --decimals 2 --json
expect 0 vtchain asset issue "$alice" 9000 "$alice/YUAN" --key alice
expect 0 vtchain asset show "$alice/YUAN" --json
yuan=$(json .id)
expect 0 vtchain contract deploy desk --key alice --json
desk=$(json .contract)

echo "== a call is announced in the contract's words"
terms="{\"currency\": \"$yuan\", \"limit\": 530050}"
expect 0 vtchain contract call desk open "$terms" 1525 129600000 1 --key alice
has "$err" "in the contract's words: Lend 5,300.5 YUAN in YUAN at 15.25 % after 1 day 12 hours for 1 seat."
expect 0 vtchain contract call desk open "$terms" 0 0 1200 1800000000000 --key alice
has "$err" "at 0 % after 0 seconds for 1,200 seats, until 2027-01-15 08:00 UTC."
expect 0 vtchain contract call desk buy 120000 "$(printf 'a\nb')" --value 1500 --asset "$yuan" --key alice
has "$err" 'Buy "a?b" for 1,200 YUAN, and send 1,500 YUAN.'

echo "== a simulation lists the money that moves, but not its fee"
call_rpc contract.simulate "{\"chain\": \"main\", \"address\": \"$desk\",
    \"caller\": \"$alice\", \"method\": \"buy\", \"args\": [120000, \"\"],
    \"asset\": \"$yuan\", \"units\": \"150000\"}"
same "$(json '[.result.postings[] | "\(.from) \(.to) \(.amount) \(.symbol)"] | join(", ")')" \
    "$alice $desk 1500 YUAN, $desk $alice 300 YUAN" "the postings of a call"

echo "== new wording is a compatible upgrade"
sed -i 's/= Buy /= Purchase /' desk/wording.ini
expect 0 vtchain contract upgrade desk desk --key alice
expect 0 vtchain contract call desk buy 1 pen --value 1 --asset "$yuan" --key alice
has "$err" 'Purchase "pen" for 0.01 YUAN'

echo "== a recipient that cannot give the money back"
on_subchain=$(vtchain key address bob --subchain)
refused 1 payment_declined vtchain tx send "$desk" 1 --key bob
expect 0 vtchain tx send "$desk" 1 --key alice
has "$err" "warning: on chain main, the recipient is a contract"
expect 0 vtchain tx send "$on_subchain" 1 --key alice
has "$err" "warning: on chain main, the recipient's address starts with vs1"
expect 0 vtchain tx send "$on_subchain" 1 --chain trade --key alice
same "$(grep -c warning err.txt)" 0 "warnings on a subchain"
printf 'to,amount\n%s,1\n%s,2\n%s,3\n' "$desk" "$on_subchain" "$(vtchain key address bob)" >pay.csv
expect 0 vtchain tx import pay.csv --key alice --dry-run
has "$err" "the recipient is a contract" "starts with vs1"
same "$(grep -c 'the recipient' err.txt)" 2 "the warnings of an import"

echo "== a contract takes a transfer from another chain only as it takes a payment"
printf '%s\n' '[chain]' 'name = gold' 'consensus = pbft' 'rules = 4' \
    "genesis_time = $(date +%s)000" >gold.ini
expect 0 vtchain chain create gold --genesis gold.ini --validators node1 --key alice
until_true 60 vtchain move list --to-chain gold
for name in alice bob; do
    expect 0 vtchain move send "$(vtchain key address $name)" 1 --to-chain gold --key alice
done
set -- vtchain move send "$desk" 1 --asset BVC@main --chain gold --to-chain main
refused 1 "does not accept plain payments" "$@" --key bob
expect 0 vtchain move list --chain gold --to-chain main --json
same "$(json length)" 0 "transfers to a contract that declines them"
expect 0 "$@" --key alice
has "$out" arrived
finish
