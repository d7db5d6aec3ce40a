/* SPDX-License-Identifier: Apache-2.0
 *
 * namesakes.c - see namesakes.h.
 */
#include "modules/bank/namesakes.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/map.h"
#include "modules/bank/bank.h"
#include "wire/names.h"

#include <pthread.h>

#define SYMBOLS_MAX (UINT32_MAX / 4) /* the most that a map holds */

/* Both parts are padded with zeros. */
struct key {
    char chain[VT_CHAIN_NAME_MAX];
    char symbol[VT_SYMBOL_MAX];
};

/* Two are enough, because one of them differs from any asset. */
struct bearers {
    struct vt_hash ids[2];
    size_t count;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct vt_map *table; /* NULL while it is empty */
static uint8_t table_seed[16];

/* The letters O and I pass for the digits 0 and 1. */
static struct key key_of(const char *chain, const char *symbol)
{
    struct key key = {};

    memcpy(key.chain, chain, strnlen(chain, sizeof key.chain));
    memcpy(key.symbol, symbol, strnlen(symbol, sizeof key.symbol));
    for (size_t i = 0; i < sizeof key.symbol; i++) {
        if (key.symbol[i] == 'O' || key.symbol[i] == 'I') {
            key.symbol[i] = key.symbol[i] == 'O' ? '0' : '1';
        }
    }
    return key;
}

/* An asset in custody owns its symbol, and a foreign one names its chain. */
static bool is_registered(const struct vt_hash *id,
                          const struct vt_asset *asset)
{
    struct vt_hash derived;

    vt_asset_id(&asset->issuer, vt_view_str(asset->symbol), &derived);
    return vt_hash_eq(&derived, id) &&
           !vt_address_eq(&asset->issuer, &vt_address_outside);
}

/* The caller holds the lock. Returns NULL without memory. */
static struct bearers *find_or_add(const struct key *key)
{
    struct bearers *bearers;

    if (table == nullptr) {
        table = vt_map_new(sizeof *key, SYMBOLS_MAX, table_seed);
    }
    if (table == nullptr) {
        return nullptr;
    }
    bearers = vt_map_get(table, key);
    if (bearers != nullptr) {
        return bearers;
    }
    bearers = vt_alloc(sizeof *bearers);
    if (bearers != nullptr &&
        vt_map_put(table, key, bearers, nullptr) != VT_OK) {
        vt_free(bearers);
        return nullptr;
    }
    return bearers;
}

void vt_namesakes_seed(const uint8_t seed[16])
{
    (void)pthread_mutex_lock(&lock);
    memcpy(table_seed, seed, sizeof table_seed);
    (void)pthread_mutex_unlock(&lock);
}

void vt_namesakes_note(const char *chain, const struct vt_state *state,
                       const struct vt_hash *id)
{
    struct bearers *bearers;
    struct vt_asset asset;
    struct key key;

    if (vt_asset_get(state, id, &asset) != VT_OK ||
        !is_registered(id, &asset)) {
        return;
    }
    key = key_of(chain, asset.symbol);
    (void)pthread_mutex_lock(&lock);
    bearers = find_or_add(&key);
    if (bearers != nullptr && bearers->count < 2 &&
        !vt_hash_eq(&bearers->ids[0], id)) {
        bearers->ids[bearers->count++] = *id;
    }
    (void)pthread_mutex_unlock(&lock);
}

void vt_namesakes_forget(const char *chain)
{
    const struct key own = key_of(chain, "");
    size_t position = 0;
    const void *found;
    void *bearers;

    (void)pthread_mutex_lock(&lock);
    while (table != nullptr &&
           vt_map_next(table, &position, &found, &bearers)) {
        const struct key key = *(const struct key *)found;

        if (memcmp(key.chain, own.chain, sizeof own.chain) == 0) {
            vt_free(vt_map_remove(table, &key));
        }
    }
    if (table != nullptr && vt_map_count(table) == 0) {
        vt_map_free(table);
        table = nullptr;
    }
    (void)pthread_mutex_unlock(&lock);
}

bool vt_has_namesake(const char *chain, const struct vt_state *state,
                     const struct vt_hash *id, const struct vt_asset *asset)
{
    const struct key key = key_of(chain, asset->symbol);
    const struct bearers *found;
    struct bearers bearers;
    struct vt_asset other;

    (void)pthread_mutex_lock(&lock);
    found = table == nullptr ? nullptr : vt_map_get(table, &key);
    bearers = found == nullptr ? (struct bearers){} : *found;
    (void)pthread_mutex_unlock(&lock);
    for (size_t i = 0; i < bearers.count; i++) {
        if (!vt_hash_eq(&bearers.ids[i], id) &&
            vt_asset_get(state, &bearers.ids[i], &other) == VT_OK) {
            return is_registered(id, asset);
        }
    }
    return false;
}
