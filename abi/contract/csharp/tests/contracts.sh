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
cp -R "$sdk/tests/everything" "$sdk/tests/upgraded" "$tmp"
chmod -R u+w "$tmp"
# Optimising this would take most of the test's time.
VTCHAIN_CSHARP_OPTIMIZE=-O0 "$vtchain" contract test "$tmp/everything"
