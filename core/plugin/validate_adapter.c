/* SPDX-License-Identifier: Apache-2.0
 *
 * validate_adapter.c - the validating wrapper of the custody functions of
 * vt.settlement/1. It checks what can be judged without the outside ledger:
 * statuses, limits, the form of events and the progress of a scan.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "plugin/validate.h"

#include <inttypes.h>
#include <string.h>

struct vt_ad {
    struct vt_ad *inner;
    const struct vt_adapter *table;
    const char *stem;
};

static void require(const struct vt_ad *ad, int holds, const char *otherwise)
{
    if (!holds) {
        vt_violation(ad->stem, 0, "R45: %s", otherwise);
    }
}

static vt_status checked(const struct vt_ad *ad, const char *call,
                         vt_status status)
{
    vt_status_check(ad->stem, call, status);
    return status;
}

static int is_text(const char *text)
{
    for (size_t i = 0; text != NULL && i < VT_AD_TEXT_SIZE; i++) {
        if (text[i] < ' ' || text[i] > '~') {
            return text[i] == '\0';
        }
    }
    return 0;
}

static int is_amount(const uint8_t amount_be[32])
{
    static const uint8_t zeros[16];

    return memcmp(amount_be, zeros, sizeof zeros) == 0;
}

static vt_status v_open(const struct vt_host *host, const struct vt_cfg *cfg,
                        const struct vt_ad_args *args, struct vt_ad **out,
                        struct vt_err *err)
{
    const struct vt_wrapped *w = vt_wrapped_of(vt_host_module(host)->adapter);
    struct vt_view network =
        vt_view_of(args->network, strlen(args->network) + 1);
    struct vt_ad_args lent = *args;
    struct vt_ad *ad = vt_alloc(sizeof *ad);
    vt_status status = VT_E_NOMEM;

    if (ad != NULL) {
        const int room = vt_loans_open(w->loans);

        vt_loans_lend(w->loans, room, &network);
        lent.network = (const char *)network.ptr;
        ad->table = w->inner;
        ad->stem = w->stem;
        status = ad->table->open(host, cfg, &lent, &ad->inner, err);
        vt_loans_close(w->loans, room);
        status = vt_made_check(w->stem, "open", status, ad->inner);
    }
    vt_wipe(&lent, sizeof lent);
    if (status != VT_OK) {
        vt_free(ad);
        ad = NULL;
    }
    *out = ad;
    return status;
}

static void v_close(struct vt_ad *ad)
{
    if (ad != NULL) {
        ad->table->close(ad->inner);
        vt_free(ad);
    }
}

/* ---- keys, locators and signatures --------------------------------------- */

/* A sink that counts what passes through it. */
struct counter {
    struct vt_sink sink;
    struct vt_sink *to;
    size_t len;
};

static vt_status count(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct counter *counter = sink->ctx;

    counter->len += len;
    return counter->to->write(counter->to, bytes, len);
}

static struct vt_sink *count_into(struct counter *counter, struct vt_sink *to)
{
    *counter = (struct counter){
        {VT_UPTO(struct vt_sink, write), 0, counter, count}, to, 0};
    return &counter->sink;
}

static vt_status check_length(const struct vt_ad *ad, const char *call,
                              vt_status status, size_t len, size_t max)
{
    if (len > max || (status == VT_OK && len == 0)) {
        vt_violation(ad->stem, 0, "R45: %s: wrote %zu bytes, not 1 to %zu",
                     call, len, max);
    }
    return checked(ad, call, status);
}

static vt_status v_public_key(struct vt_ad *ad, struct vt_sink *key,
                              struct vt_err *err)
{
    struct counter c;
    const vt_status status =
        ad->table->public_key(ad->inner, count_into(&c, key), err);

    return check_length(ad, "public_key", status, c.len, VT_AD_KEY_MAX);
}

static vt_status v_deploy(struct vt_ad *ad, const struct vt_ad_vault *vault,
                          struct vt_sink *locator, struct vt_err *err)
{
    struct counter c;
    const vt_status status =
        ad->table->deploy(ad->inner, vault, count_into(&c, locator), err);

