/* SPDX-License-Identifier: Apache-2.0
 *
 * process.c - a deposit or a withdrawal as a process.
 */
#include "api/process/process.h"
#include "base/bytes.h"
#include "modules/custody/custody.h"

#define SAME_BLOCK_MAX 64u

/* What a transaction is about. A deposit is named by its coin or its number. */
struct subject {
    enum { NEITHER, DEPOSIT, PAYOUT } type;
    struct vt_address account;
    uint32_t network;
    uint64_t number;
    struct vt_view coin;
};

static struct subject subject_of_note(const struct vt_tx_report_note *p)
{
    if (p->slot != 0) {
        return (struct subject){DEPOSIT, p->account, p->network, 0, p->name};
    }
    return p->name.len == sizeof(uint64_t)
               ? (struct subject){PAYOUT,
                                  p->account,
                                  p->network,
                                  vt_get_u64(p->name.ptr),
                                  {}}
               : (struct subject){};
}

#define NUMBERED(kind, owner, record)                                          \
    ((struct subject){                                                         \
        .type = (kind), .account = (owner), .number = (record).number})

static struct subject subject_of(const struct vt_tx *tx)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    union {
        union vt_any_record any;
        struct vt_tx_report_deposit report_deposit;
        struct vt_tx_report_note report_note;
        struct vt_tx_deposit_release deposit_release;
        struct vt_tx_debt_settle debt_settle;
        struct vt_tx_report_undone report_undone;
        struct vt_tx_withdraw_raise withdraw_raise;
        struct vt_tx_withdraw_cancel withdraw_cancel;
        struct vt_tx_payout_boost payout_boost;
        struct vt_tx_payout_approve payout_approve;
        struct vt_tx_payout_sign payout_sign;
        struct vt_tx_report_payout report_payout;
        struct vt_tx_report_batch report_batch;
    } p;

    if (type == nullptr ||
        vt_record_decode(type->record, tx->payload, &p) != VT_OK) {
        return (struct subject){};
    }
    switch (tx->kind) {
    case VT_TX_REPORT_DEPOSIT:
        return (struct subject){.type = DEPOSIT,
                                .account = p.report_deposit.account,
                                .coin = p.report_deposit.coin};
    case VT_TX_REPORT_NOTE:
        return subject_of_note(&p.report_note);
    case VT_TX_DEPOSIT_RELEASE:
        return NUMBERED(DEPOSIT, p.deposit_release.account, p.deposit_release);
    case VT_TX_DEBT_SETTLE:
        return NUMBERED(DEPOSIT, p.debt_settle.account, p.debt_settle);
    case VT_TX_REPORT_UNDONE:
        return (struct subject){.type = DEPOSIT,
                                .network = p.report_undone.network,
                                .number = p.report_undone.number};
    case VT_TX_WITHDRAW:
        return (struct subject){.type = PAYOUT, .account = tx->sender};
    case VT_TX_WITHDRAW_RAISE:
        return NUMBERED(PAYOUT, tx->sender, p.withdraw_raise);
    case VT_TX_WITHDRAW_CANCEL:
        return NUMBERED(PAYOUT, p.withdraw_cancel.owner, p.withdraw_cancel);
    case VT_TX_PAYOUT_BOOST:
        return NUMBERED(PAYOUT, p.payout_boost.owner, p.payout_boost);
    case VT_TX_PAYOUT_APPROVE:
        return NUMBERED(PAYOUT, p.payout_approve.owner, p.payout_approve);
    case VT_TX_PAYOUT_SIGN:
        return NUMBERED(PAYOUT, p.payout_sign.owner, p.payout_sign);
    case VT_TX_REPORT_PAYOUT:
        return NUMBERED(PAYOUT, p.report_payout.owner, p.report_payout);
    case VT_TX_REPORT_BATCH:
        return NUMBERED(PAYOUT, vt_address_outside, p.report_batch);
    default:
        return (struct subject){};
    }
}

static void set_network(struct vt_process *p, struct vt_ledger_store *store,
                        uint32_t number)
{
    struct vt_network network;

    vt_network_load(store, number, &network);
    vt_process_set(p, "network", network.ledger.name);
}

/* The account's transactions around the one that was asked for. */
static struct vt_process_search around(const struct vt_process_tx *t,
                                       const struct vt_address *account)
{
    return (struct vt_process_search){.account = *account,
                                      .height = t->height,
                                      .looks_back = true,
                                      .looks_ahead = true};
}

