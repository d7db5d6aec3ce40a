/* SPDX-License-Identifier: Apache-2.0
 *
 * quorum.c - see quorum.h. The ledger reads no X.509, so it matches a
 * certificate with a validator by name. A node whose certificate was revoked
 * counts as shut out until a registrar records another one.
 */
#include "modules/certificates/quorum.h"

#include "base/bytes.h"
#include "modules/certificates/certificates.h"
#include "modules/governance/governance.h"

/* Nodes follow only the revocations of the main chain. */
static int applies(const struct vt_exec *x)
{
    return x->rules->version >= VT_RULES_KEPT_QUORUM && !x->rules->is_subchain;
}

/* A revocation goes by id, so a recorded name counts and not the one given. */
static struct vt_view name_of(struct vt_exec *x,
                              const struct vt_tx_certificate *p,
                              struct vt_certificate *recorded)
{
    return vt_certificate_load(x->store, &p->id, recorded)
               ? vt_view_str(recorded->name)
               : p->name;
}

static int has_another_certificate(struct vt_exec *x,
                                   const struct vt_tx_certificate *p)
{
    struct vt_certificate recorded;
    struct vt_hash id;

    return vt_node_certificate_load(x->store, name_of(x, p, &recorded), &id) &&
           !vt_hash_eq(&id, &p->id) &&
           vt_certificate_is_valid(x->store, &id, x->block.time_ms);
}

static int is_shut_out(struct vt_exec *x, struct vt_view name)
{
    struct vt_certificate certificate;
    struct vt_hash id;

    return vt_node_certificate_load(x->store, name, &id) &&
           vt_certificate_load(x->store, &id, &certificate) &&
           certificate.state == VT_CERTIFICATE_REVOKED;
}

uint32_t vt_node_certificate_check(struct vt_exec *x,
                                   const struct vt_tx_certificate *p)
{
    const struct vt_electorate *now = &x->block.now;
    struct vt_certificate recorded;
    struct vt_tally left = {0};
    struct vt_view revoked;
    int is_validator = 0;

    if (!applies(x) || p->state != VT_CERTIFICATE_REVOKED ||
        has_another_certificate(x, p)) {
        return VT_TX_DONE;
    }
    revoked = name_of(x, p, &recorded);
    for (uint32_t i = 0; i < now->count; i++) {
        const struct vt_view name = vt_view_str(now->names[i]);
        const int is_revoked = vt_view_eq(name, revoked);

        is_validator |= is_revoked;
        vt_tally_add(&left, now->weights[i],
                     !is_revoked && !is_shut_out(x, name));
    }
    return !is_validator || vt_tally_is_quorum(&left, now->quorum)
               ? VT_TX_DONE
               : VT_TX_QUORUM_NEEDS_NODE;
}

void vt_node_certificate_note(struct vt_exec *x,
                              const struct vt_tx_certificate *p)
{
    struct vt_certificate recorded;

    if (applies(x) &&
        (p->state == VT_CERTIFICATE_GOOD || !has_another_certificate(x, p))) {
        vt_node_certificate_save(x->store, name_of(x, p, &recorded), &p->id);
    }
}
