# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034,SC2317
#
# lib.sh - a chain whose validator, node 1, prunes what the archive of node 2
# holds. Node 2 prunes too. The test gets mounts and a network of its own.
own_namespaces=1
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

archive_ini=$net/node2/node.ini

make_archived_chain()
{
    make_chain pbft 1 2
    set_option "$net/main.ini" chain retain '10 blocks'
    set_option "$net/main.ini" consensus.pbft heartbeat 15ms
    set_option "$archive_ini" archive segment_size 16KiB
    set_option "$archive_ini" archive interval 500ms
    set_option "$archive_ini" archive snapshot_after 128KiB
}

# rpc N METHOD MEMBERS: one call that follows nothing. The reply is in out.txt.
rpc()
{
    run curl -s -m 60 --noproxy '*' -H 'Content-Type: application/json' \
        "http://$(api_of "$1")/rpc" -d "{\"jsonrpc\": \"2.0\", \"id\": 1,
        \"method\": \"$2\", \"params\": {\"chain\": \"main\", $3}}"
}

# retention N FILTER: prints a part of what node N says about its retention.
retention()
{
    on_node "$1" chain status main --json | jq -r ".retention | $2"
}

# has_pruned N HEIGHT
has_pruned()
{
    [ "$(on_node "$1" chain status main --json | jq .first_height)" -gt "$2" ]
}

# is_archived N HEIGHT: node N has heard that the archive holds it.
is_archived()
{
    [ "$(retention "$1" '.archives[0].last_height // 0')" -ge "$2" ]
}

is_held_by_archives()
{
    [ "$(retention 1 .held.by)" = archives ]
}

# pay AMOUNT: sets $id and $height.
pay()
{
    require on_node 1 tx send "$bob" "$1" --key alice --timeout 60s --json
    id=$(json .id)
    height=$(json .height)
}

# Waits until only the archive has that payment.
await_pruning()
{
    eventually 120 has_pruned 1 $((height + 1)) || finish
    eventually 120 has_pruned 2 $((height + 1)) || finish
}

# is_proven ID: asked at the validator, and checked against the genesis file.
is_proven()
{
    on_node 1 tx show "$1" --proof >proof.json &&
        vtchain tx verify proof.json --genesis "$net/main.ini" --json >proven.json &&
        [ "$(jq -r .stage proven.json)" = executed ]
}

# bob_owned HEIGHT AMOUNT: asked at the validator, with a proof.
bob_owned()
{
    expect 0 on_node 1 account show "$bob" --height "$1" --proof --json
    same "$(json '"\(.height) \(.verified.block_height) \(.balances[0].amount // 0)"')" \
        "$1 $(($1 + 1)) $2" "bob at height $1"
}