/* ---- deposits ------------------------------------------------------------ */

/* Operators report a deposit within minutes of each other, unless too few of
 * them are at work. */
#define REPORTS_SPAN_MS VT_CUSTODY_DAY_MS

struct deposit_key {
    uint64_t number;
    struct vt_amount amount;
    struct vt_hash asset, reference, coin; /* The coin is zero if not known. */
};

static struct vt_hash digest_of(struct vt_view bytes)
{
    struct vt_hash digest = {};

    if (bytes.len > 0) {
        vt_hash_plain(bytes.ptr, bytes.len, &digest);
    }
    return digest;
}

static bool is_of_deposit(const struct vt_process_tx *t, const void *key)
{
    const struct deposit_key *k = key;
    struct vt_tx_report_deposit p;

    if (t->tx.kind == VT_TX_DEPOSIT_RELEASE) {
        return subject_of(&t->tx).number == k->number;
    }
    if (t->tx.kind != VT_TX_REPORT_DEPOSIT ||
        vt_tx_report_deposit_decode(t->tx.payload, &p) != VT_OK) {
        return false;
    }
    const struct vt_hash reference = digest_of(vt_view_str(p.reference));
    const struct vt_hash coin = digest_of(p.coin);

    return vt_hash_eq(&p.asset, &k->asset) &&
           (vt_hash_is_zero(&k->coin)
                ? vt_hash_eq(&reference, &k->reference) &&
                      vt_amount_cmp(p.amount, k->amount) == 0
                : vt_hash_eq(&coin, &k->coin));
}

/* Fills in a deposit that is not booked yet from what an operator has said. */
static bool read_report(struct vt_ledger_store *store, const struct vt_tx *tx,
                        struct subject *s, struct vt_deposit *out)
{
    struct vt_tx_report_deposit p;
    struct vt_outside_asset asset;

    if (tx->kind != VT_TX_REPORT_DEPOSIT ||
        vt_tx_report_deposit_decode(tx->payload, &p) != VT_OK ||
        !vt_outside_asset_load(store, &p.asset, &asset)) {
        return false;
    }
    s->network = asset.terms.network;
    *out = (struct vt_deposit){.account = p.account,
                               .asset = p.asset,
                               .decimals = asset.terms.decimals,
                               .amount = p.amount};
    memcpy(out->symbol, asset.terms.symbol.ptr, asset.terms.symbol.len);
    memcpy(out->reference, p.reference, sizeof out->reference);
    return true;
}

static bool find_deposit(struct vt_ledger_store *store,
                         const struct vt_process_tx *t, struct subject s,
                         struct vt_deposit *out)
{
    const bool is_report = read_report(store, &t->tx, &s, out);
    struct vt_recent_deposit recent;

    if (s.coin.len > 0 &&
        !vt_deposit_mark_load(store, s.network, s.coin, &s.number)) {
        return is_report && t->has_succeeded;
    }
    if (t->tx.kind == VT_TX_REPORT_UNDONE &&
        vt_recent_deposit_load(store, s.network, s.number, &recent)) {
        s.account = recent.deposit.account;
    }
    return vt_own_deposit_load(store, &s.account, s.number, out);
}

static void add_deposit_steps(struct vt_process *p,
                              const struct vt_process_chain *chain,
                              const struct vt_deposit *d,
                              struct vt_process_found found)
{
    const struct vt_process_tx *last =
        found.count > 0 ? &found.items[found.count - 1] : nullptr;
    const bool is_credited = d->state == VT_DEPOSIT_CREDITED;

    vt_process_step(p, (struct vt_process_step){
                           .name = "paid_in",
                           .text = VT_SAY("Reached the vault on {network}",
                                          "已到达 {network} 上的金库"),
                           .outside = d->reference});
    for (size_t i = 0; i < found.count; i++) {
        const struct vt_tx *tx = &found.items[i].tx;
        const bool is_report = tx->kind == VT_TX_REPORT_DEPOSIT;

        vt_process_step(p, (struct vt_process_step){
                               .name = is_report ? "confirmed" : "released",
                               .text = is_report
                                           ? VT_SAY("An operator confirmed it",
                                                    "一位运营方已确认")
                                           : VT_SAY("Released after a delay",
                                                    "延迟后已放行"),
                               .chain = chain,
                               .tx = &found.items[i],
                               .account = &tx->sender});
    }
    if (is_credited) {
        vt_process_step(
            p, (struct vt_process_step){
                   .name = "credited",
                   .text = VT_SAY("Credited {amount}", "已入账 {amount}"),
                   .chain = chain,
                   .tx = last,
                   .time_ms = d->time_ms,
                   .account = &d->account});
    }
}

