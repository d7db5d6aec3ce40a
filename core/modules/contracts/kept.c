/* SPDX-License-Identifier: Apache-2.0
 *
 * kept.c - keeps timers, and queues them again when their cause ends or when
 * somebody pays for a retry.
 *
 * Only a contract's first timer for each cause is checked and queued. When that
 * one has run, it queues the next, so the work is constant and the order holds.
 */
#include "modules/contracts/kept.h"

#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/bank/controls.h"
#include "modules/contracts/migration.h"
#include "modules/governance/governance.h"

/* Lengths of the first parts of a key of timer_wait. */
#define SUBJECT_AND_REASON (VT_ADDRESS_LEN + 1)
#define WHOLE_CAUSE (SUBJECT_AND_REASON + VT_ADDRESS_LEN + VT_HASH_LEN)

uint64_t vt_timer_gas(const struct vt_rules *rules, uint64_t prepaid)
{
    const uint64_t most = vt_timer_gas_max(rules);

    return rules->version >= VT_RULES_KEPT_TIMERS && prepaid > most ? most
                                                                    : prepaid;
}

struct vt_amount vt_timer_retry_fee(const struct vt_rules *rules,
                                    const struct vt_kept_timer *timer)
{
    struct vt_amount fee = {0, 0};

    /* Both factors have 64 bits. */
    (void)!vt_amount_mul_u64(vt_amount_u64(vt_timer_gas(rules, timer->gas)),
                             rules->gas_price, &fee);
    return fee;
}

static int is_own_pause(const struct vt_address *contract,
                        const struct vt_kept_timer *timer)
{
    return timer->reason == VT_OBSTACLE_PAUSED &&
           vt_address_eq(&timer->subject, contract);
}

/* A retry uses gas that was paid only once, so their number has a limit. In a
 * paused contract no code has run. The end of a module's fault, or of the cause
 * of a contract's own error, cannot be seen. */
int vt_kept_timer_is_automatic(const struct vt_address *contract,
                               const struct vt_kept_timer *timer)
{
    return is_own_pause(contract, timer) ||
           (timer->reason != VT_OBSTACLE_INVALID_WRITE &&
            timer->reason != VT_OBSTACLE_FAILED &&
            timer->retries < VT_TIMER_RETRIES_MAX);
}

/* Anybody could retry the timer of an immutable contract. Code from older rules
 * may rely on the timer being dropped, and would then pay twice. */
bool vt_keeps_failed_timers(struct vt_exec *x,
                            const struct vt_address *contract)
{
    struct vt_deployment d;

    if (x->rules->version < VT_RULES_FAILED_TIMERS) {
        return false;
    }
    vt_deployment_load(x->store, contract, &d);
    return d.has_v4_code || !vt_contract_is_immutable(x->store, contract);
}

bool vt_may_have_failed_timer(struct vt_exec *x,
                              const struct vt_address *contract)
{
    constexpr uint32_t reads_max = 1024;
    struct vt_kept_timer timer;
    struct vt_scan scan;

    vt_kept_timer_seek(contract, 0, 0, VT_ADDRESS_LEN, &scan);
    for (uint32_t i = 0; x->rules->version >= VT_RULES_FAILED_TIMERS &&
                         vt_kept_timer_next(x->store, &scan, &timer);
         i++) {
        if (timer.reason == VT_OBSTACLE_FAILED || i == reads_max) {
            return true;
        }
    }
    return false;
}

/* The entry of the last timer has the error, but only until the next one runs.
 */
static void copy_error(struct vt_exec *x, const struct vt_address *contract,
                       struct vt_kept_timer *timer)
{
    struct vt_last_timer last;

    vt_last_timer_load(x->store, contract, &last);
    timer->outcome = last.outcome;
    timer->error = last.output.len <= VT_TIMER_ERROR_MAX ? last.output
                                                         : vt_view_of(NULL, 0);
}

