/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - custody's terms, deposits and audits in the ledger simulation.
 */
#include "modules/custody/sim/part.h"

#include "modules/bank/bank.h"

#define FIRST_DEPOSIT 400u

struct vt_hash vt_lsim_outside_asset(void)
{
    struct vt_hash id;

    vt_asset_id(&vt_address_outside, vt_view_str("OUT"), &id);
    return id;
}

struct vt_view vt_lsim_new_coin(struct vt_lsim_chain *c)
{
    struct vt_lsim_custody *m = vt_lsim_data(c, &vt_custody_sim);

    return vt_view_str(vt_lsim_text(c, "coin %u", ++m->coins));
}

/* The payload may point to a text that waiting would overwrite, so the first
 * operator does not wait. */
void vt_lsim_operate(struct vt_lsim_chain *c, uint16_t kind,
                     const void *payload, int is_step)
{
    vt_lsim_post(c, VT_ERIN, kind, payload);
    (void)(is_step ? vt_lsim_offer : vt_lsim_send)(c, VT_FRANK, kind, payload);
    if (!is_step) {
        vt_lsim_settle(c);
    }
}

/* ---- terms --------------------------------------------------------------- */

static struct vt_tx_custody_network network_terms(uint32_t depth)
{
    return (struct vt_tx_custody_network){
        .network = {"toy", "toy", "toy:1", VT_MODEL_COINS, VT_ADDRESS_ANY,
                    .depth = depth}};
}

static struct vt_tx_custody_vault vault_terms(const struct vt_lsim_chain *c)
{
    return (struct vt_tx_custody_vault){
        .network = VT_LSIM_NETWORK,
        .threshold = VT_LSIM_QUORUM,
        .operator_count = 3,
        .operators = {{c->actors[VT_ERIN], vt_view_str("erin")},
                      {c->actors[VT_FRANK], vt_view_str("frank")},
                      {c->actors[VT_GRACE], vt_view_str("grace")}}};
}

static struct vt_tx_custody_asset asset_terms(uint32_t daily_max)
{
    return (struct vt_tx_custody_asset){.network = VT_LSIM_NETWORK,
                                        .symbol = vt_view_str("OUT"),
                                        .amount_min = {5, 0},
                                        .withdrawal_fee = {2, 0},
                                        .daily_max = {daily_max, 0}};
}

/* Returns the id of the asset. */
static struct vt_hash set_up(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_network network = network_terms(2);
    const struct vt_tx_custody_vault vault = vault_terms(c);
    const struct vt_tx_custody_asset terms = asset_terms(0);
    const struct vt_hash id = vt_lsim_outside_asset();
    struct vt_outside_asset asset;

    if (!vt_outside_asset_load(c->store, &id, &asset)) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_NETWORK, &network);
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_VAULT, &vault);
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_ASSET, &terms);
    }
    return id;
}

static void set_depth(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_network p =
        network_terms(vt_lsim_number(c, "depth"));

    (void)vt_lsim_propose(c, VT_TX_CUSTODY_NETWORK, &p);
}

static void rotate_vault(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_vault p = vault_terms(c);

    (void)vt_lsim_propose(c, VT_TX_CUSTODY_VAULT, &p);
}

static void set_limit(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_asset p =
        asset_terms(vt_lsim_number(c, "daily"));

    (void)set_up(c);
    (void)vt_lsim_propose(c, VT_TX_CUSTODY_ASSET, &p);
}

static void pause_asset(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_pause p = {set_up(c), VT_PAUSE_BY_HAND};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_CUSTODY_PAUSE, &p);
}

static void resume_asset(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_resume p = {set_up(c), 1};

    (void)vt_lsim_propose(c, VT_TX_CUSTODY_RESUME, &p);
}

/* Alice makes good the loss of the first vault's largest coin. */
static void cover(struct vt_lsim_chain *c)
{
    struct vt_tx_custody_cover p = {.asset = set_up(c), .vault = 1};
    struct vt_outside_coin coin;
    struct vt_scan scan;

    vt_lsim_provide_outside_funds(c, VT_ALICE);
    (void)vt_lsim_decide(
        c, VT_TX_CUSTODY_PAUSE,
        &(struct vt_tx_custody_pause){p.asset, VT_PAUSE_BY_HAND});
    vt_free_coin_seek(&p.asset, p.vault, 0, &(struct vt_hash){{0}},
                      sizeof p.asset + sizeof p.vault, &scan);
    if (vt_free_coin_next(c->store, &scan, &coin)) {
        p.amount = vt_amount_u64(coin.units);
        p.coin = coin.id;
    }
    (void)vt_lsim_offer(c, VT_ALICE, VT_TX_CUSTODY_COVER, &p);
}

