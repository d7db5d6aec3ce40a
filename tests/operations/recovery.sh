#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# recovery.sh [ENGINE]: a chain that lost two of four validators is recovered
# with all that a survivor holds, and only those who consent follow it.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# install FILE N...: restarts nodes with this recovery.
install()
{
    file=$1
    shift
    for number; do
        stop_node TERM "$number"
        mkdir -p "$net/node$number/recoveries"
        cp "$file" "$net/node$number/recoveries/main.json"
        start_node "$number"
    done
}

# draft FILE N [OPTION...]
# shellcheck disable=SC2317 # It is called through expect.
draft()
{
    file=$1
    number=$2
    shift 2
    on_node "$number" chain recover main "$file" --validators 'node1; node2' "$@"
}

start_light()
{
    stop_node TERM 6
    vtchain light --connect "$(api_of 1)" --listen "$(api_of 6)" --data light \
        --genesis "$net/main.ini" "$@" >"$net/node6/node.log" 2>&1 &
    # shellcheck disable=SC2034 # stop_node reads it.
    pid_6=$!
}

make_chain "${1:-universal}" 4 6
# Both governors must sign, and the second one is a multisig account.
require vtchain key multisig board bob carol --threshold 2 --json
set_option "$net/main.ini" governors board "$(json .address)"
for n in 1 2 3 4; do
    start_node "$n"
done
ready 1 2 3 4
require pay_bob 1 1
in_step main
expect 1 draft stale.json 1
has "$err" "still has a quorum"
require draft stale.json 1 --force --key alice

echo "== node 2 misses a payment, then nodes 3 and 4 are lost"
stop_node TERM 2
require pay_bob 1 2
stop_node KILL 3
stop_node KILL 4
eventually 60 chain_is 1 '.quorum_reachable | not'

echo "== a recovery that would drop a final block does not start"
stop_node TERM 1
mkdir "$net/node1/recoveries"
cp stale.json "$net/node1/recoveries/main.json"
run timeout 60 "$vtchain" node "$net/node1/node.ini"
has "$err" "would drop this node's final blocks"
echo '{}' >"$net/node1/recoveries/main.json"
run timeout 60 "$vtchain" node "$net/node1/node.ini"
has "$err" "main.json" "not a recovery"
rm "$net/node1/recoveries/main.json"

echo "== too few approvals"
start_node 1
eventually 60 draft recovery.json 1 || finish
expect 4 draft recovery.json 1
has "$err" exists
for signer in alice alice carol; do
    require vtchain chain recover main recovery.json --key "$signer" --json
done
same "$(json '[.switch.members[].name] | join(" ")')" "node1 node2" validators
install recovery.json 1
eventually 60 logged 1 "has 1 valid approvals by governors and needs 2"

echo "== the board signs, and the survivors go on"
require vtchain chain recover main recovery.json --key board --unsigned board.tx
require vtchain tx sign board.tx --key bob --out bob.sig
require vtchain tx sign board.tx --key carol --out carol.sig
require vtchain tx combine board.tx bob.sig carol.sig
approval=$out
expect 4 vtchain chain recover main stale.json --approval "$approval"
require vtchain chain recover main recovery.json --approval "$approval"
install recovery.json 1 2
eventually 120 chain_is 2 '.epoch == 1 and .member_count == 2'
ready 1 2
expect 0 bob_owns 2 3
require on_node 2 tx send "$bob" 4 --key alice --wait executed --json
require on_node 2 tx show "$(json .id)" --proof
cp out.txt proof.json
expect 0 on_node 1 chain requirements main --json
same "$(json 'map(.recovered) | join(" ")')" "false true" "recovered epochs"

echo "== a new node, a light client and a proof each need consent"
start_node 5
start_light
eventually 60 logged 5 "claims to be a recovery"
expect 0 chain_is 5 '.epoch == 0'
eventually 60 sh -c "vtchain account show $bob --node $(api_of 6) 2>&1 |
    grep -q 'claims to be a recovery'"
expect 1 vtchain tx verify proof.json --genesis "$net/main.ini"
has "$err" "claims to be a recovery"

install recovery.json 5
start_light --recoveries recovery.json
eventually 60 bob_owns 5 7
eventually 60 bob_owns 6 7
expect 0 vtchain tx verify proof.json --genesis "$net/main.ini" \
    --recoveries recovery.json
finish
