/* SPDX-License-Identifier: Apache-2.0
 *
 * check.c - who may attest a state, and what a proof must show.
 */
#include "modules/moves/check.h"

#include "modules/governance/recovery.h"
#include "modules/moves/attesters.h"
#include "modules/moves/copies.h"
#include "modules/moves/exit_rules.h"
#include "modules/moves/keys.h"
#include "modules/moves/route.h"

/* The validators of the subchain, which run both chains. Their keys must be of
 * this chain's first scheme. */
struct attesters {
    struct vt_attesters known; /* on the subchain, only the quorum */
    uint32_t index;            /* on the subchain */
    struct vt_address address;
    uint64_t weight;
};

static uint32_t find_attesters(struct vt_exec *x, const struct vt_hash *chain,
                               struct attesters *out)
{
    memset(out, 0, sizeof *out);
    if (!x->rules->is_subchain) {
        return vt_attesters_find(x, chain, &out->known);
    }
    if (x->rules->version >= VT_RULES_SUCCESSIONS) {
        out->known.quorum = x->block.now.quorum;
    }
    return VT_TX_DONE;
}

static int next_attester(const struct vt_exec *x, struct attesters *a)
{
    const struct vt_electorate *now = &x->block.now;
    struct vt_switch_member member;

    if (x->rules->is_subchain && a->index < now->count) {
        a->address = now->members[a->index];
        a->weight = now->weights[a->index++];
        return 1;
    }
    if (!vt_switch_member_take(&a->known.members, &member)) {
        return 0;
    }
    vt_address_from_key(now->scheme, member.pk, &a->address);
    a->weight = member.weight;
    return 1;
}

uint32_t vt_attester_set_find(struct vt_exec *x, const struct vt_hash *chain,
                              struct vt_attester_set *out)
{
    const struct vt_tx_move vouch = {.act = VT_MOVE_VOUCH, .chain = *chain};
    struct attesters a;
    const uint32_t code = find_attesters(x, chain, &a);

    out->quorum = a.known.quorum;
    for (out->count = 0;
         out->count < VT_SWITCH_MEMBERS_MAX && next_attester(x, &a);
         out->count++) {
        out->members[out->count] = a.address;
        out->weights[out->count] = a.weight;
    }
    return code != VT_TX_DONE ? code
           : !x->rules->is_subchain && vt_exit_refuses_move(x, &vouch)
               ? VT_TX_CHAIN_CLOSING
           : vt_attesters_have_diverged(x, chain) ? VT_TX_RECOVERY_TOO_LOW
                                                  : VT_TX_DONE;
}

int vt_attester_set_agrees(const struct vt_attester_set *set,
                           const uint8_t *agrees)
{
    struct vt_tally tally = {0};

    for (uint32_t i = 0; i < set->count; i++) {
        vt_tally_add(&tally, set->weights[i], agrees[i]);
    }
    return vt_tally_is_quorum(&tally, set->quorum);
}

/* After a change of validators, the attestations so far may be a quorum. */
static int completes_quorum(struct vt_exec *x, const struct vt_tx_move *p,
                            const struct vt_hash *digest)
{
    struct vt_vouched vouched;

    return x->rules->version >= VT_RULES_SUCCESSIONS &&
           !(vt_vouched_load(x->store, &p->chain, p->height % VT_VOUCHED_MAX,
                             &vouched) &&
             vouched.height >= p->height) &&
           vt_move_has_quorum(x, p, digest);
}

static uint32_t check_vouch(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_move *p)
{
    struct vt_attestation last;
    struct vt_hash digest;
    struct attesters a;
    const uint32_t code = find_attesters(x, &p->chain, &a);

    if (code != VT_TX_DONE) {
        return code;
    }
    /* A subchain does not track its parent's validators, and successions have
     * taken the place of this field. */
    if (p->members.len > 0 &&
        (x->rules->is_subchain || x->rules->version >= VT_RULES_SUCCESSIONS)) {
        return VT_TX_BAD_PAYLOAD;
    }
    do {
        if (!next_attester(x, &a)) {
            return VT_TX_NOT_MEMBER;
        }
    } while (!vt_address_eq(&a.address, &tx->sender));
    if (vt_exit_contradicts_root(x, p)) {
        return VT_TX_RECOVERY_TOO_LOW;
    }
    if (!vt_attestation_load(x->store, &p->chain, &tx->sender,
                             p->height % VT_VOUCHED_MAX, &last) ||
        last.height < p->height) {
        return VT_TX_DONE;
    }
    vt_hash_tagged("VTC/vouch/1", &tx->payload, 1, &digest);
    return vt_hash_eq(&last.digest, &digest) && completes_quorum(x, p, &digest)
               ? VT_TX_DONE
               : VT_TX_VOUCHED;
}

