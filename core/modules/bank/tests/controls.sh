#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# controls.sh - the commands for an asset's controls, on a development network.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

start_single_node
alice=$(vtchain key address alice)
bob=$(vtchain key address bob)
vtchain key new carol --no-password --quiet >/dev/null 2>&1
carol=$(vtchain key address carol)
dep=$alice/DEP

# shellcheck disable=SC2016 # The backquotes are those of Markdown.
sed -n '/^```sh$/,/^```$/{/^```/!p}' "$VT_TEST_SRC_DIR/docs/asset-controls.md" >manual.sh
expect 0 sh -e manual.sh
has "$out" "cannot be spent (frozen): court order 17"
expect 0 vtchain asset show "$dep" --json
same "$(json '[.supply, .issuer, .registered_by, .pause_role] + .controls | join(" ")')" \
    "80 $carol $alice $carol freeze clawback allowlist pause" "the asset after the manual"
expect 0 vtchain asset list
has "$out" CONTROLS clawback
expect 0 vtchain asset show "$dep"
has "$out" "freeze, clawback, allowlist, pause"
same "$(printf %s "$out" | grep -c "supply limit")" 0 "lines about a limit that is not set"

expect 0 vtchain asset pause "$dep" --reason "incident 4" --key carol
expect 1 vtchain tx send "$alice" 1 "$dep" --key bob
has "$err" transfers_paused
expect 0 vtchain account show "$bob" --json
same "$(json '.balances[] | select(.controls) | [.amount, .restriction, .restriction_reason] | join(" ")')" \
    "50 paused incident 4" "a balance during a pause"

# A light node shows the same from proofs.
light_api=127.0.0.1:$(reserve_ports)
"$vtchain" light --connect "$VTCHAIN_NODE" --genesis main.ini --data light \
    --listen "$light_api" >light.log 2>&1 &
light=$!
# until_true calls this function.
# shellcheck disable=SC2317
light_shows()
{
    vtchain account show "$bob" --node "$light_api" --json 2>/dev/null |
        satisfies ".balances[] | select(.controls) | [.restriction, .restriction_reason] == $1"
}
until_true 60 light_shows '["paused", "incident 4"]' || fail "no pause: $(cat light.log)"
expect 0 vtchain asset resume "$dep" --key carol
expect 0 vtchain asset freeze bob "$dep" --reason "case 5" --key carol
until_true 60 light_shows '["frozen", "case 5"]' || fail "no freeze: $(cat light.log)"
expect 0 vtchain asset decisions "$dep"
has "$out" "$bob" "case 5"
expect 0 vtchain asset unfreeze bob "$dep" --key carol
same "$(printf %s "$err" | grep -c "not frozen")" 0 "warnings about a frozen account"
expect 0 vtchain asset unfreeze bob "$dep" --key carol --dry-run
has "$err" "not frozen"
kill "$light"
wait "$light"

expect 1 vtchain asset clawback bob 1 "$dep" --paid-by "$alice" --reason "case 6" --key carol
has "$err" not_undelivered
expect 4 vtchain asset freeze bob "$dep" --key carol
has "$err" "give --reason"
expect 4 vtchain asset redeem 1 "$dep" --key bob
has "$err" "give --reference"
expect 4 vtchain asset register BAD --controls freeze,seize --key alice
has "$err" "name some of freeze"
expect 1 vtchain asset resume "$dep" --key alice
has "$err" not_controller

# The examples of the help run as printed, in an order in which each succeeds.
expect 0 vtchain asset transfer-ownership "$dep" alice --key carol
expect 0 vtchain asset accept-ownership "$dep" --key alice
expect 0 vtchain asset assign freeze,clawback alice "$dep" --key alice
for command in pause resume freeze unfreeze disallow allow clawback burn redeem \
    assign renounce decisions transfer-ownership accept-ownership; do
    expect 0 sh -c "$(vtchain help asset --json |
        jq -r ".commands[].example | select(startswith(\"vtchain asset $command \"))")"
done
expect 0 vtchain asset show "$dep" --json
same "$(json '[.supply] + .controls | join(" ")')" "70 freeze allowlist pause" \
    "the asset after the examples"

call_rpc account.postings "{\"chain\": \"main\", \"address\": \"$alice\", \"count\": 1000}"
has "$out" '"clawback"' '"court order 17"' '"redeem"' '"payout 2041"'
finish
