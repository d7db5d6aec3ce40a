/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - chain.revocations, chain.registrars: nodes' certificates
 * that a chain has revoked, and who may. Read from a version of the state.
 */
#include "api/methods.h"
#include "base/bytes.h"
#include "modules/certificates/certificates.h"
#include "modules/governance/proposal.h"

static void put_revoked(struct vt_answer *a, const struct vt_hash *id,
                        const struct vt_certificate *c)
{
    const struct vt_tx_certificate said = {.state = c->state,
                                           .reason = c->reason,
                                           .id = *id,
                                           .not_after_ms = c->not_after_ms,
                                           .roles = c->roles,
                                           .name = vt_view_str(c->name)};

    vt_json_open_object(&a->json, NULL);
    vt_tx_certificate_describe(&a->d, &said);
    vt_describe_number(&a->d, "height", c->revoked_at);
    vt_describe_address(&a->d, "registrar", c->registrar);
    vt_json_close(&a->json);
}

void vt_compute_chain_revocations(struct vt_answer *a,
                                  const struct vt_args *args)
{
    const struct vt_state *state = args->snap->state;
    struct vt_certificate c;
    struct vt_hash id;
    uint64_t count = 0;

    (void)vt_revocation_count_get(state, &count);
    for (uint64_t i = vt_answer_page(a, count); i < a->page.end; i++) {
        if (vt_revocation_get(state, i, &id) == VT_OK &&
            vt_certificate_get(state, &id, &c) == VT_OK) {
            put_revoked(a, &id, &c);
        }
    }
}

void vt_compute_chain_registrars(struct vt_answer *a,
                                 const struct vt_args *args)
{
    const struct vt_state *state = args->snap->state;
    const struct vt_chain_status *status = &args->snap->status;
    const struct vt_polling polling = {vt_answer_store(a), status->rules,
                                       status->electorate,
                                       status->final_time_ms};
    struct vt_tx_registrars p;
    struct vt_motion motion;

    if (vt_registrars_get(a->d.rules, state, &p) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the entry cannot be read");
        return;
    }
    vt_tx_registrars_describe(&a->d, &p);
    (void)vt_registrars_next_get(state, &motion);
    if (!vt_motion_leading(&polling, VT_TX_REGISTRARS, &motion) ||
        vt_tx_registrars_decode(motion.payload, &p) != VT_OK) {
        vt_json_put_null(&a->json, "proposed");
        return;
    }
    vt_json_open_object(&a->json, "proposed");
    vt_tx_registrars_describe(&a->d, &p);
    vt_json_put_u64(&a->json, "agreed", vt_switch_count_bits(motion.approved));
    vt_json_close(&a->json);
}
