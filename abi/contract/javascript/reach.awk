# SPDX-License-Identifier: Apache-2.0
#
# Makes the contract's own source tell parts/state.js which lasting variables and
# objects a call reaches. Only those are compared, so the rest costs a call nothing.
#
# A variable lasts if it belongs to the module, or to a function that ran while the
# code was loaded. Names are resolved roughly. A wrong guess only causes a needless
# comparison, because a variable is read where it is declared.
#
# A function is known by the index of its `=>` or its `{`, and the module by 0. The
# body of a class counts as a function, because it runs for each new object.

BEGIN {
    set_of("at get has includes indexOf", LOOKUP)
    # These are names in some places and keywords in others.
    set_of("async get of set static", CONTEXTUAL)
    OPERATOR = "^([-+*/%&|^]|\\*\\*|<<|>>>?|[<>]=?|[=!]==?)$"
}

# ---- Functions and their variables ----

function add_function(f, first, last,    name)
{
    function_at[first] = f
    last_of[f] = last
    name = first - 1
    if (tok[name] ~ /^(async|function)$/ || tok[f] == "=>") {
        while (tok[name] ~ /^(async|function)$/) name--
        name = tok[name] == "=" && tok[name - 2] ~ /^(const|let|var)$/ ? name - 1 : 0
    } else if (tok[name - 1] == "function" && name > 2 && tok[name - 2] !~ /^([;{}]|export)$/) {
        name = 0
    }
    if (word[name] && text[name] != "constructor" && !(f in is_class) && tok[last + 1] !~ /^[.(]$/) {
        name_of[f] = text[name]
        defines[name] = 1
    }
}

# is_body() takes a method with one of these names for a statement.
function is_odd_method(i,    name)
{
    if (tok[i] != "{" || tok[i - 1] != ")") return 0
    name = mate[i - 1] - 1
    return tok[name] == "with" || tok[name] == "catch" && !is_try(name - 1)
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

# The name of the outermost function around token i that runs only if it is named.
function named_owner(i,    f, name)
{
    for (f = owner[i]; f; f = parent[f]) if (f in name_of) name = name_of[f]
    return name
}

# Sets is_loading[name] for "", and for each name that could be used while loading.
function find_loading(    i, name, named, queue, size, list, k)
{
    for (i = 1; i <= n; i++) {
        if (!word[i] || i in defines || i in binds || is_key(i)) continue
        name = named_owner(i)
        if (!((name, text[i]) in named)) named[name] = named[name] " " text[i]
        named[name, text[i]] = 1
    }
    is_loading[queue[size = 1] = ""] = 1
    for (i = 1; i <= size; i++) {
        for (k = split(named[queue[i]], list, " "); k > 0; k--) {
            if (!(list[k] in is_loading)) is_loading[queue[++size] = list[k]] = 1
        }
    }
}

function is_key(i) { return tok[i + 1] == ":" && tok[i - 1] ~ /^[{,]$/ }

# Notes the names that the pattern at token i declares. `site` is the token at which
# their block starts, or their keyword. It is -1 for parameters and `var`.
function bind(i, f, site,    k, end)
{
    if (word[i] && (tok[i + 1] ~ /^([]),;=}]|=>|in|of)$/ || i == n || starts_statement(i + 1))) {
        binds[i] = f
        site_of[i] = site
        is_declared[f, text[i]] = 1
        if (i < f || tok[f] == "=>" && outer[i] == f + 1 || outer[i] == f) hides[f, text[i]] = 1
    }
    for (k = i + 1; k < mate[i]; k = end + 2) {
        if (tok[k] == "...") k++
        end = expression_end(k)
        if (tok[end + 1] != ":") bind(k, f, site)
    }
}

function find_declarations(i,    f, site)
{
    if (i in function_at && !(i in is_class)) bind(i, function_at[i], -1)
    if (tok[i] !~ /^(const|let|var)$/) return
    for (f = owner[i]; f in is_class;) f = parent[f]
    site = tok[i] == "var" ? -1 : tok[outer[i]] == "(" ? mate[outer[i]] + 1 : i
    if (!f && (!outer[i] || site < 0)) site = 0
    do {
        bind(i + 1, f, site)
        i = expression_end(i + 1) + 1
    } while (tok[i] == ",")
}

# ---- Where the source names a variable ----

