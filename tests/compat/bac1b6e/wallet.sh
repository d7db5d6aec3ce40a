#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Our pages unlock the browser wallet of release bac1b6e, find its accounts,
# recovery words and contact, and pay with its key.
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/bac1b6e/lib.sh
. "$compat/bac1b6e/lib.sh"

needs_browser
open_fixture bac1b6e
serve_pages "$current"
start_from "$current" 1 3 4
resume_voting 1 3 4
upgrade_with_empty_node2
wallet_pays_bob 7
finish
