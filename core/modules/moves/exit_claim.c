/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_claim.c - payments from the escrow of a closed subchain.
 *
 * The escrow is the sum of three things that do not overlap: the vouchers in
 * the asset ledger of the exit root, the withdrawals that are open there and
 * have not arrived here, and the deposits that are open here and have not
 * arrived there. Transfers are settled through their usual entries, so it does
 * not matter whether that happened before or after the subchain closed.
 */
#include "ledger/hold.h"
#include "ledger/missing.h"
#include "ledger/salt.h"
#include "modules/bank/bank.h"
#include "modules/moves/check.h"
#include "modules/moves/copies.h"
#include "modules/moves/exit_rules.h"
#include "modules/moves/keys.h"
#include "modules/moves/references.h"

/* Nothing tells whose funds a release has paid, so a later proof could pay them
 * again at the expense of others. */
static int is_released(struct vt_exec *x, const struct vt_hash *chain,
                       const struct vt_hash *asset)
{
    struct vt_exit_total total;

    vt_exit_total_load(x->store, chain, asset, &total);
    return total.is_released;
}

/* `root` is the exit root, or NULL for a release. */
static uint32_t check_escrow(struct vt_exec *x, const struct vt_tx_exit *p,
                             const struct vt_hash *root,
                             struct vt_amount amount)
{
    struct vt_address escrow;

    vt_moved_escrow(&p->chain, &escrow);
    return vt_amount_cmp(vt_bank_balance(x, &escrow, &p->asset), amount) < 0
               ? VT_TX_NO_FUNDS
               : vt_copy_check_exit(x, p, root);
}

/* Tests the recipient that the governors name. */
static uint32_t check_awardee(struct vt_exec *x, const struct vt_tx_exit *p)
{
    struct vt_address escrow;

    vt_moved_escrow(&p->chain, &escrow);
    return vt_exec_check_payment(x, &escrow, &p->to, &p->asset);
}

/* ---- transfers that were under way --------------------------------------- */

int vt_exit_has_released(struct vt_exec *x, const struct vt_tx_move *p,
                         const struct vt_moved *moved)
{
    const int is_home = (moved->flags & VT_MOVED_HOME) != 0;

    return x->rules->version >= VT_RULES_EXITS &&
           is_home == (p->act == VT_MOVE_CLAIM) &&
           is_released(x, &p->chain, &moved->asset);
}

/* A subchain cannot stop the chain that it closes, where a transfer may arrive
 * after the root. Its refunds therefore still need a state after the deadline.
 */
int vt_exit_settles_move(struct vt_exec *x, const struct vt_tx_move *p)
{
    struct vt_exit_root root;

    return (p->act == VT_MOVE_CLAIM ||
            (p->act == VT_MOVE_RETURN && !x->rules->is_subchain)) &&
           vt_exit_is_closed(x, &p->chain, &root) && p->height == root.height;
}

/* The subchain can no longer refund it, so its deadline does not apply, and the
 * sender is paid here if the recipient could never spend it or may not get it.
 * That needs `key_proof`, for which a move's claim has no place.
 * Returns VT_TX_EXIT_KEYLESS, with the transfer, if the sender cannot spend. */
static uint32_t check_withdrawal(struct vt_exec *x, const struct vt_tx_move *p,
                                 const struct vt_exit_root *root,
                                 struct vt_view key_proof,
                                 struct vt_moved *moved)
{
    struct vt_moved_arrived arrived;
    uint32_t code;

    if (vt_moved_claimed(&root->state, &x->block.chain_id, p, moved) != VT_OK ||
        vt_moved_is_too_new(x, moved)) {
        return VT_TX_BAD_PROOF;
    }
    if ((moved->flags & VT_MOVED_RETURNED) != 0 ||
        vt_moved_arrived_load(x->store, &p->chain, p->number, &arrived)) {
        return VT_TX_MOVE_OVER;
    }
    if (vt_exit_has_released(x, p, moved)) {
        return VT_TX_EXIT_RELEASED;
    }
    if (vt_moved_check_recipient(x, moved) == VT_TX_DONE) {
        code = vt_key_check_arrival(x, &root->state, p, moved);
        code = code != VT_TX_DONE ? code
                                  : vt_copy_check_arrival(x, &p->chain, moved);
        if (code != VT_TX_OTHER_KEY && code != VT_TX_RECIPIENT_NOT_ALLOWED &&
            code != VT_TX_SENDER_FROZEN) {
            return code;
        }
    }
    moved->to = moved->sender;
    code = vt_key_check_exit(x, &root->state, &moved->sender, key_proof);
    return code != VT_TX_DONE ? code
                              : vt_copy_check_arrival(x, &p->chain, moved);
}

