#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# fee_with_expiry.sh - the salt of a payment with --valid-for lies in its gas
# limit, and costs nothing on a chain with a gas price.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

make_chain pbft 1
set_option "$net/main.ini" contracts gas_price 1
set_option "$net/main.ini" chain fee_min 1000
sed -i "/^.genesis.$/a $alice = 100000000 BVG" "$net/main.ini"
start_all
ready 1
expect 0 on_node 1 tx send "$bob" 1 --key alice --valid-for 100 --json
same "$(json .receipt.fee)" 0.00001 "the fee"
finish
