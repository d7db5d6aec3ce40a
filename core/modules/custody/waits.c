/* SPDX-License-Identifier: Apache-2.0
 *
 * waits.c - finds the deposits and payouts that are not finished, and the
 * reason for each. The reasons of a waiting withdrawal follow the choices of
 * planner.c.
 */
#include "modules/custody/waits.h"

#include "base/bytes.h"
#include "modules/custody/private.h"

#define ACCOUNT_PREFIX (sizeof(uint32_t) + VT_ADDRESS_LEN)
#define SLOT_PREFIX (ACCOUNT_PREFIX + sizeof(uint32_t))
#define SIBLINGS_READ_MAX 16u
/* A working operator reports each new tip in its next round. */
#define BEHIND_BLOCKS 3u
#define BEHIND_MS UINT64_C(60000)

static const struct vt_address nobody;

/* A search within one network, with what it has read only once. */
struct survey {
    const struct vt_wait_search *search;
    struct vt_ledger_store *store;
    uint32_t reads, count;
    struct vt_network network;
    struct vt_vault vault;
    uint64_t tip;
    uint32_t working;
    int is_unproven;
    struct vt_outside_asset asset; /* the last one */
    /* With coins, a network has one asset. These are valid if `has_queue`. */
    int has_queue, has_change, has_merge, has_costs;
    struct vt_outside_costs costs;
    struct vt_coin_sums coins;
};

/* ---- the operators ------------------------------------------------------- */

uint64_t vt_network_tip(const struct vt_network *network)
{
    uint64_t tip = 0;

    for (uint32_t i = 0; i < network->progress_count; i++) {
        tip = network->progress[i].tip > tip ? network->progress[i].tip : tip;
    }
    return tip;
}

/* Without new outside blocks, only its counts show that an operator works. */
static uint64_t last_count_ms(struct vt_ledger_store *store, uint32_t network,
                              const struct vt_address *account)
{
    struct vt_outside_asset asset;
    struct vt_scan scan;
    uint64_t last_ms = 0;

    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (vt_outside_asset_next(store, &scan, &asset)) {
        for (uint32_t i = 0; i < asset.audit_count; i++) {
            if (asset.terms.network == network &&
                vt_address_eq(&asset.audits[i].account, account) &&
                asset.audits[i].time_ms > last_ms) {
                last_ms = asset.audits[i].time_ms;
            }
        }
    }
    return last_ms;
}

uint32_t vt_silent_operators(struct vt_ledger_store *store,
                             const struct vt_network *network, uint64_t time_ms)
{
    const uint64_t tip = vt_network_tip(network);
    uint32_t silent = 0;

    for (uint32_t i = 0; i < network->progress_count; i++) {
        const struct vt_operator_progress *p = &network->progress[i];
        uint64_t heard_ms = p->time_ms;

        if (heard_ms + VT_SILENCE_MAX_MS < time_ms) {
            const uint64_t counted_ms =
                last_count_ms(store, network->number, &p->account);

            heard_ms = counted_ms > heard_ms ? counted_ms : heard_ms;
        }
        if ((heard_ms != 0 && heard_ms + VT_SILENCE_MAX_MS < time_ms) ||
            (p->time_ms != 0 && p->time_ms + BEHIND_MS < time_ms &&
             tip - p->tip >= BEHIND_BLOCKS) ||
            vt_operator_is_stalled(p->tip > p->height ? p->tip : p->height, tip,
                                   network->ledger.depth)) {
            silent |= 1u << i;
        }
    }
    return silent;
}

/* ---- what all kinds share ------------------------------------------------ */

static int enter(struct survey *s, uint32_t number)
{
    struct vt_vault_proposal proposal;
    uint32_t silent;

    if (!vt_network_load(s->store, number, &s->network)) {
        return 0;
    }
    vt_vault_load(s->store, number, s->network.vault, &s->vault);
    s->tip = vt_network_tip(&s->network);
    s->is_unproven = vt_vault_proposal_load(s->store, number, &proposal) &&
                     proposal.number == s->network.vault;
    silent = vt_silent_operators(s->store, &s->network, s->search->time_ms);
    s->working = 0;
    for (uint32_t i = 0; i < s->network.progress_count; i++) {
        s->working += (silent >> i & 1u) == 0;
    }
    s->has_queue = 0;
    return 1;
}

