#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_contracts.sh - contracts in running networks, on the virtual machine in
# packaging/kit/engine: on chains that many members fill at once (Universal) and
# that one leads (PBFT), called from everywhere at a time, proven to a stranger,
# through a crash and from one consensus to another.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

mkdir plugins
cp "$VT_TEST_PLUGIN_DIR"/*.so plugins/
template_vm forth plugins
chmod 755 plugins/*.so

# its words: adds its first argument to what it has; 0 only asks
sh template_vm/pack.sh - >counter <<'END'
0 load  0 arg if  0 arg +  dup 0 store  dup event  then  return
END

# send CHAIN KEY NODE ARGS...: a command about contracts, to node N
send()
{
    chain=$1 key=$2 node=$3
    shift 3
    expect 0 vtchain contract "$@" --chain "$chain" --key "$key" \
        --keys "$net/keys" --plugins plugins --node "$(api_of "$node")" --json
}

# ask CHAIN NODE: what the counter has there
ask()
{
    vtchain contract query "$counter" 0 --chain "$1" --node "$(api_of "$2")" \
        --json | jq -r .output
}

# used by until_true
# shellcheck disable=SC2317
has_everywhere()
{
    for node in 1 2 3 4; do
        [ "$(ask "$1" "$node")" = "$2" ] || return 1
    done
}

make_net
for chain in main trade; do
    sed -i 's/^signatures .*/&\nengines = forth/' "$net/chains/$chain.ini"
done
i=1
while [ "$i" -le "$nodes" ]; do
    sed -i "s|^path .*|path = $work/plugins|" "$net/node$i/node.ini"
    i=$((i + 1))
done
rm -rf "$net"/node*/data # made with the other parameters
check_calls
start_all
ready 1 2 3 4

# who can pay there, at which node; what the counter comes to by ten calls of each
while read -r chain sum people; do
    send "$chain" alice 1 deploy counter 1
    counter=$(json .run.contract)
    echo "$counter" >"$chain.counter"
    callers=
    in_step "$chain"
    for who in $people; do
        (
            for _ in 1 2 3 4 5 6 7 8 9 10; do
                vtchain contract call "$counter" 1 --chain "$chain" \
                    --key "${who%:*}" --keys "$net/keys" --plugins plugins \
                    --node "$(api_of "${who#*:}")" </dev/null || exit 1
            done >"$chain.$who.log" 2>&1
        ) &
        callers="$callers $!"
    done
    for caller in $callers; do
        checks=$((checks + 1))
        wait "$caller" || fail "a caller on $chain: $(tail -n 2 "$chain".*.log)"
    done
    checks=$((checks + 1))
    until_true 20 has_everywhere "$chain" "$sum" ||
        fail "the calls on $chain come to $(ask "$chain" 1) $(ask "$chain" 4)"
    same_state "$chain"
done <<'END'
main 0000000000000029 alice:1 bob:2 carol:3 dave:4
trade 000000000000001f alice:1 bob:2 erin:4
END

# a stranger sees that the call was done, and what it came to
counter=$(cat main.counter)
expect 0 vtchain contract call "$counter" 1 --key bob --keys "$net/keys" \
    --plugins plugins --node "$(api_of 2)" --wait executed --proof
printf '%s\n' "$out" >proof.json
id=$(jq -r .id proof.json)
expect 0 vtchain tx verify proof.json --genesis "$net/chains/main.ini" \
    --plugins plugins
has "$out" "$id" executed
jq '.executed.gas_used += 1' proof.json >bent.json
run vtchain tx verify bent.json --genesis "$net/chains/main.ini" \
    --plugins plugins
[ "$code" != 0 ] || fail "a proof with other gas is taken"

# who was away comes to the same, and still knows what calls came to
stop_node KILL 4
send main alice 2 call "$counter" 5
later=$(json .id)
start_node 4
ready 4
final_everywhere "$later" main
same_state main
for at in "$id" "$later"; do
    expect 0 vtchain tx show "$at" --node "$(api_of 4)" --json
    same "$(json '.run.events | length')" 1 "events of $at, from the store"
done

# another consensus, the same contract
counter=$(cat trade.counter)
expect 0 vtchain chain switch trade --to raft --at +100 --key alice \
    --keys "$net/keys" --plugins plugins --node "$(api_of 1)"
# used by until_true
# shellcheck disable=SC2317
is_raft()
{
    vtchain chain status trade --node "$(api_of 1)" | grep raft
}
checks=$((checks + 1))
until_true 90 is_raft || fail "trade does not switch"
send trade bob 3 call "$counter" 1
same "$(json .run.output)" 0000000000000020 "the counter under Raft"
no_breach
finish
