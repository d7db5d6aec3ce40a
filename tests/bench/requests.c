/* SPDX-License-Identifier: Apache-2.0
 *
 * requests.c - the size of the state under a steady stream of request ids, as a
 * line of JSON after each million. It runs the ledger alone and in memory,
 * without signatures, and with a simulated clock.
 */
#include "base/bytes.h"
#include "ledger/request.h"
#include "modules/bank/bank.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/resource.h>

#define REQUESTS 5000000u
#define REPORT_EVERY 1000000u
#define BLOCK_TXS 1000u
/* The ledger then remembers the keys of 100 blocks, which take one day. */
#define BLOCK_MS 864000u
#define GENESIS_MS 1000000u /* of a box */

/* Request keys and random ids alternate. */
static void run_block(struct vt_ledger_box *box, uint32_t first,
                      struct vt_view payload)
{
    const struct vt_receipt *receipts;
    struct vt_state *next;
    struct vt_hash root;
    size_t count;

    box->gap_ms = BLOCK_MS - 1;
    vt_box_open(box);
    for (uint32_t id = first; id < first + BLOCK_TXS; id++) {
        struct vt_tx tx = {.version = VT_TX_VERSION_3,
                           .scheme = 1,
                           .guard = id % 2 == 0 ? VT_GUARD_REQUEST_KEY
                                                : VT_GUARD_RANDOM_ID,
                           .nonce = VT_TX_NO_NONCE,
                           .expires_ms = GENESIS_MS + box->height,
                           .kind = VT_TX_TRANSFER,
                           .sender = box->people[0],
                           .payload = payload};
        uint32_t code = VT_TX_NODE_FAILURE;

        vt_put_u32(tx.request_id.b, id);
        if (vt_exec_tx(box->exec, &tx, &code) != VT_OK || code != VT_TX_DONE) {
            ck_abort_msg("%s", vt_tx_code_text(code));
        }
    }
    ck_assert_int_eq(vt_exec_finish(box->exec, &next, &receipts, &count, &root),
                     VT_OK);
    vt_exec_free(box->exec);
    vt_state_unref(box->state);
    box->state = next;
}

static void report(const struct vt_state *state, uint32_t requests)
{
    struct rusage usage;
    uint64_t entries = 0;

    for (int ledger = 0; ledger < VT_LEDGER_COUNT; ledger++) {
        entries += vt_state_count(state, (enum vt_ledger_kind)ledger);
    }
    ck_assert_int_eq(getrusage(RUSAGE_SELF, &usage), 0);
    (void)printf("{\"requests\": %" PRIu32 ", \"entries\": %" PRIu64
                 ", \"peak_kib\": %ld}\n",
                 requests, entries, usage.ru_maxrss);
    (void)fflush(stdout);
}

START_TEST(every_request_runs)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_transfer transfer = {.amount = vt_amount_u64(1)};
    struct vt_ledger_box box;

    vt_box_begin(&box, NULL, 0);
    box.rules->version = VT_RULES_REQUEST_IDS;
    transfer.to = box.people[1];
    ck_assert_int_eq(vt_tx_transfer_encode(&transfer, &payload), VT_OK);
    for (uint32_t done = 0; done < REQUESTS;) {
        run_block(&box, done, vt_buf_view(&payload));
        done += BLOCK_TXS;
        if (done % REPORT_EVERY == 0) {
            report(box.state, done);
        }
    }
    vt_buf_fini(&payload);
    vt_box_end(&box);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("request id benchmark");
    TCase *tests = tcase_create("state");

    tcase_set_timeout(tests, 0);
    tcase_add_test(tests, every_request_runs);
    suite_add_tcase(suite, tests);
    return vt_suite_run(suite);
}
