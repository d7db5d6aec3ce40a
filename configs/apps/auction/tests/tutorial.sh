#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# tutorial.sh - the commands of docs/tutorial.md work, and print what it shows.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/transcript_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/transcript_lib.sh"

vtchain contract new probe --language typescript >/dev/null 2>&1
run vtchain contract build probe --json
[ "$(json .error.code)" != missing_tool ] || exit 77

serve_options="--port $(reserve_ports)"
run_transcript 15 "$VT_TEST_SRC_DIR/docs/tutorial.md"
finish
