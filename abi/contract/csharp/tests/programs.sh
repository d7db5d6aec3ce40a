#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# usage: programs.sh [--engine] [DIR]
#
# Runs the programs in DIR as one WebAssembly module, and counts those that print
# the same as on the real runtime, are refused with a line, or silently differ.
# NAME.cs has one Main in the namespace NAME; NAME.out, if there is one, has its
# real output. By default the module is not optimised, and node runs it. With
# --engine it is built as a contract is, and `vtchain contract test` runs it.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# Splits "== NAME" and the lines after it into files NAME.SUFFIX.
split_output()
{
    awk -v suffix="$1" '/^== / { file = $2 suffix; printf "" >file; next } { print >file }'
}

real_mcs()
{
    mcs -langversion:7.2 -r:System.Numerics -main:Reference -out:"$tmp/Real.exe" \
        "$sdk/tests/Reference.cs" ./*.cs >&2
    mono "$tmp/Real.exe" | without_warnings
}

real_roslyn()
{
    newest=$(dotnet --list-sdks | sed -n '$s/\(.*\) \[\(.*\)\]/\2\/\1/p')
    version=${newest##*/}
    for pack in "${newest%/sdk/*}/packs/Microsoft.NETCore.App.Ref/${version%%.*}".*; do
        printf -- '-r:"%s"\n' "$pack"/ref/*/*.dll >"$tmp/framework"
    done
    printf 'global using System%s;\n' '' .Collections.Generic .IO .Linq .Threading \
        .Threading.Tasks >"$tmp/Usings.cs"
    dotnet "$newest/Roslyn/bincore/csc.dll" -nologo -optimize -warn:0 "@$tmp/framework" \
        -analyzer:"$pack/analyzers/dotnet/cs/System.Text.RegularExpressions.Generator.dll" \
        -main:Reference -out:"$tmp/Real.dll" "$sdk/tests/Reference.cs" "$tmp/Usings.cs" ./*.cs >&2
    cp "$tools/Translator.runtimeconfig.json" "$tmp/Real.runtimeconfig.json"
    sed -i 's/Invariant": true/Invariant": false/' "$tmp/Real.runtimeconfig.json"
    env -u DOTNET_SYSTEM_GLOBALIZATION_INVARIANT TZ=UTC dotnet "$tmp/Real.dll"
}

# A program that the build refuses is left out of the next attempt.
build_accepted()
{
    until "$sdk/build" --programs . "$tmp/out" 2>"$tmp/errors"; do
        names=$(sed -n '/: warning /!s/^\([A-Za-z0-9]*\)\.cs:[0-9]*: .*/\1/p' "$tmp/errors" | sort -u)
        [ -n "$names" ] || { cat "$tmp/errors" && exit 1; }
        for name in $names; do
            echo "failed: $(grep "^$name.cs:" "$tmp/errors" | grep -vm1 ': warning ')" >"$name.got"
            rm "$name.cs"
        done
    done
}

on_node()
{
    need node
    VTCHAIN_CSHARP_OPTIMIZE=${VTCHAIN_CSHARP_OPTIMIZE:--O0}
    export VTCHAIN_CSHARP_OPTIMIZE
    build_accepted
    node --liftoff-only --wasm-lazy-compilation "$sdk/tests/run-programs.js" "$tmp/out" | split_output .got
}

on_engine()
{
    need jq
    build_accepted
    mkdir "$tmp/sdk" "$tmp/sdk/csharp"
    # shellcheck disable=SC2016 # The new script expands its argument.
    printf '#!/bin/sh\ncp "%s"/* "$2"\n' "$tmp/out" >"$tmp/sdk/csharp/build"
    chmod +x "$tmp/sdk/csharp/build"
    cp "$sdk/tests/upgraded/contract.ini" .
    for source in *.cs; do
        name=${source%.cs}
        printf 'deploy all\nask all %s => %s\n' "$name" "$(jq -Rs . "$name.out")" >output.test
        if VTCHAIN_SDK_DIR=$tmp/sdk "$vtchain" contract test . >"$tmp/log" 2>&1; then
            cp "$name.out" "$name.got"
        else
            sed -n 's/^ *got  *error/failed:/p; s/^ *got  *//p' "$tmp/log" >"$name.got"
        fi
    done
}

run=on_node
[ "${1-}" != --engine ] || { run=on_engine && shift; }
compiler=mcs
[ ! -f "$tools/Translator.dll" ] || compiler=roslyn
mkdir "$tmp/all"
programs=${1:-$sdk/tests/programs}
find "$programs" -maxdepth 1 \( -name '*.cs' -o -name '*.out' \) -exec cp {} "$tmp/all" \;
cd "$tmp/all"
[ $compiler = mcs ] || grep -v '<Reference' "$sdk/templates/counter/Counter.csproj" >Programs.csproj
set -- *.cs
if [ ! -f "${1%.cs}.out" ]; then
    "real_$compiler" >"$tmp/printed"
    split_output .out <"$tmp/printed"
fi
$run

same=0 refused=0 different=0
for source; do
    name=${source%.cs}
    if cmp -s "$name.out" "$name.got"; then
        same=$((same + 1))
    elif grep "^failed: .*$name\.cs:[0-9]" "$name.got"; then
        refused=$((refused + 1))
    else
        different=$((different + 1))
        diff -u "$name.out" "$name.got" || true
    fi
done
echo "$same the same, $refused refused with a line, $different silently different"
[ $same = $# ]
