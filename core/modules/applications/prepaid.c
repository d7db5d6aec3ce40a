/* SPDX-License-Identifier: Apache-2.0
 *
 * prepaid.c - see prepaid.h.
 *
 * A pass may also have calls and time that the publisher was paid for at once.
 * Those are used first. A suspension can begin without any transaction, so a
 * timer looks at the application once a day while prepaid time is left.
 */
#include "modules/applications/prepaid.h"

#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/hosting/hosting.h"

#include <string.h>

static const struct vt_hold_kind prepaid = {
    "prepaid_use", VT_HOLD_BY_HASH, "app refund {id}",
    "It goes to the publisher as it is used. Its owner can take back unused "
    "calls, and unused time if the application is suspended or retired."};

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

static uint64_t time_left_ms(const struct vt_exec *x,
                             const struct vt_app_pass *pass)
{
    const uint64_t now_ms = (uint64_t)x->block.time_ms;

    return pass->until_ms > now_ms ? pass->until_ms - now_ms : 0;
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

/* Replaces its timer with one for the next settlement. */
static void set_timer(struct vt_exec *x, struct vt_prepaid_use *use,
                      uint64_t left_ms)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TIMER_PAYLOAD_MAX);
    struct vt_timer timer = {.sender = use->account, .kind = VT_TX_APP_REFUND};

    if (use->timer_ms != 0) {
        vt_timer_cancel(x, use->timer_ms, use->timer);
    }
    if (use->time_ms > 0) {
        vt_store_fail(x->store, vt_tx_app_refund_encode(use->name, &payload));
        timer.payload = vt_buf_view(&payload);
        timer.due_ms = (uint64_t)x->block.time_ms + interval_ms(left_ms);
        vt_timer_add(x, &timer);
    }
    use->timer_ms = timer.due_ms;
    use->timer = timer.number;
    vt_buf_fini(&payload);
}

static void save(struct vt_exec *x, const struct vt_prepaid_use *use)
{
    if (use->calls == 0 && use->time_ms == 0) {
        vt_prepaid_use_delete(x->store, &use->account, use->name);
    } else {
        vt_prepaid_use_save(x->store, &use->account, use->name, use);
    }
}

/* A refund would turn a sponsor's money into its user's, so what a sponsor buys
 * is paid at once. */
void vt_prepaid_buy(struct vt_exec *x, struct vt_app *app,
                    const struct vt_address *account, uint32_t count,
                    struct vt_amount price)
{
    const uint64_t bought_ms = count * app->version.use_period_ms;
    struct vt_prepaid_use use;
    struct vt_app_pass pass;

    vt_exec_spend(x, price);
    if (x->rules->version < VT_RULES_PREPAID_USE) {
        distribute(x, app, price);
        return;
    }
    if (!vt_prepaid_use_load(x->store, account, app->entry.name, &use)) {
        use = (struct vt_prepaid_use){.account = *account,
                                      .name = app->entry.name};
    }
    vt_app_pass_load(x->store, account, use.name, &pass);
    earn(x, app, &use.time_ms, &use.time_funds, time_left_ms(x, &pass));
    if (!vt_address_eq(&x->payer, account)) {
        distribute(x, app, price);
    } else if (bought_ms == 0) {
        use.calls += count;
        use.call_funds = vt_amount_add_or_max(use.call_funds, price);
    } else {
        use.time_ms += bought_ms;
        use.time_funds = vt_amount_add_or_max(use.time_funds, price);
    }
    set_timer(x, &use, time_left_ms(x, &pass) + bought_ms);
    save(x, &use);
}

void vt_prepaid_use_call(struct vt_exec *x, struct vt_app *app,
                         const struct vt_address *account, uint64_t calls_left)
{
    struct vt_prepaid_use use;

    if (x->rules->version >= VT_RULES_PREPAID_USE &&
        vt_prepaid_use_load(x->store, account, app->entry.name, &use)) {
        earn(x, app, &use.calls, &use.call_funds, calls_left);
        save(x, &use);
    }
}

/* Takes the covered calls or milliseconds off *in_pass. Returns their funds. */
static struct vt_amount give_up(uint64_t *covered, struct vt_amount *funds,
                                uint64_t *in_pass)
{
    const struct vt_amount refund = *funds;

    *in_pass -= *covered < *in_pass ? *covered : *in_pass;
    *covered = 0;
    *funds = vt_amount_u64(0);
    return refund;
}

/* It is unknown when the application stopped, so the publisher then earns
 * nothing for the time since the last settlement. */
static uint32_t settle(struct vt_exec *x, const struct vt_address *account,
                       struct vt_view name, int is_timer)
{
    struct vt_amount refund = {0, 0};
    struct vt_prepaid_use use;
    struct vt_app_pass pass;
    struct vt_app app;

    if (!vt_prepaid_use_load(x->store, account, name, &use)) {
        return VT_TX_NOTHING_TO_REFUND;
    }
    vt_app_pass_load(x->store, account, name, &pass);
    if (vt_app_find(x->store, x->rules, name, x->block.time_ms, &app) >=
            VT_APP_RENT_UNPAID ||
        vt_app_has_only_retired_contracts(x, &app)) {
        refund = give_up(&use.time_ms, &use.time_funds, &pass.until_ms);
    } else {
        earn(x, &app, &use.time_ms, &use.time_funds, time_left_ms(x, &pass));
    }
    if (!is_timer) {
        refund = vt_amount_add_or_max(
            refund, give_up(&use.calls, &use.call_funds, &pass.calls));
    }
    set_timer(x, &use, time_left_ms(x, &pass));
    save(x, &use);
    if (vt_amount_is_zero(refund)) {
        return is_timer ? VT_TX_DONE : VT_TX_NOTHING_TO_REFUND;
    }
    vt_app_pass_save(x->store, account, name, &pass);
    return vt_bank_credit(x, account, &vt_asset_gas, refund, VT_CAUSE(USE_FEE));
}

/* Every signed transaction has a scheme. */
uint32_t vt_app_refund_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_view *p)
{
    return settle(x, &tx->sender, *p, tx->scheme == 0);
}

/* ---- holds --------------------------------------------------------------- */

_Static_assert(VT_APP_NAME_MAX <= VT_HASH_LEN, "a hold's id has the name");

struct vt_view vt_prepaid_hold_name(const struct vt_hash *id)
{
    return vt_view_of(id->b, strnlen((const char *)id->b, sizeof id->b));
}

static void add_hold(const void *record, struct vt_holds *out)
{
    const struct vt_prepaid_use *use = record;
    struct vt_hold hold = {
        .kind = &prepaid,
        .beneficiary = use->account,
        .asset = vt_asset_gas,
        .amount = vt_amount_add_or_max(use->call_funds, use->time_funds)};

    memcpy(hold.hash.b, use->name.ptr, use->name.len);
    vt_holds_add(out, hold);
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

    vt_prepaid_use_seek(&search->owner, vt_view_str(""), VT_ADDRESS_LEN, &scan);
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
               ? settle(x, &as_owner->sender, vt_prepaid_hold_name(hash), 0)
               : VT_TX_DONE;
}
