/* SPDX-License-Identifier: Apache-2.0
 *
 * switch.c - the life of a switch: proposed, scheduled, sealing, next epoch.
 */
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/governance/amendment.h"
#include "modules/governance/internal.h"
#include "modules/governance/switch_rules.h"
#include "modules/governance/voting.h"

#define LEAD_MIN 16u /* blocks between the proposal and the freeze */
/* Blocks between the last of several approvals and the freeze. The proposer
 * chose the height, and must not be able to leave too little time for READY. */
#define LEAD_AFTER_VOTING 64u
#define DISTANCE_MAX UINT64_C(10000000)

/* The subjects of switch proposals. A withdrawal is about the scheduled switch
 * and the changes that were proposed before it, so it must not outlive them. */
#define CHANGE vt_view_str("change")
#define WITHDRAWAL vt_view_str("withdrawal")

static int has_proposals(const struct vt_exec *x)
{
    return x->rules->version >= VT_RULES_PROPOSALS;
}

static void supersede(struct vt_exec *x, struct vt_view topic)
{
    if (has_proposals(x)) {
        const struct vt_hash subject = vt_voting_subject(VT_TX_SWITCH, topic);

        vt_voting_supersede(x, &subject);
    }
}

/* Returns 1 if the switch has a proposal in this state. An election has none.
 */
static int load_proposal(struct vt_exec *x, struct vt_view spec,
                         enum vt_proposal_state state,
                         struct vt_proposal_entry *out)
{
    const struct vt_polling polling = vt_polling_of(x);

    return has_proposals(x) &&
           vt_proposal_find(x->store, VT_TX_SWITCH, spec, out) &&
           vt_proposal_state_now(&polling, out) == state;
}

/* Gives the proposal of a scheduled switch its last state. */
static void conclude(struct vt_exec *x, const struct vt_switch *sw,
                     enum vt_proposal_state state)
{
    struct vt_proposal_entry proposal;

    if (sw->phase >= VT_SWITCH_SCHEDULED) {
        supersede(x, WITHDRAWAL);
        if (load_proposal(x, sw->spec, VT_PROPOSAL_SCHEDULED, &proposal)) {
            vt_voting_close(x, &proposal, state);
        }
    }
}

static struct vt_switch new_switch(struct vt_exec *x,
                                   enum vt_switch_phase phase, uint64_t at,
                                   struct vt_view spec)
{
    struct vt_switch sw = {
        .phase = phase, .at = at, .since = x->block.height, .spec = spec};

    vt_tx_switch_digest(spec, &sw.digest);
    vt_switch_rival_delete(x->store);
    return sw;
}

static void cancel_scheduled(struct vt_exec *x)
{
    struct vt_switch sw;

    vt_switch_load(x->store, &sw);
    conclude(x, &sw, VT_PROPOSAL_CANCELLED);
    supersede(x, WITHDRAWAL);
}

void vt_switch_schedule(struct vt_exec *x, uint64_t at, struct vt_view spec)
{
    struct vt_switch sw;

    cancel_scheduled(x);
    sw = new_switch(x, VT_SWITCH_SCHEDULED, at, spec);
    vt_switch_save(x->store, &sw);
}

/* Schedules a change that has enough approvals, at a later height if its own is
 * too near. Followers read an epoch's last height from the spec, so the spec is
 * encoded again, and the proposal can then be found by either payload. */
static void pass_change(struct vt_exec *x, struct vt_tx_switch p,
                        struct vt_proposal_entry *proposal)
{
    const uint64_t earliest =
        x->block.height + x->rules->freeze +
        (proposal->needed > 1 ? LEAD_AFTER_VOTING : LEAD_MIN);
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_switch sw;
    struct vt_hash digest;

