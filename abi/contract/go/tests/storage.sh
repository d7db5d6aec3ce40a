#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Stored maps behave like Go's own. SEED is the first of SEEDS random programs.
language=go main=contract.go
# shellcheck source=../../c/tests/lib.sh
. "$(dirname "$0")/../../c/tests/lib.sh"

cp -R "$sdk/templates/counter" "$sdk/tests/differential" "$sdk/tests/rows" \
    "$sdk/tests/variables" "$tmp"
chmod -R u+w "$tmp"
first_build

{
    echo 'deploy it'
    for seed in $(seq "${SEED:-1}" $((${SEED:-1} + ${SEEDS:-30} - 1))); do
        printf "call it round $seed %s\n" 0 1 2 3
    done
} >"$tmp/differential/random.test"
vtchain contract test "$tmp/differential"

for mark in nil view stale; do
    sed -i "s,@$mark@,$(line_of "fails: $mark" "$tmp/rows")," "$tmp/rows/rows.test"
done
{
    echo 'test a scan of 3,000 rows and 1.5 MB fits into memory'
    seq -f 'call it fill %g 1000 500' 100 1000 2100
    echo 'ask it size => 1500003'
} >>"$tmp/rows/rows.test"
vtchain contract test "$tmp/rows"

# A line that ends in "fails: WORD" runs as the case WORD, and the error names it.
(cd "$tmp/variables" && grep -rn 'fails: ' --include='*.go' .) |
    sed 's,^\./\([^:]*:[0-9]*\):.*fails: \(.*\),call it run \2 => error UnstoredChange \1,' \
        >>"$tmp/variables/variables.test"
vtchain contract test "$tmp/variables"
