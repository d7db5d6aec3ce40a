#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_empty_blocks.sh - the empty blocks of a chain with the EVM: proofs get theirs at
# once, Ethereum's tools see none early, and they cost no fee on another ledger.
# shellcheck disable=SC2317 # until_true calls the functions
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

if [ ! -e "$VT_TEST_PLUGIN_DIR/evm.so" ]; then
    echo "the EVM is not built"
    exit 77
fi

status_is()
{
    vtchain chain status main --json | satisfies "$1"
}

set_interval()
{
    epoch=$(vtchain chain status main --json | jq .epoch)
    expect 0 vtchain chain set main "chain.empty_block_interval=$1" --key alice
    until_true 30 status_is ".epoch > $epoch"
}

pay()
{
    expect 0 vtchain tx send "$bob" 1 --key alice --json
    height=$(json .height)
}

anchor_is()
{
    vtchain settlement list --json | satisfies ".[0] | $1"
}

nodes=1
net_vms=evm
make_net
mkdir plugins
cp "$VT_TEST_PLUGIN_DIR"/*.so plugins/
$VT_TEST_CC -std=c11 -O1 -shared -fPIC -fvisibility=hidden -w -D_GNU_SOURCE \
    -I"$VT_TEST_SRC_DIR/abi" "$VT_TEST_SRC_DIR/tests/system/settlement_faults.c" \
    -Wl,-z,now,-z,nodelete -o plugins/faulty.so || fail "cannot compile the plugin"
chmod 755 plugins/*.so
sed -i "s|^path .*|path = $work/plugins|" "$net/node1/node.ini"
printf '%s\n' '[settlements]' 'outside = faulty' '[settlement.outside]' 'every = 1s' \
    'fee_max = 3' >>"$net/node1/node.ini"
start_all
ready 1
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
bob=$(vtchain key address bob)

echo "== Ethereum's tools do not see the block that proves a payment"
set_interval 1h
pay
until_true 30 status_is ".executed_height == $height + 1"
expect 0 vtchain account show "$bob" --proof --json
same "$(json .verified.block_height)" $((height + 1)) 'the proving block'
expect 0 vtchain rpc evm.status '{"chain": "main"}'
same $(($(json .blockNumber))) "$height" 'the block number'
expect 0 vtchain rpc evm.block '{"chain": "main", "at": "latest"}'
same $(($(json .number))) "$height" 'the latest block'

echo "== of the regular blocks, only the first is recorded on another ledger"
set_interval 20ms
for round in 1 2; do
    pay
    until_true 30 anchor_is ".settled.height > $height"
    # Blocks go on for longer than the second between two anchors.
    later=$(vtchain chain status main --json | jq '.final_time_ms + 2000')
    until_true 30 status_is ".final_time_ms > $later"
    expect 0 vtchain settlement list --json
    same "$(json '.[0].asked.height')" $((height + 1)) "the anchor after payment $round"
done
finish
