/* SPDX-License-Identifier: Apache-2.0
 *
 * unpayable.c - removes transactions whose fee can no longer be paid, such as
 * those of a sponsor whose budget has ended, or of a key that was replaced.
 *
 * No block can take such a transaction, but only a node that builds one finds
 * that out. On all others it would hold its nonce, and the account's later
 * transactions would wait behind it.
 */
#include "chain/mempool/intake.h"

#include "modules/accounts/schema.h"
#include "modules/bank/bank.h"
#include "modules/moves/schema.h"
#include "modules/permissions/schema.h"
#include "wire/ethereum.h"

/* The limits of one sweep. The next one continues where it stopped. */
#define VISITS_MAX 1024u
#define PAYABLE_MAX 64u
/* A transfer that waits for less is not worth a check under load. */
#define TRANSFER_AGE_NS (2000 * VT_MS)

static uint32_t check_envelope(const struct vt_intake *in,
                               const struct vt_tx *tx)
{
    const struct vt_exec_block next = vt_intake_next_block(in);

    if (tx->raw.len > vt_epoch_tx_max(in->epochs->current, tx)) {
        return VT_TX_TOO_LARGE;
    }
    return vt_ledger_check_envelope(vt_epochs_rules(in->epochs),
                                    in->ctx->tip.state, &next, tx);
}

int vt_intake_is_authorized(const struct vt_intake *in, const struct vt_tx *tx)
{
    struct vt_account account;

    if (tx->form != VT_FORM_KEY) {
        return check_envelope(in, tx) == VT_TX_DONE;
    }
    (void)vt_account_get(in->ctx->tip.state, &tx->sender, &account);
    return !account.is_rotated;
}

/* Returns VT_TX_DONE, or why it is unpayable. */
static uint32_t check(const struct vt_intake *in, const struct vt_pooled *p)
{
    const uint32_t code =
        p->in_blocks > 0 ? VT_TX_DONE : check_envelope(in, &p->tx);

    return code == VT_TX_NODE_FAILURE ? VT_TX_DONE : code;
}

/* A send can be free too, but its sender must have a role. */
static int carries_proof(const struct vt_tx *tx)
{
    struct vt_tx_move move;
    struct vt_tx_exit claim;

    switch (tx->kind) {
    case VT_TX_MOVE:
        return vt_tx_move_decode(tx->payload, &move) == VT_OK &&
               (move.act == VT_MOVE_CLAIM || move.act == VT_MOVE_RETURN);
    case VT_TX_EXIT:
        return vt_tx_exit_decode(tx->payload, &claim) == VT_OK &&
               (claim.act == VT_EXIT_CLAIM || claim.act == VT_EXIT_RETURN_MOVE);
    default:
        return tx->kind == VT_TX_CONTROLS_SYNC;
    }
}

static int hides_cause(const struct vt_tx *tx, uint32_t code)
{
    if (code == VT_TX_MAY_NOT_TRANSACT) {
        return carries_proof(tx);
    }
    return code == VT_TX_FEE_TOO_LOW &&
           (tx->kind == VT_TX_MOVE || tx->kind == VT_TX_CONTROLS_SYNC ||
            tx->kind == VT_TX_EXIT);
}

/* A proof from another chain needs neither a fee nor a role if it succeeds, so
 * the ledger refuses any other for lack of those. Its sender needs the cause,
 * which they would not cure. Returns VT_TX_DONE if there is none in the final
 * state. */
static uint32_t find_cause(const struct vt_intake *in, const struct vt_tx *tx,
                           uint32_t code)
{
    struct vt_exec_block next;

    if (!hides_cause(tx, code) || !vt_amount_is_zero(tx->fee)) {
        return code;
    }
    next = vt_intake_next_block(in);
    return vt_ledger_waives_fee(vt_epochs_rules(in->epochs), in->ctx->tip.state,
                                &next, tx);
}

uint32_t vt_refusal_cause(const struct vt_intake *in, const struct vt_tx *tx,
                          uint32_t code)
{
    const uint32_t cause = find_cause(in, tx, code);

    return cause == VT_TX_DONE ? code : cause;
}

static void tell_dropped(const struct vt_intake *in, const struct vt_pooled *p,
                         uint32_t code)
{
    struct vt_chain_event event = {
        .type = VT_CHAIN_DROPPED, .tx = &p->tx, .code = code};

    vt_ctx_publish(in->ctx, &event);
    vt_ctx_dirty(in->ctx);
}

