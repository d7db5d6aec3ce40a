/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_optional.c - the parts of ABI 1.2 that an adapter may lack, on its
 * author's test ledger: batches, strays, spends, pending and plain transfers.
 */
#include "conform/trip.h"

#include "base/bytes.h"
#include "conform/driver.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static void need(struct vt_trial *t, int (*has)(const struct vt_adapter *table),
                 const char *otherwise)
{
    if (t->module->adapter != NULL && !has(t->module->adapter)) {
        vt_trial_skip(t, "%s", otherwise);
    }
}

static int has_batches(const struct vt_adapter *table)
{
    return (table->flags & VT_ADF_BATCH) != 0;
}

static int has_pending(const struct vt_adapter *table)
{
    return table->pending != NULL;
}

static int has_collect(const struct vt_adapter *table)
{
    return table->collect != NULL;
}

static void expect_unspent(struct trip *p, uint64_t count, uint64_t sum)
{
    const struct vt_custody_result *r;

    if (p->t->module->adapter->unspent == NULL) {
        return;
    }
    r = vt_custodian_must(p->c, 0, VT_CALL_UNSPENT);
    for (uint64_t i = 0; i < r->event_count; i++) {
        sum -= vt_trip_amount_of(p, r->events[i].amount_be);
        VT_EXPECT(p->t, r->events[i].height > 0, "a coin lacks its height");
    }
    VT_EXPECT(p->t, r->event_count == count && sum == 0,
              "unspent does not list exactly the vault's coins");
}

static void reports_a_stray(struct vt_trial *t)
{
    const struct vt_custody_result *r;
    struct trip p;

    need(t, has_batches, "has no batches");
    vt_trip_begin(&p, t);
    vt_trip_scan_after(&p, &p.deposits);
    vt_trip_pay_in(&p, 0);
    VT_EXPECT(t, vt_trip_mine(&p)->event_count == 0,
              "a payment to the own slot has an event for an older host");
    p.c->scan.size = VT_UPTO(struct vt_ad_scan, tokens);
    r = vt_trip_agreed(&p, VT_CALL_SCAN);
    VT_EXPECT(t,
              r->event_count == 1 && r->events[0].kind == VT_AD_STRAY &&
                  vt_trip_amount_of(&p, r->events[0].amount_be) == p.unit,
              "a payment to the vault's own slot is not reported as a stray");
    expect_unspent(&p, DEPOSITS + 1, (DEPOSITS + 1) * p.unit);
    vt_custodian_end(p.c);
}

/* Two payments to one address, and three coins of change. Returns the costs. */
static uint64_t start_batch(struct trip *p)
{
    static struct vt_ad_output outputs[2];
    struct vt_ad_payout *payout = &p->c->payout;
    const struct vt_ad_costs costs = vt_trip_agreed(p, VT_CALL_COSTS)->costs;

    vt_trip_start_withdrawal(p);
    for (size_t i = 0; i < 2; i++) {
        outputs[i].size = VT_UPTO(struct vt_ad_output, address);
        outputs[i].address = p->recipient;
        vt_custodian_put_amount(outputs[i].amount_be, p->unit / 8);
    }
    payout->size = VT_UPTO(struct vt_ad_payout, change_count);
    payout->address = "";
    payout->outputs = (struct vt_tab)VT_TAB(outputs);
    payout->change_count = 3;
    payout->rate = costs.rate;
    p->c->scan.size = VT_UPTO(struct vt_ad_scan, tokens);
    return costs.base + DEPOSITS * costs.input + (2 + 3) * costs.output;
}

/* Without the payout, its transaction is a spend with the same change. */
static void expect_spent(struct trip *p, const struct vt_seen_event *paid)
{
    const struct vt_custody_result *r;
    const struct vt_seen_event *e;

    p->c->scan.payouts.count = 0;
    r = vt_trip_agreed(p, VT_CALL_SCAN);
    e = &r->events[0];
    VT_EXPECT(p->t, r->event_count == 1 && e->kind == VT_AD_SPENT,
              "a payout that the scan lacks is not reported just as a spend");
    VT_EXPECT(p->t,
              memcmp(e->change, paid->change, sizeof e->change) == 0 &&
                  e->output_count == 2 &&
                  strcmp(e->recipient, p->recipient) == 0 &&
                  e->spent_count == DEPOSITS,
              "a spend has other coins, change or outputs than its payout");
    for (uint32_t i = 0; i < DEPOSITS; i++) {
        VT_EXPECT(p->t,
                  e->spent[i].slot == p->c->coins[i].slot &&
                      vt_view_eq(vt_view_of(e->spent[i].id, e->spent[i].id_len),
                                 p->c->coins[i].id),
                  "a spend names a coin differently from its deposit");
    }
}

