/* SPDX-License-Identifier: Apache-2.0
 *
 * check_timers.c - timers share a block, and are kept if they fail. A block has
 * 50 million gas for timers.
 */
#include "ledger/timer.h"
#include "modules/contracts/kept.h"
#include "modules/contracts/tests/harness.h"
#include "modules/governance/internal.h"

#define DUE_MS 2000000
enum { A, B, C };

/* The modules that guard calls are optional, so this one stands in for them. */
static const struct vt_refusal *refusal_of_b;
static int is_guard_faulty;
vt_guard_call_hook guard_call __asm__("__wrap_vt_exec_guard_call");

const struct vt_refusal *guard_call(struct vt_exec *x,
                                    const struct vt_address *caller,
                                    const struct vt_address *callee,
                                    struct vt_view method)
{
    (void)method;
    if (is_guard_faulty) {
        vt_kept_timer_save(
            x->store, caller, 0, 0,
            &(struct vt_kept_timer){.reason = VT_OBSTACLE_PAUSED,
                                    .retries = VT_TIMER_RETRIES_MAX + 1});
    }
    return vt_address_eq(callee, &h.contracts[B]) ? refusal_of_b : NULL;
}

static void deploy_as(uint32_t owner, int contract)
{
    const struct vt_hash code = upload_package(usual_interface, "code");

    ck_assert_uint_eq(invoke(owner, VT_INVOKE_DEPLOY, contract, &code, ""),
                      VT_TX_DONE);
}

/* Account 0 owns A, and account 1 owns B. tick(1...) notes its input, and
 * tick(2...) uses up all its gas. */
static void begin(uint32_t version)
{
    harness_begin();
    refusal_of_b = NULL;
    is_guard_faulty = 0;
    h.box.rules->version = version;
    deploy_as(0, A);
    deploy_as(1, B);
    h.scripts[1] = "input []";
    h.scripts[2] = "trap";
}

/* Sets timers for tick(argument), due some milliseconds after DUE_MS. */
static void schedule(int contract, uint32_t count, uint32_t argument,
                     uint32_t gas, uint32_t later_ms)
{
    while (count > 0) {
        struct vt_buf script = VT_BUF_INIT(4096);

        for (uint32_t i = 0; i < 50 && count > 0; i++, count--) {
            (void)vt_buf_printf(&script, "schedule [%u,['tick',%u],%u]\n",
                                DUE_MS + later_ms, argument, gas);
        }
        h.scripts[0] = vt_buf_text(&script);
        ck_assert_uint_eq(
            invoke(0, VT_INVOKE_CALL, contract, NULL, "['run',0]"), VT_TX_DONE);
        ck_assert_ptr_null(strchr(vt_buf_text(&h.answers), '!'));
        h.scripts[0] = NULL;
        vt_buf_fini(&script);
    }
}

/* Makes the first block in which they are all due. */
static void reach_due_time(void)
{
    h.box.gap_ms = DUE_MS / 2;
    idle();
}

static uint32_t ticks_in_block(void)
{
    uint32_t count = 0;

    for (const char *at = vt_buf_text(&h.answers);
         (at = strstr(at, "\"tick\"")) != NULL; at++) {
        count++;
    }
    return count;
}

static void manage(int contract, enum vt_manage_act act)
{
    const struct vt_tx_manage p = {.act = act,
                                   .contract = h.contracts[contract]};

    ck_assert_uint_eq(submit((uint32_t)contract, VT_TX_MANAGE, &p), VT_TX_DONE);
}

static uint32_t control(uint32_t who, enum vt_timer_act act, uint64_t id,
                        uint64_t fee_max)
{
    const struct vt_tx_timer_control p = {act, h.contracts[A], id,
                                          vt_amount_u64(fee_max)};

    return submit(who, VT_TX_TIMER_CONTROL, &p);
}

/* The record of one of A's timers; all zero if it is not kept. */
static struct vt_kept_timer kept(uint64_t id)
{
    struct vt_kept_timer timer = {0};
    uint64_t due_ms = 0;

