#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do binaries of earlier ABI versions still work? Their plugins are tried by
# today's host, and today's plugins by theirs, each with the suites of
# core/tools/conform as that host knows them.
set -u
dir=$(cd "$(dirname "$0")" && pwd)
build=${VT_TEST_BUILD_DIR:?run me with make check}
src=${VT_TEST_SRC_DIR:?}
level=${VT_CONFORM_LEVEL:-5}
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
trap 'exit 130' INT TERM
tried=0
failed=0

# judge HOST FILE...
judge()
{
    tried=$((tried + 1))
    host=$1
    shift
    "$host" "$level" "$@" 2>&1 || failed=$((failed + 1))
}

# judge_in_old HOST FILE...: the host of ABI 1.0 times a plugin's loading by the
# wall clock, so a busy machine fails that test. Today's host has the same limit
# in processor time.
judge_in_old()
{
    tried=$((tried + 1))
    host=$1
    shift
    "$host" "$level" "$@" 2>&1 |
        sed 's/^FAIL\( .*: is_loaded_quickly .*: takes [0-9]* ms to load\)/late\1/' |
        tee "$tmp/report"
    complete=$(grep -c ': [1-9][0-9]* passed, [01] failed, [0-9]* skipped$' "$tmp/report")
    if [ "$complete" != $# ] || grep -q '^FAIL' "$tmp/report"; then
        failed=$((failed + 1))
    fi
}

# judge_defective FILE TEST...: today's suite must find these defects and no other.
# In any host, the Universal plugin of ABI 1.0 crashes as an observer, and its
# views and those of PBFT end before a slow block is executed.
judge_defective()
{
    report=$("$build/tests/abi/host" "$level" "$1" 2>&1)
    shift
    echo "$report" | sed 's/^FAIL/defect in/'
    for name; do
        echo "$report" | grep -q "^FAIL .*: $name " || failed=$((failed + 1))
    done
    echo "$report" | grep -q " passed, $# failed, " || failed=$((failed + 1))
}

for binaries in "$dir/old/"*-"$(uname -m)".tar.gz; do
    [ -f "$binaries" ] || continue # what we ship holds none
    tar -C "$tmp" -xzf "$binaries" || exit 1
    old=$tmp/$(basename "$binaries" .tar.gz)
    echo "plugins of ${old##*/} in today's host"
    set --
    for file in "$old"/*.so; do
        # a draft may have changed or ended, and the host then names it
        why=$("$build/vtchain" plugin check "$file" 2>&1) ||
            case $why in
            *": interfaces: offers x."*)
                echo "$why"
                continue
                ;;
            esac
        case $file in
        */1.0-*/universal.so)
            judge_defective "$file" follows_as_an_observer commits_slow_blocks
            ;;
        */1.0-*/pbft.so) judge_defective "$file" commits_slow_blocks ;;
        *) set -- "$@" "$file" ;;
        esac
    done
    judge "$build/tests/abi/host" "$@"
    if ldd "$old/host" | grep -q 'not found'; then
        echo "the host of ${old##*/} wants libraries that are not here"
        continue
    fi
    echo "today's plugins in the host of ${old##*/}"
    set --
    for file in "$build"/plugins-built/*.so; do
        stem=$(basename "$file" .so)
        # The stable VM interface came with ABI 1.1, and signers and large
        # signatures with 1.2, which a 1.0 host must say.
        case ${old##*/}:$stem in
        1.0-*:wasm | 1.0-*:pkcs11 | 1.0-*:remote | 1.0-*:passkey | 1.0-*:mldsa | \
            1.0-*:evm | 1.0-*:secp256k1)
            "$old/host" "$level" "$file" 2>&1 |
                grep -m 1 'needs plugin ABI 1.[12], this host has 1.0' |
                sed 's/^FAIL/refused/' | grep . || failed=$((failed + 1))
            continue
            ;;
        *:postgres) continue ;; # It needs a server.
        esac
        # ABI 1.0 had no stable interface for services and settlements.
        [ -d "$src/plugins/service/$stem" ] ||
            [ -d "$src/plugins/settlement/$stem" ] || set -- "$@" "$file"
    done
    judge_in_old "$old/host" "$@"
done
if [ "$tried" -eq 0 ]; then
    echo "no binaries of earlier versions for $(uname -m)"
    exit 77
fi
[ "$failed" -eq 0 ]
