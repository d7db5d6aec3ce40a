# SPDX-License-Identifier: Apache-2.0
#
# Finds where the source uses a cell, a map or an event as if it were a plain value.
# A running program cannot notice `if (this.approved)`. This file knows only the names
# of fields, so parts/fields.js decides which of them belong to the SDK.

BEGIN {
    set_of("at delete emit entries get has index page range set storedAs unique", FIELD_METHOD)
    set_of("forEach keys values", MAP_METHOD)
}

# A bundler may write a field as `define(this, "name", cell())`.
function find_made_field(i)
{
    if (!word[i + 2] || tok[i + 3] !~ /^[(.]$/) return
    if (tok[i + 1] == "=" && (outer[i] in is_class || tok[i - 2] == "this")) is_made[text[i]] = 1
    if (tok[i] == "0" && tok[i - 2] == "this") is_made[substr(text[i], 2, length(text[i]) - 2)] = 1
}

# Returns the body of the class whose instance is the `this` at token i, or 0.
function class_of_this(i,    f)
{
    for (f = owner[i]; f && tok[f] == "=>";) f = parent[f]
    if (!f || f in is_class) return f
    return outer[f] in is_class && tok[mate[f - 1] - 2] != "static" ? outer[f] : 0
}

# Is the expression from `first` to `last` tested, calculated with, or enumerated?
function is_plain_use(first, last)
{
    # The SDK's own properties exist, so a running program takes them for the record's.
    if (tok[last + 1] == "." && text[last + 2] ~ /^(name|created|types|home|indexes)$/) return 1
    if (tok[first - 1] == "typeof" || continues(last)) return tok[last + 1] == "("
    if (is_operand(first, last) || tok[first - 1] == "in" || tok[last + 1] ~ /^(\?|\?\?|&&|\|\|)$/) return 1
    if (tok[last + 1] != ")" || tok[first - 1] !~ /^(\(|&&|\|\|)$/) return 0
    first = mate[++last]
    if (tok[first - 1] ~ /^(if|while|switch|Boolean)$/) return 1
    if (tok[first - 3] == "Object") return text[first - 1] ~ /^(keys|values|entries)$/
    return !ends_value(first - 1) && !continues(last) && is_plain_use(first, last)
}

function is_ordinary_use(i)
{
    if (tok[i + 1] == ".") return text[i + 2] in FIELD_METHOD || text[i + 2] in MAP_METHOD && tok[i + 3] == "("
    return tok[i + 1] == "=" || tok[i - 3] == "of" && tok[i + 1] == ")"
}

function find_field_use(i,    body)
{
    if (tok[i] == "this" && (tok[i + 1] == "[" || tok[i - 1] == "=" && tok[i - 2] == "}")) shares_fields = 1
    if (tok[i] != "name" || !(text[i] in is_made) || is_ordinary_use(i)) return
    shares_fields = 1
    if (tok[i - 2] == "this" && (body = class_of_this(i - 2)) && is_plain_use(i - 2, i)) {
        plain_uses[body] = plain_uses[body] sprintf("[\"%s\",%d],", text[i], line[i])
    }
}

# Is the method at token i called in a statement such as `this.rows.set(key, row);`?
function drops_result(i,    after)
{
    if (tok[i + 1] != "(") return 0
    after = mate[i + 1] + 1
    while (tok[i] == "name") i -= 2
    if (!word[i] || outer[i] && tok[outer[i]] != "{") return 0
    return (tok[i - 1] ~ /^([;{})]|else)$/ || starts_statement(i)) && (tok[after] ~ /^[;}]$/ || starts_statement(after))
}

# Without aliases, only `this.field` can be a cell or a map.
function find_used_result(i)
{
    if (text[i] !~ /^["']?(set|delete)["']?$/ || tok[i] == "delete" && tok[i + 1] != ":") return
    if (tok[i] == "name" ? has_aliases || text[i - 2] in is_made : has_aliases && !foreign[i]) {
        if (tok[i] != "name" || !drops_result(i)) uses_results = 1
    }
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
    if (k > i) deleted_from[i] = k
}

function guard_deletion(i)
{
    if (shares_fields && i in deleted_from) surround(i + 1, deleted_from[i], " vt$.deletable(", ")")
}

# Sets shares_fields unless the source only calls the methods that its fields have.
function find_plain_uses(    i, body)
{
    for (i = 1; i <= n; i++) if (!foreign[i]) find_made_field(i)
    for (i = 1; i <= n; i++) if (!foreign[i]) find_field_use(i)
    for (i = 1; i <= n; i++) if (!foreign[i] && owner[i] && tok[i] == "delete") find_deletion(i)
    for (body in plain_uses) {
        before[mate[body]] = before[mate[body]] ";static{vt$.plainUses(this,[" plain_uses[body] "])}"
    }
}
