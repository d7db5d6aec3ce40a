/* SPDX-License-Identifier: Apache-2.0
 *
 * revocations.c - see revocations.h. The state has them numbered, so a start
 * and a new block are the same question: what came since?
 */
#include "node/revocations.h"

#include "modules/certificates/certificates.h"

void vt_revocations_tell(struct vt_links *links, const struct vt_chain *chain,
                         int64_t block_ms, uint64_t *known)
{
    uint64_t height;
    struct vt_state *state = vt_chain_state(chain, &height);
    struct vt_hash id;
    uint64_t count = 0;

    vt_links_block_time(links, block_ms);
    if (state == NULL) {
        return;
    }
    (void)vt_revocation_count_get(state, &count);
    while (*known < count && vt_revocation_get(state, *known, &id) == VT_OK &&
           vt_links_revoke(links, &id, 1) == VT_OK) {
        (*known)++;
    }
    vt_state_unref(state);
}
