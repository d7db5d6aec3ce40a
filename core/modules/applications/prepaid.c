/* SPDX-License-Identifier: Apache-2.0
 *
 * prepaid.c - see prepaid.h.
 *
 * A pass may also have calls and time that the publisher was paid for at once.
 * Those are used first. While prepaid time is left, a timer settles it once a
 * day, and when the application's rent or certificate runs out.
 *
 * A refund goes to the payer, or users could cash their sponsor's budget. So
 * the account and one sponsor each have a record. The sponsor's part of the
 * pass is used before the account's.
 */
#include "modules/applications/prepaid.h"

#include "base/bytes.h"
#include "ledger/ending.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/hosting/hosting.h"

#include <string.h>

static const struct vt_hold_kind prepaid = {
    "prepaid_use", VT_HOLD_BY_HASH, "app refund {id}",
    "It goes to the publisher as it is used. Its owner can take back unused "
    "calls, and unused time if the application is suspended, paused or "
    "retired."};

static_assert(VT_APP_NAME_MAX <= VT_HASH_LEN, "a hold's id has the name");

struct vt_hash vt_prepaid_own_id(struct vt_view name)
{
    struct vt_hash id = {0};

    memcpy(id.b, name.ptr, name.len);
    return id;
}

struct vt_hash vt_prepaid_id(const struct vt_address *payer,
                             const struct vt_address *account,
                             struct vt_view name)
{
    const struct vt_view parts[] = {{account->b, VT_ADDRESS_LEN}, name};
    struct vt_hash id;

    if (vt_address_eq(payer, account)) {
        return vt_prepaid_own_id(name);
    }
    vt_hash_tagged("VTC/sponsoreduse/1", parts, 2, &id);
    return id;
}

static struct vt_hash id_of(const struct vt_prepaid_use *use)
{
    return vt_prepaid_id(&use->payer, &use->account, use->name);
}

static bool is_used_up(const struct vt_prepaid_use *use)
{
    return use->calls == 0 && use->time_ms == 0;
}

static bool is_sponsored(const struct vt_prepaid_use *use)
{
    return !vt_address_eq(&use->payer, &use->account);
}

/* Returns an empty record if there is none. */
static struct vt_prepaid_use load(struct vt_exec *x,
                                  const struct vt_address *payer,
                                  const struct vt_address *account,
                                  struct vt_view name)
{
    const struct vt_hash id = vt_prepaid_id(payer, account, name);
    struct vt_prepaid_use use;

    return vt_prepaid_use_load(x->store, payer, &id, &use)
               ? use
               : (struct vt_prepaid_use){
                     .payer = *payer, .account = *account, .name = name};
}

static void save(struct vt_exec *x, const struct vt_prepaid_use *use)
{
    const struct vt_hash id = id_of(use);

    if (is_used_up(use)) {
        if (is_sponsored(use)) {
            vt_pass_sponsor_delete(x->store, &use->account, use->name);
        }
        vt_prepaid_use_delete(x->store, &use->payer, &id);
        return;
    }
    if (is_sponsored(use)) {
        vt_pass_sponsor_save(x->store, &use->account, use->name, &use->payer);
    }
    vt_prepaid_use_save(x->store, &use->payer, &id, use);
}

/* All amounts are parts of a price, which a fee has covered. */
static void distribute(struct vt_exec *x, struct vt_app *app,
                       struct vt_amount price)
{
    struct vt_amount share;
    struct vt_amount rest;

    (void)!vt_amount_mul_div(price, app->version.provider_share, 100, &share);
    (void)!vt_amount_sub(price, share, &rest);
    (void)!vt_amount_add(rest, vt_hosting_share(x, &app->version.bundle, share),
                         &rest);
    (void)vt_bank_credit(x, &app->entry.owner, &vt_asset_gas, rest,
                         VT_CAUSE(USE_FEE));
    (void)!vt_amount_add(app->entry.earned, price, &app->entry.earned);
    vt_application_save(x->store, app->entry.name, &app->entry);
}

