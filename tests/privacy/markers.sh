#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# markers.sh - bob leaves markers all over a private chain. markers.py then
# calls every method and route with eve's sign-in, and must find none of them.
# shellcheck disable=SC2034,SC2154
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
# shellcheck source=core/modules/hosting/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/modules/hosting/tests/lib.sh"
set +e
need_runtime
here=$VT_TEST_SRC_DIR/tests/privacy

nodes=1
net_vms=wasm
make_net
ini=$net/node1/node.ini
port=$((${api_1##*:} + 1))
site=http://127.0.0.1:$port
sed -i 's/^block_interval .*/block_interval = 50ms/' "$net/chains/main.ini"
sed -i '/^sign_in/d; s/^roles .*/&, coordinator/' "$ini"
cp "$ini" plain.ini

# refused ROWS WORDS: a node with these options does not start.
refused()
{
    sed "s|^\[api\]|&\n$1|" plain.ini >"$ini"
    expect 4 vtchain node "$ini"
    has "$err" "$2"
}
refused "sign_in = $site" 'must give the right own'
refused "sign_in = $site\nsign_in_rights = main:own+read" 'own and no other'
refused "sign_in = $site/apps\nsign_in_rights = main:own" 'is no origin'
refused 'oidc_issuer = http://id.example\noidc_audience = pages' 'must begin with https://'
refused 'oidc_issuer = https://id.example' 'needs oidc_audience'

sed "s|^\[api\]|&\nsign_in = $site\nsign_in_rights = main:own, gold:own|" plain.ini >"$ini"
cat >>"$ini" <<END
[services]
index = sql
web = web
$(web_section web "$port" "http://$api_1")
END
start_data_nodes
expect 4 vtchain access token shop --config "$ini" --rights main:own
has "$err" 'for accounts that sign in'

# act NAME KEY COMMAND...: keeps the command's JSON for markers.py.
act()
{
    name=$1 key=$2
    shift 2
    expect 0 vtchain "$@" --key "$key" --json
    printf '%s\n' "$out" >"done/$name.json"
}
mkdir "done"
for name in victim eve spare heir; do
    expect 0 vtchain key new "$name" --no-password
done
bob=$(vtchain key address victim) eve=$(vtchain key address eve)
alice=$(vtchain key address alice)
expect 0 vtchain tx send "$bob" 1000 --key alice
expect 0 vtchain tx send "$eve" 1000 --key alice
cp -R "$here/desk" desk
act deploy alice contract deploy desk
desk=$(json .contract)
printf '[channel]\naccess = listed\n' | cat "$VT_TEST_SRC_DIR/configs/chains/pbft.ini" - >gold.ini
expect 0 vtchain chain create gold --genesis gold.ini --validators node1 --key alice
eventually 'any(.name == "gold")' chain list

echo 'the MARKER of a document' >document
echo 'the MARKER of a private file' >record
echo 'a photograph for all customers' >photograph
act payment victim tx send "$alice" 7.319041 --memo MARKER
act her-note eve contract call desk write 'of eve'
act note victim contract call desk write MARKER
act pay-out alice contract call desk payOut "$bob" "$eve" 7319041 --value 1
act her-payment alice tx send "$eve" 2 --memo 'for eve'
expect 0 vtchain tx send "$bob" 1 --memo MARKER --key alice --add-to both.actions
expect 0 vtchain tx send "$eve" 1 --key alice --add-to both.actions
act compound alice tx compound both.actions
act notary victim notary add document --note MARKER
act file victim file put document
act reader victim file reader-key publish
act private-file victim file put record --private
act enrol alice certificates enroll "$alice" operator
act roles alice certificates enroll "$bob" marker
act photograph alice file put photograph
act invoice alice invoices create 7.319041 BVC --reference order-17
act invoice-paid victim invoices pay "$alice" order-17
act move victim move send "$bob" 7.319041 --to-chain gold
act other-move alice move send "$alice" 3.333333 --to-chain gold # The total is public.
expect 0 vtchain move send "$eve" 1 --to-chain gold --key eve
# Gold gets an attested state.
expect 0 vtchain move send "$alice" 1 --asset BVC --chain gold --to-chain main --key alice
act order victim exchange sell 5 BVC --for BVG --price 2 --id 7319041
act asset alice asset register GOLD --name Gold --controls freeze
act freeze alice asset freeze "$bob" "$alice/GOLD" --reason MARKER
act policy alice read-policy set main --access listed
expect 0 vtchain access token staff --config "$ini" --rights '*:read+submit+subscribe' --out staff.token

expect 0 python3 "$here/markers.py" "$api_1" "127.0.0.1:$port" "$bob" "$eve" "$alice" "$desk"
echo "$out"
finish
