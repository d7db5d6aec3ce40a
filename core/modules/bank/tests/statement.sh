#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# statement.sh - statements add up and are proven in every format and for every
# period, after a crash, on a new coordinator and on one that prunes.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# statement NODE ADDRESS ARGUMENT...
statement()
{
    asked=$1
    shift
    on_node "$asked" account statement "$@"
}

# proven NODE ADDRESS ARGUMENT...: the statement as an auditor's check shows it.
proven()
{
    statement "$@" --proof >proof.json &&
        vtchain account verify-statement proof.json --genesis "$net/main.ini" --json
}

summary='"\(.opening) \([.entries[].amount] | join(" ")) \(.closing)"'

make_chain raft 1 3
set_option "$net/main.ini" chain rules 2
set_option "$net/main.ini" election every 100000
set_option "$net/main.ini" election unbond 300000
set_option "$net/main.ini" economy burn_rate 100000
set_option "$net/main.ini" economy burn_max 1000
set_option "$net/node1/node.ini" node roles 'consensus, data, coordinator'
set_option "$net/node2/node.ini" node roles consensus
for n in 1 2; do
    require vtchain ca issue "node$n" --ca "$net/ca" --unencrypted-key --out "$work/issued" \
        --roles 'consensus, data, coordinator'
    wear "$n" "$work/issued/node$n"
done
start_node 1
start_node 2
start_node 3
ready 1 2 3

echo "== proofs begin with rule version 3"
has_new_rules()
{
    on_node 1 chain status main --json | satisfies '.rules >= 3'
}
eventually 120 has_new_rules

echo "== credits, debits and burns, with their references"
require on_node 1 tx send "$bob" 100 --key alice --memo '=1+1 <b>&'
require on_node 1 tx send "$carol" 10 --key bob
require on_node 1 tx send "$bob" 50 --key bob
expect 1 on_node 1 tx send "$carol" 89 --key bob
expect 0 statement 1 "$bob" --json
all='0 99 -9.9 -0.1 -49.5 49.5 -0.5 88.5'
same "$(json "$summary")" "$all" "bob's statement"
same "$(json '.entries[0] | [.reason, .counterparty, .reference, .balance] | join(" ")')" \
    "transfer $alice =1+1 <b>& 99" "the first entry"
same "$(json '[.entries[].reason] | unique | join(" ")')" "burn transfer" "the reasons"
second_ms=$(json '.entries[1].time_ms')
last_ms=$(json '.entries[-1].time_ms')
expect 0 statement 1 "$alice" --json
same "$(json "$summary")" "1000000 -99 -1 999900" "a genesis balance is the opening one"

expect 1 statement 1 "$bob" --proof
has "$err" "before rule version 3"
since_ms=$(echo "$err" | sed -n 's/.*begin with --from \([0-9]*\).*/\1/p')

echo "== periods"
# has_period SUMMARY OPTION...
has_period()
{
    wanted_summary=$1
    shift
    expect 0 statement 1 "$bob" "$@" --json
    same "$(json "$summary")" "$wanted_summary" "$*"
    case $* in
        *2100*) return ;;
        *--from* | *--to*) ;;
        *) set -- --from "$since_ms" "$@" ;;
    esac
    entries=$(json .entries)
    expect 0 proven 1 "$bob" "$@"
    same "$(json "$summary")" "$wanted_summary" "$* with a proof"
    same "$(json .entries)" "$entries" "the proven entries"
}
has_period '99 -9.9 -0.1 89' --from "$second_ms" --to "$last_ms"
has_period '89  89' --from $((second_ms + 1)) --to "$last_ms"
has_period '0  0' --from "$since_ms" --to $((since_ms + 1))
has_period '88.5  88.5' --from 2100-01-01
has_period "$all"
expect 4 statement 1 "$bob" --from 2030-02-01 --to 2030-01-31
has "$err" "must lie after"
expect 4 statement 1 "$bob" --from 01/02/2030
has "$err" "ambiguous"
for number in 2030 20300131 1900000000; do
    expect 4 statement 1 "$bob" --to "$number"
    has "$err" "counts milliseconds"
done
expect 0 statement 1 "$bob" --to 2030-01-31+08:00 --json
same "$(json '.to_ms / 1000 | todate')" 2030-01-31T16:00:00Z "the end of a day in a zone"
expect 0 statement 1 "$bob" --to 2030-01-31T1800 --json
same "$(json '.to_ms / 1000 | todate')" 2030-01-31T18:00:00Z "a time without a colon"

