/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - keys in the ledger simulation. An actor's key also serves as the new
 * or limited key of other accounts. Clients sign with an account's current key,
 * so the other parts go on using rotated accounts, and nothing needs a drain.
 */
#include "modules/accounts/sim/part.h"

#include "modules/accounts/accounts.h"
#include "modules/moves/sim/part.h"
#include "modules/permissions/sim/part.h"
#include "sim/parts.h"

#define DELAY_MS 2000u
#define HOUR_MS 3600000u
#define FEE_BUDGET 100000u

struct allowance {
    uint64_t token, gas, expires_ms;
};

struct owner {
    struct vt_address key, offered, approved;
    uint64_t due_ms; /* of the approved key */
    struct allowance limited[VT_LSIM_ACTORS];
};

struct model {
    struct owner owners[VT_LSIM_ACTORS];
    struct vt_address former_keys[VT_LSIM_ACTORS]; /* zero before a rotation */
};

static uint32_t actor_of(struct vt_lsim_chain *c, const struct vt_address *a)
{
    return vt_address_find(c->actors, VT_LSIM_ACTORS, a);
}

static void accept_as(struct vt_lsim_chain *c, enum vt_lsim_actor account,
                      enum vt_lsim_actor key)
{
    (void)vt_lsim_send_by(c, account, key, VT_TX_KEY_ACCEPT, &c->actors[key]);
}

static void offer_key(struct vt_lsim_chain *c)
{
    const struct vt_address key = vt_lsim_address(c, "key");

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_KEY_OFFER, &key);
}

static void rotate(struct vt_lsim_chain *c)
{
    offer_key(c);
    accept_as(c, vt_lsim_user(c, "by"), vt_lsim_user(c, "key"));
}

/* Bob guards every account. */
static struct vt_tx_guardians_set guardians(struct vt_lsim_chain *c)
{
    return (struct vt_tx_guardians_set){
        .threshold = 1,
        .delay_ms = DELAY_MS,
        .guardians = vt_view_of(&c->actors[VT_BOB], VT_ADDRESS_LEN),
        .count = 1};
}

static void set_guardians(struct vt_lsim_chain *c)
{
    const struct vt_tx_guardians_set p = guardians(c);

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_GUARDIANS_SET, &p);
}

static void name_guardian(struct vt_lsim_chain *c)
{
    const struct vt_address guardian = vt_lsim_any_address(c, "to");
    struct vt_tx_guardians_set p = guardians(c);

    p.guardians = vt_view_of(&guardian, VT_ADDRESS_LEN);
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_GUARDIANS_SET, &p);
}

/* Returns the key that the account has replaced last, after a rotation on the
 * parent if there was none. */
static enum vt_lsim_actor former_key(struct vt_lsim_chain *c,
                                     enum vt_lsim_actor account)
{
    struct vt_lsim_chain *parent = vt_lsim_chain_at(c, 0);
    const struct model *m = vt_lsim_data(parent, &vt_accounts_sim);
    const struct vt_address *former = &m->former_keys[account];

    if (vt_key_is_none(former)) {
        (void)vt_lsim_send(parent, account, VT_TX_KEY_OFFER,
                           &c->actors[VT_FRANK]);
        accept_as(parent, account, VT_FRANK);
    }
    return vt_key_is_none(former) ? account
                                  : (enum vt_lsim_actor)actor_of(c, former);
}

static bool make_address(struct vt_lsim_chain *c, const char *kind,
                         struct vt_address *out)
{
    if (strcmp(kind, "rotated") != 0) {
        return false;
    }
    (void)former_key(c, VT_DAVE);
    *out = c->actors[VT_DAVE];
    return true;
}

static void start_recovery(struct vt_lsim_chain *c)
{
    const struct vt_tx_guardians_set set = guardians(c);
    const struct vt_tx_recovery_approve p = {vt_lsim_address(c, "by"),
                                             vt_lsim_address(c, "key")};

    (void)vt_lsim_send(c, vt_lsim_user(c, "by"), VT_TX_GUARDIANS_SET, &set);
    (void)vt_lsim_offer(c, VT_BOB, VT_TX_RECOVERY_APPROVE, &p);
}

