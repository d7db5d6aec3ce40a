#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench.sh - does the SQL index keep up with `vtchain bench`, and at what cost?
# The load runs without an index, and then with each database on node 1. The
# balances and the number of transactions are then compared with the chain.
# BENCH_ARGS go to `vtchain bench`.
# shellcheck disable=SC2154
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"

measure_plain()
{
    make_net
    start_bench
    python3 "$sampler" "$api_1"
    wait "$bench_pid" || exit 1
    plain_tps=$(jq '.final_tps | round' bench.json)
    echo "No index: $plain_tps tx/s final"
}

# measure NAME DATABASE OPTION SHELL...
measure()
{
    name=$1
    database=$2
    rm -rf "$net"
    make_net
    printf '\n[services]\nindex = sql\n[service.index]\n%s = %s\n' "$3" "$2" \
        >>"$net/node1/node.ini"
    shift 3
    start_bench
    until_true 60 query "$database" 'SELECT 1 FROM indexed_chain'
    python3 "$sampler" "$api_1" "$@" "$database" >lag.txt || exit 1
    wait "$bench_pid" || exit 1
    stored=$(query "$database" 'SELECT count(*) FROM transactions')

    start_node 1
    until_true 60 has_reached 1 main 1
    equals_chain "$database" "after the load" ""
    all=$(vtchain chain status main --node "$api_1" --json | jq .txs_total)
    same "$(query "$database" 'SELECT count(*) FROM transactions')" "$all" \
        "transactions in $name"
    stop_node TERM 1
    jq -r --arg name "$name" --argjson plain "$plain_tps" '"\($name): " +
        "\(.final_tps | round) tx/s final, " +
        "ratio \(.final_tps / $plain * 100 | round / 100)"' bench.json
    echo "  $(cat lag.txt)"
    same "$stored" "$all" "transactions in $name when the node stopped"
}

sampler=$VT_TEST_SRC_DIR/plugins/service/sql/tests/bench.py
start_postgresql -c fsync=on
measure_plain
measure SQLite "$work/index.sqlite" file sqlite3 -bail -cmd '.timeout 10000'
measure PostgreSQL "$pg_url" url psql -XqAt -v ON_ERROR_STOP=1 -d
finish
