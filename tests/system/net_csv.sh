#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_csv.sh - tx import and tx export on one real node.
# shellcheck source=tests/system/import_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/import_lib.sh"

build_vault
net_vms=wasm
start_trade '[engine.wasm]' 'mode = dynamic'
alice=$(address alice)
ann=$(address ann)
ben=$(address ben)
cat=$(address cat)
dan=$(address dan)
eve=$(address eve)

# How many transactions the chain has.
sent()
{
    vtchain chain status trade --json | jq .txs_total
}

echo "== every problem is reported, and nothing is sent"
cat >bad.csv <<EOF
to,amount,asset,memo,department
${ann}x,1,,,
$ann,"1,250",,,
$ann,1.23457E+11,,,
$ann,1,GOLD,,
,5,,rent,
$ann,12,50,,,,
$ann,99999999999,,,
EOF
before=$(sent)
refused 4 "bad.csv has 7 problems; nothing was sent" import bad.csv
has "$err" "bad.csv:1: warning: the column 'department' is ignored" \
    "bad.csv:2: error: column A (to): " \
    "bad.csv:3: error: column B (amount): '1,250' is ambiguous: it is 1250 with --decimal point, and 1.250 with --decimal comma" \
    "bad.csv:4: error: column B (amount): '1.23457E+11' is in scientific" \
    "bad.csv:5: error: column C (asset): 'GOLD' is not an asset" \
    "bad.csv:6: error: column A (to): the address is missing" \
    "bad.csv:7: error: the row has more cells than the header" \
    "bad.csv:8: error: column B (amount): the funds end at this row"
expect 4 import bad.csv --decimal comma --json
same "$(json '[.error.problems[].line] | join(" ")')" "2 4 5 6 7 8" "lines"
printf 'name,to,amount\na,%s,1\nb,%s,2\nTotal,%s,3\n' "$ann" "$ben" "$ben" >sum.csv
refused 4 "sum.csv:4: error: this looks like a row of totals" import sum.csv
printf 'to,amount,asset\n%s,%s,TGAS\n' "$ann" "$(held "$alice")" >all.csv
refused 4 "TGAS with fees" import all.csv

echo "== a Chinese spreadsheet"
cat >wages.txt <<EOF
十二月工资;;;;;
;;;;;
姓名;金额（TGAS）;收款地址;备注;;
张三;1,5;$ann;"第一行
第二行";;
李四;2;$ben;=1+1;;
李四;2;$ben;=1+1;;
合计;5,5;;;;
EOF
sed 's/$/\r/' wages.txt | iconv -f UTF-8 -t GB18030 >wages.csv
refused 4 "wages.csv:1: the text is not UTF-8" import wages.csv --dry-run
printf '\320\317\021\340' >old.xls
refused 4 "is a workbook in the old" import old.xls --dry-run
expect 0 import wages.csv --encoding GB18030 --dry-run
has "$out" "5.5" "3 to send" "nothing was sent"
has "$err" "wages.csv:7: warning: this row repeats line 6" \
    "wages.csv:8: warning: this row of totals is not sent"
refused 2 "add --yes" trade tx import wages.csv --encoding GB18030 --key alice
refused 2 "would overwrite" import wages.csv --encoding GB18030 --result ./wages.csv
same "$(sent)" "$before" "transactions before anything is sent"
expect 0 import wages.csv --encoding GB18030 --result result.csv --json
same "$(json '[.done, .totals[0].total] | join(" ")')" "3 5.5" "the summary"
same "$(held "$ann") $(held "$ben")" "1.5 4" "balances"
has "$(cat result.csv)" "4;done;$ann;1,5;TGAS;" "7;done;$ben;2;TGAS;\"'=1+1\""

