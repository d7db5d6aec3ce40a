#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# manual.sh - the installed manual has every page and no dead link, and the
# search of its site works from file://.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
here=$VT_TEST_SRC_DIR/docs/site/tests

if ! "$VT_TEST_PYTHON" -c 'import jinja2, markdown_it, pygments'; then
    echo "install python3-jinja2, python3-markdown-it and python3-pygments: skipped"
    exit 77
fi
# shellcheck source=tests/system/kit_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/kit_lib.sh"
site=$(find "$installation" -name search-index.js -printf %h)
DOCDIR=${site%/*} "$VT_TEST_PYTHON" -B "$here/installed.py" || exit 1

export NODE_PATH="$VT_TEST_BUILD_DIR/web-built/node_modules"
if ! command -v chromium || [ ! -d "$NODE_PATH/playwright-core" ]; then
    echo "the links are right, but the search needs Chromium and Playwright: skipped"
    exit 77
fi
expect 0 node "$here/search.cjs" "$(command -v chromium)" "$site"
finish
