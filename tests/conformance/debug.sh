#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# debug.sh - `vtchain plugin debug` finds nothing in a sound plugin; with a fault
# planted it names the rule, the call, and what came before.
# shellcheck source=tests/system/cli_lib.sh
. "${VT_TEST_SRC_DIR:?run me with make check}/tests/system/cli_lib.sh"
# shellcheck source=tests/conformance/plant.sh
. "$VT_TEST_SRC_DIR/tests/conformance/plant.sh"

# finds NAME FAULT RULE WORDS...: in the answer, and the exit code is 1
finds()
{
    # shellcheck disable=SC2086
    plant "$1" "-DFAULT_$2" $good_link
    name=$1
    rule=$3
    shift 3
    expect 1 vtchain plugin debug "$name.so"
    has "$out" "$rule: " "$@"
    has "$err" "violates $rule"
}

for name in ring shelf sums tally notary herald; do
    # shellcheck disable=SC2086
    plant "$name" $good_link
    expect 0 vtchain plugin debug "$name.so"
    has "$out" "nothing found"
done

finds ring BORROWED R27 "in the call" "step(RECV from " "after" "create(member "
finds ring KEPTOUT R27 "uses what an earlier call had lent it"
finds ring UNLISTED R13 "effect 17 is not in its needs" "step(RECV" "    SYNC"
finds ring EARLY R36 "step(BUILT height" "SIGN role 1 at (" ", EARLY" \
    "step(START"
finds ring PROUD R26 "step(RECV" "returned -1"
finds ring NOLOG R17 "create(member"
finds ring EXPORT R1 "ring_helper"
case $out in *"in the call"*) fail "a file is judged in a call: $out" ;; esac
finds shelf ABORT R42 'get(space 0, key "lost")' "abort()"
finds sums BATCH R43 "verify_many("
finds tally FREE R44 "execute(gas "
finds notary LOOSE R45 "check_proof(idem "
finds herald HOARD R46 "put(event " ", 65536 bytes)" "after"

expect 1 vtchain plugin debug sums.so --calls 1 --json
same "$(json '.error | .rule + " " + .test')" "R43 a_batch_judges_like_one" \
    "the finding in JSON"
same "$(json '.error.before | length')" 1 "calls of --calls 1"
expect 4 vtchain plugin debug missing.so
has "$err" missing.so
finish
