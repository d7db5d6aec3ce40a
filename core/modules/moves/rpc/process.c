/* SPDX-License-Identifier: Apache-2.0
 *
 * process.c - a transfer between chains as a process. One between two subchains
 * has a second leg, and if that fails a third one back (onward.c).
 */
#include "api/process/process.h"
#include "base/bytes.h"
#include "modules/bank/label.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"

#include <stdio.h>

#define ENTRIES_READ_MAX 1000u
#define NO_NUMBER UINT64_MAX

/* One `moved` entry, and what is known of its transactions. */
struct leg {
    struct vt_hash source, destination;
    uint64_t number;
    struct vt_moved moved;
    struct vt_onward onward; /* zero for a plain transfer */
};

enum fate {
    UNKNOWN,
    PENDING,
    OVERDUE,
    ARRIVED,
    RETURNED,
    /* The destination has paid it, but the source is closed. */
    PAID_TO_SENDER,
    PAYEE_UNKNOWN
};

struct journey {
    struct vt_process *p;
    const struct vt_process_chain *here;
    const struct vt_process_tx *asked;
    const struct vt_process_tx *last; /* that has ended the latest leg */
};

/* ---- transactions -------------------------------------------------------- */

/* Returns false unless the transaction is a move. A `move_onward` gives the
 * send of its first leg, and a `return_move` the claim that it replaces,
 * without a height. */
static bool read_move(const struct vt_tx *tx, struct vt_tx_move *out)
{
    struct vt_tx_move_onward p;
    struct vt_tx_exit back;

    if (tx->kind == VT_TX_EXIT &&
        vt_tx_exit_decode(tx->payload, &back) == VT_OK &&
        back.act == VT_EXIT_RETURN_MOVE) {
        *out = (struct vt_tx_move){.act = VT_MOVE_CLAIM,
                                   .chain = back.chain,
                                   .number = back.number,
                                   .proof = back.proof};
        return true;
    }
    if (tx->kind == VT_TX_MOVE_ONWARD &&
        vt_tx_move_onward_decode(tx->payload, &p) == VT_OK) {
        *out = (struct vt_tx_move){.act = VT_MOVE_SEND,
                                   .chain = p.parent,
                                   .to = tx->sender,
                                   .asset = p.asset,
                                   .amount = p.amount,
                                   .until_ms = p.until_ms};
        return true;
    }
    return tx->kind == VT_TX_MOVE &&
           vt_tx_move_decode(tx->payload, out) == VT_OK;
}

/* Only the last posting of a send, or of a claim that passes the amount on, has
 * the number of the new transfer (references.c). */
static uint64_t posted_number(const struct vt_process_tx *t)
{
    static const char prefix[] = "transfer ";
    struct vt_view list = t->postings;
    uint64_t number = NO_NUMBER;
    struct vt_posting posting;

    while (vt_posting_take(&list, &posting)) {
        const struct vt_view text = posting.cause.reference;
        size_t at = sizeof prefix - 1;

        if (posting.cause.reason != VT_REASON_MOVE || text.len <= at ||
            memcmp(text.ptr, prefix, at) != 0) {
            continue;
        }
        for (number = 0; at < text.len && text.ptr[at] != ' '; at++) {
            number = 10 * number + (uint64_t)(text.ptr[at] - '0');
        }
    }
    return number;
}

/* A step of the transfer `number` with the chain `other`. */
struct wanted {
    struct vt_hash other;
    uint64_t act, number, until_ms;
    struct vt_amount amount;
    struct vt_address sender, to;
    uint8_t padding[6];
};