static void recover(struct vt_lsim_chain *c)
{
    start_recovery(c);
    (void)vt_lsim_wait(c, vt_lsim_is(c, "wait", "yes") ? DELAY_MS : 0);
    accept_as(c, vt_lsim_user(c, "by"), vt_lsim_user(c, "key"));
}

static void object(struct vt_lsim_chain *c)
{
    start_recovery(c);
    (void)vt_lsim_send(c, vt_lsim_user(c, "by"), VT_TX_RECOVERY_CANCEL,
                       &vt_address_black_hole);
    (void)vt_lsim_wait(c, DELAY_MS);
    accept_as(c, vt_lsim_user(c, "by"), vt_lsim_user(c, "key"));
}

static void pay_with(struct vt_lsim_chain *c, enum vt_lsim_actor key)
{
    const struct vt_tx_transfer p = {.to = c->actors[VT_ALICE],
                                     .amount = vt_amount_u64(40)};

    (void)vt_lsim_send_by(c, vt_lsim_user(c, "by"), key, VT_TX_TRANSFER, &p);
}

static void use_old_key(struct vt_lsim_chain *c)
{
    pay_with(c, former_key(c, vt_lsim_user(c, "by")));
}

static void grant(struct vt_lsim_chain *c)
{
    const struct vt_tx_key_limit p = {
        .key = vt_lsim_address(c, "key"),
        .expires_ms = vt_lsim_now_ms(c) + vt_lsim_number(c, "ms"),
        .budgets = {{vt_asset_token, vt_amount_u64(100)},
                    {vt_asset_gas, vt_amount_u64(FEE_BUDGET)}},
        .count = 2};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_KEY_LIMIT, &p);
}

/* Two payments fit into the budget, and the third does not. */
static void limit_key(struct vt_lsim_chain *c)
{
    grant(c);
    for (uint32_t i = 0; i < 3; i++) {
        pay_with(c, vt_lsim_user(c, "key"));
    }
}

/* The main chain ends a limited key on every chain. */
static void revoke_key(struct vt_lsim_chain *c)
{
    const struct vt_address key = vt_lsim_address(c, "key");

    grant(c);
    (void)vt_lsim_send(vt_lsim_is(c, "on", "main") ? vt_lsim_chain_at(c, 0) : c,
                       vt_lsim_user(c, "by"), VT_TX_KEY_REVOKE, &key);
    pay_with(c, vt_lsim_user(c, "key"));
}

/* Each defence works once. Its repetition is refused, as are the transactions
 * that would set up another. */
static void defend(struct vt_lsim_chain *c, uint16_t kind, const void *payload,
                   uint32_t code_of_setup)
{
    if (code_of_setup == VT_TX_DONE &&
        vt_lsim_send_excused(c, kind, payload) == VT_TX_DONE) {
        (void)vt_lsim_send(c, VT_DAVE, kind, payload);
    }
}

static void defend_while_excluded(struct vt_lsim_chain *c)
{
    const struct vt_address *erin = &c->actors[VT_ERIN];
    const struct vt_address *none = &vt_address_black_hole;
    const struct vt_tx_guardians_set set = guardians(c), removal = {0};
    const struct vt_tx_recovery_approve approval = {c->actors[VT_DAVE], *erin};
    const struct vt_tx_key_limit limit = {
        .key = c->actors[VT_FRANK],
        .expires_ms = vt_lsim_now_ms(c) + HOUR_MS,
        .budgets = {{vt_asset_gas, vt_amount_u64(FEE_BUDGET)}},
        .count = 1};
    const uint32_t limited = vt_lsim_send(c, VT_DAVE, VT_TX_KEY_LIMIT, &limit);
    const uint32_t offered = vt_lsim_send(c, VT_DAVE, VT_TX_KEY_OFFER, erin);
    const uint32_t guarded =
        vt_lsim_send(c, VT_DAVE, VT_TX_GUARDIANS_SET, &set);

    if (vt_lsim_exclude_dave(c)) {
        /* A defence may cost only the least fee. */
        (void)vt_lsim_send(c, VT_DAVE, VT_TX_KEY_REVOKE, &limit.key);
        c->pays_fee_min = 1;
        defend(c, VT_TX_KEY_REVOKE, &limit.key, limited);
        defend(c, VT_TX_KEY_OFFER, none, offered);
        defend(c, VT_TX_RECOVERY_CANCEL, none,
               vt_lsim_send(c, VT_BOB, VT_TX_RECOVERY_APPROVE, &approval));
        defend(c, VT_TX_GUARDIANS_SET, &removal, guarded);
        (void)vt_lsim_send(c, VT_DAVE, VT_TX_KEY_OFFER, erin);
        (void)vt_lsim_send(c, VT_DAVE, VT_TX_GUARDIANS_SET, &set);
        accept_as(c, VT_DAVE, VT_ERIN);
        c->pays_fee_min = 0;
    }
    vt_lsim_reopen(c);
}

