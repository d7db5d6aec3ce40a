#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# restore.sh - a restore rolls forward from an archive and a survivor, keeps the
# chains consistent, and goes back behind a final block only with consent.
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

# row CHAIN FILTER: of the last answer or error.
row()
{
    json "(.error // .).chains[] | select(.name == \"$1\") | $2"
}

height_of()
{
    on_node 1 chain status "$1" --json | jq .executed_height
}

is_archived()
{
    on_node 1 chain status "$1" --json |
        satisfies ".retention.archives[0].last_height >= $2"
}

# restores CODE ARGUMENTS...: onto a machine without data and without peers.
restores()
{
    wanted_code=$1
    shift
    rm -rf "$data"
    expect "$wanted_code" vtchain backup restore backups "$alone" --json "$@"
}

make_chain pbft 1 2
alone=$net/node1/alone.ini
set_option "$net/main.ini" chain switch_freeze 16
set_option "$net/main.ini" chain retain '100000 blocks'
for n in 1 2; do
    set_option "$net/node$n/node.ini" subchains accept auto
done
sed '/^node2 = /d' "$ini" >"$alone"
set_option "$ini" archive folder "$work/archive"
# The interval is never reached, so only this size and attestations end segments.
set_option "$ini" archive segment_size 4KiB
printf '%s\n' '[chain]' 'name = gold' 'parent = main' 'consensus = pbft' 'rules = 4' \
    "genesis_time = $(($(date +%s) - 60))000" '[governors]' "alice = $alice" \
    '[economy]' 'token = GLD' 'token_supply = 1000' \
    '[genesis]' "$alice = 1000 GLD" >gold.ini
start_all
ready 1 2
require pay_bob 1 1
# In this backup the node has left a subchain that it runs later.
touch "$data/subchains/gold.left"
require on_node 1 backup create marked
rm "$data/subchains/gold.left"
require on_node 1 backup create backups --json
backed_up=$(json '.chains[0].height')

# After the backup come a new epoch, a subchain, and moves in both directions.
require on_node 1 chain switch main --to dpos --options slot=100ms --at +40 \
    --key alice
eventually 60 chain_is 1 '.epoch == 1' || finish
require on_node 1 chain create gold --genesis gold.ini --key alice \
    --validators "node1 = $(public_key_of 1)"
eventually 60 on_node 1 chain status gold
require on_node 1 backup create early --chain main
require on_node 1 move send "$carol" 400 --to-chain gold --key carol --timeout 60s
require on_node 1 move send "$bob" 30 --chain gold --to-chain main --asset GLD \
    --key alice --timeout 60s
moved=$(height_of main)
eventually 60 chain_is 2 ".executed_height >= $moved"
require on_node 2 backup create foreign
require on_node 1 backup create parent --chain main
require pay_many 1 40
eventually 60 is_archived main "$moved" || finish
# A segment may end by chance at the last payment, which the archive is to lack.
kill -STOP "$(pid_of 1)"
cp -a archive before
kill -CONT "$(pid_of 1)"
require on_node 1 tx send "$bob" 700 --key alice --wait executed --json
payment=$(json .id)
eventually 60 chain_is 2 ".executed_height >= $(height_of main)"
stop_node KILL 1
rm -r archive
mv before archive
mv "$net/node1/node.key.votes" votes

echo "== the archive has the subchain up to the parent's last attestation"
restores 0 --archive archive
same "$(row main .backup_height) $(row gold .result)" "$backed_up restored" "the rows"
archived=$(row main .height)
expect 0 test "$archived" -ge "$moved"

echo "== the loss of the newest segment leaves the others usable"
main_id=$(vtchain db check "$alone" --chain main --json | jq -r '.chains[0].chain_id')
cp -a archive short
newest=$(printf '%s\n' "short/$main_id"/blocks/000000/[0-9][0-9][0-9] | tail -n 1)
# The header of a segment has its first height at byte 72.
lost=$(od -An -tu8 -j 72 -N 8 "$newest" | tr -d ' ')
expect 0 test "$lost" -gt $((backed_up + 1))
for damage in rm touch; do
    "$damage" "$newest"
    restores 1 --archive short
    same "$(row main '"\(.height) \(.undone.first_height) \(.undone.last_height)"')" \
        "$((lost - 1)) $lost $archived" "the heights after $damage"
    has "$(row main .undone.obstacle)" "${newest##*/blocks}"
