/* SPDX-License-Identifier: Apache-2.0
 *
 * deposits.c - addresses, deposits, strays and notes in the ledger simulation.
 */
#include "modules/custody/sim/part.h"

#define FIRST_DEPOSIT 400u
#define UNLISTED "unlisted"

static const struct vt_address nobody;

/* ---- addresses ----------------------------------------------------------- */

static void open_address(struct vt_lsim_chain *c)
{
    const struct vt_tx_deposit_open p = {VT_LSIM_NETWORK,
                                         vt_lsim_address(c, "for")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_DEPOSIT_OPEN, &p);
}

uint32_t vt_lsim_slot_of(struct vt_lsim_chain *c, uint32_t network,
                         enum vt_lsim_actor user)
{
    const struct vt_tx_deposit_open p = {network, c->actors[user]};
    struct vt_deposit_address address;

    if (!vt_deposit_address_load(c->store, network, &p.account, &address)) {
        (void)vt_lsim_send(c, user, VT_TX_DEPOSIT_OPEN, &p);
        vt_deposit_address_load(c->store, network, &p.account, &address);
    }
    return address.slot;
}

static struct vt_tx_report_address address_for(struct vt_lsim_chain *c,
                                               enum vt_model model)
{
    const uint32_t network = vt_lsim_set_up_outside(c, model).network;

    return (struct vt_tx_report_address){
        network, vt_lsim_slot_of(c, network, vt_lsim_user(c, "for")), "address",
        ""};
}

static void report_address(struct vt_lsim_chain *c)
{
    const struct vt_tx_report_address p = address_for(c, VT_MODEL_COINS);

    vt_lsim_operate(c, VT_TX_REPORT_ADDRESS, &p, 1);
}

static void report_addresses(struct vt_lsim_chain *c)
{
    struct vt_tx_report_addresses p = {address_for(c, VT_MODEL_ACCOUNTS),
                                       "plain"};

    p.named.memo[0] = 'm';
    vt_lsim_operate(c, VT_TX_REPORT_ADDRESSES, &p, 1);
}

/* ---- deposits ------------------------------------------------------------ */

/* It lacks only its coin. */
static struct vt_tx_report_deposit deposit_for(struct vt_lsim_chain *c,
                                               enum vt_model model,
                                               enum vt_lsim_actor user,
                                               uint32_t amount)
{
    const struct vt_lsim_outside outside = vt_lsim_set_up_outside(c, model);

    return (struct vt_tx_report_deposit){
        .asset = outside.asset,
        .account = c->actors[user],
        .slot = vt_lsim_slot_of(c, outside.network, user),
        .amount = vt_amount_u64(amount)};
}

void vt_lsim_deposit(struct vt_lsim_chain *c, enum vt_model model,
                     enum vt_lsim_actor user, uint32_t amount, uint32_t count)
{
    struct vt_tx_report_deposit p = deposit_for(c, model, user, amount);

    vt_lsim_settle(c); /* Nothing else then waits for a place. */
    for (uint32_t i = 0; i < count; i++) {
        p.coin = vt_lsim_new_coin(c);
        vt_lsim_post(c, VT_ERIN, VT_TX_REPORT_DEPOSIT, &p);
        vt_lsim_post(c, VT_FRANK, VT_TX_REPORT_DEPOSIT, &p);
    }
    vt_lsim_settle(c);
}

void vt_lsim_provide_outside_funds(struct vt_lsim_chain *c,
                                   enum vt_lsim_actor user)
{
    const struct vt_hash id = vt_lsim_outside_asset();

    if (vt_lsim_balance(c, &c->actors[user], &id) == 0) {
        vt_lsim_deposit(c, VT_MODEL_COINS, user, FIRST_DEPOSIT, 1);
    }
}

static void deposit(struct vt_lsim_chain *c)
{
    struct vt_tx_report_deposit p = deposit_for(
        c, VT_MODEL_COINS, vt_lsim_user(c, "for"), vt_lsim_number(c, "amount"));

    p.coin = vt_lsim_new_coin(c);
    vt_lsim_operate(c, VT_TX_REPORT_DEPOSIT, &p, 1);
}

/* Returns 0 if no deposit with this number or a higher one is delayed. */
static int find_delayed(struct vt_lsim_chain *c, uint64_t number,
                        struct vt_deposit *out)
{
    const struct vt_hash id = vt_lsim_outside_asset();
    struct vt_scan scan;

    vt_late_deposit_seek(&id, number, sizeof id, &scan);
    return vt_late_deposit_next(c->store, &scan, out);
}

static void release(struct vt_lsim_chain *c)
{
    struct vt_deposit d = {0};

    (void)find_delayed(c, 0, &d);
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_DEPOSIT_RELEASE,
                        &(struct vt_tx_deposit_release){d.account, d.number});
}

