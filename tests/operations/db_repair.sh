#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# db_repair.sh - `db check` names damage, and `db repair` mends it from the log
# or lets the peers do it.
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

# repairs RESULT: the damage is found and mended.
repairs()
{
    expect 0 vtchain db repair "$ini" --json
    same "$(json '.chains[0].result')" "$1" "result"
    kept=$(json '.chains[0].kept_height')
    replaced=$(json '.chains[0].replaced')
    expect 0 vtchain db check "$ini" --json
}

# refuses_block HEIGHT: the node does not start.
refuses_block()
{
    expect 4 timeout 60 "$vtchain" node "$ini"
    has "$err" "block $1 in the log" "db repair"
}

damage_state()
{
    for file in "$data"/main/state-leveldb/*.ldb "$data"/main/state-leveldb/*.log; do
        [ ! -s "$file" ] || flip "$file" 100
    done
}

make_chain raft 3
printf '%s\n' '[storage.segment]' 'segment_size = 64KiB' >>"$net/main.ini"
start_all
ready 1 2 3
require pay_bob 1 1
require on_node 1 tx send "$bob" 1 --key alice --memo "soon damaged" --json
height=$(json .height)
require pay_many 1 800
require pay_bob 1 1
stop_node TERM 1
repairs whole
before=$(contents)

echo "== a damaged state is rebuilt from the log"
damage_state
expect 1 vtchain db check "$ini" --json
same "$(json '.error.chains[0] | [.log_damage, .state_damage != null] | tojson')" \
    '[null,true]' "damage"
has "$(json .error.message)" "chain main: state" "db repair"
expect 4 vtchain db migrate "$ini" --to leveldb
has "$err" "db repair"
repairs repaired
same "$(contents)" "$before" "the rebuilt state"
expect 0 test -d "$replaced/state-leveldb"

echo "== a damaged block is fetched from the peers"
flip_text "$(grep -laF "soon damaged" "$data"/main/log-segment/*.seg)" "soon damaged"
expect 1 vtchain db check "$ini"
has "$err" "log: block $height is damaged" .seg
sed '/^\[peers\]/,$d' "$ini" >"$net/node1/alone.ini"
expect 1 vtchain db repair "$net/node1/alone.ini"
has "$err" "would be lost" --force
repairs needs_peers
same "$kept" $((height - 1)) "the last whole block"
expect 0 test -d "$replaced/log-segment"
start_node 1
eventually 60 bob_owns 1 803
ready 1

echo "== so is a log that does not open"
stop_node TERM 1
for file in "$data"/main/log-segment/*.seg; do
    flip "$file" 20
done
expect 1 vtchain db check "$ini"
has "$err" "chain main: log" .seg
repairs needs_peers
same "$kept" 0 "the last whole block"
start_node 1
eventually 60 bob_owns 1 803
ready 1
stop_node TERM 2
expect 0 pay_bob 1 1

echo "== a start checks older blocks later only after a clean stop"
make_chain raft 1
printf '%s\n' '[storage.segment]' 'segment_size = 64KiB' >>"$net/main.ini"
start_node 1
ready 1
require on_node 1 tx send "$bob" 1 --key alice --memo "soon damaged" --json
height=$(json .height)
require pay_many 1 8000
stop_node TERM 1
segment=$(grep -laF "soon damaged" "$data"/main/log-segment/*.seg)
cp "$segment" whole.seg
flip_text "$segment" "soon damaged"
cp "$segment" damaged.seg
expect 4 vtchain node "$ini" --check
has "$err" "block $height in the log"
start_node 1
eventually 60 grep "main is halted.*block $height in the log.*db repair" \
    "$net/node1/node.log"
stop_node TERM 1
refuses_block "$height"
cp whole.seg "$segment"
start_node 1
ready 1
stop_node TERM 1
start_node 1
ready 1
stop_node KILL 1
cp damaged.seg "$segment"
refuses_block "$height"

echo "== a pruned node is backed up, restored and migrated"
make_chain pbft 1 2
sed -i "s/^node1 = .*/node2 = $(public_key_of 2)/" "$net/main.ini"
set_option "$net/main.ini" chain retain '64 blocks'
set_option "$net/main.ini" chain retain_archives 0
start_all
ready 1 2
require pay_bob 1 1
require on_node 1 backup create backups
for _ in $(seq 79); do
    require pay_bob 1 1
done
eventually 90 sh -c "vtchain chain status main --node $(api_of 1) --json |
    jq '.first_height > 1' | grep -q true"
require on_node 1 backup create backups
stop_node TERM 1
require vtchain backup verify backups
# A restore would add the blocks that came after the last backup.
require vtchain backup create backups --config "$ini"
require vtchain backup verify backups --json
before=$(contents)
expect 0 vtchain backup restore backups "$ini" --replace --pause-custody
expect 0 vtchain db migrate "$ini" --to leveldb --ini-out "$net/own.ini"
set_option "$ini" chains main ../own.ini
expect 0 vtchain db check "$ini" --json
same "$(contents)" "$before" "the pruned node"
start_node 1
eventually 60 bob_owns 1 80

echo "== its state comes from a peer's snapshot"
stop_node TERM 1
damage_state
repairs needs_peers
same "$kept" 0 "the last whole block"
start_node 1
eventually 90 bob_owns 1 80
expect 0 chain_is 1 '.custody_restored_ms > 0'
finish
