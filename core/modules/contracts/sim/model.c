/* SPDX-License-Identifier: Apache-2.0
 *
 * model.c - contracts and their users' deposits in the model of the ledger
 * simulation.
 */
#include "modules/contracts/sim/model.h"

#include <stdlib.h>

struct vt_tills *vt_tills_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_contracts_sim);
}

struct vt_till *vt_till_find(struct vt_lsim_chain *c,
                             const struct vt_address *address)
{
    struct vt_tills *m = vt_tills_of(c);

    for (uint32_t i = 0; i < m->count; i++) {
        if (vt_address_eq(&m->tills[i].address, address)) {
            return &m->tills[i];
        }
    }
    return NULL;
}

int vt_till_is_stopped(struct vt_lsim_chain *c,
                       const struct vt_address *address)
{
    const struct vt_till *till = vt_till_find(c, address);

    return till != NULL &&
           (till->is_paused || till->is_frozen || till->is_retired);
}

/* Returns NULL unless the till, the user and the asset are known. */
static uint64_t *deposit_of(struct vt_lsim_chain *c, struct vt_till *till,
                            const struct vt_address *user,
                            const struct vt_hash *id)
{
    const uint32_t index = vt_address_find(c->actors, VT_LSIM_USERS, user);
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, id);

    return till == NULL || index == UINT32_MAX || asset == NULL
               ? NULL
               : &till->deposits[index][asset - c->assets];
}

/* ---- predictions --------------------------------------------------------- */

static void predict_deploy(struct vt_lsim_chain *c,
                           const struct vt_lsim_outcome *o)
{
    struct vt_tills *m = vt_tills_of(c);
    struct vt_till *till = &m->tills[m->count++];

    till->address = vt_tx_invoke_target(o->tx, o->payload);
    till->owner = vt_address_find(c->actors, VT_LSIM_USERS, &o->tx->sender);
    vt_lsim_add_account(
        c, &till->address,
        vt_lsim_text(c, "%s's till", vt_lsim_account_name(c, &o->tx->sender)));
}

/* Returns the next text between apostrophes, as a text of vt_lsim_text(). */
static const char *take_quoted(struct vt_lsim_chain *c, const char **rest)
{
    const char *start = strchr(*rest, '\'') + 1;
    const size_t len = strcspn(start, "'");

    *rest = start + len + 1;
    return vt_lsim_text(c, "%.*s", (int)len, start);
}

/* Only the generators write requests, so they are well formed. */
static void predict_request(struct vt_lsim_chain *c, struct vt_till *till,
                            const struct vt_address *caller,
                            struct vt_view input)
{
    const char *text =
        vt_lsim_text(c, "%.*s", (int)input.len, (const char *)input.ptr);

    if (strstr(text, "\"" VT_TILL_SCHEDULE "[") != NULL) {
        vt_lsim_may_spend(c, &till->address, &vt_asset_gas,
                          strtoull(strrchr(text, ',') + 1, NULL, 10) +
                              VT_TILL_LOAD_GAS_MAX);
    } else if (strstr(text, "\"" VT_TILL_TRANSFER "[") != NULL) {
        struct vt_address to;
        struct vt_hash asset;
        uint64_t amount;
        uint64_t arrived;

        (void)vt_address_parse(take_quoted(c, &text), &to, NULL);
        amount = strtoull(take_quoted(c, &text), NULL, 10);
        (void)vt_hex_decode(take_quoted(c, &text), 2 * sizeof asset.b, asset.b,
                            sizeof asset.b);
        arrived = vt_lsim_pay(c, &till->address, &to, &asset, amount);
        if (vt_lsim_account_name(c, &to) == NULL) {
            till->undelivered[vt_lsim_find_asset(c, &asset) - c->assets] +=
                arrived;
            to = *caller;
        }
        *deposit_of(c, till, &to, &asset) -= amount;
    }
}

