#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# commands.sh - the contract commands and their API methods on one real node.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

build_vault
start_contract_net dynamic
mkdir -p "$XDG_CONFIG_HOME/vtchain"
printf '[current]\nname = dev\n[dev]\nnode = %s\nkeys = %s\n' "$VTCHAIN_NODE" \
    "$net/keys" >"$XDG_CONFIG_HOME/vtchain/contexts.ini"
unset VTCHAIN_NODE
alice=$(vtchain key address alice)
bob=$(vtchain key address bob)

sent()
{
    vtchain chain status main --json | jq .txs_total
}

# rpc METHOD MEMBERS: calls a method about the vault.
rpc()
{
    VTCHAIN_NODE=$(api_of 1) call_rpc "$1" \
        "{\"chain\": \"main\", \"address\": \"$vault\", $2}"
}

echo "== an upload continues where it stopped"
refused 1 "contract upload" vtchain contract deploy vault --dry-run
# Without the fee for all pieces, the upload to trade stops in the middle.
expect 0 vtchain tx send "$(vtchain key address carol)" 0.1 TGAS \
    --chain trade --key alice
refused 1 "no_fee_funds" vtchain contract upload vault --chain trade --key carol
expect 0 vtchain tx send "$(vtchain key address carol)" 5 TGAS \
    --chain trade --key alice
expect 0 vtchain contract deploy vault --chain trade --key carol
sizes=$(sed -n 's/^uploading the runtime, \([0-9]*\) of \([0-9]*\).*/\1 -lt \2/p' \
    err.txt)
# shellcheck disable=SC2086
expect 0 test ${sizes:-1 -lt 0}

echo "== deploy, call and query, with no option"
expect 0 vtchain contract deploy vault "my label" --json
vault=$(json .contract)
before=$(sent)
expect 0 vtchain contract deploy vault/build/vault.vtc
same "$(sent)" $((before + 1)) "transactions for code that the chain has"
expect 0 vtchain contract call "$vault" put bob -3 '"as typed"' --json
id=$(json .id)
same "$(json '[.contract, .result, .events[0].name, .events[0].fields] | tojson')" \
    "[\"$vault\",null,\"Put\",{\"owner\":\"$bob\",\"slot\":-3}]" "a call"
expect 0 vtchain tx show "$id"
has "$out" "Put {\"owner\":\"$bob\",\"slot\":-3}"
expect 0 vtchain contract query vault echo --json \
    '{"to": ["bob"], "text": "bob", "price": 0.10, "kind": "open"}'
same "$(json '.result | tojson')" \
    "{\"to\":[\"$bob\"],\"text\":\"bob\",\"price\":\"0.10\",\"kind\":\"open\"}" \
    "a record"
expect 0 vtchain contract query vault who --caller bob --json
same "$(json .result)" "$bob" "the caller"
expect 0 vtchain contract query vault deposit --value 2 --key bob --json
same "$(json '"\(.result) \(.gas_estimate > .gas_used)"')" "199998000 true" \
    "a simulation, less what a payment burns"
expect 0 vtchain asset register GOLD --key alice --decimals 1 --supply-max 100
expect 0 vtchain asset issue "$alice" 50 "$alice/GOLD" --key alice
expect 0 vtchain contract call vault deposit --value 1.5 --asset "$alice/GOLD" \
    --json
same "$(json .result)" 15 "a payment in another asset"

echo "== mistakes cost nothing"
before=$(sent)
refused 4 "its methods are: init, deposit" vtchain contract call vault deposi
refused 4 'argument owner: expected an address, but got "bobby"; the method is put(owner: address, slot: int, text: string)' \
    vtchain contract call vault put bobby 1 x
refused 4 "too few arguments" vtchain contract call vault put bob
refused 4 "too many arguments" vtchain contract call vault put bob 1 x y
refused 4 "argument slot" vtchain contract call vault put bob '"1","x"'
refused 4 "too many arguments" vtchain contract deploy vault a b
refused 1 "Refused: no (contract.js:74); nothing was sent" \
    vtchain contract call vault refuse no
