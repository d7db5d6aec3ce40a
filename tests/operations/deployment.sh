#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# deployment.sh - runs the commands of docs/deployment.md.
# shellcheck disable=SC2317 # `expect` calls the functions
# shellcheck source=tests/operations/hosts_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/hosts_lib.sh"

get() { curl -fsS --cacert "$roots" "$@"; }

# call TOKEN METHOD PARAMETERS: as a page would.
call()
{
    get "$site/rpc" ${1:+-H "Authorization: Bearer $1"} -H 'Content-Type: application/json' \
        -d "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"$2\", \"params\": $3}"
}

make_hosts a b c d e
deploy_market
same "$(wc -l <commands)" 5 "commands"
expect 0 vtchain net init "$VT_TEST_SRC_DIR/configs/deployments/market.ini" --out net --json
same "$(json '[.complete, .changes, .steps, ([.hosts[].needs] | unique)] | tostring')" \
    '[true,[],[],["nothing"]]' "a third run"
for name in a b c d; do
    expect 0 vtchain status --json --node "https://$name:7201" --tls-ca "$roots" \
        --token-file net/admin/api.token
    same "$(json '.problems | tostring')" '[]' "problems of $name"
done

expect 0 get "$wallet/config.json"
same "$(json '"\(.name) \(.origin) \(.enrolment)"')" "Example Market $site true" "the pages"
for name in auction lending; do
    expect 0 vtchain app show "$name" --chain market --json
    same "$(json .state)" active "$name"
done

require vtchain key new customer --no-password --keys own
customer=$(vtchain key address customer --keys own)
require vtchain tx send "$customer" 12.5 --chain market --key governor
token=$(vtchain access sign-in --key customer --keys own --audience "$site")
expect 0 call "$token" account.get "{\"chain\": \"market\", \"address\": \"$customer\"}"
same "$(json '.result.balances[] | select(.symbol == "YUAN") | .amount')" 12.5 "an own balance"
expect 0 call "$token" account.get \
    "{\"chain\": \"market\", \"address\": \"$(vtchain key address governor)\"}"
same "$(json .error.code)" -32005 "another's balance"
expect 0 call '' chain.list '{}'
same "$(json '.result | length')" 0 "chains that a stranger sees"
expect 0 vtchain permissions show "$customer" --chain market --json
same "$(json '[.permissions[] | select(.granted).name] | join(" ")')" transact "a customer's permissions"

# The subchain is registered, so funds can move into it.
expect 0 vtchain move send "$customer" 5 --to-chain market --key governor --timeout 60s

follow deployment.md "Change it"
for name in main market; do
    expect 0 vtchain rpc chain.epochs "{\"chain\": \"$name\"}"
    same "$(json '.[-1].members | sort | join("")')" abcde "validators of $name"
done
finish
