# SPDX-License-Identifier: Apache-2.0
#
# Splits a JavaScript module into tokens for prepare.awk. It is written in awk,
# because a contract of one file must build without Node.js.
#
# For each token i from 1 to n:
#   text[i]  what is written; gap[i] is all that lies between it and token i - 1
#   tok[i]   the same, but "0" for a number, a string or a regular expression,
#            and "name" for any word after a dot
#   word[i]  is true for a name or a keyword
#   line[i]  its line; foreign[i] is true if it comes from an npm package
#   mate[i]  the other bracket of its pair. A template is a pair of "`" and "'".
# `lost` is the line at which the brackets stopped matching, or 0.

function set_of(words, set,    list, i)
{
    split(words, list, " ")
    for (i in list) set[list[i]] = 1
}

BEGIN {
    set_of("await case class const delete do else extends function in " \
           "instanceof let new return throw typeof var void yield", LEADING)
    set_of("await catch for if switch while with", CONTROL)
    CLOSER["("] = ")"; CLOSER["["] = "]"; CLOSER["{"] = "}"
    CLOSER["${"] = "}"; CLOSER["`"] = "'"
    # A bundle starts with the helpers of esbuild.
    in_package = is_bundle
}

function opens(i) { return mate[i] > i }
function closes(i) { return mate[i] && mate[i] < i }

function ends_value(i)
{
    if (word[i]) return !(tok[i] in LEADING)
    return tok[i] == "0" || closes(i) || tok[i] == "++" || tok[i] == "--"
}

function skip(size)
{
    pending = pending substr(rest, 1, size)
    rest = substr(rest, size + 1)
}

function take(size, kind)
{
    text[++n] = substr(rest, 1, size)
    tok[n] = kind == "" ? text[n] : kind
    gap[n] = pending
    line[n] = NR
    foreign[n] = in_package
    pending = ""
    rest = substr(rest, size + 1)
    if (tok[n] in CLOSER) {
        stack[++depth] = n
    } else if (tok[n] ~ /^[])}']$/) {
        if (depth > 0 && CLOSER[tok[stack[depth]]] == tok[n]) {
            mate[n] = stack[depth--]
            mate[mate[n]] = n
        } else if (!lost) {
            lost = NR
        }
    }
}

function is_regexp()
{
    if (tok[n] == ")") return tok[mate[n] - 1] in CONTROL
    return tok[n] == "}" || !ends_value(n)
}

