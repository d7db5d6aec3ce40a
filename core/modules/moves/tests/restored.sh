#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# restored.sh - a subchain goes back to a copy of its data after the parent has
# accepted a later state. No withdrawal may be paid twice. One node runs all.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# exit_is NAME FILTER
# shellcheck disable=SC2317
exit_is()
{
    vtchain exit show "$1" --json | satisfies "$2" >/dev/null
}

attested_height()
{
    vtchain exit show "$1" --json | jq .root_height
}

# fund NAME: creates a subchain, on which Bob gets 10.
fund()
{
    require vtchain chain create "$1" --genesis sub.ini --key alice \
        --validators "node1 = $(public_key_of 1)"
    eventually 60 vtchain chain status "$1" || finish
    require vtchain move send "$bob" 10 --to-chain "$1" --key alice --timeout 60s
}

# copy_data FROM TO NAME: while the node is stopped.
copy_data()
{
    stop_node TERM 1
    rm -rf "$2"
    require cp -R "$1" "$2"
    start_node 1
    eventually 60 vtchain chain status "$3" || finish
}

save()
{
    copy_data "$net/node1/data/subchains/$1" "$1.saved" "$1"
}

restore()
{
    copy_data "$1.saved" "$net/node1/data/subchains/$1" "$1"
    require vtchain chain resume-voting "$1" --discard-record
}

# outgrow NAME: makes blocks up to one above the attested height.
outgrow()
{
    limit=$(attested_height "$1")
    for _ in $(seq 0 "$limit"); do
        require vtchain tx send "$bob" 1 --chain "$1" --key alice --json
        [ "$(json .height)" -le "$limit" ] || return 0
    done
    fail "$1 does not pass height $limit"
}

# withdraw NAME AMOUNT OPTIONS...
# shellcheck disable=SC2317
withdraw()
{
    from=$1
    shift
    vtchain move send "$bob" "$@" --asset BVC --chain "$from" --to-chain main --key bob
}

make_chain pbft 1
set_option "$net/main.ini" exits challenge 2s
set_option "$net/main.ini" exits claim_period 1s
set_option "$net/main.ini" chain switch_freeze 16
set_option "$net/main.ini" governors alice "$alice"
set_option "$net/node1/node.ini" subchains accept auto
printf '%s\n' '[chain]' 'name = sub' 'consensus = pbft' 'rules = 4' 'fee_min = 0' \
    'switch_freeze = 16' "genesis_time = $(($(date +%s) - 60))000" \
    '[exits]' 'attest_every = 1s' '[governors]' "alice = $alice" \
    '[economy]' 'token = GLD' 'gas = GLG' 'token_supply = 1000' \
    '[genesis]' "$alice = 1000 GLD" >sub.ini
VTCHAIN_NODE=$(api_of 1)
export VTCHAIN_NODE
start_all
ready 1

# The parent has paid a transfer that the restored subchain lacks.
fund old
save old
require withdraw old 4 --timeout 60s
restore old
outgrow old
expect 1 withdraw old 1 --json
same "$(json .error.code)" number_used 'a withdrawal whose number was paid'
expect 0 vtchain move list --chain old --to-chain main --json
same "$(json length)" 0 'transfers after the refusal'
expect 1 withdraw old 1 --force
has "$err" 'has used up that number'
expect 1 vtchain move send "$bob" 1 --asset BVG --to-chain old --key alice --timeout 1s --json
same "$(json .error.code)" wrong_attested_state 'a deposit while a foreign state can pay'

# The lost state has paid nothing, so the governors let the subchain go on.
fund gold
save gold
require vtchain tx send "$carol" 100 --chain gold --key alice --json
eventually 60 exit_is gold ".root_height >= $(json .height)"
restore gold
expect 1 vtchain chain appoint gold --key alice
has "$err" 'this node is behind'
outgrow gold
expect 5 withdraw gold 1 --timeout 1s
same "$(attested_height gold)" "$limit" 'the attested height after a restore'
expect 0 vtchain chain appoint gold --key alice
eventually 60 exit_is gold ".root_height > $limit"
require vtchain move send "$bob" 1 --asset GLD --chain gold --to-chain main --key alice --timeout 60s
expect 0 vtchain move finish 0 --chain gold --to-chain main --key bob --timeout 60s
has "$out" arrived

# A state below the highest has paid, so the subchain must close, and nobody has
# its exit root. The parent still accepts the validator's former weight.
save gold
require withdraw gold 4 --timeout 60s
require vtchain chain switch gold --validators "node1 = $(public_key_of 1), 2" --at +100 --key alice
eventually 60 exit_is gold '.attesters[0].weight == 2' || finish
require vtchain tx send "$carol" 100 --chain gold --key alice --json
eventually 60 exit_is gold ".root_height >= $(json .height) and .root_height > .settled_height"
restore gold
limit=$(attested_height gold)
require vtchain tx send "$bob" 1 --chain gold --key alice
expect 1 vtchain chain appoint gold --key alice --json
same "$(json .error.code)" recovery_paid 'an appointment that leaves a lost state'
expect 0 exit_is gold ".attesters[0].weight == 1 and .root_height == $limit"
expect 1 vtchain exit release gold bob 5 BVC --key alice
has "$err" exit_early
require vtchain exit request gold --key bob
eventually 60 exit_is gold ".phase == \"closed\" and .root_height == $limit" || finish
eventually 60 vtchain exit release gold bob 5 BVC --key alice
expect 0 exit_is gold '.escrow[0] | .released and .claimed == "5" and .left == "0"'
expect 0 vtchain exit show gold
has "$out" 'begun to release BVC'

# A subchain names another chain by its id.
main_id=$(vtchain chain status main --json | jq -r .chain_id)
expect 0 vtchain exit show "$main_id" --chain old --json
same "$(json '.name + " " + .phase')" "$main_id open" 'the exit on a subchain'
expect 4 vtchain exit show "$main_id"
has "$err" 'not its id'
stop_all TERM
finish
