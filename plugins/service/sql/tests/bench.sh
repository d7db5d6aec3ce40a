#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench.sh - does the SQL index keep up with `vtchain bench`, and at what cost?
# The load runs without an index, and then with each database on node 1. The
# balances and the number of transactions are then compared with the chain.
# BENCH_ARGS go to `vtchain bench`, except for `--json` and `--rounds N`, which
# repeats the three loads and reports the medians.
# shellcheck disable=SC2154
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"

read_options()
{
    rounds=1
    is_json=
    BENCH_ARGS=
    while [ $# -gt 0 ]; do
        case $1 in
        --json) is_json=1 ;;
        --rounds) rounds=$2 && shift ;;
        *) BENCH_ARGS="$BENCH_ARGS $1" ;;
        esac
        shift
    done
}

# The CPU time of PostgreSQL and of all its processes, also those that ended.
server_cpu_ms()
{
    for process in "$pg_pid" $(ps -o pid= --ppid "$pg_pid"); do
        cat "/proc/$process/stat" 2>/dev/null
    done | awk -v hertz="$(getconf CLK_TCK)" '{ ticks += $14 + $15 + $16 + $17 }
        END { print int(ticks * 1000 / hertz) }'
}

# record NAME SERVER_CPU_MS MISSING: adds the last load and its lag to runs.json.
# MISSING transactions were not yet indexed at its end.
record()
{
    jq -s --arg name "$1" --argjson server "$2" --argjson missing "$3" \
        '{$name, figures: (.[1] + (.[0] | {final_tps,
            indexed_tps: (.final_tps * (1 - $missing / .final)),
            cpu_us: (.cpu_ms_per_1000 + $server * 1000 / .final)}))}' \
        bench.json lag.json >>runs.json
}

measure_plain()
{
    rm -rf "$net"
    make_net
    start_bench
    python3 "$sampler" "$api_1" >lag.json
    wait "$bench_pid" || exit 1
    record none 0 0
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
    server_before=$(server_cpu_ms)
    python3 "$sampler" "$api_1" "$@" "$database" >lag.json || exit 1
    wait "$bench_pid" || exit 1
    server_ms=$(($(server_cpu_ms) - server_before))
    stored=$(query "$database" 'SELECT count(*) FROM transactions')

    start_node 1
    until_true 60 has_reached 1 main 1
    equals_chain "$database" "after the load" ""
    all=$(vtchain chain status main --node "$api_1" --json | jq .txs_total)
    same "$(query "$database" 'SELECT count(*) FROM transactions')" "$all" \
        "transactions in $name"
    stop_node TERM 1
    record "$name" "$server_ms" $((all - stored))
}

# A ratio compares two loads of the same round.
summarize()
{
    jq -s 'def median: sort | (.[(length - 1) / 2 | floor] + .[length / 2 | floor]) / 2;
        group_by(.name) | map({(.[0].name): map(.figures)}) | add | .none as $none |
        {none, sqlite, postgresql} | map_values([., $none] | transpose |
            map(.[0] + {ratio: (.[0].final_tps / .[1].final_tps),
                        indexed_ratio: (.[0].indexed_tps / .[1].final_tps),
                        cpu_ratio: (.[1].cpu_us / .[0].cpu_us)}) |
            [.[] | to_entries[]] | group_by(.key) |
            map({(.[0].key): (map(.value) | median)}) | add)' runs.json
}

print_text()
{
    jq -r 'def cut: . * 100 | round / 100; to_entries[] | .key as $name | .value |
        "\($name): \(.final_tps | round) tx/s final, ratio \(.ratio | cut); " +
        "\(.indexed_tps | round) indexed, ratio \(.indexed_ratio | cut); " +
        "\(.cpu_us | round) µs of CPU each, which allows \(.cpu_ratio | cut)",
        (select(.lag_median_s) | "  lag: median \(.lag_median_s | cut) s, " +
            "largest \(.lag_max_s | cut) s")'
}

sampler=$VT_TEST_SRC_DIR/plugins/service/sql/tests/bench.py
# shellcheck disable=SC2086
read_options ${BENCH_ARGS:-}
exec 3>&1 >&2 # Only the report goes to the standard output.
start_postgresql -c fsync=on
for round in $(seq "$rounds"); do
    measure_plain
    measure sqlite "$work/index-$round.sqlite" file \
        sqlite3 -bail -cmd '.timeout 10000'
    measure postgresql "$pg_url" url psql -XqAt -v ON_ERROR_STOP=1 -d
    query "$pg_url" 'SET client_min_messages = warning;
        DROP SCHEMA public CASCADE; CREATE SCHEMA public; CHECKPOINT'
done
summarize | if [ -n "$is_json" ]; then jq -c .; else print_text; fi >&3
finish
