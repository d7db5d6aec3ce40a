#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# governance.sh - governors change parameters by proposals, and a change
# that would strand the chain is refused with the reason.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# value_of NAME: prints a parameter in force.
value_of()
{
    on_node 1 chain params main --json |
        jq -r --arg name "$1" '.parameters[] | select(.name == $name) | .value'
}

# takes_effect: waits for the epoch that the last command proposed.
takes_effect()
{
    epoch=$((epoch + 1))
    eventually 120 chain_is 1 ".epoch == $epoch" || finish
}

# refused WORDS KEY=VALUE...
refused()
{
    words=$1
    shift
    expect 1 on_node 1 chain set main "$@" --key alice
    has "$err" "$words"
}

epoch=0
make_chain raft 1 3
echo "[genesis]
$carol = 1 BVG" >>"$net/main.ini"
start_node 1
ready 1

echo "== refusals"
refused "nobody could pay" chain.fee_min=900000000000000000
refused "there are 1 [governors]" chain.approvals=2
refused "known to hold their keys" "governors.alice=$bob"
refused "at least 4096" chain.tx_max=512
refused "at least twice" chain.block_max=16KiB
refused "0..10000000" economy.burn_rate=10000001
refused "not a parameter that governors can change" economy.token_supply=5
refused "not a parameter that governors can change" chain.fee_mim=5
refused "chain switch" chain.consensus=pbft
refused "given twice" chain.fee_min=1 chain.fee_min=2
refused "needs a value" governors.nobody=
refused nosuchvm chain.engines=nosuchvm
refused "too short" election.every=5
for typed in fee_min=5 chain.fee_min 'chain.fee_min=5 ; economy.burn_rate=1'; do
    expect 4 on_node 1 chain set main "$typed" --key alice
    has "$err" SECTION.KEY=VALUE
done
expect 4 on_node 1 chain set main chain.fee_min=0.005 --key alice
has "$err" "add the unit BVG"
expect 4 on_node 1 chain set main economy.burn_rate=101% --key alice
has "$err" "Enter 0 % to 100 %"
expect 0 chain_is 1 '.switch == null'

echo "== values with their units"
require on_node 1 chain set main chain.fee_min=0.005BVG 'economy.burn_max=2.5 BVC' \
    'exits.challenge=36 hours' --key alice --dry-run
has "$err" "Minimum fee per signature, chain.fee_min: 0 BVG -> 0.005 BVG" \
    "100 BVC -> 2.5 BVC" "7 days -> 36 hours"

echo "== a fee and the burn rate"
# A new governor shows that it holds its key by any transaction.
require on_node 1 tx send "$carol" 1 --key alice
require pay_bob 1 10 carol
require on_node 1 chain set main chain.fee_min=5 economy.burn_rate=1000000 \
    --key alice
takes_effect
same "$(value_of chain.fee_min) $(value_of economy.burn_rate)" "5 1000000" values
require on_node 1 proposal show main 1
has "$out" "set chain.fee_min=0.00000005 BVG, economy.burn_rate=10 %" \
    "chain.fee_min: 0 BVG -> 0.00000005 BVG" "economy.burn_rate: 0 % -> 10 %"
require on_node 1 chain params main
has "$out" "Minimum fee per signature: 0.00000005 BVG"
expect 1 on_node 1 tx send "$bob" 10 --key carol --fee 0.00000004
has "$err" fee_too_low
require on_node 1 tx send "$bob" 10 --key carol --wait executed --json
same "$(json .receipt.fee) $(json .receipt.burned)" "0.00000005 1" receipt
require on_node 1 tx show "$(json .id)" --proof
cp out.txt proof.json
expect 0 vtchain tx verify proof.json --genesis "$net/main.ini"

