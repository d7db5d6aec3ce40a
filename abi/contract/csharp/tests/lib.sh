# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# What the tests of C# share. The translator is cached in the build tree.
set -eu
: "${VT_TEST_SRC_DIR:=$(cd "$(dirname "$0")/../../../.." && pwd)}"
# shellcheck source=tests/support/supervised.sh
. "$VT_TEST_SRC_DIR/tests/support/supervised.sh"
sdk=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck disable=SC2034 # The tests use it.
vtchain=${VTCHAIN:-${VT_TEST_BUILD_DIR:-}/vtchain}
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
VTCHAIN_SDK_DIR=${sdk%/*}
XDG_CACHE_HOME=${VT_TEST_BUILD_DIR:-$tmp}/abi/contract/csharp/cache
LC_ALL=C.UTF-8
export VTCHAIN_SDK_DIR XDG_CACHE_HOME LC_ALL
command -v dotnet >/dev/null || export VTCHAIN_CSHARP_COMPILER="${VTCHAIN_CSHARP_COMPILER:-mcs}"

need()
{
    command -v "$1" >/dev/null && return
    echo "skipped: $1 is missing"
    exit 77
}

# Mono complains when it runs with the idle scheduling policy.
without_warnings()
{
    sed '/^mono_thread_internal_set_priority: /d'
}

# expect STATUS TEXT COMMAND...
expect()
{
    wanted=$1 text=$2 status=0
    shift 2
    "$@" >"$tmp/log" 2>&1 || status=$?
    if [ $status != "$wanted" ] || { [ -n "$text" ] && ! grep -qF -- "$text" "$tmp/log"; }; then
        record_failure "$*: expected status $wanted and '$text', got $status and:"
        cat "$tmp/log"
        exit 1
    fi
}

# refuses_marked FOLDER FILE: the build refuses exactly those lines of FILE that
# end in a comment, and the comment is part of the message.
refuses_marked()
{
    expect 1 "$2:" "$sdk/build" "$sdk/tests/$1" "$tmp/out"
    grep -n '; // ' "$sdk/tests/$1/$2" | sed 's,:.*; // , ,' >"$tmp/marked"
    without_warnings <"$tmp/log" | grep -v ': warning CS' >"$tmp/errors"
    while read -r line comment; do
        expect 0 "$comment" grep "^$2:$line: " "$tmp/errors"
    done <"$tmp/marked"
    expect 0 '' test "$(cut -d: -f2 "$tmp/errors" | sort -u | wc -l)" = "$(wc -l <"$tmp/marked")"
}

status=0
tools=$("$sdk/build" --tools) || status=$?
[ $status != 3 ] || exit 77
[ $status = 0 ] && [ -d "$tools" ]
