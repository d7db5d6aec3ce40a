/* SPDX-License-Identifier: Apache-2.0
 *
 * limits.c - the parameters that transfers between chains need.
 */
#include "modules/moves/internal.h"

/* A path of 64 hashes, which honest keys do not exceed, and the rest of a
 * claim. */
#define CLAIM_BYTES (64u * VT_HASH_LEN + 640u)
/* After a recovery, a succession lists the validators twice, and their
 * signatures take about two lists more. The rest is an estimate. */
#define SUCCESSION_LISTS 4u
#define SUCCESSION_BYTES 2048u
/* Anyone can register a subchain, so a longer list must not veto a change. */
#define MEMBERS_BYTES_MAX 2048u
#define SUBCHAINS_READ_MAX 1000u

void vt_moves_check_rules(struct vt_rules_change *change)
{
    struct vt_subchain subchain;
    struct vt_view name;
    uint64_t count;

    vt_subchain_count_load(change->store, &count);
    if (count > 0 || change->before->is_subchain) {
        vt_change_needs_payload(change, CLAIM_BYTES,
                                "the proofs of transfers between chains");
    }
    for (uint64_t i = 0; i < count && i < SUBCHAINS_READ_MAX; i++) {
        if (vt_subchain_name_load(change->store, i, &name) &&
            vt_subchain_load(change->store, name, &subchain) &&
            !subchain.is_archived) {
            const uint64_t list = subchain.what.members.len < MEMBERS_BYTES_MAX
                                      ? subchain.what.members.len
                                      : MEMBERS_BYTES_MAX;

            vt_change_needs_payload(
                change, SUCCESSION_BYTES + SUCCESSION_LISTS * list,
                "the reports of a subchain's new validators");
        }
    }
}
