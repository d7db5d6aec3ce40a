#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Compares the precompiles with models in Python.
set -eu
command -v python3 >/dev/null || {
    echo "python3 is not installed: skipped"
    exit 77
}
exec python3 -B "$VT_TEST_SRC_DIR/plugins/engine/evm/tests/precompile_checks.py" models
