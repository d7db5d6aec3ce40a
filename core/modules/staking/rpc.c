/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - stake.get, stake.candidates, chain.offences: who may become a
 * member of a chain and who broke its rules. Read from a version of the state.
 */
#include "api/methods.h"
#include "modules/staking/staking.h"

void vt_compute_stake_get(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_stake stake;

    if (vt_stake_get(a->d.state, &args->address, &stake) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the entry cannot be read");
        return;
    }
    vt_describe_address(&a->d, "address", args->address);
    vt_stake_describe(&a->d, &stake);
}

static void put_candidate(const struct vt_describe *d, uint64_t epoch,
                          const struct vt_address *address)
{
    struct vt_nominee n;
    struct vt_stake stake;

    if (vt_nominee_get(d->state, address, &n) != VT_OK ||
        vt_stake_get(d->state, address, &stake) != VT_OK) {
        return;
    }
    vt_json_open_object(d->json, NULL);
    vt_describe_text(d, "name", n.name);
    vt_describe_address(d, "address", *address);
    vt_describe_hex(d, "public_key", n.pk);
    vt_describe_token(d, "votes", n.votes);
    vt_describe_token(d, "own", stake.staked);
    vt_describe_number(d, "offences", n.offences);
    vt_describe_token(d, "slashed", n.slashed);
    if (n.jailed_until > epoch) {
        vt_describe_number(d, "jailed_until", n.jailed_until);
    } else {
        vt_json_put_null(d->json, "jailed_until");
    }
    vt_json_close(d->json);
}

void vt_compute_stake_candidates(struct vt_answer *a,
                                 const struct vt_args *args)
{
    struct vt_nominees all;

    if (vt_nominees_get(a->d.state, &all) == VT_OK) {
        for (uint32_t i = 0; i < all.count; i++) {
            put_candidate(&a->d, args->snap->status.epoch,
                          &vt_address_list(all.list)[i]);
        }
    }
}

void vt_compute_chain_offences(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_offence offence;
    uint64_t count = 0;

    (void)vt_offence_count_get(args->snap->state, &count);
    for (uint64_t i = vt_answer_page(a, count); i < a->page.end; i++) {
        if (vt_offence_get(args->snap->state, i, &offence) == VT_OK) {
            vt_json_open_object(&a->json, NULL);
            vt_describe_number(&a->d, "number", i);
            vt_offence_describe(&a->d, &offence);
            vt_json_close(&a->json);
        }
    }
}