static bool is_wanted(const struct vt_process_tx *t, const void *key)
{
    const struct wanted *w = key;
    struct vt_tx_move p;

    if (!read_move(&t->tx, &p) || !vt_hash_eq(&p.chain, &w->other)) {
        return false;
    }
    if (w->act != VT_MOVE_SEND) {
        return p.act == w->act && p.number == w->number;
    }
    const uint64_t number = posted_number(t);

    return vt_move_is_send(&p) && p.until_ms == w->until_ms &&
           vt_amount_cmp(p.amount, w->amount) == 0 &&
           vt_address_eq(&t->tx.sender, &w->sender) &&
           vt_address_may_be_same(&p.to, &w->to) &&
           (number == NO_NUMBER || number == w->number);
}

static const struct vt_process_tx *find_step(
    const struct journey *j, const struct vt_process_chain *chain,
    const struct leg *leg, enum vt_move_act act,
    struct vt_process_search search)
{
    const struct wanted wanted = {
        .other = act == VT_MOVE_CLAIM ? leg->source : leg->destination,
        .act = act,
        .number = leg->number,
        .until_ms = leg->moved.until_ms,
        .amount = leg->moved.amount,
        .sender = leg->moved.sender,
        .to = leg->moved.to};

    if (chain == nullptr) {
        return nullptr;
    }
    if (chain == j->here && j->asked->has_succeeded &&
        is_wanted(j->asked, &wanted)) {
        return j->asked;
    }
    search.account = leg->moved.sender;
    search.matches = is_wanted;
    search.key = &wanted;
    search.key_size = sizeof wanted;
    return vt_process_find_one(j->p, chain, search);
}

/* ---- legs ---------------------------------------------------------------- */

/* A subchain could claim to be passing on anything, so only a parent is
 * believed that an entry is a later leg. */
static void read_onward(struct leg *leg, bool is_from_parent)
{
    if (leg->moved.onward.len == 0 ||
        vt_onward_decode(leg->moved.onward, &leg->onward) != VT_OK ||
        (leg->onward.leg != VT_ONWARD_FIRST) != is_from_parent) {
        leg->onward = (struct vt_onward){};
    }
}

static bool load_leg(const struct vt_process_chain *source,
                     const struct vt_hash *destination, uint64_t number,
                     struct leg *out)
{
    if (source == nullptr) {
        return false;
    }
    *out = (struct leg){source->id, *destination, number, {}, {}};
    if (!vt_moved_load(source->store, destination, number, &out->moved)) {
        return false;
    }
    read_onward(out, !source->status->rules->is_subchain);
    return true;
}

static enum fate fate_of(const struct journey *j, const struct leg *leg,
                         uint64_t *arrival_height)
{
    const struct vt_process_chain *there =
        vt_process_chain(j->p, &leg->destination);
    struct vt_moved_arrived arrived = {};

    /* An exit refunds a transfer that arrived only after the exit root. */
    if ((leg->moved.flags & VT_MOVED_RETURNED) != 0) {
        return RETURNED;
    }
    if (there == nullptr) {
        return UNKNOWN;
    }
    if (vt_moved_arrived_load(there->store, &leg->source, leg->number,
                              &arrived)) {
        *arrival_height = arrived.height;
        return ARRIVED;
    }
    return there->time_ms > leg->moved.until_ms ? OVERDUE : PENDING;
}

/* Every attested subchain has an `exit_root` entry, so the phase decides. */
static bool is_source_closed(const struct vt_process_chain *there,
                             const struct leg *leg)
{
    struct vt_exit_status status;

    return vt_exit_status_load(there->store, &leg->source, &status) &&
           status.phase == VT_EXIT_CLOSED;
}

static enum fate fate_by_payee(const struct leg *leg,
                               const struct vt_address *payee)
{
    if (vt_address_eq(payee, &leg->moved.sender) &&
        !vt_address_eq(payee, &leg->moved.to)) {
        return PAID_TO_SENDER;
    }
    return vt_address_may_be_same(payee, &leg->moved.to) ? ARRIVED
                                                         : PAYEE_UNKNOWN;
}

/* An exit may pay somebody else than the recipient (exit_claim.c), which only
 * the postings show. Those of a compound transaction must agree. */
