#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the browser tests of signing in, on a network of their own whose chains are
# listed.

# The identity provider does not run on the Node.js 18 of Debian 12.
PATH=$VT_TEST_BUILD_DIR/servers/node22/bin:$PATH
if ! node -e 'process.exit(URL.parse ? 0 : 1)' 2>/dev/null; then
    echo "skipped: it needs Node.js 22; see packaging/install-tools"
    exit 77
fi
VT_SIGN_IN=1 exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" sign-in
