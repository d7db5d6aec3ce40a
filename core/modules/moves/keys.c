/* SPDX-License-Identifier: Apache-2.0
 *
 * keys.c - see keys.h.
 *
 * The `moved` entry and the claim have released formats. A transfer that names
 * a key is therefore stored a second time, with that key, and its claim proves
 * this copy. Older rules refuse the flag that both carry.
 */
#include "modules/moves/keys.h"

#include "base/bytes.h"
#include "modules/bank/controls.h"

#define OFFICERS_MAX 5u /* the issuer, and one for each control */

/* A key signs its own acceptance, so nobody else can give it an account. */
static void move_key_account(struct vt_exec *x,
                             const struct vt_address *account,
                             const struct vt_address *old,
                             const struct vt_address *key)
{
    struct vt_address known;

    if (vt_key_account_load(x->store, old, &known) &&
        vt_address_eq(&known, account)) {
        vt_key_account_delete(x->store, old);
    }
    if (!vt_address_eq(key, account) &&
        !vt_key_account_load(x->store, key, &known)) {
        vt_key_account_save(x->store, key, account);
    }
}

/* The burn address marks a new contract, which has had no key. */
static void count_change(struct vt_exec *x, const struct vt_address *account,
                         const struct vt_address *key)
{
    struct vt_address old;
    uint64_t changes;

    if (!vt_ruling_key_load(x->store, account, &old)) {
        old = *account;
    }
    if (vt_address_eq(key, &old) ||
        vt_address_eq(key, &vt_address_black_hole)) {
        return;
    }
    vt_key_changes_load(x->store, account, &changes);
    vt_key_changes_save(x->store, account, changes + 1);
    vt_exec_end_grants(x, account);
    move_key_account(x, account, &old, key);
}

void vt_moves_note_key(struct vt_exec *x, const struct vt_address *account,
                       const struct vt_address *key)
{
    if (x->rules->version >= VT_RULES_GRANTS_END) {
        count_change(x, account, key);
    }
    vt_ruling_key_save(x->store, account, key);
    vt_accepted_key_save(x->store, account, key, x->block.height);
}

static int rules_here(struct vt_exec *x, const struct vt_address *account,
                      const struct vt_address *key)
{
    struct vt_address here;

    return vt_address_eq(
        key, vt_ruling_key_load(x->store, account, &here) ? &here : account);
}

int vt_key_has_ruled(struct vt_exec *x, const struct vt_address *account,
                     const struct vt_address *key)
{
    uint64_t height;

    return rules_here(x, account, key) ||
           vt_accepted_key_load(x->store, account, key, &height);
}

/* ---- transfers ----------------------------------------------------------- */

void vt_key_bind_move(struct vt_exec *x, const struct vt_tx_move *p,
                      uint64_t number, struct vt_moved *moved)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    const struct vt_address to =
        x->rules->version < VT_RULES_ADDRESSES
            ? p->to
            : vt_address_signer(x->rules, x->store, &p->to);
    struct vt_keyed_move keyed;

    if (x->rules->version < VT_RULES_KEYED_MOVES ||
        p->act == VT_MOVE_SEND_ANY_KEY ||
        !vt_ruling_key_load(x->store, &to, &keyed.key)) {
        return;
    }
    moved->to = to;
    moved->flags |= VT_MOVED_KEYED;
    (void)vt_store_fail(x->store, vt_moved_encode(moved, &bytes));
    keyed.transfer = vt_buf_view(&bytes);
    vt_keyed_move_save(x->store, &p->chain, number, &keyed);
    vt_buf_fini(&bytes);
}

void vt_moved_claim_key(const struct vt_state *state,
                        const struct vt_hash *chain, uint64_t number,
                        struct vt_hash *out)
{
    struct vt_keyed_move keyed;

    (vt_keyed_move_get(state, chain, number, &keyed) == VT_OK
         ? vt_keyed_move_key
         : vt_moved_key)(chain, number, out);
}

int vt_is_proven(const struct vt_hash *root, const struct vt_hash *key,
                 struct vt_view proof, struct vt_view *out)
{
    int is_present = 0;

    return vt_state_check_proof(root, VT_LEDGER_LOG, key, proof, &is_present,
                                out) == VT_OK &&
           is_present;
}

static int proves_keyed(const struct vt_hash *root, const struct vt_hash *own,
                        const struct vt_tx_move *claim,
                        struct vt_keyed_move *out)
{
    struct vt_view value;
    struct vt_hash key;

    vt_keyed_move_key(own, claim->number, &key);
    return vt_is_proven(root, &key, claim->proof, &value) &&
           vt_keyed_move_decode(value, out) == VT_OK;
}

vt_status vt_moved_claimed(const struct vt_hash *root,
                           const struct vt_hash *own,
                           const struct vt_tx_move *claim, struct vt_moved *out)
{
    struct vt_keyed_move keyed;
    struct vt_view value;
    struct vt_hash key;

    vt_moved_key(own, claim->number, &key);
    if (vt_is_proven(root, &key, claim->proof, &value)) {
        return vt_moved_decode(value, out);
    }
    return proves_keyed(root, own, claim, &keyed) &&
                   vt_moved_decode(keyed.transfer, out) == VT_OK &&
                   (out->flags & VT_MOVED_KEYED) != 0
               ? VT_OK
               : VT_E_CORRUPT;
}