void vt_timer_keep(struct vt_exec *x, const struct vt_address *contract,
                   struct vt_kept_timer *timer,
                   const struct vt_obstacle *obstacle)
{
    const struct vt_timer_wait wait = {.subject = obstacle->subject,
                                       .reason = (uint8_t)obstacle->reason,
                                       .contract = *contract,
                                       .asset = obstacle->asset,
                                       .due_ms = timer->due_ms,
                                       .id = timer->id};

    timer->reason = obstacle->reason;
    timer->subject = obstacle->subject;
    timer->caller = obstacle->caller;
    timer->needed = obstacle->needed;
    timer->asset = obstacle->asset;
    timer->height = x->block.height;
    timer->is_queued = 0;
    if (timer->reason == VT_OBSTACLE_FAILED) {
        copy_error(x, contract, timer);
    }
    if (timer->reason == VT_OBSTACLE_NO_FUNDS) {
        /* The balance that the call began with has proved too small. */
        const struct vt_amount more = vt_amount_add_or_max(
            vt_bank_balance(x, &timer->subject, &vt_asset_gas),
            vt_amount_u64(1));

        timer->needed =
            vt_amount_cmp(more, timer->needed) > 0 ? more : timer->needed;
    }
    vt_contract_timer_save(x->store, contract, timer->id, timer->due_ms);
    vt_kept_timer_save(x->store, contract, timer->due_ms, timer->id, timer);
    if (vt_kept_timer_is_automatic(contract, timer)) {
        vt_timer_wait_save(x->store, &wait.subject, (uint8_t)wait.reason,
                           contract, &wait.asset, wait.due_ms, wait.id, &wait);
    }
}

static void stop_waiting(struct vt_exec *x, const struct vt_address *contract,
                         const struct vt_kept_timer *timer)
{
    vt_timer_wait_delete(x->store, &timer->subject, (uint8_t)timer->reason,
                         contract, &timer->asset, timer->due_ms, timer->id);
}

static void enqueue(struct vt_exec *x, const struct vt_address *contract,
                    const struct vt_kept_timer *timer)
{
    const struct vt_tx_wake wake = {timer->id, timer->gas, timer->input};
    struct vt_buf payload = VT_BUF_INIT(VT_TIMER_PAYLOAD_MAX);

    vt_store_fail(x->store, vt_tx_wake_encode(&wake, &payload));
    vt_timer_restore(x, &(struct vt_timer){.due_ms = timer->due_ms,
                                           .number = timer->id - 1,
                                           .sender = *contract,
                                           .kind = VT_TX_WAKE,
                                           .payload = vt_buf_view(&payload)});
    vt_buf_fini(&payload);
}

/* The record stays until the timer runs, because it counts the retries. */
static void release(struct vt_exec *x, const struct vt_address *contract,
                    struct vt_kept_timer *timer)
{
    stop_waiting(x, contract, timer);
    timer->is_queued = 1;
    vt_kept_timer_save(x->store, contract, timer->due_ms, timer->id, timer);
    enqueue(x, contract, timer);
}

/* ---- causes -------------------------------------------------------------- */

static int is_refused(struct vt_exec *x, const struct vt_kept_timer *timer)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    const struct vt_refusal *refusal = vt_exec_guard_call(
        x, &timer->caller, &timer->subject, vt_view_of(NULL, 0));

    vt_store_rollback(x->store, savepoint); /* It may have used up a pass. */
    return refusal != NULL;
}

