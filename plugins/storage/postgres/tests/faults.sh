#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Starts a server with TLS, a synchronous standby and PgBouncer for faults.py.
# shellcheck source=plugins/storage/postgres/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/storage/postgres/tests/lib.sh"

needs_pgbouncer
for name in server other; do
    expect 0 openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 \
        -nodes -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1 \
        -keyout "$pg_dir/$name.key" -out "$pg_dir/$name.crt"
done
chown --reference="$pg_dir" "$pg_dir/server.key"
port=$(reserve_ports)
pg_url="$pg_url&port=$port"
start_postgresql -c fsync=off -c listen_addresses=127.0.0.1 -p "$port" -c ssl=on \
    -c ssl_cert_file="$pg_dir/server.crt" -c ssl_key_file="$pg_dir/server.key"
start_pgbouncer "$port"
mkdir wal
# A commit that waits is released only by the standby's next report.
pg_receivewal -d "$pg_url&application_name=receiver" -D wal --synchronous \
    --status-interval 1 --no-loop 2>>pg.log &
query "$pg_url" "ALTER SYSTEM SET synchronous_standby_names = 'receiver'"
query "$pg_url" 'SELECT pg_reload_conf()'
$VT_TEST_CC -D_GNU_SOURCE -O1 -shared -fPIC -o pair.so \
    "$VT_TEST_SRC_DIR/plugins/storage/postgres/tests/pair_resolver.c" ||
    fail "cannot compile the resolver"
PYTHONDONTWRITEBYTECODE=1 PG_URL=$pg_url PG_PORT=$port PG_PASSWORD=$password \
    PG_FOLDER=$pg_dir PG_POOLED_URL=$(pooled_url MODE) PAIR_RESOLVER=$PWD/pair.so \
    python3 "$VT_TEST_SRC_DIR/plugins/storage/postgres/tests/faults.py" "$@" ||
    fail "faults.py: $(tail -n 5 pg.log)"
finish
