# SPDX-License-Identifier: Apache-2.0
#
# Finds the functions of a module, the variables that they declare, and how an
# expression is used. The other steps of prepare.awk build on that.
#
# A function is known by the index of its `=>` or its `{`, and the module by 0. The
# body of a class counts as a function, because it runs for each new object.

BEGIN {
    ASSIGNMENT = "^(\\*\\*|<<|>>>?|&&|\\|\\||\\?\\?|[-+*/%&|^])?=$"
    OPERATOR = "^([-+*/%&|^]|\\*\\*|<<|>>>?|[<>]=?|[=!]==?)$"
}

# ---- Functions and their variables ----

function add_function(f, first, last)
{
    function_at[first] = f
    last_of[f] = last
}

# is_body() takes a method with one of these names for a statement.
function is_odd_method(i,    name)
{
    if (tok[i] != "{" || tok[i - 1] != ")") return 0
    name = mate[i - 1] - 1
    return tok[name] == "with" || tok[name - 1] ~ /^(async|\*)$/ || tok[name] == "catch" && !is_try(name - 1)
}

# Sets owner[i] to the function around token i, and outer[i] to the bracket.
function find_functions(    i, f, bracket)
{
    for (i = 1; i <= n; i++) {
        if (tok[i] == "class" && (word[i + 1] || tok[i + 1] == "{")) is_class[next_brace(i)] = 1
        if (i in is_class) add_function(i, i, mate[i])
        else if (is_body(i) || is_odd_method(i)) add_function(i, mate[i - 1], mate[i])
        else if (tok[i] == "=>") add_function(i, closes(i - 1) ? mate[i - 1] : i - 1, arrow_end(i))
    }
    f = bracket = 0
    for (i = 1; i <= n; i++) {
        while (f && i > last_of[f]) f = parent[f]
        if (i in function_at) {
            parent[function_at[i]] = f
            f = function_at[i]
        }
        if (closes(i)) bracket = outer[mate[i]]
        owner[i] = f
        outer[i] = bracket
        if (opens(i)) bracket = i
    }
}

function is_key(i) { return tok[i + 1] == ":" && tok[i - 1] ~ /^[{,]$/ }

# Notes the names that the pattern at token i declares in function f. For each, `binds`
# has the first token of its whole pattern, and is_declared[f, name] is set.
function bind(i, f, pattern,    k, end)
{
    if (word[i] && (tok[i + 1] ~ /^([]),;=}]|=>|in|of)$/ || i == n || starts_statement(i + 1))) {
        binds[i] = pattern
        is_declared[f, text[i]] = 1
    }
    for (k = i + 1; k < mate[i]; k = end + 2) {
        if (tok[k] == "...") k++
        end = expression_end(k)
        if (tok[end + 1] != ":") bind(k, f, pattern)
    }
}

function find_declarations(i,    f)
{
    if (i in function_at && !(i in is_class)) bind(i, function_at[i], i)
    for (f = owner[i]; f in is_class;) f = parent[f]
    if (tok[i] == "catch" && tok[i + 1] == "(") bind(i + 1, f, i + 1)
    if (tok[i] ~ /^(class|function)$/ && word[i + 1] && tok[i + 1] != "extends" && tok[i - 1] != "=") {
        is_declared[f, text[i + 1]] = 1
        if (!outer[i] && (tok[i - 1] ~ /^([;}]|default|export)?$/ || starts_statement(i))) add_top_level(i + 1)
    }
    if (tok[i] !~ /^(const|let|var)$/ || !word[i + 1] && tok[i + 1] !~ /^[[{]$/) return
    do {
        bind(i + 1, f, i + 1)
        declarator_end[i + 1] = expression_end(i + 1)
        i = declarator_end[i + 1] + 1
    } while (tok[i] == ",")
}

function is_cache_name(name) { return tolower(name) ~ /cache|memo/ }

# The importing file declares the namespace of a CommonJS package.
function add_top_level(i)
{
    if (foreign[i] || tok[i + 2] == "__toESM") package_variable[text[i]] = 1
    if (!(text[i] in package_variable)) own_variables = own_variables text[i] ","
    else if (has_packages && !is_cache_name(text[i])) package_variables = package_variables text[i] ","
}

function find_variables(    i)
{
    for (i = 1; i <= n; i++) {
        find_declarations(i)
        if (i in binds && !owner[i] && !outer[binds[i]] && binds[i] in declarator_end) add_top_level(i)
    }
}

# The function that declares the name at token i, or -1. Blocks are not told apart.
function declarer(i,    f)
{
    for (f = owner[i]; !((f, text[i]) in is_declared); f = parent[f]) if (!f) return -1
    return f
}

# ---- How an expression is used ----

function starts_body(i) { return tok[i - 1] == ")" && tok[mate[i - 1] - 1] ~ /^(for|if|while)$/ }

function continues(i) { return tok[i + 1] ~ /^([(.`[]|\?\.)$/ }

# An operator such as + neither changes its operand nor passes it on.
function is_operand(first, last)
{
    if (continues(last)) return 0
    if (tok[first - 1] == "${" && tok[last + 1] == "}") return 1
    return tok[last + 1] ~ OPERATOR || tok[first - 1] ~ /^([!~]|typeof)$/ ||
           tok[first - 1] ~ OPERATOR && tok[first - 2] != "yield"
}
