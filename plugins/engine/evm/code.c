/* SPDX-License-Identifier: Apache-2.0
 *
 * code.c - see code.h.
 */
#include "code.h"

#include "opcodes.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define BUCKETS 4096u
#define CHUNK 64u   /* bytes of code for one element of the bitmap */
#define PADDING 40u /* the data of PUSH32, and the limb that is read last */

/* One allocation. The bytes follow the bitmap. */
struct entry {
    struct evm_code code; /* first, so that a reference leads here */
    struct entry *next_in_bucket, *newer, *older;
    size_t footprint;
    size_t references; /* The cache holds one. */
    uint8_t hash[32];
    uint64_t targets[];
};

struct evm_cache {
    pthread_mutex_t mutex; /* guards all below, and the entries' references */
    uint64_t bytes, bytes_max;
    struct entry *newest, *oldest;
    struct entry *buckets[BUCKETS];
};

const uint8_t *evm_code_delegate(const struct evm_code *code)
{
    return code != NULL && code->len == EVM_DELEGATION_LEN &&
                   memcmp(code->bytes, EVM_DELEGATION_PREFIX,
                          EVM_DELEGATION_PREFIX_LEN) == 0
               ? code->bytes + EVM_DELEGATION_PREFIX_LEN
               : NULL;
}

/* A JUMPDEST byte in the data of a PUSH is no target. The loops do not branch
 * on the bytes, so that no code is slower to analyse than another. */
static void find_targets(const uint8_t *bytes, size_t chunks, uint64_t *targets)
{
    uint32_t next = 0; /* the next instruction's offset in the chunk */

    for (size_t chunk = 0; chunk < chunks; chunk++, bytes += CHUNK) {
        uint8_t following[CHUNK];
        uint64_t found = 0;

        for (uint32_t i = 0; i < CHUNK; i++) {
            const uint8_t data = (uint8_t)(bytes[i] - OP_PUSH0);

            following[i] = (uint8_t)(i + 1 + (data <= 32 ? data : 0));
        }
        for (uint32_t i = 0; i < CHUNK; i++) {
            const uint32_t after = following[i];

            found |= (uint64_t)((next == i) & (bytes[i] == OP_JUMPDEST)) << i;
            next = next == i ? after : next;
        }
        targets[chunk] = found;
        next -= CHUNK;
    }
}

static struct entry *entry_new(struct vt_view bytes)
{
    const size_t chunks = (bytes.len + CHUNK - 1) / CHUNK;
    const size_t room = chunks * CHUNK + PADDING;
    const size_t footprint =
        sizeof(struct entry) + chunks * sizeof(uint64_t) + room;
    struct entry *entry = malloc(footprint);
    uint8_t *copy;

    if (entry == NULL) {
        return NULL;
    }
    copy = (uint8_t *)(entry->targets + chunks);
    if (bytes.len > 0) {
        memcpy(copy, bytes.ptr, bytes.len);
    }
    memset(copy + bytes.len, 0, room - bytes.len);
    find_targets(copy, chunks, entry->targets);
    entry->code = (struct evm_code){bytes.len, copy, entry->targets};
    entry->footprint = footprint;
    entry->references = 1;
    return entry;
}

static void entry_release(struct entry *entry)
{
    if (--entry->references == 0) {
        free(entry);
    }
}

/* The link that points to the entry, or the NULL at the end of its bucket. */
static struct entry **link_to(struct evm_cache *cache, const uint8_t hash[32])
{
    struct entry **link =
        &cache->buckets[((size_t)hash[0] << 8 | hash[1]) % BUCKETS];

    while (*link != NULL && memcmp((*link)->hash, hash, 32) != 0) {
        link = &(*link)->next_in_bucket;
    }
    return link;
}

static void take_from_order(struct evm_cache *cache, struct entry *entry)
{
    *(entry->newer != NULL ? &entry->newer->older : &cache->newest) =
        entry->older;
    *(entry->older != NULL ? &entry->older->newer : &cache->oldest) =
        entry->newer;
}

static void make_newest(struct evm_cache *cache, struct entry *entry)
{
    entry->newer = NULL;
    entry->older = cache->newest;
    *(cache->newest != NULL ? &cache->newest->newer : &cache->oldest) = entry;
    cache->newest = entry;
}

static void shrink_to(struct evm_cache *cache, uint64_t bytes)
{
    struct entry *entry = cache->oldest;

    while (entry != NULL && cache->bytes > bytes) {
        struct entry *newer = entry->newer;

        *link_to(cache, entry->hash) = entry->next_in_bucket;
        take_from_order(cache, entry);
        cache->bytes -= entry->footprint;
        entry_release(entry);
        entry = newer;
    }
}

struct evm_cache *evm_cache_new(uint64_t bytes_max)
{
    struct evm_cache *cache = calloc(1, sizeof *cache);

    if (cache == NULL || pthread_mutex_init(&cache->mutex, NULL) != 0) {
        free(cache);
        return NULL;
    }
    cache->bytes_max = bytes_max;
    return cache;
}

void evm_cache_free(struct evm_cache *cache)
{
    if (cache != NULL) {
        shrink_to(cache, 0);
        (void)pthread_mutex_destroy(&cache->mutex);
        free(cache);
    }
}

struct evm_code *evm_cache_find(struct evm_cache *cache, const uint8_t hash[32])
{
    struct entry *entry;

    (void)pthread_mutex_lock(&cache->mutex);
    entry = *link_to(cache, hash);
    if (entry != NULL) {
        entry->references++;
        take_from_order(cache, entry);
        make_newest(cache, entry);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
    return entry != NULL ? &entry->code : NULL;
}

static void insert(struct evm_cache *cache, struct entry *entry)
{
    struct entry **link;

    (void)pthread_mutex_lock(&cache->mutex);
    shrink_to(cache, cache->bytes_max);
    link = link_to(cache, entry->hash);
    if (*link == NULL) { /* Another thread may have been faster. */
        *link = entry;
        entry->next_in_bucket = NULL;
        entry->references++;
        cache->bytes += entry->footprint;
        make_newest(cache, entry);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
}

struct evm_code *evm_code_new(struct evm_cache *cache, const uint8_t *hash,
                              struct vt_view bytes)
{
    struct entry *entry = entry_new(bytes);

    if (entry == NULL) {
        return NULL;
    }
    if (hash != NULL) {
        memcpy(entry->hash, hash, sizeof entry->hash);
        insert(cache, entry);
    }
    return &entry->code;
}

void evm_code_release(struct evm_cache *cache, struct evm_code *code)
{
    if (code != NULL) {
        (void)pthread_mutex_lock(&cache->mutex);
        entry_release((void *)code);
        (void)pthread_mutex_unlock(&cache->mutex);
    }
}