echo "== the same rows are not paid again, however they are saved"
printf 'Memo\tAsset\tTo\tAmount\n=1+1\ttgas\t%s\t2.00\n=1+1\tTGAS\t%s\t2
"第一行\n第二行"\tTGAS\t%s\t1.5\n' "$ben" "$ben" "$ann" >again.txt
iconv -f UTF-8 -t UTF-16 again.txt >wages.csv
expect 0 import wages.csv --same-batch
has "$out" "every row is done"
cp wages.csv copy.csv
refused 4 "batch 'wages' has sent 3 of these rows" import copy.csv
sed 's/1\.5/1.6/' again.txt >wages.csv
# The addresses decide whether the changed row or the batch's claim is met first.
refused 1 "batch 'wages' has sent a" import wages.csv
has "$err" "a file of their own"
same "$(sent)" $((before + 3)) "transactions after repeated imports"
expect 0 import copy.csv --batch january
same "$(held "$ann") $(held "$ben")" "3 8" "balances after deliberate repeats"

echo "== contract calls"
expect 0 trade contract deploy vault --key alice --json
vault=$(json .contract)
cat >wrong.csv <<EOF
contract,method,arg1,arg2,arg3,amount
$vault,putt,,,,
$vault,put,$ann,1.5,text,
$vault,put,$ann,1,text,5
$vault,refuse,no,,,
$ann,put,,,,
EOF
refused 4 "has 5 problems" import wrong.csv
has "$err" ":2: error: column B (method): Vault has no method 'putt'" \
    ":3: error: column D (arg2): argument slot" \
    ":4: error: column F (amount): the method put is not payable" \
    ":5: error: column B (method): the call would fail with Refused" \
    ":6: error: column B (method): "
cat >calls.csv <<EOF
contract,method,arg1,arg2,arg3,args,amount,gas
$vault,put,$ann,"1 000","a, ""b""",,,
$vault,put,,,,"[""$ben"", 2, ""@c""]",,
$vault,deposit,,,,,2.5,
$vault,refuse,no,,,,,500000000
EOF
refused 1 "1 of the rows failed" import calls.csv --result result.csv
has "$err" "calls.csv:5: error: the transaction failed with Refused: no"
same "$(cut -d, -f2 result.csv | xargs)" "status done done done failed" "results"
expect 0 trade contract show "$vault" notes --json
has "$out" '1000' 'a, \"b\"' '@c'
before=$(sent)
refused 1 "1 of the rows failed" import calls.csv
same "$(sent)" "$before" "transactions after a failure, which is final"

echo "== under a key, calls keep their order and a failure stays one"
cat >keyed.csv <<EOF
contract,method,arg1,arg2,arg3,gas
$vault,put,$dan,7,first,
$vault,refuse,no,,,500000000
$vault,put,$dan,7,second,500000000
EOF
refused 1 "as a new batch" import keyed.csv --request-id keyed --result result.csv
same "$(sed 1d result.csv | cut -d, -f9 | sort -nuc && cut -d, -f2 result.csv | xargs)" \
    "status done failed done" "each call in a later block"
before=$(sent)
rm "$(journal keyed)"
refused 1 "failed with Refused: no" import keyed.csv --request-id keyed
same "$(sent)" "$before" "transactions of a repeat"

echo "== export"
expect 0 trade tx send "$ben" 1234.5678 --key alice --json \
    --memo 'a;=b'
height=$(json .height)
expect 0 trade tx export "$ben" --out ben.csv --json
same "$(json .rows)" 5 "transactions of an account"
same "$(json .journal)" true "the journal of a data node"
has "$(cat ben.csv)" ",transfer,done,$alice,$ben,2,\"TGAS\",\"TGAS\"," \
    "\"'=1+1\"" ",1234.5678," "\"a;'=b\""
