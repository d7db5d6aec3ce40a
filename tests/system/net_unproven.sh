#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_unproven.sh - while no block proves a payment, a proven read waits and then
# fails as a stale one does, on a full node and on a light node.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

readers=

# begin_read NAME ARGUMENT...: the reads wait side by side.
begin_read()
{
    name=$1
    shift
    (
        began=$(date +%s)
        "$vtchain" account "$@" --json >"$name.json" 2>&1
        echo $(($(date +%s) - began)) >"$name.seconds"
    ) &
    readers="$readers $!"
}

token_in()
{
    jq -r '.balances[] | select(.symbol == "BVC") | .amount' "$1.json"
}

nodes=1
make_net
printf '%s\n' '[consensus.universal]' 'settle = 0ms' >>"$net/chains/main.ini"
sed -i 's/^roles .*/roles = consensus, data, coordinator/' "$net/node1/node.ini"
start_all
ready 1
light=127.0.0.1:$(reserve_ports)
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
bob=$(vtchain key address bob)
carol=$(vtchain key address carol)
expect 0 vtchain tx send "$carol" 1 --key alice
vtchain account show "$bob" --json >bob.json
vtchain account show "$carol" --json >carol.json
expect 0 vtchain tx send "$bob" 1 --key alice
"$vtchain" light --connect "$VTCHAIN_NODE" --genesis "$net/chains/main.ini" --data light \
    --listen "$light" >light.log 2>&1 &
until_true 30 vtchain chain status main --node "$light"

begin_read full show "$bob" --proof
begin_read full_allowed show "$bob" --proof --allow-stale
begin_read light show "$bob" --node "$light"
begin_read light_allowed show "$bob" --node "$light" --allow-stale
begin_read untouched show "$carol" --node "$light"
begin_read statement statement "$bob" --proof --timeout 1s
# shellcheck disable=SC2086 # a list of process ids
wait $readers
same "$(jq -r .error.code statement.json)" not_caught_up 'a proven statement'
for node in full light; do
    same "$(jq -r .error.code $node.json)" not_caught_up "a read at the $node node"
    # By default, the first regular block comes six seconds after a payment.
    same $(($(cat $node.seconds) > 6)) 1 "the wait at the $node node"
    same "$(token_in ${node}_allowed)" "$(token_in bob)" "a stale read at the $node node"
done
same "$(token_in untouched)" "$(token_in carol)" 'an account that the block has left alone'
finish
