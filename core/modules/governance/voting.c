/* SPDX-License-Identifier: Apache-2.0
 *
 * voting.c - the life of a proposal.
 *
 * Every open proposal has the approval of a governor, who may approve at most
 * VT_SUPPORTED_MAX of them. That bounds the work of a vote, and nobody can use
 * up another's room. The ledger keeps closed proposals, so a governor may also
 * open only VT_OPENED_PER_DAY_MAX a day, apart from those that pass.
 */
#include "modules/governance/voting.h"

#include "base/bytes.h"
#include "modules/governance/amendment.h"
#include "modules/governance/internal.h"

#define DAY_MS 86400000

struct vt_polling vt_polling_of(const struct vt_exec *x)
{
    return (struct vt_polling){x->store, x->rules, &x->block.now,
                               x->block.time_ms};
}

struct vt_hash vt_voting_subject(uint16_t kind, struct vt_view topic)
{
    uint8_t head[2];
    const struct vt_view parts[] = {{head, sizeof head}, topic};
    struct vt_hash subject;

    vt_put_u16(head, kind);
    vt_hash_tagged("VTC/subject/1", parts, 2, &subject);
    return subject;
}

static int has_passed(const struct vt_proposal_entry *p)
{
    return p->state == VT_PROPOSAL_SCHEDULED || p->state == VT_PROPOSAL_APPLIED;
}

void vt_voting_close(struct vt_exec *x, struct vt_proposal_entry *p,
                     enum vt_proposal_state state)
{
    const int was_open = p->state == VT_PROPOSAL_OPEN;
    struct vt_view payload;

    p->state = state;
    p->closed_ms = was_open ? (uint64_t)x->block.time_ms : p->closed_ms;
    vt_proposal_entry_save(x->store, p->id, p);
    if (state != VT_PROPOSAL_SCHEDULED) {
        vt_pending_proposal_delete(x->store, p->id);
    }
    /* One governor alone must not fill the state with large payloads. */
    if (was_open && !has_passed(p) &&
        vt_proposal_payload_load(x->store, p->id, &payload) &&
        payload.len > VT_FAILED_PAYLOAD_MAX) {
        vt_proposal_payload_delete(x->store, p->id);
    }
}

/* Returns 1 if the proposal is open, and records it if it has expired. */
static int load_open(struct vt_exec *x, uint64_t id,
                     struct vt_proposal_entry *out)
{
    const struct vt_polling polling = vt_polling_of(x);

    vt_proposal_entry_load(x->store, id, out);
    if (out->state == VT_PROPOSAL_OPEN && !vt_proposal_is_open(&polling, out)) {
        vt_voting_close(x, out, VT_PROPOSAL_EXPIRED);
    }
    return out->state == VT_PROPOSAL_OPEN;
}

void vt_voting_supersede(struct vt_exec *x, const struct vt_hash *subject)
{
    struct vt_pending_proposal item;
    struct vt_proposal_entry p;
    struct vt_scan scan;

    vt_pending_proposal_seek(0, 0, &scan);
    while (vt_pending_proposal_next(x->store, &scan, &item)) {
        if (load_open(x, item.id, &p) && vt_hash_eq(&p.subject, subject)) {
            vt_voting_close(x, &p, VT_PROPOSAL_SUPERSEDED);
        }
    }
}

/* Replaces the governor's vote, and saves the proposal. */
static void record(struct vt_exec *x, struct vt_proposal_entry *p,
                   const struct vt_address *governor,
                   enum vt_vote_choice choice)
{
    const struct vt_polling polling = vt_polling_of(x);
    const int is_full = p->vote_count == VT_SWITCH_MEMBERS_MAX;
    struct vt_buf list = VT_BUF_INIT(VT_STATE_VALUE_MAX);
    struct vt_view votes = p->votes;
    struct vt_recorded_vote vote;

