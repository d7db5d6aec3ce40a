#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does README.zh.md still say what README.md says? Both have the same headings,
# commands with their output, rows of tables, links and words in `code`. Pictures
# and the comments behind commands are each language's own.
#
# A page in docs/zh has the headings of its original and exactly its code, so the
# tests that run the English examples cover the translation too.
. "$(dirname "$0")/lib.sh"

# What a translation keeps, one a line, with its section and its place in it.
# Words and links may change places inside of a section.
skeleton()
{
    awk '
    function keep(pattern, head, tail,    rest) {
        rest = $0
        while (match(rest, pattern)) {
            print section, "has", substr(rest, RSTART + head, RLENGTH - head - tail)
            rest = substr(rest, RSTART + RLENGTH)
        }
    }
    /^```/ { inside = !inside; picture = $0 == "```text"; print section, ++n, $0; next }
    inside && picture { next }
    inside { sub(/  +# .*/, ""); print section, ++n, $0; next }
    /^#+ / { print ++section, ++n, $1; next }
    /^\|/ { print section, ++n, "row of a table" }
    { keep("`[^`]+`", 1, 1); keep("\\]\\([^)]+\\)", 2, 1) }
    ' "$1" | sed 's,has docs/zh/,has docs/,' | grep -v 'has README.*\.md$' | sort
}

skeleton README.md >"$lint_tmp/english"
skeleton README.zh.md >"$lint_tmp/chinese"
diff "$lint_tmp/english" "$lint_tmp/chinese" |
    sed -n -e 's/^< [0-9]* \([0-9]*\|has\) /README.zh.md:1: lacks: /p' \
        -e 's/^> [0-9]* \([0-9]*\|has\) /README.zh.md:1: README.md has not: /p' \
        >"$lint_tmp/found"

# The code blocks of a page, and the levels of the headings between them.
examples()
{
    awk '
    /^```/ { inside = !inside }
    inside || /^    / { print; next }
    /^#+ / { print $1 }
    ' "$1"
}

for page in docs/zh/*.md; do
    original=docs/${page##*/}
    examples "$original" >"$lint_tmp/english"
    examples "$page" | diff "$lint_tmp/english" - |
        sed -n -e "s,^< ,$page:1: lacks: ,p" -e "s,^> ,$page:1: $original lacks: ,p"
done >>"$lint_tmp/found"
lint_finish "$lint_tmp/found"
