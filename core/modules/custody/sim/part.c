/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - custody's terms and audits in the ledger simulation.
 */
#include "modules/custody/sim/part.h"

#include "modules/bank/bank.h"

static struct vt_hash id_of(const char *symbol)
{
    struct vt_hash id;

    vt_asset_id(&vt_address_outside, vt_view_str(symbol), &id);
    return id;
}

struct vt_hash vt_lsim_outside_asset(void)
{
    return id_of("OUT");
}

struct vt_hash vt_lsim_accounts_asset(void)
{
    return id_of("ACC");
}

struct vt_view vt_lsim_new_coin(struct vt_lsim_chain *c)
{
    struct vt_lsim_custody *m = vt_lsim_data(c, &vt_custody_sim);

    return vt_view_str(vt_lsim_text(c, "coin-%u", ++m->coins));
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
    return (struct vt_tx_custody_asset){
        .network = VT_LSIM_NETWORK,
        .symbol = vt_view_str("OUT"),
        .amount_min = {VT_LSIM_AMOUNT_MIN, 0},
        .withdrawal_fee = {VT_LSIM_WITHDRAWAL_FEE, 0},
        .daily_max = {daily_max, 0}};
}

/* Every operator proves its key. */
static void prove(struct vt_lsim_chain *c, uint32_t network,
                  const char *address, int is_step)
{
    struct vt_tx_report_vault p = {.network = network};
    struct vt_vault_proposal proposal;

    if (vt_vault_proposal_load(c->store, network, &proposal) || is_step) {
        p.revision = proposal.revision;
        memcpy(p.destination, address, strlen(address));
        vt_lsim_post(c, VT_GRACE, VT_TX_REPORT_VAULT, &p);
        vt_lsim_operate(c, VT_TX_REPORT_VAULT, &p, is_step);
    }
}

static void confirm(struct vt_lsim_chain *c, const struct vt_hash *id,
                    const char *problem, int is_step)
{
    struct vt_tx_report_asset p = {.asset = *id};
    struct vt_asset_proposal proposal;

    if (vt_asset_proposal_load(c->store, id, &proposal) || is_step) {
        p.revision = proposal.revision;
        memcpy(p.problem, problem, strlen(problem));
        vt_lsim_operate(c, VT_TX_REPORT_ASSET, &p, is_step);
    }
}

/* *out is zero if there is none. */
static void find_network(struct vt_lsim_chain *c, const char *name,
                         struct vt_network *out)
{
    for (uint32_t number = 1; vt_network_load(c->store, number, out) &&
                              strcmp(out->ledger.name, name) != 0;
         number++) {
    }
}

/* Does what is missing. `address` is a good one of that network. */
static struct vt_lsim_outside open_network(
    struct vt_lsim_chain *c, const struct vt_tx_custody_network *p,
    const char *symbol, const char *address)
{
    struct vt_tx_custody_vault vault = vault_terms(c);
    struct vt_tx_custody_asset terms = asset_terms(0);
    const struct vt_hash id = id_of(symbol);
    struct vt_vault_proposal proposal;
    struct vt_outside_asset asset;
    struct vt_network network;

    find_network(c, p->network.name, &network);
    if (network.number == 0) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_NETWORK, p);
        find_network(c, p->network.name, &network);
    }
    vault.network = terms.network = network.number;
    terms.symbol = vt_view_str(symbol);
    if (network.vault == 0) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_VAULT, &vault);
    }
    vt_vault_proposal_load(c->store, vault.network, &proposal);
    if (proposal.number == 1) {
        prove(c, vault.network, address, 0);
    }
    if (!vt_outside_asset_load(c->store, &id, &asset)) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_ASSET, &terms);
    }
    confirm(c, &id, "", 0);
    return (struct vt_lsim_outside){id, vault.network};
}

/* The network of coins comes first, so that it has its number. */
struct vt_lsim_outside vt_lsim_set_up_outside(struct vt_lsim_chain *c,
                                              enum vt_model model)
{
    const struct vt_tx_custody_network coins = network_terms(2);
    const struct vt_tx_custody_network accounts = {
        .network = {"acc", "toy", "toy:4", VT_MODEL_ACCOUNTS, VT_ADDRESS_ANY,
                    .depth = 2}};
    const struct vt_lsim_outside first =
        open_network(c, &coins, "OUT", "vault");