    (void)vt_contract_timer_get(h.box.state, &h.contracts[A], id, &due_ms);
    (void)vt_kept_timer_get(h.box.state, &h.contracts[A], due_ms, id, &timer);
    return timer;
}

static struct vt_last_timer last_timer(void)
{
    struct vt_last_timer last;

    ck_assert_int_eq(vt_last_timer_get(h.box.state, &h.contracts[A], &last),
                     VT_OK);
    return last;
}

#define EXPECT_IDLE_CHAIN() ck_assert_int_eq(vt_timers_next(h.box.state), 0)

/* ---- sharing ------------------------------------------------------------- */

START_TEST(heavy_timers_hold_up_others_only_under_version_2)
{
    for (uint32_t version = 2; version <= 3; version++) {
        begin(version);
        schedule(A, 20, 2, 20000000, 0);
        schedule(B, 100, 1, 10000, 1);
        reach_due_time();
        ck_assert_uint_eq(ticks_in_block(), version == 2 ? 0 : 100);
        harness_end();
    }
}
END_TEST

START_TEST(one_owners_contracts_share_a_block_too)
{
    begin(3);
    deploy_as(0, C);
    schedule(A, 20, 2, 20000000, 0);
    schedule(C, 100, 1, 10000, 1);
    reach_due_time();
    ck_assert_uint_eq(ticks_in_block(), 100);
    harness_end();
}
END_TEST

START_TEST(many_contracts_get_their_owner_no_larger_share)
{
    begin(3);
    for (uint32_t i = 0; i < 12; i++) {
        struct vt_tx_contract seal = {.act = VT_CONTRACT_SEAL};

        deploy_as(0, C);
        seal.contract = h.contracts[C];
        ck_assert(i % 2 == 0 || submit(0, VT_TX_CONTRACT, &seal) == VT_TX_DONE);
        schedule(C, 2, 2, 20000000, 0);
    }
    schedule(B, 100, 1, 10000, 1);
    reach_due_time();
    ck_assert_uint_eq(ticks_in_block(), 100);
    harness_end();
}
END_TEST

START_TEST(small_timers_share_the_limit_on_their_number)
{
    begin(3);
    h.scripts[2] = "";
    schedule(A, 2 * VT_TIMERS_PER_BLOCK, 2, 10000, 0);
    schedule(B, VT_TIMERS_PER_BLOCK, 1, 10000, 1);
    reach_due_time();
    ck_assert_uint_ge(ticks_in_block(), VT_TIMERS_PER_BLOCK / 2 - 4);
    ck_assert_uint_le(ticks_in_block(), VT_TIMERS_PER_BLOCK / 2);
    harness_end();
}
END_TEST

/* Both the other owner and its own owner always have small timers waiting. */
START_TEST(a_timer_that_needs_a_whole_block_gets_one)
{
    uint32_t ticks = 0;

    begin(3);
    deploy_as(0, C);
    h.scripts[2] = "";
    schedule(B, 3 * VT_TIMERS_PER_BLOCK, 2, 10000, 0);
    schedule(C, 3 * VT_TIMERS_PER_BLOCK, 2, 10000, 0);
    schedule(A, 1, 1, 50000000, 1);
    h.box.gap_ms = DUE_MS / 2;
    for (uint32_t i = 0; i < 3; i++) {
        idle();
        ticks += ticks_in_block();
    }
    ck_assert_uint_eq(ticks, 1);
    ck_assert_int_ne(vt_timers_next(h.box.state), 0);
    harness_end();
}
END_TEST

START_TEST(timers_of_version_2_keep_their_order_after_the_upgrade)
{
    begin(2);
    schedule(A, 1, 12, 10000, 2);
    schedule(A, 1, 10, 10000, 0);
    schedule(A, 1, 19, 10000, 0);
    h.box.rules->version = 3;
    schedule(A, 1, 11, 10000, 0);
    ck_assert_uint_eq(run("cancel [3]"), VT_TX_DONE);
    ck_assert_int_eq(vt_timers_next(h.box.state), DUE_MS);
    reach_due_time();
    EXPECT_ANSWERS("['tick',10]\n['tick',11]\n['tick',12]\n");
    EXPECT_IDLE_CHAIN();
    harness_end();
}
END_TEST

