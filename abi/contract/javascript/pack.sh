# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# The steps that JavaScript and TypeScript share. They follow ../sources.sh.
: "${sdk:?}"
scripts=$sdk/../javascript
# These would change which packages and compilers are found.
unset NODE_OPTIONS NODE_PATH ESBUILD_BINARY_PATH

find_esbuild()
{
    esbuild=node_modules/.bin/esbuild
    [ -x $esbuild ] || esbuild=$(command -v esbuild) ||
        fail 3 "Bundling needs esbuild. Install it: sudo apt install esbuild"
}

# bundle ENTRY: writes contract.js and lines.js into $work.
bundle()
{
    need_node "Bundling"
    find_esbuild
    node "$scripts/bundle.mjs" "$esbuild" "$1" "${work:?}"
}

# prepare STORES_OBJECTS: writes prepared.js and needs into $work.
prepare()
{
    is_bundle=0
    [ ! -f "$work/lines.js" ] || is_bundle=1
    VT_NEEDS=$work/needs awk -v is_bundle=$is_bundle -v stores_objects="$1" \
        -f "$scripts/tokens.awk" -f "$scripts/async.awk" -f "$scripts/scopes.awk" \
        -f "$scripts/globals.awk" -f "$scripts/fields.awk" -f "$scripts/aliases.awk" \
        -f "$scripts/prepare.awk" <"$work/contract.js" >"$work/prepared.js"
}

# Prints the lines of locales.txt that the parts need, for American English and
# for the locales that the source names. A language alone means its first locale.
select_locales()
{
    awk 'BEGIN { print "export default {" }
        $1 == "part" { parts[$2] }
        $1 == "data" { parts["intl-" $2] }
        $1 == "tag" { tags[$2]; languages[substr($2, 1, 2)] }
        ("intl-" $1) in parts {
            tag = tolower($2)
            language = substr(tag, 1, 2)
            if (tag == "und" || tag == "en-us" || tag in tags || tag in languages ||
                language in tags && !seen[$1, language] || tag == "zh-cn" && "zh" in languages) {
                key = $1 " " $2
                print "\"" key "\": JSON.parse(String.raw`" substr($0, length(key) + 2) "`),"
            }
            seen[$1, language] = 1
        }
        END { print "};" }' "$work/needs" "$scripts/locales.txt"
}

add_parts()
{
    while read -r kind part; do
        [ "$kind" = part ] || break
        case $part in
        places) add_source parts/lines.js <"$work/lines.js" ;;
        intl)
            select_locales >"$work/locales.js"
            add_source parts/locales.js <"$work/locales.js"
            ;;
        esac
        add_source "parts/$part.js" <"$scripts/parts/$part.js"
    done <"$work/needs"
}

# pack TYPES STORES_OBJECTS: TYPES is the JSON that the TypeScript build has
# made, or undefined. STORES_OBJECTS is 1 if a stored value may be an object.
pack()
{
    prepare "$2"
    add_source vtchain <"$scripts/vtchain.js"
    add_parts
    add_source contract.js <"$work/prepared.js"
    : >>"$work/tools"
    cat "$work/tools" >"${out:?}/tools"
    printf '%s\n' "import { loader } from 'vtchain';" \
        "import * as contract from 'contract.js';" \
        "loader.start(contract, $1);" >"$work/start.js"
    add_source start.js <"$work/start.js"
    finish
}
