#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - the life of an application on four nodes: publish, use through a
# sponsor, upgrade, lose a data node, repair, split the fee, let the rent lapse
# and pay again.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=core/modules/hosting/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/modules/hosting/tests/lib.sh"

state_is()
{
    eventually ".state == \"$1\"" app show shop
}

# has_fees FILTER ROW...: the schedule satisfies the filter. A change is dropped
# if the validators are not ready in time, so it is proposed until it applies.
# shellcheck disable=SC2317
has_fees()
{
    wanted_fees=$1
    shift
    holds ".fees | $wanted_fees" chain status main && return
    jq -e '.switch == null' last.json && vtchain chain set main "$@" --at +40 --key alice
    return 1
}

# The balance of the gas asset in smallest units.
gas_of()
{
    call_rpc balance.get "{\"chain\": \"main\", \"address\": \"$1\", \"asset\": \"BVG\"}"
    json '.result.amount | tonumber * 1e8 | round'
}

example 'app new'
run vtchain contract build shop/contracts/counter --json
[ "$(json .error.code)" != missing_tool ] || exit 77

nodes=4 net_vms=wasm
make_net
alice=$(vtchain key address alice --keys "$net/keys")
bob=$(vtchain key address bob --keys "$net/keys")
carol=$(vtchain key address carol --keys "$net/keys")
sed -i 's/^block_interval.*/block_interval = 100ms\nfee_min = 1000\nswitch_freeze = 16/' \
    "$net/chains/main.ini"
cat >>"$net/chains/main.ini" <<END
$alice = 1000 BVG
$bob = 100000 BVG
$carol = 1000 BVG
[fees]
transfer = 700
contract = 100000000
application = 200000000
rent = 1000000
period = 3s
warning = 2d
grace = 1d
[engine.wasm]
mode = dynamic
END
cp "$net/chains/main.ini" .
start_data_nodes
expect 0 vtchain key new newcomer --no-password
newcomer=$(vtchain key address newcomer)

echo "== the schedule"
expect 0 vtchain fees
has "$out" "0.000007" "Every 3s, data nodes get 50%" "grace period of 1d"
call_rpc tx.fee '{"chain": "main", "kind": 1, "payload": "", "signatures": 2}'
same "$(json '.result | .base + " " + .charge + " " + .units')" \
    "0.00002 0.000007 2700" "the minimum fee"
printf 'to,amount\n%s,1\n' "$bob" >payments.csv
expect 0 vtchain tx import payments.csv --key alice --yes
has "$out" 0.000017

echo "== publish"
sed -i 's/^amount .*/amount = 0.5/; s/^provider_share .*/provider_share = 30/
    s/^days .*/days = 1/' shop/app.ini
refused 1 "role \`application\`" vtchain app publish shop --key alice
expect 0 vtchain ca init registry --no-password
expect 0 vtchain ca issue publisher --roles application --unencrypted-key --out issued --json
certificate=$(json '.[0].id')
expect 0 vtchain tx certify issued/publisher/node.crt --key alice
expect 0 vtchain certificates grant "$alice" "$certificate" --roles publisher --key alice
before=$(gas_of "$alice")
expect 0 vtchain app publish shop --key alice --dry-run --json
estimate=$(json '.costs.total | tonumber * 1e8 | round')
same "$(gas_of "$alice")" "$before" "a dry run is free"
# The command is killed when it has sent the deployment.
vtchain app publish shop --key alice >first.txt 2>&1 &
await grep -q "rent for" first.txt
kill -KILL $! && wait $! 2>/dev/null
has "$(cat first.txt)" "deploy counter" "total"
example 'app publish'
same "$(grep -c "deploy" out.txt)" 0 "the second run deploys nothing"
spent=$((before - $(gas_of "$alice")))
same $((spent <= estimate && spent > estimate - 100000)) 1 "$spent of $estimate"
expect 0 vtchain app publish shop --key alice --json
same "$(json '[.number, .costs] | tostring')" "[1,null]" "nothing is left to do"
counter=$(json .contracts.counter.address) bundle=$(json .bundle)
refused 1 "another account owns" vtchain app publish shop --key bob
state_is rent_warning
example 'app fetch'
same "$(jq -r .contracts.counter.address fetched/web/app.json)" "$counter" "the index"
expect 0 cmp fetched/web/app.js shop/web/app.js
expect 0 vtchain app fetch shop --source --out source
expect 0 diff -r -x build -x .gitignore shop source

echo "== a sponsor pays the use fee"
refused 1 "--use-fee MAX" vtchain contract call "$counter" add 1 --key bob
refused 1 "above --use-fee" vtchain contract call "$counter" add 1 --key bob --use-fee 0.4
expect 0 vtchain sponsor set 10 --anybody --contracts "$counter" --key carol
budget=$(gas_of "$carol")
repeats vtchain contract call "$counter" add 5 --key newcomer --use-fee 2 \
    --sponsor "$carol"
