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

needs node chromium
if [ ! -d "$current/web-built/node_modules/playwright-core" ]; then
    echo "the npm tools of the web pages are missing: skipped"
    exit 77
fi
open_fixture bac1b6e
serve_pages "$current"
start_from "$current" 1 3 4
resume_voting 1 3 4
bob=$(vtchain key address bob)
require on_node 1 account show "$bob" --json
before=$(json '.balances[0].amount')
in_wallet open
eventually 120 answer_is 1 ".balances[0].amount | tonumber - $before | round == 7" \
    account show "$bob"
finish