expect 0 trade tx export --from "$height" --to "$height" --decimal comma
same "$(wc -l <out.txt)" 2 "lines for one block"
has "$out" ";1234,5678;"
expect 0 trade tx export "$vault"
has "$out" "\"put\",\"[\"\"$ben\"\",2,\"\"@c\"\"]\"" ",2.5,\"TRD\""
expect 0 trade tx export "$ann"
has "$out" "$(printf '"第一行\n第二行"')"
trade tx send "$ann" 7 --key alice --add-to both.actions >/dev/null 2>&1
trade tx send "$ben" 8 --key alice --add-to both.actions >/dev/null 2>&1
expect 0 trade tx compound both.actions --key alice --json
height=$(json .height)
expect 0 trade tx export --from "$height"
same "$(cut -d, -f8,9,12 out.txt | xargs)" "to,amount,fee $ann,7,0.001 $ben,8," \
    "the actions of a compound transaction"
expect 0 trade tx export "$ben" --from "$height"
same "$(cut -d, -f9 out.txt | xargs)" "amount 8" "one recipient's action"
refused 4 "last final block" trade tx export --to 99999999
refused 1 "cannot be written" trade tx export --out /dev/full

echo "== a killed import, a second one at the same time, and a killed node"
# used by until_true
# shellcheck disable=SC2317
has_outcomes()
{
    [ "$(grep -c '"done"' "$(journal many)")" -gt "$1" ]
}
payments "$cat" 2000 >many.csv
vtchain tx import many.csv --chain trade --key alice --yes >first.log 2>&1 &
first=$!
until_true 60 has_outcomes 0 || { fail "$(cat first.log)" && finish; }
kill -STOP $first
refused 1 "another import is sending" import many.csv
kill -KILL $first
wait $first 2>/dev/null
same $? 137 "the end of the first import"
printf '{"id":"cut off' >>"$(journal many)"
recorded=$(grep -c '"done"' "$(journal many)")
# Sorting the rows the other way must not matter either.
payments "$cat" 2000 | sort -r -t, -k2 >many.csv
vtchain tx import many.csv --chain trade --key alice --yes --same-batch --json \
    >second.log 2>&1 &
second=$!
until_true 60 has_outcomes "$recorded" || fail "$(cat second.log)"
stop_node KILL 1
# From here on, the node also keeps an index of each account's transactions.
sed -i 's/^roles .*/&, coordinator/' "$net/node1/node.ini"
start_node 1
ready 1
wait $second
same "$? $(jq .done second.log)" "0 2000" "the resumed import: $(cat second.log)"
same "$(held "$cat")" 2.001 "the sum of 2000 payments"
expect 0 trade tx export "$cat" --out cat.csv --json
same "$(json .rows) $(cut -d, -f9 cat.csv | sort -u | wc -l)" "2000 2001" \
    "each amount once"
same "$(json .journal)" true "the journal of an indexing node"
expect 0 trade tx export "$alice" --from "$height" --to "$height"
same "$(cut -d, -f5,8,9,12 out.txt | xargs)" \
    "kind,to,amount,fee transfer,$ann,7,0.001 transfer,$ben,8, fee,fees,0.001," \
    "a compound transaction from the journal"

echo "== a node that has lost what the journal saw"
stop_node TERM 1
cp -Rp "$net/node1/data" saved
start_node 1
ready 1
payments "$(address carol)" 3 >lost.csv
expect 0 import lost.csv
stop_node TERM 1
rm -r "$net/node1/data" "$net/node1/node.key.votes"
mv saved "$net/node1/data"
start_node 1
ready 1
refused 1 "the node lacks transactions" import lost.csv

echo "== journals with nonces and random ids, as releases 0.2.0 and 0.3.0 wrote them"
# old_attempt BATCH ADDRESS ROW OPTION...: signs that row of `payments`, without sending it.
old_attempt()
{
    path=$(dirname "$(journal lost)")/$1.jsonl to=$2 row=$3
    shift 3
    trade tx send "$to" "0.00000$row" TGAS --key alice --dry-run --json "$@" |
        jq -c --argjson row "$row" --argjson height "$height" \
            '. + {line: ($row + 1), signed_height: $height, time_ms: (now | floor * 1000)}' >>"$path"
}
height=$(height_of 1 trade)
nonce=$(trade account show "$alice" --json | jq .nonce)
payments "$dan" 3 >taken.csv
payments "$ben" 3 >gap.csv
payments "$eve" 3 >late.csv
payments "$(address bob)" 3 >ids.csv
payments "$ann" 3 >half.csv
for n in 1 2 3; do
    old_attempt taken "$dan" $n --nonce $((nonce + n - 1))
    old_attempt gap "$ben" $n --nonce $((nonce + n + 2))
    old_attempt late "$eve" $n --nonce $((nonce + n + 5)) --valid-for 2
    old_attempt ids "$(address bob)" $n --request-expiry 5m
