#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# features.sh - what is installed is a proper shared library, and it does what
# the shared scenario does not ask for.
# shellcheck source=abi/client/c/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/c/tests/lib.sh"

need nm readelf
library=$LD_LIBRARY_PATH/libvtchain-client.so
header=$(find "$installation" -path '*/include/vtchain-client.h')
has "$(readelf -d "$library")" "soname: [libvtchain-client.so.2]"
symbols=$(nm -D --defined-only "$library" | awk '$2 != "A" { print $3 }' | sort)
same "$(echo "$symbols" | sed 's/@.*//' | sort -u)" \
    "$(grep -v '^ */\{0,1\}\*\|^typedef' "$header" | grep -o 'vtc_[a-z_]*(' |
        tr -d '(' | sort -u)" "the exported symbols"
has "$symbols" vtc_client_new@@VTCHAIN_CLIENT_2
for cxx in g++ clang++; do
    command -v $cxx >/dev/null || continue
    echo '#include <vtchain-client.h>' >header.cc
    # shellcheck disable=SC2046 # a list of words
    expect 0 $cxx -fsyntax-only -Wall -Wextra -Wpedantic -Werror \
        $(pkg-config --cflags vtchain-client) header.cc
done

build features features.c
"$python" "$clients/tests/network.py" ./features
finish
