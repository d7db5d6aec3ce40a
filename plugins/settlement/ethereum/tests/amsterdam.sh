#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=tests/settlement/run.sh
. "$VT_TEST_SRC_DIR/tests/settlement/run.sh"