echo "== proofs"
expect 0 proven 1 "$bob" --from "$second_ms" --to "$last_ms"
expect 0 python3 "$VT_TEST_SRC_DIR/core/modules/bank/tests/forgeries.py" \
    fields proof.json "$net/main.ini"
expect 0 vtchain account verify-statement proof.json --genesis "$net/main.ini" --format csv
has "$out" ",closing,,,,,89,,$bob,"
expect 0 proven 1 "$alice" --from "$since_ms"
same "$(json "$summary")" "1000000 -99 -1 999900" "the first entry proves an opening balance"
# No block follows the one that pays the newest reward.
proposer=$(on_node 1 block show 1 --json | jq -r .proposer)
has_rewards()
{
    on_node 1 tx send "$carol" 1 --key alice &&
        statement 1 "$proposer" --asset BVG --from "$second_ms" --json >rewards.json &&
        satisfies '.entries | length > 2' <rewards.json
}
eventually 120 has_rewards
expect 0 proven 1 "$proposer" --asset BVG --from "$(jq '.entries[0].time_ms + 1' rewards.json)"
same "$(json '.entries[0].reason')" reward "a proven reward"
expect 1 statement 1 "$bob" --from 2100-01-01 --proof
has "$err" "after the newest block"
expect 0 proven 1 "$carol" --from "$since_ms"
same "$(json .opening)" "$(statement 1 "$carol" --from "$since_ms" --json | jq -r .opening)" \
    "a proof from the upgrade on, after older entries"
jq 'del(.from_ms)' proof.json >earlier.json
expect 1 vtchain account verify-statement earlier.json --genesis "$net/main.ini"
has "$err" "before rule version 3"
statement 1 "$bob" --json >plain.json
expect 4 vtchain account verify-statement plain.json --genesis "$net/main.ini"
has "$err" "--proof"

echo "== a reference stays text in every format"
expect 0 statement 1 "$bob"
has "$out" "=1+1 <b>&"
expect 0 statement 1 "$bob" --format csv
has "$out" ",transfer,$alice,\"'=1+1 <b>&\",,99,99,"
has "$out" ",closing,,,,,88.5,,$bob,"
expect 0 statement 1 "$bob" --format html
has "$out" "<td>=1+1 &#60;b&#62;&#38;</td>"

echo "== an issued asset"
require on_node 1 asset register GLD --name Gold --decimals 2 --key alice
require on_node 1 asset issue "$bob" 7.25 "$alice/GLD" --key alice
require on_node 1 tx send "$carol" 7.25 "$alice/GLD" --key bob
has_period '0 7.25 -7.25 0' --asset "$alice/GLD"
same "$(json '.entries[0].counterparty')" supply "the origin of an issue"

echo "== a block whose postings fill several rows"
memo=$(printf '%0250d' 0)
seq 400 | sed "s/.*/$carol,&,$memo/; 1i to,amount,memo" >many.csv
require on_node 1 tx import many.csv --key alice --yes
expect 0 statement 1 "$carol" --json
same "$(json '[.entries[] | select(.reference | length == 250)] | length')" 400 "imported payments"
expect 0 proven 1 "$carol" --from $((second_ms + 1))
same "$(json '[.entries[] | select(.reference | length == 250)] | length')" 400 "proven payments"

echo "== holds follow the closing balance of a period that has not ended"
require on_node 1 stake add 10 --key carol
require on_node 1 stake withdraw 2.5 --key carol
expect 0 statement 1 "$carol" --json
same "$(json '[.held, (.holds[] | .kind, .amount)] | join(" ")')" \
    "10 stake 7.5 unbonding 2.5" "the holds of a statement"
available=$(json .closing)
expect 0 statement 1 "$carol" --format csv
has "$out" ",held,,\"unbonding\",,,2.5,,$carol,"
expect 0 statement 1 "$carol" --to "$last_ms" --json
same "$(json 'has("held")')" false "the holds of a past period"
expect 0 statement 1 "$carol" --asset BVG --json
same "$(json '[.held, .holds[]] | join(" ")')" 0 "the holds in another asset"
expect 0 on_node 1 account show "$carol" --json
same "$(json '.balances[0] | .amount + " " + .held')" "$available 10" "available and held"
expect 0 on_node 1 account show "$carol" --proof
has "$out" AVAILABLE "vtchain stake withdraw 7.5 --chain main"
has "$err" "but not the holds"
expect 0 on_node 1 account holds "$carol"
has "$(echo "$out" | tr -s " ")" "2.5 BVC unbonding block 300"
expect 0 on_node 1 rpc account.holds "{\"chain\": \"main\", \"address\": \"$carol\", \"count\": 1}"
same "$(json '[(.items | length), .next != null] | join(" ")')" "2 true" "a page of one entry"
expect 0 python3 "$VT_TEST_SRC_DIR/core/modules/bank/tests/late_holds.py" \
    "$(api_of 1)" "$carol" carol

