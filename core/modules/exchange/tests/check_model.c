/* SPDX-License-Identifier: Apache-2.0
 *
 * check_model.c - compares the matcher of rule version 2 with a model on seeded
 * random orders. The model keeps one unsorted array, has prices in millionths,
 * and shares no code with the module.
 */
#include "base/rng.h"
#include "modules/exchange/tests/harness.h"
#include "unit/suite.h"

#include <stdio.h>

#define STEPS 600u
#define MILLION UINT64_C(1000000)

struct resting {
    uint32_t who, buys, is_pegged;
    uint64_t id, quantity, worst, spread, escrow, expires_ms;
};

static struct {
    struct resting orders[STEPS]; /* in order of time; quantity 0 if closed */
    uint32_t count;
    uint64_t base[5], quote[5];
    uint64_t rate, rate_until_ms; /* in hundredths */
    uint32_t trades, cuts, voids;
} model;

static void close_order(struct resting *o)
{
    (o->buys ? model.quote : model.base)[o->who] += o->escrow;
    o->quantity = o->escrow = 0;
}

static uint64_t price_now(const struct resting *o)
{
    return !o->is_pegged ? o->worst
           : o->buys     ? model.rate * (10000 - o->spread)
                         : model.rate * (10000 + o->spread);
}

static struct resting *best(uint32_t buys, uint64_t time_ms)
{
    struct resting *found = NULL;

    for (struct resting *o = model.orders; o < model.orders + model.count;
         o++) {
        if (o->quantity > 0 && o->buys == buys &&
            (!o->is_pegged || time_ms < model.rate_until_ms) &&
            (found == NULL || (buys ? price_now(o) > price_now(found)
                                    : price_now(o) < price_now(found)))) {
            found = o;
        }
    }
    return found;
}

static int refuses(const struct resting *o, uint64_t price)
{
    return o->buys ? price > o->worst : price < o->worst;
}

/* Returns 0 if the taker's rest is worth nothing. */
static int trade(struct resting *taker, struct resting *maker, uint64_t price)
{
    const uint64_t quantity =
        taker->quantity < maker->quantity ? taker->quantity : maker->quantity;
    const uint64_t total =
        (quantity * price + (taker->buys ? MILLION - 1 : 0)) / MILLION;

    if (total == 0) {
        return 0;
    }
    model.base[taker->buys ? taker->who : maker->who] += quantity;
    model.quote[taker->buys ? maker->who : taker->who] += total;
    (taker->buys ? model.quote : model.base)[taker->who] -=
        taker->buys ? total : quantity;
    maker->escrow -= maker->buys ? total : quantity;
    maker->quantity -= quantity;
    taker->quantity -= quantity;
    if (maker->quantity * maker->worst < MILLION) {
        close_order(maker);
    }
    model.trades++;
    return 1;
}

/* Returns whether the taker's rest may go into the book. */
static int match(struct resting *taker, uint64_t time_ms, uint32_t *met)
{
    struct resting *maker;

    while (taker->quantity > 0 && (maker = best(!taker->buys, time_ms))) {
        const uint64_t price = price_now(maker);
        const int is_dead =
            refuses(maker, price) ||
            (maker->expires_ms != 0 && maker->expires_ms <= time_ms);

        if (!is_dead && refuses(taker, price)) {
            break;
        }
        if (*met == 32) {
            model.cuts++;
            return 0;
        }
        if (is_dead || maker->quantity * price < MILLION) {
            model.voids++;
            close_order(maker);
        } else if (!trade(taker, maker, price)) {
            return 0;
        }
        ++*met;
    }
    return 1;
}

static struct resting random_order(struct vt_rng *rng, uint64_t id)
{
    const uint64_t sizes[] = {3, 30, 300, 40000};
    struct resting o = {.who = 1 + (uint32_t)vt_rng_below(rng, 4),
                        .buys = (uint32_t)vt_rng_below(rng, 2),
                        .is_pegged = (uint32_t)vt_rng_chance(rng, 1, 6),
                        .id = id};
    const int is_large = vt_rng_chance(rng, 1, 80);

    o.quantity =
        1 + vt_rng_below(rng, sizes[is_large ? 3 : vt_rng_below(rng, 3)]);
    /* Buyers bid a little less than sellers ask, so that the book grows. */
    o.worst = (o.buys ? 600000 : 690000) + 10000 * vt_rng_below(rng, 12);
    if (is_large || o.is_pegged) {
        o.worst = o.buys ? o.worst + 130000 : o.worst - 130000;
    }
    o.spread = o.is_pegged ? 100 * vt_rng_below(rng, 10) : 0;
    o.expires_ms =
        vt_rng_chance(rng, 1, 5) ? now_ms() + 2 + vt_rng_below(rng, 40) : 0;
    return o;
}

