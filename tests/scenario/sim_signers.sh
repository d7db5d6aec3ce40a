#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sim_signers.sh - every consensus plugin goes on after outages of external
# signers, also of all at once.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"

seeds=${SEEDS:-20}
faults=
for engine in raft pbft universal dpos pos; do
    campaign --profile signer --seeds "$seeds" --options "$(quick "$engine")"
done
engine=raft
campaign --profile signer --seeds $((seeds / 4)) --switch 'pow, pbft, pos, universal'

# Only with shards does every batch need the signatures of its witnesses. With
# lane_wait, the other lanes would hide a stalled one.
engine=universal
campaign --profile signer --seeds $((seeds / 2)) --nodes 8 --options "$(quick universal)
shards = 2
lane_wait = 0ms"
finish
