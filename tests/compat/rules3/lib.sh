# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# lib.sh - what the writer and the reader of the fixture of rule version 3
# share; sourced after ../bac1b6e/lib.sh.

blocks=$current/tests/compat/blocks

# Only the ledger's timers send these, so they show in the roots but in no block.
# The file simulated/timers says that the simulator's model saw them succeed.
timer_kinds='checkout_update|migration_step'

# Prints the transaction kinds that have `since: 3`, or whose module has.
kinds_of_version_3()
{
    awk 'function flush() { if (kind != "" && since == 3) print kind; kind = "" }
        FNR == 1 { flush(); module = inside = 0 }
        /^[a-z]/ { flush(); inside = /^transactions:/ }
        /^since:/ { module = $2 }
        inside && /^  [a-z]/ { flush(); kind = $1; since = module }
        inside && match($0, /(^    |[{,] ?)since: [0-9]+/) {
            since = substr($0, RSTART, RLENGTH); sub(/.* /, "", since); since += 0
        }
        END { flush() }' \
        "$VT_TEST_SRC_DIR"/core/*/schema.yaml "$VT_TEST_SRC_DIR"/core/modules/*/schema.yaml |
        tr -d :
}

# Prints those without a success in the file results.
missing_kinds()
{
    sed -n 's/ done$//p' results >succeeded
    kinds_of_version_3 | grep -vxFf succeeded
}

# Ends the test at the first block that differs.
replay_simulations()
{
    "$blocks" replay simulated/*.blocks >replayed 2>replay.log ||
        { fail "$(tail -n 1 replay.log)"; finish; }
    sort -u replayed simulated/timers >results
    same "$(missing_kinds)" '' 'the kinds of rule version 3 that the fixture lacks'
    has "$(kinds_of_version_3 | tr '\n' ' ')" ' exit ' ' key_accept '
    echo "$(kinds_of_version_3 | wc -l) kinds of rule version 3," \
        "$(wc -l <results) pairs of a kind and a result"
}

# has_migrated N [OPTION]: every row of the contract book was converted.
has_migrated()
{
    expect 0 answer_is "$1" '.result == 399' \
        contract query "$(cat contracts/book)" largest ${2:+"$2"}
}
