#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# readme.sh - the examples of README.md and of the manual's first pages work.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/transcript_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/transcript_lib.sh"

# as after the build that the text speaks of
unset VT_PLUGIN_PATH
ln -s "$VT_TEST_BUILD_DIR" build

run_transcript 40 "$VT_TEST_SRC_DIR/README.md" \
    "$VT_TEST_SRC_DIR/docs/accounts.md" "$VT_TEST_SRC_DIR/docs/proofs.md" \
    "$VT_TEST_SRC_DIR/docs/subchains.md" "$VT_TEST_SRC_DIR/docs/staking.md"
finish