static void conclude_deposit(struct vt_process *p, const struct vt_deposit *d)
{
    switch (d->state) {
    case VT_DEPOSIT_CREDITED:
        vt_process_conclude(p, VT_PROCESS_DONE,
                            VT_SAY("It has been credited.", "已入账。"));
        break;
    case VT_DEPOSIT_DELAYED:
        vt_process_conclude(
            p, VT_PROCESS_UNDER_WAY,
            VT_SAY("A pause or the daily limit delays its credit.",
                   "因暂停或每日限额，入账延迟。"));
        break;
    case VT_DEPOSIT_UNDONE:
        vt_process_conclude(
            p, VT_PROCESS_FAILED,
            VT_SAY("A reorganisation of {network} has undone it.",
                   "{network} 发生重组，该充值已被撤销。"));
        break;
    default:
        vt_process_conclude(p, VT_PROCESS_UNDER_WAY,
                            VT_SAY("It waits for more operators to confirm it.",
                                   "正在等待更多运营方确认。"));
    }
}

static bool describe_deposit(struct vt_process *p,
                             const struct vt_process_chain *chain,
                             const struct vt_process_tx *t, struct subject s)
{
    struct vt_outside_asset asset;
    struct vt_deposit d;

    if (!find_deposit(chain->store, t, s, &d)) {
        return false;
    }
    const struct deposit_key key = {d.number, d.amount, d.asset,
                                    digest_of(vt_view_str(d.reference)),
                                    digest_of(s.coin)};
    struct vt_process_search search = around(t, &d.account);

    search.from_ms =
        (d.time_ms != 0 ? d.time_ms : t->time_ms) - REPORTS_SPAN_MS;
    search.matches = is_of_deposit;
    search.key = &key;
    search.key_size = sizeof key;
    vt_outside_asset_load(chain->store, &d.asset, &asset);
    vt_process_party(p, &d.account);
    set_network(p, chain->store, asset.terms.network);
    vt_process_set_amount(p, "amount", d.amount, d.decimals, d.symbol);
    vt_process_title(p, "deposit",
                     VT_SAY("Deposit of {amount} from {network}",
                            "从 {network} 充值 {amount}"));
    add_deposit_steps(p, chain, &d, vt_process_find(p, chain, search));
    conclude_deposit(p, &d);
    return true;
}

/* ---- withdrawals --------------------------------------------------------- */

struct payout_key {
    uint64_t number, requested_ms;
    struct vt_amount amount;
    struct vt_hash asset, to, reference;
};

static struct payout_key key_of(const struct vt_payout *payout)
{
    return (struct payout_key){payout->number,
                               payout->requested_ms,
                               payout->amount,
                               payout->asset,
                               digest_of(vt_view_str(payout->to)),
                               digest_of(vt_view_str(payout->reference))};
}

static bool is_request_of(const struct vt_process_tx *t,
                          const struct payout_key *k)
{
    struct vt_tx_withdraw p;

    if (t->time_ms != k->requested_ms ||
        vt_tx_withdraw_decode(t->tx.payload, &p) != VT_OK) {
        return false;
    }
    const struct vt_hash to = digest_of(vt_view_str(p.destination));

    return vt_hash_eq(&p.asset, &k->asset) && vt_hash_eq(&to, &k->to) &&
           vt_amount_cmp(p.amount, k->amount) == 0;
}

static bool is_of_payout(const struct vt_process_tx *t, const void *key)
{
    const struct payout_key *k = key;
    const struct subject s = subject_of(&t->tx);
    struct vt_tx_report_batch batch;

    if (t->tx.kind == VT_TX_WITHDRAW) {
        return is_request_of(t, k);
    }
    if (t->tx.kind == VT_TX_REPORT_BATCH &&
        vt_tx_report_batch_decode(t->tx.payload, &batch) == VT_OK) {
        const struct vt_hash reference =
            digest_of(vt_view_str(batch.reference));

        return vt_hash_eq(&reference, &k->reference);
    }
    return s.type == PAYOUT && s.number == k->number;
}

static bool first_from(struct vt_ledger_store *store,
                       const struct vt_address *owner, uint64_t number,
                       struct vt_payout *out)
{
    struct vt_scan scan;