refused 1 "no contract at this address" vtchain contract call "$bob" put
refused 4 "is not a package" vtchain contract deploy vault/contract.js
refused 1 "only the contract's owner" vtchain contract upgrade vault vault --key bob
expect 0 vtchain contract new counter
refused 4 "was not deployed" vtchain contract query counter get
refused 1 "add a \`migrate\` method" vtchain contract upgrade vault counter
refused 2 "--key NAME is missing" vtchain contract call vault spin --keys home
refused 2 "--key NAME is missing" vtchain contract call vault spin --node 127.0.0.1:1
same "$(sent)" "$before" "transactions after mistakes"
expect 1 vtchain contract call vault refuse no --gas 200000000 --json
same "$(json '.error | "\(.code) \(.run.error | tojson)"')" \
    'run_reverted {"name":"Refused","message":"no","location":"contract.js:74"}' \
    "a failure that was sent"

echo "== storage"
for slot in 10 2; do
    expect 0 vtchain contract call vault put bob "$slot" "note $slot"
done
expect 0 vtchain contract call vault put alice 1 other
expect 0 vtchain contract show vault label
same "$out" '"my label"' "a cell"
expect 0 vtchain contract show vault notes bob --count 2 --json
same "$(json '[.items[] | .key[1], .value] | tojson')" \
    '[-3,"\"as typed\"",2,"note 2"]' "the first page"
expect 0 vtchain contract show vault notes bob --after "$(json .next)" --json
same "$(json '[.items[].value, .next] | tojson')" '["note 10",null]' "the rest"
refused 4 "it has: label, ticked, notes" vtchain contract show vault note
refused 4 "expected an address" vtchain contract show vault notes 5

echo "== proofs of storage"
# shellcheck disable=SC2317
verify_proof() { vtchain contract verify-proof "$@" --genesis "$net/chains/main.ini"; }
expect 0 vtchain contract prove vault notes bob -3
printf '%s\n' "$out" >proof.json
expect 0 verify_proof "$vault" proof.json --json
same "$(json '[.storage, .key[], .value] | tojson')" \
    "$(jq -cn --arg bob "$bob" '["notes", $bob, -3, "\"as typed\""]')" "the proven entry"
refused 1 "another contract" verify_proof "$bob" proof.json
for member in storage_key proof header seal; do
    jq ".$member"' |= .[:-2] + (if endswith("01") then "02" else "01" end)' proof.json >forged.json
    refused 1 "does not hold" verify_proof "$vault" forged.json
done
jq '.value = "mine"' proof.json >forged.json
refused 1 "does not hold" verify_proof "$vault" forged.json
refused 1 "no value under this key" vtchain contract prove vault notes bob 77
refused 4 "give them all" vtchain contract prove vault notes bob

echo "== the API"
rpc contract.ask '"method": "say", "args": ["1.5e3", true]'
same "$(json .result.result)" 1.5e3 "a query by method"
rpc contract.ask '"method": "say", "args": [0.1]'
has "$(json .error.message)" "write it as a string"
rpc contract.ask '"method": "say", "input": "00"'
same "$(json .error.code)" -32602 "both kinds of input"
rpc contract.ask '"method": "put", "args": []'
same "$(json .result.error.name)" TypeError "a decoded error"
rpc contract.simulate '"method": "spin", "gas": 1000000001'
has "$(json .error.message)" "'gas' is above 1000000000"
rpc contract.simulate '"method": "spin", "gas": 1000000'
same "$(json '.result | "\(.code) \(.run.error.name)"')" "run_no_gas OutOfGas" \
    "an endless loop"
run curl -sN --max-time 2 \
    "http://$(api_of 1)/events?chain=main&types=transaction&from=1"
