/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_round_trip.c - deposits and payouts on the test ledger that an
 * adapter's author supplies. Nearly every step uses a fresh instance, because
 * an operator may crash at any point.
 */
#include "conform/trip.h"

#include "base/bytes.h"
#include "base/status.h"
#include "conform/driver.h"
#include "conform/hooks.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

uint64_t vt_trip_amount_of(struct trip *p, const uint8_t amount_be[32])
{
    static const uint8_t zeros[24];

    VT_EXPECT(p->t, memcmp(amount_be, zeros, sizeof zeros) == 0,
              "an amount is larger than all that was paid in");
    return vt_get_u64be(amount_be + 24);
}

uint64_t vt_trip_restart(struct trip *p, uint32_t who)
{
    VT_EXPECT(p->t, vt_custodian_open(p->c, who) == VT_OK, "open: %s",
              p->c->err.text);
    return vt_custodian_must(p->c, who, VT_CALL_TIP)->number;
}

const struct vt_custody_result *vt_trip_agreed(struct trip *p,
                                               enum vt_custody_call call)
{
    static struct vt_custody_result first;

    first = *vt_custodian_must(p->c, 0, call);
    (void)vt_trip_restart(p, 1);
    VT_EXPECT(p->t,
              memcmp(&first, vt_custodian_must(p->c, 1, call), sizeof first) ==
                  0,
              "two operators get different results from %s",
              vt_custody_call_name(call));
    return &first;
}

const struct vt_custody_result *vt_trip_mine(struct trip *p)
{
    const struct vt_custody_result *r;

    (void)vt_driver_run(p->t, "mine", NULL, NULL, NULL);
    p->c->scan.until = vt_custodian_must(p->c, 0, VT_CALL_TIP)->number;
    VT_EXPECT(p->t, p->c->scan.until > p->c->scan.height,
              "tip has not grown after `ledger.command mine`");
    r = vt_trip_agreed(p, VT_CALL_SCAN);
    VT_EXPECT(p->t, r->is_reorganised == 0,
              "scan reports a reorganisation, but there was none");
    return r;
}

void vt_trip_scan_after(struct trip *p, const struct vt_custody_result *r)
{
    p->c->scan.height = r->number;
    memcpy(p->c->scan.block, r->block, sizeof r->block);
}

void vt_trip_expect_reserve(struct trip *p, uint32_t vault, uint64_t amount)
{
    uint64_t found;

    p->c->vault = &p->c->vaults[vault];
    found = vt_trip_amount_of(p, vt_trip_agreed(p, VT_CALL_AUDIT)->found_be);
    VT_EXPECT(p->t, found == amount, "audit finds %" PRIu64 ", not %" PRIu64,
              found, amount);
}

/* ---- vaults with two deposits -------------------------------------------- */

static void make_vaults(struct trip *p)
{
    struct vt_custodian *c = p->c;
    char hex[2 * VT_AD_KEY_MAX + 1];

    for (uint32_t i = 0; i < VT_CUSTODIAN_OPERATORS; i++) {
        vt_hex_encode(c->keys[i], c->key_views[0][i].len, hex);
        (void)vt_driver_run(p->t, "fund", hex, NULL, NULL);
    }
    (void)vt_trip_restart(p, 0);
    for (uint32_t i = 0; i < 2; i++) {
        c->vault = &c->vaults[i];
        c->vaults[i].locator.len = 0;
        if (p->t->module->adapter->deploy != NULL) {
            const struct vt_custody_result *r =
                vt_custodian_must(c, 0, VT_CALL_DEPLOY);

            memcpy(c->locators[i], r->bytes, VT_AD_ID_MAX);
            c->vaults[i].locator.len = (size_t)r->len;
        }
    }
    c->vault = &c->vaults[0];
    c->scan.height = vt_trip_restart(p, 0);
    vt_trip_scan_after(p, vt_trip_mine(p));
}

void vt_trip_pay_in(struct trip *p, uint32_t slot)
{
    const struct vt_custody_result *r;
    char amount[24];

    p->c->slot = slot;
    r = vt_trip_agreed(p, VT_CALL_ADDRESS);
    (void)snprintf(amount, sizeof amount, "%" PRIu64, p->unit);
    (void)vt_driver_run(p->t, "deposit", r->address, r->memo, amount);
}

