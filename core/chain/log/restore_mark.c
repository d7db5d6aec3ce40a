/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_mark.c - the stored form of the mark in chain/restored.h.
 */
#include "chain/restored.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/logstore.h"

void vt_restore_mark_encode(const struct vt_restore_mark *mark,
                            uint8_t out[VT_RESTORE_MARK_LEN])
{
    vt_put_u64(out, mark->awaited_height);
    vt_put_u64(out + 8, mark->custody_paused_ms);
    vt_put_u64(out + 16, mark->awaited_since_ms);
    memcpy(out + 24, mark->awaited_id.b, VT_HASH_LEN);
    vt_put_u64(out + 56, mark->custody_restored_ms);
}

vt_status vt_restore_mark_read(const struct vt_store *log,
                               struct vt_restore_mark *out, struct vt_err *err)
{
    struct vt_buf value = VT_BUF_INIT(VT_RESTORE_MARK_LEN);
    const vt_status status =
        vt_log_read(log, VT_LOG_META, vt_view_str(VT_RESTORE_MARK_KEY), &value);
    uint8_t bytes[VT_RESTORE_MARK_LEN] = {0};

    if (value.len > 0) {
        memcpy(bytes, value.data, value.len);
    }
    out->awaited_height = vt_get_u64(bytes);
    out->custody_paused_ms = vt_get_u64(bytes + 8);
    out->awaited_since_ms = vt_get_u64(bytes + 16);
    memcpy(out->awaited_id.b, bytes + 24, VT_HASH_LEN);
    out->custody_restored_ms = vt_get_u64(bytes + 56);
    vt_buf_fini(&value);
    return status == VT_OK || status == VT_E_NOTFOUND
               ? VT_OK
               : vt_err_set(err, status, "the log cannot be read: %s",
                            vt_status_text(status));
}

vt_status vt_restore_mark_write(const struct vt_store *log,
                                const struct vt_restore_mark *mark,
                                struct vt_err *err)
{
    struct vt_writer w = {.store = log, .refusal = VT_LOG_REFUSAL, .err = err};
    uint8_t value[VT_RESTORE_MARK_LEN];

    vt_restore_mark_encode(mark, value);
    vt_writer_put(&w, VT_LOG_META, vt_view_str(VT_RESTORE_MARK_KEY),
                  vt_view_of(value, sizeof value));
    return vt_writer_commit(&w, VT_COMMIT_SYNC);
}
