#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# usage: programs.sh [--engine] [DIR]
#
# Runs the programs in DIR on Mono and as WebAssembly, and compares the output.
# By default they share one unoptimised module, which node runs. With --engine,
# each is built as a contract is, and `vtchain contract test` runs it.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
need node
engine=false
[ "${1-}" != --engine ] || { engine=true && shift; }
programs=${1:-$sdk/tests/programs}

mcs -warnaserror -out:"$tmp/Reference.exe" "$sdk/tests/Reference.cs"
reference()
{
    mcs -langversion:7.2 -r:System.Numerics -target:library -out:"$tmp/Programs.dll" "$@"
    mono "$tmp/Reference.exe" "$tmp/Programs.dll" >"$tmp/expected"
}

if ! $engine; then
    reference "$programs"/*.cs
    VTCHAIN_CSHARP_OPTIMIZE=-O0 "$sdk/build" --programs "$programs" "$tmp/out"
    node --wasm-lazy-compilation "$sdk/tests/run-programs.js" "$tmp/out" >"$tmp/actual"
    diff -u "$tmp/expected" "$tmp/actual"
    set -- "$programs"/*.cs
    [ "$(grep -c '^== ' "$tmp/actual")" = $# ]
    echo "$# programs print the same as on Mono"
    exit
fi

need jq
vtchain=${VTCHAIN:-$VT_TEST_BUILD_DIR/vtchain}
mkdir "$tmp/sdk" "$tmp/sdk/csharp"
printf '#!/bin/sh\nexec "%s" --programs "$@"\n' "$sdk/build" >"$tmp/sdk/csharp/build"
chmod +x "$tmp/sdk/csharp/build"
for file in "$programs"/*.cs; do
    name=$(basename "$file" .cs)
    mkdir "$tmp/$name"
    cp "$file" "$sdk/tests/upgraded/contract.ini" "$tmp/$name"
    reference "$file"
    printf 'deploy program\nask program %s => %s\n' "$name" \
        "$(sed 1d "$tmp/expected" | jq -Rs .)" >"$tmp/$name/output.test"
    expect 0 '' env VTCHAIN_SDK_DIR="$tmp/sdk" "$vtchain" contract test "$tmp/$name"
    echo "$name prints the same as on Mono"
done
