# SPDX-License-Identifier: Apache-2.0
#
# Finds the variables and fields of the contract's own source that could be
# mistaken for storage, and shows them to parts/state.js.

BEGIN {
    set_of("add clear delete fill pop push reverse set shift sort splice unshift", CHANGING)
    set_of("cell event map remote", SDK_FIELD)
    ASSIGNMENT = "^(\\*\\*|<<|>>>?|&&|\\|\\||\\?\\?|[-+*/%&|^])?=$"
}

function note_name(i) { if (word[i] && !(text[i] in changed)) changed[text[i]] = line[i] }

# Notes the first two names of a chain such as a.b[c].d, which ends at token i.
function note_change(i,    end)
{
    while (closes(i) || tok[i] == "name" || tok[i] ~ /^\??\.$/) {
        if (closes(i) && (starts_statement(mate[i]) || tok[i] == "}" ||
                          !ends_value(mate[i] - 1) && tok[mate[i] - 1] != "?.")) {
            end = i
            for (i = mate[i]; i < end; i++) note_name(i)
            return
        }
        i = closes(i) ? mate[i] - 1 : i - 1
    }
    if (tok[i - 1] ~ /^(const|let|var)$/) return
    note_name(i)
    if (tok[i + 1] == ".") note_name(i + 2)
}

function is_postfix(i)
{
    if (tok[i] == "delete" || tok[i - 1] == ")" && tok[mate[i - 1] - 1] in CONTROL) return 0
    return ends_value(i - 1) && line[i - 1] == line[i]
}

function find_change(i)
{
    # In a class or among parameters, = only gives a first value.
    if (tok[i] == "=" && (owner[i] in is_class || i < owner[i])) return
    if (tok[i] ~ ASSIGNMENT) {
        note_change(i - 1)
        if (tok[i - 3] == "this") has_state = 1
    } else if (tok[i] == "++" || tok[i] == "--" || tok[i] == "delete") {
        note_change(is_postfix(i) ? i - 1 : operand_end(i + 1))
    } else if (tok[i] == "name" && tok[i + 1] == "(") {
        if (text[i] in CHANGING) note_change(i - 2)
        if (text[i] == "assign") note_change(operand_end(i + 2))
    }
}

function is_constant(i)
{
    if (tok[i] == "-") i++
    return tok[i] ~ /^(0|`|true|false|null|async|class|function)$/ ||
           tok[(tok[i] == "(" ? mate[i] : i) + 1] == "=>"
}

# `when` says which calls compare it: "always", "if small" or "if reached".
function add_variable(name, at, path, when)
{
    variables = variables sprintf("[\"%s\",%d,()=>%s,\"%s\"],", name, at, path, when)
}

# Token i declares a name at the top level.
function find_variable(i,    name, may_hold_objects)
{
    name = text[i]
    may_hold_objects = outer[i] || tok[i + 1] != "=" || !is_constant(i + 2)
    if (name in changed || may_hold_objects) {
        add_variable(name, name in lowered_at ? lowered_at[name] : line[i], name,
                     name in is_loading ? "if small" : "if reached")
    } else {
        is_settled[name] = 1
    }
    if (!may_hold_objects) is_code[name] = 1
}

# The top level can give a class or a function properties, as in `Shop.total = 0`.
function find_property(i)
{
    if (!(text[i] in is_code) || tok[i] == "name" || tok[i + 1] != "." || tok[i + 3] != "=") return
    if (text[i + 2] ~ /^(methods|types|prototype)$/) return
    add_variable(text[i + 2], line[i], text[i] "." text[i + 2], text[i + 2] in changed ? "always" : "if reached")
    is_field[text[i + 2]] = 1
}

function find_top_level(i)
{
    if (i in binds && !site_of[i] && !(i in is_namespace)) find_variable(i)
    if (!outer[i] && word[i] && tok[i - 1] ~ /^(class|function)$/ && tok[i] != "extends" && tok[i - 2] != "=") {
        is_code[text[i]] = 1
        if (text[i] in changed) add_variable(text[i], line[i], text[i], "always")
    }
    if (!owner[i]) find_property(i)
}

# `delete this.rows[key]` would succeed, and leave the row.
function find_deletion(i,    end, k)
{
    # A key or a field can have the name delete.
    if (tok[i + 1] ~ /^[:=;]$/) return
    end = operand_end(i + 1)
    while (tok[i + 1] == "(" && mate[i + 1] == end && operand_end(i + 2) == end - 1) {
        i++
        end--
    }
    for (k = i + 1; k <= end; k++) if (tok[k] ~ /^(\?\.|super|await)$/) return
    k = tok[end] == "]" ? mate[end] - 1 : tok[end] == "name" ? end - 2 : i
    if (k <= i) return
    deleted_from[i] = k
    has_state = 1
}

# Private fields can be read only inside their class, so this adds a block to it.
function find_fields(body,    i, is_static, readers)
{
    for (i = body + 1; i < mate[body]; i++) {
        if (opens(i)) {
            i = mate[i]
        } else if (word[i] && (tok[i + 1] ~ /^[=;}]$/ || starts_statement(i + 1))) {
            is_static = tok[i - 1] == "static"
            if (text[i] ~ /^#/ || is_static && text[i] !~ /^(methods|types)$/) {
                readers = readers sprintf("[\"%s\",%d,%d,(o)=>o.%s],", text[i], line[i], is_static, text[i])
                if (!is_constant(i + 2)) is_field[text[i]] = 1
            } else if (!is_static && !(tok[i + 2] in SDK_FIELD) && !is_constant(i + 2)) {
                has_state = is_field[text[i]] = 1
                declared = declared sprintf("[\"%s\",%d],", text[i], line[i])
            }
            if (tok[i + 1] == "=") i = expression_end(i + 2)
        }
    }
    if (readers == "") return
    before[mate[body]] = ";static{vt$.fields(this,[" readers "])}"
    has_state = 1
}

# An older esbuild moves the private fields of some classes into WeakMaps.
function find_lowered_field(i)
{
    if (tok[i] != "__privateAdd" || tok[i + 1] != "(" || tok[i + 3] != ",") return
    lowered_for[i + 4] = text[i + 2]
    lowered_at[text[i + 4]] = line[i]
}

function find_state(    i)
{
    for (i = 1; i <= n; i++) {
        if (foreign[i]) continue
        find_declarations(i)
        if (owner[i]) find_change(i)
        if (owner[i] && tok[i] == "delete") find_deletion(i)
        if (i in is_class) find_fields(i)
        if (is_bundle) find_lowered_field(i)
    }
    find_loading()
    for (i = 1; i <= n; i++) if (!foreign[i]) find_top_level(i)
    if (is_bundle) find_package_state()
    for (i = 1; i <= n; i++) if (!foreign[i]) find_use(i)
    find_registrations()
}

# Returns the statement that ends the module, or "" if nothing needs watching.
function state_statement(    i, name, changes)
{
    if ("globalThis" in changed) add_variable("globalThis", changed["globalThis"], "globalThis", "always")
    if (variables == "" && !has_state) return ""
    # The order of `for (name in changed)` would depend on the version of awk.
    for (i = 1; i <= n; i++) {
        name = text[i]
        if (word[i] && name in changed) {
            changes = changes sprintf("[\"%s\",%d],", name, changed[name])
            delete changed[name]
        }
    }
    return ";vt$.variables([" variables "],[" changes "],[" declared "]);"
}
