#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The conformance tests against a real server, at VT_CONFORM_LEVEL or 5.
# shellcheck source=plugins/storage/postgres/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/storage/postgres/tests/lib.sh"

# They connect hundreds of times, and checking a password is slow.
echo 'local all all trust' >"$pg_dir/hba.conf"
start_postgresql -c fsync=off -c hba_file="$pg_dir/hba.conf"
expect 0 vtchain plugin check --conformance --level "${VT_CONFORM_LEVEL:-5}" \
    --options "url = $pg_url; timeout = 5m" "$VT_TEST_PLUGIN_DIR/postgres.so"
cat out.txt

expect 0 vtchain config defaults postgres
same "$(cat "$VT_TEST_SRC_DIR/plugins/storage/postgres/postgres.ini")" "$out" \
    postgres.ini
finish
