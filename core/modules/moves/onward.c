/* SPDX-License-Identifier: Apache-2.0
 *
 * onward.c - a transfer between two subchains in one transaction.
 *
 * It is an ordinary transfer to the sender's own account on the parent, whose
 * entry also names the final chain and recipient. Its arrival makes the second
 * transfer in the same step, so the subchain's validators can order the parent
 * to send only what they have just paid in. If the second transfer is refused
 * or refunded, a third one takes the amount back. Each entry names the far end
 * for the postings, because a subchain has no register of chains.
 */
#include "base/bytes.h"
#include "modules/moves/check.h"
#include "modules/moves/copies.h"
#include "modules/moves/exit_rules.h"
#include "modules/subchains/subchains.h"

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
    const struct vt_onward onward = {.leg = VT_ONWARD_FIRST,
                                     .chain = p->chain,
                                     .name = p->name,
                                     .to = p->to};
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code = vt_move_onward_admit(x, tx, p);

    if (code == VT_TX_DONE) {
        (void)vt_store_fail(x->store, vt_onward_encode(&onward, &bytes));
        code = vt_move_send(x, tx, &send, vt_buf_view(&bytes));
    }
    vt_buf_fini(&bytes);
    return code;
}

struct vt_view vt_move_onward_of_send(const struct vt_exec *x)
{
    const struct vt_buf *record = x->scratch[VT_MODULE_INDEX_MOVES];

    return record != NULL ? vt_buf_view(record) : vt_view_of(NULL, 0);
}

/* Sends in the name of the sender of `m`, without a fee, and changes nothing if
 * that fails. The second transfer passes all checks as if its sender had signed
 * it. The way back needs no permission to transact here, but the issuer's
 * controls apply. The payload's released format has no room for `onward`. */
static bool send_for_sender(struct vt_exec *x, const struct vt_moved *m,
                            const struct vt_tx_move *send,
                            const struct vt_onward *onward)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf record = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {
        .chain_id = x->block.chain_id, .sender = m->sender, .kind = VT_TX_MOVE};
    bool is_sent;

    (void)vt_store_fail(x->store, vt_tx_move_encode(send, &payload));
    (void)vt_store_fail(x->store, vt_onward_encode(onward, &record));
    tx.payload = vt_buf_view(&payload);
    x->scratch[VT_MODULE_INDEX_MOVES] = &record;
    is_sent = onward->leg == VT_ONWARD_BACK
                  ? vt_exec_action(x, &tx) == VT_TX_DONE
                  : vt_exec_try_for_sender(x, &tx);
    x->scratch[VT_MODULE_INDEX_MOVES] = NULL;
    if (!is_sent) {
        vt_store_rollback(x->store, savepoint);
    }
    vt_buf_fini(&payload);
    vt_buf_fini(&record);
    return is_sent;
}

static bool is_leg(const struct vt_moved *m, enum vt_onward_leg leg,
                   struct vt_onward *out)
{
    return vt_onward_decode(m->onward, out) == VT_OK && out->leg == leg;
}

/* The id on this chain of what has arrived from `peer`, or was refunded after
 * it was sent there. */
static struct vt_hash local_asset(const struct vt_hash *peer,
                                  const struct vt_moved *m, bool has_arrived)
{
    struct vt_hash id = m->asset;

    if (((m->flags & VT_MOVED_HOME) == 0) == has_arrived) {
        vt_moved_asset(peer, &m->asset, &id);
    }
    return id;
}

/* It is tried once, so the amount stays on the parent if it fails. */
static void send_back(struct vt_exec *x, const struct vt_moved *m,
                      const struct vt_hash *source, struct vt_hash asset,
                      struct vt_onward missed)
{
    const struct vt_tx_move send = {.act = VT_MOVE_SEND,
                                    .chain = *source,
                                    .to = m->sender,
                                    .asset = asset,
                                    .amount = m->amount,
                                    .until_ms = (uint64_t)x->block.time_ms +
                                                VT_SEND_BACK_MS};

    missed.leg = VT_ONWARD_BACK;
    (void)send_for_sender(x, m, &send, &missed);
}

/* The sender's posting shows this name, which its own chain could not check. */
static bool has_registered_name(struct vt_exec *x,
                                const struct vt_onward *first)
{
    struct vt_view name;

    return vt_subchain_by_id_load(x->store, &first->chain, &name) &&
           vt_view_eq(name, first->name);
}

void vt_move_pass_on(struct vt_exec *x, const struct vt_tx_move *claim,
                     const struct vt_moved *m)
{
    struct vt_tx_move send = {.act = VT_MOVE_SEND,
                              .asset = local_asset(&claim->chain, m, true),
                              .amount = m->amount,
                              .until_ms = m->until_ms};
    struct vt_onward second = {.leg = VT_ONWARD_SECOND, .chain = claim->chain};
    struct vt_exit_root root;
    struct vt_onward first;

    if (x->rules->is_subchain || x->refusal != VT_TX_DONE ||
        !is_leg(m, VT_ONWARD_FIRST, &first) ||
        !vt_address_eq(&m->to, &m->sender) ||
        vt_exit_is_closed(x, &claim->chain, &root)) {
        return;
    }
    send.chain = first.chain;
    send.to = second.to = first.to;
    first.number = second.number = claim->number;
    if (!has_registered_name(x, &first) ||
        !vt_subchain_by_id_load(x->store, &claim->chain, &second.name) ||
        !send_for_sender(x, m, &send, &second)) {
        send_back(x, m, &claim->chain, send.asset, first);
    }
}

void vt_move_pass_back(struct vt_exec *x, const struct vt_tx_move *refund,
                       const struct vt_moved *m)
{
    struct vt_onward missed = {.chain = refund->chain, .to = m->to};
    struct vt_onward second;

    if (x->refusal == VT_TX_DONE && is_leg(m, VT_ONWARD_SECOND, &second) &&
        vt_subchain_by_id_load(x->store, &refund->chain, &missed.name)) {
        missed.number = second.number;
        send_back(x, m, &second.chain, local_asset(&refund->chain, m, false),
                  missed);
    }
}

size_t vt_tx_passes_on(const struct vt_state *state, const struct vt_tx *tx,
                       struct vt_hash out[static 2])
{
    struct vt_onward onward;
    struct vt_moved moved;
    struct vt_tx_move p;
    struct vt_hash root;

    if (tx->kind != VT_TX_MOVE || vt_tx_move_decode(tx->payload, &p) != VT_OK) {
        return 0;
    }
    if (p.act == VT_MOVE_RETURN &&
        vt_moved_get(state, &p.chain, p.number, &moved) == VT_OK &&
        is_leg(&moved, VT_ONWARD_SECOND, &onward)) {
        out[0] = onward.chain;
        return 1;
    }
    if (p.act != VT_MOVE_CLAIM ||
        vt_state_proof_root(p.proof, &root) != VT_OK ||
        vt_moved_claimed(&root, &tx->chain_id, &p, &moved) != VT_OK ||
        !is_leg(&moved, VT_ONWARD_FIRST, &onward)) {
        return 0;
    }
    out[0] = onward.chain;
    out[1] = p.chain;
    return 2;
}
