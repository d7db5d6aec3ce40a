/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_certificate.c - chain.revocations, chain.registrars: nodes' certificates
 * that a chain has revoked, and who may. Read from a version of the state.
 */
#include "api/methods.h"

#include "api/methods/paging.h"
#include "base/bytes.h"
#include "modules/certificates/certificates.h"
#include "modules/governance/governance.h"

static void put_one(struct vt_json_maker *m, const struct vt_args *args,
                    const struct vt_hash *id, const struct vt_certificate *c)
{
    const struct vt_tx_certificate said = {.state = c->state,
                                           .reason = c->reason,
                                           .id = *id,
                                           .not_after_ms = c->not_after_ms,
                                           .roles = c->roles,
                                           .name = vt_view_str(c->name)};

    vt_json_open_object(m, NULL);
    vt_tx_certificate_describe(&(struct vt_describe){.json = m}, &said);
    vt_show_u64(m, "height", c->revoked_at);
    vt_show_address(m, "registrar", args->chain->rules, &c->registrar);
    vt_json_close(m);
}

static void put_next(struct vt_json_maker *m, struct vt_api_chain *chain,
                     const struct vt_state *state)
{
    struct vt_tx_registrars p;
    struct vt_motion motion;

    if (vt_registrars_next_get(state, &motion) != VT_OK ||
        vt_tx_registrars_decode(motion.payload, &p) != VT_OK) {
        vt_json_put_null(m, "proposed");
        return;
    }
    vt_json_open_object(m, "proposed");
    vt_tx_registrars_describe(
        &(struct vt_describe){.json = m, .rules = chain->rules}, &p);
    vt_json_put_u64(m, "agreed", vt_switch_count_bits(motion.approved));
    vt_json_close(m);
}

void vt_rpc_chain_registrars(struct vt_call *call, struct vt_args *args)
{
    struct vt_tx_registrars p;
    struct vt_json_maker m;

    if (vt_registrars_get(args->chain->rules, args->snap->state, &p) != VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL, "the entry cannot be read");
    } else {
        vt_call_begin_object(call, &m);
        vt_tx_registrars_describe(
            &(struct vt_describe){.json = &m, .rules = args->chain->rules}, &p);
        put_next(&m, args->chain, args->snap->state);
        vt_show_u64(&m, "height", args->snap->status.executed_height);
        vt_call_end(call, &m);
    }
}

void vt_rpc_chain_revocations(struct vt_call *call, struct vt_args *args)
{
    struct vt_paging page = vt_paging_of(args);
    struct vt_json_maker m;
    struct vt_certificate c;
    struct vt_hash id;
    uint64_t count = 0;

    (void)vt_revocation_count_get(args->snap->state, &count);
    vt_paging_select(&page, count);
    vt_paging_begin(call, &m, &page);
    for (uint64_t i = page.first; i < page.end; i++) {
        if (vt_revocation_get(args->snap->state, i, &id) == VT_OK &&
            vt_certificate_get(args->snap->state, &id, &c) == VT_OK) {
            put_one(&m, args, &id, &c);
        }
    }
    vt_call_end(call, &m);
}
