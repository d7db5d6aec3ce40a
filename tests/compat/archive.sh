#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154
#
# archive.sh - a validator of the release keeps one connection to an archive
# node, which archives its blocks and sends it no announcement.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

use_cli "$release"
make_chain pbft 1 2
set_option "$net/main.ini" consensus.pbft heartbeat 50ms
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
finish
