#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs net_bitcoin.py: custody of real coins, with a real node on regtest.
# shellcheck source=tests/settlement/run.sh
. "$VT_TEST_SRC_DIR/tests/settlement/run.sh"
