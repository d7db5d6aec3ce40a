#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# browser.sh [NAME...]: runs ui/tests/NAME.test.ts, by default all, in one
# Chromium against one network of four nodes. See ui/tests/README.md.
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
need node chromium-headless-shell
need_test_tools

# The bundle imports Playwright from the folder that it lies in.
ln -s "$web_built/node_modules" node_modules
node "$web_built/src/tests/support/bundle.js" tests.mjs "$@"
# The full browser builds a window for each profile, which doubles the work.
VT_CHROMIUM=$(command -v chromium-headless-shell) node --enable-source-maps tests.mjs