done

expect 0 trade tx send "$ann" 1 --key alice --nonce next
expect 0 import taken.csv --verbose
has "$err" "another transaction used its nonce"
same "$(held "$dan")" 0.000006 "payments after a nonce was taken"
sed -i 2,3d gap.csv
expect 0 import gap.csv --fee 0.5
has "$err" "the former line 3 is changed or gone, but it may have been sent"
same "$(held "$ben")" 8.000003 "the payment behind a gap, with a higher fee"
expect 0 import late.csv --verbose
has "$err" "it expired"
same "$(held "$eve")" 0.000006 "payments after they expired"
before=$(sent)
expect 0 import ids.csv --fee 0.5
same "$(sent)" $((before + 3)) "request ids that are signed again for a higher fee"

old_attempt half "$ann" 2 --request-expiry 5m
expect 0 trade tx submit "$(jq -r .raw "$(journal half)")"
sed 3s/2,TGAS/4,TGAS/ half.csv >edited.csv
refused 4 "the former line 3 is changed or gone" import edited.csv --batch half
expect 0 import half.csv
same "$(held "$ann")" 3.000006 "a batch that an earlier release began"
# Without the journal, nothing shows that the row with a random id was paid,
# whether or not that row is the one that claims the batch.
payments "$(address carol)" 3 >mixed.csv
old_attempt mixed "$(address carol)" 1 --request-expiry 5m
expect 0 import mixed.csv --batch mixed
before=$(sent)
for batch in half mixed; do
    rm "$(journal $batch)"
    expect 1 import $batch.csv --batch $batch --json
    same "$(json .error.code)" outcome_unknown "the error without the journal of $batch"
done
same "$(sent)" "$before" "transactions without the journals"

# A payment waits for the pending call above it, also behind another nonce.
cat >order.csv <<EOF
to,amount,asset,method,arg1,arg2,arg3
$vault,,,put,$eve,9,ordered
$(address bob),0.000007,TGAS,,,,
$(address bob),0.000008,TGAS,,,,
EOF
nonce=$(trade account show "$alice" --json | jq .nonce)
trade contract call "$vault" put "$eve" 9 ordered --key alice --nonce "$nonce" --dry-run --json |
    jq -c --argjson height "$height" '{id, raw, line: 2, signed_height: $height,
        time_ms: (now | floor * 1000)}' >"$(dirname "$(journal lost)")/order.jsonl"
old_attempt order "$(address bob)" 7 --nonce $((nonce + 1))
expect 0 import order.csv
same "$(jq -rs '[.[] | .state // "signed"] | .[:3] | join(" ")' "$(journal order)")" \
    "signed signed done" "the call's outcome before the next signature"

sed -i '1s/"raw":"../"raw":"/' "$(journal late)"
refused 1 "line 1 is damaged" import late.csv

echo "== a call has the canonical form, and stays a repeat after the contract's end"
# shellcheck disable=SC2317
put()
{
    trade contract call "$vault" put ann "$1" 'say "ä"' --key alice --request-id put --json
}
expect 0 put 1,000
first=$(json .id)
expect 0 trade tx export "$vault"
has "$out" "[\"\"$ann\"\",1000,\"\"say \\\"\"ä\\\"\"\"\"]"
expect 0 trade contract retire "$vault" --key alice
expect 0 put 1000
same "$(json .id) $(json .repeated)" "$first true" "the repeated call"
expect 1 put 1001
same "$(json .error.code)" request_conflict "another call under the key"

finish
