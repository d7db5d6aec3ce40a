/* SPDX-License-Identifier: Apache-2.0
 *
 * wipe.c - see wipe.h.
 */
#include "chain/log/wipe.h"

#include "base/bytes.h"
#include "base/status.h"

#define AT_ONCE 65536u

static vt_status wipe_some(const struct vt_store *store, uint32_t space,
                           struct vt_view before, size_t *out_count,
                           struct vt_err *err)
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
        status = store->table->seek(cur, vt_view_of(NULL, 0), &key, &value);
    }
    while (status == VT_OK && *out_count < AT_ONCE &&
           (before.len == 0 || vt_view_cmp(key, before) < 0)) {
        status = store->table->del(tx, space, key);
        (*out_count)++;
        if (status == VT_OK) {
            status = store->table->step(cur, 1, &key, &value);
        }
    }
    store->table->cursor_close(cur);
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        store->table->abort(tx);
        return vt_err_set(err, status, "the store cannot be emptied: %s",
                          vt_status_text(status));
    }
    return store->table->commit(tx, 0, err);
}

vt_status vt_store_wipe(const struct vt_store *store, uint32_t space,
                        struct vt_view before, struct vt_err *err)
{
    size_t count = AT_ONCE;
    vt_status status = VT_OK;

    while (status == VT_OK && count == AT_ONCE) {
        status = wipe_some(store, space, before, &count, err);
    }
    return status;
}
