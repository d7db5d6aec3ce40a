#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# clients.sh - `vtchain dev --evm` with cast, viem and ethers, the guards of the
# service's port, and the keys of a deployment file.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=plugins/service/ethrpc/tests/tools_lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/ethrpc/tests/tools_lib.sh"

nodes=1
port=$(reserve_ports)
set -- dev --no-web --nodes 1 --port "$port" --keep

require vtchain "$@" old --engines '' --for 1ms
expect 4 vtchain "$@" old --evm
has "$err" "created without --evm"

"$vtchain" "$@" net --evm --json >dev.json 2>dev.log &
dev=$!
eventually 120 grep -q accounts dev.json || { cat dev.log; finish; }
rpc=$(jq -r .evm.rpc dev.json)
key=$(jq -r '.evm.accounts[0].private_key' dev.json)
has "$(jq -r .evm.warning dev.json)" public
payee=0x1111111111111111111111111111111111111111
for url in "$rpc" "$(jq -r .evm.websocket dev.json)"; do
    expect 0 cast chain-id --rpc-url "$url"
    same "$out" "$(jq .evm.chain_id dev.json)" "the chain id at $url"
    expect 0 cast send $payee --value 1ether --rpc-url "$url" --private-key "$key" \
        --priority-gas-price 0 --poll-interval 1 --json
    same "$(json .status)" 0x1 "a payment through $url"
done
expect 0 vtchain account show "$(jq -r '.evm.accounts[0].alias' dev.json)" --json
same "$(json '.balances[] | select(.symbol == "BVG") | .amount')" 9998 "the native balance"
expect 0 node clients.js dev.json
kill "$dev"
wait "$dev"

# ---- a kept network, with a second port ----------------------------------------
plain=${rpc#http://}
secure=127.0.0.1:$((port + 17))
ini=net/node1/node.ini
require openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 \
    -subj /CN=port -addext subjectAltName=IP:127.0.0.1 -keyout port.key -out port.crt
set_option $ini api anonymous read
printf '%s\n' '[services]' 'secure = ethrpc' '[service.secure]' 'chains = main' \
    "listen = $secure" "node = http://$(jq -r '.nodes[0].api' dev.json)" \
    "certificate = $work/port.crt" "certificate_key = $work/port.key" \
    'origins = https://shop.example' 'clients = 2' >>$ini
require vtchain access token shop --config $ini --rights main:read+submit --out shop.token
"$vtchain" "$@" net >dev.txt 2>dev.log &
dev=$!
eventually 120 grep -q Ctrl-C dev.txt || { cat dev.log; finish; }
has "$(cat dev.txt)" "$rpc" "$key" "$(jq .evm.chain_id dev.json)" "keys are public"

run curl -si -X OPTIONS --cacert port.crt -H 'Origin: https://shop.example' "https://$secure"
has "$out" " 204 " "Access-Control-Allow-Origin: https://shop.example" Authorization
run curl -si -d '{}' --cacert port.crt -H 'Origin: https://other.example' "https://$secure"
has "$out" " 403 " "options hosts and origins"
for origin in chrome-extension://nkbihfbeogaeaoehlefnkodbefgpgknn moz-extension://3f0c7a52; do
    run curl -si -X OPTIONS --cacert port.crt -H "Origin: $origin" "https://$secure"
    has "$out" " 204 " "Access-Control-Allow-Origin: $origin"
    same "$(echo "$out" | grep -c Allow-Credentials)" 0 "credentials for $origin"
    run curl -si -d '{}' -H "Origin: $origin" "http://$(jq -r '.nodes[0].api' dev.json)/rpc"
    has "$out" " 403 "
done
for origin in null https://chrome-extension.example; do
    run curl -si -d '{}' --cacert port.crt -H "Origin: $origin" "https://$secure"
    has "$out" " 403 "
done
run curl -si -d '{}' -H 'Host: rebound.example' "$rpc"
has "$out" " 403 "
expect 0 env NODE_EXTRA_CA_CERTS=port.crt node port.js "$plain" "$secure" "$(cat shop.token)"
kill "$dev"
wait "$dev"

while IFS='|' read -r edit message; do
    sed "/^\[service.eth\]/,/^standby/ $edit" $ini >net/node1/bad.ini
    expect 4 vtchain config check net/node1/bad.ini
    has "$out$err" "$message"
done <<'END'
s/^listen *= 127.0.0.1/listen = 0.0.0.0/|needs certificate
s/^node .*//|address of this node's API
s/^origins .*/certificate = port.crt/|both certificate and certificate_key
END

# ---- a deployment ----------------------------------------------------------------
describe()
{
    printf '%s\n' '[hosts]' "a = 127.0.0.1:$port:$((port + 1))" '[chain.main]' "$@" >d.ini
}
describe 'evm_port = 8545'
expect 4 vtchain net init d.ini --out site --no-password
has "$err" "d.ini:4:" "evm = on"
describe 'evm = on' "evm_port = $port"
expect 4 vtchain net init d.ini --out site --no-password
has "$err" "d.ini:5:" "uses that port"
describe 'evm = on' "evm_port = $((port + 2))" 'access = open'
expect 5 vtchain net init d.ini --out site --no-password
"$vtchain" node site/a/node.ini >site.log 2>&1 &
balance_is_zero()
{
    curl -sf --cacert site/admin/ca/trust.crt "https://127.0.0.1:$((port + 2))" -d \
        "$(jq -c '{jsonrpc: "2.0", id: 1, method: "eth_getBalance",
            params: [.evm.accounts[0].address, "latest"]}' dev.json)" | satisfies '.result == "0x0"'
}
eventually 60 balance_is_zero
finish
