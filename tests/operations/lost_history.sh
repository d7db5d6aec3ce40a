#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# lost_history.sh - a node that lacks a chain or some of its blocks says so. It
# neither begins the history again nor denies what it cannot know.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

ini=$net/node1/node.ini
nothing=$(printf '%064d' 1)

ready_status()
{
    curl -s --noproxy '*' -o /dev/null -w '%{http_code}' "http://$(api_of 1)/ready"
}

# lookups_fail N WORDS: node N does not say that the ids do not exist.
lookups_fail()
{
    for method in tx.get tx.proof tx.trace block.get; do
        expect 1 on_node "$1" rpc "$method" "{\"chain\": \"main\", \"id\": \"$nothing\"}"
        has "$err" "$2"
    done
}

echo "== another storage plugin in the INI is refused, also beside the running node"
make_chain pbft 1
set_option "$ini" subchains accept auto
start_node 1
ready 1
require pay_bob 1 7
set_option "$net/main.ini" chain log_storage leveldb
expect 4 vtchain config check "$ini"
has "$out$err" log-segment "db migrate"
stop_node TERM 1
expect 1 timeout 60 vtchain node "$ini"
has "$err" log-segment "db migrate"
expect 1 vtchain db migrate "$ini" --to leveldb
has "$err" "set it back"
set_option "$net/main.ini" chain log_storage segment
require vtchain db migrate "$ini" --to leveldb --stores log
start_node 1
ready 1
expect 0 bob_owns 1 7

echo "== a joined subchain that does not open is a problem everywhere"
require on_node 1 chain create gold --validators node1 --key alice \
    --genesis "$VT_TEST_SRC_DIR/configs/chains/pbft.ini"
eventually 60 on_node 1 chain status gold
stop_node TERM 1
gold=$net/node1/data/subchains/gold.ini
cp -p "$gold" gold.ini
for plugin in leveldb missing; do
    sed "s/^log_storage .*/log_storage = $plugin/" gold.ini >"$gold"
    expect 4 vtchain config check "$ini"
    has "$out$err" "subchain gold" "$plugin"
    start_node 1
    eventually 60 chain_is 1 .caught_up
    same "$(ready_status)" 503 "/ready without a subchain"
    expect 0 on_node 1 status --json
    has "$(json .reason)" "chain gold does not run here" "$plugin"
    same "$(json '.unavailable_chains[] | .name + " " + .problems[].cause')" \
        "gold not_running" "the missing chain"
    expect 1 on_node 1 doctor
    has "$out$err" gold "$plugin"
    expect 1 on_node 1 chain status gold
    has "$err" "closed for now"
    [ "$plugin" = missing ] || stop_node TERM 1
done
require on_node 1 chain leave gold
ready 1

echo "== one that cannot be joined is reported, and leaves the node ready"
require on_node 1 chain create tin --validators node1 --key alice \
    --genesis "$VT_TEST_SRC_DIR/configs/chains/pbft.ini"
eventually 60 on_node 1 chain status tin
stop_node TERM 1
rm "$net/node1/data/subchains/tin.ini"
set_option "$ini" subchains log_storage leveldb
start_node 1
eventually 60 has_problem 1 not_joined
ready 1

for engine in raft pow; do
    echo "== a lone $engine validator waits for its moved data folder"
    make_fast_chain "$engine" 1
    start_node 1
    ready 1
    require pay_bob 1 7
    stop_node TERM 1
    set_option "$ini" node data elsewhere
    expect 4 vtchain config check "$ini"
    has "$out$err" "had finalised block" "[node] data"
    start_node 1
    eventually 60 chain_is 1 '.voting_paused | test("has lost final block")'
    sleep 4 # longer than an ordinary pause
    expect 0 chain_is 1 '.final_height == 0 and .voting_paused != null'
    expect 0 chain_is 1 '.caught_up == false'
    lookups_fail 1 "may be behind"
    expect 0 on_node 1 rpc account.get "{\"chain\": \"main\", \"address\": \"$bob\"}" --json
    same "$(json .caught_up)" false "caught_up of an account"
    expect 1 on_node 1 backup create "empty-$engine"
    has "$err" "has lost final blocks"
    stop_node TERM 1
    set_option "$ini" node data data
    start_node 1
    ready 1
    expect 0 pay_bob 1 1
    eventually 60 bob_owns 1 8
done

echo "== a node that retains all keeps its blocks when its peers have pruned the next"
make_chain pbft 1 3
printf '%s\n' '[consensus.pbft]' 'heartbeat = 10ms' >>"$net/main.ini"
cp "$net/main.ini" "$net/all.ini"
set_option "$net/node2/node.ini" chains main ../all.ini
set_option "$net/node3/node.ini" chains main ../all.ini
set_option "$net/main.ini" chain retain '10 blocks'
set_option "$net/main.ini" chain retain_archives 0
start_node 2
start_node 1
ready 1 2
require on_node 1 tx send "$bob" 1 --key alice --wait executed --json
id=$(json .id)
eventually 60 on_node 2 tx show "$id" --proof
expect 0 on_node 2 rpc tx.get "{\"chain\": \"main\", \"id\": \"$nothing\"}" --json
same "$(json .where)" unknown "the answer of a node that can know"
stop_node TERM 2
height=$(on_node 1 chain status main --json | jq .final_height)
eventually 120 chain_is 1 ".first_height > $height + 1"

echo "== and one that joined by snapshot does not deny what it skipped"
start_node 3
eventually 120 chain_is 3 '.caught_up and .first_height > 0'
lookups_fail 3 "may have pruned"
start_node 2
eventually 60 has_problem 2 history_gap
expect 0 on_node 2 tx show "$id" --proof
lookups_fail 2 "may be behind"
expect 1 on_node 2 rpc ledger.request \
    "{\"chain\": \"main\", \"sender\": \"$alice\", \"id\": \"$nothing\"}"
has "$err" "may be behind"
finish
