#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Ranges, indexes, pages and a migration in steps.
export VTCHAIN_CSHARP_OPTIMIZE=-O0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cp -R "$sdk/tests/book" "$sdk/tests/book2" "$tmp"
chmod -R u+w "$tmp"
cp "$sdk/../scenarios/book.test" "$tmp/book"
"$vtchain" contract test "$tmp/book"