    vt_own_payout_seek(owner, number, VT_ADDRESS_LEN, &scan);
    return vt_own_payout_next(store, &scan, out);
}

/* A receipt has no number, but numbers rise with the time of the request. Of
 * equal requests in one block, it gives one that is not paid if there is any.
 */
static bool find_requested(struct vt_ledger_store *store,
                           const struct vt_process_tx *t, struct vt_payout *out)
{
    const struct vt_address *owner = &t->tx.sender;
    struct vt_custody_counts counts;
    struct vt_payout payout;
    uint64_t low = 0;
    bool is_found = false;

    vt_custody_counts_load(store, &counts);
    for (uint64_t high = counts.payouts; low < high;) {
        const uint64_t middle = low + (high - low) / 2;

        if (first_from(store, owner, middle, &payout) &&
            payout.requested_ms < t->time_ms) {
            low = payout.number + 1;
        } else {
            high = middle;
        }
    }
    for (uint32_t i = 0;
         i < SAME_BLOCK_MAX && first_from(store, owner, low, &payout) &&
         payout.requested_ms == t->time_ms;
         i++, low = payout.number + 1) {
        const struct payout_key key = key_of(&payout);

        if (is_request_of(t, &key) &&
            (!is_found || out->state == VT_PAYOUT_PAID)) {
            *out = payout;
            is_found = true;
        }
    }
    return is_found;
}

static const struct vt_process_tx *last_of(struct vt_process_found found,
                                           uint16_t kind, uint16_t other_kind)
{
    for (size_t i = found.count; i-- > 0;) {
        if (found.items[i].tx.kind == kind ||
            found.items[i].tx.kind == other_kind) {
            return &found.items[i];
        }
    }
    return nullptr;
}

static void add_payout_steps(struct vt_process *p,
                             const struct vt_process_chain *chain,
                             const struct vt_payout *payout,
                             struct vt_process_found found)
{
    static const struct {
        const char *name;
        struct vt_process_text text;
    } ends[] = {
        [VT_PAYOUT_STARTED] = {"started",
                               {"The operators approved it", "运营方已批准"}},
        [VT_PAYOUT_PAID] = {"paid_out",
                            {"Paid on {network}", "已在 {network} 支付"}},
        [VT_PAYOUT_FAILED] = {"failed",
                              {"Failed on {network}", "在 {network} 上失败"}},
        [VT_PAYOUT_CANCELLED] = {"cancelled", {"Cancelled", "已取消"}}};
    const struct vt_process_tx *end =
        payout->state == VT_PAYOUT_CANCELLED
            ? last_of(found, VT_TX_WITHDRAW_CANCEL, 0)
            : last_of(found, VT_TX_REPORT_PAYOUT, VT_TX_REPORT_BATCH);

    vt_process_step(
        p, (struct vt_process_step){.name = "requested",
                                    .text = VT_SAY("Requested", "已申请"),
                                    .chain = chain,
                                    .tx = last_of(found, VT_TX_WITHDRAW, 0),
                                    .time_ms = payout->requested_ms,
                                    .account = &payout->owner});
    for (size_t i = 0; i < found.count; i++) {
        const struct vt_tx *tx = &found.items[i].tx;

        if (tx->kind == VT_TX_WITHDRAW_RAISE ||
            tx->kind == VT_TX_PAYOUT_BOOST) {
            vt_process_step(
                p, (struct vt_process_step){
                       .name = "fee_raised",
                       .text = VT_SAY("Fee limit raised", "已提高手续费上限"),
                       .chain = chain,
                       .tx = &found.items[i],
                       .account = &tx->sender});
        }
    }
    if (payout->state != VT_PAYOUT_WAITING) {
        vt_process_step(
            p, (struct vt_process_step){
                   .name = ends[payout->state].name,
                   .text = ends[payout->state].text,
                   .chain = chain,
                   .tx = payout->state == VT_PAYOUT_STARTED ? nullptr : end,
                   .time_ms = payout->changed_ms,
                   .outside = payout->reference});
    }
    vt_process_sort(p);
}

static bool is_undone(struct vt_ledger_store *store,
                      const struct vt_payout *payout)
{
    struct vt_outside_note note;
    uint8_t name[sizeof payout->number];

    vt_put_u64(name, payout->number);
    return vt_outside_note_load(store, payout->network, &payout->owner, 0,
                                vt_view_of(name, sizeof name), &note) &&
           note.note.reason == VT_NOTE_UNDONE;
}

