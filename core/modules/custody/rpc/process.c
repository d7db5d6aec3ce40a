/* SPDX-License-Identifier: Apache-2.0
 *
 * process.c - tells what a transaction is about, and describes a deposit as a
 * process.
 */
#include "base/bytes.h"
#include "modules/custody/rpc/subject.h"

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

/* Whether a failed transaction came too late for work that it belongs to. */
static bool is_late_report(const struct vt_process_tx *t)
{
    return t->tx.kind == VT_TX_REPORT_DEPOSIT ||
           t->tx.kind == VT_TX_REPORT_PAYOUT ||
           t->tx.kind == VT_TX_REPORT_BATCH;
}

struct subject vt_custody_subject(const struct vt_process_tx *t)
{
    return t->has_succeeded || is_late_report(t) ? subject_of(&t->tx)
                                                 : (struct subject){};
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

vt_process_describer vt_custody_process;

bool vt_custody_process(struct vt_process *p,
                        const struct vt_process_chain *chain,
                        const struct vt_process_tx *t)
{
    const struct subject s = vt_custody_subject(t);

    return s.type == DEPOSIT ? describe_deposit(p, chain, t, s)
                             : vt_payout_describe_process(p, chain, t);
}
