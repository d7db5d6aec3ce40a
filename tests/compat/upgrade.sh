#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# upgrade.sh [ENGINE]: four validators of the release are upgraded one by one
# under payments, with no other command. Their chain takes the newest rules and
# keeps every payment and proof, and a pinned subchain keeps its rules. Node 5,
# which has no vote, is left behind; node 6 replays everything from block 1.
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

# shellcheck disable=SC2317 # It is called through eventually.
save_proof()
{
    on_node "$1" tx show "$2" --proof >"$3" &&
        "$current/vtchain" tx verify "$3" --genesis "$net/main.ini"
}

# save_proofs N FOLDER: of all payments so far. The release gives a proof without
# the receipt until a later block has committed to that.
save_proofs()
{
    mkdir "$2"
    for id in $(jq -r .id paid); do
        eventually 120 save_proof "$1" "$id" "$2/$id.json"
    done
}

use_cli "$release"
make_release_chain "${1:-universal}" 4 6
cp "$net/main.ini" kept.ini
set_option kept.ini chain name kept
set_option kept.ini chain parent main
set_consensus "$net/main.ini" "${1:-universal}"
set_consensus kept.ini pbft
for number in 1 2 3 4; do
    set_option "$net/node$number/node.ini" subchains accept auto
done
start_from "$release" 1 2 3 4 5
require_ready 1 2 3 4 5
transact alice chain create kept --genesis kept.ini
for number in 1 2 3 4; do
    eventually 120 on_node "$number" chain status kept
done

echo "== a subchain is pinned while all nodes run the release"
use_cli "$current"
next_epoch kept upgrade --rules "$release_rules" --pin
use_cli "$release"

echo "== the chain keeps its rules until the last validator is upgraded"
# Node 5 will halt, so nothing may wait for it meanwhile.
left_behind=$pid_5 pid_5=
start_paying --fee 0
save_proofs 1 earlier
for validator in 1 2 3 4; do
    expect 0 chain_is 1 ".rules == $release_rules and .switch == null"
    upgrade "$validator"
done
has_newest_rules 1 main
payments_go_on "under rule version $newest"
stop_paying
use_cli "$current"

echo "== the node left behind stops without a fork"
require on_node 1 chain status main --json
last=$(($(json .epoch_start) - 1))
eventually 120 chain_is 5 ".halted and .final_height <= $last"
require on_node 1 block show "$(height_of 5 main)" --json
expect 0 chain_is 5 ".final_id == \"$(json .id)\""

echo "== it follows once it is upgraded, and so does a new node"
pid_5=$left_behind
stop_node TERM 5
start_from "$current" 5 6
for number in 1 2 3 4 5 6; do
    eventually 300 bob_owns "$number" "$(wc -l <paid)"
    expect 0 chain_is "$number" ".rules == $newest and .epoch == 1 and .first_height == 0"
done
in_step main
same_state main
save_proofs 6 later
for proof in earlier/* later/*; do
    expect 0 vtchain tx verify "$proof" --genesis "$net/main.ini"
done

echo "== the pinned subchain goes on with its rules"
transact alice tx send "$bob" 1 --chain kept
for number in 1 2 3 4; do
    expect 0 answer_is "$number" \
        ".rules == $release_rules and .rules_pinned and .switch == null" chain status kept
done
finish
