#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# rolling.sh [FROM:TO...]: upgrades four validators one by one under payments.
# With two of them upgraded, the validator set changes twice and the chain
# switches from one consensus plugin to another. By default each plugin is
# tried on both sides of that switch.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

# Pays through the nodes in turn and appends each receipt to paid. Like a
# careful client, it submits the same bytes again until they are final.
keep_paying()
{
    turn=0
    raw=
    while [ -n "$raw" ] || [ ! -e load.stop ]; do
        turn=$((turn % 4 + 1))
        if [ -z "$raw" ]; then
            raw=$(on_node "$turn" tx send "$bob" 1 --key carol --dry-run \
                --nonce "$(wc -l <paid)")
        fi
        if receipt=$(on_node "$turn" tx submit "$raw" --timeout 20s --json); then
            echo "$receipt" >>paid
            raw=
        fi
        sleep 0.2
    done 2>>load.err
    touch load.done
}

# shellcheck disable=SC2317 # It is called through eventually.
has_paid()
{
    [ "$(wc -l <paid)" -ge "$1" ]
}

# payments_go_on WHEN
payments_go_on()
{
    eventually 300 has_paid $(($(wc -l <paid) + 2)) || finish
    echo "$pair: $(wc -l <paid) payments $1"
}

# While one node is down, a BFT quorum needs all of the others. So progress
# also shows that the nodes upgraded earlier vote.
upgrade()
{
    stop_node TERM "$1"
    payments_go_on "with node$1 stopped"
    start_from "$current" "$1"
    require_ready "$1"
    in_step main
}

[ $# -gt 0 ] ||
    set -- universal:pbft pbft:raft raft:dpos dpos:pos pos:pow pow:universal
use_cli "$release"
for pair; do
    make_chain "${pair%:*}" 4
    set_consensus "$net/main.ini" "${pair%:*}"
    start_from "$release" 1 2 3 4
    require_ready 1 2 3 4
    rm -f load.stop load.done
    : >paid
    keep_paying &
    payments_go_on 'before the upgrade'

    upgrade 1
    upgrade 2
    # An upgraded node leaves, because a node of the release can crash when it
    # follows Universal without a vote.
    next_epoch main remove-validator node2
    eventually 120 chain_is 3 '.epoch == 1 and .member_count == 3'
    next_epoch main add-validator "node2 = $(public_key_of 2)"
    payments_go_on 'after the validator changes'
    next_epoch main switch --to "${pair#*:}" \
        --options "$(quick_options "${pair#*:}")"
    payments_go_on 'after the switch'
    upgrade 3
    upgrade 4
    payments_go_on 'after the upgrade'

    touch load.stop
    eventually 300 test -e load.done || finish
    for number in 1 2 3 4; do
        eventually 120 bob_owns "$number" "$(wc -l <paid)"
        expect 0 chain_is "$number" '.epoch == 3 and .member_count == 4'
        expect 0 chain_is "$number" ".engine == \"org.vtchain.${pair#*:}\""
        expect 0 answer_is "$number" 'length == 0' chain evidence main
    done
    same_state main
done
finish
