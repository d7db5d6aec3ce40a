/* SPDX-License-Identifier: Apache-2.0
 *
 * behind_load.c - the state stores back into memory after a start; anything
 * that does not add up to the mark's roots counts as nothing.
 */
#include "chain/log/behind_space.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/loading.h"
#include "chain/log/wipe.h"

#define CHUNK 65536u

/* As put_mark in behind.c writes it. The state root covers the ledgers' roots.
 */
static vt_status read_mark(const struct vt_store *store, struct vt_tip *tip,
                           struct vt_hash *state_root)
{
    struct vt_buf value = VT_BUF_INIT(MARK_LEN);
    const vt_status status =
        vt_log_read(store, STATE_META, vt_view_str(MARK_KEY), &value);
    struct vt_rd rd;

    vt_rd_init(&rd, vt_buf_view(&value));
    tip->height = vt_rd_u64(&rd);
    vt_rd_copy(&rd, tip->id.b, 32);
    tip->time_ms = (int64_t)vt_rd_u64(&rd);
    vt_rd_copy(&rd, state_root->b, 32);
    vt_rd_copy(&rd, tip->receipts_root.b, 32);
    (void)vt_rd_bytes(&rd, VT_LEDGER_COUNT * sizeof(struct vt_hash));
    tip->txs_total = vt_rd_u64(&rd);
    vt_buf_fini(&value);
    return status == VT_OK && !vt_rd_end(&rd) ? VT_E_CORRUPT : status;
}

struct walk {
    struct vt_loading loading;
    enum vt_ledger_kind kind;
};

static vt_status load_entry(void *ctx, struct vt_view key, struct vt_view value,
                            struct vt_err *err)
{
    struct walk *w = ctx;

    (void)err;
    return vt_loading_put(&w->loading, w->kind, key, value);
}

vt_status vt_behind_load(const struct vt_store *ledger, struct vt_tip *out,
                         struct vt_err *err)
{
    struct vt_state *state = NULL;
    struct vt_hash marked;
    struct vt_hash root;
    struct walk w;
    vt_status status = read_mark(&ledger[VT_LEDGER_ASSET], out, &marked);

    if (status == VT_OK) {
        status = vt_loading_init(&w.loading);
        for (w.kind = 0; w.kind < VT_LEDGER_COUNT && status == VT_OK;
             w.kind++) {
            status =
                vt_log_walk(&ledger[w.kind], STATE_ENTRY + (uint32_t)w.kind,
                            vt_view_of(NULL, 0), load_entry, &w, err);
        }
        status = vt_loading_end(&w.loading, status, &state);
    }
    if (status == VT_OK) {
        vt_state_root(state, &root);
        if (vt_hash_eq(&root, &marked)) {
            out->state = state;
            return VT_OK;
        }
        vt_state_unref(state);
    }
    return status == VT_E_NOMEM
               ? vt_err_set(err, status, "no memory for the state")
               : VT_E_NOTFOUND;
}

vt_status vt_behind_wipe(const struct vt_store *ledger, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (int i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        for (uint32_t space = 0; space < STATE_SPACES && status == VT_OK &&
                                 is_first_store(ledger, i);
             space++) {
            status = vt_store_wipe(&ledger[i], space, vt_view_of(NULL, 0), err);
        }
    }
    return status;
}

/* ---- the first state ----------------------------------------------------- */

/* Entries of one ledger on their way into its store. */
struct seeding {
    struct vt_writer to;
    uint32_t space;
};

static int seed_entry(void *ctx, const struct vt_hash *key,
                      struct vt_view value)
{
    struct seeding *s = ctx;

    vt_writer_put(&s->to, s->space, vt_view_of(key->b, 32), value);
    if (s->to.count == CHUNK) {
        (void)vt_writer_commit(&s->to, 0);
    }
    return s->to.status != VT_OK;
}

vt_status vt_behind_seed(const struct vt_store *ledger,
                         const struct vt_state *first, struct vt_err *err)
{
    struct seeding s = {.to = {.refusal = STATE_REFUSAL, .err = err}};

    for (int i = 0; i < VT_LEDGER_COUNT && s.to.status == VT_OK; i++) {
        s.to.store = &ledger[i];
        s.space = STATE_ENTRY + (uint32_t)i;
        vt_state_walk(first, (enum vt_ledger_kind)i, seed_entry, &s);
        (void)vt_writer_commit(&s.to, 0);
    }
    return s.to.status;
}
