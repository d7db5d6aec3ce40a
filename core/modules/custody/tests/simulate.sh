#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# simulate.sh - deposits and withdrawals under faults, on
# every consensus plugin. SEEDS=N runs more.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"

for engine in dpos pbft pos pow raft universal; do
    expect 0 "$VT_TEST_BUILD_DIR/core/modules/custody/tests/simulate" \
        "$engine" "$(quick "$engine")" "${SEEDS:-2}"
done
finish
