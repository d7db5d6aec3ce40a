#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# dev.sh - `app dev` serves a folder and follows its changes; bad manifests and
# bad bundles are refused by name.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

bundles="python3 -B $VT_TEST_SRC_DIR/core/modules/applications/tests/bundles.py"
expect 0 vtchain app new "My Shop" --json
same "$(json .name)" my-shop "the name"
mv "My Shop" shop
run vtchain contract build shop/contracts/counter --json
[ "$(json .error.code)" != missing_tool ] || exit 77

echo "== the page is served, and follows the folder"
vtchain app dev shop --keep "$net" --port "$(reserve_ports)" --json \
    >dev.json 2>dev.log &
# shellcheck disable=SC2034 # stop_node reads it
pid_1=$! nodes=1
until_true 90 test -s dev.json
url=$(jq -r '.url // empty' dev.json)
if [ -z "$url" ]; then
    fail "app dev did not start: $(cat dev.json dev.log)"
    finish
fi
VTCHAIN_NODE=$(jq -r .node dev.json)
export VTCHAIN_NODE
expect 0 curl -sf "$url"
has "$out" "<output"
expect 0 curl -sf "${url}app.json"
counter=$(json .contracts.counter.address)
expect 0 vtchain contract call shop/contracts/counter add 4
call="{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"contract.ask\",
    \"params\": {\"chain\": \"main\", \"address\": \"$counter\", \"method\": \"get\"}}"
expect 0 curl -sf "${url}rpc" -d "$call"
same "$(json .result.result)" 4 "the count through the page's server"
expect 22 curl -sf "${url}rpc" -d "$call" -H 'Origin: https://elsewhere.example'
expect 22 curl -sf --path-as-is "${url}../app.ini"
ln -s app.js shop/web/link
until_true 30 grep -q "'web/link' is a link" dev.log || fail "no error: $(cat dev.log)"
rm shop/web/link
echo new >shop/web/new.txt
until_true 60 curl -sf "${url}new.txt" || fail "not published: $(cat dev.log)"
expect 0 python3 -B "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --app "$VTCHAIN_NODE" my-shop

echo "== a folder is checked before anything is paid"
# refused_with WORDS SED-PROGRAM: for a copy whose manifest is edited.
refused_with()
{
    sed "s/^name .*/name = copy/; $2" shop/app.ini >copy/app.ini
    refused 4 "$1" vtchain app publish copy
}
cp -R shop copy
refused_with "app.ini:3: a name has" 's/= copy/= Copy/'
refused_with "version" 's/^version/verison/'
refused_with "unknown section [fee]" 's/use_fee/fee/'
refused_with "no contract has a method 'leave'" 's/^exit_methods.*/exit_methods = get, leave/'
refused_with "contract counter: Counter has no method 'init'" 's/^path.*/&\ninit = 5/'
refused_with "'../shop/web' could escape" 's,^web .*,web = ../shop/web,'
: >copy/web/App.json
refused_with "is in the bundle twice" ''
rm copy/web/App.json
truncate -s 65M copy/web/film.mp4
refused_with "'web/film.mp4' is past a bundle's limit of 64 MiB" ''

echo "== the token template is an asset with controls"
expect 0 vtchain app new air-miles --template asset
sed -i 's/^supply .*/supply = 1.234/' air-miles/app.ini
refused 4 "[asset] supply" vtchain app publish air-miles
sed -i 's/^supply .*/supply = 500/' air-miles/app.ini
expect 0 vtchain app publish air-miles --request-id miles
expect 0 vtchain contract query air-miles/contracts/asset asset --json
miles=$(json .result)
signer="--key alice --keys $net/keys"
holder=$(vtchain key address bob --keys "$net/keys")
# shellcheck disable=SC2086
{
    expect 0 vtchain tx send "$holder" 120 "$miles" $signer
    expect 0 vtchain asset clawback "$holder" 120 "$miles" --reason test $signer
    expect 0 vtchain app new airmiles --template asset
    refused 4 "\`id = $miles\`" vtchain app publish airmiles
    expect 0 vtchain asset burn 500 "$miles" $signer
}
refused 4 "\`id = $miles\`" vtchain app publish airmiles
sed -i "s/^decimals .*/decimals = 4\nid = $miles/" airmiles/app.ini
refused 4 "\`decimals = 2\` and \`controls = freeze, clawback, pause\`" vtchain app publish airmiles
sed -i 's/^decimals .*/decimals = 2/' airmiles/app.ini
expect 0 vtchain app publish airmiles
sed -i 's/^version .*/version = 1.0.1/' air-miles/app.ini
cp -R air-miles other-miles
expect 0 vtchain app upgrade air-miles --no-replace
refused 1 "did not publish its current version" vtchain app upgrade other-miles --no-replace
expect 0 vtchain app upgrade other-miles
has "$err" "note: chain main has an application air-miles"
expect 0 vtchain asset show "$miles" --json
same "$(json '"\(.symbol) \(.supply) \(.controls | join(","))"')" \
    "AIRMILES 0 freeze,clawback,pause" "the asset after an upgrade"

