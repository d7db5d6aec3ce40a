#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# exit.sh - the only validator of a subchain is destroyed with its data. One
# holder claims with saved proofs and others from an archive whose node is gone
# too. Node 1 runs the parent, node 2 validates gold, and node 3 archives it.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# exit_is FILTER
# shellcheck disable=SC2317
exit_is()
{
    vtchain exit show gold --json | satisfies "$1" >/dev/null
}

# shellcheck disable=SC2317
is_saved()
{
    satisfies 'any(.accounts[0].claims[]; .amount == "380")' <bob.exit
}

# shellcheck disable=SC2317
is_switched()
{
    on_node 3 chain status gold --json | satisfies '.epoch == 1'
}

# owns ADDRESS: prints its tokens on the parent.
owns()
{
    vtchain account show "$1" --json |
        jq -r '[.balances[] | select(.symbol == "BVC").amount][0] // 0'
}

# newest_transfer ASSET: prints the state of Alice's transfer to the parent, its last step and payee.
newest_transfer()
{
    claim=$(vtchain account statement "$alice" --asset "$1" --json | jq -r '.entries | last.tx')
    vtchain rpc tx.process "{\"chain\": \"main\", \"id\": \"$claim\"}" |
        jq -r '.process | [.state, (.steps | last | .step, .account)] | join(" ")'
}

# create NAME N GUESTS: a subchain that node N validates.
create()
{
    require vtchain chain create "$1" --genesis gold.ini --key alice \
        --validators "node$2 = $(public_key_of "$2")" --non-validators "$3"
    eventually 60 on_node "$2" chain status "$1" || finish
}

make_chain pbft 1 3
require vtchain key new dave --no-password
dave=$(vtchain key address dave)
set_option "$net/main.ini" governors alice "$alice"
set_option "$net/main.ini" chain fee_min 1
set_option "$net/main.ini" economy gas_supply 2000
sed -i 's/^\(.* = \)1000000 BVC$/&\n\11000 BVG/' "$net/main.ini"
set_option "$net/main.ini" exits challenge 2s
set_option "$net/main.ini" exits wind_down 2s
for n in 1 2 3; do
    set_option "$net/node$n/node.ini" subchains accept auto
done
set_option "$net/node1/node.ini" node roles 'consensus, data, coordinator'
require vtchain ca issue node1 --ca "$net/ca" --unencrypted-key --out "$work/issued" \
    --roles 'consensus, data, coordinator'
wear 1 "$work/issued/node1"
set_option "$net/node3/node.ini" archive folder "$work/archive"
printf '%s\n' '[chain]' 'name = gold' 'consensus = pbft' 'rules = 4' 'switch_freeze = 16' \
    "genesis_time = $(($(date +%s) - 60))000" '[exits]' 'attest_every = 1s' \
    '[economy]' 'token = GLD' 'gas = GLG' 'token_supply = 1' \
    '[genesis]' "$alice = 1 GLD" '[governors]' "alice = $alice" >gold.ini
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
start_all
ready 1 2 3
create gold 2 node3
eventually 60 on_node 3 chain status gold || finish

# The archive must be replayed through a second epoch.
require on_node 2 chain set gold chain.fee_min=0 --key alice
eventually 60 is_switched
require on_node 2 move send "$bob" 500 --to-chain gold --key alice --timeout 60s
voucher=$(on_node 2 account show "$bob" --chain gold --json | jq -r '.balances[0].asset')
require on_node 2 move send "$alice" 1 --chain gold --to-chain main --asset GLD --key alice --timeout 60s
expect 0 vtchain asset show GLD@gold --json
same "$(json .origin_closed)$err" null 'a voucher of a running subchain'
in_step gold
"$vtchain" exit save gold bob --out bob.exit --follow --node "$(api_of 3)" >follow.log 2>&1 &
follower=$!
eventually 60 test -s bob.exit
cp bob.exit early.exit

# Nobody asks for the attestation of this payment.
require on_node 2 tx send "$dave" 120 "$voucher" --chain gold --key bob --json
paid_at=$(json .height)
eventually 60 exit_is ".root_height >= $paid_at"
eventually 60 is_saved
eventually 60 vtchain exit save gold dave --archive "$work/archive" --out dave.exit
in_step gold
expect 1 vtchain exit claim gold bob --key bob
has "$err" 'gold is not closed'

stop_node KILL 2
rm -rf "$net/node2"
expect 5 on_node 3 move send "$carol" 7 --to-chain gold --key carol --timeout 1s --allow-stale
eventually 60 exit_is '.escrow[0].left == "507"'
expect 1 vtchain exit cancel gold --key alice
has "$err" exit_no_request
expect 0 vtchain exit request gold --key dave
eventually 60 exit_is '.phase == "closed"' || finish
expect 0 wait "$follower"

