#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# backup_cut.sh - a backup is one consistent cut through all chains, and has the
# files that a node needs after a total loss.
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

gold=$data/subchains/gold

restart()
{
    start_all
    ready 1
    eventually 60 on_node 1 chain status gold
}

# conflicts FILTER: applies it to those that `backup verify mixed` finds.
conflicts()
{
    expect 1 vtchain backup verify mixed --json
    same "$(json .error.code)" inconsistent "code"
    found=$(json "[.error.conflicts[] | $1] | tojson")
}

# mix FOLDER COPY: backs up the node with an older copy of one chain.
mix()
{
    rm -rf "$1" mixed
    cp -a "$2" "$1"
    expect 1 vtchain backup create mixed --config "$ini"
    has "$err" "would be doubled" --allow-conflicts
    same "$(ls mixed)" "" "files after a refusal"
    expect 0 vtchain backup create mixed --config "$ini" --allow-conflicts
}

has_cursor()
{
    curl -s -m 0.2 "http://$(api_of 1)/events?chain=main&cursor=shop&from=1"
    grep -q shop "$data/cursors"
}

held()
{
    on_node 1 file list --json | satisfies ".[0].held == $1"
}

make_chain pbft 1
set_option "$ini" subchains accept auto
set_option "$ini" hosting url "http://$(api_of 1)"
set_option "$net/main.ini" registrars alice "$alice"
printf '%s\n' '[chain]' 'name = gold' 'parent = main' 'consensus = pbft' \
    'rules = 4' 'anchor_every = 1' 'anchor_depth = 0' "genesis_time = $(($(date +%s) - 60))000" \
    '[governors]' "alice = $alice" '[genesis]' "$alice = 1000 GLD" \
    '[economy]' 'token = GLD' 'token_supply = 1000' >gold.ini
start_all
ready 1
require on_node 1 chain create gold --genesis gold.ini --key alice \
    --validators "node1 = $(public_key_of 1)"
require on_node 1 data-node add "$net/node1/node.crt" --key alice
eventually 60 on_node 1 chain status gold
require on_node 1 move send "$alice" 5 --to-chain gold --key alice --timeout 60s
head -c 1100000 /dev/urandom >deed
eventually 60 on_node 1 file put deed --copies 1 --key alice
file=$(on_node 1 file list --json | jq -r '.[0].id')
require vtchain access token shop --config "$ini" --rights '*:read'
eventually 60 has_cursor
mkdir -p "$data/settlements/clock/00"
echo '{}' >"$data/settlements/clock/00/7.json"
stop_all TERM
cp -a "$data/main" old-main
cp -a "$gold" old-gold
restart

echo "== backups beside moves in both directions are consistent"
(
    on_node 1 move send "$carol" 400 --to-chain gold --key carol --timeout 60s &&
        on_node 1 move send "$bob" 30 --chain gold --to-chain main --asset GLD \
            --key alice --timeout 60s
    echo $? >moved
) >moves.log 2>&1 &
until [ -e moved ]; do
    expect 0 on_node 1 backup create backups
    expect 0 vtchain backup verify backups
done
same "$(cat moved)" 0 "the moves [$(cat moves.log)]"
expect 0 on_node 1 backup create backups --json
positions=$(json '[.chains[] | [.name, .height, .block]] | tojson')
has "$(json '.secrets_left_out | tojson')" keys tokens
expect 0 vtchain backup list backups --json
same "$(json '[last.chains[] | [.name, .height, .block]] | tojson')" "$positions" "list"
expect 0 vtchain backup verify backups --json
same "$(json '[.chains[] | [.name, .height, .block]] | tojson')" "$positions" "verify"
same "$(json .conflict_count)" 0 "conflicts"
listed='[{"folder":"grants","file":"token-shop.ini","rights":"*:read"}]'
same "$(json '.policy_files | tojson')" "$listed" "the grants"
expect 0 on_node 1 backup create bare --no-hosted-files
has "$err" "without hosted files"

echo "== moves above the checkpoint are named"
stop_all KILL
cp -a "$data" whole
arrivals='select(.kind == "arrival") | [.chain, .number, .amount, .symbol, .to]'
mix "$data/main" old-main
conflicts "$arrivals"
same "$found" "[[\"gold\",1,\"400\",\"BVC\",\"$carol\"]]" "a deposit"
expect 0 vtchain backup verify mixed --chain gold

echo "== and so are those below it, and anchors"
rm -r "$data"
cp -a whole "$data"
restart
require pay_bob 1 1
stop_all TERM
mix "$gold" old-gold
conflicts "$arrivals"
same "$found" "[[\"main\",0,\"30\",\"GLD\",\"$bob\"]]" "a withdrawal"
conflicts .kind
same "$found" '["arrival","attestation","anchor"]' "kinds"

echo "== a running node whose subchain lags gives no backup"
start_all
eventually 60 on_node 1 chain status gold
expect 1 on_node 1 backup create lagging
has "$err" "has lost final blocks"
# Without its vote record, only the parent knows what the subchain lacks.
stop_all TERM
rm -r "$net"/node1/*.votes
start_all
eventually 60 on_node 1 chain status gold
expect 1 on_node 1 backup create lagging --timeout 200ms --json
same "$(json .error.code)" inconsistent "code"
has "$(json .error.message)" "main relies on block" "of gold"
expect 0 on_node 1 backup create lagging --chain main
stop_all KILL

echo "== a restore without hosted files says so"
cp -a "$net/node1/grants" old-grants
cp "$data/cursors" old-cursors
rm -r "$data" "$net/node1/grants/token-shop.ini" "$net"/node1/*.votes
expect 0 vtchain backup restore bare "$ini"
has "$err" "grants are not restored" "token-shop.ini is only in the backup"
expect 1 test -e "$net/node1/grants/token-shop.ini"
restart
eventually 60 held 0
run on_node 1 doctor --watch 1s
has "$out$err" "lacks 1 of the hosted files" "$file"
stop_all KILL

echo "== a total loss"
rm -r "$data" "$net/node1/grants" "$net"/node1/*.votes
expect 4 vtchain backup restore backups "$ini" --archive nowhere
expect 1 test -e "$net/node1/grants" -o -e "$data/cursors" -o -e "$data/.staged-files"
expect 0 vtchain backup restore backups "$ini"
has "$err" "the grant token-shop.ini: *:read"
has "$err" "vtchain access enable"
expect 0 vtchain access enable shop --config "$ini"
expect 0 diff -r old-grants "$net/node1/grants"
expect 0 cmp old-cursors "$data/cursors"
expect 0 test -s "$data/settlements/clock/00/7.json"
restart
eventually 60 on_node 1 file get "$file" copy
expect 0 cmp deed copy
expect 0 held 1
stop_all KILL

echo "== grants whose folder cannot be made wait in the data folder"
rm -r "$data" "$net"/node1/*.votes
touch etc
set_option "$ini" api grants "$work/etc/grants"
expect 0 vtchain backup restore backups "$ini" --json
same "$(json '.policy_files | tojson')" "$listed" "the grants"
install_command=$(json .files.install_command)
rm etc
mkdir etc
expect 0 sh -c "$install_command"
expect 1 diff -r old-grants etc/grants
expect 0 vtchain access enable shop --config "$ini"
expect 0 diff -r old-grants etc/grants
finish
