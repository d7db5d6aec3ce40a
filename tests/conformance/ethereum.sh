#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# ethereum.sh - the ethereum adapter passes the conformance tests against anvil.
# shellcheck source=tests/system/cli_lib.sh
. "${VT_TEST_SRC_DIR:?run me with make check}/tests/system/cli_lib.sh"
# shellcheck source=tests/conformance/ledgers/lib.sh
. "$VT_TEST_SRC_DIR/tests/conformance/ledgers/lib.sh"

port=$(reserve_ports)
export ETH_RPC_URL="http://127.0.0.1:$port"
start_ledger anvil --host 127.0.0.1 --port "$port" --quiet
await_ledger cast block-number

conforms ethereum anvil.sh "url = $ETH_RPC_URL; ledger.hosts = 127.0.0.1:$port
    ledger.network = eip155:31337; ledger.decimals = 18
    ledger.locator = 1111111111111111111111111111111111111111" batches
finish
