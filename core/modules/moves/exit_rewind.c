/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_rewind.c - forgets attested states that a subchain has lost, as long as
 * nothing was paid against them.
 */
#include "modules/moves/exit_rules.h"

int vt_exit_find_settled(struct vt_ledger_store *store,
                         const struct vt_hash *chain, struct vt_exit_root *out)
{
    if (vt_settled_root_load(store, chain, out)) {
        return 1;
    }
    vt_exit_find_root(store, chain, out);
    return 0;
}

void vt_exit_note_step(struct vt_exec *x, const struct vt_tx_move *p)
{
    struct vt_exit_root settled;
    struct vt_vouched used;
    int is_saved;

    if (x->rules->version < VT_RULES_EXITS || x->rules->is_subchain ||
        vt_move_is_send(p) || p->act == VT_MOVE_SHOW) {
        return;
    }
    is_saved = vt_exit_find_settled(x->store, &p->chain, &settled);
    if (p->act != VT_MOVE_VOUCH && p->height > settled.height &&
        vt_vouched_load(x->store, &p->chain, p->height % VT_VOUCHED_MAX,
                        &used)) {
        settled =
            (struct vt_exit_root){used.height, used.time_ms, used.state, 0};
        vt_moved_count_load(x->store, &p->chain, 0, &settled.sends);
        is_saved = 0;
    }
    if (!is_saved) {
        vt_settled_root_save(x->store, &p->chain, &settled);
    }
}

/* Without a payment against a dropped state, nothing can be paid twice, and no
 * number that the subchain gives out again has arrived here. */
uint32_t vt_exit_check_rewind(struct vt_exec *x, const struct vt_hash *chain,
                              uint64_t height)
{
    struct vt_exit_root settled;
    struct vt_exit_root root;

    if (vt_exit_is_closed(x, chain, &root)) {
        return VT_TX_CHAIN_CLOSING;
    }
    (void)vt_exit_find_settled(x->store, chain, &settled);
    return settled.height >= height ? VT_TX_RECOVERY_PAID : VT_TX_DONE;
}

uint64_t vt_exit_find_foreign(struct vt_exec *x,
                              const struct vt_tx_appointment *p)
{
    struct vt_exit_root settled;
    struct vt_exit_root root;

    vt_exit_find_root(x->store, &p->chain, &root);
    if (p->foreign_height == 0 || p->foreign_height > root.height) {
        return 0;
    }
    (void)vt_exit_find_settled(x->store, &p->chain, &settled);
    if (settled.height > 0 && (settled.height >= p->foreign_height ||
                               !vt_hash_eq(&settled.state, &p->settled_root))) {
        return settled.height;
    }
    return p->foreign_height == root.height ? settled.height + 1 : 0;
}

/* A restored subchain reaches a height again at a later time. Its validators
 * cannot see that while their copies of this chain are old too. */
int vt_exit_contradicts_root(struct vt_exec *x, const struct vt_tx_move *p)
{
    struct vt_exit_root root;

    if (x->rules->version < VT_RULES_EXITS || x->rules->is_subchain) {
        return 0;
    }
    vt_exit_find_root(x->store, &p->chain, &root);
    return root.height > 0 && p->height <= root.height &&
           p->time_ms > root.time_ms;
}

void vt_exit_rewind(struct vt_exec *x, const struct vt_hash *chain,
                    uint64_t height)
{
    struct vt_exit_root settled;
    struct vt_exit_root root;
    struct vt_vouched vouched;

    (void)vt_exit_find_settled(x->store, chain, &settled);
    for (uint64_t i = 0; i < VT_VOUCHED_MAX; i++) {
        if (vt_vouched_load(x->store, chain, i, &vouched) &&
            vouched.height >= height) {
            vt_vouched_delete(x->store, chain, i);
        }
    }
    vt_exit_root_delete(x->store, chain);
    vt_exit_find_root(x->store, chain, &root);
    /* A dropped state may have taken the place of the one that was used. */
    vt_exit_root_save(x->store, chain,
                      root.height > settled.height ? &root : &settled);
}