static enum fate fate_after_exit(const struct leg *leg,
                                 const struct vt_process_tx *claim)
{
    struct vt_view list =
        claim != nullptr ? claim->postings : (struct vt_view){};
    enum fate fate = UNKNOWN;
    struct vt_posting posting;
    struct vt_address escrow;

    vt_moved_escrow(&leg->source, &escrow);
    while (vt_posting_take(&list, &posting)) {
        if (posting.cause.reason == VT_REASON_MOVE &&
            vt_amount_cmp(posting.amount, leg->moved.amount) == 0 &&
            (posting.from.kind == VT_PARTY_SUPPLY ||
             vt_party_is(&posting.from, &escrow))) {
            const enum fate told = fate_by_payee(leg, &posting.to.address);

            fate = fate == UNKNOWN || fate == told ? told : PAYEE_UNKNOWN;
        }
    }
    return fate == UNKNOWN ? PAYEE_UNKNOWN : fate;
}

/* Reads a sender's transfers to one chain, newest first. */
struct outgoing {
    const struct vt_process_chain *source;
    struct vt_hash destination;
    struct vt_scan scan;
    uint64_t unindexed; /* the older transfers of all senders that are left */
    uint32_t reads;
};

static struct outgoing seek_outgoing(const struct vt_process_chain *source,
                                     const struct vt_hash *destination,
                                     const struct vt_address *sender)
{
    struct outgoing o = {.source = source, .destination = *destination};

    vt_sent_move_seek(sender, destination, 0, VT_ADDRESS_LEN + VT_HASH_LEN,
                      &o.scan);
    if (!vt_unindexed_moves_load(source->store, destination, &o.unindexed)) {
        vt_moved_count_load(source->store, destination, 0, &o.unindexed);
    }
    return o;
}

static bool next_outgoing(struct outgoing *o, struct leg *out)
{
    struct vt_sent_move sent;

    if (o->reads++ >= ENTRIES_READ_MAX) {
        return false;
    }
    if (vt_sent_move_next(o->source->store, &o->scan, &sent)) {
        return load_leg(o->source, &o->destination, sent.number, out);
    }
    return o->unindexed > 0 &&
           load_leg(o->source, &o->destination, --o->unindexed, out);
}

static struct vt_hash asset_at_source(const struct leg *leg)
{
    struct vt_hash id = leg->moved.asset;

    if ((leg->moved.flags & VT_MOVED_HOME) != 0) {
        vt_moved_asset(&leg->destination, &leg->moved.asset, &id);
    }
    return id;
}

static bool is_as_sent(const struct leg *leg, const struct vt_tx *tx,
                       const struct vt_tx_move *p)
{
    const struct vt_hash asset = asset_at_source(leg);

    return leg->moved.until_ms == p->until_ms &&
           vt_amount_cmp(leg->moved.amount, p->amount) == 0 &&
           vt_hash_eq(&asset, &p->asset) &&
           vt_address_eq(&leg->moved.sender, &tx->sender) &&
           vt_address_may_be_same(&leg->moved.to, &p->to);
}

/* Without its posting, a send is known only by what it says. Any of several
 * equal transfers may be this one, so it has arrived only when all have. */
static bool find_sent(const struct journey *j, const struct vt_tx_move *p,
                      struct leg *out)
{
    const struct vt_tx *tx = &j->asked->tx;
    struct outgoing o = seek_outgoing(j->here, &p->chain, &tx->sender);
    bool is_found = false;
    struct leg leg;
    uint64_t height;

    if (load_leg(j->here, &p->chain, posted_number(j->asked), out)) {
        return true;
    }
    while (next_outgoing(&o, &leg)) {
        if (is_as_sent(&leg, tx, p) &&
            (!is_found || fate_of(j, &leg, &height) != ARRIVED)) {
            *out = leg;
            is_found = true;
        }
    }
    return is_found;
}

