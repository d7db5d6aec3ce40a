#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sim_models.sh - the simulator keeps to the fault models that plugins declare,
# and a run neither hangs nor stays silent.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"
faults=

# model_is FAULTS: of the last JSON output.
model_is()
{
    same "$(json '.fault_model | del(.declared) | map_values(select(. == true)) |
        keys | join(" ")')" "$1" "fault model of $engine"
}

# declares PLUGIN QUORUM FAULTS
declares()
{
    engine=$1
    expect 0 vtchain plugin info "$engine" --json
    same "$(json .fault_model.quorum)" "$2" "quorum of $engine"
    model_is "$3"
    campaign --validate --profile calm --txs 1
    model_is "$3"
}

declares raft majority 'crash partition'
declares pow none 'byzantine crash'
declares pbft two_thirds 'byzantine crash partition'
declares universal two_thirds 'byzantine crash partition'
declares pos two_thirds_weight 'byzantine crash partition'
declares dpos two_thirds_weight 'byzantine crash partition'

seeds=${SEEDS:-40}
for profile in network byzantine twins storm; do
    engine=raft
    campaign --nodes 5 --profile "$profile" --seed 88120001 --seeds "$seeds"
    engine=pow
    campaign --nodes 5 --profile "$profile" --seed 88120001 --seeds $((seeds / 4))
done

# Outside its model Raft does break, and the simulator can still show it.
expect 0 vtchain sim --consensus raft --profile twins
has "$err" 'fault model: crashes and partitions' '--all-faults'
expect 1 vtchain sim --consensus raft --profile twins --all-faults --seeds 20 --txs 10
has "$err" 'fault model: ignored' 'failing seeds'

# Later plugins get their test options, and the run the faults all tolerate.
engine=universal
campaign --switch 'pow, raft, pos, universal'
model_is crash
same "$(json '.epochs | gsub("@[0-9]+"; "")')" 'pow, raft, pos, universal' epochs

# Runs that could never finish are refused.
expect 4 vtchain sim --switch 'pow depth = 6'
has "$err" 'lower the difficulty'
expect 4 vtchain sim --switch 'raft windw = 8'
has "$err" '--switch' 'windw'
expect 4 vtchain sim --switch 'rafft'
has "$err" '--switch' 'rafft'

# Progress reaches a log file as plain lines.
expect 0 vtchain sim --soak 6 --profile calm
has "$err" 'events/s' 'ETA'
same "$(tr -cd '\r\033' <err.txt)" '' 'terminal control characters in a log'
finish
