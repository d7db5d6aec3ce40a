#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# How many programs of a folder print on the node's engine what a JVM printed?
# Usage: score.sh FOLDER [NAME...]
# Each NAME.java has a class of that name with a main method, and NAME.out is its
# output. Fails if one differs without an error that names its file and line.
export VTCHAIN_JAVA_OPTIMIZE="${VTCHAIN_JAVA_OPTIMIZE:--Os}"
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

need node
programs=$(cd "$1" && pwd)
shift
[ $# -gt 0 ] || set -- "$programs"/*.java
for file in "$@"; do basename "$file" .java; done >"$work/waiting"
: >"$work/results"
cd "$programs"

# Builds the programs in $work/batch as one contract, without those that are refused.
build_batch() {
    while [ -s "$work/batch" ]; do
        rm -rf "$work/project"
        # shellcheck disable=SC2046
        programs_contract "$work/project" $(sed 's/$/.java/' "$work/batch")
        printf '[contract]\nname = programs\nlanguage = java\n' >"$work/project/contract.ini"
        ! "$vtchain" contract build "$work/project" >"$work/log" 2>&1 || return 0
        sed -nE 's|.*/project/((\w+)\.java:[0-9]+: .*)|\2 \1|p' "$work/log" |
            grep -v '^\w* [^ ]* warning: ' | sort -s -u -k1,1 >"$work/errors"
        cut -d' ' -f1 "$work/errors" | grep -Fxf "$work/batch" >"$work/refused" ||
            fail "$(cat "$work/log")"
        sed 's/^/refused /' "$work/errors" >>"$work/results"
        grep -vFxf "$work/refused" "$work/batch" >"$work/rest" || true
        mv "$work/rest" "$work/batch"
    done
    return 1
}

# A module has at most 4 MiB.
split -l 60 "$work/waiting" "$work/part."
for part in "$work"/part.*; do
    mv "$part" "$work/batch"
    build_batch || continue
    for name in $names; do
        { echo "== $name" && cat "$name.out"; } >"$work/expected"
        node "$sdk/tests/run.js" --scenario "$work/expected" >"$work/one.test"
        if "$vtchain" contract test "$work/project" "$work/one.test" >"$work/log" 2>&1; then
            echo "same $name"
        elif grep -E "error .*$name\.java:[0-9]+" "$work/log" >"$work/error"; then
            echo "refused $name $(tail -n 1 "$work/error" | sed 's/.*error //')"
        else
            echo "different $name"
            cat "$work/log" >&2
        fi
    done >>"$work/results"
done

grep -v '^same ' "$work/results" | sort
count() { grep -c "^$1 " "$work/results" || true; }
echo "$(count same) same, $(count refused) refused with file and line," \
    "$(count different) silently different"
[ "$(count different)" = 0 ]
