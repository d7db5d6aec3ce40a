#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Our pages unlock the browser wallet of release 9b45f879, find its accounts,
# recovery words and contact, and pay with its key and its passkey.
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/bac1b6e/lib.sh
. "$compat/bac1b6e/lib.sh"
# shellcheck source=tests/compat/9b45f879/lib.sh
. "$compat/9b45f879/lib.sh"

needs_browser
open_fixture 9b45f879
serve_pages "$current"
start_from "$current" 1 2
resume_voting 1 2
has_newest_rules 1 main
wallet_pays_bob 8
finish
