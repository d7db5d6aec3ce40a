# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Starts a test of the Java SDK: finds the tools, and makes the folder $work.
set -eu

sdk=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=abi/contract/java/tools.sh
. "$sdk/tools.sh"

need() {
    command -v "$1" >/dev/null || {
        echo "skipped: $1 is missing"
        exit 77
    }
}

fail() {
    echo "FAIL: $*" >&2
    exit 1
}

(find_tools) || exit 77
find_tools
compile_translator
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Most of a build's time is clang's optimiser.
export VTCHAIN_JAVA_OPTIMIZE="${VTCHAIN_JAVA_OPTIMIZE:--O0}"
