#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_sql.sh - one node indexes its chain in SQLite and in a real PostgreSQL.
# The server and the node are killed under load, and the tables then equal the
# chain.
# Functions that only until_true calls look unreachable:
# shellcheck disable=SC2317
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"

ini=$net/node1/node.ini
log=$net/node1/node.log
lite=$net/node1/data/lite.sqlite
payee=vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp
injection="'); DROP TABLE blocks; -- \$1 \\ 账本 😀"
largest=340282366920938463463.374607431768211455

# configure URL [MORE_INI]
configure()
{
    cat plain.ini - >"$ini" <<END
[services]
lite = sql
server = sql
${2:-}
[service.server]
url = $1
END
}

restart()
{
    stop_node "$1" 1
    start_node 1
    ready 1
}

# both SQL EXPECTED
both()
{
    same "$(query "$lite" "$1")" "$2" "SQLite: $1"
    same "$(query "$pg_url" "$1")" "$2" "PostgreSQL: $1"
}

problems()
{
    vtchain status --json | jq -r '.problems[] | .cause + ": " + .message'
}

has_problem()
{
    problems | grep -F -- "$1"
}

has_no_problem()
{
    [ -z "$(problems)" ]
}

# soon COMMAND...
soon()
{
    checks=$((checks + 1))
    until_true 60 "$@" || fail "never true: $*: $(tail -n 4 "$log")"
}

load()
{
    while [ ! -f load.stop ]; do
        vtchain tx send "$1" 0.5 --key "$2" --wait received >/dev/null 2>&1
    done
}

# grows DATABASE: it commits more blocks.
grows()
{
    from=$(query "$1" 'SELECT next_height FROM indexed_chain')
    soon has_passed "$1" $((from + 2))
}

has_passed()
{
    [ "$(query "$1" 'SELECT next_height FROM indexed_chain')" -gt "$2" ]
}