/* Gives the claim that an award or a return replaces, and the transfer to whom
 * it pays. */
static uint32_t prepare_redirect(struct vt_exec *x, const struct vt_tx_exit *p,
                                 struct vt_tx_move *claim,
                                 struct vt_moved *moved)
{
    struct vt_exit_root root;
    uint32_t code;

    if (!vt_exit_is_closed(x, &p->chain, &root)) {
        return VT_TX_EXIT_EARLY;
    }
    *claim = (struct vt_tx_move){.act = VT_MOVE_CLAIM,
                                 .chain = p->chain,
                                 .height = root.height,
                                 .number = p->number,
                                 .proof = p->proof};
    code = check_withdrawal(x, claim, &root, p->key_proof, moved);
    if (p->act == VT_EXIT_RETURN_MOVE) {
        return code;
    }
    if (code != VT_TX_EXIT_KEYLESS) {
        return code == VT_TX_DONE ? VT_TX_EXIT_HAS_KEY : code;
    }
    moved->to = p->to;
    code = check_awardee(x, p);
    return code != VT_TX_DONE ? code
                              : vt_copy_check_arrival(x, &p->chain, moved);
}

uint32_t vt_exit_check_redirect(struct vt_exec *x, const struct vt_tx_exit *p)
{
    struct vt_tx_move claim;
    struct vt_moved moved;

    return prepare_redirect(x, p, &claim, &moved);
}

uint32_t vt_exit_redirect(struct vt_exec *x, const struct vt_tx_exit *p)
{
    struct vt_tx_move claim;
    struct vt_moved moved;
    const uint32_t code = prepare_redirect(x, p, &claim, &moved);

    return code == VT_TX_DONE ? vt_move_deliver(x, &claim, &moved) : code;
}

/* A deposit that is younger than the root's attestation needs no proof. Nobody
 * may be left to make one. */
static uint32_t check_deposit(struct vt_exec *x, const struct vt_tx_move *p,
                              const struct vt_exit_root *root,
                              struct vt_moved *moved)
{
    struct vt_view value;
    struct vt_hash key;
    int has_arrived = 0;

    vt_moved_arrived_key(&x->block.chain_id, p->number, &key);
    if (!vt_moved_load(x->store, &p->chain, p->number, moved) ||
        (p->number < root->sends &&
         vt_state_check_proof(&root->state, VT_LEDGER_LOG, &key, p->proof,
                              &has_arrived, &value) != VT_OK)) {
        return VT_TX_BAD_PROOF;
    }
    if (has_arrived || (moved->flags & VT_MOVED_RETURNED) != 0) {
        return VT_TX_MOVE_OVER;
    }
    return vt_exit_has_released(x, p, moved) ? VT_TX_EXIT_RELEASED : VT_TX_DONE;
}

uint32_t vt_exit_check_move(struct vt_exec *x, const struct vt_tx_move *p,
                            struct vt_moved *moved)
{
    struct vt_exit_root root;

    vt_exit_root_load(x->store, &p->chain, &root);
    return p->act == VT_MOVE_CLAIM
               ? check_withdrawal(x, p, &root, vt_view_of(NULL, 0), moved)
               : check_deposit(x, p, &root, moved);
}

void vt_exit_note_payout(struct vt_exec *x, const struct vt_hash *chain,
                         const struct vt_hash *asset, struct vt_amount amount)
{
    struct vt_exit_total total;
    struct vt_exit_root root;

    if (vt_exit_is_closed(x, chain, &root)) {
        vt_exit_total_load(x->store, chain, asset, &total);
        total.asset = *asset;
        total.amount = vt_amount_add_or_max(total.amount, amount);
        vt_exit_total_save(x->store, chain, asset, &total);
    }
}

/* ---- balances and holds -------------------------------------------------- */

/* Only the asset ledger counts, because holds in the others describe funds that
 * lie in some account. */
static struct vt_amount held_amount(struct vt_exec *x,
                                    const struct vt_tx_exit *p,
                                    struct vt_view value)
{
    const struct vt_stored_entry entry = {VT_LEDGER_ASSET, value, &p->entry,
                                          &p->owner};
    struct vt_amount sum = {0, 0};
    struct vt_hash voucher;
    struct vt_holds holds;

