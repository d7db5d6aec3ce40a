#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# shell.sh - every assertion of the shell libraries fails when it should, as
# cases.txt describes. This script uses none of them for its own result.
set -eu
cd "$VT_TEST_SRC_DIR"
here=$VT_TEST_SRC_DIR/tests/assertions
wrong=0
count=0

while IFS= read -r line; do
    case $line in
    '' | '#'*) continue ;;
    '['*)
        libraries=$(echo "$line" | tr -d '[]')
        continue
        ;;
    *' => passes') wanted=0 words=' 0 failed' ;;
    *) wanted=1 words=${line##* => } ;;
    esac
    count=$((count + 1))
    status=0
    # shellcheck disable=SC2086 # It is a list of paths.
    output=$("$here/run-case" "${line% => *}" tests/system/net_lib.sh $libraries \
        </dev/null 2>&1) || status=$?
    # A mistake in a case must not stand in for the failure that it is about.
    case $words:$output in
    'a mistake'*) ;;
    *'a mistake in the test'*) status=mistake ;;
    esac
    case $status:$output in
    "$wanted":*"$words"*) ;;
    *)
        printf 'FAIL: %s\nIt ended with status %s and:\n%s\n' "$line" "$status" "$output"
        wrong=$((wrong + 1))
        ;;
    esac
done <"$here/cases.txt"
echo "$count cases, $wrong wrong"

find abi configs core packaging plugins tests -path '*tests/*' \
    \( -name '*lib.sh' -o -name plant.sh \) ! -path 'tests/lint/*' \
    -exec awk -f "$here/untested.awk" "$here/cases.txt" {} +
[ "$count" -gt 0 ] && [ "$wrong" = 0 ]