static const struct vt_outside_asset *asset_of(struct survey *s,
                                               const struct vt_hash *id)
{
    if (!vt_hash_eq(&s->asset.asset, id)) {
        vt_outside_asset_load(s->store, id, &s->asset);
    }
    return &s->asset;
}

static int is_token(const struct survey *s, const char *token)
{
    return s->asset.terms.network == s->network.number &&
           strcmp(s->asset.terms.token, token) == 0;
}

static const struct vt_outside_asset *asset_of_token(struct survey *s,
                                                     const char *token)
{
    struct vt_scan scan;

    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (!is_token(s, token)) {
        s->reads++;
        if (!vt_outside_asset_next(s->store, &scan, &s->asset)) {
            memset(&s->asset, 0, sizeof s->asset);
            return NULL;
        }
    }
    return &s->asset;
}

static int is_unchecked(struct survey *s, const struct vt_outside_asset *asset)
{
    struct vt_asset_proposal proposal;

    return vt_asset_proposal_load(s->store, &asset->asset, &proposal);
}

static int is_wanted(const struct survey *s, const struct vt_address *account)
{
    return s->search->account == NULL ||
           vt_address_eq(s->search->account, account);
}

static struct vt_wait wait_of(const struct survey *s, enum vt_wait_kind kind,
                              const struct vt_address *account)
{
    return (struct vt_wait){.kind = kind,
                            .network = &s->network,
                            .account = *account,
                            .token = "",
                            .to = "",
                            .reference = "",
                            .problem = ""};
}

static int needs_operators(enum vt_wait_reason reason)
{
    return reason == VT_WHY_NO_ADDRESS || reason == VT_WHY_UNCOLLECTED ||
           reason == VT_WHY_FINALITY || reason == VT_WHY_REPORTING ||
           reason == VT_WHY_APPROVING || reason == VT_WHY_SIGNING;
}

/* `step_ms` is when its present step began, or 0 if that is not known. */
static void emit(struct survey *s, struct vt_wait *w, uint64_t step_ms)
{
    const uint64_t depth = s->network.ledger.depth;
    uint64_t patience_ms;

    if (needs_operators(w->reason) && s->working < s->vault.terms.threshold) {
        w->reason = VT_WHY_TOO_FEW_OPERATORS;
        w->have = s->working;
        w->need = s->vault.terms.threshold;
        w->is_late = 1;
    }
    patience_ms = vt_wait_patience_ms(w->reason);
    if (patience_ms != 0 && step_ms != 0) {
        w->late_ms = step_ms + patience_ms;
        w->is_late |= s->search->time_ms >= w->late_ms ||
                      w->confirmations >= 2 * depth + VT_STALL_BLOCKS;
    }
    s->count++;
    s->search->visit(s->search->context, w);
}

static void apply_note(const struct survey *s, struct vt_wait *w,
                       const struct vt_outside_note *entry)
{
    static const enum vt_wait_reason reasons[] = {
        [VT_NOTE_IN_MEMPOOL] = VT_WHY_IN_MEMPOOL,
        [VT_NOTE_CONFIRMING] = VT_WHY_CONFIRMING,
        [VT_NOTE_UNCOLLECTED] = VT_WHY_UNCOLLECTED,
        [VT_NOTE_FEE_TOO_LOW] = VT_WHY_FEE_TOO_LOW,
        [VT_NOTE_NO_GAS] = VT_WHY_NO_GAS,
        [VT_NOTE_UNPAYABLE] = VT_WHY_UNPAYABLE,
        [VT_NOTE_HELD] = VT_WHY_HELD,
        [VT_NOTE_UNDONE] = VT_WHY_UNDONE};
    const struct vt_tx_report_note *note = &entry->note;

    w->reason = reasons[note->reason];
    w->reference = note->reference;
    w->problem = note->problem;
    w->reporter = entry->reporter;
    if (w->reason == VT_WHY_FEE_TOO_LOW &&
        s->network.ledger.model == VT_MODEL_ACCOUNTS) {
        w->fee_wanted = note->units;
    }
    if (note->outside_height != 0 && w->reason != VT_WHY_UNDONE) {
        w->confirmations = s->tip > note->outside_height
                               ? s->tip - note->outside_height + 1
                               : 1;
    }
    if (w->reason == VT_WHY_CONFIRMING &&
        w->confirmations >= s->network.ledger.depth) {
        w->reason = s->network.ledger.addresses == VT_ADDRESS_ETHEREUM
                        ? VT_WHY_FINALITY
                        : VT_WHY_REPORTING;
    }
}