START_TEST(a_backlog_of_version_2_is_migrated_in_steps)
{
    const uint32_t count = VT_TIMERS_MIGRATED_PER_BLOCK + 1;
    uint32_t ticks = 0;

    begin(2);
    schedule(A, count, 1, 10000, 0);
    h.box.rules->version = 3;
    reach_due_time();
    ck_assert_uint_eq(ticks_in_block(), 0);
    while (vt_timers_next(h.box.state) != 0) {
        idle();
        ck_assert_uint_gt(ticks_in_block(), 0);
        ticks += ticks_in_block();
    }
    ck_assert_uint_eq(ticks, count);
    harness_end();
}
END_TEST

/* ---- keeping ------------------------------------------------------------- */

START_TEST(a_pause_loses_timers_only_under_version_2)
{
    for (uint32_t version = 2; version <= 3; version++) {
        begin(version);
        schedule(A, 1, 12, 10000, 2);
        schedule(A, 1, 10, 10000, 0);
        schedule(A, 1, 11, 10000, 1);
        schedule(A, 1, 13, 10000, DUE_MS / 2);
        manage(A, VT_MANAGE_PAUSE);
        reach_due_time();
        EXPECT_ANSWERS("");
        ck_assert_uint_eq(kept(1).reason,
                          version == 2 ? 0 : VT_OBSTACLE_PAUSED);
        ck_assert_int_eq(vt_timers_next(h.box.state), DUE_MS + DUE_MS / 2);
        h.box.gap_ms = DUE_MS;
        manage(A, VT_MANAGE_RESUME);
        EXPECT_ANSWERS(version == 2 ? "['tick',13]\n"
                                    : "['tick',10]\n['tick',11]\n"
                                      "['tick',12]\n['tick',13]\n");
        ck_assert_uint_eq(kept(1).id, 0);
        EXPECT_IDLE_CHAIN();
        harness_end();
    }
}
END_TEST

#define VERSION_2(methods)                                                     \
    "{'name':'B','data_version':2,'methods':[" methods "]}"
#define TICK(flags, type)                                                      \
    "{'name':'tick'," flags "'params':[{'name':'n','type':'" type "'}]}"
#define MIGRATE "{'name':'migrate','params':[{'name':'s','type':'int32'}]}"

static uint32_t upgrade(const char *interface, const char *input)
{
    const struct vt_hash code = upload_package(interface, "code");

    return invoke(0, VT_INVOKE_UPGRADE, A, &code, input);
}

START_TEST(an_upgrade_cannot_strand_a_timer)
{
    static const char *const breaking[] = {
        VERSION_2(""), VERSION_2(TICK("", "bool")),
        VERSION_2(TICK("'view':true,", "int32")),
        "{'name':'B','methods':[{'name':'migrate'}]}"};

    for (int is_kept = 0; is_kept <= 1; is_kept++) {
        begin(3);
        schedule(A, 1, 10, 10000, 0);
        if (is_kept) {
            manage(A, VT_MANAGE_PAUSE);
            reach_due_time();
            ck_assert_uint_eq(kept(1).reason, VT_OBSTACLE_PAUSED);
        }
        for (size_t i = 0; i < sizeof breaking / sizeof *breaking; i++) {
            ck_assert_uint_eq(upgrade(breaking[i], ""), VT_TX_INCOMPATIBLE);
            ck_assert_ptr_nonnull(strstr(output(), "timer 1 would fail"));
        }
        h.scripts[3] = "cancel [1]";
        ck_assert_uint_eq(is_kept
                              ? upgrade(VERSION_2(TICK("", "int")), "")
                              : upgrade(VERSION_2(MIGRATE), "['migrate',3]"),
                          VT_TX_DONE);
        ck_assert_uint_eq(kept(1).id, (uint64_t)is_kept);
        harness_end();
    }
}
END_TEST

