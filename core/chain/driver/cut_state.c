/* SPDX-License-Identifier: Apache-2.0
 *
 * cut_state.c - which blocks of another chain a state relies on.
 */
#include "chain/driver/cut_parts.h"

#include "base/alloc.h"
#include "base/bytes.h"

/* After a recovery that the parent has stopped all moves for, the attested
 * blocks are known to be gone. */
struct vt_vouched vt_cut_highest_attested(const struct vt_state *state,
                                          const struct vt_hash *other)
{
    const struct vt_vouched highest = vt_vouched_highest(state, other);
    struct vt_attesters known;
    struct vt_exit_root root;

    if (vt_attesters_get(state, other, &known) == VT_OK &&
        known.diverged_at != 0) {
        return (struct vt_vouched){0};
    }
    return vt_exit_root_get(state, other, &root) == VT_OK &&
                   root.height >= highest.height
               ? (struct vt_vouched){root.height, root.time_ms, root.state}
               : highest;
}

void vt_cut_validators_fini(struct vt_cut_validators *v)
{
    vt_buf_fini(&v->list);
    vt_free(v->at);
}

vt_status vt_cut_validators_init(struct vt_cut_validators *v,
                                 const struct vt_state *state,
                                 const struct vt_tx_subchain *registration)
{
    struct vt_tx_switch founders = {0};
    struct vt_switch_member member;
    struct vt_attesters known;
    struct vt_view rest;

    if (state == NULL ||
        vt_attesters_get(state, &registration->chain, &known) != VT_OK) {
        (void)vt_tx_switch_decode(registration->members, &founders);
        known = (struct vt_attesters){
            .members = founders.members,
            .member_count = founders.member_count,
            .quorum = vt_registered_quorum(registration->plugins)};
    }
    *v = (struct vt_cut_validators){
        .list = VT_BUF_INIT(VT_TX_MAX),
        .at = vt_alloc((known.member_count + 1) * sizeof *v->at),
        .quorum = known.quorum};
    if (v->at == NULL ||
        vt_buf_put(&v->list, known.members.ptr, known.members.len) != VT_OK) {
        return VT_E_NOMEM;
    }
    for (rest = vt_buf_view(&v->list);
         v->count < known.member_count && vt_switch_member_take(&rest, &member);
         v->count++) {
        v->at[v->count] = (struct vt_cut_validator){member.pk, member.weight};
    }
    return VT_OK;
}

vt_status vt_cut_highest_anchored(const struct vt_state *state,
                                  const struct vt_hash *other,
                                  const struct vt_cut_validators *v,
                                  uint8_t scheme,
                                  const struct vt_cut_statements *newer,
                                  struct vt_anchor *out)
{
    struct vt_anchor *last = vt_alloc((v->count + 1) * sizeof *last);
    struct vt_address address;
    uint64_t total = 0;

    *out = (struct vt_anchor){0};
    if (last == NULL) {
        return VT_E_NOMEM;
    }
    for (uint32_t i = 0; i < v->count; i++) {
        vt_address_from_key(scheme, v->at[i].key, &address);
        (void)vt_anchor_get(state, other, &address, &last[i]);
        if (newer != NULL && newer[i].anchor.height > last[i].height) {
            last[i] = newer[i].anchor;
        }
        total += v->at[i].weight;
    }
    for (uint32_t i = 0; i < v->count; i++) {
        uint64_t weight = 0;

        for (uint32_t k = 0; k < v->count; k++) {
            weight += last[k].height >= last[i].height ? v->at[k].weight : 0;
        }
        if (weight > total / 3 && last[i].height > out->height) {
            *out = last[i];
        }
    }
    vt_free(last);
    return VT_OK;
}

void vt_chain_reliance(const struct vt_chain *chain,
                       const struct vt_hash *other, struct vt_reliance *out)
{
    struct vt_state *state = vt_state_reader(chain->ctx.tip.state);
    struct vt_anchor anchor = {0};
    struct vt_cut_validators validators = {0};
    struct vt_subchain registered;
    struct vt_view name;

    *out = (struct vt_reliance){0};
    if (state == NULL) {
        return;
    }
    if (vt_subchain_by_id_get(state, other, &name) == VT_OK &&
        vt_subchain_get(state, name, &registered) == VT_OK &&
        vt_cut_validators_init(&validators, state, &registered.what) == VT_OK) {
        (void)vt_cut_highest_anchored(state, other, &validators,
                                      chain->epochs.current->electorate.scheme,
                                      NULL, &anchor);
    }
    out->attested = vt_cut_highest_attested(state, other).height;
    out->anchored = anchor.height;
    vt_cut_validators_fini(&validators);
    vt_state_unref(state);
}

void vt_chain_extent(const struct vt_chain *chain, struct vt_reliance *out)
{
    const uint64_t height = chain->ctx.tip.height;
    const uint64_t head = chain->pipe.head_height;

    *out = (struct vt_reliance){height, head > height ? head : height};
}