    p->vote_count = 1;
    while (vt_recorded_vote_take(&votes, &vote)) {
        if (!vt_address_eq(&vote.governor, governor) &&
            (!is_full || vt_governor_index(x->rules, &x->block.now,
                                           &vote.governor) != UINT32_MAX)) {
            (void)vt_recorded_vote_encode(&vote, &list);
            p->vote_count++;
        }
    }
    vote =
        (struct vt_recorded_vote){*governor, (uint8_t)choice, x->block.height};
    vt_store_fail(x->store, vt_recorded_vote_encode(&vote, &list));
    p->votes = vt_buf_view(&list);
    if (p->state == VT_PROPOSAL_OPEN) {
        p->approvals = vt_proposal_tally(&polling, p, VT_VOTE_APPROVE);
        p->needed = vt_approvals_needed(x->rules, &x->block.now);
    }
    vt_proposal_entry_save(x->store, p->id, p);
    vt_buf_fini(&list);
    vt_proposal_entry_load(x->store, p->id, p); /* `votes` is valid again. */
}

/* Records a vote against an open proposal, or the withdrawal of a vote. Only a
 * majority rejects, and only if the others are too few to pass the proposal. */
static void dissent(struct vt_exec *x, struct vt_proposal_entry *p,
                    const struct vt_address *governor,
                    enum vt_vote_choice choice)
{
    const struct vt_polling polling = vt_polling_of(x);
    const uint32_t governors = x->rules->governor_count != 0
                                   ? x->rules->governor_count
                                   : x->block.now.count;
    uint32_t against;

    if (vt_proposal_choice(p, governor) == VT_VOTE_APPROVE) {
        vt_supported_proposal_delete(x->store, governor, p->id);
    }
    record(x, p, governor, choice);
    against = vt_proposal_tally(&polling, p, VT_VOTE_AGAINST);
    if (2 * against > governors && governors - against < p->needed) {
        vt_voting_close(x, p, VT_PROPOSAL_REJECTED);
    } else if (p->approvals == 0) {
        vt_voting_close(x, p, VT_PROPOSAL_WITHDRAWN);
    }
}

/* Withdraws the governor's approval of any rival of `p`. Returns how many other
 * open proposals the governor still approves. */
static uint32_t leave_rivals(struct vt_exec *x,
                             const struct vt_address *governor,
                             const struct vt_proposal_entry *p)
{
    struct vt_proposal_entry other;
    struct vt_scan scan;
    uint32_t count = 0;
    uint64_t id;

    vt_supported_proposal_seek(governor, 0, VT_ADDRESS_LEN, &scan);
    while (vt_supported_proposal_next(x->store, &scan, &id)) {
        if (!load_open(x, id, &other)) {
            vt_supported_proposal_delete(x->store, governor, id);
        } else if (!vt_hash_eq(&other.subject, &p->subject)) {
            count++;
        } else if (id != p->id) {
            dissent(x, &other, governor, VT_VOTE_WITHDRAW);
        }
    }
    return count;
}

static struct vt_opened_today load_today(struct vt_exec *x,
                                         const struct vt_address *governor)
{
    const uint32_t day = (uint32_t)(x->block.time_ms / DAY_MS);
    struct vt_opened_today today;

    vt_opened_today_load(x->store, governor, &today);
    return today.day == day ? today : (struct vt_opened_today){.day = day};
}

static void open_new(struct vt_exec *x, const struct vt_tx *tx,
                     const struct vt_hash *subject, uint64_t at,
                     struct vt_proposal_entry *out)
{
    struct vt_opened_today today = load_today(x, &tx->sender);
    uint64_t count;

    today.count++;
    vt_opened_today_save(x->store, &tx->sender, &today);
    vt_proposal_count_load(x->store, &count);
    *out = (struct vt_proposal_entry){
        .id = count + 1,
        .state = VT_PROPOSAL_OPEN,
        .kind = tx->kind,
        .subject = *subject,
        .proposer = tx->sender,
        .opened_height = x->block.height,
        .deadline_ms = (uint64_t)x->block.time_ms + VT_PROPOSAL_LIFETIME_MS,
        .at = at};
    vt_tx_intent(tx, &out->digest);
    vt_proposal_count_save(x->store, out->id);
    vt_proposal_payload_save(x->store, out->id, tx->payload);
    vt_proposal_by_digest_save(x->store, &out->digest, out->id);
    vt_pending_proposal_save(
        x->store, out->id,
        &(struct vt_pending_proposal){out->id, tx->kind, *subject});
}

