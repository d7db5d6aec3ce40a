/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - shows checkouts. Their state depends on the time and on entries of
 * custody, so it is computed.
 */
#include "api/methods/rpc_account.h"
#include "base/bytes.h"
#include "modules/checkout/private.h"
#include "modules/checkout/rpc/shown.h"

#include <string.h>

/* These run on the event loop, so each list is read only this far. */
#define ITEMS_READ_MAX 50u
#define STRAYS_READ_MAX 200u

struct reader {
    struct vt_answer *a;
    struct vt_json_maker *m;
    const struct vt_state *state;
    struct vt_ledger_store *store;
    uint64_t time_ms;
    struct vt_checkout c;
};

static struct reader reader_of(struct vt_answer *a, const struct vt_args *args)
{
    return (struct reader){.a = a,
                           .m = &a->json,
                           .state = args->snap->state,
                           .store = vt_answer_store(a),
                           .time_ms =
                               (uint64_t)vt_api_next_time_ms(args->snap)};
}

static void put_number(struct reader *r, const char *key, uint64_t number)
{
    vt_describe_number(&r->a->d, key, number);
}

static void put_place(struct reader *r, const struct vt_checkout_asset *asset,
                      const struct vt_outside_asset *outside)
{
    struct vt_slot_address address;
    struct vt_network network;

    vt_network_load(r->store, asset->network, &network);
    vt_json_put_text(r->m, "network", network.ledger.name);
    vt_json_put_text(r->m, "identity", network.ledger.identity);
    vt_json_put_text(r->m, "token", outside->terms.token);
    if (vt_slot_address_load(r->store, asset->network, asset->slot, &address)) {
        vt_json_put_text(r->m, "address", address.plain);
    } else {
        vt_json_put_null(r->m, "address");
    }
    vt_json_put_bool(r->m, "paused", outside->paused != 0);
}

static void put_asset(struct reader *r, const struct vt_checkout_status *s,
                      uint32_t i)
{
    const struct vt_checkout_asset *asset = &r->c.assets[i];
    const struct {
        const char *key;
        struct vt_amount units;
    } amounts[] = {
        {"minimum", s->minimum[i]},
        {"due", asset->due},
        {"to_pay", s->to_pay[i]},
        {"missing", s->missing[i]},
        {"pending", s->pending[i]},
        {"received", vt_amount_add_or_max(asset->in_time, asset->late)},
        {"refunded", s->refunded[i]},
        {"refundable", s->kept[i]},
        {"excess", s->excess[i]}};
    struct vt_outside_asset outside;

    vt_outside_asset_load(r->store, &asset->asset, &outside);
    vt_json_open_object(r->m, NULL);
    vt_json_put_hash(r->m, "asset", &asset->asset);
    vt_json_put_view(r->m, "symbol", outside.terms.symbol);
    put_number(r, "decimals", outside.terms.decimals);
    put_place(r, asset, &outside);
    for (size_t k = 0; k < sizeof amounts / sizeof *amounts; k++) {
        vt_json_put_amount(r->m, amounts[k].key, amounts[k].units,
                           outside.terms.decimals);
    }
    vt_json_close(r->m);
}

static void put_status(struct reader *r, const char *key)
{
    struct vt_checkout_status status;

    vt_checkout_assess_shown(r->store, &r->c, r->time_ms, &status);
    vt_json_open_object(r->m, key);
    vt_describe_address(&r->a->d, "merchant", r->c.merchant);
    put_number(r, "number", r->c.number);
    vt_checkout_terms_describe(&r->a->d, &r->c.terms);
    vt_json_put_text(r->m, "state", vt_checkout_state_name(status.state));
    vt_json_put_bool(r->m, "accepted", r->c.is_accepted);
    put_number(r, "created_ms", r->c.created_ms);
    put_number(r, "expires_ms", r->c.expires_ms);
    vt_json_open_array(r->m, "assets");
    for (uint32_t i = 0; i < r->c.asset_count; i++) {
        put_asset(r, &status, i);
    }
    vt_json_close(r->m);
    vt_json_close(r->m);
}

/* ---- payments ------------------------------------------------------------ */

/* Leaves the object open. */
static void begin_payment(struct reader *r, const char *state,
                          const char *transaction, uint64_t seen_ms,
                          int is_late)
{
    vt_json_open_object(r->m, NULL);
    vt_json_put_text(r->m, "state", state);
    vt_json_put_text(r->m, "transaction", transaction);
    put_number(r, "seen_ms", seen_ms);
    vt_json_put_bool(r->m, "late", is_late);
}