static int has_cause_ended(struct vt_exec *x, const struct vt_kept_timer *timer)
{
    struct vt_deployment d;

    /* An owner may have made up for the failure, so it decides if there is one.
     */
    if (timer->reason == VT_OBSTACLE_FAILED) {
        return vt_contract_is_immutable(x->store, &timer->subject);
    }
    if (timer->reason == VT_OBSTACLE_INVALID_WRITE) {
        return 1; /* Only another run can tell. */
    }
    if (timer->reason == VT_OBSTACLE_GAS_LIMIT) {
        return timer->gas <= vt_timer_gas_max(x->rules);
    }
    if (timer->reason == VT_OBSTACLE_ASSET_CONTROL) {
        return vt_controls_may_send(x, &timer->subject, &timer->asset) ==
               VT_TX_DONE;
    }
    vt_deployment_load(x->store, &timer->subject, &d);
    if (d.is_retired) {
        return 1; /* The timer learns that it has waited in vain. */
    }
    if (timer->reason == VT_OBSTACLE_PAUSED) {
        return !d.paused_by_owner && !d.paused_by_governors &&
               !vt_contract_is_migrating(x, &timer->subject);
    }
    if (timer->reason == VT_OBSTACLE_NO_FUNDS) {
        return vt_amount_cmp(vt_bank_balance(x, &timer->subject, &vt_asset_gas),
                             timer->needed) >= 0;
    }
    return !is_refused(x, timer);
}

/* Queues a waiting timer in its old place if its cause has ended, and then
 * returns 1. */
static int resume(struct vt_exec *x, const struct vt_address *contract,
                  struct vt_kept_timer *timer)
{
    if (!has_cause_ended(x, timer)) {
        return 0;
    }
    if (!is_own_pause(contract, timer)) {
        timer->retries++;
    }
    release(x, contract, timer);
    return 1;
}

static int check_cause(struct vt_exec *x, const struct vt_timer_wait *wait)
{
    struct vt_kept_timer timer;

    return vt_kept_timer_load(x->store, &wait->contract, wait->due_ms, wait->id,
                              &timer) &&
           resume(x, &wait->contract, &timer);
}

static int first_waiting(struct vt_exec *x, const struct vt_address *contract,
                         const struct vt_kept_timer *like,
                         struct vt_timer_wait *out)
{
    struct vt_scan scan;

    vt_timer_wait_seek(&like->subject, (uint8_t)like->reason, contract,
                       &like->asset, 0, 0, WHOLE_CAUSE, &scan);
    return vt_timer_wait_next(x->store, &scan, out);
}

void vt_kept_timers_continue(struct vt_exec *x,
                             const struct vt_address *contract,
                             const struct vt_kept_timer *like)
{
    struct vt_timer_wait wait;

    if (first_waiting(x, contract, like, &wait)) {
        (void)check_cause(x, &wait);
    }
}

int vt_kept_timers_go_first(struct vt_exec *x,
                            const struct vt_address *contract,
                            const struct vt_kept_timer *timer)
{
    const struct vt_kept_timer paused = {.reason = VT_OBSTACLE_PAUSED,
                                         .subject = *contract};
    struct vt_timer_wait wait;

    if (!first_waiting(x, contract, &paused, &wait) ||
        wait.due_ms > timer->due_ms ||
        (wait.due_ms == timer->due_ms && wait.id > timer->id) ||
        !check_cause(x, &wait)) {
        return 0;
    }
    enqueue(x, contract, timer);
    return 1;
}

/* Checks the causes after *at that share `prefix_len` bytes of its key. Returns
 * 1, with the last one in *at, if it has reached its limit. */
static int check_causes(struct vt_exec *x, struct vt_timer_wait *at,
                        size_t prefix_len)
{
    for (uint32_t i = 0; i < VT_TIMER_CAUSES_PER_BLOCK; i++) {
        struct vt_scan scan;

        vt_timer_wait_seek(&at->subject, (uint8_t)at->reason, &at->contract,
                           &at->asset, UINT64_MAX, UINT64_MAX, prefix_len,
                           &scan);
        if (!vt_timer_wait_next(x->store, &scan, at)) {
            return 0;
        }
        (void)check_cause(x, at);
    }
    return 1;
}

