/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.c - see changes.h.
 */
#include "modules/contracts/changes.h"

#include "base/bytes.h"
#include "ledger/store_writes.h"
#include "modules/bank/changes.h"
#include "modules/contracts/internal.h"

/* The entry's key is the contract's address and then its own key. */
static void put_change(void *out, struct vt_view key, struct vt_view record,
                       struct vt_posting_origin writer)
{
    struct vt_view value = record;

    if (record.len > 0 && vt_storage_decode(record, &value) != VT_OK) {
        ((struct vt_buf *)out)->failed = VT_E_CORRUPT;
        return;
    }
    (void)vt_buf_put_u8(out, (uint8_t)writer.kind);
    (void)vt_buf_put_u32(out, writer.index);
    (void)vt_buf_put(out, key.ptr, VT_ADDRESS_LEN);
    (void)vt_buf_put_var(
        out, vt_view_of(key.ptr + VT_ADDRESS_LEN, key.len - VT_ADDRESS_LEN));
    (void)vt_buf_put_var(out, value);
    (void)vt_buf_put_u8(out, VT_STORAGE_CHANGES_MARK);
}

void vt_block_list_changes(const struct vt_exec *x, struct vt_buf *out)
{
    vt_bank_list_changes(x, out);
    (void)vt_buf_put_u8(out, VT_STORAGE_CHANGES_MARK);
    vt_store_visit_writes(x->store, &vt_storage_record, put_change, out);
}

int vt_storage_change_take(struct vt_view *list, struct vt_storage_change *out)
{
    struct vt_rd rd;

    vt_rd_init(&rd, *list);
    (void)vt_rd_u8(&rd);
    out->writer.kind = vt_rd_u8(&rd);
    out->writer.index = vt_rd_u32(&rd);
    vt_rd_copy(&rd, &out->contract, VT_ADDRESS_LEN);
    out->key = vt_rd_var(&rd, VT_ENTRY_KEY_MAX);
    out->value = vt_rd_var(&rd, VT_STORAGE_VALUE_MAX);
    *list = vt_rd_bytes(&rd, rd.failed ? 0 : rd.left);
    return list->len > 0;
}
