#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# tools.sh - forge, cast, Hardhat, viem and ethers against four nodes. The chain
# has fees, gains the EVM while it runs, switches its consensus and loses a node.
# shellcheck disable=SC2317 # `eventually` calls the functions
# shellcheck source=plugins/service/ethrpc/tests/tools_lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/ethrpc/tests/tools_lib.sh"

PATH=$tools/bin:$tools/node_modules/.bin:$PATH
cp -R "$here/project/." .
chmod -R u+w contracts ignition
owner=0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266
key=0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80
payee=0x1111111111111111111111111111111111111111
step() { echo "$(date +%T) $*"; }
port_of() { echo "127.0.0.1:$((first_port + 70 + $1))"; }
# reads VALUE CONTRACT SIGNATURE [ARGUMENT]
reads()
{
    value=$1
    shift
    expect 0 cast call "$@"
    same "${out%% *}" "$value" "$*"
}

has_begun() { [ "$(cast nonce "$owner")" -gt "$nonce" ] || ! kill -0 "$job"; }
# begin COMMAND...: starts it as $job, and waits for its first transaction.
begin()
{
    nonce=$(cast nonce "$owner")
    "$@" >job.txt &
    job=$!
    eventually 600 has_begun
}

step "a chain without the EVM"
make_chain universal 4
for row in 'chain engines wasm' 'chain fee_min 1000' 'chain switch_freeze 16' \
    'contracts block_gas 1000000000' 'contracts gas_price 1' 'economy burn_rate 100'; do
    # shellcheck disable=SC2086
    set_option "$net/main.ini" $row
done
sed -i "s/^\[genesis\]/&\n$alice = 1000000 BVG/" "$net/main.ini"
sed -i 's/^roles .*/&, coordinator/' "$net/node1/node.ini"
(cd "$net" && rm node1/node.crt node1/tls.key &&
    vtchain ca issue node1 --ca ca --unencrypted-key --roles consensus,data,coordinator >/dev/null)
for n in 1 2 3 4; do
    printf '%s\n' '[services]' 'eth = ethrpc' '[service.eth]' 'chains = main' \
        "listen = $(port_of $n)" "node = http://$(api_of $n)" >>"$net/node$n/node.ini"
done
start_all
ready 1 2 3 4
VTCHAIN_NODE=$(api_of 1)
ETH_RPC_URL=http://$(port_of 1)
export VTCHAIN_NODE ETH_RPC_URL
require vtchain asset register GOLD --decimals 8 --key alice
require vtchain asset issue "$alice" 5000 "$alice/GOLD" --key alice
expect 1 cast send $payee --private-key $key
has "$err" "no EVM"

step "the governor adds it"
require vtchain chain set main chain.engines=wasm,evm chain.signatures=schnorr,secp256k1 \
    --at +60 --key alice
eventually 300 chain_is 1 '.epoch == 1' || finish
for funds in "100000 BVG" "1000 BVC" "1000 $alice/GOLD"; do
    require vtchain tx send "$(node alias.js $owner)" "${funds% *}" "${funds#* }" --key alice --wait executed
done
require vtchain asset show "$alice/GOLD" --json
gold=0x$(json '.id[24:]')
reads '"GOLD"' "$gold" 'symbol()(string)'
node watch.js "ws://$(port_of 2)" >watch.log 2>&1 &
watcher=$!
eventually 60 test -e watching

step "forge and cast"
require forge script Deploy.sol --tc Deploy --sig 'run(address,address)' "$gold" $payee \
    --broadcast --rpc-url "$ETH_RPC_URL" --private-key $key
cp broadcast/Deploy.sol/*/run-latest.json out.txt
same "$(json '"\(.transactions[0].transactionType) \([.receipts[].status] | unique) \(.receipts | length)"')" \
    'CREATE2 ["0x1"] 32' "forge's transactions"
POINTS=$(json .returns.points.value)
export POINTS
reads 15000000000000000000000 "$POINTS" 'balanceOf(address)(uint256)' $payee
reads 1500 "$gold" 'balanceOf(address)(uint256)' $payee
require cast send "$POINTS" 'transfer(address,uint256)' $payee 1 --private-key $key --json
[ "$(($(json .effectiveGasPrice)))" -gt 0 ] || fail "the transfer was free: $out"
expect 0 cast run "$(json .transactionHash)" --quick
has "$out" "emit Transfer" "successfully executed"

step "Hardhat, through a switch to PBFT"
begin env HARDHAT_IGNITION_CONFIRM_DEPLOYMENT=yes hardhat ignition deploy \
    ignition/modules/Shop.js --network vtchain
require vtchain chain switch main --to pbft --at +60 --key alice
wait "$job" || fail "Ignition: $(cat job.txt)"
reads 2 "$(jq -r '.["Shop#Points"]' ignition/deployments/*/deployed_addresses.json)" 'VERSION()(uint256)'
eventually 300 chain_is 1 '.epoch == 2'
expect 0 hardhat run upgrade.js --build-profile production --network vtchain
reads 15000000000000000000001 "$POINTS" 'balanceOf(address)(uint256)' $payee

step "ethers and a Safe, while a node is killed"
begin node safe.js "http://$(port_of 3)" "$POINTS" "$gold"
stop_node KILL 4
wait "$job" || fail "the Safe"
safe=$(cat job.txt)

step "viem and Uniswap, on the other three"
require node uniswap.js "ws://$(port_of 3)" "$POINTS" "$gold"
pool=${out% *}
reserve=${out#* }

step "the native books"
start_node 4
ready 4
same_state main
reads 3 "$POINTS" 'VERSION()(uint256)' --rpc-url "http://$(port_of 4)"
touch watched
wait $watcher || fail "the subscriptions"
cat watch.log
expect 0 vtchain account statement "$(node alias.js "$pool")" --asset "$alice/GOLD" --json
same "$(json '"\(.closing) \(.entries | length)"')" "$reserve 3" "the pool's statement"
expect 0 vtchain account statement "$(node alias.js "$safe")" --asset "$alice/GOLD" --json
same "$(json .closing)" 0.000003 "the Safe's statement"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/support/journal.py" "$VTCHAIN_NODE" main
echo "$out"
finish
