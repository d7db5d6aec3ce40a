#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2317 # the functions use_LANGUAGE are called by their names
#
# bindings.sh [LANGUAGE...] - `contract bindings` writes code that passes each
# language's strict checker, whatever the names are, and that calls a contract.
export GOCACHE="${GOCACHE:-${XDG_CACHE_HOME:-${HOME:-$PWD}/.cache}/go-build}"
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

languages=${*:-typescript python java csharp go c}
sources=$VT_TEST_SRC_DIR/tests/contracts/bindings
built=$VT_TEST_BUILD_DIR/client-built
python=${VT_TEST_PYTHON:-python3}
export PYTHONDONTWRITEBYTECODE=1

cp -R "$sources/sampler" sampler
chmod -R u+w sampler
run vtchain contract build sampler --json
if [ "$(json .error.code)" = missing_tool ]; then
    json .error.message
    exit 77
fi
package=$(json .file)
json .interface >interface.json
start_contract_net dynamic
key=$net/keys/alice.key
expect 0 vtchain contract deploy sampler --key "$key" --json
address=$(json .contract)

echo "== every form of a contract gives the same file"
expect 0 vtchain contract bindings "$address" --language go
source=$out
has "$source" "package sampler" "func (c *SamplerClient) TotalOf("
for contract in sampler "$package" interface.json; do
    expect 0 vtchain contract bindings "$contract" --language go --json
    same "$(json .file) $(json .source)" "sampler_client.go $source" "$contract"
done
expect 0 vtchain contract bindings sampler --language go --out a.go --json
same "$(json '"\(.name) \(.language) \(.file)"') $(cat a.go)" \
    "Sampler go $work/a.go $source" "--out"

echo "== what no client can call is left out"
echo '{"name": "T", "methods": [{"name": "init"}, {"name": "migrate"},
    {"name": "tick", "internal": true}, {"name": "open", "help": "Opens it."}]}' >t.json
expect 0 vtchain contract bindings t.json --language python
has "$out" '"""Opens it."""'
same "$(grep -c 'def \(init\|migrate\|tick\)' out.txt)" 0 "such methods"

echo "== refusals"
# unfit WORDS SECTIONS: an interface with these sections has no bindings.
unfit()
{
    echo "{\"name\": \"T\", $2}" >unfit.json
    refused 4 "$1" vtchain contract bindings unfit.json --language python --out a.go
}
unfit "the method 'aB' and the method 'a_b' would both be called a_b" \
    '"methods": [{"name": "aB"}, {"name": "a_b"}]'
unfit "the method 'a' and the method 'aAction' would both be called a_action" \
    '"methods": [{"name": "a"}, {"name": "aAction"}]'
unfit "'E.on' and the name 'E.ON' would both be called ON" \
    '"types": [{"name": "E", "values": ["on", "ON"]}]'
unfit "the enum 'E' has no values" '"types": [{"name": "E", "values": []}]'
unfit "the record 'R' contains itself" \
    '"types": [{"name": "R", "fields": [{"name": "r", "type": "R"}]}]'
unfit "nests more than 8" '"methods": [{"name": "a", "returns": "int[]?[]?[]?[]?[]"}]'
unfit "a name of 1 to 48 letters" '"methods": [{"name": "a\"); exit(\""}]'
unfit "neither a package nor an interface" ','
same "$(cat a.go)" "$source" "the earlier file after refusals"
refused 4 "is no file or folder" vtchain contract bindings absent --language c
refused 4 "dots between them" vtchain contract bindings t.json --language go --package 'a;'
refused 4 "--out" vtchain contract bindings t.json --language c --out absent/t.h
refused 2 "--language" vtchain contract bindings t.json

# Each function checks the files in the current folder, and runs the program that
# uses them with its arguments. It returns 77 if a tool is missing.
have()
{
    for tool; do
        command -v "$tool" >/dev/null || return
    done
}

