#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# large-migration.sh - a map of ROWS rows is converted and indexed on four nodes,
# which serve payments and another contract meanwhile. One node is killed, and
# the converter fails once, at seven tenths of the rows.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

rows=${ROWS:-1000000}
bad_row=$((rows * 7 / 10))
batch=4000
patience=$((300 + rows / 100)) # seconds

# write_contract DIR DATA_VERSION: takes the declarations from standard input.
write_contract()
{
    mkdir "$1"
    printf '[contract]\nname = book\nlanguage = c\ndata_version = %s\n' "$2" \
        >"$1/contract.ini"
    { printf '#include "vtchain.h"\nVT_CONTRACT(Book);\n' && cat; } >"$1/contract.c"
    run vtchain contract build "$1" --json
    if [ "$(json .error.code)" = missing_tool ]; then
        json .error.message
        exit 77
    fi
    same "$code" 0 "building $1: $out"
}

# write_converter DIR FAILING_ROW
write_converter()
{
    write_contract "$1" 2 <<END
VT_RECORD(Invoice, (vt_int, due), (vt_string, currency));
VT_MAP(Invoice, invoices, (vt_int32, id));
VT_INDEX(invoices, by_due, (vt_int, due));
VT_CELL(vt_int, total);
VT_ERROR(Unexpected);

VT_METHOD_WITH(VT_INTERNAL, Invoice, migrate_invoices_v2, (vt_int32, id), (vt_int, old))
{
    vt_require(id != $2, Unexpected, "this row needs a mended converter");
    vt_put(total, vt_get(total) + 100 * old);
    return (Invoice){100 * old, "CNY"};
}

VT_VIEW(vt_int32, cheapest)
{
    VT_RANGE(by_due) range = {.limit = 1};

    return vt_next_in(by_due, &range) ? range.key.id : -1;
}
END
}

write_contract old 1 <<END
VT_MAP(vt_int, invoices, (vt_int32, id));

VT_METHOD(void, fill, (vt_int32, first))
{
    for (vt_int32 id = first; id < first + $batch && id < $rows; id++) {
        vt_put(invoices, id, $rows - id);
    }
}
END
write_converter failing "$bad_row"
write_converter mended -1
expect 0 vtchain contract new counter --language c

start_contract_net dynamic dynamic dynamic dynamic
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
carol=$(vtchain key address carol)
expect 0 vtchain contract deploy counter --key alice
expect 0 vtchain contract deploy old --key alice --json
book=$(json .contract)

echo "== filling $rows rows"
for first in $(seq 0 "$batch" $((rows - 1))); do
    expect 0 vtchain contract call "$book" fill "$first" --key alice \
        --gas 400000000 --timeout 60s
    [ "$code" = 0 ] || finish
done

# migration FILTER: reads the book's migration.
migration()
{
    vtchain contract show "$book" --json | jq -r ".migration | $1"
}

# shellcheck disable=SC2317
has_passed()
{
    [ "$(migration '.rows // 0')" -ge "$1" ] || ! kill -0 "$upgrade" 2>/dev/null
}

# await_rows COUNT: also returns if the command has ended.
await_rows()
{
    until_true "$patience" has_passed "$1"
}

# Each round that begins and ends while the migration runs adds a line to `served`.
serve_others()
{
    while load_goes_on; do
        before=$(migration .status)
        if ! vtchain tx send "$carol" 0.01 --key bob --timeout 60s ||
            ! vtchain contract call counter add 1 --key bob --timeout 60s; then
            echo failed >>served
        elif [ "$before $(migration .status)" = "running running" ]; then
            echo served >>served
        fi
    done >load.log 2>&1
}

echo "== the migration, with a node killed"
: >served
serve_others &
load=$!
began=$(date +%s)
vtchain contract upgrade "$book" failing --key alice --timeout 60s >upgrade.log 2>&1 &
upgrade=$!
await_rows $((rows / 5))
stop_node KILL 3
await_rows $((rows / 2))
start_node 3
wait "$upgrade"
same "$?" 1 "the exit code of the failing upgrade"
has "$(cat upgrade.log)" "rows are done" "stopped at invoices[$bad_row] with Unexpected"
same "$(migration .rows)" "$bad_row" "the rows before the failure"
refused 1 Migrating vtchain contract query "$book" cheapest
expect 0 vtchain contract upgrade "$book" mended --key alice --timeout 60s
echo "the migration took $(($(date +%s) - began)) s"
touch "$work/load.stop"
wait "$load"

echo "== every row was converted once"
same "$(sort -u served)" served "the others during the migration: $(tail -n 5 load.log)"
echo "$(wc -l <served) payments and as many calls ran during it"
ready 3
same_state main
for node in 1 3; do
    expect 0 vtchain contract show "$book" total --node "$(api_of "$node")"
    same "$out" $((50 * rows * (rows + 1))) "the total on node $node"
    expect 0 vtchain contract query "$book" cheapest --node "$(api_of "$node")" --json
    same "$(json .result)" $((rows - 1)) "the first row of the index on node $node"
done
finish