static void pays_a_batch(struct vt_trial *t)
{
    static struct version batch;
    struct vt_seen_event paid;
    struct trip p;
    uint64_t bound;
    uint64_t rest;

    need(t, has_batches, "has no batches");
    vt_trip_begin(&p, t);
    vt_trip_scan_after(&p, &p.deposits);
    bound = start_batch(&p);
    vt_trip_sign(&p, &batch);
    vt_trip_choose(&p, &batch, ALL);
    vt_trip_send_anew(&p, 0);
    paid = vt_trip_mine(&p)->events[0];
    VT_EXPECT(t, paid.kind == VT_AD_PAID && paid.change_count == 3,
              "a batch is not reported as paid, with its change");
    VT_EXPECT(t, vt_trip_amount_of(&p, paid.amount_be) <= bound,
              "the fee of a batch is above its costs");
    vt_trip_expect_received(&p, p.unit / 4);
    /* The old signatures fit only the very same transaction. */
    memcpy(p.c->payout.fee_max_be, paid.amount_be, sizeof paid.amount_be);
    p.c->payout.rate *= 2;
    vt_trip_send_anew(&p, 1);
    expect_spent(&p, &paid);
    p.c->payout.coins.count = 0;
    for (uint32_t i = 0; i < paid.change_count; i++) {
        const struct vt_seen_coin *coin = &paid.change[i];

        vt_custodian_add_coin(p.c, coin->slot,
                              vt_trip_amount_of(&p, coin->amount_be),
                              vt_view_of(coin->id, coin->id_len));
    }
    rest =
        DEPOSITS * p.unit - p.unit / 4 - vt_trip_amount_of(&p, paid.amount_be);
    vt_trip_expect_reserve(&p, 0, rest);
    expect_unspent(&p, paid.change_count, rest);
    vt_custodian_end(p.c);
}

/* The rate asks for more than either limit. */
static void replaces_a_batch_after_a_raise(struct vt_trial *t)
{
    static struct version batch;
    struct trip p;
    uint64_t bound;

    need(t, has_batches, "has no batches");
    vt_trip_begin(&p, t);
    bound = start_batch(&p);
    vt_custodian_put_amount(p.c->payout.fee_max_be, bound);
    p.c->payout.rate *= 100;
    vt_trip_sign(&p, &batch);
    vt_trip_choose(&p, &batch, ALL);
    vt_trip_send_anew(&p, 0);
    VT_EXPECT(t, vt_trip_agreed(&p, VT_CALL_QUOTE)->number == batch.rate,
              "quote raises a rate, although the limit allows no replacement");
    vt_custodian_put_amount(p.c->payout.fee_max_be, 2 * bound);
    VT_EXPECT(t, vt_trip_agreed(&p, VT_CALL_QUOTE)->number > batch.rate,
              "quote keeps its rate, although the limit allows a replacement");
    (void)vt_trip_mine(&p);
    VT_EXPECT(t, vt_trip_agreed(&p, VT_CALL_QUOTE)->number == batch.rate,
              "quote raises the rate of a payout that is mined");
    vt_custodian_end(p.c);
}

/* A call does bounded work, so an event may take a few. */
static struct vt_custody_result look_ahead(struct trip *p)
{
    for (uint32_t i = 0; i < 5; i++) {
        (void)vt_custodian_must(p->c, 0, VT_CALL_TIP);
        (void)vt_custodian_must(p->c, 0, VT_CALL_PENDING);
    }
    return p->c->result;
}