    if (vt_exec_lacks(x, vt_missing_entry(entry.ledger, entry.value))) {
        return sum;
    }
    vt_moved_asset(&x->block.chain_id, &p->asset, &voucher);
    vt_entry_holds(&entry, &holds);
    for (size_t i = 0; i < holds.count; i++) {
        if (vt_hash_eq(&holds.items[i].asset, &voucher) &&
            vt_address_eq(&holds.items[i].beneficiary, &p->owner)) {
            sum = vt_amount_add_or_max(sum, holds.items[i].amount);
        }
    }
    return sum;
}

/* A hold of an unknown owner names the zero address, which is also the burn
 * address. It may therefore claim only its own balance. */
static int names_an_owner(const struct vt_exec *x, const struct vt_tx_exit *p)
{
    static const struct vt_address nobody;
    struct vt_hash voucher;
    struct vt_hash key;

    vt_moved_asset(&x->block.chain_id, &p->asset, &voucher);
    vt_balance_key(&nobody, &voucher, &key);
    return !vt_address_eq(&p->owner, &nobody) || vt_hash_eq(&p->entry, &key);
}

uint32_t vt_exit_check_claim(struct vt_exec *x, const struct vt_tx_exit *p,
                             struct vt_amount *out)
{
    const int is_award = p->act == VT_EXIT_AWARD;
    struct vt_exit_payout payout;
    struct vt_exit_root root;
    struct vt_view value;
    uint32_t code;

    if (!vt_exit_is_closed(x, &p->chain, &root)) {
        return VT_TX_EXIT_EARLY;
    }
    code = vt_salt_read_proof(x, &root.state, &p->entry, p->proof,
                              VT_TX_EXIT_BAD_PROOF, &value);
    if (code != VT_TX_DONE) {
        return code;
    }
    *out = held_amount(x, p, value);
    if (vt_amount_is_zero(*out) || !names_an_owner(x, p)) {
        return VT_TX_EXIT_BAD_PROOF;
    }
    if (vt_exit_payout_load(x->store, &p->chain, &p->entry, &p->owner,
                            &p->asset, &payout)) {
        return VT_TX_EXIT_PAID;
    }
    code = vt_key_check_exit(x, &root.state, &p->owner, p->key_proof);
    if (code != (is_award ? VT_TX_EXIT_KEYLESS : VT_TX_DONE)) {
        return code == VT_TX_DONE ? VT_TX_EXIT_HAS_KEY : code;
    }
    code = is_award ? check_awardee(x, p) : VT_TX_DONE;
    if (code != VT_TX_DONE) {
        return code;
    }
    return is_released(x, &p->chain, &p->asset)
               ? VT_TX_EXIT_RELEASED
               : check_escrow(x, p, &root.state, *out);
}

uint32_t vt_exit_pay(struct vt_exec *x, const struct vt_tx_exit *p,
                     struct vt_amount amount)
{
    const struct vt_exit_payout payout = {
        x->block.height, p->act == VT_EXIT_AWARD ? p->to : p->owner};
    struct vt_reference reference;
    struct vt_address escrow;

    vt_exit_payout_save(x->store, &p->chain, &p->entry, &p->owner, &p->asset,
                        &payout);
    vt_exit_note_payout(x, &p->chain, &p->asset, amount);
    vt_moved_escrow(&p->chain, &escrow);
    return vt_bank_send(x, &escrow, &payout.to, &p->asset, amount, NULL,
                        vt_exit_cause(x, p, &reference));
}

/* ---- what no proof has claimed ------------------------------------------- */

/* One release for each recipient and asset, so that repeated votes pay once. */
uint32_t vt_exit_check_release(struct vt_exec *x, const struct vt_tx_exit *p)
{
    const uint32_t code = check_awardee(x, p);
    struct vt_exit_payout payout;

    if (vt_amount_is_zero(p->amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (vt_exit_payout_load(x->store, &p->chain, &p->entry, &p->to, &p->asset,
                            &payout)) {
        return VT_TX_EXIT_PAID;
    }
    return code != VT_TX_DONE ? code : check_escrow(x, p, NULL, p->amount);
}

uint32_t vt_exit_release(struct vt_exec *x, const struct vt_tx_exit *p)
{
    struct vt_tx_exit as_claim = *p;
    struct vt_exit_total total;

    vt_exit_total_load(x->store, &p->chain, &p->asset, &total);
    total.is_released = 1;
    vt_exit_total_save(x->store, &p->chain, &p->asset, &total);
    as_claim.owner = p->to;
    return vt_exit_pay(x, &as_claim, p->amount);
}