static void predict_call(struct vt_lsim_chain *c,
                         const struct vt_address *caller,
                         const struct vt_tx_invoke *p)
{
    struct vt_till *till = vt_till_find(c, &p->contract);
    uint64_t *held = deposit_of(c, till, caller, &p->asset);
    const uint64_t arrived =
        vt_lsim_pay(c, caller, &p->contract, &p->asset, p->amount.lo);

    if (till == NULL || vt_till_is_stopped(c, &p->contract)) {
        vt_lsim_violation(c,
                          "stopped contract ran: one on %s that is missing, "
                          "paused or retired",
                          c->name);
        return;
    }
    if (held != NULL) {
        *held += arrived;
    }
    predict_request(c, till, caller, p->input);
}

/* Returns NULL after a violation. */
static struct vt_till *owned_till(struct vt_lsim_chain *c,
                                  const struct vt_address *address,
                                  const struct vt_tx *tx)
{
    struct vt_till *till = vt_till_find(c, address);

    if (till == NULL || till->is_immutable ||
        !vt_address_eq(&c->actors[till->owner], &tx->sender)) {
        vt_lsim_violation(
            c, "unauthorised: a stranger changed a contract on %s", c->name);
        return NULL;
    }
    return till;
}

/* The manual cancels the orders and gives all balances to the owner, so the
 * depositors' claims become the owner's, which check_till() reports. */
static void predict_retire(struct vt_lsim_chain *c, struct vt_till *till,
                           const struct vt_hash *other)
{
    const struct vt_hash *assets[] = {&vt_asset_token, &vt_asset_gas, other};

    till->is_retired = 1;
    memset(till->deposits, 0, sizeof till->deposits);
    for (size_t i = 0; i < 3; i++) {
        (void)vt_lsim_pay(c, &till->address, &c->actors[till->owner], assets[i],
                          vt_lsim_funds(c, &till->address, assets[i]));
    }
}

static void predict_manage(struct vt_lsim_chain *c, const struct vt_tx *tx,
                           const struct vt_tx_manage *p)
{
    struct vt_till *till = p->as_governor ? vt_till_find(c, &p->contract)
                                          : owned_till(c, &p->contract, tx);

    if (till == NULL) {
        return;
    }
    if (p->act == VT_MANAGE_RETIRE) {
        predict_retire(c, till, &p->asset);
    } else if (!p->as_governor) {
        till->is_paused = p->act == VT_MANAGE_PAUSE;
    } else if (vt_lsim_tally_governors(c, tx,
                                       vt_till_address_text(c, &p->contract))) {
        till->is_frozen = p->act == VT_MANAGE_PAUSE;
    }
}

static void predict_contract(struct vt_lsim_chain *c, const struct vt_tx *tx,
                             const struct vt_tx_contract *p)
{
    if (p->act == VT_CONTRACT_CALL) {
        predict_call(c, &tx->sender,
                     &(struct vt_tx_invoke){.contract = p->contract,
                                            .amount = p->value,
                                            .input = p->input});
    } else if (owned_till(c, &p->contract, tx) != NULL) {
        vt_till_find(c, &p->contract)->is_immutable = 1;
    }
}

int vt_till_is_immutable(struct vt_lsim_chain *c,
                         const struct vt_address *address)
{
    const struct vt_till *till = vt_till_find(c, address);

    return till != NULL && till->is_immutable;
}

static void predict_control(struct vt_lsim_chain *c, const struct vt_tx *tx,
                            const struct vt_tx_timer_control *p)
{
    if (p->act == VT_TIMER_RETRY) {
        vt_lsim_may_spend(c, &tx->sender, &vt_asset_gas, p->fee_max.lo);
    } else {
        (void)owned_till(c, &p->contract, tx);
    }
}