static void conclude_payout(struct vt_process *p, struct vt_ledger_store *store,
                            const struct vt_payout *payout)
{
    static const struct {
        enum vt_process_state state;
        struct vt_process_text text;
    } states[] = {
        [VT_PAYOUT_WAITING] = {VT_PROCESS_UNDER_WAY,
                               {"It waits for the operators to start it.",
                                "正在等待运营方处理。"}},
        [VT_PAYOUT_STARTED] = {VT_PROCESS_UNDER_WAY,
                               {"The operators are paying it on {network}.",
                                "运营方正在 {network} 上支付。"}},
        [VT_PAYOUT_PAID] = {VT_PROCESS_DONE,
                            {"It has been paid on {network}.",
                             "已在 {network} 上支付。"}},
        [VT_PAYOUT_FAILED] = {VT_PROCESS_FAILED,
                              {"It failed on {network}, and the amount is back "
                               "in the account.",
                               "在 {network} 上支付失败，款项已退回账户。"}},
        [VT_PAYOUT_CANCELLED] = {VT_PROCESS_REFUNDED,
                                 {"It was cancelled, and the amount is back in "
                                  "the account.",
                                  "已取消，款项已退回账户。"}}};

    if (payout->state == VT_PAYOUT_PAID && is_undone(store, payout)) {
        vt_process_conclude(
            p, VT_PROCESS_UNDER_WAY,
            VT_SAY("A reorganisation of {network} has undone the payment, and "
                   "the operators send it again.",
                   "{network} 发生重组，付款已被撤销，运营方将重新发送。"));
    } else {
        vt_process_conclude(p, states[payout->state].state,
                            states[payout->state].text);
    }
}

static struct vt_process_text title_of(const struct vt_payout *payout)
{
    if (vt_address_eq(&payout->owner, &vt_address_outside)) {
        return VT_SAY("Joint payout {number} on {network}",
                      "{network} 上的合并支付 {number}");
    }
    if (payout->to[0] == '\0') {
        return VT_SAY("Sweep {number} of a vault on {network}",
                      "{network} 上的金库归集 {number}");
    }
    return VT_SAY("Withdrawal of {amount} to {to} on {network}",
                  "提现 {amount} 至 {network} 上的 {to}");
}

static bool describe_payout(struct vt_process *p,
                            const struct vt_process_chain *chain,
                            const struct vt_process_tx *t, struct subject s)
{
    struct vt_payout payout;

    if (t->tx.kind == VT_TX_WITHDRAW
            ? !t->has_succeeded || !find_requested(chain->store, t, &payout)
            : !vt_own_payout_load(chain->store, &s.account, s.number,
                                  &payout)) {
        return false;
    }
    const struct payout_key key = key_of(&payout);
    struct vt_process_search search = around(t, &payout.owner);

    search.from_ms = payout.requested_ms;
    search.to_ms = payout.state > VT_PAYOUT_STARTED ? payout.changed_ms : 0;
    search.matches = is_of_payout;
    search.key = &key;
    search.key_size = sizeof key;
    vt_process_party(p, &payout.owner);
    set_network(p, chain->store, payout.network);
    vt_process_set_number(p, "number", payout.number);
    vt_process_set(p, "to", payout.to);
    vt_process_set_amount(p, "amount", payout.amount, payout.decimals,
                          payout.symbol);
    vt_process_title(p, "withdrawal", title_of(&payout));
    add_payout_steps(p, chain, &payout, vt_process_find(p, chain, search));
    conclude_payout(p, chain->store, &payout);
    return true;
}

/* Whether a failed transaction came too late for work that it belongs to. */
static bool is_late_report(const struct vt_process_tx *t)
{
    return t->tx.kind == VT_TX_REPORT_DEPOSIT ||
           t->tx.kind == VT_TX_REPORT_PAYOUT ||
           t->tx.kind == VT_TX_REPORT_BATCH;
}

vt_process_describer vt_custody_process;

bool vt_custody_process(struct vt_process *p,
                        const struct vt_process_chain *chain,
                        const struct vt_process_tx *t)
{
    const struct subject s = subject_of(&t->tx);

    if (s.type == NEITHER || !(t->has_succeeded || is_late_report(t))) {
        return false;
    }
    return (s.type == DEPOSIT ? describe_deposit : describe_payout)(p, chain, t,
                                                                    s);
}
