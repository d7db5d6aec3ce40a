#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_import.sh - tx import pays what a file means, or stops with both readings.
# shellcheck source=tests/system/import_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/import_lib.sh"

held_symbol=TRD
start_trade '[chain]' 'mempool_per_sender = 40'
ann=$(vtchain key address ann)
ben=$(vtchain key address ben)
cat=$(vtchain key address cat)

# table ROWS: writes f.csv. A bar ends a row, and @a, @b and @c are addresses.
table()
{
    echo "$1" | tr '|' '\n' | sed "s/@a/$ann/g; s/@b/$ben/g; s/@c/$cat/g" >f.csv
}

# stops ROWS MESSAGE [OPTION...]
stops()
{
    table "$1"
    message=$2
    shift 2
    refused 4 "$message" import f.csv "$@"
}

# totals FILE TOTALS [OPTION...]
totals()
{
    file=$1
    sums=$2
    shift 2
    expect 0 import "$file" --dry-run --json "$@"
    same "$(json '[.totals[] | select(.rows > 0) | .total + " " + .symbol] | join(" ")')" \
        "$sums" "the totals of $file with '$*'"
}

# means ROWS TOTALS [OPTION...]
means()
{
    table "$1"
    shift
    totals f.csv "$@"
}

echo "== units and scales"
stops 'to,Amount (cents),asset|@a,1250,TRD' \
    "1250 on line 2 is 12.5 TRD with --scale 0.01, and 1250 TRD with --scale 1"
totals f.csv "12.5 TRD" --scale 0.01
stops '收款地址,金额（万元）|@a,0.03' "is 300 TRD with --scale 10000"
totals f.csv "300 TRD" --scale 10000
stops 'to,Amount (TRD) in thousands|@a,2' "2000 TRD"
stops 'to,Amount (USD),Token|@a,10,TRD' "another unit than TRD"
totals f.csv "2.5 TRD" --scale 0.25
stops 'to,Amount (TGAS)|@a,1' "another unit than TRD" --asset TRD
stops 'to,Amount (bushels)|@a,1' "not an asset" --scale 1
for unit in 'USDT cents' 'thousand XYZ' 'XYZ万' kUSD 'USDT per TRD' 'TRD or TGAS'; do
    stops "to,Amount ($unit)|@a,200" "give it with --asset"
    refused 4 "'$unit' is not an asset" import f.csv --scale 0.01
    totals f.csv "2 TGAS" --scale 0.01 --asset TGAS
done
for rows in 'to,USD cents' 'to,XYZ cents' 'to,TGAS cents' 'to,kTGAS'; do
    stops "$rows|@a,200" "may name another currency: line 2 is paid in that currency, or in TRD" \
        --scale 0.01 --columns "amount=${rows#to,}"
    totals f.csv "2 TGAS" --scale 0.01 --columns "amount=${rows#to,}" --asset TGAS
done
for rows in 'Amounts in TGAS cents|to,amount' 'Currency:,XYZ|to,amount' \
    'Payroll in €|to,Amount (cents)' '单位：美元|to,amount' 'to,amount,All in USD'; do
    stops "$rows|@a,200" "may name another currency" --scale 0.01
    totals f.csv "2 TRD" --scale 0.01 --asset TRD
done
means 'ACME payroll|Amounts in TRD cents|to,amount|@a,200' "2 TRD" --scale 0.01
means 'to,Amount (in ten thousands of TRD)|@a,0.01' "100 TRD" --scale 10000
means 'to,Amount (TGAS cents)|@a,200' "2 TGAS" --scale 0.01
stops 'to,salary_cents|@a,100' "1 TRD with" --columns amount=salary_cents
stops '单位：万元|to,amount|@a,1' "10000 TRD"
stops "Payroll ('000)|to,amount|@a,1" "1000 TRD"
stops 'Amounts x 100|to,amount|@a,1' "100 TRD"
stops 'Payroll (kTRD)|to,amount|@a,1' "another unit than TRD"
stops 'Amounts in mTRD|to,amount,asset|@a,1,TRD' "another unit than TRD"
stops 'Currency:,TGAS|to,amount|@a,1' "another unit than TRD"
totals f.csv "1 TGAS" --asset TGAS
stops 'to,amount,unit|@a,1,TRD|@b,1,k' "is the unit of the amount"
stops 'to,amount,asset,currency|@a,1,TRD,EUR' "is the unit of the amount"
stops 'to,amount,asset|@a,1,TGAS|@b,2,' "TGAS as above, or the token TRD"
means 'to,Amount (in TGAS)|@a,1' "1 TGAS"
means 'to,Amount (net)|@a,1' "1 TRD"
means '单位：北京分公司|to,Amount (trd),asset,Business unit|@a,1,TRD,Sales' "1 TRD"

