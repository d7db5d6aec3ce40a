#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench.sh - the explorer's size, the growth of its queries' cost, and its
# response times under load. README.md has the method.
# BENCH_ARGS go to `vtchain bench`.
# shellcheck disable=SC2034,SC2154
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"
set +e
ini=$net/node1/node.ini

# fill DATABASE TRANSACTIONS: ten transactions in a block each second, five
# events and one account for each block, a contract for four blocks, and an
# asset for ten.
fill()
{
    count="WITH RECURSIVE numbers (i) AS (SELECT CAST(0 AS BIGINT) UNION ALL
        SELECT i + 1 FROM numbers WHERE i + 1 <"
    padding=$(printf %0400d 0)
    query "$1" "BEGIN;
DELETE FROM blocks; DELETE FROM totals; DELETE FROM balances; DELETE FROM assets;
$count $2 / 10) INSERT INTO blocks SELECT i, 'b' || i, i * 1000, 0, 'a0', 10,
    '\"$padding\"' FROM numbers;
INSERT INTO totals SELECT height, height * 10, height, height, height FROM blocks;
$count $2) INSERT INTO transactions (height, tx_index, id, kind, sender, nonce,
    code, fee, burned, contract, body) SELECT i / 10, i % 10, 't' || (i * 7919 % $2),
    'k' || (i % 7), 'a' || (i * 7919 % ($2 / 10)), i, 'done', 1, 0,
    CASE WHEN i % 40 = 0 THEN 'c' || i END,
    '{\"act\":\"deploy\",\"code\":\"$padding\"}' FROM numbers;
INSERT INTO history SELECT sender, height, tx_index FROM transactions;
INSERT INTO history SELECT 's' || (nonce % 7), height, tx_index FROM transactions;
INSERT INTO events SELECT height, tx_index, 0, 'c' || (height % 7),
    'e' || (tx_index % 2), '{}', '[]', '' FROM transactions WHERE tx_index < 5;
INSERT INTO balances SELECT 'a' || height, 'x', height, 1000000 + height, height
    FROM blocks;
INSERT INTO assets SELECT 'x' || height, 'S' || height, 'N' || height, 2, 'a0',
    1, 0, height FROM blocks WHERE height % 10 = 0;
COMMIT" >/dev/null || exit 1
    # PostgreSQL would soon gather statistics by itself. SQLite never does.
    case $1 in
    postgresql:*) query "$1" 'VACUUM ANALYZE' ;;
    esac
}

# The chain trade gets the small history, and scratch the large one.
write_histories()
{
    nodes=1
    make_net
    start_postgresql -c fsync=off
    port=$((${api_1##*:} + 1))
    cp "$ini" plain.ini
    schema="$pg_url&options=-csearch_path%3D"
    for chain in trade scratch; do
        query "$pg_url" "CREATE SCHEMA $chain"
        printf '%s\n' '[services]' "$chain = sql" "pg-$chain = sql" \
            "[service.$chain]" "chains = $chain" "[service.pg-$chain]" \
            "chains = $chain" "url = $schema$chain" >>"$ini"
    done
    start_node 1
    set -- "$net/node1/data/trade.sqlite" "$net/node1/data/scratch.sqlite" \
        "${schema}trade" "${schema}scratch"
    ready 1
    for database; do
        until_true 60 query "$database" 'SELECT 1 FROM totals' || exit 1
    done
    stop_node TERM 1
    while [ $# -gt 0 ]; do
        echo "writing 1,010,000 synthetic transactions" >&2
        fill "$1" 10000
        fill "$2" 1000000
        shift 2
    done
}

measure_growth()
{
    cat plain.ini - >"$ini" <<END
[services]
lite = web
server = web
$(web_section lite "$port" "http://$api_1")
$(web_section server $((port + 2)) "http://$api_1")
index_folder = $work/home
index_urls = ${schema}trade ${schema}scratch
END
    start_node 1
    ready 1
    # The small history is in the page cache in any case, so the large one must be.
    cksum "$net"/node1/data/*.sqlite "$pg_dir"/data/base/*/* >/dev/null
    expect 0 "$python" "$web/tests/bench.py" growth "$port"
    echo "$out"
    stop_node TERM 1
    kill_postgresql
}

# `vtchain bench` takes the default ports if they are free.
measure_under_load()
{
    rm -rf "$net"
    nodes=4
    make_net
    port=$((first_port + 200))
    printf '[services]\nindex = sql\nweb = web\n%s\n' \
        "$(web_section web "$port" http://127.0.0.1:7201)" >>"$ini"
    start_bench
    if [ "$api_1" != 127.0.0.1:7201 ]; then
        fail "vtchain bench needs the ports from 7101 and 7201 on"
        finish
    fi
    expect 0 "$python" "$web/tests/bench.py" load "$port"
    times=$out
    expect 0 wait "$bench_pid"
    jq -r '"\nUnder a load of \(.final_tps | round) final tx/s:"' bench.json
    echo "$times"
}

write_histories
measure_growth
measure_under_load
finish
