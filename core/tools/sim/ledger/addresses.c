/* SPDX-License-Identifier: Apache-2.0
 *
 * addresses.c - checks that every balance can be spent or has an exit, and that
 * only an address with a key gets a role.
 *
 * It never asks the ledger what an address is. An address has a key only if the
 * simulation holds that key, and an exit only if a part's model says so.
 */
#include "sim/ledger/world.h"

#include "ledger/posting.h"
#include "modules/bank/bank.h"

#include <inttypes.h>

#define CREDITS_MAX 65536u

struct credit {
    struct vt_address address;
    struct vt_hash asset;
};
static_assert(sizeof(struct credit) == VT_ADDRESS_LEN + VT_HASH_LEN);

/* ---- what an address is -------------------------------------------------- */

static bool is_actor_or_node(const struct lsim_chain *c,
                             const struct vt_address *address)
{
    return vt_address_find(c->shown.actors, VT_LSIM_ACTORS, address) !=
               UINT32_MAX ||
           vt_address_find(c->node_accounts, c->shown.nodes, address) !=
               UINT32_MAX;
}

enum vt_lsim_payee vt_lsim_judge_payee(struct vt_lsim_chain *c,
                                       struct vt_lsim_payment payment)
{
    enum vt_lsim_payee payee = VT_PAYEE_UNKNOWN;

    if (is_actor_or_node(vt_lsim_inside(c), &payment.to)) {
        return VT_PAYEE_HAS_KEY;
    }
    if (vt_address_eq(&payment.to, &vt_address_black_hole)) {
        return VT_PAYEE_ACCEPTS;
    }
    for (size_t i = 0; vt_lsim_parts[i] != NULL && payee == VT_PAYEE_UNKNOWN;
         i++) {
        if (vt_lsim_parts[i]->judge_payee != NULL) {
            payee = vt_lsim_parts[i]->judge_payee(c, &payment);
        }
    }
    return payee;
}

bool vt_lsim_has_key(struct vt_lsim_chain *c, const struct vt_address *address)
{
    return vt_lsim_judge_payee(c, (struct vt_lsim_payment){.to = *address}) ==
           VT_PAYEE_HAS_KEY;
}

static const char *name_of(struct vt_lsim_chain *c,
                           const struct vt_address *address)
{
    const char *name = vt_lsim_account_name(c, address);
    char digits[2 * VT_ADDRESS_LEN + 1];

    vt_hex_encode(address->b, VT_ADDRESS_LEN, digits);
    return name != NULL ? name : vt_lsim_text(c, "%s", digits);
}

struct vt_address vt_lsim_any_address(struct vt_lsim_chain *c, const char *name)
{
    const char *kind = vt_lsim_word(c, name);
    struct vt_address address = c->actors[VT_ALICE];

    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        if (vt_lsim_parts[i]->make_address != NULL &&
            vt_lsim_parts[i]->make_address(c, kind, &address)) {
            return address;
        }
    }
    if (strcmp(kind, "burn") == 0) {
        return vt_address_black_hole;
    }
    /* A kind whose module is left out becomes a contract that does not exist.
     */
    address.b[0] = strcmp(kind, "no-scheme") == 0  ? UINT8_MAX
                   : strcmp(kind, "unlisted") == 0 ? VT_SCHEME_P256
                                                   : 0;
    return address;
}

/* ---- the invariants ------------------------------------------------------ */

void vt_lsim_check_role(struct vt_lsim_chain *c,
                        const struct vt_address *address, const char *role)
{
    if (!vt_lsim_has_key(c, address)) {
        vt_lsim_violation(c, "role without a key: %s is %s on %s",
                          name_of(c, address), role, c->name);
    }
}

void vt_lsim_check_payment(struct vt_lsim_chain *c,
                           struct vt_lsim_payment payment)
{
    if (vt_lsim_judge_payee(c, payment) == VT_PAYEE_DECLINES) {
        vt_lsim_violation(c,
                          "stranded balance: %s on %s has taken a plain "
                          "payment of %s that it cannot pass on",
                          name_of(c, &payment.to), c->name,
                          vt_lsim_asset_name(c, &payment.asset));
    }
}

/* The state's keys are hashes, so only the postings show who has a balance. I15
 * checks that they are complete. */
void vt_lsim_note_credits(struct lsim_chain *c, struct vt_view postings)
{
    static const uint8_t seed[16];
    struct vt_posting posting;

    if (c->credits == NULL) {
        c->credits = vt_map_new(sizeof(struct credit), CREDITS_MAX, seed);
    }
    while (vt_posting_take(&postings, &posting)) {
        const struct credit credit = {posting.to.address, posting.asset};
        void *old;

        if (posting.to.kind == VT_PARTY_ADDRESS &&
            !is_actor_or_node(c, &credit.address) &&
            (c->credits == NULL ||
             vt_map_put(c->credits, &credit, c, &old) != VT_OK)) {
            c->world->failed = VT_E_LIMIT;
        }
    }
}

static bool has_way_out(struct vt_lsim_chain *c, const struct credit *credit,
                        uint64_t balance)
{
    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        if (vt_lsim_parts[i]->has_exit != NULL &&
            vt_lsim_parts[i]->has_exit(c, &credit->address, &credit->asset,
                                       balance)) {
            return true;
        }
    }
    return vt_lsim_has_key(c, &credit->address) ||
           vt_address_eq(&credit->address, &vt_address_black_hole);
}

void vt_lsim_check_balances(struct lsim_chain *c)
{
    size_t position = 0;
    const void *key;
    void *value;

    while (c->credits != NULL &&
           vt_map_next(c->credits, &position, &key, &value)) {
        const struct credit *credit = key;
        struct vt_amount balance;

        (void)vt_balance_get(c->state, &credit->address, &credit->asset,
                             &balance);
        if (balance.lo > 0 && !has_way_out(&c->shown, credit, balance.lo)) {
            vt_lsim_violation(
                &c->shown,
                "stranded balance: nobody can spend the %" PRIu64
                " %s of %s on %s",
                balance.lo, vt_lsim_asset_name(&c->shown, &credit->asset),
                name_of(&c->shown, &credit->address), c->shown.name);
        }
    }
}
