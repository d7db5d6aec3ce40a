#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# cluster.sh - the events that a real NATS cluster has acknowledged outlive the
# server that led their stream, whoever has created that stream and when.

# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

PATH=$PATH:/usr/sbin
command -v nats-server >/dev/null || { echo "no nats-server: skipped"; exit 77; }
base=$((first_port + 90))
ini=$net/node1/node.ini

# urls OFFSET: the three servers' addresses for clients (0) or for routes (3).
urls()
{
    for n in 1 2 3; do echo "nats://127.0.0.1:$((base + $1 + n))"; done | paste -s -d ,
}

start_server()
{
    nats-server -a 127.0.0.1 -p $((base + $1)) -m $((base + 6 + $1)) -n "s$1" -js \
        -sd "$work/s$1" --cluster_name test --routes "$(urls 3)" \
        --cluster "nats://127.0.0.1:$((base + 3 + $1))" >>"s$1.log" 2>&1 &
    echo $! >"s$1.pid"
}

# stream_is STREAM FILTER: the stream's leader describes it so. Sets $leader.
stream_is()
{
    for leader in 1 2 3; do
        curl -s --noproxy '*' "http://127.0.0.1:$((base + 6 + leader))/jsz?streams=1&config=1" |
            jq -en "input.account_details[].stream_detail[]? |
                select(.name == \"$1\" and .cluster.leader == \"s$leader\") | $2" && return
    done
    return 1
}

# is_replicated STREAM COUNT: so many servers have it, and none lags.
is_replicated()
{
    stream_is "$1" ".config.num_replicas == $2 and
        ([.cluster.replicas[]? | select(.current)] | length) == $2 - 1"
}

pay()
{
    require on_node 1 tx send "$bob" 1 --key alice --json
    json .height >>heights
}

# has_all STREAM: it has the event of every payment.
has_all()
{
    "$VT_TEST_BUILD_DIR/plugins/service/nats/tests/read_stream" "$(urls 0)" "$1" \
        "$1.main.transaction" >got
    [ "$(cut -d / -f 3 got | cut -d . -f 1)" = "$(cat heights)" ]
}

# service NAME ROW
service()
{
    printf '%s\n' '[services]' "$1 = nats" "[service.$1]" "url = $(urls 0)" \
        "stream = $1" "subject = $1" 'timeout = 2s' "$2" >>"$ini"
}

# It takes an event to make the node look at the stream again.
pays_until_replicated()
{
    stream_is new '.config.num_replicas == 3' || pay
    is_replicated new 3
}

echo "two of three servers are there when the streams are created"
start_server 1
start_server 2
make_chain raft 1
service new ''
service old 'replicas = 1'
start_node 1
ready 1
pay
eventually 90 has_all new
eventually 90 has_all old
eventually 30 is_replicated new 2
eventually 30 is_replicated old 1

echo "the third one gets a replica while events flow"
start_server 3
eventually 90 pays_until_replicated
eventually 90 has_all old

echo "a stream with one replica, as release 0.3.0 made it, gets three"
stop_node TERM 1
sed -i '/^replicas/d' "$ini"
start_node 1
ready 1
pay
eventually 90 has_all old

for stream in old new; do
    echo "the leader of the stream $stream is lost"
    eventually 90 is_replicated $stream 3
    lost=$leader
    kill -KILL "$(cat "s$lost.pid")"
    wait "$(cat "s$lost.pid")"
    pay
    eventually 90 has_all old
    eventually 90 has_all new
    start_server "$lost"
done
finish
