#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_nats.sh - events of a chain at a real NATS server: each transaction once in
# its stream, though the server was killed and away for a while, and so was the
# node that sends them.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

server=$(command -v nats-server || echo /usr/sbin/nats-server)
if [ ! -x "$server" ]; then
    echo "no nats-server: skipped"
    exit 77
fi
port=$(reserve_ports)
url=nats://127.0.0.1:$port
server_pid=

start_server()
{
    "$server" -a 127.0.0.1 -p "$port" -js -sd "$work/jetstream" \
        >>server.log 2>&1 &
    server_pid=$!
}

# pay COUNT: transfers that are final
pay()
{
    i=0
    while [ "$i" -lt "$1" ]; do
        run vtchain tx send "$bob" 1 --key alice --keys "$net/keys" \
            --node "$(api_of 2)" --json
        same "$code" 0 "a transfer: $out$err"
        json .id >>sent
        i=$((i + 1))
    done
}

# used by has_all
# shellcheck disable=SC2317
stream()
{
    "$VT_TEST_BUILD_DIR/plugins/service/nats/tests/read_stream" "$url" VTCHAIN \
        'vtchain.main.transaction' 2>/dev/null
}

# used by until_true
# shellcheck disable=SC2317
listens()
{
    curl -s "http://$(api_of 1)/rpc" -H 'Content-Type: application/json' -d '{
        "jsonrpc": "2.0", "id": 1, "method": "events.cursors",
        "params": {"chain": "main"}}' |
        jq -e '.result[] | select(.cursor == "service.fanout")'
}

# used by until_true
# shellcheck disable=SC2317
has_all()
{
    stream >got
    [ "$(wc -l <got)" -ge "$(wc -l <sent)" ]
}

all_once()
{
    checks=$((checks + 1))
    until_true 60 has_all || fail "$1: $(wc -l <got) of $(wc -l <sent) came"
    same "$(sort got | uniq -d | wc -l) $(wc -l <got)" "0 $(wc -l <sent)" \
        "$1: doubles, and how many came"
}

make_net
bob=$(vtchain key address bob --keys "$net/keys")
printf '\n[services]\nfanout = nats\n\n[service.fanout]\nchains = main\n%s\n' \
    "url = $url
timeout = 1s" >>"$net/node1/node.ini"
expect 0 vtchain config check "$net/node1/node.ini"
: >sent
start_server
check_calls
start_all
ready 1 2 3 4
checks=$((checks + 1))
until_true 30 listens || fail "no bridge: $(tail -n 3 "$net/node1/node.log")"
pay 3
all_once "a server that is there"

# the server dies, comes back, and has what it missed
kill -9 "$server_pid"
wait "$server_pid" 2>/dev/null
pay 3
start_server
pay 2
all_once "a server that was away"

# so does the node, with events that nobody has taken
kill -9 "$server_pid"
wait "$server_pid" 2>/dev/null
pay 2
stop_node KILL 1
pay 2
start_server
start_node 1
ready 1
pay 1
all_once "a node that was killed"

# what it cannot do is said with the place
stop_node TERM 1
sed -i 's/^timeout = 1s/streem = CHAINS/' "$net/node1/node.ini"
run vtchain node "$net/node1/node.ini" --check
[ "$code" != 0 ] || fail "an unknown key was taken"
has "$err" "node.ini:" streem stream
kill "$server_pid"
no_breach
finish
