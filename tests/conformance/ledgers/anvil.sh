#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# anvil.sh - the `ledger.command` for the anvil at $ETH_RPC_URL.
set -eu

# The first of anvil's unlocked accounts.
payer=0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266

# A rollback forgets transactions, so they are sent again after an empty block.
reorganise()
{
    tip=$(cast block-number)
    raw=$(for height in $(seq $(($1 + 1)) "$tip"); do
        for id in $(cast block "$height" --json | jq -r '.transactions[]'); do
            cast tx "$id" --raw
        done
    done)
    cast rpc anvil_rollback $((tip - $1))
    cast rpc evm_mine
    for transaction in $raw; do
        cast publish --async "$transaction"
    done
}

case $1 in
fund) cast rpc anvil_setBalance "0x$2" 0x8ac7230489e80000 ;;
deposit) cast send --async --unlocked --from $payer --value "$4" "$2" ${3:+'deposit(uint32)' "$3"} ;;
mine) cast rpc evm_mine ;;
reorganise) reorganise "$2" ;;
address) cast wallet new --json | jq -r '.[0].address' ;;
balance) cast balance "$2" ;;
*) exit 2 ;;
esac
