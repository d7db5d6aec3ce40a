#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# litecoin.sh - the `ledger.command` for a litecoind on regtest, whose data is in
# ./litecoin and whose wallet has mature coins.
set -eu

cli()
{
    litecoin-cli -datadir=litecoin "$@"
}

case $1 in
fund) ;; # the vault pays the fee
deposit) cli sendtoaddress "$2" "$(printf %d.%08d $(($4 / 100000000)) $(($4 % 100000000)))" ;;
mine) cli generatetoaddress 1 "$(cli getnewaddress)" ;;
reorganise) cli invalidateblock "$(cli getblockhash $(($2 + 1)))" ;;
address) cli getnewaddress ;;
balance) cli getreceivedbyaddress "$2" | jq '. * 100000000 | round' ;;
*) exit 2 ;;
esac
