/* SPDX-License-Identifier: Apache-2.0
 *
 * base.c - the first state of a log that does not begin at genesis: written in
 * pieces, which count once the last one is there.
 */
#include "chain/log/base.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/loading.h"
#include "chain/log/logstore.h"
#include "chain/log/wipe.h"

#include <inttypes.h>
#include <string.h>

#define META_BASE "base"
#define BASE_LEN 80u
#define COMMIT_BYTES (4u << 20)

static const struct vt_hash first; /* the lowest key */

/* ---- reading ------------------------------------------------------------- */

vt_status vt_base_read(const struct vt_store *log, struct vt_base *out,
                       struct vt_err *err)
{
    struct vt_buf value = VT_BUF_INIT(BASE_LEN);
    vt_status status =
        vt_log_read(log, VT_LOG_META, vt_view_str(META_BASE), &value);

    memset(out, 0, sizeof *out);
    if (status == VT_OK && value.len == BASE_LEN) {
        out->height = vt_get_u64(value.data);
        memcpy(out->state_root.b, value.data + 8, 32);
        memcpy(out->receipts_root.b, value.data + 40, 32);
        out->txs_total = vt_get_u64(value.data + 72);
    } else if (status != VT_E_NOTFOUND) {
        status = vt_err_set(err, status == VT_OK ? VT_E_CORRUPT : status,
                            "the log does not tell where it begins: run "
                            "`vtchain db repair`");
    }
    vt_buf_fini(&value);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

int vt_base_is_replayable(const struct vt_store *log)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_base base;
    uint64_t lowest;

    return vt_base_read(log, &base, &err) == VT_OK &&
           vt_log_first(log, &lowest, &err) == VT_OK && lowest <= base.height;
}

vt_status vt_base_load(const struct vt_store *log, struct vt_pages *pages,
                       struct vt_checkpoint *out, struct vt_err *err)
{
    struct vt_block *block = NULL;
    struct vt_loading l;
    struct vt_base base;
    vt_status status = vt_base_read(log, &base, err);

    if (status == VT_OK) {
        status = vt_log_read_at(log, base.height, &block, NULL, err);
    }
    if (status != VT_OK) {
        return status;
    }
    *out = (struct vt_checkpoint){.tip = {.height = base.height,
                                          .id = block->id,
                                          .time_ms = block->header.time_ms,
                                          .receipts_root = base.receipts_root,
                                          .txs_total = base.txs_total}};
    vt_block_unref(block);
    vt_loading_begin(&l, pages, out, err);
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        struct vt_log_key key;

        vt_log_key_state(base.height, i, &first, &key);
        vt_loading_copy(&l, i, log, VT_LOG_STATE,
                        vt_view_of(key.bytes, key.len - sizeof first));
    }
    status = vt_loading_end(&l, &base.state_root);
    return status != VT_E_CORRUPT
               ? status
               : vt_err_set(err, status,
                            "the state at block %" PRIu64
                            ", where the log begins, is damaged: run "
                            "`vtchain db repair`",
                            base.height);
}

struct seeding {
    struct vt_loading l;
    enum vt_ledger_kind kind;
};

static int seed_entry(void *ctx, const struct vt_hash *key,
                      struct vt_view value)
{
    struct seeding *s = ctx;

    vt_loading_put(&s->l, s->kind, vt_view_of(key->b, 32), value);
    return s->l.status != VT_OK;
}

vt_status vt_base_load_genesis(const struct vt_tip *genesis,
                               struct vt_pages *pages,
                               struct vt_checkpoint *out, struct vt_err *err)
{
    struct vt_hash root;
    struct seeding s;

    *out = (struct vt_checkpoint){.tip = *genesis};
    vt_loading_begin(&s.l, pages, out, err);
    for (s.kind = 0; s.kind < VT_LEDGER_COUNT; s.kind++) {
        vt_state_walk(genesis->state, s.kind, seed_entry, &s);
    }
    vt_state_root(genesis->state, &root);
    return vt_loading_end(&s.l, &root);
}

/* ---- writing ------------------------------------------------------------- */

/* Records on their way into the log, so many bytes a commit. */
struct writer {
    struct vt_writer log;
};