struct vt_view vt_trip_id_of(const struct vt_seen_event *event)
{
    return vt_view_of(event->id, (size_t)event->id_len);
}

static void expect_deposits(struct trip *p, const struct vt_custody_result *r)
{
    const struct vt_seen_event *e = r->events;

    VT_EXPECT(p->t, r->event_count == DEPOSITS,
              "scan reports %" PRIu64 " events for two deposits",
              r->event_count);
    for (uint32_t i = 0; i < DEPOSITS; i++) {
        VT_EXPECT(p->t,
                  e[i].kind == VT_AD_DEPOSIT &&
                      vt_trip_amount_of(p, e[i].amount_be) == p->unit &&
                      strcmp(e[i].token, p->c->payout.token) == 0,
                  "a deposit is reported with another kind, amount or token");
    }
    VT_EXPECT(p->t, e[0].slot + e[1].slot == 1 + 2,
              "deposits into slots 1 and 2 are reported for %" PRIu32
              " and %" PRIu32,
              e[0].slot, e[1].slot);
    VT_EXPECT(p->t, !vt_view_eq(vt_trip_id_of(&e[0]), vt_trip_id_of(&e[1])),
              "two deposits have the same id");
}

void vt_trip_begin(struct trip *p, struct vt_trial *t)
{
    struct vt_custodian *c = vt_custodian_begin(t);
    uint64_t height;

    if (t->args->ask == NULL ||
        vt_options_text(t->ledger, VT_DRIVER_COMMAND)[0] == '\0') {
        vt_trial_skip(t, "needs a test ledger: set ledger.command");
    }
    p->t = t;
    p->c = c;
    p->unit = vt_custodian_unit(c);
    c->node = VT_NODE_REAL;
    /* Every test mines, so the height gives it vaults that nobody has used. */
    height = vt_trip_restart(p, 0);
    vt_custodian_new_keys(c, height);
    make_vaults(p);
    vt_trip_pay_in(p, 1);
    vt_trip_pay_in(p, 2);
    p->deposits = *vt_trip_mine(p);
    expect_deposits(p, &p->deposits);
    c->payout.coins.count = 0;
    for (uint32_t i = 0; i < DEPOSITS; i++) {
        const struct vt_seen_event *event = &p->deposits.events[i];

        vt_custodian_add_coin(c, event->slot, p->unit, vt_trip_id_of(event));
    }
}

/* ---- deposits ------------------------------------------------------------ */

static void operators_agree_on_deposits(struct vt_trial *t)
{
    struct trip p;

    vt_trip_begin(&p, t);
    vt_trip_expect_reserve(&p, 0, DEPOSITS * p.unit);
    VT_EXPECT(t,
              memcmp(vt_trip_mine(&p)->events, p.deposits.events,
                     sizeof p.deposits.events) == 0,
              "a second scan of the same blocks reports other events");
    VT_EXPECT(t,
              p.deposits.events[0].height == 0 ||
                  (p.deposits.events[0].height > p.c->scan.height &&
                   p.deposits.events[0].height <= p.deposits.number),
              "a deposit has the height of another block");
    if (t->module->adapter->final_height != NULL) {
        const uint64_t height =
            vt_trip_agreed(&p, VT_CALL_FINAL_HEIGHT)->number;

        VT_EXPECT(t, height <= p.c->scan.until || height == UINT64_MAX,
                  "final_height is above the tip");
    }
    p.c->put_status = VT_E_LIMIT;
    VT_EXPECT(t, vt_custodian_call(p.c, 0, VT_CALL_SCAN) == VT_E_LIMIT,
              "scan does not return the failure of put");
    p.c->put_status = VT_OK;
    vt_trip_scan_after(&p, &p.deposits);
    VT_EXPECT(t, vt_trip_mine(&p)->event_count == 0,
              "scan reports events of blocks that were not asked for");
    vt_custodian_end(p.c);
}

static void expect_another_address(struct trip *p, const char *address,
                                   const char *what)
{
    const vt_status status = vt_custodian_call(p->c, 0, VT_CALL_ADDRESS);

    VT_EXPECT(
        p->t,
        status == VT_E_INVALID ||
            (status == VT_OK && strcmp(p->c->result.address, address) != 0),
        "address does not notice that a vault has another %s", what);
}