    return check_length(ad, "deploy", status, c.len, VT_AD_ID_MAX);
}

static vt_status v_sign(struct vt_ad *ad, const struct vt_ad_payout *payout,
                        struct vt_sink *signature, struct vt_err *err)
{
    struct counter c;
    const vt_status status =
        ad->table->sign(ad->inner, payout, count_into(&c, signature), err);

    return check_length(ad, "sign", status, c.len, VT_AD_SIGNATURE_MAX);
}

/* ---- events -------------------------------------------------------------- */

struct listener {
    const struct vt_ad *ad;
    const char *call;
    /* Checks what depends on the call and on the event's kind. */
    void (*check)(const struct listener *l, const struct vt_ad_event *event);
    const struct vt_ad_scan *scan;
    vt_status (*put)(void *ctx, const struct vt_ad_event *event);
    void *ctx;
    vt_status refused; /* the first failure of put */
    int has_events;
};

static void expect(const struct listener *l, int holds, const char *otherwise)
{
    if (!holds) {
        vt_violation(l->ad->stem, 0, "R45: %s: %s", l->call, otherwise);
    }
}

enum slot_kind { SLOT_NONE, SLOT_OWN, SLOT_DEPOSIT };

static enum slot_kind kind_of_slot(const struct listener *l, uint32_t slot)
{
    for (uint32_t i = 0; i < l->scan->vaults.count; i++) {
        const struct vt_ad_vault *vault =
            VT_AT(struct vt_ad_vault, l->scan->vaults, i);

        if (slot == vault->first_slot) {
            return SLOT_OWN;
        }
        if (slot > vault->first_slot &&
            slot - vault->first_slot < vault->slot_count) {
            return SLOT_DEPOSIT;
        }
    }
    return SLOT_NONE;
}

static int is_table(struct vt_tab tab, size_t size)
{
    return tab.count == 0 || (tab.ptr != NULL && tab.stride >= size);
}

static void check_coins(const struct listener *l, struct vt_tab coins,
                        int is_change)
{
    const int is_whole = is_table(coins, VT_UPTO(struct vt_ad_coin, id));

    expect(l, is_whole, "a table of coins is malformed");
    for (uint32_t i = 0; is_whole && i < coins.count; i++) {
        const struct vt_ad_coin *coin = VT_AT(struct vt_ad_coin, coins, i);
        const enum slot_kind kind = kind_of_slot(l, coin->slot);

        expect(l,
               coin->id.len > 0 && coin->id.len <= VT_AD_ID_MAX &&
                   is_amount(coin->amount_be),
               "a coin's id or amount is out of range");
        expect(l, is_change ? kind == SLOT_OWN : kind != SLOT_NONE,
               "change outside a vault's own slot, or a coin of no vault");
    }
}

static void check_tables(const struct listener *l,
                         const struct vt_ad_event *event)
{
    const int is_whole =
        is_table(event->outputs, VT_UPTO(struct vt_ad_output, address));

    check_coins(l, event->change, 1);
    check_coins(l, event->spent, 0);
    expect(l, event->change.count == 0 || event->id.len == 0,
           "an event has both an id and change");
    expect(l, is_whole, "a table of outputs is malformed");
    for (uint32_t i = 0; is_whole && i < event->outputs.count; i++) {
        const struct vt_ad_output *output =
            VT_AT(struct vt_ad_output, event->outputs, i);

        expect(l, is_text(output->address) && is_amount(output->amount_be),
               "an output's address or amount is out of range");
    }
}

static void check_funds(const struct listener *l,
                        const struct vt_ad_event *event)
{
    expect(l, event->id.len > 0 && is_text(event->token),
           "a deposit lacks its id or its token");
}