done

echo "== the node's archive folder may not be mounted"
sed "s|$work/archive|$work/unmounted|; /^node2 = /d" "$ini" >"$net/node1/unmounted.ini"
rm -r "$data"
expect 1 vtchain backup restore backups "$net/node1/unmounted.ini" --json
has "$(row main .undone.known_from)" "does not exist; mount it"
mkdir unmounted
expect 0 vtchain backup restore backups "$net/node1/unmounted.ini"

echo "== a left subchain is reported, or restored if it has later blocks"
rm -r "$data"
mkdir -p "$data/subchains"
touch "$data/subchains/gold.left"
expect 0 vtchain backup restore marked "$alone" --archive archive --json
same "$(row gold .result)" left "marked on the node"
rm -r "$data"
expect 0 vtchain backup restore marked "$alone" --archive archive
has "$err" "gold was left before the backup, but has later blocks"
same "$(echo "$err" | grep -c 'not compared')" 0 "attestations that were not compared"
expect 0 test -e "$data/subchains/gold.ini"
expect 1 test -e "$data/subchains/gold.left"

echo "== an archive that lacks the departure gives no arrival"
cp -a archive partial
gold_id=$(vtchain db check "$alone" --chain gold --json | jq -r '.chains[0].chain_id')
rm -rf "partial/$gold_id"
restores 1 --archive partial
same "$(json .error.code)" undoes_blocks "code"
same "$(row main ".undone.first_height <= $moved")" true "the start of the loss"
has "$(row main .undone.obstacle)" "of chain gold, which ends at 0"
same "$(row main .undone.last_height)" "$archived" "the end of the loss"
has "$(row main '[.undone.transactions[].action.act] | tojson')" vouch claim
expect 1 test -e "$data/main/log-segment"

echo "== the backup of a node without the subchain does not drop it"
rm -rf "$data"
expect 1 vtchain backup restore foreign "$alone" --json
same "$(json .error.code)" inconsistent "code"
has "$(row gold .undone.known_from)" "on chain main"
expect 0 vtchain backup restore foreign "$alone" --archive archive --json
same "$(row gold '.result == "restored" and .height > 0')" true "with its archive"

echo "== neither does its own backup of the parent alone"
rm -rf "$data"
expect 1 vtchain backup restore parent "$alone" --json
has "$(row gold .undone.known_from)" "on chain main"
expect 1 vtchain backup restore parent "$alone"
has "$err" "lacks the chains gold"

