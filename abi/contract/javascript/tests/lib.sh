# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# What the tests of JavaScript, TypeScript and Python share. A test sets
# $language and $main, the name of a contract's file, before it reads this.
set -eu
: "${VT_TEST_SRC_DIR:=$(cd "$(dirname "$0")/../../../.." && pwd)}"
# shellcheck source=tests/support/supervised.sh
. "$VT_TEST_SRC_DIR/tests/support/supervised.sh"
: "${language:?}" "${main:?}"
sdks=$(cd "$(dirname "$0")/../.." && pwd)
sdk=$sdks/$language
build=${VT_TEST_BUILD_DIR:-$sdks/../../build}
vtchain=${VTCHAIN:-$build/vtchain}
VTCHAIN_SDK_DIR=$sdks
VTCHAIN_RUNTIME_DIR=$build/abi/contract
export VTCHAIN_SDK_DIR VTCHAIN_RUNTIME_DIR
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

fail()
{
    record_failure "$*"
    cat "$tmp/log"
    exit 1
}

need()
{
    for tool; do
        command -v "$tool" >/dev/null && continue
        echo "skipped: $tool is missing"
        exit 77
    done
}

# expect STATUS TEXT COMMAND...
expect()
{
    wanted=$1
    text=$2
    shift 2
    status=0
    "$@" >"$tmp/log" 2>&1 || status=$?
    [ $status = "$wanted" ] || fail "$*: status $status instead of $wanted"
    [ -z "$text" ] || grep -qF -- "$text" "$tmp/log" || fail "$*: no '$text'"
}

# project NAME [FOLDER]: makes $tmp/NAME from a folder or from standard input.
project()
{
    rm -rf "${tmp:?}/$1"
    mkdir "$tmp/$1"
    if [ $# = 2 ]; then
        cp -R "$2/." "$tmp/$1"
        chmod -R u+w "$tmp/$1"
    else
        cat >"$tmp/$1/$main"
    fi
    printf '[contract]\nname = %s\nlanguage = %s\n' "$1" "$language" >"$tmp/$1/contract.ini"
}

# refused TEXT: the contract on standard input does not build.
refused()
{
    project wrong
    ! "$vtchain" contract build "$tmp/wrong" >"$tmp/log" 2>&1 ||
        fail "it built, instead of '$1'"
    grep -qF -- "$1" "$tmp/log" || fail "no '$1'"
}

# only_tools TOOL...: leaves in $tmp/bin what any system has, and the tools.
only_tools()
{
    rm -rf "${tmp:?}/bin"
    mkdir "$tmp/bin"
    for tool in awk cat dirname find grep mkdir mktemp mv od rm sed sort test tr \
        wc "$@"; do
        for folder in $(echo "$PATH" | tr : ' '); do
            [ ! -x "$folder/$tool" ] || [ -e "$tmp/bin/$tool" ] ||
                ln -s "$folder/$tool" "$tmp/bin"
        done
    done
}

# The code depends neither on the folder nor on how an editor saved the source.
check_saved_forms()
{
    original=$sdk/templates/counter/$main
    expect 0 '' "$sdk/build" "${original%/*}" "$tmp/plain"
    mkdir "$tmp/a b"
    {
        printf '\357\273\277'
        awk '{ printf "%s\r\n", $0 }' "$original"
    } >"$tmp/a b/$main"
    expect 0 '' "$sdk/build" "$tmp/a b" "$tmp/a b/build"
    expect 0 '' cmp "$tmp/plain/code" "$tmp/a b/build/code"
}

# For the languages that are published as they are written.
check_plain_build()
{
    only_tools sh
    expect 0 '' env PATH="$tmp/bin" "$sdk/build" "$sdk/templates/counter" "$tmp/out"
    expect 0 '' cmp "$tmp/plain/code" "$tmp/out/code"
    iconv -f UTF-8 -t UTF-16 "$original" >"$tmp/a b/$main"
    expect 0 '' "$sdk/build" "$tmp/a b" "$tmp/out"
    expect 0 '' cmp "$tmp/plain/code" "$tmp/out/code"
    printf '\n"caf\351"\n' >"$tmp/a b/$main"
    expect 1 "$main:2: this line is not valid UTF-8" "$sdk/build" "$tmp/a b" "$tmp/out"
    expect 1 "$main:1: the folder" "$sdk/build" "$tmp/bin" "$tmp/out"

    mkdir "$tmp/bare" "$tmp/bare/$language"
    cp "$sdks/sources.sh" "$sdks/steps.sh" "$tmp/bare"
    cp "$sdk/build" "$sdks/javascript/pack.sh" "$tmp/bare/$language"
    expect 3 'make runtimes' env VTCHAIN_RUNTIME_DIR="$tmp/bare" \
        "$tmp/bare/$language/build" "$sdk/templates/counter" "$tmp/out"
}

# One scenario covers every operation and type in all three languages.
check_everything()
{
    project everything "$sdk/tests/everything"
    project upgraded "$sdk/tests/upgraded"
    cp "$sdks/javascript/tests/everything.test" "$tmp/everything"
    expect 0 '' "$vtchain" contract test "$tmp/everything"
}

# The contract on standard input has the view `hash`.
check_sm3()
{
    project national
    printf '%s\n' 'deploy c' \
        'ask c hash abc => 66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0' \
        >"$tmp/national/sm3.test"
    expect 0 '' "$vtchain" contract test "$tmp/national"
}

for runtime in javascript/quickjs.wasm python/cpython.wasm; do
    [ -f "$VTCHAIN_RUNTIME_DIR/$runtime" ] || [ -f "$sdks/$runtime" ] || {
        echo "skipped: $runtime is missing; run \`make runtimes\`"
        exit 77
    }
done
