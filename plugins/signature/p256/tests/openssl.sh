#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# openssl.sh - p256 agrees with the openssl command, and keeps its acceptance rules.
exec "$VT_TEST_PYTHON" -B \
    "$VT_TEST_SRC_DIR/plugins/signature/common/tests/against_openssl.py" p256