/* The sole governor of a subchain keeps her key, for its recovery. */
#define WHO "by:carol|dave|dave key:user"

const struct vt_lsim_generator vt_key_offer_generators[] = {
    {"offer-key", WHO, .run = offer_key, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_key_accept_generators[] = {
    {"rotate-key", WHO, rotate, VT_ON_PARENT, 0},
    {"use-old-key", "by:carol|dave", .run = use_old_key},
    {0}};
const struct vt_lsim_generator vt_guardians_set_generators[] = {
    {"set-guardians", "by:user", .run = set_guardians, .rarity = 1},
    {"name-guardian", "by:user to:" VT_LSIM_ANY_ADDRESS, name_guardian,
     VT_ON_PARENT, 2},
    {0}};
const struct vt_lsim_generator vt_recovery_approve_generators[] = {
    {"recover-account", "by:dave key:user wait:yes|yes|no", recover,
     VT_ON_PARENT, 1},
    {0}};
const struct vt_lsim_generator vt_recovery_cancel_generators[] = {
    {"object-to-recovery", "by:dave key:user", object, VT_ON_PARENT, 1},
    {"defend-while-excluded", "", defend_while_excluded, VT_ON_PARENT, 6},
    {0}};
const struct vt_lsim_generator vt_key_limit_generators[] = {
    {"limit-key", WHO " ms:600000|600000|300", .run = limit_key}, {0}};
const struct vt_lsim_generator vt_key_revoke_generators[] = {
    {"revoke-key", WHO " ms:600000 on:here|main", .run = revoke_key,
     .rarity = 1},
    {0}};

static int may_accept(const struct owner *o, const struct vt_address *key)
{
    return vt_address_eq(key, &o->offered) || vt_address_eq(key, &o->approved);
}

static void charge(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o,
                   struct allowance *a)
{
    const struct vt_tx_transfer *p = o->payload;
    const uint64_t amount = o->kind == VT_TX_TRANSFER ? p->amount.lo : 0;

    if (c->time_ms > a->expires_ms || amount > a->token ||
        o->receipt->fee.lo > a->gas) {
        vt_lsim_violation(c, "unauthorised: a key has signed for %s on %s",
                          vt_lsim_account_name(c, &o->tx->sender), c->name);
        return;
    }
    a->token -= amount;
    a->gas -= o->receipt->fee.lo;
}

static void check_signer(struct vt_lsim_chain *c,
                         const struct vt_lsim_outcome *o, struct owner *owner)
{
    const struct vt_tx *tx = o->tx;

    if (!vt_address_eq(&tx->signer, &owner->key) &&
        (tx->kind != VT_TX_KEY_ACCEPT || !may_accept(owner, &tx->signer))) {
        charge(c, o, &owner->limited[actor_of(c, &tx->signer)]);
    }
}

static void check_offer(struct vt_lsim_chain *c, const struct owner *owner,
                        const struct vt_address *key)
{
    const int is_due =
        vt_address_eq(key, &owner->approved) && c->time_ms >= owner->due_ms;

    if (!is_due && !vt_address_eq(key, &owner->offered)) {
        vt_lsim_violation(c, "unauthorised: an early recovery on %s", c->name);
    }
}

void vt_accounts_sim_replace_key(struct vt_lsim_chain *c,
                                 const struct vt_address *account,
                                 const struct vt_address *key)
{
    struct model *m = vt_lsim_data(c, &vt_accounts_sim);

    m->owners[actor_of(c, account)] = (struct owner){.key = *key};
    vt_moves_sim_note_key(c, account, key);
}

void vt_accounts_sim_end_key(struct vt_lsim_chain *c,
                             const struct vt_address *account,
                             const struct vt_address *key)
{
    struct model *m = vt_lsim_data(c, &vt_accounts_sim);

    m->owners[actor_of(c, account)].limited[actor_of(c, key)] =
        (struct allowance){0};
}

/* No account lists a key that another one has replaced. */
static void check_listed(struct vt_lsim_chain *c, const struct model *m,
                         const struct vt_address *account,
                         const struct vt_address *key)
{
    const uint32_t i = actor_of(c, key);

    if (i != UINT32_MAX && !vt_address_eq(key, account) &&
        !vt_key_is_none(&m->owners[i].key) &&
        !vt_address_eq(&m->owners[i].key, key)) {
        vt_lsim_violation(c, "unauthorised: the replaced key of %s on %s",
                          vt_lsim_account_name(c, key), c->name);
    }
}

static void check_guardians(struct vt_lsim_chain *c,
                            const struct vt_tx_guardians_set *p)
{
    for (uint32_t i = 0; i < p->count; i++) {
        vt_lsim_check_role(c, &vt_address_list(p->guardians)[i], "a guardian");
    }
}

static void predict_approval(struct vt_lsim_chain *c, struct model *m,
                             const struct vt_tx_recovery_approve *p)
{
    struct owner *owner = &m->owners[actor_of(c, &p->account)];

    check_listed(c, m, &p->account, &p->key);
    if (!vt_address_eq(&owner->approved, &p->key)) {
        owner->approved = p->key;
        owner->due_ms = c->time_ms + DELAY_MS;
    }
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = vt_lsim_data(c, &vt_accounts_sim);
    const uint32_t sender = actor_of(c, &o->tx->sender);
    const struct vt_tx_key_limit *limit = o->payload;
    const struct vt_address *key = o->payload;
    struct owner *owner;

    if (sender == UINT32_MAX || o->receipt == NULL) {
        return;
    }
    owner = &m->owners[sender];
    owner->key = vt_key_is_none(&owner->key) ? o->tx->sender : owner->key;
    check_signer(c, o, owner);
    if (o->kind == VT_TX_KEY_OFFER) {
        check_listed(c, m, &o->tx->sender, key);
        owner->offered = *key;
    } else if (o->kind == VT_TX_KEY_ACCEPT) {
        check_offer(c, owner, key);
        m->former_keys[sender] = owner->key;
        vt_accounts_sim_replace_key(c, &o->tx->sender, key);
    } else if (o->kind == VT_TX_RECOVERY_APPROVE) {
        predict_approval(c, m, o->payload);
    } else if (o->kind == VT_TX_GUARDIANS_SET) {
        check_guardians(c, o->payload);
        owner->approved = vt_address_black_hole;
    } else if (o->kind == VT_TX_RECOVERY_CANCEL) {
        owner->approved = vt_address_black_hole;
    } else if (o->kind == VT_TX_KEY_LIMIT) {
        check_listed(c, m, &o->tx->sender, &limit->key);
        owner->limited[actor_of(c, &limit->key)] =
            (struct allowance){limit->budgets[0].amount.lo,
                               limit->budgets[1].amount.lo, limit->expires_ms};
    } else if (o->kind == VT_TX_KEY_REVOKE) {
        vt_accounts_sim_end_key(c, &o->tx->sender, key);
    }
}

const struct vt_lsim_part vt_accounts_sim = {.data_size = sizeof(struct model),
                                             .predict = predict,
                                             .make_address = make_address};