    p.at = proposal->at = p.at > earliest ? p.at : earliest;
    vt_store_fail(x->store, vt_tx_switch_encode(&p, &spec));
    cancel_scheduled(x);
    vt_voting_pass(x, proposal, VT_PROPOSAL_SCHEDULED);
    vt_proposal_digest(VT_TX_SWITCH, vt_buf_view(&spec), &digest);
    vt_proposal_by_digest_save(x->store, &digest, proposal->id);
    sw = new_switch(x, VT_SWITCH_SCHEDULED, p.at, vt_buf_view(&spec));
    sw.since = proposal->opened_height;
    vt_switch_save(x->store, &sw);
    vt_buf_fini(&spec);
}

static void finish(struct vt_exec *x, const struct vt_switch *sw,
                   enum vt_switch_outcome outcome)
{
    struct vt_switch_last last = {
        .outcome = outcome, .at = sw->at, .digest = sw->digest};

    if (outcome == VT_SWITCH_NOT_READY) {
        vt_switch_count(sw, &x->block.now, &last.ready, &last.total);
    }
    conclude(x, sw,
             outcome == VT_SWITCH_DONE ? VT_PROPOSAL_APPLIED
                                       : VT_PROPOSAL_CANCELLED);
    vt_switch_last_save(x->store, &last);
    vt_switch_delete(x->store);
    vt_switch_rival_delete(x->store);
}

static int withdraws(const struct vt_tx_switch *p)
{
    return p->at == 0 && p->engine.len == 0 && p->member_count == 0;
}

/* Finds the open proposal with the lowest id above `after`. */
static int next_open(struct vt_exec *x, struct vt_view topic, uint64_t after,
                     struct vt_proposal_entry *out)
{
    const struct vt_hash subject = vt_voting_subject(VT_TX_SWITCH, topic);
    const struct vt_polling polling = vt_polling_of(x);
    struct vt_pending_proposal item;
    struct vt_scan scan;

    vt_pending_proposal_seek(after + 1, 0, &scan);
    while (has_proposals(x) &&
           vt_pending_proposal_next(x->store, &scan, &item)) {
        if (vt_hash_eq(&item.subject, &subject) &&
            vt_proposal_entry_load(x->store, item.id, out) &&
            vt_proposal_is_open(&polling, out)) {
            return 1;
        }
    }
    return 0;
}

/* Finds the open proposal `preferred`, or else the newest one. */
static int find_open(struct vt_exec *x, struct vt_view topic,
                     uint64_t preferred, struct vt_proposal_entry *out)
{
    struct vt_proposal_entry next;

    out->id = 0;
    while ((out->id == 0 || out->id != preferred) &&
           next_open(x, topic, out->id, &next)) {
        *out = next;
    }
    return out->id != 0;
}

static void drop_stale_withdrawal(struct vt_exec *x, const struct vt_switch *sw)
{
    struct vt_proposal_entry withdrawal;
    struct vt_proposal_entry oldest;

    if (sw->phase < VT_SWITCH_SCHEDULED &&
        next_open(x, WITHDRAWAL, 0, &withdrawal) &&
        (!next_open(x, CHANGE, 0, &oldest) || oldest.id > withdrawal.id)) {
        vt_voting_close(x, &withdrawal, VT_PROPOSAL_SUPERSEDED);
    }
}

void vt_switch_show_proposals(struct vt_exec *x, uint64_t preferred)
{
    struct vt_proposal_entry proposal;
    struct vt_motion rival = {.epoch = x->block.now.epoch};
    struct vt_switch sw;
    struct vt_view spec;

    vt_switch_load(x->store, &sw);
    drop_stale_withdrawal(x, &sw);
    if (sw.phase < VT_SWITCH_SCHEDULED) {
        vt_switch_delete(x->store);
        if (find_open(x, CHANGE, preferred, &proposal) &&
            vt_proposal_payload_load(x->store, proposal.id, &spec)) {
            sw = new_switch(x, VT_SWITCH_PROPOSED, proposal.at, spec);
            sw.since = proposal.opened_height;
            vt_switch_save(x->store, &sw);
        }
    }
    vt_switch_rival_delete(x->store);
    if ((sw.phase == VT_SWITCH_SCHEDULED &&
         find_open(x, CHANGE, preferred, &proposal)) ||
        find_open(x, WITHDRAWAL, preferred, &proposal)) {
        vt_proposal_payload_load(x->store, proposal.id, &rival.payload);
        vt_switch_rival_save(x->store, &rival);
    }
}

