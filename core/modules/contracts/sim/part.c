/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - the life of contracts, and their users' deposits, in the ledger
 * simulation.
 */
#include "modules/contracts/sim/part.h"

#include <inttypes.h>
#include <stdlib.h>

#define TILLS_MAX 8u
#define TIMER_GAS 900000u
#define TIMER_FEE_MAX 4000000u /* It includes the gas to load the code. */

struct till {
    struct vt_address address;
    enum vt_lsim_actor owner;
    int is_paused, is_frozen, is_immutable, is_retired;
    uint64_t deposits[VT_LSIM_USERS][VT_LSIM_ASSETS_MAX];
    uint64_t last_timer;
};

struct model {
    struct till tills[TILLS_MAX];
    uint32_t count;
};

static struct model *model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_contracts_sim);
}

static struct till *find(struct vt_lsim_chain *c,
                         const struct vt_address *address)
{
    struct model *m = model_of(c);

    for (uint32_t i = 0; i < m->count; i++) {
        if (vt_address_eq(&m->tills[i].address, address)) {
            return &m->tills[i];
        }
    }
    return NULL;
}

int vt_till_is_frozen(struct vt_lsim_chain *c, const struct vt_address *address)
{
    return find(c, address) != NULL && find(c, address)->is_frozen;
}

int vt_till_is_retired(struct vt_lsim_chain *c,
                       const struct vt_address *address)
{
    return find(c, address) != NULL && find(c, address)->is_retired;
}

/* Returns NULL unless the till, the user and the asset are known. */
static uint64_t *deposit_of(struct vt_lsim_chain *c, struct till *till,
                            const struct vt_address *user,
                            const struct vt_hash *id)
{
    const uint32_t index = vt_address_find(c->actors, VT_LSIM_USERS, user);
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, id);

    return till == NULL || index == UINT32_MAX || asset == NULL
               ? NULL
               : &till->deposits[index][asset - c->assets];
}

/* ---- generators ---------------------------------------------------------- */

/* Returns the id of the file. */
static struct vt_hash store_code(struct vt_lsim_chain *c, uint32_t version,
                                 int is_step)
{
    struct vt_buf package = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_upload p = {0};
    struct vt_code_file file;

    vt_till_package(version, &package);
    p.data = vt_buf_view(&package);
    p.size = (uint32_t)package.len;
    vt_hash_plain(package.data, package.len, &p.file);
    if (is_step) {
        (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_UPLOAD, &p);
    } else if (!vt_code_file_load(c->store, &p.file, &file)) {
        (void)vt_lsim_send(c, VT_GRACE, VT_TX_UPLOAD, &p);
    }
    vt_buf_fini(&package);
    return p.file;
}

static void upload(struct vt_lsim_chain *c)
{
    (void)store_code(c, vt_lsim_number(c, "version"), 1);
}

static void deploy_for(struct vt_lsim_chain *c, enum vt_lsim_actor owner)
{
    const struct vt_tx_invoke p = {.act = VT_INVOKE_DEPLOY,
                                   .code = store_code(c, 1, 0)};

    (void)vt_lsim_send(c, owner, VT_TX_INVOKE, &p);
}

static struct till *newest_of(struct vt_lsim_chain *c, enum vt_lsim_actor owner)
{
    struct model *m = model_of(c);

    for (uint32_t i = m->count; i-- > 0;) {
        if (m->tills[i].owner == owner) {
            return &m->tills[i];
        }
    }
    return NULL;
}

struct vt_address vt_till_of(struct vt_lsim_chain *c, enum vt_lsim_actor owner)
{
    if (newest_of(c, owner) == NULL) {
        deploy_for(c, owner);
    }
    return newest_of(c, owner) == NULL ? vt_address_ledger
                                       : newest_of(c, owner)->address;
}

static struct vt_address chosen_till(struct vt_lsim_chain *c)
{
    return vt_till_of(c, vt_lsim_user(c, "till"));
}

static void deploy(struct vt_lsim_chain *c)
{
    /* There is always room for the first till of each owner. */
    if (model_of(c)->count + VT_LSIM_USERS < TILLS_MAX) {
        deploy_for(c, vt_lsim_user(c, "till"));
    }
}

