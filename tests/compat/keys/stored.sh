#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Chains of release 9b45f879 whose keys and freezes differ get the newest rules,
# and no funds change hands. lib.sh has the accounts.

# Transfers last at most 30 days, so the test runs a day after the recording.
if [ -z "${FAKETIME:-}" ]; then
    command -v faketime >/dev/null || { echo "no faketime: skipped"; exit 77; }
    stopped_at=$(tar -xOf "$VT_TEST_SRC_DIR/tests/compat/keys.tar.xz" stopped_at)
    export FAKETIME_FORCE_MONOTONIC_FIX=0
    exec faketime -m --exclude-monotonic -f "$((stopped_at + 86400 - $(date +%s)))" "$0"
fi
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/keys/lib.sh
. "$compat/keys/lib.sh"

# changes_from FILE: how the balances differ from those in FILE.
changes_from()
{
    list_balances | awk '
        { change[$1 " " $2 " " $3] += FILENAME == "-" ? $4 : -$4 }
        END { for (row in change) if (change[row] != 0) print row, change[row] }
        ' "$1" - | LC_ALL=C sort
}

# owns ACCOUNT CHAIN SYMBOL AMOUNT
# shellcheck disable=SC2317 # It is called through eventually.
owns()
{
    answer_is 1 "any(.balances[]; .symbol == \"$3\" and .amount == \"$4\")" \
        account show "$(address_of "$1")" --chain "$2"
}

# rotate ACCOUNT OLD-KEY NEW-KEY CHAIN
rotate()
{
    transact "$2" account rotate --to "$3" --account "$(address_of "$1")" --chain "$4"
}

# passes ACCOUNT CHAIN KEY OTHER-KEY...: only KEY can pay there.
passes()
{
    account=$1 chain=$2
    eventually 120 has_decisions 1 "$chain"
    same "$(outcome "$account" "$3" "$chain")" paid "$account with $3 on $chain"
    shift 3
    for key; do
        same "$(outcome "$account" "$key" "$chain")" not_signer "$account with $key on $chain"
    done
}

open_fixture keys
bob=$(address_of bob)
dep=$(address_of alice)/DEP
start_from "$current" 1
for chain in $chains; do
    eventually 120 on_node 1 chain status "$chain" || finish
    run on_node 1 chain resume-voting "$chain"
done
# shellcheck disable=SC2086 # Each chain is a word.
has_newest_rules 1 $chains

echo "== transfers arrive or return, except those to a replaced key; nothing else moves"
eventually 120 owns dave gold BVC 1
eventually 120 owns dave main GLD 1
eventually 120 owns carol main BVC 999997
eventually 120 owns carol gold GLD 999997
expect 1 on_node 1 move finish 3 --chain main --to-chain gold --key carol --json
same "$(json .error.code)" other_key "the transfer to on-main"
expect 1 on_node 1 move finish 1 --chain gold --to-chain main --key carol --json
same "$(json .error.code)" other_key "the transfer to on-gold"
same "$(changes_from balances)" "$(printf '%s\n' 'gold carol GLD 4' 'gold dave BVC 1' \
    'main carol BVC 4' 'main dave GLD 1')" 'the changes of all balances'

echo "== exactly the same keys can pay"
list_spenders >spenders.now
expect 0 diff spenders spenders.now
same "$(grep -c ' paid$' spenders)" 14 'the payments that the release took'

echo "== a rotation on the main chain reaches the chains without a key of their own"
for name in next-1 next-2 next-3 next-4 next-5; do
    require vtchain key new "$name" --no-password
done
rotate on-main main-1 next-1 main
rotate on-gold on-gold next-2 main
rotate split main-2 next-3 main
rotate alike common next-4 main
passes on-main gold next-1 on-main main-1
passes on-gold gold gold-1 on-gold next-2
passes split gold gold-2 split main-2 next-3
passes alike gold next-4 alike common
passes on-main silver next-1 on-main
passes on-gold silver next-2 on-gold gold-1
passes split silver next-3 split gold-2
passes alike silver next-4 alike

echo "== an account that takes the main chain's key follows it again"
rotate split gold-2 next-3 gold
rotate split next-3 next-5 main
passes split gold next-5 next-3 gold-2

echo "== the next decision adds the issuing chain's freeze, and keeps that of the copy"
transact alice asset freeze dave "$dep" --reason 'Case 3'
eventually 120 has_decisions 1 gold
same "$(outcome frozen-main frozen-main gold "$dep")" sender_frozen 'frozen-main on gold'
same "$(outcome frozen-gold frozen-gold gold "$dep")" sender_frozen 'frozen-gold on gold'
same "$(outcome frozen-gold frozen-gold main "$dep")" paid 'frozen-gold on main'
transact alice asset unfreeze frozen-gold "$dep"
eventually 120 has_decisions 1 gold
same "$(outcome frozen-gold frozen-gold gold "$dep")" paid 'frozen-gold after the unfreeze'
finish
