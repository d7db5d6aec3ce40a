#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# calls.sh - on a node, the manual's JavaScript contract uses an ERC-20 token
# with the estimated gas, and a Solidity contract calls a JavaScript contract
# through its generated interface. `tx list` covers all forms of an account.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

for plugin in evm secp256k1 wasm; do
    [ -f "$VT_TEST_PLUGIN_DIR/$plugin.so" ] || exit 77
done
build_vault

solc=$VT_TEST_BUILD_DIR/servers/ethereum/node_modules/solc
ox=$VT_TEST_BUILD_DIR/web-built/node_modules/ox
mkdir caller
expect 0 vtchain contract bindings vault --language solidity --out caller
has "$(cat caller/IVault.sol)" "function deposit() external payable returns (uint256);" \
    "function say(string memory text, bool[] memory flag) external view"

mkdir treasury
printf '[contract]\nname = treasury\nlanguage = javascript\n' >treasury/contract.ini
# shellcheck disable=SC2016 # the fences of Markdown
sed -n '/^```js$/,/^```$/{/^```/!p;}' "$VT_TEST_SRC_DIR/docs/ethereum-calls.md" \
    >treasury/contract.js
nodes=1
net_vms=wasm,evm
make_net
sed -i '/^signatures *=/d; s/^\[chain\]$/&\nsignatures = schnorr, secp256k1/' "$net/chains/main.ini"
key=$net/keys/alice.key
printf '\n[genesis]\n%s = 10 BVG\n' "$(vtchain key address "$key")" >>"$net/chains/main.ini"
sed -i '/^\[node\]/,/^\[/s/^roles .*/roles = consensus, data, coordinator/' "$net/node1/node.ini"
rm -rf "$net/node1/data"
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
check_calls
start_all
ready 1
expect 0 vtchain rpc chain.status '["main"]' --json
same "$(json '[.contracts.engines[].packages] | join(" ")')" "true false" \
    "which virtual machines take packages, on a node that checks their calls"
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

# Each form of an account lists the transactions of all, before and after it signs.
expect 0 vtchain key new fresh --no-password
expect 0 vtchain evm address fresh --json
fresh=$(json .address) fresh_0x=$(json .ethereum_address)
lists_all_forms()
{
    for form in "$fresh" "$fresh_0x"; do
        expect 0 vtchain tx list "$form" --count 2 --json
        json '.txs[].tx.id' >listed
        expect 0 vtchain tx list "$form" --before "$(json .next)" --json
        json '.txs[].tx.id' >>listed
        same "$(cat listed)" "$(tac sent)" "the transactions of $form"
    done
}
for form in "$fresh_0x" "$fresh" "$fresh_0x"; do
    expect 0 vtchain tx send "$form" 1 BVG --key "$key" --json
    json .id >>sent
done
lists_all_forms
expect 0 vtchain tx send "$bob" 1 BVG --key fresh --json
json .id >>sent
lists_all_forms
no_breach

if [ ! -d "$solc" ] || [ ! -d "$ox" ]; then
    echo "no Solidity is compiled, because the npm package solc or ox is missing"
    finish
fi
mkdir node_modules
ln -s "$solc" "$ox" node_modules
printf '[contract]\nname = caller\nlanguage = solidity\n' >caller/contract.ini
cat >caller/contract.sol <<'END'
// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IVault} from "./IVault.sol";

contract Caller {
    IVault private immutable vault;

    constructor(IVault target) { vault = target; }

    function deposit() external payable returns (uint256) {
        return vault.deposit{value: msg.value}();
    }

    function echo(address to) external view returns (IVault.Note memory note) {
        note = IVault.Note(new address[](1), "tea", "-12.5", IVault.Kind(1));
        note.to[0] = to;
        return vault.echo(note);
    }

    function isSeen() external view returns (bool) { return vault.who() == address(this); }

    function put() external { vault.put(msg.sender, -7, "milk"); }

    function refusal() external returns (string memory) {
        try vault.refuse("closed") { return "none"; }
        catch Error(string memory reason) { return reason; }
    }
}
END
expect 0 vtchain contract deploy vault --key "$key" --json
vault=$(json .contract)
expect 0 vtchain evm address "$vault" --json
expect 0 vtchain contract deploy caller "$(json .ethereum_address)" --key "$key"
expect 0 vtchain contract call caller deposit --value 1.5 --key "$key" --json
same "$(json .result)" 150000000 "the vault's balance in units of the gas asset"
stranger=0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed
expect 1 vtchain contract query caller echo "$stranger"
has "$err" "must first send any transaction"
expect 0 vtchain contract query caller echo "$fresh_0x" --json
same "$(json '.result | [.to[0], .text, .price, .kind] | join(" ")')" \
    "$fresh_0x tea -12.5 1" "a record that went to WebAssembly and back"
expect 0 vtchain contract query caller isSeen --json
same "$(json .result)" true "the Solidity contract as the caller"
expect 0 vtchain contract call caller put --key "$key"
expect 0 vtchain contract show "$vault" notes
has "$out" "$(vtchain key address "$key")" -7 milk
alice=$(vtchain key address "$key")
expect 0 vtchain evm address "$alice" --json
expect 0 vtchain contract query "$vault" echo --json \
    "{\"to\": [\"$(json .ethereum_address)\"], \"text\": \"\", \"price\": \"1\", \"kind\": \"open\"}"
same "$(json '.result.to[0]')" "$alice" "the account that a contract gets for a 0x address"
expect 0 vtchain contract call caller refusal --key "$key" --json
same "$(json .result)" "Refused: closed" "the error that Solidity catches"

# A key folder with alice does not make her the signer.
expect 2 vtchain contract call "$vault" put "$bob" 1 sugar --keys "$net/keys"
has "$err" "--key NAME is missing"
no_breach
finish
