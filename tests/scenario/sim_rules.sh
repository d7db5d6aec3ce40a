#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sim_rules.sh - on every consensus plugin, a chain moves to the newest rules by
# itself and changes a parameter under faults, and one that loses two of four
# validators is recovered. All nodes and a light client must agree afterwards.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"

# SEEDS=N for a longer campaign: `make check-sim SEEDS=100000`
seeds=$((${SEEDS:-30} / 10))

# with_faults SWITCHES OPTIONS...
with_faults()
{
    list=$1
    shift
    campaign --seeds "$seeds" --crashes 3 --partitions 2 --loss 50 --txs 30 \
        --options "$(quick "$engine")" --switch "$list" "$@"
}

for engine in dpos pbft pos pow raft universal; do
    with_faults 'upgrade, rules economy.burn_rate=500000' --rules 1
    with_faults upgrade --rules 3 --seed 3000
    with_faults 'recover@5:2-3, rules economy.burn_rate=500000' --seed 1000
done

# The recovery block is also the first block of its epoch.
engine=pbft
with_faults 'same, recover:1-2' --seed 2000
finish
