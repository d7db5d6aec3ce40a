#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# network.sh - plays the auction's roles in a browser, and lets a crowd bid, on
# `vtchain dev --app auction`. The tests are with those of the other pages.
VT_APP=auction exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" auction
