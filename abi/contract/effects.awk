# SPDX-License-Identifier: Apache-2.0
#
# awk -v language=c|rust -f effects.awk -f flow.awk FILE...
#
# Refuses code whose effect would be lost: a change to a copy of a stored value,
# a global that is used as storage, and an event or an error that is dropped.
# Neither language lets the SDK notice these while a contract runs.
#
# The files have compiled already. This program reads their tokens, and looks for
# a path from a change to a successful end on which nothing stores it.

BEGIN {
    is_rust = language == "rust"
    is_checked = ENVIRON["VTCHAIN_STORED_VALUES"] != "copies"
    way_out = " `stored_values = copies` under [contract] in contract.ini turns this check off."
    words("= += -= *= /= %= |= &= ^= <<= >>= ++ --", assigns)
    words("unwrap expect ok_or ok_or_else unwrap_or unwrap_or_else unwrap_or_default", unwraps)
    words("append as_mut clear dedup dedup_by_key drain extend extend_from_slice fill first_mut " \
        "get_mut get_or_insert get_or_insert_with insert iter_mut last_mut pop push push_str " \
        "remove resize retain retain_mut reverse sort sort_by sort_by_key sort_unstable swap " \
        "swap_remove take truncate", mutators)
    words("set try_set remove", setters)
    words("get scan", getters)
    words("as_ref as_slice clone into into_iter to_owned to_vec", conversions)
    words(is_rust ? "panic todo unimplemented unreachable" \
                  : "vt_fail vt_rethrow abort exit __builtin_trap __builtin_unreachable", fails)
}

function words(text, set,    list, n) {
    for (n = split(text, list, " "); n > 0; n--) set[list[n]] = 1
}

function say(at, kind, text) {
    if (!said[place[at], kind]++) print place[at] ": " kind ": " text
    if (kind == "error") status = 1
}

# ---- Tokens: T is the text, and M the position of the matching bracket ----

# The parameters of a macro are none of its words.
function add_macro_word(name, text) {
    if (!macro_size[name]++) in_parameters = text == "("
    if (in_parameters) is_parameter[name, text] = 1
    else if (!((name, text) in is_parameter)) macro_has[name, text] = 1
    if (text == ")") in_parameters = 0
}

function add(text) {
    # The brackets of a directive need not match, so only its words are kept.
    if (directive != "") {
        if (directive == "#" && text != "#") directive = text
        else if (directive == "define") is_macro[directive = text] = 1
        else if (directive in is_macro) add_macro_word(directive, text)
        return
    }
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
        } else if (match(rest, /^"([^"\\]|\\.)*"/)) {
            size = RLENGTH
            add(substr(rest, 1, size))
            RLENGTH = size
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

!is_rust && closer == "" && directive == "" && /^[ \t]*#/ { directive = "#" }
{ scan($0) }
!/\\\r?$/ { directive = "" }

function is_name(i) { return T[i] ~ /^[A-Za-z_]/ }
function is_call(i) { return T[i + 1] == "(" }
function starts_statement(i) { return T[i - 1] ~ /^([;{}]|else)$/ || !is_rust && T[i - 1] == ")" }
function after(i) { return M[i] > i ? M[i] + 1 : i + 1 }

# Returns the next of these tokens that is outside of further brackets.
function find(i, pattern) {
    while (i <= count && T[i] !~ pattern && !(i in M && M[i] && M[i] < i)) i = after(i)
    return i
}

