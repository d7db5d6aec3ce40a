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

#define KEY_COMPROMISE 1u /* a reason of RFC 5280 */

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

static bool is_shut_out(struct vt_exec *x, struct vt_view name)
{
    struct vt_certificate certificate;
    struct vt_hash id;

    return vt_node_certificate_load(x->store, name, &id) &&
           vt_certificate_load(x->store, &id, &certificate) &&
           certificate.state == VT_CERTIFICATE_REVOKED;
}

/* Rule version 3 kept no certificates by name. A node that it has revoked
 * counts as shut out even if it was renewed then, until that is recorded again.
 */
static void note_old_revocations(struct vt_exec *x)
{
    uint64_t count;
    uint64_t noted;

    vt_revocation_count_load(x->store, &count);
    vt_revocations_noted_load(x->store, &noted);
    for (; noted < count; noted++) {
        struct vt_certificate c;
        struct vt_hash known;
        struct vt_hash id;

        if (vt_revocation_load(x->store, noted, &id) &&
            vt_certificate_load(x->store, &id, &c) &&
            !vt_node_certificate_load(x->store, vt_view_str(c.name), &known)) {
            vt_node_certificate_save(x->store, vt_view_str(c.name), &id);
        }
    }
    vt_revocations_noted_save(x->store, count);
}

static bool stops_main_chain(struct vt_exec *x, struct vt_view revoked)
{
    const struct vt_electorate *now = &x->block.now;
    struct vt_tally left = {0};
    bool is_validator = false;

    for (uint32_t i = 0; i < now->count; i++) {
        const struct vt_view name = vt_view_str(now->names[i]);
        const bool is_revoked = vt_view_eq(name, revoked);

        is_validator |= is_revoked;
        vt_tally_add(&left, now->weights[i],
                     !is_revoked && !is_shut_out(x, name));
    }
    return is_validator && !vt_tally_is_quorum(&left, now->quorum);
}

static bool stops_subchain(struct vt_exec *x, struct vt_view revoked)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].needs_node != NULL &&
            vt_ledger_modules[i].needs_node(x, revoked, is_shut_out)) {
            return true;
        }
    }
    return false;
}

uint32_t vt_node_certificate_check(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_certificate *p)
{
    struct vt_certificate recorded;
    struct vt_view name;

    if (!applies(x) || p->state != VT_CERTIFICATE_REVOKED ||
        has_another_certificate(x, p)) {
        return VT_TX_DONE;
    }
    note_old_revocations(x);
    name = name_of(x, p, &recorded);
    /* Anybody can name a node in a subchain, which must keep neither a stolen
     * key nor a revoked account in the network. The main chain can still record
     * its new certificate. */
    return stops_main_chain(x, name) || (p->reason != KEY_COMPROMISE &&
                                         tx->kind != VT_TX_ACCOUNT_REVOCATION &&
                                         stops_subchain(x, name))
               ? VT_TX_QUORUM_NEEDS_NODE
               : VT_TX_DONE;
}

bool vt_node_certificate_is_missed(struct vt_exec *x,
                                   const struct vt_tx_certificate *p)
{
    struct vt_certificate recorded;
    struct vt_hash id;

    return applies(x) &&
           vt_certificate_is_valid(x->store, &p->id, x->block.time_ms) &&
           !(vt_node_certificate_load(x->store, name_of(x, p, &recorded),
                                      &id) &&
             vt_certificate_is_valid(x->store, &id, x->block.time_ms));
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