int vt_voting_approve(struct vt_exec *x, const struct vt_tx *tx,
                      struct vt_view topic, uint64_t at,
                      struct vt_proposal_entry *out)
{
    const struct vt_hash subject = vt_voting_subject(tx->kind, topic);
    uint32_t others;
    int is_new;

    if (vt_proposal_find(x->store, tx->kind, tx->payload, out) &&
        load_open(x, out->id, out) && !vt_hash_eq(&out->subject, &subject)) {
        vt_voting_close(x, out, VT_PROPOSAL_SUPERSEDED);
    }
    is_new = out->state != VT_PROPOSAL_OPEN;
    if (is_new) {
        open_new(x, tx, &subject, at, out);
    }
    record(x, out, &tx->sender, VT_VOTE_APPROVE);
    if (out->approvals >= out->needed) {
        return 1;
    }
    others = leave_rivals(x, &tx->sender, out);
    vt_supported_proposal_save(x->store, &tx->sender, out->id, out->id);
    /* An admission has no time, so it cannot tell what has expired. */
    if (!x->is_admission && (others >= VT_SUPPORTED_MAX ||
                             (is_new && load_today(x, &tx->sender).count >
                                            VT_OPENED_PER_DAY_MAX))) {
        x->refusal = VT_TX_TOO_MANY_PROPOSALS;
    }
    return 0;
}

void vt_voting_pass(struct vt_exec *x, struct vt_proposal_entry *p,
                    enum vt_proposal_state state)
{
    struct vt_opened_today today = load_today(x, &p->proposer);

    if ((p->deadline_ms - VT_PROPOSAL_LIFETIME_MS) / DAY_MS == today.day) {
        today.count--;
        vt_opened_today_save(x->store, &p->proposer, &today);
    }
    vt_voting_close(x, p, state);
    vt_voting_supersede(x, &p->subject);
    vt_last_decision_save(x->store, &p->subject, p->id);
}

void vt_voting_add_late(struct vt_exec *x, const struct vt_address *governor,
                        struct vt_proposal_entry *p)
{
    record(x, p, governor, VT_VOTE_APPROVE);
}

/* Rival proposals stay open, because one party must not erase them. */
void vt_voting_overrule(struct vt_exec *x, const struct vt_tx *tx,
                        struct vt_view topic)
{
    const struct vt_hash subject = vt_voting_subject(tx->kind, topic);
    struct vt_proposal_entry p;

    vt_last_decision_delete(x->store, &subject);
    if (vt_require_governor(x, tx) == VT_TX_DONE &&
        vt_proposal_find(x->store, tx->kind, tx->payload, &p) &&
        load_open(x, p.id, &p)) {
        record(x, &p, &tx->sender, VT_VOTE_APPROVE);
        vt_voting_close(x, &p, VT_PROPOSAL_APPLIED);
    }
}

static int is_in_force(struct vt_exec *x, const struct vt_proposal_entry *p)
{
    uint64_t last;

    vt_last_decision_load(x->store, &p->subject, &last);
    return has_passed(p) && last == p->id;
}

/* Whether an approval is meant for the decision that is in force. One who has
 * approved it may want to take it a second time, but not right afterwards. */
static int is_late(struct vt_exec *x, const struct vt_address *governor,
                   const struct vt_hash *subject,
                   const struct vt_proposal_entry *p)
{
    const uint64_t window = vt_proposal_choice(p, governor) == VT_VOTE_APPROVE
                                ? VT_PROPOSAL_REPEAT_MS
                                : VT_PROPOSAL_LIFETIME_MS;

    return vt_hash_eq(subject, &p->subject) && is_in_force(x, p) &&
           vt_approvals_needed(x->rules, &x->block.now) > 1 &&
           (uint64_t)x->block.time_ms < p->closed_ms + window;
}

