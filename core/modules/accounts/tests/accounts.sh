#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# accounts.sh - rotation, guardians and limited keys on a node with subchains.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# example COMMAND: runs its example, which the manual must have, too.
example()
{
    line=$(vtchain help account --json |
        jq -r --arg name "account $1" '.commands[] | select(.command == $name).example')
    has "$(cat "$VT_TEST_SRC_DIR/docs/key-rotation.md")" "$line"
    expect 0 sh -c "$line"
}

# refused CODE ARGUMENTS...
refused()
{
    reason=$1
    shift
    expect 1 vtchain "$@" --json
    same "$(json .error.code)" "$reason" "vtchain $*"
}

keys_of()
{
    vtchain account keys "$1" --chain "${3:-main}" --json | jq -r "$2"
}

own_address()
{
    vtchain key show "$1" --json | jq -r .address
}

# sign_by FILE KEY...: the members of a list sign, and the transaction is sent.
sign_by()
{
    request=$1
    shift
    for member; do
        expect 0 vtchain tx sign "$request" --key "$member" --out "$request.$member"
    done
    expect 0 vtchain tx combine "$request" "$request".*
    expect 0 vtchain tx submit "$out"
}

nodes=1
make_net
sed -i 's/^signatures .*/signatures = schnorr, ed25519/' "$net/chains/main.ini"
sed -i 's/^roles .*/&, coordinator/' "$net/node1/node.ini"
rm -rf "$net/node1/data"
mkdir -p "$XDG_DATA_HOME/vtchain"
cp -Rp "$net/keys" "$XDG_DATA_HOME/vtchain"
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
start_all
ready 1
for name in spare till second third; do
    expect 0 vtchain key new "$name" --no-password
done
expect 0 vtchain key new edwards --scheme ed25519 --no-password
alice=$(vtchain key address alice)
bob=$(vtchain key address bob)
carol=$(vtchain key address carol)

# Limited keys.
example limit
same "$(keys_of till .address)" "$alice" "the account that a limited key's name means"
expect 0 vtchain tx send "$bob" 30 --key till --json
paid=$(json .id)
expect 0 vtchain tx show "$paid" --json
has "$out" "\"$alice\"" '"signer"' "$(own_address till)"
# Only a final proof shows the sender. No seal can change that, so any will do.
expect 0 vtchain tx show "$paid" --proof
printf '%s\n' "$out" >final.json
expect 0 vtchain tx verify final.json --genesis "$net/chains/main.ini"
jq '.stage = "witnessed" | .early = .block | del(.block, .executed)' final.json >early.json
refused sender_unproven tx verify early.json --genesis "$net/chains/main.ini"
refused over_budget tx send "$bob" 30 --key till --account alice
refused key_limited account rotate --to "$bob" --key till --account alice
refused not_signer tx send "$bob" 1 --key till --account carol
example keys
has "$out" "$(own_address till)" "20 BVC left"
expect 0 vtchain account limit till BVG=1 --key alice --dry-run
has "$err" "replaces the key's terms" "ends its budget with 20 BVC left"
example revoke
refused not_signer tx send "$bob" 1 --key till --account alice
expect 0 vtchain account limit "$(own_address till)" BVC=5 --for 5s --key bob
has "$err" "--account $bob"

example guardians
example recover
refused recovery_delay account accept --account alice --key spare
expect 1 vtchain account accept --account alice --key spare --all-chains
has "$err" "none accepted it"
example keys
has "$out" RECOVERY "$bob approves"
expect 0 vtchain account guardians bob --delay 1d --key alice --dry-run
has "$err" "removes the guardian $carol" "ends the recovery in which $bob" "delay of 7"
same "$(echo "$err" | grep -c "removes the guardian")" 1 "the guardians who go"
expect 0 vtchain account recover alice second --key bob --dry-run
has "$err" "withdraws your approval of the key $(own_address spare)"
example object
same "$(keys_of alice .recovery_key)" null "the recovery after an objection"
refused key_holds_office account rotate --to spare --key alice

# A rotation drops what the old key has queued.
expect 0 vtchain tx send "$bob" 1 --key carol --nonce 2 --wait received --json
queued=$(json .id)
example rotate
has "$err" "multisig lists"
example accept
expect 1 vtchain tx show "$queued"
same "$(vtchain key address spare)" "$carol" "the account that the key remembers"
refused not_signer tx send "$bob" 1 --key carol
expect 0 vtchain account show "$carol"
has "$out" "Its key was replaced by $(own_address spare)"
expect 0 vtchain account show "$bob"
same "$(echo "$out" | grep -c replaced)" 0 "an account with its original key"
memory=$XDG_DATA_HOME/vtchain/keys/spare.key.acts-for
mv "$memory" whole
head -c 60 whole >"$memory"
for command in "tx send $bob 1 --key spare" "key address spare"; do
    expect 4 sh -c "vtchain $command"
    has "$err" "spare.key.acts-for names no key and account"
