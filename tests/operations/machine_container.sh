#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_container.sh - a node sizes itself by its cgroup, answers probes from
# the first moment, and finds a peer that comes back at another address.
own_namespaces=1
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

probes=127.0.0.1:$((first_port + 90))

# answers PATH TEXT
answers()
{
    [ "$(curl -s -m 20 --noproxy '*' -w ' %{http_code}' "http://$probes$1" | xargs)" = "$2" ]
}

# In this test's mount namespace, plain files replace each cgroup hierarchy.
limit_cgroups()
{
    awk '/ - cgroup2? / { print $5 }' /proc/self/mountinfo >hierarchies
    [ -s hierarchies ] || exit 77
    mkdir limits
    echo '50000 100000' >limits/cpu.max
    echo $((256 << 20)) >limits/memory.max
    while read -r folder; do
        require mount --bind limits "$folder"
    done <hierarchies
}

limit_cgroups
echo '127.0.0.2 two.test' >hosts
require mount --bind hosts /etc/hosts
make_fast_chain raft 2
ini=$net/node1/node.ini
set_option "$ini" node probes "$probes"
set_option "$ini" node workers 0
set_option "$net/main.ini" chain state_cache 104MiB
# Only node 1 dials, so a link shows that it followed the name.
set_option "$ini" peers node2 "two.test:$((first_port + 2))"
set_option "$net/node2/node.ini" network listen "two.test:$((first_port + 2))"
sed -i '/^node1 =/d' "$net/node2/node.ini"

echo "a start that lasts until the test supplies a password"
mkfifo "$net/node1/password"
set_option "$ini" network certificate_password password
start_node 1
eventually 60 answers /health 'starting 200'
expect 0 answers /ready 'starting 503'
expect 7 metrics 1
stop_node TERM 1

echo "the first process of a container stops during its start"
unshare -pf "$vtchain" node "$ini" >first.log 2>&1 &
parent=$!
eventually 60 answers /health 'starting 200'
kill -TERM "$(pgrep -P "$parent")"
wait "$parent"
same $? 143 "the exit code"

echo "readiness follows the quorum"
sed -i '/^certificate_password/d' "$ini"
start_node 1
eventually 60 answers /ready 'not ready 503'
expect 0 answers /health 'not ready 200'
expect 0 answers /metrics 'this port serves /health and /ready 404'
start_node 2
eventually 60 answers /ready 'ready 200'
expect 0 pay_bob 1 1

echo "threads and caches fit the limits"
has "$(metrics 1)" 'vtchain_usable_cores 1' "vtchain_memory_limit_bytes $((256 << 20))"
pool_threads()
{
    cat "/proc/$(pid_of "$1")"/task/*/comm | grep -c vt-pool
}
same "$(pool_threads 1)" "$(pool_threads 2)" "threads, compared with workers = 1"
has "$(cat "$net/node1/node.log")" 'mempool_bytes is 12 MiB' '[contracts] cache is 96 MiB'
expect 1 logged 1 state_cache

echo "the peer is replaced at another address"
stop_node KILL 2
eventually 60 answers /ready 'not ready 503'
echo '127.0.0.3 two.test' >hosts
start_node 2
eventually 90 answers /ready 'ready 200'
expect 0 pay_bob 1 1

echo "mistakes"
set_option "$net/node2/node.ini" node probes nowhere
stop_node TERM 2
expect 4 vtchain node "$net/node2/node.ini" --check
has "$err" '[node] probes = nowhere'
sed -i "/^listen = $(api_of 2)/d" "$net/node2/node.ini"
expect 4 vtchain node "$net/node2/node.ini"
has "$err" 'set [api] listen'
finish