/* Pays for the calls or milliseconds of *covered that exceed `left`. */
static void earn(struct vt_exec *x, struct vt_app *app, uint64_t *covered,
                 struct vt_amount *funds, uint64_t left)
{
    struct vt_amount earned = {0, 0};

    if (left >= *covered) {
        return;
    }
    (void)!vt_amount_mul_div(*funds, *covered - left, *covered, &earned);
    *funds = vt_amount_left(*funds, earned);
    *covered = left;
    distribute(x, app, earned);
}

static uint64_t minus(uint64_t a, uint64_t b)
{
    return a > b ? a - b : 0;
}

/* The pass without the part that is used after this record's. */
static struct vt_app_pass pass_through(struct vt_exec *x,
                                       const struct vt_prepaid_use *use)
{
    const struct vt_prepaid_use later =
        is_sponsored(use) ? load(x, &use->account, &use->account, use->name)
                          : (struct vt_prepaid_use){0};
    struct vt_app_pass pass;

    vt_app_pass_load(x->store, &use->account, use->name, &pass);
    pass.calls = minus(pass.calls, later.calls);
    pass.until_ms = minus(pass.until_ms, later.time_ms);
    return pass;
}

static uint64_t now_of(const struct vt_exec *x)
{
    return (uint64_t)x->block.time_ms;
}

static bool takes_calls(struct vt_exec *x, const struct vt_app *app)
{
    struct vt_view list = app->version.contracts;
    struct vt_address contract;

    while (vt_address_item_take(&list, &contract)) {
        if (vt_exec_check_recipient(x, &contract) == VT_TX_DONE &&
            vt_address_standing(x->store, &contract) != VT_STANDING_PAUSED) {
            return true;
        }
    }
    return app->version.contract_count == 0;
}

static bool runs_at(struct vt_exec *x, struct vt_view name, uint64_t time_ms)
{
    struct vt_app app;

    return vt_app_find(x->store, x->rules, name, (int64_t)time_ms, &app) <
               VT_APP_RENT_UNPAID &&
           takes_calls(x, &app);
}

/* Returns the first time of this span at which the application does not run,
 * or the span's end. A stop that a transaction caused has left no time in the
 * state, so it counts from the span's start. */
static uint64_t stop_ms(struct vt_exec *x, struct vt_view name,
                        uint64_t from_ms, uint64_t to_ms)
{
    if (runs_at(x, name, to_ms)) {
        return to_ms;
    }
    while (from_ms < to_ms) {
        const uint64_t middle_ms = from_ms + (to_ms - from_ms) / 2;

        if (runs_at(x, name, middle_ms)) {
            from_ms = middle_ms + 1;
        } else {
            to_ms = middle_ms;
        }
    }
    return to_ms;
}

/* Timers are free, so one purchase must not bring them for ever: beyond a year
 * they are further apart than a day. */
static uint64_t interval_ms(uint64_t left_ms)
{
    constexpr uint64_t days_in_year = 366;

    if (left_ms / days_in_year > VT_DAY_MS) {
        return left_ms / days_in_year;
    }
    return left_ms < VT_DAY_MS ? left_ms : VT_DAY_MS;
}

/* An owner who pays the rent by the second must not bring a free timer for each
 * payment and user, so none is due within ten minutes for that reason. */
static uint64_t due_ms(struct vt_exec *x, struct vt_view name, uint64_t left_ms)
{
    constexpr uint64_t soonest_ms = VT_DAY_MS / 24 / 6;
    const uint64_t now_ms = now_of(x);

    return stop_ms(x, name, now_ms + soonest_ms, now_ms + interval_ms(left_ms));
}

/* Replaces its timer with one for the next settlement. */
static void set_timer(struct vt_exec *x, struct vt_prepaid_use *use,
                      uint64_t left_ms)
{
    const struct vt_hash id = id_of(use);
    struct vt_buf payload = VT_BUF_INIT(VT_TIMER_PAYLOAD_MAX);
    struct vt_timer timer = {.sender = use->payer, .kind = VT_TX_APP_REFUND};

    if (use->timer_ms != 0) {
        vt_timer_cancel(x, use->timer_ms, use->timer);
    }
    if (use->time_ms > 0) {
        vt_store_fail(x->store, vt_tx_app_refund_encode(&id, &payload));
        timer.payload = vt_buf_view(&payload);
        timer.due_ms = due_ms(x, use->name, left_ms);
        vt_timer_add(x, &timer);
    }
    use->timer_ms = timer.due_ms;
    use->timer = timer.number;
    vt_buf_fini(&payload);
}

