/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - the steps and the drain of contracts in the ledger simulation.
 */
#include "modules/contracts/sim/part.h"

#include "modules/contracts/sim/checker.h"
#include "modules/contracts/sim/model.h"
#include "modules/ownership/sim/part.h"

#include <inttypes.h>

#define TIMER_GAS 900000u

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

struct vt_till *vt_till_newest(struct vt_lsim_chain *c,
                               enum vt_lsim_actor owner)
{
    struct vt_tills *m = vt_tills_of(c);

    for (uint32_t i = m->count; i-- > 0;) {
        if (m->tills[i].owner == owner) {
            return &m->tills[i];
        }
    }
    return NULL;
}

struct vt_address vt_till_of(struct vt_lsim_chain *c, enum vt_lsim_actor owner)
{
    if (vt_till_newest(c, owner) == NULL) {
        deploy_for(c, owner);
    }
    return vt_till_newest(c, owner) == NULL ? vt_address_ledger
                                            : vt_till_newest(c, owner)->address;
}

static struct vt_address chosen_till(struct vt_lsim_chain *c)
{
    return vt_till_of(c, vt_lsim_user(c, "till"));
}

static void deploy(struct vt_lsim_chain *c)
{
    /* There is always room for the first till of each owner. */
    if (vt_tills_of(c)->count + VT_LSIM_USERS < TILLS_MAX) {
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

static void post_withdrawals(struct vt_lsim_chain *c,
                             const struct vt_till *till,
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
    post_withdrawals(c, vt_till_newest(c, vt_lsim_user(c, "till")),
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

/* The owner pays the timer's fee in first, so that no deposit is spent. Without
 * a callee, the timer only takes a note. */
static void schedule(struct vt_lsim_chain *c, const struct vt_address *callee,
                     uint32_t gas)
{
    const struct vt_tx_transfer fee = {
        .to = chosen_till(c),
        .asset = vt_asset_gas,
        .amount = vt_amount_u64(gas + VT_TILL_LOAD_GAS_MAX)};
    const enum vt_lsim_actor owner = vt_lsim_user(c, "till");

    if (vt_till_find(c, &fee.to) != NULL &&
        vt_lsim_send(c, owner, VT_TX_TRANSFER, &fee) == VT_TX_DONE) {
        const char *request =
            callee == NULL ? VT_TILL_PUT "[`notes`,9,1]"
                           : vt_lsim_text(c, VT_TILL_CALL "[`%s`,[`run`,``]]",
                                          vt_till_address_text(c, callee));
        const struct vt_tx_invoke p = vt_till_call(
            c, fee.to,
            vt_lsim_text(c, VT_TILL_SCHEDULE "[%" PRIu64 ",['run','%s'],%u]",
                         vt_lsim_now_ms(c) + vt_lsim_number(c, "ms"), request,
                         gas));

        (void)vt_lsim_offer(c, owner, VT_TX_INVOKE, &p);
    }
}

static void set_timer(struct vt_lsim_chain *c)
{
    schedule(c, NULL, TIMER_GAS);
}

/* Bob's till may be paused, or have a use fee, so that the timer is kept. */
static void set_calling_timer(struct vt_lsim_chain *c)
{
    const struct vt_address callee = vt_till_of(c, VT_BOB);

    schedule(c, &callee, TIMER_GAS + VT_TILL_LOAD_GAS_MAX);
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
    {"set-calling-timer", "till:alice ms:0|500", .run = set_calling_timer,
     .rarity = 1},
    {"flood-timers", "", .run = vt_till_flood_timers, .rarity = 3},
    {"probe-requests",
     "topic:storage|bad-storage|context|results|cryptography|admission|calls|"
     "draft|payments|timers",
     .run = vt_probe_requests, .rarity = 1},
    {"probe-upgrade",
     "change:nothing|migration|lost-method|lost-view|other-result|longer-key|"
     "lost-value|new-field|bad-interface|bad-code|bad-hash|no-package|"
     "no-machine|no-runtime|image|bad-image|large-file",
     .run = vt_probe_upgrade, .rarity = 1},
    {"use-host-functions", "", .run = vt_checker_use_host, .rarity = 5},
    {"loop-over-index", "", .run = vt_checker_loop, .rarity = 5},
    {"upgrade-with-timer", "", .run = vt_checker_upgrade, .rarity = 5},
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
    {"call-relay",
     "by:user to:user amount:amount then:return|return|revert|trespass",
     .run = vt_relay_call},
    {"upgrade-relay", "format:relay|relay|wasm code:relay|relay|junk",
     .run = vt_relay_upgrade, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_wake_generators[] = {
    {"forge-timer", "by:user", .run = forge_timer, .rarity = 5}, {0}};

const struct vt_lsim_generator vt_migration_step_generators[] = {
    {"migrate-in-steps", "then:finish|mend|mend|retire", .run = vt_book_migrate,
     .rarity = 3},
    {0}};

static uint32_t send_ownership(struct vt_lsim_chain *c,
                               enum vt_lsim_actor sender, uint8_t act,
                               struct vt_address to)
{
    const struct vt_tx_contract_ownership p = {act, vt_till_of(c, VT_BOB), to};

    return vt_lsim_send(c, sender, VT_TX_CONTRACT_OWNERSHIP, &p);
}

static void hand_over(struct vt_lsim_chain *c)
{
    vt_lsim_hand_over(c, VT_BOB, send_ownership);
}

const struct vt_lsim_generator vt_contract_ownership_generators[] = {
    {"hand-over-contract", VT_LSIM_HAND_OVER, hand_over, VT_ON_ANY_CHAIN, 4},
    {0}};

static bool make_address(struct vt_lsim_chain *c, const char *kind,
                         struct vt_address *out)
{
    if (strcmp(kind, "till") == 0) {
        *out = vt_till_of(c, VT_BOB);
    } else if (strcmp(kind, "ledger") == 0) {
        *out = vt_address_ledger;
    } else {
        return false;
    }
    return true;
}

/* ---- the drain ----------------------------------------------------------- */

/* The owner repeats the retirement for each asset that is left. */
static void collect(struct vt_lsim_chain *c, const struct vt_till *till)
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
    const struct vt_tills *m = vt_tills_of(c);

    for (const struct vt_till *t = m->tills; t < m->tills + m->count; t++) {
        struct vt_tx_manage p = {
            .act = VT_MANAGE_RESUME, .contract = t->address, .as_governor = 1};

        vt_till_award_all(c, t);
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
    .data_size = sizeof(struct vt_tills),
    .ini = "[chain]\nengines = " VT_LSIM_ENGINES "\n"
           "[contracts]\ngas_price = 1\n[fees]\ncontract = 7\n",
    .plugins = {&vt_relay_plugin, &vt_checker_plugin},
    .predict = vt_tills_predict,
    .check = vt_tills_check,
    .judge_payee = vt_tills_judge_payee,
    .has_exit = vt_tills_has_exit,
    .make_address = make_address,
    .drain = drain};