static void upgrade(struct vt_lsim_chain *c)
{
    struct vt_tx_invoke p = {.act = VT_INVOKE_UPGRADE,
                             .contract = chosen_till(c)};

    p.code = store_code(c, vt_lsim_number(c, "version"), 0);
    (void)vt_lsim_offer(c, vt_lsim_user(c, "till"), VT_TX_INVOKE, &p);
}

static void deposit(struct vt_lsim_chain *c)
{
    struct vt_tx_invoke p = vt_till_call(c, chosen_till(c), "");

    p.asset = vt_lsim_asset(c, "asset");
    p.amount = vt_lsim_amount(c, "amount");
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_INVOKE, &p);
}

static void post_withdrawals(struct vt_lsim_chain *c, const struct till *till,
                             enum vt_lsim_actor user)
{
    for (uint32_t i = 0; till != NULL && i < c->asset_count; i++) {
        if (till->deposits[user][i] > 0) {
            const struct vt_tx_invoke p = vt_till_call(
                c, till->address,
                vt_lsim_text(c, VT_TILL_TRANSFER "['%s','%" PRIu64 "','%s']",
                             vt_till_address_text(c, &c->actors[user]),
                             till->deposits[user][i],
                             vt_till_asset_text(c, &c->assets[i].id)));

            vt_lsim_post(c, user, VT_TX_INVOKE, &p);
        }
    }
}

static void withdraw(struct vt_lsim_chain *c)
{
    vt_lsim_settle(c); /* An earlier withdrawal may be under way. */
    post_withdrawals(c, newest_of(c, vt_lsim_user(c, "till")),
                     vt_lsim_user(c, "by"));
}

/* Calls in one block run speculatively, and some of these conflict. */
static void call_at_once(struct vt_lsim_chain *c)
{
    const struct vt_address till = chosen_till(c);

    for (enum vt_lsim_actor user = 0; user < VT_LSIM_ACTORS; user++) {
        const struct vt_tx_invoke p =
            vt_till_call(c, till,
                         vt_lsim_text(c, VT_TILL_PUT "['notes',%u,%" PRIu64 "]",
                                      user % 3, c->height));

        vt_lsim_post(c, user, VT_TX_INVOKE, &p);
    }
}

/* The owner pays the timer's fee in first, so that no deposit is spent. */
static void set_timer(struct vt_lsim_chain *c)
{
    const struct vt_tx_transfer fee = {.to = chosen_till(c),
                                       .asset = vt_asset_gas,
                                       .amount = vt_amount_u64(TIMER_FEE_MAX)};
    const enum vt_lsim_actor owner = vt_lsim_user(c, "till");

    if (find(c, &fee.to) != NULL &&
        vt_lsim_send(c, owner, VT_TX_TRANSFER, &fee) == VT_TX_DONE) {
        const struct vt_tx_invoke p = vt_till_call(
            c, fee.to,
            vt_lsim_text(c,
                         VT_TILL_SCHEDULE "[%" PRIu64 ",['run','" VT_TILL_PUT
                                          "[`notes`,9,1]'],%u]",
                         vt_lsim_now_ms(c) + vt_lsim_number(c, "ms"),
                         TIMER_GAS));

        (void)vt_lsim_offer(c, owner, VT_TX_INVOKE, &p);
    }
}

static struct vt_tx_manage chosen_act(struct vt_lsim_chain *c, int as_governor)
{
    return (struct vt_tx_manage){.act = vt_lsim_is(c, "act", "pause")
                                            ? VT_MANAGE_PAUSE
                                            : VT_MANAGE_RESUME,
                                 .contract = chosen_till(c),
                                 .as_governor = as_governor};
}

static void manage(struct vt_lsim_chain *c)
{
    const struct vt_tx_manage p = chosen_act(c, 0);

    (void)vt_lsim_offer(c, vt_lsim_user(c, "till"), VT_TX_MANAGE, &p);
}

static void govern(struct vt_lsim_chain *c)
{
    const struct vt_tx_manage p = chosen_act(c, 1);

    (void)vt_lsim_propose(c, VT_TX_MANAGE, &p);
}

static void vote(struct vt_lsim_chain *c)
{
    const struct vt_tx_manage p = chosen_act(c, 1);

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_MANAGE, &p);
}

static void retire(struct vt_lsim_chain *c)
{
    const struct vt_tx_manage p = {.act = VT_MANAGE_RETIRE,
                                   .contract = chosen_till(c),
                                   .asset = vt_lsim_asset(c, "asset")};

    vt_lsim_refresh(c); /* The model needs the till's balances. */
    (void)vt_lsim_send(c, vt_lsim_user(c, "till"), VT_TX_MANAGE, &p);
}

