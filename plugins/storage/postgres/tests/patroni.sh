#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A chain under load survives the failovers of a Patroni cluster with three
# members and synchronous replication: a primary that hangs, one that is killed,
# and a planned switchover. `make check-patroni` runs it. Debian's packages of
# Patroni and etcd are unpacked into the build folder, so no service is started.
# shellcheck disable=SC2317
# shellcheck source=plugins/storage/postgres/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/storage/postgres/tests/lib.sh"

packages="patroni etcd-server python3-cdiff python3-click python3-dateutil
python3-dnspython python3-etcd python3-pkg-resources python3-prettytable
python3-psutil python3-psycopg2 python3-six python3-urllib3 python3-wcwidth
python3-yaml"
tools=$VT_TEST_BUILD_DIR/servers/patroni

unpack()
{
    mkdir -p "$tools.new" && cd "$tools.new" || exit 99
    # shellcheck disable=SC2086
    apt-get download -qq $packages || exit 99
    for package in *.deb; do
        dpkg-deb -x "$package" . && rm "$package" || exit 99
    done
    mv "$tools.new" "$tools"
}

# as_server NAME COMMAND...: in the background, as the server's user.
as_server()
{
    name=$1
    shift
    (cd / && PYTHONPATH=$pg_dir/tools/lib/python3/dist-packages HOME=$pg_dir \
        exec $pg_user "$@") >>"$name.log" 2>&1 &
    echo $! >"$name.pid"
}

# Member N has its database at port + N, and its API at port + 10 + N.
start_member()
{
    cat >"$pg_dir/member$1.yml" <<END
scope: vtchain
name: member$1
etcd: {host: "127.0.0.1:$port"}
restapi:
  listen: 127.0.0.1:$((port + 10 + $1))
  connect_address: 127.0.0.1:$((port + 10 + $1))
watchdog: {mode: "off"}
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 2
    retry_timeout: 8
    synchronous_mode: true
    synchronous_mode_strict: true
    postgresql: {use_pg_rewind: true}
  initdb: [data-checksums, no-locale]
postgresql:
  listen: 127.0.0.1:$((port + $1))
  connect_address: 127.0.0.1:$((port + $1))
  bin_dir: $pg_dir/bin
  data_dir: $pg_dir/member$1
  pgpass: $pg_dir/member$1.pgpass
  basebackup: {checkpoint: fast}
  parameters: {unix_socket_directories: $pg_dir, wal_keep_size: 512MB}
  pg_hba:
    - host all all 127.0.0.1/32 scram-sha-256
    - host replication all 127.0.0.1/32 scram-sha-256
  authentication:
    superuser: {username: postgres, password: $password}
    replication: {username: replicator, password: $password}
END
    as_server "member$1" /usr/bin/python3 "$pg_dir/tools/bin/patroni" \
        "$pg_dir/member$1.yml"
}

# signal_server SIGNAL N: a member's server and the server's processes.
signal_server()
{
    server=$(head -n 1 "$pg_dir/member$2/postmaster.pid")
    kill -STOP "$server"
    # shellcheck disable=SC2046
    kill -"$1" $(ps -o pid= --ppid "$server") "$server"
}

# signal_member SIGNAL N: its Patroni too.
signal_member()
{
    kill -"$1" "$(cat "member$2.pid")"
    signal_server "$@"
}

# A killed server leaves its shared memory and its lock files.
kill_member()
{
    signal_member KILL "$1"
    wait "$(cat "member$1.pid")"
    ipcrm -m "$(awk 'NR == 7 { print $2 }' "$pg_dir/member$1/postmaster.pid")"
    rm -f "$pg_dir/member$1/postmaster.pid" "$pg_dir/.s.PGSQL.$((port + $1))"*
}

end_cluster()
{
    [ "$failures" -eq 0 ] || tail -n 40 member?.log
    for member in 1 2 3; do
        kill_member "$member" 2>/dev/null
    done
    end_all
    rm -rf "$pg_dir"
}

