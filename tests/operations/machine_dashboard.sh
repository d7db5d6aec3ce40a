#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_dashboard.sh - each query of the Grafana dashboard returns numbers from
# a Prometheus that scrapes a real node.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

needs prometheus
dashboard=$VT_TEST_SRC_DIR/packaging/grafana/vtchain-dashboard.json
server=127.0.0.1:$((first_port + 90))

# gives QUERY [FILTER]: it has a result, and each value passes the filter.
gives()
{
    curl -s --noproxy '*' "http://$server/api/v1/query" --data-urlencode "query=$1" |
        satisfies ".data.result | length > 0 and
            all(.value[1] | test(\"^[0-9]\") and (tonumber | ${2:-true}))"
}

make_fast_chain pbft 1
start_node 1
ready 1
cat >prometheus.yml <<END
scrape_configs:
  - job_name: vtchain
    scrape_interval: 1s
    static_configs: [{targets: ["$(api_of 1)"]}]
END
prometheus --config.file prometheus.yml --storage.tsdb.path tsdb \
    --web.listen-address "$server" 2>prometheus.log &
eventually 120 gives 'count_over_time(vtchain_build_info[5m])' '. >= 2' || finish
expect 0 pay_bob 1 1

# The variables get the values that Grafana would offer.
jq -r '.templating.list[].query | capture("label_values.(?<m>.*), (?<l>.*).$") |
    "\(.m){\(.l)=~\".+\"}"' "$dashboard" >queries
jq -r --arg node "$(api_of 1)" '.panels[].targets[].expr |
    gsub("[$]instance"; $node) | gsub("[$]chain"; "main") |
    gsub("[$]__rate_interval"; "5m")' "$dashboard" >>queries
same "$(wc -l <queries)" "$(grep -cE '"expr"|label_values' "$dashboard")" "queries"
eventually 60 gives "$(grep txs_total queries)" '. > 0'
while read -r query; do
    expect 0 gives "$query"
done <queries
expect 1 gives vtchain_no_such_metric
finish
