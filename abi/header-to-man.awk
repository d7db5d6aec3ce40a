# SPDX-License-Identifier: Apache-2.0
#
# A header of the ABI as a manual page: its comments are the text, what is
# between them is shown as it stands. -v page=vt_storage -v header=storage.h
# -v release=0.4.0 -v pages="vt_abi vt_consensus ..."
#
# In a comment "name   text" is an entry, "- text" a point, a line that begins
# with blanks a drawing, `x` a word of C, and "---- x ----" a heading.

function escape(s)
{
    gsub(/\\/, "\\e", s)
    gsub(/-/, "\\-", s)
    gsub(/\^/, "\\(ha", s)
    gsub(/~/, "\\(ti", s)
    gsub(/'/, "\\(aq", s)
    return s ~ /^\./ ? "\\\\&" s : s
}

function say(s,    parts, n, i, out)
{
    sub(/^ +/, "", s)
    n = split(escape(s), parts, "`")
    out = parts[1]
    for (i = 2; i <= n; i++) {
        out = out (i % 2 == 0 ? "\\fB" : "\\fR") parts[i]
    }
    print out
}

# Words alone above an indented text, or words, two blanks and a text.
function term_of(s, next_line)
{
    if (match(s, /^[A-Za-z_][A-Za-z0-9_, \/.]*[a-zA-Z0-9_]  +[^ ]/)) {
        return substr(s, 1, match(s, /  /) - 1)
    }
    return s ~ /^[a-z_0-9 ]+$/ && next_line ~ /^    / ? s : ""
}

function draw(l, i, n)
{
    print ".PP"
    print ".EX"
    for (; i <= n && (l[i] ~ /^  / || (l[i] == "" && l[i + 1] ~ /^  /)); i++) {
        print escape(l[i])
    }
    print ".EE"
    return i - 1
}

function tell(l, n,    i, mode, term)
{
    mode = "new"
    for (i = 1; i <= n; i++) {
        term = term_of(l[i], l[i + 1])
        if (l[i] == "") {
            mode = "new"
        } else if (l[i] ~ /^ *- /) {
            print ".IP \\(bu 2"
            say(substr(l[i], index(l[i], "- ") + 2))
            mode = "entry"
        } else if (term != "") {
            print ".TP\n.B " escape(term)
            if (term != l[i]) {
                say(substr(l[i], length(term) + 1))
            }
            mode = "entry"
        } else if (l[i] ~ /^  / && mode != "entry") {
            i = draw(l, i, n)
            mode = "new"
        } else {
            if (mode == "new" || (mode == "entry" && l[i] !~ /^ /)) {
                print ".PP"
                mode = "text"
            }
            say(l[i])
        }
    }
}

# Before the first line of the interface that has no heading of its own.
function open_interface()
{
    if (!is_open) {
        print ".SH INTERFACE"
        is_open = 1
    }
}

function show_code(    i, last)
{
    for (last = codes; last > 0 && code[last] == ""; last--) {
    }
    if (last > 0) {
        open_interface()
        print ".PP\n.in 0\n.EX"
        for (i = 1; i <= last; i++) {
            print escape(code[i])
        }
        print ".EE\n.in"
    }
    codes = 0
}

function begin_page(l, n,    i, what)
{
    what = l[1]
    sub(/^[a-z]+\.h - /, "", what)
    for (i = 2; i <= n && l[i] != ""; i++) {
        what = what " " l[i]
    }
    sub(/\.$/, "", what)
    print ".\\\" made from the header <vt/" header ">"
    print ".TH " toupper(page) " 3 \"\" \"vtchain " release "\" \"VTChain plugin ABI\""
    print ".nr HY 0 \\\" names are not broken\n.ad l\n.SH NAME\n" page " \\- " escape(what)
    print ".SH SYNOPSIS\n.B #include <vt/" header ">"
    print ".PP\n.EX\ncc \\-shared \\-fPIC $(pkg\\-config \\-\\-cflags vtchain\\-1) ...\n.EE"
    print ".SH DESCRIPTION"
    return i
}

# A whole comment, without its marks.
function take(l, n,    first, i, rest, count)
{
    if (!begun) {
        begun = 1
        first = begin_page(l, n)
        for (i = first; i <= n; i++) {
            rest[++count] = l[i]
        }
        if (count == 0) {
            print "All headers of the pages below."
        }
        tell(rest, count)
        return
    }
    show_code()
    if (n == 1 && l[1] ~ /^---- .* -+$/) {
        gsub(/^---- | -+$/, "", l[1])
        print ".SH " toupper(escape(l[1]))
        is_open = 1
        return
    }
    open_interface()
    tell(l, n)
}

/clang-format o/ { next }
!in_comment && /^\/\*/ {
    in_comment = 1
    lines = 0
    sub(/^\/\*/, " *")
}
in_comment {
    is_end = /\*\//
    sub(/ *\*\/.*$/, "")
    sub(/^ \* ?/, "")
    if (!/SPDX-License/ && (lines > 0 || $0 != "")) {
        text[++lines] = $0
    }
    if (is_end) {
        in_comment = 0
        while (lines > 0 && text[lines] == "") {
            lines--
        }
        text[lines + 1] = ""
        take(text, lines)
    }
    next
}
/^#(ifndef|define) VT_[A-Z]*_H$/ || /^VT_(BEGIN|END)_DECLS$/ || /^#include/ {
    next
}
codes > 0 || $0 != "" {
    sub(/ +\\$/, " \\")
    code[++codes] = $0
}
END {
    codes -= code[codes] == "#endif" # of the guard
    show_code()
    print ".SH SEE ALSO"
    n = split(pages, other, " ")
    for (i = 1; i <= n; i++) {
        if (other[i] != page) {
            printf "%s.BR %s (3)", sep, other[i]
            sep = " ,\n"
        }
    }
    print "\n.PP\n.BR vtchain (1)\nhas the commands\n.BR \"plugin new\" ,\n.B plugin check\nand\n.BR \"plugin debug\" ."
}
