#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# solidity.sh [FILE...]: do the Solidity files pass solhint?
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/lint/new-files.sh
. "$lint_dir/new-files.sh"

lint_select '\.sol$' "$@"
tools=${VT_TEST_BUILD_DIR:-build}/servers/ethereum
PATH=$PATH:$tools/bin
if ! command -v solhint >/dev/null; then
    echo "no solhint; run plugins/settlement/ethereum/fetch-tools $tools: skipped"
    exit 77
fi
# Without --disc, it would ask the registry for a newer version.
xargs solhint --disc --noPoster --max-warnings 0 --formatter unix \
    --config "$lint_dir/solhint.cjs" <"$lint_tmp/list" || exit 1
