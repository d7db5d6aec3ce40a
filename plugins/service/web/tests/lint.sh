#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do the pages and their tests pass tsc in strict mode, and eslint?
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
need node
need_test_tools

cd "$web_built/src"
../node_modules/.bin/tsc
../node_modules/.bin/eslint .

# The example applications get the kit's types beside their pages. Those with a
# tests/tsconfig.json are type-checked too.
cd "$work"
cp -R "$VT_TEST_SRC_DIR/configs/apps" apps
chmod -R u+w apps
cp "$web_built/src/eslint.config.js" eslint.config.mjs
cp "$VT_TEST_SRC_DIR/abi/contract/typescript/vtchain.d.ts" apps
ln -s "$web_built/node_modules" node_modules
node_modules/.bin/eslint --global vtchain apps/*/
for project in apps/*/tests/tsconfig.json; do
    cp "$VT_TEST_SRC_DIR/abi/contract/applications/kit.d.ts" "${project%/tests/*}/web"
    node_modules/.bin/tsc -p "$project"
done
