#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# backup.sh - backups of a running and a stopped node with a hosted subchain,
# restored on a new machine into other storage plugins; and migrations.
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

make_chain pbft 1
set_option "$ini" subchains accept auto
set_option "$net/main.ini" ledger.log storage segment
start_all
ready 1
require on_node 1 chain create gold --validators node1 --key alice \
    --genesis "$VT_TEST_SRC_DIR/configs/chains/pbft.ini"
require pay_many 1 1500
require pay_bob 1 1
stop_all TERM # which writes a checkpoint of the state
start_all
ready 1

echo "== a backup that is made while blocks come is consistent"
while [ ! -e load.stop ]; do submit 1 >/dev/null 2>&1; done &
load=$!
for number in 1 2 3; do
    require on_node 1 backup create backups --json
    same "$(json '[.number, .full] | tojson')" \
        "[$number,$([ "$number" = 1 ] && echo true || echo false)]" "backup"
    same "$(json '[.chains[] | [.name, .hosted]] | sort | tojson')" \
        '[["gold",true],["main",false]]' "chains"
    expect 0 vtchain backup verify backups --json
    same "$(json '.chains[] | select(.name == "main") | .state_root | length')" 64 "root"
done
touch load.stop
wait "$load"
expect 0 test $(($(wc -c <backups/00000003.vtb) * 4)) -lt "$(wc -c <backups/00000001.vtb)"
expect 0 vtchain backup list backups
has "$out" node1 "main at" "gold at"
expect 1 vtchain db check "$ini"
has "$err" "stop the node"
expect 4 on_node 1 backup create backups --chain silver
has "$err" "no data of chain silver"

echo "== a stopped node continues the series"
require pay_bob 1 6
stop_all TERM
expect 0 vtchain backup create backups --config "$ini"
has "$err" 00000004.vtb incremental "no keys"
expect 0 vtchain db check "$ini" --json
before=$(contents)
expect 0 vtchain backup verify backups --json
same "$(contents)" "$before" "the backup"
expect 0 vtchain backup verify backups --number 2

echo "== wrong arguments"
run vtchain backup restore "$ini" backups
has "$err" "the first argument is the folder"
expect 4 vtchain backup verify backups --number 9
has "$err" "its newest is 4"
expect 4 vtchain db check "$net/main.ini"
has "$err" "not a usable INI of a node"
for store in log-segment state-leveldb; do
    expect 4 vtchain backup create "$data/main/$store" --config "$ini"
    has "$err" "a folder of their own"
done

echo "== damage is named, and nothing is built on it"
cp -a backups damaged
flip damaged/00000001.vtb 5000
expect 1 vtchain backup verify damaged --json
same "$(json .error.code)" damaged "code"
has "$(json .error.message)" "00000001.vtb: page at byte" "wrong checksum"
expect 4 vtchain backup create damaged --config "$ini"
has "$err" "00000001.vtb" --full
expect 4 vtchain backup restore damaged "$ini" --replace
expect 0 vtchain backup create damaged --config "$ini" --full
expect 0 vtchain backup verify damaged
rm damaged/00000002.vtb
expect 4 vtchain backup verify damaged --number 4
has "$err" "backup 3 needs the one before it"

echo "== a restore does not overwrite"
expect 1 vtchain backup restore backups "$ini"
has "$err" "has data" --replace
expect 0 vtchain backup restore backups "$ini" --number 1 --chain main --replace --json
same "$(json '.chains[0].replaced')" "$data/main/replaced-1" "old data"
expect 0 test -d "$data/main/replaced-1/log-segment"
rm -r "$data"
cp "$net/main.ini" main.ini
set_option "$net/main.ini" economy burn_rate 5
expect 4 vtchain backup restore backups "$ini" --chain main
has "$err" "another chain" burn_rate

echo "== a new machine has only the key, and other storage"
rm -r "$data" "$net/node1/node.key.votes" "$net/main.ini"
expect 0 vtchain backup restore backups "$ini"
has "$err" "wrote $net/node1/../main.ini"
expect 0 vtchain db check "$ini" --json
same "$(contents)" "$before" "the restored node"
expect 1 test -e "$data/main/state-segment"
start_all
ready 1
expect 0 bob_owns 1 1507
expect 0 on_node 1 chain status gold
expect 0 pay_bob 1 1
stop_all TERM

echo "== migration"
expect 0 vtchain db check "$ini" --json
before=$(contents)
expect 4 vtchain db migrate "$ini" --to memory
expect 4 vtchain db migrate "$ini" --to segment --options 'segment_sise = 1MiB'
has "$err" segment_size
expect 0 vtchain db migrate "$ini" --to segment --options 'segment_size = 64KiB'
expect 0 test "$(find "$data/main/state-segment" -name '*.seg' | wc -l)" -gt 1
expect 0 test -d "$data/main/replaced-1/state-leveldb"
expect 0 vtchain db migrate "$ini" --to leveldb --ini-out new.ini
expect 0 test -d "$data/main/log-segment"
mv new.ini "$net/main.ini"
expect 0 vtchain db migrate "$ini" --to leveldb --json
same "$(json '.chains[0].result')" unchanged "a second migration"
expect 0 vtchain db migrate "$ini" --to leveldb --chain gold
expect 0 vtchain db check "$ini" --json
same "$(contents)" "$before" "the migrated node"
: >"$net/node1/node.log"
start_all
ready 1
expect 0 pay_bob 1 1
expect 0 bob_owns 1 1509
expect 1 logged 1 'does not vote|made again'

echo "== the examples run as printed"
cd "$net/node1" || finish
vtchain help --json |
    jq -r '.commands[].example | select(test("^vtchain (backup|db) "))' >examples
same "$(wc -l <examples)" 7 "examples"
while read -r example; do
    expect 0 sh -c "$example --node $(api_of 1)"
    stop_all TERM
    case $example in *verify*) rm -r "$data" node.key.votes ;; esac
done <examples
finish