START_TEST(a_retry_overtakes_no_timer_of_the_same_pause)
{
    struct vt_buf retry = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf resume = VT_BUF_INIT(VT_TX_MAX);

    begin(3);
    for (uint32_t i = 0; i < 3; i++) {
        schedule(A, 1, 10 + i, 10000, i);
    }
    manage(A, VT_MANAGE_PAUSE);
    reach_due_time();
    (void)vt_tx_timer_control_encode(
        &(struct vt_tx_timer_control){
            .act = VT_TIMER_RETRY, .contract = h.contracts[A], .id = 3},
        &retry);
    (void)vt_tx_manage_encode(
        &(struct vt_tx_manage){.act = VT_MANAGE_RESUME,
                               .contract = h.contracts[A]},
        &resume);
    vt_box_open(&h.box);
    ck_assert_uint_eq(
        vt_box_say(&h.box, 0, VT_TX_TIMER_CONTROL, vt_buf_view(&retry)),
        VT_TX_DONE);
    ck_assert_uint_eq(vt_box_say(&h.box, 0, VT_TX_MANAGE, vt_buf_view(&resume)),
                      VT_TX_DONE);
    vt_box_close(&h.box);
    EXPECT_ANSWERS("['tick',10]\n['tick',11]\n['tick',12]\n");
    vt_buf_fini(&retry);
    vt_buf_fini(&resume);
    harness_end();
}
END_TEST

/* tick(8) calls B, and tick(9) sets a timer. Each fails if its request does. */
static void relay(const struct vt_vm_host *host, struct vt_vm_frame *frame)
{
    const char *request = vt_view_eq(frame->input, vt_view_str("[\"tick\",8]"))
                              ? "[$B,['run',1]]"
                              : "[9000000,['tick',1],1000]";
    const uint32_t call = 10;
    const uint32_t set_timer = 12;
    struct vt_view answer;
    uint32_t verdict;

    if (host->request(frame, request[1] == '$' ? call : set_timer,
                      vt_view_str(expand(request)), &verdict,
                      &answer) == VT_OK &&
        verdict != VT_GOOD) {
        (void)host->finish(frame, VT_OUT_TRAP, vt_view_str("failed"));
    }
}

static void begin_with_a_call_of_b(void)
{
    begin(3);
    h.raw = relay;
    schedule(A, 1, 8, 1000000, 0);
    schedule(A, 1, 10, 10000, 1);
}

START_TEST(a_timer_waits_for_its_callee_without_holding_up_later_ones)
{
    begin_with_a_call_of_b();
    manage(B, VT_MANAGE_PAUSE);
    reach_due_time();
    EXPECT_ANSWERS("['tick',10]\n");
    ck_assert_uint_eq(kept(1).reason, VT_OBSTACLE_PAUSED);
    ck_assert_mem_eq(kept(1).subject.b, h.contracts[B].b, VT_ADDRESS_LEN);
    idle();
    EXPECT_IDLE_CHAIN();
    manage(B, VT_MANAGE_RESUME);
    EXPECT_ANSWERS("['run',1]\n");
    ck_assert_uint_eq(kept(1).id, 0);
    harness_end();
}
END_TEST

START_TEST(a_timer_waits_for_a_suspension_or_a_use_fee)
{
    static const struct vt_refusal refusals[] = {{"Suspended", "", 0},
                                                 {"UseFee", "", 0}};

    for (size_t i = 0; i < 2; i++) {
        begin_with_a_call_of_b();
        refusal_of_b = &refusals[i];
        reach_due_time();
        idle();
        ck_assert_uint_eq(kept(1).reason,
                          i == 0 ? VT_OBSTACLE_SUSPENDED : VT_OBSTACLE_USE_FEE);
        EXPECT_IDLE_CHAIN();
        refusal_of_b = NULL;
        idle();
        ck_assert_int_ne(vt_timers_next(h.box.state), 0);
        idle();
        EXPECT_ANSWERS("['run',1]\n");
        harness_end();
    }
}
END_TEST