int vt_move_has_quorum(struct vt_exec *x, const struct vt_tx_move *p,
                       const struct vt_hash *digest)
{
    struct vt_attestation last;
    struct attesters a;
    struct vt_tally tally = {0};

    find_attesters(x, &p->chain, &a);
    while (next_attester(x, &a)) {
        vt_attestation_load(x->store, &p->chain, &a.address,
                            p->height % VT_VOUCHED_MAX, &last);
        vt_tally_add(&tally, a.weight, vt_hash_eq(&last.digest, digest));
    }
    return vt_tally_is_quorum(&tally, a.known.quorum);
}

static uint32_t check_claim(struct vt_exec *x, const struct vt_tx_move *p,
                            const struct vt_vouched *there,
                            struct vt_moved *moved)
{
    struct vt_moved_arrived arrived;
    uint32_t code;

    /* Older rules cannot enforce controls or replace a key, and never knew
     * these flags. */
    if (vt_moved_claimed(&there->state, &x->block.chain_id, p, moved) !=
            VT_OK ||
        vt_moved_is_too_new(x, moved) ||
        ((moved->flags & VT_MOVED_CONTROLLED) != 0 &&
         x->rules->version < VT_RULES_CONTROLS) ||
        ((moved->flags & VT_MOVED_KEYED) != 0 &&
         x->rules->version < VT_RULES_KEYED_MOVES)) {
        return VT_TX_BAD_PROOF;
    }
    if ((moved->flags & VT_MOVED_RETURNED) != 0 ||
        vt_moved_arrived_load(x->store, &p->chain, p->number, &arrived)) {
        return VT_TX_MOVE_OVER;
    }
    if (x->block.time_ms > (int64_t)moved->until_ms) {
        return VT_TX_MOVE_LATE;
    }
    if (vt_moved_check_recipient(x, moved) != VT_TX_DONE) {
        return VT_TX_MOVE_UNDELIVERABLE;
    }
    code = (moved->flags & VT_MOVED_HOME) != 0
               ? VT_TX_DONE
               : vt_move_route_check_source(x, &p->chain);
    code = code != VT_TX_DONE
               ? code
               : vt_key_check_arrival(x, &there->state, p, moved);
    return code != VT_TX_DONE ? code
                              : vt_copy_check_arrival(x, &p->chain, moved);
}

/* A transfer that is missing from a state after its deadline never arrives. */
static uint32_t check_return(struct vt_exec *x, const struct vt_tx_move *p,
                             const struct vt_vouched *there,
                             struct vt_moved *moved)
{
    struct vt_view value;
    struct vt_hash key;
    int has_arrived = 0;

    if (!vt_moved_load(x->store, &p->chain, p->number, moved)) {
        return VT_TX_BAD_PROOF;
    }
    if ((moved->flags & VT_MOVED_RETURNED) != 0) {
        return VT_TX_MOVE_OVER;
    }
    if (there->time_ms <= moved->until_ms) {
        return VT_TX_MOVE_EARLY;
    }
    vt_moved_arrived_key(&x->block.chain_id, p->number, &key);
    if (vt_state_check_proof(&there->state, VT_LEDGER_LOG, &key, p->proof,
                             &has_arrived, &value) != VT_OK) {
        return VT_TX_BAD_PROOF;
    }
    return has_arrived ? VT_TX_MOVE_OVER : VT_TX_DONE;
}

static uint32_t check_proof(struct vt_exec *x, const struct vt_tx_move *p,
                            struct vt_moved *moved)
{
    struct vt_vouched there;
    uint32_t code;

