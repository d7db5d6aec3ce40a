#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# provider.sh - the provider's program reads the same people from CSV, PostgreSQL and
# HTTP, and refuses what it cannot read. The browser test runs it against a chain.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"
app=$VT_TEST_SRC_DIR/configs/apps/lending

start_postgresql -c fsync=off
expect 0 env DATABASE="$pg_url" PYTHONPATH="$app/provider" \
    python3 -B "$app/tests/check_sources.py"
finish