function is_called(i) { return tok[i + 1] ~ /^[(`]$/ || tok[i + 1] == "?." && tok[i + 2] == "(" }

function continues(i) { return tok[i + 1] ~ /^([(.`[]|\?\.)$/ }

# Could the expression from `first` to `last` be assigned to, or called as a method?
function may_be_target(first, last,    i)
{
    if (continues(last)) return is_called(last)
    if (tok[last + 1] ~ ASSIGNMENT || tok[last + 1] ~ /^(\+\+|--|in|of)$/) return 1
    if (tok[first - 1] ~ /^(\+\+|--|delete)$/) return 1
    if (tok[first - 1] == "(" && tok[last + 1] == ")") return !word[first - 2] || !ends_value(first - 2)
    for (i = outer[first]; tok[i] == "{" || tok[i] == "["; i = outer[i]) {
        if (tok[i] == "[" && (word[i - 1] && ends_value(i - 1) || tok[i - 1] == "]")) return 0
        if (tok[mate[i] + 1] ~ /^(=|in|of)$/) return 1
    }
    return 0
}

# The end of the longest a.b[c] at token i that can become the argument of a function.
function chain_end(i,    end, step)
{
    if (tok[i] in CONTEXTUAL || tok[i - 1] == "new") return i
    for (end = i;; end = step) {
        step = tok[end + 1] == "[" ? mate[end + 1] : tok[end + 1] == "." ? end + 2 : 0
        if (!step || may_be_target(i, step)) return end
    }
}

# An operator such as + neither changes its operand nor passes it on.
function is_operand(first, last)
{
    if (continues(last) || may_be_target(first, last)) return 0
    if (tok[first - 1] == "${" && tok[last + 1] == "}") return 1
    return tok[last + 1] ~ OPERATOR || tok[first - 1] ~ /^([!~]|typeof)$/ ||
           tok[first - 1] ~ OPERATOR && tok[first - 2] != "yield"
}

function is_lookup(end) { return tok[end + 1] == "." && text[end + 2] in LOOKUP && tok[end + 3] == "(" }

function scope_of(f) { return f ? "vt$s" f : "vt$.module" }

function add_entry(f, code)
{
    if (!((f, code) in has_entry)) entries[f] = entries[f] "," code
    has_entry[f, code] = has_state = 1
}

function note_entry(f, scope, name)
{
    add_entry(f, name == "this" ? "vt$.reachThis(()=>this)" : scope_of(scope) "?.use(\"" name "\")")
}

# The expression at token i leads to the variable or field at token `at`. If possible,
# it reports only the part that it selects. Otherwise its function reports all.
function note_reach(i, at, scope,    end)
{
    end = chain_end(i)
    if (end >= at && is_operand(i, end) || is_called(at)) return
    if (end >= at && (end > i || is_lookup(end) && tok[i - 1] != "new")) reach_end[i] = end
    else note_entry(owner[at], scope, text[at])
    is_reached[scope, text[at]] = has_state = 1
    if (scope) has_scope[scope] = 1
}

function find_variable_use(i,    f, name)
{
    name = text[i]
    for (f = owner[i]; f && !((f, name) in hides);) {
        f = parent[f]
        if (!((f, name) in is_declared) || i < f) continue
        if (f ? named_owner(f) in is_loading : !(name in is_settled)) note_reach(i, i, f)
    }
}

# An arrow keeps the object in whose constructor or field it was made.
function find_this(i,    f)
{
    for (f = owner[i]; f && tok[f] == "=>";) f = parent[f]
    if (!f || f == owner[i] || !(named_owner(f) in is_loading)) return
    add_entry(f, "vt$.module.add(\"an object\"," line[f] ",()=>this)")
    note_reach(i, i, 0)
}

function find_use(i,    has_base)
{
    if (tok[i] == "this") find_this(i)
    if (tok[i] == "name" && text[i] == "bind" && mate[i + 1] > i + 2 && tok[i + 1] == "(" &&
        named_owner(i) in is_loading) is_binding[i + 1] = has_state = 1
    if (!word[i] || !owner[i] || i in defines || outer[i] in is_class && tok[i + 1] == "=") return
    if (tok[i] != "name" && !(i in binds) && !is_key(i)) find_variable_use(i)
    if (!(text[i] in is_field) || text[i] in changed) return
    has_base = tok[i - 1] == "." && word[i - 2] && tok[i - 2] !~ /^(name|super)$/
    if (has_base) note_reach(i - 2, i, 0)
    else if (tok[i] == "name" || tok[outer[i]] == "{" && tok[mate[outer[i]] + 1] == "=") note_entry(owner[i], 0, text[i])
}

# ---- What is added to the source ----

function find_registrations(    i, f, code)
{
    for (i = 1; i <= n; i++) {
        if (foreign[i] || !(i in binds) || !site_of[i] || !((binds[i], text[i]) in is_reached)) continue
        f = binds[i]
        code = sprintf("%s?.add(\"%s\",%d,()=>%s);", scope_of(f), text[i], line[i], text[i])
        if (site_of[i] < 0) at_start[f] = at_start[f] code
        else at_site[site_of[i]] = at_site[site_of[i]] code
    }
}

function begin_function(f,    code)
{
    if (f in is_class) {
        after[f] = after[f] "#vt$=(0" entries[f] ");"
        return
    }
    if (f in has_scope) code = "const " scope_of(f) "=vt$.scope?.();" at_start[f]
    if (f in entries) code = code substr(entries[f], 2) ";"
    if (tok[f] == "{") after[f] = after[f] code
    else if (tok[f + 1] == "{") after[f + 1] = after[f + 1] code
    else if (f in kind) before[f] = substr(before[f], 1, length(before[f]) - length("return(")) code "return("
    else surround(f + 1, last_of[f], "{" code "return(", ")}")
}

function report_reach(i, end)
{
    if (!is_lookup(end)) {
        surround(i, end, "vt$.reach(", ")")
        return
    }
    if (text[end + 2] ~ /^(at|get)$/ && !is_operand(i, mate[end + 3])) surround(i, mate[end + 3], "vt$.reach(", ")")
    surround(i, end, "vt$.lookup(", ")")
}

function add_registrations(i)
{
    if (i in at_site && tok[i - 1] == ")" && tok[i] !~ /^(const|let)$/) surround(i, statement_end(i), "{" at_site[i], "}")
    else if (i in at_site) before[i] = before[i] at_site[i]
}

function add_reports(i)
{
    if (i in has_scope || i in entries) begin_function(i)
    if (i in reach_end && !blank[i]) report_reach(i, reach_end[i])
    if (i in lowered_for) surround(i, i, "vt$.lowered(", "," lowered_for[i] ")")
    if (i in is_binding) surround(i + 1, mate[i] - 1, "...vt$.bound(" line[i] ",", ")")
    if (i in deleted_from) surround(i + 1, deleted_from[i], " vt$.deletable(", ")")
}