echo "== control totals"
stops 'to,amount|@a,150|@b,20|Total,35' "a total of 35, but its rows add up to 170"
totals f.csv "170 TRD" --ignore-totals
stops 'December (total: 35)|to,amount|@a,150' "a total of 35"
stops 'Total for December,35|to,amount|@a,150' "a total of 35"
stops 'Control total,35|to,amount|@a,150' "a total of 35"
stops 'Number of payments: 3|to,amount|@a,1|@b,2' "a count of 3, but its rows number 2"
stops 'to,amount|Total,35|@a,150' "a total of 35"
stops 'to,amount|@a,150|Total: 35 TRD,' "a total of 35"
stops 'to,amount|@a,1|Subtotal,1|@b,2|Total,2' "add up to 3"
stops 'to,amount,asset|@a,1,TRD|@b,2,TGAS|Total,3,TRD' "add up to 1"
stops 'to,amount|@a,1|Total,1|@b,2' "below the last total"
stops 'name,to,amount|a,@a,1|b,@b,2|Total wages,@b,3' "looks like a row of totals"
means '总金额：3，总笔数：2|to,amount|@a,1|Subtotal,1|@b,2|Subtotal,2|Total,3|Count,2' "3 TRD"
means 'to,amount|Total,3|@a,1|@b,2' "3 TRD"
means 'to,amount,asset|@a,1,TRD|@b,2,TGAS|Total,1,TRD|Total,2,TGAS' "2 TGAS 1 TRD"
means 'to,Amount (cents)|@a,150|@b,50|Total,200' "2 TRD" --scale 0.01

echo "== other columns"
stops 'to,amount,Status|@a,1,approved|@b,2,pending' "decides whether the row is paid"
totals f.csv "3 TRD" --columns ignore=status
stops 'to,amount,Pay?|@a,1,yes|@b,2,' "decides whether"
stops 'to,amount,Comment|@a,1,|@b,2,cancelled by Eve' "decides whether"
stops 'to,amount,memo|@a,1,DO NOT PAY' "means that the row is not paid"
stops 'to,amount,note,memo|@a,1,was paid in cash,x' "decides whether"
stops 'to,amount,stage|@a,1,approved|@b,2,waiting' "decides whether"
stops 'to,amount,type|@a,1,credit|@b,2,debit' "decides whether"
stops "to,amount,tx|@a,1,$(printf %064d 7)" "decides whether"
stops 'to,amount,Invoice|@a,1,R7|@a,1,R7' "is a duplicate"
stops 'Draft|to,amount|@a,1' "means that the file is not paid"
means 'Token payouts in May|to,amount,Invoice|@a,1,R7|@a,1,R8' "2 TRD"
stops 'name,to,amount|# Ann,@a,1' "decides whether"
stops 'to,amount,Net pay|@a,10,8' "is the amount, or changes it"
totals f.csv "8 TRD" --columns 'amount=net pay'
stops 'to,amount,New address|@a,1,@b' "is the recipient or the sender"
stops 'to,amount,network|@a,1,main' "is another chain"
stops 'to,amount,Pay date|@a,1,2999-01-01' "is a later day"
stops '@b,5|to,amount|@a,1' "above the header"
stops 'to,amount,memo|@a,1,250|@b,2' "either 1,250 without its quotes, or 1"
stops 'to,amount|@a,1|to,amount|@a,1' "the table begins again"
printf 'to,amount,asset\n%s,10,TRD\n%s,1' "$ann" "$ben" >f.csv
refused 4 "may be cut off" import f.csv
stops 'Who,Wage|@a,1' "--columns"
totals f.csv "1 TRD" --columns 'to=Who, amount=Wage'
refused 4 "every name of --columns" import f.csv --columns 'to=Who,amount=Wages'
refused 2 "FIELD=HEADER" import f.csv --columns 'sum=Wage'
means 'Tax no.,name,to,amount,memo,paid,status|17,Ann,@a,1,101,no,ok|18,Ben,@b,2,102,,ok' "3 TRD"

