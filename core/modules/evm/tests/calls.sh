#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# calls.sh - on a node, the manual's JavaScript contract uses an ERC-20 token
# with the estimated gas, and solc accepts the interface of a contract.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

for plugin in evm secp256k1 wasm; do
    [ -f "$VT_TEST_PLUGIN_DIR/$plugin.so" ] || exit 77
done
build_vault

solc=$VT_TEST_BUILD_DIR/servers/ethereum/node_modules/solc/solc.js
expect 0 vtchain contract bindings vault --language solidity --out .
has "$(cat IVault.sol)" "function deposit() external payable returns (uint256);" \
    "function say(string memory text, bool[] memory flag) external view"
if [ -f "$solc" ]; then
    expect 0 node "$solc" --abi IVault.sol
fi

mkdir treasury
printf '[contract]\nname = treasury\nlanguage = javascript\n' >treasury/contract.ini
# shellcheck disable=SC2016 # the fences of Markdown
sed -n '/^```js$/,/^```$/{/^```/!p;}' "$VT_TEST_SRC_DIR/docs/ethereum-calls.md" \
    >treasury/contract.js
nodes=1
net_vms=wasm,evm
make_net
sed -i '/^signatures *=/d; s/^\[chain\]$/&\nsignatures = schnorr, secp256k1/' "$net/chains/main.ini"
rm -rf "$net/node1/data"
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
start_all
ready 1
key=$net/keys/alice.key
bob=$(vtchain key address "$net/keys/bob.key")
# The alias of 0x...1000, the ERC-20 contract of the chain's token.
token=vt1pqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqsqqc6a4u2
expect 0 vtchain contract deploy treasury --key "$key" --json
treasury=$(json .contract)
expect 0 vtchain tx send "$treasury" 1 --key "$key"
expect 0 vtchain contract query "$treasury" held "$token" --json
before=$(json .result)
expect 0 vtchain contract call "$treasury" pay "$token" "$bob" 700 --key "$key"
expect 0 vtchain contract query "$treasury" held "$token" --json
same "$(json .result)" "$((before - 700))" "the balance after the payment"
# The revert data is that of ERC20InsufficientBalance.
run vtchain contract call "$treasury" pay "$token" "$bob" "$before" --key "$key"
has "$err" Reverted e450d38c
finish
