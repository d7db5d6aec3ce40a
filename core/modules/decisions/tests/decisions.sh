#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# decisions.sh - a key is replaced and an account frozen while one subchain's
# validators are down and another subchain does not exist. Neither takes a
# payment that contradicts this. A subchain with a limit takes none while its
# parent is away. Then a network of rule version 3 upgrades.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# refused CODE NODE ARGUMENTS...
refused()
{
    reason=$1
    shift
    expect 1 on_node "$@" --json
    same "$(json .error.code)" "$reason" "on node $*"
}

# start_network RULES NODES: node 1 alone validates the main chain.
start_network()
{
    make_chain pbft 1 "$2"
    set_option "$net/main.ini" chain rules "$1"
    set_option "$net/main.ini" registrars alice "$alice"
    for number in $(seq "$nodes"); do
        set_option "$net/node$number/node.ini" subchains accept auto
    done
    for name in spare dave; do
        require vtchain key new "$name" --no-password
    done
    dave=$(vtchain key address dave)
}

# subchain NAME CONSENSUS RULES GUESTS VALIDATOR...: carol has all of its token.
subchain()
{
    name=$1 guests=$4
    printf '%s\n' '[chain]' "name = $name" 'parent = main' "consensus = $2" "rules = $3" \
        "genesis_time = $(($(date +%s) - 60))000" '[economy]' 'token = GLD' \
        'token_supply = 1000' 'burn_rate = 0' '[governors]' "alice = $alice" \
        '[genesis]' "$carol = 1000 GLD" '[validators]' >"$name.ini"
    shift 4
    for number; do
        echo "node$number = $(public_key_of "$number")" >>"$name.ini"
    done
    require on_node 1 chain create "$name" --genesis "$name.ini" --key alice \
        ${guests:+--non-validators "$guests"}
    for number; do
        eventually 60 on_node "$number" account show "$carol" --chain "$name"
    done
}

subchain_height()
{
    on_node "$1" chain status "$2" --json | jq .final_height
}

# An empty block follows the last transaction and carries its results.
# shellcheck disable=SC2317
is_idle()
{
    on_node "$1" block show "$(subchain_height "$1" "$2")" --chain "$2" |
        grep -q '^transactions  *0$'
}

# status_is NODE CHAIN FILTER
# shellcheck disable=SC2317
status_is()
{
    on_node "$1" chain status "$2" --json | satisfies "$3"
}

# limit_silver VALUE EPOCH: sets the limit, and waits until it is in force.
limit_silver()
{
    require on_node 2 chain set silver "chain.parent_age_max=$1" --key alice
    eventually 120 status_is 2 silver ".epoch == $2"
}

start_network 4 3
start_all
ready 1 2 3
subchain gold universal 4 node1 2 3
dep=$alice/DEP
require on_node 1 asset register DEP --controls freeze,pause --key alice
require on_node 1 asset approve-chain gold "$dep" --key alice
require on_node 1 asset issue "$dave" 100 "$dep" --key alice
require on_node 2 move send "$dave" 40 --asset "$dep" --to-chain gold --key dave
require on_node 2 account limit bob GLD=5 --chain gold --key carol
stolen=$(on_node 2 tx send "$bob" 1000 --chain gold --key carol --dry-run)
frozen=$(on_node 2 tx send "$bob" 40 "$dep" --chain gold --key dave --dry-run)

stop_node TERM 2
stop_node TERM 3
require on_node 1 account rotate --to spare --key carol
require on_node 1 asset freeze dave "$dep" --reason 'Case 1' --key alice
# The node that runs gold without a vote keeps them for the validators.
expect 0 on_node 1 tx submit "$stolen" --chain gold --wait received --allow-stale
expect 0 on_node 1 tx submit "$frozen" --chain gold --wait received --allow-stale
same "$(on_node 1 chain status gold --json | jq .awaits_decisions)" true "the wait"
start_node 2
start_node 3
ready 2 3
for number in 1 2 3; do
    eventually 60 has_decisions "$number" gold
done
expect 0 on_node 1 tx send "$dave" 1 --chain gold --key spare --timeout 60s
refused not_signer 2 tx send "$bob" 1 --chain gold --key carol
refused not_signer 2 tx send "$dave" 1 --chain gold --key bob --account "$carol"
expect 1 on_node 3 tx send "$alice" 1 "$dep" --chain gold --key dave
has "$out$err" sender_frozen
same "$(on_node 2 account show "$bob" --chain gold --json | jq -c .balances)" '[]' \
    "what the replaced key and the frozen account have paid"
refused decided_on_main 2 account rotate --to dave --chain gold --key spare
refused not_issuing_chain 2 asset unfreeze dave "$dep" --chain gold --key alice

# A chain that is created and approved later knows both.
subchain silver raft 4 node1 2
eventually 60 has_decisions 2 silver
for name in erin heir; do
    require vtchain key new "$name" --no-password
