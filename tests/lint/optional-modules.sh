#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does the core name an optional module outside of those modules' folders? A name
# is a path, a string, a method or a registered symbol. Tests may name anything.
. "$(dirname "$0")/lib.sh"

names=$(sed -n 's/^\([a-z0-9_]*\):.*/\1/p' core/modules/optional.yaml | paste -sd '|')
lint_files 'core/*.[ch]' 'core/*.yaml' |
    grep -vE -e /tests/ -e "^core/modules/($names)/" >"$lint_tmp/list" || true
lint_awk "$lint_tmp/list" '
BEGIN { name = "('"$names"')" }
$0 ~ "modules/" name "/" || $0 ~ "vt_" name "_(settings|service|monitor)" ||
    (FILENAME !~ /^core\/tools\// && $0 ~ "\"" name "[\".]") ||
    (FILENAME ~ /\.yaml$/ && $0 ~ "^(uses:.*[[ ]" name "[],]| *" name "[.])") {
    report("this names an optional module: add a hook, or move the code into the module")
}
' >"$lint_tmp/found"
lint_finish "$lint_tmp/found"
