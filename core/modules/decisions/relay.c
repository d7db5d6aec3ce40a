/* SPDX-License-Identifier: Apache-2.0
 *
 * relay.c - counts the validators' votes for another chain's decisions, and
 * applies those that have a quorum.
 *
 * Validators read the home chain at different heights, so their lists differ in
 * length. A decision counts once a quorum has listed it and all before it.
 */
#include "modules/decisions/publish.h"

#include "base/bytes.h"
#include "modules/accounts/accounts.h"
#include "modules/bank/controls.h"
#include "modules/certificates/certificates.h"
#include "modules/moves/moves.h"

/* A subchain may cause 250 entries a second on its parent, and 2,500 at once.
 */
#define ENTRY_MS 4u
#define BURST_MS 10000u

/* ---- applying ------------------------------------------------------------ */

/* An account that has taken another key on this chain keeps it, because the
 * owner of the main chain's account may be somebody else. */
static void apply_key(struct vt_exec *x, const struct vt_decision *d)
{
    struct vt_account_keys keys;
    struct vt_address shared;

    vt_keys_of(x->store, &d->account, &keys);
    if (vt_address_eq(&keys.key, &d->account) ||
        vt_address_eq(&keys.key, &d->previous_key) ||
        (vt_shared_key_load(x->store, &d->account, &shared) &&
         vt_address_eq(&keys.key, &shared))) {
        vt_key_inherit(x, &d->account, &d->key);
        vt_shared_key_save(x->store, &d->account, &d->key);
    }
}

static int is_removed(struct vt_exec *x, const struct vt_tx_asset_control *p)
{
    struct vt_asset_holder holder;

    vt_asset_holder_load(x->store, &p->asset, &p->address, &holder);
    return holder.listing == VT_LISTING_REMOVED;
}

/* Functions that apply return for how many chains they queue it again. */
static uint32_t apply_control(struct vt_exec *x, const struct vt_hash *home,
                              const struct vt_decision *d)
{
    struct vt_tx_asset_control p = d->control;

    vt_moved_asset(home, &d->control.asset, &p.asset);
    vt_controls_mark_relayed(x, &p.asset);
    if (d->is_restated && p.act == VT_DECISION_ALLOW && is_removed(x, &p)) {
        return 0;
    }
    (void)vt_controls_decide(x, &p);
    return vt_decisions_share(x, &p.asset, &p);
}

/* Any key here has its right from the original one. */
static int has_other_key(struct vt_exec *x, const struct vt_address *account,
                         const struct vt_address *key_at_home)
{
    return !vt_address_eq(key_at_home, account) &&
           !vt_key_has_ruled(x, account, key_at_home);
}

/* An issuer or officer that has another key here may be somebody else, such as
 * the thief of a key that it has replaced. Its powers go to the home chain's
 * escrow, which has no key. */
static uint32_t apply_asset(struct vt_exec *x, const struct vt_hash *home,
                            const struct vt_decision *d)
{
    const struct vt_address officer =
        vt_controls_role(&d->controls, VT_CONTROL_CLAWBACK);
    struct vt_asset_controls controls = d->controls;
    struct vt_asset known;
    struct vt_hash id;

    vt_moved_asset(home, &d->asset, &id);
    if (!d->is_restated && !vt_bank_asset(x, &id, &known)) {
        return 0;
    }
    if (has_other_key(x, &controls.issuer, &d->issuer_key)) {
        vt_moved_escrow(home, &controls.issuer);
        controls.clawback_role = controls.issuer;
    } else if (has_other_key(x, &officer, &d->clawback_key)) {
        vt_moved_escrow(home, &controls.clawback_role);
    }
    vt_copy_follow(x, &(struct vt_asset_origin){*home, d->asset}, d->symbol,
                   d->decimals, controls);
    return vt_decisions_share(x, &id, NULL);
}

static uint32_t apply(struct vt_exec *x, const struct vt_hash *home,
                      const struct vt_decision *d)
{
    switch (d->subject) {
    case VT_DECIDED_KEY:
        apply_key(x, d);
        break;
    case VT_DECIDED_LIMITED_KEY:
        (void)vt_key_end_limited(x, &d->account, &d->key);
        break;
    case VT_DECIDED_REVOCATION:
        (void)vt_account_set_revoked(x, &d->account, VT_REVOKED_ON_MAIN,
                                     d->is_revoked);
        break;
    case VT_DECIDED_CONTROL:
        return apply_control(x, home, d);
    case VT_DECIDED_ASSET:
        return apply_asset(x, home, d);
    }
    return 0;
}

/* Votes are free, so a main chain limits the entries that each subchain makes
 * it write. Returns the last decision that it has applied. */
static uint64_t apply_list(struct vt_exec *x, const struct vt_hash *home,
                           struct vt_view list)
{
    const uint64_t now_ms = (uint64_t)x->block.time_ms;
    const int is_limited = !x->rules->is_subchain;
    struct vt_decision d;
    uint64_t busy_ms;
    uint64_t last = 0;