static void put(struct writer *w, uint32_t space, const struct vt_log_key *key,
                struct vt_view value)
{
    vt_writer_put(&w->log, space, vt_log_key_view(key), value);
    if (w->log.bytes >= COMMIT_BYTES) {
        (void)vt_writer_commit(&w->log, 0);
    }
}

static void put_borders(struct writer *w, struct vt_view borders)
{
    struct vt_rd rd;

    vt_rd_init(&rd, borders);
    while (rd.left > 0 && w->log.status == VT_OK) {
        struct vt_log_key key;
        const uint8_t *value;

        vt_log_key_border(vt_rd_u64(&rd), &key);
        value = rd.ptr;
        (void)vt_rd_var(&rd, VT_BORDER_MAX);
        (void)vt_rd_var(&rd, VT_BORDER_MAX);
        put(w, VT_LOG_BORDER, &key,
            vt_view_of(value, (size_t)(rd.ptr - value)));
    }
}

/* With this commit the pieces count. */
static void put_base(struct vt_writer *w, const struct vt_landing *l)
{
    struct vt_buf final = VT_BUF_INIT(VT_SEAL_MAX + 32u);
    struct vt_log_key key;
    uint8_t value[BASE_LEN];

    (void)vt_writer_commit(w, 0);
    vt_put_u64(value, l->height);
    memcpy(value + 8, l->state_root.b, 32);
    memcpy(value + 40, l->receipts_root.b, 32);
    vt_put_u64(value + 72, l->txs_total);
    vt_writer_put(w, VT_LOG_META, vt_view_str(META_BASE),
                  vt_view_of(value, sizeof value));
    (void)vt_buf_put(&final, l->block->id.b, 32);
    (void)vt_buf_put(&final, l->seal.data, l->seal.len);
    vt_log_key_final(l->height, &key);
    vt_writer_put_buf(w, VT_LOG_FINAL, vt_log_key_view(&key), &final);
    vt_buf_fini(&final);
    (void)vt_writer_commit(w, VT_COMMIT_SYNC);
}

vt_status vt_base_write(const struct vt_store *log, const struct vt_landing *l,
                        struct vt_err *err)
{
    struct writer w = {
        .log = {.store = log, .refusal = VT_LOG_REFUSAL, .err = err}};
    struct vt_log_key key;

    put_borders(&w, vt_buf_view(&l->borders));
    vt_log_key_body(l->height, &l->block->id, &key);
    put(&w, VT_LOG_BODY, &key, l->block->raw);
    put_base(&w.log, l);
    return w.log.status == VT_OK ? vt_base_drop_others(log, l->height, err)
                                 : w.log.status;
}

void vt_base_forget(struct vt_writer *w)
{
    vt_writer_del(w, VT_LOG_META, vt_view_str(META_BASE));
}

vt_status vt_base_drop_others(const struct vt_store *log, uint64_t height,
                              struct vt_err *err)
{
    const struct vt_view end = {NULL, 0};
    struct vt_log_key key;
    vt_status status = VT_OK;

    if (height > 0) {
        vt_log_key_state(height, VT_LEDGER_ASSET, &first, &key);
        status = vt_store_wipe_range(log, VT_LOG_STATE, end,
                                     vt_log_key_view(&key), err);
    }
    vt_log_key_state(height + 1, VT_LEDGER_ASSET, &first, &key);
    return status == VT_OK
               ? vt_store_wipe_range(log, VT_LOG_STATE, vt_log_key_view(&key),
                                     end, err)
               : status;
}

struct vt_landing *vt_landing_new(uint64_t height, uint64_t txs_total)
{
    struct vt_landing *l = vt_alloc(sizeof *l);

    if (l == NULL) {
        return NULL;
    }
    vt_buf_init(&l->seal, VT_SEAL_MAX);
    l->height = height;
    l->txs_total = txs_total;
    return l;
}

void vt_landing_free(struct vt_landing *l)
{
    if (l != NULL) {
        vt_block_unref(l->block);
        vt_buf_fini(&l->seal);
        vt_buf_fini(&l->borders);
        vt_free(l);
    }
}