static void check_scanned(const struct listener *l,
                          const struct vt_ad_event *event)
{
    const enum slot_kind slot = kind_of_slot(l, event->slot);

    if (event->kind == VT_AD_DEPOSIT || event->kind == VT_AD_STRAY) {
        check_funds(l, event);
    }
    expect(l, event->kind != VT_AD_DEPOSIT || slot == SLOT_DEPOSIT,
           "a deposit into a vault's own slot, or into no vault");
    if (event->kind == VT_AD_STRAY || event->kind == VT_AD_SPENT) {
        expect(l, VT_HAS(struct vt_ad_scan, l->scan, tokens),
               "a stray or a spend for a host that has no `tokens`");
        expect(l, slot == SLOT_OWN,
               "a stray or a spend does not name a vault's own slot");
    }
    expect(l,
           event->kind != VT_AD_SPENT ||
               (VT_HAS(struct vt_ad_event, event, outputs) &&
                event->spent.count > 0),
           "a spend without coins");
    expect(l, !VT_HAS(struct vt_ad_event, event, wait) || event->wait == 0,
           "an event of a block has a `wait`");
}

/* Funds that are in no transaction yet have no id. */
static void check_pending(const struct listener *l,
                          const struct vt_ad_event *event)
{
    expect(l, VT_HAS(struct vt_ad_event, event, wait) && event->wait != 0,
           "an event lacks its `wait`");
    expect(l,
           event->kind != VT_AD_DEPOSIT ||
               (is_text(event->token) &&
                kind_of_slot(l, event->slot) == SLOT_DEPOSIT),
           "a deposit lacks its token, or a slot for deposits");
}

static void check_unspent(const struct listener *l,
                          const struct vt_ad_event *event)
{
    check_funds(l, event);
    expect(l,
           event->kind == VT_AD_DEPOSIT &&
               VT_HAS(struct vt_ad_event, event, height) &&
               kind_of_slot(l, event->slot) != SLOT_NONE,
           "an event is not a deposit into this vault, with its height");
}

static vt_status on_event(void *ctx, const struct vt_ad_event *event)
{
    struct listener *l = ctx;

    if (event->size < VT_UPTO(struct vt_ad_event, id)) {
        vt_violation(l->ad->stem, 0, "R8: %s: an event of %" PRIu32 " bytes",
                     l->call, event->size);
        return VT_E_INVALID;
    }
    expect(l, l->refused == VT_OK, "an event after put failed");
    expect(l, event->reserved == 0, "reserved is not 0");
    expect(l, is_amount(event->amount_be), "an amount of 2^128 or more");
    expect(l, event->id.len <= VT_AD_ID_MAX,
           "an id is longer than VT_AD_ID_MAX");
    expect(l, is_text(event->reference),
           "a reference is not short, printable ASCII");
    if (VT_HAS(struct vt_ad_event, event, outputs)) {
        check_tables(l, event);
    }
    l->check(l, event);
    l->has_events = 1;
    if (l->refused == VT_OK) {
        l->refused = l->put(l->ctx, event);
    }
    return l->refused;
}

static vt_status finish(const struct listener *l, vt_status status)
{
    expect(l, l->refused == VT_OK || status == l->refused,
           "does not return the failure of put");
    return checked(l->ad, l->call, status);
}

static vt_status v_scan(struct vt_ad *ad, const struct vt_ad_scan *scan,
                        vt_status (*put)(void *ctx,
                                         const struct vt_ad_event *event),
                        void *ctx, struct vt_ad_scanned *out,
                        struct vt_err *err)
{
    struct listener l = {ad, "scan", check_scanned, scan, put, ctx, VT_OK, 0};
    const vt_status status =
        finish(&l, ad->table->scan(ad->inner, scan, on_event, &l, out, err));

    if (status == VT_OK && out->is_reorganised != 0) {
        require(ad, !l.has_events, "scan: events beside a reorganisation");
    } else if (status == VT_OK && scan->until > scan->height) {
        require(ad, out->height > scan->height && out->height <= scan->until,
                "scan: its last block is not among those asked for");
    }
    return status;
}

static vt_status v_pending(struct vt_ad *ad, const struct vt_ad_scan *scan,
                           vt_status (*put)(void *ctx,
                                            const struct vt_ad_event *event),
                           void *ctx, struct vt_err *err)
{
    struct listener l = {ad,  "pending", check_pending, scan,
                         put, ctx,       VT_OK,         0};

    return finish(&l, ad->table->pending(ad->inner, scan, on_event, &l, err));
}

