/* SPDX-License-Identifier: Apache-2.0
 *
 * inspect.c - see inspect.h.
 */
#include "chain/log/inspect.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"

uint32_t vt_inspect_owner(uint32_t space, uint8_t first_byte)
{
    (void)first_byte;
    return space >= STATE_ENTRY && space < STATE_ENTRY + VT_LEDGER_COUNT
               ? space - STATE_ENTRY
               : VT_LEDGER_ASSET;
}

vt_status vt_inspect_state(const struct vt_store *ledger,
                           struct vt_inspected *out, struct vt_err *err)
{
    struct vt_buf mark = VT_BUF_INIT(MARK_LEN);
    struct vt_tip tip = {0};
    vt_status status = vt_log_read(&ledger[VT_LEDGER_ASSET], STATE_META,
                                   vt_view_str(MARK_KEY), &mark);

    vt_buf_fini(&mark);
    if (status == VT_E_NOTFOUND) {
        return status;
    }
    status = vt_behind_load(ledger, &tip, err);
    if (status == VT_OK) {
        *out = (struct vt_inspected){.height = tip.height, .block = tip.id};
        vt_state_root(tip.state, &out->root);
        vt_state_unref(tip.state);
    }
    return status == VT_E_NOTFOUND
               ? vt_err_set(err, VT_E_CORRUPT,
                            "its entries do not give its root")
               : status;
}
