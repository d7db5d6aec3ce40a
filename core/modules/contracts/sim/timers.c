/* SPDX-License-Identifier: Apache-2.0
 *
 * timers.c - steps of the ledger simulation which check that timers share the
 * blocks, and that a pause loses none.
 */
#include "modules/contracts/sim/part.h"

#include <inttypes.h>
#include <stdio.h>

#define LEAD_MS 4000u /* to set the timers before they are due */
#define POLL_MS 250u
#define POLLS_MAX 400u
#define LIGHT_GAS 900000u
/* A block has room for only one of these, which use up all their gas. */
#define HEAVY_GAS 30000000u
#define HEAVY_COUNT 6u
#define LIGHT_REQUEST VT_TILL_PUT "[`notes`,9,1]"
#define HEAVY_REQUEST VT_TILL_PUT "[[[[" /* It is malformed, and traps. */
#define CALLING_GAS (LIGHT_GAS + VT_TILL_LOAD_GAS_MAX)

struct timer {
    struct vt_address till;
    uint64_t id; /* 0 if it could not be set */
};

/* Returns the id of the till's newest timer for this time, or 0. */
static uint64_t find_id(struct vt_lsim_chain *c, const struct vt_address *till,
                        uint64_t due_ms)
{
    struct vt_timer_slot slot;
    struct vt_scan scan;
    uint64_t id = 0;

    vt_timer_slot_seek(till, VT_TX_WAKE, due_ms, 0,
                       VT_ADDRESS_LEN + sizeof(uint16_t) + sizeof due_ms,
                       &scan);
    while (vt_timer_slot_next(c->store, &scan, &slot)) {
        id = slot.number + 1;
    }
    return id;
}

/* Returns the last of them. The owner pays their fees in first, so that no
 * deposit is spent. Each makes the request, which is no text of vt_lsim_text().
 */
static struct timer set_timers(struct vt_lsim_chain *c,
                               enum vt_lsim_actor owner, uint32_t count,
                               uint32_t gas, uint64_t due_ms,
                               const char *request)
{
    const struct vt_tx_transfer fee = {
        .to = vt_till_of(c, owner),
        .asset = vt_asset_gas,
        .amount =
            vt_amount_u64((uint64_t)count * (gas + VT_TILL_LOAD_GAS_MAX))};
    struct timer timer = {.till = fee.to};

    if (vt_address_eq(&fee.to, &vt_address_ledger) ||
        vt_lsim_send(c, owner, VT_TX_TRANSFER, &fee) != VT_TX_DONE) {
        return timer;
    }
    for (uint32_t i = 0; i < count; i++) {
        const struct vt_tx_invoke p = vt_till_call(
            c, fee.to,
            vt_lsim_text(c, VT_TILL_SCHEDULE "[%" PRIu64 ",['run','%s'],%u]",
                         due_ms, request, gas));

        vt_lsim_post(c, owner, VT_TX_INVOKE, &p);
    }
    vt_lsim_settle(c);
    timer.id = find_id(c, &timer.till, due_ms);
    return timer;
}

static int is_queued(struct vt_lsim_chain *c, const struct timer *timer)
{
    struct vt_timer queued;

    return vt_queued_timer_load(c->store, timer->id - 1, &queued);
}

/* Returns the height at which it ran, or 0 if the run has failed or ended. */
static uint64_t await(struct vt_lsim_chain *c, const struct timer *timer)
{
    struct vt_last_timer last;

    for (uint32_t i = 0; is_queued(c, timer); i++) {
        if (i == POLLS_MAX || c->is_closed || !vt_lsim_wait(c, POLL_MS)) {
            return 0;
        }
    }
    vt_last_timer_load(c->store, &timer->till, &last);
    return last.height;
}

/* Bob's timers are due first and need a block each. The manual lets Alice's
 * wait for one of them at most. */
void vt_till_flood_timers(struct vt_lsim_chain *c)
{
    uint64_t heights[2];
    struct timer light;
    struct timer heavy;
    uint64_t due_ms;

    (void)vt_till_of(c, VT_ALICE);
    (void)vt_till_of(c, VT_BOB);
    due_ms = vt_lsim_now_ms(c) + LEAD_MS;
    light = set_timers(c, VT_ALICE, 1, LIGHT_GAS, due_ms + 1, LIGHT_REQUEST);
    heavy =
        set_timers(c, VT_BOB, HEAVY_COUNT, HEAVY_GAS, due_ms, HEAVY_REQUEST);
    /* The first of the heavy ones must have been set in time, too. */
    if (light.id == 0 || heavy.id < light.id + HEAVY_COUNT ||
        !is_queued(c, &light)) {
        return;
    }
    heights[0] = await(c, &light);
    heights[1] = await(c, &heavy);
    if (heights[1] != 0 && heights[0] + HEAVY_COUNT / 2 > heights[1]) {
        vt_lsim_violation(c,
                          "unfair timers: alice's ran at height %" PRIu64
                          " of %s, and the last of bob's %u at %" PRIu64,
                          heights[0], c->name, HEAVY_COUNT, heights[1]);
    }
}

static int is_kept(struct vt_lsim_chain *c, const struct timer *timer,
                   uint64_t due_ms)
{
    struct vt_kept_timer kept;

    return vt_kept_timer_load(c->store, &timer->till, due_ms, timer->id, &kept);
}

