#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2119,SC2154,SC2317
#
# validators.sh - validators of each consensus plugin that votes sign through a
# remote signer, which is absent at the start and is killed under load.
# shellcheck source=plugins/signer/remote/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/signer/remote/tests/lib.sh"

offer_load()
{
    while load_goes_on; do
        submit 1 >/dev/null 2>&1
    done
}

# outage ENGINE VALIDATORS
outage()
{
    make_fast_chain "$1" "$2"
    set_option "$net/main.ini" chain switch_freeze 16
    all=$(seq "$2")
    for n in $all; do move_key "$n"; done
    start_all
    eventually 60 has_problem 1 signer
    expect 0 metric_is 1 signer_available 0
    start_signer
    # shellcheck disable=SC2086
    ready $all
    expect 0 pay_bob 1 1
    # The problem from the start must not pass for that of the next outage.
    for n in $all; do
        eventually 60 status_is "$n" 'all(.problems[]; .cause != "signer")'
    done

    rm -f load.stop
    offer_load &
    load_pid=$!
    expect 0 pay_bob 1 1
    kill_signer
    for n in $all; do eventually 60 has_problem "$n" signer; done
    expect 0 doctor_finds signer --node "$(api_of 1)"
    expect 0 on_node 1 tx send "$bob" 1 --key alice --wait received
    expect 0 bob_owns 1 2

    start_signer
    for n in $all; do
        eventually 120 bob_owns "$n" 3
        eventually 60 metric_is "$n" signer_available 1
        expect 0 metric_is "$n" signer_refused_votes_total 0
    done
    eventually 60 status_is 1 'all(.problems[]; .cause != "signer")'
    expect 0 metric_is 1 signer_signatures_total '[1-9][0-9]*'
    touch load.stop
    wait "$load_pid"
}

for engine in ${VT_TEST_ENGINES:-pbft raft dpos pos}; do
    outage "$engine" 1
    kill_signer
done
outage universal 4

echo "validators sign their own transactions, and go on in a new epoch"
expect 0 on_node 1 chain switch main --to raft --at +40 --key alice
eventually 120 chain_is 1 '.epoch == 1'
expect 0 pay_bob 1 1
finish
