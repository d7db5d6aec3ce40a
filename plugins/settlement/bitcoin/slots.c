/* SPDX-License-Identifier: Apache-2.0
 *
 * slots.c - a hash table, with linear probing, from scripts to slots.
 */
#include "slots.h"

#include "../common/rpc.h"
#include "bytes.h"

#include <stdlib.h>
#include <string.h>

/* Returns the entry of a witness program, or the free one where it belongs. */
static struct btc_slot *probe(struct btc_slot *table, size_t capacity,
                              const uint8_t program[32])
{
    size_t at;

    memcpy(&at, program, sizeof at);
    for (;; at++) {
        struct btc_slot *entry = &table[at & (capacity - 1)];

        if (entry->vault == 0 || memcmp(entry->program, program, 32) == 0) {
            return entry;
        }
    }
}

/* Keeps the table at most half full. */
static vt_status reserve(struct btc_slots *slots, size_t count,
                         struct vt_err *err)
{
    size_t capacity = 16;
    struct btc_slot *table;

    while (capacity < 2 * count) {
        capacity *= 2;
    }
    if (capacity <= slots->capacity) {
        return VT_OK;
    }
    table = calloc(capacity, sizeof *table);
    if (table == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for %zu slots", count);
    }
    for (size_t i = 0; i < slots->capacity; i++) {
        if (slots->table[i].vault != 0) {
            *probe(table, capacity, slots->table[i].program) = slots->table[i];
        }
    }
    free(slots->table);
    slots->table = table;
    slots->capacity = capacity;
    return VT_OK;
}

static void digest_vault(const struct btc_vault *vault, uint8_t out[32])
{
    const uint32_t numbers[] = {vault->threshold, vault->first_slot};
    struct vt_view parts[1 + VT_AD_KEYS_MAX] = {
        {(const uint8_t *)numbers, sizeof numbers}};

    for (uint32_t i = 0; i < vault->key_count; i++) {
        parts[1 + i] = (struct vt_view){vault->keys[i], BTC_KEY_SIZE};
    }
    btc_hash_parts(parts, 1 + vault->key_count, out);
}

/* On one chain vaults and slots are only added, so this is nearly always so. A
 * call with fewer of them leaves the rest in the table, for the next one. */
static int is_still_right(const struct btc_slots *slots,
                          const secp256k1_context *curve, struct vt_tab vaults)
{
    for (uint32_t i = 0; i < vaults.count; i++) {
        struct btc_vault vault;
        uint8_t digest[32];

        if (slots->vaults[i].derived == 0) {
            continue;
        }
        if (btc_vault_read(curve, VT_AT(struct vt_ad_vault, vaults, i), &vault,
                           NULL) != VT_OK) {
            return 0;
        }
        digest_vault(&vault, digest);
        if (memcmp(digest, slots->vaults[i].digest, 32) != 0) {
            return 0;
        }
    }
    return 1;
}

static vt_status derive(struct btc_slots *slots, uint32_t index,
                        const struct btc_vault *vault, struct vt_err *err)
{
    struct btc_watched *watched = &slots->vaults[index];

    digest_vault(vault, watched->digest);
    watched->first_slot = vault->first_slot;
    for (; watched->derived < watched->slot_count; watched->derived++) {
        struct btc_slot entry = {.slot = vault->first_slot + watched->derived,
                                 .vault = index + 1};
        struct btc_script script;
        const vt_status status =
            btc_vault_script(vault, entry.slot, &script, err);

        if (status != VT_OK) {
            return status;
        }
        memcpy(entry.program, script.bytes + 2, 32);
        *probe(slots->table, slots->capacity, entry.program) = entry;
    }
    return VT_OK;
}

/* Returns how many entries the table will have. */
static size_t set_counts(struct btc_slots *slots, struct vt_tab vaults)
{
    size_t total = 0;

    for (uint32_t i = 0; i < BTC_VAULTS_MAX; i++) {
        struct btc_watched *one = &slots->vaults[i];

        one->slot_count = i < vaults.count
                              ? VT_AT(struct vt_ad_vault, vaults, i)->slot_count
                              : 0;
        total +=
            one->slot_count > one->derived ? one->slot_count : one->derived;
    }
    return total;
}

vt_status btc_slots_update(struct btc_slots *slots,
                           const secp256k1_context *curve, struct vt_tab vaults,
                           struct vt_err *err)
{
    uint64_t total = 0;
    vt_status status;

    for (uint32_t i = 0; i < vaults.count; i++) {
        total += VT_AT(struct vt_ad_vault, vaults, i)->slot_count;
    }
    if (vaults.count > BTC_VAULTS_MAX || total > BTC_SLOTS_MAX) {
        return outside_fail(
            err, VT_E_INVALID,
            "the adapter watches at most %u vaults and %u slots",
            BTC_VAULTS_MAX, BTC_SLOTS_MAX);
    }
    if (!is_still_right(slots, curve, vaults)) {
        btc_slots_clear(slots);
    }
    status = reserve(slots, set_counts(slots, vaults), err);
    for (uint32_t i = 0; i < vaults.count && status == VT_OK; i++) {
        const struct vt_ad_vault *given = VT_AT(struct vt_ad_vault, vaults, i);
        struct btc_vault vault;

        if (btc_vault_read(curve, given, &vault, NULL) == VT_OK) {
            status = derive(slots, i, &vault, err);
        }
    }
    return status;
}

const struct btc_slot *btc_slots_find_program(const struct btc_slots *slots,
                                              const uint8_t program[32])
{
    const struct btc_slot *entry =
        slots->capacity == 0 ? NULL
                             : probe(slots->table, slots->capacity, program);

    return entry != NULL && entry->vault != 0 &&
                   entry->slot - btc_slots_own(slots, entry) <
                       slots->vaults[entry->vault - 1].slot_count
               ? entry
               : NULL;
}

const struct btc_slot *btc_slots_find(const struct btc_slots *slots,
                                      struct vt_view script)
{
    const uint8_t *program = btc_program_of(script);

    return program == NULL ? NULL : btc_slots_find_program(slots, program);
}

uint32_t btc_slots_own(const struct btc_slots *slots,
                       const struct btc_slot *slot)
{
    return slots->vaults[slot->vault - 1].first_slot;
}

const uint8_t *btc_program_of(struct vt_view script)
{
    return script.len == 34 && script.ptr[0] == 0 && script.ptr[1] == 32
               ? script.ptr + 2
               : NULL;
}

void btc_slots_clear(struct btc_slots *slots)
{
    free(slots->table);
    memset(slots, 0, sizeof *slots);
}
