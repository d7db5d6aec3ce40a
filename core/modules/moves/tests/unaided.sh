#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# unaided.sh - validators complete and refund transfers whose senders never come
# back. Node 1 validates the main chain and node 2 the subchain gold. Both chains
# take fees and admit only their staff, and no validator has gas or a role.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# create NAME RULES CONSENSUS VALIDATORS
create()
{
    printf '%s\n' '[chain]' "name = $1" "rules = $2" "consensus = $3" 'fee_min = 1' \
        'signatures = schnorr' "genesis_time = $(($(date +%s) - 60))000" \
        '[exits]' 'attest_every = 1s' '[permissions]' 'transact = staff' \
        '[governors]' "alice = $alice" \
        '[economy]' 'token = GLD' 'gas = GLG' 'token_supply = 1000' 'gas_supply = 1000' \
        '[genesis]' "$alice = 1000 GLD" "$alice = 1000 GLG" >"$1.ini"
    require vtchain chain create "$1" --genesis "$1.ini" --key alice --validators "$4"
    eventually 60 vtchain chain status "$1" || finish
}

# sign FROM TO ARGUMENT...: sets $signed to a transfer of Alice.
sign()
{
    source=$1
    destination=$2
    shift 2
    require vtchain move send "$@" --chain "$source" --to-chain "$destination" --key alice \
        --dry-run
    signed=$out
}

# abandon FROM TO ARGUMENT...
abandon()
{
    sign "$@"
    require vtchain tx submit "$signed" --chain "$1"
}

# last_is FROM TO STATE
# shellcheck disable=SC2317
last_is()
{
    vtchain move list --chain "$1" --to-chain "$2" --json | satisfies "last.state == \"$3\""
}

# references CHAIN ADDRESS ASSET: those of the account's transfers.
references()
{
    vtchain account statement "$2" --chain "$1" --asset "$3" --json |
        jq -r '[.entries[] | select(.reason == "move").reference] | join("; ")'
}

# process CHAIN TRANSACTION: what node 2 says about the transfer.
process()
{
    vtchain rpc tx.process "{\"chain\": \"$1\", \"id\": \"$2\"}" | jq -c .process
}

# newest_went CHAIN ADDRESS ASSET STORY: the account's newest transfer has this state and these
# steps, whichever of its transactions is asked for.
newest_went()
{
    told=$(process "$1" "$(vtchain account statement "$2" --chain "$1" --asset "$3" --json |
        jq -r '[.entries[] | select(.reason == "move")] | last.tx')")
    same "$(echo "$told" | jq -r '[.state, (.steps[] | select(.tx) | .step + "@" + .chain)] | join(" ")')" \
        "$4" 'the state and the steps'
    for step in $(echo "$told" | jq -r '.steps[] | .chain + "/" + .tx'); do
        same "$(process "${step%/*}" "${step#*/}" | jq -c '[.state, .text, [.steps[].tx]]')" \
            "$(echo "$told" | jq -c '[.state, .text, [.steps[].tx]]')" "the process of $step"
    done
}

tx_counts()
{
    for chain in main gold; do
        vtchain chain status "$chain" --json | jq .txs_total
    done
}

# shellcheck disable=SC2317
is_idle()
{
    before=$(tx_counts)
    sleep 3
    [ "$(tx_counts)" = "$before" ]
}

restart_all()
{
    stop_all KILL
    start_all
    ready 1 2
    eventually 60 vtchain chain status gold || finish
}

make_chain pbft 1 2
require vtchain key new edwards --scheme ed25519 --no-password
edwards=$(vtchain key address edwards)
set_option "$net/main.ini" chain fee_min 1
set_option "$net/main.ini" chain signatures 'schnorr, ed25519'
set_option "$net/main.ini" economy gas_supply 2000
set_option "$net/main.ini" permissions transact staff
set_option "$net/main.ini" registrars edwards "$edwards"
sed -i 's/^\(.* = \)1000000 BVC$/&\n\11000 BVG/' "$net/main.ini"
set_option "$net/node2/node.ini" node roles 'consensus, data, coordinator'
require vtchain ca issue node2 --ca "$net/ca" --unencrypted-key --out "$work/issued" \
    --roles 'consensus, data, coordinator'
wear 2 "$work/issued/node2"
for n in 1 2; do
    set_option "$net/node$n/node.ini" subchains accept auto
done
VTCHAIN_NODE=$(api_of 2)
export VTCHAIN_NODE
start_all
ready 1 2
create gold 4 pbft "node2 = $(public_key_of 2)"
alice_there=$(vtchain key address alice --subchain)
bob_there=$(vtchain key address bob --subchain)

echo "== transfers arrive in both directions"
abandon main gold "$bob" 5
eventually 60 last_is main gold arrived
abandon gold main "$bob" 2 --asset GLD
eventually 60 last_is gold main arrived
newest_went main "$alice" BVC 'done sent@main arrived@gold'

echo "== a refused claim is repeated, also after a restart of all nodes"
require vtchain asset register TKT --controls allowlist --key alice
require vtchain asset issue "$alice" 9 "$alice/TKT" --key alice
require vtchain asset approve-chain gold "$alice/TKT" --key alice
require vtchain move send "$alice" 9 --asset "$alice/TKT" --to-chain gold --key alice --timeout 60s
require vtchain asset allow bob "$alice/TKT" --key alice
sign gold main "$bob" 1 --asset "$alice/TKT"
blocked=$signed
sign gold main "$bob" 3 --asset "$alice/TKT" --within 15s
# The two validators take turns, so that Bob is removed while both are under way.
stop_node TERM 1
require vtchain tx submit "$blocked" --chain gold
require vtchain tx submit "$signed" --chain gold
stop_node KILL 2
start_node 1
ready 1
require on_node 1 asset disallow bob "$alice/TKT" --reason Test --key alice
restart_all
eventually 60 last_is gold main returned
expect 0 vtchain move list --chain gold --to-chain main --json
same "$(json 'map(.state) | join(" ")')" 'arrived pending returned' 'while Bob is not allowed'
require vtchain asset allow bob "$alice/TKT" --key alice
eventually 60 sh -c "vtchain account holds $alice --chain gold | grep 'no holds'"
same "$(references main "$bob" "$alice/TKT")" "transfer 1 from $alice_there on gold" 'an arrival at home'

