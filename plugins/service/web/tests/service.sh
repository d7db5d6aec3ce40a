#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# service.sh - one node runs the web service four times: on SQLite, on
# PostgreSQL, and in front of mock nodes with and without TLS. service.py and
# viewers.py ask them. Then the same node runs under `vtchain dev`.
# shellcheck disable=SC2034,SC2154
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"
set +e
need_runtime

nodes=1
net_vms=wasm
make_net
start_postgresql -c fsync=off
ini=$net/node1/node.ini
port=$((${api_1##*:} + 1))
cp "$ini" plain.ini

# refused ROW WORDS: a node with this option does not start.
refused()
{
    printf '[services]\nweb = web\n[service.web]\n%s\n' "$1" | cat plain.ini - >"$ini"
    expect 4 vtchain node "$ini"
    has "$err" "$2"
}
refused 'listen = 0.0.0.0:7217' 'listen: give 127.0.0.1:PORT'
refused 'wallet_listen = 127.0.0.1:7217' 'an origin of its own'
refused 'origin = https://example.org/explorer' 'without a path'
refused 'certificate = site.crt' 'both certificate and certificate_key'
refused 'certificate = none.crt
certificate_key = none.key' 'certificate: cannot use'
refused 'expose = on
listen = 0.0.0.0:7217' 'origin: give https://HOST'
refused 'nodes = 127.0.0.1:7201' 'http://HOST:PORT'
refused 'index_urls = mysql://db' 'must start with postgresql://'

expect 0 vtchain ca init example --ca ca --no-password
expect 0 vtchain ca issue server --ca ca --hosts 127.0.0.1 --unencrypted-key
expect 0 vtchain ca issue renewed --ca ca --hosts 127.0.0.1 --unencrypted-key
cp server/api.crt site.crt
cp server/tls.key site.key
cat plain.ini - >"$ini" <<END
[services]
lite = sql
private = sql
server = sql
first = web
second = web
mocked = web
secure = web
[service.private]
chains = scratch
[service.server]
url = $pg_url
$(web_section first "$port" "http://$api_1")
$(web_section second $((port + 2)) "http://$api_1")
index_folder = $work/home
index_urls = $pg_url
faucet = $work/faucet
clients = 256
$(web_section mocked $((port + 4)) "unix:$work/dead, unix:$work/a, unix:$work/b")
wallet_origin = https://wallet.example
ca = $work/server/ca.crt
$(web_section secure $((port + 6)) "unix:$work/c, unix:$work/d" | grep -v ^wallet_listen)
wallet_listen = 127.0.0.1:$((port + 6))
origin = https://apps.example
wallet_origin = https://wallet.example
certificate = $work/site.crt
certificate_key = $work/site.key
streams = 2
END
check_calls
start_node 1
ready 1

VTCHAIN_NODE=$api_1
export VTCHAIN_NODE
signed()
{
    expect 0 vtchain "$@" --key "$net/keys/alice.key" --json
}
bob=$(vtchain key address "$net/keys/bob.key")
signed tx send "$bob" 12.5 --memo '<b>"账本"</b>'
signed asset register GOLD --name 'Gold. bar'
signed asset register GOAL --name 'gold. bar'
signed asset register IRON --name '铁'
signed tx send "$bob" 1
expect 0 vtchain contract new coin --template token
signed contract deploy coin 1000
signed contract call coin transfer "$bob" 5
signed contract call coin approve "$bob" 7
signed read-policy set scratch --access listed --certificates node1
expect 0 vtchain access token reader --config "$ini" --rights scratch:read \
    --out token

checks=$((checks + 1))
PYTHONPATH=$clients/tests "$python" "$web/tests/service.py" "$api_1" "$port" ||
    fail service.py
checks=$((checks + 1))
"$python" "$web/tests/viewers.py" $((port + 6)) "$net/node1/node.log" || fail viewers.py

# status_is STATUS PORT
# shellcheck disable=SC2317
status_is()
{
    [ "$(curl -s --noproxy '*' -o /dev/null -w '%{http_code}' \
        "http://127.0.0.1:$2/index/main/assets")" = "$1" ]
}
kill_postgresql
expect 0 status_is 503 $((port + 2))
has "$(cat "$net/node1/node.log")" 'an index in PostgreSQL cannot be read'
start_postgresql -c fsync=off
expect 0 until_true 60 status_is 200 $((port + 2))

# The node stops cleanly although a browser is still subscribed.
curl -sN --noproxy '*' "http://127.0.0.1:$port/events?chain=main" >stream &
expect 0 until_true 60 test -s stream
stop_node TERM 1
same "$node_code" 0 "the node's exit code"
no_breach

# On `vtchain dev`, a subchain that is created later gets an index, too.
start_dev()
{
    : >dev.json
    vtchain dev --keep "$net" --nodes 1 --port "$first_port" --json >dev.json &
    dev_pid=$!
    expect 0 until_true 60 test -s dev.json
}

stop_dev()
{
    kill -TERM "$dev_pid"
    expect 0 wait "$dev_pid"
}

# shellcheck disable=SC2317
has_payments()
{
    curl -s --noproxy '*' "$site/index/gold/transactions?subject=$payee" |
        jq -e ".items | length == $1"
}

# pay COUNT: the payee's history then has this many items.
pay()
{
    signed tx send "$payee" 1 --chain gold --fee 0.001
    expect 0 until_true 60 has_payments "$1"
}

cp plain.ini "$ini"
check_calls
start_dev
site=http://$(sed -n '/^.service.dev-web/,$s/^listen = //p' "$ini" | head -n 1)
payee=$(vtchain key address "$net/keys/bob.key" --subchain)
signed chain create gold --genesis "$net/chains/trade.ini" --validators node1
expect 0 until_true 60 vtchain chain status gold
pay 1
stop_dev
start_dev
pay 2

# The index of a chain that the node has left is not a problem, and continues.
expect 0 vtchain chain leave gold
expect 0 until_true 60 grep 'the chain was closed on this node' "$net/node1/node.log"
sleep 2 # The node gathers its services' failures once a second.
expect 0 vtchain status --json
same "$(json '[.problems[] | select(.cause == "service").message] | join("; ")')" "" \
    "problems of services"
expect 0 vtchain chain join gold
pay 3
run curl -s --noproxy '*' "$site/index/gold/series?span_ms=1"
same "$(json '.items[-1].fees')" 0.003 "the sum of the fees"
stop_dev
no_breach
finish
