/* SPDX-License-Identifier: Apache-2.0
 *
 * salt.c - see salt.h. All nodes must compute the same salts, and no customer
 * may. So they come from a running hash of what only readers of the whole chain
 * know: everybody's signed transactions, and the entries that had no salt yet.
 */
#include "ledger/salt.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/hash_batch.h"
#include "ledger/internal.h"
#include "ledger/timer.h"

/* With these 16 bytes, a key's salt takes one compression of SHA-256. */
#define SECRET_LEN 16u
/* About 3,000 accounts. The number is part of the rules. */
#define SWEEP_BYTES (256u << 10)

void vt_salt_absorb(struct vt_hash *entropy, struct vt_view raw_tx)
{
    struct vt_hash sum = *entropy;
    size_t at = 0;

    for (; at + VT_HASH_LEN <= raw_tx.len; at += VT_HASH_LEN) {
        for (size_t i = 0; i < VT_HASH_LEN; i++) {
            sum.b[i] ^= raw_tx.ptr[at + i];
        }
    }
    for (size_t i = 0; at + i < raw_tx.len; i++) {
        sum.b[i] ^= raw_tx.ptr[at + i];
    }
    *entropy = sum;
}

/* ---- writing salted values ----------------------------------------------- */

static void derive_salts(const struct vt_hash *secret,
                         const struct vt_state_change *changes, size_t count,
                         struct vt_hash *salts)
{
    uint8_t input[SECRET_LEN + VT_HASH_LEN];
    struct vt_hash_batch batch;

    memcpy(input, secret->b, SECRET_LEN);
    vt_hash_batch_init(&batch, "VTC/salt/1");
    for (size_t i = 0; i < count; i++) {
        memcpy(input + SECRET_LEN, changes[i].key.b, VT_HASH_LEN);
        vt_hash_batch_add(&batch, input, sizeof input, &salts[i]);
    }
    vt_hash_batch_flush(&batch);
}

static vt_status add_salt(struct vt_arena *arena, const struct vt_hash *salt,
                          struct vt_view *value)
{
    const size_t len = VT_SALTED_PREFIX_LEN + value->len;
    uint8_t *bytes = vt_arena_alloc(arena, len);

    if (bytes == NULL) {
        return VT_E_NOMEM;
    }
    bytes[0] = 0;
    memcpy(bytes + 1, salt->b, VT_SALTED_PREFIX_LEN - 1);
    memcpy(bytes + VT_SALTED_PREFIX_LEN, value->ptr, value->len);
    *value = vt_view_of(bytes, len);
    return len > VT_STATE_VALUE_MAX ? VT_E_LIMIT : VT_OK;
}

static vt_status apply(struct vt_arena *arena, const struct vt_hash *secret,
                       struct vt_state *parent,
                       const struct vt_state_change *changes, size_t count,
                       struct vt_state **out)
{
    struct vt_state_change *salted;
    struct vt_hash *salts;
    vt_status status = VT_OK;

    if (count == 0) {
        *out = vt_state_ref(parent);
        return VT_OK;
    }
    salted = vt_arena_dup(arena, changes, count * sizeof *changes);
    salts = vt_arena_alloc(arena, count * sizeof *salts);
    if (salted == NULL || salts == NULL) {
        return VT_E_NOMEM;
    }
    derive_salts(secret, changes, count, salts);
    for (size_t i = 0; i < count && status == VT_OK; i++) {
        if (salted[i].value.len > 0) {
            status = add_salt(arena, &salts[i], &salted[i].value);
        }
    }
    return status != VT_OK
               ? status
               : vt_state_update(parent, VT_LEDGER_ASSET, salted, count, out);
}

/* ---- entries from the genesis and from older rules ----------------------- */

struct sweep {
    struct vt_arena *arena;
    struct vt_buf changes; /* also keeps the first error */
    struct vt_hash *secret;
};

