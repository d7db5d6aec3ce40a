/* SPDX-License-Identifier: Apache-2.0
 *
 * fixture.c - see fixture.h.
 */
#include "modules/custody/tests/fixture.h"

#include <stdio.h>

struct vt_ledger_box box;
struct vt_hash toy;

static uint64_t balance_of(const struct vt_address *account)
{
    struct vt_amount amount = {0, 0};

    (void)vt_balance_get(box.state, account, &toy, &amount);
    return amount.lo;
}

/* The custody account has what the open payouts lock, and they are counted. */
static void check_queue(void)
{
    static const uint8_t seed[16];
    struct vt_ledger_store store;
    struct vt_network entry;
    struct vt_payout one;
    struct vt_scan scan;
    uint64_t locked = 0;
    uint32_t count = 0;

    vt_store_init(&store, box.state, seed);
    vt_open_payout_seek(1, 0, sizeof(uint32_t), &scan);
    for (; vt_open_payout_next(&store, &scan, &one); count++) {
        if (!vt_address_eq(&one.owner, &vt_address_outside)) {
            locked += one.fee_max.lo + (one.to_vault == 0 ? one.amount.lo : 0);
        }
    }
    vt_network_load(&store, 1, &entry);
    vt_store_fini(&store);
    if (locked != balance_of(&vt_address_outside) || count != entry.payouts) {
        ck_abort_msg("the queue differs from its count or its funds");
    }
}

void close_block(void)
{
    const char *violation;

    vt_box_close(&box);
    violation = vt_ledger_violation(box.rules, box.state);
    if (violation != NULL) {
        ck_abort_msg("%s", violation);
    }
    check_queue();
}

const char *say(uint32_t who, uint16_t kind, const void *record)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    (void)vt_record_encode(vt_tx_type_find(kind)->record, record, &bytes);
    code = vt_box_say(&box, who, kind, vt_buf_view(&bytes));
    vt_buf_fini(&bytes);
    return vt_tx_code_name(code);
}

const char *submit(uint32_t who, uint16_t kind, const void *record)
{
    const char *outcome;

    vt_box_open(&box);
    outcome = say(who, kind, record);
    close_block();
    return outcome;
}

void pass_time(uint64_t ms)
{
    box.gap_ms = ms;
    vt_box_open(&box);
    close_block();
}

const char *govern(uint16_t kind, const void *record)
{
    const char *first = submit(0, kind, record);

    return strcmp(first, "done") == 0 ? submit(1, kind, record) : first;
}

const char *agree(uint16_t kind, const void *record)
{
    (void)submit(SECOND, kind, record);
    return submit(THIRD, kind, record);
}

uint64_t balance(uint32_t who)
{
    return balance_of(&box.people[who]);
}

struct vt_outside_asset asset(void)
{
    struct vt_outside_asset entry;

    ck_assert_int_eq(vt_outside_asset_get(box.state, &toy, &entry), VT_OK);
    return entry;
}

struct vt_network network(void)
{
    struct vt_network entry;

    EXPECT_FOUND(vt_network_get(box.state, 1, &entry));
    return entry;
}

static struct vt_payout payout_of(const struct vt_address *owner,
                                  uint64_t number)
{
    struct vt_payout entry;

    if (vt_own_payout_get(box.state, owner, number, &entry) != VT_OK) {
        ck_abort_msg("there is no payout %u", (unsigned)number);
    }
    return entry;
}

struct vt_payout payout(uint32_t owner, uint64_t number)
{
    return payout_of(&box.people[owner], number);
}

struct vt_payout batch(uint64_t number)
{
    return payout_of(&vt_address_outside, number);
}

uint64_t last_payout(void)
{
    struct vt_custody_counts counts;

    (void)vt_custody_counts_get(box.state, &counts);
    return counts.payouts;
}

