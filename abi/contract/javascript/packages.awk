# SPDX-License-Identifier: Apache-2.0
#
# Shows parts/packages.js the state of npm packages: the variables that the contract's
# own source names, the private fields of their classes, and their counters.
# effects.awk finds the variables that their functions change.

function find_package_variables(    i)
{
    for (i = 1; i <= n; i++) if (foreign[i]) find_declarations(i)
    for (i = 1; i <= n; i++) {
        # The importing file declares the namespace of a CommonJS package.
        if (!outer[i] && tok[i + 2] == "__toESM" && tok[i + 1] == "=") package_variable[text[i]] = is_namespace[i] = 1
        if (!foreign[i] || !word[i]) continue
        if (i in binds && !site_of[i]) package_variable[text[i]] = 1
        if (!outer[i] && tok[i - 1] ~ /^(class|function)$/ && tok[i - 2] != "=") {
            package_variable[text[i]] = is_declared[0, text[i]] = 1
        }
        if (i in binds && tok[outer[i]] != "(" && tok[i - 1] ~ /^(let|var|,)$/ && is_number(i)) {
            number_at[binds[i], text[i]] = i
        }
    }
}

function is_number(i)
{
    return tok[i + 1] == "=" && text[i + 2] ~ /^[0-9]/ && expression_end(i + 2) == i + 2 &&
           (!outer[i] || tok[outer[i]] == "{" && tok[mate[outer[i]] + 1] != "=")
}

# Returns the declaration of the number that token i names, if an outer function has it.
function outer_number(i,    f, at)
{
    for (f = owner[i]; f && !((f, text[i]) in is_declared);) f = parent[f]
    if (f == owner[i] || !((f, text[i]) in number_at)) return 0
    at = number_at[f, text[i]]
    return !outer[at] || outer[at] < i && i < mate[outer[at]] ? at : 0
}

function find_counting(i,    at, first, last)
{
    first = last = i
    if (tok[i - 1] ~ /^(\+\+|--)$/ && !is_postfix(i - 1) && !continues(i)) first--
    else if (tok[i + 1] ~ /^(\+\+|--)$/ && is_postfix(i + 1)) last++
    else if (tok[i + 1] ~ /^[-+]?=$/ && tok[i - 1] !~ /^[,[]$/ && !(outer[i] in is_class)) last = expression_end(i)
    if (first == last || !(at = outer_number(i))) return
    count_end[first] = last
    counter_of[first] = at
    if (tok[i + 1] != "=" || tok[i + 2] == tok[i]) is_counting[first] = is_counter[at] = has_packages = 1
}

# Does the class fill the field that token `at` declares when it finds it empty?
function is_lazy_field(at, body,    i)
{
    for (i = body; starts_empty(at) && i < mate[body]; i++) {
        if (tok[i] == "name" && text[i] == text[at] && is_emptiness_test(i - 2, i)) return 1
    }
    return tolower(text[at]) ~ /cache|memo/
}

function find_private_fields(body,    i, readers, statics, code)
{
    for (i = body + 1; i < mate[body]; i++) {
        if (opens(i)) {
            i = mate[i]
        } else if (tok[i] ~ /^#/ && tok[i + 1] ~ /^[=;]$/ && tok[i - 1] != "static") {
            readers = readers sprintf("[\"%s\",0,0,(o)=>%s in o?o.%s:0],", text[i], text[i], text[i])
        } else if (tok[i] ~ /^#/ && tok[i + 1] ~ /^[=;]$/ && !is_lazy_field(i, body)) {
            statics = statics "()=>this." text[i] ","
        }
    }
    if (readers != "") code = "vt$.fields(this,[" readers "]);"
    if (statics != "") code = code "vt$.statics?.set(this,[" statics "])"
    if (code != "") before[mate[body]] = ";static{" code "}"
}

# A compiler may keep a private field in a WeakMap, and read it as in `__privateGet(this, _name)`.
function find_side_table(i,    name, k, is_lazy)
{
    name = text[i - 2]
    if (tok[i - 1] != "=" || tok[i - 2] == "name" || tok[i + 3] != ")" || tolower(name) ~ /cache|memo/) return
    for (k = 1; k <= n && !is_lazy; k++) {
        is_lazy = tok[k] == name && tok[k - 1] == "," && is_emptiness_test(outer[k] - 1, mate[outer[k]])
    }
    side_table[i] = is_lazy
}

# A change shows at the first line that changes the variable by name, or else that uses it.
function find_import(i,    name)
{
    name = text[i]
    if (tok[i] == "name" || !(name in package_variable) || name ~ /^__/ || name in is_imported) return
    is_imported[name] = 1
    add_variable(name, name in changed ? changed[name] : line[i], name, "if reached")
}

function find_package_state(    i)
{
    for (i = 1; i <= n; i++) {
        if (!foreign[i]) {
            if (word[i] && owner[i]) find_import(i)
            continue
        }
        if (tok[i] !~ /^__/ && tok[i] in package_variable) has_packages = has_state = 1
        if (i in is_class) find_private_fields(i)
        if (tok[i] == "new" && tok[i + 1] == "WeakMap") find_side_table(i)
        if (word[i] && owner[i] && tok[i] != "name" && !(i in binds)) find_counting(i)
    }
}

function add_package_reports(i,    report)
{
    if (i in side_table) surround(i, i + 3, "vt$.sideTable(", "," side_table[i] ")")
    if (i in is_counter) after[i + 2] = after[i + 2] sprintf(",vt$c%d=vt$.counter(\"%s\",()=>%s)", i, text[i], text[i])
    if (!(i in count_end) || !(counter_of[i] in is_counter)) return
    report = i in is_counting ? "count" : "reset"
    surround(i, count_end[i], " vt$." report "(vt$c" counter_of[i] ",", ")")
}
