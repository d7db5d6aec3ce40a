#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do ranges, indexes, pages and a converter pass the scenario that all languages share?
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

cp -R "$sdk/tests/book" "$sdk/tests/book2" "$work"
chmod -R u+w "$work"
cp "$sdk/../scenarios/book.test" "$work/book"
"$vtchain" contract test "$work/book"
