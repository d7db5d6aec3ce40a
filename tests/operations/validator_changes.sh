#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# validator_changes.sh - a validator set that could not form a quorum does not
# take over, and the nodes say why.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# propose NAME: node3's key is to join under NAME; waits for the decision.
propose()
{
    require on_node 1 chain add-validator main "$1 = $(public_key_of 3)" \
        --at "+$lead" --key alice
    proposed=$err
    eventually 120 chain_is 1 '.switch == null'
}

# called_off N WORDS: node N has logged why, and payments go on.
called_off()
{
    expect 0 chain_is 1 '.member_count == 2 and .epoch == 0'
    eventually 60 logged "$1" "cannot take part.*$2"
    expect 0 pay_bob 1 1 carol
}

start_chain()
{
    start_all
    ready 1 2 3
}

lead=400
for engine in raft universal pbft; do
    echo "== $engine: a mistyped name"
    make_chain "$engine" 2 3
    start_chain
    propose nodde3
    has "$proposed" "no connected peer named nodde3"
    called_off 3 "listed under the name nodde3"
done

echo "== weights that the engine refuses"
expect 1 on_node 1 chain switch main --to raft --at +400 --key alice \
    --validators "node1 = $(public_key_of 1), 1; node2 = $(public_key_of 2), 5"
has "$err" weight switch_unable

echo "== a missing connection"
stop_all TERM
sed -i.whole '/^node3 =/d' "$net/node2/node.ini"
sed -i.whole '/^node2 =/d' "$net/node3/node.ini"
start_chain
propose node3
called_off 2 "no connection to node3"
expect 0 chain_is 2 '.switch_obstacle | test("node3")'

echo "== once it is mended, the change is made"
stop_all TERM
for n in 2 3; do
    mv "$net/node$n/node.ini.whole" "$net/node$n/node.ini"
done
start_chain
eventually 60 chain_is 3 '.peers_up == 2'
lead=1000
propose node3
eventually 60 chain_is 1 '.member_count == 3'
expect 0 pay_bob 3 1

echo "== a certificate without the role consensus"
make_chain pbft 2 3
require vtchain ca issue node3 --ca "$net/ca" --roles data --unencrypted-key --out other
wear 3 other/node3
set_option "$net/node3/node.ini" node roles data
for n in 1 2; do
    set_option "$net/node$n/node.ini" node miners 0
done
start_chain
eventually 60 sees 1 node3
lead=200
propose node3
called_off 1 "certificate of node3 lacks the role consensus"

echo "== proof of work without a miner"
require on_node 1 chain switch main --to pow --at +200 --key alice
eventually 120 chain_is 1 '.switch == null'
called_off 1 "no validator that mines"
finish
