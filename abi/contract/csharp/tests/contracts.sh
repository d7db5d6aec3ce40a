#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the templates, and a contract that uses every operation and type.
export VTCHAIN_CSHARP_COMPILER="${VTCHAIN_CSHARP_COMPILER:-mcs}"
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

for template in counter token; do
    "$vtchain" contract new "$tmp/$template" --language csharp --template $template
    "$vtchain" contract test "$tmp/$template"
done
cp -R "$sdk/tests/everything" "$sdk/tests/upgraded" "$sdk/tests/older" "$tmp"
chmod -R u+w "$tmp"
# Optimising this one would take most of the test's time.
VTCHAIN_CSHARP_OPTIMIZE=-O0 "$vtchain" contract test "$tmp/everything"

export VTCHAIN_CSHARP_OPTIMIZE=-O0
expect 0 'Older.cs:31: warning: The value of rows[1]' "$vtchain" contract test "$tmp/older"
mv "$tmp/log" "$tmp/warnings"
expect 0 'Older.cs:17: warning: The field Steps' cat "$tmp/warnings"
expect 0 'Older.cs:48: warning: UnstoredChange' cat "$tmp/warnings"
expect 0 'stored on some paths only' grep 'Older.cs:57: warning: ' "$tmp/warnings"
expect 0 'Older.cs:66: warning: The struct that was read here from account' cat "$tmp/warnings"
