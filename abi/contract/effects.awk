# SPDX-License-Identifier: Apache-2.0
#
# awk -v language=c|rust -f effects.awk FILE...
#
# Refuses code whose effect would be lost: a change to a copy of a stored value,
# a global that is used as storage, and an event or an error that is dropped.
# Neither language lets the SDK notice these while a contract runs.
#
# The files have compiled already. This program sees only their tokens, so it
# accepts a change if any later statement could store it.

BEGIN {
    is_rust = language == "rust"
    is_checked = ENVIRON["VTCHAIN_STORED_VALUES"] != "copies"
    # Sources of release 0.2.0 have no stored_values, and must still build.
    is_strict = is_checked && ENVIRON["VTCHAIN_STORED_VALUES"] != "warn"
    way_out = " `stored_values = copies` under [contract] in contract.ini turns this check off."
    words("= += -= *= /= %= |= &= ^= <<= >>= ++ --", assigns)
    words("unwrap expect ok_or ok_or_else unwrap_or unwrap_or_else unwrap_or_default", unwraps)
    words("append as_mut clear dedup dedup_by_key drain extend extend_from_slice fill first_mut " \
        "get_mut get_or_insert get_or_insert_with insert iter_mut last_mut pop push push_str " \
        "remove resize retain retain_mut reverse sort sort_by sort_by_key sort_unstable swap " \
        "swap_remove take truncate", mutators)
    words("set try_set remove", setters)
    words("get scan", getters)
}

function words(text, set,    list, n) {
    for (n = split(text, list, " "); n > 0; n--) set[list[n]] = 1
}

function say(at, kind, text) {
    if (!said[place[at]]++) print place[at] ": " kind ": " text
    if (kind == "error") status = 1
}

# ---- Tokens: T is the text, and M the position of the matching bracket ----