/* ---- destinations -------------------------------------------------------- */

/* Returns the id of the network's asset, which nobody ever has. */
static struct vt_hash add_network(struct vt_lsim_chain *c, int is_bitcoin)
{
    const struct vt_tx_custody_network networks[] = {
        {.network = {"ETH", "toy", "toy:2", VT_MODEL_ACCOUNTS,
                     VT_ADDRESS_ETHEREUM, .depth = 1}},
        {.network = {"BTC", "toy", "toy:3", VT_MODEL_COINS, VT_ADDRESS_BITCOIN,
                     "bc", vt_view_of("\0\5", 2), 1}}};
    struct vt_tx_custody_vault vault = vault_terms(c);
    struct vt_tx_custody_asset terms = asset_terms(0);
    struct vt_custody_counts counts;
    struct vt_outside_asset asset;
    struct vt_hash id;

    terms.symbol = vt_view_str(is_bitcoin ? "BTC" : "ETH");
    vt_asset_id(&vt_address_outside, terms.symbol, &id);
    if (!vt_outside_asset_load(c->store, &id, &asset)) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_NETWORK, &networks[is_bitcoin]);
        vt_custody_counts_load(c->store, &counts);
        vault.network = terms.network = counts.networks;
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_VAULT, &vault);
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_ASSET, &terms);
    }
    return id;
}

/* The address is checked before the funds, so the code tells the verdict. */
static void try_destination(struct vt_lsim_chain *c)
{
    static const char *const addresses[] = {
        "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
        "1BoatSLRHtKNngkdXEeobR76b53LETtpyT"};
    const int is_bitcoin = vt_lsim_is(c, "on", "bitcoin");
    const int is_good = vt_lsim_is(c, "typo", "none");
    struct vt_tx_withdraw p = {.amount = {9, 0}, .fee_max = {4, 0}};
    const char *address = addresses[is_bitcoin];

    (void)set_up(c); /* The first network keeps its number. */
    p.asset = add_network(c, is_bitcoin);
    memcpy(p.destination, address, strlen(address));
    if (!is_good) {
        p.destination[3] = vt_lsim_is(c, "typo", "letter") ? 'A' : 'O';
    }
    if (vt_lsim_send(c, VT_DAVE, VT_TX_WITHDRAW, &p) ==
        (is_good ? VT_TX_BAD_DESTINATION : VT_TX_NO_FUNDS)) {
        vt_lsim_violation(c, "wrong verdict: %s misjudges the destination %s",
                          c->name, p.destination);
    }
}

/* These change what is fixed, repeat a key or a token, or name no network. */
static void set_bad_terms(struct vt_lsim_chain *c)
{
    struct vt_tx_custody_network network = network_terms(2);
    struct vt_tx_custody_vault vault = vault_terms(c);
    struct vt_tx_custody_asset terms[] = {asset_terms(0), asset_terms(0),
                                          asset_terms(0), asset_terms(0)};
    const struct vt_hash id = set_up(c);
    struct vt_outside_asset asset;
    int is_accepted;

    if (!vt_outside_asset_load(c->store, &id, &asset)) {
        return;
    }
    network.network.model = VT_MODEL_ACCOUNTS;
    is_accepted =
        vt_lsim_decide(c, VT_TX_CUSTODY_NETWORK, &network) == VT_TX_DONE;
    vault.operators[1].key = vault.operators[0].key;
    is_accepted |= vt_lsim_decide(c, VT_TX_CUSTODY_VAULT, &vault) == VT_TX_DONE;
    vault.network = UINT32_MAX;
    is_accepted |= vt_lsim_decide(c, VT_TX_CUSTODY_VAULT, &vault) == VT_TX_DONE;
    terms[0].network = UINT32_MAX;
    terms[1].amount_min = vt_amount_u64(0);
    terms[2].decimals++;
    terms[3].symbol = vt_view_str("TWIN");
    for (size_t i = 0; i < sizeof terms / sizeof *terms; i++) {
        is_accepted |=
            vt_lsim_decide(c, VT_TX_CUSTODY_ASSET, &terms[i]) == VT_TX_DONE;
    }
    if (is_accepted) {
        vt_lsim_violation(c, "wrong verdict: %s accepts bad terms of custody",
                          c->name);
    }
}

/* ---- deposits ------------------------------------------------------------ */

