#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# network.sh - runs the commands of docs/network.md.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=tests/operations/hosts_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/hosts_lib.sh"

# holds HOST FILTER COMMAND...: whether a jq filter holds for the host's answer.
holds()
{
    url=https://$1:7201
    filter=$2
    shift 2
    vtchain "$@" --json --node "$url" --token-file "$token" --tls-ca "$roots" |
        satisfies "$filter"
}

# The default economy burns 0.001 % of the 25 BVC.
has_payment()
{
    holds "$1" 'any(.balances[]; .amount == "24.99975")' account show "$bob"
}

make_hosts a b c d e f
token=net/admin/api.token
roots=net/admin/ca/trust.crt

follow network.md "Set up four hosts"
expect 0 test "$(wc -l <commands)" -le 6
expect 0 grep ENCRYPTED net/admin/ca/roots/1.key
expect 0 grep scrypt net/admin/keys/governor.key
rm -r net/a net/b net/c net/d
for name in a b c d; do
    eventually 90 holds "$name" .ready status
done

follow network.md Pay
bob=$(vtchain key address bob)
for name in a b c d; do
    eventually 60 has_payment "$name" || finish
done

# Data nodes copy files among themselves although the chain is listed, and the
# context's token reaches whichever of them holds one.
expect 0 vtchain data-node add hosts/b/b/node.crt hosts/c/c/node.crt --key governor
eventually 60 holds a 'length == 2' data-node list
echo 'a deed' >deed.txt
expect 0 vtchain file put deed.txt --copies 2 --key governor --json
expect 0 vtchain file get "$(json .id)" copy.txt
expect 0 cmp deed.txt copy.txt

# Without the token there is no such chain, not even on the node's own host.
for from in a b; do
    anonymous="--node https://a:7201 --tls-ca $from/ca.crt --json"
    expect 0 ssh "$from" "vtchain chain list $anonymous"
    same "$(json length)" 0 "chains seen from $from"
    expect 0 ssh "$from" "! vtchain account show $bob $anonymous"
    same "$(json 'keys == ["error"]')" true "an account seen from $from"
done
expect 0 curl -sS --cacert "$roots" https://a:7201/metrics
same "$(grep -c '"main"' out.txt)" 0 "metrics of the listed chain"

follow network.md "Add a host"
eventually 90 has_payment e
follow network.md "Make it a validator"
eventually 300 holds e '.[0].role == "member"' chain list

follow network.md "Organisations that keep their own keys"
expect 0 holds a '.certificates == ["e", "f"]' read-policy show main
token=hosts/f/bank.token
eventually 90 has_payment f
token=net/admin/api.token
expect 1 holds f 'has("balances")' account show "$bob"
finish
