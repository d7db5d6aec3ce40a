# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# lib.sh - what the writer and the reader of keys.tar.xz share; sourced after
# ../lib.sh. An account has the name of its original key.
#
#   account      main         gold          silver
#   on-main      key main-1
#   on-gold                   key gold-1
#   split        key main-2   key gold-2
#   alike        key common   key common
#   frozen-main  DEP frozen
#   frozen-gold               DEP frozen

chains='main gold silver'
rotated='on-main on-gold split alike'
frozen='frozen-main frozen-gold'
new_keys='main-1 main-2 gold-1 gold-2 common'

# address_of NAME: the key's own address, even after it has taken an account over.
address_of()
{
    sed -n "s/^$1 //p" addresses
}

# outcome ACCOUNT KEY CHAIN [ASSET]: pays bob, and prints `paid` or the error.
outcome()
{
    on_node 1 tx send "$(address_of bob)" 1 ${4:+"$4"} --account "$(address_of "$1")" \
        --key "$2" --chain "$3" --timeout 60s --json | jq -r '.error.code // "paid"'
}

# Tries each account's original key and every new key on each chain. The main
# chain comes first, because a payment there publishes the key that signs it.
list_spenders()
{
    for chain in $chains; do
        for account in $rotated; do
            for key in "$account" $new_keys; do
                echo "$chain $account $key $(outcome "$account" "$key" "$chain")"
            done
        done
    done
    for chain in main gold; do
        for account in $frozen; do
            echo "$chain $account $account" \
                "$(outcome "$account" "$account" "$chain" "$(address_of alice)/DEP")"
        done
    done
}

list_balances()
{
    for chain in $chains; do
        while read -r name address; do
            on_node 1 account show "$address" --chain "$chain" --json |
                jq -r --arg row "$chain $name" '.balances[] | "\($row) \(.symbol) \(.amount)"'
        done <addresses
    done | sort
}
