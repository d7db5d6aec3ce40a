#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A few simulator seeds for each consensus plugin, with crashes, partitions and
# lost messages: few enough to run under a sanitizer.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"

for engine in universal pbft raft dpos pos pow; do
    many 4 usual --validate
    many 1 slow --nodes 5 --non-validators 1 --joiners 1 --switch same:2-5
done
finish
