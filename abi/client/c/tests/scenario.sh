#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - a program that is built against the installed library passes the
# shared scenario.
# The library below points pkg-config at the staged installation.
p11_kit=$(pkg-config --cflags-only-I p11-kit-1 2>/dev/null | xargs)
# shellcheck source=abi/client/c/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/c/tests/lib.sh"

[ -n "$p11_kit" ] || skip "libp11-kit-dev is not installed"
build adapter adapter.c neutral.c token.c "$p11_kit" -ldl
echo "$compiler -o pay pay.c $flags && ./pay" >pay.sh
run_scenario "$clients/c/README.md" pay.c "sh pay.sh" ./adapter