is_pruned()
{
    is_current "$1" && [ "$(query "$1" 'SELECT next_height - first_height
        FROM indexed_chain, indexed_blocks')" = 2 ]
}

has_timer_events()
{
    [ "$(query "$1" "SELECT count(*) FROM events WHERE fields LIKE '%later%'")" = 2 ]
}

# timers COUNT [CURL_OPTION...]: the first events that a subscriber gets.
timers()
{
    count=$1
    shift
    curl -sN --max-time 60 "$@" \
        "http://$VTCHAIN_NODE/events?chain=main&types=timer,final&from=1" 2>/dev/null |
        grep -m "$count" '^data:.*"timer":' | cut -c 6-
}

is_idle()
{
    vtchain chain status main --json | jq -e '.mempool_count == 0'
}

needs_pgbouncer
mkdir payer
cp "$VT_TEST_SRC_DIR/plugins/service/sql/tests/payer.c.in" payer/contract.c
printf '[contract]\nname = payer\nlanguage = c\n' >payer/contract.ini
VTCHAIN_SDK_DIR=$VT_TEST_SRC_DIR/abi/contract
export VTCHAIN_SDK_DIR
if ! command -v clang >/dev/null; then
    echo "no clang: skipped"
    exit 77
fi

# The chain has a past before any service is configured.
net_vms=wasm
start_single_node
alice=$(vtchain key address alice)
bob=$(vtchain key address bob)
expect 0 vtchain asset register GOLD --name "Bob's 金" --decimals 18 --key alice
expect 0 vtchain asset issue "$alice" "$largest" "$alice/GOLD" --key alice
expect 0 vtchain tx send "$bob" 9 "$alice/GOLD" --key alice --memo "$injection"
expect 0 vtchain tx send "$bob" 1 --key alice --memo "$(printf 'a\377\376b')"
expect 0 vtchain contract deploy payer --key alice
expect 0 vtchain contract call payer forward "$injection" --value 7 --key alice
start_postgresql -c fsync=off
check_calls
cp "$ini" plain.ini
configure "$pg_url"
restart TERM
has "$(cat "$log")" "its blocks are executed again"

# An event with a NUL, a payment to oneself, a kind that the plugin does not
# know, an emptied balance and a failed call.
expect 0 vtchain contract call payer emitNul --key alice
echo document >document.txt
expect 0 vtchain tx send "$alice" 1 --key alice
expect 0 vtchain notary add document.txt --key bob
expect 0 vtchain asset register TIN --key bob --decimals 0
expect 0 vtchain asset issue "$bob" 5 "$bob/TIN" --key bob
expect 0 vtchain tx send "$alice" 5 "$bob/TIN" --key bob
expect 0 vtchain contract call payer emitNul --key bob --gas 1 --wait received

# The events of timers belong to no transaction.
expect 0 vtchain contract call payer later --key alice
soon has_timer_events "$lite"

# Money also moves by a timer, by a trade, and to a subchain and back.
expect 0 vtchain tx send "$alice" 0.01 BVG --key "$net/node1/node.key"
expect 0 vtchain contract call payer forwardLater --value 2 --key alice --fee 0.005
expect 0 vtchain exchange sell 2 "$bob/TIN" --for BVC --price 3 --key alice
expect 0 vtchain exchange buy 1 "$bob/TIN" --with BVC --price 3 --key bob
expect 0 vtchain chain create branch --genesis "$VT_TEST_SRC_DIR/configs/chains/raft.ini" \
    --validators node1 --key alice
soon vtchain chain status branch
expect 0 vtchain move send "$bob" 5 --to-chain branch --key alice
voucher=$(vtchain account show "$bob" --chain branch --json |
    jq -r '.balances[] | select(.symbol == "BVC").asset')
expect 0 vtchain move send "$alice" 2 --chain branch --to-chain main --asset "$voucher" \
    --key bob
expect 0 vtchain asset register BVC --chain branch --key bob
expect 0 vtchain asset issue "$bob" 4 "$bob/BVC" --chain branch --key bob
expect 0 vtchain move send "$alice" 4 --chain branch --to-chain main --asset "$bob/BVC" \
    --key bob
expect 0 vtchain asset transfer-ownership "$bob/TIN" alice --key bob
expect 0 vtchain asset accept-ownership "$bob/TIN" --key alice
branch_id=$(vtchain chain status branch --json | jq -r .chain_id)

# Both are killed under load.
load "$bob" alice &
first_load=$!
load "$alice" bob &
second_load=$!
soon has_passed "$pg_url" 0
grows "$pg_url"
kill_postgresql
grows "$lite"
soon has_problem "service: service server: PostgreSQL: "
has "$(curl -s "http://$VTCHAIN_NODE/metrics")" \
    'vtchain_sql_failing{chain="server"} 1' 'vtchain_sql_failing{chain="lite"} 0'
start_postgresql -c fsync=off
grows "$pg_url"
restart KILL
grows "$lite"
grows "$pg_url"
touch load.stop
wait "$first_load" "$second_load"
soon is_idle
equals_chain "$lite" "after the kills"
equals_chain "$pg_url" "after the kills"
soon has_no_problem
same "$(grep -c 'its blocks are executed again' "$log")" 1 "replays of the log"

both "SELECT memo FROM transactions WHERE memo <> ''" "$injection"
both "SELECT count(*) FROM transactions WHERE body LIKE '%\"61fffe62\"%'" 1
both "SELECT count(*) FROM transactions WHERE kind = 'notarize'" 1
both "SELECT count(*) FROM transactions WHERE code <> 'done'" 1
both "SELECT count(*), count(fields) FROM events" "6|5"
both "SELECT count(*) FROM events e JOIN blocks b USING (height)
      WHERE e.tx_index >= b.tx_count" 2
timers 3 >timers.json
same "$(jq -sc 'map([.timer, .run.error.name, .run.events[0].fields.amount])' timers.json)" \
    '[[1,null,"5"],[2,"Refused",null],[3,null,"6"]]' "the timers after a restart"
first=$(jq -sr '.[0] | "\(.height).\(.index + 1)"' timers.json)
same "$(timers 2 -H "Last-Event-ID: $first" | jq -sc 'map(.timer)')" '[2,3]' \
    "the timers after $first"
both "SELECT supply FROM assets WHERE symbol = 'GOLD'" "$largest"
both "SELECT issuer, CAST(supply AS INTEGER) FROM assets WHERE symbol = 'TIN'" "$alice|5"
both "SELECT count(*) FROM assets WHERE symbol = 'BVC'" 1
both "SELECT substr(label, 1, 11), origin_name, origin_chain FROM asset_labels
      JOIN assets ON id = asset WHERE symbol = label" "BVC@branch#|branch|$branch_id"
both "SELECT count(*) FROM balances WHERE address = '$payee'" 1
both "SELECT count(*) FROM history WHERE subject = '$payee'" 1
both "SELECT origin, CAST(round(amount) AS INTEGER) FROM account_entries
      WHERE account = '$payee' ORDER BY height" "transaction|7
timer|2"
for reason in genesis transfer burn fee issue contract order trade move; do
    both "SELECT DISTINCT reason FROM postings WHERE reason = '$reason'" "$reason"
done
both "SELECT DISTINCT reference FROM postings WHERE reference IS NOT NULL
      AND reason <> 'move'" "$injection"
both "SELECT count(*) FROM postings WHERE reason = 'move'
      AND COALESCE(reference, '') NOT LIKE 'transfer % on branch'" 0
both "SELECT DISTINCT reference_hex FROM postings WHERE reference_hex <> ''" 61fffe62
both "SELECT address FROM balances JOIN assets ON id = asset
      WHERE symbol = 'GOLD' ORDER BY units DESC" "$alice
$bob"

# Moving the position back repairs the tables while the node runs.
for database in "$lite" "$pg_url"; do
    run query "$database" 'UPDATE indexed_chain SET next_height = next_height + 1'
    has "$err" next_height_only_moves_back
    query "$database" "UPDATE transactions SET code = 'wrong' WHERE height >= 3;
        UPDATE postings SET amount = 1 WHERE height >= 3;
        DELETE FROM events; UPDATE balances SET amount = 1 WHERE height >= 3;
        UPDATE indexed_chain SET next_height = 3"
done
equals_chain "$lite" "after a rebuild"
equals_chain "$pg_url" "after a rebuild"

# A server that hangs does not keep the node from stopping.
signal_postgresql STOP
expect 0 vtchain tx send "$bob" 1 --key alice
stop_node TERM 1
same "$node_code" 0 "the exit code of the node"
signal_postgresql CONT

# A database without postings gets them from the node, and keeps its other rows.
# With first_height it gets opening postings instead, even amid a rebuild.
query "$lite" "VACUUM INTO '$work/opened.sqlite'"
for database in "$lite" "$pg_url" opened.sqlite; do
    forget_postings "$database"
done
query "$lite" "CREATE TRIGGER kept BEFORE DELETE ON transactions
    BEGIN SELECT raise(ABORT, 'a row is deleted'); END"
for table in blocks transactions history events balances assets totals; do
    query opened.sqlite "DELETE FROM $table WHERE height >= 3"
done
query opened.sqlite 'UPDATE indexed_chain SET next_height = 3, stored_height = 2'
# PostgreSQL is now the second of two hosts, behind a pool of transactions.
start_pgbouncer
python3 -c 'import signal, socket, sys
silent = socket.create_server(sys.argv[1], family=socket.AF_UNIX)
signal.pause()' "$pg_dir/.s.PGSQL.6432" &
silent_pid=$!
soon test -S "$pg_dir/.s.PGSQL.6432"
configure "$(pooled_url transaction "$pg_dir,")&connect_timeout=2" "opened = sql
[service.opened]
first_height = 1
file = $work/opened.sqlite"
restart TERM
expect 0 vtchain tx send "$bob" 1 --key alice
equals_chain "$lite" "after the postings were added"
equals_chain "$pg_url" "after the postings were added"
kill "$silent_pid"
same "$(query "$(pooled_url transaction)" "SELECT current_setting('synchronous_commit'),
    current_setting('idle_in_transaction_session_timeout'), count(*)
    FROM pg_prepared_statements")" 'on|0|0' "the session that the pool shares"
equals_chain opened.sqlite "with opening postings" ""
opening=$(query opened.sqlite 'SELECT first_height FROM indexed_postings')
has "$(cat "$log")" "adding the postings of the stored blocks 0 to" \
    "the postings begin at block $opening with opening balances"
query opened.sqlite 'UPDATE indexed_chain SET next_height = 3'
equals_chain opened.sqlite "rebuilt from before its opening postings" ""
same "$(query opened.sqlite "SELECT rebuilt_height >= $opening FROM indexed_postings")" 1 \
    "the end of a rebuild is remembered"
same "$(query opened.sqlite "SELECT DISTINCT height + 1, first_height
    FROM postings, indexed_postings WHERE reason = 'opening'")" "$opening|$opening" \
    "the height of the opening postings"

# PostgreSQL begins its postings anew with its balances.
configure "$pg_url
first_height = 1"
restart TERM
query "$pg_url" 'UPDATE indexed_postings SET next_height = NULL'
equals_chain "$pg_url" "with opening postings" ""
same "$(query "$pg_url" "SELECT DISTINCT reason FROM postings WHERE height <
    (SELECT first_height FROM indexed_postings)")" opening "the older postings"

# A retention replaces old postings by opening ones, again and again.
query "$lite" "VACUUM INTO '$work/short.sqlite'"
query short.sqlite 'DROP TRIGGER kept'
configure "$pg_url
retain = 2 blocks" "short = sql
[service.short]
retain = 2 blocks
file = $work/short.sqlite"
restart TERM
for round in 1 2; do
    expect 0 vtchain tx send "$bob" 0.25 --key alice
    expect 0 vtchain tx send "$alice" 1 "$alice/GOLD" --key bob
    expect 0 vtchain tx send "$bob" 2 --key alice
    for database in short.sqlite "$pg_url"; do
        soon is_pruned "$database"
        equals_chain "$database" "pruned in round $round" ""
    done
done
for database in short.sqlite "$pg_url"; do
    same "$(query "$database" "SELECT count(*), count(contract) FROM transactions, indexed_blocks
        WHERE height < first_height")" "1|1" "only the deployment stays"
    for table in history events "postings WHERE origin <> 'opening'"; do
        same "$(query "$database" "SELECT count(*) FROM (SELECT height FROM $table) t,
            indexed_blocks WHERE height < first_height")" 0 "old rows of $table"
    done
done
held="SELECT asset, round(sum(amount), 6) AS total FROM account_entries
    WHERE account = 'escrow' GROUP BY asset HAVING total <> 0"
same "$(query short.sqlite "$held")" "$(query "$lite" "$held")" "the entries of escrow"
for database in short.sqlite "$pg_url"; do
    query "$database" 'UPDATE indexed_chain SET next_height = (SELECT first_height FROM indexed_blocks)'
done
for driver in SQLite PostgreSQL; do
    soon has_problem "$driver: the retention has deleted the blocks below"
done
totals='SELECT max(transactions) FROM totals'
for database in short.sqlite "$pg_url"; do
    before=$(query "$database" "$totals")
    query "$database" 'UPDATE indexed_chain SET next_height = 0'
    soon is_pruned "$database"
    same "$(query "$database" "$totals")" "$before" "the totals after a rebuild"
done

# What is refused stays untouched, and the other services go on.
query "$lite" "VACUUM INTO '$work/newer.sqlite'"
query newer.sqlite 'UPDATE indexed_chain SET schema_version = 3'
configure "postgresql://indexer:$password-not@/postgres?host=$pg_dir" \
    "late = sql
other = sql
newer = sql
pooled = sql
[service.pooled]
url = $(pooled_url statement)
[service.late]
first_height = 4
[service.other]
chains = trade
file = $lite
[service.newer]
file = $work/newer.sqlite"
restart TERM
equals_chain "$net/node1/data/late.sqlite" "from height 4" 4
soon has_problem "password authentication failed"
soon grep "statement pooling mode: set the pooler's pool_mode" "$log"
soon has_problem "service other: SQLite: the database belongs to another chain"
soon has_problem "service newer: SQLite: the database has schema version 3"
equals_chain "$lite" "after another chain tried to use it"
stop_node TERM 1
no_breach

for url in "mysql://a:$password@/" "postgresql://a:x@$password@/" \
    "postgresql://a:$password/x@/" "postgresql://a:%zz$password@/"; do
    configure "$url?host=$pg_dir"
    run timeout 60 vtchain node "$ini"
    has "$err" "service sql: url: "
    echo "$out$err" >>"$log"
done
same "$(grep -c "$password" "$log")" 0 "lines of the log with the password"
configure "$pg_url" "[service.lite]
chains = main, trade"
expect 4 vtchain config check "$ini"
has "$out$err" "an index holds one chain"
configure "$pg_url" "feed = webhook
[service.feed]
url = http://$api_1/unused
secret = whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=
chains = *"
expect 4 vtchain config check "$ini"
has "$out$err" "only an index takes *"
finish