has "$out" "\"name\":\"Put\",\"fields\":{\"owner\":\"$bob\",\"slot\":-3}"
expect 0 vtchain contract call vault later 0 false
expect 0 vtchain contract call vault deposit # in a later block
expect 0 vtchain contract show vault --json
same "$(json '.last_timer.result')" 7 "the last timer"
expect 0 vtchain contract show vault
has "$out" "active" "last timer" "put(owner: address, slot: int, text: string)"

echo "== a timer that falls due in a pause is kept"
expect 0 vtchain contract call vault later 864000000 false
timers_are()
{
    run vtchain contract timers "$vault" --json
    [ "$(json '[.items[] | .reason // .status] | join(" ")')" = "$1" ]
}
# On a slow machine the timer may run before the pause, so the delay grows.
for delay in 1000 4000 16000 64000; do
    expect 0 vtchain contract call vault later "$delay" false
    expect 0 vtchain contract pause vault
    timers_are scheduled || break
    expect 0 vtchain contract resume vault
done
until_true 120 timers_are "paused scheduled"
timer=$(json '.items[0].id')
expect 0 vtchain contract timers "$vault"
has "$out" "kept" "paused" "$vault"
expect 0 vtchain contract timers vault --count 1 --json
expect 0 vtchain contract timers vault --after "$(json .next)" --json
same "$(json '[.items[].status] | join(" ")')" scheduled "the second page"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --contract \
    "$(api_of 1)" "$id"
# timer_example COMMAND: the help's example, for this timer.
timer_example()
{
    vtchain help contract --json | jq -r '.commands[].example' |
        sed -n "/$1/s/vs1[a-z0-9]* 7 --chain gold/vault $timer/p" | grep .
}
refused 1 "has not ended" vtchain contract retry-timer vault "$timer" --key bob
expect 0 sh -c "$(timer_example retry-timer || echo false)"
refused 1 "only the contract's owner" vtchain contract cancel-timer vault "$timer" --key bob
expect 0 sh -c "$(timer_example cancel-timer || echo false)"
refused 1 "no kept timer" vtchain contract retry-timer vault "$timer"
expect 0 vtchain contract resume vault
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --events \
    "$(api_of 1)" main final transaction timer

echo "== a retired contract has no timers"
expect 0 vtchain contract deploy vault/build/vault.vtc --json
ended=$(json .contract)
expect 0 vtchain contract call "$ended" later 864000000 false
expect 0 vtchain contract retire "$ended"
expect 0 vtchain contract timers "$ended"
same "$out" "no timers" "the timers of a retired contract"

echo "== pages, the time of a query, and a migration that stops"
mkdir list
cat >list/contract.js <<'END'
import { chain, map } from 'vtchain';
export default class List {
  static types = { Page: { items: 'int32[]', next: 'int32?' } };
  static methods = { init: '()', now: 'view () -> int', page: 'view (after: int32?) -> Page' };
  rows = map('int32', 'int32');
  init() { for (const key of [1, 2, 3]) this.rows.set(key, key); }
  now() { return chain.time; }
  page(after) {
    const next = (after ?? 0) + 1;
    return { items: [this.rows.get(next)], next: next < 3 ? next : null };
  }
}
END
printf '[contract]\nname = list\nlanguage = javascript\n' >list/contract.ini
expect 0 vtchain contract deploy list
asked_ms=$(date +%s%3N)
expect 0 vtchain contract query list now --json
same "$(json ".result >= $asked_ms and .result == .time_ms and .height > 0")" true \
    "the time of a query"
