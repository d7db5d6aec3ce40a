#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# restore_custody.sh - which restores and repairs leave a mark, which pause
# custody, and that both outlive the next one.
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

vtchain help settlement reconcile >/dev/null 2>&1 || exit 77

wipe()
{
    rm -rf "$data" "$net/node1/node.key.votes"
}

# leaves STATE COMMAND...: the node is then `clean`, `marked` or `paused`.
leaves()
{
    wanted_state=$1
    shift
    expect 0 vtchain "$@"
    start_node 1
    eventually 60 on_node 1 chain status main
    expect 0 on_node 1 chain status main --json
    same "$(json 'if .custody_restored_ms | not then "clean"
        elif .custody_paused_ms then "paused" else "marked" end')" "$wanted_state" "$*"
    stop_node TERM 1
}

damage_log()
{
    for file in "$data"/main/log-segment/*.seg; do
        flip "$file" 20
    done
}

# The second node never runs.
make_chain raft 1 2
alone=$net/node1/alone.ini
set_option "$net/main.ini" storage.segment segment_size 64KiB
sed '/^node2 = /d' "$ini" >"$alone"
start_node 1
ready 1
require pay_bob 1 1
require on_node 1 backup create bare
require on_node 1 settlement network anvil --key alice
require pay_bob 1 1
stop_node TERM 1
require vtchain backup create backups --config "$ini"

echo "== the node's own log shows that nothing is lost"
leaves clean backup restore backups "$alone" --replace

echo "== a backup does not"
wipe
leaves marked backup restore backups "$ini"
wipe
leaves paused backup restore backups "$alone"
cp -a backups later
require vtchain backup create later --config "$ini"

echo "== a later backup hands the pause on"
wipe
leaves paused backup restore later "$ini" --number 1

echo "== a log that cannot be read may have had one"
damage_log
leaves paused backup restore backups "$ini" --replace

echo "== a repair that drops blocks for good is a restore, too"
wipe
require vtchain backup restore backups "$ini"
start_node 1
ready 1
require pay_bob 1 1
require on_node 1 tx send "$bob" 1 --key alice --memo "soon damaged"
# With damage in its last segment, the log would not open at all.
require pay_many 1 800
stop_node TERM 1
flip_text "$(grep -laF "soon damaged" "$data"/main/log-segment/*.seg)" "soon damaged"
leaves paused db repair "$alone" --force

echo "== a damaged mark may have had a pause, too"
wipe
require vtchain backup restore backups "$ini"
start_node 1
ready 1
require pay_many 1 800
stop_node TERM 1
for file in "$data"/main/log-segment/*.seg; do
    ! grep -qaF restored "$file" || flip_text "$file" restored
done
leaves paused db repair "$ini"

echo "== the undone blocks may have set custody up"
wipe
leaves marked backup restore bare "$ini" --accept-loss
damage_log
leaves marked db repair "$alone" --force
finish
