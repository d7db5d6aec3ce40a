#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# deployment_hosts.sh - hosts of a deployment are replaced, die and return, and
# no file is lost unless the operator gives it up.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=tests/operations/deployment_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/deployment_lib.sh"

# put NAME OPTION...: stores new bytes, and keeps the file's id in NAME.id.
put()
{
    head -c 9000 /dev/urandom >"$1"
    require vtchain file put "$@" --key governor --json
    json .id >"$1.id"
}
is_stored()
{
    name=$1
    shift
    vtchain file get "$(cat "$name.id")" copy --force "$@" && cmp "$name" copy
}
has_data_nodes() { vtchain data-node list --chain "$2" --json | satisfies "map(select(.is_certified)) | length == $1"; }
key_of() { jq -r .public_key "$net/admin/hosts/node$1.json"; }

sections='[chain.main]
consensus = pbft
[chain.gold]
consensus = pbft'
found 1
has "$(json .next)" "main survives no failure" "needs 4" "gold has one data node"
eventually 60 has_data_nodes 1 main
eventually 60 has_data_nodes 1 gold
put deed
put letter --private --chain gold
first_key=$(key_of 1)

echo "A new host cannot take the address of one that still runs."
sed -i 's/^node1 =/renamed =/' d.ini
expect 4 deploy
has "$(json .error.message)" "node1 still runs at this address"
expect 1 test -e "$net/renamed"

echo "One edit replaces all hosts."
describe 2 3
before=$(cksum <"$net/node1/node.ini")
expect 5 deploy
has "$(steps)" "node1 is still needed: it is a validator"
same "$(json .next | grep -c 'stop its node')" 0 "advice to stop a host that is needed"
same "$(cksum <"$net/node1/node.ini")" "$before" "the old host's INI"
expect 0 grep '^node1 = ' "$net/node2/node.ini"
restart 2 3
require deploy --wait 2m
has "$(steps)" "main: hand over the files of node1" "gold: hand over the files of node1" "relieve node1"
has "$(json .next)" "node1 is no longer a host"
expect 1 grep node1 "$net/node2/node.ini"
expect 1 test -e "$net/node2/grants/token-data-node1.ini"
stop_node KILL 1
use 2 3
expect 0 is_stored deed
expect 0 is_stored letter --chain gold --key governor
expect 0 vtchain read-policy show gold --json
same "$(json '.certificates | join(" ")')" "node2 node3" "the readers"
eventually 60 has_data_nodes 2 main
put spread
same "$(json '"\(.copies) \(.held)"')" "2 2" "the default copies without the old host"

echo "The name gets new keys, and its node joins although no founder is left."
describe 1 2 3
expect 4 deploy
has "$(json .error.message)" "an earlier host node1 was removed"
cp "$net/node1/node.crt" old.crt
rm -r "${net:?}/node1"
expect 5 deploy
[ "$(key_of 1)" != "$first_key" ] || fail "the key was used again"
expect 0 vtchain ca list --ca "$net/admin/ca" --json
same "$(json '[.[] | select(.state == "revoked").name] | sort | join(" ")')" "node1 node1-api" "the revoked certificates"
restart 1
require deploy --wait 2m
has "$(steps)" "main: make node1 a validator" "gold: make node1 a validator"

echo "A host that stays hands over its files when it is no data node any more."
sections="[data_nodes]
hosts = node3
$sections"
describe 1 2 3
require deploy --wait 2m
has "$(steps)" "relieve node2"
expect 1 grep -x '.hosting.' "$net/node2/node.ini"
sections=$(echo "$sections" | sed 's/^consensus.*/&\nvalidators = node1/')
describe 1 2 3
require deploy --wait 2m
restart 2
use 1 2 3
expect 0 is_stored deed
expect 0 is_stored letter --chain gold --key governor

echo "The only data node dies."
stop_node KILL 3
expect 0 vtchain file show "$(cat deed.id)" --json
same "$(json '"\(.held) \(.holders[0].state)"')" "0 unreachable" "a copy that is gone"
expect 1 vtchain doctor --json
has "$(json '[.error.findings[].cause] | join(" ")')" files_unavailable survives_no_failure
expect 2 deploy --abandon node3
sections=$(echo "$sections" | sed 's/^hosts = node3/hosts = node1/')
describe 1 2
expect 5 deploy
has "$(steps)" "node3 is still needed: its files need more copies" "--abandon node3"
require deploy --abandon node3
has "$(json .next)" "node3 is no longer a host"
expect 0 deploy --abandon node3

echo "A revoked key gets no other certificate."
require vtchain net request "bank=127.0.0.1:$((first_port + 4)):$((first_port + 14))" --out .
with_bank() { sed -i '/^node2 = /a bank = bank/request.json' d.ini; }
with_bank
require deploy --wait 2m
describe 1 2
require deploy --wait 2m
rm -r "${net:?}/bank"
require deploy
with_bank
expect 4 deploy
has "$(json .error.message)" "ask for one with new keys"
describe 1 2
require vtchain ca revoke node2 --ca "$net/admin/ca"
rm "$net/node2/node.crt"
expect 4 deploy
has "$(json .error.message)" "the certificate of node2 was revoked"
finish