static void put_deposits(struct reader *r)
{
    struct vt_checkout_payment payment;
    struct vt_deposit d;
    struct vt_scan scan;

    vt_checkout_payment_seek(r->c.number, 0, sizeof r->c.number, &scan);
    for (uint32_t i = 0; i < ITEMS_READ_MAX &&
                         vt_checkout_payment_next(r->store, &scan, &payment);
         i++) {
        vt_own_deposit_load(r->store, &r->c.merchant, payment.deposit, &d);
        begin_payment(r,
                      d.state == VT_DEPOSIT_UNDONE    ? "undone"
                      : d.state == VT_DEPOSIT_DELAYED ? "delayed"
                                                      : "credited",
                      d.reference, payment.seen_ms, payment.is_late);
        vt_json_put_text(r->m, "symbol", d.symbol);
        vt_json_put_amount(r->m, "amount", d.amount, d.decimals);
        vt_json_close(r->m);
    }
}

/* Gives empty terms for a token that the checkout does not know. */
static struct vt_tx_custody_asset terms_of(struct reader *r, uint32_t network,
                                           const char *token)
{
    struct vt_outside_asset asset;

    for (uint32_t i = 0; i < r->c.asset_count; i++) {
        if (r->c.assets[i].network == network &&
            vt_outside_asset_load(r->store, &r->c.assets[i].asset, &asset) &&
            strcmp(asset.terms.token, token) == 0) {
            return asset.terms;
        }
    }
    return (struct vt_tx_custody_asset){.symbol = vt_view_str("")};
}

static void put_confirmations(struct reader *r,
                              const struct vt_tx_report_note *note)
{
    struct vt_network network;
    uint64_t tip = note->outside_height;

    vt_network_load(r->store, note->network, &network);
    for (uint32_t i = 0; i < network.progress_count; i++) {
        tip = network.progress[i].tip > tip ? network.progress[i].tip : tip;
    }
    put_number(r, "confirmations",
               note->outside_height == 0 ? 0 : tip - note->outside_height + 1);
    put_number(r, "depth", network.ledger.depth);
}

static void put_notes(struct reader *r, const struct vt_checkout_asset *asset)
{
    struct vt_outside_note n;
    struct vt_scan scan;

    vt_checkout_seek_notes(&r->c, asset, &scan);
    for (uint32_t i = 0;
         i < ITEMS_READ_MAX && vt_outside_note_next(r->store, &scan, &n); i++) {
        const struct vt_tx_custody_asset terms =
            terms_of(r, asset->network, n.note.token);

        if (vt_checkout_note_is_outdated(r->store, &r->c, asset, &n)) {
            continue;
        }
        begin_payment(r,
                      n.note.reason == VT_NOTE_UNDONE ? "undone"
                      : vt_amount_cmp(n.note.units, terms.amount_min) < 0
                          ? "stray"
                      : n.note.outside_height == 0 ? "seen"
                                                   : "confirming",
                      n.note.reference, n.seen_ms,
                      vt_checkout_is_late(&r->c, n.seen_ms, r->time_ms));
        vt_json_put_view(r->m, "symbol", terms.symbol);
        vt_json_put_amount(r->m, "amount", n.note.units, terms.decimals);
        put_confirmations(r, &n.note);
        vt_json_close(r->m);
    }
}

static void put_strays(struct reader *r, const struct vt_checkout_asset *asset)
{
    struct vt_stray stray;
    struct vt_scan scan;

    vt_open_stray_seek(asset->network, &r->c.merchant, 0,
                       sizeof asset->network + VT_ADDRESS_LEN, &scan);
    for (uint32_t i = 0;
         i < STRAYS_READ_MAX && vt_open_stray_next(r->store, &scan, &stray);
         i++) {
        if (stray.slot == asset->slot) {
            const struct vt_tx_custody_asset terms =
                terms_of(r, asset->network, stray.token);

            begin_payment(r, "stray", stray.reference, stray.time_ms, 0);
            vt_json_put_view(r->m, "symbol", terms.symbol);
            vt_json_put_amount(r->m, "amount", stray.units, terms.decimals);
            vt_json_close(r->m);
        }
    }
}