static vt_status v_unspent(struct vt_ad *ad, const struct vt_ad_vault *vault,
                           vt_status (*put)(void *ctx,
                                            const struct vt_ad_event *event),
                           void *ctx, struct vt_err *err)
{
    const struct vt_ad_scan one = {.vaults = {vault, 1, sizeof *vault}};
    struct listener l = {ad,  "unspent", check_unspent, &one,
                         put, ctx,       VT_OK,         0};

    return finish(&l, ad->table->unspent(ad->inner, vault, on_event, &l, err));
}

/* ---- the other calls ----------------------------------------------------- */

static vt_status v_tip(struct vt_ad *ad, uint64_t *height, struct vt_err *err)
{
    return checked(ad, "tip", ad->table->tip(ad->inner, height, err));
}

static vt_status v_address(struct vt_ad *ad, const struct vt_ad_vault *vault,
                           uint32_t slot, struct vt_ad_address *out,
                           struct vt_err *err)
{
    const vt_status status =
        ad->table->address(ad->inner, vault, slot, out, err);

    require(ad,
            status != VT_OK || (is_text(out->address) && is_text(out->memo) &&
                                out->address[0] != '\0'),
            "address: empty, or not printable ASCII with a NUL");
    require(ad,
            status != VT_OK || !VT_HAS(struct vt_ad_address, out, plain) ||
                is_text(out->plain),
            "address: `plain` is not printable ASCII with a NUL");
    return checked(ad, "address", status);
}

static vt_status v_quote(struct vt_ad *ad, const struct vt_ad_payout *payout,
                         uint64_t *rate, struct vt_err *err)
{
    const vt_status status = ad->table->quote(ad->inner, payout, rate, err);

    require(ad, status != VT_OK || (*rate > 0 && *rate >= payout->rate),
            "quote: a rate of zero, or below the payout's");
    return checked(ad, "quote", status);
}

static vt_status v_send(struct vt_ad *ad, const struct vt_ad_payout *payout,
                        struct vt_tab signatures, struct vt_err *err)
{
    return checked(ad, "send",
                   ad->table->send(ad->inner, payout, signatures, err));
}

static vt_status v_audit(struct vt_ad *ad, const struct vt_ad_audit *audit,
                         uint8_t found_be[32], struct vt_err *err)
{
    const vt_status status = ad->table->audit(ad->inner, audit, found_be, err);

    require(ad, status != VT_OK || is_amount(found_be),
            "audit: an amount of 2^128 or more");
    return checked(ad, "audit", status);
}

static vt_status v_final_height(struct vt_ad *ad, uint64_t *height,
                                struct vt_err *err)
{
    return checked(ad, "final_height",
                   ad->table->final_height(ad->inner, height, err));
}

static vt_status v_costs(struct vt_ad *ad, const struct vt_ad_vault *vault,
                         struct vt_ad_costs *out, struct vt_err *err)
{
    const vt_status status = ad->table->costs(ad->inner, vault, out, err);

    require(ad, status != VT_OK || out->rate > 0, "costs: a rate of zero");
    return checked(ad, "costs", status);
}

static vt_status v_collect(struct vt_ad *ad,
                           const struct vt_ad_collection *collection,
                           struct vt_err *err)
{
    return checked(ad, "collect",
                   ad->table->collect(ad->inner, collection, err));
}

const struct vt_adapter *vt_validate_adapter(const struct vt_adapter *table,
                                             const char *stem)
{
    struct vt_adapter *t = vt_wrap(table, sizeof *table, stem);

    if (t == NULL) {
        return table;
    }
    t->open = v_open;
    t->close = v_close;
    t->public_key = v_public_key;
    t->deploy = table->deploy == NULL ? NULL : v_deploy;
    t->tip = v_tip;
    t->address = v_address;
    t->scan = v_scan;
    t->quote = v_quote;
    t->sign = v_sign;
    t->send = v_send;
    t->audit = v_audit;
    t->final_height = table->final_height == NULL ? NULL : v_final_height;
    t->costs = table->costs == NULL ? NULL : v_costs;
    t->pending = table->pending == NULL ? NULL : v_pending;
    t->collect = table->collect == NULL ? NULL : v_collect;
    t->unspent = table->unspent == NULL ? NULL : v_unspent;
    return t;
}