/* The source's entry also tells of a refund, which the proof is older than. */
static bool find_claimed(const struct journey *j, const struct vt_tx_move *p,
                         struct leg *out)
{
    struct vt_hash root;
    struct leg present;

    *out = (struct leg){p->chain, j->here->id, p->number, {}, {}};
    if (j->asked->has_succeeded &&
        vt_state_proof_root(p->proof, &root) == VT_OK &&
        vt_moved_claimed(&root, &j->here->id, p, &out->moved) == VT_OK) {
        read_onward(out, j->here->status->rules->is_subchain);
        vt_process_party(j->p, &out->moved.sender);
        vt_process_party(j->p, &out->moved.to);
    } else {
        out->number = NO_NUMBER;
    }
    if (load_leg(vt_process_chain(j->p, &p->chain), &j->here->id, p->number,
                 &present)) {
        *out = present;
    }
    return out->number != NO_NUMBER;
}

/* Replaces a later leg with the first, if the caller can see all the way. */
static void rewind_to_first(const struct journey *j, struct leg *leg)
{
    const struct vt_hash *source = leg->onward.leg == VT_ONWARD_SECOND
                                       ? &leg->onward.chain
                                       : &leg->destination;
    struct leg first;

    if (leg->onward.leg > VT_ONWARD_FIRST &&
        vt_process_chain(j->p, &leg->source) != nullptr &&
        load_leg(vt_process_chain(j->p, source), &leg->source,
                 leg->onward.number, &first) &&
        first.onward.leg == VT_ONWARD_FIRST) {
        *leg = first;
    }
}

enum sequel { FOUND, ABSENT, TOO_OLD };

/* Finds the leg with which the parent has sent a transfer on, or back. */
static enum sequel find_sequel(const struct journey *j,
                               const struct vt_process_chain *parent,
                               const struct leg *before,
                               enum vt_onward_leg kind, struct leg *out)
{
    const bool is_first = before->onward.leg == VT_ONWARD_FIRST;
    const struct vt_hash origin =
        is_first ? before->source : before->onward.chain;
    const uint64_t number = is_first ? before->number : before->onward.number;
    const struct vt_hash to =
        kind == VT_ONWARD_BACK ? origin : before->onward.chain;
    struct outgoing o = seek_outgoing(parent, &to, &before->moved.sender);
    struct leg leg;

    for (bool has_leg = (j->last != nullptr &&
                         load_leg(parent, &to, posted_number(j->last), &leg)) ||
                        next_outgoing(&o, &leg);
         has_leg; has_leg = next_outgoing(&o, &leg)) {
        if (leg.onward.leg == kind && leg.onward.number == number &&
            (kind == VT_ONWARD_BACK ||
             vt_hash_eq(&leg.onward.chain, &origin))) {
            *out = leg;
            return FOUND;
        }
    }
    return o.reads > ENTRIES_READ_MAX ? TOO_OLD : ABSENT;
}

/* ---- words --------------------------------------------------------------- */

/* `told` is the name that the transfer itself gives, if any. */
static void set_chain(const struct journey *j, const char *key,
                      const struct vt_hash *id, struct vt_view told)
{
    const struct vt_rules *rules = j->here->status->rules;
    const struct vt_process_chain *chain = vt_process_chain(j->p, id);
    char text[2 * VT_HASH_LEN + 1];

    vt_hex_encode(id->b, VT_HASH_LEN, text);
    if (chain != nullptr) {
        told = vt_view_str(chain->name);
    } else if (!rules->is_subchain) {
        (void)vt_subchain_by_id_load(j->here->store, id, &told);
    } else if (told.len == 0) {
        told = vt_view_str(rules->parent_name);
    }
    if (told.len > 0) {
        (void)snprintf(text, sizeof text, "%.*s", (int)told.len,
                       (const char *)told.ptr);
    }
    vt_process_set(j->p, key, text);
}