echo "== governors, who need no gas"
require on_node 1 chain set main governors.alice= --key alice --dry-run
has "$err" "warning: this removes every governor"
require on_node 1 chain set main "governors.carol=$carol" --key alice
takes_effect
expect 5 on_node 1 chain set main governors.alice= --key alice --at +300
same "$(echo "$out$err" | grep -c 'warning\|every governor')" 0 "warnings while a governor stays"
expect 0 on_node 1 chain params main
has "$out" proposed "governors.alice =" "governors.carol"
require on_node 1 chain set main governors.alice= --key carol --at +300
takes_effect
same "$(value_of governors.alice)|$(value_of chain.fee_min)" "|5" "what is left"
refused not_governor chain.fee_min=0

echo "== proposals"
require on_node 1 chain set main "governors.alice=$alice" "governors.bob=$bob" \
    --key carol --json
same "$(json '[.took_effect, .proposal.id, .proposal.state] | join(" ")')" \
    "false 4 scheduled" "a change that has passed"
takes_effect
expect 5 on_node 1 registrars set main "$bob" --key carol
has "$out" "1 of 2 votes, proposal 5, open until 20"
require on_node 1 registrars set main "$alice,$bob" --key carol --dry-run
has "$err" "in force now: set the registrars to " "if this passes, proposal 5 is superseded"
expect 5 on_node 1 proposal vote main 5 --against --key bob --json
same "$(json '[.proposal.votes[].choice] | join(" ")')" "approve against" votes
has "$(json .decision)" "1 of 2 votes, 1 against, proposal 5"
require on_node 1 registrars show main --json
same "$(json .proposed.agreed)" 1 "the pending change of the registrars"
require on_node 1 proposal list main --pending
has "$out" "open" "1 of 2" "set the registrars to $bob"
require on_node 1 proposal vote main 5 --key alice
has "$out" "took effect, proposal 5"
has "$err" "in force now: set the registrars to "
require on_node 1 proposal show main 4
has "$out" "governors.bob=$bob" "took effect" "$carol"
require on_node 1 proposal list main --count 1 --before 6 --json
same "$(json '[.items[].id, .next] | join(" ")')" "5 5" "a page"
expect 1 on_node 1 proposal vote main 5 --withdraw --key alice
has "$err" proposal_closed
expect 1 on_node 1 proposal show main 99
expect 4 on_node 1 proposal vote main first --key alice
expect 1 on_node 1 chain set main fees.transfer=900000000000000000 --key carol
has "$err" "would break payments" "the largest value that works is"

echo "== a governor cannot obstruct their removal"
expect 5 on_node 1 chain set main governors.bob= --key bob --at +900000
expect 5 on_node 1 chain set main governors.bob= --key carol --at +100
has "$err" "vtchain proposal vote main 6"
expect 5 on_node 1 chain set main chain.fee_min=6 --key bob
has "$out" "your approval of its rival, proposal 6, is withdrawn"
has "$err" "if this passes, proposal 7 is superseded"
require on_node 1 proposal show main 7 --json
same "$(json '[.changes[0].old.en, .changes[0].new, .rivals[].id] | join(" ")')" \
    "$bob  8" "the change and its rival"
require on_node 1 chain set main governors.bob= --key alice
has "$out" "scheduled, proposal 7"
takes_effect
require on_node 1 proposal list main --count 3 --json
same "$(json '[.items[].state] | join(" ")')" "superseded applied withdrawn" states
require on_node 1 proposal show main 7 --json
same "$(json '.at > .action.at')" true "a change that passed late is postponed"

echo "== a rejection"
expect 5 on_node 1 registrars set main "$carol" --key carol
expect 5 on_node 1 proposal vote main 9 --against --key alice
require on_node 1 proposal vote main 9 --against --key carol
has "$out" "rejected, proposal 9, 0 for, 2 against"

echo "== --at +N joins only a proposal for about that height"
expect 5 on_node 1 chain set main chain.fee_min=7 --key carol --at +900000
require on_node 1 chain set main chain.fee_min=7 --key alice --at +2000000 --dry-run
has "$err" "but already after block" "vtchain proposal vote main 10"
require on_node 1 chain set main chain.fee_min=7 --key alice --at +900000
has "$out" "scheduled, proposal 10"
require on_node 1 chain switch main --withdraw --key alice --dry-run
has "$err" "if this passes, proposal 10 is cancelled"
require on_node 1 chain switch main --to pbft --instead --key alice --dry-run
has "$err" "chain.consensus: raft -> pbft"

