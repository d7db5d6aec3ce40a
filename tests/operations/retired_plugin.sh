#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# retired_plugin.sh - a chain that has left a vendor's consensus plugin runs,
# syncs and proves without it, but only for those who have its record.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# switch_to PLUGIN
switch_to()
{
    require on_node 1 chain switch main --to "$1" --key alice
    epoch=$((epoch + 1))
    eventually 300 chain_is 1 ".epoch == $epoch" || finish
}

# prove FILE: pays bob.
prove()
{
    require on_node 1 tx send "$bob" 1 --key alice --proof --timeout 60s
    echo "$out" >"$1"
}

# verify FILE FOLDER: with the plugins and records of that folder.
verify()
{
    run vtchain tx verify "$1" --genesis "$net/main.ini" --plugins "$2"
}

# rejected FILE FOLDER WORDS
rejected()
{
    verify "$1" "$2"
    [ "$code" != 0 ] || fail "$1 is accepted with $2"
    has "$err" "$3"
}

# begin PLUGIN: node 1 has the vendor's plugin, and node 2 has not.
begin()
{
    epoch=0
    make_chain "$1" 1 2
    set_option "$net/main.ini" chain switch_freeze 16
    set_option "$net/main.ini" "consensus.$1" settle 100ms
    for n in 1 2; do
        mkdir -m 755 "$net/node$n/plugins"
        set_option "$net/node$n/node.ini" plugins path plugins
    done
    cp vendor/turbo.so "$net/node1/plugins"
    record=$net/node1/data/retired/turbo.main.retired
}

restart()
{
    stop_node TERM 1
    start_node 1
    ready 1
}

# joins AMOUNT: node 2 gets the record, and then sees that bob owns so much.
joins()
{
    cp "$record" "$net/node2/plugins"
    start_node 2
    eventually 120 bob_owns 2 "$1"
    expect 0 logged 2 "turbo.main.retired is trusted"
    eventually 120 on_node 2 block show 1
}

mkdir -m 755 vendor empty records forged
require vtchain plugin new consensus turbo
rm turbo/check_*.c
# shellcheck disable=SC2086 # The compiler may be two words.
require $VT_TEST_CC -shared -fPIC -w -O1 -fvisibility=hidden -I"$VT_TEST_SRC_DIR/abi" turbo/*.c \
    -Wl,-z,now,-z,nodelete -o vendor/turbo.so
chmod 755 vendor/turbo.so

echo "== a chain that began with the plugin"
begin turbo
start_node 1
ready 1
prove old.json
expect 1 test -e "$record"
switch_to raft
eventually 60 test -e "$record"
rm "$net/node1/plugins/turbo.so"
restart
prove new.json
require vtchain config check "$net/node1/node.ini"
expect 1 on_node 1 chain switch main --to turbo --key alice
has "$err" "does not cover epoch 2"

echo "== proofs"
cp "$record" records
jq '.epochs[0].last_block = .chain_id' "$record" >forged/turbo.main.retired
chmod 644 forged/*
verify new.json records
same "$code" 0 "a proof with the record"
has "$err" "turbo.main.retired is trusted"
rejected new.json empty "no turbo.so"
has "$err" "data/retired/turbo."
rejected new.json forged "retired consensus plugin"
jq '.id = "org.vtchain.turbo"' "$record" >forged/turbo.main.retired
rejected new.json forged "not the record of a retired plugin"
rejected old.json records "retired consensus plugin"
verify old.json vendor
same "$code" 0 "an old proof with the plugin"
joins 2

echo "== a backup has the record"
stop_all TERM
require vtchain backup create backup --config "$net/node1/node.ini"
rm -r "$net/node1/data"
require vtchain backup restore backup "$net/node1/node.ini"
expect 0 cmp "$record" records/turbo.main.retired

echo "== a chain that used it in between, and a publisher that has expired"
begin raft
start_node 1
ready 1
switch_to turbo
require pay_bob 1 1
switch_to raft
eventually 60 test -e "$record"
require vtchain plugin publisher lasting --no-password
require vtchain plugin publisher brief --no-password
require vtchain plugin sign "$net/node1/plugins/turbo.so" --key brief.key
for name in raft schnorr leveldb segment; do
    cp "$VT_TEST_PLUGIN_DIR/$name.so" "$net/node1/plugins"
    require vtchain plugin sign "$net/node1/plugins/$name.so" --key lasting.key
done
require vtchain plugin trust add ./lasting.pub --trusted trusted
require vtchain plugin publisher brief --no-password --valid 1s
cp brief.pub trusted
eventually 60 has_expired brief.pub
set_option "$net/node1/node.ini" plugins trusted "$work/trusted"
set_option "$net/node1/node.ini" plugins signature enforce
restart
expect 1 grep turbo.so "/proc/$(pid_of 1)/maps"
require pay_bob 1 1
joins 2
finish
