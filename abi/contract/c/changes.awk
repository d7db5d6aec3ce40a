# SPDX-License-Identifier: Apache-2.0
#
# Reads clang's syntax trees (-ast-dump) for ../unstored.awk. Each line is a node,
# and its indentation is its depth.

BEGIN {
    copy_cure = "Change the entry from vt_entry, store the copy with vt_put, or change a second variable."
    global_cure = "Keep it in storage, or declare it const or VT_SCRATCH."
}

# A location leaves out the file and the line if they are those of the one before.
function follow_locations(text,    location) {
    sub(/ '.*/, "", text)
    while (match(text, /(<scratch space>|[^<>, ][^<>,]*):[0-9]+:[0-9]+/)) {
        location = substr(text, RSTART, RLENGTH)
        text = substr(text, RSTART + RLENGTH)
        sub(/:[0-9]+$/, "", location)
        line = location
        sub(/.*:/, "", line)
        sub(/:[0-9]+$/, "", location)
        if (location != "line") file = location
        if (file ~ /^\.\//) place = substr(file, 3) ":" line
    }
}

# Also links the types inside of lists and optionals.
function link_type(from, verb, name) {
    do edge(from, verb name); while (sub(/_(list|optional)$/, "", name))
}

# Follows what is assigned, appended to or lent with & down to its variable.
# `wholes` lists the types on the way, and `items` those that are inside of a list.
function follow_target(    is_append) {
    is_append = kind == "VarDecl" && declared == "vt_list"
    if (is_append || kind ~ /Operator$/ && / '([-+*\/%&|^]?=|<<=|>>=|\+\+|--)'/) {
        begin_target("change", is_append)
    } else if (target == "") {
        if (/ prefix '&'/) begin_target("lend", 1)
    } else {
        if (is_part && type ~ /^[A-Za-z_0-9]+$/ && (type !~ /^vt_/ || type ~ /_list$/)) wholes = wholes " " type
        if (kind == "ArraySubscriptExpr") items = wholes
        if (kind == "MemberExpr") is_part = 1
        if (is_part && kind == "DeclRefExpr" && type ~ /^[A-Za-z_0-9]+ \*$/) {
            wholes = wholes " " substr(type, 1, length(type) - 2)
        }
        if (kind !~ /^(MemberExpr|ArraySubscriptExpr|ImplicitCastExpr|ParenExpr|UnaryOperator)$/) end_target()
    }
}

function begin_target(purpose, is_whole_changed) {
    target = purpose
    is_part = is_whole_changed
    wholes = items = ""
}

# A change through a pointer counts only if the method lends a copy.
function end_target(    n, types) {
    # The SDK's macros make these functions and this variable.
    if (current ~ /^vt_|_(read|zero)$/ || / 'vt_list' /) wholes = items = ""
    for (n = split(variable in is_own ? items : wholes, types, " "); n > 0; n--) {
        if (target == "lend") edge(current, "lends " types[n])
        else condition[add_change(current, types[n], place)] = type ~ /\*$/ ? "lends " types[n] : current
        if (target != "lend" && types[n] == type && items == "") changed_variable[changes] = variable
    }
    target = ""
}

# An expression is only read if it is loaded, measured, or seen through a const pointer.
function follow_reading() {
    if (/<LValueToRValue>/ || kind == "UnaryExprOrTypeTraitExpr" ||
        kind ~ /CastExpr$/ && type ~ /(^const [^*]*|\*const )\*$/) is_read[depth] = 1
    else if (kind ~ /^(MemberExpr|ArraySubscriptExpr|ParenExpr)$/ || /<ArrayToPointerDecay>| prefix '&'/)
        is_read[depth] = is_read[depth - 2]
    else is_read[depth] = 0
}

match($0, /[A-Z]/) {
    depth = RSTART
    $0 = substr($0, depth)
    kind = $1
    follow_locations($0)
    split($0, quoted, "'")
    type = quoted[2] in row_type ? row_type[quoted[2]] : quoted[2]
    declared = quoted[1]
    sub(/ $/, "", declared)
    sub(/.* /, "", declared)
    variable = match($0, /Var 0x[0-9a-f]+/) ? unit substr($0, RSTART + 4, RLENGTH - 4) : ""
    if (depth == 3) current = kind ~ /^(Function|Var)Decl$/ ? declared : ""
    kind_at[depth] = kind
    if (kind == "DeclRefExpr" && kind_at[depth - 2] != "MemberExpr") is_passed[variable] = 1
    follow_target()
    follow_reading()
}

kind == "TranslationUnitDecl" { unit++ }
kind == "TypedefDecl" && declared ~ /^vt_value_/ { row_type[declared] = type }
kind == "RecordDecl" { record = $(NF - 1) }
kind == "FieldDecl" { link_type("stores " record, "stores ", type) }

# A variable is the contract's own if it starts as a literal or as another variable.
initialized != "" && kind != "ImplicitCastExpr" {
    if (kind ~ /^(InitListExpr|CompoundLiteralExpr|DeclRefExpr)$/ && initialized_type == type &&
        type !~ /\*|_scan$|^struct vt_range_/) is_own[initialized] = 1
    initialized = ""
}

kind == "VarDecl" {
    last_variable = declared
    if (/ cinit$/) { initialized = unit $2; initialized_type = type }
    if ((depth == 3 || / (static|extern)( |$)/) && declared !~ /^vt_/ &&
        type !~ /^const [^*]*$|\*const ?(\[[0-9]*\])*$/) {
        global[unit $2] = declared
        if (!/ extern( |$)/) is_defined[declared] = 1
    }
}
kind == "NoDebugAttr" { is_scratch[last_variable] = 1 }

kind == "DeclRefExpr" && variable in global {
    edge(current, global[variable])
    if (!is_read[depth - 2]) global_of[add_change(current, "", place)] = global[variable]
}
kind == "DeclRefExpr" && match($0, /(Function|Var) 0x[0-9a-f]+ '[^']*/) && !(variable in global) {
    name = substr($0, RSTART, RLENGTH)
    sub(/.*'/, "", name)
    if (variable == "" || variable in is_table) edge(current, name)
}
# A constant may be a table of functions.
kind == "VarDecl" && depth == 3 { is_table[unit $2] = 1 }

# The functions that declare.h makes for a storage tell its type.
kind == "FunctionDecl" && declared ~ /^vt_(get|read_row)_/ {
    name = declared
    sub(/^vt_(get|read_row)_/, "", name)
    sub(/ *\(.*/, "", type)
    link_type(declared, "reads ", type)
    edge("vt_find_" name, "vt_get_" name)
    link_type("vt_put_" name, "stores ", type)
    edge("vt_delete_" name, "vt_put_" name)
    edge("vt_delete_" name, "deletes")
    edge("vt_entry_" name, "vt_put_" name)
}
current ~ /^vt_register_method_/ && /'VT_IS_VIEW'/ { is_view[substr(current, 20)] = 1 }
kind == "FunctionDecl" { last_variable = "" }
kind == "FunctionDecl" && declared ~ /^vt_invoke_/ { invoked[++invokers] = substr(declared, 11) }

END {
    for (n = 1; n <= invokers; n++) if (!(invoked[n] in is_view)) methods[++method_count] = invoked[n]
    # The C library's variables, such as errno, are not the contract's.
    for (n in global_of) if (!(global_of[n] in is_defined) || global_of[n] in is_scratch) changed_in[n] = ""
}
