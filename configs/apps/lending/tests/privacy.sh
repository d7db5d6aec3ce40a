#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# privacy.sh - on a listed chain, one borrower's sign-in runs every view and
# simulates every method of the three contracts, and finds nothing of another's.
# The auction joins that chain by its setup.sh, and the borrower's loan buys a car.
sdk=$VT_TEST_SRC_DIR/abi/contract/java
# shellcheck source=abi/contract/java/tools.sh
. "$sdk/tools.sh"
(find_tools) || exit 77
export XDG_CACHE_HOME="$VT_TEST_BUILD_DIR/abi/contract/java/cache"
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
audience=https://apps.example
net=$work/net
app=$net/apps/lending/app

as()
{
    key=$1
    shift
    expect 0 vtchain "$@" --chain lending --key "$key" --keys "$net/keys" --json
}

address() { vtchain key address "$1" --subchain --keys "$net/keys"; }

set_up()
{
    expect 0 env VTCHAIN=vtchain APP_SOURCE="$1" APP_CHAIN=lending APP_OPERATOR=alice \
        APP_KEYS="$net/keys" APP_CURRENCY=DCNY APP_ASSETS=DUSD sh "$1/setup.sh"
}

expect 0 vtchain app new cars --template auction
run vtchain contract build cars/contracts/auction --json
[ "$(json .error.code)" != missing_tool ] || exit 77
expect 0 vtchain dev --nodes 1 --no-web --keep "$net" --port "$(reserve_ports)" \
    --app lending --for 1ms --json
VTCHAIN_NODE=$(json '.nodes[0].api')
export VTCHAIN_NODE
nodes=1 api_1=$VTCHAIN_NODE
start_node 1
ready 1

echo "== both applications share the currency, and setup.sh can be repeated"
as alice app publish cars
set_up "$work/cars"
set_up "$app"
run vtchain chain status lending --json
sent=$(json .txs_total)
set_up "$work/cars"
set_up "$app"
run vtchain chain status lending --json
same "$(json .txs_total)" "$sent" "the transactions of a repeated setup"
run vtchain asset show "$(address alice)/DCNY" --chain lending --json
yuan=$(json .id)
house=cars/contracts/auction
as alice certificates enroll harbour lender,seller,customer
as alice certificates enroll lina borrower,bidder,customer
as alice contract call $house admit harbour Harbour
as alice contract call $house admit lina Lina
as alice contract call $house register L0SAMPLE400000001 harbour \
    '{"model": "Heron", "year": 2022, "kilometres": 1, "photos": []}'
as harbour contract call $house open L0SAMPLE400000001 "{\"currency\": \"$yuan\", \"start\": 1,
    \"reserve\": 1, \"step\": 1, \"buyNow\": 3700000, \"seconds\": 600, \"extension\": 0}"
# lina has some 37,900 with her loans, and had 20,000 without them.
as lina contract call $house bid 1 --value 37000 --asset "$yuan" --sponsor "$(address alice)"
as lina contract query $house listCarsOf lina
same "$(json '.result[0]')" L0SAMPLE400000001 "the car of the borrower"

echo "== a customer on a listed chain"
expect 0 vtchain read-policy set lending --access listed --certificates node1 --key alice \
    --keys "$net/keys"
for contract in market records scoring; do
    run vtchain contract show "$app/contracts/$contract" --chain lending --json
    echo "$contract $(json .contract)"
done >addresses
run vtchain contract show $house --chain lending --json
echo "auction $(json .contract)" >>addresses
for key in lina wei harbour pine bureau auditor alice; do
    echo "$key $(address $key)"
done >>addresses
stop_node TERM 1
sed -i '/^\(expose\|sign_in\|sign_in_rights\) *=/d
    /^\[api\]/a expose = on\nsign_in = '$audience'\nsign_in_rights = lending:own' \
    "$net/node1/node.ini"
start_node 1
ready 1
for key in wei auditor; do
    vtchain access sign-in --key $key --keys "$net/keys" --audience $audience >$key.token ||
        fail "$key cannot sign in"
done
expect 0 python3 -B "$VT_TEST_SRC_DIR/configs/apps/lending/tests/privacy.py" "$VTCHAIN_NODE"
echo "$out"
finish
