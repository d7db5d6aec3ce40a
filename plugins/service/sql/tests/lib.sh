# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# lib.sh - a private PostgreSQL server and queries for the SQL index; sourced
# after cli_lib.sh and net_lib.sh. A DATABASE is a URL or a SQLite file.

# The server is installed, or packaging/quickstart has unpacked it.
unpacked=$VT_TEST_BUILD_DIR/servers/usr
pg_bin=
for program in "$unpacked"/lib/postgresql/*/bin/initdb /usr/bin/initdb \
    /usr/lib/postgresql/*/bin/initdb; do
    [ ! -x "$program" ] || pg_bin=${program%/*}
done
for program in "${pg_bin:-postgresql}/postgres" psql sqlite3 python3; do
    if ! command -v "$program" >/dev/null; then
        echo "no $program: skipped"
        exit 77
    fi
done

# The server refuses to run as root, and other users cannot enter $work.
pg_dir=$(mktemp -d /tmp/vt-pg-XXXXXX) || exit 99
pg_pid=
pg_user=
pool_pid=
trap 'kill_pgbouncer; kill_postgresql; end_all; rm -rf "$pg_dir"' EXIT
if [ "$(id -u)" = 0 ]; then
    pg_user="setpriv --reuid=nobody --regid=$(id -g nobody) --clear-groups"
    chown nobody "$pg_dir"
    case $pg_bin in
    "$unpacked"/*)
        mkdir -p "$pg_dir/usr/lib" "$pg_dir/usr/share"
        cp -R "$unpacked/lib/postgresql" "$pg_dir/usr/lib"
        cp -R "$unpacked/share/postgresql" "$pg_dir/usr/share"
        pg_bin=$pg_dir/usr${pg_bin#"$unpacked"}
        ;;
    esac
fi
unset PGHOSTADDR PGPORT PGSERVICE PGOPTIONS
password=swordfish-$$
pg_url="postgresql://indexer:$password@/postgres?host=$pg_dir"

# query DATABASE SQL
query()
{
    case $1 in
    postgresql:*) psql -XqAt -d "$1" -c "$2" ;;
    *) sqlite3 -cmd '.timeout 10000' "$1" "$2" ;;
    esac
}

start_postgresql()
{
    if [ ! -d "$pg_dir/data" ]; then
        echo "$password" >"$pg_dir/password"
        (cd / && $pg_user "$pg_bin/initdb" -D "$pg_dir/data" -U indexer -N \
            -A scram-sha-256 --pwfile "$pg_dir/password" -E UTF8 --no-locale) \
            >>pg.log 2>&1
    fi
    # A killed server leaves its lock files, and may not have been reaped yet.
    rm -f "$pg_dir/data/postmaster.pid" "$pg_dir"/.s.PGSQL.*
    (cd / && exec $pg_user "$pg_bin/postgres" -D "$pg_dir/data" -k "$pg_dir" \
        -c listen_addresses= -c jit=off -c dynamic_shared_memory_type=mmap \
        "$@") >>pg.log 2>&1 &
    pg_pid=$!
    until_true 60 query "$pg_url" 'SELECT 1' && return
    fail "PostgreSQL does not start: $(tail -n 5 pg.log)"
    finish
}

# signal_postgresql SIGNAL: the server and all its processes.
signal_postgresql()
{
    kill -STOP "$pg_pid"
    # shellcheck disable=SC2046
    kill -"$1" $(ps -o pid= --ppid "$pg_pid") "$pg_pid" 2>/dev/null
}

kill_postgresql()
{
    [ -n "$pg_pid" ] || return 0
    signal_postgresql KILL
    wait "$pg_pid" 2>/dev/null
    pg_pid=
    # Only a server that exits by itself removes its shared memory.
    ipcrm -m "$(awk 'NR == 7 { print $2 }' "$pg_dir/data/postmaster.pid")"
}

needs_pgbouncer()
{
    if ! command -v pgbouncer >/dev/null; then
        echo "no pgbouncer: skipped"
        exit 77
    fi
}

# pooled_url MODE [FIRST_HOST,]: the database behind PgBouncer.
pooled_url()
{
    echo "postgresql://indexer:$password@/$1?host=${2:-}$pg_dir/pool&port=6432"
}

# start_pgbouncer [SERVER_PORT]: it has a database for each mode of pooling. The
# one for transactions has a single session, which shows whatever a client leaves.
start_pgbouncer()
{
    pool_server="host=$pg_dir port=${1:-5432} dbname=postgres"
    mkdir "$pg_dir/pool"
    echo "\"indexer\" \"$password\"" >"$pg_dir/pool/users"
    cat >"$pg_dir/pool/pool.ini" <<END
[databases]
session = $pool_server
transaction = $pool_server pool_mode=transaction pool_size=1
statement = $pool_server pool_mode=statement
[pgbouncer]
unix_socket_dir = $pg_dir/pool
auth_type = scram-sha-256
auth_file = $pg_dir/pool/users
${pg_user:+user = nobody}
END
    chown -R --reference="$pg_dir" "$pg_dir/pool"
    pgbouncer "$pg_dir/pool/pool.ini" >>pool.log 2>&1 &
    pool_pid=$!
    expect 0 until_true 60 query "$(pooled_url session)" 'SELECT 1'
}

kill_pgbouncer()
{
    [ -z "$pool_pid" ] || kill -KILL "$pool_pid"
    pool_pid=
}

# start_bench: runs `vtchain bench $BENCH_ARGS` on $net as $bench_pid, with its
# report in bench.json. It chooses its own ports, so this sets $api_1 anew.
# shellcheck disable=SC2034
start_bench()
{
    rm -f "$net/node1/node.log"
    # shellcheck disable=SC2086
    vtchain bench --keep "$net" --json ${BENCH_ARGS:-} >bench.json &
    bench_pid=$!
    until_true 60 grep 'clients at' "$net/node1/node.log" || {
        fail "vtchain bench does not start: $(cat bench.json)"
        finish
    }
    api_1=$(sed -n 's/.*clients at //p' "$net/node1/node.log")
}

# is_current DATABASE: it has node 1's newest block.
is_current()
{
    indexed_height=$(query "$1" 'SELECT next_height - 1 FROM indexed_chain
        WHERE next_height = (SELECT next_height FROM indexed_postings)') &&
        [ "$indexed_height" -eq "$(height_of 1 main)" ]
}

# equals_chain DATABASE WHEN [FIRST_HEIGHT]: an empty height checks only balances.
# An empty block can follow the last transaction, so a comparison counts only if
# the chain stood still during it.
equals_chain()
{
    checks=$((checks + 1))
    for _ in 1 2 3; do
        until_true 60 is_current "$1" ||
            fail "$2: the index stays behind: $(tail -n 5 "$net/node1/node.log")"
        compared=$(query "$1" 'SELECT next_height - 1 FROM indexed_chain')
        # shellcheck disable=SC2086
        python3 "$VT_TEST_SRC_DIR/plugins/service/sql/tests/compare.py" \
            "$(api_of 1)" "$1" ${3-0} && return
        [ "$compared" != "$(height_of 1 main)" ] || break
    done
    fail "$2: ${1%%:*} differs from the chain"
}

# forget_postings DATABASE: it becomes one that release 0.2.0 could have written.
forget_postings()
{
    query "$1" "DELETE FROM history WHERE subject <> (SELECT sender FROM transactions t
            WHERE t.height = history.height AND t.tx_index = history.tx_index);
        DROP VIEW account_entries; DROP TABLE postings; DROP TABLE indexed_postings;
        DROP TABLE indexed_blocks; DROP TABLE storage_changes; DROP TABLE indexed_storage"
}