echo "== workbooks"
python3 - "$ann" "$ben" <<'EOF'
import sys
import zipfile


def text(*cells):
    return "".join(f'<c t="inlineStr"><is><t>{c}</t></is></c>' for c in cells)


def link(kind, target):
    return (f'<Relationships><Relationship Id="a" Type="r/{kind}" Target="{target}"/>'
            '<Relationship Type="r/styles" Target="styles.xml"/></Relationships>')


for name, row, cell in [
    ("plain", "", "<c><f>0.1+0.2</f><v>0.30000000000000004</v></c>"),
    ("hidden", 'hidden="1"', "<c><v>2</v></c>"),
    ("formula", "", "<c><f>1+1</f></c>"),
    ("percent", "", '<c s="1"><v>0.5</v></c>'),
    ("dollars", "", '<c s="2"><v>2</v></c>'),
    ("mixed", "", '<c s="2"><v>2</v></c>'),
    ("euros", "", '<c s="3"><v>2</v></c>'),
]:
    first = '<c s="3"><v>1</v></c>' if name in ("mixed", "euros") else (
        "<c><v>1.2549999999999999</v></c>")
    with zipfile.ZipFile(name + ".xlsx", "w", zipfile.ZIP_DEFLATED) as book:
        book.writestr("_rels/.rels", link("officeDocument", "book.xml"))
        book.writestr("_rels/book.xml.rels", link("worksheet", "sheet.xml"))
        book.writestr("book.xml", '<b><sheets><sheet name="Pay" id="a"/></sheets></b>')
        book.writestr("styles.xml", '<s><numFmts><numFmt numFmtId="164" formatCode="€0.00"/>'
                      '</numFmts><cellXfs><xf/><xf numFmtId="9"/>'
                      '<xf numFmtId="7"/><xf numFmtId="164"/></cellXfs></s>')
        book.writestr("sheet.xml", f"""<w><sheetData><row>{text("to", "amount")}</row>
            <row>{text(sys.argv[1])}{first}</row>
            <row {row}>{text(sys.argv[2])}{cell}</row></sheetData></w>""")
EOF
totals plain.xlsx "1.555 TRD" --decimal comma
refused 4 "hidden.xlsx:3: error: this row is hidden" import hidden.xlsx
totals hidden.xlsx "1.255 TRD" --hidden-rows skip
totals hidden.xlsx "3.255 TRD" --hidden-rows pay
refused 4 "was not calculated" import formula.xlsx
refused 4 "holds 0.5, but its format shows 50%" import percent.xlsx
totals percent.xlsx "1.755 TRD" --stored-values
refused 4 "another unit than TRD" import dollars.xlsx
refused 4 "may name another currency" import dollars.xlsx --scale 2
totals dollars.xlsx "6.51 TRD" --scale 2 --asset TRD
totals euros.xlsx "6 TRD" --scale 2 --asset TRD
refused 4 "formatted in '\$', but that on line 2 in '€'" import mixed.xlsx --scale 2 \
    --asset TRD
head -c 300 plain.xlsx >cut.xlsx
refused 4 "the workbook is damaged" import cut.xlsx
same "$(held "$ann") $(held "$ben")" "0 0" "balances after all refusals"

