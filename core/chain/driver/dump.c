/* SPDX-License-Identifier: Apache-2.0
 *
 * dump.c - records and pages of dump.h, and reading them from stores.
 */
#include "chain/dump.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/disk.h"

#include <inttypes.h>

#define DELETION UINT32_MAX /* in place of a value's length */

_Static_assert(VT_DUMP_FINAL == VT_LOG_FINAL, "the log's spaces come first");

uint32_t vt_dump_owner(uint32_t space, uint8_t first_byte)
{
    return space < VT_DUMP_STATE
               ? VT_STORE_LOG
               : VT_STORE_LEDGER +
                     vt_inspect_owner(space - VT_DUMP_STATE, first_byte);
}

uint32_t vt_store_first(const struct vt_store_set *set, uint32_t index)
{
    uint32_t first = 0;

    while (set->at[first].db != set->at[index].db) {
        first++;
    }
    return first;
}

/* ---- records ------------------------------------------------------------- */

vt_status vt_dump_put(struct vt_buf *page, const struct vt_dump_record *record)
{
    if (record->key.len == 0 || record->key.len > VT_DUMP_KEY_MAX) {
        return VT_E_LIMIT;
    }
    (void)vt_buf_put_u8(page, (uint8_t)record->key.len);
    (void)vt_buf_put(page, record->key.ptr, record->key.len);
    (void)(record->is_deletion ? vt_buf_put_u32(page, DELETION)
                               : vt_buf_put_var(page, record->value));
    return page->failed;
}

int vt_dump_take(struct vt_view *page, struct vt_dump_record *out)
{
    struct vt_rd rd;
    uint32_t len;

    vt_rd_init(&rd, *page);
    out->key = vt_rd_bytes(&rd, vt_rd_u8(&rd));
    len = vt_rd_u32(&rd);
    out->is_deletion = len == DELETION;
    out->value = vt_rd_bytes(&rd, out->is_deletion ? 0 : len);
    if (rd.failed || out->key.len == 0) {
        return 0;
    }
    *page = vt_view_of(rd.ptr, rd.left);
    return 1;
}

size_t vt_dump_check(struct vt_view page, struct vt_view after,
                     struct vt_view *last)
{
    struct vt_dump_record record;
    size_t count = 0;

    *last = after;
    while (vt_dump_take(&page, &record)) {
        if (vt_view_cmp(record.key, *last) <= 0) {
            return 0;
        }
        *last = record.key;
        count++;
    }
    return page.len == 0 ? count : 0;
}

/* ---- reading stores ------------------------------------------------------ */

vt_status vt_dump_begin(struct vt_dump *dump, const struct vt_store_set *stores,
                        struct vt_err *err)
{
    vt_status status = VT_OK;

    *dump = (struct vt_dump){.stores = *stores};
    /* The log comes last, so that it has every block that the state has seen.
     */
    for (uint32_t n = 1; n <= VT_STORE_COUNT && status == VT_OK; n++) {
        const uint32_t i = n % VT_STORE_COUNT;
        const struct vt_store *store = &stores->at[i];
        struct vt_db_tx *tx = NULL;

        if (store->db != NULL && vt_store_first(stores, i) == i) {
            status = store->table->begin(store->db, VT_TX_RO, &tx, err);
            dump->tx[i] = status == VT_OK ? tx : NULL;
        }
    }
    return status;
}

void vt_dump_end(struct vt_dump *dump)
{
    for (uint32_t i = 0; i < VT_STORE_COUNT; i++) {
        if (dump->tx[i] != NULL) {
            dump->stores.at[i].table->abort(dump->tx[i]);
            dump->tx[i] = NULL;
        }
    }
}

/* Appends the records from `from` on that belong to one store. */
static vt_status fill(const struct vt_dump *dump, uint32_t owner,
                      uint32_t space, struct vt_view from, struct vt_view after,
                      struct vt_buf *page)
{
    const uint32_t index = vt_store_first(&dump->stores, owner);
    const struct vt_storage *table = dump->stores.at[index].table;
    struct vt_dump_record record = {0};
    struct vt_db_cursor *cur = NULL;
    vt_status status;

    if (dump->tx[index] == NULL) {
        return VT_OK;
    }
    status = table->cursor(dump->tx[index], space % VT_DUMP_STATE, &cur);
    if (status != VT_OK) {
        return status;
    }
    status = table->seek(cur, from, &record.key, &record.value);
    if (status == VT_OK && vt_view_eq(record.key, after)) {
        status = table->step(cur, 1, &record.key, &record.value);
    }
    while (status == VT_OK &&
           vt_dump_owner(space, record.key.ptr[0]) == owner) {
        status = vt_dump_put(page, &record);
        if (status != VT_OK || page->len >= VT_DUMP_PAGE) {
            break;
        }
        status = table->step(cur, 1, &record.key, &record.value);
    }
    table->cursor_close(cur);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

vt_status vt_dump_page(const struct vt_dump *dump, uint32_t space,
                       struct vt_view after, struct vt_buf *page,
                       struct vt_err *err)
{
    uint8_t byte = after.len > 0 ? after.ptr[0] : 0;
    uint32_t owner = vt_dump_owner(space, byte);
    vt_status status;

    vt_buf_clear(page);
    status = fill(dump, owner, space, after, after, page);
    /* A space may go on in the store of another ledger. */
    while (status == VT_OK && page->len < VT_DUMP_PAGE && byte < UINT8_MAX) {
        if (vt_dump_owner(space, ++byte) != owner) {
            owner = vt_dump_owner(space, byte);
            status =
                fill(dump, owner, space, vt_view_of(&byte, 1), after, page);
        }
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status,
                            "space %" PRIu32 " of the %s cannot be read: %s",
                            space % VT_DUMP_STATE,
                            space < VT_DUMP_STATE ? "log" : "state",
                            vt_status_text(status));
}
