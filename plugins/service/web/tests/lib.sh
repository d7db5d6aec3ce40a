# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# lib.sh - what the tests of the web service share; sourced. It brings the pages
# up to date, and leaves the caller in an empty folder.
web=$VT_TEST_SRC_DIR/plugins/service/web
web_built=$VT_TEST_BUILD_DIR/web-built
# Tests that start together must not build the pages at the same time.
PYTHON=${VT_TEST_PYTHON:-python3} flock "$VT_TEST_BUILD_DIR" \
    "$web/make-pages" "$web_built" || exit 1
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"
[ -d "$web_built/pages" ] || skip "the pages are not built: install npm"

need_test_tools()
{
    [ -d "$web_built/node_modules/playwright-core" ] ||
        skip "the npm tools are missing; run $web/ui/build --tools $web_built"
}

need_runtime()
{
    [ -f "$VT_TEST_BUILD_DIR/abi/contract/javascript/quickjs.wasm" ] ||
        [ -f "$VT_TEST_SRC_DIR/abi/contract/javascript/quickjs.wasm" ] ||
        skip "the JavaScript interpreter is missing; run \`make runtimes\`"
}

# web_section NAME PORT NODES: the wallet gets the next port.
web_section()
{
    cat <<END
[service.$1]
listen = 127.0.0.1:$2
wallet_listen = 127.0.0.1:$(($2 + 1))
nodes = $3
events = halted
pages = $web_built/pages
END
}
