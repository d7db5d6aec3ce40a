#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# chain.sh - the commands for Solidity on a node, whose chain main has the EVM.
# shellcheck source=abi/contract/solidity/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/contract/solidity/tests/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# The example of EIP-55, and the same with one letter in the wrong case.
stranger=0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed
mistyped=0x5AAeb6053F3E94C9b9A09f33669435E7Ef1BeAed

install_packages
copy_store
expect 0 vtchain dev --evm --keep "$net" --nodes 1 --port "$(reserve_ports)" --for 1ms \
    --no-web --json
# shellcheck disable=SC2034 # net_lib.sh reads it.
nodes=1
api_1=$(json '.nodes[0].api')
json '.evm.accounts[0].private_key' >secret
export VTCHAIN_NODE="$api_1"
mkdir -p "$XDG_DATA_HOME/vtchain/keys"
cp -p "$net"/keys/*.key "$XDG_DATA_HOME/vtchain/keys"
start_all
ready 1 || finish

refused 1 "has no EVM" vtchain contract deploy store 5 --key alice --chain trade
refused 1 dead_recipient vtchain tx send "$stranger" 1 --key alice --chain trade

chmod 600 secret
expect 0 vtchain key import eth --scheme secp256k1 --secret-file secret --no-password
for name in alice dave; do
    expect 0 vtchain account show "$(vtchain key address "$name")" --json
    same "$(json '.balances[] | select(.symbol == "BVG") | .amount')" 10000 "$name's ether"
done

# Addresses
expect 0 vtchain evm address alice --json
alice=$(json .address) alice_0x=$(json .ethereum_address)
expect 0 vtchain evm address "$(echo "$stranger" | tr A-F a-f)" --json
same "$(json .ethereum_address)" "$stranger" "the checksum"
alias=$(json .address)
refused 4 "checksum" vtchain tx send "$mistyped" 1 --key alice
expect 0 vtchain tx send "$stranger" 7 BVG --key alice
expect 0 vtchain account show "$stranger" --json
same "$(json '[.address, .balances[-1].amount] | join(" ")')" "$alias 7" "the alias's balance"
expect 0 vtchain evm address "$alice_0x" --json
same "$(json .address)" "$alice" "the owner of an Ethereum address"

# A native key deploys and calls.
refused 1 "Error: the limit is too high" vtchain contract deploy store 100 --key alice
refused 4 "not of the type uint8" vtchain contract deploy store 256 --key alice
repeats vtchain contract deploy store 5 --value 2 --key alice
store=$(json .run.evm)
expect 0 vtchain contract query store OWNER --json
same "$(json .result)" "$alice_0x" "the constructor's sender"
item='{"owner": "'$stranger'", "price": 12, "note": "tea", "tag": "0x01020304"}'
expect 0 vtchain contract call "$store" list "$item" --key alice
has "$out" 'Listed {' "\"owner\":\"$stranger\",\"price\":\"12\"" 'result' '"1"'
refused 1 "NotOwner: {\"caller\":\"0x" vtchain contract call store list "$item" --key bob
refused 1 "NotOwner" vtchain contract call store list "$item" --key bob --gas 9000000
refused 4 "argument a" vtchain contract query store divide many 2
refused 4 "only the gas asset" vtchain contract call store pay --value 1 --asset BVC --key bob
expect 0 vtchain contract call store pay --value 1.5 --key bob --json
same "$(json .result)" 1500000000000000000 "the payment in wei"
expect 0 vtchain contract show "$store"
has "$out" "$store" "as its deployer states" "divide(a: bigint, b: bigint)"
refused 4 "cannot be replaced" vtchain contract upgrade store store --key alice

expect 0 vtchain contract verify "$store" store --json
same "$(json '[.match, (.immutables | length)] | @text')" '["exact",1]' "verifying"
echo '// A comment changes the metadata.' >>store/contract.sol
expect 0 vtchain contract verify "$store" store --json
same "$(json .match)" partial "verifying with another comment"
sed -i 's/a + b + c/a + b - c/' store/contract.sol
refused 1 "other code" vtchain contract verify "$store" store

# So does an Ethereum key.
expect 0 vtchain evm address eth --json
eth=$(json .ethereum_address)
expect 0 vtchain contract deploy store 5 --key eth
expect 0 vtchain contract query store OWNER --json
same "$(json .result)" "$eth" "an Ethereum key as the sender"

# An asset is called as ERC-20, or with a given ABI.
expect 0 vtchain asset register GLD --decimals 2 --key alice --json
expect 0 vtchain evm token "$alice/GLD" --key alice --json
gold=$(json .ethereum_address)
same "$(json '.transaction | length')" 64 "creating a token's contract"
expect 0 vtchain evm token "$alice/GLD" --json
same "$(json 'has("transaction")')" false "finding a token's contract"
expect 0 vtchain asset issue "$alice" 10 "$alice/GLD" --key alice
expect 0 vtchain contract call "$gold" transfer eth 250 --key alice
has "$out" "Transfer {\"from\":\"$alice_0x\",\"to\":\"$eth\",\"value\":\"250\"}"
refused 1 ERC20InsufficientBalance vtchain contract call "$gold" transfer eth 751 --key alice
refused 4 "--abi FILE" vtchain contract query "$gold" mint
expect 0 vtchain contract query "$gold" 0x313ce567 --json
same "$(json '.output[-2:]')" 02 "a query in hexadecimal"
expect 0 vtchain contract query "$store" sum '[1,2]' --abi store/build/abi.json --json
same "$(json .result)" 3 "a query with --abi"

# A 0x address stands for the native account that has it.
expect 0 vtchain asset register DEP --controls freeze --key bob
expect 0 vtchain key address bob
deposit=$out/DEP
expect 0 vtchain asset issue "$alice_0x" 5 "$deposit" --key bob
expect 0 vtchain asset freeze "$alice_0x" "$deposit" --reason audit --key bob
refused 1 frozen vtchain tx send "$stranger" 1 "$deposit" --key alice
refused 1 frozen vtchain asset issue "$alice_0x" 1 "$deposit" --key bob
expect 0 vtchain account show "$alice_0x" --json
same "$(json .address)" "$alice" "the account behind a 0x address"
refused 1 dead_recipient vtchain tx send "$gold" 1 --key alice
refused 1 payment_declined vtchain tx send "$store" 1 --key alice
expect 0 vtchain contract call 0x0000000000000000000000000000000000001000 transfer "$store" 1 --key alice
refused 1 payment_declined vtchain tx send "$store" 1 BVG --key alice
expect 0 vtchain rpc balance.get "[\"main\", \"$alice_0x\", \"BVC\"]" --json
by_0x=$(json .amount)
expect 0 vtchain rpc balance.get "[\"main\", \"$alice\", \"BVC\"]" --json
same "$by_0x" "$(json .amount)" "the API's balance of a 0x address"
refused 4 "Ethereum form of $alice" vtchain rpc balance.get "[\"main\", \"$alice_0x\", \"BVC\", true]"

expect 0 vtchain evm token BVC --json
expect 0 vtchain contract query "$(json .ethereum_address)" symbol --json
same "$(json .result)" BVC "the token's contract"

expect 0 vtchain contract new counter --language solidity
expect 0 vtchain contract test counter --on-chain
stop_all TERM
finish
