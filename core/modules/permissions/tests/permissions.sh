#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# permissions.sh - the manual's pages on permissions and ownership, on a real node.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# run_block PAGE N: runs the commands of the page's Nth example.
run_block()
{
    awk -v n="$2" '/^```/ { on = /sh$/ && ++seen == n; next } on' \
        "$VT_TEST_SRC_DIR/docs/$1.md" >block
    while read -r example; do
        case $example in
        *" collect "*) expect 1 sh -c "$example" ;; # A frozen balance stays.
        *) expect 0 sh -c "$example" ;;
        esac
    done <block
}

# used by until_true
# shellcheck disable=SC2317
is_closed()
{
    vtchain permissions show --json | satisfies '.permissions[0].roles != "anybody"'
}

start_single_node
alice=$(vtchain key address alice)
bob=$(vtchain key address bob)
expect 0 vtchain tx send "$(vtchain key address dave)" 5 --key alice
expect 0 vtchain tx send "$bob" 50 --key alice

echo "== the owner of a subchain"
printf '%s\n' '[chain]' 'name = gold' 'consensus = pbft' 'rules = 4' \
    "genesis_time = $(date +%s)000" '[permissions]' 'transact = member' >gold.ini
expect 0 vtchain chain create gold --genesis gold.ini --key alice \
    --validators "node1 = $(vtchain key show "$net/node1/node.key" --json | jq -r .public_key)"
expect 0 vtchain chain transfer-ownership gold dave --key alice
expect 0 vtchain chain registry --json
same "$(json '.[0].offered_to')" "$(vtchain key address dave)" "the offer"
expect 0 vtchain chain transfer-ownership gold none --key alice
expect 1 vtchain chain accept-ownership gold --key dave
has "$err" "not offered"
run_block ownership 1
expect 0 vtchain chain registry --json
same "$(json '.[0] | [.owner, .offered_to] | tojson')" "[\"$bob\",null]" "the new owner"
expect 1 vtchain chain add-node gold north --key alice
expect 0 vtchain chain add-node gold north --key bob

echo "== the policy"
expect 1 vtchain chain set main permissions.deploy=anybody,bank --key alice
has "$err" "anybody alone"
expect 0 vtchain chain set main permissions.transact=customer,bnak permissions.register_assets=bank \
    --key alice --dry-run
has "$err" "the role bank is in permissions.register_assets but not in permissions.transact"
run_block permissions 1
until_true 60 is_closed || { fail "no policy"; finish; }
expect 0 vtchain chain set main permissions.transact=bank --key alice --dry-run
has "$err" "the role customer loses permissions.transact"
run_block permissions 2
has "$out" "has the roles customer until"
expect 0 vtchain permissions show bob --json
same "$(json '[.permissions[].granted] | tojson')" "[true,true,false,true]" "bob's permissions"
expect 1 vtchain tx send "$bob" 1 --key dave --json
same "$(json .error.code)" may_not_transact "a stranger's payment"
expect 1 vtchain asset register BOB --key bob
has "$err" "no role that may register"
expect 0 vtchain asset register DEP --decimals 3 --key alice
expect 0 vtchain asset issue "$bob" 1.125 "$alice/DEP" --key alice
expect 0 vtchain asset register ICE --controls freeze --key alice
expect 0 vtchain asset issue "$bob" 7 "$alice/ICE" --key alice
expect 0 vtchain asset freeze bob "$alice/ICE" --reason court --key alice

echo "== a second enrolment"
expect 0 vtchain certificates enroll carol customer,vip --publisher --key alice
same "$(echo "$err" | grep -c warning)" 0 "the warnings of a first enrolment"
expect 0 vtchain certificates enroll carol teller --days 30 --key alice
has "$err" "stays a publisher" "replaces the roles customer,vip" "shortens a certificate"
expect 0 vtchain permissions show carol --json
same "$(json '.account | "\(.roles) \(.publisher)"')" "teller true" "a publisher who was enrolled again"
expect 0 vtchain certificates grant carol "$(json .account.certificate)" --key alice --dry-run
has "$err" "replaces the roles teller" "replaces a publisher's certificate"
expect 0 vtchain certificates revoke carol --key alice
expect 0 vtchain account show "$(vtchain key address carol)"
has "$out" "its certificate is revoked"
expect 0 vtchain certificates enroll carol customer --key alice
expect 0 vtchain permissions show carol --json
same "$(json .account.publisher)" false "a publisher who was revoked"

echo "== a certificate from a CA"
expect 0 vtchain ca init bank --no-password
expect 0 vtchain ca issue dave --roles ordinary --unencrypted-key
expect 0 vtchain tx certify dave/node.crt --key alice
expect 0 vtchain certificates grant dave dave/node.crt --roles customer --key alice
expect 0 vtchain tx send "$bob" 1 --key dave
expect 0 vtchain certificates revoke dave --key alice
expect 0 vtchain chain revocations main
has "$out" dave

echo "== revocation, and the return of funds"
if vtchain help exchange >/dev/null 2>&1; then
    expect 0 vtchain exchange sell 10 BVC --for BVG --price 2 --key bob
fi
expect 1 vtchain permissions return bob alice --key alice
has "$err" "may transact"
run_block permissions 3
expect 1 vtchain tx send "$alice" 1 --key bob
has "$err" "permissions show"
expect 1 vtchain permissions collect bob --key alice
has "$err" "permissions return"
expect 0 vtchain asset freeze dave "$alice/ICE" --reason court --key alice
expect 0 vtchain permissions return bob dave --key alice --dry-run
has "$err" "the recipient may not transact" "the issuer of ICE"
run_block permissions 4
has "$out" 1.125 returned sender_frozen
expect 1 vtchain permissions collect bob --key alice --json
same "$(json .error.code)" funds_left "a collection that leaves a frozen balance"
has "$out" sender_frozen
expect 0 vtchain asset unfreeze bob "$alice/ICE" --key alice
expect 0 vtchain permissions collect bob --key alice --json
same "$(json 'map(.symbol + " " + .outcome) | join(",")')" "ICE returned" "the rest"
expect 0 vtchain account holds "$bob" --json
same "$(json '.items | length')" 0 "bob's holds"
expect 0 vtchain permissions collect bob --key alice
has "$out" "no funds"
expect 0 vtchain permissions show bob
has "$out" "is revoked" "returned to $alice"
expect 0 vtchain permissions return dave alice --key alice
expect 0 vtchain permissions pay-out dave 1 BVC --key alice
expect 0 vtchain permissions cancel-return dave --key alice
expect 1 vtchain permissions pay-out dave 1 BVC --key alice
expect 0 vtchain proposal show main 2
has "$out" "return the funds of"
finish
