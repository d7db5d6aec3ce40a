# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# run.sh - sourced by a test script NAME.sh, it runs NAME.py beside that script
# in an empty folder, where it can import harness.py and outside.py.
scenario=$(cd "$(dirname "$0")" && pwd)/$(basename "$0" .sh).py
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"

VT_FIRST_PORT=$(reserve_ports) PYTHONPATH=$VT_TEST_SRC_DIR/tests/settlement \
    "${VT_TEST_PYTHON:-python3}" -B "$scenario" "$@"
