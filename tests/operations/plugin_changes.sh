#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# plugin_changes.sh - governors add a signature scheme and a virtual machine and
# replace a pinned publisher. Node 1 validates in a sandbox, node 2 is late with
# each change, node 3 joins afterwards, and node 4 is a light node.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# change COMMAND ARGUMENT...: `chain COMMAND main`, until it is in force.
change()
{
    verb=$1
    shift
    require on_node 1 chain "$verb" main "$@" --key alice
    epoch=$((epoch + 1))
    eventually 120 chain_is 1 ".epoch == $epoch" || finish
}

# refused WORDS KEY=VALUE...
refused()
{
    words=$1
    shift
    expect 1 on_node 1 chain set main "$@" --key alice
    has "$err" "$words"
}

# install_plugins N STEM...
install_plugins()
{
    folder=$net/node$1/plugins
    shift
    mkdir -p "$folder"
    for stem; do
        cp "$VT_TEST_PLUGIN_DIR/$stem.so" "$folder"
    done
}

# sign N PUBLISHER: signs the two pinned plugins of node N.
sign()
{
    for stem in raft segment; do
        rm -f "$net/node$1/plugins/$stem.plugin"
        require vtchain plugin sign "$net/node$1/plugins/$stem.so" --key "$2.key"
    done
}

# restart N: the node finds no plugins but its own.
restart()
{
    stop_node TERM "$1"
    all_plugins=$VT_PLUGIN_PATH
    VT_PLUGIN_PATH=$net/node$1/plugins
    start_node "$1"
    VT_PLUGIN_PATH=$all_plugins
}

# cannot_start N WORDS...
cannot_start()
{
    run env VT_PLUGIN_PATH="$net/node$1/plugins" "$VT_TEST_BUILD_DIR/vtchain" node \
        "$net/node$1/node.ini" --check
    shift
    has "$err" "$@"
}

# shellcheck disable=SC2317 # `eventually` calls it.
audit_shows()
{
    on_node 1 status --plugins --json | satisfies "$1"
}

epoch=0
make_chain raft 1 4
old=$(vtchain plugin publisher old --no-password --json | jq -r '.[0].key')
new=$(vtchain plugin publisher new --no-password --json | jq -r '.[0].key')
require vtchain plugin trust add ./old.pub --trusted trusted
require vtchain plugin trust add ./new.pub --trusted trusted
set_option "$net/main.ini" chain settlements bitcoin
{
    echo '[publishers]'
    printf "org.vtchain.%s = $old 1..9\n" raft segment
    printf 'org.vtchain.%s = any 1..9\n' schnorr leveldb pow
} >>"$net/main.ini"
for n in 1 2 3 4; do
    install_plugins "$n" raft segment schnorr leveldb wasm
    [ "$n" = 2 ] || install_plugins "$n" ed25519
    cp "$net/main.ini" "$net/node$n"
    set_option "$net/node$n/node.ini" chains main main.ini
    set_option "$net/node$n/node.ini" plugins trusted "$work/trusted"
    set_option "$net/node$n/node.ini" plugins path plugins
done
set_option "$net/node1/main.ini" chain isolation process
printf x >>"$net/node2/plugins/wasm.so" # another build
install_plugins 2 web
printf '%s\n' '[services]' 'pages = web' '[service.pages]' \
    "listen = 127.0.0.1:$((first_port + 99))" >>"$net/node2/node.ini"
for n in 1 2; do
    sign "$n" old
    restart "$n"
done
ready 1 2

echo "== refusals"
require vtchain key new erin --scheme ed25519 --no-password
expect 1 on_node 1 tx send "$(vtchain key address erin)" 10 --key alice
has "$err" dead_recipient
expect 1 pay_bob 1 1 erin
has "$err" bad_scheme
expect 1 on_node 1 settlement network anvil --key alice
has "$err" adapter_not_listed
refused "must begin with schnorr" chain.signatures=ed25519,schnorr
refused "same scheme code" chain.signatures=schnorr,schnorr
refused nosuchscheme chain.signatures=schnorr,nosuchscheme
refused "does not run on plugin org.vtchain.ed25519" chain.signatures=schnorr,ed25519
refused "does not run on plugin org.vtchain.leveldb" publishers.org.vtchain.leveldb=
refused "only from the publisher" "publishers.org.vtchain.raft=$new 1..9"
refused "PUBLISHER PROTOCOL" publishers.org.vtchain.raft=any

expect 0 on_node 1 chain set main chain.settlements=bitcoin,etherum \
    "publishers.org.vtchain.levledb=any 1" --key alice --dry-run
has "$err" "'etherum'; the nearest is ethereum" \
    "'org.vtchain.levledb'; the nearest is org.vtchain.leveldb"
same "$(echo "$err" | grep -c warning)" 2 "warnings about names"

echo "== a scheme, a virtual machine and an adapter are added"
change set chain.signatures=schnorr,ed25519 chain.engines=wasm \
    chain.settlements=bitcoin,ethereum publishers.org.vtchain.pow= \
    "publishers.org.vtchain.ed25519=any 1..9" "publishers.org.vtchain.wasm=any 1..9"
