#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the browser tests of Solidity, on a network of their own that has the EVM.
tools=$VT_TEST_BUILD_DIR/servers/ethereum
if [ ! -d "$tools/node_modules/solc" ] || [ ! -f "$VT_TEST_PLUGIN_DIR/evm.so" ]; then
    echo "skipped: it needs the plugin evm, and plugins/settlement/ethereum/fetch-tools $tools"
    exit 77
fi
NODE_PATH=$tools/node_modules:$VT_TEST_BUILD_DIR/web-built/node_modules VT_SOLIDITY=1 \
    exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" solidity
