#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The stored blocks of rule version 3, and of the upgrade to it, execute to the
# same roots, receipts and gas.
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/bac1b6e/lib.sh
. "$compat/bac1b6e/lib.sh"
# shellcheck source=tests/compat/rules3/lib.sh
. "$compat/rules3/lib.sh"

needs python3
open_fixture rules3

echo "== the simulator's chains"
replay_simulations
outcomes_agree outcomes.jsonl ethereum exit key_accept checkout_refund stray_claim

echo "== the data folder"
start_from "$current" 1
eventually 120 on_node 1 chain status branch || finish
answers_as_recorded 1 ''
outcomes_agree "$(api_of 1)" evm_deploy compound
expect 0 vtchain account verify-statement statement.json --genesis "$net/main.ini"

echo "== a new node executes every block"
start_from "$current" 3
answers_as_recorded 3 "$history|$state"
has_migrated 3 --allow-stale

echo "== the chain is upgraded and goes on: a replaced key, and a contract and a timer of version 2"
start_from "$current" 2
resume_voting 1 2
has_newest_rules 1 main branch
has_newest_rules 3 main
transact national tx send "$(vtchain key address bob)" 1 --account "$(cat rotated)"
transact bob contract call "$(cat contracts/javascript)" transfer carol 1
eventually 120 answer_is 3 '.balances[0].amount | tonumber | round == 2' \
    account show "$(cat contracts/trader)"
finish