echo "== next month's file of the same name"
mkdir december january
# payroll FOLDER ROWS
payroll()
{
    table "$2"
    mv f.csv "$1/payroll.csv"
}
rows='period,to,amount,memo|12,@a,1,Wage 2026-12|12,@b,2,Müller 007'
payroll december "May|$rows"
expect 0 import december/payroll.csv
expect 0 import december/payroll.csv
has "$err" "sent 2 of these rows"
cp december/payroll.csv january
refused 4 "that was from $(pwd -P)/december/payroll.csv" import january/payroll.csv
payroll december "May|$rows"
refused 4 "saved again since" import december/payroll.csv
has "$err" "pays all 2" "--same-batch pays the other 0"
payroll december "May|$rows|12,@c,4,"
refused 1 "batch 'payroll' has sent" import december/payroll.csv
has "$err" "a new name with --batch"
payroll december "June|$rows"
refused 4 "the title is now 'June'" import december/payroll.csv
payroll december "${rows%|*}"
refused 1 "batch 'payroll' has sent" import december/payroll.csv
payroll december "$(echo "$rows" | sed 's/|12/|1/g')"
refused 4 "line 2 now has '1' in the column 'period'" import december/payroll.csv --batch payroll
has "$err" "pays all 2" "--same-batch pays the other 0"
expect 0 import december/payroll.csv --same-batch
same "$(held "$ann") $(held "$ben")" "1 2" "balances of the same batch"
expect 0 import december/payroll.csv --batch january
same "$(held "$ann") $(held "$ben")" "2 4" "balances of a new batch"

echo "== a copy that was saved again"
for row in '@a,1,WAGE  2026-12' '@a,1,Wage Dec-26' '@a,1.00,' '@b,2,MÜLLER 7' '@b,2,M?ller 007'; do
    stops "to,amount,memo|$row" "apart from their memos"
done
means 'to,amount,memo|@a,1,12 Wage 26' "1 TRD"
means 'to,amount,memo|@a,1,Wage 2027-01' "1 TRD"
cp f.csv 'payroll (1).csv'
refused 4 "others to the same recipients" import 'payroll (1).csv'
totals 'payroll (1).csv' "1 TRD" --batch february
same "$(held "$ann") $(held "$ben")" "2 4" "balances after the copies"

echo "== two machines pay one batch, beside another user of the key"
held_symbol=TGAS
dan=$(address dan)
eve=$(address eve)
# elsewhere FOLDER ARGUMENT...: imports with the journals of another machine.
# shellcheck disable=SC2317
elsewhere()
{
    folder=$1
    shift
    (XDG_DATA_HOME=$PWD/$folder && import "$@" --keys "$net/keys")
}
payments "$dan" 200 >one.csv
sort -r -t, -k2 one.csv >other.csv
elsewhere first one.csv --batch one --result first.csv >first.log 2>&1 &
first=$!
trade tx send "$ann" 1 --key alice --keys "$net/keys" >/dev/null &
payer=$!
expect 0 elsewhere second other.csv --batch one --result second.csv
wait $first || fail "$(cat first.log)"
wait $payer || fail "the other user of the key"
same "$(held "$dan")" 0.0201 "the sum of 200 payments"
same "$(cut -d, -f2- first.csv | sort)" "$(cut -d, -f2- second.csv | sort)" "both reports"
expect 0 trade tx show "$(sed -n 2p second.csv | cut -d, -f8)" --json
same "$(json .tx.amount)" 0.0002 "a reported transaction"

echo "== without the journal, nothing is paid again and another file conflicts"
# The file's name does not tell a repeat from another period's equal rows.
refused 4 "--batch with a new name pays all rows" elsewhere third one.csv
has "$err" --same-batch
expect 0 elsewhere third one.csv --same-batch --json
same "$(json .done_before)" 200 "rows that the ledger remembers"
for edit in 's/0.000200/0.0003/' "2s/$dan/$eve/" 2d 201d "\$a$dan,0.0000001,TGAS" \
    "\$a$dan,0.00065535,TGAS"; do
    sed "$edit" one.csv >changed.csv
    refused 1 "batch 'one' has sent" elsewhere fourth changed.csv --batch one
    refused 1 "batch 'one' has sent" elsewhere third changed.csv --request-id one