refused 4 "--all needs a view" vtchain contract query list now --all
# The converter fails at row 2 while the contract has no funds.
sed -i -e "s/init: '()',/& migrateRowsV2: 'internal (key: int32, old: int32) -> int32',/" \
    -e 's/^  now()/  migrateRowsV2(key, old) {\
    if (key == 2 \&\& chain.balance(chain.address) == 0n) throw new Error("not yet");\
    return 10 * old;\
  }\
&/' list/contract.js
echo 'data_version = 2' >>list/contract.ini
refused 1 "stopped at rows[2] with Error: not yet" vtchain contract upgrade list list
refused 1 Migrating vtchain contract query list page
expect 0 vtchain contract show list
has "$out" migrating stopped "not yet"
expect 0 vtchain contract show list --json
expect 0 vtchain tx send "$(json .contract)" 1 --key alice
expect 0 vtchain contract upgrade list list --json
same "$(json .receipt.code)" "done" "the upgrade that continues"
expect 0 vtchain contract query list page --all --json
same "$(json '[.result, .pages] | tojson')" '[[10,20,30],3]' "all pages"
sed -i -e "s/init: '()',/& migrate: '(n: int32)',/" -e 's/^  now()/  migrate(n) {}\
&/' list/contract.js
sed -i 's/^data_version = 2/data_version = 3/' list/contract.ini
expect 0 vtchain contract upgrade list list 5
refused 1 "would not run with these arguments" vtchain contract upgrade list list 5
expect 0 vtchain contract upgrade list list
has "$err" "migrate does not run"
sed -i 's/^data_version = 3/data_version = 4/' list/contract.ini
refused 1 "use --run-migrate" vtchain contract upgrade list list 5
expect 0 vtchain contract upgrade list list 5 --run-migrate
sed -i -e "s/ migrate: '(n: int32)',/ migrateRows: 'internal (key: int32, old: int32) -> int32?',/" \
    -e 's/^  migrate(n) {}/  migrateRows(key, old) { return key == 2 ? null : old; }/' list/contract.js
sed -i 's/^data_version = 4/data_version = 5/' list/contract.ini
refused 1 "name it migrateRowsV5" vtchain contract upgrade list list
sed -i 's/migrateRows\([:(]\)/migrateRowsV5\1/' list/contract.js
expect 0 vtchain contract upgrade list list
has "$err" "has deleted 1 row"

echo "== the governors award a payment that nobody can spend"
nobody=vt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqysfc409
mkdir tips
sed s/vault/tips/ vault/contract.ini >tips/contract.ini
cat >tips/contract.js <<'END'
import { chain } from 'vtchain';

export default class Tips {
  static methods = { tip: 'payable (to: address)' };

  tip(to) {
    chain.transfer(to, chain.amount, chain.asset);
  }
}
END
expect 0 vtchain contract deploy tips --json
tips=$(json .contract)
expect 0 vtchain contract call tips tip "$nobody" --value 0.000001
expect 0 vtchain account holds "$tips" --json
same "$(json '.items[] | [.kind, .id, .amount] | join(" ")')" "undelivered $nobody 0.000001" "the hold"
expect 0 sh -c "$(json '.items[0].command' | sed s/RECIPIENT/bob/) --key alice"
expect 0 vtchain account holds "$tips" --json
same "$(json '.items | length')" 0 "holds after the award"

echo "== verify, and the examples of the help"
expect 0 vtchain contract verify "$vault" vault
# These SDKs claim other tools, and build the same code.
mkdir -p claims/javascript
cat >claims/javascript/build <<END
#!/bin/sh
"$VT_TEST_SRC_DIR/abi/contract/javascript/build" "\$@" || exit
printf 'rustc 1.2.3\nodd\033[2J a;b\n\n' >"\$2/tools"
seq -f 'library%g 1.0' 400 >>"\$2/tools"
END
chmod +x claims/javascript/build
cp -R counter claimed
expect 0 env VTCHAIN_SDK_DIR=claims vtchain contract deploy claimed --json
claimed=$(json .contract)
expect 0 vtchain contract show "$claimed" --json
same "$(json '.tools | [.[0].name, .[1].version, .[2][], .[-1].name, length < 300] | join(" ")')" \
    "vtchain 1.2.3 odd__2J a_b further-tools true" "the recorded tools"
