#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# api_tokens.sh - HTTPS, tokens, contexts and rate limits on a listed chain.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

make_chain pbft 1
set_option "$net/main.ini" channel access listed
set_option "$ini" api expose on
use_https 1

# Mistakes in the options are reported by name.
for mistake in 'origins https://app.example/' 'hosts node.example:7201' \
    'proxies gateway' 'anonymous all' 'certificate_key tls.key' \
    'certificate missing.crt'; do
    cp "$ini" "$net/node1/bad.ini"
    set_option "$net/node1/bad.ini" api "${mistake% *}" "${mistake#* }"
    expect 4 vtchain config check "$net/node1/bad.ini"
    has "$out$err" "[api] ${mistake% *}"
done

start_node 1
eventually 60 responds 200 /ready
new_token shop main:read+submit+subscribe
new_token reader main:read
expect 0 with_token shop tx send "$bob" 7 --key alice
expect 1 anonymous account show "$bob"
has "$err" "no chain 'main'" token
expect 1 with_token reader tx send "$bob" 1 --key alice
has "$err" main:submit
expect 1 with_token reader events --json
same "$(json .error.code)" denied "events without the right"
expect 1 grep -rFf shop.token "$net"
same "$(stat -c %a shop.token)" 600 "mode of a token file"

# Failed commands leave the grants as they were.
expect 1 vtchain access token shop --config "$ini" --rights '*:all'
expect 4 vtchain access token x --config "$ini" --rights main:write
expect 4 vtchain access token x --config "$ini" --rights main:read --out shop.token
expect 4 vtchain access revoke shpo --config "$ini"
expect 0 vtchain access list --config "$ini" --json
same "$(json 'map(.name) | join(" ")')" "reader shop" "grants"

# Transport mistakes name their cure.
expect 3 on_node 1 status
has "$err" https://
expect 3 vtchain status --node "$url"
has "$err" --tls-ca
expect 3 vtchain status --node "https://$(api_of 1)" --tls-ca "$ca"
expect 4 vtchain context set plain node.example:7201 --token-file shop.token
has "$err" "without TLS"
expect 0 responds 200 /health --tls-max 1.2

# A large request and response span many TLS records.
jq -n '[range(64) | {jsonrpc: "2.0", id: ., method: "chain.status",
    padding: ("x" * 30000), params: {chain: "main"}}]' >calls
expect 0 fetch /rpc --data-binary @calls -H "$(bearer shop)"
same "$(json 'map(select(.result)) | length')" 64 "results of a large batch"

# A token does not carry over to the next request on the connection.
expect 0 curl -s --noproxy '*' --cacert "$ca" -H "$(bearer shop)" -o first \
    "$url/ready" --next --noproxy '*' --cacert "$ca" -o second \
    -w '%{num_connects}' "$url/ready"
same "$out" 0 "new connections"
has "$(cat first)" main
lacks "$(cat second)" main

# Credentials stay with the node they were given for.
printf '\357\273\277 %s \r\n' "$(cat reader.token)" >windows.token
expect 0 vtchain context set bare "$url" --tls-ca "$ca"
expect 0 vtchain context set prod "$url" --tls-ca "$ca" --token-file windows.token
expect 0 vtchain chain status main
expect 1 anonymous chain status main
expect 0 vtchain context use bare
expect 1 vtchain chain status main
expect 0 env VTCHAIN_TOKEN="$(cat reader.token)" vtchain chain status main
expect 1 env VTCHAIN_TOKEN_FILE=reader.token vtchain chain status main --node bare
expect 1 env VTCHAIN_TOKEN_FILE=reader.token VTCHAIN_NODE=prod \
    vtchain chain status main --node "$url" --tls-ca "$ca"

# A new certificate is served without a restart; a broken one is not.
subscribe shop.events chain=main -H "$(bearer shop)"
with_token shop events --count 1 >cli.events &
echo broken >localhost/node.crt
eventually 30 logged 1 'keeping the previous API certificate'
expect 0 responds 200 /health
require vtchain ca init second --ca second-ca --no-password
require vtchain ca issue localhost --ca second-ca --unencrypted-key --out renewed
two_subscribe()
{
    fetch /metrics -H "$(bearer shop)" | grep -x 'vtchain_api_subscribers 2'
}
eventually 30 two_subscribe
cp renewed/localhost/* localhost/
ca=localhost/ca.crt
eventually 30 responds 200 /health
expect 0 with_token shop tx send "$bob" 2 --key alice --json
eventually 30 grep -q "$(json .id)" shop.events
eventually 30 grep -q ^final cli.events

# Revocation and expiry take effect at once.
expect 0 vtchain access revoke shop --config "$ini"
expect 1 with_token shop status
has "$err" 401 revoked
was_evicted shop.events
require vtchain access token shop --config "$ini" --rights main:read
expect 0 responds 401 /metrics -H "$(bearer shop)"
new_token brief main:read --valid 1s
eventually 30 responds 401 /metrics -H "$(bearer brief)"

# A damaged grant refuses its own client only.
echo 'rihgts = *:all' >>"$net/node1/grants/token-brief.ini"
expect 0 responds 503 /metrics -H "$(bearer brief)"
expect 0 logged 1 'token-brief.ini:6'
expect 0 with_token reader chain status main

# Each call of a batch counts against the rate, and the CLI waits it out.
new_token slow main:all --rate 2
expect 0 fetch /rpc --data-binary @calls -H "$(bearer slow)"
same "$(json 'any(.result) and any(.error.code == -32002)')" true "limited batch"
expect 0 fetch '/health?[1-20]' -i -H "$(bearer slow)"
has "$out" "429 Too Many Requests" "Retry-After: 1"
expect 0 responds 200 /health -H "$(bearer reader)"
expect 0 with_token slow tx send "$bob" 3 --key alice
stop_node TERM 1
same "$node_code" 0 "exit code of the node"

# Anonymous clients are counted by the address that a listed proxy reports.
set_option "$ini" api rate 1
set_option "$ini" api proxies 127.0.0.1
set_option "$ini" api clients 4
set_option "$ini" api deadline 60s
start_node 1
eventually 60 responds 200 /ready
has "$(fetch '/health?[1-20]' -H 'X-Forwarded-For: 192.0.2.1')" "rate limit"
expect 0 responds 200 /health -H 'X-Forwarded-For: 192.0.2.1, 192.0.2.2'

# Clients that never finish their request keep nobody out.
for _ in 1 2 3 4; do
    fetch /rpc -v -H 'Content-Length: 9' -d x >>stalled 2>&1 &
done
all_connected()
{
    [ "$(grep -c 'Content-Length: 9' stalled)" = 4 ]
}
eventually 30 all_connected
new_token last main:read
expect 0 with_token last chain status main

# A full node says so over TLS too. These calls wait behind a gap in the nonces.
new_token payer main:read+submit
require with_token payer tx send "$bob" 1 --key alice --nonce 40 --dry-run --json
stuck=$(json '{raw, chain: "main", wait: "final", timeout_ms: 60000} | tojson')
for n in 1 2 3 4; do
    new_token "waiter$n" main:read+submit
    rpc tx.submit "$stuck" -H "$(bearer "waiter$n")" >>waiting 2>&1 &
done
is_full()
{
    rpc chain.list '{}' -i -H "$(bearer last)" | grep 'too many clients'
}
eventually 30 is_full
expect 0 responds 200 /health -H 'X-Forwarded-For: 192.0.2.3'
stop_node TERM 1
same "$node_code" 0 "exit code with open connections"
finish