/* Timers that wait for the end of a pause run in the block that ends it. */
uint32_t vt_contracts_notice(struct vt_exec *x,
                             const struct vt_address *subject,
                             enum vt_standing standing)
{
    const struct vt_kept_timer paused = {.reason = VT_OBSTACLE_PAUSED,
                                         .subject = *subject};
    struct vt_timer_wait at = {.subject = *subject,
                               .reason = VT_OBSTACLE_PAUSED};

    if (standing != VT_STANDING_PAUSED) {
        /* However many callers wait, its own timers need not. */
        vt_kept_timers_continue(x, subject, &paused);
        (void)check_causes(x, &at, SUBJECT_AND_REASON);
    }
    return VT_TX_DONE;
}

/* The governance module ends the epoch after this module's hook has run. */
static int waits_across_epochs(struct vt_exec *x)
{
    struct vt_timer_wait wait = {0};
    struct vt_switch sw;
    struct vt_scan scan;

    vt_timer_wait_seek(&wait.subject, 0, &wait.contract, &wait.asset, 0, 0, 0,
                       &scan);
    return vt_timer_wait_next(x->store, &scan, &wait) &&
           (x->block.recovery.len > 0 ||
            (vt_switch_load(x->store, &sw) && sw.phase == VT_SWITCH_SEALING &&
             sw.at == x->block.height));
}

/* Any transaction, timer or new epoch may have ended any cause, so a whole pass
 * follows it. The pass that is under way has missed those before its position.
 */
void vt_kept_timers_review(struct vt_exec *x)
{
    struct vt_timer_review review;
    struct vt_timer_wait at;
    uint8_t passes;

    if (x->rules->version < VT_RULES_KEPT_TIMERS) {
        return;
    }
    vt_timer_review_load(x->store, &review);
    at = (struct vt_timer_wait){.subject = review.subject,
                                .reason = review.reason,
                                .contract = review.contract,
                                .asset = review.asset};
    passes = (uint8_t)review.passes;
    if (x->has_activity) {
        passes = at.reason == 0 ? 1 : 2;
    }
    if (!check_causes(x, &at, 0)) {
        at = (struct vt_timer_wait){0};
        passes = passes > 0 ? (uint8_t)(passes - 1) : 0;
    }
    if (waits_across_epochs(x)) {
        passes = at.reason == 0 ? 1 : 2;
    }
    if (at.reason != 0 || passes > 0) {
        vt_timer_review_save(x->store,
                             &(struct vt_timer_review){.subject = at.subject,
                                                       .reason = at.reason,
                                                       .contract = at.contract,
                                                       .asset = at.asset,
                                                       .passes = passes});
    } else {
        vt_timer_review_delete(x->store);
    }
    vt_timers_request_blocks(x, passes > 0);
    vt_store_commit(x->store);
}

/* ---- cancelling and retrying --------------------------------------------- */

void vt_contract_timer_cancel(struct vt_exec *x,
                              const struct vt_address *contract, uint64_t id)
{
    struct vt_kept_timer timer;
    uint64_t due_ms;

    if (!vt_contract_timer_load(x->store, contract, id, &due_ms)) {
        return;
    }
    vt_contract_timer_delete(x->store, contract, id);
    vt_timer_cancel(x, due_ms, id - 1);
    if (x->rules->version >= VT_RULES_KEPT_TIMERS &&
        vt_kept_timer_load(x->store, contract, due_ms, id, &timer)) {
        stop_waiting(x, contract, &timer);
        vt_kept_timer_delete(x->store, contract, due_ms, id);
        vt_kept_timers_continue(x, contract, &timer);
    }
}

size_t vt_kept_timers_collect(struct vt_exec *x,
                              const struct vt_address *contract)
{
    struct vt_kept_timer timer;
    struct vt_scan scan;

    vt_kept_timer_seek(contract, 0, 0, VT_ADDRESS_LEN, &scan);
    if (x->rules->version < VT_RULES_KEPT_TIMERS ||
        !vt_kept_timer_next(x->store, &scan, &timer)) {
        return 0;
    }
    vt_contract_timer_cancel(x, contract, timer.id);
    return sizeof timer.id + timer.input.len;
}

