#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Rule version 1 gives the receipts, state roots and transaction JSON of release
# 877ebae for 72,000 seeded transactions of every kind.
#
# The release produced the digest below. In check-release, the workload is
# compiled against the release instead, and runs for SEEDS seeds (default 60).
set -eu
expected=319e2201ea89522233edcfc75a9dc854204328e9a1ba5e6f8e9afe0914b2ccc8
seeds=12

# Later releases may add fields to a transaction's JSON.
added='map(if type == "object" then
    del(.label, .origin_chain, select(.kind == "move").symbol) else . end)'

digest()
{
    "$1" "$seeds" | jq -cS "$added" | sha256sum | cut -d ' ' -f 1
}

if [ "${RELEASE:-}" = 877ebae ]; then
    seeds=${SEEDS:-60}
    program=$(mktemp -d)/rules1
    trap 'rm -r "${program%/*}"' EXIT
    tests=$VT_TEST_SRC_DIR/tests
    # shellcheck disable=SC2086 # The compiler may come with arguments.
    "$RELEASE_BUILD/libtool" --quiet --tag=CC --mode=link $VT_TEST_CC -O1 \
        -DRELEASE -I"$RELEASE_BUILD/../abi" -I"$RELEASE_BUILD/../core" \
        -I"$tests" "$tests/compat/rules1.c" "$tests"/support/workload*.c \
        "$RELEASE_BUILD/core/libvtcore.la" -o "$program"
    expected=$(digest "$program")
fi
actual=$(digest "$VT_TEST_BUILD_DIR/tests/compat/rules1")
printf 'release: %s\ncurrent: %s\n' "$expected" "$actual"
[ "$actual" = "$expected" ]
