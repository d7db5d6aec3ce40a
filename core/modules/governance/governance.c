/* SPDX-License-Identifier: Apache-2.0
 *
 * governance.c - counts governors' approvals and validators' readiness.
 */
#include "modules/governance/governance.h"

#include <vt/consensus.h>

#include "base/bytes.h"
#include "modules/governance/internal.h"
#include "modules/governance/voting.h"

#include <string.h>

uint32_t vt_governor_index(const struct vt_rules *rules,
                           const struct vt_electorate *now,
                           const struct vt_address *address)
{
    return rules->governor_count == 0
               ? vt_address_find(now->members, now->count, address)
               : vt_address_find_named(rules, rules->governors,
                                       rules->governor_count, address);
}

uint32_t vt_governor_exact_index(const struct vt_rules *rules,
                                 const struct vt_electorate *now,
                                 const struct vt_address *address)
{
    return rules->governor_count == 0
               ? vt_address_find(now->members, now->count, address)
               : vt_address_find(rules->governors, rules->governor_count,
                                 address);
}

uint32_t vt_approvals_needed(const struct vt_rules *rules,
                             const struct vt_electorate *now)
{
    if (rules->governor_count == 0) {
        return now->count * 2 / 3 + 1;
    }
    return rules->approvals == 0 ? rules->governor_count / 2 + 1
                                 : rules->approvals;
}

uint32_t vt_require_governor(const struct vt_exec *x, const struct vt_tx *tx)
{
    return vt_governor_index(x->rules, &x->block.now, &tx->sender) == UINT32_MAX
               ? VT_TX_NOT_GOVERNOR
               : VT_TX_DONE;
}

uint32_t vt_switch_count_bits(const uint8_t bits[VT_SWITCH_BITS])
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < VT_SWITCH_BITS * 8u; i++) {
        count += vt_switch_bit(bits, i) != 0;
    }
    return count;
}

int vt_motion_approve_on(struct vt_exec *x, const struct vt_tx *tx,
                         struct vt_view topic, struct vt_motion *motion)
{
    const struct vt_electorate *now = &x->block.now;

    if (x->rules->version >= VT_RULES_PROPOSALS) {
        *motion = (struct vt_motion){0};
        return vt_voting_decide(x, tx, topic);
    }
    /* Governors may have other indexes in another epoch. */
    if (motion->epoch != now->epoch ||
        !vt_view_eq(motion->payload, tx->payload)) {
        *motion =
            (struct vt_motion){.epoch = now->epoch, .payload = tx->payload};
    }
    vt_switch_set_bit(motion->approved,
                      vt_governor_index(x->rules, now, &tx->sender));
    return vt_switch_count_bits(motion->approved) >=
           vt_approvals_needed(x->rules, now);
}

struct vt_view vt_voting_topic(const struct vt_tx *tx, union vt_any_record *out)
{
    const struct vt_record_type *type = vt_tx_type_find(tx->kind)->record;
    union vt_any_record payload;
    size_t len = 0;

    (void)vt_record_decode(type, tx->payload, &payload);
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct vt_field_type *field = &type->fields[i];

        if (field->layout == VT_LAYOUT_FIXED &&
            vt_field_is_present(type, field, &payload)) {
            memcpy(out->bytes + len, payload.bytes + field->offset,
                   field->size);
            len += field->size;
        }
    }
    return vt_view_of(out->bytes, len);
}

int vt_motion_approve(struct vt_exec *x, const struct vt_tx *tx,
                      struct vt_motion *motion)
{
    union vt_any_record topic;

    return vt_motion_approve_on(x, tx, vt_voting_topic(tx, &topic), motion);
}

void vt_motion_overrule(struct vt_exec *x, const struct vt_tx *tx)
{
    union vt_any_record topic;

    vt_voting_overrule(x, tx, vt_voting_topic(tx, &topic));
}

void vt_motion_end(struct vt_exec *x, uint16_t kind, struct vt_view topic)
{
    if (x->rules->version >= VT_RULES_PROPOSALS) {
        const struct vt_hash subject = vt_voting_subject(kind, topic);

        vt_voting_supersede(x, &subject);
        vt_last_decision_delete(x->store, &subject);
    }
}

void vt_tx_switch_member(const struct vt_tx_switch *p, uint32_t i,
                         struct vt_switch_member *out)
{
    struct vt_view members = p->members;

    do {
        vt_switch_member_take(&members, out);
    } while (i-- > 0);
}

void vt_tx_switch_digest(struct vt_view payload, struct vt_hash *out)
{
    vt_hash_bytes("VTC/switch/1", payload.ptr, payload.len, out);
}

int vt_members_are_good(struct vt_view payload)
{
    struct vt_tx_switch p;

    return vt_tx_switch_decode(payload, &p) == VT_OK && p.at == 0 &&
           p.engine.len == 0 && p.member_count > 0;
}

uint32_t vt_switch_member(const struct vt_switch *sw,
                          const struct vt_electorate *now,
                          const struct vt_address *address)
{
    struct vt_tx_switch spec;
    struct vt_switch_member member;
    struct vt_address other;

    if (vt_tx_switch_decode(sw->spec, &spec) == VT_OK &&
        spec.member_count == 0) {
        return vt_address_find(now->members, now->count, address);
    }
    for (uint32_t i = 0; vt_switch_member_take(&spec.members, &member); i++) {
        vt_address_from_key(now->scheme, member.pk, &other);
        if (vt_address_eq(&other, address)) {
            return i;
        }
    }
    return UINT32_MAX;
}

int vt_switch_awaits(const struct vt_switch *sw,
                     const struct vt_electorate *now,
                     const struct vt_address *sender,
                     const struct vt_hash *digest)
{
    uint32_t i;

    if (sw->phase != VT_SWITCH_SCHEDULED || !vt_hash_eq(&sw->digest, digest)) {
        return 0;
    }
    i = vt_switch_member(sw, now, sender);
    return i != UINT32_MAX && !vt_switch_bit(sw->ready, i);
}

void vt_switch_count(const struct vt_switch *sw,
                     const struct vt_electorate *now, uint64_t *out_ready,
                     uint64_t *out_total)
{
    struct vt_tx_switch spec;
    const int keeps_validators =
        vt_tx_switch_decode(sw->spec, &spec) == VT_OK && spec.member_count == 0;

    *out_ready = *out_total = 0;
    for (uint32_t i = 0;
         i < (keeps_validators ? now->count : spec.member_count); i++) {
        struct vt_switch_member member;

        if (!vt_switch_member_take(&spec.members, &member)) {
            member.weight = now->weights[i];
        }
        *out_total += member.weight;
        *out_ready += vt_switch_bit(sw->ready, i) ? member.weight : 0;
    }
}

void vt_tally_add(struct vt_tally *tally, uint64_t weight, int agrees)
{
    tally->total_count++;
    tally->total_weight += weight;
    tally->count += agrees != 0;
    tally->weight += agrees ? weight : 0;
}

static int exceeds_two_thirds(uint64_t part, uint64_t total)
{
    return part > total / 3 * 2 + total % 3 * 2 / 3;
}

int vt_tally_is_quorum(const struct vt_tally *tally, uint8_t quorum)
{
    switch (quorum) {
    case VT_QUORUM_MAJORITY:
        return tally->count > tally->total_count / 2;
    case VT_QUORUM_TWO_THIRDS:
        return exceeds_two_thirds(tally->count, tally->total_count);
    default:
        return exceeds_two_thirds(tally->weight, tally->total_weight);
    }
}
