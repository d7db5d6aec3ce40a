#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# plugin_choice.sh - plugins may be named by their ids, a key that has no effect
# is reported, and a switch needs no height and refuses unsafe options.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# check_with SECTION KEY VALUE: checks the chain's file with this row.
check_with()
{
    cp "$net/main.ini" edited.ini
    set_option edited.ini "$@"
    run vtchain config check edited.ini
}

# unsafe OPTIONS WORDS [PLUGIN]
unsafe()
{
    expect 1 on_node 1 chain switch main --to "${3:-pow}" --options "$1" --key alice
    has "$err" "$2"
}

make_chain org.vtchain.raft 2
set_option "$net/main.ini" chain log_storage org.vtchain.segment
set_option "$net/main.ini" chain signatures org.vtchain.schnorr
set_option "$net/main.ini" chain switch_freeze 200
set_option "$net/main.ini" chain isolation process
set_option "$net/main.ini" consensus.org.vtchain.raft window 16
set_option "$net/node1/node.ini" subchains storage org.vtchain.segment

echo "== names"
check_with chain storage levledb
has "$err" "did you mean 'leveldb'?"
check_with chain storage com.example.leveldb
has "$err" "an installed plugin's id"
check_with chain settlements org.vtchain.bitcoin
has "$err" "did you mean 'bitcoin'?"
require vtchain key new dora --scheme org.vtchain.ed25519 --no-password --json
same "$(json .scheme)" ed25519 "the scheme of a key"
require vtchain config defaults org.vtchain.raft
has "$out" "[consensus.raft]"
require vtchain plugin info org.vtchain.raft

echo "== keys without effect"
check_with channel organisations Acme
has "$err" "no effect without access = listed"
check_with chain anchor_every 5
has "$err" "no effect without a parent"
printf '%s\n' '[chain]' 'name = gold' 'parent = mian' 'consensus = raft' 'storage = memory' \
    'rules = 4' 'genesis_time = 2026-01-01' '[economy]' 'token_supply = 5' '[genesis]' \
    "$(vtchain key address alice --subchain) = 5 BVC" >gold.ini
cp gold.ini "$net"
cp "$net/node1/node.ini" "$net/node1/both.ini"
sed -n '/^.validators/,/^node2/p' "$net/main.ini" >>"$net/gold.ini"
set_option "$net/node1/both.ini" chains gold ../gold.ini
expect 4 vtchain config check "$net/node1/both.ini" --ini-only
has "$err" "no chain 'mian'" "did you mean 'main'?"
require vtchain config check "$net/node1/node.ini"

start_all
ready 1 2
expect 0 test -d "$net/node1/data/main/log-segment"
expect 4 on_node 1 chain create gold --genesis gold.ini --validators 'node1' --key alice
has "$err" "the parent is 'mian'"
sed -i 's/mian/main/' gold.ini
require on_node 1 chain create gold --genesis gold.ini --validators 'node1' --key alice --dry-run
has "$err" "[subchains]" chain.storage

echo "== unsafe options"
unsafe 'depth = 3' "fork the chain"
unsafe 'first = 100; limit = 100' "fork the chain"
unsafe 'interval = 10ms' "fork the chain"
unsafe 'final_by = anchor' "no block would become final"
unsafe 'ping = 1m; election_timeout = 10ms' "no leader would last" raft
unsafe 'election_timeout = 1h' "at most 1m" raft
unsafe 'view_timeout = 1h' "at most 1m" pbft
unsafe 'timeout = 1h' "at most 1m" universal
unsafe 'timeout = 1h' "at most 1m" dpos
cp gold.ini slow.ini
set_option slow.ini chain consensus pos
set_option slow.ini consensus.pos pointer_timeout 1h
expect 4 on_node 1 chain create gold --genesis slow.ini --validators node1 --key alice
has "$err" slow.ini "at most 1m"

echo "== the default height follows switch_freeze, and the chain keeps other options"
require on_node 1 chain switch main --options 'ping = 60ms' --key alice
eventually 300 chain_is 1 '.epoch == 1' || finish
require on_node 1 proposal show main 1
has "$out" 60ms
same "$(echo "$out" | grep -c window)" 0 "lines of the proposal that name window"
require on_node 1 chain params main
has "$out" "  window = 16" "  ping = 60ms"
require pay_bob 2 1
finish
