#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_addresses.sh - nodes follow a host name to its new address, and name
# a listen address that is gone.
own_namespaces=1
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

# The addresses exist only inside this test's network namespace.
: >hosts
require mount --bind hosts /etc/hosts
echo 'nameserver 127.0.0.1' >resolv.conf
require mount --bind resolv.conf /etc/resolv.conf

# Only node 1 dials, so a link shows that both followed the name.
make_fast_chain raft 2
port=$((first_port + 2))
set_option "$net/node1/node.ini" peers node2 "two.test:$port"
set_option "$net/node2/node.ini" network listen "two.test:$port"
sed -i '/^node1 =/d' "$net/node2/node.ini"

echo "the address is missing at the start"
echo '192.0.2.1 two.test' >hosts
start_all
eventually 30 has_problem 2 listen_address
require ip address add 192.0.2.1/32 dev lo
ready 1 2
expect 0 pay_bob 1 1
eventually 30 has_no_problem 2

echo "the host moves, and the name keeps a dead address in front"
require ip address del 192.0.2.1/32 dev lo
eventually 30 has_problem 2 listen_address
require ip address add 192.0.2.2/32 dev lo
printf '%s two.test\n' 192.0.2.1 192.0.2.2 >hosts
eventually 30 has_no_problem 2
eventually 90 logged 2 'connected, accepted from 192.0.2.2'
ready 1 2
expect 0 pay_bob 1 1
finish
