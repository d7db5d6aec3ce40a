# SPDX-License-Identifier: Apache-2.0
#
# awk -f LANGUAGE/changes.awk -f unstored.awk FILE
#
# C and Rust copy values without telling the SDK. changes.awk therefore takes from
# the compiler's output what each function calls, reads, stores and changes. This
# program refuses a change of a global, and a change of a copy that is not stored.
# It follows no paths, so it needs no control flow.
#
# The nodes of the graph are functions, "reads TYPE" and "stores TYPE". changes.awk
# also sets the two cures, and `methods` to those that are no views. It may give a
# change a `condition`, which is a further node that the method must reach, and the
# `changed_variable`, which `is_passed` if its function uses it as a whole.

function edge(from, to) {
    if (!is_edge[from, to]++) targets[from, ++degree[from]] = to
}

# The type is empty for a global. Returns the number of the change.
function add_change(function_name, type, where) {
    changed_in[++changes] = function_name
    changed_type[changes] = type
    changed_at[changes] = where
    return changes
}

function refuse(where, text) {
    if (!is_refused[where]++) print where ": error: " text
    status = 1
}

function reach(node, reached,    i) {
    if (node in reached) return
    reached[node] = 1
    for (i = degree[node]; i > 0; i--) reach(targets[node, i], reached)
}

# A method that reaches "deletes" may have no row left to store the copy in.
function is_stored(i, reached) {
    if (!(("stores " changed_type[i]) in reached)) return 0
    return !(i in changed_variable) || changed_variable[i] in is_passed || "deletes" in reached
}

function check(method,    reached, i, type) {
    split("", reached)
    reach(method, reached)
    for (i = 1; i <= changes; i++) {
        if (!(changed_in[i] in reached) || i in condition && !(condition[i] in reached)) continue
        type = changed_type[i]
        if (type == "") {
            refuse(changed_at[i], "UnstoredChange: this global is reset for every call, so a " \
                "change by `" method "` is lost. " global_cure)
        } else if (("reads " type) in reached && !is_stored(i, reached) &&
                   method !~ /^migrate.*[vV][0-9]+$/) { # The node stores a converter's result.
            refuse(changed_at[i], "UnstoredChange: this changes a copy of a stored `" type \
                "`, and `" method "` does not store it. " copy_cure)
        }
    }
}

END {
    for (m = 1; m in methods; m++) check(methods[m])
    exit status
}