done
same "$(held "$dan") $(held "$eve")" "0.0201 0" "balances after the conflicts"
refused 2 "leave out --batch" import one.csv --request-id a --batch b
payments "$cat" 1 >slash.csv
expect 0 elsewhere fifth slash.csv --request-id 2027/01
expect 0 elsewhere sixth slash.csv --request-id 2027/01 --json
same "$(json .done_before)" 1 "a key that is no file name"

echo "== rows that expire are signed again, also in a later run"
python3 "$VT_TEST_SRC_DIR/tests/system/relay.py" "$VTCHAIN_NODE" relay &
until_true 30 test -s relay || fail "no relay"
# A fast node can include a row within its millisecond, so none reaches it.
echo stall >relay.mode
payments "$eve" 3 >slow.csv
for batch in --batch=slow --request-id=keyed; do
    [ $batch = --batch=slow ] || set -- --new-batch
    refused 5 "same command again" import slow.csv $batch "$@" --request-expiry 1ms --timeout 1ms \
        --node "$(cat relay)"
    expect 0 import slow.csv $batch
done
same "$(held "$eve")" 0.000012 "two batches that expired"
grep -q '"it expired"' "$(journal slow)" || fail "no row of slow.csv expired"

echo "== a late resumption reads what the ledger may have forgotten"
# Six minutes are enough, because the chain's memory may have been raised since.
sed -i '2,$d; s/"time_ms":[0-9]*/"time_ms":'$(($(date +%s) - 360))'000/' "$(journal keyed)"
expect 0 import slow.csv --request-id keyed --verbose
has "$err" "tx.proof"
same "$(held "$eve")" 0.000012 "the balance after a late resumption"

echo "== a new key does not pay the rows of another batch unasked"
# follow TEXT: imports wage.csv with the option that the refusal has after TEXT.
follow()
{
    advice=$(echo "$err" | sed -n "s/.*$1 \(--[a-z-]*\) '\([^']*\)'.*/\1=\2/p")
    expect 0 import wage.csv "$advice"
}
printf 'to,amount,asset\n%s,0.01,TGAS\n%s,0.02,TGAS\n' "$eve" "$eve" >wage.csv
expect 0 import wage.csv --request-id first
refused 4 "batch 'first' has sent 2" import wage.csv
follow "continue with"
refused 4 "add --new-batch" import wage.csv --request-id First
follow "continue with"
same "$(held "$eve")" 0.030012 "the balance after following the advice"
rm "$(journal first)"
expect 0 import wage.csv
refused 4 "batch 'wage' has sent 2" import wage.csv --request-id second
follow "continue with"
sed -i 's/"time_ms":[0-9]*/"time_ms":1000/' "$(journal wage)"
expect 0 import wage.csv --request-id second --dry-run
sed -i '$d' "$(journal wage)"
refused 4 "add --new-batch" import wage.csv --request-id second
expect 0 import wage.csv --request-id second --new-batch
same "$(held "$eve")" 0.090012 "the balance after three batches"
refused 2 "needs --request-id" import wage.csv --new-batch

echo "== two numbers in one cell"
printf 'to,amount\n%s,"50\n450"\n%s,"120\t300.50"\n' "$eve" "$eve" >lines.csv
refused 4 "has 2 problems" import lines.csv
has "$err" "may hold two numbers"
python3 - "$eve" <<'END'
import sys, zipfile
def cell(runs):
    return f"<c t='inlineStr'><is>{runs}</is></c>"
def links(kind, target):
    return f"<Relationships><Relationship Id='a' Type='r/{kind}' Target='{target}'/></Relationships>"