done
require on_node 3 tx send "$(vtchain key address erin)" 1 --key alice
expect 0 on_node 3 account rotate --to heir --key erin
has "$err" "does not run silver; keep the old key"
refused not_signer 2 tx send "$bob" 1 --chain silver --key carol
expect 0 on_node 2 tx send "$alice" 1 --chain silver --key spare
require on_node 1 asset approve-chain silver "$dep" --key alice
expect 0 on_node 1 asset decisions "$dep" --chain silver
has "$out" 'Case 1'

# Decisions wake no idle subchain, and its next transaction follows them.
eventually 30 is_idle 2 silver
idle_at=$(subchain_height 2 silver)
require on_node 1 certificates enroll "$carol" customer --key alice
require on_node 1 certificates revoke "$carol" --key alice
sleep 1
same "$(subchain_height 2 silver)" "$idle_at" "the height of an idle subchain"
refused may_not_transact 1 tx send "$bob" 1 --key spare
refused may_not_transact 1 tx send "$bob" 1 --chain silver --key spare
expect 0 on_node 1 permissions show "$carol" --chain silver
has "$out" 'revoked on the main chain'
same "$(echo "$out" | grep -c 'certificates enroll')" 0 "advice to enrol it on the subchain"
require on_node 1 certificates enroll "$carol" customer --key alice
expect 0 on_node 1 tx send "$alice" 1 --chain silver --key spare
expect 0 on_node 1 permissions show "$carol" --chain silver --json
same "$(json .account.revoked_on_main)" null "the revocation after a new enrolment"

# An idle parent is not away.
expect 1 on_node 1 chain set main chain.parent_age_max=1s --key alice
has "$err" 'on each subchain'
limit_silver 1s 1
eventually 60 chain_is 2 '.final_time_ms / 1000 + 2 < now and .parent_age_ms == null'
expect 0 status_is 2 silver '.parent_age_ms == 0 and .parent_too_old == false'
expect 0 on_node 2 tx send "$alice" 1 --chain silver --key spare

# Without its parent, only the subchain that has a limit refuses payments.
stop_node TERM 1
eventually 60 status_is 2 silver '.parent_age_ms > 1000 and .parent_too_old'
refused parent_away 2 tx send "$alice" 1 --chain silver --key spare
has "$out" chain.parent_age_max governors
expect 0 on_node 2 tx send "$alice" 1 --chain gold --key spare
expect 0 status_is 2 gold '.parent_age_ms > 1000 and .parent_too_old == false'
expect 0 on_node 2 chain status gold
has "$out" 'parent age'
start_node 1
eventually 60 status_is 2 silver '.parent_age_ms == 0'
expect 0 on_node 2 tx send "$alice" 1 --chain silver --key spare

# A restart does not reset the age, but the governors can lift the limit.
stop_node TERM 1
eventually 60 status_is 2 silver .parent_too_old
age=$(on_node 2 chain status silver --json | jq .parent_age_ms)
stop_node TERM 2
start_node 2
eventually 60 status_is 2 silver .caught_up
expect 0 status_is 2 silver ".parent_age_ms >= $age"
refused parent_away 2 tx send "$alice" 1 --chain silver --key spare
limit_silver 0s 2
expect 0 on_node 2 tx send "$alice" 1 --chain silver --key spare

# The upgrade hands no funds to another key. It waits for the third validator.
start_network 3 3
set_option "$net/main.ini" chain consensus raft
for number in 2 3; do
    set_option "$net/main.ini" validators "node$number" "$(public_key_of "$number")"
done
start_node 1
start_node 2
ready 1 2
subchain old pbft 3 '' 1
require on_node 1 account rotate --to spare --key carol
chain_is 1 '.rules == 3' || fail "the rotation came after the upgrade"
start_node 3
eventually 60 chain_is 1 '.rules == 4'
eventually 60 sh -c "vtchain chain status old --node $(api_of 1) --json | jq -e '.rules == 4'"
subchain new pbft 4 '' 1
refused key_not_published 1 tx send "$bob" 1 --chain new --key carol
refused key_not_published 1 tx send "$bob" 1 --chain new --key spare
require on_node 1 tx send "$bob" 1 --key spare
expect 0 on_node 1 tx send "$bob" 1 --chain new --key spare
refused not_signer 1 tx send "$bob" 1 --chain old --key spare
expect 0 on_node 1 tx send "$bob" 2 --chain old --key carol
refused key_replaced_on_main 1 tx send "$carol" 1 --chain old --key bob
require on_node 1 account rotate --to dave --key spare
expect 0 on_node 1 tx send "$carol" 1 --chain old --key bob
refused not_signer 1 tx send "$bob" 1 --chain old --key carol
expect 0 on_node 1 tx send "$bob" 1 --chain old --key dave --account "$carol"
finish
