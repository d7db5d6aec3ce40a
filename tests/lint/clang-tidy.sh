#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# clang-tidy.sh [FILE...]: do the C files added after release 877ebae pass the
# checks in .clang-tidy? It needs a configured build folder, but no build.
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/lint/new-files.sh
. "$lint_dir/new-files.sh"

lint_need clang-tidy
build=${VT_TEST_BUILD_DIR:-build}
if [ ! -f "$build/lint-flags" ]; then
    MAKEFLAGS='' make -s -C "$build" lint-flags
fi
lint_new_files "$@" >"$lint_tmp/new"
grep '\.[ch]$' "$lint_tmp/new" >"$lint_tmp/list" || true

status=0
while read -r file; do
    # A plugin's tests include its headers from the folder above.
    folder=$(dirname "$file")
    # A fragment of a table compiles only inside the file that includes it.
    case $file in
    *_rows.h) unit=$(grep -l "/${file##*/}\"" "$folder"/*.c | head -n 1) ;;
    *) unit=$file ;;
    esac
    if ! xargs -d '\n' clang-tidy --quiet --header-filter="$file" \
        --line-filter="[{name: '$file'}]" "${unit:-$file}" -- -x c \
        -iquote "$folder" -iquote "${folder%/tests}" \
        <"$build/lint-flags" >"$lint_tmp/out" 2>&1; then
        sed -e '/ generated\.$/d' -e "s,^$lint_root/,," "$lint_tmp/out"
        status=1
    fi
done <"$lint_tmp/list"
exit "$status"