static void put_payments(struct reader *r)
{
    put_deposits(r);
    for (uint32_t i = 0; i < r->c.asset_count; i++) {
        if (vt_checkout_find_network(&r->c, r->c.assets[i].network) == i) {
            put_notes(r, &r->c.assets[i]);
            put_strays(r, &r->c.assets[i]);
        }
    }
}

/* ---- refunds and methods ------------------------------------------------- */

static void put_obstacle(struct reader *r, const struct vt_shop_refund *refund,
                         const struct vt_outside_asset *asset)
{
    struct vt_amount balance = {0, 0};

    (void)vt_balance_get(r->state, &r->c.merchant, &refund->asset, &balance);
    if (asset->paused != 0) {
        vt_json_put_text(r->m, "obstacle", "asset_paused");
    } else if (vt_amount_cmp(balance, vt_amount_add_or_max(
                                          refund->sent, refund->fee_max)) < 0) {
        vt_json_put_text(r->m, "obstacle", "no_funds");
    }
}

static void put_refunds(struct reader *r)
{
    struct vt_outside_asset asset;
    struct vt_shop_refund refund;
    struct vt_payout payout;
    struct vt_scan scan;

    vt_checkout_seek_refunds(&r->c, &scan);
    while (vt_shop_refund_next(r->store, &scan, &refund)) {
        const enum vt_refund_state state = vt_refund_assess_shown(
            r->store, &r->c, &refund, r->time_ms, &payout);

        vt_outside_asset_load(r->store, &refund.asset, &asset);
        vt_json_open_object(r->m, NULL);
        vt_json_put_text(r->m, "name", refund.name);
        vt_json_put_text(r->m, "state", vt_refund_state_name(state));
        vt_json_put_hash(r->m, "asset", &refund.asset);
        vt_json_put_view(r->m, "symbol", asset.terms.symbol);
        vt_json_put_amount(r->m, "amount", refund.sent, asset.terms.decimals);
        vt_describe_optional_address(&r->a->d, "claimant", refund.claimant);
        put_number(r, "expires_ms", refund.expires_ms);
        vt_json_put_amount(r->m, "fee_max", refund.fee_max,
                           asset.terms.decimals);
        if (state == VT_REFUND_OFFERED) {
            put_obstacle(r, &refund, &asset);
        }
        if (refund.payout != 0) {
            put_number(r, "payout", refund.payout);
            vt_json_put_text(r->m, "destination", payout.to);
            vt_json_put_text(r->m, "transaction", payout.reference);
        }
        vt_json_close(r->m);
    }
}

void vt_compute_checkout_get(struct vt_answer *a, const struct vt_args *args)
{
    struct reader r = reader_of(a, args);

    /* An absent one has the number 0 and no assets, so its lists are empty. */
    if (vt_checkout_load(r.store, &args->shop_account,
                         vt_view_str(args->shop_reference), &r.c)) {
        put_status(&r, "value");
    } else {
        vt_json_put_null(r.m, "value");
    }
    vt_json_open_array(r.m, "payments");
    put_payments(&r);
    vt_json_close(r.m);
    vt_json_open_array(r.m, "refunds");
    put_refunds(&r);
    vt_json_close(r.m);
    put_number(&r, "time_ms", r.time_ms);
}

void vt_compute_checkout_list(struct vt_answer *a, const struct vt_args *args)
{
    struct reader r = reader_of(a, args);
    struct vt_checkout_name name;
    struct vt_scan scan;
    int has_more;

    vt_own_checkout_seek(&args->shop_account,
                         args->has_before_number && args->before_number > 0
                             ? ~(args->before_number - 1)
                         : args->has_before_number ? UINT64_MAX
                                                   : 0,
                         VT_ADDRESS_LEN, &scan);
    vt_json_open_array(r.m, "items");
    has_more = vt_own_checkout_next(r.store, &scan, &name);
    for (uint64_t i = 0; has_more && i < args->page_size; i++) {
        vt_checkout_load(r.store, &name.merchant, vt_view_str(name.reference),
                         &r.c);
        put_status(&r, NULL);
        has_more = vt_own_checkout_next(r.store, &scan, &name);
    }
    vt_json_close(r.m);
    if (has_more) {
        put_number(&r, "next", r.c.number);
    } else {
        vt_json_put_null(r.m, "next");
    }
}
