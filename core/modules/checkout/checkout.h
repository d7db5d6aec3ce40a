/* SPDX-License-Identifier: Apache-2.0
 *
 * checkout.h - the status of a checkout; see docs/checkout.md. Ownership,
 * threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_CHECKOUT_CHECKOUT_H
#define VT_MODULES_CHECKOUT_CHECKOUT_H

#include "modules/checkout/schema.h"
#include "modules/custody/custody.h"

/* A payment that was seen in time is late if it becomes final this long after
 * the expiry. Otherwise one with a tiny fee would keep its rate for ever. */
#define VT_CHECKOUT_GRACE_MS VT_CUSTODY_DAY_MS
#define VT_CHECKOUT_CLAIM_MS (30 * VT_CUSTODY_DAY_MS)

/* Each array follows the checkout's assets, and has smallest units. */
struct vt_checkout_status {
    enum vt_checkout_state state;
    int is_settled;     /* It was paid, whatever was refunded afterwards. */
    int keeps_price;    /* The payments less all refunds cover the price. */
    int is_sending;     /* A refund is on its way. */
    uint64_t lapses_ms; /* when the next claim key lapses; 0 if none does */
    uint32_t refund_count;
    struct vt_amount minimum[VT_CHECKOUT_ASSETS_MAX];
    struct vt_amount pending[VT_CHECKOUT_ASSETS_MAX]; /* in time, not final */
    struct vt_amount refunded[VT_CHECKOUT_ASSETS_MAX];
    struct vt_amount kept[VT_CHECKOUT_ASSETS_MAX]; /* received less refunded */
    /* Refunded beyond what was received, because a deposit was undone. */
    struct vt_amount overdrawn[VT_CHECKOUT_ASSETS_MAX];
    struct vt_amount excess[VT_CHECKOUT_ASSETS_MAX];
    struct vt_amount missing[VT_CHECKOUT_ASSETS_MAX];
    struct vt_amount to_pay[VT_CHECKOUT_ASSETS_MAX]; /* at least the minimum */
};

/* Derives it from the checkout, its refunds and the operators' notes. */
void vt_checkout_assess(struct vt_ledger_store *store,
                        const struct vt_checkout *c, uint64_t time_ms,
                        struct vt_checkout_status *out);
/* *payout is the refund's withdrawal, or zero if it has none. */
enum vt_refund_state vt_refund_assess(struct vt_ledger_store *store,
                                      const struct vt_checkout *c,
                                      const struct vt_shop_refund *refund,
                                      uint64_t time_ms,
                                      struct vt_payout *payout);
/* Begin scans for vt_shop_refund_next and vt_outside_note_next. */
void vt_checkout_seek_refunds(const struct vt_checkout *c, struct vt_scan *out);
void vt_checkout_seek_notes(const struct vt_checkout *c,
                            const struct vt_checkout_asset *asset,
                            struct vt_scan *out);
/* Whether a note is about funds at a plain address that have since been
 * collected, and so have another note or are a deposit. */
int vt_checkout_note_is_outdated(struct vt_ledger_store *store,
                                 const struct vt_checkout *c,
                                 const struct vt_checkout_asset *asset,
                                 const struct vt_outside_note *n);
/* Return the place of an asset, or of the first one of a network. It is
 * c->asset_count if there is none. */
uint32_t vt_checkout_find_asset(const struct vt_checkout *c,
                                const struct vt_hash *asset);
uint32_t vt_checkout_find_network(const struct vt_checkout *c,
                                  uint32_t network);
/* Whether a payment first seen then is late, if it becomes final now. */
int vt_checkout_is_late(const struct vt_checkout *c, uint64_t seen_ms,
                        uint64_t time_ms);
/* Rounds up to the 8 decimal places that wallets and exchanges can send. */
struct vt_amount vt_checkout_round(struct vt_amount units, uint32_t decimals);

/* Returns 1 for an HTTPS or HTTP link in ASCII. */
int vt_checkout_url_is_good(struct vt_view url);

/* The names are static. */
const char *vt_checkout_state_name(enum vt_checkout_state state);
const char *vt_refund_state_name(enum vt_refund_state state);

#endif
