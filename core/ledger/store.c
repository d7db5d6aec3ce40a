/* SPDX-License-Identifier: Apache-2.0
 *
 * store.c - a write-back cache with an undo journal.
 */
#include "ledger/store.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/map.h"
#include "ledger/schema.h"
#include "ledger/store_writes.h"

/* Both are far above what the block limits let a block use. */
#define CACHE_ENTRIES_MAX (1u << 23)
#define MEMORY_MAX ((size_t)1 << 30)
/* A longer value is not copied, but keeps its page in memory. */
#define COPY_MAX 128u

/* Short keys are cached as they are, so a block hashes each only once. */
struct cache_key {
    uint16_t type, len;
    struct vt_hash bytes;
};

struct value {
    struct vt_view bytes; /* empty if the entry is absent */
    uint8_t *owned;       /* NULL unless this store wrote the bytes */
    struct vt_posting_origin writer;
};

struct vt_cached {
    struct cache_key key;
    struct vt_hash hash;
    const struct vt_entry_type *type;
    const uint8_t *long_key; /* the key itself, if `key` has its hash */
    struct vt_view before; /* when it was first read; empty if it was absent */
    struct vt_page *lease; /* NULL if the arena has a copy of those bytes */
    struct value value;
    uint64_t journaled_in; /* a generation */
};

/* Without an entry, the value's length is that of the list of postings. */
struct undo {
    struct vt_cached *entry;
    struct value value;
};

void vt_store_init(struct vt_ledger_store *store, const struct vt_state *parent,
                   const uint8_t seed[16])
{
    *store =
        (struct vt_ledger_store){.parent = parent,
                                 .failed = vt_state_failure(parent),
                                 .postings = VT_BUF_INIT(VT_POSTINGS_MAX),
                                 .journal = VT_BUF_INIT(MEMORY_MAX),
                                 .encoded = VT_BUF_INIT(VT_STATE_VALUE_MAX),
                                 .generation = 1};
    memcpy(store->seed, seed, sizeof store->seed);
    vt_arena_init(&store->arena, MEMORY_MAX);
}

void vt_store_fini(struct vt_ledger_store *store)
{
    size_t position = 0;
    void *entry;

    vt_store_commit(store);
    vt_buf_fini(&store->postings);
    vt_buf_fini(&store->journal);
    if (store->cache == NULL) {
        return;
    }
    while (vt_map_next(store->cache, &position, NULL, &entry)) {
        vt_free(((struct vt_cached *)entry)->value.owned);
        vt_state_end_lease(((struct vt_cached *)entry)->lease);
    }
    vt_map_free(store->cache);
    vt_arena_fini(&store->arena);
    vt_buf_fini(&store->encoded);
}

int vt_store_fail(struct vt_ledger_store *store, vt_status status)
{
    if (store->failed == VT_OK) {
        store->failed = status;
    }
    return store->failed != VT_OK;
}

static vt_status read_parent(struct vt_ledger_store *store,
                             struct vt_cached *entry)
{
    struct vt_view *bytes = &entry->before;
    vt_status status = vt_state_lease(store->parent, entry->type->ledger,
                                      &entry->hash, bytes, &entry->lease);

    if (status == VT_OK && bytes->len <= COPY_MAX) {
        bytes->ptr = vt_arena_dup(&store->arena, bytes->ptr, bytes->len);
        status = bytes->ptr == NULL ? VT_E_NOMEM : VT_OK;
        vt_state_end_lease(entry->lease);
        entry->lease = NULL;
    }
    entry->value.bytes = *bytes;
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

/* The base frees what it wrote when it writes again, so a fork copies that. */
static vt_status read_first(struct vt_ledger_store *store,
                            struct vt_cached *entry)
{
    const struct vt_cached *known = NULL;
    struct vt_view *bytes = &entry->before;