static int is_rotated(struct vt_exec *x, const struct vt_address *address)
{
    const struct vt_address owner =
        x->rules->version < VT_RULES_ADDRESSES
            ? *address
            : vt_address_signer(x->rules, x->store, address);
    struct vt_account account;

    vt_account_load(x->store, &owner, &account);
    return account.is_rotated;
}

/* A replaced key could vote and approve a recovery, but not speak for its
 * account. A validator or governor whose account was recovered may stay. */
static int adds_replaced_key(struct vt_exec *x, const struct vt_tx_switch *p)
{
    const struct vt_electorate *now = &x->block.now;
    struct vt_amendment_reader reader = vt_amendment_read(p);
    struct vt_view members = p->members;
    struct vt_switch_member member;
    struct vt_address address;

    while (vt_switch_member_take(&members, &member)) {
        vt_address_from_key(now->scheme, member.pk, &address);
        if (is_rotated(x, &address) && !vt_is_validator(now, &address)) {
            return 1;
        }
    }
    while (vt_amendment_next_address(&reader, &address)) {
        if (reader.is_governor && is_rotated(x, &address) &&
            vt_governor_exact_index(x->rules, now, &address) == UINT32_MAX) {
            return 1;
        }
    }
    return 0;
}

int vt_switch_appoints(struct vt_exec *x, const struct vt_address *account)
{
    struct vt_amendment_reader reader;
    struct vt_address named;
    struct vt_tx_switch spec;
    struct vt_switch sw;

    vt_switch_load(x->store, &sw);
    if (sw.phase < VT_SWITCH_SCHEDULED ||
        vt_tx_switch_decode(sw.spec, &spec) != VT_OK) {
        return 0;
    }
    reader = vt_amendment_read(&spec);
    while (vt_amendment_next_address(&reader, &named)) {
        if (vt_address_names(x->rules, &named, account)) {
            return 1;
        }
    }
    return vt_switch_member(&sw, &x->block.now, account) != UINT32_MAX;
}

uint32_t vt_switch_admit(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_switch *p)
{
    const uint32_t code = vt_require_governor(x, tx);
    struct vt_proposal_entry proposal;
    struct vt_switch sw;
    const int is_pending = vt_switch_load(x->store, &sw);

    if (code != VT_TX_DONE) {
        return code;
    }
    /* An account can rotate between two approvals, so each one is checked. */
    if (has_proposals(x) && adds_replaced_key(x, p)) {
        return VT_TX_REPLACED_KEY;
    }
    if (vt_view_eq(sw.spec, tx->payload) ||
        load_proposal(x, tx->payload, VT_PROPOSAL_SCHEDULED, &proposal)) {
        return VT_TX_DONE;
    }
    if (sw.phase == VT_SWITCH_SEALING) {
        return VT_TX_SWITCH_BUSY;
    }
    if (withdraws(p)) {
        return is_pending || next_open(x, CHANGE, 0, &proposal)
                   ? VT_TX_DONE
                   : VT_TX_NO_SWITCH;
    }
    if (load_proposal(x, tx->payload, VT_PROPOSAL_OPEN, &proposal)) {
        return VT_TX_DONE;
    }
    return p->at < x->block.height + x->rules->freeze + LEAD_MIN ||
                   p->at > x->block.height + DISTANCE_MAX
               ? VT_TX_SWITCH_HEIGHT
               : VT_TX_DONE;
}

/* Governors can undo a fee that they could not pay. */
uint32_t vt_switch_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_switch *p)
{
    (void)p;
    if (x->rules->version < VT_RULES_GOVERNED) {
        return VT_TX_FEE_TOO_LOW;
    }
    return vt_require_governor(x, tx);
}

