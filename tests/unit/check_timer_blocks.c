/* SPDX-License-Identifier: Apache-2.0
 *
 * check_timer_blocks.c - an idle chain makes a block for a due timer, and a
 * worker thread runs it. Regular empty blocks keep their pace.
 *
 * The linker replaces the notary's hook with one that sets a timer, and the
 * transfer's hook with one that checks its thread.
 */
#include "base/bytes.h"
#include "chain/driver/driver.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/notary/schema.h"
#include "net/loop.h"
#include "plugin/validate.h"
#include "support/rpc_probe.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

static uint64_t delay_ms;

vt_payload_hook transfer_unchecked __asm__("__real_vt_transfer_execute");
vt_payload_hook transfer_on_worker __asm__("__wrap_vt_transfer_execute");

/* A timer may call a virtual machine, whose calls are checked in this way. */
uint32_t transfer_on_worker(struct vt_exec *x, const struct vt_tx *tx,
                            const void *payload)
{
    vt_domain_check("test", "a timer", "pool");
    return transfer_unchecked(x, tx, payload);
}

uint32_t pay_later(struct vt_exec *x, const struct vt_tx *tx,
                   const void *payload) __asm__("__wrap_vt_notarize_execute");

uint32_t pay_later(struct vt_exec *x, const struct vt_tx *tx,
                   const void *payload)
{
    const struct vt_tx_transfer transfer = {.to = vt_address_black_hole,
                                            .amount = {100000000, 0}};
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    struct vt_timer timer = {.due_ms = (uint64_t)x->block.time_ms + delay_ms,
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

static void set_timer(uint64_t nonce)
{
    const struct vt_tx_notarize document = {.hash = {{1}}};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    ck_assert_int_eq(vt_tx_notarize_encode(&document, &payload), VT_OK);
    rpc_submit_final(
        solo_make_tx(rpc_node, 0, nonce, VT_TX_NOTARIZE, &payload));
}

START_TEST(a_due_timer_gets_a_block_also_after_a_restart)
{
    const struct solo_args args = {.chain = "rules = 2\n"};
    const struct timespec pause = {.tv_nsec = 20000000};

    delay_ms = 300;
    rpc_node = solo_start(&args);
    rpc_connect();
    for (long round = 1; round <= 2; round++) {
        set_timer((uint64_t)round - 1);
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

/* The node's clock has not announced this timer, because no final state has it.
 * The same holds on a node that catches up, or whose clock is behind. */
START_TEST(an_unannounced_timer_in_a_small_block_runs_on_a_worker)
{
    char rules[16];

    (void)snprintf(rules, sizeof rules, "rules = %d\n", _i);
    delay_ms = 0;
    rpc_node = solo_start(&(struct solo_args){.chain = rules});
    rpc_connect();
    set_timer(0);
    ck_assert_int_eq(burned(), 1);
    ck_assert_uint_eq(vt_validate_violations(), 0);
    rpc_tear_down();
}
END_TEST

/* ---- regular empty blocks ------------------------------------------------ */

/* It is so long that none becomes due after the first. */
#define INTERVAL_MS INT64_C(3600000)

/* The genesis is old, so the first regular block is due at once. */
static void start_paced(void)
{
    rpc_node = solo_start(&(struct solo_args){
        .chain = "rules = 4\nengines = evm\nempty_block_interval = 1h\n"});
    rpc_connect();
    do {
        rpc_good("chain.status", "{\"chain\":\"main\"}");
    } while (rpc_number("executed_height") == 0);
}

struct pace {
    struct vt_chain_status status;
    int64_t due_ms;
};

static void read_pace(void *out)
{
    struct pace *pace = out;

    vt_chain_get_status(solo_chain(rpc_node), &pace->status);
    pace->due_ms = solo_chain(rpc_node)->ctx.timer_ms;
}

static void receive_block(void *context)
{
    struct vt_chain *chain = context;
    struct vt_header header = {.version = VT_HEADER_VERSION,
                               .height = chain->ctx.tip.height + 1,
                               .exec_height = chain->ctx.tip.height,
                               .time_ms = vt_clock_wall_ms()};
    struct vt_block *block;

    ck_assert_int_eq(vt_block_make(&header, NULL, 0, &block, NULL), VT_OK);
    ck_assert_ptr_nonnull(vt_commit_have(&chain->pipe, block, VT_PEER_NONE));
    vt_block_unref(block);
}

/* Returns when the next empty block is due then. The clock moves first. */
static int64_t due_after_a_proposal(void)
{
    struct pace pace;

    (void)nanosleep(&(struct timespec){.tv_nsec = 5000000}, NULL);
    solo_on_chain(rpc_node, receive_block, solo_chain(rpc_node));
    solo_on_chain(rpc_node, read_pace, &pace);
    return pace.due_ms;
}

START_TEST(only_the_first_proposal_of_a_height_puts_the_next_block_off)
{
    start_paced();
    for (int round = 0; round < 2; round++) {
        struct pace before;
        int64_t due_ms;

        solo_blocks(rpc_node, 1);
        solo_on_chain(rpc_node, read_pace, &before);
        due_ms = due_after_a_proposal();
        ck_assert_int_gt(due_ms, before.due_ms);
        ck_assert_int_eq(due_after_a_proposal(), due_ms);
    }
    rpc_tear_down();
}
END_TEST

START_TEST(the_block_that_proves_some_work_does_not_end_its_pause)
{
    struct pace worked;
    struct pace pace;

    start_paced();
    rpc_submit_final(solo_make_asset(rpc_node, 0, 0, 0));
    solo_on_chain(rpc_node, read_pace, &worked);
    ck_assert_uint_eq(worked.status.paced_height, 2);
    ck_assert_int_eq(worked.due_ms,
                     worked.status.final_time_ms + 3 * INTERVAL_MS);
    solo_blocks(rpc_node, 1);
    solo_on_chain(rpc_node, read_pace, &pace);
    ck_assert_uint_eq(pace.status.paced_height, 2);
    ck_assert_int_eq(pace.due_ms, worked.due_ms);
    solo_blocks(rpc_node, 1);
    solo_on_chain(rpc_node, read_pace, &pace);
    ck_assert_uint_eq(pace.status.paced_height, 4);
    rpc_tear_down();
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/chain/timers");
    TCase *timers = tcase_create("timers");

    tcase_set_timeout(timers, 60);
    tcase_add_test(timers, a_due_timer_gets_a_block_also_after_a_restart);
    tcase_add_loop_test(
        timers, an_unannounced_timer_in_a_small_block_runs_on_a_worker, 2, 4);
    tcase_add_test(timers,
                   only_the_first_proposal_of_a_height_puts_the_next_block_off);
    tcase_add_test(timers,
                   the_block_that_proves_some_work_does_not_end_its_pause);
    suite_add_tcase(suite, timers);
    return vt_suite_run(suite);
}
