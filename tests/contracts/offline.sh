#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# offline.sh - contract new, build and test: every step passes and fails as
# docs/contract-tests.md says, and bad input is named with its place.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"

build_vault
same "$(json '"\(.file) \(.interface.name)"')" "vault/build/vault.vtc Vault" \
    "the package"
same "$(json .package)" "$(sha256sum <vault/build/vault.vtc | cut -c1-64)" \
    "its id"

echo "== new"
expect 0 vtchain contract new "2 my-shop"
same "$(cat "2 my-shop/contract.ini" "2 my-shop/.gitignore")" \
    "$(printf '[contract]\nname = my_shop\nlanguage = javascript\n/build/')" \
    "the settings"
expect 0 sh -c 'cd "2 my-shop" && vtchain contract test'
has "$out" "3 tests passed"
refused 4 "is not empty" vtchain contract new vault
refused 2 "javascript" vtchain contract new other --language cobol
refused 4 "contract new DIR" vtchain contract build home

echo "== every step passes"
expect 0 vtchain contract test vault --json
same "$(json '"\(.passed) \(.failed) \(.tests[0].steps[0].gas_used > 0)"')" \
    "6 0 true" "the report: $out"
same "$(json '.tests[1].steps[1].logs[0]')" "about to refuse" "a step's logs"

echo "== assets with controls"
cp -R "$VT_TEST_SRC_DIR/tests/contracts/till" .
chmod -R u+w till
expect 0 vtchain contract test till
has "$out" "6 tests passed"
printf '%s\n' '["asset",{},"USD","freeze"]' '["issue",{},"USD","bob",5]' \
    '["control",{},"USD","freeze","bob"]' '["send",{"as":"bob","asset":"USD"},"carol",1]' >requests
expect 0 sh -c 'vtchain contract test till --serve <requests'
same "$(echo "$out" | jq -c '.error // (.result | length)' | xargs)" "64 0 0 sender_frozen" \
    "the replies"

echo "== every step can fail"
# The step, then what is reported as got.
cat >cases <<'END'
ask vault who => bob|"alice"
ask vault who => error Refused|success with the result "alice"
call vault refuse why|error Refused: why (contract.js:74)
call vault refuse why => error Other|error Refused: why (contract.js:74)
call vault refuse why => error Refused because|error Refused: why (contract.js:74)
event Put bob 1|["Put",{"owner":"bob","slot":12}]
event Put carol|["Put",{"owner":"bob","slot":12}]
event Other|["Put",{"owner":"bob","slot":12}]
events => 2|1
log anything|0 other lines
storage vault notes bob 12 => null|"x"
storage vault notes bob 13 => x|null
balance vault => 1|0
wait 1s => error Refused|success
END
printf 'deploy vault\ncall vault put bob 12 x\n' >failing.test
sed 's/|.*//; s/^/test\n/' cases >>failing.test
expect 1 vtchain contract test vault failing.test --json
same "$(json '.error.tests[].failure.got')" "$(sed 's/.*|//' cases)" "what came"
expect 1 vtchain contract test vault failing.test
has "$out" "failing.test:8: call vault refuse why" "expected  success" \
    "log       about to refuse"
has "$err" "14 of 14 tests failed"

echo "== malformed files"
while IFS='|' read -r step words; do
    printf 'deploy vault\n%s\n' "$step" >bad.test
    refused 4 "bad.test:2: $words" vtchain contract test vault bad.test
done <<'END'
cal vault put|unknown step 'cal'
call vault|write this step as `call NAME METHOD [ARG...]`
ask vault say "open|a quote or bracket is not closed
ask vault say x => two words|`=>` ends a step with one value
ask vault who --ass bob|`ask` has no option '--ass'
ask vault who --as|--as needs exactly one value
ask vault who --as mallory|there is no account 'mallory'
ask vault who --gas lots|--gas 'lots' is not a positive number
ask other who|no contract is called 'other'
ask vault who => 5|the expected value 5 is not of the type address
deploy alice|the name 'alice' is taken
storage vault notes bob => x|give the whole key of notes(address, int)
storage vault nope => x|there is no storage 'nope'
balance vault|write this step as `balance NAME => AMOUNT`
send bob 1 --asset GOLD|the test chain has the assets BVC and BVG
roles bob Admin|a role consists of
asset usd|symbol 'usd': use 1 to 16 of A-Z
asset USD thaw|controls 'thaw': name some of
control BVC freeze|after the asset, write freeze
control BVC melt bob|after the asset, write freeze
issue USD bob 5|the test chain has the assets BVC and BVG; register 'USD'
END
printf '\357\273\277deploy vault\r\n\task vault who => alice # me\r\n' >dos.test
expect 0 vtchain contract test vault dos.test
iconv -f UTF-8 -t UTF-16 dos.test >wide.test
expect 0 vtchain contract test vault wide.test
printf 'deploy vault\n# caf\351\n' >latin.test
refused 4 "latin.test:2: the text is not UTF-8" vtchain contract test vault latin.test
: >empty.test
refused 4 "has no steps" vtchain contract test vault empty.test

echo "== a folder is built again only if it changed"
expect 0 vtchain contract test vault dos.test
same "$err" "" "notes without a change"
cp -p vault/contract.js before.js
sed 's/return chain.caller;/return chain.address;/' before.js >vault/contract.js
touch -r before.js vault/contract.js
expect 1 vtchain contract test vault dos.test
has "$err$out" "building vault" 'got       "vault"'
echo 'syntax error here' >>vault/contract.js
refused 4 "contract.js:$(wc -l <vault/contract.js)" vtchain contract build vault
expect 1 test -e vault/build/vault.vtc

echo "== what a language's build program can say"
mkdir -p sdk/c fake
printf '[contract]\nlanguage = c\n' >fake/contract.ini
VTCHAIN_SDK_DIR=$work/sdk
export VTCHAIN_SDK_DIR
refused 1 "install the SDK for c" vtchain contract build fake
while IFS='|' read -r script status name words; do
    printf '#!/bin/sh\n%s\n' "$script" >sdk/c/build
    chmod +x sdk/c/build
    expect "$status" vtchain contract build fake --json
    same "$(json .error.code)" "$name" "$script"
    has "$(json .error.message)" "$words"
done <<'END'
echo 'run: apt install clang' >&2; exit 3|1|missing_tool|apt install clang
echo 'a.c:3: no such name'; exit 1|4|build_failed|a.c:3: no such name
kill -KILL $$|1|failed|signal 9
true|4|bad_input|build/code: No such file
echo text >"$2/code"|4|bad_code|rejects the code
head -c 5000000 /dev/zero >"$2/code"|4|bad_input|larger than 4194304 bytes
END
echo 'stored_values = checked' >>fake/contract.ini
refused 4 "larger than 4194304 bytes" vtchain contract build fake
printf '[contract]\nlanguage = c\nstored_values = copies\n' >fake/contract.ini
refused 4 "contract.ini:3: a change of a stored value is now stored" vtchain contract build fake
printf '[contract]\nlanguage = cobol\n' >fake/contract.ini
refused 4 "contract.ini:2" vtchain contract build fake
finish