static void ties_an_address_to_its_vault(struct vt_trial *t)
{
    struct vt_custody_result own;
    struct trip p;

    vt_trip_begin(&p, t);
    own = *vt_trip_agreed(&p, VT_CALL_ADDRESS);
    p.c->vaults[0].threshold++;
    expect_another_address(&p, own.address, "threshold");
    p.c->vaults[0].threshold--;
    p.c->secrets[2][0] ^= 1;
    (void)vt_trip_restart(&p, 2);
    memcpy(p.c->keys[2], vt_custodian_must(p.c, 2, VT_CALL_PUBLIC_KEY)->bytes,
           VT_AD_KEY_MAX);
    p.c->key_views[0][2].len = (size_t)p.c->result.len;
    expect_another_address(&p, own.address, "key");
    vt_custodian_end(p.c);
}

static void notices_a_reorganisation(struct vt_trial *t)
{
    const struct vt_custody_result *r;
    struct vt_ad_scan before;
    char height[24];
    struct trip p;

    vt_trip_begin(&p, t);
    before = p.c->scan;
    (void)snprintf(height, sizeof height, "%" PRIu64, before.height);
    (void)vt_driver_run(t, "reorganise", height, NULL, NULL);
    do {
        r = vt_trip_mine(&p);
    } while (r->number <= p.deposits.number);
    expect_deposits(&p, r);
    for (uint32_t i = 0; i < DEPOSITS; i++) {
        const struct vt_seen_event *old = p.deposits.events;

        old += old->slot != r->events[i].slot;
        VT_EXPECT(t,
                  vt_view_eq(vt_trip_id_of(old), vt_trip_id_of(&r->events[i])),
                  "a deposit has another id after it was mined again");
    }
    vt_trip_scan_after(&p, &p.deposits);
    VT_EXPECT(t, vt_trip_agreed(&p, VT_CALL_SCAN)->is_reorganised == 1,
              "scan goes on from a block that a reorganisation has replaced");
    vt_custodian_end(p.c);
}

/* ---- payouts ------------------------------------------------------------- */

static void start_payout(struct trip *p)
{
    p->c->payout.rate = 0;
    p->c->payout.rate = vt_custodian_must(p->c, 0, VT_CALL_QUOTE)->number;
    p->c->scan.payouts.count = 1;
}

void vt_trip_start_withdrawal(struct trip *p)
{
    (void)snprintf(p->recipient, sizeof p->recipient, "%s",
                   vt_driver_run(p->t, "address", NULL, NULL, NULL));
    p->c->payout.address = p->recipient;
    p->c->payout.to_vault = NULL;
    vt_custodian_put_amount(p->c->payout.amount_be, p->unit / 4);
    start_payout(p);
}

void vt_trip_sign(struct trip *p, struct version *out)
{
    out->number = p->c->payout.number;
    out->rate = p->c->payout.rate;
    for (uint32_t i = 0; i < VT_CUSTODIAN_OPERATORS; i++) {
        (void)vt_trip_restart(p, i);
        out->signatures[i] = *vt_custodian_must(p->c, i, VT_CALL_SIGN);
    }
}

static struct vt_view signature_of(const struct version *v, uint32_t who)
{
    return vt_view_of(v->signatures[who].bytes, (size_t)v->signatures[who].len);
}

void vt_trip_choose(struct trip *p, const struct version *v, uint32_t signers)
{
    p->c->payout.number = v->number;
    p->c->payout.rate = v->rate;
    for (uint32_t i = 0; i < VT_CUSTODIAN_OPERATORS; i++) {
        p->c->signatures[i] =
            (signers >> i & 1) != 0 ? signature_of(v, i) : vt_view_of(NULL, 0);
    }
}

void vt_trip_send_anew(struct trip *p, uint32_t who)
{
    (void)vt_trip_restart(p, who);
    (void)vt_custodian_must(p->c, who, VT_CALL_SEND);
}

void vt_trip_expect_received(struct trip *p, uint64_t amount)
{
    const char *got = vt_driver_run(p->t, "balance", p->recipient, NULL, NULL);
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, amount);
    VT_EXPECT(p->t, strcmp(got, text) == 0, "the recipient has %s, not %s", got,
              text);
}

