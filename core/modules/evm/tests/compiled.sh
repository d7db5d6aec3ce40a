#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Are the files *_code.c what the pinned compiler makes of contract/*.sol?
set -eu
module=$VT_TEST_SRC_DIR/core/modules/evm
tools=$VT_TEST_BUILD_DIR/servers/ethereum
if [ ! -d "$tools/node_modules/solc" ]; then
    echo "no solc; run plugins/settlement/ethereum/fetch-tools $tools: skipped"
    exit 77
fi
"$module/contract/compile" "$tools" Token | cmp - "$module/token_code.c"
"$module/contract/compile" "$tools" Multicall | cmp - "$module/multicall_code.c"