/* ---- payouts ------------------------------------------------------------- */

static void read_queue(struct survey *s, const struct vt_hash *asset)
{
    struct vt_payout payout;
    struct vt_scan scan;

    if (s->has_queue) {
        return;
    }
    s->has_queue = 1;
    s->has_change = s->has_merge = 0;
    vt_open_payout_seek(s->network.number, 0, sizeof(uint32_t), &scan);
    while (vt_open_payout_next(s->store, &scan, &payout)) {
        s->has_change |= payout.coin_count > 0;
        s->has_merge |=
            payout.coin_count > 0 && payout.to_vault == payout.vault;
    }
    s->has_costs = vt_custody_costs(s->store, asset, &s->vault,
                                    s->search->time_ms, &s->costs);
    vt_coin_sums_init(&s->coins, s->store, asset, s->vault.number);
}

/* With accounts, only a sweep under way can hold what no vault has free. */
static enum vt_wait_reason explain_shortage(struct survey *s, struct vt_wait *w)
{
    struct vt_vault_funds funds;
    struct vt_scan scan;

    vt_vault_funds_seek(&w->asset->asset, 0, sizeof w->asset->asset, &scan);
    while (vt_vault_funds_next(s->store, &scan, &funds)) {
        if (funds.vault != s->vault.number &&
            !vt_amount_is_zero(funds.available)) {
            w->vault = funds.vault;
            return VT_WHY_RETIRED_VAULT;
        }
    }
    return s->network.ledger.model == VT_MODEL_ACCOUNTS && s->vault.number > 1
               ? VT_WHY_AWAITING_CHANGE
               : VT_WHY_VAULT_SHORT;
}

static enum vt_wait_reason explain_coins(struct survey *s, struct vt_wait *w)
{
    const uint64_t limit = vt_units_of(w->fee_max);
    uint32_t needed;
    uint64_t fee;
    int fits;

    read_queue(s, &w->asset->asset);
    needed = vt_coin_sums_needed(&s->coins,
                                 vt_units_add(vt_units_of(w->units), limit));
    fits = needed > 0 && needed <= VT_PAYOUT_COINS_MAX;
    fee = s->has_costs ? vt_custody_fee(&s->costs, needed > 0 ? needed : 1) : 0;
    if (!fits && s->has_merge) {
        return VT_WHY_MERGING;
    }
    if (limit < fee) {
        w->fee_wanted = vt_amount_u64(fee * VT_FEE_MARGIN);
        return VT_WHY_FEE_BELOW_QUOTE;
    }
    if (!fits && s->has_change) {
        return VT_WHY_AWAITING_CHANGE;
    }
    if (needed == 0) {
        return explain_shortage(s, w);
    }
    w->vault = s->vault.number;
    return fits || s->has_costs ? VT_WHY_APPROVING : VT_WHY_TOO_MANY_COINS;
}

static enum vt_wait_reason explain_sweep(struct survey *s, struct vt_wait *w,
                                         uint32_t vault)
{
    struct vt_coin_sums coins;
    uint64_t fee;

    read_queue(s, &w->asset->asset);
    if (!s->has_costs) {
        return VT_WHY_APPROVING;
    }
    vt_coin_sums_init(&coins, s->store, &w->asset->asset, vault);
    fee = vt_costs_total(&s->costs,
                         vt_coin_sums_read(&coins, VT_PAYOUT_COINS_MAX), 1);
    w->fee_wanted = vt_amount_u64(fee * VT_FEE_MARGIN);
    return vt_units_of(w->fee_max) < fee ? VT_WHY_FEE_BELOW_QUOTE
                                         : VT_WHY_APPROVING;
}

static enum vt_wait_reason explain_waiting(struct survey *s, struct vt_wait *w,
                                           const struct vt_payout *payout)
{
    struct vt_vault_funds funds;

    if (s->network.ledger.model == VT_MODEL_COINS) {
        return payout->to_vault != 0 ? explain_sweep(s, w, payout->vault)
                                     : explain_coins(s, w);
    }
    if (payout->to_vault != 0) {
        return VT_WHY_APPROVING;
    }
    vt_vault_funds_load(s->store, &payout->asset, s->vault.number, &funds);
    return vt_amount_cmp(funds.available, payout->amount) < 0
               ? explain_shortage(s, w)
               : VT_WHY_APPROVING;
}

