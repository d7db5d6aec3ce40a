# SPDX-License-Identifier: Apache-2.0
#
# Shows parts/globals.js what no running program can see by itself: the variables of
# closures, private fields, and the assignments to them. That part decides during a call
# whether a variable dates from loading, and whether its value has changed.

BEGIN { MUTATOR = "^(add|clear|copyWithin|delete|fill|pop|push|reverse|set|shift|sort|splice|unshift)$" }

# ---- Finding ----

function is_postfix(i) { return ends_value(i - 1) && !starts_body(i) && line[i - 1] == line[i] }

function is_element(first, last) { return tok[first - 1] ~ /^([[{,:]|\.\.\.)$/ && tok[last + 1] ~ /^[]},=]$/ }

# The first bracket of the outermost pattern that has the expression as a target, as in `[a, b] = [b, a]`, or 0.
function pattern_around(first, last,    found)
{
    while (is_element(first, last) && tok[outer[first]] ~ /^[[{]$/) {
        last = mate[first = outer[first]]
        if (ends_value(first - 1) && tok[first - 1] != "}" && !starts_body(first)) break
        if (tok[last + 1] ~ /^(=|of|in)$/) found = first
    }
    return found
}

# Is the expression from `first` to `last` assigned to? Sets `from` and `to` to the whole assignment.
function is_assigned(first, last,    pattern)
{
    from = first
    to = last + 1
    if (tok[to] ~ /^(\+\+|--)$/ && is_postfix(to)) return 1
    if (tok[first - 1] ~ /^(\+\+|--)$/ && !is_postfix(first - 1)) {
        from--
        return --to
    }
    if ((pattern = pattern_around(first, last))) {
        if (pattern in declarator_end || outer[pattern] in function_at) return 0
        last = mate[from = pattern]
    }
    return tok[last + 1] ~ ASSIGNMENT && (to = expression_end(last + 2))
}

function is_root(i) { return word[i] && tok[i] != "name" && tok[i - 1] != "new" && !(tok[i] in LEADING || tok[i] in CONTROL) }

# The end of the a.b.c at token i.
function path_end(i)
{
    while (tok[i + 1] == ".") i += 2
    return i
}

function text_of(first, last,    all)
{
    while (first <= last) all = all text[first++]
    return all
}

# Token i names a variable of the outer function f, or of the module.
function find_assignment(i, f,    last)
{
    # Of the objects, only globalThis and those of packages are not frozen.
    last = !foreign[i] && (f < 0 || !f && text[i] in package_variable) ? path_end(i) : i
    if (continues(last) || !is_assigned(i, last)) return
    assignments[from] = assignments[from] " " i
    assignment_end[from] = to
    target_end[i] = last
    scope_at[i] = f > 0 ? f : 0
    is_variable[scope_at[i], text[i]] = 1
    if (f > 0) has_scope[f] = 1
    if (tok[from] !~ /^[[{]$/ && (from < i || tok[i + 1] ~ /^(\+\+|--|[-+]=)$/ || text[i + 2] == text[i])) {
        is_counting[i] = is_counted[scope_at[i], text[i]] = 1
    }
}

function find_globals(    i, f)
{
    for (i = 1; i <= n; i++) {
        if (!word[i] || tok[i] == "name" || !owner[i] || i in binds || is_key(i)) continue
        if (outer[i] in is_class && (tok[i - 1] ~ /^([;{}]|static)$/ || starts_statement(i))) continue
        f = declarer(i)
        # The default of a parameter cannot see the scope, which the body declares.
        if (f == owner[i] || f > i || f < 0 && text[i] != "globalThis") continue
        if (!foreign[i] || has_packages && !is_cache_name(text[i])) is_captured[f, text[i]] = 1
        declared_in[i] = f
        find_assignment(i, f)
    }
    for (i = 1; i <= n; i++) {
        if (tok[i] == "return" && tok[i + 1] !~ /^[;}]$/) result[owner[i]] = tok[i + 2] == ";" ? text[i + 1] : "0"
        if (tok[i] == "=>" && tok[i + 1] != "{") result[i] = "0"
        if (i in binds && (tok[i + 1] != "=" || text[i + 2] ~ /^(null|void)$/)) starts_empty[declarer(i), text[i]] = 1
        if (i in binds && tok[i + 1] == "=" && text[i + 2] ~ /^[0-9]/) starts_as_number[declarer(i), text[i]] = 1
        if (!(i in binds) || !((declarer(i), text[i]) in is_captured)) continue
        if (owner[i] || outer[binds[i]]) captured[binds[i]] = captured[binds[i]] text[i] ","
    }
}

# ---- What is added to the source ----

function keeping(i) { return "vt$.keep?.(" (!foreign[i]) "," captured[i] ")" }

function scope_name(f) { return f ? "vt$s" f : "vt$.module" }

# Does the function return more than what it was called on or has set, as a setter may?
function has_result(f, name) { return f in result && result[f] != "this" && result[f] != name }

# Sets up a function whose parameters start at token i.
function begin_function(i,    f, code)
{
    f = function_at[i]
    if (f in has_scope) code = "const vt$s" f "=vt$.scope?.();"
    if (i in captured) code = code keeping(i) ";"
    if (code != "") entry[f] = code
}

function add_entry(f)
{
    if (tok[f] == "{") after[f] = after[f] entry[f]
    else if (tok[f + 1] == "{") after[f + 1] = after[f + 1] entry[f]
    else if (f in is_async) before[f] = substr(before[f], 1, length(before[f]) - length("return(")) entry[f] "return("
    else surround(f + 1, last_of[f], "{" entry[f] "return(", ")}")
}

# A counter starts as a number. If a call sets it before it counts, it is scratch, as a parser's position is.
function role_of(i,    variable)
{
    if (!foreign[i]) return "own"
    variable = scope_at[i] SUBSEP text[i]
    if (tok[i + 1] ~ /^(\?\?|\|\|)=$/) return "scratch"
    if (variable in is_counted) return i in is_counting && variable in starts_as_number ? "counter" : "scratch"
    if (!has_result(owner[i], text[i])) return "setting"
    return (owner[i], text[i]) in has_looked ? "cache" : "byproduct"
}

function assignment_report(i,    scope, path)
{
    scope = scope_name(scope_at[i])
    path = text_of(i, target_end[i])
    return sprintf("%s&&!%s[\"%s\"]&&vt$.assigns(%s,\"%s\",%d,()=>%s,\"%s\")",
                   scope, scope, path, scope, path, line[i], path, role_of(i))
}

# Only a bundle is sure to have the semicolons that a parenthesis at the start of a line needs.
function report_assignments(first,    list, count, k, code)
{
    count = split(assignments[first], list, " ")
    for (k = 1; k <= count; k++) code = code (k > 1 ? "," : "") assignment_report(list[k] + 0)
    surround(first, assignment_end[first], (is_bundle ? "((" : " vt$.after((") code "),", ")")
}

function report_field(first, last, name, reader)
{
    surround(first, last, " vt$.assignsField(", sprintf(",\"%s\",%d,(vt$o)=>%s)", name, line[last], reader))
}

# An older esbuild moves the private fields of some classes into WeakMaps, and calls its helpers.
function report_private_assignment(i,    last, field)
{
    if (tok[i] ~ /^__private(Add|Set|Wrapper)$/ && tok[i + 1] == "(") {
        last = expression_end(i + 2)
        field = text[last + 2]
        if (tok[i] == "__privateAdd") {
            surround(i, mate[i + 1], "(", ",vt$.fields?.(" text[i + 2] ",(o)=>[" field ".get?.(o)]," (!foreign[i]) "))")
        } else if (!foreign[i]) {
            report_field(i + 2, last, field, "__privateGet(vt$o," field ")")
        }
        return
    }
    if (foreign[i]) return
    for (last = i; tok[last + 1] ~ /^[.([]$/;) last = tok[last + 1] == "." ? last + 2 : mate[last + 1]
    if (last > i && text[last] ~ /^#/ && is_assigned(i, last)) report_field(i, last - 2, text[last], "vt$o." text[last])
}

# Private fields can be read only inside their class. An arrow may be all that holds its object.
function report_fields(body,    i, fields, is_own, has_arrow, code)
{
    is_own = !foreign[body]
    for (i = body + 1; i < mate[body]; i++) {
        if (tok[i] == "=>") has_arrow = is_own
        if (outer[i] != body || tok[i] !~ /^#/ || !is_own && is_cache_name(text[i])) continue
        if (tok[i + 1] !~ /^[=;}]$/ && !starts_statement(i + 1)) continue
        fields[tok[i - 1] == "static"] = fields[tok[i - 1] == "static"] "o." text[i] ","
    }
    if (0 in fields || has_arrow) code = ";#vt$=vt$.fields?.(this,(o)=>[" fields[0] "]," is_own ")"
    if (1 in fields) code = code ";static{vt$.fields?.(this,(o)=>[" fields[1] "]," is_own ")}"
    before[mate[body]] = before[mate[body]] code
}

# A statement such as `dayjs.locale('de');` calls a package, or a global object that
# may come from one, only for its effect.
function report_command(i,    root, last)
{
    if (tok[i - 1] !~ /^[;{}]$/ && !starts_body(i) || tok[outer[i]] != "{" || !owner[i]) return
    # A bundle calls the export of a CommonJS package as `(0, exports.name)(...)`.
    root = tok[i] == "await" ? i + 1 : tok[i] == "(" ? i + 3 : i
    last = operand_end(i)
    if (tok[last] != ")" || tok[last + 1] != ";") return
    if (text[root] in package_variable || word[root] && declarer(root) == 0 && tok[root + 1] ~ /^\??\.$/ ||
        text[mate[last] - 1] == "forEach" && text[mate[last] + 1] in package_variable && (tok[i] == "[" || is_root(i))) {
        surround(i, last, "vt$.command=" line[mate[last]] ",", ",vt$.command=0")
    }
}

# ---- The objects and the empty variables of packages, for parts/packages.js ----

function is_checked(first, last) { return tok[first - 1] == "typeof" || is_tested(first, last) }

function report_emptiness_test(i,    variable)
{
    variable = declared_in[i] SUBSEP text[i]
    if (!(variable in is_variable) || continues(i) || i in scope_at) return
    if (is_checked(i, i) || is_operand(i, i)) has_looked[owner[i], text[i]] = 1
    if (!(variable in starts_empty) || !is_checked(i, i)) return
    surround(i, i, "(" text[i] "??vt$.foundEmpty(" scope_name(declared_in[i]) ",\"" text[i] "\"),", ")")
}

# The source uses `member` of the object from `first` to `last`. A cache is what a function fills
# after it has looked there, on the way to a result.
function report_member(first, last, member, is_write, is_by_method,    f, object, call)
{
    object = text_of(first, last)
    f = owner[first]
    if (!is_write) has_looked[f, object, member] = 1
    if (!is_write || foreign[first] && (is_cache_name(object member) || tok[mate[f - 1] - 2] == "get" ||
        (f, object, member) in has_looked && (member != "[" || has_result(f, object)))) return
    call = sprintf(",%d,%d,%d)", line[first], !foreign[first], is_by_method)
    # Most writes of a package are to new objects, and a call before each would add much gas.
    if (!foreign[first] || first in declared_in) surround(first, last, " vt$.changes(", call)
    else if (object !~ /[[(]/) surround(first, last, "(vt$.command&&vt$.changes(" object call ",", ")")
}

# Follows a chain such as a.b[c].push(d) from its first token.
function report_writes(i,    last, object, member)
{
    if (!is_root(i) || !owner[i] || outer[i] in is_class || tok[i] ~ /^(of|super)$/) return
    if (tok[i] ~ /^__private[GS]et$/ && tok[i + 1] == "(" && (tok[i] ~ /Set/ || is_checked(i, mate[i + 1]))) {
        last = expression_end(i + 2)
        report_member(i + 2, last, text[last + 2], tok[i] ~ /Set/)
    }
    if (tok[i] ~ /^(Object|Reflect)$/ && tok[i + 3] == "(" && tok[i + 4] !~ /^([[{]|\.\.\.)$/ &&
        text[i + 2] ~ /^(assign|defineProperty|defineProperties|deleteProperty|set)$/) writes_argument[i + 4] = 1
    for (last = i; tok[last + 1] ~ /^[.([]$/;) {
        object = last
        last = tok[last + 1] == "." ? last + 2 : mate[last + 1]
        member = tok[last] == "name" ? text[last] : "["
        if (tok[last] == ")") continue
        if (tok[last + 1] == "(" && member ~ MUTATOR) return report_member(i, object, "[", 1, 1)
        if (tok[last + 1] == "(" && member ~ /^(get|has|includes|indexOf)$/) report_member(i, object, "[")
    }
    if (i in writes_argument && last == expression_end(i)) report_member(i, last, "[", 1)
    else if (last == i && tok[i - 1] == "in") report_member(i, i, "[")
    else if (last == i || tok[last] == ")" || tok[last + 1] ~ /^(\?\?|\|\|)=$/ && foreign[i]) return
    else if (tok[i - 1] == "delete" || is_assigned(i, last)) report_member(i, object, member, 1)
    else if (member == "[" || is_checked(i, last)) report_member(i, object, member)
}

function add_global_checks(i)
{
    if (i in is_class) report_fields(i)
    else if (i in function_at) begin_function(i)
    if (i in entry) add_entry(i)
    if (i in assignments) report_assignments(i)
    if (foreign[i] && !has_packages) return
    if (is_bundle && !foreign[i] && text[i] !~ /^__/) report_command(i)
    if (foreign[i] && i in declared_in) report_emptiness_test(i)
    if (i in captured && i in declarator_end && tok[outer[i]] != "(") {
        surround(i, declarator_end[i], "", ",vt$k" i "=" keeping(i))
    }
    if (!foreign[i] && tok[i] == "name" && text[i] == "bind" && tok[i + 1] == "(" && mate[i + 1] > i + 2) {
        surround(i + 2, mate[i + 1] - 1, "...vt$.bound(", ")")
    }
    if (is_root(i)) report_private_assignment(i)
}
