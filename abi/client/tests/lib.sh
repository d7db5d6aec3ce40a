# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2034
#
# lib.sh - what the tests of the client SDKs share; sourced. It leaves the
# caller in an empty folder outside the checkout.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
set -e

clients=$VT_TEST_SRC_DIR/abi/client
built=$VT_TEST_BUILD_DIR/client-built
python=${VT_TEST_PYTHON:-python3}
export PYTHONDONTWRITEBYTECODE=1

skip()
{
    echo "skipped: $*"
    exit 77
}

need()
{
    for tool; do
        command -v "$tool" >/dev/null || skip "$tool is not installed"
    done
}

# run_scenario README EXAMPLE_FILE EXAMPLE_COMMAND ADAPTER_COMMAND
#
# If VT_ADAPTER_LAUNCHER names a file, this only writes a script there that starts
# the adapter, and keeps the folder that the adapter is installed in.
run_scenario()
{
    if [ -n "${VT_ADAPTER_LAUNCHER:-}" ]; then
        cat >"$VT_ADAPTER_LAUNCHER" <<END
#!/bin/sh
export PYTHONPATH='${PYTHONPATH:-}' LD_LIBRARY_PATH='${LD_LIBRARY_PATH:-}'
cd '$PWD' && exec $4
END
        chmod +x "$VT_ADAPTER_LAUNCHER"
        trap - EXIT
        return
    fi
    need softhsm2-util p11tool openssl
    for VTCHAIN_RUNTIME_DIR in "$VT_TEST_BUILD_DIR" "$VT_TEST_SRC_DIR"; do
        VTCHAIN_RUNTIME_DIR=$VTCHAIN_RUNTIME_DIR/abi/contract
        [ -f "$VTCHAIN_RUNTIME_DIR/javascript/quickjs.wasm" ] || continue
        VTCHAIN_SDK_DIR=$VT_TEST_SRC_DIR/abi/contract
        export VTCHAIN_RUNTIME_DIR VTCHAIN_SDK_DIR
        "$python" "$clients/tests/scenario.py" "$@"
        return
    done
    skip "the JavaScript interpreter is missing; run \`make runtimes\`"
}
