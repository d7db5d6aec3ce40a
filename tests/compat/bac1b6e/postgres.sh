#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The state, the log and the SQL index that release bac1b6e kept in PostgreSQL
# open, and take new blocks.
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/bac1b6e/lib.sh
. "$compat/bac1b6e/lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"

open_fixture bac1b6e
use_postgresql
require psql -Xq -v ON_ERROR_STOP=1 -d "$pg_url" -f postgres/restore.sql
save_index query "$pg_url"
start_from "$current" 2
answers_as_recorded 2 "$some_history|$state"
expect 1 logged 2 'made again from the log'

start_from "$current" 1 3 4
resume_voting 1 2 3 4
has_newest_rules 2 main
require on_node 2 tx send "$(vtchain key address bob)" 1 --key alice --timeout 60s \
    --json
index_goes_on "$(json .id)" query "$pg_url"
index_adds_up 2 "$pg_url"
finish
