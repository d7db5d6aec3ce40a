#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# large_token.sh - a token with 200 group ids, as Entra ID issues it, works at
# the API, at both ports of the pages and at Ethereum's port.
# shellcheck disable=SC2034,SC2154
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

for plugin in ethrpc evm; do
    [ -e "$VT_PLUGIN_PATH/$plugin.so" ] || { echo "no $plugin.so: skipped"; exit 77; }
done
nodes=1
net_vms='wasm, evm'
make_net
ini=$net/node1/node.ini
port=$((${api_1##*:} + 1))
expect 0 vtchain ca init example --ca ca --no-password
expect 0 vtchain ca issue provider --ca ca --hosts 127.0.0.1 --unencrypted-key
sed -i "s|^\[api\]|&\nanonymous = none\noidc_issuer = https://127.0.0.1:$port/realm/\\
oidc_audience = pages\noidc_claim = realm_access.roles\noidc_ca = $PWD/provider/ca.crt|" "$ini"
cat >>"$ini" <<END
[services]
web = web
eth = ethrpc
[service.web]
listen = 127.0.0.1:$((port + 1))
wallet_listen = 127.0.0.1:$((port + 2))
nodes = http://$api_1
[service.eth]
chains = main
listen = 127.0.0.1:$((port + 3))
node = http://$api_1
END
expect 0 vtchain access group readers --config "$ini" --rights '*:read+subscribe'
start_node 1
ready 1
expect 0 python3 -B "$VT_TEST_SRC_DIR/tests/privacy/large_token.py" "$api_1" "$port"
expect 0 vtchain chain status main --node "$api_1" --token-file large.token
finish
