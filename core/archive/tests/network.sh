#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# network.sh - an archive in a folder answers what both nodes have pruned, and
# survives kills, a full disk and damage.
# shellcheck source=core/archive/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/archive/tests/lib.sh"

expect 0 vtchain ca init example --ca ca --no-password
expect 0 vtchain ca issue server --ca ca --hosts 127.0.0.1 --unencrypted-key
expect 0 "${VT_TEST_PYTHON:-python3}" -B \
    "$VT_TEST_SRC_DIR/abi/client/tests/pruned.py" "$vtchain"

trap 'umount -l "$work/disk"; end_all' EXIT
mkdir disk
require mount -t tmpfs -o size=64m,mode=700 tmpfs disk
make_archived_chain
mkdir plugins
cp "$VT_TEST_PLUGIN_DIR"/*.so plugins
template_vm forth plugins
VT_PLUGIN_PATH=$work/plugins
set_option "$net/main.ini" chain engines forth
set_option "$archive_ini" archive folder "$work/disk/archive"

# refuses SECTION KEY VALUE WORDS
refuses()
{
    cp "$archive_ini" "$net/node2/bad.ini"
    set_option "$net/node2/bad.ini" "$1" "$2" "$3"
    run vtchain config check "$net/node2/bad.ini"
    has "$code $out $err" "$4"
    [ "$code" != 0 ] || fail "[$1] $2 = $3 is accepted"
}
refuses node roles consensus 'only a data node'
refuses archive s3 http://127.0.0.1:1/bucket 'both folder and s3'
refuses archive url data.example 'http[s]://HOST:PORT'
expect 0 vtchain config check "$archive_ini"
expect 1 test -e disk/archive

# The validator alone prunes nothing. The archive comes late, and has to catch
# up across a change of epoch.
start_node 1
ready 1
pay 5
first_id=$id first_height=$height
echo '0 arg dup 0 store dup event return' | sh template_vm/pack.sh - >contract
require on_node 1 contract deploy contract 7 --key alice --json
run_id=$(json .id)
expect 0 on_node 1 tx show "$run_id" --json
same "$(json '.run.events | length')" 1 "the contract's events"
cp out.txt run.json
require on_node 1 chain switch main --to pbft --at +150 \
    --options heartbeat=15ms --key alice
eventually 120 chain_is 1 '.epoch == 1' || finish
pay 7
second_height=$height
expect 0 on_node 1 tx show "$first_id" --json
cp out.txt tx.json
eventually 60 has_reached 1 main $((height + 2)) || finish
expect 0 on_node 1 tx show "$first_id" --proof
cp out.txt first_proof.json
rpc 1 block.get "\"height\": $first_height, \"txs\": true"
cp out.txt block.json
eventually 120 is_held_by_archives
expect 0 chain_is 1 '.first_height == 0'
expect 1 on_node 1 account show "$bob" --height "$first_height"
has "$err" 'ask a data node whose archive covers it'
start_node 2
await_pruning

# The validator refers to the archive, whose answers are the original ones.
rpc 1 tx.get "\"id\": \"$first_id\""
same "$(json '"\(.error.code) \(.error.data.archives[0].api)"')" \
    "-32007 http://$api_2" 'the referral'
expect 0 on_node 1 tx show "$first_id" --json
same "$out" "$(cat tx.json)" 'the archived transaction'
expect 0 on_node 1 tx show "$run_id" --json
same "$out" "$(cat run.json)" "the archived contract's run"
expect 0 is_proven "$run_id"
expect 0 is_proven "$first_id"
same "$(cat proof.json)" "$(cat first_proof.json)" 'the archived proof'
for member in "\"height\": $first_height" "\"id\": $(jq .result.id block.json)"; do
    rpc 2 block.get "$member, \"txs\": true"
    same "$out" "$(cat block.json)" 'the archived block'
done
rpc 2 tx.get "\"id\": \"$(printf %064d 1)\""
same "$(json .result.where)" unknown 'a transaction that never was'
expect 0 on_node 1 tx export --to "$first_height"
has "$out" "$first_id"
bob_owned "$second_height" 12
bob_owned $((second_height - 1)) 5
bob_owned "$first_height" 5
bob_owned $((first_height - 1)) 0
rpc 2 balance.get "\"address\": \"$bob\", \"asset\": \"BVC\", \"height\": 999999"
same "$(json .error.code)" -32001 'a height to come'

# Kills, and then a full disk, during which pruning waits.
for amount in 1 2; do
    stop_node KILL 2
    pay "$amount"
    start_node 2
    eventually 120 is_archived 1 "$height"
done
cat /dev/zero >disk/filler 2>/dev/null
fills_up()
{
    cat /dev/zero >>disk/filler
    has_problem 2 archive
}
eventually 120 fills_up
expect 0 logged 2 'No space left on device'
pay 10
eventually 120 has_reached 2 main $((height + 100))
expect 1 is_archived 1 "$height"
for number in 1 2; do
    expect 1 has_pruned "$number" "$height"
done
expect 0 is_proven "$first_id"
rm disk/filler
await_pruning
eventually 60 has_no_problem 2
expect 0 is_proven "$id"
bob_owned "$height" 25

# That state came from a snapshot: it needs nothing of a damaged first segment,
# and the damage is never taken for an answer.
segment=$(echo disk/archive/*/blocks/000000/000)
cp "$segment" intact
chmod u+w "$segment"
truncate -s -1 "$segment"
rpc 2 block.get '"height": 1'
same "$(json .error.code)" -32603 'a damaged block'
expect 0 logged 2 'blocks/000000/000: a frame is damaged'
bob_owned $((height - 1)) 15
cat intact >"$segment"
eventually 60 on_node 1 block show 1

expect 0 vtchain archive verify "$archive_ini" --json
same "$(json '.chains[0] | "\(.name) \(.first_height) \(.snapshots > 0)"')" \
    'main 1 true' 'the verified archive'

# A node that has lost its own data still answers from its archive.
stop_node TERM 2
same "$node_code" 0 "the archive node's exit code"
has_no_archive()
{
    [ "$(retention 1 '.archives | length')" = 0 ]
}
eventually 60 has_no_archive
rm -rf "$net/node2/data"
start_node 2
eventually 120 is_proven "$first_id"
finish
