#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do the pages and their tests pass tsc in strict mode, and eslint?
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
need node
need_test_tools

cd "$web_built/src"
../node_modules/.bin/tsc
../node_modules/.bin/eslint .