const char *add_vault(uint32_t a, uint32_t b, uint32_t c)
{
    struct vt_tx_custody_vault p = {
        .network = 1, .threshold = 2, .operator_count = 3};
    const uint32_t who[] = {a, b, c};

    for (size_t i = 0; i < 3; i++) {
        p.operators[i].account = box.people[who[i]];
        p.operators[i].key = vt_view_of(&box.people[who[i]], VT_ADDRESS_LEN);
    }
    return govern(VT_TX_CUSTODY_VAULT, &p);
}

const char *set_asset(uint8_t decimals, uint64_t daily_max)
{
    return govern(VT_TX_CUSTODY_ASSET,
                  &(struct vt_tx_custody_asset){.network = 1,
                                                .symbol = vt_view_str("TOY"),
                                                .decimals = decimals,
                                                .amount_min = {SMALLEST, 0},
                                                .withdrawal_fee = {FEE, 0},
                                                .daily_max = {daily_max, 0}});
}

const char *set_token(const char *symbol, const char *token, uint8_t decimals)
{
    struct vt_tx_custody_asset p = {.network = 1,
                                    .symbol = vt_view_str(symbol),
                                    .decimals = decimals,
                                    .amount_min = {SMALLEST, 0},
                                    .withdrawal_fee = {FEE, 0}};

    (void)snprintf(p.token, sizeof p.token, "%s", token);
    return govern(VT_TX_CUSTODY_ASSET, &p);
}

const char *prove(uint32_t who, const char *problem)
{
    struct vt_tx_report_vault p = {.network = 1, .destination = "vault"};
    struct vt_vault_proposal proposal;

    (void)vt_vault_proposal_get(box.state, 1, &proposal);
    p.revision = proposal.revision;
    (void)snprintf(p.problem, sizeof p.problem, "%s", problem);
    return submit(who, VT_TX_REPORT_VAULT, &p);
}

const char *confirm(uint32_t who, const char *symbol, const char *problem)
{
    struct vt_asset_proposal proposal;
    struct vt_tx_report_asset p = {0};

    vt_asset_id(&vt_address_outside, vt_view_str(symbol), &p.asset);
    (void)vt_asset_proposal_get(box.state, &p.asset, &proposal);
    p.revision = proposal.revision;
    (void)snprintf(p.problem, sizeof p.problem, "%s", problem);
    return submit(who, VT_TX_REPORT_ASSET, &p);
}

void begin(uint8_t model)
{
    const struct vt_tx_custody_network terms = {
        {"toy", "toy", "toy:1", model, VT_ADDRESS_ANY, .depth = 2}, 500};

    vt_box_begin(&box, "governors", 2);
    box.rules->version = 2;
    vt_asset_id(&vt_address_outside, vt_view_str("TOY"), &toy);
    EXPECT("not_governor", submit(USER, VT_TX_CUSTODY_NETWORK, &terms));
    EXPECT("done", submit(0, VT_TX_CUSTODY_NETWORK, &terms));
    EXPECT("no_network", add_vault(FIRST, SECOND, THIRD));
    EXPECT("done", submit(1, VT_TX_CUSTODY_NETWORK, &terms));
    EXPECT("bad_terms", add_vault(FIRST, SECOND, SECOND));
    EXPECT("done", add_vault(FIRST, SECOND, THIRD));
    EXPECT("done", set_asset(0, 0));
    EXPECT("custody_fixed", set_asset(1, 0));
    EXPECT("done", SEND(USER, DEPOSIT_OPEN, deposit_open, 1, box.people[USER]));
}

void begin_checked(uint8_t model)
{
    vt_box_begin(&box, "governors", 2);
    box.rules->version = 3;
    vt_asset_id(&vt_address_outside, vt_view_str("TOY"), &toy);
    EXPECT("done",
           GOVERN(CUSTODY_NETWORK, custody_network,
                  {"toy", "toy", "toy:1", model, VT_ADDRESS_ANY, .depth = 2},
                  500));
    EXPECT("done", add_vault(FIRST, SECOND, THIRD));
    for (uint32_t who = FIRST; who <= THIRD; who++) {
        EXPECT("done", prove(who, ""));
    }
    EXPECT("done", set_asset(0, 0));
    EXPECT("done", confirm(SECOND, "TOY", ""));
    EXPECT("done", confirm(THIRD, "TOY", ""));
    EXPECT("done", SEND(USER, DEPOSIT_OPEN, deposit_open, 1, box.people[USER]));
}