uint32_t vt_key_check_arrival(struct vt_exec *x, const struct vt_hash *root,
                              const struct vt_tx_move *claim,
                              const struct vt_moved *moved)
{
    struct vt_keyed_move keyed;

    if ((moved->flags & VT_MOVED_KEYED) == 0) {
        return VT_TX_DONE;
    }
    if (!proves_keyed(root, &x->block.chain_id, claim, &keyed)) {
        return VT_TX_BAD_PROOF;
    }
    /* The next key may have come here before the transfer. */
    if (x->rules->version >= VT_RULES_DECISIONS &&
        vt_key_has_ruled(x, &moved->to, &keyed.key)) {
        return VT_TX_DONE;
    }
    return rules_here(x, &moved->to, &keyed.key) ? VT_TX_DONE : VT_TX_OTHER_KEY;
}

/* ---- roles and exits ----------------------------------------------------- */

enum finding { UNPROVEN, NEVER_REPLACED, REPLACED };

static enum finding read_key(const struct vt_hash *root,
                             const struct vt_address *account,
                             struct vt_view proof, struct vt_address *out)
{
    struct vt_view value;
    struct vt_hash key;
    int is_present = 0;

    vt_ruling_key_key(account, &key);
    if (vt_state_check_proof(root, VT_LEDGER_LOG, &key, proof, &is_present,
                             &value) != VT_OK ||
        (is_present && vt_ruling_key_decode(value, out) != VT_OK)) {
        return UNPROVEN;
    }
    return is_present ? REPLACED : NEVER_REPLACED;
}

vt_status vt_ruling_key_prove(const struct vt_state *state,
                              const struct vt_address *account,
                              struct vt_buf *out)
{
    struct vt_hash key;

    vt_ruling_key_key(account, &key);
    return vt_state_prove(state, VT_LEDGER_LOG, &key, out);
}

vt_status vt_officer_keys_prove(const struct vt_state *state,
                                const struct vt_hash *asset, struct vt_buf *out)
{
    struct vt_address officers[OFFICERS_MAX];
    struct vt_asset_controls c = {0};
    vt_status status = VT_OK;
    uint32_t count = 0;

    (void)vt_asset_controls_get(state, asset, &c);
    officers[count++] = c.issuer;
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        officers[count] = vt_controls_role(&c, control);
        if (vt_address_find(officers, count, &officers[count]) == UINT32_MAX) {
            count++;
        }
    }
    for (uint32_t i = 0; i < count && status == VT_OK; i++) {
        struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);

        status = vt_ruling_key_prove(state, &officers[i], &proof);
        (void)vt_buf_put_var(out, vt_buf_view(&proof));
        vt_buf_fini(&proof);
    }
    return status != VT_OK ? status : out->failed;
}

uint32_t vt_key_check_officer(struct vt_exec *x, const struct vt_hash *root,
                              const struct vt_address *account,
                              struct vt_view proofs)
{
    enum finding finding = UNPROVEN;
    struct vt_address key;
    struct vt_rd rd;

    vt_rd_init(&rd, proofs);
    for (uint32_t i = 0; i < OFFICERS_MAX && finding == UNPROVEN; i++) {
        finding =
            read_key(root, account, vt_rd_var(&rd, VT_MOVE_PROOF_MAX), &key);
    }
    if (finding == UNPROVEN) {
        return VT_TX_BAD_PROOF;
    }
    /* A contract cannot use a role, so one that is parked there does no harm.
     */
    return finding == NEVER_REPLACED ||
                   vt_address_eq(&key, &vt_address_black_hole) ||
                   rules_here(x, account, &key)
               ? VT_TX_DONE
               : VT_TX_OFFICER_KEY;
}

/* An address of scheme 0 has no key, and names another contract here than
 * there. */
static int is_keyless(struct vt_exec *x, const struct vt_address *address)
{
    return address->b[0] == 0 || vt_exec_check_signer(x, address) != VT_TX_DONE;
}

/* The exit root never changes, so the owner may have replaced that key here
 * since. It is enough that it has once ruled, as every original key has. */
uint32_t vt_key_check_exit(struct vt_exec *x, const struct vt_hash *root,
                           const struct vt_address *account,
                           struct vt_view proof)
{
    enum finding finding;
    struct vt_address key;

    if (is_keyless(x, account)) {
        return VT_TX_EXIT_KEYLESS;
    }
    finding = read_key(root, account, proof, &key);
    if (finding == UNPROVEN) {
        return VT_TX_EXIT_KEY_UNPROVEN;
    }
    if (finding == REPLACED && vt_address_eq(&key, &vt_address_black_hole)) {
        return VT_TX_EXIT_KEYLESS;
    }
    if (finding == NEVER_REPLACED || vt_address_eq(&key, account) ||
        vt_key_has_ruled(x, account, &key)) {
        return VT_TX_DONE;
    }
    return is_keyless(x, &key) ? VT_TX_EXIT_KEYLESS : VT_TX_EXIT_OTHER_KEY;
}
