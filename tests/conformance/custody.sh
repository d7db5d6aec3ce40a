#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# custody.sh - the template of a settlement adapter passes every test against
# its toy ledger, and each fault edited into it fails the test that is there for
# it. An adapter without anchors is checked too, and refused by a node.
# shellcheck source=tests/system/cli_lib.sh
. "${VT_TEST_SRC_DIR:?run me with make check}/tests/system/cli_lib.sh"
# shellcheck source=tests/conformance/plant.sh
. "$VT_TEST_SRC_DIR/tests/conformance/plant.sh"

expect 0 vtchain plugin new settlement toy
host=127.0.0.1:$(reserve_ports)
python3 toy/ledger.py serve "${host#*:}" 2>ledger.log &
ledger=$!
trap 'kill $ledger; rm -rf "$work"' EXIT
curl -s --retry 60 --retry-delay 1 --retry-connrefused --noproxy '*' \
    -d 'toy:1 tip' "http://$host/" >/dev/null || fail "no ledger: $(cat ledger.log)"

# curl starts much faster than the template's own command.
cat >drive <<END
curl -sf --noproxy '*' -d "toy:1 \$*" http://$host/ | sed 's/^ok //; s/ *end\$//'
END
options="url = http://$host/; ledger.hosts = $host; ledger.command = sh drive"

# build SED-PROGRAM: the template with these edits, as ./toy.so
build()
{
    sed -e "$1" toy/toy.c >edited.c
    [ -z "$1" ] || ! cmp -s toy/toy.c edited.c || fail "no effect: $1"
    # shellcheck disable=SC2086
    $VT_TEST_CC -std=gnu11 -shared -fPIC -fvisibility=hidden -w $good_link \
        -I"$VT_TEST_SRC_DIR/abi" edited.c -o toy.so || fail "cannot compile: $1"
    chmod 755 toy.so
}

# caught TEST WORDS SED-PROGRAM
caught()
{
    build "$3"
    expect 1 vtchain plugin check --conformance toy.so --options "$options" --test "$1"
    has "$out" "$2"
}

# results RESULT: the tests of the last run that had this result
results()
{
    json "[.files[0].tests[] | select(.result == \"$1\") | .test] | join(\" \")"
}

# ---- without a fault --------------------------------------------------------

build ''
expect 0 vtchain plugin check --conformance toy.so --options "$options" --json
same "$(results skip)" "reports_a_stray pays_a_batch replaces_a_batch_after_a_raise \
shows_what_is_in_no_block collects_a_plain_transfer" "skipped tests with a ledger"
expect 0 vtchain plugin check --conformance toy.so --json
has "$(results pass)" believes_no_garbage_from_the_node a_proof_is_of_one_block
has "$(results skip)" pays_a_payout_once
expect 0 env VT_PLUGIN_PATH="$PWD" vtchain plugin info toy
has "$out" "offers vt.settlement/1" "settles: deposits, withdrawals, anchors"

expect 1 vtchain plugin check --conformance toy.so --options 'ledger.host = a' \
    --test opens_without_the_outside_node
has "$out" "did you mean" hosts
expect 1 vtchain plugin check --conformance toy.so --test pays_a_payout_once \
    --options "url = http://$host/; ledger.command = sh drive"
has "$out" "check ledger.hosts"
expect 1 vtchain plugin check --conformance toy.so --test pays_a_payout_once \
    --options "${options%sh drive}false"
has "$out" "ledger.command \`false fund\` failed"

# ---- without anchors --------------------------------------------------------

