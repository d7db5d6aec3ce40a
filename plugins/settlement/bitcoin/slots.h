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

struct btc_slot {
    uint8_t program[32]; /* the SHA-256 of the slot's witness script */
    uint32_t slot;
    uint32_t vault; /* its place among the vaults, from 1; 0 if free */
};

/* All zero is the empty cache. */
struct btc_slots {
    struct btc_slot *table;
    size_t capacity; /* zero or a power of two */
    struct btc_watched {
        uint8_t digest[32]; /* of what its scripts depend on */
        uint32_t first_slot, slot_count;
        uint32_t derived; /* how many of its slots are in the table */
    } vaults[BTC_VAULTS_MAX];
};

/*
 * Makes the cache find exactly the slots of these vt_ad_vault. A vault that
 * btc_vault_read refuses has no addresses, and must not stop the others.
 * Returns VT_OK; VT_E_INVALID above the limits; VT_E_NOMEM.
 */
vt_status btc_slots_update(struct btc_slots *slots,
                           const secp256k1_context *curve, struct vt_tab vaults,
                           struct vt_err *err);
/* These two return the slot of a witness program or of an output script, or
 * NULL. It is valid until the next update. */
const struct btc_slot *btc_slots_find_program(const struct btc_slots *slots,
                                              const uint8_t program[32]);
const struct btc_slot *btc_slots_find(const struct btc_slots *slots,
                                      struct vt_view script);
/* Returns the own slot of the vault that has this slot. */
uint32_t btc_slots_own(const struct btc_slots *slots,
                       const struct btc_slot *slot);
/* Returns the 32 bytes of an output script that pays a witness script, or NULL.
 */
const uint8_t *btc_program_of(struct vt_view script);
/* Frees the table and empties the cache. */
void btc_slots_clear(struct btc_slots *slots);

#endif