same "$(json '"\(.result) \(.receipt.fee)"')" "5 0.50001" "the result and the fee"
same $((budget - $(gas_of "$carol"))) 50001000 "what the sponsor paid"
same "$(gas_of "$newcomer")" 0 "the user's balance"
example rewards
example 'app pay'
expect 0 vtchain contract call "$counter" add 1 --key bob --use-fee 1 --json
same "$(json .receipt.fee)" 0.00001 "a call that was bought is not paid again"
expect 0 vtchain account holds "$(vtchain key address bob)" --json
same "$(json '.items[] | .kind + " " + .amount')" "prepaid_use 4.5" "the unused calls"
expect 0 vtchain app refund "$(json '.items[0].id')" --key bob
refused 1 "no unused calls" vtchain app refund shop --key bob
expect 0 vtchain sponsor set 10 --anybody --key carol
expect 0 vtchain app pay shop --count 2 --use-fee 1 --key newcomer --sponsor "$carol"
expect 0 vtchain app pay shop --count 2 --use-fee 1 --key newcomer --sponsor "$carol"
expect 0 vtchain account holds "$carol" --json
same "$(json '.items[] | .kind + " " + .amount')" "prepaid_use 2" "the sponsor's calls"
expect 0 vtchain app refund "$(json '.items[0].id')" --key carol
expect 0 vtchain account holds "$carol" --json
same "$(json '.items | length')" 0 "the sponsor's holds after its refund"
example 'app pay'
example 'app list'
has "$out" "shop" "PAUSED CONTRACTS"
expect 0 vtchain app show shop --json
same "$(json .application.earned)" 1 "what two calls have earned"

echo "== upgrade and roll back"
sed -i 's/this.get() + n/this.get() + 2n * n/' shop/contracts/counter/*.js
refused 1 "change \`version\`" vtchain app upgrade shop --key alice
sed -i 's/^version .*/version = 2.0.0/' shop/app.ini
refused 1 "app upgrade" vtchain app publish shop --key alice
rm -r shop/build # Another machine learns the addresses from the bundle.
repeats vtchain app upgrade shop --key alice
example 'app upgrade'
add_one()
{
    expect 0 vtchain contract call "$counter" add 1 --key bob --json
    same "$(json .result)" "$1" "$2"
}
add_one 8 "the new code has the old storage"
example 'app show'
cp out.txt proof.json
example 'app verify'
has "$out" "$bundle"
refused 1 "does not hold" vtchain app verify shop 2 proof.json --genesis main.ini
example 'app retire'
state_is retired
repeats vtchain app rollback shop --key alice
same "$(json .label)" 2.0.0 "the version after a retirement"
example 'app rollback'
add_one 9 "the old code is back"

echo "== a data node is lost, and its copy is repaired"
eventually '.bundle.holders | length == 3' app show shop
for lost in 2 3 4; do
    account=$(vtchain key address "$net/node$lost/node.key")
    ! holds "any(.bundle.holders[]; .node == \"$account\")" app show shop || break
done
stop_node KILL "$lost"
eventually "[.bundle.holders[] | select(.node != \"$account\")] | length == 3" app show shop
eventually ".nodes[] | select(.account == \"$account\") | .last_reward == \"0\"" rewards
expect 0 vtchain app fetch shop --out repaired
expect 0 diff -r fetched repaired
start_node "$lost"
ready "$lost"
await has_no_chunks "$lost" "$bundle"

echo "== the use fee is split, also in the grace period"
# In a long period no copy lapses and no reward is paid, so the sums are exact.
await has_fees '.period_ms == 3600000' fees.period=1h fees.rent=100000000000
eventually '.period.end_ms > now * 1000 + 60000' rewards
cp last.json rewards.json
eventually "[.bundle.holders[] | select(.period == $(jq .period.number rewards.json))]
    | length == 3" app show shop
state_is rent_grace
before=$(gas_of "$alice")
expect 0 vtchain contract call "$counter" add 1 --key newcomer --use-fee 2 \
    --sponsor "$carol" --json
same "$(json .result)" 10 "a call in the grace period"
same $(($(gas_of "$alice") - before)) 35000000 "the developer's part"
expect 0 vtchain rewards --json
same "$(jq -cs '[.[].nodes | map(.earned | tonumber)] | transpose |
    map((.[1] - .[0]) * 1e8 | round) | sort' rewards.json out.txt)" \
    "[0,5000000,5000000,5000000]" "the data nodes' parts"

echo "== the rent lapses, and is paid again"
await has_fees '.grace_ms == 0' fees.grace=0s
state_is rent_unpaid
expect 0 vtchain app show shop
has "$out" "suspended; the rent ended" "vtchain app pay shop --rent DAYS"
refused 1 "rent is unpaid" vtchain contract call "$counter" add 1 --key bob
expect 0 vtchain contract query "$counter" get
expect 0 vtchain app pay shop --rent 3 --key bob
state_is active
add_one 11 "the application runs again"

echo "== a revoked certificate suspends it"
expect 0 vtchain tx revoke issued/publisher/node.crt --key alice
state_is no_certificate
refused 1 "revoked" vtchain contract call "$counter" add 1 --key bob
in_step main
same_state main
finish