if vtchain help exchange >/dev/null 2>&1; then
    echo "== a proposal that turns a market round"
    expect 5 on_node 1 exchange set BVC BVG --tick 0.5 --key carol
    require on_node 1 proposal vote main 11 --key alice
    expect 5 on_node 1 exchange set BVC BVG --minimum 2 --key carol
    has "$err" "0.5 BVG -> none" "none -> 2 BVC" "Orders below the minimum"
    require on_node 1 exchange set BVC BVG --tick 1 --key carol --dry-run
    has "$err" "if this passes, proposal 12 is superseded"
    expect 5 on_node 1 exchange set BVG BVC --key carol
    require on_node 1 proposal show main 12 --json
    same "$(json '.rivals | length')" 0 "the rivals of terms that keep the direction"
    require on_node 1 proposal show main 13
    has "$out" "give the market of BVG in BVC" "BVC at prices in BVG -> BVG at prices in BVC" \
        "All orders of the market" "if this passes, proposal 12 is superseded"
    require on_node 1 proposal vote main 13 --key alice
    require on_node 1 proposal show main 12 --json
    same "$(json .state)" superseded "the rival"
fi

echo "== a restart, a new node and a light client"
stop_node TERM 1
start_node 1
start_node 2
ready 1 2
eventually 60 chain_is 2 ".epoch == $epoch and .gas.fee_min == \"0.00000005\""
vtchain light --connect "$(api_of 1)" --listen "$(api_of 3)" --data light \
    --genesis "$net/main.ini" >"$net/node3/node.log" 2>&1 &
# shellcheck disable=SC2034 # stop_all reads it.
pid_3=$!
require on_node 1 tx send "$bob" 10 --key carol --wait executed
eventually 60 chain_is 3 '.gas.fee_min == "0.00000005"'
in_step main
same_state main

echo "== without governors, the validators govern"
epoch=0
make_chain raft 1
start_node 1
ready 1
require on_node 1 chain set main governors.alice= --key alice --json
has "$(json .decision)" scheduled "the validators then govern"
takes_effect
refused not_governor chain.fee_min=1
require pay_bob 1 10 carol
require on_node 1 chain set main "governors.carol=$carol" --key "$net/node1/node.key"
takes_effect
same "$(value_of governors.carol)" "$carol" "the governor whom the validator has named"

echo "== a change of one consensus option keeps the others"
options_are()
{
    require on_node 1 chain params main --json
    same "$(json '[.consensus.options[] | select(.is_default | not)
        | .name + "=" + .value] | join(" ")')" "$1" "the options in force"
}
require on_node 1 chain switch main --options 'ping = 60ms; window = 32' --at +120 --key carol
takes_effect
options_are "window=32 ping=60ms"
require on_node 1 chain switch main --to org.vtchain.raft --options ping=70ms --at +120 \
    --key carol
takes_effect
options_are "window=32 ping=70ms"
require on_node 1 proposal show main 4
has "$out" "consensus.ping: 60 milliseconds -> 70 milliseconds"
require on_node 1 chain switch main --key carol --dry-run \
    --validators "heir = $(vtchain key show bob --json | jq -r .public_key), 2"
has "$err" "validators.heir: not set -> weight 2, key " "validators.node1: weight 1, key " "-> removed"
require on_node 1 chain params main
has "$out" "Options of raft" "  window = 32" "  settle = 500ms"
expect 4 on_node 1 chain switch main --to com.example.raft --at +120 --key carol
has "$err" "no plugin here has this id"

echo "== new chains begin with the newest rule version"
require on_node 1 chain params main --json
newest=$(json .rules_supported)
require vtchain version --json
same "$(json .rules)" "$newest" "the newest rule version of the command"
for ini in "$VT_TEST_SRC_DIR"/configs/chains/*.ini; do
    expect 0 grep -qx "rules *= $newest" "$ini"
done
finish
