/* SPDX-License-Identifier: Apache-2.0
 *
 * registration.c - lets a node compare a subchain's registration with its
 * genesis.
 */
#include <vt/consensus.h>

#include "base/bytes.h"
#include "config/chain_config.h"
#include "modules/governance/recovery.h"
#include "modules/moves/attesters.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"

/* Older rules kept no hash of the first list, but they replaced that list only
 * together with an attested state. Returns 0 if it is no longer known. */
static int find_founders(const struct vt_state *parent,
                         const struct vt_subchain *s, struct vt_hash *out)
{
    const struct vt_hash *chain = &s->what.chain;
    struct vt_attesters known;
    struct vt_vouched vouched;

    if (vt_subchain_founders_get(parent, chain, out) == VT_OK) {
        return 1;
    }
    for (uint64_t i = 0; i < VT_VOUCHED_MAX; i++) {
        if (vt_vouched_get(parent, chain, i, &vouched) == VT_OK) {
            return 0;
        }
    }
    vt_subchain_founders_digest(s->what.members, out);
    return vt_attesters_get(parent, chain, &known) != VT_OK;
}

int vt_registration_is_checkable(const struct vt_state *parent,
                                 const struct vt_subchain *s)
{
    struct vt_hash founders;

    return find_founders(parent, s, &founders);
}

int vt_registration_is_genuine(const struct vt_state *parent,
                               const struct vt_subchain *s,
                               const struct vt_chain_config *genesis,
                               uint8_t quorum)
{
    const uint8_t registered = vt_registered_quorum(s->what.plugins);
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_hash founders;
    struct vt_hash digest;

    vt_subchain_put_founders(genesis, &members);
    vt_subchain_founders_digest(vt_buf_view(&members), &digest);
    vt_buf_fini(&members);
    /* The registration of a genesis file with older rules names no quorum. */
    if (registered != quorum &&
        (genesis->rule_version >= VT_RULES_SUCCESSIONS ||
         registered != VT_QUORUM_TWO_THIRDS_WEIGHT)) {
        return 0;
    }
    return !find_founders(parent, s, &founders) ||
           vt_hash_eq(&founders, &digest);
}