with zipfile.ZipFile("struck.xlsx", "w") as book:
    book.writestr("_rels/.rels", links("officeDocument", "book.xml"))
    book.writestr("_rels/book.xml.rels", links("worksheet", "a.xml"))
    book.writestr("book.xml", "<workbook><sheets><sheet name='a' id='a'/></sheets></workbook>")
    book.writestr("a.xml", "<worksheet><sheetData><row>" + cell("<t>to</t>") + cell("<t>amount</t>")
                  + "</row><row>" + cell(f"<t>{sys.argv[1]}</t>")
                  + cell("<r><rPr><strike/></rPr><t>5</t></r><r><t>4</t></r>")
                  + "</row></sheetData></worksheet>")
END
refused 4 "either '54' or '4'" import struck.xlsx --hidden-rows pay

echo "== a refusal that nothing proves does not make a row be paid again"
payments "$(address cat)" 1 >killed.csv
expect 0 import killed.csv
sed -i '2,$d' "$(journal killed)"
echo forget >relay.mode
expect 0 import killed.csv --node "$(cat relay)"
same "$(jq -r '.state // "signed"' "$(journal killed)" | xargs)" "signed done" "the journal"

echo "== a batch whose first row the ledger has forgotten needs its journal"
payments "$(address bob)" 3 >aged.csv
expect 0 import aged.csv --batch aged
before=$(held "$(address bob)")
expect 0 trade tx show "$(jq -rs '.[0].id' "$(journal aged)")" --json
json .tx.request_id >relay.oldest
echo oldest >relay.mode
expect 1 elsewhere bare aged.csv --batch aged --node "$(cat relay)" --json
same "$(json .error.code)" outcome_unknown "the error without the journal"
expect 0 import aged.csv --batch aged --node "$(cat relay)"
same "$(held "$(address bob)")" "$before" "the balance after both repeats"

echo "== the expiry counts from the node's time"
echo ahead >relay.mode
payments "$ann" 1 >ahead.csv
expect 0 import ahead.csv --node "$(cat relay)"
expect 0 trade tx show "$(jq -rs '.[0].id' "$(journal ahead)")" --json
same "$(json '.tx.request_expires_ms > (now + 1800) * 1000')" true "the expiry"

echo "== so do the journal's times and the five days"
same "$(jq -s '.[0].time_ms > (now + 1800) * 1000' "$(journal ahead)")" true "the journal's time"
sed -i 's/"time_ms":[0-9]*/"time_ms":'$(($(date +%s) - 5 * 86400 + 1800))'000/' \
    "$(journal killed)"
cp killed.csv weekly.csv
refused 4 "batch 'killed' has sent 1" import weekly.csv --request-id weekly --dry-run
expect 0 import weekly.csv --request-id weekly --dry-run --node "$(cat relay)"

echo "== a node that is far ahead gets no expiry"
echo future >relay.mode
refused 1 "minutes ahead of this machine's" import weekly.csv --request-id weekly \
    --node "$(cat relay)"

echo "== of two files that begin under one key at once, only one goes on"
# race AMOUNT...: the rows of race.csv, which sort as their amounts do.
race()
{
    echo to,amount,asset >race.csv
    printf "$ben,0.0000000%s,TGAS\n" "$@" >>race.csv
}
race 2 4
expect 0 elsewhere winner race.csv --request-id race
# Each has the winner's last row in a later place, and sees the key as unused.
for first in 1 2; do
    race $first 3 4
    echo race >relay.mode
    refused 1 "batch 'race' has sent" \
        elsewhere loser$first race.csv --request-id race --node "$(cat relay)"
    same "$(jq -s 'map(select(.raw)) | length' loser$first/vtchain/imports/*/*/race.jsonl)" 1 \
        "rows that the other file has signed"
done
race 2 4
expect 0 elsewhere loser2 race.csv --request-id race --json
same "$(json .done_before) $(held "$ben")" "2 0.00000006" "the winner's rows, paid once"

echo "== a file's name does not join a batch that begins elsewhere meanwhile"
echo race >relay.mode
refused 4 "no journal here tells" elsewhere west race.csv --node "$(cat relay)"
refused 4 "no journal here tells" elsewhere west race.csv
expect 0 elsewhere west race.csv --batch west
same "$(held "$ben")" 0.00000012 "the balance after a batch of its own"

finish
