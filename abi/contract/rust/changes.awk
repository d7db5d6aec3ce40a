# SPDX-License-Identifier: Apache-2.0
#
# Reads rustc's MIR for ../unstored.awk, and refuses events and errors that are
# dropped. A function is known by the last part of its path, and includes its
# closures. Variables are numbered: _0 is the result, and the parameters follow.

BEGIN {
    copy_cure = "Change the entry from get_mut or entry, store the copy with set, or change a clone."
    global_cure = "Keep it in storage, or pass the value as an argument."
}

function without_paths(type) {
    gsub(/[a-z_0-9]+::/, "", type)
    return type
}

function without_generics(text) {
    gsub(/->/, "", text)
    while (gsub(/(::)?<[^<>]*>/, "", text)) {}
    return text
}

function variable_of(text) { return match(text, /_[0-9]+/) ? body substr(text, RSTART, RLENGTH) : "" }

# Also links the types inside of lists and optionals.
function link_type(from, verb, type) {
    do edge(from, verb type); while (sub(/^(Vec|Option)</, "", type) && sub(/>$/, "", type))
}

function declare(variable, type,    verb) {
    type_of[variable] = type = without_paths(type)
    if (record != "" && sub(/^&/, "", type)) link_type("stores " record, "stores ", type)
    verb = type ~ /^&mut / ? "stores " : "reads "
    if (sub(/^&(mut )?(Cell<|(Map|Index)<(\([^)]*\)|[^,]*), )/, "", type) && sub(/>$/, "", type)) {
        link_type(current, verb, type)
    }
}

# Numbers have no parts, and a reference to a list may point into any record.
function change(target,    variable, type) {
    type = type_of[variable = variable_of(target)]
    if (is_own[variable] || type ~ /^&mut (Vec<|String$)/) return
    sub(/^&mut /, "", type)
    if (sub(/^Option</, "", type)) sub(/>$/, "", type)
    if (type !~ /^[A-Z]/) return
    add_change(current, type, place)
    if (type == type_of[variable]) changed_variable[changes] = variable
}

# Is this the value of a literal, a clone or a constructor, and so no copy from storage?
function makes_own(value, callee, type) {
    if (value ~ /^((move|copy) )?_[0-9]+;|^&mut /) return is_own[variable_of(value)]
    if (callee == "") return value ~ /^[A-Za-z_0-9:]+ [{]/
    return type !~ /^&/ && callee !~ /::(unwrap|expect)|^vtchain::(Map|Cell)::/ && (callee ~ /^::|::new$/ || is_library(callee))
}

function is_library(callee) { return callee ~ /^(std|core|alloc|slice|vtchain|Option|Result|Vec|String)::/ }

function assign(target, value,    variable, callee, rest) {
    variable = variable_of(target)
    if (value ~ /\) -> /) callee = without_generics(value)
    sub(/\(.*/, "", callee)
    if (target ~ /^\(/) change(target)
    else if (target ~ /^_/) is_own[variable] = makes_own(value, callee, type_of[variable])
    if (value ~ /^&mut /) change(value)
    if (target ~ /^discriminant/ || value ~ /^[A-Za-z_0-9:]+( [{]|;)/ || callee ~ /::because$/) {
        made[++made_count] = variable
        made_at[made_count] = place
    }
    for (rest = value; match(rest, /_[0-9]+/); rest = substr(rest, RSTART + RLENGTH)) {
        is_used[variable_of(rest)] = 1
        if (substr(rest, RSTART + RLENGTH, 1) != ".") is_passed[variable_of(rest)] = 1
    }
    if (value ~ /^const [{]alloc[0-9]+: (\*mut |&.*(Atomic|Mutex<|RwLock<))|^[a-z:]*LocalKey::<[a-z:]*(Ref)?Cell</) {
        add_change(current, "", place)
    }
    # A function that is passed as a value appears in braces.
    for (rest = value; match(rest, /[A-Za-z_0-9]+[}]/); rest = substr(rest, RSTART + RLENGTH)) {
        edge(current, substr(rest, RSTART, RLENGTH - 1))
    }
    if (callee ~ /^vtchain::(Map|Cell)::remove$/) edge(current, "deletes")
    if (callee == "" || is_library(callee)) return
    sub(/.*::/, "", callee)
    edge(current, callee)
    if (current == "vt_call") invoked[++invokers] = callee
}

/^(static|const|promoted)/ { current = "" }
/^fn / {
    body++
    current = without_generics(substr($0, 4))
    sub(/(::[{]closure.*|\(.*)/, "", current)
    sub(/.*::/, "", current)
    if (/\(_1: &mut /) is_mutating[current] = 1
    # The derived writer of a record tells the types of its fields.
    record = current == "write" && /_2: &mut [a-z:]*Writer\)/ ? without_paths($(NF - 6)) : ""
    gsub(/[&,]/, "", record)
    sub(/\) -> .*/, "")
    for (n = split($0, parameters, /[( ]_[0-9]+: /); n > 1; n--) {
        sub(/,$/, "", parameters[n])
        declare(body "_" (n - 1), parameters[n])
        # The caller's borrow counts as the change, unless the caller is a library.
        is_own[body "_" (n - 1)] = !/[{]closure/
    }
    is_used[body "_0"] = is_passed[body "_0"] = 1
}

current != "" && match($0, / \/\/ .*scope [0-9]+ at /) {
    location = substr($0, RSTART + RLENGTH)
    $0 = substr($0, 1, RSTART)
    sub(/^ +/, "")
    sub(/ +$/, "")
    # A line inside of a library's macro would not help.
    if (location !~ /^(\/|vtchain\/|no-location)/) place = location
    sub(/:[0-9]+: [0-9]+:[0-9]+.*/, "", place)
    if ($1 == "let") declare(variable_of($0), substr($0, index($0, ": ") + 2, length($0) - index($0, ": ") - 2))
    else if (/^Deinit/) is_own[variable_of($0)] = 1
    else if ((n = index($0, " = "))) assign(substr($0, 1, n - 1), substr($0, n + 3))
    if (match($0, /<[A-Za-z_0-9:]+ as [a-z:]*(Events|Errors)>::declare/)) {
        split(without_paths(substr($0, RSTART + 1)), words, " ")
        dropped[words[1]] = words[3] ~ /^Events/ ? "event is dropped; pass it to emit" : dropped["Error"]
    }
}

BEGIN { dropped["Error"] = "error is dropped; return it in Err" }

END {
    for (n = 1; n <= invokers; n++) if (invoked[n] in is_mutating) methods[++method_count] = invoked[n]
    for (n = 1; n <= made_count; n++) {
        if (type_of[made[n]] in dropped && !(made[n] in is_used)) refuse(made_at[n], "this " dropped[type_of[made[n]]])
    }
}
