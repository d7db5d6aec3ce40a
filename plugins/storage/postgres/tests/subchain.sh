#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# A node starts while the server of one of its subchains is away. The subchain
# must be reported as closed, not as unknown, and open when the server returns.
# shellcheck source=plugins/storage/postgres/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/storage/postgres/tests/lib.sh"

start_postgresql -c fsync=off
nodes=1
make_net
printf '%s\n' '' '[subchains]' 'log_storage = postgres' \
    '[subchains.storage.postgres]' "url = $pg_url" >>"$net/node1/node.ini"
sed -i 's/^accept .*/accept = auto/' "$net/node1/node.ini"
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
start_node 1
ready 1
expect 0 vtchain chain create gold --validators node1 --key alice \
    --genesis "$VT_TEST_SRC_DIR/configs/chains/pbft.ini"
soon vtchain chain status gold

stop_node TERM 1
kill_postgresql
start_node 1
soon vtchain chain status main
expect 0 vtchain status --json
has "$(json .reason)" "chain gold does not run here" PostgreSQL
expect 1 vtchain chain status gold
has "$err" "'gold' is closed for now"
expect 0 vtchain status --json
same "$(json '[.chains_complete, .unavailable_chains[].name] | join(" ")')" \
    "false gold" "the missing chains"
expect 0 vtchain chain list
has "$err" "cannot open one of its chains"
run vtchain status
has "$out" 'problem gold: ' PostgreSQL
expect 1 vtchain account rotate --to bob --key carol --all-chains
has "$err" "would keep the old key"

start_postgresql -c fsync=off
soon vtchain chain status gold
ready 1
expect 0 vtchain status --json
same "$(json .chains_complete)" true "the list after the outage"

# Within `retry`, the chain only waits for the server, but not in silence.
# shellcheck disable=SC2317
pause_matches()
{
    vtchain chain status gold --json | jq -e ".voting_paused | $1"
}

kill_postgresql
run vtchain notary add "$VT_TEST_SRC_DIR/COPYING" --chain gold --key alice --timeout 1s
soon pause_matches 'test("a write to the log has waited")'
start_postgresql -c fsync=off
soon pause_matches '. == null'
finish
