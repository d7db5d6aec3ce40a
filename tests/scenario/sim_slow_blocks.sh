#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sim_slow_blocks.sh - every consensus plugin keeps committing when a block
# takes 30 s to execute on each node.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"

faults=
for engine in dpos pbft pos pow raft universal; do
    # Transactions arrive for longer than any of them may wait, so a chain that
    # recovers only after the load has ended fails.
    cat >"$engine.ini" <<END
[sim]
engine = $engine
slowdown = 30
min_gas = 1000000000
cores = 4
txs = 20
calm = 8m

[expect]
max_latency = 6m
evidence = none

[options]
$([ "$engine" != pow ] || quick pow)
END
    expect 0 vtchain sim --replay "$engine.ini" --json
    same "$(json '.p50_us >= 30000000')" true "gas takes time with $engine"

    # One processor, with crashes and a bad network.
    campaign --slowdown 30 --min-gas 1000000000 --txs 3
    same "$(json .txs_final)" 3 "final transactions with $engine"
done
finish
