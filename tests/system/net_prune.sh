#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_prune.sh - nodes with different retentions prune, say what holds them back
# and where to ask, survive a kill, and let a new node join by snapshot.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# configure N CHAIN_ROWS [SECTIONS]: for the next start of node N
configure()
{
    {
        sed "s/^\[chain\]\$/&\n$2/" "$net/chains/main.ini"
        printf '\n[storage.segment]\nsegment_size = 64KiB\n%b\n' "${3:-}"
    } >"$net/chains/main$1.ini"
    sed -i "s|^main = .*|main = ../chains/main$1.ini|" "$net/node$1/node.ini"
}

# pay COUNT: each transfer gets a block of its own
pay()
{
    for _ in $(seq "$1"); do
        expect 0 vtchain tx send "$bob" 1 --key alice --keys "$net/keys" \
            --node "$(api_of 1)" --json
    done
}

# ask N METHOD [PARAMS]
ask()
{
    VTCHAIN_NODE=$(api_of "$1")
    call_rpc "$2" "{\"chain\": \"main\"${3:+, $3}}"
}

# used by until_true
# shellcheck disable=SC2317
status_is()
{
    ask "$1" chain.status
    [ "$(json ".result | $2")" = true ]
}

# await N FILTER: until it is true of the node's chain.status
await()
{
    checks=$((checks + 1))
    until_true 90 status_is "$1" "$2" || fail "node$1: $2: $out"
}

# is_pruned N METHOD PARAMS HEIGHT
is_pruned()
{
    ask "$1" "$2" "$3"
    same "$(json '"\(.error.code) \(.error.data.height)"')" "-32007 $4" "$2 on node$1"
}

make_net
bob=$(vtchain key new zoe --no-password --keys "$net/keys" --json | jq -r .address)

for bad in 0 '5 apples' 10B -3 blocks; do
    configure 1 '' "[ledger.log]\nretain = $bad"
    expect 4 vtchain config check "$net/chains/main1.ini"
    has "$out$err" "main1.ini:" "retain is '$bad'" "such as 30d"
done

sed -i 's/^roles .*/&, coordinator/' "$net/node1/node.ini"
configure 1 'retain = 70 blocks\nretain_archives = 0'
configure 2 'retain_archives = 0' '[ledger.asset]\nretain = 1s'
configure 3 'retain = 4KiB'
for n in 1 2 3; do
    start_node "$n"
done
ready 1 2 3
pay 1
first=$(json .id)
paid_at=$(json .height)
expect 0 vtchain notary add "$net/chains/main.ini" --key alice --keys "$net/keys" \
    --node "$(api_of 1)" --json
noted=$(json .id)
run curl -s -m 1 "http://$(api_of 1)/events?chain=main&types=final&cursor=slow&from=5"
pay 150
last=$(json .id)

# A cursor holds, until it is deleted.
await 1 '.retention.held.by == "subscribers"'
held_at=$(json .result.retention.held.height)
await 1 ".first_height == $held_at"
expect 0 vtchain chain status main --node "$(api_of 1)"
has "$out" "pruning held by" subscribers
run curl -s "http://$(api_of 1)/metrics"
has "$out" "vtchain_chain_pruning_held_height{chain=\"main\",by=\"subscribers\"} $held_at"
ask 1 events.forget '"cursor": "slow"'
await 1 '.first_height == .executed_height - 69 and .retention.held == null'
kept=$(json .result.first_height)

# Every question about what is gone says so.
is_pruned 1 block.get "\"height\": $((kept - 1))" $((kept - 1))
is_pruned 1 block.get "\"id\": \"$first\"" null
for method in tx.get tx.proof tx.trace; do
    is_pruned 1 "$method" "\"id\": \"$first\"" null
done
ask 1 block.get "\"height\": $kept"
same "$(json .result.height)" "$kept" "the oldest block"
ask 1 tx.get "\"id\": \"$last\""
same "$(json .result.where)" final "a recent transaction"
ask 1 tx.list "\"address\": \"$bob\", \"count\": 200"
same "$(json '.result.txs[-1].height >= .result.complete_from')" true "the history"
is_pruned 1 tx.list "\"address\": \"$bob\", \"before\": \"$(json .result.next)\"" null
has "$(curl -sN -m 60 "http://$(api_of 1)/events?chain=main&types=final&from=2" |
    grep -m 1 '^data:')" '"height":2,' # A peer still has it.
expect 1 vtchain block show 1 --node "$(api_of 1)"
has "$err" "pruned height 1"

# A light node passes that on, and proves what is kept.
api_5=127.0.0.1:$((first_port + 220))
"$vtchain" light --connect "$(api_of 1)" --genesis "$net/chains/main.ini" \
    --data light --listen "$api_5" >light.log 2>&1 &
checks=$((checks + 1))
until_true 60 is_final 5 "$last" main || fail "the light node: $(cat light.log)"
is_pruned 5 tx.get "\"id\": \"$first\"" null

# One ledger loses its receipts. The others keep theirs, and so the blocks.
await 2 ".retention.ledgers[0].first_height > $((paid_at + 5))"
same "$(json .result.first_height)" 0 "blocks of node2"
is_pruned 2 tx.get "\"id\": \"$first\"" null
ask 2 tx.get "\"id\": \"$noted\""
same "$(json .result.where)" final "a transaction of another ledger"

# Without an archive nothing goes, unless the operator says so.
await 3 '.retention.held == {by: "archives", height: 1} and .first_height == 0'
oldest=$(find "$net/node3/data/main" -name '*.seg' | sort | head -n 1)
stop_node KILL 3
configure 3 'retain = 4KiB\nretain_archives = 0'
start_node 3
await 3 '.first_height == .executed_height - 63 and .retention.held.by == "recent"'
checks=$((checks + 1))
until_true 60 test ! -e "${oldest:-/}" || fail "$oldest was not deleted"

# A new node finds only pruned peers, one of which has just been killed.
stop_node KILL 2
stop_node KILL 1
start_node 1
start_node 4
await 4 ".first_height > $kept"
ready 1 4
pay 2
in_step main
same "$(cat "$net"/node*/node.log | grep -c 'pruning failed\|is damaged')" 0 "complaints"

# The state cannot be made again from a pruned log, and the node says so.
stop_node KILL 3
rm -r "$net/node3/data/main/state-leveldb"
start_node 3
checks=$((checks + 1))
until_true 60 grep -q 'pruned' "$net/node3/node.log" || fail "node3 does not complain"
finish