START_TEST(a_timer_waits_for_the_funds_to_set_the_next_one)
{
    struct vt_tx_transfer funds = {.asset = vt_asset_gas,
                                   .amount = vt_amount_u64(1)};

    begin(3);
    h.raw = relay;
    schedule(A, 1, 9, 1000000, 0);
    h.box.rules->gas_price = 1;
    reach_due_time();
    ck_assert_uint_eq(kept(1).reason, VT_OBSTACLE_NO_FUNDS);
    funds.to = h.contracts[A];
    ck_assert_uint_eq(submit(0, VT_TX_TRANSFER, &funds), VT_TX_DONE);
    EXPECT_IDLE_CHAIN();
    funds.amount = kept(1).needed;
    ck_assert_uint_eq(submit(0, VT_TX_TRANSFER, &funds), VT_TX_DONE);
    idle();
    ck_assert_uint_eq(kept(1).id, 0);
    ck_assert_int_eq(vt_timers_next(h.box.state), 9000000);
    harness_end();
}
END_TEST

/* Makes the last block of an epoch, which has no transaction. */
static void end_epoch(void)
{
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_switch sw = {.phase = VT_SWITCH_SEALING};

    vt_box_open(&h.box);
    sw.at = h.box.height;
    ck_assert_int_eq(
        vt_tx_switch_encode(&(struct vt_tx_switch){.at = sw.at}, &spec), VT_OK);
    sw.spec = vt_buf_view(&spec);
    vt_switch_save(h.box.exec->store, &sw);
    vt_store_commit(h.box.exec->store);
    vt_box_close(&h.box);
    vt_buf_fini(&spec);
}

START_TEST(a_lowered_gas_limit_keeps_only_a_timer_that_needs_more)
{
    uint64_t block_gas;

    begin(3);
    h.scripts[3] = "put ['count',1]\nput ['count',2]\ninput []";
    schedule(A, 1, 3, 20000000, 0);
    schedule(A, 1, 10, 20000000, 1);
    block_gas = h.box.rules->block_gas;
    h.box.rules->block_gas = 40000;
    reach_due_time();
    idle();
    EXPECT_ANSWERS("['tick',10]\n");
    ck_assert_uint_eq(kept(1).reason, VT_OBSTACLE_GAS_LIMIT);
    EXPECT_IDLE_CHAIN();
    end_epoch();
    idle();
    EXPECT_IDLE_CHAIN();
    end_epoch();
    h.box.rules->block_gas = block_gas;
    for (int i = 0; i < 2; i++) {
        ck_assert_int_ne(vt_timers_next(h.box.state), 0);
        idle();
    }
    EXPECT_ANSWERS("null\nnull\n['tick',3]\n");
    end_epoch();
    EXPECT_IDLE_CHAIN();
    harness_end();
}
END_TEST

START_TEST(a_contracts_own_failure_is_final_under_version_3)
{
    begin(3);
    schedule(A, 1, 2, 10000, 0);
    reach_due_time();
    ck_assert_uint_eq(control(0, VT_TIMER_RETRY, 1, 0), VT_TX_NO_KEPT_TIMER);
    EXPECT_IDLE_CHAIN();
    harness_end();
}
END_TEST

START_TEST(a_failed_timer_is_kept_until_its_owner_runs_it_again)
{
    begin(VT_RULES_FAILED_TIMERS);
    schedule(A, 1, 2, 10000, 0);
    schedule(A, 1, 1, 10000, 1);
    reach_due_time();
    ck_assert_uint_eq(last_timer().outcome, VT_OUT_DONE);
    ck_assert_uint_eq(kept(1).reason, VT_OBSTACLE_FAILED);
    ck_assert_uint_ne(kept(1).outcome, VT_OUT_DONE);
    EXPECT_IDLE_CHAIN();
    ck_assert_uint_eq(control(1, VT_TIMER_RETRY, 1, 0), VT_TX_CAUSE_NOT_ENDED);
    ck_assert_uint_eq(control(0, VT_TIMER_RETRY, 1, 0), VT_TX_DONE);
    ck_assert_uint_eq(kept(1).height, h.box.height);
    h.scripts[2] = "input []";
    ck_assert_uint_eq(control(0, VT_TIMER_RETRY, 1, 0), VT_TX_DONE);
    ck_assert_uint_eq(ticks_in_block(), 1);
    ck_assert_uint_eq(control(0, VT_TIMER_RETRY, 1, 0), VT_TX_NO_KEPT_TIMER);
    harness_end();
}
END_TEST

