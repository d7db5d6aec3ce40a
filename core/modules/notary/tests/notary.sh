#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# notary.sh - the commands and methods of the notary on a real node.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

start_single_node
seq 100000 >contract.pdf
hash=$(sha256sum contract.pdf | cut -c 1-64)
expect 1 vtchain notary show contract.pdf
has "$err" "$hash" "no such document"

# The examples run as printed. `verify` reads what `show` printed before it.
vtchain help notary --json | jq -r '.commands[].example' >examples
while read -r example; do
    expect 0 sh -c "$example"
    cp out.txt proof.json
done <examples
has "$out" "$hash"

expect 1 vtchain notary add "$hash" --key bob --json
same "$(json '.error | [.code, .node.code] | join(" ")')" \
    "already_recorded -32000" "a second record is refused before any block"
expect 0 vtchain notary show "$hash" --json
same "$(json '.value | .sender + " " + .note')" \
    "$(vtchain key address alice) Signed lease" "the first record"

vtchain notary show "$hash" --proof >proof.json
echo >>contract.pdf
expect 1 vtchain notary verify contract.pdf proof.json --genesis main.ini
has "$err" "for another entry"

call_rpc rpc.discover '{}'
has "$out" '"notary.get"' '"notary.list"' '"notarize_transaction"'
finish
