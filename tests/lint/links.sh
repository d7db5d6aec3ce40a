#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do relative links in Markdown resolve? The file must exist, and a #fragment
# must name one of its headings. Code blocks and code spans are not searched.
. "$(dirname "$0")/lib.sh"

# anchors FILE: the fragments that GitHub derives from the file's headings.
anchors()
{
    sed -n 's/^##* //p' "$1" | tr 'A-Z ' 'a-z-' | tr -cd 'a-z0-9_\n-'
}

lint_files '*.md' >"$lint_tmp/list"
# shellcheck disable=SC2016 # The dollars belong to awk.
xargs awk '
FNR == 1 { in_code = 0 }
/^```/ { in_code = !in_code }
in_code || /^    / { next }
{
    gsub(/`[^`]*`/, "")
    while (match($0, /\]\([^) ]+\)/)) {
        target = substr($0, RSTART + 2, RLENGTH - 3)
        if (target !~ /^[a-z]+:/) {
            print FILENAME, FNR, target
        }
        $0 = substr($0, RSTART + RLENGTH)
    }
}' <"$lint_tmp/list" | while read -r file line target; do
    case $target in
    '#'*) path=$file ;;
    *) path=$(dirname "$file")/${target%%#*} ;;
    esac
    if [ ! -e "$path" ]; then
        echo "$file:$line: $target does not exist"
    elif [ "${target#*#}" != "$target" ] &&
        ! anchors "$path" | grep -qxF -e "${target#*#}"; then
        echo "$file:$line: $target names no heading"
    fi
done >"$lint_tmp/found"
lint_finish "$lint_tmp/found"
