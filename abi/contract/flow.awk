# SPDX-License-Identifier: Apache-2.0
#
# The control flow of C and Rust functions, over the tokens of effects.awk.
# `edges` lists the tokens that can run after a token. A path that succeeds leads
# to "end", and one that fails leads nowhere.

function edge(from, to) { edges[from] = edges[from] " " to }

# Returns the first token of what the keyword at i controls, or 0.
function body_of(i,    body) {
    if (!is_rust) return T[i] == "do" ? i + 1 : T[i] ~ /^(if|for|while|switch)$/ ? M[i + 1] + 1 : 0
    if (T[i] !~ /^(if|for|while|loop|match)$/) return 0
    # A pattern can have braces of its own.
    body = T[i] == "for" ? find(i, "^in$") : T[i + 1] == "let" ? find(i, "^=$") : i
    return T[body = find(body, "^([{]|=>)$")] == "{" ? body : 0
}

function statement_end(i) { return T[i] == "{" || body_of(i) ? extent(i) : find(i, "^;$") }

# Returns the last token of the construct that starts at i.
function extent(i,    end) {
    if (T[i] ~ /^(return|break|continue|goto)$/) return find(i, is_rust ? "^[;,]$" : "^;$") - 1
    if (body_of(i) <= i) return after(i) - 1
    end = statement_end(body_of(i))
    if (T[i] == "do") return find(end + 1, "^;$")
    return T[i] == "if" && T[end + 1] == "else" ? statement_end(end + 2) : end
}

# Whether the call is sure to fail at i.
function fails_at(i) {
    if (T[i] == "Err") return is_call(i) && T[i - 1] ~ /^(return|=>|[;{}])$/ && T[M[i + 1] + 1] !~ /^(=>|if|[|])$/
    return T[i] in failing_macro || T[i] in fails && T[i + 1] ~ /^[(!]$/
}

# Links the tokens up to `last`, and returns the first that runs. `then` follows
# them, `loop` is the keyword that a break refers to, and a return goes to `out`.
function link(first, last, then, loop, out,    i, end) {
    for (i = first; i <= last; i = end + 1) {
        if ((end = extent(i)) > last || end < i) end = last
        link_construct(i, end, end < last ? end + 1 : then, loop, out)
    }
    return first <= last ? first : then
}

function link_construct(i, end, then, loop, out,    body, middle) {
    if (fails_at(i)) return
    if ((body = body_of(i)) <= i) {
        link_simple(i, end, then, loop, out)
    } else if (T[i] == "if") {
        # The fraction is the point at which the branches part.
        edge(i, link(i + 1, body - 1, i ".5", loop, out))
        middle = statement_end(body)
        edge(i ".5", link(body, middle, then, loop, out) " " link(middle + 2, end, then, loop, out))
    } else if (T[i] ~ /^(match|switch)$/) {
        edge(i, link(i + 1, body - 1, body, loop, out))
        if (is_rust) link_arms(body, then, loop, out)
        else link_cases(i, body, then, loop, out)
    } else {
        link_loop(i, body, end, then, out)
    }
}

function link_simple(i, end, then, loop, out,    to) {
    if (T[i] ~ /^(return|break|continue|goto)$/) {
        if (T[i + 1] == "'") loop = label[inside[i], T[i + 2]] + 2
        to = T[i] == "break" ? break_to[loop] : T[i] == "continue" ? continue_to[loop] : out
        edge(i, T[i] == "goto" ? label[inside[i], T[i + 1]] : link(i + 1, end, to, loop, out))
    } else if (end > i) {
        # A return in a closure ends only the closure.
        edge(i, link(i + 1, end - 1, end, loop, T[i - 1] T[i] == "|{" ? end : out))
        edge(end, then)
    } else {
        edge(i, then)
        # Only `let` has an else that no `if` has consumed.
        if (T[i] == "else" && T[i + 1] == "{") edge(i, M[i + 1] + 1)
    }
}

function link_loop(i, body, end, then, out,    last, test, is_endless) {
    last = statement_end(body)
    test = T[i] == "do" ? link(last + 2, end, i ".5", i, out) : link(i + 1, body - 1, i ".5", i, out)
    break_to[i] = then
    continue_to[i] = test
    edge(i, T[i] == "do" ? body : test)
    is_endless = T[i] == "loop" || T[i] T[i + 2] T[i + 3] ~ /^(while(1|true)[)]|for;;)$/
    edge(i ".5", link(body, last, test, i, out) (is_endless ? "" : " " then))
}

function link_arms(body, then, loop, out,    i, arrow, end) {
    for (i = body + 1; T[arrow = find(i, "^=>$")] == "=>"; i = end + 1 + (T[end + 1] == ",")) {
        end = T[arrow + 1] == "{" || body_of(arrow + 1) ? extent(arrow + 1) : find(arrow, "^,$") - 1
        edge(body, link(i, end, then, loop, out))
    }
}

function link_cases(keyword, body, then, loop, out,    i, has_default) {
    break_to[keyword] = then
    continue_to[keyword] = continue_to[loop]
    link(body + 1, M[body] - 1, then, keyword, out)
    for (i = body + 1; i < M[body]; i = after(i)) {
        if (T[i] ~ /^(case|default)$/) edge(body, i)
        if (T[i] == "default") has_default = 1
    }
    if (!has_default) edge(body, then)
}

function link_function(f,    i, none, reached) {
    for (i = begin[f]; i < M[begin[f]]; i++) {
        if (T[i + 1] == ":" && (is_rust ? T[i - 1] == "'" : T[i - 1] ~ /^[;{}:]$/)) label[f, T[i]] = i
    }
    link(begin[f], M[begin[f]], "end", 0, "end")
    split("", none)
    walk(begin[f], none, reached)
    if (!("end" in reached)) fails[F[f]] = 1
}

# Collects the tokens that can run after `start`. A path ends at one of `stops`.
function walk(start, stops, reached,    todo, n, k, targets) {
    split("", reached)
    for (todo[n = 1] = start; n > 0; ) {
        for (k = split(edges[todo[n--]], targets, " "); k > 0; k--) {
            if (targets[k] in reached) continue
            reached[targets[k]] = 1
            if (!(targets[k] in stops)) todo[++n] = targets[k]
        }
    }
}
