#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# kit_consensus.sh - what `vtchain plugin new consensus` writes: see kit_lib.sh.
# And in the simulator every transaction becomes final, whoever crashes.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/kit_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/kit_lib.sh"

kit consensus
expect 0 vtchain sim --plugins "root${plugindir#"$installation"}" --consensus acme \
    --nodes 3 --seed 21250 --seeds 250
has "$out" " 10000 transactions final, 0 violations"
finish
