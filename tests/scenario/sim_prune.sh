#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sim_prune.sh - nodes of every engine prune while they lose power and their disks
# fill up, at the seed's choice of moments within a step and across two epochs.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"

# SEEDS=N for a longer campaign: `make check-sim SEEDS=100000`
seeds=$((${SEEDS:-1000} / 500))

# scenario SEED
scenario()
{
    cat <<END
[sim]
engine = $engine
nodes = 4
seed = $1
txs = 600
calm = 45s
retain = $((1 + $1 % 90))
switch = $engine $(quick "$engine" | tr '\n' '/' | sed 's|/| / |g')
[options]
$(quick "$engine")
[faults]
when = node1 chain pruning $((2 + $1 % 3)), crash it for 300ms after-effect $((1 + $1 % 5))
when = node2 chain pruning $((3 + $1 % 7)), disk-full node2 for 1s
when = node3 chain pruning $((9 + $1 % 4)), crash all for 200ms after-effect $((1 + $1 % 9))
at = $((20 + $1 % 11))s crash node4 for $((1 + $1 % 13))s
[expect]
seen = chain pruned
evidence = none
END
}

for engine in dpos pbft pos pow raft universal; do
    for seed in $(seq "$seeds"); do
        scenario "$seed" >"$engine-$seed.ini"
        expect 0 vtchain sim --replay "$engine-$seed.ini"
    done
done
finish
