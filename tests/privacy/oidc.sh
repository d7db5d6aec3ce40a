#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# oidc.sh - the tokens that no real provider would issue. oidc.py is the
# provider and the client.
# shellcheck disable=SC2034,SC2154
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

nodes=1
make_net
ini=$net/node1/node.ini
port=$((${api_1##*:} + 1))
expect 0 vtchain ca init example --ca ca --no-password
expect 0 vtchain ca issue provider --ca ca --hosts 127.0.0.1 --unencrypted-key
sed -i "s|^\[api\]|&\nanonymous = none\noidc_issuer = https://127.0.0.1:$port/realm/\\
oidc_audience = pages\noidc_clients = reports, batch\noidc_claim = realm_access.roles\noidc_ca = $PWD/provider/ca.crt|" "$ini"
expect 0 vtchain access group readers --config "$ini" --rights '*:read'
expect 0 vtchain access group tellers --config "$ini" --rights 'main:submit'
for group in bank:audit /bank/audit '../Internal Audit' 审计部; do
    expect 0 vtchain access group "$group" --config "$ini" --rights '*:read'
done
expect 0 vtchain access list --config "$ini"
has "$out" bank:audit bank/audit '../Internal Audit' 审计部
expect 0 vtchain access group leavers --config "$ini" --rights '*:all'
expect 0 vtchain access revoke leavers --group --config "$ini"
expect 0 vtchain access token shop.eu.1 --config "$ini" --rights main:subscribe --out shop.token
start_node 1
ready 1
expect 0 python3 "$VT_TEST_SRC_DIR/tests/privacy/oidc.py" "$api_1" "$port"
has "$(cat "$net/node1/node.log")" 'oidc_issuer cannot be fetched'
finish