const char *pause_by(uint32_t who)
{
    return SEND(who, CUSTODY_PAUSE, custody_pause, toy, VT_PAUSE_BY_HAND);
}

void resume(void)
{
    EXPECT("done", govern(VT_TX_CUSTODY_RESUME,
                          &(struct vt_tx_custody_resume){toy, 0}));
}

const char *report(uint32_t who, const char *coin, uint64_t amount)
{
    return SEND(who, REPORT_DEPOSIT, report_deposit, toy, box.people[USER], 1,
                {amount, 0}, vt_view_str(coin), "in");
}

void deposit(const char *coin, uint64_t amount)
{
    EXPECT("done", report(SECOND, coin, amount));
    EXPECT("done", report(THIRD, coin, amount));
}

const char *withdraw(uint64_t amount, uint64_t fee_max)
{
    return SEND(USER, WITHDRAW, withdraw, toy, {amount, 0}, {fee_max, 0},
                "out");
}

const char *approve(uint32_t who, uint32_t owner, uint64_t number,
                    uint64_t rate)
{
    return SEND(who, PAYOUT_APPROVE, payout_approve, box.people[owner], number,
                rate);
}

const char *start(uint32_t owner, uint64_t number)
{
    (void)approve(SECOND, owner, number, 5);
    return approve(THIRD, owner, number, 5);
}

const char *finish(uint32_t owner, uint64_t number, int is_paid, uint64_t cost)
{
    struct vt_tx_report_payout p = {box.people[owner],
                                    number,
                                    (uint8_t)is_paid,
                                    {cost, 0},
                                    .reference = "tx"};
    char change[32];

    (void)snprintf(change, sizeof change, "change %u", (unsigned)number);
    p.coin = vt_view_str(change);
    (void)submit(SECOND, VT_TX_REPORT_PAYOUT, &p);
    return submit(THIRD, VT_TX_REPORT_PAYOUT, &p);
}

const char *sign(uint32_t who, uint64_t number, uint32_t attempt)
{
    return SEND(who, PAYOUT_SIGN, payout_sign, box.people[USER], number,
                attempt, vt_view_str("signature"));
}

const char *cancel(uint32_t who, uint64_t number)
{
    return SEND(who, WITHDRAW_CANCEL, withdraw_cancel, box.people[USER],
                number);
}

void give(uint32_t to, uint64_t amount)
{
    EXPECT("done", SEND(USER, TRANSFER, transfer, box.people[to], toy,
                        {amount, 0}, vt_view_str("")));
}

void quote(uint64_t base, uint64_t input, uint64_t output)
{
    EXPECT("done",
           AGREE(REPORT_COSTS, report_costs, toy, {5, base, input, output}));
}

const char *start_batch(void)
{
    return AGREE(BATCH_START, batch_start, .asset = toy,
                 .through = last_payout());
}

const char *finish_batch(uint64_t number, uint64_t cost)
{
    const struct vt_payout started = batch(number);
    struct vt_tx_report_batch p = {number, cost, .reference = "tx"};
    uint64_t left = 0 - started.amount.lo - cost;
    char names[VT_CHANGE_MAX][32];
    struct vt_payout_batch terms;

    for (uint32_t i = 0; i < started.coin_count; i++) {
        left += started.coins[i].units;
    }
    (void)vt_payout_batch_get(box.state, number, &terms);
    for (uint32_t i = 0; i < terms.change_count && left > 0; i++) {
        const uint64_t units = left / (terms.change_count - i);

        (void)snprintf(names[i], sizeof names[i], "change %u.%u",
                       (unsigned)number, i);
        p.change[p.change_count++] =
            (struct vt_outside_coin){vt_view_str(names[i]), 0, units};
        left -= units;
    }
    return agree(VT_TX_REPORT_BATCH, &p);
}