done
# A key that is restored from its file or its secret alone finds its account.
rm "$memory"
expect 0 vtchain key export spare --out spare.secret
expect 0 vtchain key import restored --secret-file spare.secret --no-password
for name in spare restored; do
    same "$(keys_of "$name" .address)" "$carol" "the account that $name means"
    expect 0 vtchain tx send "$bob" 1 --key "$name" --json
    expect 0 vtchain tx show "$(json .id)" --json
    has "$out" "\"$carol\"" "$(own_address spare)"
done
mv whole "$memory"
# As a key, that address means the replaced one.
for mistake in "rotate --to $carol --key carol --chain trade" "rotate --to $carol --key spare" \
    "recover spare $carol --key bob"; do
    expect 4 sh -c "vtchain account $mistake"
    has "$err" "is the account itself"
done
refused replaced_key account limit "$carol" BVC=1 --for 1d --key alice
expect 0 vtchain tx send "$bob" 1 --key spare --request-id once
expect 0 vtchain tx send "$bob" 1 --key spare --request-id once --json
same "$(json .repeated)" true "a repeat under the new key"
# The subchains follow, so that nothing is left to do there.
expect 0 vtchain account rotate --to spare --key carol --all-chains --json
same "$(json '[.chains[].repeated] | all')" true "the rotation on all chains"
same "$(keys_of "$carol" .key trade)" "$(vtchain key show spare --json | jq -r .subchain_address)" \
    "the key on all chains"
expect 0 vtchain move send "$carol" 1 --to-chain trade --key spare --dry-run
for to in "$carol" "$bob"; do
    expect 0 vtchain tx send "$to" 1 TGAS --key alice --chain trade --dry-run
    same "$err" "" "the warnings for an account with one key"
done

# Transfers to subchains that were created after that change of key.
for name in gold silver; do
    cat >"$name.ini" <<END
[chain]
name = $name
parent = main
rules = 4
genesis_time = $(date +%s)000
consensus = pbft
signatures = schnorr
[governors]
alice = $(vtchain key address alice --subchain)
END
    expect 0 vtchain chain create "$name" --genesis "$name.ini" --validators node1 --key alice
    until_true 60 vtchain move list --to-chain "$name"
done
refused decided_on_main account rotate --to second --key spare --chain gold
expect 0 vtchain move send "$bob" 1 --to-chain silver --key spare

# An earlier stage does not end the wait for a transfer, nor hide its refusal.
for stage in received notarized; do
    expect 0 vtchain move send "$bob" 1 --to-chain gold --key alice --wait "$stage"
    has "$out" arrived
done
refused no_funds move send "$bob" 1000 --asset BVC@main --chain gold --to-chain main --key bob \
    --wait received

# No offer goes to a key that could not sign, here or where the account has funds.
for name in curve1 curve2; do
    expect 0 vtchain key new "$name" --scheme p256 --no-password
done
expect 0 vtchain key multisig curves curve1 curve2 --threshold 2 --scheme p256
for to in curve1 "$(own_address curve1)" curves; do
    refused bad_scheme account rotate --to "$to" --key bob
    has "$out" "nothing was sent, because chain main lacks"
done
same "$(keys_of bob .offered)" null "the offer to a key that the chain lacks"
expect 0 vtchain key new saver --no-password
expect 0 vtchain account rotate --to edwards --key saver --dry-run
expect 0 vtchain move send "$(own_address saver)" 1 --to-chain gold --key alice
refused bad_scheme account rotate --to edwards --key saver
has "$out" "nothing was sent, because subchain gold lacks" chain.signatures
same "$(keys_of saver .offered)" null "the offer to a key that a subchain lacks"

# A recovery, to a key of another scheme.
expect 0 vtchain account guardians bob --delay 1s --key spare
# went TRANSACTION: the state and the steps of its recovery.
went()
{
    vtchain rpc tx.process "{\"chain\": \"main\", \"id\": \"$1\"}" |
        jq -r '.process | [.type, .state, .steps[].step] | join(" ")'
}
expect 0 vtchain account recover "$carol" edwards --key bob --json
stopped=$(json .id)
expect 0 vtchain account guardians bob --delay 1s --key spare
expect 0 vtchain account recover "$carol" edwards --key bob --json
approval=$(json .id)
same "$(went "$approval")" 'recovery under_way approved' 'a recovery that waits'
until_true 20 vtchain account accept --account "$carol" --key edwards
same "$(went "$approval")" 'recovery done approved taken_over' 'a finished recovery'
same "$(went "$stopped")" 'recovery failed approved stopped' 'an earlier one with the same key'
refused not_signer tx send "$bob" 1 --key spare
expect 0 vtchain tx send "$bob" 1 --key edwards
expect 0 vtchain move send "$bob" 1 --to-chain silver --key edwards

