#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do the packages' license fields follow packaging/bundled/components.yaml, and
# does that list every file that has somebody else's copyright notice?
. "$(dirname "$0")/lib.sh"

python=${VT_TEST_PYTHON:-/usr/bin/python3}
"$python" -c 'import yaml' || exit 77
table=packaging/bundled/components.yaml

# is_current FILE ARGUMENT...
is_current()
{
    file=$1
    shift
    cp "$file" "$lint_tmp/old"
    "$python" -B packaging/bundled/describe.py "$@" <"$lint_tmp/old" | cmp -s - "$file" ||
        echo "$file:1: does not follow $table: run \`make licenses\`"
}

{
    is_current packaging/debian/copyright --source copyright
    is_current packaging/rpm/vtchain.spec spec

    {
        sed -n 's/^Package: //p' packaging/debian/control
        find plugins -name package.txt | sed 's,/package.txt,,; s,^plugins,vtchain-plugin,; s,/,-,g'
    } >"$lint_tmp/packages"
    sed -n 's/^  packages: .*\[\(.*\)\]/\1/p' $table | tr -s ', ' '\n' |
        grep -vxFf "$lint_tmp/packages" | sed -n "s,^..*,$table:1: there is no package &,p"

    # A notice is in a listed folder, or in a file that only repeats the list.
    lint_text_files | grep -v -e '^packaging/bundled/' -e '^packaging/debian/copyright$' \
        -e '\.LICENSE$' | xargs grep -lIE 'Copyright +(\([cC]\)|©|[0-9]{4})' |
        while read -r file; do
            grep -qF -e "$file" -e "[${file%/*}]" $table ||
                echo "$file:1: has a copyright notice: list it in $table"
        done
} >"$lint_tmp/found"
lint_finish "$lint_tmp/found"
