# SPDX-License-Identifier: Apache-2.0
#
# Rewrites async functions as generators, which parts/promises.js runs. The
# engine does not run the interpreter's own promises during a call. No token
# changes its line, so errors keep their places.

# Tokens are visited from left to right, so a later pair lies further inside.
function surround(first, last, opening, closing)
{
    before[first] = before[first] opening
    after[last] = closing after[last]
}

# Does a function use `super` or `arguments`, itself or in one of its arrows?
function mentions(first, last, name,    i)
{
    for (i = first; i <= last; i++) {
        if (tok[i] == name) return 1
        if (tok[i] == "class" && (word[i + 1] || tok[i + 1] == "{")) i = mate[next_brace(i)]
        else if (is_body(i) && i != mate[first] + 1) i = mate[i]
        if (!i) break
    }
    return 0
}

# Parameters that give the outer function the `length` of the original one.
function stand_ins(params,    i, end, list)
{
    if (word[params]) return "vt$0,"
    for (i = params + 1; i < mate[params] && tok[i] != "..."; i = end + 2) {
        end = opens(i) ? mate[i] : i
        if (tok[end + 1] == "=") break
        list = list "vt$" (i - params) ","
    }
    return list
}

# Only a method may use `super`, so the generator then becomes one.
function to_generator(first, last, head, tail)
{
    if (mentions(first, last, "super")) {
        surround(first, last, head "{__proto__:vt$.parent((vt$k)=>super[vt$k]),*run", "}.run)" tail)
    } else {
        surround(first, last, head "function*", ")" tail)
    }
}

function rewrite_arrow(params, arrow,    last, names)
{
    last = arrow_end(arrow)
    if (mentions(arrow, last, "arguments")) {
        to_generator(arrow, last, "=>vt$.run(this,arguments,", "")
        before[arrow] = before[arrow] "()"
    } else {
        names = stand_ins(params) "...vt$r"
        to_generator(params, last, "(" names ")=>vt$.run(this,[" names "],", "")
        if (word[params]) surround(params, params, "(", ")")
    }
    blank[arrow] = 1
    if (tok[arrow + 1] != "{") surround(arrow, last, "{return(", ")}")
    is_async[arrow] = 1
}

function rewrite_function(params, star,    body, head)
{
    body = mate[params] + 1
    head = "(" stand_ins(params) "){return vt$." (star ? "iterate" : "run")
    to_generator(params, mate[body], head "(this,arguments,", "}")
    blank[star] = 1
    is_async[body] = 1
}

# `async` may also be an ordinary name, which stays.
function rewrite_async(at,    i, star)
{
    i = at + 1
    if (line[i] != line[at]) return
    if (word[i] && tok[i + 1] == "=>") {
        rewrite_arrow(i, i + 1)
    } else if (tok[i] == "(") {
        if (tok[mate[i] + 1] != "=>") return
        rewrite_arrow(i, mate[i] + 1)
    } else {
        if (tok[i] == "function") i++
        if (tok[i] == "*") star = i++
        if (tok[i] == "[") i = mate[i] + 1
        else if (word[i] || tok[i] == "0") i++
        if (tok[i] != "(" || tok[mate[i] + 1] != "{") return
        rewrite_function(i, star)
    }
    blank[at] = 1
}

function rewrite_loop(at,    first, header, i, target)
{
    header = at + 2
    for (i = header + 1; i < mate[header] && (tok[i] != "of" || !ends_value(i - 1)); i++) {
        target = target " " text[i]
        blank[i] = 1
    }
    target = target "=vt$i.value"
    if (tok[header + 1] !~ /^(const|let|var)$/) target = "(" target ")"
    # A label must stay directly in front of its loop.
    first = at
    while (tok[first - 1] == ":" && word[first - 2] && tok[first - 2] !~ /^(default|name)$/ &&
           tok[first - 3] != "case") first -= 2
    surround(first, statement_end(mate[header] + 1), "{let vt$i;try{",
             "}}catch(vt$e){vt$i?.fail();throw vt$e}finally{if(vt$i)yield*vt$i.close()}}")
    blank[at + 1] = blank[i] = 1
    before[i] = "vt$i=vt$.loop("
    surround(mate[header], mate[header], ");yield*vt$i.step();", "{" target ";")
}

function rewrite(i,    f)
{
    if (tok[i] == "async") rewrite_async(i)
    for (f = owner[i]; f in is_class;) f = parent[f]
    if (!(f in is_async)) return
    if (tok[i] == "await" && tok[i - 1] == "for") {
        rewrite_loop(i - 1)
    } else if (tok[i] == "await" && tok[i + 1] != ":") {
        # It starts with a name, because the line before may lack its semicolon.
        blank[i] = 1
        surround(i, operand_end(i + 1), "vt$.same(yield vt$.wait(", "))")
    } else if (tok[i] == "yield" && tok[i + 1] == "*") {
        surround(i + 2, expression_end(i + 2), "vt$.delegate(", ")")
    }
}
