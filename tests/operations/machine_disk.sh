#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_disk.sh - a node names a full disk and resumes by itself when there
# is room, with every consensus and storage plugin.
own_namespaces=1
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

trap 'umount -l "$work"/disk*; end_all' EXIT
for number in 2 3; do
    mkdir "disk$number"
    require mount -t tmpfs -o size=24m,mode=700 tmpfs "disk$number"
done

use_small_disks()
{
    for number in 2 3; do
        rm -rf "disk$number"/*
        set_option "$net/node$number/node.ini" node data "$work/disk$number/data"
    done
}

fill()
{
    cat /dev/zero >>"disk$1/filler" 2>/dev/null
}

# Files grow a page at a time, so it takes a few blocks until a write fails.
fails_under_load()
{
    fill "$1"
    submit 1
    has_problem "$1" storage
}

http_status()
{
    through=$1 path=$2
    shift 2
    curl -s -o /dev/null -w '%{http_code}' -m 20 --noproxy '*' "$@" \
        "http://$(api_of "$through")$path"
}

# "Not found" would tell a client that its payment does not exist.
invites_retry()
{
    id=$(printf '%064d' 0)
    for chain in main:-32002 other:-32001; do
        jq -n --arg chain "${chain%:*}" --arg id "$id" \
            '{jsonrpc: "2.0", id: 1, method: "tx.get", params: {$chain, $id}}' |
            curl -s -m 20 --noproxy '*' --json @- "http://$(api_of "$1")/rpc" |
            satisfies ".error.code == ${chain#*:}" || return
    done
    [ "$(http_status "$1" /submit/main -d x)" = 503 ] &&
        [ "$(http_status "$1" '/events?chain=main')" = 503 ] &&
        [ "$(http_status "$1" "/files/main/$id")" = 503 ]
}

# Node 2 is a validator and node 3 follows the chain.
for engine in $engines; do
    make_fast_chain "$engine" 2 3
    case $engine in
    pbft) set_option "$net/main.ini" chain log_storage leveldb ;;
    raft) set_option "$net/main.ini" chain storage segment ;;
    dpos) set_option "$net/main.ini" chain log_storage memory ;;
    pos) set_option "$net/main.ini" chain storage memory ;;
    esac
    use_small_disks
    start_all
    ready 1 2 3
    require pay_bob 2 1
    eventually 60 fails_under_load 3
    eventually 60 fails_under_load 2
    expect 0 logged 2 'No space left on device'
    expect 0 bob_owns 2 1 --allow-stale
    expect 0 doctor_finds storage "$net/node2/node.ini"
    rm disk2/filler disk3/filler
    ready 2 3
    expect 0 pay_bob 2 1
    eventually 60 bob_owns 3 2
    eventually 30 has_no_problem 2
    expect 0 chain_is 1 '.evidence_count == 0'
done

echo "a start on a full disk, and a light node"
make_fast_chain raft 1 3
make_light 3 1
set_option "$net/node3/node.ini" plugins cache off
# Node 2 serves pages, whose store of enrolments is on the same disk.
if [ -f "$VT_TEST_PLUGIN_DIR/web.so" ]; then
    printf '%s\n' '[services]' 'web = web' '[service.web]' 'listen = 127.0.0.1:8080' \
        'wallet_listen = 127.0.0.1:8081' "nodes = http://$(api_of 2)" \
        "enrolment = $work/disk2/data/enrolment.db" >>"$net/node2/node.ini"
fi
use_small_disks
start_all
ready 1 2 3
require pay_bob 2 1
stop_node TERM 2
rm -f disk2/data/enrolment.db*
fill 2
fill 3
expect 0 doctor_finds disk_full "$net/node2/node.ini"
start_node 2
eventually 30 has_problem 2 chain_closed
eventually 30 has_problem 2 disk_full
expect 1 is_ready 2
expect 1 on_node 2 chain status main
has "$err" "'main' is closed for now"
expect 0 invites_retry 2
expect 1 on_node 2 rpc access.get '{"chain": "main"}'
expect 1 on_node 2 account rotate --to bob --key carol --all-chains
has "$err" "would keep the old key"
on_node 2 status >status.txt
has "$(cat status.txt)" "problem main: "
expect 0 doctor_finds storage "$net/node2/node.ini"
# An EventSource is told to come back, since a 404 would close it.
has "$(curl -sf -m 20 --noproxy '*' -H 'Accept: text/event-stream' \
    "http://$(api_of 2)/events?chain=main")" "retry: 1000"
require on_node 1 chain switch main --to pbft --at +200 --key alice
eventually 60 has_problem 3 storage
eventually 30 bob_owns 3 1
rm disk2/filler disk3/filler
ready 2
expect 0 pay_bob 2 1
eventually 30 has_no_problem 2
eventually 30 has_no_problem 3
expect 0 test -s disk3/data/main/borders
finish