START_TEST(anybody_retries_the_failed_timer_of_an_immutable_contract)
{
    begin(VT_RULES_FAILED_TIMERS);
    schedule(A, 1, 2, 10000, 0);
    ck_assert_uint_eq(make_immutable(A), VT_TX_DONE);
    reach_due_time();
    h.scripts[2] = "input []";
    ck_assert_uint_eq(control(1, VT_TIMER_RETRY, 1, 0), VT_TX_DONE);
    ck_assert_uint_eq(ticks_in_block(), 1);
    harness_end();
}
END_TEST

START_TEST(no_stranger_retries_a_failed_timer_of_code_from_version_3)
{
    begin(3);
    schedule(A, 1, 2, 10000, 0);
    schedule(A, 1, 2, 10000, DUE_MS / 2);
    h.box.rules->version = VT_RULES_FAILED_TIMERS;
    reach_due_time();
    ck_assert_uint_eq(make_immutable(A), VT_TX_SEAL_FAILED_TIMER);
    ck_assert_uint_eq(control(0, VT_TIMER_CANCEL, 1, 0), VT_TX_DONE);
    ck_assert_uint_eq(make_immutable(A), VT_TX_DONE);
    reach_due_time();
    ck_assert(last_timer().id == 2 && last_timer().outcome != VT_OUT_DONE);
    ck_assert_uint_eq(control(1, VT_TIMER_RETRY, 2, 0), VT_TX_NO_KEPT_TIMER);
    harness_end();
}
END_TEST

START_TEST(free_retries_end_and_anybody_can_pay_for_another)
{
    static const struct vt_refusal suspended = {"Suspended", "", 0};
    uint64_t fee;

    begin_with_a_call_of_b();
    refusal_of_b = &suspended;
    reach_due_time();
    for (uint32_t i = 0; i <= VT_TIMER_RETRIES_MAX; i++) {
        refusal_of_b = NULL;
        idle();
        ck_assert_int_eq(kept(1).is_queued, i < VT_TIMER_RETRIES_MAX);
        refusal_of_b = &suspended;
        idle();
    }
    refusal_of_b = NULL;
    h.box.rules->gas_price = 2;
    fee = 2 * kept(1).gas;
    ck_assert_uint_eq(control(2, VT_TIMER_RETRY, 1, fee - 1),
                      VT_TX_RETRY_FEE_TOO_HIGH);
    ck_assert_uint_eq(control(2, VT_TIMER_RETRY, 1, fee), VT_TX_NO_FUNDS);
    EXPECT_IDLE_CHAIN();
    ck_assert_uint_eq(
        submit(0, VT_TX_TRANSFER,
               &(struct vt_tx_transfer){.to = h.box.people[2],
                                        .asset = vt_asset_gas,
                                        .amount = vt_amount_u64(fee)}),
        VT_TX_DONE);
    ck_assert_uint_eq(control(2, VT_TIMER_RETRY, 1, fee), VT_TX_DONE);
    EXPECT_ANSWERS("['run',1]\n");
    ck_assert_uint_eq(control(2, VT_TIMER_RETRY, 1, fee), VT_TX_NO_KEPT_TIMER);
    harness_end();
}
END_TEST

START_TEST(the_owner_the_contract_or_a_retirement_cancels_a_kept_timer)
{
    begin(3);
    h.raw = relay;
    schedule(A, 3, 8, 1000000, 0);
    ck_assert_uint_eq(control(0, VT_TIMER_CANCEL, 1, 0), VT_TX_NO_KEPT_TIMER);
    manage(B, VT_MANAGE_PAUSE);
    reach_due_time();
    ck_assert_uint_eq(control(1, VT_TIMER_CANCEL, 1, 0), VT_TX_NOT_PUBLISHER);
    ck_assert_uint_eq(control(0, VT_TIMER_CANCEL, 1, 0), VT_TX_DONE);
    ck_assert_uint_eq(run("cancel [2]"), VT_TX_DONE);
    ck_assert(kept(1).id == 0 && kept(2).id == 0 && kept(3).id == 3);
    manage(A, VT_MANAGE_RETIRE);
    ck_assert_uint_eq(kept(3).id, 0);
    manage(B, VT_MANAGE_RESUME);
    EXPECT_ANSWERS("");
    EXPECT_IDLE_CHAIN();
    harness_end();
}
END_TEST