/* Mines, and expects one event for the payout. Then `vault` must hold the rest
 * of the deposits, and the coins that were spent must be gone. */
static void expect_paid(struct trip *p, uint32_t vault, uint64_t withdrawn)
{
    struct vt_custodian *c = p->c;
    const struct vt_custody_result *r = vt_trip_mine(p);
    const struct vt_seen_event paid = r->events[0];
    const uint64_t fee = vt_trip_amount_of(p, paid.amount_be);
    const uint64_t rest = DEPOSITS * p->unit - withdrawn - fee;

    VT_EXPECT(p->t,
              r->event_count == 1 && paid.kind == VT_AD_PAID &&
                  paid.number == c->payout.number,
              "scan reports %" PRIu64 " events, not just that the payout was "
              "paid",
              r->event_count);
    VT_EXPECT(p->t, fee <= vt_trip_amount_of(p, c->payout.fee_max_be),
              "the fee of %" PRIu64 " is above fee_max", fee);
    if (c->payout.coins.count > 0) {
        vt_trip_expect_reserve(p, 0, 0);
    }
    c->payout.coins.count = 0;
    vt_custodian_add_coin(c, c->vaults[vault].first_slot, rest,
                          vt_trip_id_of(&paid));
    vt_trip_expect_reserve(p, vault, rest);
}

static void expect_too_few(struct trip *p, struct vt_view second,
                           const char *what)
{
    vt_status status;

    p->c->signatures[1] = second;
    status = vt_custodian_call(p->c, 0, VT_CALL_SEND);
    VT_EXPECT(p->t, status == VT_E_STATE,
              "send with one of two signatures and %s returns %s, not "
              "VT_E_STATE",
              what, vt_status_name(status));
}

static void pays_only_with_enough_signatures(struct vt_trial *t)
{
    static struct version good, other;
    struct vt_view noise;
    struct trip p;

    vt_trip_begin(&p, t);
    vt_trip_scan_after(&p, &p.deposits);
    vt_trip_start_withdrawal(&p);
    vt_custodian_put_amount(p.c->payout.amount_be, p.unit / 2);
    vt_trip_sign(&p, &other);
    vt_custodian_put_amount(p.c->payout.amount_be, p.unit / 4);
    vt_trip_sign(&p, &good);
    vt_trip_choose(&p, &good, 1);
    expect_too_few(&p, vt_view_of(NULL, 0), "no other");
    expect_too_few(&p, signature_of(&good, 0), "a copy of it");
    expect_too_few(&p, signature_of(&other, 1), "one for another amount");
    noise = signature_of(&other, 1);
    vt_rng_fill(&p.c->rng, other.signatures[1].bytes, noise.len);
    expect_too_few(&p, noise, "a false one");
    VT_EXPECT(t, vt_trip_mine(&p)->event_count == 0,
              "a payout with too few signatures has an event");
    vt_trip_expect_received(&p, 0);
    /* One lying operator must not hold up the others. */
    vt_trip_choose(&p, &good, ALL);
    p.c->signatures[0] = noise;
    vt_trip_send_anew(&p, 0);
    expect_paid(&p, 0, p.unit / 4);
    vt_trip_expect_received(&p, p.unit / 4);
    vt_custodian_end(p.c);
}

static void pays_a_payout_once(struct vt_trial *t)
{
    static struct version first, second;
    struct trip p;

    vt_trip_begin(&p, t);
    vt_trip_scan_after(&p, &p.deposits);
    vt_trip_start_withdrawal(&p);
    vt_trip_sign(&p, &first);
    p.c->payout.rate *= 2;
    vt_trip_sign(&p, &second);
    vt_trip_choose(&p, &first, ALL);
    vt_trip_send_anew(&p, 0);
    vt_trip_send_anew(&p, 0);
    /* The ledger may refuse a rival, and whatever comes after the payment. */
    for (uint32_t round = 0; round < 2; round++) {
        vt_trip_choose(&p, &second, ALL & ~1u);
        (void)vt_custodian_call(p.c, 1, VT_CALL_SEND);
        vt_trip_choose(&p, &first, ALL & ~2u);
        (void)vt_custodian_call(p.c, 2, VT_CALL_SEND);
        (void)vt_trip_mine(&p);
    }
    vt_trip_choose(&p, &second, ALL);
    vt_trip_expect_received(&p, p.unit / 4);
    expect_paid(&p, 0, p.unit / 4);
    vt_custodian_end(p.c);
}

