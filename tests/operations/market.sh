#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# market.sh - on the four hosts of configs/deployments/market.ini, a new person
# enrols, borrows and wins a car on a phone. Everybody acts only through pages.
# shellcheck source=tests/operations/hosts_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/hosts_lib.sh"
built=$VT_TEST_BUILD_DIR/web-built
needs node chromium
[ -d "$built/node_modules/playwright-core" ] || { echo "no npm tools: skipped"; exit 77; }
export XDG_CACHE_HOME="$VT_TEST_BUILD_DIR/abi/contract/java/cache"

ln -s "$built/node_modules" node_modules
require node_modules/.bin/esbuild "$built/src/tests/market/journey.ts" --bundle \
    --platform=node --format=esm --sourcemap=inline --external:playwright-core \
    --external:axe-core --outfile=journey.mjs

# The pages of a build tree are not where the service expects them. With fees, the
# newcomers, who have no gas, depend on the applications' sponsor.
examples=$work/examples
mkdir -p "$examples/configs/deployments"
sed -e "/^\[pages\]/a pages = $built/pages" \
    -e '/^\[chain.market\]/a contracts.gas_price = 1\nfee_min = 1000' \
    "$VT_TEST_SRC_DIR/configs/deployments/market.ini" \
    >"$examples/configs/deployments/market.ini"
make_hosts a b c d
deploy_market
VT_CHROMIUM=$(command -v chromium) node --enable-source-maps journey.mjs "$site" "$wallet" \
    net/admin/keys/governor.key "$VTCHAIN_PASSWORD_FILE" || fail "the journey"
expect 0 vtchain sponsor show governor --chain market --json
same "$(json '(.value.budget | tonumber) < 100000')" true "whether the sponsor has paid"
finish