int vt_voting_decide(struct vt_exec *x, const struct vt_tx *tx,
                     struct vt_view topic)
{
    const struct vt_hash subject = vt_voting_subject(tx->kind, topic);
    struct vt_proposal_entry p;

    if (vt_proposal_find(x->store, tx->kind, tx->payload, &p) &&
        is_late(x, &tx->sender, &subject, &p)) {
        (void)leave_rivals(x, &tx->sender, &p);
        vt_voting_add_late(x, &tx->sender, &p);
        return 0;
    }
    if (!vt_voting_approve(x, tx, topic, 0, &p)) {
        return 0;
    }
    vt_voting_pass(x, &p, VT_PROPOSAL_APPLIED);
    return 1;
}

/* ---- votes by id --------------------------------------------------------- */

uint32_t vt_proposal_vote_admit(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_proposal_vote *p)
{
    const struct vt_polling polling = vt_polling_of(x);
    struct vt_proposal_entry entry;
    uint8_t earlier;

    if (vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_GOVERNOR;
    }
    if (!vt_proposal_entry_load(x->store, p->proposal, &entry)) {
        return VT_TX_NO_PROPOSAL;
    }
    if (!vt_proposal_is_open(&polling, &entry)) {
        return is_in_force(x, &entry) && p->choice == VT_VOTE_APPROVE
                   ? VT_TX_DONE
                   : VT_TX_PROPOSAL_CLOSED;
    }
    earlier = vt_proposal_choice(&entry, &tx->sender);
    return p->choice == VT_VOTE_WITHDRAW &&
                   (earlier == 0 || earlier == VT_VOTE_WITHDRAW)
               ? VT_TX_NO_VOTE
               : VT_TX_DONE;
}

/* No fee may keep a governor from voting. */
uint32_t vt_proposal_vote_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_proposal_vote *p)
{
    (void)p;
    return vt_require_governor(x, tx);
}

/* Anyone else is told the real reason, and not that the fee is too low. In a
 * block it must stay fee_too_low, which makes the transaction void. */
uint32_t vt_governance_screen(struct vt_exec *x, const struct vt_tx *tx,
                              const void *payload)
{
    const int is_free_for_governors =
        (tx->kind == VT_TX_SWITCH || tx->kind == VT_TX_PROPOSAL_VOTE) &&
        payload != NULL && x->rules->version >= VT_RULES_GOVERNED;

    /* Only a validator may make a block that earlier releases refuse. */
    if (tx->kind == VT_TX_UPGRADE &&
        tx->valid_until == VT_UPGRADE_VALID_UNTIL &&
        x->block.height > VT_UPGRADE_VALID_UNTIL &&
        !vt_is_validator(&x->block.now, &tx->sender)) {
        return VT_TX_EXPIRED;
    }
    return x->is_admission && is_free_for_governors ? vt_require_governor(x, tx)
                                                    : VT_TX_DONE;
}

/* Runs the proposal's own transaction, with all its checks, for the voter. */
static uint32_t send_payload(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_proposal_entry *p)
{
    const struct vt_amount listed = x->listed;
    struct vt_tx approval = *tx;
    uint32_t code;

    approval.kind = p->kind;
    vt_proposal_payload_load(x->store, p->id, &approval.payload);
    code = vt_exec_action(x, &approval);
    x->listed = listed; /* The fee of a vote covers no charge. */
    return code;
}

uint32_t vt_proposal_vote_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_proposal_vote *p)
{
    const uint32_t code = vt_proposal_vote_admit(x, tx, p);
    struct vt_proposal_entry entry;

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_proposal_entry_load(x->store, p->proposal, &entry);
    if (has_passed(&entry)) {
        vt_voting_add_late(x, &tx->sender, &entry);
        return VT_TX_DONE;
    }
    if (p->choice == VT_VOTE_APPROVE) {
        return send_payload(x, tx, &entry);
    }
    dissent(x, &entry, &tx->sender, p->choice);
    if (entry.kind == VT_TX_SWITCH) {
        vt_switch_show_proposals(x, 0);
    }
    return VT_TX_DONE;
}