static void note_deposit(struct vt_lsim_chain *c)
{
    const struct vt_tx_report_deposit d =
        deposit_for(c, VT_MODEL_COINS, vt_lsim_user(c, "for"), 9);
    const struct vt_tx_report_note p = {
        .network = VT_LSIM_NETWORK,
        .account = d.account,
        .slot = d.slot,
        .name = vt_view_str("on its way"),
        .reason = vt_lsim_is(c, "reason", "ended") ? VT_NOTE_ENDED
                                                   : VT_NOTE_CONFIRMING,
        .units = d.amount,
        .outside_height = vt_lsim_number(c, "height")};

    vt_lsim_operate(c, VT_TX_REPORT_NOTE, &p, 1);
}

/* ---- strays -------------------------------------------------------------- */

static uint64_t last_number(struct vt_lsim_chain *c)
{
    struct vt_custody_counts counts;

    vt_custody_counts_load(c->store, &counts);
    return counts.deposits;
}

/* `sort` is small, unlisted or ownerless. Returns the network. */
static uint32_t make_stray(struct vt_lsim_chain *c, const char *sort,
                           enum vt_lsim_actor user, int is_step)
{
    const int is_unlisted = strcmp(sort, UNLISTED) == 0;
    const enum vt_model model =
        is_unlisted ? VT_MODEL_ACCOUNTS : VT_MODEL_COINS;
    struct vt_tx_report_stray p = {
        .network = vt_lsim_set_up_outside(c, model).network,
        .units = {strcmp(sort, "small") == 0 ? VT_LSIM_AMOUNT_MIN - 1 : 40, 0}};

    if (strcmp(sort, "ownerless") != 0) {
        p.slot = vt_lsim_slot_of(c, p.network, user);
    }
    if (is_unlisted) {
        memcpy(p.token, UNLISTED, sizeof UNLISTED);
    }
    p.coin = vt_lsim_new_coin(c);
    vt_lsim_operate(c, VT_TX_REPORT_STRAY, &p, is_step);
    return p.network;
}

static void report_stray(struct vt_lsim_chain *c)
{
    (void)make_stray(c, vt_lsim_word(c, "sort"), vt_lsim_user(c, "for"), 1);
}

static void assign(struct vt_lsim_chain *c)
{
    struct vt_tx_stray_assign p = {.account = vt_lsim_address(c, "to")};

    if (vt_lsim_is(c, "what", "surplus")) {
        const struct vt_lsim_outside outside =
            vt_lsim_set_up_outside(c, VT_MODEL_ACCOUNTS);

        p.network = outside.network;
        p.vault = 1;
        p.units = vt_amount_u64(VT_LSIM_SURPLUS);
        vt_lsim_operate(
            c, VT_TX_REPORT_BALANCE,
            &(struct vt_tx_report_balance){outside.asset, p.units, p.units, 1},
            0);
    } else {
        p.network = make_stray(c, "ownerless", VT_DAVE, 0);
        p.number = last_number(c);
    }
    (void)vt_lsim_propose(c, VT_TX_STRAY_ASSIGN, &p);
}

static struct vt_tx_stray_claim claim_of(const struct vt_stray *stray,
                                         int is_return)
{
    struct vt_tx_stray_claim p = {.network = stray->network,
                                  .account = stray->account,
                                  .number = stray->number};

    if (is_return) {
        memcpy(p.destination, "sender", sizeof "sender");
        p.units = stray->units;
        p.fee_max = vt_amount_u64(4);
    }
    return p;
}

static void claim(struct vt_lsim_chain *c)
{
    const enum vt_lsim_actor user = vt_lsim_user(c, "by");
    const char *sort = vt_lsim_word(c, "sort");
    const uint32_t network = make_stray(c, sort, user, 0);
    struct vt_tx_stray_claim p;
    struct vt_stray stray;
    struct vt_scan scan;

    vt_lsim_deposit(
        c, network == VT_LSIM_NETWORK ? VT_MODEL_COINS : VT_MODEL_ACCOUNTS,
        user, 10, 1);
    vt_open_stray_seek(network, &c->actors[user], 0,
                       sizeof network + VT_ADDRESS_LEN, &scan);
    if (vt_open_stray_next(c->store, &scan, &stray)) {
        p = claim_of(&stray, vt_lsim_is(c, "to", "return"));
        (void)vt_lsim_offer(c, user, VT_TX_STRAY_CLAIM, &p);
    }
}

/* Erin's vote comes first, because the chain ignores one from before a resume.
 */
static void undo(struct vt_lsim_chain *c)
{
    const enum vt_lsim_actor user = vt_lsim_user(c, "for");
    struct vt_tx_report_undone p = {.network = VT_LSIM_NETWORK};
    uint64_t before;

    (void)vt_lsim_set_up_outside(c, VT_MODEL_COINS);
    if (vt_lsim_is(c, "what", "delayed")) {
        vt_lsim_pause_outside(c);
    }
    vt_lsim_settle(c);
    before = last_number(c);
    if (vt_lsim_is(c, "what", "stray")) {
        (void)make_stray(c, "small", user, 0);
    } else {
        vt_lsim_deposit(c, VT_MODEL_COINS, user, 30, 1);
        vt_lsim_pause_outside(c);
    }
    p.number = before + 1;
    (void)vt_lsim_send(c, VT_ERIN, VT_TX_REPORT_UNDONE, &p);
    (void)vt_lsim_offer(c, VT_FRANK, VT_TX_REPORT_UNDONE, &p);
    vt_lsim_resume_outside(c);
}

