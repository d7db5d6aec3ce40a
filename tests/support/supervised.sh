# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2034
#
# supervised.sh - starts the test again under `supervise`. Each library of
# assertions sources it first. What a test does before that happens twice, and
# must not change its arguments or its working directory.
if [ "${VT_TEST_SUPERVISOR:-}" != "$PPID" ]; then
    exec "$VT_TEST_SRC_DIR/tests/support/supervise" "${BASH:-/bin/sh}" "$0" "$@"
fi

# Helpers append unwanted error output here. It is only searched for mistakes.
hidden_errors=$VT_TEST_RECORDS/hidden

# record_failure MESSAGE: fails the test, from any subshell and whatever is
# redirected. The test goes on.
record_failure()
{
    echo >>"$VT_TEST_RECORDS/failures"
    printf 'FAIL: %s\n' "$*" >>"$VT_TEST_RECORDS/stderr"
}

count_failures()
{
    wc -l <"$VT_TEST_RECORDS/failures"
}

# Before version 1.7, `jq -e` succeeds on empty input.
jq()
{
    for jq_argument; do
        case $jq_argument in
        -e | -e[a-z]* | -[a-z]e* | -[a-z][a-z]e | --exit-status)
            jq_status=0
            jq_output=$(command jq "$@") || jq_status=$?
            [ -n "$jq_output" ] || return $((jq_status ? jq_status : 4))
            printf '%s\n' "$jq_output"
            return "$jq_status"
            ;;
        esac
    done
    command jq "$@"
}
