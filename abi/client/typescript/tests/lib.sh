# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# lib.sh - what the tests of the TypeScript client share; sourced.
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"

need node npm
tools=$built/typescript/node_modules
[ -f "$built/typescript/vtchain-client.tgz" ] ||
    skip "the TypeScript client is not built; run \`make client-tools\`"

# Installs the package here. Its dependencies are the locked ones, so that the
# test needs no network.
install_package()
{
    echo '{"private": true, "type": "module"}' >package.json
    npm install --offline --install-links --ignore-scripts --no-audit --no-fund \
        --no-update-notifier "$built/typescript/vtchain-client.tgz" \
        "$tools"/@noble/* "$tools"/@scure/base
    cp "$clients"/typescript/tests/*.js .
}
