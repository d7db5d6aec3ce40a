# SPDX-License-Identifier: Apache-2.0
#
# Finds the functions of npm packages that may change a package's own variables, and
# makes the contract's source tell parts/packages.js when it calls one of them.
#
# A cache is filled on the way to a result that its caller uses. An effect is all that a
# call is for if its result is discarded. So the variables of a function are those that
# it writes, and those of the functions whose results it discards or just passes on.
#
# Names are followed roughly. A wrong guess only causes a needless look-up or comparison,
# because the call itself tells which function it has got.

BEGIN {
    LINKS_MAX = 6
    # What a change means if the contract uses the function's result.
    WARNS = 1; FAILS = 2
}

# ---- Which functions a name may stand for ----

# Both ends are names or functions. A function is linked to what it returns.
function link(from, to)
{
    if (!((from, to) in is_linked)) links[from] = links[from] " " to
    is_linked[from, to] = 1
}

# The first token of the function whose parameters start at token i.
function function_start(i)
{
    if (word[i - 1] && tok[i - 2] ~ /^(function|\*)$/) i--
    while (tok[i - 1] ~ /^(async|function|\*)$/) i--
    return i
}

# Links what receives the value that starts at token i, unless that is internal as in `a._b.c`.
function link_value(i, to)
{
    if (tok[i - 2] == "name" && tok[i - 4] == "name" && text[i - 4] ~ /^_/) return
    if (tok[i - 1] == "return" || tok[i - 1] == "=>") link(owner[i - 1], to)
    else if (tok[i - 1] ~ /^[=:]$/ && word[i - 2]) link(text[i - 2], to)
}

function link_function(i,    f, start)
{
    f = function_at[i]
    start = function_start(i)
    first_of[f] = i
    link_value(start, f)
    if (tok[f] == "{" && word[i - 1] && tok[i - 1] != "function") link(text[i - 1], f)
    if (tok[start - 1] == "=" && (start - 2) in binds) function_named[parent[f], text[start - 2]] = f
    else if (start < i - 1 && tok[start - 1] ~ /^[;{}]?$/) function_named[parent[f], text[i - 1]] = f
}

function link_names(    i, last)
{
    link("default", "exports")
    for (i = 1; i <= n; i++) {
        if (i in binds) declaration[binds[i], text[i]] = i
        if (i in function_at) {
            if (!(i in is_class)) link_function(i)
        } else if (word[i] && tok[i - 1] ~ /^(return|=>|=|:)$/ && !(tok[i] in LEADING)) {
            # The locals of packages would link nearly all names.
            if (foreign[i] && owner[i] && (i - 2) in binds && tok[i - 1] == "=") continue
            for (last = i; tok[last + 1] == ".";) last += 2
            if (text[last] == "bind" && text[last + 2] == text[i] && tok[last + 3] == ")") {
                bound_end[i] = last + 3
                link_value(i, i)
            } else if (last == i || tok[i - 1] ~ /^[=:]$/) {
                link_value(i, text[last])
            }
        }
    }
}

# ---- What a function changes ----

function is_discarded(first, last,    i)
{
    if (tok[first - 1] ~ OPERATOR || tok[first - 1] == "!" || tok[outer[first]] != "{") return 0
    for (i = last + 1; tok[i] == "," || tok[i] == ":";) i = expression_end(i + 1) + 1
    if (tok[i] != ";") return 0
    for (i = first - 1; i > outer[first] && tok[i] != ";" && (tok[i] != "}" || line[i] == line[i + 1]); i--) {
        if (closes(i)) i = mate[i]
        else if (tok[i] ~ ASSIGNMENT || tok[i] ~ /^(return|throw|void|yield|=>)$/) return 0
    }
    return 1
}

function is_passed_on(first, last)
{
    return is_discarded(first, last) || tok[first - 1] ~ /^(return|=>)$/ && tok[last + 1] ~ /^[;,)}]$/
}

# The function that declares the name at token i, or -1.
function declarer(i,    f)
{
    for (f = owner[i]; !((f, text[i]) in is_declared) && !((f, text[i]) in function_named); f = parent[f]) {
        if (!f) return -1
    }
    return f
}