static void make_immutable(struct vt_lsim_chain *c)
{
    const struct vt_tx_contract p = {.act = VT_CONTRACT_SEAL,
                                     .contract = chosen_till(c)};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "till"), VT_TX_CONTRACT, &p);
}

static void deposit_tokens(struct vt_lsim_chain *c)
{
    const struct vt_tx_invoke call = vt_till_call(c, chosen_till(c), "");
    const struct vt_tx_contract p = {.act = VT_CONTRACT_CALL,
                                     .contract = call.contract,
                                     .value = vt_lsim_amount(c, "amount"),
                                     .input = call.input};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_CONTRACT, &p);
}

static void forge_timer(struct vt_lsim_chain *c)
{
    const struct vt_tx_wake p = {1, TIMER_GAS, vt_view_str("[\"run\",\"\"]")};

    if (vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_WAKE, &p) == VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: a user of %s ran a timer", c->name);
    }
}

#define TILL "till:bob|bob|bob|alice"
#define ACT " act:pause|resume"
const struct vt_lsim_generator vt_upload_generators[] = {
    {"upload", "by:user version:1|2|3", .run = upload, .rarity = 3}, {0}};
const struct vt_lsim_generator vt_invoke_generators[] = {
    {"deploy", TILL, .run = deploy, .rarity = 5},
    {"upgrade", TILL " version:1|2", .run = upgrade, .rarity = 2},
    {"deposit", "by:user " TILL " asset:asset amount:amount", .run = deposit},
    {"take-back", "by:user " TILL, .run = withdraw},
    {"call-at-once", TILL, .run = call_at_once, .rarity = 2},
    {"set-timer", TILL " ms:0|500|3000", .run = set_timer, .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_manage_generators[] = {
    {"manage-as-owner", TILL ACT, .run = manage, .rarity = 1},
    {"manage-as-governors", TILL ACT, .run = govern, .rarity = 1},
    {"vote-pause", "by:alice|bob|carol " TILL ACT, .run = vote},
    {"retire", TILL " asset:asset", .run = retire, .rarity = 5},
    {0}};
const struct vt_lsim_generator vt_contract_generators[] = {
    {"make-immutable", TILL, .run = make_immutable, .rarity = 3},
    {"deposit-tokens", "by:user " TILL " amount:amount", .run = deposit_tokens},
    {0}};
const struct vt_lsim_generator vt_wake_generators[] = {
    {"forge-timer", "by:user", .run = forge_timer, .rarity = 5}, {0}};

/* ---- the model ----------------------------------------------------------- */

static void predict_deploy(struct vt_lsim_chain *c,
                           const struct vt_lsim_outcome *o)
{
    struct model *m = model_of(c);
    struct till *till = &m->tills[m->count++];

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
static void predict_request(struct vt_lsim_chain *c, struct till *till,
                            struct vt_view input)
{
    const char *text =
        vt_lsim_text(c, "%.*s", (int)input.len, (const char *)input.ptr);

    if (strstr(text, "\"" VT_TILL_SCHEDULE "[") != NULL) {
        vt_lsim_may_spend(c, &till->address, &vt_asset_gas, TIMER_FEE_MAX);
    } else if (strstr(text, "\"" VT_TILL_TRANSFER "[") != NULL) {
        struct vt_address to;
        struct vt_hash asset;
        uint64_t amount;

        (void)vt_address_parse(take_quoted(c, &text), &to, NULL);
        amount = strtoull(take_quoted(c, &text), NULL, 10);
        (void)vt_hex_decode(take_quoted(c, &text), 2 * sizeof asset.b, asset.b,
                            sizeof asset.b);
        (void)vt_lsim_pay(c, &till->address, &to, &asset, amount);
        *deposit_of(c, till, &to, &asset) -= amount;
    }
}

static void predict_call(struct vt_lsim_chain *c,
                         const struct vt_address *caller,
                         const struct vt_tx_invoke *p)
{
    struct till *till = find(c, &p->contract);
    uint64_t *held = deposit_of(c, till, caller, &p->asset);
    const uint64_t arrived =
        vt_lsim_pay(c, caller, &p->contract, &p->asset, p->amount.lo);

    if (till == NULL || till->is_paused || till->is_frozen ||
        till->is_retired) {
        vt_lsim_violation(c,
                          "stopped contract ran: one on %s that is missing, "
                          "paused or retired",
                          c->name);
        return;
    }
    if (held != NULL) {
        *held += arrived;
    }
    predict_request(c, till, p->input);
}

/* Returns NULL after a violation. */
static struct till *owned_till(struct vt_lsim_chain *c,
                               const struct vt_address *address,
                               const struct vt_tx *tx)
{
    struct till *till = find(c, address);

    if (till == NULL || till->is_immutable ||
        !vt_address_eq(&c->actors[till->owner], &tx->sender)) {
        vt_lsim_violation(
            c, "unauthorised: a stranger changed a contract on %s", c->name);
        return NULL;
    }
    return till;
}

/* The manual gives all balances to the owner, so the depositors' claims become
 * the owner's, which check_till() reports. */
static void predict_retire(struct vt_lsim_chain *c, struct till *till,
                           const struct vt_hash *other)
{
    const struct vt_hash *assets[] = {&vt_asset_token, &vt_asset_gas, other};

    till->is_retired = 1;
    memset(till->deposits, 0, sizeof till->deposits);
    for (size_t i = 0; i < 3; i++) {
        (void)vt_lsim_pay(c, &till->address, &c->actors[till->owner], assets[i],
                          vt_lsim_balance(c, &till->address, assets[i]));
    }
}

static void predict_manage(struct vt_lsim_chain *c, const struct vt_tx *tx,
                           const struct vt_tx_manage *p)
{
    struct till *till = p->as_governor ? find(c, &p->contract)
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
        find(c, &p->contract)->is_immutable = 1;
    }
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const struct vt_tx_invoke *p = o->payload;

    if (o->kind == VT_TX_MANAGE) {
        predict_manage(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_CONTRACT) {
        predict_contract(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_INVOKE && p->act == VT_INVOKE_DEPLOY) {
        predict_deploy(c, o);
    } else if (o->kind == VT_TX_INVOKE && p->act == VT_INVOKE_UPGRADE) {
        (void)owned_till(c, &p->contract, o->tx);
    } else if (o->kind == VT_TX_INVOKE) {
        predict_call(c, &o->tx->sender, p);
    }
}

static void check_till(struct vt_lsim_chain *c, struct till *till)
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

static void check(struct vt_lsim_chain *c)
{
    for (uint32_t i = 0; i < model_of(c)->count; i++) {
        check_till(c, &model_of(c)->tills[i]);
    }
}

/* The owner repeats the retirement for each asset that is left. */
static void collect(struct vt_lsim_chain *c, const struct till *till)
{
    for (uint32_t i = 0; i < c->asset_count; i++) {
        const struct vt_tx_manage p = {.act = VT_MANAGE_RETIRE,
                                       .contract = till->address,
                                       .asset = c->assets[i].id};

        if (vt_lsim_balance(c, &till->address, &p.asset) > 0) {
            vt_lsim_refresh(c); /* The model needs the till's balances. */
            (void)vt_lsim_send(c, till->owner, VT_TX_MANAGE, &p);
        }
    }
}

/* Owners and governors do what they can to help. */
static void drain(struct vt_lsim_chain *c)
{
    const struct model *m = model_of(c);

    for (const struct till *t = m->tills; t < m->tills + m->count; t++) {
        struct vt_tx_manage p = {
            .act = VT_MANAGE_RESUME, .contract = t->address, .as_governor = 1};

        if (t->is_retired) {
            collect(c, t);
            continue;
        }
        if (t->is_frozen) {
            (void)vt_lsim_decide(c, VT_TX_MANAGE, &p);
        }
        p.as_governor = 0;
        if (t->is_paused) {
            (void)vt_lsim_send(c, t->owner, VT_TX_MANAGE, &p);
        }
        for (enum vt_lsim_actor user = 0; user < VT_LSIM_USERS; user++) {
            post_withdrawals(c, t, user);
        }
    }
}

const struct vt_lsim_part vt_contracts_sim = {
    .data_size = sizeof(struct model),
    .ini = "[chain]\nengines = wasm\n[contracts]\ngas_price = 1\n"
           "[fees]\ncontract = 7\n",
    .predict = predict,
    .check = check,
    .drain = drain};