START_TEST(only_the_owner_retries_before_the_cause_has_ended)
{
    begin_with_a_call_of_b();
    manage(B, VT_MANAGE_PAUSE);
    reach_due_time();
    ck_assert_uint_eq(control(2, VT_TIMER_RETRY, 1, 0), VT_TX_CAUSE_NOT_ENDED);
    ck_assert_uint_eq(control(0, VT_TIMER_RETRY, 1, 0), VT_TX_DONE);
    ck_assert_uint_eq(kept(1).height, h.box.height);
    manage(B, VT_MANAGE_RESUME);
    EXPECT_ANSWERS("['run',1]\n");
    ck_assert_uint_eq(kept(1).id, 0);
    EXPECT_IDLE_CHAIN();
    harness_end();
}
END_TEST

static uint32_t say_retry(uint64_t id)
{
    const struct vt_tx_timer_control p = {
        .act = VT_TIMER_RETRY, .contract = h.contracts[A], .id = id};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    (void)vt_tx_timer_control_encode(&p, &payload);
    code = vt_box_say(&h.box, 2, VT_TX_TIMER_CONTROL, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    return code;
}

START_TEST(a_stranger_cannot_reorder_the_timers_of_one_cause)
{
    static const struct vt_refusal suspended = {"Suspended", "", 0};

    begin(3);
    h.raw = relay;
    schedule(A, 3, 8, 1000000, 0);
    refusal_of_b = &suspended;
    reach_due_time();
    refusal_of_b = NULL;
    vt_box_open(&h.box);
    ck_assert_uint_eq(say_retry(3), VT_TX_EARLIER_TIMER_WAITS);
    ck_assert_uint_eq(say_retry(1), VT_TX_DONE);
    vt_box_close(&h.box);
    idle();
    idle();
    ck_assert_uint_eq(kept(1).id + kept(2).id + kept(3).id, 0);
    ck_assert_uint_eq(last_timer().id, 3);
    harness_end();
}
END_TEST

START_TEST(a_retry_goes_behind_the_timers_that_are_due)
{
    begin_with_a_call_of_b();
    schedule(A, 1, 11, 10000, DUE_MS / 2);
    manage(B, VT_MANAGE_PAUSE);
    reach_due_time();
    h.box.gap_ms = DUE_MS;
    ck_assert_uint_eq(control(0, VT_TIMER_RETRY, 1, 0), VT_TX_DONE);
    EXPECT_ANSWERS("['tick',11]\n");
    ck_assert_uint_eq(last_timer().id, 1);
    ck_assert_uint_eq(control(0, VT_TIMER_CANCEL, 1, 0), VT_TX_DONE);
    manage(B, VT_MANAGE_RESUME);
    EXPECT_ANSWERS("");
    EXPECT_IDLE_CHAIN();
    harness_end();
}
END_TEST

/* Makes the block in which they are due, and returns the first one's outcome as
 * subscribers receive it. */
static uint32_t reported_outcome(void)
{
    const struct vt_receipt *receipts;
    struct vt_timer_result result;
    struct vt_run_result run;
    struct vt_state *next;
    struct vt_view results;
    struct vt_hash root;
    size_t count;

    h.box.gap_ms = DUE_MS / 2;
    vt_box_open(&h.box);
    ck_assert_int_eq(
        vt_exec_finish(h.box.exec, &next, &receipts, &count, &root), VT_OK);
    results = vt_timer_results(h.box.exec);
    ck_assert(vt_timer_result_take(&results, &result));
    ck_assert_int_eq(vt_run_result_decode(result.run, &run), VT_OK);
    vt_state_unref(h.box.state);
    h.box.state = next;
    vt_exec_free(h.box.exec);
    return run.outcome;
}

START_TEST(an_invalid_write_fails_a_timer_and_keeps_it)
{
    begin(3);
    h.raw = relay;
    schedule(A, 2, 8, 1000000, 0);
    is_guard_faulty = 1;
    ck_assert_uint_eq(reported_outcome(), VT_OUT_REVERTED);
    is_guard_faulty = 0;
    ck_assert_uint_eq(last_timer().outcome, VT_OUT_REVERTED);
    idle();
    ck_assert_uint_eq(kept(1).reason, VT_OBSTACLE_INVALID_WRITE);
    EXPECT_IDLE_CHAIN();
    ck_assert_uint_eq(control(0, VT_TIMER_CANCEL, 2, 0), VT_TX_DONE);
    ck_assert_uint_eq(control(2, VT_TIMER_RETRY, 1, 0), VT_TX_DONE);
    EXPECT_ANSWERS("['run',1]\n");
    ck_assert(kept(1).id == 0 && kept(2).id == 0);
    harness_end();
}
END_TEST

/* Makes only the blocks that the chain asks for. Returns how many calls ran. */
static uint32_t run_until_idle(void)
{
    uint32_t calls = 0;

    for (uint32_t blocks = 0; vt_timers_next(h.box.state) != 0; blocks++) {
        ck_assert_uint_lt(blocks, 30);
        idle();
        calls += (uint32_t)(h.answers.len / strlen("null\n"));
    }
    return calls;
}

START_TEST(an_idle_chain_checks_every_cause_after_a_transaction)
{
    static const struct vt_refusal suspended = {"Suspended", "", 0};
    const uint32_t count = 2 * VT_TIMER_CAUSES_PER_BLOCK + 3;

    begin(3);
    h.raw = relay;
    h.scripts[1] = "log ['']";
    for (uint32_t i = 0; i < count; i++) {
        deploy_as(0, A);
        schedule(A, 1, 8, 100000, 0);
    }
    refusal_of_b = &suspended;
    reach_due_time();
    ck_assert_uint_eq(run_until_idle(), 0);
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    ck_assert_int_ne(vt_timers_next(h.box.state), 0);
    ck_assert_uint_eq(run_until_idle(), 0);
    /* A block without activity begins a pass, but asks for no further one. */
    idle();
    EXPECT_IDLE_CHAIN();
    refusal_of_b = NULL;
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    ck_assert_uint_eq(run_until_idle(), count);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        heavy_timers_hold_up_others_only_under_version_2,
        one_owners_contracts_share_a_block_too,
        many_contracts_get_their_owner_no_larger_share,
        small_timers_share_the_limit_on_their_number,
        a_timer_that_needs_a_whole_block_gets_one,
        timers_of_version_2_keep_their_order_after_the_upgrade,
        a_backlog_of_version_2_is_migrated_in_steps,
        a_pause_loses_timers_only_under_version_2,
        an_upgrade_cannot_strand_a_timer,
        a_retry_overtakes_no_timer_of_the_same_pause,
        a_timer_waits_for_its_callee_without_holding_up_later_ones,
        a_timer_waits_for_a_suspension_or_a_use_fee,
        a_timer_waits_for_the_funds_to_set_the_next_one,
        a_lowered_gas_limit_keeps_only_a_timer_that_needs_more,
        a_contracts_own_failure_is_final_under_version_3,
        a_failed_timer_is_kept_until_its_owner_runs_it_again,
        anybody_retries_the_failed_timer_of_an_immutable_contract,
        no_stranger_retries_a_failed_timer_of_code_from_version_3,
        free_retries_end_and_anybody_can_pay_for_another,
        the_owner_the_contract_or_a_retirement_cancels_a_kept_timer,
        only_the_owner_retries_before_the_cause_has_ended,
        a_stranger_cannot_reorder_the_timers_of_one_cause,
        a_retry_goes_behind_the_timers_that_are_due,
        an_invalid_write_fails_a_timer_and_keeps_it,
        an_idle_chain_checks_every_cause_after_a_transaction};
    Suite *suite = suite_create("contract timers");

    VT_SUITE_ADD(suite, "timers", tests);
    return vt_suite_run(suite);
}
