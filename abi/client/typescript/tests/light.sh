#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# light.sh - the light client follows a chain through every consensus protocol
# and refuses false proofs, and the package works in a browser.
# shellcheck source=abi/client/typescript/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/typescript/tests/lib.sh"

need chromium esbuild
install_package
esbuild page.js --bundle --minify --format=esm --outfile=bundle.js
"$python" "$clients/tests/network.py" \
    node --test --test-reporter=spec light.test.js browser.test.js