build 's/\.anchors = &anchors/.anchors = NULL/'
expect 0 vtchain plugin check --conformance toy.so --json
has "$(results pass)" stands_the_end_of_memory
has "$(results skip)" a_proof_is_of_one_block
expect 0 vtchain dev --keep net --nodes 1 --port $((${host#*:} + 1)) --for 1ms --no-web
sed -i "s|^path .*|path = $work|" net/node1/node.ini
for isolation in none process; do
    cp net/node1/node.ini net/node1/edited.ini
    printf '[settlements]\nbank = toy\n[settlement.bank]\nurl = x\nisolation = %s\n' \
        "$isolation" >>net/node1/edited.ini
    run vtchain node net/node1/edited.ini --check
    has "$err" edited.ini: "toy has no anchors" "vtchain settlement operate"
done
run vtchain config check net/node1/edited.ini
has "$out$err" "toy has no anchors"

# ---- faults that need no ledger ---------------------------------------------

key='hash(ad, args->secret, sizeof args->secret, ad->key);'
caught opens_without_the_outside_node "asks the outside node in open" \
    "s/$key/& post(ad, \"tip\", err);/"
caught opens_without_the_outside_node "R27: " \
    "s/$key/& ad->next = args->network;/
     s/return key->write(/ad->answer[0] = *ad->next; &/"
caught opens_without_the_outside_node "wrote 97 bytes" \
    's/write(key, ad->key, DIGITS)/write(key, ad->key, 97)/'
caught derives_its_key_from_the_secret "gives another key" \
    "s/$key/& sprintf(ad->key + 56, \"%08x\", getpid());/
     s/^#include <string.h>/&\n#include <unistd.h>/"
caught derives_its_key_from_the_secret "differ in byte 16" \
    's/sizeof args->secret/16/'
caught gives_back_what_it_takes "blocks of memory" \
    '/^static void custody_close/,/^}/s/free(ad);//'
caught stands_the_end_of_memory "died of signal" 's/if (ad == NULL)/if (0)/'
caught fails_while_the_node_is_away "tip succeeds" \
    '/^static vt_status custody_tip/,/^}/s/: status;/: VT_OK;/'
caught fails_while_the_node_is_away "does not stop asking" \
    's/status = ad->net->ask(.*/do { & } while (status != VT_OK);/'
caught fails_while_the_node_is_away "keeps " \
    's/append(body, .*/& ad->next = malloc(1);/'
caught believes_no_garbage_from_the_node "although no ledger has answered" \
    's/return ad->next != NULL && strcmp(ad->next, "end") == 0/return 1/'
caught believes_no_garbage_from_the_node "scan succeeds" \
    's/out->is_reorganised && ad->next != NULL/out->is_reorganised/'
caught refuses_impossible_vaults "a threshold of 0" 's/vault->threshold == 0 || //'
caught survives_hostile_arguments "died of signal" \
    's/if (amount >> 55 != 0) {/& abort();/'

# ---- faults that only a ledger shows ----------------------------------------

caught operators_agree_on_deposits "different results from address" \
    's/(void)snprintf(out->memo.*/& strcat(out->memo, ad->key);/'
caught operators_agree_on_deposits "have the same id" \
    's/event->id.ptr = (const uint8_t \*)transfer->id/event->id.ptr = transfer->to/'
caught operators_agree_on_deposits "into a vault's own slot" \
    's/event->slot = (uint32_t)transfer->memo/event->slot = vault->first_slot/'
caught operators_agree_on_deposits "another kind, amount or token" \
    's/put_amount(transfer->amount/& * 10/'
caught operators_agree_on_deposits "after put failed" \
    's/VT_OK : put(ctx, &event)/VT_OK : (put(ctx, \&event), VT_OK)/'
caught ties_an_address_to_its_vault "another threshold" \
    's/first_slot, vault->threshold)/first_slot, 2)/'
caught notices_a_reorganisation "a reorganisation has replaced" \
    's/strcmp(parent, expected) != 0/0/'
caught notices_a_reorganisation "another id after it was mined again" \
    's/read_hex(ad, transfer.id);/& memcpy(transfer.id, ad->answer + 3, 8);/'
caught pays_only_with_enough_signatures "returns VT_OK, not VT_E_STATE" \
    's/first_slot, vault->threshold)/first_slot, 1)/'
caught pays_a_payout_once "the recipient has 50000000, not 25000000" \
    's/payout->number, to, amount/payout->number + payout->rate, to, amount/'
caught sweeps_into_another_vault "audit finds 0" \
    's/name_vault(ad, payout->to_vault/name_vault(ad, payout->vault/'
caught fails_cleanly_in_the_middle_of_a_call "scan gives a wrong result" \
    '/^static vt_status custody_scan/,/^}/s/return status == VT_OK ? read_end.*/return status;/'

expect 1 vtchain plugin debug toy.so --options "$options"
has "$out$err" "(operator "
finish