void vt_tills_predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const struct vt_tx_invoke *p = o->payload;

    if (vt_relay_predict(c, o) || vt_book_predict(c, o)) {
        return;
    }
    if (o->kind == VT_TX_MANAGE) {
        predict_manage(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_TIMER_CONTROL) {
        predict_control(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_CONTRACT_AWARD) {
        vt_till_predict_award(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_ASSET_CLAWBACK) {
        vt_till_predict_clawback(c, o->payload);
    } else if (o->kind == VT_TX_CONTRACT) {
        predict_contract(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_INVOKE && p->act == VT_INVOKE_DEPLOY) {
        predict_deploy(c, o);
    } else if (o->kind == VT_TX_INVOKE && p->act == VT_INVOKE_UPGRADE) {
        (void)owned_till(c, &p->contract, o->tx);
    } else if (o->kind == VT_TX_INVOKE && p->contract.b[0] == 0) {
        predict_call(c, &o->tx->sender, p);
    }
}

/* ---- addresses ----------------------------------------------------------- */

/* A till declares nothing, so it takes only its owner's payments and, once one
 * of its timers has run, the gas asset. */
enum vt_lsim_payee vt_tills_judge_payee(struct vt_lsim_chain *c,
                                        const struct vt_lsim_payment *payment)
{
    const struct vt_till *till = vt_till_find(c, &payment->to);
    struct vt_last_timer timer;

    if (till == NULL || till->is_retired) {
        return till == NULL ? VT_PAYEE_UNKNOWN : VT_PAYEE_DECLINES;
    }
    return (!till->is_immutable &&
            vt_address_eq(&payment->from, &c->actors[till->owner])) ||
                   (vt_hash_eq(&payment->asset, &vt_asset_gas) &&
                    vt_last_timer_load(c->store, &till->address, &timer))
               ? VT_PAYEE_ACCEPTS
               : VT_PAYEE_DECLINES;
}

/* A contract's code or its last owner can pay out all that it has, and the
 * governors can award what it has paid to nobody. */
bool vt_tills_has_exit(struct vt_lsim_chain *c,
                       const struct vt_address *address,
                       const struct vt_hash *id, uint64_t balance)
{
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, id);
    const struct vt_tills *m = vt_tills_of(c);
    uint64_t undelivered = 0;

    for (uint32_t i = 0; asset != NULL && i < m->count; i++) {
        undelivered += m->tills[i].undelivered[asset - c->assets];
    }
    return vt_till_find(c, address) != NULL ||
           vt_address_find(m->paid_books, m->paid_book_count, address) !=
               UINT32_MAX ||
           (vt_address_eq(address, &vt_till_nobody) && balance <= undelivered);
}

/* ---- checks -------------------------------------------------------------- */

static void check_till(struct vt_lsim_chain *c, struct vt_till *till)
{
    const char *name = vt_lsim_account_name(c, &till->address);
    const char *kind = till->is_immutable && till->is_paused
                           ? "a paused, immutable contract"
                           : "a contract";
    struct vt_last_timer timer;
    struct vt_deployment d;

    vt_deployment_load(c->store, &till->address, &d);
    if (d.paused_by_governors != till->is_frozen) {
        vt_lsim_violation(c,
                          "votes on a pause erased: the majority on %s chose "
                          "to %s %s, without effect",
                          c->name, till->is_frozen ? "pause" : "resume", name);
    }
    if (vt_last_timer_load(c->store, &till->address, &timer) &&
        timer.id != till->last_timer) {
        till->last_timer = timer.id;
        vt_lsim_count_timers(c, VT_TX_WAKE, timer.outcome == VT_OUT_DONE);
    }
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        for (uint32_t i = 0; i < c->asset_count; i++) {
            vt_lsim_debt(
                c, (struct vt_lsim_claim){c->actors[user], c->assets[i].id,
                                          till->deposits[user][i],
                                          c->is_closed ? c->fate : kind, name});
        }
    }
    for (uint32_t i = 0; till->is_retired && i < c->asset_count; i++) {
        struct vt_amount left;

        (void)vt_balance_get(c->store->parent, &till->address, &c->assets[i].id,
                             &left);
        vt_lsim_debt(c,
                     (struct vt_lsim_claim){
                         c->actors[till->owner], c->assets[i].id, left.lo,
                         c->is_closed ? c->fate : "a retired contract", name});
    }
}

void vt_tills_check(struct vt_lsim_chain *c)
{
    vt_relay_check(c);
    for (uint32_t i = 0; i < vt_tills_of(c)->count; i++) {
        check_till(c, &vt_tills_of(c)->tills[i]);
        vt_till_check_undelivered(c, &vt_tills_of(c)->tills[i]);
    }
}
