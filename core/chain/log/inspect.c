/* SPDX-License-Identifier: Apache-2.0
 *
 * inspect.c - see inspect.h.
 */
#include "chain/log/inspect.h"

#include "chain/dump.h"
#include "chain/log/behind_space.h"

_Static_assert(VT_DUMP_TREE == VT_DUMP_STATE + STATE_PAGE, "see dump.h");

uint32_t vt_inspect_owner(uint32_t space, uint8_t first_byte)
{
    if (space == STATE_PAGE || space == STATE_DEAD) {
        return first_byte < VT_LEDGER_COUNT ? first_byte : VT_LEDGER_COUNT - 1;
    }
    return space >= STATE_ENTRY && space < STATE_ENTRY + VT_LEDGER_COUNT
               ? space - STATE_ENTRY
               : VT_LEDGER_ASSET;
}

void vt_inspect_stamp(const struct vt_store *ledger, struct vt_hash *out)
{
    struct vt_checkpoint point;

    *out = (struct vt_hash){0};
    if (vt_checkpoint_read(ledger, &point) == VT_OK) {
        vt_hash_pair("VTC/checkpoint-stamp/1", &point.tip.id, &point.state_root,
                     out);
    }
}

vt_status vt_inspect_state(const struct vt_store *ledger,
                           void (*progress)(void *ctx, uint64_t done,
                                            uint64_t total),
                           void *ctx, struct vt_inspected *out,
                           struct vt_err *err)
{
    struct vt_checkpoint point;
    const vt_status status = vt_checkpoint_read(ledger, &point);

    /* The genesis state comes from the chain's INI, not from the log. */
    if (status == VT_E_NOTFOUND || (status == VT_OK && point.tip.height == 0)) {
        return VT_E_NOTFOUND;
    }
    *out = (struct vt_inspected){.height = point.tip.height,
                                 .block = point.tip.id,
                                 .root = point.state_root};
    return vt_checkpoint_verify(ledger, progress, ctx, err);
}
