#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sim_roles.sh - every consensus plugin with observers, late joiners, and
# validators that are removed and added, while nodes are slow or crash.
# shellcheck source=tests/scenario/sim_lib.sh
. "$VT_TEST_SRC_DIR/tests/scenario/sim_lib.sh"
faults=

seeds=$((${SEEDS:-30} / 10))
for engine in dpos pbft pos pow raft universal; do
    campaign --seeds "$seeds" --profile slow --nodes 4 --non-validators 2 --joiners 1
    campaign --seeds "$seeds" --profile storm --nodes 6 --non-validators 2
    # node1 is removed and the late joiner promoted; then node1 returns.
    campaign --profile slow --nodes 5 --non-validators 1 --joiners 1 --validate \
        --options "$(quick "$engine")" --switch 'same:2-5, same:1-3'
    same "$(json '.epochs | split(", ") | length')" 2 "epochs of $engine"
done

# Roles are real: two of five nodes form a quorum, and the others follow.
cat >roles.ini <<EOT
[sim]
engine = pbft
nodes = 5
observers = 3
switch = same:1-2
then = raft:2-2
[faults]
at = 0 silent node4 node5
[expect]
share = node1 node2 1000..1000
seen = epoch 2
EOT
expect 0 vtchain sim --replay roles.ini

for range in 0-2 3-2 2-5 2 x 1-2x 1-99999999999999999999; do
    expect 4 vtchain sim --switch "same:$range"
    has "$err" 'a range of the 4 nodes'
done
expect 4 vtchain sim --non-validators 4
has "$err" 'leaves no validator'
expect 4 vtchain sim --joiners 4
has "$err" 'leaves none'
finish
