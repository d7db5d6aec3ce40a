#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# api_services.sh - service plugins, built outside the tree, add methods and
# routes to a node and call it with the rights of their clients.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

# build NAME ARGUMENTS...
build()
{
    plugin=vendor/$1.so
    shift
    # The compiler may be two words.
    # shellcheck disable=SC2086
    require $VT_TEST_CC -shared -fPIC -fvisibility=hidden -I"$VT_TEST_SRC_DIR/abi" \
        "$@" -pthread -Wl,-z,now,-z,nodelete -o "$plugin"
    chmod 755 "$plugin"
}

# call TOKEN METHOD [PARAMS [SERVICE]]
call()
{
    fetch "${4:+/services/$4}/rpc" -H "$(bearer "$1")" \
        -d "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"$2\",\"params\":${3:-null}}"
}

# route TOKEN PATH [CURL OPTIONS...]
route()
{
    header=$(bearer "$1")
    path=$2
    shift 2
    fetch "/services/$path" -H "$header" "$@"
}

# signed NONCE: the parameters of tx.submit
signed()
{
    with_token shop tx send "$bob" 1 --nonce "$1" --key alice --dry-run --json |
        jq -c '{chain: "main", raw, wait: "final", timeout_ms: 60000}'
}

# logged_times COUNT PATTERN
logged_times()
{
    [ "$(grep -c "$2" "$net/node1/node.log")" = "$1" ]
}

# refused KEY VALUE WORDS
refused()
{
    cp "$ini" "$net/node1/bad.ini"
    set_option "$net/node1/bad.ini" service.one "$1" "$2"
    expect 4 vtchain config check "$net/node1/bad.ini"
    has "$out$err" bad.ini: "$3"
}

make_chain pbft 1
mkdir -m 755 vendor
set_option "$net/main.ini" channel access listed
set_option "$ini" plugins path "$work/vendor"
use_https 1
printf '%s\n' '[services]' 'one = relay' 'two = relay' 'journal = acme' \
    '[service.two]' 'chains = *' 'rights = main:submit' \
    '[service.journal]' "file = $work/journal" >>"$ini"
require vtchain plugin new service acme
build acme acme/acme.c

relay=$VT_TEST_SRC_DIR/tests/conformance/faults/relay.c
build relay "$relay" -DFAULT_RESERVED
refused chains main "'tx.submit': names with a dot are reserved"
build relay "$relay" -DWITH_HOLD
refused isolation process "cannot be sandboxed"
refused rights main:write "[service.one] rights"
refused chains main,other "serve one chain"

start_node 1
eventually 60 responds 200 /ready
new_token shop main:all
new_token reader main:read
new_token stranger other:all

# The template works as generated.
expect 0 call reader acme_status
same "$(json .result.name)" main "the template's method"
expect 0 route shop journal/queue
same "$(json .bytes)" 0 "the template's route"

# Of two services with the same method, the first has it at /rpc.
eventually 60 logged 1 'one and two-main both have .* /services/two-main/rpc'
owners='[.result.methods[] | select(.name | test("_echo|acme|^tx.get$")) |
    .["x-service"] // "node"] | join(" ")'
expect 0 call reader rpc.discover
same "$(json "$owners")" "one journal node" "methods at /rpc"
expect 0 call reader rpc.discover '[]' two-main
same "$(json "$owners")" "two-main node" "methods at a service's URL"

# A client without rights on the chain learns nothing of its services.
expect 0 call stranger rpc.discover
same "$(json "$owners")" node "methods for a stranger"
expect 0 call stranger relay_echo
same "$(json .error.code)" -32601 "a hidden method"
expect 0 responds 404 /services/one/who
expect 0 responds 404 /services/one/rpc -d '{}'

# Methods have their own parameters, errors and rights.
expect 0 call reader relay_echo '["0x1", null, {"to": true}]'
same "$(json '.result | tojson')" '["0x1",null,{"to":true}]' "positional parameters"
expect 0 call reader relay_echo 7
same "$(json .error.code)" -32602 "scalar parameters"
expect 0 call reader relay_revert
has "$out" -32005 main:submit
expect 0 call shop relay_revert
has "$out" '"error":{"code":3,"message":"execution reverted","data":"0x08c379a0"}'
jq -n '["relay_echo", "chain.list", "relay_garble", "relay_expire"] |
    to_entries | map({jsonrpc: "2.0", id: .key, method: .value})' >batch.json
expect 0 fetch /rpc -d @batch.json -H "$(bearer reader)"
same "$(json 'sort_by(.id) | map(.error.code) | tojson')" \
    '[null,null,-32603,-32003]' "errors in a batch"

# Routes have their own status, media type and rights.
expect 0 route shop 'two-main/who?a=%20' -i
has "$out" '202 Accepted' text/csv 'token shop,main,a=%20'
expect 0 responds 403 /services/one/who -H "$(bearer reader)"
expect 0 responds 405 /services/one/who -H "$(bearer shop)" -d x
expect 0 responds 404 /services/one/whom -H "$(bearer shop)"
expect 0 responds 400 /services/one/client/tx.get -H "$(bearer shop)" -d '{'

# A call has the rights of the client, or else those of the service's section.
expect 0 route reader two-main/client/tx.submit -d "$(signed 0)"
has "$out" 'token reader lacks the right main:submit'
expect 0 route shop one/service/tx.submit -d "$(signed 0)"
has "$out" 'service one lacks the right main:submit'
expect 0 route shop one/client/tx.submit -d "$(signed 0)"
same "$(json .stage)" final "a client's transaction"
expect 0 route reader two-main/service/tx.submit -d "$(signed 1)"
same "$(json .stage)" final "a service's transaction"
id=$(json .id)
expect 0 route reader one/client/tx.get -d "[\"main\", \"$id\"]"
same "$(json .tx.id)" "$id" "a transaction from the history"
eventually 60 grep -q "$id" journal

# A slow response delays nobody, and a request's rights end with it.
call reader relay_hold >held &
client=$!
eventually 60 logged_times 2 holding:
expect 0 call reader relay_release
has "$out" 'the request of this call has ended'
wait "$client"
same "$(jq -r .result held)" released "a response from another thread"

# The node stops with a route, a transaction that waits for an earlier nonce,
# and as many calls in flight as one caller may have.
route reader two-main/hold >/dev/null 2>&1 &
route shop two-main/client/tx.submit -d "$(signed 5)" >/dev/null 2>&1 &
eventually 60 logged_times 3 holding:
eventually 60 logged_times 5 tx.submit:
expect 0 call reader relay_flood
has "$out" -32002 'too many requests are open'
expect 0 logged 1 'calls at the limit: 1024'
stop_node TERM 1
same "$node_code" 0 "exit code of the node"
wait
expect 0 logged_times 723 cancelled:
expect 0 logged_times 2 'calls left open: 0'
expect 0 logged_times 2 'status of a late call: -5'
finish
