#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# refusals.sh - a real NATS server refuses events. The node shows the cause, and
# delivers every event once the cause is gone.

# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

PATH=$PATH:/usr/sbin
command -v nats-server >/dev/null || { echo "no nats-server: skipped"; exit 77; }
address=127.0.0.1:$((first_port + 90))
ini=$net/node1/node.ini

# configure_server PASSWORD DENIED_SUBJECT MAX_PAYLOAD
configure_server()
{
    cat >server.conf <<END
listen: $address
max_payload: $3
jetstream { store_dir: "$work/jetstream" }
authorization {
    users = [{user: node, password: $1, permissions: {publish: {deny: "$2"}}},
             {user: reader, password: reader}]
}
END
    [ -z "${server_pid:-}" ] || kill -HUP "$server_pid"
}

reloaded()
{
    [ "$(grep -c 'Reloaded server configuration' server.log)" -ge "$1" ]
}

# is_refused PATTERN: the status, the log and the metrics all show a refusal.
is_refused()
{
    status_is 1 "any(.problems[]; .message | test(\"service fanout: .*$1\"))" &&
        logged 1 "delivery stops.*$1" && metrics 1 >scraped &&
        grep -q '^vtchain_nats_failing{.*} 1' scraped &&
        grep -q '^vtchain_nats_refusals_total{.*} [1-9]' scraped
}

# recovers HEIGHT: the events of that block arrive, and the problem ends.
recovers()
{
    configure_server secret none 1MB
    eventually 60 grep -q " main/transaction/$1.1/" received
    eventually 60 grep -q " main/final/$1/" received
    eventually 30 status_is 1 '.problems == []'
    has "$(metrics 1)" 'vtchain_nats_failing{chain="fanout"} 0'
}

# pay: sets $height.
pay()
{
    require on_node 1 tx send "$bob" 1 --key alice --json
    height=$(json .height)
}

has_cursor()
{
    curl -s --noproxy '*' "http://$(api_of 1)/rpc" -d '{"jsonrpc": "2.0", "id": 1,
        "method": "events.cursors", "params": ["main"]}' | grep -q service.fanout
}

configure_server secret vtchain.main.final 1MB
nats-server -c server.conf >server.log 2>&1 &
server_pid=$!
eventually 30 grep -q 'Server is ready' server.log
"$VT_TEST_BUILD_DIR/plugins/service/nats/tests/read_stream" \
    "nats://reader:reader@$address" - 'vtchain.>' >received &
eventually 30 grep -q subscribed received

make_chain raft 1
printf '%s\n' '[services]' 'fanout = nats' '[service.fanout]' \
    'events = transaction, final' "url = nats://node:secret@$address" \
    'timeout = 2s' >>"$ini"
start_node 1
# The cursor is stored before the first answer, so no stop can come too early.
eventually 30 curl -s --noproxy '*' "http://$(api_of 1)/health"
expect 0 has_cursor
ready 1

# A refused event is not delivered, so a restart does not skip it either.
pay
eventually 30 is_refused "main/final/.*Permissions Violation"
stop_node KILL 1
start_node 1
ready 1
recovers "$height"

configure_server secret none 200
eventually 30 reloaded 2
pay
eventually 30 is_refused "main/transaction/$height.1.*raise max_payload"
recovers "$height"

configure_server other none 1MB
eventually 30 reloaded 4
pay
eventually 30 is_refused "Authorization Violation"
recovers "$height"

# The id names the block, so JetStream keeps the events of another history.
require on_node 1 block show "$height" --json
eventually 60 grep -q " main/transaction/$height.1/$(json .id)$" received

# A server that stores nothing gets no event.
kill "$server_pid"
wait "$server_pid"
sed -i /^jetstream/d server.conf
nats-server -c server.conf >server.log 2>&1 &
pay
eventually 30 is_refused "enable JetStream"
expect 1 logged 1 node:secret
finish
