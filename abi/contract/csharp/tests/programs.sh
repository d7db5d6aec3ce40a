#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# usage: programs.sh [--engine] [DIR]
#
# Runs the programs in DIR on Mono and as one WebAssembly module, and compares
# the output. By default the module is not optimised, and node runs it. With
# --engine it is built as a contract is, and `vtchain contract test` runs it.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

on_node()
{
    need node
    VTCHAIN_CSHARP_OPTIMIZE=-O0 "$sdk/build" --programs "$programs" "$tmp/out"
    node --liftoff-only "$sdk/tests/run-programs.js" "$tmp/out" >"$tmp/actual"
    diff -u "$tmp/expected" "$tmp/actual"
}

on_engine()
{
    need jq
    mkdir "$tmp/sdk" "$tmp/sdk/csharp" "$tmp/all"
    printf '#!/bin/sh\nexec "%s" --programs "$@"\n' "$sdk/build" >"$tmp/sdk/csharp/build"
    chmod +x "$tmp/sdk/csharp/build"
    cp "$programs"/*.cs "$sdk/tests/upgraded/contract.ini" "$tmp/all"
    jq -Rsr '"deploy all", ("\n" + rtrimstr("\n") | split("\n== ")[1:][] | split("\n") |
        "ask all \(.[0]) => \(.[1:] | map(. + "\n") | add | tojson)")' \
        "$tmp/expected" >"$tmp/all/output.test"
    VTCHAIN_SDK_DIR=$tmp/sdk "${VTCHAIN:-$VT_TEST_BUILD_DIR/vtchain}" contract test "$tmp/all"
}

run=on_node
[ "${1-}" != --engine ] || { run=on_engine && shift; }
programs=${1:-$sdk/tests/programs}
set -- "$programs"/*.cs

mcs -warnaserror -out:"$tmp/Reference.exe" "$sdk/tests/Reference.cs"
mcs -langversion:7.2 -r:System.Numerics -target:library -out:"$tmp/Programs.dll" "$@"
mono "$tmp/Reference.exe" "$tmp/Programs.dll" >"$tmp/printed"
without_warnings <"$tmp/printed" >"$tmp/expected"
expect 0 '' test "$(grep -c '^== ' "$tmp/expected")" = $#
$run
echo "$# programs print the same as on Mono"