static void set_amount(const struct journey *j, const struct leg *leg)
{
    const struct vt_moved *m = &leg->moved;
    struct vt_asset asset = {.decimals = m->decimals};
    struct vt_hash id = asset_at_source(leg);
    struct vt_asset_label label;

    if (!vt_hash_eq(&leg->source, &j->here->id)) {
        id = m->asset;
        if ((m->flags & VT_MOVED_HOME) == 0) {
            vt_moved_asset(&leg->source, &m->asset, &id);
        }
    }
    memcpy(asset.symbol, m->symbol.ptr, m->symbol.len);
    (void)vt_asset_find(j->here->status->rules, j->here->store->parent, &id,
                        &asset);
    vt_asset_label(j->here->status->rules, j->here->store->parent, &id, &asset,
                   &label);
    vt_process_set_amount(j->p, "amount", m->amount, m->decimals, label.text);
}

static void set_title(const struct journey *j, const struct leg *leg)
{
    const struct vt_onward *onward = &leg->onward;
    const bool is_second = onward->leg == VT_ONWARD_SECOND;
    const bool names_end = onward->leg != 0 && !is_second;
    const struct vt_view none = {};

    set_chain(j, "origin",
              is_second                       ? &onward->chain
              : onward->leg == VT_ONWARD_BACK ? &leg->destination
                                              : &leg->source,
              is_second ? onward->name : none);
    set_chain(j, "end", names_end ? &onward->chain : &leg->destination,
              names_end ? onward->name : none);
    vt_process_title(j->p, "transfer",
                     VT_SAY("Transfer of {amount} from {origin} to {end}",
                            "从 {origin} 向 {end} 跨链转账 {amount}"));
}

/* ---- the timeline -------------------------------------------------------- */

static void add_send(struct journey *j, const struct leg *leg, uint64_t near)
{
    const struct vt_process_chain *source =
        vt_process_chain(j->p, &leg->source);

    if (leg->onward.leg > VT_ONWARD_FIRST) {
        vt_process_step(
            j->p, (struct vt_process_step){
                      .name = "passed_on",
                      .text = leg->onward.leg == VT_ONWARD_BACK
                                  ? VT_SAY("Sent back from {from} to {to}",
                                           "已从 {from} 退往 {to}")
                                  : VT_SAY("Sent on from {from} to {to}",
                                           "已从 {from} 转往 {to}"),
                      .chain = source,
                      .tx = j->last});
        return;
    }
    j->last = find_step(
        j, source, leg, VT_MOVE_SEND,
        (struct vt_process_search){.height = near, .looks_back = true});
    vt_process_step(j->p, (struct vt_process_step){
                              .name = "sent",
                              .text = VT_SAY("Sent {amount} from {from}",
                                             "已从 {from} 发出 {amount}"),
                              .chain = source,
                              .tx = j->last,
                              .account = &leg->moved.sender});
}

static void add_refund(struct journey *j, const struct leg *leg)
{
    const struct vt_process_chain *source =
        vt_process_chain(j->p, &leg->source);

    j->last = find_step(j, source, leg, VT_MOVE_RETURN,
                        (struct vt_process_search){
                            .height = j->last != nullptr ? j->last->height : 1,
                            .looks_ahead = true});
    vt_process_step(j->p, (struct vt_process_step){
                              .name = "refunded",
                              .text = VT_SAY("Refunded {amount} on {from}",
                                             "已在 {from} 退还 {amount}"),
                              .chain = source,
                              .tx = j->last,
                              .account = &leg->moved.sender});
}

/* A send is not later than its refund, or than the state that a claim proves.
 */
static uint64_t latest_send(const struct journey *j, const struct leg *leg,
                            const struct vt_process_tx *claim)
{
    const struct vt_process_chain *source =
        vt_process_chain(j->p, &leg->source);
    struct vt_tx_move p;

    if (source == j->here) {
        return j->asked->height;
    }
    if (claim != nullptr && read_move(&claim->tx, &p) && p.height != 0) {
        return p.height;
    }
    return source != nullptr ? source->status->executed_height : 0;
}

