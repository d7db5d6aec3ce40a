#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# api_standards.sh - the API as curl, promtool and an EventSource use it, with
# the examples of the JSON-RPC 2.0 specification.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

NODE_PATH=/usr/share/nodejs${NODE_PATH:+:$NODE_PATH}
VTCHAIN_SDK_DIR=$VT_TEST_SRC_DIR/abi/contract
export NODE_PATH VTCHAIN_SDK_DIR
for program in promtool clang; do
    command -v $program >/dev/null || { echo "no $program: skipped"; exit 77; }
done
node -e 'require("eventsource")' || { echo "no node-eventsource: skipped"; exit 77; }

make_chain universal 1
set_option "$net/main.ini" chain engines wasm
url=http://$(api_of 1)
set_option "$ini" api body_max 256KiB
start_node 1
ready 1
require pay_bob 1 1

# ---- JSON-RPC ----------------------------------------------------------------
# answers BODY SUMMARY [CURL OPTIONS...]: the id and code of each response.
answers()
{
    printf %s "$1" >request
    summary=$2
    shift 2
    same "$(fetch /rpc --data-binary @request "$@" | jq -c '
        def brief: [.id, .error.code // "ok"];
        if type == "array" then map(brief) | sort else brief end')" \
        "$summary" "$(head -c 200 request)"
}

v='"jsonrpc": "2.0"'
call="{$v, \"method\": \"asset.get\", \"params\": [\"main\", \"BVC\"], \"id\": 1}"
notice="{$v, \"method\": \"notify_hello\", \"params\": [7]}"
invalid='[null,-32600]'
same "$(rpc asset.get '["main", "BVC"]' | jq -r .result.symbol)" BVC "by position"
same "$(rpc asset.get '{"asset": "BVG", "chain": "main"}' | jq -r .result.symbol)" \
    BVG "by name"
answers "$notice" ''
answers "{$v, \"method\": \"foobar\", \"id\": \"1\"}" '["1",-32601]'
answers "{$v, \"method\": \"foobar, \"params\": \"bar\", \"baz]" '[null,-32700]'
answers "{$v, \"method\": 1, \"params\": \"bar\"}" "$invalid"
answers "[$call, {$v, \"method\"]" '[null,-32700]'
answers 1 "$invalid"
answers '[]' "$invalid"
answers '[1]' "[$invalid]"
answers '[1,2,3]' "[$invalid,$invalid,$invalid]"
answers "[$call, $notice, {\"foo\": \"boo\"}, {$v, \"method\": \"foo.get\", \"id\": \"5\"}]" \
    "[$invalid,[1,\"ok\"],[\"5\",-32601]]"
answers "[$notice, $notice]" ''

# A file from Notepad, and one from PowerShell.
answers "$(printf '\357\273\277')$call" '[1,"ok"]'
printf %s "$call" | iconv -t UTF-16 >request
same "$(fetch /rpc --data-binary @request | jq -r .result.symbol)" BVC "UTF-16"

# ---- HTTP --------------------------------------------------------------------
chunked='Transfer-Encoding: chunked'
answers "$call" '[1,"ok"]' -H "$chunked"
printf '%s%200000s' "$call" '' | fetch /rpc -X POST -T - -v >upload 2>&1
has "$(cat upload)" "> $chunked" '< HTTP/1.1 100 Continue' '"symbol":"BVC"'
printf '%s%300000s' "$call" '' >request
expect 0 responds 413 /rpc --data-binary @request -H "$chunked"

# All on one connection, which a body after any of the headers would break.
same "$(fetch '/events?chain=main&cursor=probe' -I -w '=%{http_code}/%{num_connects}\n' \
    "$url/" "$url/health" "$url/ready" "$url/metrics" "$url/rpc" "$url/none" |
    sed -n 's/^=//p' | xargs)" "200/1 200/0 200/0 200/0 405/0 404/0 200/0" HEAD
has "$(fetch / -I)" "Content-Length: $(fetch / | wc -c)"
has "$(fetch '/events?chain=main' -I)" "Content-Type: text/event-stream"
same "$(rpc events.cursors '["main"]' | jq -c .result)" '[]' "cursors after HEAD"

# ---- Prometheus --------------------------------------------------------------
require vtchain contract new counter --language c
require on_node 1 contract deploy counter --key alice
has_seen_contract()
{
    fetch /metrics >scraped && grep -q '^vtchain_monitor_calls_total.* [1-9]' scraped
}
eventually 60 has_seen_contract
has "$(cat scraped)" \
    'vtchain_universal_verifier_wait_seconds{' \
    'vtchain_universal_collector_interval_seconds{'
# Its only objection is to the two names that are kept for existing dashboards.
same "$(promtool check metrics <scraped 2>&1 | cut -d ' ' -f 1 | xargs)" \
    "vtchain_universal_collector_interval_us vtchain_universal_verifier_wait_us" promtool
expect 0 sh -c 'grep -v "_us[ {]" scraped | promtool check metrics'

# ---- server-sent events ------------------------------------------------------
as_event_source='Accept: text/event-stream'
expect 0 responds 404 '/events?chain=none' -H "$as_event_source"
expect 0 responds 400 '/events?chain=main&types=x' -H "$as_event_source"
# A chain that the client has heard from may be reopening.
expect 0 responds 200 '/events?chain=none' -H "$as_event_source" -H 'Last-Event-ID: 1'
expect 0 responds 404 '/events?chain=none' -H 'Last-Event-ID: 1'

stop_node TERM 1
set_option "$ini" api clients 8
set_option "$ini" api rate 30
start_node 1
ready 1
expect 0 timeout 120 node "$VT_TEST_SRC_DIR/tests/operations/api_event_source.js" \
    "$(api_of 1)" "$vtchain" tx send "$bob" 1 --key alice --node "$(api_of 1)" --json
same "$out" "done" "the EventSource"
finish
