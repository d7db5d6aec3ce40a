#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# browser.sh - plays every role in Chromium, on `vtchain dev --app lending`.
sdk=$VT_TEST_SRC_DIR/abi/contract/java
# shellcheck source=abi/contract/java/tools.sh
. "$sdk/tools.sh"
(find_tools) || exit 77
export XDG_CACHE_HOME="$VT_TEST_BUILD_DIR/abi/contract/java/cache"
VT_APP=lending exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" lending
