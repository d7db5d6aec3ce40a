#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# contract.sh - the auction's contract passes its scenarios, and agrees with a
# model in random histories. SEEDS lists their seeds.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
here=$VT_TEST_SRC_DIR/configs/apps/auction/tests

cp -R "$here/../contracts/auction" "$here/provider" .
chmod -R u+w auction provider
run vtchain contract test auction --json
[ "$(json .error.code)" != missing_tool ] || exit 77
same "$code" 0 "the scenarios: $out"

# Each bid leaves an hour, until the auction is a day over its five seconds.
{
    sed '/^test /,$d' auction/auction.test
    echo 'call house withdraw 1 --as bob'
    echo 'call house open L0SAMPLE400000001 {"currency": "BVC", "start": 1, "reserve": 1,' \
        '"step": 1, "seconds": 5, "extension": 3600} --as bob => 2'
    for price in $(seq 25); do
        printf 'call house bid 2 --value %s --as carol\nwait 3500s\n' "$price"
    done
    echo 'call house bid 2 --value 26 --as dave => error Ended'
} >overtime.test
expect 0 vtchain contract test auction overtime.test

# shellcheck disable=SC2086
python3 -B "$here/histories.py" ${SEEDS:-1 2 3 4} >histories.test || fail "the model failed"
expect 0 vtchain contract test auction histories.test
has "$out" "history with the seed"
finish