static void open_address(struct vt_lsim_chain *c)
{
    const struct vt_tx_deposit_open p = {VT_LSIM_NETWORK,
                                         vt_lsim_address(c, "for")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_DEPOSIT_OPEN, &p);
}

static uint32_t slot_of(struct vt_lsim_chain *c, enum vt_lsim_actor user)
{
    const struct vt_tx_deposit_open p = {VT_LSIM_NETWORK, c->actors[user]};
    struct vt_deposit_address address;

    (void)set_up(c);
    if (!vt_deposit_address_load(c->store, p.network, &p.account, &address)) {
        (void)vt_lsim_send(c, user, VT_TX_DEPOSIT_OPEN, &p);
        vt_deposit_address_load(c->store, p.network, &p.account, &address);
    }
    return address.slot;
}

static void report_address(struct vt_lsim_chain *c)
{
    const struct vt_tx_report_address p = {
        VT_LSIM_NETWORK, slot_of(c, vt_lsim_user(c, "for")), "address", ""};

    vt_lsim_operate(c, VT_TX_REPORT_ADDRESS, &p, 1);
}

static void make_deposit(struct vt_lsim_chain *c, enum vt_lsim_actor user,
                         uint32_t amount, int is_step)
{
    struct vt_tx_report_deposit p = {.asset = vt_lsim_outside_asset(),
                                     .account = c->actors[user],
                                     .slot = slot_of(c, user),
                                     .amount = vt_amount_u64(amount)};

    p.coin = vt_lsim_new_coin(c);
    vt_lsim_operate(c, VT_TX_REPORT_DEPOSIT, &p, is_step);
}

void vt_lsim_provide_outside_funds(struct vt_lsim_chain *c,
                                   enum vt_lsim_actor user)
{
    const struct vt_hash id = vt_lsim_outside_asset();

    if (vt_lsim_balance(c, &c->actors[user], &id) == 0) {
        make_deposit(c, user, FIRST_DEPOSIT, 0);
    }
}