echo "== a transfer that leaves while the subchain is down is refunded by an idle one"
sign main gold "$bob" 7 --within 4s
stop_node KILL 2
require on_node 1 tx submit "$signed"
sleep 4
restart_all
eventually 60 last_is main gold returned
newest_went main "$alice" BVC 'refunded sent@main refunded@main'
has "$told" 'Transfer of 7 BVC from main to gold' 'It timed out' '已超时'
expect 0 vtchain tx show "$(echo "$told" | jq -r '.steps[0].tx')"
has "$out" 'started a transfer of 7 BVC to ' 'on the chain gold.' ': refunded. '
expect 0 vtchain tx list "$alice"
has "$(echo "$out" | grep 'started a transfer of 7 BVC')" ' refunded '
refunded=$(echo "$told" | jq -r '.steps[0].tx')
expect 0 vtchain tx list "$alice" --json
same "$(json ".txs[] | select(.tx.id == \"$refunded\") | .process.state")" refunded "its state in JSON"
expect 0 vtchain tx export "$alice"
same "$(echo "$out" | grep ",move,.*,$bob_there," | cut -d, -f6 | xargs)" 'done refunded' 'the exported sends'
vtchain tx show "$refunded" --proof >refunded.json
expect 1 vtchain tx verify refunded.json --genesis "$net/main.ini"
has "$err" 'may have been refunded'
expect 0 vtchain tx verify refunded.json --genesis "$net/main.ini" --inclusion-only
has "$out" 'does not show whether the amount has arrived'

echo "== the postings name the other party and chain"
sent="to $bob_there on gold"
same "$(references main "$alice" BVC)" "transfer 0 $sent; transfer 2 $sent; refund of transfer 2 $sent" \
    "the sender's statement"
same "$(references gold "$bob" BVC@main)" "transfer 0 from $alice on main" "the recipient's statement"
same "$(references gold "$alice" GLD)" "transfer 0 to $bob on main" "a subchain's token"

echo "== the sender's key need not sign on the destination"
require vtchain tx send "$edwards" 5 --key alice
require vtchain tx send "$edwards" 5 BVG --key alice
expect 0 vtchain move send "$bob" 1 --to-chain gold --key edwards --timeout 60s
has "$out" arrived

echo "== one transaction takes an amount from one subchain to another"
create silver 4 raft "node2 = $(public_key_of 2)"
abandon gold silver "$bob" 4 --asset GLD
restart_all
eventually 60 last_is main silver arrived
same "$(references silver "$bob" GLD@gold)" "transfer 0 from $alice_there on gold" 'the second transfer'
newest_went silver "$bob" GLD@gold 'done sent@gold arrived@main passed_on@main arrived@silver'
# Carol has no role on the parent, which therefore sends her amount back.
require vtchain chain set gold permissions.transact=anybody --key alice
vote=$(vtchain tx list "$alice" --chain gold --json | jq -r 'first(.txs[].tx | select(.kind == "switch")).id')
require vtchain tx send "$carol" 5 GLG --chain gold --key alice
require vtchain tx send "$carol" 5 GLD --chain gold --key alice
eventually 60 vtchain tx send "$bob" 1 --chain gold --key carol
same "$(process gold "$vote" | jq -r '[.type, .state, (.steps[] | .step, .tx)] | join(" ")')" \
    "proposal done proposed $vote" 'the process of a proposal'
expect 1 vtchain move send "$bob" 2 --asset GLD --chain gold --to-chain silver --key carol --timeout 60s
has "$err" 'main has refused to send the amount on' 'back to your account on gold'
eventually 60 last_is main gold arrived
newest_went gold "$carol" GLD 'refunded sent@gold arrived@main passed_on@main arrived@gold'
expect 0 vtchain move list --to-chain silver --json
same "$(json length)" 1 'transfers to silver'

echo "== finished transfers cause no transaction, not even at a start"
eventually 60 is_idle
idle=$(tx_counts)
restart_all
sleep 4
same "$(tx_counts)" "$idle" 'the transactions after a restart'

echo "== a subchain of rule version 3 waits for a client"
require vtchain key new away --no-password
away=$(vtchain key show away --json | jq -r .public_key)
create tin 3 raft "node1 = $(public_key_of 1); node2 = $(public_key_of 2); away = $away"
expect 1 vtchain move send "$bob" 1 --to-chain tin --key edwards
has "$err" 'nothing was sent' 'lacks its signature scheme'
# finish_after NUMBER COUNT KEY: that many later transfers come before `move finish`.
finish_after()
{
    abandon main tin "$bob" 1
    for _ in $(seq "$2"); do
        expect 0 vtchain move send "$bob" 1 --to-chain gold --key alice --timeout 60s
    done
    sleep 3
    expect 0 last_is main tin pending
    expect 0 vtchain move finish "$1" --to-chain tin --key "$3" --timeout 60s
    has "$out" arrived
    newest_went tin "$bob" BVC@main 'done sent@main arrived@tin'
}
# This key has no gas, so it needs the state that was attested already.
finish_after 0 1 bob
finish_after 1 16 alice
stop_all TERM
finish
