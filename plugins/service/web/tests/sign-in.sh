#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the browser tests of signing in, on a network of their own whose chains are
# listed.
VT_SIGN_IN=1 exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" sign-in
