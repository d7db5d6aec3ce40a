#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - a program that is built against the installed library passes the
# shared scenario.
# shellcheck source=abi/client/c/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/c/tests/lib.sh"

build adapter adapter.c neutral.c
echo "$compiler -o pay pay.c $flags && ./pay" >pay.sh
run_scenario "$clients/c/README.md" pay.c "sh pay.sh" ./adapter
