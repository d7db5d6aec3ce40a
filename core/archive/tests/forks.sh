#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# forks.sh - the validator, node 1, goes on from an old copy of its data. Node
# 2, a light node and an archive still have the undone payments.
# shellcheck source=core/archive/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/archive/tests/lib.sh"

block_id()
{
    on_node "$1" block show "$2" --json | jq -r .id
}

# problem_of N CAUSE: prints its message.
problem_of()
{
    on_node "$1" status --json |
        jq -r ".chains[].problems[] | select(.cause == \"$2\").message"
}

is_indexed()
{
    cat index.sqlite* | grep -aq "$1"
}

# make_old_history N...: those nodes follow. It sets $first, the height at which
# the histories part, $old_id and $undone.
make_old_history()
{
    start_node 1
    ready 1
    pay 1
    # An empty block follows, which proves the receipt.
    eventually 60 has_reached 1 main $((height + 1))
    first=$((height + 2))
    stop_node TERM 1
    rm -rf old
    cp -a "$net/node1/data" old
    start_all
    ready 1 "$@"
    pay 100
    undone=$id
    old_id=$(block_id 1 "$first")
    pay 100
    pay 100
    for number; do
        eventually 60 has_reached "$number" main "$height"
    done
}

make_new_history()
{
    rm -r "$net/node1/data" "$net/node1/node.key.votes"
    mv old "$net/node1/data"
    start_node 1
    ready 1
    for _ in 1 2 3 4 5 6; do
        pay 2
    done
    new_id=$(block_id 1 "$first")
}

echo "== under PBFT, a seal is proof"
make_chain pbft 1 3
make_light 3 1
set_option "$net/node1/node.ini" archive folder "$work/vault"
set_option "$net/node1/node.ini" archive interval 100ms
set_option "$net/main.ini" chain retain '1000 blocks'
make_old_history 2 3
eventually 60 is_archived 2 "$first"
stop_all TERM
mv vault old_vault
make_new_history
stop_node TERM 1
mv vault new_vault
mv old_vault vault

start_node 1
eventually 60 has_problem 1 reader_fork
has "$(problem_of 1 reader_fork)" "at height $first: this node has block $new_id" \
    "its archive has block $old_id"
same "$(retention 1 '.archives | length')" 0 'archives that are announced'
expect 0 pay_bob 1 1

start_node 3
eventually 60 has_problem 3 fork
has "$(problem_of 3 fork)" 'data node node1 has block'
rpc 3 block.get "\"height\": $first"
same "$(json .error.code)" -32004 'a block at the light node'
stop_node TERM 3

curl -sN -m 120 --noproxy '*' "http://$api_1/events?chain=main&from=1" >stream.txt &
eventually 60 grep '^event: final' stream.txt
start_node 2
eventually 60 has_problem 1 fork
eventually 60 grep "\"other_id\":\"$old_id" stream.txt
eventually 60 has_problem 2 fork
has "$(problem_of 1 fork)" "peer node2 has block $old_id" keep-history
expect 0 doctor_finds fork --node "$api_2"

# It stays stopped without anybody to remind it.
stop_all TERM
set_option "$archive_ini" services index sql
set_option "$archive_ini" service.index file "$work/index.sqlite"
start_node 2
eventually 60 has_problem 2 fork
has "$(curl -s -w '%{http_code}' --noproxy '*' "http://$api_2/ready")" 503 \
    "fork at height $first:" "$old_id" "peer node1 has block $new_id"
rpc 2 tx.get "\"id\": \"$undone\""
same "$(json '.error | "\(.code) \(.data.fork | "\(.height) \(.first) \(.other_id)")"')" \
    "-32004 $first true $new_id" 'the undone payment'
expect 0 on_node 2 backup create saved

# Node 1 keeps its history, and then node 2 takes it.
expect 4 vtchain chain keep-history "$net/node3/node.ini"
has "$err" 'a light node'
expect 0 vtchain chain keep-history "$net/node1/node.ini" --json
has "$(json .fork)" "$old_id"
rm -r vault
mv new_vault vault
start_node 1
eventually 60 has_problem 1 peer_fork
ready 1
expect 0 pay_bob 1 1
stop_node TERM 2
expect 1 is_indexed "$undone"
mv "$net/node2/data/main" undone
start_node 2
eventually 60 bob_owns 2 15
eventually 60 is_indexed "$id"
eventually 60 has_no_problem 1
expect 0 has_no_problem 2
expect 0 vtchain archive verify vault

echo "== under Raft, only most validators are believed"
make_chain raft 1 2
set_option "$archive_ini" archive folder "$work/raft_vault"
set_option "$archive_ini" archive interval 100ms
set_option "$net/main.ini" chain retain '1000 blocks'
make_old_history 2
eventually 60 is_archived 1 "$first"
stop_all TERM
make_new_history
start_node 2
eventually 60 has_problem 2 fork
eventually 60 has_problem 1 peer_fork
expect 0 pay_bob 1 1
eventually 60 is_archived 2 "$first"
expect 1 is_archived 1 1
finish