/* Pays the publisher for what has been used of one payer's part. */
static void collect(struct vt_exec *x, struct vt_app *app,
                    const struct vt_address *payer,
                    const struct vt_address *account)
{
    struct vt_prepaid_use use = load(x, payer, account, app->entry.name);
    struct vt_app_pass part;
    uint64_t left_ms;

    if (is_used_up(&use)) {
        return;
    }
    part = pass_through(x, &use);
    left_ms = minus(part.until_ms, now_of(x));
    if (part.calls >= use.calls && left_ms >= use.time_ms) {
        return;
    }
    earn(x, app, &use.calls, &use.call_funds, part.calls);
    earn(x, app, &use.time_ms, &use.time_funds, left_ms);
    if (use.time_ms == 0) {
        set_timer(x, &use, 0);
    }
    save(x, &use);
}

void vt_prepaid_collect(struct vt_exec *x, struct vt_app *app,
                        const struct vt_address *account)
{
    struct vt_address sponsor;

    if (x->rules->version < VT_RULES_PREPAID_USE) {
        return;
    }
    if (vt_pass_sponsor_load(x->store, account, app->entry.name, &sponsor)) {
        collect(x, app, &sponsor, account);
    }
    collect(x, app, account, account);
}

uint32_t vt_prepaid_buy(struct vt_exec *x, struct vt_app *app,
                        const struct vt_address *account, uint32_t count,
                        struct vt_amount price)
{
    const uint64_t bought_ms = count * app->version.use_period_ms;
    struct vt_prepaid_use use;
    struct vt_address sponsor;

    if (x->rules->version < VT_RULES_PREPAID_USE) {
        vt_exec_spend(x, price);
        distribute(x, app, price);
        return VT_TX_DONE;
    }
    if (!takes_calls(x, app)) {
        return VT_TX_APP_SUSPENDED;
    }
    vt_prepaid_collect(x, app, account);
    use = load(x, &x->payer, account, app->entry.name);
    if (is_sponsored(&use) &&
        vt_pass_sponsor_load(x->store, account, use.name, &sponsor) &&
        !vt_address_eq(&sponsor, &use.payer)) {
        return VT_TX_OTHER_SPONSOR;
    }
    vt_exec_spend(x, price);
    if (bought_ms == 0) {
        use.calls += count;
        use.call_funds = vt_amount_add_or_max(use.call_funds, price);
    } else {
        use.time_ms += bought_ms;
        use.time_funds = vt_amount_add_or_max(use.time_funds, price);
    }
    set_timer(x, &use,
              minus(pass_through(x, &use).until_ms, now_of(x)) + bought_ms);
    save(x, &use);
    return VT_TX_DONE;
}

/* Takes the covered calls or milliseconds off *in_pass, as far as they are
 * `left`. Returns their funds. */
static struct vt_amount give_up(uint64_t *covered, struct vt_amount *funds,
                                uint64_t left, uint64_t *in_pass)
{
    const struct vt_amount refund = *funds;

    *in_pass -= *covered < left ? *covered : left;
    *covered = 0;
    *funds = vt_amount_u64(0);
    return refund;
}

/* Pays the publisher for the record's time, which ends at `end_ms`, up to now
 * or up to the stop of the application. */
static void earn_time(struct vt_exec *x, struct vt_prepaid_use *use,
                      uint64_t end_ms)
{
    const uint64_t settled_ms = minus(end_ms, use->time_ms);
    struct vt_app app;

    (void)vt_app_find(x->store, x->rules, use->name, x->block.time_ms, &app);
    earn(x, &app, &use->time_ms, &use->time_funds,
         minus(end_ms, stop_ms(x, use->name, settled_ms, now_of(x))));
}