function add(text) {
    # In C, the member `value` of an optional or a scan is the stored value.
    if (!is_rust && text == "value" && T[count] == "." && is_name(count - 1)) {
        delete T[count--]
        T[count] = T[count] ".value"
        return
    }
    T[++count] = text
    file = FILENAME
    sub(/^\.\//, "", file)
    place[count] = file ":" FNR
    if (text ~ /^[])}]$/) {
        M[count] = open[depth]
        M[open[depth--]] = count
    }
    parent[count] = open[depth]
    if (text ~ /^[[({]$/) open[++depth] = count
}

# Returns what follows the end of the current comment or string.
function skip(rest,    at) {
    if (closer == "quote") {
        if (!match(rest, /^([^"\\]|\\.)*"/)) return ""
        rest = substr(rest, RLENGTH + 1)
    } else {
        if (!(at = index(rest, closer))) return ""
        rest = substr(rest, at + length(closer))
    }
    closer = ""
    return rest
}

function scan(rest,    size) {
    while (rest != "") {
        if (closer != "") {
            rest = skip(rest)
            continue
        }
        if (rest ~ /^\/\//) return
        if (match(rest, /^\/\*/)) {
            closer = "*/"
        } else if (is_rust && match(rest, /^b?r#*"/)) {
            closer = substr(rest, 1, RLENGTH - 1)
            sub(/b?r/, "\"", closer)
        } else if (match(rest, /^"/)) {
            closer = "quote"
        } else if (!match(rest, /^([ \t\r]+|'([^\\']|\\.[^']*)')/)) {
            match(rest, /^([A-Za-z0-9_]+|<<=|>>=|\.\.=?|::|[-=]>|\+\+|--|&&|[-+*\/%|&^=!<>]=|.)/)
            size = RLENGTH
            add(substr(rest, 1, size))
            RLENGTH = size
        }
        rest = substr(rest, RLENGTH + 1)
    }
}

!is_rust && closer == "" && (in_directive || /^[ \t]*#/) {
    in_directive = /\\\r?$/
    next
}
{ scan($0) }

function is_name(i) { return T[i] ~ /^[A-Za-z_]/ }
function is_call(i) { return T[i + 1] == "(" }
function starts_statement(i) { return T[i - 1] ~ /^([;{}]|else)$/ || !is_rust && T[i - 1] == ")" }
function after(i) { return M[i] > i ? M[i] + 1 : i + 1 }

# Returns the next of these tokens that is outside of further brackets.
function find(i, pattern) {
    while (i <= count && T[i] !~ pattern && !(i in M && M[i] && M[i] < i)) i = after(i)
    return i
}

function contains(first, last, text) {
    for (; first <= last; first++) if (T[first] == text) return 1
    return 0
}

# ---- Declarations ----

function add_function(name, start, body,    i) {
    F[++functions] = name
    head[functions] = start
    begin[functions] = body
    is_function[name] = 1
    for (i = start; i <= M[body]; i++) inside[i] = functions
    return functions
}

function add_global(i) { global[T[i]] = i }

function declare_rust_storage(body,    i) {
    for (i = body + 1; i < M[body]; i = after(i)) {
        if (T[i] == "[" && T[i + 1] ~ /^(unique_)?index$/) indexed = T[i + 3]
        if (T[i + 1] == ":") {
            field = T[i]
            storage[field] = indexed != "" ? indexed : field
            indexed = ""
        }
        if (T[i] == ">" && is_name(i - 1)) holds[field] = T[i - 1]
    }
}

function declare_rust(    i, body, f) {
    for (i = 1; i <= count; i++) {
        if (T[i] == "cfg" && T[i + 2] == "test") {
            i = after(find(M[parent[i]] + 1, "^[{;]$")) - 1
        } else if (T[parent[i] - 1] == "derive" && T[i] ~ /^(Storage|Events|Errors)$/) {
            body = find(M[parent[parent[i]]] + 1, "^[{;]$")
            if (T[i] == "Storage") declare_rust_storage(body)
            else derives[T[body - 1]] = T[i]
        } else if (T[i] == "contract" && T[parent[i] - 1] == "#") {
            contract_body = find(M[parent[i]] + 1, "^[{]$")
        } else if (T[i] == "fn" && is_name(i + 1) && T[body = find(i, "^[{;]$")] == "{") {
            f = add_function(T[i + 1], i, body)
            is_entry[f] = T[i - 1] == "pub" && parent[i] == contract_body
            is_view[f] = T[i + 3] T[i + 4] == "&self"
            if (T[i + 3] T[i + 4] T[i + 5] == "&mutself" && parent[i] != contract_body) {
                mutators[F[f]] = 1
            }
        } else if (T[i] == "static" && T[i - 1] != "'") {
            if (T[i + 1] == "mut") add_global(i + 2)
            for (body = find(i, "^[=;]$"); body > i; body--) {
                if (T[i + 1] != "mut" && T[body] ~ /^(Atomic.*|Mutex|RwLock|RefCell|Cell)$/) {
                    add_global(i + 1)
                }
            }
        }
    }
}

function declare_c(    i, f, name, start) {
    for (i = start = 1; i <= count; i = after(i)) {
        if (T[i] ~ /^VT_(CELL|MAP)$/) {
            storage[T[i + 4]] = T[i + 4]
            holds[T[i + 4]] = T[i + 2]
        } else if (T[i] ~ /^VT_(UNIQUE_)?INDEX$/) {
            storage[T[i + 4]] = T[i + 2]
        } else if (T[i] == "{" && T[i - 1] == ")") {
            name = M[i - 1] - 1
            f = add_function(T[name], start, i)
            if ((is_entry[f] = T[name] ~ /^VT_(METHOD|VIEW)/)) {
                is_view[f] = T[name] == "VT_VIEW" || contains(name, i, "VT_IS_VIEW")
                name = find(name + 2, "^,$") + 1
                if (F[f] == "VT_METHOD_WITH") name = find(name, "^,$") + 1
                is_function[F[f] = T[name]] = 1
            }
            start = M[i] + 1
        } else if (T[i] == ";") {
            start = i + 1
        } else if (is_name(i) && T[i + 1] ~ /^[[=;,]$/ && !contains(start, i, "typedef")) {
            add_global(i)
        }
    }
}

# ---- What each function writes, also through the functions that it calls ----

# Returns the storage that is written at i, or "".
function written_at(i) {
    if (!is_rust) return T[i] ~ /^vt_(put|delete)$/ ? T[i + 2] : ""
    if (!(T[i] in storage) || T[i - 1] != ".") return ""
    if (T[i + 1] == "." && T[i + 2] in setters) return T[i]
    return T[i - 4] T[i - 3] == "&mut" && T[i - 2] == "self" ? T[i] : ""
}

# Returns the storage that the call at i reads a value of, or "".
function read_at(i) {
    if (!is_call(i)) return ""
    if (T[i] ~ /^vt_(get|find)$/) return T[i + 2]
    if (is_rust && T[i] in getters && T[i - 3] T[i - 1] == ".." && T[i - 2] in storage) {
        return storage[T[i - 2]]
    }
    return T[i] in reader && T[i - 1] != "fn" ? reader[T[i]] : ""
}

# Returns the token after the fields and subscripts that follow i.
function after_path(i) {
    for (i++; T[i] == "[" || T[i] ~ /^(\.|->)$/ && !is_call(i + 1); i = T[i] == "[" ? M[i] + 1 : i + 2) {}
    return i
}

function is_assigned(i,    end) {
    end = after_path(i)
    return T[end] in assigns || T[i - 1] ~ /^(\+\+|--)$/
}

function summarize_global(f, i,    end) {
    end = after_path(i)
    if (is_assigned(i) || T[end] == "." && (T[end + 1] in mutators || T[end + 1] ~ /^(store|fetch_)/)) {
        writes[F[f], "global " T[i]] = 1
        if (!(T[i] in changed_at)) changed_at[T[i]] = i
    } else if (T[i - 1] ~ /^(&|mut)$/ || T[i - 1] ~ /^[(,=]$/ && !is_rust && T[i + 1] ~ /^[),;+]$/ ||
               T[end] == "." && T[end + 1] != "load") {
        # It may be changed through a pointer or a lock.
        writes[F[f], "global " T[i]] = 1
        if (is_rust && !(T[i] in changed_at)) changed_at[T[i]] = i
    } else if (is_entry[f]) {
        reads[f, T[i]] = i
    }
}

function summarize(f,    i, name, is_local) {
    for (i = head[f]; i < M[begin[f]]; i++) {
        if (T[i] in global && T[i - 1] !~ /^(\.|->)$/) {
            if (i < begin[f] || is_name(i - 1) && T[i - 1] !~ /^(return|else|mut|if|in|match|while)$/ ||
                !is_rust && T[i - 1] == "*" && is_name(i - 2)) is_local[T[i]] = 1
            if (!(T[i] in is_local)) summarize_global(f, i)
        }
        if (i < begin[f]) continue
        if ((name = written_at(i)) != "") writes[F[f], name] = writes[F[f], ""] = 1
        if (T[i] in is_function) calls[F[f], T[i]] = is_called[T[i]] = 1
        if ((name = read_at(i)) != "" && returns(f, holds[name])) reader[F[f]] = name
        if (!is_rust && T[i + 1] == "->" && is_assigned(i) && !contains(head[f], begin[f], "const")) {
            mutators[F[f]] = 1
        }
    }
}

function returns(f, type,    parameters) {
    if (F[f] in getters) return 0
    if (!is_rust) return contains(head[f], M[begin[f] - 1], type)
    parameters = find(head[f], "^[(]$")
    return contains(M[parameters], begin[f], type)
}

function inherit(caller, callee, name) {
    if (!((callee, name) in writes) || (caller, name) in writes) return 0
    return writes[caller, name] = 1
}

function spread(    more, call, pair, name) {
    do {
        more = 0
        for (call in calls) {
            split(call, pair, SUBSEP)
            more += inherit(pair[1], pair[2], "")
            for (name in storage) more += inherit(pair[1], pair[2], name)
            for (name in changed_at) more += inherit(pair[1], pair[2], "global " name)
        }
    } while (more)
}

# ---- Changed copies ----

function refuse(at, name) {
    say(at, "error", "UnstoredChange: this changes a copy of a value in `" name "`, and nothing " \
        "stores it. Store it with " (is_rust ? "set" : "vt_put") ", or change " \
        (is_rust ? "a clone" : "a second variable") "." way_out)
}

# Notes what the tokens do with the variable and with storage.
function observe(i, last, variable, field, name) {
    for (; i <= last; i++) {
        if (written_at(i) == name || (T[i], name) in writes && is_call(i)) seen["same"] = 1
        if (written_at(i) != "" || (T[i], "") in writes && is_call(i)) seen["write"] = 1
        if (T[i] != variable && T[i] ".value" != variable || T[i - 1] == ".") continue
        seen["use"] = 1
        if (T[i + 1] != "." || is_call(i + 2) || T[i + 2] == field || field == "") seen["whole"] = 1
    }
}

function is_loop(block,    i) {
    for (i = block - 1; i > parent[block] && T[i] !~ /^[;}]$/; i = M[i] ? M[i] - 1 : i - 1) {
        if (T[i] ~ /^(for|while|loop|do)$/) return 1
    }
    return 0
}

# Observes all that can run after the change at `at`.
function follow(at, declared, field, name,    f, i, block, end) {
    f = inside[at]
    split("", seen)
    i = at + 1
    for (block = parent[at]; block >= begin[f]; block = parent[block]) {
        end = T[block] == "{" ? find(i, "^return$") : M[block]
        if (T[end] == "return" && T[end - 1] ~ /^[;}]$/) {
            observe(i, find(end, "^;$"), T[at], field, name)
            if (T[end + 1] == "Err") seen["same"] = 1
            return
        }
        observe(i, M[block], T[at], field, name)
        if (T[block] == "{" && block > declared && is_loop(block)) {
            observe(block, at - 1, T[at], field, name)
        }
        for (i = M[block] + 1; T[i] == "else" && is_rust; i = after(find(i, "^[{]$"))) {}
    }
}

function is_change(i,    end, callee) {
    end = after_path(i)
    if (T[i - 1] == "&" && !is_rust || T[i - 2] T[i - 1] == "&mut") {
        callee = T[parent[i] - 1]
        return !((callee, "") in writes) && (is_rust || callee == "vt_append" || callee in mutators)
    }
    if (is_rust && T[end] == "." && T[end + 1] in mutators) return !((T[end + 1], "") in writes)
    return end > i + 1 && is_assigned(i)
}

# The variable that is declared at `declared` holds a value of the storage.
function check_variable(declared, variable, name, last,    f, i, field) {
    f = inside[declared]
    for (i = declared + 1; i < last; i++) {
        if (T[i] != variable && T[i] != variable ".value" || T[i - 1] ~ /^(\.|->)$/) continue
        # From here on, the name may stand for another value.
        if (T[i + 1] == "=" && T[i] == variable || T[i - 1] == "let" || T[i - 1] == "mut" && T[i - 2] != "&") return
        if (!is_change(i)) continue
        field = T[i + 1] == "." && !is_call(i + 2) ? T[i + 2] : ""
        follow(i, declared, field, name)
        if ("same" in seen || is_view[f] && "use" in seen) continue
        if ("whole" in seen && ("write" in seen || !is_entry[f] || F[f] in is_called)) continue
        refuse(i, name)
    }
}

# Returns the token after a read and whatever only unwraps its value.
function after_value(i) {
    for (i = M[i + 1] + 1; ; ) {
        if (T[i] == "?") i++
        else if (T[i] == "." && T[i + 1] in unwraps) i = M[i + 2] + 1
        else if (after_path(i - 1) > i) i = after_path(i - 1)
        else return i
    }
}

function check_pattern(first, last, name, scope_end) {
    for (; first < last; first++) {
        if (T[first] == "mut") check_variable(last, T[first + 1], name, scope_end)
    }
}

function check_rust_binding(start, end, name, is_scan,    i) {
    for (i = start - 1; i > parent[start] && T[i] !~ /^(let|for|match|[;}])$/; i = M[i] ? M[i] - 1 : i - 1) {}
    if (T[i] == "for" && T[start - 1] == "in") {
        check_pattern(i, start, name, M[find(start, "^[{]$")])
    } else if (T[end + 1] ~ /^(map|for_each)$/ && T[end + 3] == "|") {
        check_pattern(end + 3, find(end + 4, "^[|]$"), name, M[end + 2])
    } else if (is_scan) {
        return
    } else if (T[i] == "let" && T[start - 1] == "=" && T[end] ~ /^([;{]|else)$/) {
        check_pattern(i, start, name, M[T[end] == "{" ? end : parent[start]])
    } else if (T[i] == "let" && T[start - 3] T[start - 2] T[start - 1] == "=&mut" && T[end] == ";") {
        check_variable(end, T[i + 1], name, M[parent[start]])
    } else if (T[start - 1] == "match" && T[end] == "{") {
        for (i = end + 1; i < M[end]; i = after(i)) {
            if (T[i] == "(" && T[M[i] + 1] ~ /^(=>|if)$/) check_pattern(i, M[i], name, M[end])
        }
        if (T[start - 2] == "=" && T[start - 4] == "mut") {
            check_variable(M[end], T[start - 3], name, M[parent[start]])
        }
    }
}

function check_read(i, name,    start, end) {
    for (start = i; T[start - 1] == "."; start -= 2) {}
    end = after_value(i)
    if (T[end] in assigns || starts_statement(start) && T[end] == "." &&
        T[end + 1] in mutators && T[M[end + 2] + 1] == ";") {
        refuse(i, name)
    } else if (is_rust) {
        check_rust_binding(start, end, name, T[i] == "scan")
    } else if (T[start - 1] == "=" && is_name(start - 2) && T[start - 3] !~ /^(\.|->|\*)$/ &&
               T[end] ~ /^[;,]$/ && !(T[start - 2] in global)) {
        check_variable(end, T[start - 2], name, M[parent[start]])
    }
}

function check_c_scan(i,    name) {
    name = T[i]
    if (name == "VT_RANGE") {
        name = T[i + 2]
        i += 3
    } else if (!sub(/_scan$/, "", name)) {
        return
    }
    if (name in storage) check_variable(i + 1, T[i + 1] ".value", storage[name], M[parent[i]])
}

# ---- Globals, events and errors ----

function check_global(name,    f) {
    for (f = 1; f <= functions && is_strict; f++) {
        if ((f, name) in reads && !((F[f], "global " name) in writes)) {
            say(changed_at[name], "error", "`" name "` is reset for every call, so " F[f] " at " \
                place[reads[f, name]] " never sees this change. Keep it in storage." way_out)
        }
    }
    say(changed_at[name], "warning", "`" name "` is reset for every call; only storage lasts")
}

function check_dropped(i,    end) {
    end = T[i + 3] == "{" ? M[i + 3] + 1 : T[i + 4] == "because" ? M[i + 5] + 1 : i + 3
    if (starts_statement(i) && T[i + 1] == "::" && T[end] == ";") {
        say(i, is_strict ? "error" : "warning",
            derives[T[i]] == "Events" ? "this event is dropped; pass it to emit" \
                                      : "this error is dropped; return it in Err")
    }
}

END {
    if (is_rust) declare_rust()
    else declare_c()
    for (f = 1; f <= functions; f++) summarize(f)
    spread()
    for (i = 1; i <= count; i++) {
        if (!(i in inside) || i < begin[f = inside[i]]) continue
        if (T[i] in derives) check_dropped(i)
        if (T[i] in changed_at && changed_at[T[i]] == i) check_global(T[i])
        if (!is_checked || is_entry[f] && is_view[f]) continue
        if ((name = read_at(i)) != "") check_read(i, name)
        if (!is_rust) check_c_scan(i)
    }
    exit status
}