    vt_relay_budget_load(x->store, home, &busy_ms);
    busy_ms = busy_ms > now_ms ? busy_ms : now_ms;
    while ((!is_limited || busy_ms <= now_ms + BURST_MS) &&
           vt_decision_take(&list, &d)) {
        busy_ms += (1 + (uint64_t)apply(x, home, &d)) * ENTRY_MS;
        last = d.number;
    }
    if (is_limited) {
        vt_relay_budget_save(x->store, home, busy_ms);
    }
    return last;
}

/* ---- counting ------------------------------------------------------------ */

struct count {
    struct vt_hash subchain; /* in the keys of the votes */
    struct vt_attester_set voters;
    struct vt_view agreed; /* the prefix of the vote that has a quorum */
};

/* A subchain's validators decide about its own assets, and about nothing else
 * on the main chain. */
static uint32_t check_list(struct vt_exec *x, const struct vt_tx_relay *p)
{
    struct vt_view list = p->decisions;
    struct vt_decision d;
    uint64_t applied;
    uint64_t busy_ms;
    uint64_t last = 0;

    if (vt_relay_budget_load(x->store, &p->chain, &busy_ms) &&
        busy_ms > (uint64_t)x->block.time_ms + BURST_MS) {
        return VT_TX_RELAY_EARLY;
    }
    vt_applied_decision_load(x->store, &p->chain, &applied);
    while (list.len > 0) {
        if (!vt_decision_take(&list, &d) || d.number <= last ||
            (!x->rules->is_subchain && d.subject != VT_DECIDED_CONTROL &&
             d.subject != VT_DECIDED_ASSET)) {
            return VT_TX_BAD_PAYLOAD;
        }
        if (d.number <= applied) {
            return VT_TX_RELAYED;
        }
        last = d.number;
    }
    return VT_TX_DONE;
}

static size_t common_length(struct vt_view a, struct vt_view b)
{
    size_t len = 0;

    while (len < a.len && len < b.len && a.ptr[len] == b.ptr[len]) {
        len++;
    }
    return len;
}

/* `lengths` says how many bytes of the list each validator has voted for. */
static struct vt_view agreed_prefix(const struct vt_attester_set *voters,
                                    const size_t *lengths, struct vt_view list)
{
    struct vt_view agreed = vt_view_of(list.ptr, 0);
    uint8_t agrees[VT_SWITCH_MEMBERS_MAX];
    struct vt_decision d;

    while (vt_decision_take(&list, &d)) {
        const size_t end = (size_t)(list.ptr - agreed.ptr);

        for (uint32_t i = 0; i < voters->count; i++) {
            agrees[i] = lengths[i] >= end;
        }
        if (!vt_attester_set_agrees(voters, agrees)) {
            break;
        }
        agreed.len = end;
    }
    return agreed;
}

static uint32_t count_votes(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_relay *p, struct count *out)
{
    uint32_t code = vt_attester_set_find(x, &p->chain, &out->voters);
    size_t lengths[VT_SWITCH_MEMBERS_MAX];
    uint32_t own;
    int is_repeat;

    if (code != VT_TX_DONE) {
        return code;
    }
    own = vt_address_find(out->voters.members, out->voters.count, &tx->sender);
    code = own == UINT32_MAX ? VT_TX_NOT_MEMBER : check_list(x, p);
    if (code != VT_TX_DONE) {
        return code;
    }
    out->subchain = x->rules->is_subchain ? vt_all_subchains : p->chain;
    for (uint32_t i = 0; i < out->voters.count; i++) {
        struct vt_tx_relay vote;

        vt_relay_vote_load(x->store, &out->subchain, &out->voters.members[i],
                           &vote);
        lengths[i] = vt_hash_eq(&vote.chain, &p->chain)
                         ? common_length(vote.decisions, p->decisions)
                         : 0;
    }
    is_repeat = lengths[own] == p->decisions.len;
    lengths[own] = p->decisions.len;
    out->agreed = agreed_prefix(&out->voters, lengths, p->decisions);
    /* After a change of validators, the votes so far may be a quorum. */
    return is_repeat && out->agreed.len == 0 ? VT_TX_RELAYED : VT_TX_DONE;
}

uint32_t vt_relay_admit(struct vt_exec *x, const struct vt_tx *tx,
                        const struct vt_tx_relay *p)
{
    struct count count;

    return count_votes(x, tx, p, &count);
}

uint32_t vt_relay_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_relay *p)
{
    return vt_relay_admit(x, tx, p);
}

uint32_t vt_relay_execute(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_relay *p)
{
    struct count count;
    const uint32_t code = count_votes(x, tx, p, &count);
    uint64_t last;

    if (code != VT_TX_DONE) {
        return code;
    }
    if (count.agreed.len == 0) {
        vt_relay_vote_save(x->store, &count.subchain, &tx->sender, p);
        return VT_TX_DONE;
    }
    last = apply_list(x, &p->chain, count.agreed);
    vt_applied_decision_save(x->store, &p->chain, last);
    vt_relay_outcome_save(x->store, &tx->id, last);
    for (uint32_t i = 0; i < count.voters.count; i++) {
        vt_relay_vote_delete(x->store, &count.subchain,
                             &count.voters.members[i]);
    }
    return VT_TX_DONE;
}
