# SPDX-License-Identifier: Apache-2.0
#
# awk -f tokens.awk -f async.awk -f scopes.awk -f globals.awk -f fields.awk \
#     -f aliases.awk -f prepare.awk FILE
#
# Prints the module as it will be published. Writes the names of the files in
# parts/ that it needs to the file $VT_NEEDS, in their order of loading, and
# then further kinds of locale data and its strings that could name a locale.
# The variables are:
#   is_bundle       esbuild has made the file
#   stores_objects  a stored value may be a record, a list or bytes

function uses(words,    list, i)
{
    split(words, list, " ")
    for (i in list) if (list[i] in used) return 1
    return 0
}

function need(part, is_needed) { if (is_needed) print "part " part >ENVIRON["VT_NEEDS"] }

function list_parts(    dates, numbers, order, words)
{
    dates = uses("DateTimeFormat toLocaleDateString toLocaleTimeString") ||
            uses("toLocaleString") && uses("Date")
    words = uses("ListFormat PluralRules RelativeTimeFormat")
    numbers = uses("NumberFormat toLocaleString PluralRules RelativeTimeFormat")
    order = uses("Collator localeCompare")
    need("places", is_bundle)
    need("hashes", uses("sha256 keccak256 sm3 chain["))
    need("ranges", uses(".index( .unique( .range( .page("))
    need("maps", uses_results || uses("entries forEach iterator keys range values"))
    need("messages", has_catch || uses(".catch( allSettled"))
    need("promises", uses("async Promise queueMicrotask fromAsync AsyncDisposableStack"))
    need("snapshots", stores_objects)
    need("objects", stores_objects)
    need("rows", stores_objects)
    need("globals", 1)
    need("packages", has_packages)
    need("fields", shares_fields)
    need("aliases", has_aliases)
    need("json", uses("JSON") && has_replacer)
    need("sorting", uses(".sort( .toSorted("))
    need("dates", uses("Date"))
    need("encoding", uses("TextEncoder TextDecoder URL URLSearchParams"))
    need("url", uses("URL URLSearchParams"))
    need("clone", uses("structuredClone"))
    need("inspect", uses("console"))
    need("console", uses("console"))
    need("intl", dates || numbers || order || words ||
                 uses("Intl Segmenter toLocaleLowerCase toLocaleUpperCase"))
    need("intl-numbers", numbers)
    need("intl-dates", dates)
    need("intl-order", order)
    need("intl-words", words)
    need("intl-segments", uses("Segmenter"))
    if (numbers && uses("unit currencyDisplay")) print "data units" >ENVIRON["VT_NEEDS"]
}

# Only a plain declaration shows that a cell or a map holds no objects.
function may_store_objects(i)
{
    if (tok[i] == "*") return tok[i - 1] == "import"
    if (text[i] == "storedAs") return 1
    if (tok[i] != "cell" && tok[i] != "map") return 0
    if (tok[i + 1] != "(") return tok[i + 1] == "as" || tok[outer[i] - 1] != "import"
    return text[mate[i + 1] - 1] !~ /^.(bool|int32|int|amount|bigint|decimal|string|address|asset).$/ ||
           tok[mate[i + 1] - 2] !~ /^[(,]$/
}

function note_use(i,    name)
{
    name = word[i] ? text[i] : substr(text[i], 2, length(text[i]) - 2)
    if (word[i] || text[i] ~ /^["'](to(Locale[A-Za-z]*|Sorted)|sha256|keccak256|sm3).$/) used[name] = 1
    if (word[i] && tok[i + 1] == "[") used[name "["] = 1
    # A `set` that was taken from a map before a scan must tell that scan of its writes.
    if (name == "set" && tok[i + 1] != "(" && !foreign[i]) keeps_set = 1
    if (tok[i] == "name" && tok[i + 1] == "(") used["." name "("] = 1
    if (text[i] ~ /^["'][A-Za-z][A-Za-z](-[A-Za-z-]+)?.$/) tags = tags "tag " tolower(name) "\n"
    if (name == "stringify" && (tok[i + 1] != "(" || tok[expression_end(i + 2) + 1] == ",")) has_replacer = 1
    if (!is_bundle && may_store_objects(i)) stores_objects = 1
    if (tok[i] == "catch" && tok[i - 1] == "}" && !foreign[i] &&
        tok[i + 1] == "(" && word[i + 2] && tok[i + 3] == ")" && is_try(i - 1)) {
        after[i + 4] = "vt$.caught(" text[i + 2] ");" after[i + 4]
        has_catch = 1
    }
}

function is_try(brace) { return tok[mate[brace] - 1] == "try" }

function visit(    i)
{
    for (i = 1; i <= n; i++) {
        note_use(i)
        find_used_result(i)
        add_global_checks(i)
        if (has_aliases) add_guards(i)
        guard_deletion(i)
        rewrite(i)
        if (has_packages) report_writes(i)
    }
}

END {
    if (!lost && depth > 0) lost = line[stack[depth]]
    if (!lost) {
        find_functions()
        find_variables()
        find_globals()
        find_plain_uses()
        find_escapes()
        visit()
    }
    ending = ";vt$.variables=()=>[[" own_variables "],[" package_variables "]];"
    printf "" >ENVIRON["VT_NEEDS"]
    list_parts()
    printf "%s", tags >ENVIRON["VT_NEEDS"]
    for (i = 1; i <= n; i++) printf "%s%s%s%s", gap[i], before[i], blank[i] ? "" : text[i], after[i]
    printf "%s", pending
    if (uses_results) ending = ending ";vt$.usesResults=true;"
    if (keeps_set) ending = ending ";vt$.keepsSet=true;"
    # Most likely the source is wrong, and then the interpreter says so first.
    if (lost) {
        ending = ";import { loader as vt$l } from 'vtchain'; throw Object.assign(new SyntaxError(" \
                 "'the build cannot tell a division from a regular expression near this line. " \
                 "Put it in parentheses.'), { declaredAt: vt$l.place(" lost ") });"
    }
    print ending
}
