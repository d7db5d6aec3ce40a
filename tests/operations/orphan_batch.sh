#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2317
#
# orphan_batch.sh - a validator fails for good after one peer has received its
# batch. The payment inside becomes final, and so does its sender's next one.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

next_nonce_is()
{
    on_node 2 account show "$alice" --json | satisfies ".next_nonce == $1"
}

make_chain universal 4
start_all
ready 1 2 3 4
require pay_bob 1 1
in_step main
stop_node TERM 3
stop_node TERM 4
require on_node 1 tx send "$bob" 2 --key alice --nonce 0 --wait received
eventually 60 next_nonce_is 1
require on_node 2 tx send "$bob" 4 --key alice --nonce 1 --wait received
eventually 60 next_nonce_is 2
stop_node KILL 1

eventually 60 chain_is 2 '.mempool_count == 2'
start_node 3
start_node 4
eventually 60 bob_owns 3 7
finish