static int sweep_entry(void *ctx, const struct vt_hash *key,
                       struct vt_view value)
{
    struct sweep *s = ctx;
    const struct vt_view parts[] = {
        {s->secret->b, VT_HASH_LEN}, {key->b, VT_HASH_LEN}, value};
    const struct vt_state_change change = {
        *key, {vt_arena_dup(s->arena, value.ptr, value.len), value.len}};
    struct vt_hash next;

    vt_hash_tagged("VTC/saltsweep/1", parts, 3, &next);
    *s->secret = next;
    if (change.value.ptr == NULL) {
        s->changes.failed = VT_E_NOMEM;
    }
    return vt_buf_put(&s->changes, &change, sizeof change) != VT_OK;
}

/* Salts the next entries of the parent state, whether or not they have one. */
static vt_status sweep(struct vt_arena *arena, struct vt_salt_source *source,
                       struct vt_state *parent, struct vt_state **out)
{
    struct sweep s = {arena, VT_BUF_INIT(SIZE_MAX), &source->secret};
    vt_status status;

    if (!source->is_swept) {
        source->is_swept =
            !vt_state_scan(parent, VT_LEDGER_ASSET, &source->next_key,
                           SWEEP_BYTES, sweep_entry, &s);
    }
    status =
        s.changes.failed != VT_OK ? s.changes.failed : vt_state_failure(parent);
    if (status == VT_OK) {
        status =
            apply(arena, &source->secret, parent, (const void *)s.changes.data,
                  s.changes.len / sizeof(struct vt_state_change), out);
    }
    vt_buf_fini(&s.changes);
    return status;
}

static void advance_secret(struct vt_hash *secret,
                           const struct vt_hash *entropy, uint64_t height)
{
    uint8_t input[2 * VT_HASH_LEN + 8];

    memcpy(input, secret->b, VT_HASH_LEN);
    memcpy(input + VT_HASH_LEN, entropy->b, VT_HASH_LEN);
    vt_put_u64(input + 2 * VT_HASH_LEN, height);
    vt_hash_bytes("VTC/saltsecret/1", input, sizeof input, secret);
}

struct vt_state *vt_salt_update(struct vt_exec *x,
                                const struct vt_hash *entropy,
                                struct vt_state *parent,
                                const struct vt_state_change *changes,
                                size_t count)
{
    struct vt_state *swept = NULL;
    struct vt_state *next = NULL;
    struct vt_salt_source source;
    struct vt_arena arena;

    vt_salt_source_load(x->store, &source);
    /* A block that changes nothing else keeps the state root. */
    if (count == 0 && source.is_swept) {
        return vt_state_ref(parent);
    }
    advance_secret(&source.secret, entropy, x->block.height);
    vt_arena_init(&arena, SIZE_MAX);
    if (!vt_store_fail(x->store, sweep(&arena, &source, parent, &swept))) {
        vt_store_fail(x->store, apply(&arena, &source.secret, swept, changes,
                                      count, &next));
    }
    vt_salt_source_save(x->store, &source);
    vt_timers_request_blocks(x, !source.is_swept);
    vt_state_unref(swept);
    vt_arena_fini(&arena);
    return next;
}

uint32_t vt_salt_read_proof(const struct vt_exec *x, const struct vt_hash *root,
                            const struct vt_hash *key, struct vt_view proof,
                            uint32_t bad_proof, struct vt_view *out)
{
    struct vt_view stored;
    int is_present = 0;

    if (vt_state_check_stored(root, VT_LEDGER_ASSET, key, proof, &is_present,
                              &stored) != VT_OK ||
        !is_present) {
        return bad_proof;
    }
    *out = vt_without_salt(stored);
    if (out->len == stored.len || x->rules->version >= VT_RULES_SALTS) {
        return VT_TX_DONE;
    }
    /* A block needs the receipt that earlier releases give. */
    return x->is_admission ? VT_TX_NEEDS_UPGRADE : bad_proof;
}
