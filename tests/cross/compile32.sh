#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# compile32.sh [FILE...]: checks that these C files compile for armhf without
# warnings. By default they are core/base, core/ledger and the files that name a
# feature which differs there. `make check-cross` builds the whole tree.
set -eu
compiler="clang-22 --target=arm-linux-gnueabihf"
if ! echo '#include <stdio.h>' | $compiler -E - >/dev/null 2>&1; then
    echo "needs clang-22, gcc-arm-linux-gnueabihf and libc6-dev-armhf-cross"
    exit 77
fi
cd "$VT_TEST_SRC_DIR"
if [ $# = 0 ]; then
    # shellcheck disable=SC2046 # no name contains a space
    set -- core/base/*.c core/ledger/*.c core/api/methods/rpc_chain.c $(
        grep -rlE --include='*.c' --exclude-dir=tests --exclude-dir=base \
            --exclude-dir=ledger --exclude-dir=service \
            'int128|INT128|__NR_|SYS_[a-z]|mmap\(|off_t|timeval|__i386__' \
            core plugins
    )
fi

# Only the C library's headers are those of armhf. The other libraries' headers
# come from this machine, which is close enough to check our own code.
$compiler -fsyntax-only -std=c23 -Werror -Wall -Wextra -Wpedantic -Wconversion \
    -Wsign-conversion -Wcast-align -Wformat=2 -Wno-format-truncation \
    -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -DVT_PLUGINDIR='""' -DVT_DOCDIR='""' \
    -DVT_LIBEXECDIR='""' -DVT_TRUSTDIR='""' -DVT_BINDIR='""' -DVT_KITDIR='""' \
    -DVT_CONTRACTDIR='""' -Iabi -Icore -Icore/tools -Iplugins/consensus \
    -I"$VT_TEST_BUILD_DIR/core/generated" -Icore/generated \
    -I"$VT_TEST_BUILD_DIR/packaging/autotools" \
    -idirafter "/usr/include/$($VT_TEST_CC -print-multiarch)" "$@"
echo "$# files compile for armhf"
