#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the browser tests of signing in, on a network of their own whose chains are
# listed. One of them uses the packed npm package.
[ -f "$VT_TEST_BUILD_DIR/client-built/typescript/vtchain-client.tgz" ] || {
    echo "skipped: the TypeScript client is not built; run \`make client-tools\`"
    exit 77
}
VT_SIGN_IN=1 exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" sign-in
