#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - the installed npm package passes the shared scenario.
# shellcheck source=abi/client/typescript/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/typescript/tests/lib.sh"

install_package
run_scenario "$clients/typescript/README.md" pay.js "node pay.js" "node adapter.js"