static enum fate follow(struct journey *j, const struct leg *leg)
{
    const struct vt_process_chain *there =
        vt_process_chain(j->p, &leg->destination);
    uint64_t height = 0;
    enum fate fate = fate_of(j, leg, &height);
    const bool is_closed = fate == ARRIVED && is_source_closed(there, leg);
    const struct vt_process_tx *claim =
        fate != ARRIVED
            ? nullptr
            : find_step(j, there, leg, VT_MOVE_CLAIM,
                        (struct vt_process_search){.height = height,
                                                   .decides_state = is_closed});

    if (is_closed) {
        fate = fate_after_exit(leg, claim);
    }
    set_chain(j, "from", &leg->source, (struct vt_view){});
    set_chain(j, "to", &leg->destination, (struct vt_view){});
    add_send(j, leg, latest_send(j, leg, claim));
    if (fate == ARRIVED) {
        j->last = claim;
        vt_process_step(j->p, (struct vt_process_step){
                                  .name = "arrived",
                                  .text = VT_SAY("Credited {amount} on {to}",
                                                 "已在 {to} 入账 {amount}"),
                                  .chain = there,
                                  .tx = claim,
                                  .height = height,
                                  .account = &leg->moved.to});
    } else if (fate == PAID_TO_SENDER) {
        vt_process_step(j->p, (struct vt_process_step){
                                  .name = "refunded",
                                  .text = VT_SAY("Refunded {amount} on {to}",
                                                 "已在 {to} 退还 {amount}"),
                                  .chain = there,
                                  .tx = claim,
                                  .account = &leg->moved.sender});
    } else if (fate == RETURNED) {
        add_refund(j, leg);
    }
    return fate;
}

static void conclude(struct vt_process *p, enum fate fate, bool is_way_back)
{
    if (fate == UNKNOWN) {
        vt_process_conclude(
            p, VT_PROCESS_UNCERTAIN,
            VT_SAY("It was sent, but this node cannot show whether it has "
                   "arrived on {to}.",
                   "已发出，但此节点无法显示它是否已到达 {to}。"));
    } else if (fate == PAYEE_UNKNOWN) {
        vt_process_conclude(
            p, VT_PROCESS_UNCERTAIN,
            VT_SAY("It was paid out on {to}, but {from} is closed, and this "
                   "node cannot show that its recipient got it.",
                   "已在 {to} 付出，但 {from} "
                   "已关闭，此节点无法显示收款方是否收到。"));
    } else if (fate == PAID_TO_SENDER) {
        vt_process_conclude(
            p, VT_PROCESS_REFUNDED,
            VT_SAY("Its recipient could not get it when {from} was closed, so "
                   "it was refunded on {to}.",
                   "{from} 关闭后收款方无法收款，已在 {to} 退款。"));
    } else if (fate == OVERDUE) {
        vt_process_conclude(
            p, VT_PROCESS_UNDER_WAY,
            VT_SAY("It did not arrive on {to} in time, and waits for its "
                   "refund on {from}.",
                   "未能按时到达 {to}，正在等待在 {from} 退款。"));
    } else if (fate == PENDING) {
        vt_process_conclude(
            p, VT_PROCESS_UNDER_WAY,
            is_way_back
                ? VT_SAY("It did not reach {end}, and is on its way back.",
                         "未能到达 {end}，正在退回途中。")
                : VT_SAY("It is on its way to {end}.",
                         "正在转往 {end} 的途中。"));
    } else if (fate == ARRIVED && !is_way_back) {
        vt_process_conclude(
            p, VT_PROCESS_DONE,
            VT_SAY("It has arrived on {end}.", "已到达 {end}。"));
    } else {
        vt_process_conclude(
            p, VT_PROCESS_REFUNDED,
            fate == ARRIVED
                ? VT_SAY("It did not reach {end}, and was refunded on {to}.",
                         "未能到达 {end}，已在 {to} 退款。")
                : VT_SAY("It timed out before it reached {end}, and was "
                         "refunded on {from}.",
                         "到达 {end} 之前已超时，已在 {from} 退款。"));
    }
}

