#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_rotation.sh - five years in half a minute: every year a new root, issuer and
# certificate for each node while transfers go on; nodes start again in between.
# One is away for two of the years and comes back knowing only the old root. No
# transfer fails, and by the end nothing of the first year is good any more.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

lives="--valid 16s --root-valid 24s"

# transfers to node 1, which is the only one that is never started again
load()
{
    while load_goes_on; do
        if vtchain tx send "$bob" 1 --key alice --keys "$net/keys" \
            --node "$(api_of 1)" >>load.out 2>>load.err; then
            echo >>load.good
        else
            echo >>load.bad
        fi
    done
}

# shellcheck disable=SC2317 # It is called through until_true.
has_transfers()
{
    [ "$(wc -l <load.good)" -ge "$1" ]
}

# pass_year SECONDS: the certificates age by this much, and transfers go on.
pass_year()
{
    transfers=$(wc -l <load.good)
    sleep "$1"
    expect 0 until_true 60 has_transfers $((transfers + 2))
}

# again N: it stops, starts and is one of them again.
again()
{
    stop_node TERM "$1"
    start_node "$1"
    ready "$1"
    checks=$((checks + 1))
    until_true 20 sees 1 "node$1" ||
        fail "year $year, node$1 is not back: $(tail -n 5 "$net/node$1/node.log")"
}

# a new year for these nodes
renew()
{
    # shellcheck disable=SC2086
    expect 0 vtchain ca rotate bank --root $lives
    expect 0 vtchain ca renew node1 node2 node3 node4 --valid 12s --out certs
    for n; do
        wear "$n" "certs/node$n"
    done
}

make_net
bob=$(vtchain key address bob --keys "$net/keys")
# shellcheck disable=SC2086
expect 0 vtchain ca init bank --no-password $lives
expect 0 vtchain ca issue node1 node2 node3 node4 --valid 12s --unencrypted-key \
    --out certs
cp certs/node1/ca.crt first.crt
for n in 1 2 3 4; do
    wear "$n" "certs/node$n"
    sed -i 's/^ca .*/ca = ca.crt\ncrl = crl.pem/' "$net/node$n/node.ini"
done
start_all
ready 1 2 3 4
: >load.good
load &
loader=$!

for year in 1 2 3; do
    renew 1 2 3 4
    again $((year + 1))
    pass_year 2
done
stop_node TERM 4
for year in 4 5; do
    renew 1 2 3
    pass_year 4
done
# its operator brings it a certificate of today; it still trusts the third root
cp certs/node4/node.crt "$net/node4/node.crt"
start_node 4
ready 4
checks=$((checks + 1))
until_true 20 sees 1 node4 ||
    fail "node4 does not come back: $(tail -n 5 "$net/node4/node.log")"

# the first root has ended, and the network has not noticed
expect 0 until_true 60 has_expired first.crt
year=6
renew 1 2 3 4
again 2
pass_year 0
touch load.stop
wait "$loader"
checks=$((checks + 1))
[ ! -e load.bad ] || fail "$(wc -l <load.bad) transfers failed: $(cat load.err)"
same_state main
stop_all TERM
finish
