#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# passkey.sh [PAYMENTS]: runs the browser test of passkeys, on a network of its own
# whose wallet has the name localhost.
VT_PASSKEY_PAYMENTS=${1:-5} exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" passkey