/* A proof that fails only after a tentative block is left to the sweep. */
void vt_intake_drop(struct vt_intake *in, const struct vt_hash *id,
                    uint32_t code)
{
    const struct vt_pooled *p = vt_mempool_get(in->pool, id);

    if (p != NULL && (code = find_cause(in, &p->tx, code)) != VT_TX_DONE) {
        tell_dropped(in, p, code);
        vt_mempool_remove(in->pool, id);
    }
}

int vt_unpayable_drop(struct vt_intake *in, const struct vt_pooled *p)
{
    const struct vt_hash id = p->tx.id;
    const uint32_t code = check(in, p);

    if (code != VT_TX_DONE) {
        vt_intake_drop(in, &id, code);
    }
    return code != VT_TX_DONE;
}

static int is_suspect(const struct vt_pooled *p, uint64_t now_ns)
{
    return p->in_blocks == 0 && (p->tx.kind != VT_TX_TRANSFER ||
                                 now_ns - p->received_ns >= TRANSFER_AGE_NS);
}

int vt_unpayable_holds(const struct vt_intake *in,
                       const struct vt_address *sender, uint64_t nonce)
{
    const struct vt_pooled *p = vt_mempool_at(in->pool, sender, nonce);

    return p != NULL && is_suspect(p, vt_ctx_now(in->ctx)) &&
           check(in, p) != VT_TX_DONE;
}

static int tell_closed(const void *in, const struct vt_pooled *p)
{
    tell_dropped(in, p, VT_TX_CHAIN_CLOSING);
    return 1;
}

void vt_intake_drop_if_closed(struct vt_intake *in)
{
    if (vt_ctx_is_past_exit(in->ctx, in->ctx->tip.time_ms)) {
        vt_mempool_remove_if(in->pool, tell_closed, in);
    }
}

struct key_changes {
    const struct vt_intake *in;
    struct vt_map *accounts; /* a set */
};

static int tell_if_ended(const void *ctx, const struct vt_pooled *p)
{
    const struct key_changes *changes = ctx;
    const uint32_t code = vt_map_get(changes->accounts, p->tx.sender.b) == NULL
                              ? VT_TX_DONE
                              : check(changes->in, p);

    if (code == VT_TX_NOT_SIGNER) {
        tell_dropped(changes->in, p, code);
    }
    return code == VT_TX_NOT_SIGNER;
}

/* Without memory, it leaves them to the sweeps. */
static uint64_t next_nonce(const void *state, const struct vt_address *sender)
{
    struct vt_account account;

    return vt_account_get(state, sender, &account) == VT_OK ? account.nonce : 0;
}

void vt_intake_rebase(struct vt_intake *in, const struct vt_state *state)
{
    vt_mempool_rebase(in->pool, next_nonce, state);
}

void vt_intake_drop_ended_keys(struct vt_intake *in,
                               const struct vt_block *block)
{
    struct key_changes changes = {in, NULL};
    int has_authorizations = 0;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        const struct vt_tx *tx = &block->txs[i];

        has_authorizations |= tx->version == VT_TX_VERSION_ETHEREUM &&
                              tx->payload.ptr[0] == VT_ETH_SET_CODE;
        if (tx->kind != VT_TX_KEY_ACCEPT && tx->kind != VT_TX_KEY_REVOKE) {
            continue;
        }
        if (changes.accounts == NULL) {
            changes.accounts = vt_map_new(
                VT_ADDRESS_LEN, block->header.tx_count, in->ctx->args.seed);
        }
        if (changes.accounts != NULL) {
            (void)vt_map_put(changes.accounts, tx->sender.b, in, NULL);
        }
    }
    if (has_authorizations) {
        vt_intake_rebase(in, in->ctx->tip.state);
    }
    if (changes.accounts != NULL) {
        vt_mempool_remove_if(in->pool, tell_if_ended, &changes);
        vt_map_free(changes.accounts);
    }
}

void vt_unpayable_sweep(struct vt_intake *in)
{
    const size_t count = vt_mempool_count(in->pool);
    const uint64_t now_ns = vt_ctx_now(in->ctx);
    uint32_t payable = 0;

    for (size_t i = 0; i < count && i < VISITS_MAX && payable < PAYABLE_MAX;
         i++) {
        const struct vt_pooled *p = vt_mempool_next(in->pool, &in->sweep_at);

        if (p == NULL) {
            in->sweep_at = 0;
            p = vt_mempool_next(in->pool, &in->sweep_at);
        }
        if (p != NULL && is_suspect(p, now_ns) && !vt_unpayable_drop(in, p)) {
            payable++;
        }
    }
}