echo "== a damaged first segment hides no others"
sed "s|$work/archive|$work/unreadable|" "$ini" >"$net/node1/unreadable.ini"
cp -a archive unreadable
for first in unreadable/*/blocks/000000/000; do
    echo damaged >"$first"
done
expect 1 vtchain archive verify unreadable
has "$err" 'blocks/000000/000: it is cut short'
expect 0 vtchain backup restore early "$net/node1/unreadable.ini" --chain main --json
same "$(row main "(.awaited.last_height // .height) >= $archived")" true "$out"
rm -r "$data"

echo "== an archive that cannot be read needs consent, even with peers"
find unreadable -type f -exec truncate -s 1 {} +
expect 1 vtchain backup restore early "$net/node1/unreadable.ini" --chain main --json
same "$(json .error.code)" undoes_blocks "code"
has "$(json .error.message)" "Make it readable"
same "$(row main '"\(.result) \(.undone.last_height)"')" "unchanged null" "the chain"
expect 0 vtchain backup restore early "$net/node1/unreadable.ini" --chain main \
    --accept-loss

echo "== the vote record and the index know of later blocks"
cp votes/main-* "$net/node1/node.key.votes"
restores 1 --archive archive
same "$(row main .undone.known_from)" "the vote record" "the witness"
rm "$net"/node1/node.key.votes/*
if [ -e "$VT_TEST_PLUGIN_DIR/sql.so" ]; then
    stop_node TERM 2
    for file in "$net/node2/node.ini" "$alone"; do
        set_option "$file" services index sql
        set_option "$file" service.index file "$work/index.sqlite"
    done
    start_node 2
    eventually 60 sh -c "curl -s --noproxy '*' http://$(api_of 2)/metrics |
        awk '/^vtchain_sql_height/ && \$2 > $archived { n++ } END { exit !n }'"
    restores 1 --archive archive
    same "$(row main .undone.known_from)" "the SQL index 'index'" "the witness"
fi

echo "== a survivor's blocks are verified"
forger=127.0.0.1:$((first_port + 90))
python3 -B "$VT_TEST_SRC_DIR/tests/operations/forger.py" "${forger#*:}" \
    "$(api_of 2)" "$net/node2/data/admin.token" 2>forger.log &
forger_pid=$!
eventually 60 curl -s --noproxy '*' "http://$forger/"
restores 1 --survivor "$forger"
kill "$forger_pid"
same "$(row main .height)" "$backed_up" "the height with forged seals"
has "$(row main .undone.obstacle)" "block $((backed_up + 1)) of the node" "not used"
restores 4 --archive archvie
has "$(json .error.message)" "archvie has none of these chains"
restores 0 --archive archive --survivor "$(api_of 2)"
latest=$(row main .height)
same "$latest" "$(on_node 2 chain status main --json | jq .executed_height)" "height"

echo "== going back lists what is undone, and cannot double a move"
expect 1 vtchain backup restore backups "$alone" --replace --no-roll-forward
has "$out" "to $latest, known from the replaced data" "Chain gold, undone" "more;"
has "$err" --accept-loss
expect 1 vtchain backup restore backups "$alone" --replace --no-roll-forward --json
has "$(row main '[.undone.transactions[].id] | tojson')" "$payment"
expect 1 vtchain backup restore early "$alone" --replace --no-roll-forward \
    --accept-loss --json
same "$(json .error.code)" inconsistent "the parent alone behind a deposit"
expect 0 vtchain backup restore backups "$alone" --replace --no-roll-forward \
    --accept-loss --json
same "$(row main .height) $(row main .custody_paused) $(row gold .result)" \
    "$backed_up false removed" "going back"
expect 1 test -e "$data/subchains/gold.ini"

echo "== with peers, the validator waits for the blocks that it has signed"
stop_node TERM 2
rm -r "$data"
cp votes/main-* "$net/node1/node.key.votes"
expect 0 vtchain backup restore backups "$ini" --json
same "$(row main '"\(.height) \(.awaited.last_height)"')" "$archived $latest" "awaited"
start_node 1
eventually 60 chain_is 1 ".voting_paused | test(\"until it has block $latest\")"
expect 1 on_node 1 chain resume-voting main
has "$err" --accept-loss
start_node 2
ready 1
expect 0 pay_bob 1 1
eventually 60 bob_owns 2 742
expect 0 on_node 1 account show "$carol" --chain gold --json
same "$(json '.balances[0].amount')" 400 "carol's deposit"

echo "== after consent, a node that returns with the undone blocks stops nobody"
stop_all TERM
rm -r "$data" "$net/node1/node.key.votes" archive
expect 0 vtchain backup restore backups "$ini" --no-roll-forward --accept-loss
start_node 1
ready 1
require pay_bob 1 5
start_node 2
eventually 60 has_problem 1 peer_fork
expect 0 pay_bob 1 5

echo "== that node is restored to the history of the survivor"
stop_node TERM 2
set -- "$net/node2/node.ini" --replace --accept-loss --survivor "$(api_of 1)" --json
expect 1 vtchain backup restore foreign "$@"
same "$(json .error.code)" other_history "a backup of the undone history"
expect 0 vtchain backup restore backups "$@"
same "$(row main '.undone | "\(.fork) \(.known_from)"')" "true the replaced data" "undone"
start_node 2
eventually 60 bob_owns 2 11
finish
