#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# deployment_archive.sh - a deployment's listed chain is pruned, and a token finds
# an old transaction at the archive only if its context lists that node. The
# archive then moves to another host.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=tests/operations/deployment_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/deployment_lib.sh"

is_pruned() { ! vtchain tx show "$id" --json | satisfies '.height != null'; }

sections='[chain.main]
consensus = pbft
validators = node1
retain = 100 blocks
[archive]
hosts = node2
interval = 1s'
found 1 2
use 1
require vtchain tx send vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp 1 --key governor --json
id=$(json .id)

# A chain makes empty blocks until a change takes effect.
require vtchain chain set main chain.block_max=1MiB --at +700 --key governor
eventually 120 is_pruned
expect 1 vtchain tx show "$id"
has "$err" pruned
use 1 2
expect 0 vtchain tx show "$id" --json
same "$(json .id)" "$id" "the archived transaction"

sections=$(echo "$sections" | sed 's/^hosts = node2/hosts = node1/')
describe 1 2
expect 5 deploy
has "$(steps)" "node2 is still needed: no other host has all the blocks"
expect 0 grep -x 'folder = archive' "$net/node2/node.ini"
restart 1
require deploy --wait 2m
expect 1 grep -x 'folder = archive' "$net/node2/node.ini"
stop_node KILL 2
use 1
expect 0 vtchain tx show "$id" --json
same "$(json .id)" "$id" "the transaction in the new archive"
finish