    for (const struct vt_ledger_store *base = store->base;
         base != NULL && known == NULL; base = base->base) {
        known =
            base->cache == NULL ? NULL : vt_map_get(base->cache, &entry->key);
    }
    if (known == NULL) {
        return read_parent(store, entry);
    }
    *bytes = known->value.bytes;
    if (known->value.owned != NULL) {
        bytes->ptr = vt_arena_dup(&store->arena, bytes->ptr, bytes->len);
    }
    entry->value.bytes = *bytes;
    return bytes->len > 0 && bytes->ptr == NULL ? VT_E_NOMEM : VT_OK;
}

static struct vt_cached *fetch(struct vt_ledger_store *store,
                               const struct vt_entry_key *key,
                               const struct cache_key *short_key)
{
    struct vt_cached *entry = vt_arena_alloc(&store->arena, sizeof *entry);
    vt_status status;

    if (entry == NULL) {
        vt_store_fail(store, VT_E_NOMEM);
        return NULL;
    }
    entry->key = *short_key;
    entry->type = key->type;
    entry->hash = short_key->bytes;
    if (key->len <= sizeof short_key->bytes) {
        vt_entry_key_hash(key, &entry->hash);
    } else {
        entry->long_key = vt_arena_dup(&store->arena, key->bytes, key->len);
        vt_store_fail(store, entry->long_key == NULL ? VT_E_NOMEM : VT_OK);
    }
    status = read_first(store, entry);
    if (status == VT_OK) {
        status = vt_map_put(store->cache, short_key, entry, NULL);
    }
    if (status != VT_OK) {
        vt_state_end_lease(entry->lease);
    }
    return vt_store_fail(store, status) ? NULL : entry;
}

static struct vt_view key_of(const struct vt_cached *entry)
{
    return vt_view_of(entry->key.len > sizeof entry->key.bytes
                          ? entry->long_key
                          : entry->key.bytes.b,
                      entry->key.len);
}

static int has_key(const struct vt_cached *entry,
                   const struct vt_entry_key *key)
{
    return entry->key.type == key->type->id && entry->key.len == key->len &&
           memcmp(key_of(entry).ptr, key->bytes, key->len) == 0;
}

/* A transaction comes back to the same few entries, and finds them here without
 * hashing their keys. Keys that share a slot only take the usual way. */
static struct vt_cached **recent_slot(struct vt_ledger_store *store,
                                      const struct vt_entry_key *key)
{
    const size_t slots = sizeof store->recent / sizeof store->recent[0];
    const size_t sample =
        key->len == 0 ? 0 : key->bytes[key->len / 4] + key->bytes[key->len - 1];

    return &store->recent[(key->type->id + sample) % slots];
}

/* Returns NULL if the store has failed. */
static struct vt_cached *find(struct vt_ledger_store *store,
                              const struct vt_entry_key *key)
{
    struct cache_key short_key = {.type = key->type->id,
                                  .len = (uint16_t)key->len};
    struct vt_cached **recent = recent_slot(store, key);

    if (store->cache == NULL) {
        store->cache =
            vt_map_new(sizeof short_key, CACHE_ENTRIES_MAX, store->seed);
    }
    if (vt_store_fail(store, store->cache == NULL ? VT_E_NOMEM : VT_OK)) {
        return NULL;
    }
    if (*recent != NULL && has_key(*recent, key)) {
        return *recent;
    }
    if (key->len <= sizeof short_key.bytes) {
        memcpy(short_key.bytes.b, key->bytes, key->len);
    } else {
        vt_entry_key_hash(key, &short_key.bytes);
    }
    *recent = vt_map_get(store->cache, &short_key);
    if (*recent == NULL) {
        *recent = fetch(store, key, &short_key);
    }
    return *recent;
}

int vt_store_get(struct vt_ledger_store *store, const struct vt_entry_key *key,
                 void *out)
{
    const struct vt_cached *entry = find(store, key);

    if (entry == NULL || entry->value.bytes.len == 0) {
        memset(out, 0, key->type->record->size);
        return 0;
    }
    return !vt_store_fail(
        store, vt_record_decode(key->type->record, entry->value.bytes, out));
}

int vt_store_has(struct vt_ledger_store *store, const struct vt_entry_key *key)
{
    const struct vt_cached *entry = find(store, key);

    return entry != NULL && entry->value.bytes.len > 0;
}

/* Nearly all writes are of accounts, whose fields take any value, and of the
 * pages that index.c makes from values that were validated. */
static int is_readable(const struct vt_record_type *record,
                       struct vt_view bytes)
{
    union vt_any_record unused;

