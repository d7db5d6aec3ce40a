/* SPDX-License-Identifier: Apache-2.0
 *
 * balances.c - see balances.h.
 */
#include "chain/log/balances.h"

#include "base/bytes.h"
#include "chain/log/behind_space.h"
#include "modules/bank/changes.h"
#include "modules/contracts/changes.h"

/* A node that runs without the lists leaves this height behind its checkpoint.
 */
#define NEWEST_KEY "balances"

void vt_balances_put(struct vt_writer *w, uint64_t height,
                     const struct vt_exec *exec)
{
    struct vt_buf list = VT_BUF_INIT(VT_BANK_CHANGES_MAX);
    uint8_t key[8];

    vt_put_u64be(key, height);
    vt_block_list_changes(exec, &list);
    if (list.len > 0 || list.failed != VT_OK) {
        vt_writer_put_buf(w, STATE_BALANCES, vt_view_of(key, sizeof key),
                          &list);
    }
    vt_writer_put(w, STATE_META, vt_view_str(NEWEST_KEY),
                  vt_view_of(key, sizeof key));
    vt_buf_fini(&list);
}

int vt_balances_reach(const struct vt_store *store, uint64_t height)
{
    struct vt_buf value = VT_BUF_INIT(8);
    const int reaches = vt_log_read(store, STATE_META, vt_view_str(NEWEST_KEY),
                                    &value) == VT_OK &&
                        value.len == 8 && vt_get_u64be(value.data) >= height;

    vt_buf_fini(&value);
    return reaches;
}

vt_status vt_balances_read(const struct vt_store *store, uint64_t height,
                           struct vt_buf *out)
{
    uint8_t key[8];
    vt_status status;

    vt_put_u64be(key, height);
    status =
        vt_log_read(store, STATE_BALANCES, vt_view_of(key, sizeof key), out);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}