# Returns the nearest such token before i, or else the bracket around i.
function find_back(i, pattern,    j) {
    for (j = i - 1; j > parent[i] && T[j] !~ pattern; j = M[j] && M[j] < j ? M[j] - 1 : j - 1) {}
    return j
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
        } else if (T[i] == "macro_rules") {
            is_macro[T[i + 2]] = 1
            for (body = i + 3; body < M[i + 3]; body++) {
                if (T[body - 1] != "$") macro_has[T[i + 2], T[body]] = 1
            }
            i = body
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
        } else if (T[i] ~ /^VT_(UNIQUE_|VALUE_)?INDEX$/) {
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

# Returns the storage that the Rust field or variable at i stands for, or "".
function storage_at(i) {
    if (T[i - 1] == ".") return T[i] in storage ? storage[T[i]] : ""
    return (inside[i], T[i]) in borrowed ? borrowed[inside[i], T[i]] : ""
}

# Returns the storage that the call at i writes, "?" if that is unknown, or "".
function written_at(i) {
    if (!is_call(i)) return ""
    if (!is_rust) return T[i] ~ /^vt_(put|delete)$/ ? T[i + 2] : ""
    if (!(T[i] in setters) || T[i - 1] != ".") return ""
    return storage_at(i - 2) != "" ? storage_at(i - 2) : T[i] == "remove" ? "" : "?"
}

function is_delete(i) { return T[i] ~ /^(vt_delete|remove)$/ }

# Returns the storage that the call at i reads a value of, or "".
function read_at(i) {
    if (!is_call(i)) return ""
    if (T[i] ~ /^vt_(get|find)$/) return T[i + 2]
    if (is_rust && T[i] in getters && T[i - 1] == ".") return storage_at(i - 2)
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

function note_write(function_name, name, is_put) {
    writes[function_name, name] = writes[function_name, ""] = 1
    if (is_put) writes[function_name, "put " name] = 1
}

# Notes the other names under which Rust code can reach storage.
function summarize_borrow(f, i,    start) {
    if (T[i] in storage && T[i - 2] T[i - 1] == "self." && T[i + 1] != ".") {
        start = T[i - 3] == "mut" ? i - 4 : i - 3
        if (T[start - 1] == "=") borrowed[f, T[start - 2]] = storage[T[i]]
        else if (T[i - 3] == "mut" && is_name(parent[i] - 1)) note_write(T[parent[i] - 1], T[i], 1)
    } else if (T[i] in storage && T[M[parent[i]] + 1] == "=" && T[parent[i]] == "{") {
        borrowed[f, T[i + 1] == ":" ? T[i + 2] : T[i]] = storage[T[i]]
    } else if (T[i + 1] == "=" && T[i + 2] ~ /^([|]|move)$/) {
        # A closure may store its argument.
        note_write(T[i], "?", 1)
    }
}

function summarize_macros(    entry, pair, name, word) {
    for (entry in macro_has) {
        split(entry, pair, SUBSEP)
        name = pair[1]
        word = pair[2]
        if (word in is_function || word in is_macro) calls[name, word] = is_called[word] = 1
        if (word ~ /^(vt_put|set|try_set)$/) note_write(name, "?", 1)
        if ((word in fails || word == "Err") && !((name, "if") in macro_has) &&
            !((name, "?") in macro_has) && !((name, "match") in macro_has)) failing_macro[name] = 1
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
        if (is_rust) summarize_borrow(f, i)
        if ((name = written_at(i)) != "") note_write(F[f], name, !is_delete(i))
        if (T[i] in is_function || T[i] in is_macro) calls[F[f], T[i]] = is_called[T[i]] = 1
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
            if (pair[1] in may_store && !(pair[2] in may_store)) more += may_store[pair[2]] = 1
            for (name in storage) {
                more += inherit(pair[1], pair[2], name) + inherit(pair[1], pair[2], "put " name)
            }
            for (name in changed_at) more += inherit(pair[1], pair[2], "global " name)
        }
    } while (more)
}

# ---- Changed copies ----
#
# One copy is checked at a time. It came from the storage `source`, under `key`,
# which is "" if unknown. `mention` has the tokens that name it, `released` those
# after which it stands for no key, `rewritten` those that store it under its key,
# and `replaced` those that overwrite the variable.

function report(at, is_partial) {
    say(at, "error",
        "UnstoredChange: this changes a copy of a value in `" source "`, and " \
        (is_partial ? "the call can succeed without storing it" : "nothing stores it") \
        ". Store it with " (is_rust ? "set" : "vt_put") (is_partial ? " on every path" : "") \
        ", or change " (is_rust ? "a clone" : "a second variable") "." way_out)
}

# Returns the comma before the value that the call at i stores.
function value_comma(i) { return find_back(M[i + 1] - (T[M[i + 1] - 1] == ","), "^,$") }

# Returns the text of the key in the call of the SDK at i.
function key_at(i,    last, text) {
    last = T[i] ~ /^(vt_put|set|try_set)$/ ? value_comma(i) : M[i + 1]
    for (i += is_rust ? 2 : 3; i < last; i++) if (T[i] !~ /^[&,]$/) text = text " " T[i]
    return "key" text
}

function is_declared(i) {
    if (is_rust) return T[i - 1] ~ /^(let|for)$/ || T[i - 1] == "mut" && T[i - 2] != "&"
    if (T[i - 1] == "*") return is_name(i - 2) && (starts_statement(i - 2) || T[i - 3] == "const")
    return is_name(i - 1) && T[i - 1] !~ /^(return|else|do|sizeof)$/
}

function block_of(i) {
    while (parent[i] && T[parent[i]] != "{") i = parent[i]
    return parent[i] ? parent[i] : begin[inside[i]]
}

# Returns where the variable at i is declared, or else where its function begins.
function declaration_of(i,    j) {
    for (j = i; j > head[inside[i]]; j = T[j] == "}" ? M[j] - 1 : j - 1) {
        if (T[j] == T[i] && is_declared(j)) return j
    }
    return begin[inside[i]] + 1
}

# Returns the variable that receives the address of the token at i, or "".
function pointer_to(i) {
    if (T[i - 1] == "mut") i--
    if (T[i - 2] T[i - 1] != "=&") return ""
    if (is_rust && T[find_back(i, "^[:;}]$")] == ":") return T[find_back(i, "^let$") + 1]
    return is_name(i - 3) ? T[i - 3] : T[i - 5] T[i - 3] == "()" ? T[i - 4] : ""
}

# If a new variable is declared at i, adds the tokens of its scope to `hidden`.
function hides(i, hidden,    j, end) {
    for (j = i; is_rust && T[parent[j]] == "(" && T[j - 1] T[j + 1] != "||"; j = parent[j]) {}
    if (is_rust && T[j - 1] T[j + 1] == "||") {
        end = find(j, "^[;,]$")
    } else if (j < i && T[after(j)] == "=>") {
        j = after(j)
        end = T[j + 1] == "{" ? M[j + 1] : find(j, "^,$")
    } else if (j < i && T[after(j)] ~ /^(=|in)$/ || is_declared(i)) {
        for (; parent[j] != block_of(i); j = parent[j]) {}
        end = find_back(j, "^(if|while|for|[;}])$")
        j = find(j, T[end] ~ /^(if|while|for)$/ ? "^[;{]$" : "^;$")
        end = M[T[j] == "{" ? j : block_of(i)]
    } else {
        return 0
    }
    for (; j < end; j++) hidden[j] = 1
    return 1
}

function is_scanned(i) { return T[i - 5] ~ /^vt_next(_in)?$/ && T[i - 1] == "&" }

# Fills `mention` with "copy" or "pointer", and leaves out variables that shadow.
function find_mentions(variable, i, last,    name, pointers, hidden) {
    for (; i <= last; i++) {
        name = T[i]
        sub(/\.value$/, "", name)
        if (i in hidden || T[i - 1] ~ /^(\.|->)$/ || is_scanned(i)) continue
        if (name in pointers) {
            mention[i] = "pointer"
        } else if ((name, variable) in macro_has || name ~ /^"/ && index(name, "{" variable)) {
            mention[i] = "text"
        } else if (name != variable || hides(i, hidden)) {
            continue
        } else if (T[i] == variable && T[i + 1] == "=" && T[i - 1] != "*") {
            replaced[find(i, "^[;,]$")] = 1
        } else if (T[i] != variable || T[i + 1] != "." || !is_scan) {
            mention[i] = "copy"
            if (pointer_to(i) != "") pointers[pointer_to(i)] = 1
        }
    }
}

function is_mentioned(i, last) {
    for (; i < last; i++) if (i in mention) return 1
    return 0
}

# Keys are compared as text. An unknown key may be any that is deleted.
function find_writes(f,    i, end) {
    last_write = 0
    for (i = begin[f]; i < M[begin[f]]; i++) {
        if (written_at(i) == "" && !((T[i], "") in writes && T[i + 1] ~ /^[(!]$/)) continue
        end = M[is_call(i) ? i + 1 : i + 2]
        if (end > last_write) last_write = end
        if (written_at(i) == source && (key_at(i) == key || key == "" && is_delete(i))) {
            if (is_delete(i) || !is_mentioned(value_comma(i), end)) released[end] = 1
            else rewritten[end] = 1
        } else if (written_at(i) == "" && (T[i], source) in writes && !((T[i], "put " source) in writes)) {
            released[end] = 1
        }
    }
}

function writes_source(i) { return written_at(i) == source || (T[i], source) in writes }

function field_at(i) { return mention[i] == "copy" && T[i + 1] == "." && !is_call(i + 2) ? T[i + 2] : "" }

function is_whole(i) {
    if (T[i + 1] == "." && is_call(i + 2)) {
        return T[i + 2] in unwraps || T[i + 2] in conversions || (T[i + 2], holds[source]) in results
    }
    return after_path(i) == i + 1
}

# Returns "stored" if the mention at i is stored, "moved" if the whole value goes
# to another variable or to the caller, or "".
function fate(i,    body, whole, callee, is_moved) {
    if (mention[i] == "text") return (T[i], "") in writes ? "stored" : ""
    if (T[i + 1] == "." && (T[i + 2], "") in writes && is_call(i + 2) && written_at(i + 2) == "") return "stored"
    whole = is_whole(i) && pointer_to(i) == ""
    for (body = begin[inside[i]]; i > body && (T[parent[i]] != "{" || T[find(i, "^[;{]$")] == "}"); i = parent[i]) {
        callee = parent[i] - 1 - (T[parent[i] - 1] == "!")
        if (T[parent[i]] == "{") is_moved = is_rust
        if (T[parent[i]] == "{" || !is_name(callee) || T[callee] == "return") continue
        if (writes_source(callee) || whole && (written_at(callee) != "" || (T[callee], "") in writes)) return "stored"
        if (T[callee] in mutators && !(T[callee] in is_function) || T[callee] == "vt_append") return whole ? "moved" : ""
        if ((!is_rust || T[callee] in is_function || T[callee] == "emit") &&
            !((T[callee], holds[source]) in results)) return ""
    }
    if (T[callee = find_back(i, "^(=|return|match|[;}])$")] == "return" || i == body) {
        return whole && is_helper ? "moved" : ""
    }
    return whole && (is_moved || T[callee] ~ /^(=|match)$/) ? "moved" : ""
}

# Returns the last token of the change that the mention at i makes, or 0. Sets
# `change` to "plain" if a whole statement does nothing else, to "tested" if a
# result may tell whether anything has changed, and otherwise to "other".
function change_at(i,    end, callee, start) {
    end = after_path(i)
    start = T[i - 1] ~ /^(\*|\+\+|--)$/ ? i - 1 : i
    if (mention[i] == "text" || pointer_to(i) != "") return 0
    if (is_assigned(i) && (end > i + 1 || T[i] ~ /\.value$/ || T[i - 1] == "*")) {
        change = starts_statement(start) || T[start - 1] == "=>" ? "plain" : "other"
        return T[end] ~ /^[-+][-+]$/ || !(T[end] in assigns) ? end - 1 : find(end, "^[;,]$") - 1
    }
    if (is_rust && T[end] == "." && T[end + 1] in mutators) {
        callee = end + 1
    } else if (T[i - 1] == "&" && !is_rust || T[i - 2] T[i - 1] == "&mut" ||
               mention[i] == "pointer" && !is_rust && end == i + 1) {
        start = callee = parent[i] - 1
        if (!is_rust && T[callee] != "vt_append" && !(T[callee] in mutators)) return 0
        change = "tested"
        if (!is_call(callee)) return i
        while (T[start - 1] ~ /^(\.|::)$/) start -= 2
    } else {
        return 0
    }
    if ((T[callee], "") in writes) return 0
    end = M[callee + 1]
    if (!starts_statement(start) || T[end + 1 + (T[end + 1] == "?")] !~ /^[;}]$/) change = "tested"
    else change = T[callee] in is_function || is_rust && callee < i ? "other" : "plain"
    return end
}

# Follows the change of the mention `at`, which is complete at `end`.
function check_change(at, end,    i, stops, uses, reached, is_lost, is_stored, is_used) {
    for (i in mention) {
        if (field_at(i + 0) != "" && field_at(at) != "" && field_at(i + 0) != field_at(at)) continue
        uses[i] = 1
        if (fates[i] == "stored" || fates[i] == "moved" && (is_helper || last_write > i + 0)) stops[i] = "stored"
    }
    for (i in replaced) stops[i] = "lost"
    for (i in released) stops[i] = "stored"
    for (i in rewritten) stops[i] = "stored"
    stops["end"] = "lost"
    walk(end, stops, reached)
    for (i in reached) {
        if (i in stops && stops[i] == "lost") is_lost = 1
        if (i in stops && stops[i] == "stored") is_stored = 1
        if (i in uses && i + 0 != at) is_used = 1
    }
    if (!is_lost || is_stored && change == "tested" || is_view[inside[at]] && (is_used || change != "plain")) return
    report(at, is_stored)
}

# From the token `bound` on, the variable stands for `key` in `source`. Its scope
# is from `first` to `last`.
function check_variable(bound, variable, first, last,    i, end, stops, reached) {
    split("", mention)
    split("", fates)
    split("", replaced)
    split("", released)
    split("", rewritten)
    replaced[bound] = 1
    find_mentions(variable, first, last)
    find_writes(inside[bound])
    for (i in mention) fates[i] = fate(i + 0)
    for (i in replaced) stops[i] = 1
    for (i in released) stops[i] = 1
    walk(bound, stops, reached)
    for (i = first; i <= last; i++) {
        if (i in mention && i in reached && (end = change_at(i))) check_change(i, end)
    }
}

# Checks the variable at i, which may have been declared earlier.
function check_name(bound, i,    declared) {
    declared = declaration_of(i)
    if (!(T[i] in global)) check_variable(bound, T[i], declared + 1, M[block_of(declared)])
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

function check_pattern(first, last, bound, scope_end) {
    for (; first < last; first++) {
        if (T[first] == "mut") check_variable(bound, T[first + 1], bound, scope_end)
    }
}

function check_rust_binding(start, end, is_many,    i) {
    i = find_back(start, "^(let|for|match|[;}])$")
    if (T[i] == "for" && T[start - 1] == "in") {
        check_pattern(i, start, start, M[find(start, "^[{]$")])
    } else if (T[end + 1] ~ /^(map|for_each)$/ && T[end + 3] == "|") {
        i = find(end + 4, "^[|]$")
        check_pattern(end + 3, i, i, M[end + 2])
    } else if (is_many) {
        return
    } else if (T[i] == "let" && T[start - 1] == "=" && T[end] ~ /^([;{]|else)$/) {
        check_pattern(i, start, end - 1, M[T[end] == "{" ? end : parent[start]])
    } else if (T[i] == "let" && T[start - 3] T[start - 2] T[start - 1] == "=&mut" && T[end] == ";") {
        check_variable(end, T[i + 1], end, M[parent[start]])
    } else if (T[start - 1] == "match" && T[end] == "{") {
        for (i = end + 1; i < M[end]; i = after(i)) {
            if (T[i] == "(" && T[M[i] + 1] ~ /^(=>|if)$/) check_pattern(i, M[i], M[i], M[end])
        }
        if (T[start - 2] == "=" && T[start - 4] == "mut") {
            check_variable(M[end] + 1, T[start - 3], M[end], M[parent[start]])
        }
    }
}

function check_read(i,    start, end) {
    for (start = i; T[start - 1] == "."; start -= 2) {}
    end = after_value(i)
    # The key of an index or of a function's result is unknown.
    key = T[i] ~ /^vt_(get|find)$/ || T[i] == "get" && T[i - 2] == source ? key_at(i) : ""
    if (T[end] in assigns) {
        report(i)
    } else if (starts_statement(start) && T[end] == "." && T[end + 1] in mutators && T[M[end + 2] + 1] == ";") {
        if (!((T[end + 1], "") in writes)) report(i)
    } else if (T[start - 1] == "=" && is_name(start - 2) && T[start - 3] !~ /^(\.|->|\*)$/ && T[end] ~ /^[;,]$/ &&
               (!is_rust || starts_statement(start - 2) && T[i] != "scan")) {
        check_name(end, start - 2)
    } else if (is_rust) {
        check_rust_binding(start, end, T[i] == "scan")
    }
}

function check_copies(i,    f, value) {
    f = inside[i]
    # The node stores what a converter returns.
    is_helper = !is_entry[f] || F[f] in is_called || F[f] ~ /^migrate_.*_v[0-9]+$/
    if ((source = read_at(i)) != "") {
        check_read(i)
    } else if (is_scanned(i + 5) && T[i + 2] in storage) {
        source = storage[T[i + 2]]
        key = ""
        is_scan = 1
        check_name(M[i + 1], i + 5)
        is_scan = 0
    } else if ((source = written_at(i)) in storage && !is_delete(i)) {
        key = key_at(i)
        value = value_comma(i) + 1 + is_rust
        if (is_name(value) && T[value + 1] ~ /^[,)]$/) check_name(M[i + 1], value)
    }
}

# ---- Globals, events and errors ----

function check_global(name,    f) {
    for (f = 1; f <= functions && is_checked; f++) {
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
        say(i, is_checked ? "error" : "warning",
            derives[T[i]] == "Events" ? "this event is dropped; pass it to emit" \
                                      : "this error is dropped; return it in Err")
    }
}

END {
    if (is_rust) declare_rust()
    else declare_c()
    summarize_macros()
    for (f = 1; f <= functions; f++) {
        summarize(f)
        if (is_entry[f] && !is_view[f]) may_store[F[f]] = 1
        for (name in holds) if (returns(f, holds[name])) results[F[f], holds[name]] = 1
    }
    spread()
    # The second round knows which functions always fail.
    for (round = 1; round <= 2; round++) {
        split("", edges)
        for (f = 1; f <= functions; f++) link_function(f)
    }
    for (i = 1; i <= count; i++) {
        if (!(i in inside) || i < begin[f = inside[i]]) continue
        if (T[i] in derives) check_dropped(i)
        if (T[i] in changed_at && changed_at[T[i]] == i) check_global(T[i])
        if (is_checked && F[f] in may_store && !(is_entry[f] && is_view[f])) check_copies(i)
    }
    exit status
}
