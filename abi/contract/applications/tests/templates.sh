#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# templates.sh - whatever `vtchain app new` writes passes its own tests, and a
# bad description is refused with its place.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
here=$VT_TEST_SRC_DIR/abi/contract/applications

expect 0 vtchain app new --list --json
same "$(json 'all(.title.zh and .title.en and .description.zh and .description.en)')" \
    true "both languages"
templates=$(json '.[].name' | grep -vx -e auction -e lending)
same "$(json 'length')" 10 "the number of templates"
for name in $templates; do
    expect 0 vtchain app new "$name" --template "$name"
    run vtchain contract test "$name/contracts/$name" --json
    [ "$(json .error.code)" != missing_tool ] || exit 77
    same "$code" 0 "the tests of $name: $out"
    expect 0 vtchain contract build "$name/contracts/$name" --json
    same "$(json '.interface.methods | all(.view or .name == "init" or .sentence.zh)')" \
        true "a sentence for each call of $name"
done
has "$(cat escrow/app.ini)" "release, refund, dispute"

same "$(grep -L vtchain.app.title ./*/web/app.js)" "" "pages that ignore the title"

echo "== a token has a symbol and a supply"
mkdir -p tea/build
expect 0 vtchain app new tea --template asset --symbol LEAF --supply '1 250.5'
has "$(cat tea/app.ini)" "init = LEAF" "symbol   = LEAF" "supply   = 1250.5"
expect 0 vtchain app new shares --template token --supply 40
has "$(cat shares/app.ini)" "init = 40"

echo "== an example is copied whole, with the kit and a new name"
for name in auction lending; do
    example=$VT_TEST_SRC_DIR/configs/apps/$name
    expect 0 vtchain app new "my-$name" --template "$name" --title 试点
    expect 0 diff -r -x build -x __pycache__ "$example/contracts" "my-$name/contracts"
    expect 0 cmp "$here/kit/kit.js" "my-$name/web/kit.js"
    expect 0 cmp "$example/web/app.js" "my-$name/web/app.js"
    has "$(tr -d ' ' <"my-$name/app.ini")" "name=my-$name" title=试点 "[contract."
    [ ! -e "my-$name/tests" ] || fail "$name has the project's tests"
done

echo "== a description becomes a contract that enforces it"
expect 0 vtchain app new register --describe "$here/example.json" --title 设备台账
has "$(cat register/app.ini)" 设备台账
cat >>register/contracts/registry/registry.test <<'END'

test values and rules
call registry createMachine {"model": "A", "price": "1", "bought": "2027-02-30", "state": "working"} => error BadValue
call registry createMachine {"model": "A\nB", "price": "1", "state": "working"} => error BadValue
call registry grantRole bob clerk
call registry createMachine {"model": "A", "price": "1", "state": "working"} --as bob => 1
call registry setMachineState 1 faulty --as bob => error NotAllowed
call registry setMachinePrice 1 2 => error NotAllowed
call registry setMachinePrice 1 2 --as bob
END
expect 0 vtchain contract test register/contracts/registry
same "$(grep -c setMachineModel register/contracts/registry/contract.js)" 0 "setters of a fixed field"
expect 0 python3 -B "$here/tests/descriptions.py" "$VT_TEST_BUILD_DIR/vtchain"

echo "== bad input"
# refused_with WORDS JQ-PROGRAM: for an edited copy of the example.
refused_with()
{
    jq "$2" "$here/example.json" >bad.json
    refused 4 "$1" vtchain app new bad --describe bad.json
}
refused_with "bad.json: records[0]: fields[1]: type: 'money' is not" '.records[0].fields[1].type = "money"'
refused_with "create[0]: 'boss' is not" '.records[0].create = ["boss"]'
refused_with "unknown key 'feilds'" '.records[0].feilds = []'
refused_with "'model' is used twice" '.records[0].fields[1].name = "model"'
refused_with "must start with a-z" '.records[0].name = "设备"'
refused_with "'owner' is built in" '.roles += ["owner"]'
refused_with "has a method setABC too" '.records = [
    {name: "a", fields: [{name: "bC", type: "text"}]},
    {name: "aB", fields: [{name: "c", type: "text"}]}]'
refused_with "have 272 values in all" '.records = [range(2) | {name: "r\(.)", fields: [
    range(8 + .) | {name: "f\(.)", type: "choice", values: [range(16) | "v\(.)"]}]}]'
refused 2 "there is no template 'shop'" vtchain app new bad --template shop
refused 2 "only the templates counter and token" vtchain app new bad --template vote --language go
refused 4 "start a comment" vtchain app new bad --title "Shop #1"
refused 4 "a symbol has" vtchain app new bad --template asset --symbol 1UP
refused 4 "supply '0.5'" vtchain app new bad --template token --supply 0.5
refused 2 "only the template asset" vtchain app new bad --template token --symbol UP
refused 4 "is not empty" vtchain app new vote --template vote
[ ! -e bad ] || fail "a refusal left a folder"
finish
