#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# upgrade.sh - a chain with older rules moves to the newest by itself once all
# its validators run, unless its governors have pinned the version.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

newest=$(vtchain version --json | jq .rules)
make_chain raft 3 4

echo "== a genesis file without a rule version"
sed -i '/^rules /d' "$net/main.ini"
start_node 1
start_node 2
start_node 4
eventually 60 chain_is 1 '.upgrade_obstacle | test("node3 is not connected")'
expect 0 chain_is 1 '.rules == 1'
has "$(vtchain doctor "$net/node1/node.ini")" "stays on rule version 1"
require on_node 1 chain status main --json
id=$(json .chain_id)
expect 1 pay_bob 1 10
has "$err" "still has rule version 1" "moves on by itself"
require on_node 1 chain upgrade main --rules "$newest" --key alice --dry-run --json
same "$(json '.raw[:4]')" 0100 "the envelope of a governor's upgrade"
start_node 3
eventually 60 chain_is 1 '.upgrade_obstacle == null'
require pay_bob 1 10
for number in 1 2 3 4; do
    eventually 60 chain_is "$number" ".rules == $newest and .chain_id == \"$id\""
done
expect 0 chain_is 1 '.upgrade_obstacle == null and .epoch == 1'
stop_all TERM

echo "== a pinned version"
rm -r "$net"/node*/data "$net"/node*/*.votes
set_option "$net/main.ini" chain rules 3
start_node 1
start_node 2
ready 1 2
expect 1 on_node 1 chain upgrade main --rules 99 --key alice
has "$err" "install a release with rule version 99"
expect 1 on_node 1 chain upgrade main --rules 3 --key alice
has "$err" "rule version 3 already"
expect 1 on_node 1 chain upgrade main --rules 3 --pin --key carol
has "$err" not_governor
on_node 1 chain upgrade main --rules 3 --pin --key alice --at +1000 >/dev/null
start_node 3
eventually 120 chain_is 3 '.rules_pinned and .epoch == 1'
require on_node 1 proposal show main 1
has "$out" "pin rule version 3"
on_node 1 chain set main economy.burn_rate=5 --key alice >/dev/null
eventually 120 chain_is 3 '.epoch == 2'
stop_node TERM 3
start_node 3
ready 3
require pay_bob 3 10
expect 0 chain_is 3 '.rules == 3 and .rules_pinned and .switch == null'

echo "== the governors lift the pin"
on_node 1 chain upgrade main --rules 3 --key alice >/dev/null
eventually 120 chain_is 1 ".rules == $newest and (.rules_pinned | not)"
expect 1 on_node 1 chain upgrade main --rules 3 --key alice
has "$err" "cannot be lowered"
stop_all TERM

echo "== a validator without networking"
rm -r "$net"
make_chain raft 1
set_option "$net/main.ini" chain rules 2
sed -i '/^.network.$/,$d' "$net/node1/node.ini"
start_node 1
ready 1
require pay_bob 1 10
expect 0 chain_is 1 ".rules == $newest"
finish