static void approve_rival(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_switch *p,
                          const struct vt_switch *sw)
{
    struct vt_motion rival;

    vt_switch_rival_load(x->store, &rival);
    if (!vt_motion_approve(x, tx, &rival)) {
        vt_switch_rival_save(x->store, &rival);
    } else if (withdraws(p)) {
        finish(x, sw, VT_SWITCH_WITHDRAWN);
    } else {
        vt_switch_schedule(x, p->at, tx->payload);
    }
}

static void pass_withdrawal(struct vt_exec *x,
                            struct vt_proposal_entry *withdrawal)
{
    struct vt_proposal_entry change;
    struct vt_switch sw;

    vt_voting_pass(x, withdrawal, VT_PROPOSAL_APPLIED);
    /* The recorded outcome must name a change that is in fact withdrawn. */
    if (next_open(x, CHANGE, 0, &change)) {
        vt_switch_show_proposals(x, change.id);
    }
    vt_switch_load(x->store, &sw);
    while (next_open(x, CHANGE, 0, &change) && change.id < withdrawal->id) {
        vt_voting_close(x, &change, VT_PROPOSAL_SUPERSEDED);
    }
    finish(x, &sw, VT_SWITCH_WITHDRAWN);
}

static void vote(struct vt_exec *x, const struct vt_tx *tx,
                 const struct vt_tx_switch *p, const struct vt_switch *sw)
{
    struct vt_proposal_entry proposal = {0};

    drop_stale_withdrawal(x, sw);
    if (load_proposal(x, tx->payload, VT_PROPOSAL_SCHEDULED, &proposal)) {
        vt_voting_add_late(x, &tx->sender, &proposal);
    } else if (withdraws(p)) {
        if (vt_voting_approve(x, tx, WITHDRAWAL, 0, &proposal)) {
            pass_withdrawal(x, &proposal);
        }
    } else if (sw->phase >= VT_SWITCH_SCHEDULED &&
               vt_view_eq(sw->spec, tx->payload)) {
        /* An election has scheduled it, so there is nothing to approve. */
    } else if (vt_voting_approve(x, tx, CHANGE, p->at, &proposal)) {
        pass_change(x, *p, &proposal);
    }
    vt_switch_show_proposals(x, proposal.id);
}

uint32_t vt_switch_execute(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_switch *p)
{
    const struct vt_electorate *now = &x->block.now;
    const uint32_t code = vt_switch_admit(x, tx, p);
    struct vt_switch sw;

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_switch_load(x->store, &sw);
    if (has_proposals(x)) {
        vote(x, tx, p, &sw);
        return VT_TX_DONE;
    }
    if (!vt_view_eq(sw.spec, tx->payload)) {
        if (withdraws(p) || sw.phase == VT_SWITCH_SCHEDULED) {
            approve_rival(x, tx, p, &sw);
            return VT_TX_DONE;
        }
        sw = new_switch(x, VT_SWITCH_PROPOSED, p->at, tx->payload);
    }
    vt_switch_set_bit(sw.approved,
                      vt_governor_index(x->rules, now, &tx->sender));
    if (sw.phase == VT_SWITCH_PROPOSED &&
        vt_switch_count_bits(sw.approved) >=
            vt_approvals_needed(x->rules, now)) {
        sw.phase = VT_SWITCH_SCHEDULED;
    }
    vt_switch_save(x->store, &sw);
    return VT_TX_DONE;
}

uint32_t vt_ready_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_hash *p)
{
    struct vt_switch sw;

    /* A validator's READY may arrive before the block that asks for it. */
    if (x->is_admission && vt_is_validator(&x->block.now, &tx->sender)) {
        return VT_TX_DONE;
    }
    vt_switch_load(x->store, &sw);
    return vt_switch_awaits(&sw, &x->block.now, &tx->sender, p)
               ? VT_TX_DONE
               : VT_TX_NOT_AWAITED;
}

