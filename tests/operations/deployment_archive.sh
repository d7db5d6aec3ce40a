#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# deployment_archive.sh - a deployment's listed chain is pruned, and a token finds
# an old transaction at the archive only if its context lists that node.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

first=https://127.0.0.1:$((first_port + 11))
use()
{
    require vtchain context set net "$1" --token-file "$net/admin/api.token" \
        --tls-ca "$net/admin/ca/trust.crt" --keys "$net/admin/keys"
}
is_pruned() { ! vtchain tx show "$id" --json | satisfies '.height != null'; }

cat >d.ini <<END
[hosts]
node1 = 127.0.0.1:$((first_port + 1)):$((first_port + 11))
node2 = 127.0.0.1:$((first_port + 2)):$((first_port + 12))
[chain.main]
consensus = pbft
access = listed
retain = 100 blocks
[archive]
hosts = node2
interval = 1s
END
expect 5 vtchain net init d.ini --out "$net" --no-password
nodes=2
start_all
require vtchain net init d.ini --out "$net" --wait 2m
use "$first"
require vtchain tx send vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp 1 --key governor --json
id=$(json .id)

# A chain makes empty blocks until a change takes effect.
require vtchain chain set main chain.block_max=1MiB --at +700 --key governor
eventually 120 is_pruned
expect 1 vtchain tx show "$id"
has "$err" pruned
use "$first,https://127.0.0.1:$((first_port + 12))"
expect 0 vtchain tx show "$id" --json
same "$(json .id)" "$id" "the archived transaction"
finish