    return model == VT_MODEL_COINS || first.network == 0
               ? first
               : open_network(c, &accounts, "ACC", "vault");
}

/* Returns the id of OUT. */
static struct vt_hash set_up(struct vt_lsim_chain *c)
{
    return vt_lsim_set_up_outside(c, VT_MODEL_COINS).asset;
}

static int is_paused(struct vt_lsim_chain *c, const struct vt_hash *id)
{
    struct vt_outside_asset asset;

    vt_lsim_settle(c);
    vt_outside_asset_load(c->store, id, &asset);
    return asset.paused != 0;
}

void vt_lsim_pause_outside(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_pause p = {vt_lsim_outside_asset(),
                                          VT_PAUSE_BY_HAND};

    if (!is_paused(c, &p.asset)) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_PAUSE, &p);
    }
}

void vt_lsim_resume_outside(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_resume p = {vt_lsim_outside_asset(), 0};

    if (is_paused(c, &p.asset)) {
        vt_lsim_clear_debts(c);
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_RESUME, &p);
    }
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

static void prove_vault(struct vt_lsim_chain *c)
{
    struct vt_tx_custody_vault p = vault_terms(c);
    struct vt_vault_proposal proposal;
    struct vt_network network;

    (void)set_up(c);
    vt_network_load(c->store, p.network, &network);
    p.locator = vt_view_of(&(uint8_t){(uint8_t)network.vault}, 1);
    if (!vt_vault_proposal_load(c->store, p.network, &proposal)) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_VAULT, &p);
    }
    prove(c, p.network, "vault", 1);
}

/* Nobody ever has this token, so its terms can be corrected during a pause. */
static void check_token(struct vt_lsim_chain *c)
{
    struct vt_tx_custody_asset terms = asset_terms(0);
    struct vt_hash id;

    terms.network = vt_lsim_set_up_outside(c, VT_MODEL_ACCOUNTS).network;
    terms.symbol = vt_view_str(vt_lsim_is(c, "symbol", "TOK") ? "TOK" : "TKN");
    memcpy(terms.token, "listed", sizeof "listed");
    vt_asset_id(&vt_address_outside, terms.symbol, &id);
    (void)vt_lsim_decide(c, VT_TX_CUSTODY_ASSET, &terms);
    confirm(c, &id, vt_lsim_is(c, "found", "right") ? "" : "wrong decimals", 1);
}

/* The operators of a network without an asset never prove their keys. */
static void correct_network(struct vt_lsim_chain *c)
{
    struct vt_tx_custody_network p = {
        {"new", "toy", "toy:5", VT_MODEL_COINS, VT_ADDRESS_ANY, .depth = 1},
        10};
    struct vt_tx_custody_vault vault = vault_terms(c);
    struct vt_network network;

    if (vt_lsim_set_up_outside(c, VT_MODEL_COINS).network == 0) {
        return;
    }
    (void)vt_lsim_decide(c, VT_TX_CUSTODY_NETWORK, &p);
    find_network(c, p.network.name, &network);
    vault.network = network.number;
    (void)vt_lsim_decide(c, VT_TX_CUSTODY_VAULT, &vault);
    p.network.model = VT_MODEL_ACCOUNTS;
    p.from_block = vt_lsim_number(c, "from");
    (void)vt_lsim_propose(c, VT_TX_CUSTODY_NETWORK, &p);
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
    vt_lsim_pause_outside(c);
    vt_free_coin_seek(&p.asset, p.vault, 0, &(struct vt_hash){{0}},
                      sizeof p.asset + sizeof p.vault, &scan);
    if (vt_free_coin_next(c->store, &scan, &coin)) {
        p.amount = vt_amount_u64(coin.units);
        p.coin = coin.id;
    }
    (void)vt_lsim_offer(c, VT_ALICE, VT_TX_CUSTODY_COVER, &p);
}

/* ---- destinations -------------------------------------------------------- */