use_typescript()
{
    tools=$built/typescript/node_modules
    have node && [ -f "$built/typescript/vtchain-client.tgz" ] || return 77
    mkdir -p node_modules/@vtchain
    ln -s "$built/typescript" node_modules/@vtchain/client
    ln -s "$tools/@types" node_modules
    echo '{"type": "module"}' >package.json
    cp "$sources/use.ts" .
    "$tools/.bin/tsc" --strict --noUncheckedIndexedAccess --noUnusedLocals \
        --verbatimModuleSyntax --skipLibCheck --target es2022 --module nodenext \
        --types node ./*.ts && node use.js "$@"
}

use_python()
{
    have mypy && [ -f "$built/python/stamp" ] && "$python" -c 'import cryptography' ||
        return 77
    mkdir site
    ln -s "$built/python/vtchain_client" site
    cp "$sources/use.py" .
    MYPYPATH=site mypy --strict --no-error-summary \
        --cache-dir="$built/mypy-cache/bindings" ./*.py &&
        PYTHONPATH=site "$python" -W error -c 'import names0_client, bare_client, use' "$@"
}

use_java()
{
    have java javac && [ -f "$built/java/stamp" ] || return 77
    jars=${JAVA_LIBRARIES:-/usr/share/java}
    path=classes:$built/java/classes:$jars/gson.jar:$jars/bcprov.jar:$jars/jna.jar
    javac -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 --release 17 -encoding UTF-8 \
        -Xlint:all,-path -Xdoclint:all,-missing -Werror -proc:none -cp "$path" \
        -d classes ./*.java "$sources/Use.java" &&
        java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$path" Use "$@"
}

# The compiler alone takes a fraction of the time of `dotnet build`.
use_csharp()
{
    have dotnet && [ -f "$built/csharp/stamp" ] || return 77
    sdk=$(dotnet --list-sdks | sed -n '$s/\(.*\) \[\(.*\)\]/\2\/\1/p')
    cp "$built"/csharp/bin/*/*/VTChain.Client.dll .
    printf -- '-reference:"%s"\n' VTChain.Client.dll \
        "$sdk"/../../packs/Microsoft.NETCore.App.Ref/*/ref/net10.0/*.dll >references
    echo '{"runtimeOptions": {"rollForward": "Major", "framework":
        {"name": "Microsoft.NETCore.App", "version": "10.0.0"}}}' >Use.runtimeconfig.json
    export DOTNET_TC_CallCounting=0 DOTNET_gcServer=0 DOTNET_GCgen0size=4000000
    dotnet "$sdk/Roslyn/bincore/csc.dll" -nologo -noconfig -warnaserror -warn:9999 \
        -nullable -doc:Use.xml @references -out:Use.dll ./*.cs "$sources/Use.cs" &&
        dotnet Use.dll "$@"
}

use_go()
{
    crypto=/usr/share/gocode/src/golang.org/x/crypto
    have go gofmt gcc pkg-config && [ -f "$built/go/stamp" ] && [ -d "$crypto" ] ||
        return 77
    minor=$(go version | sed -n 's/^go version go1\.\([0-9]*\).*/\1/p')
    [ "${minor:-0}" -ge 24 ] || return 77
    # These are the flags of the SDK's tests, whose compiled packages it shares.
    export GOENV=off GOWORK=off GOTOOLCHAIN=local GOPROXY=off GOGC=400 CGO_ENABLED=1 \
        CC=gcc GOFLAGS="-trimpath '-gcflags=all=-N -l -dwarf=false'"
    gofmt -d .
    for file in *_client.go; do
        mkdir "${file%_*}"
        mv "$file" "${file%_*}"
    done
    cp -R "$built/go/module" sdk
    cp "$sources/use.go" .
    printf '%s\n' 'module example' 'go 1.24' 'require golang.org/x/crypto v0.4.0' \
        'require vtchain/client v0.0.0' 'replace vtchain/client => ./sdk' \
        "replace golang.org/x/crypto => $crypto" >go.mod
    go vet ./... && go run . "$@"
}

use_c()
{
    library=$VT_TEST_BUILD_DIR/abi/client/c/.libs
    [ -f "$library/libvtchain-client.so" ] || return 77
    strict="-Wall -Wextra -Wpedantic -Wshadow -Wconversion -Werror"
    export CPATH=".:$VT_TEST_SRC_DIR/abi/client/c"
    printf '#include "%s"\n' ./*.h >all.c
    # shellcheck disable=SC2046,SC2086 # lists of words
    $VT_TEST_CC -std=gnu11 $strict -fsyntax-only all.c &&
        { ! have g++ || g++ -std=c++20 -Wall -Wextra -Werror -fsyntax-only -x c++ all.c; } &&
        $VT_TEST_CC -std=c11 $strict -o use -x c "$sources/use.c.in" \
            $(sed -n 's/^VT_LDFLAGS = //p' "$VT_TEST_BUILD_DIR/Makefile") \
            -L"$library" -lvtchain-client &&
        LD_LIBRARY_PATH=$library ./use "$@"
}

# Each program stores what it has read back, so this checks both directions.
leaf='{"weight":null,"next":null,"leaves":[]}'
sample=$(jq -c . <<END
{"flag": true, "small": -7, "large": "-9223372036854775808",
 "funds": "340282366920938463463374607431768211455",
 "huge": "-10000000000000000000000000000000000000000", "price": "-12.50",
 "text": "a\\"\\\\\\n%s é", "data": "00ff", "holder": "$(vtchain key address "$key")",
 "coin": "BVC", "class": "ON_HOLD", "no_limit": null, "grid": [["9007199254740993"], []],
 "states": ["open", null], "tree": {"weight": 1, "next": $leaf, "leaves": [$leaf]}}
END
)
echo '{"name": "bare"}' >bare.json
# The bindings do not know one of the events, as after an upgrade.
jq 'del(.events[] | select(.name == "Newer"))' interface.json >older.json
skipped=
for language in $languages; do
    echo "== $language"
    mkdir "$work/$language"
    cd "$work/$language" || exit 99
    "$python" "$sources/names.py" \
        "$VT_TEST_SRC_DIR/core/modules/contracts/cli/bindings/$language.tmpl"
    for file in names*.json ../bare.json; do
        expect 0 vtchain contract bindings "$file" --language "$language" --out .
    done
    set --
    case $language in java) set -- --package com.example.sampler ;; esac
    expect 0 vtchain contract bindings ../older.json --language "$language" --out . "$@"
    run "use_$language" "http://$VTCHAIN_NODE" "$address" "$key"
    if [ "$code" = 77 ]; then
        skipped="$skipped $language"
        continue
    fi
    # The payment of 2 arrives without the part that is burned.
    same "$code $out $err" "0 signed
result -9223372036854775808
paid 199998000
on hold
total 6 " "the program in $language"
    expect 0 vtchain contract query "$address" kept --json
    same "$(json '.result | tojson')" "$sample" "the sample from $language"
done

if [ -n "$skipped" ] && [ "$(count_failures)" = 0 ]; then
    echo "skipped: the tools or the built SDK are missing for$skipped"
    exit 77
fi
finish
