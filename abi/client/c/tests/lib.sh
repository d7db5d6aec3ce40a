# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# lib.sh - builds programs against the installed library, as a user does;
# sourced.
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"
need pkg-config
jansson=$(pkg-config --cflags --libs jansson)
# shellcheck source=tests/system/kit_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/kit_lib.sh"

LD_LIBRARY_PATH=${PKG_CONFIG_PATH%/pkgconfig}
export LD_LIBRARY_PATH
# A sanitized library needs a sanitized program.
instrumented=$(sed -n 's/^VT_LDFLAGS = //p' "$VT_TEST_BUILD_DIR/Makefile")
compiler="$VT_TEST_CC -std=c11 -Wall -Wextra -Wpedantic -Werror $instrumented"
flags=$(pkg-config --cflags --libs vtchain-client)

# build PROGRAM SOURCE...: the sources may use jansson and threads.
build()
{
    cp "$clients"/c/tests/*.[ch] .
    # shellcheck disable=SC2086 # lists of words
    $compiler -D_GNU_SOURCE -pthread -o "$@" $flags $jansson
}
