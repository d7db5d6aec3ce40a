/* SPDX-License-Identifier: Apache-2.0
 *
 * attesters.c - see attesters.h.
 */
#include "modules/moves/attesters.h"

#include <vt/consensus.h>

#include "base/bytes.h"
#include "base/text.h"
#include "config/chain_config.h"
#include "modules/governance/recovery.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"

uint8_t vt_registered_quorum(struct vt_view plugins)
{
    for (struct vt_view row; vt_text_next_line(&plugins, &row);) {
        if (vt_view_eq(row, vt_view_str("quorum majority 1"))) {
            return VT_QUORUM_MAJORITY;
        }
        if (vt_view_eq(row, vt_view_str("quorum two_thirds 1"))) {
            return VT_QUORUM_TWO_THIRDS;
        }
    }
    return VT_QUORUM_TWO_THIRDS_WEIGHT;
}

void vt_attesters_of(struct vt_ledger_store *store, uint32_t rule_version,
                     const struct vt_subchain *s, struct vt_attesters *out)
{
    const int has_successions = rule_version >= VT_RULES_SUCCESSIONS;
    struct vt_tx_switch registered = {0};

    memset(out, 0, sizeof *out);
    if (!has_successions || !vt_attesters_load(store, &s->what.chain, out)) {
        (void)vt_tx_switch_decode(s->what.members, &registered);
        out->members = registered.members;
        out->member_count = registered.member_count;
        out->quorum = has_successions ? vt_registered_quorum(s->what.plugins)
                                      : VT_QUORUM_TWO_THIRDS_WEIGHT;
    }
}

uint32_t vt_attesters_find(struct vt_exec *x, const struct vt_hash *chain,
                           struct vt_attesters *out)
{
    struct vt_subchain s;

    memset(out, 0, sizeof *out);
    if (!vt_subchain_find(x, chain, &s)) {
        return VT_TX_NO_CHAIN;
    }
    vt_attesters_of(x->store, x->rules->version, &s, out);
    return s.is_archived ? VT_TX_CHAIN_ARCHIVED : VT_TX_DONE;
}

int vt_is_attester(struct vt_exec *x, const struct vt_hash *chain,
                   const struct vt_address *account)
{
    struct vt_switch_member member;
    struct vt_attesters known;
    struct vt_address address;

    if (vt_attesters_find(x, chain, &known) != VT_TX_DONE) {
        return 0;
    }
    while (vt_switch_member_take(&known.members, &member)) {
        vt_address_from_key(x->block.now.scheme, member.pk, &address);
        if (vt_address_eq(&address, account)) {
            return 1;
        }
    }
    return 0;
}

static bool needs_node(struct vt_exec *x, const struct vt_subchain *s,
                       struct vt_view node, vt_node_test *is_absent)
{
    struct vt_switch_member member;
    struct vt_attesters known;
    struct vt_tally left = {0};
    bool is_validator = false;

    vt_attesters_of(x->store, x->rules->version, s, &known);
    while (vt_switch_member_take(&known.members, &member)) {
        const bool is_node = vt_view_eq(member.name, node);

        is_validator |= is_node;
        vt_tally_add(&left, member.weight,
                     !is_node && !is_absent(x, member.name));
    }
    return is_validator && !vt_tally_is_quorum(&left, known.quorum);
}

bool vt_moves_needs_node(struct vt_exec *x, struct vt_view node,
                         vt_node_test *is_absent)
{
    uint64_t count;

    vt_subchain_count_load(x->store, &count);
    for (uint64_t i = 0; i < count; i++) {
        struct vt_subchain s;
        struct vt_view name;

        if (vt_subchain_name_load(x->store, i, &name) &&
            vt_subchain_load(x->store, name, &s) && !s.is_archived &&
            needs_node(x, &s, node, is_absent)) {
            return true;
        }
    }
    return false;
}

int vt_attesters_have_diverged(struct vt_exec *x, const struct vt_hash *chain)
{
    struct vt_attesters known;

    return x->rules->version >= VT_RULES_SUCCESSIONS &&
           !x->rules->is_subchain &&
           vt_attesters_load(x->store, chain, &known) && known.diverged_at != 0;
}
