#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# deployment_chains.sh - a deployment's subchain changes its hosts and ends, and
# neither its name nor its data is used again.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=tests/operations/deployment_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/deployment_lib.sh"

bob=vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp
main='[chain.main]
consensus = pbft
validators = node1'
with_gold()
{
    sections=$(printf '%s\n' "$main" '[chain.gold]' 'consensus = pbft' "hosts = $1")
    describe 1 2
}
without_gold()
{
    sections=$main
    describe 1 2
}
pay() { vtchain tx send "$bob" 1 --key governor --timeout 60s "$@"; }

with_gold node1
found 1 2
require pay --chain gold

echo "The old host runs the chain until the new one has taken over."
with_gold node2
expect 5 deploy
expect 0 grep -x 'gold = gold.ini' "$net/node1/node.ini"
restart 2
require deploy --wait 2m
same "$(json '.hosts[0].needs')" restart "what the old host needs"
expect 1 grep gold "$net/node1/node.ini"
restart 1
use 2
expect 0 vtchain account show "$bob" --chain gold --json
same "$(json '.balances[0].amount | tonumber | round')" 1 "the balance on the new host"
require deploy --wait 3m

echo "A chain that runs cannot be dropped."
without_gold
expect 4 deploy
has "$(json .error.message)" "does not list it as archived"
mv "$net/admin/gold.ini" gold.ini
expect 4 deploy
has "$(json .error.message)" "does not list it as archived"
mv gold.ini "$net/admin"
require vtchain chain archive gold --key governor
use 1
eventually 60 deploy
expect 1 grep gold "$net/node2/node.ini"

echo "A host that is down is needed for a subchain outside the file."
printf '%s\n' '[chain]' 'name = silver' 'parent = main' 'consensus = raft' \
    "genesis_time = $(($(date +%s) - 60))000" '[economy]' 'token = SLV' 'token_supply = 1' \
    '[governors]' "bob = $bob" '[genesis]' "$bob = 1 SLV" >silver.ini
require vtchain chain create silver --genesis silver.ini --key governor \
    --validators "node2 = $(jq -r .public_key "$net/admin/hosts/node2.json")"
stop_node TERM 2
describe 1
expect 5 deploy
has "$(steps)" "silver: node2 is still needed" "--abandon node2"
require vtchain net request "bank=127.0.0.1:$((first_port + 2)):$((first_port + 12))" --out .
sed -i '/^node1 = /a bank = bank/request.json' d.ini
expect 5 deploy
has "$(steps)" "silver: node2 is still needed"

echo "The operator's token stays away from that address when the bank has left."
python3 "$VT_TEST_SRC_DIR/tests/operations/headers_sink.py" "$((first_port + 12))" \
    "$net/node2/api.crt" "$net/node2/tls.key" >seen &
pid_2=$!
eventually 20 curl -s --cacert "$net/admin/ca/trust.crt" -H 'Probe: yes' "$(api 2)"
describe 1
expect 0 deploy --dry-run
has "$(steps)" "silver: node2 is still needed"
has "$(cat seen)" Probe
expect 1 grep -i authorization seen
kill "$pid_2"
wait "$pid_2" 2>/dev/null
pid_2=

echo "Its name is refused by the record, and without that by the registry."
with_gold node2
stop_all TERM
expect 4 deploy
has "$(json .error.message)" "a name is never used again"
restart 1 2
eventually 60 vtchain chain registry
mv "$net/admin/ended/gold.ini" gold.ini
expect 4 deploy
has "$(json .error.message)" "a name is never used again"
expect 1 test -e "$net/admin/gold.ini"

echo "A node that finds the old data under that name runs main."
sed 's/^genesis_time.*/genesis_time = 1700000000000/' gold.ini >"$net/node1/gold.ini"
set_option "$net/node1/node.ini" chains gold gold.ini
restart 1
eventually 60 vtchain chain registry
expect 0 pay
expect 1 vtchain doctor
has "$out" "chain gold: " "an ended chain of this name"
finish
