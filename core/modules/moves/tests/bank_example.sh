#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bank_example.sh - the commands of docs/bank-example.md work on four nodes, and
# print what it shows. controls.transcript goes on with harder cases.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/transcript_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/transcript_lib.sh"

serve_options="--port $(reserve_ports)"
run_transcript 50 "$VT_TEST_SRC_DIR/docs/bank-example.md" \
    "$VT_TEST_SRC_DIR/core/modules/moves/tests/controls.transcript"
finish
