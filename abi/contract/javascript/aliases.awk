# SPDX-License-Identifier: Apache-2.0
#
# A cell or a map can get any name, so the build cannot see all conditions that test it.
# If the source lets one escape from its field, this file passes each tested value
# through parts/aliases.js. Other sources are left alone, and pay nothing.

BEGIN { set_of("every filter find findIndex findLast findLastIndex some", WITH_PREDICATE) }

function is_field_value(i)
{
    return tok[i - 1] == "=" && text[i - 2] in is_made || tok[i - 2] == "0" && tok[i - 4] == "this"
}

function may_escape(i)
{
    if (tok[i] == "this") return tok[i + 1] != "."
    # Another object can lead to a field only if the contract or that field has escaped.
    if (tok[i] == "name" && tok[i - 2] == "this" && text[i] in is_made) return !is_ordinary_use(i)
    if (tok[i] == "name") return text[i] == "storedAs"
    # A bundler adds a number to a name that two files use.
    return tok[i] ~ /^(cell|map)[0-9]*$/ && tok[i + 1] == "(" && !(i + 1 in function_at) && !is_field_value(i)
}

function find_escapes(    i)
{
    for (i = 1; i <= n; i++) {
        if (!foreign[i] && may_escape(i)) has_aliases = shares_fields = 1
        if (foreign[i] && text[i] == "\"vtchain\"") packages_use_sdk = 1
    }
}

function starts_operand(i)
{
    if (tok[i - 1] ~ /^(\?\.|\+\+|--|await|delete|for|new|typeof|void)$/ || i in function_at || i in binds) return 0
    if (tok[i] == "(") return !ends_value(i - 1) || starts_body(i)
    if (tok[i] == "[") return !ends_value(i - 1) && continues(mate[i])
    if (!word[i] || tok[i] ~ /^(name|#.*|async|true|false|null|undefined|chain|import)$/) return 0
    return tok[i] == "await" || !(tok[i] in LEADING || tok[i] in CONTROL || tok[i] == "of" && tok[outer[i] - 1] == "for")
}

function is_package_call(bracket,    i)
{
    i = bracket - 1
    # A bundle calls the export of a CommonJS package as `(0, exports.name)(...)`.
    if (tok[i] == ")" && text[mate[i] + 1] == "0") i = mate[i] + 3
    else while (tok[i] == "name") i -= 2
    return text[i] in package_variable && !packages_use_sdk
}

# Does the bracket test its contents, list their keys, or give them to code without guards?
function is_testing(bracket, last,    i)
{
    if (tok[bracket] != "(" || bracket in function_at) return 0
    if (tok[bracket - 1] == "for") {
        for (i = bracket; i < last; i++) if (tok[i] == ";" && outer[i] == bracket) return tok[last + 1] == ";"
        return 0
    }
    if (tok[last + 1] !~ /^[),:]$/) return 0
    if (tok[bracket - 3] == "Object") return text[bracket - 1] ~ /^(keys|values|entries)$/
    return tok[bracket - 1] ~ /^(if|while|switch|Boolean)$/ || is_package_call(bracket)
}

function is_tested(first, last)
{
    if (tok[first - 1] ~ /^(!|[=!]==?|case|in)$/) return 1
    # Any other operator converts its operand, which parts/fields.js refuses.
    if (tok[first - 1] ~ OPERATOR) return 0
    return tok[last + 1] ~ /^(\?|\?\?|&&|\|\||[=!]==?)$/ || is_testing(outer[first], last)
}

function add_guards(i,    last)
{
    if (foreign[i] && !packages_use_sdk || !owner[i]) return
    if (tok[i - 1] == "(" && tok[i - 2] == "name" && text[i - 2] in WITH_PREDICATE && tok[i] !~ /^(\)|\.\.\.)$/) {
        surround(i, expression_end(i), "vt$.predicate(", ")")
    }
    if (!starts_operand(i)) return
    last = operand_end(i)
    # The methods of a field never return a storage, except for storedAs.
    if (tok[i] == "this" && text[i + 2] in is_made && text[i + 4] ~ /^(get|has)$/ && mate[i + 5] == last) return
    if (last == i && tok[i + 1] ~ /^(\?\?|&&|\|\|)=$/) {
        surround(i, expression_end(i), " vt$.after(vt$.plain(" text[i] "),", ")")
    } else if (is_tested(i, last)) {
        surround(i, last, " vt$.plain(", ")")
    }
}
