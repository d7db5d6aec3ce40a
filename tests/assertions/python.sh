#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# python.sh - runs python.py where it can import the settlement tests' harness.
# shellcheck source=tests/settlement/run.sh
. "$VT_TEST_SRC_DIR/tests/settlement/run.sh"
