#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A chain keeps its state and its log in PostgreSQL. The server and the node are
# killed under load, and the database is restored from an older dump. Then the
# chain is restored from a backup, and migrates away and back.
# shellcheck source=plugins/storage/postgres/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/storage/postgres/tests/lib.sh"

schema_of()
{
    ls "$net/node1/data/main/$1-postgres"
}

balance()
{
    vtchain account show "$payee" --json |
        jq -r '.balances[] | select(.symbol == "BVC") | .amount'
}

# restore ROLE: the store becomes what ROLE.sql holds.
restore()
{
    expect 0 query "$pg_url" "DROP SCHEMA $(schema_of "$1") CASCADE"
    expect 0 psql -Xq -v ON_ERROR_STOP=1 -d "$pg_url" -f "$1.sql"
}

# Everything in the database and in the markers. pg_dump puts a random key into
# its psql commands. Even a write that is rolled back takes a transaction id.
contents()
{
    pg_dump -d "$pg_url" -f all.sql && grep -v '^\\[a-z]*restrict' all.sql &&
        cksum "$net"/node1/data/main/*-postgres/* &&
        query "$pg_url" 'SELECT pg_snapshot_xmax(pg_current_snapshot())'
}

# changes_nothing STATUS ARGUMENTS...
changes_nothing()
{
    wanted_status=$1
    shift
    contents >before.txt || fail "no dump before $*"
    expect "$wanted_status" vtchain "$@"
    contents >after.txt || fail "no dump after $*"
    same "$(cksum <after.txt)" "$(cksum <before.txt)" "the stores after $*"
}

ini=$net/node1/node.ini
start_postgresql -c fsync=off
start_chain "$pg_url" 'retry = 3s'
start_load
goes_on 4
for role in log state; do
    pg_dump -d "$pg_url" -n "$(schema_of "$role")" >"$role.sql" ||
        fail "no dump of the $role"
done

# An outage that lasts longer than `retry` halts the chain until it is over.
kill_postgresql
soon grep 'reconnecting to PostgreSQL' "$log"
soon grep 'check the server, and url' "$log"
start_postgresql -c fsync=off -c autovacuum=off
goes_on 4

expect 0 vtchain config check "$ini"
same "$(query "$pg_url" "SELECT count(*) FROM pg_namespace WHERE nspname ~ '^vtchain_'")" \
    2 "schemas after a check beside the node"

# After a kill, a check has blocks to replay.
stop_node KILL 1
changes_nothing 0 node "$ini" --check
changes_nothing 0 config check "$ini"
printf '[services]\nindex = sql\n[service.index]\nurl = %s\n' "$pg_url" |
    cat "$ini" - >"$net/node1/indexed.ini"
changes_nothing 0 node "$net/node1/indexed.ini" --check
changes_nothing 0 config check "$net/chains/main.ini"
changes_nothing 1 doctor "$ini" --json
same "$(printf %s "$out" | grep -c cannot_start)" 0 "failed trial starts"
has "$out" not_running
changes_nothing 0 db check "$ini"
start_node 1
goes_on 2
expect 0 vtchain backup create backups
goes_on 2
stop_load
nothing_is_lost
paid=$(balance)
expect 0 test "${paid%.*}" -gt 0

# A state that went back in time is rebuilt from the log.
stop_node TERM 1
restore state
changes_nothing 0 node "$ini" --check
start_node 1
ready 1
has "$(cat "$log")" 'the database went back in time' 'made again from the log'
nothing_is_lost
same "$(balance)" "$paid" "the balance after the rebuild"
expect 0 vtchain backup create backups

# A log that went back in time has lost blocks and votes.
stop_node TERM 1
restore log
changes_nothing 4 config check "$ini"
has "$out$err" 'the database went back in time'
run timeout 60 "$vtchain" node "$net/node1/node.ini"
has "$err" 'log-postgres: the database went back in time' \
    "truncate the file $(schema_of log)"
same "$(printf '%s\n' "$out" "$err" | cat - "$log" | grep -c "$password")" 0 \
    "lines with the password"

# intact WHEN: the stores are whole, and have the backup's last block.
intact()
{
    expect 0 vtchain db check "$ini" --chain main --json
    same "$(json '.chains[0].block')" "$saved" "the last block $1"
}

expect 0 vtchain backup verify backups --chain main --json
saved=$(json '.chains[0].block')
expect 0 vtchain backup restore backups "$ini" --chain main --replace
intact "after the restore"
expect 0 vtchain db migrate "$ini" --to leveldb
kill_postgresql
intact "without the server"
expect 1 vtchain db migrate "$ini" --to postgres --options "url = $pg_url; retry = 0s"
has "$err" PostgreSQL
intact "after a failed migration"
start_postgresql -c fsync=off
expect 0 vtchain db migrate "$ini" --to postgres --options "url = $pg_url"
expect 0 test ! -e "$net/node1/data/main/log-leveldb"
intact "back in PostgreSQL"
start_node 1
ready 1
nothing_is_lost
same "$(balance)" "$paid" "the balance after the migrations"
expect 0 vtchain tx send "$payee" 1 --key alice
finish