static void deposit(struct vt_lsim_chain *c)
{
    make_deposit(c, vt_lsim_user(c, "for"), vt_lsim_number(c, "amount"), 1);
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

static void report_progress(struct vt_lsim_chain *c)
{
    struct vt_tx_report_progress p = {.network = VT_LSIM_NETWORK,
                                      .outside_height =
                                          vt_lsim_number(c, "height")};
    struct vt_network network;

    vt_network_load(c->store, p.network, &network);
    p.resets = network.resets;
    vt_lsim_operate(c, VT_TX_REPORT_PROGRESS, &p, 1);
}

static void audit(struct vt_lsim_chain *c)
{
    const struct vt_tx_report_audit p = {set_up(c),
                                         vt_lsim_amount(c, "missing")};

    vt_lsim_operate(c, VT_TX_REPORT_AUDIT, &p, 1);
}

/* Alice governs, Erin operates, and Dave does neither. */
static void report_restore(struct vt_lsim_chain *c)
{
    const uint32_t network = VT_LSIM_NETWORK;
    const enum vt_lsim_actor sender = vt_lsim_is(c, "as", "governor") ? VT_ALICE
                                      : vt_lsim_is(c, "as", "operator")
                                          ? VT_ERIN
                                          : VT_DAVE;

    (void)set_up(c);
    (void)vt_lsim_offer(c, sender, VT_TX_REPORT_RESTORE, &network);
}

const struct vt_lsim_generator vt_custody_network_generators[] = {
    {"set-outside-depth", "depth:1|6", .run = set_depth, .rarity = 3},
    {"set-bad-custody-terms", "", .run = set_bad_terms, .rarity = 5},
    {"try-destination", "on:bitcoin|ethereum typo:none|letter|foreign",
     .run = try_destination, .rarity = 3},
    {0}};
const struct vt_lsim_generator vt_custody_vault_generators[] = {
    {"rotate-vault", "", .run = rotate_vault, .rarity = 2}, {0}};
const struct vt_lsim_generator vt_custody_asset_generators[] = {
    {"set-daily-limit", "daily:0|900", .run = set_limit, .rarity = 2}, {0}};
const struct vt_lsim_generator vt_custody_pause_generators[] = {
    {"pause-outside-asset", "by:user", .run = pause_asset, .rarity = 4}, {0}};
const struct vt_lsim_generator vt_custody_resume_generators[] = {
    {"resume-outside-asset", "", .run = resume_asset}, {0}};
const struct vt_lsim_generator vt_custody_cover_generators[] = {
    {"cover-loss", "", .run = cover, .rarity = 5}, {0}};
const struct vt_lsim_generator vt_deposit_open_generators[] = {
    {"open-deposit-address", "by:user for:user", .run = open_address,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_report_address_generators[] = {
    {"report-address", "for:user", .run = report_address, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_report_deposit_generators[] = {
    {"deposit-from-outside", "for:user amount:amount", .run = deposit}, {0}};
const struct vt_lsim_generator vt_deposit_release_generators[] = {
    {"release-deposit", "by:user", .run = release, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_report_progress_generators[] = {
    {"report-progress", "height:amount", .run = report_progress, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_report_audit_generators[] = {
    {"report-audit", "missing:0|0|0|7", .run = audit, .rarity = 2}, {0}};
const struct vt_lsim_generator vt_report_restore_generators[] = {
    {"report-restore", "as:governor|operator|user", .run = report_restore,
     .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_report_vault_generators[] = {{0}};
const struct vt_lsim_generator vt_report_asset_generators[] = {{0}};
const struct vt_lsim_generator vt_report_addresses_generators[] = {{0}};
const struct vt_lsim_generator vt_report_stray_generators[] = {{0}};
const struct vt_lsim_generator vt_stray_assign_generators[] = {{0}};
const struct vt_lsim_generator vt_stray_claim_generators[] = {{0}};
const struct vt_lsim_generator vt_report_note_generators[] = {{0}};
const struct vt_lsim_generator vt_report_costs_generators[] = {{0}};
const struct vt_lsim_generator vt_batch_start_generators[] = {{0}};
const struct vt_lsim_generator vt_report_batch_generators[] = {{0}};
const struct vt_lsim_generator vt_report_spend_generators[] = {{0}};
const struct vt_lsim_generator vt_payout_boost_generators[] = {{0}};
const struct vt_lsim_generator vt_report_balance_generators[] = {{0}};
const struct vt_lsim_generator vt_report_undone_generators[] = {{0}};

/* ---- the model ----------------------------------------------------------- */

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const struct vt_hash id = vt_lsim_outside_asset();

    if (o->kind == VT_TX_CUSTODY_ASSET) {
        vt_lsim_add_asset(c, &id, "OUT", NULL);
    } else if (o->kind == VT_TX_REPORT_DEPOSIT) {
        const struct vt_tx_report_deposit *p = o->payload;
        const char *coin = vt_lsim_text(c, "%.*s", (int)p->coin.len,
                                        (const char *)p->coin.ptr);

        if (vt_lsim_account_name(c, &o->tx->sender) != NULL) {
            vt_lsim_violation(
                c, "unauthorised: a user of %s reported a deposit", c->name);
        } else if (vt_lsim_tally(c, o->tx, coin, VT_LSIM_QUORUM)) {
            vt_lsim_book(c, NULL, &p->account, &id, p->amount.lo);
        }
    } else if (o->kind == VT_TX_CUSTODY_COVER) {
        const struct vt_tx_custody_cover *p = o->payload;

        vt_lsim_book(c, &o->tx->sender, NULL, &id, p->amount.lo);
    } else {
        vt_lsim_predict_payout(c, o);
    }
}

static void check(struct vt_lsim_chain *c)
{
    struct vt_deposit d = {0};

    while (find_delayed(c, d.number + 1, &d)) {
        vt_lsim_hold(c, (struct vt_lsim_claim){d.account, d.asset, d.amount.lo,
                                               "a delayed deposit", "custody"});
    }
    vt_lsim_check_payouts(c);
}

/* The governors lift the pause and the daily limit. */
static void drain(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_resume resume = {vt_lsim_outside_asset(), 0};
    const struct vt_tx_custody_asset terms = asset_terms(0);
    struct vt_outside_asset asset;
    struct vt_deposit d = {0};

    vt_outside_asset_load(c->store, &resume.asset, &asset);
    if (asset.paused != 0) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_RESUME, &resume);
    }
    if (!vt_amount_is_zero(asset.terms.daily_max)) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_ASSET, &terms);
    }
    while (find_delayed(c, d.number + 1, &d)) {
        vt_lsim_post(c, VT_DAVE, VT_TX_DEPOSIT_RELEASE,
                     &(struct vt_tx_deposit_release){d.account, d.number});
    }
    vt_lsim_end_payouts(c);
}

const struct vt_lsim_part vt_custody_sim = {.data_size =
                                                sizeof(struct vt_lsim_custody),
                                            .predict = predict,
                                            .check = check,
                                            .drain = drain};