/* Returns false, and concludes, if the parent has not sent the amount on. */
static bool take_sequel(const struct journey *j, struct leg *leg)
{
    const bool is_first = leg->onward.leg == VT_ONWARD_FIRST;
    const struct vt_process_chain *parent =
        vt_process_chain(j->p, is_first ? &leg->destination : &leg->source);
    const enum sequel on =
        is_first ? find_sequel(j, parent, leg, VT_ONWARD_SECOND, leg) : ABSENT;
    const enum sequel back =
        on == FOUND ? FOUND : find_sequel(j, parent, leg, VT_ONWARD_BACK, leg);

    if (back == FOUND) {
        return true;
    }
    vt_process_set(j->p, "parent", parent->name);
    if (on == TOO_OLD || back == TOO_OLD) {
        vt_process_conclude(
            j->p, VT_PROCESS_UNCERTAIN,
            VT_SAY("This node cannot show where it went from {parent}.",
                   "此节点无法显示它从 {parent} 转往了何处。"));
    } else {
        vt_process_conclude(j->p, VT_PROCESS_REFUNDED,
                            VT_SAY("It did not reach {end}. The amount is in "
                                   "the sender's account on {parent}.",
                                   "未能到达 {end}。款项留在发送方在 {parent} "
                                   "上的账户中。"));
    }
    return false;
}

static bool find_leg(const struct journey *j, struct leg *out)
{
    struct vt_tx_move p;

    if (!read_move(&j->asked->tx, &p)) {
        return false;
    }
    if (vt_move_is_send(&p)) {
        vt_process_party(j->p, &j->asked->tx.sender);
        return j->asked->has_succeeded && find_sent(j, &p, out);
    }
    return p.act == VT_MOVE_CLAIM
               ? find_claimed(j, &p, out)
               : p.act == VT_MOVE_RETURN &&
                     load_leg(j->here, &p.chain, p.number, out);
}

/* A send whose entry is too far back must not pass for a finished payment. */
static bool describe_lost_send(const struct journey *j)
{
    struct vt_tx_move p;

    if (!j->asked->has_succeeded || !read_move(&j->asked->tx, &p) ||
        !vt_move_is_send(&p)) {
        return false;
    }
    set_chain(j, "to", &p.chain, (struct vt_view){});
    vt_process_title(j->p, "transfer",
                     VT_SAY("Transfer to {to}", "向 {to} 跨链转账"));
    conclude(j->p, UNKNOWN, false);
    return true;
}

vt_process_describer vt_moves_process;

bool vt_moves_process(struct vt_process *p,
                      const struct vt_process_chain *chain,
                      const struct vt_process_tx *t)
{
    struct journey j = {p, chain, t, nullptr};
    struct leg leg;

    if (!find_leg(&j, &leg)) {
        return describe_lost_send(&j);
    }
    vt_process_party(p, &leg.moved.sender);
    vt_process_party(p, &leg.moved.to);
    if (vt_process_chain(p, &chain->id) == nullptr) {
        return false;
    }
    set_amount(&j, &leg);
    rewind_to_first(&j, &leg);
    set_title(&j, &leg);
    for (;;) {
        const enum fate fate = follow(&j, &leg);
        const unsigned kind = leg.onward.leg;

        if (!(kind == VT_ONWARD_FIRST && fate == ARRIVED) &&
            !(kind == VT_ONWARD_SECOND && fate == RETURNED)) {
            conclude(p, fate, kind == VT_ONWARD_BACK);
            return true;
        }
        if (!take_sequel(&j, &leg)) {
            return true;
        }
    }
}