static int is_behind_another(struct vt_exec *x,
                             const struct vt_address *contract,
                             const struct vt_kept_timer *timer)
{
    struct vt_timer_wait first;

    return vt_kept_timer_is_automatic(contract, timer) &&
           first_waiting(x, contract, timer, &first) && first.id != timer->id;
}

/* A stranger can only do now what the review would do later. */
static uint32_t check_retry(struct vt_exec *x, int is_owner,
                            const struct vt_tx_timer_control *p,
                            const struct vt_kept_timer *timer)
{
    if (!is_owner && !has_cause_ended(x, timer)) {
        return VT_TX_CAUSE_NOT_ENDED;
    }
    if (!is_owner && is_behind_another(x, &p->contract, timer)) {
        return VT_TX_EARLIER_TIMER_WAITS;
    }
    return vt_amount_cmp(vt_timer_retry_fee(x->rules, timer), p->fee_max) > 0
               ? VT_TX_RETRY_FEE_TOO_HIGH
               : VT_TX_DONE;
}

static uint32_t check_control(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_timer_control *p,
                              struct vt_kept_timer *timer)
{
    struct vt_deployment d;
    struct vt_contract c;
    uint64_t due_ms;

    if (!vt_contract_load(x->store, &p->contract, &c)) {
        return VT_TX_NO_CONTRACT;
    }
    vt_deployment_load(x->store, &p->contract, &d);
    if (d.is_retired) {
        return VT_TX_RETIRED;
    }
    if (!vt_contract_timer_load(x->store, &p->contract, p->id, &due_ms) ||
        !vt_kept_timer_load(x->store, &p->contract, due_ms, p->id, timer) ||
        timer->is_queued) {
        return VT_TX_NO_KEPT_TIMER;
    }
    if (p->act == VT_TIMER_RETRY) {
        return check_retry(
            x, vt_contract_require_owner(&c, &tx->sender) == VT_TX_DONE, p,
            timer);
    }
    /* The owner must not change what the governors have frozen. */
    return d.paused_by_governors ? VT_TX_FROZEN
                                 : vt_contract_require_owner(&c, &tx->sender);
}

/* Under its old due time, a timer that fails again and again would always run
 * before the contract's others. */
static void make_due_now(struct vt_exec *x, const struct vt_address *contract,
                         struct vt_kept_timer *timer)
{
    stop_waiting(x, contract, timer);
    vt_kept_timer_delete(x->store, contract, timer->due_ms, timer->id);
    timer->due_ms = (uint64_t)x->block.time_ms;
    vt_contract_timer_save(x->store, contract, timer->id, timer->due_ms);
}

uint32_t vt_timer_control_admit(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_timer_control *p)
{
    struct vt_kept_timer timer;

    return check_control(x, tx, p, &timer);
}

uint32_t vt_timer_control_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_timer_control *p)
{
    struct vt_kept_timer timer;
    const uint32_t code = check_control(x, tx, p, &timer);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (p->act == VT_TIMER_CANCEL) {
        vt_contract_timer_cancel(x, &p->contract, p->id);
        return VT_TX_DONE;
    }
    /* Those of the contract's own pause stay in order. None of them has run. */
    if (is_own_pause(&p->contract, &timer)) {
        release(x, &p->contract, &timer);
    } else if (!vt_kept_timer_is_automatic(&p->contract, &timer) ||
               !resume(x, &p->contract, &timer)) {
        make_due_now(x, &p->contract, &timer);
        release(x, &p->contract, &timer);
    }
    return vt_bank_send(x, &tx->sender, &x->block.proposer, &vt_asset_gas,
                        vt_timer_retry_fee(x->rules, &timer), NULL,
                        VT_CAUSE(TIMER_FEE));
}
