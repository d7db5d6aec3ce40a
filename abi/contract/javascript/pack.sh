# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# The steps that JavaScript and TypeScript share. They follow ../sources.sh.
: "${sdk:?}"

need_node()
{
    command -v node >/dev/null ||
        fail 3 "$1 needs Node.js. Install it: sudo apt install nodejs"
}

# bundle ENTRY: writes contract.js and lines.js into $work.
bundle()
{
    need_node "Bundling"
    esbuild=node_modules/.bin/esbuild
    [ -x $esbuild ] || esbuild=$(command -v esbuild) ||
        fail 3 "Bundling needs esbuild. Install it: sudo apt install esbuild"
    node "$sdk/../javascript/bundle.mjs" "$esbuild" "$1" "${work:?}"
}

# pack TYPES: TYPES is the JSON that the TypeScript build has made, or undefined.
pack()
{
    add_source vtchain <"$sdk/../javascript/vtchain.js"
    if [ -f "$work/lines.js" ]; then
        add_source lines.js <"$work/lines.js"
    fi
    add_source contract.js <"$work/contract.js"
    printf '%s\n' "import { loader } from 'vtchain';" \
        "import * as contract from 'contract.js';" \
        "loader.start(contract, $1);" >"$work/start.js"
    add_source start.js <"$work/start.js"
    finish
}
