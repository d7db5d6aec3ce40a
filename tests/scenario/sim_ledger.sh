#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sim_ledger.sh - the simulation of the whole ledger: its scenarios, seeds on
# every consensus plugin, shrinking, and bad input. SEEDS=N runs more seeds.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"

if [ ! -f "$VT_TEST_PLUGIN_DIR/wasm.so" ]; then
    echo "needs the plugin wasm"
    exit 77
fi

# A build may lack optional modules.
vtchain sim --workload list 2>/dev/null | awk '{ print $2 }' >generators
vtchain sim --workload list --json >list.json

lacks_generator()
{
    awk '$1 == "step" { print $4 }' "$1" | grep -qvxFf generators
}

for file in "$VT_TEST_SRC_DIR"/tests/scenario/ledger/*.ini; do
    if lacks_generator "$file"; then
        echo "skipped, because its module is left out: $file"
        continue
    fi
    expect 0 vtchain sim --replay "$file" --json
    same "$(json '.findings[0].violation // "none"')" \
        "$(sed -n 's/^violation = //p' "$file")" "the violation of $file"
    cat out.txt >>results.json
done

has_evm()
{
    grep -qx pay-coin generators && [ -f "$VT_TEST_PLUGIN_DIR/evm.so" ] &&
        [ -f "$VT_TEST_PLUGIN_DIR/secp256k1.so" ]
}

# under_rules_3 NAME TEXT...: a scenario that has just passed has this violation
# under rule version 3.
under_rules_3()
{
    awk '{ print } $0 == "[sim]" { print "rules = 3" }' \
        "$VT_TEST_SRC_DIR/tests/scenario/ledger/$1.ini" >old_rules.ini
    shift
    expect 1 vtchain sim --replay old_rules.ini
    has "$err" "$@"
}

under_rules_3 replaced_key_on_later_subchain \
    'decision ignored: a key that dave has ended on main signs on gold'
under_rules_3 freeze_reaches_approved_subchain \
    'decision ignored: bob, who is stopped on main, spends DEP on gold'
under_rules_3 freeze_reaches_later_subchain \
    'decision ignored: bob, who is stopped on main, receives DEP on gold'
under_rules_3 revocation_reaches_subchain \
    'decision ignored: dave, who is revoked on main, transacts on gold'
under_rules_3 plain_payment_to_contract "stranded balance: bob's till on main"
if has_evm; then
    under_rules_3 payment_to_token_contract 'stranded balance: nobody can spend the 5 USD' 'on main'
    under_rules_3 move_to_0x_form_without_evm 'stranded balance: nobody can spend the 5 USD' 'on gold'
    under_rules_3 contract_as_guardian 'role without a key: puppet is a guardian on main'
fi

# seeds COUNT OPTIONS...
seeds()
{
    count=$1
    shift
    expect 0 vtchain sim --seeds "${SEEDS:-$count}" --json "$@"
    same "$(json .violations)" 0 "violations with $*"
    cat out.txt >>results.json
}

optional=
for module in applications checkout custody exchange hosting invoices rates; do
    if jq -e --arg m "$module" 'any(.module == $m)' list.json >/dev/null; then
        optional="$optional $module"
    fi
done

# The optional modules of which nothing succeeded in the last runs.
idle_modules()
{
    for module in $optional; do
        kinds=$(jq -c --arg m "$module" 'map(select(.module == $m).kind)' list.json)
        [ "$(json "[.kinds[${kinds}[]].done] | add > 0")" = true ] || echo "$module"
    done
}

# with_crashes OPTIONS...: runs in which each optional module does something. One
# is usually enough, but every new generator changes the steps of a seed.
with_crashes()
{
    for runs in 1 2 5; do
        seeds "$runs" --crashes 3 "$@"
        [ -n "$(idle_modules)" ] || break
    done
    same "$(idle_modules)" "" "idle modules with $*"
}

# Four consecutive seeds give each generator each suffix.
seed=1
for engine in dpos pbft pos raft universal; do
    with_crashes --workload +all,-hold-election --consensus "$engine" --seed "$seed" \
        --snapshot-lag $((seed % 2 * 4))
    seeds 1 --workload all,-hold-election --consensus "$engine" --seed "$seed"
    seed=$((seed + 1))
done
seeds 1 --workload all --nodes 5 --profile storm --snapshot-lag 4
# Mining is expensive, so this run leaves out most other modules.
list=+transfer
for module in $optional; do
    list=$list,+$module
done
with_crashes --workload "$list" --consensus pow --txs 80

# An election takes more blocks than all other steps together.
seeds 1 --workload +staking --consensus raft --txs 30

# A module alone has the steps to reach its rarer outcomes.
for module in $optional; do
    seeds 4 --workload "+$module" --consensus raft
done
seeds 2 --workload +keep-timer,+award-payment --txs 10
seeds 3 --workload +bundle-next,+enroll --consensus raft --txs 30
same "$(json '.kinds.compound | .done > 0 and .failed > 0')" true 'enrollments as actions'
seeds 2 --workload +upload --consensus raft --txs 20
seeds 2 --workload +redeem-asset,+pay-address --consensus raft --txs 20
seeds 2 --workload +set-read-policy --consensus raft --txs 30
seeds 2 --workload +hand-over-subchain --consensus raft --txs 20
seeds 2 --workload +move-in,+appoint-known,+appoint-stale,+forge-succession --consensus raft --txs 20
seeds 2 --workload +register-controlled,+move-controlled --consensus raft --txs 20
seeds 2 --workload +register-controlled,+assign-role,+accept-asset --consensus raft --txs 20
seeds 2 --workload +register-controlled,+move-controlled,+sync-controls --consensus raft --txs 30
seeds 2 --workload +notarize,+name-sponsored,+permissions --consensus raft --txs 40
seeds 2 --workload +decisions,+rotate-key,+control-asset,+move-controlled --txs 30
seeds 2 --workload +rotate-key,+move-in,+move-out,close-subchain --consensus raft --txs 30
seeds 2 --workload +move-in,+move-out-to-address,+close-subchain,+award-exit --consensus raft --txs 20

# Seeds find both kinds of fault by themselves under rule version 3, and none under 4.
# finds WORKLOAD CLASS
finds()
{
    expect 1 vtchain sim --workload "$1" --consensus raft --txs 20 --seeds 3 --rules 3 --no-shrink
    has "$out" ": $2: "
    seeds 3 --workload "$1" --consensus raft --txs 20
}
finds +use-old-key,+pay-when-stopped 'decision ignored'
finds +pay-address,+move-in-to-address 'stranded balance'

# Without the EVM's plugins, its kinds can only fail.
never_done='"evidence", "upgrade", "controls_sync"'
if ! has_evm; then
    never_done=$never_done', "ethereum", "evm_token", "evm_deploy"'
fi
if grep -qx pay-coin generators; then
    seeds 2 --workload +evm,+register-controlled --consensus raft --txs 80
fi

# kinds_without COUNTER EXCEPTIONS: the kinds for which it is zero over all runs.
kinds_without()
{
    jq -cs --arg counter "$1" --argjson exceptions "$2" '
        [.[].kinds | to_entries[]] | group_by(.key) |
        map(select(map(.value[$counter]) | add == 0)[0].key) - $exceptions' results.json
}
# Only validators send valid evidence, and only if one of them equivocates.
# These chains have the newest rules; sim_rules.sh has the valid votes for an upgrade.
# Under them, validators relay an asset's controls before any proof of them can run.
same "$(kinds_without 'done' "[$never_done]")" '[]' 'kinds that never succeeded'
# Only the ledger sends a migration's step, and a converter's error stops the migration instead.
same "$(kinds_without failed '["migration_step"]')" '[]' 'kinds that never failed'

seeds 2 --workload call-at-once,deposit,set-timer --txs 30
same "$(json '.calls_adopted > 0 and .calls_discarded > 0')" true 'speculation'
hash=$(json .trace_hash)
seeds 2 --workload call-at-once,deposit,set-timer --txs 30
same "$(json .trace_hash)" "$hash" 'the trace hash of the same seeds'

# A failure is shrunk to the step that it needs, and its file replays. Planting
# its fault also checks that every module's table of faults fits the source.
check_shrinking()
{
    mkdir kept planted
    expect 0 "$VT_TEST_PYTHON" -B "$VT_TEST_SRC_DIR/tests/mutants/ledger_simulation.py" \
        plant keyless-recipient planted
    expect 1 planted/vtchain sim --workload transfer,+pay-address --seeds 3 --keep kept
    set -- kept/*.ini
    same "$(grep -c '^step = ' "$1") $(grep -c '^at = ' "$1")" '1 0' 'steps and faults'
    expect 0 planted/vtchain sim --replay "$1"
    sed 's/^violation = .*/violation = none/' "$1" >mended.ini
    expect 1 planted/vtchain sim --replay mended.ini
    has "$err" 'expected no violation, but found stranded balance'
    expect 0 vtchain sim --replay mended.ini
}

# A build from a tarball needs no Python.
if "$VT_TEST_PYTHON" -c 'import sys, yaml; sys.exit(sys.version_info < (3, 10))' 2>/dev/null; then
    check_shrinking
else
    echo "skipped, because it needs Python 3.10 with yaml: shrinking"
fi

# The seed and the violation are reported even if no scenario can be written.
expect 1 vtchain sim --workload all --seed 7 --steps 100 --keep missing/folder
has "$err" 'seed 7: endless run: ' 'its scenario was not saved'

sed 's/ by=[a-z]*/ by=nobody/' "$VT_TEST_SRC_DIR/tests/scenario/ledger/payment_to_keyless_address.ini" \
    >bad.ini
expect 4 vtchain sim --replay bad.ini
has "$err" 'argument 1 of pay-address must be by=user'
expect 4 vtchain sim --workload all,-nothing
has "$err" 'is no module or generator'
expect 4 vtchain sim --workload all --txs 201
has "$err" 'at most 200 steps'
expect 2 vtchain sim --workload all --switch raft
has "$err" 'does not apply to a workload'
expect 4 vtchain sim --workload all --rules 2
has "$err" 'a workload needs a rule version from 3'
finish
