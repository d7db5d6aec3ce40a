/* SPDX-License-Identifier: Apache-2.0
 *
 * pending.c - tells why a payout is in no block. No standard method shows the
 * pool, so an operator knows only the transactions that it has sent itself.
 */
#include "pending.h"

#include "gas.h"
#include "payout.h"
#include "submit.h"
#include "watch.h"

#include <string.h>

/* So many payouts in one call are looked up in their vault. The others wait
 * behind them. */
#define LOOKUPS_MAX 32u

struct account {
    uint64_t nonce, price;
    uint8_t balance_be[32];
};

static vt_status ask_account(struct vt_ad *ad, struct account *out,
                             struct vt_err *err)
{
    vt_status status = eth_ask_nonce(ad, &out->nonce, err);

    if (status == VT_OK) {
        status =
            eth_ask_u64(ad, "eth_gasPrice", json_array(), &out->price, err);
    }
    return status == VT_OK ? eth_ask_quantity(ad, "eth_getBalance",
                                              eth_about(ad->key.address),
                                              out->balance_be, err)
                           : status;
}

/* Returns 0 if this operator knows no reason. */
static uint32_t wait_of(const struct vt_ad *ad, const struct account *account,
                        const struct vt_ad_payout *payout,
                        const struct eth_sent *sent)
{
    const uint64_t cap = eth_payout_cap(ad, payout);

    if (account->price > cap || (sent != NULL && sent->is_at_cap)) {
        return VT_AD_FEE_TOO_LOW;
    }
    if (sent != NULL) {
        return VT_AD_IN_MEMPOOL;
    }
    return eth_can_afford(account->balance_be, eth_payout_gas(payout),
                          account->price, cap)
               ? 0
               : VT_AD_NO_GAS;
}

static vt_status report_payouts(struct vt_ad *ad, struct vt_tab payouts,
                                eth_put_event put, void *ctx,
                                struct vt_err *err)
{
    struct account account = {0};
    uint32_t lookups = 0;
    vt_status status = ask_account(ad, &account, err);

    for (uint32_t i = 0; i < payouts.count && status == VT_OK; i++) {
        const struct vt_ad_payout *payout =
            VT_AT(struct vt_ad_payout, payouts, i);
        char reference[2 * 32 + 3] = "";
        struct vt_ad_event event = {.size = VT_UPTO(struct vt_ad_event, wait),
                                    .kind = VT_AD_PAID,
                                    .number = payout->number,
                                    .token = "",
                                    .reference = reference};
        const struct eth_sent *sent;
        uint8_t digest[32];
        int is_done = 0;

        if (!eth_payout_digest(ad, payout, digest)) {
            continue;
        }
        sent = eth_find_sent(ad, digest, account.nonce);
        event.wait = wait_of(ad, &account, payout, sent);
        if (event.wait == VT_AD_FEE_TOO_LOW) {
            eth_payout_limit(ad, payout, account.price, event.amount_be);
        }
        if (sent != NULL && !eth_fits(sent->hash, 0)) {
            eth_to_text(sent->hash, 32, reference);
        }
        if (event.wait != 0 && lookups++ < LOOKUPS_MAX) {
            status = eth_ask_done(ad, payout, &is_done, err);
        }
        if (status == VT_OK && event.wait != 0 && !is_done) {
            status = put(ctx, &event);
        }
    }
    return status;
}

vt_status eth_pending(struct vt_ad *ad, const struct vt_ad_scan *scan,
                      eth_put_event put, void *ctx, struct vt_err *err)
{
    vt_status status = eth_check_network(ad, err);

    if (status == VT_OK && scan->payouts.count > 0) {
        status = report_payouts(ad, scan->payouts, put, ctx, err);
    }
    return status == VT_OK ? eth_watch(ad, scan, put, ctx, err) : status;
}
