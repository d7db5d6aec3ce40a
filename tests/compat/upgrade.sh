#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# upgrade.sh [ENGINE]: a chain that the release began upgrades under payments,
# raises its rules, changes its fee and records a document. Validator 4 is left
# behind and stops without a fork; node 5 replays everything from block 1.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

# Twelve transfers become ready at once, so node 1 makes one batch of them that
# is large enough for Universal's vouches. Node 2 is its witness.
send_a_batch()
{
    require on_node 1 account show "$alice" --json
    first=$(json .nonce)
    for ahead in $(seq 11 -1 0); do
        transact alice tx send "$carol" 1 --fee 0 --nonce $((first + ahead)) \
            --wait received
    done
    eventually 120 answer_is 3 ".nonce == $first + 12" account show "$alice"
}

# Prints how many transactions node 3 has left to the witnesses.
spared()
{
    curl -s "http://$(api_of 3)/metrics" |
        sed -n 's/^vtchain_universal_verifier_spared{.*} //p'
}

# A witness may be late on a busy machine, so callers repeat this.
# shellcheck disable=SC2317 # It is called through eventually.
is_spared_a_batch()
{
    send_a_batch
    [ "$(spared)" -gt 0 ]
}

use_cli "$release"
make_release_chain "${1:-universal}" 4 5
set_consensus "$net/main.ini" "${1:-universal}"
printf '[genesis]\n%s = 1 BVG\n' "$alice" "$carol" >>"$net/main.ini"
start_from "$release" 1 2 3 4
require_ready 1 2 3 4
use_cli "$current"
turns=3
start_paying --fee 0.00000005

newest=$(vtchain version --json | jq .rules)
expect 1 on_node 1 chain upgrade main --rules "$newest" --key alice
[ "$release_rules" != 1 ] || has "$err" "without rule versions"
upgrade 1
upgrade 2

echo "== half of the weight is not enough"
transact alice chain upgrade main --rules "$newest" --at +80
eventually 300 answer_is 1 '.switch == null' chain status main
expect 0 chain_is 1 ".rules == $release_rules and .epoch == 0"
expect 0 chain_is 4 '.halted | not'

echo "== three of four are"
upgrade 3
if [ "$release_rules" = 1 ] && [ "${1:-universal}" = universal ]; then
    send_a_batch
    same "$(spared)" 0 "transactions vouched for under rule version 1"
    expect 1 logged 4 'unknown message number'
fi
echo contract >document
if [ "$release_rules" = 1 ]; then
    expect 1 on_node 1 notary add document --key alice
    has "$err" "chain upgrade"
fi
next_epoch main upgrade --rules "$newest"
require on_node 1 chain status main --json
last=$(($(json .epoch_start) - 1))
payments_go_on "under rule version $newest"
[ "${1:-universal}" != universal ] || eventually 300 is_spared_a_batch
eventually 120 chain_is 4 ".halted and .final_height == $last"
require on_node 1 block show "$last" --json
expect 0 chain_is 4 ".final_id == \"$(json .id)\""

next_epoch main set chain.fee_min=5
expect 1 on_node 1 tx send "$bob" 1 --key alice --fee 0
has "$err" fee_too_low
transact alice notary add document --note "signed today" --wait executed
payments_go_on 'with the new fee'
stop_paying

echo "== the node left behind is upgraded, and a new one joins"
stop_node TERM 4
start_from "$current" 4 5
for number in 1 2 3 4 5; do
    eventually 300 bob_owns "$number" "$(wc -l <paid)"
    expect 0 chain_is "$number" ".rules == $newest and .first_height == 0"
    expect 0 on_node "$number" notary show document
    has "$out" "$alice" "signed today"
done
in_step main
same_state main
finish