# May the chain from the variable at token i to token `last` change it, or give it another name?
function is_written(i, last,    k)
{
    for (k = i; k <= last; k = opens(k) ? mate[k] + 1 : k + 1) {
        if (tolower(text[k]) ~ /cache|memo/) return 0
        if (tok[k] == "name" && text[k] in CHANGING && tok[k + 1] == "(") return 1
    }
    if (tok[last] == ")") return tok[i + 1] == "." && is_discarded(i, last)
    if (tok[i - 1] == "(" && text[i - 2] ~ /^_*(assign|defineProp|extend|merge)/) return 1
    if (tok[i - 1] == "=" && (i - 2) in binds && last == i && tok[i + 1] ~ /^[;,]$/) return 1
    return tok[last] ~ /^(\+\+|--)$/ || tok[last + 1] !~ /^(\?\?|\|\|)=$/ && may_be_target(i, last)
}

function is_emptiness_test(first, last)
{
    if (tok[first - 1] ~ /^(!|typeof)$/ || tok[first - 2] == "if" && tok[last + 1] == ")") return 1
    return tok[last + 1] ~ /^(\?\?|\|\|)=?$/ || tok[last + 1] ~ /^[=!]==?$/ && tok[last + 2] ~ /^(null|void)$/
}

function starts_empty(at) { return at && (tok[at + 1] != "=" || text[at + 2] ~ /^(null|void|false)$/) }

