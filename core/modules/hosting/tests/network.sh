#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# network.sh - four data nodes with periods of PERIOD (3) seconds: rent, damage,
# a lying node, and one that leaves. The applications' scenario loses one.
# shellcheck disable=SC2317
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=core/modules/hosting/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/modules/hosting/tests/lib.sh"

make_net
alice=$(vtchain key address alice --keys "$net/keys")
sed -i 's/^block_interval .*/block_interval = 50ms\nfee_min = 1000/' \
    "$net/chains/main.ini"
printf '%s = 1000 BVG\n[fees]\nperiod = %ss\nrent = 1000\ndata_reward = 50\n' \
    "$alice" "${PERIOD:-3}" >>"$net/chains/main.ini"
# Each node registers the address of a proxy, which can be told to lie. Its
# port ends with the node's number.
offset=$((11 - $(api_of 1 | cut -d: -f2) % 10))
url()
{
    echo "http://127.0.0.1:$(($(api_of "$1" | cut -d: -f2) + offset))"
}
for n in 1 2 3 4; do
    sed -i "s,^url .*,url = $(url "$n")," "$net/node$n/node.ini"
done
echo none >lie
# shellcheck disable=SC2046
python3 "$VT_TEST_SRC_DIR/core/modules/hosting/tests/liar.py" "$offset" \
    $(jq -r '.[].api | split(":")[1]' nodes.json) >requests 2>/dev/null &
start_data_nodes

metric()
{
    curl -s "http://$(api_of "$1")/metrics" | sed -n "s/^vtchain_hosting_$2{.* //p"
}

chunks()
{
    find "$net/node$1/data/files.d/main/chunks" -type f
}

# ---- a node that drops its chunks earns nothing --------------------------------
head -c 5000 /dev/urandom >single
expect 0 vtchain file put single --copies 1 --days 10 --key alice
has "$err" "1 copy is 0.00001 BVG a day; depositing 0.0001 BVG"
single=$(vtchain file list --json | jq -r '.[0].id')
eventually 'map(select(.last_reward != "0")) | length == 1' data-node list
for n in 1 2 3 4; do
    chunks "$n"
done | xargs rm
eventually '.holders[0].state == "lapsed"' file show "$single"
expect 0 vtchain data-node list --json
same "$(json 'map("\(.last_reward) \(.proven_bytes)") | unique | .[]')" "0 0" \
    "the rewards for a dropped file"
expect 1 vtchain file get "$single" lost
has "$err" "no data node delivers chunk 0"

# The owner uploads it again, and pays nothing for that.
expect 0 vtchain file put single --days 10 --key alice
same "$(grep -c depositing err.txt)" 0 "deposits on repeating a put"
repeats vtchain file rent "$single" --days 5 --key alice
expect 1 vtchain file rent "$single" --days 4 --key alice --request-id "$request_id"
has "$err" "other contents"
expect 0 vtchain file show "$single" --json
same "$(json '.rent.deposit | tonumber * 1e5 | round')" 15 "days of deposit"

# ---- the only holder leaves, and hands its file over ---------------------------
eventually '.held == 1' file show "$single"
keeper=$(jq -r '.holders[0].url[-1:]' last.json)
expect 0 vtchain tx send "$(vtchain key address "$net/node$keeper/node.key")" \
    1 BVG --key alice
# The node uses its key too, so a nonce may be taken.
await vtchain data-node leave --key "$net/node$keeper/node.key"
eventually '.state == "left" and .files == 0' data-node status \
    --node "$(api_of "$keeper")"
in_step main
expect 0 sh -c "vtchain file get $single - | cmp - single"
expect 0 vtchain data-node join "$(url "$keeper")" \
    --key "$net/node$keeper/node.key"
expect 0 vtchain file erase "$single" --key alice

# ---- a lying server is noticed -------------------------------------------------
head -c 2500000 /dev/urandom >large
expect 0 vtchain file put large --key alice --json
same "$(json '"\(.copies) \(.holders | length)"')" "3 3" "copies by default"
large=$(json .id)
for row in 'list:wrong bytes for the chunk list' 'chunk:wrong bytes for chunk 0' \
    'endless:exceeds 2097152 bytes' 'redirect:answered HTTP 302'; do
    echo "${row%:*}" >lie
    expect 1 vtchain file get "$large" forged
    has "$err" "${row#*:}"
    same "$(find . -maxdepth 1 -name 'forged*')" "" "files after a lie"
done
echo once >lie
expect 0 vtchain access token reader --rights main:read --config "$net/node1/node.ini"
echo "$out" >token
expect 0 vtchain file get "$large" verified --token-file token
has "$err" "wrong bytes for chunk 0"
expect 0 cmp large verified
same "$(grep -e redirected -e Bearer requests)" "" "redirects and tokens"

# ---- a damaged chunk is replaced, but not by a lie -----------------------------
eventually '.held == 3' file show "$large"
victim=$(jq -r '[.holders[].url[-1:]] | max' last.json)
chunk=$(chunks "$victim" | grep "$large" | head -n 1)
cp "$chunk" sound
damaged=$(metric "$victim" damaged_chunks_total)
echo chunk >lie
printf damage | dd of="$chunk" conv=notrunc status=none
has_noticed()
{
    [ "$(metric "$victim" bad_answers_total)" -gt 0 ]
}
await has_noticed
same "$(metric "$victim" damaged_chunks_total)" $((damaged + 1)) "damaged chunks"
expect 1 test -e "$chunk"
echo none >lie
# If its answers have lapsed meanwhile, the fourth node has the copy instead.
is_repaired()
{
    cmp "$chunk" sound || has_no_chunks "$victim"
}
await is_repaired

stop_node TERM "$victim"
same "$node_code" 0 "the exit code of a data node"
finish
