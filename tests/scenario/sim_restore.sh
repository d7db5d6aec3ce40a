#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sim_restore.sh - validators that lose their data sign nothing twice, undo no
# final block, and vote again.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"

# in_turn VERB: all four lose their disks under load, one after the other.
in_turn()
{
    printf '%s\n' '[sim]' "engine = $engine" 'nodes = 4' 'txs = 100' \
        'calm = 40s' '[faults]'
    for n in 1 2 3 4; do
        echo "at = $((n * 8 - 2))s flood $n by 30"
        echo "at = $((n * 8 - 2))s $1 $n for 200ms after-effect $((n * 4))"
    done
}

for engine in raft pbft universal dpos pos; do
    campaign --profile restore --seeds "${SEEDS:-100}" --nodes 4
    for verb in restore replace; do
        in_turn "$verb" >"$engine-$verb.ini"
        expect 0 vtchain sim --replay "$engine-$verb.ini"
    done
done
engine=raft
campaign --profile restore --seeds "${SEEDS:-100}" --nodes 3
engine=pow
campaign --profile restore --seeds 10 --options "$(quick pow)"
finish
