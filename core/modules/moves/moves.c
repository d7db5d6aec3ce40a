/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.c - the effects of each step of a cross-chain transfer.
 */
#include "modules/moves/moves.h"

#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/moves/check.h"
#include "modules/moves/copies.h"
#include "modules/moves/exit_rules.h"
#include "modules/moves/keys.h"
#include "modules/moves/references.h"
#include "modules/moves/route.h"
#include "modules/subchains/subchains.h"

void vt_moved_asset(const struct vt_hash *chain, const struct vt_hash *asset,
                    struct vt_hash *out)
{
    vt_hash_pair("VTC/movedasset/1", chain, asset, out);
}

void vt_moved_escrow(const struct vt_hash *chain, struct vt_address *out)
{
    struct vt_hash hash;

    vt_hash_bytes("VTC/escrow/1", chain->b, sizeof chain->b, &hash);
    out->b[0] = 0; /* Scheme 0 has no keys. */
    memcpy(out->b + 1, hash.b, VT_ADDRESS_LEN - 1);
}

int vt_moved_arrived(const struct vt_state *state, const struct vt_hash *chain,
                     uint64_t number, struct vt_hash *asset)
{
    struct vt_moved_arrived arrived;
    const vt_status status =
        vt_moved_arrived_get(state, chain, number, &arrived);

    if (asset != NULL) {
        *asset = arrived.asset;
    }
    return status == VT_OK;
}

struct vt_vouched vt_vouched_highest(const struct vt_state *state,
                                     const struct vt_hash *chain)
{
    struct vt_vouched highest = {0};
    struct vt_vouched vouched;

    for (uint64_t i = 0; i < VT_VOUCHED_MAX; i++) {
        if (vt_vouched_get(state, chain, i, &vouched) == VT_OK &&
            vouched.height > highest.height) {
            highest = vouched;
        }
    }
    return highest;
}

int vt_tx_asks_vouch(const struct vt_tx *tx, struct vt_hash *out)
{
    struct vt_tx_move_onward onward;
    struct vt_tx_move p;

    if (tx->kind == VT_TX_MOVE_ONWARD &&
        vt_tx_move_onward_decode(tx->payload, &onward) == VT_OK) {
        *out = onward.parent;
        return 1;
    }
    if (tx->kind != VT_TX_MOVE || vt_tx_move_decode(tx->payload, &p) != VT_OK) {
        return 0;
    }
    *out = p.chain;
    return vt_move_is_send(&p) || p.act == VT_MOVE_SHOW;
}

int vt_block_asks_vouch(const struct vt_block *block,
                        const struct vt_hash *other)
{
    struct vt_hash chain;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        if (vt_tx_asks_vouch(&block->txs[i], &chain) &&
            vt_hash_eq(&chain, other)) {
            return 1;
        }
    }
    return 0;
}

/* Mints an asset of the other chain, and registers it on first use. */
static uint32_t mint(struct vt_exec *x, const struct vt_hash *chain,
                     const struct vt_moved *m, const struct vt_address *to,
                     struct vt_posting_cause cause)
{
    struct vt_hash id;

    vt_copy_register(x, &(struct vt_asset_origin){*chain, m->asset}, m->symbol,
                     m->decimals, &id);
    return vt_bank_mint(x, to, &id, m->amount, cause);
}

static uint32_t unlock(struct vt_exec *x, const struct vt_hash *chain,
                       const struct vt_moved *m, const struct vt_address *to,
                       struct vt_posting_cause cause)
{
    struct vt_address escrow;

    vt_moved_escrow(chain, &escrow);
    vt_exit_note_payout(x, chain, &m->asset, m->amount);
    return vt_bank_send(x, &escrow, to, &m->asset, m->amount, NULL, cause);
}

static void index_by_sender(struct vt_exec *x, const struct vt_address *sender,
                            const struct vt_hash *chain, uint64_t number)
{
    uint64_t older;

    if (x->rules->version < VT_RULES_ENDINGS) {
        return;
    }
    if (!vt_unindexed_moves_load(x->store, chain, &older)) {
        vt_unindexed_moves_save(x->store, chain, number);
    }
    vt_sent_move_save(x->store, sender, chain, ~number,
                      &(struct vt_sent_move){*chain, number});
}

