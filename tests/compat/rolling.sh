#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# rolling.sh [FROM:TO...]: upgrades four validators one by one under payments.
# With two of them upgraded, the validator set changes twice and the chain
# switches from one consensus plugin to another. By default each plugin is
# tried on both sides of that switch.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

[ $# -gt 0 ] ||
    set -- universal:pbft pbft:raft raft:dpos dpos:pos pos:pow pow:universal
use_cli "$release"
for pair; do
    make_release_chain "${pair%:*}" 4
    set_consensus "$net/main.ini" "${pair%:*}"
    start_from "$release" 1 2 3 4
    require_ready 1 2 3 4
    echo "== $pair"
    start_paying --fee 0

    upgrade 1
    upgrade 2
    next_epoch main remove-validator node2
    eventually 120 chain_is 3 '.epoch == 1 and .member_count == 3'
    next_epoch main add-validator "node2 = $(public_key_of 2)"
    payments_go_on 'after the validator changes'
    next_epoch main switch --to "${pair#*:}" \
        --options "$(quick_options "${pair#*:}")"
    payments_go_on 'after the switch'
    upgrade 3
    upgrade 4
    has_newest_rules 1 main
    payments_go_on 'under the newest rules'

    stop_paying
    for number in 1 2 3 4; do
        eventually 120 bob_owns "$number" "$(wc -l <paid)"
        expect 0 chain_is "$number" '.epoch == 4 and .member_count == 4'
        expect 0 chain_is "$number" ".engine == \"org.vtchain.${pair#*:}\""
        expect 0 answer_is "$number" 'length == 0' chain evidence main
    done
    same_state main
done
finish
