#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# usage: bench.sh [SECONDS]
#
# Archives the transfers of `vtchain bench` with default settings, and compares
# all bytes of the archive with those of the transfers.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

nodes=1
require vtchain bench --nodes 1 --seconds "${1:-30}" --keep "$net"
ini=$net/node1/node.ini
api_1=$(sed -n '/^\[api\]/,$s/^listen *= *//p' "$ini" | head -n 1)
export VTCHAIN_NODE="$api_1"
set_option "$ini" archive folder "$work/archive"
set_option "$ini" archive interval 20s
set_option "$net/chains/main.ini" chain retain '10 blocks'
start_node 1
ready 1
require vtchain chain status main --json
last=$(json .executed_height) count=$(json .txs_total)
require vtchain block show $((last / 2)) --json
id=$(json '.txs[0]')
require vtchain tx show "$id" --proof
own=$(json '.tx | length / 2')
eventually 600 chain_is 1 ".retention.archives[0].last_height >= $last - 1 and
    .first_height > $last / 2" || finish

bytes()
{
    find archive -type f -path "*/$1/*" -printf '%s\n' | awk '{ n += $1 } END { print n + 0 }'
}

# milliseconds COMMAND...
milliseconds()
{
    began=$(date +%s%N)
    require "$@"
    echo "$* in $((($(date +%s%N) - began) / 1000000)) ms"
}

echo "$count transfers of $own bytes in $last blocks"
awk -v count="$count" -v own="$own" -v blocks="$(bytes blocks)" \
    -v ids="$(bytes index)" -v states="$(($(bytes state) + $(bytes snapshots)))" '
BEGIN {
    ratio = (blocks + ids + states) / count / own
    printf "bytes each: blocks %.1f, index %.1f, snapshots %.1f; ratio %.2f\n",
        blocks / count, ids / count, states / count, ratio
    exit ratio > 1.2
}' || fail 'an archived transfer takes more than 1.2 times its bytes'
milliseconds vtchain tx show "$id" --proof
milliseconds vtchain account show "$(vtchain key address "$net/keys/alice.key")" \
    --height $((last / 2)) --proof
finish
