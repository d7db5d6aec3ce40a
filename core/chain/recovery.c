/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery.c - finds an installed recovery and counts its approvals.
 */
#include "chain/recovery.h"

#include "base/bytes.h"
#include "base/status.h"
#include "ledger/rules.h"
#include "modules/governance/governance.h"

#include <inttypes.h>
#include <string.h>

#define TAG_LEN (sizeof VT_RECOVERY_TAG - 1)

const struct vt_recovery *vt_recovery_find(const struct vt_recovery *list,
                                           const struct vt_hash *block)
{
    while (list != NULL && !vt_hash_eq(&list->block->id, block)) {
        list = list->next;
    }
    return list;
}

const struct vt_recovery *vt_recovery_at(const struct vt_recovery *list,
                                         const struct vt_hash *chain,
                                         uint64_t height)
{
    while (list != NULL &&
           (list->block->header.height != height ||
            !vt_hash_eq(&list->block->header.chain_id, chain))) {
        list = list->next;
    }
    return list;
}

void vt_recovery_approval(const struct vt_block *block, struct vt_tx *out)
{
    *out = (struct vt_tx){.version = VT_TX_VERSION,
                          .chain_id = block->id,
                          .kind = VT_TX_SWITCH,
                          .payload = block->header.payload};
}

int vt_recovery_take(const struct vt_block *block, struct vt_view *rest,
                     struct vt_tx *out)
{
    return vt_approval_take(&block->id, block->header.payload, rest, out);
}

int vt_seal_is_recovery(struct vt_view seal)
{
    return seal.len >= TAG_LEN &&
           memcmp(seal.ptr, VT_RECOVERY_TAG, TAG_LEN) == 0;
}

struct vt_view vt_recovery_approvals(struct vt_view seal)
{
    return vt_seal_is_recovery(seal)
               ? vt_view_of(seal.ptr + TAG_LEN, seal.len - TAG_LEN)
               : seal;
}

/* Where the validators govern, their usual majority is what was lost. More than
 * a third of them still includes an honest one. */
static uint32_t approvals_needed(const struct vt_rules *rules,
                                 const struct vt_electorate *now)
{
    return rules->governor_count == 0 ? now->count / 3 + 1
                                      : vt_approvals_needed(rules, now);
}

vt_status vt_recovery_verify(const struct vt_block *block, struct vt_view seal,
                             const struct vt_rules *rules,
                             const struct vt_electorate *now,
                             const struct vt_schemes *schemes,
                             struct vt_err *err)
{
    uint8_t approved[VT_SWITCH_BITS] = {0};
    const uint32_t needed = approvals_needed(rules, now);
    struct vt_view rest = vt_recovery_approvals(seal);
    struct vt_tx tx;
    const struct vt_tx *const txs[] = {&tx};
    uint32_t count;

    while (vt_recovery_take(block, &rest, &tx)) {
        const uint32_t index = vt_governor_exact_index(rules, now, &tx.sender);
        uint8_t verdict = VT_BAD;
        vt_status status;

        if (!vt_schemes_accept(schemes, &tx)) {
            return vt_err_set(err, VT_E_CORRUPT,
                              "an approval needs a newer rule version");
        }
        if (index == UINT32_MAX || vt_switch_bit(approved, index)) {
            continue;
        }
        status = vt_txs_verify(schemes, txs, 1, &verdict);
        if (status != VT_OK) {
            return vt_err_set(err, status, "an approval cannot be verified");
        }
        if (verdict == VT_GOOD) {
            vt_switch_set_bit(approved, index);
        }
    }
    count = vt_switch_count_bits(approved);
    if (rest.len > 0 || count < needed) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the recovery at height %" PRIu64 " has %" PRIu32
                          " valid approvals by governors and needs %" PRIu32
                          "%s; add them with `vtchain chain recover`",
                          block->header.height, count, needed,
                          rest.len > 0 ? ", and its seal is malformed" : "");
    }
    return VT_OK;
}