# member_with ENDPOINT: the number of the member whose API answers 200 there.
member_with()
{
    for member in 1 2 3; do
        if curl -sf -m 2 -o /dev/null "http://127.0.0.1:$((port + 10 + member))/$1"; then
            echo "$member"
            return
        fi
    done
    return 1
}

is_whole()
{
    [ "$(query "$url" "SELECT string_agg(sync_state, ' ' ORDER BY sync_state)
        FROM pg_stat_replication WHERE state = 'streaming'")" = 'async sync' ] &&
        member_with sync
}

has_replaced()
{
    new=$(member_with primary) && [ "$new" != "$1" ]
}

switch_over()
{
    curl -sf "http://127.0.0.1:$((port + 10 + $1))/switchover" \
        -d "{\"leader\": \"member$1\", \"candidate\": \"member$(member_with sync)\"}"
    echo
}

# wake_member N: until its Patroni runs again, the replaced server accepts
# writes. A node that starts meanwhile finds it first in the URL.
wake_member()
{
    signal_server CONT "$1"
    same "$(query "$url" 'SHOW port')" $((port + $1)) "the first primary"
    restart_node
    goes_on 4
    kill -CONT "$(cat "member$1.pid")"
}

# After a restart, the node knows only what the database holds.
restart_node()
{
    has "$(cat "$log")" 'reconnecting to PostgreSQL'
    same "$(grep -i 'halt\|back in time' "$log")" "" "the chain never stopped"
    stop_node KILL 1
    rm "$log"
    start_node 1
    ready 1
}

# fail_over hung|killed|demoted
fail_over()
{
    soon is_whole
    goes_on 10
    old=$(member_with primary)
    began=$(date +%s)
    case $1 in
    killed) kill_member "$old" ;;
    hung) signal_member STOP "$old" ;;
    demoted) switch_over "$old" ;;
    esac
    soon has_replaced "$old"
    goes_on 4
    echo "member$old $1: payments are final again after $(($(date +%s) - began)) s"
    case $1 in
    killed) start_member "$old" ;;
    hung) wake_member "$old" ;;
    esac
}

[ -d "$tools" ] || (unpack) || exit 99
cp -R "$tools/usr" "$pg_dir/tools"
# Patroni needs one folder, but an unpacked server lacks the client's programs.
mkdir "$pg_dir/bin"
ln -sf /usr/lib/postgresql/"${pg_bin##*/postgresql/}"/* "$pg_dir/bin"
ln -sf "$pg_bin"/* "$pg_dir/bin"
port=$(reserve_ports)
port=$((port + 200)) # The node takes the first ones.
hosts=127.0.0.1:$((port + 1)),127.0.0.1:$((port + 2)),127.0.0.1:$((port + 3))
url="postgresql://postgres:$password@$hosts/postgres?sslmode=disable"
url="$url&target_session_attrs=read-write&connect_timeout=5"
trap end_cluster EXIT

# With version 3 of etcd's API, Patroni 3.0.2 can overwrite its successor's
# leader key when it wakes. The cluster then really loses commits.
as_server etcd "$pg_dir/tools/bin/etcd" --data-dir "$pg_dir/etcd" --enable-v2 \
    --listen-client-urls "http://127.0.0.1:$port" \
    --advertise-client-urls "http://127.0.0.1:$port" \
    --listen-peer-urls "http://127.0.0.1:$((port + 10))" \
    --initial-advertise-peer-urls "http://127.0.0.1:$((port + 10))" \
    --initial-cluster "default=http://127.0.0.1:$((port + 10))"
log=member1.log
start_member 1
soon member_with primary
start_member 2
start_member 3
soon is_whole

log=$net/node1/node.log
start_chain "$url"
start_load
for how in hung killed demoted; do
    fail_over "$how"
done
stop_load
same "$(query "$url" 'SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)')" \
    00000004 "the timeline after three failovers"
restart_node
nothing_is_lost
echo "$(wc -l <acknowledged) payments were acknowledged"
finish