# Carol's deposit is pending. Node 3 runs gold a little longer, node 1 never did.
for n in 3 1; do
    expect 1 on_node "$n" move finish 1 --to-chain gold --key carol --timeout 1s
    has "$err" 'vtchain exit claim gold ACCOUNT --chain main'
done
expect 1 vtchain move finish 0 --chain gold --to-chain main --key carol
has "$err" 'vtchain exit claim gold ACCOUNT --chain main'

expect 1 vtchain exit claim gold bob --proofs early.exit --key bob --json
same "$(json .error.code)" outdated_proofs 'proofs for an earlier state'
expect 0 vtchain exit claim gold bob --proofs bob.exit --key bob
expect 0 vtchain exit claim gold bob --proofs bob.exit --key bob --json
same "$(json '.[0] | .state + " " + .paid_to')" "paid_before $bob" 'a second claim'
expect 1 vtchain exit award gold bob dave --proofs bob.exit --key alice
has "$err" "already paid to $bob"

# The vouchers of its own token are worthless now.
dead='GLD@gold can no longer be redeemed'
expect 0 vtchain asset show GLD@gold --json
same "$(json .origin_closed)" true 'a voucher of a closed subchain'
has "$err" "$dead"
expect 0 vtchain account show "$alice"
has "$err" "$dead"
expect 0 vtchain tx send "$bob" 1 GLD@gold --key alice --dry-run
has "$err" "$dead"
expect 0 vtchain asset list
has "$out" 'from chain gold (closed)'

eventually 60 logged 3 'subchain gold does not run here any more'
expect 0 vtchain exit save gold dave carol --data "$net/node3/node.ini" --out data.exit
stop_node KILL 3
rm -rf "$net/node3"
expect 1 vtchain exit claim gold dave --key dave
has "$err" --archive --proofs --data
expect 0 vtchain exit show gold
has "$out" 'does not serve it' --archive --proofs --data
mkdir empty
expect 4 vtchain exit claim gold dave --archive empty --key dave
has "$err" 'lacks blocks of gold'
expect 0 vtchain exit save gold dave carol --archive "$work/archive" --out archive.exit
same "$(cat archive.exit)" "$(cat data.exit)" 'the proofs from both sources'
vtchain chain genesis gold >genesis.ini
expect 0 vtchain exit claim gold dave --archive "$work/archive" --genesis genesis.ini --key dave
expect 0 vtchain exit claim gold carol --archive "$work/archive" --key dave
same "$(owns "$bob") $(owns "$dave") $(owns "$carol")" '380 120 1000000' 'the balances'
expect 0 exit_is '.escrow == [.escrow[0] + {locked: "507", claimed: "507", left: "0"}]'

# The owner closes a live subchain, whose blocks go on after the exit root.
printf '%s\n' '[consensus.pbft]' 'heartbeat = 200ms' >>gold.ini
create silver 1 ''
require vtchain move send "$dave" 30 --to-chain silver --key alice --timeout 60s
require env PYTHONPATH="$VT_TEST_BUILD_DIR/client-built/python" "$VT_TEST_PYTHON" -B \
    "$VT_TEST_SRC_DIR/core/modules/moves/tests/traffic.py" \
    "$VTCHAIN_NODE" "$XDG_DATA_HOME/vtchain/keys" strand silver main
expect 0 vtchain chain archive silver --key alice
has "$err" '30 BVC are locked' 'vtchain exit claim silver'
eventually 60 logged 1 'subchain silver does not run here any more'
expect 0 vtchain exit claim silver dave --data "$net/node1/node.ini" --key dave
same "$(owns "$dave")" 150 'after the wind-down'

# Alice's withdrawal to a dead address is paid to her, unlike the one that gold completed.
expect 0 vtchain exit claim silver alice --data "$net/node1/node.ini" --key alice
same "$(newest_transfer GLD@silver)" "refunded refunded $alice" 'a withdrawal that pays its sender'
same "$(newest_transfer GLD@gold)" "done arrived $alice" 'a withdrawal before the exit'

# A subchain that has lost its data lacks the state that the parent accepted.
grep -v -e consensus.pbft -e heartbeat gold.ini >idle.ini
mv idle.ini gold.ini
create tin 1 ''
require vtchain move send "$dave" 1 --to-chain tin --key alice --timeout 60s
require vtchain move send "$alice" 1 --asset BVC --chain tin --to-chain main --key dave --timeout 60s
stop_node TERM 1
require rm -r "$net/node1/data/subchains/tin" "$net"/node1/node.key.votes/tin-*
start_node 1
eventually 60 vtchain chain status tin
expect 1 vtchain move send "$dave" 1 --to-chain tin --key alice --timeout 1s --json
same "$(json .error.code)" wrong_attested_state 'a deposit after a foreign state'
stop_all TERM
finish
