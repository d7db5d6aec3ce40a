#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# compact.sh: a PBFT primary of this tree proposes one large block to a node of
# this tree and two of the release. The first must get short ids, and the others
# the whole block, because it cannot become final without one of them.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

payments=60

# sent_to N: the bytes that node 1 has sent to node N.
sent_to()
{
    curl -sf "http://$(api_of 1)/metrics" | grep 'net_bytes_total{' |
        grep "\"node$1\"" | awk '/"out"/ { print $2 }'
}

# pay NONCE STAGE: through node 4, whose gossip does not count as node 1's.
pay()
{
    require on_node 4 tx submit --wait "$2" --timeout 60s \
        "$(on_node 4 tx send "$bob" 1 --key carol --fee 0 --dry-run --nonce "$1")"
}

use_cli "$release"
make_release_chain pbft 4
set_option "$net/main.ini" consensus.pbft view_timeout 10m
start_from "$current" 1 2
start_from "$release" 3 4
require_ready 1 2 3 4

# They all wait for nonce 0, and then go into one block.
for nonce in $(seq $((payments - 1))); do
    pay "$nonce" received
done
eventually 120 chain_is 2 ".mempool_count == $((payments - 1))" || finish
new=$(sent_to 2)
old=$(sent_to 3)
pay 0 final
for number in 1 2 3 4; do
    eventually 120 bob_owns "$number" "$payments"
    expect 1 logged "$number" 'malformed|is not known'
done
saved=$(($(sent_to 3) - old - $(sent_to 2) + new))
expect 0 test "$saved" -gt $((payments * 100))
same_state main
finish
