# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# lib.sh - what the tests of Solidity share; sourced, not run.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"

tools=$VT_TEST_BUILD_DIR/servers/ethereum/node_modules
ox=$VT_TEST_BUILD_DIR/web-built/node_modules/ox
if [ ! -d "$tools/solc" ] || [ ! -d "$ox" ] || [ ! -f "$VT_TEST_PLUGIN_DIR/evm.so" ]; then
    echo "skipped: it needs the plugin evm, the web pages' packages, and" \
        "plugins/settlement/ethereum/fetch-tools $VT_TEST_BUILD_DIR/servers/ethereum"
    exit 77
fi
unset NODE_PATH

# As `npm install` in the folder above the projects.
install_packages()
{
    mkdir node_modules
    ln -s "$tools/solc" "$tools/@openzeppelin" "$ox" node_modules
}

copy_store()
{
    cp -R "$VT_TEST_SRC_DIR/abi/contract/solidity/tests/store" store
    chmod -R u+w store
}
