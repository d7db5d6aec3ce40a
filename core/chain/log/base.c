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
                            "the log does not tell where it begins: remove "
                            "this chain's folder and let it catch up");
    }
    vt_buf_fini(&value);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

struct walk {
    struct vt_loading loading;
    uint64_t height;
};

static vt_status load_one(void *ctx, struct vt_view key, struct vt_view value,
                          struct vt_err *err)
{
    struct walk *w = ctx;

    (void)err;
    if (key.len != 41 || vt_get_u64be(key.ptr) != w->height) {
        return VT_E_NOTFOUND;
    }
    return key.ptr[8] < VT_LEDGER_COUNT
               ? vt_loading_put(&w->loading, (enum vt_ledger_kind)key.ptr[8],
                                vt_view_of(key.ptr + 9, 32), value)
               : VT_E_CORRUPT;
}

vt_status vt_base_load(const struct vt_store *log, const struct vt_base *base,
                       struct vt_state **out, struct vt_err *err)
{
    struct walk w = {.height = base->height};
    struct vt_log_key from;
    struct vt_hash root;
    vt_status status = vt_loading_init(&w.loading);

    vt_log_key_state(base->height, VT_LEDGER_ASSET, &first, &from);
    if (status == VT_OK) {
        status = vt_log_walk(log, VT_LOG_STATE, vt_log_key_view(&from),
                             load_one, &w, err);
    }
    status = vt_loading_end(&w.loading, status, out);
    if (status == VT_OK) {
        vt_state_root(*out, &root);
        if (vt_hash_eq(&root, &base->state_root)) {
            return VT_OK;
        }
        vt_state_unref(*out);
        status = VT_E_CORRUPT;
    }
    return vt_err_set(err, status,
                      "the state at block %" PRIu64
                      ", where the log begins, is damaged: remove this chain's "
                      "folder and let it catch up",
                      base->height);
}

/* ---- writing ------------------------------------------------------------- */

/* Records on their way into the log, so many bytes a commit. */
struct writer {
    struct vt_writer log;
    uint64_t height;
    enum vt_ledger_kind kind;
};

static void put(struct writer *w, uint32_t space, const struct vt_log_key *key,
                struct vt_view value)
{
    vt_writer_put(&w->log, space, vt_log_key_view(key), value);
    if (w->log.bytes >= COMMIT_BYTES) {
        (void)vt_writer_commit(&w->log, 0);
    }
}

static int put_entry(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    struct writer *w = ctx;
    struct vt_log_key at;

    vt_log_key_state(w->height, w->kind, key, &at);
    put(w, VT_LOG_STATE, &at, value);
    return w->log.status != VT_OK;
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
    struct vt_hash root;

    (void)vt_writer_commit(w, 0);
    vt_put_u64(value, l->height);
    vt_state_root(l->state, &root);
    memcpy(value + 8, root.b, 32);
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
        .log = {.store = log, .refusal = VT_LOG_REFUSAL, .err = err},
        .height = l->height};
    struct vt_log_key key;

    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        w.kind = (enum vt_ledger_kind)i;
        vt_state_walk(l->state, w.kind, put_entry, &w);
    }
    put_borders(&w, vt_buf_view(&l->borders));
    vt_log_key_body(l->height, &l->block->id, &key);
    put(&w, VT_LOG_BODY, &key, l->block->raw);
    put_base(&w.log, l);
    vt_log_key_state(l->height, VT_LEDGER_ASSET, &first, &key);
    return w.log.status == VT_OK /* one that was taken over before */
               ? vt_store_wipe(log, VT_LOG_STATE, vt_log_key_view(&key), err)
               : w.log.status;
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
    l->state = vt_state_new();
    if (l->state == NULL) {
        vt_landing_free(l);
        return NULL;
    }
    return l;
}

void vt_landing_free(struct vt_landing *l)
{
    if (l != NULL) {
        vt_state_unref(l->state);
        vt_block_unref(l->block);
        vt_buf_fini(&l->seal);
        vt_buf_fini(&l->borders);
        vt_free(l);
    }
}
