# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# What the tests that run a network share; sourced. It leaves the caller in an
# empty folder.
cd "$AUTOPKGTEST_TMP" || exit
started=
# shellcheck disable=SC2086 # process ids
trap 'kill $started 2>/dev/null || true; wait' EXIT

# start FILE.txt COMMAND...: runs it until the test ends, with its output in the file.
start()
{
    output=$1
    shift
    "$@" >"$output" 2>&1 &
    started="$started $!"
}

# await COMMAND...: repeats it until it succeeds, for a minute.
await()
{
    tries=0
    until "$@" >/dev/null 2>&1; do
        tries=$((tries + 1))
        [ "$tries" -lt 60 ] || { echo "never true: $*"; cat ./*.txt; exit 1; }
        sleep 1
    done
}

fetch()
{
    curl -sS --fail-with-body --noproxy '*' "$@"
}
