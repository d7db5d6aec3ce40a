#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# fabric.sh - runs the code and the commands of docs/fabric.md on one node.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# block LANGUAGE NUMBER: that block of code in the page.
block()
{
    awk -v fence="\`\`\`$1" -v wanted="$2" '
        $0 == "```" { is_inside = 0 }
        is_inside { print }
        $0 == fence && ++count == wanted { is_inside = 1 }' \
        "$VT_TEST_SRC_DIR/docs/fabric.md"
}

expect 0 sh -ec "$(block sh 1)"
block js 1 >assets/contract.js
block text 1 >assets/assets.test
run vtchain contract build assets --json
[ "$(json .error.code)" != missing_tool ] || exit 77

make_indexed_net
start_node 1
ready 1
expect 0 sh -ec "$(block sh 2)"
has "$out" "2 tests passed"
alice=$(vtchain key address alice) bob=$(vtchain key address bob)
expect 0 cat all.json
same "$(json '.result | [length, (map(.id) | unique | length), .[0].id, .[-1].id] | join(" ")')" \
    "200 200 lot0-001 lot9-020" "the listing"
expect 0 cat bob.json
same "$(json '.result.items[] | "\(.id) \(.owner)"')" "lot3-007 $bob" "bob's assets"

history="$(block sh 3) --explorer $explorer"
expect 0 until_true 60 sh -c "$history | grep deleted"
expect 0 sh -c "$history --json"
same "$(json '[.items[] | .value.owner // .deleted] | join(" ")')" "true $bob $alice" \
    "the history"
same "$(json '"\(.complete_from) \(.covers_deployment)"')" "0 true" "its beginning"
finish
