#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the browser test of the payment page, with real outside nodes.
for tool in litecoind litecoin-cli anvil cast; do
    command -v $tool >/dev/null || { echo "skipped: $tool is not installed" && exit 77; }
done
VT_SETTLEMENT=1 exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" checkout