function read_template()
{
    if (!match(rest, /\\.|`|\$[{]/)) skip(length(rest))
    else if (RSTART > 1) skip(RSTART - 1)
    else if (rest ~ /^\\/) skip(2)
    else if (rest ~ /^`/) take(1, "'")
    else take(2)
}

# A backslash can continue a string on the next line.
function read_string(from,    found)
{
    found = quote == "'" ? match(substr(rest, from), /^([^'\\]|\\.)*'/) \
                         : match(substr(rest, from), /^([^"\\]|\\.)*"/)
    if (found) {
        take(from - 1 + RLENGTH, "0")
        quote = ""
    } else {
        if (rest !~ /\\$/ && !lost) lost = NR
        skip(length(rest))
    }
}

function read_code(    first)
{
    first = substr(rest, 1, 1)
    if (match(rest, /^[ \t\f]+/)) {
        skip(RLENGTH)
    } else if (match(rest, /^\.?[0-9][0-9A-Za-z_.]*/)) {
        take(RLENGTH, "0")
    } else if (NR == 1 && rest ~ /^#!/ || rest ~ /^\/\//) {
        skip(length(rest))
    } else if (match(rest, /^[^][ \t(){}<>;:,.?=+*\/%&|^!~'"`@-]+/)) {
        take(RLENGTH, tok[n] == "." || tok[n] == "?." ? "name" : "")
        word[n] = 1
    } else if (first == "'" || first == "\"") {
        quote = first
        read_string(2)
    } else if (rest ~ /^\/\*/) {
        in_comment = 1
        skip(2)
    } else if (first == "/" && is_regexp() &&
               match(rest, /^\/([^[\/\\]|\\.|\[([^]\\]|\\.)*\])+\/[a-z]*/)) {
        take(RLENGTH, "0")
    } else if (rest !~ /^\?\.[0-9]/ &&
               match(rest, /^(\.\.\.|\?\.|=>|\+\+|--|[=!]==?|(\*\*|<<|>>>?|&&|\|\||\?\?|[-+*\/%&|^<>])=?)/)) {
        take(RLENGTH)
    } else {
        take(1)
    }
}

{
    rest = $0
    # esbuild names the file that each part of a bundle comes from.
    if (is_bundle && depth == 0 && rest ~ /^\/\/ /) has_packages += in_package = rest ~ /node_modules\//
    while (rest != "") {
        if (in_comment) {
            in_comment = !match(rest, /\*\//)
            skip(in_comment ? length(rest) : RSTART + 1)
        } else if (quote != "") {
            read_string(1)
        } else if (depth > 0 && tok[stack[depth]] == "`") {
            read_template()
        } else {
            read_code()
        }
    }
    pending = pending "\n"
}

# ---- Where things end. Each function returns the index of the last token. ----

# Is there an automatic semicolon before token i?
function starts_statement(i)
{
    if (line[i] == line[i - 1] || !ends_value(i - 1)) return 0
    if (word[i]) return tok[i] !~ /^(in|instanceof|extends)$/
    return tok[i] ~ /^(0|\+\+|--|!|~)$/
}

# An expression without a comma.
function expression_end(start,    i, questions)
{
    for (i = start; i <= n; i++) {
        if (tok[i] == "," || tok[i] == ";" || closes(i)) break
        if (i > start && starts_statement(i)) break
        if (tok[i] == "?") questions++
        if (tok[i] == ":" && questions-- == 0) break
        if (opens(i)) i = mate[i]
    }
    return i - 1
}

# The operand of a unary operator.
function operand_end(i)
{
    while (tok[i] ~ /^(await|delete|new|typeof|void|[-+!~]|\+\+|--)$/) i++
    if (tok[i] == "async" && tok[i + 1] == "function") i++
    if (tok[i] == "function" || tok[i] == "class") i = next_brace(i)
    for (;;) {
        if (opens(i)) i = mate[i]
        if (tok[i + 1] ~ /^([[(`.]|\?\.|name)$/) i++
        else return i + (tok[i + 1] ~ /^(\+\+|--)$/ && line[i + 1] == line[i])
    }
}

function arrow_end(arrow) { return tok[arrow + 1] == "{" ? mate[arrow + 1] : expression_end(arrow + 1) }

function next_brace(i)
{
    while (i < n && tok[i] != "{") i = opens(i) ? mate[i] + 1 : i + 1
    return i
}

function statement_end(i,    end)
{
    if (tok[i] == "{") return mate[i]
    if (tok[i] == "switch") return mate[next_brace(i)]
    if (tok[i] == "do") return statement_end(statement_end(i + 1) + 1)
    if (tok[i] == "try") {
        do i = mate[next_brace(i + 1)]; while (i && tok[i + 1] ~ /^(catch|finally)$/)
        return i
    }
    if (tok[i] ~ /^(for|if|while)$/ && mate[end = i + 1 + (tok[i + 1] == "await")]) {
        end = statement_end(mate[end] + 1)
        return tok[i] == "if" && tok[end + 1] == "else" ? statement_end(end + 2) : end
    }
    if (word[i] && tok[i + 1] == ":") return statement_end(i + 2)
    end = expression_end(i)
    while (tok[end + 1] == ",") end = expression_end(end + 2)
    return end + (tok[end + 1] == ";")
}

# Is token i the brace that opens the body of a function, other than an arrow?
function is_body(i)
{
    return tok[i] == "{" && tok[i - 1] == ")" && !(tok[mate[i - 1] - 1] in CONTROL)
}