static void sweeps_into_another_vault(struct vt_trial *t)
{
    static struct version sweep;
    struct trip p;

    vt_trip_begin(&p, t);
    vt_trip_scan_after(&p, &p.deposits);
    vt_custodian_put_amount(p.c->payout.amount_be, DEPOSITS * p.unit);
    start_payout(&p);
    vt_trip_sign(&p, &sweep);
    vt_trip_choose(&p, &sweep, ALL & ~4u);
    vt_trip_send_anew(&p, 2);
    expect_paid(&p, 1, 0);
    vt_custodian_end(p.c);
}

/* ---- faults in the middle of a call -------------------------------------- */

enum { FAULT_MEMORY = VT_NODE_REAL };

/* Makes a fresh instance's nth request or allocation of a call fail. Returns 0
 * if the call has fewer. */
static int call_with_fault(struct trip *p, enum vt_custody_call call,
                           uint32_t fault, uint32_t n,
                           const struct vt_custody_result *right)
{
    struct vt_custodian *c = p->c;
    vt_status status;
    int64_t blocks;
    int has_failed;

    (void)vt_trip_restart(p, 0);
    blocks = vt_hooks_blocks();
    c->requests = 0;
    c->fault = (enum vt_node_mode)fault;
    c->fault_at = n;
    vt_hooks_fail_at(fault == FAULT_MEMORY ? n : 0);
    status = vt_custodian_call(c, 0, call);
    has_failed =
        fault == FAULT_MEMORY ? vt_hooks_has_failed() : c->requests >= n;
    c->fault_at = 0;
    vt_hooks_fail_at(0);
    /* A rate is an estimate, so it may fall back on another one. */
    if (status != VT_OK || call == VT_CALL_QUOTE) {
        (void)vt_custodian_must(c, 0, call);
    }
    VT_EXPECT(p->t, memcmp(&c->result, right, sizeof *right) == 0,
              "%s gives a wrong result after its %s %" PRIu32 " has failed",
              vt_custody_call_name(call),
              fault == FAULT_MEMORY ? "allocation" : "request", n);
    (void)vt_trip_restart(p, 0);
    VT_EXPECT(p->t, vt_hooks_blocks() <= blocks, "R29: %s leaks memory",
              vt_custody_call_name(call));
    return has_failed;
}

static void fails_cleanly_in_the_middle_of_a_call(struct vt_trial *t)
{
    static const enum vt_custody_call calls[] = {VT_CALL_TIP, VT_CALL_ADDRESS,
                                                 VT_CALL_SCAN, VT_CALL_QUOTE,
                                                 VT_CALL_AUDIT};
    static const uint32_t faults[] = {VT_NODE_AWAY, VT_NODE_CUT, FAULT_MEMORY};
    struct vt_custody_result right;
    struct trip p;

    vt_hooks_install(t);
    vt_trip_begin(&p, t);
    vt_trip_start_withdrawal(&p);
    for (size_t i = 0; i < sizeof calls / sizeof calls[0]; i++) {
        right = *vt_custodian_must(p.c, 0, calls[i]);
        for (size_t k = 0; k < sizeof faults / sizeof faults[0]; k++) {
            uint32_t n = 1;

            while (call_with_fault(&p, calls[i], faults[k], n, &right)) {
                n++;
            }
        }
    }
    vt_custodian_end(p.c);
}

#define ADAPTER VT_FOR(VT_KIND_SETTLEMENT), 0, 0
const struct vt_conform_test vt_tests_round_trip[] = {
    VT_TEST(operators_agree_on_deposits, "R45", 5, ADAPTER),
    VT_TEST(ties_an_address_to_its_vault, "R45", 5, ADAPTER),
    VT_TEST(notices_a_reorganisation, "R45", 5, ADAPTER),
    VT_TEST(pays_only_with_enough_signatures, "R45", 5, ADAPTER),
    VT_TEST(pays_a_payout_once, "R45", 5, ADAPTER),
    VT_TEST(sweeps_into_another_vault, "R45", 5, ADAPTER),
    VT_TEST(fails_cleanly_in_the_middle_of_a_call, "R45", 5, ADAPTER),
    {0}};
