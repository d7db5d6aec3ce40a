/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery.c - reads the governors' approvals of a recovery.
 */
#include "modules/governance/recovery.h"

#include "base/bytes.h"

int vt_approval_take(const struct vt_hash *block, struct vt_view payload,
                     struct vt_view *rest, struct vt_tx *out)
{
    struct vt_view raw;
    struct vt_rd rd;

    vt_rd_init(&rd, *rest);
    raw = vt_rd_var(&rd, VT_TX_MAX);
    /* No state is at hand to show that a signer may act for a named sender. */
    if (rd.failed || vt_tx_decode(raw, out, NULL) != VT_OK ||
        out->form != VT_FORM_KEY || !vt_hash_eq(&out->chain_id, block) ||
        out->kind != VT_TX_SWITCH || !vt_view_eq(out->payload, payload)) {
        return 0;
    }
    *rest = vt_view_of(raw.ptr + raw.len, rest->len - 4 - raw.len);
    return 1;
}
