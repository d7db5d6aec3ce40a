/* SPDX-License-Identifier: Apache-2.0
 *
 * onward.c - a transfer between two subchains in one transaction.
 *
 * It is an ordinary transfer to the sender's own account on the parent, whose
 * entry also names the final chain and recipient. Its arrival makes the second
 * transfer in the same step, so the subchain's validators can order the parent
 * to send only what they have just paid in.
 */
#include "base/bytes.h"
#include "modules/moves/check.h"
#include "modules/moves/copies.h"
#include "modules/moves/exit_rules.h"

int vt_onward_is_good(struct vt_view bytes)
{
    struct vt_onward onward;

    return vt_onward_decode(bytes, &onward) == VT_OK;
}

static struct vt_tx_move first_leg(const struct vt_tx *tx,
                                   const struct vt_tx_move_onward *p)
{
    return (struct vt_tx_move){.act = VT_MOVE_SEND,
                               .chain = p->parent,
                               .to = tx->sender,
                               .asset = p->asset,
                               .amount = p->amount,
                               .until_ms = p->until_ms};
}

uint32_t vt_move_onward_admit(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_move_onward *p)
{
    struct vt_tx_move send = first_leg(tx, p);
    uint32_t code;

    if (!x->rules->is_subchain || vt_hash_eq(&p->chain, &p->parent) ||
        vt_hash_eq(&p->chain, &x->block.chain_id)) {
        return VT_TX_MOVE_ROUTE;
    }
    code = vt_move_has_no_recipient(x, &p->to) ? VT_TX_DEAD_RECIPIENT
                                               : vt_move_admit(x, tx, &send);
    /* The controls of this chain also bind the final recipient. */
    send.to = p->to;
    return code != VT_TX_DONE ? code
                              : vt_copy_check_send(x, &tx->sender, &send);
}

uint32_t vt_move_onward_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_move_onward *p)
{
    const struct vt_tx_move send = first_leg(tx, p);
    const struct vt_onward onward = {p->chain, p->to};
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code = vt_move_onward_admit(x, tx, p);

    if (code == VT_TX_DONE) {
        (void)vt_store_fail(x->store, vt_onward_encode(&onward, &bytes));
        code = vt_move_send(x, tx, &send, vt_buf_view(&bytes));
    }
    vt_buf_fini(&bytes);
    return code;
}

/* The second transfer passes all checks as if its sender had signed it. If it
 * fails one, the amount stays in the sender's account. */
void vt_move_pass_on(struct vt_exec *x, const struct vt_tx_move *claim,
                     const struct vt_moved *m)
{
    struct vt_tx tx = {
        .chain_id = x->block.chain_id, .sender = m->sender, .kind = VT_TX_MOVE};
    struct vt_tx_move send = {.act = VT_MOVE_SEND,
                              .asset = m->asset,
                              .amount = m->amount,
                              .until_ms = m->until_ms};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_exit_root root;
    struct vt_onward onward;

    if (x->rules->is_subchain || x->refusal != VT_TX_DONE ||
        vt_onward_decode(m->onward, &onward) != VT_OK ||
        !vt_address_eq(&m->to, &m->sender) ||
        vt_exit_is_closed(x, &claim->chain, &root)) {
        return;
    }
    send.chain = onward.chain;
    send.to = onward.to;
    if ((m->flags & VT_MOVED_HOME) == 0) {
        vt_moved_asset(&claim->chain, &m->asset, &send.asset);
    }
    if (vt_store_fail(x->store, vt_tx_move_encode(&send, &payload)) == VT_OK) {
        tx.payload = vt_buf_view(&payload);
        vt_exec_try_for_sender(x, &tx);
    }
    vt_buf_fini(&payload);
}

int vt_tx_passes_on(const struct vt_tx *tx, struct vt_hash *out)
{
    struct vt_onward onward;
    struct vt_moved moved;
    struct vt_tx_move p;
    struct vt_hash root;

    if (tx->kind != VT_TX_MOVE || vt_tx_move_decode(tx->payload, &p) != VT_OK ||
        p.act != VT_MOVE_CLAIM ||
        vt_state_proof_root(p.proof, &root) != VT_OK ||
        vt_moved_claimed(&root, &tx->chain_id, &p, &moved) != VT_OK ||
        vt_onward_decode(moved.onward, &onward) != VT_OK) {
        return 0;
    }
    *out = onward.chain;
    return 1;
}