uint32_t vt_move_send(struct vt_exec *x, const struct vt_tx *tx,
                      const struct vt_tx_move *p, struct vt_view onward)
{
    struct vt_moved m = {.sender = tx->sender,
                         .to = p->to,
                         .asset = p->asset,
                         .amount = p->amount,
                         .until_ms = p->until_ms,
                         .onward = onward};
    struct vt_reference reference;
    struct vt_posting_cause cause;
    struct vt_asset_origin origin;
    struct vt_address escrow;
    struct vt_asset asset;
    uint64_t number;

    if (vt_asset_is_native(&p->asset)) {
        vt_asset_native(x->rules, &p->asset, &asset);
    } else if (!vt_asset_load(x->store, &p->asset, &asset)) {
        return VT_TX_NO_ASSET;
    } else if (vt_asset_origin_load(x->store, &p->asset, &origin) &&
               vt_hash_eq(&origin.chain, &p->chain)) {
        m.flags = VT_MOVED_HOME;
        m.asset = origin.asset;
    } else if (vt_copy_needs_controls(x, &p->asset)) {
        m.flags = VT_MOVED_CONTROLLED;
    }
    m.symbol = vt_view_str(asset.symbol);
    m.decimals = asset.decimals;
    vt_moved_count_load(x->store, &p->chain, 0, &number);
    vt_move_route_note_send(x, tx, p, number);
    vt_exit_note_asset(x, &p->chain, number, &p->asset);
    vt_moved_count_save(x->store, &p->chain, 0, number + 1);
    vt_key_bind_move(x, p, number, &m);
    vt_moved_save(x->store, &p->chain, number, &m);
    index_by_sender(x, &tx->sender, &p->chain, number);
    vt_moved_escrow(&p->chain, &escrow);
    cause = vt_move_cause(x, p, number, &m, &reference);
    return (m.flags & VT_MOVED_HOME) != 0
               ? vt_bank_burn(x, &tx->sender, &p->asset, p->amount, cause)
               : vt_bank_send(x, &tx->sender, &escrow, &p->asset, p->amount,
                              NULL, cause);
}

static uint32_t attest(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_tx_move *p)
{
    const struct vt_vouched vouched = {p->height, p->time_ms, p->state};
    const uint8_t remainder = p->height % VT_VOUCHED_MAX;
    struct vt_attestation attestation = {.height = p->height};

    vt_hash_tagged("VTC/vouch/1", &tx->payload, 1, &attestation.digest);
    vt_attestation_save(x->store, &p->chain, &tx->sender, remainder,
                        &attestation);
    if (!vt_move_has_quorum(x, p, &attestation.digest)) {
        return VT_TX_DONE;
    }
    vt_vouched_save(x->store, &p->chain, remainder, &vouched);
    vt_exit_note_attestation(x, &p->chain, &vouched);
    /* The state stays attested even if the new validators do not fit. */
    x->savepoint = vt_store_savepoint(x->store);
    return p->members.len == 0
               ? VT_TX_DONE
               : vt_subchain_set_validators(x, &p->chain, p->members);
}

uint32_t vt_move_deliver(struct vt_exec *x, const struct vt_tx_move *p,
                         const struct vt_moved *m)
{
    const int is_home = (m->flags & VT_MOVED_HOME) != 0;
    struct vt_moved_arrived arrived = {x->block.height, m->asset};
    struct vt_reference reference;

    if (!is_home) {
        vt_moved_asset(&p->chain, &m->asset, &arrived.asset);
    }
    vt_exit_note_asset(x, &p->chain, p->number, &arrived.asset);
    vt_moved_arrived_save(x->store, &p->chain, p->number, &arrived);
    vt_move_route_note_arrival(x, m, &arrived.asset);
    return (is_home ? unlock : mint)(
        x, &p->chain, m, &m->to, vt_move_cause(x, p, p->number, m, &reference));
}

static uint32_t claim(struct vt_exec *x, const struct vt_tx_move *p,
                      const struct vt_moved *m)
{
    const uint32_t code = vt_move_deliver(x, p, m);

    if (code == VT_TX_DONE && m->onward.len > 0) {
        vt_move_pass_on(x, p, m);
    }
    return code;
}

static uint32_t refund(struct vt_exec *x, const struct vt_tx_move *p,
                       struct vt_moved *m)
{
    struct vt_reference reference;
    const struct vt_posting_cause cause =
        vt_move_cause(x, p, p->number, m, &reference);
    uint32_t code;

    vt_move_route_note_refund(x, p, m);
    if ((m->flags & VT_MOVED_KEYED) != 0) {
        vt_keyed_move_delete(x->store, &p->chain, p->number);
    }
    m->flags |= VT_MOVED_RETURNED;
    vt_moved_save(x->store, &p->chain, p->number, m);
    code = ((m->flags & VT_MOVED_HOME) != 0 ? mint : unlock)(x, &p->chain, m,
                                                             &m->sender, cause);
    if (code == VT_TX_DONE) {
        vt_move_pass_back(x, p, m);
    }
    return code;
}

uint32_t vt_move_execute(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_move *p)
{
    struct vt_moved moved;
    const uint32_t code = vt_move_check(x, tx, p, &moved);

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_exit_note_step(x, p);
    switch (p->act) {
    case VT_MOVE_SEND:
    case VT_MOVE_SEND_ANY_KEY:
        return vt_move_send(x, tx, p, vt_move_onward_of_send(x));
    case VT_MOVE_VOUCH:
        return attest(x, tx, p);
    case VT_MOVE_CLAIM:
        return claim(x, p, &moved);
    case VT_MOVE_RETURN:
        return refund(x, p, &moved);
    case VT_MOVE_SHOW:
        break;
    }
    return VT_TX_DONE;
}
