#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# lint.sh - the sources pass eslint, and the built declarations give a user the
# types that types.ts expects. Building the package has run tsc on the sources.
# shellcheck source=abi/client/typescript/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/typescript/tests/lib.sh"

cd "$built/typescript"
"$tools/.bin/tsc" --project tests
"$tools/.bin/eslint" --max-warnings 0 .
