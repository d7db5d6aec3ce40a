#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does shellcheck find nothing in the scripts, or in those given?
#
# Left to itself, it analyses a library again for every script that sources it,
# which takes most of its time. So it runs in a folder where a `source=` directive
# leads to an outline of the library. The library is checked as a script of its own.
. "$(dirname "$0")/lib.sh"

lint_need shellcheck
if [ $# -gt 0 ]; then
    printf '%s\n' "$@"
else
    lint_scripts
fi >"$lint_tmp/list"

mkdir "$lint_tmp/outlines"
lint_awk "$lint_tmp/list" '
/^ *# shellcheck / && match($0, /source=[a-z][^ ]*/) {
    print substr($0, RSTART + 7, RLENGTH - 7)
}' | sort -u | while read -r library; do
    [ -f "$library" ] || continue
    mkdir -p "$lint_tmp/outlines/$(dirname "$library")"
    awk -f "$lint_dir/outline.awk" "$library" >"$lint_tmp/outlines/$library"
done

cd "$lint_tmp/outlines"
ln -s "$lint_root" ../tree
sed 's,^[^/],../tree/&,' ../list | tr '\n' '\0' |
    xargs -r -0 shellcheck -x -P SCRIPTDIR:../tree -f gcc 2>&1 |
    sed 's,^\.\./tree/,,' >"$lint_tmp/found"
lint_finish "$lint_tmp/found"
