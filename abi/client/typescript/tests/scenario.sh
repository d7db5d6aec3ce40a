#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - the installed npm package passes the shared scenario.
# shellcheck source=abi/client/typescript/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/typescript/tests/lib.sh"

install_package
# The tools are installed without their scripts, so the addon is compiled here.
need c++
headers=$(dirname "$(command -v node)")/../include/node
[ -f "$headers/node_api.h" ] || skip "the headers of Node.js are not installed"
[ -d "$tools/pkcs11js" ] || skip "pkcs11js is missing; run \`make client-tools\`"
cp -R "$tools/pkcs11js" node_modules
(cd node_modules/pkcs11js && mkdir -p build/Release &&
    c++ -w -shared -fPIC -Iincludes -I"$headers" src/dl.cpp src/common.cpp src/main.cpp \
        -o build/Release/pkcs11.node)
run_scenario "$clients/typescript/README.md" pay.js "node pay.js" "node adapter.js"