    if (!vt_vouched_load(x->store, &p->chain, p->height % VT_VOUCHED_MAX,
                         &there) ||
        there.height != p->height) {
        return VT_TX_NOT_VOUCHED;
    }
    code = p->act == VT_MOVE_CLAIM ? check_claim(x, p, &there, moved)
                                   : check_return(x, p, &there, moved);
    return code == VT_TX_DONE && vt_exit_has_released(x, p, moved)
               ? VT_TX_EXIT_RELEASED
               : code;
}

uint32_t vt_move_check(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_tx_move *p, struct vt_moved *moved)
{
    struct attesters attesters;
    uint32_t code;

    if (vt_hash_eq(&p->chain, &x->block.chain_id) ||
        (p->act == VT_MOVE_SEND_ANY_KEY &&
         x->rules->version < VT_RULES_KEYED_MOVES)) {
        return VT_TX_BAD_PAYLOAD;
    }
    if (vt_exit_refuses_move(x, p)) {
        return VT_TX_CHAIN_CLOSING;
    }
    if (vt_exit_settles_move(x, p)) {
        return vt_exit_check_move(x, p, moved);
    }
    if (p->act != VT_MOVE_SHOW && vt_attesters_have_diverged(x, &p->chain)) {
        return VT_TX_RECOVERY_TOO_LOW;
    }
    if (vt_move_is_send(p) && vt_amount_is_zero(p->amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (vt_move_is_send(p) && x->block.time_ms > (int64_t)p->until_ms) {
        return VT_TX_MOVE_LATE;
    }
    if (vt_move_is_send(p) && x->rules->version >= VT_RULES_ENDINGS &&
        vt_move_has_no_recipient(x, &p->to)) {
        return VT_TX_DEAD_RECIPIENT;
    }
    if (vt_move_is_send(p) && vt_move_route_check_send(x, p) != VT_TX_DONE) {
        return VT_TX_MOVE_ROUTE;
    }
    if (vt_move_is_send(p) || p->act == VT_MOVE_SHOW) {
        code = find_attesters(x, &p->chain, &attesters);
        return code == VT_TX_DONE && vt_move_is_send(p)
                   ? vt_copy_check_send(x, &tx->sender, p)
                   : code;
    }
    if (p->act == VT_MOVE_VOUCH) {
        return check_vouch(x, tx, p);
    }
    return check_proof(x, p, moved);
}

uint32_t vt_move_admit(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_tx_move *p)
{
    struct vt_moved moved;

    return vt_move_check(x, tx, p, &moved);
}

/* Whether the sender is among the validators who complete transfers with that
 * chain. They can attest without a fee anyway. */
static int is_relayer(struct vt_exec *x, const struct vt_tx *tx,
                      const struct vt_tx_move *p)
{
    return x->rules->version >= VT_RULES_RELAYS &&
           (x->rules->is_subchain ? vt_is_validator(&x->block.now, &tx->sender)
                                  : vt_is_attester(x, &p->chain, &tx->sender));
}

/* Several validators may send the same proof. Even on a chain without fees,
 * those that come too late stay out of blocks and of the accounts' histories.
 */
uint32_t vt_moves_screen(struct vt_exec *x, const struct vt_tx *tx,
                         const void *payload)
{
    const struct vt_tx_move *p = payload;

    return tx->kind == VT_TX_MOVE && p != NULL &&
                   (p->act == VT_MOVE_CLAIM || p->act == VT_MOVE_RETURN) &&
                   vt_amount_is_zero(tx->fee) && is_relayer(x, tx, p) &&
                   vt_move_admit(x, tx, p) != VT_TX_DONE
               ? VT_TX_FEE_TOO_LOW
               : VT_TX_DONE;
}

uint32_t vt_move_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_move *p)
{
    return (vt_move_is_send(p) && !vt_move_route_is_free(x, tx, p)) ||
                   (p->act == VT_MOVE_SHOW && !is_relayer(x, tx, p))
               ? VT_TX_FEE_TOO_LOW
               : vt_move_admit(x, tx, p);
}