/* The till is paused, so the manual lets only its owner retry the timer. */
static void control(struct vt_lsim_chain *c, enum vt_lsim_actor owner,
                    const struct timer *timer)
{
    const int is_stranger = vt_lsim_is(c, "then", "intrude");
    const struct vt_tx_timer_control p = {
        .act =
            vt_lsim_is(c, "then", "cancel") ? VT_TIMER_CANCEL : VT_TIMER_RETRY,
        .contract = timer->till,
        .id = timer->id,
        .fee_max = vt_amount_u64(LIGHT_GAS + VT_TILL_LOAD_GAS_MAX)};

    if (vt_lsim_offer(c, is_stranger ? VT_DAVE : owner, VT_TX_TIMER_CONTROL,
                      &p) == VT_TX_DONE &&
        is_stranger) {
        vt_lsim_violation(
            c, "unauthorised: dave retried a timer on %s during its pause",
            c->name);
    }
    vt_lsim_settle(c);
}

static void keep_timer(struct vt_lsim_chain *c)
{
    const enum vt_lsim_actor owner = vt_lsim_user(c, "till");
    struct vt_tx_manage p = {.act = VT_MANAGE_PAUSE,
                             .contract = vt_till_of(c, owner)};
    const uint64_t due_ms = vt_lsim_now_ms(c) + LEAD_MS;
    const struct timer timer =
        set_timers(c, owner, 1, LIGHT_GAS, due_ms, LIGHT_REQUEST);

    if (timer.id == 0 ||
        vt_lsim_send(c, owner, VT_TX_MANAGE, &p) != VT_TX_DONE) {
        return;
    }
    if (is_queued(c, &timer) && await(c, &timer) != 0 &&
        !is_kept(c, &timer, due_ms)) {
        vt_lsim_violation(c, "lost timer: a pause on %s dropped it", c->name);
    }
    if (!vt_lsim_is(c, "then", "wait")) {
        control(c, owner, &timer);
    }
    p.act = VT_MANAGE_RESUME;
    if (vt_lsim_send(c, owner, VT_TX_MANAGE, &p) != VT_TX_DONE) {
        return;
    }
    /* Earlier timers of the same pause run first, and may need some blocks. */
    for (uint32_t i = 0; is_kept(c, &timer, due_ms); i++) {
        if (i == POLLS_MAX) {
            vt_lsim_violation(
                c, "lost timer: it is still kept on %s after the pause",
                c->name);
        }
        if (i == POLLS_MAX || c->is_closed || !vt_lsim_wait(c, POLL_MS)) {
            return;
        }
    }
}

static void post_retry(struct vt_lsim_chain *c, enum vt_lsim_actor by,
                       struct vt_address till, uint64_t id)
{
    const struct vt_tx_timer_control p = {
        VT_TIMER_RETRY, till, id,
        vt_amount_u64(CALLING_GAS + VT_TILL_LOAD_GAS_MAX)};

    vt_lsim_post(c, by, VT_TX_TIMER_CONTROL, &p);
}

static int waits_for_pause(struct vt_lsim_chain *c, const struct timer *timer)
{
    struct vt_kept_timer kept;
    uint64_t due_ms;

    return vt_contract_timer_load(c->store, &timer->till, timer->id, &due_ms) &&
           vt_kept_timer_load(c->store, &timer->till, due_ms, timer->id,
                              &kept) &&
           kept.reason == VT_OBSTACLE_PAUSED;
}

/* Three timers of Alice's till call Bob's, which is paused. Alice retries one
 * too early, or Bob hurries them when he resumes his. */
static void keep_calling_timers(struct vt_lsim_chain *c)
{
    struct vt_tx_manage p = {.act = VT_MANAGE_PAUSE,
                             .contract = vt_till_of(c, VT_BOB)};
    struct timer last;
    char request[160];

    (void)snprintf(request, sizeof request, VT_TILL_CALL "[`%s`,[`run`,``]]",
                   vt_till_address_text(c, &p.contract));
    last = set_timers(c, VT_ALICE, 3, CALLING_GAS, vt_lsim_now_ms(c) + LEAD_MS,
                      request);
    if (last.id < 3 ||
        vt_lsim_send(c, VT_BOB, VT_TX_MANAGE, &p) != VT_TX_DONE) {
        return;
    }
    (void)await(c, &last);
    if (vt_lsim_is(c, "then", "retry")) {
        post_retry(c, VT_ALICE, last.till, last.id);
        vt_lsim_settle(c);
    }
    p.act = VT_MANAGE_RESUME;
    vt_lsim_post(c, VT_BOB, VT_TX_MANAGE, &p);
    post_retry(c, VT_BOB, last.till, last.id);
    post_retry(c, VT_BOB, last.till, last.id - 1);
    vt_lsim_settle(c);
    for (uint32_t i = 0;
         waits_for_pause(c, &last) && !vt_till_is_stopped(c, &p.contract) &&
         !vt_till_is_stopped(c, &last.till) && !c->is_closed &&
         vt_lsim_wait(c, POLL_MS);
         i++) {
        if (i == POLLS_MAX) {
            vt_lsim_violation(
                c, "lost timer: it still waits for its callee on %s", c->name);
        }
    }
}

static void retry_unknown(struct vt_lsim_chain *c)
{
    const struct vt_tx_timer_control p = {.act = VT_TIMER_RETRY,
                                          .contract = vt_till_of(c, VT_BOB),
                                          .id = UINT64_MAX};

    if (vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_TIMER_CONTROL, &p) ==
        VT_TX_DONE) {
        vt_lsim_violation(
            c, "unauthorised: a user of %s ran a timer that was never set",
            c->name);
    }
}

const struct vt_lsim_generator vt_timer_control_generators[] = {
    {"keep-timer", "till:bob|alice then:retry|intrude|cancel|wait",
     .run = keep_timer, .rarity = 2},
    {"keep-calling-timers", "then:retry|hurry", .run = keep_calling_timers,
     .rarity = 4},
    {"retry-unknown-timer", "by:user", .run = retry_unknown, .rarity = 5},
    {0}};