uint32_t vt_ready_execute(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_hash *p)
{
    struct vt_switch sw;

    vt_switch_load(x->store, &sw);
    if (!vt_switch_awaits(&sw, &x->block.now, &tx->sender, p)) {
        return VT_TX_NOT_AWAITED;
    }
    vt_switch_set_bit(sw.ready,
                      vt_switch_member(&sw, &x->block.now, &tx->sender));
    vt_switch_save(x->store, &sw);
    return VT_TX_DONE;
}

/* ---- the end of a block -------------------------------------------------- */

static struct vt_beacon current_beacon(struct vt_exec *x)
{
    struct vt_beacon beacon;

    vt_beacon_load(x->store, &beacon);
    return beacon.epoch == x->block.now.epoch
               ? beacon
               : (struct vt_beacon){.epoch = x->block.now.epoch};
}

static void mix_beacon(struct vt_exec *x)
{
    const struct vt_beacon before = current_beacon(x);
    const struct vt_view parts[] = {{before.random.b, 32},
                                    {x->block.random, 32}};
    struct vt_beacon after = before;

    vt_hash_tagged("VTC/beaconmix/1", parts, 2, &after.random);
    vt_beacon_save(x->store, &after);
}

static void begin_epoch(struct vt_exec *x, const struct vt_switch *sw)
{
    const struct vt_beacon beacon = current_beacon(x);
    struct vt_epoch_entry epoch = {.start_height = x->block.height + 1,
                                   .spec = sw->spec};

    memcpy(epoch.random, beacon.random.b, sizeof epoch.random);
    vt_epoch_entry_save(x->store, x->block.now.epoch + 1, &epoch);
    finish(x, sw, VT_SWITCH_DONE);
}

int vt_switch_is_ready(const struct vt_switch *sw,
                       const struct vt_electorate *now)
{
    uint64_t ready;
    uint64_t total;

    vt_switch_count(sw, now, &ready, &total);
    return vt_switch_rule_is_ready(ready, total);
}

static void freeze(struct vt_exec *x, struct vt_switch *sw)
{
    struct vt_proposal_entry proposal;

    if (sw->phase == VT_SWITCH_PROPOSED) {
        finish(x, sw, VT_SWITCH_NOT_APPROVED);
    } else if (!vt_switch_is_ready(sw, &x->block.now)) {
        finish(x, sw, VT_SWITCH_NOT_READY);
    } else {
        /* Other changes were written for the epoch that now ends. */
        if (load_proposal(x, sw->spec, VT_PROPOSAL_SCHEDULED, &proposal)) {
            supersede(x, CHANGE);
        }
        supersede(x, WITHDRAWAL);
        sw->phase = VT_SWITCH_SEALING;
        vt_switch_save(x->store, sw);
        vt_switch_rival_delete(x->store);
    }
}

void vt_governance_end_block(struct vt_exec *x)
{
    struct vt_proposal_entry proposal;
    struct vt_switch sw;
    const int is_pending = vt_switch_load(x->store, &sw);

    if (x->block.recovery.len > 0) {
        conclude(x, &sw, VT_PROPOSAL_CANCELLED);
        supersede(x, CHANGE);
        sw = new_switch(x, VT_SWITCH_SEALING, x->block.height,
                        x->block.recovery);
        vt_recovered_save(x->store, x->block.now.epoch + 1, x->block.height);
    }
    /* The beacon stands still while the switch is sealing, so the last
     * proposers cannot choose what the next epoch starts from. */
    if (sw.phase == VT_SWITCH_SEALING) {
        if (sw.at == x->block.height) {
            begin_epoch(x, &sw);
        }
        return;
    }
    if (x->block.has_random) {
        mix_beacon(x);
    }
    if (has_proposals(x) && sw.phase == VT_SWITCH_PROPOSED) {
        /* Only time ends a proposal, so that nobody can outrun it with blocks.
         */
        if (load_proposal(x, sw.spec, VT_PROPOSAL_EXPIRED, &proposal)) {
            vt_switch_show_proposals(x, 0);
        }
    } else if (is_pending && sw.at <= x->block.height + x->rules->freeze) {
        freeze(x, &sw);
    }
}