    return record == &vt_account_record || record == &vt_index_page_record ||
           vt_record_decode(record, bytes, &unused) == VT_OK;
}

int vt_store_encode(struct vt_ledger_store *store,
                    const struct vt_record_type *record, const void *value,
                    struct vt_buf *out)
{
    const size_t start = out->len;
    const vt_status status = vt_record_encode(record, value, out);

    if (store->validates &&
        (status == VT_E_LIMIT ||
         (status == VT_OK &&
          !is_readable(record,
                       vt_view_of(out->data + start, out->len - start))))) {
        store->has_invalid_write = 1;
        return 0;
    }
    return !vt_store_fail(store, status);
}

void vt_store_put(struct vt_ledger_store *store, const struct vt_entry_key *key,
                  const void *value)
{
    const struct vt_record_type *record = key->type->record;
    struct vt_cached *entry = find(store, key);
    struct vt_buf *encoded = &store->encoded;

    if (entry == NULL ||
        vt_store_fail(store,
                      key->len > VT_ENTRY_KEY_MAX ? VT_E_LIMIT : VT_OK)) {
        return;
    }
    vt_buf_clear(encoded);
    if (value != NULL && !vt_store_encode(store, record, value, encoded)) {
        return;
    }
    /* The journal keeps the old bytes if a savepoint or a view may need them.
     */
    if (record->borrows || entry->journaled_in != store->generation) {
        const struct undo undo = {entry, entry->value};

        if (vt_store_fail(store,
                          vt_buf_put(&store->journal, &undo, sizeof undo))) {
            return;
        }
        entry->journaled_in = store->generation;
    } else {
        vt_free(entry->value.owned);
    }
    entry->value.owned =
        value == NULL ? NULL : vt_memdup(encoded->data, encoded->len);
    entry->value.bytes = vt_view_of(entry->value.owned, encoded->len);
    entry->value.writer = store->origin;
    if (value != NULL && entry->value.owned == NULL) {
        vt_store_fail(store, VT_E_NOMEM);
    }
}

static void append_posting(struct vt_ledger_store *store,
                           struct vt_posting *posting)
{
    posting->origin = store->origin;
    vt_posting_put(&store->postings, posting);
    vt_store_fail(store, store->postings.failed);
}

void vt_store_post(struct vt_ledger_store *store, struct vt_posting *posting)
{
    const struct undo undo = {.value.bytes.len = store->postings.len};

    if (!vt_amount_is_zero(posting->amount) &&
        !vt_store_fail(store,
                       vt_buf_put(&store->journal, &undo, sizeof undo))) {
        append_posting(store, posting);
    }
}

size_t vt_store_savepoint(struct vt_ledger_store *store)
{
    store->generation++;
    return store->journal.len;
}

static struct undo pop(struct vt_ledger_store *store)
{
    struct undo undo;

