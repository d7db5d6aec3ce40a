/* SPDX-License-Identifier: Apache-2.0
 *
 * payout.c - a withdrawal, a batch or a sweep as a process.
 */
#include "modules/custody/rpc/payout.h"

#include "base/bytes.h"
#include "modules/custody/rpc/subject.h"

#define SAME_BLOCK_MAX 64u

static bool has_undone_note(struct vt_ledger_store *store, uint32_t network,
                            const struct vt_address *owner, uint64_t number)
{
    struct vt_outside_note note;
    uint8_t name[sizeof number];

    vt_put_u64(name, number);
    return vt_outside_note_load(store, network, owner, 0,
                                vt_view_of(name, sizeof name), &note) &&
           note.note.reason == VT_NOTE_UNDONE;
}

/* The note of a batch stands for all of its withdrawals. */
bool vt_payout_is_undone(struct vt_ledger_store *store,
                         const struct vt_payout *payout)
{
    uint64_t batch;

    return payout->state == VT_PAYOUT_PAID &&
           (has_undone_note(store, payout->network, &payout->owner,
                            payout->number) ||
            (vt_batch_of_load(store, payout->number, &batch) &&
             has_undone_note(store, payout->network, &vt_address_outside,
                             batch)));
}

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
    const struct subject s = vt_custody_subject(t);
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

bool vt_payout_of_tx(struct vt_ledger_store *store,
                     const struct vt_process_tx *t, struct vt_payout *out)
{
    const struct subject s = vt_custody_subject(t);

    return s.type == PAYOUT &&
           (t->tx.kind == VT_TX_WITHDRAW
                ? find_requested(store, t, out)
                : vt_own_payout_load(store, &s.account, s.number, out));
}

static struct vt_process_found find_steps(struct vt_process *p,
                                          const struct vt_process_chain *chain,
                                          const struct vt_process_tx *t,
                                          const struct vt_payout *payout)
{
    const struct payout_key key = key_of(payout);
    struct vt_process_search search = around(t, &payout->owner);

    search.from_ms = payout->requested_ms;
    search.to_ms = payout->state > VT_PAYOUT_STARTED ? payout->changed_ms : 0;
    search.matches = is_of_payout;
    search.key = &key;
    search.key_size = sizeof key;
    return vt_process_find(p, chain, search);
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
    } ends[] =
        {[VT_PAYOUT_STARTED] = {"started",
                                {"The operators approved it", "运营方已批准"}},
         [VT_PAYOUT_PAID] = {"paid_out",
                             {"Paid on {network}", "已在 {network} 支付"}},
         [VT_PAYOUT_FAILED] = {"failed",
                               {"Failed on {network}", "在 {network} 上失败"}},
         [VT_PAYOUT_CANCELLED] = {"cancelled", {"Cancelled", "已取消"}}},
      undone = {"undone",
                {"Sent on {network}, where a reorganisation undid it",
                 "曾在 {network} 发送，因重组被撤销"}};
    auto last = vt_payout_is_undone(chain->store, payout)
                    ? &undone
                    : &ends[payout->state];
    const struct vt_process_tx *end =
        payout->state == VT_PAYOUT_CANCELLED
            ? last_of(found, VT_TX_WITHDRAW_CANCEL, 0)
            : last_of(found, VT_TX_REPORT_PAYOUT, VT_TX_REPORT_BATCH);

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
                   .name = last->name,
                   .text = last->text,
                   .chain = chain,
                   .tx = payout->state == VT_PAYOUT_STARTED ? nullptr : end,
                   .time_ms = payout->changed_ms,
                   .outside = payout->reference});
    }
    vt_process_sort(p);
}

static void conclude_payout(struct vt_process *p, struct vt_ledger_store *store,
                            const struct vt_payout *payout,
                            enum vt_process_state if_cancelled)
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
        [VT_PAYOUT_CANCELLED] = {
            .text = {"It was cancelled, and the amount is back in "
                     "the account.",
                     "已取消，款项已退回账户。"}}};

    if (vt_payout_is_undone(store, payout)) {
        vt_process_conclude(
            p, VT_PROCESS_UNDER_WAY,
            VT_SAY("A reorganisation of {network} has undone the payment, and "
                   "the operators send it again.",
                   "{network} 发生重组，付款已被撤销，运营方将重新发送。"));
    } else {
        vt_process_conclude(p,
                            payout->state == VT_PAYOUT_CANCELLED
                                ? if_cancelled
                                : states[payout->state].state,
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

void vt_payout_tell(struct vt_process *p, const struct vt_process_chain *chain,
                    const struct vt_process_tx *t,
                    const struct vt_payout *payout,
                    enum vt_process_state if_cancelled)
{
    set_network(p, chain->store, payout->network);
    add_payout_steps(p, chain, payout, find_steps(p, chain, t, payout));
    conclude_payout(p, chain->store, payout, if_cancelled);
}

bool vt_payout_describe_process(struct vt_process *p,
                                const struct vt_process_chain *chain,
                                const struct vt_process_tx *t)
{
    struct vt_payout payout;

    if (!vt_payout_of_tx(chain->store, t, &payout)) {
        return false;
    }
    vt_process_party(p, &payout.owner);
    const struct vt_process_found found = find_steps(p, chain, t, &payout);

    vt_process_step(
        p, (struct vt_process_step){.name = "requested",
                                    .text = VT_SAY("Requested", "已申请"),
                                    .chain = chain,
                                    .tx = last_of(found, VT_TX_WITHDRAW, 0),
                                    .time_ms = payout.requested_ms,
                                    .account = &payout.owner});
    vt_payout_tell(p, chain, t, &payout, VT_PROCESS_REFUNDED);
    vt_process_set_number(p, "number", payout.number);
    vt_process_set(p, "to", payout.to);
    vt_process_set_amount(p, "amount", payout.amount, payout.decimals,
                          payout.symbol);
    vt_process_title(p, "withdrawal", title_of(&payout));
    return true;
}