static struct vt_wait wait_of_payout(struct survey *s,
                                     const struct vt_payout *payout)
{
    struct vt_wait w =
        wait_of(s,
                payout->to_vault == 0               ? VT_WAIT_WITHDRAWAL
                : payout->to_vault == payout->vault ? VT_WAIT_MERGE
                                                    : VT_WAIT_SWEEP,
                &payout->owner);

    w.asset = asset_of(s, &payout->asset);
    w.token = w.asset->terms.token;
    w.number = payout->number;
    w.units = payout->amount;
    w.to = payout->to;
    w.fee_max = payout->fee_max;
    w.fee_wanted = vt_amount_add_or_max(w.fee_max, w.fee_max);
    w.can_cancel = payout->state == VT_PAYOUT_WAITING;
    w.since_ms = payout->requested_ms;
    return w;
}

static int load_note(struct survey *s, const struct vt_payout *payout,
                     struct vt_outside_note *out)
{
    uint8_t name[8];

    vt_put_u64(name, payout->number);
    return vt_outside_note_load(s->store, payout->network, &payout->owner, 0,
                                vt_view_of(name, sizeof name), out);
}

/* Its batch, if it has one, has the signatures and the note. */
static void visit_payout(struct survey *s, const struct vt_payout *payout)
{
    struct vt_wait w = wait_of_payout(s, payout);
    const struct vt_payout *sent = payout;
    struct vt_outside_note note;
    struct vt_payout batch;
    struct vt_stray stray;
    struct vt_vault vault;

    if (vt_payout_in_batch(s->store, payout, &w.batch) &&
        vt_open_payout_load(s->store, payout->network, w.batch, &batch)) {
        sent = &batch;
    }
    if (payout->state == VT_PAYOUT_WAITING) {
        w.reason = explain_waiting(s, &w, payout);
    } else {
        vt_vault_load(s->store, sent->network, sent->vault, &vault);
        w.have = sent->signature_count;
        w.need = vault.terms.threshold;
        w.reason = w.have < w.need ? VT_WHY_SIGNING : VT_WHY_SENDING;
    }
    /* The chain knows better why a withdrawal's own limit does not start it. */
    if (load_note(s, sent, &note) &&
        (w.reason != VT_WHY_FEE_BELOW_QUOTE ||
         note.note.reason != VT_NOTE_FEE_TOO_LOW)) {
        apply_note(s, &w, &note);
    }
    if (w.asset->paused != 0 && w.reference[0] == '\0') {
        w.reason = VT_WHY_PAUSED;
    }
    if (vt_amount_is_zero(payout->amount) &&
        vt_returned_stray_load(s->store, payout->number, &stray)) {
        w.token = stray.token;
        w.units = stray.units;
    }
    emit(s, &w, sent->changed_ms);
}

static int step_payouts(struct survey *s, struct vt_scan *scan)
{
    struct vt_payout payout;

    if (!vt_open_payout_next(s->store, scan, &payout)) {
        return 0;
    }
    if (!vt_payout_is_batch(&payout) && is_wanted(s, &payout.owner)) {
        visit_payout(s, &payout);
    }
    return 1;
}

static void visit_undone(struct survey *s, const struct vt_outside_note *note,
                         const struct vt_address *owner, uint64_t number)
{
    struct vt_payout payout;
    struct vt_wait w;

    if (is_wanted(s, owner) &&
        vt_own_payout_load(s->store, owner, number, &payout) &&
        payout.state == VT_PAYOUT_PAID && !vt_payout_is_batch(&payout)) {
        w = wait_of_payout(s, &payout);
        (void)vt_batch_of_load(s->store, number, &w.batch);
        apply_note(s, &w, note);
        emit(s, &w, note->time_ms);
    }
}

