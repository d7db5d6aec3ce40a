/* SPDX-License-Identifier: Apache-2.0
 *
 * write_scope.c - see write_scope.h. Branches wait longer than leaves, because
 * many of them are replaced meanwhile and then need no write.
 */
#include "chain/log/write_scope.h"

#define CHECKPOINT_TXS 100000u
/* A checkpoint with so many bytes of branches has wider limits. */
#define LARGE_BYTES (UINT64_C(32) << 20)
#define LARGE_NS (12 * VT_CHECKPOINT_NS)
#define LARGE_TXS (2 * CHECKPOINT_TXS)

enum vt_batch_scope vt_write_scope(const struct vt_pager_usage *usage,
                                   uint64_t age_ns, uint64_t txs)
{
    const int is_large = usage->waiting_branches >= LARGE_BYTES;
    const uint64_t quarter = usage->limit / 4;
    const uint64_t leaves_max =
        quarter < VT_LEAVES_WAIT_MAX ? quarter : VT_LEAVES_WAIT_MAX;

    /* The last quarter of the cache is for written pages. */
    if (usage->waiting_branches > 3 * quarter - leaves_max ||
        age_ns >= (is_large ? LARGE_NS : VT_CHECKPOINT_NS) ||
        txs >= (is_large ? LARGE_TXS : CHECKPOINT_TXS)) {
        return VT_WRITE_CHECKPOINT;
    }
    return usage->waiting_leaves > leaves_max ? VT_WRITE_LEAVES
                                              : VT_WRITE_NOTHING;
}
