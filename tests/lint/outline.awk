# SPDX-License-Identifier: Apache-2.0
#
# Prints a shell library with each function reduced to what matters to a script
# that calls it: the variables that it sets, whether it takes arguments, and
# whether it ends with `exit`. A last line names all that the functions read.
# Code outside the functions stays as it is.

# Drops comments, escaped characters and text in single quotes.
function code_of(text,    code, quote, outer, depth, i, c)
{
    for (i = 1; i <= length(text); i++) {
        c = substr(text, i, 1)
        if (quote == "'" || quote == "#") {
            quote = c == (quote == "#" ? "\n" : "'") ? "" : quote
        } else if (c == "\\") {
            i++
        } else if (quote == "" && (c == "'" || c == "#" && code ~ /[ \n]$/)) {
            quote = c
            code = code (c == "#" ? "\n" : "''")
        } else if (c == "(" && (quote == "" || code ~ /[$]$/)) {
            outer[++depth] = quote
            quote = ""
            code = code c
        } else if (c == ")" && quote == "" && depth > 0) {
            quote = outer[depth--]
            code = code c
        } else {
            quote = c != "\"" ? quote : quote == "" ? c : ""
            code = code c
        }
    }
    return code
}

# The names in the parts of the code that match, each with the prefix before it.
function names(code, pattern, prefix,    found, words, count, i, seen)
{
    while (match(code, pattern)) {
        count = split(substr(code, RSTART, RLENGTH), words, /[^A-Za-z0-9_]+/)
        code = substr(code, RSTART + RLENGTH)
        for (i = 1; i <= count; i++) {
            if (words[i] ~ /^[A-Za-z_]/ && words[i] !~ KEYWORD && !seen[words[i]]++) {
                found = found prefix words[i]
            }
        }
    }
    return found
}

# The cost is in the number of commands, so there are as few as possible.
function print_outline(name, body,    code, assigned, arguments)
{
    code = code_of(body)
    all_code = all_code code
    assigned = names(code, ASSIGNED, " ")
    if (code ~ /[$]([1-9@*]|[{][1-9][}#%])/ && code !~ / set -- /) {
        arguments = " \"$1\""
    }
    print name " { " (assigned == "" ? ":" : "read -r" assigned) arguments
    print code ~ /\n    exit[^\n]*\n$/ ? "exit; }" : "}"
}

BEGIN {
    NAME = "[A-Za-z_][A-Za-z0-9_]*"
    KEYWORD = "^(if|then|else|while|until|do|for|in|read|r|export)$"
    ASSIGNED = "([\n;&|(){!]|if|then|else|while|until|do|export) +" NAME "=| for " \
        NAME "| read -r( " NAME ")+"
    READ = "[$][{]?#?" NAME "|[$][(][(][^$\n]*[)][)]| export( " NAME ")+"
}
name != "" && $0 == "}" {
    print_outline(name, body)
    name = body = ""
    next
}
name != "" {
    body = body $0 "\n"
    next
}
$0 ~ "^" NAME "[(][)]$" {
    name = $0
    getline
    if ($0 == "{") {
        body = "\n"
        next
    }
    print name
    name = ""
}
!/^(#|$)/ || /^# shellcheck / { print }
END { print ": \"" names(all_code, READ, "$") "\"" }
