# SPDX-License-Identifier: Apache-2.0
#
# Finds the variables and fields of the contract's own source that could be
# mistaken for storage, and shows them to parts/state.js.

BEGIN {
    set_of("add clear delete fill pop push reverse set shift sort splice unshift", CHANGING)
    set_of("cell event map remote", SDK_FIELD)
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

function find_change(i)
{
    if (tok[i] ~ /^(\*\*|<<|>>>?|&&|\|\||\?\?|[-+*\/%&|^])?=$/) {
        note_change(i - 1)
        if (tok[i - 3] == "this") has_state = 1
    } else if (tok[i] == "++" || tok[i] == "--" || tok[i] == "delete") {
        note_change(ends_value(i - 1) && line[i - 1] == line[i] ? i - 1 : operand_end(i + 1))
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

# Token i is the first name of a declaration at the top level.
function find_variables(i,    end)
{
    for (;; i = end + 2) {
        end = expression_end(i)
        if (word[i]) {
            variables[++variable_count] = i
            may_hold_objects[i] = tok[i + 1] == "=" && !is_constant(i + 2)
        }
        if (tok[end + 1] != ",") return
    }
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
            } else if (!is_static && !(tok[i + 2] in SDK_FIELD) && !is_constant(i + 2)) {
                has_state = 1
                declared = declared sprintf("[\"%s\",%d],", text[i], line[i])
            }
            if (tok[i + 1] == "=") i = expression_end(i + 2)
        }
    }
    if (readers == "") return
    before[mate[body]] = ";static{vt$.fields(this,[" readers "])}"
    has_state = 1
}

function find_state(i, inside, is_top)
{
    if (inside != "") find_change(i)
    if (is_top && tok[i] ~ /^(const|let|var)$/) find_variables(i + 1)
    if (tok[i] == "class" && (word[i + 1] || tok[i + 1] == "{")) find_fields(next_brace(i))
}

# Returns the statement that ends the module, or "" if nothing needs watching.
function state_statement(    k, i, list, name, changes)
{
    for (k = 1; k <= variable_count; k++) {
        i = variables[k]
        if (may_hold_objects[i] || text[i] in changed) {
            list = list sprintf("[\"%s\",%d,()=>%s],", text[i], line[i], text[i])
        }
    }
    if ("globalThis" in changed) list = list "[\"globalThis\"," changed["globalThis"] ",()=>globalThis]"
    if (list == "" && !has_state) return ""
    # The order of `for (name in changed)` would depend on the version of awk.
    for (i = 1; i <= n; i++) {
        name = text[i]
        if (word[i] && name in changed) {
            changes = changes sprintf("[\"%s\",%d],", name, changed[name])
            delete changed[name]
        }
    }
    return ";vt$.variables([" list "],[" changes "],[" declared "]);"
}