/* The address is checked before the funds, so the code tells the verdict. */
static void try_destination(struct vt_lsim_chain *c)
{
    static const char *const addresses[] = {
        "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
        "1BoatSLRHtKNngkdXEeobR76b53LETtpyT"};
    const struct vt_tx_custody_network networks[] = {
        {.network = {"ETH", "toy", "toy:2", VT_MODEL_ACCOUNTS,
                     VT_ADDRESS_ETHEREUM, .depth = 1}},
        {.network = {"BTC", "toy", "toy:3", VT_MODEL_COINS, VT_ADDRESS_BITCOIN,
                     "bc", vt_view_of("\0\5", 2), 1}}};
    const int is_bitcoin = vt_lsim_is(c, "on", "bitcoin");
    const int is_good = vt_lsim_is(c, "typo", "none");
    struct vt_tx_withdraw p = {.amount = {9, 0}, .fee_max = {4, 0}};
    const char *address = addresses[is_bitcoin];

    (void)set_up(c); /* The first network keeps its number. */
    p.asset = open_network(c, &networks[is_bitcoin],
                           networks[is_bitcoin].network.name, address)
                  .asset;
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
    struct vt_vault_proposal proposal;
    struct vt_asset issued;
    int is_accepted;

    /* What is unproven or paused may be corrected. */
    vt_vault_proposal_load(c->store, VT_LSIM_NETWORK, &proposal);
    if (proposal.number == 1 || is_paused(c, &id) ||
        !vt_asset_load(c->store, &id, &issued)) {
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

/* ---- audits -------------------------------------------------------------- */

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

static void report_balance(struct vt_lsim_chain *c)
{
    const struct vt_tx_report_balance p = {
        set_up(c), vt_lsim_amount(c, "found"), {0, 0}, 1};

    vt_lsim_operate(c, VT_TX_REPORT_BALANCE, &p, 1);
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
    {"correct-network", "from:0|5|20", .run = correct_network, .rarity = 5},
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
const struct vt_lsim_generator vt_report_progress_generators[] = {
    {"report-progress", "height:amount", .run = report_progress, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_report_audit_generators[] = {
    {"report-audit", "missing:0|0|0|7", .run = audit, .rarity = 2}, {0}};
const struct vt_lsim_generator vt_report_restore_generators[] = {
    {"report-restore", "as:governor|operator|user", .run = report_restore,
     .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_report_vault_generators[] = {
    {"prove-vault", "", .run = prove_vault, .rarity = 4}, {0}};
const struct vt_lsim_generator vt_report_asset_generators[] = {
    {"check-outside-token", "symbol:TOK|TKN found:right|wrong|wrong",
     .run = check_token, .rarity = 5},
    {0}};
const struct vt_lsim_generator vt_report_balance_generators[] = {
    {"report-balance", "found:amount", .run = report_balance, .rarity = 4},
    {0}};

/* ---- the hooks ----------------------------------------------------------- */

static void check(struct vt_lsim_chain *c)
{
    vt_lsim_check_deposits(c);
    vt_lsim_check_debts(c);
    vt_lsim_check_payouts(c);
}

/* The governors lift the pause and the daily limit. */
static void drain(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_asset terms = asset_terms(0);
    const struct vt_hash id = vt_lsim_outside_asset();
    struct vt_outside_asset asset;

    vt_lsim_resume_outside(c);
    vt_outside_asset_load(c->store, &id, &asset);
    if (!vt_amount_is_zero(asset.terms.daily_max)) {
        (void)vt_lsim_decide(c, VT_TX_CUSTODY_ASSET, &terms);
    }
    vt_lsim_end_deposits(c);
    vt_lsim_end_payouts(c);
}

/* The model compares what is locked there with the open payouts. */
static bool has_exit(struct vt_lsim_chain *, const struct vt_address *address,
                     const struct vt_hash *, uint64_t)
{
    return vt_address_eq(address, &vt_address_outside);
}

const struct vt_lsim_part vt_custody_sim = {.data_size =
                                                sizeof(struct vt_lsim_custody),
                                            .predict = vt_lsim_predict_custody,
                                            .check = check,
                                            .has_exit = has_exit,
                                            .drain = drain};
