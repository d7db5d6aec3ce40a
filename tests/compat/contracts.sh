#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# contracts.sh [LANGUAGE...]: the release's contract sources pass its scenarios
# on our ledger. The token is built with either SDK, and the contract that uses
# the whole SDK is built with ours.
: "${XDG_CACHE_HOME:=$HOME/.cache}" "${RUSTUP_HOME:=$HOME/.rustup}"
# The release built C# with mcs.
export VTCHAIN_CSHARP_COMPILER=mcs
export XDG_CACHE_HOME RUSTUP_HOME
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

old=$(sources_of "$release")/abi/contract
export VTCHAIN_RUNTIME_DIR="$current/abi/contract"

# copy_everything LANGUAGE: makes the project LANGUAGE/everything.
copy_everything()
{
    cp -R "$old/$1/tests" "$1"
    chmod -R u+w "$1"
    for name in everything upgraded; do
        [ ! -d "$1/$name" ] || [ -f "$1/$name/contract.ini" ] ||
            printf '[contract]\nname = %s\nlanguage = %s\n' "$name" "$1" \
                >"$1/$name/contract.ini"
    done
    case $1 in
    javascript | typescript | python)
        cp "$old/javascript/tests/everything.test" "$1/everything"
        ;;
    c | rust | go)
        # The scenario expects each failure at the line that a comment marks.
        (cd "$1/everything" && grep -rno 'fails: [a-z]*' -- *) |
            sed 's/\(.*\):fails: \(.*\)/s,@\2@,\1,/' >places.sed
        sed -f places.sed "$old/c/tests/everything.test" >"$1/everything/everything.test"
        ;;
    esac
}

# The release had MicroPython, which lacks this subclass of RuntimeError. The
# scenario passes unchanged with it, and is then adapted to CPython.
test_micropython()
{
    cp -R python micropython
    for name in everything upgraded; do
        printf '[python]\ninterpreter = micropython\n' >>"micropython/$name/contract.ini"
    done
    expect 0 vtchain contract test micropython/everything
    sed -i '/recurse/s/RuntimeError/RecursionError/' python/everything/errors.test
}

[ $# -gt 0 ] || set -- c rust go java csharp javascript typescript python
for language; do
    echo "== $language"
    copy_everything "$language"
    [ "$language" != python ] || test_micropython
    expect 0 vtchain contract test "$language/everything"
    for sdk in "$old" "$VT_TEST_SRC_DIR/abi/contract"; do
        require "$release/vtchain" contract new token --language "$language" \
            --template token
        expect 0 env VTCHAIN_SDK_DIR="$sdk" vtchain contract test token
        has "$out" '6 tests passed'
        rm -r token
    done
done
finish
