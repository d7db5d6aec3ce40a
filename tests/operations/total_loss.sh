#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317,SC2034
#
# total_loss.sh - all nodes are destroyed under load. The commands of
# docs/total-loss.md, as they are printed, bring back every archived payment, the
# explorer and an application.
# shellcheck source=tests/operations/backup_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/backup_lib.sh"

[ -e "$VT_TEST_PLUGIN_DIR/web.so" ] && [ -e "$VT_TEST_PLUGIN_DIR/wasm.so" ] || exit 77
vtchain help app publish >/dev/null 2>&1 || exit 77
vtchain help settlement reconcile >/dev/null 2>&1 || exit 77

# commands N: the page's Nth block of commands.
commands()
{
    awk -v wanted="$1" '/^```/ { inside = !inside; n += inside; next }
        inside && n == wanted' "$VT_TEST_SRC_DIR/docs/total-loss.md"
}

site()
{
    curl -sf --noproxy '*' "http://127.0.0.1:$((first_port + 95))$1"
}

is_indexed()
{
    site '/index/main/transactions?count=1' | satisfies ".height >= $1"
}

archived_height()
{
    on_node 2 chain status main --json | jq '.retention.archives[0].last_height // 0'
}

is_archived()
{
    [ "$(archived_height)" -ge "$1" ]
}

make_chain pbft 2
set_option "$net/main.ini" chain engines wasm
set_option "$net/main.ini" chain retain '100000 blocks'
set_option "$net/main.ini" registrars alice "$alice"
set_option "$ini" archive folder "$work/archive"
set_option "$ini" archive interval 500ms
set_option "$ini" hosting url "http://$api_1"
mkdir -p pages/explorer shop/web
echo explorer >pages/explorer/index.html
printf '%s\n' '[services]' 'index = sql' 'web = web' '[service.web]' \
    "listen = 127.0.0.1:$((first_port + 95))" "nodes = http://$api_1" \
    "wallet_listen = 127.0.0.1:$((first_port + 96))" "pages = $work/pages" \
    'events = halted' >>"$ini"
for n in 1 2; do
    require vtchain access token revoked --config "$net/node$n/node.ini" --rights '*:all'
    tar -cf "secrets$n.tar" -C "$net" --exclude grants --exclude recoveries \
        main.ini "node$n"
done
require vtchain access revoke revoked --config "$ini"
require vtchain access token newer --config "$ini" --rights '*:read'
start_all
ready 1 2

require on_node 1 data-node add "$net/node1/node.crt" --key alice
(cd "$net" && vtchain ca issue publisher --ca ca --roles application --unencrypted-key \
    --json) >publisher.json
require on_node 1 tx certify "$net/publisher/node.crt" --key alice
require on_node 1 certificates grant "$alice" "$(jq -r '.. | .id? // empty' publisher.json)" \
    --roles publisher --key alice
printf '%s\n' '[application]' 'name = shop' 'title = Shop' 'version = 1' \
    'web = web' >shop/app.ini
echo '<p>Open</p>' >shop/web/index.html
eventually 60 logged 1 "this data node is registered"
require on_node 1 app publish shop --key alice --json
bundle=$(json .bundle)
require on_node 1 backup create backups

echo "== the loss"
while [ ! -e load.stop ]; do
    on_node 2 tx send "$bob" 1 --key carol --timeout 5s --json >payment.json &&
        jq -r '"\(.height) \(.id)"' payment.json
done >payments 2>/dev/null &
load=$!
eventually 60 sh -c "[ \$(wc -l <payments) -ge 8 ]"
eventually 60 is_archived "$(sed -n '8s/ .*//p' payments)"
archived=$(archived_height)
stop_all KILL
touch load.stop
wait "$load"
rm -rf "$net"
mkdir "$net"

echo "== an unfinished restore does not let the chain begin again"
export HOME_DIR="$net"
run env SECRETS=secrets1.tar NODE_INI="$ini" BACKUPS=backups ARCHIVE=archvie \
    sh -c "$(commands 1)"
same "$code" 4 "the page's commands with a wrong archive"
run timeout 60 "$vtchain" node "$ini"
has "$err" "a restore did not finish" restore-unfinished
rm -r "$data"
run vtchain backup restore bakcups "$ini"
has "$err" "will not start"
rm "$data/restore-unfinished" || fail "an early failure leaves no mark"

echo "== neither do empty validators, if one has an archive"
tar -xpf secrets2.tar -C "$net"
start_all
eventually 60 chain_is 1 '.voting_paused | test("which its archive holds")'
eventually 60 chain_is 2 '.voting_paused | test("which a peer knows to be final")'
expect 1 on_node 1 chain resume-voting main
stop_all KILL
rm -rf "$net"
mkdir "$net"

echo "== the page"
same "$({ commands 1 && commands 2; } | wc -l)" 5 "the number of commands"
export BACKUPS=backups ARCHIVE=archive
for n in 1 2; do
    SECRETS=secrets$n.tar NODE_INI=$net/node$n/node.ini \
        sh -ec "$(commands 1)
            echo \$! >pid" >"restored$n.log" 2>&1 || fail "$(cat "restored$n.log")"
    ln -s "$work/restored$n.log" "$net/node$n/node.log"
    eval "pid_$n=$(cat pid)"
done
ready 1 2
for n in 1 2; do
    expect 0 env NODE="$(api_of "$n")" sh -ec "$(commands 2)"
done

echo "== what came back"
expect 0 vtchain access list --config "$ini" --json
same "$(json 'map(.name) | join(" ")')" newer "the tokens"
expect 1 test -e "$net/node2/grants"
eventually 60 is_indexed "$archived"
site "/index/main/transactions?subject=$bob&count=200" >listed.json
awk -v last="$archived" '$1 <= last { print $2 }' payments >wanted
expect 0 test "$(wc -l <wanted)" -ge 8
while read -r id; do
    expect 0 on_node 2 tx show "$id" --json
    same "$(json .where)" final "payment $id"
    expect 0 grep -q "$id" listed.json
done <wanted
same "$(site /explorer/)" explorer "the explorer's page"
expect 0 on_node 2 app show shop --json
same "$(json .state)" active "the application"
eventually 60 on_node 1 file get "$bundle" bundle
expect 0 on_node 2 tx send "$bob" 1 --key alice --timeout 60s --json

echo "== the empty block with which an idle chain ends is archived"
last=$(($(json .height) + 1))
eventually 60 is_archived "$last"

echo "== an emptied validator gets the archived blocks from its peer"
stop_node KILL 1
rm -r "$data"
start_node 1
ready 1
expect 0 pay_bob 1 1
finish
