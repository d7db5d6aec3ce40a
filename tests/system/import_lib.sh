# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# import_lib.sh - one node for the tests of `tx import`.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# Unlike main, this chain has fees and gives alice gas.
trade()
{
    vtchain "$@" --chain trade
}

import()
{
    trade tx import "$@" --key alice --yes
}

# start_trade SETTING...: starts the node with these further rows for the chain
# trade, and makes the keys of five recipients.
start_trade()
{
    nodes=1
    make_net
    sed -i 's/^block_interval .*/block_interval = 50ms/' "$net/chains/trade.ini"
    printf '%s\n' '' "$@" >>"$net/chains/trade.ini"
    rm -rf "$net/node1/data"
    VTCHAIN_NODE=$(api_of 1)
    export VTCHAIN_NODE
    start_node 1
    ready 1
    mkdir -p "$XDG_DATA_HOME/vtchain"
    cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
    for name in ann ben cat dan eve; do
        vtchain key new $name --no-password --quiet >/dev/null 2>&1
    done
}

# address NAME: with the prefix of the chain trade.
address()
{
    trade account show "$(vtchain key address "$1")" --json | jq -r .address
}

# held ADDRESS: its balance of the asset that $held_symbol names.
held()
{
    trade account show "$1" --json | jq -r --arg symbol "${held_symbol:-TGAS}" \
        '[.balances[] | select(.symbol == $symbol) | .amount][0] // 0'
}

# journal BATCH: the path of its journal.
journal()
{
    echo "$XDG_DATA_HOME"/vtchain/imports/*/*/"$1.jsonl"
}

# payments ADDRESS COUNT: a file in which row N pays N millionths.
payments()
{
    echo 'to,amount,asset'
    seq "$2" | awk -v to="$1" '{ printf "%s,0.%06d,TGAS\n", to, $1 }'
}