    store->journal.len -= sizeof undo;
    memcpy(&undo, store->journal.data + store->journal.len, sizeof undo);
    store->generation++;
    return undo;
}

void vt_store_rollback(struct vt_ledger_store *store, size_t savepoint)
{
    while (store->journal.len > savepoint) {
        const struct undo undo = pop(store);

        if (undo.entry == NULL) {
            store->postings.len = undo.value.bytes.len;
        } else {
            vt_free(undo.entry->value.owned);
            undo.entry->value = undo.value;
        }
    }
}

void vt_store_commit(struct vt_ledger_store *store)
{
    while (store->journal.len > 0) {
        vt_free(pop(store).value.owned);
    }
}

static int is_changed(const struct vt_cached *entry)
{
    return entry->value.owned != NULL ||
           (entry->before.len > 0 && entry->value.bytes.len == 0);
}

static int differs(const struct vt_cached *entry)
{
    return is_changed(entry) && !vt_view_eq(entry->before, entry->value.bytes);
}

void vt_store_fork(struct vt_ledger_store *fork,
                   const struct vt_ledger_store *base)
{
    vt_store_init(fork, base->parent, base->seed);
    vt_store_fail(fork, base->failed);
    fork->base = base;
    fork->validates = base->validates;
}

size_t vt_store_touched(const struct vt_ledger_store *store)
{
    return store->cache == NULL ? 0 : vt_map_count(store->cache);
}

/* Up to the first difference, this reads what the transaction itself would, and
 * in the same order. So the lists of changes keep their order too. */
static int is_current(struct vt_ledger_store *store,
                      const struct vt_ledger_store *fork)
{
    size_t position = 0;
    void *next;

    while (fork->cache != NULL &&
           vt_map_next(fork->cache, &position, NULL, &next)) {
        const struct vt_cached *seen = next;
        struct vt_entry_key key = {.type = seen->type};
        const struct vt_cached *entry;

        vt_entry_key_add(&key, key_of(seen).ptr, seen->key.len);
        entry = find(store, &key);
        if (entry == NULL || !vt_view_eq(entry->value.bytes, seen->before)) {
            return 0;
        }
    }
    return 1;
}

int vt_store_adopt(struct vt_ledger_store *store, struct vt_ledger_store *fork)
{
    struct vt_view postings = vt_buf_view(&fork->postings);
    struct vt_posting posting;
    size_t position = 0;
    void *next;

    if (fork->failed != VT_OK || !is_current(store, fork)) {
        return 0;
    }
    while (vt_posting_take(&postings, &posting)) {
        append_posting(store, &posting);
    }
    while (fork->cache != NULL &&
           vt_map_next(fork->cache, &position, NULL, &next)) {
        struct vt_cached *written = next;

        if (is_changed(written)) {
            struct vt_cached *entry = vt_map_get(store->cache, &written->key);

            vt_free(entry->value.owned);
            entry->value = written->value;
            entry->value.writer = store->origin;
            written->value.owned = NULL;
        }
    }
    return 1;
}

void vt_store_visit_assets(const struct vt_ledger_store *store,
                           vt_entry_visitor *visit, void *ctx)
{
    size_t position = 0;
    void *next;

    while (store->cache != NULL &&
           vt_map_next(store->cache, &position, NULL, &next)) {
        const struct vt_cached *entry = next;

        if (entry->type->ledger == VT_LEDGER_ASSET && is_changed(entry)) {
            visit(ctx, entry->type->record, key_of(entry), entry->before,
                  entry->value.bytes);
        }
    }
}

void vt_store_visit_writes(const struct vt_ledger_store *store,
                           const struct vt_record_type *record,
                           vt_write_visitor *visit, void *ctx)
{
    size_t position = 0;
    void *next;

    while (store->cache != NULL &&
           vt_map_next(store->cache, &position, NULL, &next)) {
        const struct vt_cached *entry = next;

        if (entry->type->record == record && differs(entry)) {
            visit(ctx, key_of(entry), entry->value.bytes, entry->value.writer);
        }
    }
}

void vt_store_visit_changes(const struct vt_ledger_store *store,
                            vt_change_visitor *visit, void *ctx)
{
    size_t position = 0;
    void *next;

    while (store->cache != NULL &&
           vt_map_next(store->cache, &position, NULL, &next)) {
        const struct vt_cached *entry = next;

        if (is_changed(entry)) {
            visit(ctx, entry->type->record, entry->before, entry->value.bytes);
        }
    }
}

size_t vt_store_changes(struct vt_ledger_store *store,
                        enum vt_ledger_kind ledger,
                        struct vt_state_change **out)
{
    size_t position = 0;
    size_t count = 0;
    void *next;

    *out = NULL;
    while (store->cache != NULL &&
           vt_map_next(store->cache, &position, NULL, &next)) {
        const struct vt_cached *entry = next;

        /* An equal value keeps its salt, so that only values decide a root. */
        if (entry->type->ledger != ledger || !differs(entry)) {
            continue;
        }
        if (*out == NULL) {
            *out = vt_arena_alloc(&store->arena,
                                  vt_map_count(store->cache) * sizeof **out);
        }
        if (*out == NULL) {
            vt_store_fail(store, VT_E_NOMEM);
            return 0;
        }
        (*out)[count++] =
            (struct vt_state_change){entry->hash, entry->value.bytes};
    }
    return count;
}