/* The note of an open payout shows with that payout. */
static void visit_payout_note(struct survey *s,
                              const struct vt_outside_note *note)
{
    const uint64_t number = vt_get_u64(note->note.name.ptr);
    struct vt_batch_item item;
    struct vt_scan scan;

    if (note->note.reason != VT_NOTE_UNDONE) {
        return;
    }
    visit_undone(s, note, &note->note.account, number);
    vt_batch_item_seek(number, 0, sizeof number, &scan);
    while (vt_batch_item_next(s->store, &scan, &item)) {
        s->reads++;
        visit_undone(s, note, &item.owner, item.number);
    }
}

/* ---- deposits ------------------------------------------------------------ */

/* The note of a collection comes before that of the uncollected funds ends. */
static int is_collected(struct survey *s, const struct vt_tx_report_note *note)
{
    struct vt_outside_note other;
    struct vt_scan scan;

    vt_outside_note_seek(note->network, &note->account, note->slot,
                         vt_view_str(""), SLOT_PREFIX, &scan);
    for (uint32_t i = 0;
         i < SIBLINGS_READ_MAX && vt_outside_note_next(s->store, &scan, &other);
         i++) {
        s->reads++;
        if (other.note.reason == VT_NOTE_CONFIRMING &&
            strcmp(other.note.token, note->token) == 0 &&
            vt_amount_cmp(other.note.units, note->units) == 0) {
            return 1;
        }
    }
    return 0;
}

/* Funds at a plain address stay there until they are worth collecting. */
static void visit_arrival(struct survey *s, const struct vt_outside_note *note)
{
    struct vt_wait w = wait_of(s, VT_WAIT_DEPOSIT, &note->note.account);

    w.asset = asset_of_token(s, note->note.token);
    w.token = note->note.token;
    w.slot = note->note.slot;
    w.units = note->note.units;
    w.since_ms = note->seen_ms;
    apply_note(s, &w, note);
    if (w.reason == VT_WHY_UNCOLLECTED && w.asset == NULL) {
        w.reason = VT_WHY_UNLISTED_TOKEN;
        w.is_left = 1;
    } else if (w.reason == VT_WHY_UNCOLLECTED &&
               vt_amount_cmp(w.units, w.asset->terms.amount_min) < 0) {
        w.reason = VT_WHY_BELOW_MINIMUM;
        w.is_left = 1;
    }
    emit(s, &w, note->seen_ms);
}

static int step_notes(struct survey *s, struct vt_scan *scan)
{
    struct vt_outside_note note;

    if (!vt_outside_note_next(s->store, scan, &note)) {
        return 0;
    }
    if (note.note.slot == 0) {
        visit_payout_note(s, &note);
    } else if (is_wanted(s, &note.note.account) &&
               (note.note.reason != VT_NOTE_UNCOLLECTED ||
                !is_collected(s, &note.note))) {
        visit_arrival(s, &note);
    }
    return 1;
}

static int step_strays(struct survey *s, struct vt_scan *scan)
{
    struct vt_stray stray;
    struct vt_wait w;

    if (!vt_open_stray_next(s->store, scan, &stray)) {
        return 0;
    }
    w = wait_of(s, VT_WAIT_STRAY, &stray.account);
    w.asset = asset_of_token(s, stray.token);
    w.number = stray.number;
    w.slot = stray.slot;
    w.token = stray.token;
    w.units = stray.units;
    w.reference = stray.reference;
    w.since_ms = stray.time_ms;
    w.reason = vt_address_eq(&stray.account, &nobody) ? VT_WHY_NO_ACCOUNT
               : w.asset == NULL                      ? VT_WHY_UNLISTED_TOKEN
               : is_unchecked(s, w.asset)             ? VT_WHY_ASSET_UNCHECKED
               : vt_amount_cmp(w.units, w.asset->terms.amount_min) < 0
                   ? VT_WHY_BELOW_MINIMUM
                   : VT_WHY_UNCLAIMED;
    emit(s, &w, stray.time_ms);
    return 1;
}

