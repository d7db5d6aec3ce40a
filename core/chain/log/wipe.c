/* SPDX-License-Identifier: Apache-2.0
 *
 * wipe.c - see wipe.h.
 */
#include "chain/log/wipe.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"

#define AT_ONCE 65536u

static vt_status wipe_some(const struct vt_store *store, uint32_t space,
                           struct vt_buf *from, struct vt_view before,
                           size_t *out_count, struct vt_err *err)
{
    struct vt_db_tx *tx;
    struct vt_db_cursor *cur = NULL;
    struct vt_view key = {NULL, 0};
    struct vt_view value = {NULL, 0};
    vt_status status = store->table->begin(store->db, VT_TX_RW, &tx, err);

    *out_count = 0;
    if (status != VT_OK) {
        return status;
    }
    status = store->table->cursor(tx, space, &cur);
    if (status == VT_OK) {
        status = store->table->seek(cur, vt_buf_view(from), &key, &value);
    }
    while (status == VT_OK && *out_count < AT_ONCE &&
           (before.len == 0 || vt_view_cmp(key, before) < 0)) {
        status = store->table->del(tx, space, key);
        (*out_count)++;
        if (status == VT_OK) {
            status = store->table->step(cur, 1, &key, &value);
        }
    }
    if (status == VT_OK) {
        vt_buf_clear(from);
        status = vt_buf_put(from, key.ptr, key.len);
    }
    store->table->cursor_close(cur);
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        store->table->abort(tx);
        return vt_err_set(err, status, "the store cannot be emptied: %s",
                          vt_status_text(status));
    }
    if (*out_count == 0) {
        store->table->abort(tx);
        return VT_OK;
    }
    return store->table->commit(tx, 0, err);
}

vt_status vt_store_wipe_range(const struct vt_store *store, uint32_t space,
                              struct vt_view from, struct vt_view before,
                              struct vt_err *err)
{
    /* A new seek from the start would step over all tombstones so far. */
    struct vt_buf next = VT_BUF_INIT(SIZE_MAX);
    size_t count = AT_ONCE;
    vt_status status = vt_buf_put(&next, from.ptr, from.len);

    if (status != VT_OK) {
        return vt_err_set(err, status, "no memory to empty a store");
    }
    while (status == VT_OK && count == AT_ONCE) {
        status = wipe_some(store, space, &next, before, &count, err);
    }
    vt_buf_fini(&next);
    return status;
}

vt_status vt_stores_wipe(const struct vt_store *ledger, uint32_t first,
                         uint32_t last, struct vt_err *err)
{
    const struct vt_view all = {NULL, 0};
    vt_status status = VT_OK;

    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        for (uint32_t space = first;
             space <= last && status == VT_OK && is_first_store(ledger, i);
             space++) {
            status = vt_store_wipe_range(&ledger[i], space, all, all, err);
        }
    }
    return status;
}
