#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_limits.sh - limits on file sizes, a chain's disk share and file
# descriptors are named, and work resumes when they are raised.
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

limit()
{
    require prlimit --pid "$(pid_of "$1")" "$2"
}

pay_on_shop()
{
    on_node 1 tx send "$bob" 1 --chain shop --key alice --timeout "$1"
}

shop_is()
{
    on_node 1 chain status shop --json | satisfies "$1"
}

cpu_ticks()
{
    awk '{ print $14 + $15 }' "/proc/$(pid_of "$1")/stat"
}

make_fast_chain pbft 1 2
make_light 2 1
set_option "$net/node1/node.ini" subchains accept auto
set_option "$net/node1/node.ini" subchains disk_max 4KiB
set_option "$net/node1/node.ini" subchains retain 30d
set_option "$net/node1/node.ini" subchains retain_archives 2
set_option "$net/node1/node.ini" subchains storage segment
set_option "$net/node1/node.ini" subchains snapshot_lag 500
set_option "$net/node1/node.ini" subchains.storage.segment segment_size '"64 KiB" # small'
set_option "$net/node1/node.ini" plugins validate on
start_all
ready 1 2

echo "disk_max of a subchain"
cp "$net/main.ini" shop.ini
set_option shop.ini chain parent main
set_option shop.ini chain consensus raft
require on_node 1 chain create shop --genesis shop.ini --key alice
eventually 60 shop_is '.retention | .ledgers[0].retain == "30d" and .archives_needed == 2'
expect 0 test -d "$net/node1/data/subchains/shop/state-segment"
expect 0 vtchain config dump "$net/node1/data/subchains/shop.ini"
has "$out" "segment_size = 64KiB"
has "$out" "snapshot_lag = 500"
run pay_on_shop 5s
eventually 30 has_problem 1 disk_max
expect 0 pay_bob 1 1
sed -i 's/^disk_max .*/disk_max = 1GiB/' "$net/node1/data/subchains/shop.ini"
eventually 30 shop_is '.halted | not'
expect 0 pay_on_shop 60s

echo "file size, for a chain and its subchain"
limit 1 --fsize=100:
expect 5 pay_bob 1 1
# The subchain may halt at a write of its own before the payment reaches it.
run pay_on_shop 60s
[ "$code" = 5 ] || same "$code $(echo "$err" | grep -c 'has halted')" "1 1" "the payment"
expect 0 on_node 1 status
has "$out" "File too large"
limit 1 --fsize=unlimited:
eventually 60 shop_is '.halted | not'
ready 1
expect 0 pay_bob 1 1 carol
expect 0 pay_on_shop 60s
expect 0 logged 1 'shop: resolved: .*File too large'

echo "file descriptors, in a validator and a light node"
for number in 1 2; do
    limit "$number" --nofile=16:
    eventually 60 has_problem "$number" file_descriptors
    expect 0 logged "$number" 'out of file descriptors \(limit 16\)'
    # Now accept fails. A loop that spins would use 200 ticks meanwhile.
    limit "$number" --nofile=3:
    before=$(cpu_ticks "$number")
    curl -s -m 2 --noproxy '*' "http://127.0.0.1:$((first_port + number))/" &
    expect 28 curl -s -m 2 --noproxy '*' "http://$(api_of "$number")/health"
    expect 0 test $(($(cpu_ticks "$number") - before)) -lt 30
    limit "$number" --nofile=1024:
    eventually 60 has_no_problem "$number"
    ready "$number"
    expect 0 pay_bob "$number" 1 carol
done
no_breach
finish
