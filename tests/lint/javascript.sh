#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# javascript.sh [FILE...]: do the JavaScript and TypeScript files pass eslint, and
# the templates of contracts and applications also tsc?
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/lint/new-files.sh
. "$lint_dir/new-files.sh"

lint_select '\.[cm]?[jt]s$' "$@"
# These need built files, so the tests of the client and the web service lint them.
grep -vE '^(abi/client/typescript|plugins/service/web/ui|configs/apps)/' \
    "$lint_tmp/list" >"$lint_tmp/own" || exit 0
lint_need node
built=$(realpath -m "${VT_TEST_BUILD_DIR:-build}/web-built")
export NODE_PATH="$built/node_modules"
if [ ! -x "$NODE_PATH/.bin/eslint" ]; then
    echo "no eslint; run plugins/service/web/ui/build --tools $built: skipped"
    exit 77
fi

status=0
xargs "$NODE_PATH/.bin/eslint" --max-warnings 0 --config "$lint_dir/eslint.cjs" \
    <"$lint_tmp/own" || status=1

# check_types PROJECT PATTERN: runs tsc if a selected file matches the pattern.
check_types()
{
    if grep -qE "^abi/contract/($2)" "$lint_tmp/own"; then
        "$NODE_PATH/.bin/tsc" --project "abi/contract/$1" || status=1
    fi
}
check_types applications/tests/tsconfig.pages.json 'applications/(kit|pages)'
check_types applications/tests/tsconfig.json 'applications/contracts|.*\.d\.ts'
check_types typescript/tests/tsconfig.json 'typescript/.*\.ts'
exit "$status"
