#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_queries.sh - the generic queries and commands of modules, with the notary
# as their example: bad input, pages, proofs, light clients and rule versions.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

start_single_node
alice=$(vtchain key address alice)
echo 1 >one
echo 2 >two
: >empty
expect 4 vtchain notary add missing --key alice
has "$err" "missing: No such file"
expect 4 vtchain notary add . --key alice
has "$err" "Is a directory"
expect 4 vtchain notary add one --key alice --note "$(printf %0257d 0)"
has "$err" "'note' must have 0 to 256 bytes"
expect 4 vtchain notary list nobody
has "$err" "'sender'"
call_rpc notary.get '{"chain": "main", "hash": "12"}'
same "$(json .error.data.path)" params.hash "a short hash"
call_rpc notary.list "{\"chain\": \"main\", \"sender\": \"$alice\", \"count\": 201}"
same "$(json .error.data.path)" params.count "too large a page"

for file in one two empty; do
    expect 0 vtchain notary add "$file" --key alice --note "note $file"
done
expect 0 vtchain notary add main.ini --key bob
expect 0 vtchain notary list "$alice" --count 2 --json
listed=$(json '.items[].hash')
expect 0 vtchain notary list "$alice" --after "$(json .next)" --json
same "$listed
$(json '.items[].hash')" "$(sha256sum one two empty | cut -c 1-64)" "two pages"
same "$(json .next)" null "the end of the list"

# Every part of a proof is checked, and no node is needed for that.
vtchain notary show two --proof --quiet >proof.json
expect 0 vtchain notary verify two proof.json --genesis main.ini --json \
    --node unix:none
same "$(json .value.note)" "note two" "the proven record"
for part in chain_id header seal key proof; do
    jq ".$part |= .[:-1] + (if endswith(\"0\") then \"1\" else \"0\" end)" \
        proof.json >changed.json
    expect 1 vtchain notary verify two changed.json --genesis main.ini --json
    same "$(json .error.code)" bad_proof "a changed $part"
done

# A light client takes the value from the proof, whatever the data node states.
python3 "$VT_TEST_SRC_DIR/tests/system/relay.py" "$VTCHAIN_NODE" relay &
until_true 30 test -s relay || fail "no relay"
echo value >relay.mode
expect 0 vtchain notary show two --node "$(cat relay)"
has "$out" forged
VTCHAIN_NODE=127.0.0.1:$((first_port + 220))
"$vtchain" light --connect "$(cat relay)" --genesis main.ini --data light \
    --listen "$VTCHAIN_NODE" >light.log 2>&1 &
until_true 30 vtchain notary show two || fail "no answer: $(cat light.log)"
expect 0 vtchain notary show two --json
same "$(json .value.note)" "note two" "the light client's answer"
vtchain notary show two --proof --quiet >proof.json
expect 0 vtchain notary verify two proof.json --genesis main.ini
expect 1 vtchain notary show proof.json --json
same "$(json .error.code)" not_found "a proven absence"
call_rpc notary.list "{\"chain\": \"main\", \"sender\": \"$alice\"}"
same "$(json .error.code)" -32006 "a scan on a light client"
echo proof >relay.mode
expect 1 vtchain notary show two
has "$err" "the proof is damaged"
finish
