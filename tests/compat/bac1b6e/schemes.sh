#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The chain that release bac1b6e stored adds SM2, and an account moves to an SM2
# key at the same address. Node 4 lacks the plugin at first, node 5 replays the
# changes afterwards, and node 2 is a light node.
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/bac1b6e/lib.sh
. "$compat/bac1b6e/lib.sh"

add_sm2=chain.signatures=schnorr,ed25519,sm2
open_fixture bac1b6e
mkdir older
cp -RL "$current/plugins-built" older
# An empty file also hides a plugin that is installed on this machine.
: >older/plugins-built/sm2.so
ln -s "$current/vtchain" "$current/vtchain-plugin-host" older
start_from "$current" 1 3
start_from "$PWD/older" 4
resume_voting 1 3 4
upgrade_with_empty_node2
stop_node TERM 2

printf '%s\n' '[chain]' 'name = branch' 'parent = main' "rules = $newest" 'consensus = raft' \
    'signatures = schnorr, sm2' "genesis_time = $(date +%s)000" \
    '[economy]' 'token_supply = 1' '[genesis]' "$(vtchain key address alice) = 1 BVC" \
    '[validators]' "node1 = $(public_key_of 1)" >branch.ini
transact alice chain create branch --genesis branch.ini

echo "== a validator without the plugin says so, and is not ready"
transact alice chain set main "$add_sm2" --at +80 --wait executed
eventually 300 answer_is 1 '.switch == null' chain status main || finish
expect 0 logged 4 'cannot take part in the epoch.*sm2'
expect 0 answer_is 1 '.parameters[] | select(.name == "chain.signatures") | .value
    | contains("sm2") | not' chain params main
stop_node TERM 4
start_from "$current" 4
require_ready 4
next_epoch main set "$add_sm2"

echo "== an account moves to SM2"
require vtchain key new national --scheme sm2 --no-password
require vtchain key new heir --no-password
bob=$(vtchain key address heir)
carol=$(vtchain key address carol)
transact carol account rotate --to national --keep-old-key --wait executed
expect 1 on_node 1 tx send "$bob" 1 --key carol
transact national tx send "$bob" 1 --account "$carol" --wait executed
require on_node 1 tx show "$(json .id)" --proof
cp out.txt proof.json
expect 0 vtchain tx verify proof.json --genesis "$net/main.ini" --plugins plugins
has "$out" "$carol"

echo "== SM2 keys move funds to a subchain that is older than the change, and back"
require vtchain key new clerk --scheme sm2 --no-password
transact national move send "$(vtchain key address clerk)" 2 --to-chain branch
transact clerk move send "$bob" 2 --asset BVC@main --chain branch --to-chain main

echo "== a node replays the changes, and a light node follows them"
require vtchain backup restore backups "$net/node5/node.ini" --chain main --replace
rm -r "$net/node2"
mkdir "$net/node2"
printf '%s\n' '[node]' 'name = node2' 'roles = ordinary' 'data = data' \
    '[api]' "listen = $(api_of 2)" '[chains]' 'main = ../main.ini' \
    '[plugins]' 'path = ../../plugins' '[peers]' "node1 = $(api_of 1)" >"$net/node2/node.ini"
start_from "$current" 2 5
for number in 2 5; do
    eventually 300 answer_is "$number" '.balances[0].amount | tonumber | round == 3' \
        account show "$bob"
done
finish
