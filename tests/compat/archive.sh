#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154
#
# archive.sh - a validator of the release keeps one connection to an archive
# node, which archives its blocks and sends it no announcement. That node prunes,
# and a new node of the release joins through it by snapshot.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

use_cli "$release"
make_release_chain pbft 1 3
set_option "$net/main.ini" consensus.pbft heartbeat 20ms
for number in 2 3; do
    cp "$net/main.ini" "$net/main$number.ini"
    set_option "$net/node$number/node.ini" chains main "../main$number.ini"
done
set_option "$net/main2.ini" chain retain '10 blocks'
set_option "$net/main3.ini" chain snapshot_lag 8
sed -i '/^node1 = /d' "$net/node3/node.ini"
sed -i '/^node3 = /d' "$net/node1/node.ini"
set_option "$net/node2/node.ini" archive folder "$work/archive"
set_option "$net/node2/node.ini" archive interval 1s
start_from "$release" 1
start_from "$current" 2
require_ready 1 2

# By the sixth segment, an announcement has been due several times.
eventually 120 sh -c 'ls archive/*/blocks/000000/005'
expect 0 on_node 1 peers --json
same "$(json '.[0] | "\(.connected) \(.score)"')" 'true 100' 'the archive node'
expect 1 logged 2 'the peer closed the connection'

transact alice tx send "$bob" 5
eventually 120 answer_is 2 ".first_height > $(json .height)" chain status main
start_from "$release" 3
eventually 120 bob_owns 3 5
transact alice tx send "$bob" 1
eventually 120 bob_owns 3 6
finish
