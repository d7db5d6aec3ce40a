/* SPDX-License-Identifier: Apache-2.0
 *
 * check_timer_blocks.c - an idle chain makes a block for a due timer.
 *
 * No module sets timers yet, so the linker puts a hook that does in place of
 * the notary's.
 */
#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/notary/schema.h"
#include "support/rpc_probe.h"

#include <stdlib.h>
#include <time.h>

#define DELAY_MS 300u

uint32_t pay_later(struct vt_exec *x, const struct vt_tx *tx,
                   const void *payload) __asm__("__wrap_vt_notarize_execute");

uint32_t pay_later(struct vt_exec *x, const struct vt_tx *tx,
                   const void *payload)
{
    const struct vt_tx_transfer transfer = {.to = vt_address_black_hole,
                                            .amount = {100000000, 0}};
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    struct vt_timer timer = {.due_ms = (uint64_t)x->block.time_ms + DELAY_MS,
                             .sender = tx->sender,
                             .kind = VT_TX_TRANSFER};
    uint32_t code;

    (void)payload;
    (void)vt_tx_transfer_encode(&transfer, &bytes);
    timer.payload = vt_buf_view(&bytes);
    code = vt_timer_set(x, &timer);
    vt_buf_fini(&bytes);
    return code;
}

static long burned(void)
{
    rpc_good("chain.status", "{\"chain\":\"main\"}");
    return strtol(rpc_field("burned"), NULL, 10);
}

START_TEST(a_due_timer_gets_a_block_also_after_a_restart)
{
    const struct solo_args args = {.chain = "rules = 2\n"};
    const struct timespec pause = {.tv_nsec = 20000000};

    rpc_node = solo_start(&args);
    rpc_connect();
    for (long round = 1; round <= 2; round++) {
        const struct vt_tx_notarize document = {.hash = {{1}}};
        struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

        ck_assert_int_eq(vt_tx_notarize_encode(&document, &payload), VT_OK);
        rpc_submit_final(solo_make_tx(rpc_node, 0, (uint64_t)round - 1,
                                      VT_TX_NOTARIZE, &payload));
        if (round == 2) {
            vt_client_free(rpc_client);
            solo_restart(rpc_node);
            rpc_connect();
        }
        while (burned() < round) {
            (void)nanosleep(&pause, NULL);
        }
        ck_assert_int_eq(burned(), round);
    }
    rpc_tear_down();
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/chain/timers");
    TCase *timers = tcase_create("timers");

    tcase_set_timeout(timers, 60);
    tcase_add_test(timers, a_due_timer_gets_a_block_also_after_a_restart);
    suite_add_tcase(suite, timers);
    return vt_suite_run(suite);
}