echo "== an upgrade needs the id of an asset that another account has registered"
expect 0 vtchain asset register POINTS --key bob --keys "$net/keys"
sed -i 's/^version .*/version = 1.0.2/; s/AIRMILES/POINTS/' air-miles/app.ini
refused 4 "an upgrade registers nothing" vtchain app upgrade air-miles
sed -i "s/^symbol .*/&\nid = $miles/" air-miles/app.ini
refused 4 "no POINTS with this id" vtchain app upgrade air-miles
expect 0 vtchain asset show "$holder/POINTS" --json
sed -i "s/^id = .*/id = $(json .id)/" air-miles/app.ini
refused 4 "and no controls" vtchain app upgrade air-miles
sed -i '/^controls /d' air-miles/app.ini
expect 0 vtchain app upgrade air-miles
expect 1 vtchain asset show "$(vtchain key address alice --keys "$net/keys")/POINTS"

echo "== an interrupted publication issues its asset once"
expect 0 vtchain app new stamps --template asset
sed -i 's/^supply .*/supply = 7/; s/^decimals .*/decimals = 0/' stamps/app.ini
cp stamps/contracts/asset/contract.js good.js
sed -i 's/^  init(.*{$/&\n    throw new Error("interrupted");/' stamps/contracts/asset/contract.js
refused 1 interrupted vtchain app publish stamps
cp good.js stamps/contracts/asset/contract.js
stamps=$(vtchain key address alice --keys "$net/keys")/STAMPS
expect 0 vtchain asset show "$stamps"
expect 0 vtchain app publish stamps
expect 0 vtchain asset show "$stamps" --json
same "$(json '.supply | tonumber')" 7 "the supply after two attempts"

echo "== a contract gets the address of another"
rm copy/web/film.mp4
cp -R copy/contracts/counter copy/contracts/second
sed -i "s/^    get: .*/&\n    init: '(first: address, n: int)',/
    s/^  get() {/  init(first, n) { this.count.set(n); }\n&/" copy/contracts/second/*.js
printf '[contract.second]\npath = contracts/second\ninit = counter 7\n' >>copy/app.ini
# The second run has lost the records of its deployments, as on another machine.
expect 0 vtchain app publish copy --request-id copy --json
published=$(json '.contracts | tostring')
rm -r copy/build
expect 0 vtchain app publish copy --request-id copy --json
same "$(json '"\(.repeated) \(.contracts)"')" "true $published" "a repeated publication"
expect 0 vtchain contract query "$(json .contracts.second.address)" get --json
same "$(json .result)" 7 "the argument of init"

echo "== the same code from other tools is no change"
mkdir -p claims/javascript
cat >claims/javascript/build <<END
#!/bin/sh
"$VT_TEST_SRC_DIR/abi/contract/javascript/build" "\$@" || exit
echo 'rustc 1.2.3' >>"\$2/tools"
END
chmod +x claims/javascript/build
rm -r copy/contracts/counter/build
expect 0 env VTCHAIN_SDK_DIR=claims vtchain app publish copy --json
same "$(json '"\(.number) \(.costs) \(.contracts)"')" "1 null $published" "nothing to do"
expect 0 grep -q rustc copy/contracts/counter/build/tools

echo "== fetch refuses what another packer wrote"
for name in escape link twice large index; do
    $bundles archive $name
    expect 0 vtchain file put $name.zip --key alice --json
    $bundles action $name "$(json .id)" >>actions
done
expect 0 vtchain tx compound actions --key alice
refused 1 "'web/../../escaped' could escape" vtchain app fetch escape
refused 1 "'web/link' is a link" vtchain app fetch link
refused 1 "'web/app.json' is in the bundle twice" vtchain app fetch twice
refused 1 "'web/zeros' takes the bundle past" vtchain app fetch large
refused 1 "lists other contracts than the chain" vtchain app fetch index
same "$(find . -name escaped -o -name escape -o -name link)" "" "files that were written"

echo "== a relative height is repeated"
repeats vtchain chain set main fees.transfer=1 --at +100000 --key alice

echo "== a subchain's UI template names an application"
cp "$VT_TEST_SRC_DIR/configs/chains/scratch.ini" gold.ini
expect 0 vtchain chain create gold --genesis gold.ini --validators node1 \
    --ui main/my-shop --key alice
until_true 30 vtchain chain status gold
expect 0 vtchain app show @gold --json
same "$(json .application.name)" my-shop "the template's application"
refused 1 "has no UI template" vtchain app show @main

echo "== a contract and its application change their owner"
owner=$(vtchain key address alice --keys "$net/keys")
# shellcheck disable=SC2086
{
    heir="--key bob --keys $net/keys"
    expect 0 vtchain contract transfer-ownership "$counter" "$holder" $signer
    expect 0 vtchain contract show "$counter" --json
    same "$(json '"\(.owner) \(.offered_to)"')" "$owner $holder" "the contract's offer"
    expect 0 vtchain contract accept-ownership "$counter" $heir
    refused 1 "only the contract's owner" vtchain contract pause "$counter" $signer
    expect 0 vtchain contract pause "$counter" $heir
    expect 0 vtchain app show my-shop --json
    same "$(json '"\(.paused[0]) \(.state_text | test("paused"))"')" "$counter true" "the pause"
    expect 0 vtchain contract resume "$counter" $heir
    expect 0 vtchain app transfer-ownership my-shop "$holder" $signer
    expect 0 vtchain app show my-shop --json
    same "$(json .offered_to)" "$holder" "the application's offer"
    expect 0 vtchain certificates enroll "$holder" publisher --publisher $signer
    expect 0 vtchain app accept-ownership my-shop $heir
}
expect 0 vtchain app show my-shop --json
same "$(json '"\(.application.owner) \(.offered_to)"')" "$holder null" "the new owner"

stop_node TERM 1
same "$node_code" 0 "the exit code of app dev"
expect 3 vtchain chain list
finish
