#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# clang-format.sh [FILE...]: are the C and C++ files added after release 877ebae
# formatted as .clang-format says?
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/lint/new-files.sh
. "$lint_dir/new-files.sh"

lint_select '\.(c|h|cc|hh|cpp|hpp)$' "$@"
lint_need clang-format
if ! xargs clang-format --dry-run --Werror --ferror-limit=1 <"$lint_tmp/list" 2>&1; then
    echo "Run clang-format -i on these files."
    exit 1
fi