# Sets writes[f] to a token for each outer variable that it may change, and callees[f] and has_result[f].
function read_function(f,    i, g, last, name, is_lazy, is_done)
{
    writes[f] = callees[f] = ""
    has_result[f] = tok[f] == "=>" && tok[f + 1] != "{"
    for (i = f + 1; i <= last_of[f]; i++) {
        if (i in function_at) {
            g = function_at[i]
            if (!(g in is_class) && tok[function_start(i) - 1] ~ /^[(,]$/) callees[f] = callees[f] " " g
            i = last_of[g]
            continue
        }
        if (tok[i] == "return" && tok[i + 1] != ";") has_result[f] = 1
        if (!word[i] || tok[i] == "name" || i in binds || is_key(i) || (g = declarer(i)) < 0) continue
        name = text[i]
        last = operand_end(i)
        if (tok[i + 1] == "(" && (g, name) in function_named && is_passed_on(i, mate[i + 1])) {
            # Without arguments, a call prepares something unless its caller has none either.
            if (tok[i + 2] != ")" || tok[first_of[f] + 1] == ")") callees[f] = callees[f] " " function_named[g, name]
        }
        if (g == f || name in is_done) continue
        if (is_emptiness_test(i, i) && starts_empty(declaration[g, name])) is_lazy[name] = 1
        # Making an empty variable ready is no effect, but what the function then does with it is.
        if (name in is_lazy && (last == i || outer[i] != f) || !is_written(i, last)) continue
        is_done[name] = 1
        if (!is_restarted(i, f)) writes[f] = writes[f] " " i
    }
}

# A variable that is set to a number and then counted, such as the position of a parser, is no state.
function is_restarted(i, f,    k)
{
    if (tok[i + 1] != "=" || text[i + 2] !~ /^[0-9]/ || tok[i + 3] != ";") return 0
    for (k = i + 3; k < last_of[f]; k++) {
        if (tok[k] == text[i] && (tok[k + 1] ~ /^(\+\+|--|[-+]=)$/ || tok[k - 1] ~ /^(\+\+|--)$/)) return 1
    }
    return 0
}

# Notes that the function with the line `caller` may change the variable at token i.
function add_effect(i, caller, grade,    variable)
{
    variable = declarer(i) SUBSEP text[i]
    if (!(variable in changers)) changed_at[++changed_count] = i
    changers[variable] = changers[variable] "[" caller "," grade "],"
}

function find_effects_of(f,    queue, size, is_queued, list, i, k)
{
    if (f in has_effects) return has_effects[f]
    has_effects[f] = 0
    if (f in bound_end && foreign[f] && declarer(f) >= 0) {
        add_effect(f, -f, WARNS)
        return has_effects[f] = 1
    }
    if (!(f in first_of) || !foreign[f]) return 0
    is_queued[queue[size = 1] = f] = 1
    for (i = 1; i <= size; i++) {
        if (!(queue[i] in writes)) read_function(queue[i])
        for (k = split(writes[queue[i]], list, " "); k > 0; k--) {
            if (declarer(list[k] + 0) in is_queued) continue
            add_effect(list[k] + 0, line[first_of[f]], has_result[f] ? WARNS : FAILS)
            has_effects[f] = 1
        }
        for (k = split(callees[queue[i]], list, " "); k > 0; k--) {
            if (!(list[k] in is_queued)) is_queued[queue[++size] = list[k] + 0] = 1
        }
    }
    return has_effects[f]
}

function may_have_effects(name,    queue, size, distance, list, i, k)
{
    if (name in has_effects) return has_effects[name]
    has_effects[name] = distance[queue[size = 1] = name] = 0
    for (i = 1; i <= size; i++) {
        if (queue[i] ~ /^[0-9]/ && find_effects_of(queue[i] + 0)) has_effects[name] = 1
        for (k = distance[queue[i]] < LINKS_MAX ? split(links[queue[i]], list, " ") : 0; k > 0; k--) {
            if (!(list[k] in distance)) distance[queue[++size] = list[k]] = distance[queue[i]] + 1
        }
    }
    return has_effects[name]
}

# ---- What is added to the source ----

function is_argument(first, last,    bracket)
{
    bracket = outer[first]
    return tok[first - 1] ~ /^[(,]$/ && tok[last + 1] ~ /^[),]$/ && tok[bracket] == "(" &&
           !(tok[bracket - 1] in CONTROL) && tok[bracket - 1] != "void"
}

# Token k is a name in the chain that starts at token i.
function find_package_call(i, k)
{
    if (text[k] ~ /^#/ || k > i && text[k] in LOOKUP || (k + 1) in function_at) return
    if (tok[k + 1] == "(" && may_have_effects(text[k])) {
        add_package_call(i, k == i ? i : k - 2, is_discarded(i, mate[k + 1]), k == i ? "" : text[k])
    } else if (tok[k - 1] != "?." && is_argument(i, k) && may_have_effects(text[k])) {
        # A bundle calls the export of a CommonJS package as `(0, exports.name)(...)`.
        add_package_call(i, k, tok[k + 2] == "(" && is_discarded(outer[i], mate[k + 2]), "")
    }
}

# Brackets would cut an optional chain short, so this ends with the name after `?.`.
function find_package_calls(i,    k)
{
    if (tok[i] == "this" && text[i + 2] in is_made || tok[i] == "super" || tok[i - 1] == "void") return
    for (k = i;; k += 1 + (tok[k + 1] ~ /^\??\.$/)) {
        if (word[k]) find_package_call(i, k)
        if (tok[k - 1] == "?.") return
        if (opens(k)) k = mate[k]
        if (!continues(k)) return
    }
}

function add_package_call(first, last, is_unused, key)
{
    call_count[first]++
    call_end[first, call_count[first]] = last
    call_arguments[first, call_count[first]] = "," line[last] "," (is_unused + 0) (key == "" ? "" : ",\"" key "\"")
    has_packages = has_state = 1
}

function register_changed(i,    f, at, code)
{
    f = declarer(i)
    at = declaration[f, text[i]]
    code = sprintf("vt$.variable?.(\"%s\",%d,()=>%s,[%s])", text[i], line[at ? at : i], text[i], changers[f, text[i]])
    if (at && site_of[at] > 0) at_site[site_of[at]] = at_site[site_of[at]] code ";"
    else if (f) add_entry(f, code)
    else at_site[1] = at_site[1] code ";"
}

function find_package_effects(    i)
{
    link_names()
    for (i = 1; i <= n; i++) {
        if (foreign[i] || !owner[i] || !word[i] || i < owner[i]) continue
        if (starts_operand(i) && tok[i] != "await" || tok[i - 1] == "await") find_package_calls(i)
    }
    for (i = 1; i <= changed_count; i++) register_changed(changed_at[i])
}

# The later call of a chain encloses the earlier ones.
function add_package_calls(i,    k)
{
    if (i in bound_end && i in has_effects && has_effects[i]) surround(i, bound_end[i], "vt$.numbered(-" i ",", ")")
    for (k = i in call_count ? call_count[i] : 0; k > 0; k--) {
        surround(i, call_end[i, k], "vt$.calls(", call_arguments[i, k] ")")
    }
}
