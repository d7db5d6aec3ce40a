#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bitcoin.sh - the bitcoin adapter passes the conformance tests against litecoind.
# shellcheck source=tests/system/cli_lib.sh
. "${VT_TEST_SRC_DIR:?run me with make check}/tests/system/cli_lib.sh"
# shellcheck source=tests/conformance/ledgers/lib.sh
. "$VT_TEST_SRC_DIR/tests/conformance/ledgers/lib.sh"

port=$(reserve_ports)
mkdir litecoin
cat >litecoin/litecoin.conf <<END
regtest=1
listen=0
dnsseed=0
keypool=1
fallbackfee=0.0001
mempoolreplacement=1
[regtest]
connect=0
rpcport=$port
END
start_ledger litecoind -datadir=litecoin
await_ledger litecoin-cli -datadir=litecoin createwallet payer
expect 0 litecoin-cli -datadir=litecoin -generate 110

conforms bitcoin litecoin.sh "url = http://127.0.0.1:$port
    cookie_file = $work/litecoin/regtest/.cookie; ledger.hosts = 127.0.0.1:$port
    ledger.network = bip122:530827f38f93b43ed12af0b3ad25a288; ledger.coins = yes" collect
finish