expect 0 on_node 1 settlement network anvil --key alice
require on_node 1 tx send "$(vtchain key address erin)" 10 --key alice --wait executed
require pay_bob 1 1 erin
eventually 60 logged 2 "next epoch cannot begin here.*ed25519"
stop_node TERM 2
cannot_start 2 ed25519
install_plugins 2 ed25519
# A store of another publisher is refused before it opens the data.
rm "$net/node2/plugins/segment.plugin"
cannot_start 2 "only from the publisher"
same "$(echo "$err" | grep -c "chain main: ")" 0 "errors of the opened chain"
sign 2 old
restart 2
eventually 60 bob_owns 2 1

echo "== status and audit"
eventually 60 audit_shows '[.[] | select(.differs) | .id] == ["org.vtchain.wasm"]'
expect 0 audit_shows '[.[] | select(.node == "node2") | .id] |
    contains(["org.vtchain.ed25519", "org.vtchain.web"])'
require on_node 2 status --json
has "$(json '.plugins[] | .kind + " " + .stem')" "engine wasm" \
    "signature ed25519" "service web"

echo "== the publisher is replaced"
pins="publishers.org.vtchain.segment=$new 1..9"
printf x >>"$net/node1/plugins/segment.so"
sign 1 new
refused "only from the publisher" "$pins" # the running bytes are not signed
install_plugins 1 segment
sign 1 new
change set "$pins" "publishers.org.vtchain.raft=$new 1..9"
require on_node 1 chain params main --json
same "$(json '.parameters[] | select(.name | test("raft|pow")) | .value')" \
    "$new 1..9" "the pins in force"
eventually 60 logged 2 "next epoch cannot begin here.*only from the publisher"
stop_node TERM 2
cannot_start 2 "with key $(printf %.16s "$new")" "not from old"
require vtchain plugin trust revoke old --trusted trusted
sign 2 new
restart 2

echo "== commands on the stopped node follow the new pins"
eventually 60 chain_is 2 ".epoch == $epoch"
stop_node TERM 2
expect 0 vtchain db check "$net/node2/node.ini"
expect 0 vtchain backup create backups --config "$net/node2/node.ini"
expect 0 vtchain backup restore backups "$net/node2/node.ini" --replace
rm "$net/node2/plugins/segment.plugin"
run vtchain db check "$net/node2/node.ini"
has "$err" "with key $(printf %.16s "$new")" "not from nobody known"
sign 2 new

echo "== config check judges signatures as the node does"
cp -p "$net/node2/node.ini" lenient.ini
set_option "$net/node2/node.ini" plugins signature enforce
run vtchain config check "$net/node2/node.ini"
has "$err" "signature: "
for file in "$net"/node2/plugins/*.so; do
    rm -f "${file%.so}.plugin"
    require vtchain plugin sign "$file" --key new.key
done
expect 0 vtchain config check "$net/node2/node.ini"
cp -p lenient.ini "$net/node2/node.ini"
restart 2

echo "== a later switch, and a restart"
printf x >>"$net/node1/plugins/segment.so" # an upgrade is being prepared
change switch --to raft --at +200
install_plugins 1 segment
restart 1
ready 1 2
require on_node 1 tx send "$bob" 1 --key erin --wait executed --json
require on_node 1 tx show "$(json .id)" --proof
cp out.txt proof.json
expect 0 vtchain tx verify proof.json --genesis "$net/main.ini"
eventually 60 bob_owns 2 2

echo "== new nodes: from genesis, from a snapshot, and a light one"
sign 3 new
cannot_start 3 "not from new" publishers_epoch
for n in 3 4; do
    set_option "$net/node$n/main.ini" chain publishers_epoch 2
done
restart 3
eventually 60 bob_owns 3 2
stop_node TERM 3
rm -r "$net/node3/data"
set_option "$net/node3/main.ini" chain snapshot_lag 10
restart 3
eventually 60 logged 3 "with the others' state"
require pay_bob 1 1 erin
eventually 60 bob_owns 3 3
sign 4 new
printf '%s\n' '[node]' 'name = node4' 'roles = ordinary' 'data = data' \
    '[api]' "listen = $(api_of 4)" '[chains]' 'main = main.ini' \
    '[plugins]' 'path = plugins' "trusted = $work/trusted" \
    '[peers]' "node1 = $(api_of 1)" >"$net/node4/node.ini"
restart 4
eventually 60 bob_owns 4 3

echo "== the consensus plugin of an earlier epoch stays pinned"
for n in 2 3 4; do
    stop_node TERM "$n"
done
install_plugins 1 pbft
change set "publishers.org.vtchain.pbft=any 1..9"
change switch --to pbft --at +200
stop_node TERM 1
rm "$net/node1/plugins/raft.plugin"
cannot_start 1 "org.vtchain.raft only from the publisher"
finish
