/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_stake.c - stake.get, stake.candidates, chain.offences: who may become a
 * member of a chain and who broke its rules. Read from a version of the state.
 */
#include "api/methods.h"

#include "api/methods/paging.h"
#include "base/bytes.h"
#include "modules/staking/staking.h"

#include <string.h>

static void put_token(struct vt_json_maker *m, const char *key,
                      const struct vt_args *args, struct vt_amount amount)
{
    vt_json_put_amount(m, key, amount,
                       vt_rules_asset_decimals(args->chain->rules, 0));
}

/* ---- stake.get ----------------------------------------------------------- */

void vt_rpc_stake_get(struct vt_call *call, struct vt_args *args)
{
    struct vt_json_maker m;
    struct vt_stake stake;

    if (vt_stake_get(args->snap->state, &args->address, &stake) != VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL, "the entry cannot be read");
        return;
    }
    vt_call_begin_object(call, &m);
    vt_show_address(&m, "address", args->chain->rules, &args->address);
    vt_stake_describe(
        &(struct vt_describe){.json = &m, .rules = args->chain->rules}, &stake);
    vt_show_u64(&m, "height", args->snap->status.executed_height);
    vt_call_end(call, &m);
}

/* ---- stake.candidates ---------------------------------------------------- */

static void put_candidate(struct vt_json_maker *m, const struct vt_args *args,
                          const struct vt_snap *snap,
                          const struct vt_address *address)
{
    struct vt_nominee n;
    struct vt_stake stake;

    if (vt_nominee_get(snap->state, address, &n) != VT_OK ||
        vt_stake_get(snap->state, address, &stake) != VT_OK) {
        return;
    }
    vt_json_open_object(m, NULL);
    vt_show_words(m, "name", "name_hex", n.name);
    vt_show_address(m, "address", args->chain->rules, address);
    vt_json_put_hex(m, "public_key", n.pk);
    put_token(m, "votes", args, n.votes);
    put_token(m, "own", args, stake.staked);
    vt_show_u64(m, "offences", n.offences);
    put_token(m, "slashed", args, n.slashed);
    if (n.jailed_until > snap->status.epoch) {
        vt_show_u64(m, "jailed_until", n.jailed_until);
    } else {
        vt_json_put_null(m, "jailed_until");
    }
    vt_json_close(m);
}

void vt_rpc_stake_candidates(struct vt_call *call, struct vt_args *args)
{
    struct vt_nominees all;
    struct vt_json_maker m;

    vt_call_begin_array(call, &m);
    if (vt_nominees_get(args->snap->state, &all) == VT_OK) {
        for (uint32_t i = 0; i < all.count; i++) {
            put_candidate(&m, args, args->snap, &vt_address_list(all.list)[i]);
        }
    }
    vt_call_end(call, &m);
}

/* ---- chain.offences ------------------------------------------------------ */

void vt_rpc_chain_offences(struct vt_call *call, struct vt_args *args)
{
    struct vt_paging page = vt_paging_of(args);
    struct vt_json_maker m;
    struct vt_offence o;
    uint64_t count = 0;

    (void)vt_offence_count_get(args->snap->state, &count);
    vt_paging_select(&page, count);
    vt_paging_begin(call, &m, &page);
    for (uint64_t i = page.first; i < page.end; i++) {
        if (vt_offence_get(args->snap->state, i, &o) == VT_OK) {
            vt_json_open_object(&m, NULL);
            vt_show_u64(&m, "number", i);
            vt_offence_describe(
                &(struct vt_describe){.json = &m, .rules = args->chain->rules},
                &o);
            vt_json_close(&m);
        }
    }
    vt_call_end(call, &m);
}
