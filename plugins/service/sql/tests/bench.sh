#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench.sh - does the SQL index keep up with `vtchain bench`? Node 1 indexes the
# chain during the load. The ratio is the share of the final transactions that
# the database had committed when the load ended. The balances and the number of
# transactions are then compared with the chain.
# BENCH_ARGS go to `vtchain bench`.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"

# measure NAME DATABASE OPTION
measure()
{
    rm -rf "$net"
    make_net
    printf '\n[services]\nindex = sql\n[service.index]\n%s = %s\n' "$3" "$2" \
        >>"$net/node1/node.ini"
    # shellcheck disable=SC2086
    vtchain bench --keep "$net" --json ${BENCH_ARGS:-} >bench.json || exit 1
    stored=$(query "$2" 'SELECT count(*) FROM transactions')

    # shellcheck disable=SC2034
    api_1=$(sed -n '/^\[api\]/,/^\[/s/^listen *= *\([^ ;]*\).*/\1/p' \
        "$net/node1/node.ini")
    start_node 1
    until_true 60 has_reached 1 main 1
    equals_chain "$2" "after the load" ""
    all=$(query "$2" 'SELECT count(*) FROM transactions')
    same "$all" "$(vtchain chain status main --node "$(api_of 1)" --json |
        jq .txs_total)" "transactions in $1"
    stop_node TERM 1
    jq -r --arg name "$1" --argjson stored "$stored" --argjson all "$all" '
        "\($name): \(.final_tps | round) tx/s final, \($stored) of \($all) " +
        "indexed at the end, ratio \($stored / $all * 1000 | round / 1000)"' \
        bench.json
}

start_postgresql -c fsync=on
measure SQLite "$work/index.sqlite" file
measure PostgreSQL "$pg_url" url
finish
