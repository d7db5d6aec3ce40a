#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_reload.sh - SIGHUP applies peers, certificates and the log level, and
# a bad file changes nothing.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

reload()
{
    kill -HUP "$(pid_of "$1")"
}

make_fast_chain raft 1 3
make_light 3 1
ini=$net/node1/node.ini
sed -i '/^node[0-9] =/d' "$ini" "$net/node2/node.ini"
set_option "$ini" node log warn
start_all
ready 1 3

echo "a new peer, then its right address and another log level"
set_option "$ini" peers node2 "127.0.0.1:$((first_port + 9))"
reload 1
eventually 30 logged 1 'node2: cannot reach'
expect 1 logged 1 reloaded
set_option "$ini" peers node2 "127.0.0.1:$((first_port + 2))"
set_option "$ini" node log info
reload 1
eventually 30 sees 1 node2
expect 0 logged 1 reloaded

echo "bad files, which would also remove the peer"
cp "$ini" good.ini
for mistake in 'node lisen x' 'node log loud' 'peers no/name a:1' \
    'network certificate missing.crt'; do
    sed -i '/^node2 =/d' "$ini"
    # shellcheck disable=SC2086
    set_option "$ini" $mistake
    reload 1
    eventually 30 has_problem 1 reload_failed
    expect 0 sees 1 node2
    cp good.ini "$ini"
    reload 1
    eventually 30 has_no_problem 1
done
expect 0 logged 1 'cannot reload: .*node.ini:[0-9]+.*lisen'

echo "a certificate at another path"
serial=$(on_node 1 status --json | jq .certificate.serial)
require vtchain ca issue node1 --ca "$net/ca" --unencrypted-key --out renewed
set_option "$ini" network certificate "$work/renewed/node1/node.crt"
set_option "$ini" network certificate_key "$work/renewed/node1/tls.key"
reload 1
eventually 30 status_is 1 ".certificate.serial != $serial"
expect 0 has_no_problem 1

echo "a light node changes its data node"
make_light 3 2
reload 3
eventually 30 status_is 3 '[.peers[] | [.name, .connected]] == [["node2", true]]'
ready 2 3
expect 0 pay_bob 3 1

echo "a removed peer, and settings that need a restart"
sed -i '/^node2 =/d' "$ini"
set_option "$ini" node workers 2
set_option "$ini" chains secret secret.ini
reload 1
eventually 30 has_problem 1 restart_required
expect 0 status_is 1 '.peers == [] and
    (.problems[0].message | endswith("restart: [node] workers, [chains]"))'
finish
