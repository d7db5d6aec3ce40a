#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# api_submit.sh - POST /submit gives each transaction its own verdict, and keeps
# to rights, rates and limits.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

# pack HEX...: writes the file body.
pack()
{
    python3 -c 'import sys
for raw in map(bytes.fromhex, sys.argv[1:]):
    sys.stdout.buffer.write(len(raw).to_bytes(4, "little") + raw)' "$@" >body
}

# signed AMOUNT NONCE
signed()
{
    with_token shop tx send "$bob" "$1" --nonce "$2" --key alice --dry-run --json | jq -r .raw
}

post()
{
    fetch /submit/main --data-binary @body -H "$(bearer "$1")"
}

bob_has()
{
    with_token shop account show "$bob" --json | satisfies "any(.balances[]; .amount == \"$1\")"
}

make_chain pbft 1
set_option "$net/main.ini" channel access listed
set_option "$ini" api expose on
use_https 1
start_node 1
eventually 60 responds 200 /ready
new_token shop main:read+submit
new_token reader main:read
new_token slow main:all --rate 2

first=$(signed 1 0)
second=$(signed 2 1)
forged=$(signed 4 2 | sed 's/.\{16\}$/0123456789abcdef/')
pack "$first" "$forged" 00ff "$second"
expect 0 responds 404 /submit/main --data-binary @body
expect 0 responds 403 /submit/main --data-binary @body -H "$(bearer reader)"
expect 0 responds 404 /submit/other --data-binary @body -H "$(bearer shop)"
expect 0 responds 405 /submit/main -H "$(bearer shop)"
expect 0 post shop
same "$(json '[.count, (.refused[] | .index, .count, .code)] | join(" ")')" \
    "4 1 1 bad_signature 2 1 bad_encoding" "the verdicts in $out"
eventually 60 bob_has 3

echo "== a repeated batch pays nothing twice"
pack "$first" "$second"
expect 0 post shop
same "$(json '[.refused[] | .count, .code] | join(" ")')" "2 replay" "the verdicts in $out"

echo "== limits"
# shellcheck disable=SC2046
pack $(seq 1024 | sed 's/.*/00/')
expect 0 post slow
same "$(json '[.count, .refused[0].code, .refused[-1].code] | join(" ")')" \
    "1024 bad_encoding rate_limit" "a batch above the rate"
printf '\001\000\000\000\000' >>body
expect 0 responds 400 /submit/main --data-binary @body -H "$(bearer shop)"
pack "$(signed 8 2)"
printf '\011\000' >>body
expect 0 responds 400 /submit/main --data-binary @body -H "$(bearer shop)"
expect 0 with_token shop tx send "$bob" 16 --nonce 2 --key alice
eventually 60 bob_has 19
stop_node TERM 1
same "$node_code" 0 "exit code of the node"
finish
