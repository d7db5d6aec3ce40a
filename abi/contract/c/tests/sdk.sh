#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Tests the C SDK. tests/lint checks its sources with those of the node.
language=c main=contract.c
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

check_templates
check_reproducible
# This contract uses all of the SDK's headers, whose checks name their file.
"$sdk/build" "$sdk/tests/everything" "$tmp/here"
"$moved/sdk/build" "$moved/sdk/tests/everything" "$tmp/there"
cmp "$tmp/here/code" "$tmp/there/code"
check_everything
check_book
check_effects
check_entries

ends_with 3 'apt install clang' \
    env CLANG="$tmp/none" "$sdk/build" "$tmp/counter" "$tmp/out"
ends_with 1 'no C file' "$sdk/build" "$tmp/first" "$tmp/out"
variant '/VT_CONTRACT/d'
ends_with 1 'VT_CONTRACT(Name)' "$sdk/build" "$tmp/variant" "$tmp/out"
variant 's/return \*count;/vt_int missing(void); return missing();/'
ends_with 1 'contract.c:1: error: undefined symbol: missing' \
    "$sdk/build" "$tmp/variant" "$tmp/out"
refused 's/vt_entry(count)/vt_entry(total)/' total vt_entry_total
refused 's/\*count += n/vt_put(count, "1")/' '"1"' incompatible
refused 's/(vt_int, n)/(double, n)/' double double_read
refused 's/VT_CELL(vt_int,/VT_CELL(vt_int_optional,/' VT_CELL 'cannot be optional'
refused 's/^VT_CELL.*/&VT_MAP(vt_int, m, (vt_decimal, k));/' VT_MAP 'not vt_decimal'

# misbehaves STATEMENT RESULT: `add 2` runs the statement first.
misbehaves()
{
    variant "1s/^/#include <assert.h>\\n/; s/\*count += n;/$1;/"
    printf 'deploy it\ncall it add 2 => %s\n' "$2" >"$tmp/variant/it.test"
    vtchain contract test "$tmp/variant"
}

misbehaves 'assert(n == 3)' 'error Panic contract.c:14'
misbehaves 'vt_int *p = n > 2 ? \&n : NULL; *count = *p' 'error Panic null'
misbehaves '*count = (vt_amount)n << 100' 'error Overflow conversion'
misbehaves '*count = UINT32_MAX + (uint32_t)n' 1

# A transfer stays cheap, also with the node's part.
printf 'deploy it\ncall it transfer bob 5 --gas 110000\n' >"$tmp/gas.test"
vtchain contract test "$tmp/token" "$tmp/gas.test"
