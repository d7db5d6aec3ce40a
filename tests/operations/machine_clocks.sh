#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_clocks.sh - wrong clocks are named, and chains go on after a
# correction.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

libfaketime=$(faketime -m -f +0 printenv LD_PRELOAD) || exit 77

# libfaketime leaves shared memory behind when a process is killed, and that
# would break a later faketime with the same process id.
started=
trap 'end_all; for pid in $started; do
    rm -f "/dev/shm/faketime_shm_$pid" "/dev/shm/sem.faketime_sem_$pid"
done' EXIT

# set_clock OFFSET N...: takes effect at once in running nodes.
set_clock()
{
    offset=$1
    shift
    for number; do
        echo "$offset" >clock.new
        mv clock.new "clock$number"
    done
}

start_with_clocks()
{
    for number in $(seq "$nodes"); do
        set_clock +0 "$number"
        env LD_PRELOAD="$libfaketime" FAKETIME_NO_CACHE=1 \
            FAKETIME_TIMESTAMP_FILE="$work/clock$number" \
            FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 \
            "$vtchain" node "$net/node$number/node.ini" \
            >>"$net/node$number/node.log" 2>&1 &
        eval "pid_$number=$!"
        started="$started $!"
    done
}

for engine in $engines; do
    make_fast_chain "$engine" 2 3
    make_light 3 1
    start_with_clocks
    ready 1 2
    require pay_bob 1 1

    echo "one clock is behind, then corrected"
    set_clock -2m 2
    eventually 30 has_problem 2 clock_skew
    expect 0 logged 2 'clock is 1[12][0-9.]+ s behind that of node1'
    expect 0 logged 2 'system clock was set back by 120 s'
    expect 0 submit 1
    set_clock +0 2
    expect 0 pay_bob 2 1
    eventually 30 has_no_problem 2

    echo "all clocks are ahead, then corrected"
    set_clock +2h 1 2
    expect 0 pay_bob 2 1
    set_clock +0 1 2
    eventually 30 has_problem 1 future_block
    eventually 30 has_problem 3 future_block
    case $engine in
    dpos | pos | pow) set_clock +2h 1 2 ;; # they wait for that time
    esac
    expect 0 pay_bob 2 1
done

echo "a Raft leader's clock is ahead: the others go on at the right time"
make_fast_chain raft 3
start_with_clocks
ready 1 2 3
require pay_bob 1 1
require on_node 1 block show "$(height_of 1 main)" --json
leader=$(($(json .proposer_index) + 1))
follower=$((leader % 3 + 1))
set_clock +2h "$leader"
expect 0 pay_bob "$follower" 1
expect 0 chain_is "$follower" '.final_time_ms < (now + 60) * 1000'
eventually 30 has_problem "$leader" clock_skew
set_clock +0 "$leader"
expect 0 pay_bob "$leader" 1 carol

echo "a proposal from the future is named while it holds up the chain"
make_fast_chain raft 2
printf '%s\n' '[consensus.raft]' 'settle = 0ms' >>"$net/main.ini"
start_with_clocks
ready 1 2
require pay_bob 1 1
require on_node 1 block show "$(height_of 1 main)" --json
leader=$(($(json .proposer_index) + 1))
set_clock +2h "$leader"
expect 0 submit $((3 - leader))
eventually 30 has_problem $((3 - leader)) proposal_time
set_clock +2h 1 2
expect 0 pay_bob 1 1

echo "genesis_time is in the future"
make_fast_chain pbft 2
set_option "$net/main.ini" chain genesis_time "$(($(date +%s) + 3600))000"
start_with_clocks
eventually 30 has_problem 1 future_genesis
expect 1 on_node 1 doctor
has "$out" genesis_time "in the future"
ready 1 2
expect 0 submit 1
set_clock +1h 1 2
expect 0 pay_bob 1 1
eventually 30 has_no_problem 1
finish
