# SPDX-License-Identifier: Apache-2.0
#
# awk -f shorten.awk FILE
#
# Prints a module of the SDK without comments, docstrings, overloads and annotations,
# and with one space for each level of indentation. That makes an image smaller, and
# its calls cheaper. This relies on the layout of the SDK's files, and never sees a contract's.

BEGIN {
    opened = -1
    HINTS = "^@overload|: \\.\\.\\.$|^from __future__ |^from typing import (Any|Iterator)(, Callable)?$"
}

# Returns the text with each string filled with dots, so that positions are kept.
function masked(text,    result, dots)
{
    while (match(text, /"([^"\\]|\\.)*"|'([^'\\]|\\.)*'/)) {
        dots = substr(text, RSTART, RLENGTH)
        gsub(/./, ".", dots)
        result = result substr(text, 1, RSTART - 1) dots
        text = substr(text, RSTART + RLENGTH)
    }
    return result text
}

# Removes what follows the colons at one depth of brackets, up to `,` `=` or `)`.
function without_annotations(text, wanted,    code, i, c, depth, is_hint, result)
{
    code = masked(text)
    for (i = 1; i <= length(code); i++) {
        c = substr(code, i, 1)
        if (depth == wanted && c ~ /[:,=)]/) is_hint = c == ":"
        depth += (c ~ /[[({]/) - (c ~ /[])}]/)
        if (!is_hint) result = result substr(text, i, 1)
    }
    return result
}

function without_spaces(text,    code, result)
{
    for (code = masked(text); match(code, /[][(){},:=] | [][(){}=]/);) {
        RSTART += substr(code, RSTART, 1) != " "
        result = result substr(text, 1, RSTART - 1)
        text = substr(text, RSTART + 1)
        code = substr(code, RSTART + 1)
    }
    return result text
}

function shortened(text)
{
    if (text ~ /^def /) {
        sub(/ -> .*/, ":", text)
        return without_annotations(text, 1)
    }
    if (text !~ /^[A-Za-z_.]+: /) return text
    if (text !~ / = /) return ""
    return without_annotations(substr(text, 1, index(text, " = ")), 0) \
           substr(text, index(text, " = ") + 1)
}

function indented(level, text) { print substr("            ", 1, level) text }

function end_block(level)
{
    if (opened >= level) indented(opened + 1, "pass")
    opened = -1
}

function statement(level, text)
{
    if (text !~ HINTS && (text = shortened(text)) != "") {
        end_block(level)
        indented(level, without_spaces(text))
        if (text ~ /:$/) opened = level
    }
}

is_docstring { is_docstring = !/"""$/; next }
/^ *"""/ { is_docstring = !/""".*"""$/; next }
{
    line = $0
    if (match(masked(line), / *#/)) line = substr(line, 1, RSTART - 1)
    if (!match(line, /[^ ]/)) next
    if (pending == "") indentation = RSTART - 1
    pending = pending (pending == "" ? "" : " ") substr(line, RSTART)
    code = masked(line)
    brackets += gsub(/[[({]/, "", code) - gsub(/[])}]/, "", code)
    if (brackets > 0) next
    statement(indentation / 4, pending)
    pending = ""
}

END { end_block(0) }