expect 0 vtchain contract show "$claimed"
has "$out" "rustc 1.2.3"
expect 0 vtchain contract verify "$claimed" claimed --json
has "$(json '.differences[].text')" "rustc: 1.2.3 is recorded, and this build used none; set RUSTC"
refused 1 "the tools differ" vtchain contract verify "$claimed" vault
echo 'globalThis.more = 1;' >>vault/contract.js
refused 1 "so the source differs" vtchain contract verify "$vault" vault
has "$err" "contract.js: the packaged file differs from line"
expect 0 vtchain contract deploy counter --json
spare=$(json .contract)
refused 1 "counter is deployed as" vtchain contract deploy counter --no-replace
expect 0 vtchain contract deploy counter --json
sold=$(json .contract)
vtchain help contract --json | jq -r '.commands[] | select(.needs_node) | .example' |
    sed "s/ --chain gold//; s/vs1[a-z0-9]*/counter/; /immutable/s/counter/$spare/" |
    sed "/ownership/s/counter/$sold/" |
    grep -v -e -timer -e award -e history >examples
while read -r example; do
    expect 0 sh -c "$example"
done <examples
expect 0 vtchain contract show counter --json
same "$(json '"\(.status) \(.version)"')" "retired 2" "after the examples"
refused 1 "retired" vtchain contract query counter get
expect 0 vtchain contract pause vault --as-governor
refused 1 "Paused" vtchain contract call vault put bob 1 x
expect 0 vtchain contract show vault --json
same "$(json .status)" paused_by_governors "the status"

echo "== lists and raw calls"
expect 0 vtchain contract list --json
same "$(json ".[] | select(.contract == \"$vault\") | .status + \" \" + .owner")" \
    "paused_by_governors $alice" "the vault in the list"
same "$(json '.[] | select(.owner == null).contract')" "$spare" "the immutable contract"
same "$(json '[.[].contract] | length == (unique | length)')" true "no contract twice"
expect 0 vtchain contract list
has "$out" "$vault" retired Counter
# The runtime alone is larger than a page, so the list above took several.
expect 0 vtchain rpc state.scan '{"chain": "main", "ledger": 1, "tag": 1}' --json
same "$(json '.next | length')" 64 "the start of the second page"
expect 0 vtchain asset register LEAD --key alice
expect 0 vtchain asset register LEAD --key bob
expect 0 vtchain asset list --json
same "$(json '.[:2] | map(.symbol) | join(" ")')" "BVC BVG" "the native assets"
same "$(json '.[] | select(.symbol == "LEAD").issuer' | sort)" \
    "$(printf '%s\n' "$alice" "$bob" | sort)" "two assets with one symbol"
expect 0 sh -c "echo '[\"main\", \"BVG\"]' | vtchain rpc asset.get -"
same "$(jq -r .symbol out.txt)" BVG "parameters by position, from standard input"
expect 0 vtchain rpc chain.list --json
has "$(json '.[].name')" main
refused 4 "JSON object or array" vtchain rpc chain.status main
refused 4 "JSON object or array" vtchain rpc chain.status 7
refused 1 "no.such" vtchain rpc no.such
refused 4 "ledger" vtchain rpc state.scan '["main", 4, 1]'

echo "== the benchmark"
stop_all TERM
expect 0 vtchain bench --workload token --mode dynamic --nodes 1 --seconds 1 \
    --rate 50 --json
same "$(json '.final == .offered and .final > 0 and .gas_per_tx > 20000 and
    .cpu_ratio > 0')" true "the report: $out"
refused 2 "need --workload token" vtchain bench --language c
refused 2 "no token for the EVM" vtchain bench --workload token --language solidity
# Without a rate, it sends at least as many transactions as there are accounts.
expect 0 vtchain bench --workload mixed --mode dynamic --nodes 2 --accounts 300 \
    --seconds 1 --window 64 --binary --json
same "$(json '.final == .offered and .final >= 300 and .senders < .final and
    .final == (.succeeded | add)')" true "all of the mix succeed: $out"
same "$(json '.succeeded | .payments > .asset_transfers and
    .asset_transfers > .calls and .calls > .batches and .batches > 0')" true \
    "the shares: $out"
finish