/* Delayed deposits are kept by asset, so this passes over other networks'. */
static int step_delayed(struct survey *s, struct vt_scan *scan)
{
    struct vt_deposit deposit;
    struct vt_wait w;

    if (!vt_late_deposit_next(s->store, scan, &deposit)) {
        return 0;
    }
    w = wait_of(s, VT_WAIT_DEPOSIT, &deposit.account);
    w.asset = asset_of(s, &deposit.asset);
    if (w.asset->terms.network != s->network.number) {
        vt_late_deposit_seek(&deposit.asset, UINT64_MAX, 0, scan);
    } else if (is_wanted(s, &deposit.account)) {
        const struct vt_amount room =
            vt_daily_room(w.asset, w.asset->deposited, s->search->time_ms);

        w.number = deposit.number;
        w.token = w.asset->terms.token;
        w.units = deposit.amount;
        w.reference = deposit.reference;
        w.since_ms = deposit.time_ms;
        w.reason = w.asset->paused != 0               ? VT_WHY_PAUSED
                   : vt_amount_cmp(w.units, room) > 0 ? VT_WHY_DAILY_LIMIT
                                                      : VT_WHY_RELEASING;
        /* It takes several days, unless the governors raise the limit. */
        w.is_late = w.reason == VT_WHY_DAILY_LIMIT &&
                    vt_amount_cmp(w.units, w.asset->terms.daily_max) > 0;
        emit(s, &w, deposit.time_ms);
    }
    return 1;
}

static int step_slots(struct survey *s, struct vt_scan *scan)
{
    struct vt_deposit_slot slot;

    if (!vt_new_slot_next(s->store, scan, &slot)) {
        return 0;
    }
    if (is_wanted(s, &slot.account)) {
        struct vt_wait w = wait_of(s, VT_WAIT_ADDRESS, &slot.account);

        w.slot = slot.slot;
        w.reason = s->is_unproven ? VT_WHY_VAULT_UNPROVEN : VT_WHY_NO_ADDRESS;
        emit(s, &w, 0);
    }
    return 1;
}

/* ---- the search ---------------------------------------------------------- */

/* Those that anybody can fill cheaply come last, so that they hide nothing from
 * a search that stops early. */
enum { PAYOUTS, BATCH_NOTES, NOTES, DELAYED, STRAYS, SLOTS };
static constexpr uint8_t SOURCES = SLOTS + 1;

/* Returns 0 if the search has no use for this source. */
static int seek(const struct survey *s, uint8_t source, struct vt_scan *scan)
{
    const struct vt_address *account = s->search->account;
    const struct vt_address *first = account != NULL ? account : &nobody;
    const size_t prefix = account != NULL ? ACCOUNT_PREFIX : sizeof(uint32_t);
    const uint32_t network = s->network.number;

    if (source == PAYOUTS) {
        vt_open_payout_seek(network, 0, sizeof network, scan);
    } else if (source == BATCH_NOTES || source == NOTES) {
        vt_outside_note_seek(network,
                             source == NOTES ? first : &vt_address_outside, 0,
                             vt_view_str(""), prefix, scan);
    } else if (source == DELAYED) {
        vt_late_deposit_seek(&(struct vt_hash){{0}}, 0, 0, scan);
    } else if (source == STRAYS) {
        vt_open_stray_seek(network, first, 0, prefix, scan);
    } else {
        vt_new_slot_seek(network, 0, sizeof network, scan);
    }
    return source != BATCH_NOTES || account != NULL;
}

/* Returns 1 if it has stopped early. A foreign key starts the source anew. */
static int read_source(struct survey *s, struct vt_wait_place *place)
{
    static int (*const steps[SOURCES])(struct survey *, struct vt_scan *) = {
        step_payouts, step_notes,  step_notes,
        step_delayed, step_strays, step_slots};
    struct vt_scan scan;

    if (!seek(s, place->source, &scan)) {
        return 0;
    }
    if (place->key_len > scan.prefix_len &&
        memcmp(place->key, scan.key.bytes, scan.prefix_len) == 0) {
        memcpy(scan.key.bytes, place->key, place->key_len);
        scan.key.len = place->key_len;
        scan.has_started = 1;
    }
    while (steps[place->source](s, &scan)) {
        if (++s->reads >= s->search->reads_max ||
            s->count >= s->search->count_max) {
            place->key_len = scan.key.len;
            memcpy(place->key, scan.key.bytes, scan.key.len);
            return 1;
        }
    }
    return 0;
}

int vt_waits_find(const struct vt_wait_search *search,
                  struct vt_wait_place *place)
{
    struct survey s = {.search = search, .store = search->store};

    for (; place->source < SOURCES; place->source++, place->network = 0) {
        for (; enter(&s, place->network + 1u); place->network++) {
            if (read_source(&s, place)) {
                return 1;
            }
            place->key_len = 0;
        }
    }
    return 0;
}
