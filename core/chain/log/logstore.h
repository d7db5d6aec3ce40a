/* SPDX-License-Identifier: Apache-2.0
 *
 * logstore.h - what a chain keeps in its log, the durable record everything
 * else can be rebuilt from. Keys and values are in README.md.
 *
 * Reading may happen on any thread; a running chain writes through journal.h.
 * Private to core/chain.
 */
#ifndef VT_CHAIN_LOG_LOGSTORE_H
#define VT_CHAIN_LOG_LOGSTORE_H

#include "chain/chain.h"

/* Spaces of the log. */
enum {
    VT_LOG_META = 0,
    VT_LOG_BODY = 1,     /* height, id -> encoded block */
    VT_LOG_FINAL = 2,    /* height -> id, seal */
    VT_LOG_SLOT = 3,     /* epoch, slot -> the engine's bytes */
    VT_LOG_GUARD = 4,    /* epoch, role, major, minor -> hash of the message */
    VT_LOG_EVIDENCE = 5, /* epoch, member, kind -> time, the two items */
    VT_LOG_BATCH = 6,    /* epoch, id -> encoded batch */
    VT_LOG_BORDER = 7,   /* epoch -> last header before it, its handoff */
    VT_LOG_STATE = 8     /* height, ledger, key -> entry of the first state */
};

#define VT_BORDER_MAX VT_HEADER_MAX
#define VT_LOG_KEY_MAX 41u
struct vt_log_key {
    uint8_t bytes[VT_LOG_KEY_MAX];
    size_t len;
};

/* For a batch, its epoch takes the place of the height. */
void vt_log_key_body(uint64_t height, const struct vt_hash *id,
                     struct vt_log_key *out);
/* Of a block or a batch; Returns its space. */
uint32_t vt_log_key_block(const struct vt_block *block, struct vt_log_key *out);
void vt_log_key_final(uint64_t height, struct vt_log_key *out);
void vt_log_key_slot(uint64_t epoch, uint64_t slot, struct vt_log_key *out);
void vt_log_key_guard(uint64_t epoch, uint32_t role, uint64_t major,
                      uint64_t minor, struct vt_log_key *out);
void vt_log_key_evidence(uint64_t epoch, uint32_t member, uint32_t kind,
                         struct vt_log_key *out);

void vt_log_key_border(uint64_t epoch, struct vt_log_key *out);
void vt_log_key_state(uint64_t height, enum vt_ledger_kind ledger,
                      const struct vt_hash *key, struct vt_log_key *out);

static inline struct vt_view vt_log_key_view(const struct vt_log_key *key)
{
    struct vt_view v = {key->bytes, key->len};
    return v;
}

/* One value by key into out. Returns VT_OK, VT_E_NOTFOUND, VT_E_CORRUPT,
 * VT_E_IO. Thread: any. */
vt_status vt_log_read(const struct vt_store *log, uint32_t space,
                      struct vt_view key, struct vt_buf *out);
/* A block by height and id; decoded and its id checked. Returns VT_OK and a
 * reference, VT_E_NOTFOUND, VT_E_CORRUPT with height and cure. Thread: any. */
vt_status vt_log_read_block(const struct vt_store *log, uint64_t height,
                            const struct vt_hash *id, struct vt_block **out,
                            struct vt_err *err);
/* The height, from first to last, of a body with this id: only the heights that
 * have bodies are looked at. Returns VT_OK, VT_E_NOTFOUND or the store's
 * failure. Thread: any. */
vt_status vt_log_find_body(const struct vt_store *log, uint64_t first,
                           uint64_t last, const struct vt_hash *id,
                           uint64_t *out_height);
/* The same of a batch of this epoch. Thread: any. */
vt_status vt_log_read_batch(const struct vt_store *log, uint64_t epoch,
                            const struct vt_hash *id, struct vt_block **out);
/* Id and seal of a final height; seal may be NULL. Thread: any. */
vt_status vt_log_read_final(const struct vt_store *log, uint64_t height,
                            struct vt_hash *id, struct vt_buf *seal,
                            struct vt_err *err);
/* The final block of a height, with its id checked. Thread: any. */
vt_status vt_log_read_at(const struct vt_store *log, uint64_t height,
                         struct vt_block **out, struct vt_buf *seal,
                         struct vt_err *err);
/* Appends a final block, or its header only, and its seal, each behind its
 * length. Thread: any. */
vt_status vt_log_put_sealed(const struct vt_store *log, uint64_t height,
                            int is_header_only, struct vt_buf *out);
/* The lowest height that the log has, after a snapshot or pruning; 0: genesis.
 * Returns VT_OK, VT_E_CORRUPT, VT_E_IO. Thread: any. */
vt_status vt_log_first(const struct vt_store *log, uint64_t *out_height,
                       struct vt_err *err);
/* Highest final height; 0 with VT_E_NOTFOUND when only genesis is there. */
vt_status vt_log_last_final(const struct vt_store *log, uint64_t *out_height,
                            struct vt_err *err);

/* Every entry of a space whose key is >= from, in order, while fn returns
 * VT_OK. VT_E_NOTFOUND ends the walk without an error. Returns VT_OK, the
 * store's failure, or that of fn, which sets err. */
typedef vt_status (*vt_log_walk_fn)(void *ctx, struct vt_view key,
                                    struct vt_view value, struct vt_err *err);
vt_status vt_log_walk(const struct vt_store *log, uint32_t space,
                      struct vt_view from, vt_log_walk_fn fn, void *ctx,
                      struct vt_err *err);

/* Writes to any store, in a transaction that the first write begins. The first
 * failure stays in status and err, and later writes do nothing. */
#define VT_LOG_REFUSAL "the log does not take a record"
struct vt_writer {
    const struct vt_store *store;
    const char *refusal; /* begins the error of a failed write */
    struct vt_err *err;
    struct vt_db_tx *tx;
    size_t count, bytes; /* of the puts in tx */
    vt_status status;
};
/* Returns 1 if the transaction is open and nothing has failed. */
int vt_writer_begin(struct vt_writer *w);
void vt_writer_put(struct vt_writer *w, uint32_t space, struct vt_view key,
                   struct vt_view value);
/* Fails if the buffer has failed. */
void vt_writer_put_buf(struct vt_writer *w, uint32_t space, struct vt_view key,
                       const struct vt_buf *value);
void vt_writer_del(struct vt_writer *w, uint32_t space, struct vt_view key);
/* Fails with this status unless it is VT_OK. `what` begins the error. */
void vt_writer_fail(struct vt_writer *w, vt_status status, const char *what);
/* Records that the blocks below this height are pruned. */
void vt_log_put_first(struct vt_writer *w, uint64_t height);
/* Records that a backfill has come to this height, perhaps below the base. */
void vt_log_lower_first(struct vt_writer *w, uint64_t height,
                        uint64_t base_height);
/* Commits, or aborts after a failure. Returns status. */
vt_status vt_writer_commit(struct vt_writer *w, uint32_t flags);

#endif