static void place(struct vt_rng *rng, uint64_t id)
{
    struct resting o = random_order(rng, id);
    const int is_market = !o.is_pegged && vt_rng_chance(rng, 1, 8);
    const struct vt_tx_order p = {
        .id = id,
        .type = o.is_pegged ? VT_ORDER_PEGGED
                : is_market ? VT_ORDER_MARKET
                            : VT_ORDER_LIMIT,
        .side = o.buys ? VT_SIDE_BUY : VT_SIDE_SELL,
        .base = high,
        .quote = low,
        .quantity = vt_amount_u64(o.quantity),
        .price = vt_amount_u64(o.worst * MILLION * MILLION),
        .spread = (uint32_t)o.spread,
        .expires_ms = o.expires_ms};
    const uint32_t code = send_record(o.who, VT_TX_ORDER, &p);
    uint32_t met = 0;
    int may_rest;

    if (o.quantity * o.worst < MILLION) {
        ck_assert_uint_eq(code, VT_TX_ORDER_SIZE);
        return;
    }
    may_rest = o.is_pegged || match(&o, now_ms(), &met);
    ck_assert_int_eq(code == VT_TX_DONE, !is_market || met > 0);
    ck_assert_uint_eq(result, p.quantity.lo - o.quantity);
    if (may_rest && !is_market && o.quantity * o.worst >= MILLION) {
        o.escrow = o.buys ? (o.quantity * o.worst + MILLION - 1) / MILLION
                          : o.quantity;
        (o.buys ? model.quote : model.base)[o.who] -= o.escrow;
        model.orders[model.count++] = o;
    }
}

static void cancel(struct vt_rng *rng)
{
    struct resting *o = &model.orders[vt_rng_below(rng, model.count)];

    ck_assert_uint_eq(send_record(o->who, VT_TX_ORDER_CANCEL, &o->id),
                      o->quantity > 0 ? VT_TX_DONE : VT_TX_NO_ORDER);
    close_order(o);
}

static void move_rate(struct vt_rng *rng)
{
    char text[16];

    model.rate = 62 + vt_rng_below(rng, 16);
    (void)snprintf(text, sizeof text, "0.%u", (unsigned)model.rate);
    report(&low, "1");
    model.rate_until_ms = now_ms() + 60000;
    report(&high, text);
}

static void compare(void)
{
    for (struct resting *o = model.orders; o < model.orders + model.count;
         o++) {
        struct vt_open_order order;

        if (o->expires_ms != 0 && o->expires_ms <= now_ms()) {
            close_order(o);
        }
        (void)vt_open_order_get(box.state, &box.people[o->who], o->id, &order);
        if (order.quantity.lo != o->quantity || order.escrow.lo != o->escrow) {
            ck_abort_msg("order %u differs", (unsigned)o->id);
        }
    }
    for (uint32_t who = 1; who <= 4; who++) {
        ck_assert_uint_eq(balance(who, &high), FUNDS + model.base[who]);
        ck_assert_uint_eq(balance(who, &low), FUNDS + model.quote[who]);
    }
}

START_TEST(the_matcher_agrees_with_the_model)
{
    uint32_t trades = 0;
    uint32_t cuts = 0;
    uint32_t voids = 0;

    for (uint64_t seed = 1; seed <= 12; seed++) {
        struct vt_rng rng;

        vt_rng_init(&rng, seed);
        memset(&model, 0, sizeof model);
        begin();
        for (uint64_t step = 0; step < STEPS; step++) {
            const uint64_t choice = vt_rng_below(&rng, 100);

            if (choice < 5) {
                move_rate(&rng);
            } else if (choice < 15 && model.count > 0) {
                cancel(&rng);
            } else if (choice == 15) {
                box.gap_ms = 40000;
                report(&vt_asset_token, "1");
            } else {
                place(&rng, step);
            }
            compare();
        }
        end();
        trades += model.trades;
        cuts += model.cuts;
        voids += model.voids;
    }
    ck_assert_msg(trades > 1000 && cuts > 3 && voids > 10,
                  "only %u trades, %u cuts and %u void offers", trades, cuts,
                  voids);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("model");
    TCase *tests = tcase_create("model");

    tcase_set_timeout(tests, 120);
    tcase_add_test(tests, the_matcher_agrees_with_the_model);
    suite_add_tcase(suite, tests);
    return vt_suite_run(suite);
}