/* Settles one payer's time, and also refunds its calls if it has asked. Returns
 * what it has refunded. */
static struct vt_amount settle_part(struct vt_exec *x,
                                    struct vt_prepaid_use use, bool has_asked)
{
    const struct vt_app_pass part = pass_through(x, &use);
    const uint64_t left_ms = minus(part.until_ms, now_of(x));
    struct vt_amount refund = {0, 0};
    struct vt_app_pass pass;

    if (is_used_up(&use)) {
        return refund;
    }
    vt_app_pass_load(x->store, &use.account, use.name, &pass);
    earn_time(x, &use, part.until_ms);
    if (!runs_at(x, use.name, now_of(x))) {
        refund =
            give_up(&use.time_ms, &use.time_funds, left_ms, &pass.until_ms);
    }
    if (has_asked) {
        refund =
            vt_amount_add_or_max(refund, give_up(&use.calls, &use.call_funds,
                                                 part.calls, &pass.calls));
    }
    set_timer(x, &use, left_ms);
    save(x, &use);
    if (!vt_amount_is_zero(refund)) {
        vt_app_pass_save(x->store, &use.account, use.name, &pass);
        (void)vt_bank_credit(x, &use.payer, &vt_asset_gas, refund,
                             VT_CAUSE(USE_FEE));
    }
    return refund;
}

/* Where one part of a pass lies depends on the other, so both are settled
 * together, in the order of their use. */
static uint32_t settle(struct vt_exec *x, const struct vt_address *payer,
                       const struct vt_hash *id, bool is_timer)
{
    struct vt_amount sponsors = {0, 0};
    struct vt_prepaid_use use;
    struct vt_address sponsor;
    struct vt_amount own;

    if (!vt_prepaid_use_load(x->store, payer, id, &use)) {
        return VT_TX_NOTHING_TO_REFUND;
    }
    if (vt_pass_sponsor_load(x->store, &use.account, use.name, &sponsor)) {
        sponsors = settle_part(x, load(x, &sponsor, &use.account, use.name),
                               !is_timer && is_sponsored(&use));
    }
    own = settle_part(x, load(x, &use.account, &use.account, use.name),
                      !is_timer && !is_sponsored(&use));
    return !is_timer && vt_amount_is_zero(is_sponsored(&use) ? sponsors : own)
               ? VT_TX_NOTHING_TO_REFUND
               : VT_TX_DONE;
}

/* Every signed transaction has a scheme. */
uint32_t vt_app_refund_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_hash *p)
{
    return settle(x, &tx->sender, p, tx->scheme == 0);
}

/* ---- holds --------------------------------------------------------------- */

static void add_hold(const void *record, struct vt_holds *out)
{
    const struct vt_prepaid_use *use = record;

    vt_holds_add(out, (struct vt_hold){.kind = &prepaid,
                                       .beneficiary = use->payer,
                                       .asset = vt_asset_gas,
                                       .amount = vt_amount_add_or_max(
                                           use->call_funds, use->time_funds),
                                       .hash = id_of(use)});
}

void vt_applications_holds(const struct vt_stored_entry *entry,
                           struct vt_holds *out)
{
    struct vt_prepaid_use use;

    if (entry->ledger == VT_LEDGER_ASSET &&
        vt_prepaid_use_decode(entry->value, &use) == VT_OK) {
        add_hold(&use, out);
    }
}

void vt_applications_list_holds(struct vt_hold_search *search)
{
    struct vt_scan scan;

    vt_prepaid_use_seek(&search->owner, &(struct vt_hash){0}, VT_ADDRESS_LEN,
                        &scan);
    vt_hold_source_scan(search, &scan, add_hold);
}

uint32_t vt_applications_take_exit(struct vt_exec *x,
                                   const struct vt_tx *as_owner,
                                   struct vt_view kind, uint64_t number,
                                   const struct vt_hash *hash)
{
    (void)number;
    return x->rules->version >= VT_RULES_PREPAID_USE &&
                   vt_view_eq(kind, vt_view_str(prepaid.name))
               ? settle(x, &as_owner->sender, hash, false)
               : VT_TX_DONE;
}
