/* SPDX-License-Identifier: Apache-2.0
 *
 * slots.h - finds the slot that an output script pays. It is a cache, because
 * deriving a script takes a curve operation for each key. Thread: any, one call
 * at a time.
 */
#ifndef VT_SETTLEMENT_BITCOIN_SLOTS_H
#define VT_SETTLEMENT_BITCOIN_SLOTS_H

#include "vault.h"

#define BTC_VAULTS_MAX 256u
#define BTC_SLOTS_MAX 4000000u /* of all vaults */

/* All zero is the empty cache. */
struct btc_slots {
    struct btc_slot *table;
    size_t capacity; /* zero or a power of two */
    struct {
        uint8_t digest[32]; /* of what its scripts depend on */
        uint32_t derived;   /* how many of its slots are in the table */
    } vaults[BTC_VAULTS_MAX];
};

/*
 * Makes the cache hold exactly the slots of these vt_ad_vault. A vault that
 * btc_vault_read refuses has no addresses, and must not stop the others.
 * Returns VT_OK; VT_E_INVALID above the limits; VT_E_NOMEM.
 */
vt_status btc_slots_update(struct btc_slots *slots,
                           const secp256k1_context *curve, struct vt_tab vaults,
                           struct vt_err *err);
/* Returns 1 and *slot if the script is that of a slot for deposits. */
int btc_slots_find(const struct btc_slots *slots, struct vt_view script,
                   uint32_t *slot);
/* Frees the table and empties the cache. */
void btc_slots_clear(struct btc_slots *slots);

#endif
