#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - a program that is built against the installed library passes the
# shared scenario.
# shellcheck source=abi/client/c/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/c/tests/lib.sh"

pkg-config --exists p11-kit-1 || skip "libp11-kit-dev is not installed"
build adapter adapter.c neutral.c token.c "$(pkg-config --cflags-only-I p11-kit-1 | xargs)" -ldl
echo "$compiler -o pay pay.c $flags && ./pay" >pay.sh
run_scenario "$clients/c/README.md" pay.c "sh pay.sh" ./adapter
