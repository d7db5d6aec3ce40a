#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_alerts.sh - the alert rules pass promtool, and a real node exports
# every metric that they name.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

command -v promtool >/dev/null || exit 77
rules=$VT_TEST_SRC_DIR/packaging/prometheus/vtchain-alerts.yml

# check_rules RULES CASES
check_rules()
{
    expect 0 promtool check rules "$1"
    expect 0 promtool test rules "${1%/*}/$2"
    same "$(grep -oE 'VTChain\w+' "${1%/*}/$2" | sort -u)" \
        "$(grep -oE 'VTChain\w+' "$1" | sort)" "alerts with a test"
}

check_rules "$rules" alerts-test.yml
# tests/settlement/services.py looks for the metrics of these rules.
check_rules "${rules%/*}/vtchain-service-alerts.yml" service-alerts-test.yml

# The API's certificate has a metric only when the API speaks TLS.
scrape()
{
    curl -sfk --noproxy '*' "https://$(api_of 1)/metrics" >scraped &&
        grep -q '^vtchain_chain_members.* 1' scraped
}

make_fast_chain pbft 1 2
set_option "$net/node1/node.ini" api certificate node.crt
set_option "$net/node1/node.ini" api certificate_key tls.key
start_node 1
eventually 60 scrape
expect 0 sh -c 'promtool check metrics <scraped'
grep -oE '(vtchain|process)_\w+' "$rules" | sort -u >names
while read -r name; do
    expect 0 grep -q "^${name}[ {]" scraped
done <names
finish