echo "== a crash loses no posting and doubles none"
stop_node KILL 1
start_node 1
ready 1
has_period "$all"
in_step main
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/journal.py" "$(api_of 1)" main "$(api_of 3)"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --events \
    "$(api_of 1)" main final transaction posting

echo "== without the journal, an export fails"
expect 1 on_node 2 tx export "$bob" --out missing.csv --json
same "$(json .error.code)" no_journal "the export of a validator that is no data node"
has "$out" "data or coordinator"
expect 1 test -e missing.csv

echo "== a node that becomes a coordinator executes its blocks again"
expect 1 statement 2 "$bob"
has "$err" "coordinator"
run curl -s -m 30 "http://$(api_of 2)/events?chain=main&types=posting&from=1"
has "$out" "no postings of the next block"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/openrpc.py" --events \
    "$(api_of 2)" main evicted
stop_node TERM 2
set_option "$net/node2/node.ini" node roles 'data, coordinator'
start_node 2
ready 2
in_step main
expect 0 statement 2 "$bob" --json
same "$(json "$summary")" "$all" "bob's statement on the new coordinator"
expect 0 proven 2 "$bob" --from "$since_ms"

echo "== a node that prunes says where its statement begins"
stop_node TERM 2
cp "$net/main.ini" "$net/node2/main.ini"
set_option "$net/node2/node.ini" chains main main.ini
set_option "$net/node2/main.ini" chain retain '10 blocks'
set_option "$net/node2/main.ini" chain retain_archives 0
start_node 2
is_pruned()
{
    on_node 1 tx send "$carol" 1 --key alice &&
        statement 2 "$bob" --json | satisfies '.entries == []'
}
eventually 120 is_pruned
expect 1 statement 2 "$bob" --proof
has "$err" "has pruned" "retains more with --node" "next credit or debit"
require pay_bob 2 200
expect 0 statement 2 "$bob" --json
same "$(json "$summary")" "88.5 198 286.5" "the statement after pruning"
has "$(json .notice)" "no earlier entries"
paid_ms=$(json '.entries[0].time_ms')
expect 1 statement 2 "$bob" --proof
has "$err" "pruned" "begin with --from $((paid_ms + 1))"
require pay_bob 2 100
expect 0 proven 2 "$bob" --from $((paid_ms + 1))
same "$(json "$summary")" "286.5 99 385.5" "the proof after pruning"
expect 1 statement 2 "$bob" --to "$last_ms"
has "$err" "journal begins at"

echo "== entries that cancel each other cannot be left out"
make_chain raft 1
set_option "$net/node1/node.ini" node roles 'consensus, data, coordinator'
require vtchain ca issue node1 --ca "$net/ca" --unencrypted-key --out "$work/issued-again" \
    --roles 'consensus, data, coordinator'
wear 1 "$work/issued-again/node1"
start_node 1
ready 1
for amount in 20 -20 100 50 -50 7 5 -5; do
    case $amount in
        -*) require on_node 1 tx send "$alice" "${amount#-}" --key bob ;;
        *) require on_node 1 tx send "$bob" "$amount" --key alice ;;
    esac
done
expect 0 proven 1 "$bob"
first_day=$(json '.entries[0].time_ms / 1000 | floor | strftime("%Y-%m-%d")')
last_day=$(json '.entries[-1].time_ms / 1000 | floor | strftime("%Y-%m-%d")')
expect 0 python3 "$VT_TEST_SRC_DIR/core/modules/bank/tests/forgeries.py" \
    pairs proof.json "$net/main.ini"

echo "== a chain that began with rule version 3 proves any period"
has_period '0  0' --to 2001-01-31
has_period '0 20 -20 100 50 -50 7 5 -5 107' --from "$first_day" --to "$last_day"
has_period '0  0' --to "${first_day}T00:00:00Z"
expect 0 proven 1 "$carol"
same "$(json "$summary")" "1000000  1000000" "a genesis balance without entries"
finish
