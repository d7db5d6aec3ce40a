# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# tools_lib.sh - a working folder in which the scripts find Ethereum's tools.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

here=$VT_TEST_SRC_DIR/plugins/service/ethrpc/tests
tools=$VT_TEST_BUILD_DIR/servers/evm-tools
needs node cast
for file in "$tools/node_modules/viem" "$VT_PLUGIN_PATH/evm.so"; do
    [ -e "$file" ] || { echo "no $file: skipped"; exit 77; }
done
cp "$here"/*.js "$here/../tools/package.json" .
ln -s "$tools/node_modules" node_modules
unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY all_proxy