static int is_among(const struct vt_seen_event *e,
                    const struct vt_custody_result *mined)
{
    for (uint64_t i = 0; i < mined->event_count; i++) {
        const struct vt_seen_event *one = &mined->events[i];

        if (one->kind == e->kind && one->number == e->number &&
            strcmp(one->reference, e->reference) == 0 &&
            (e->kind != VT_AD_DEPOSIT ||
             vt_view_eq(vt_trip_id_of(one), vt_trip_id_of(e)))) {
            return 1;
        }
    }
    return 0;
}

/* The deposits wait again, and the payout spends them before they are mined. */
static void shows_what_is_in_no_block(struct vt_trial *t)
{
    static struct version withdrawal;
    const struct vt_custody_result *mined;
    struct vt_custody_result waiting;
    char height[24];
    struct trip p;

    need(t, has_pending, "has no pending");
    vt_trip_begin(&p, t);
    if (p.c->payout.coins.count > 0) {
        (void)snprintf(height, sizeof height, "%" PRIu64, p.c->scan.height);
        (void)vt_driver_run(t, "reorganise", height, NULL, NULL);
    }
    vt_trip_start_withdrawal(&p);
    vt_trip_sign(&p, &withdrawal);
    vt_trip_choose(&p, &withdrawal, ALL);
    vt_trip_send_anew(&p, 0);
    waiting = look_ahead(&p);
    VT_EXPECT(t,
              p.c->payout.coins.count == 0 ||
                  waiting.event_count == DEPOSITS + 1 ||
                  vt_trip_restart(&p, 0) > p.c->scan.height,
              "pending does not show two deposits and a payout that wait");
    mined = vt_trip_mine(&p);
    for (uint64_t i = 0; i < waiting.event_count; i++) {
        VT_EXPECT(t,
                  waiting.events[i].wait != VT_AD_IN_MEMPOOL ||
                      is_among(&waiting.events[i], mined),
                  "pending names a transaction differently from scan");
    }
    vt_trip_expect_received(&p, p.unit / 4);
    VT_EXPECT(t, look_ahead(&p).event_count == 0,
              "pending shows what has been mined");
    vt_custodian_end(p.c);
}

static void collects_a_plain_transfer(struct vt_trial *t)
{
    const struct vt_custody_result *r;
    struct vt_custody_result waiting;
    char amount[24];
    struct trip p;

    need(t, has_collect, "has no collect");
    vt_trip_begin(&p, t);
    vt_trip_scan_after(&p, &p.deposits);
    r = vt_trip_agreed(&p, VT_CALL_ADDRESS);
    VT_EXPECT(t, r->plain[0] != '\0', "a new vault has no plain addresses");
    (void)snprintf(amount, sizeof amount, "%" PRIu64, p.unit);
    (void)vt_driver_run(t, "deposit", r->plain, "", amount);
    VT_EXPECT(t, vt_trip_mine(&p)->event_count == 0,
              "scan reports funds that are not collected yet");
    if (has_pending(t->module->adapter)) {
        waiting = look_ahead(&p);
        VT_EXPECT(t,
                  waiting.event_count == 1 &&
                      waiting.events[0].wait == VT_AD_UNCOLLECTED &&
                      waiting.events[0].slot == p.c->slot,
                  "pending does not show the funds at a plain address");
    }
    (void)vt_custodian_must(p.c, 0, VT_CALL_COLLECT);
    r = vt_trip_mine(&p);
    VT_EXPECT(t,
              r->event_count == 1 && r->events[0].kind == VT_AD_DEPOSIT &&
                  r->events[0].slot == p.c->slot &&
                  vt_trip_amount_of(&p, r->events[0].amount_be) == p.unit,
              "collected funds are not reported as a deposit");
    vt_trip_expect_reserve(&p, 0, (DEPOSITS + 1) * p.unit);
    vt_custodian_end(p.c);
}

#define ADAPTER VT_FOR(VT_KIND_SETTLEMENT), 0, 0
const struct vt_conform_test vt_tests_optional[] = {
    VT_TEST(reports_a_stray, "R45", 5, ADAPTER),
    VT_TEST(pays_a_batch, "R45", 5, ADAPTER),
    VT_TEST(replaces_a_batch_after_a_raise, "R45", 5, ADAPTER),
    VT_TEST(shows_what_is_in_no_block, "R45", 5, ADAPTER),
    VT_TEST(collects_a_plain_transfer, "R45", 5, ADAPTER),
    {0}};