const struct vt_lsim_generator vt_deposit_open_generators[] = {
    {"open-deposit-address", "by:user for:user", .run = open_address,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_report_address_generators[] = {
    {"report-address", "for:user", .run = report_address, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_report_addresses_generators[] = {
    {"report-addresses", "for:user", .run = report_addresses, .rarity = 3},
    {0}};
const struct vt_lsim_generator vt_report_deposit_generators[] = {
    {"deposit-from-outside", "for:user amount:amount", .run = deposit}, {0}};
const struct vt_lsim_generator vt_deposit_release_generators[] = {
    {"release-deposit", "by:user", .run = release, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_report_note_generators[] = {
    {"note-deposit", "for:user reason:confirming|confirming|ended height:0|1|2",
     .run = note_deposit, .rarity = 3},
    {0}};
const struct vt_lsim_generator vt_report_stray_generators[] = {
    {"report-stray", "for:user sort:small|unlisted|ownerless",
     .run = report_stray, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_stray_assign_generators[] = {
    {"assign-stray", "to:user what:ownerless|surplus", .run = assign,
     .rarity = 3},
    {0}};
const struct vt_lsim_generator vt_stray_claim_generators[] = {
    {"claim-stray", "by:user sort:small|unlisted to:keep|return|return",
     .run = claim, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_report_undone_generators[] = {
    {"undo-deposit", "for:user what:credited|delayed|stray", .run = undo,
     .rarity = 3},
    {0}};

/* ---- the hooks ----------------------------------------------------------- */

static void seek_strays(struct vt_scan *scan)
{
    vt_open_stray_seek(0, &nobody, 0, 0, scan);
}

/* Dave gets the strays that have no owner. An unlisted token has no asset in
 * the model, so it stands under the name of its network's. */
void vt_lsim_check_deposits(struct vt_lsim_chain *c)
{
    struct vt_deposit d = {0};
    struct vt_stray stray;
    struct vt_scan scan;

    while (find_delayed(c, d.number + 1, &d)) {
        if (vt_amount_is_zero(d.amount)) {
            vt_lsim_violation(c, "wrong state: a credited deposit waits on %s",
                              c->name);
        }
        vt_lsim_hold(c, (struct vt_lsim_claim){d.account, d.asset, d.amount.lo,
                                               "a delayed deposit", "custody"});
    }
    seek_strays(&scan);
    while (vt_open_stray_next(c->store, &scan, &stray)) {
        vt_lsim_debt(
            c, (struct vt_lsim_claim){
                   vt_address_eq(&stray.account, &nobody) ? c->actors[VT_DAVE]
                                                          : stray.account,
                   stray.network == VT_LSIM_NETWORK ? vt_lsim_outside_asset()
                                                    : vt_lsim_accounts_asset(),
                   stray.units.lo, "a stray deposit", "custody"});
    }
}

static void end_stray(struct vt_lsim_chain *c, const struct vt_stray *stray)
{
    const int is_unlisted = stray->token[0] != '\0';
    const struct vt_tx_stray_claim p = claim_of(stray, is_unlisted);
    const uint32_t user = vt_address_find(c->actors, VT_LSIM_USERS, &p.account);

    if (vt_address_eq(&p.account, &nobody)) {
        (void)vt_lsim_decide(
            c, VT_TX_STRAY_ASSIGN,
            &(struct vt_tx_stray_assign){.network = p.network,
                                         .number = p.number,
                                         .account = c->actors[VT_DAVE]});
    } else if (user != UINT32_MAX) {
        if (is_unlisted) {
            vt_lsim_deposit(c, VT_MODEL_ACCOUNTS, (enum vt_lsim_actor)user,
                            VT_LSIM_AMOUNT_MIN, 1);
        }
        (void)vt_lsim_send(c, (enum vt_lsim_actor)user, VT_TX_STRAY_CLAIM, &p);
    }
}

/* A stray that is assigned moves to a later place of the scan. */
void vt_lsim_end_deposits(struct vt_lsim_chain *c)
{
    struct vt_deposit d = {0};
    struct vt_stray stray;
    struct vt_scan scan;

    while (find_delayed(c, d.number + 1, &d)) {
        vt_lsim_post(c, VT_DAVE, VT_TX_DEPOSIT_RELEASE,
                     &(struct vt_tx_deposit_release){d.account, d.number});
    }
    seek_strays(&scan);
    while (vt_open_stray_next(c->store, &scan, &stray)) {
        end_stray(c, &stray);
    }
}