# Transfers that were signed before their recipient replaced its key.
sed 's/= gold/= zinc/' gold.ini >zinc.ini
expect 0 vtchain chain create zinc --genesis zinc.ini --validators node1 --key alice
until_true 60 vtchain move list --to-chain zinc
for name in client fresh thief; do
    expect 0 vtchain key new "$name" --no-password
done
client=$(vtchain key address client)
to_zinc=$(vtchain move send "$client" 1 --to-chain zinc --key alice --dry-run)
to_silver=$(vtchain move send "$client" 1 --to-chain silver --key bob --dry-run)
# The main chain has not seen this account, so its key can give it away on a subchain.
expect 0 vtchain account rotate --to thief --key client --chain silver
expect 0 vtchain account rotate --to fresh --key client
expect 0 vtchain tx submit "$to_zinc"
expect 0 vtchain move finish 0 --to-chain zinc --key alice
has "$out" arrived

# Nothing crosses to the other key, and no rotation is advised.
expect 0 vtchain tx submit "$to_silver"
for command in "finish 2" "send $client 1"; do
    expect 1 sh -c "vtchain move $command --to-chain silver --key alice"
    has "$err" "somebody else's key rules there"
    same "$(echo "$err" | grep -c 'rotate\|completes')" 0 "the advice of move $command"
done
refused other_key move send "$client" 1 --asset BVC@main --chain silver --to-chain main --key bob
has "$out" "another key on main than on silver. Pay another address"

# A copy shows its issuer.
expect 0 vtchain asset register DEP --controls freeze --key alice
expect 0 vtchain asset approve-chain gold "$alice/DEP" --key alice
expect 0 vtchain asset show "$alice/DEP" --chain gold
same "$(echo "$out" | sed -n 's/^issuer  *//p')" "$(vtchain key address alice --subchain)" "the copy's issuer"

# The registry names a subchain that the node does not run.
expect 0 vtchain chain status zinc --json
zinc=$(json .chain_id)
expect 0 vtchain chain leave zinc
expect 1 vtchain chain status zinc
expect 0 vtchain asset approve-chain zinc "$alice/DEP" --key alice
expect 0 vtchain asset chains "$alice/DEP" --json
has "$out" "$zinc"
expect 1 vtchain asset approve-chain lead "$alice/DEP" --key alice
has "$err" "no chain 'lead'"

# A multisig changes its members.
expect 0 vtchain key multisig board bob till --threshold 2
expect 0 vtchain key multisig council bob second third --threshold 2
board=$(vtchain key address board)
expect 0 vtchain account rotate --to council --key board --unsigned offer
sign_by offer bob till
expect 0 vtchain account accept --account board --key council --unsigned acceptance
same "$(vtchain key address council)" "$(own_address council)" "the list before it has signed"
sign_by acceptance second third
expect 0 vtchain account accept --account board --key council
same "$(keys_of "$board" .key)" "$(own_address council)" "the list that rules"
same "$(vtchain key address council)" "$board" "the address of the new list"

expect 5 vtchain account rotate --to "$alice" --key edwards
same "$(keys_of "$carol" .offered)" "$alice" "an offer to an address"
expect 0 vtchain account rotate --to "$bob" --key edwards --dry-run
has "$err" "withdraws the offer to the key $alice" "guardians and limited keys end"
expect 0 vtchain account withdraw-offer --key edwards
same "$(keys_of restored .address)" "$(own_address spare)" "the account of a key that was replaced"
same "$(keys_of "$carol" .offered)" null "a withdrawn offer"

# A key whose own address is in use keeps standing for that address.
for name in payer buyer; do
    expect 0 vtchain key new "$name" --no-password
done
expect 0 vtchain tx send "$(own_address buyer)" 1 --key alice
expect 0 vtchain account rotate --to buyer --key payer
cp -p "$XDG_DATA_HOME/vtchain/keys/buyer.key" copy.key
same "$(keys_of ./copy.key .address)" "$(own_address buyer)" "the account of a restored key with funds"
expect 0 vtchain account show "$(own_address buyer)" --json
expect 0 vtchain tx send "$bob" "$(json '.balances[0].amount')" --key buyer
same "$(keys_of buyer .address)" "$(own_address buyer)" "the account of a key that has spent all"
until_true 20 sh -c 'vtchain account keys bob | grep -q "expired at"' || fail "no expiry is shown"
finish
