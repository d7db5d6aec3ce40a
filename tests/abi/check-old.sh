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

# The Universal plugin of ABI 1.0 crashes as an observer, in any host. Today's
# suite must find that defect and no other.
judge_old_universal()
{
    report=$("$build/tests/abi/host" "$level" "$1" 2>&1)
    echo "$report" | sed 's/^FAIL\(.*follows_as_an_observer\)/known defect\1/'
    case $report in
    *"follows_as_an_observer "*" passed, 1 failed, "*) ;;
    *) failed=$((failed + 1)) ;;
    esac
}

for binaries in "$dir/old/"*-"$(uname -m)".tar.gz; do
    [ -f "$binaries" ] || continue # what we ship holds none
    tar -C "$tmp" -xzf "$binaries" || exit 1
    old=$tmp/$(basename "$binaries" .tar.gz)
    echo "plugins of ${old##*/} in today's host"
    set --
    for file in "$old"/*.so; do
        # a draft may have changed: then the host says which one it knows
        why=$("$build/vtchain" plugin check "$file" 2>&1) ||
            case $why in
            *": interfaces: offers x."*", this host knows x."*)
                echo "$why"
                continue
                ;;
            esac
        case $file in
        */1.0-*/universal.so) judge_old_universal "$file" ;;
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
        # The stable VM interface came with ABI 1.1, which a 1.0 host must say.
        case ${old##*/}:$stem in
        1.0-*:wasm)
            "$old/host" "$level" "$file" 2>&1 |
                grep -m 1 'needs plugin ABI 1.1, this host has 1.0' |
                sed 's/^FAIL/refused/' | grep . || failed=$((failed + 1))
            continue
            ;;
        *:postgres) continue ;; # It needs a server.
        esac
        # services and settlements are drafts, of which nothing is promised
        [ -d "$src/plugins/service/$stem" ] ||
            [ -d "$src/plugins/settlement/$stem" ] || set -- "$@" "$file"
    done
    judge "$old/host" "$@"
done
if [ "$tried" -eq 0 ]; then
    echo "no binaries of earlier versions for $(uname -m)"
    exit 77
fi
[ "$failed" -eq 0 ]
