/* SPDX-License-Identifier: Apache-2.0
 *
 * succession.c - how a main chain learns the validators of a subchain's later
 * epochs: from those that it knows, from a recovery that the subchain's
 * governors signed, or from its own governors. docs/subchains.md says why each
 * way is sound.
 */
#include <vt/consensus.h>

#include "base/bytes.h"
#include "modules/governance/recovery.h"
#include "modules/moves/attesters.h"
#include "modules/moves/exit_rules.h"
#include "modules/subchains/subchains.h"

static uint32_t find_known(struct vt_exec *x, const struct vt_hash *chain,
                           struct vt_attesters *out)
{
    return x->rules->is_subchain ? VT_TX_NOT_MAIN
                                 : vt_attesters_find(x, chain, out);
}

static int is_listed(struct vt_view recoveries,
                     const struct vt_recovery_point *wanted)
{
    struct vt_recovery_point point;

    while (vt_recovery_point_take(&recoveries, &point)) {
        if (point.epoch == wanted->epoch && point.height == wanted->height &&
            vt_hash_eq(&point.block, &wanted->block)) {
            return 1;
        }
    }
    return 0;
}

/* Whether a recovery that is not yet accepted went back to `height` or lower.
 */
static int is_dropped(uint64_t height, struct vt_view accepted,
                      struct vt_view recoveries)
{
    struct vt_recovery_point point;

    while (vt_recovery_point_take(&recoveries, &point)) {
        if (point.height <= height && !is_listed(accepted, &point)) {
            return 1;
        }
    }
    return 0;
}

/* Adds `recoveries` to the accepted ones, and forgets those that they dropped.
 * next->recoveries borrows from `list`. */
static void accept_recoveries(struct vt_view accepted,
                              struct vt_view recoveries, struct vt_buf *list,
                              struct vt_attesters *next)
{
    struct vt_view rest = accepted;
    struct vt_recovery_point point;

    while (vt_recovery_point_take(&rest, &point)) {
        if (!is_listed(recoveries, &point) &&
            !is_dropped(point.height, accepted, recoveries)) {
            (void)vt_recovery_point_encode(&point, list);
            next->recovery_count++;
        }
    }
    while (vt_recovery_point_take(&recoveries, &point)) {
        (void)vt_recovery_point_encode(&point, list);
        next->recovery_count++;
    }
    next->recoveries = vt_buf_view(list);
    for (; next->recovery_count > VT_RECOVERY_POINTS_MAX;
         next->recovery_count--) {
        (void)vt_recovery_point_take(&next->recoveries, &point);
    }
}

/* The registration says which nodes run the subchain. It keeps its list if the
 * new one does not fit, so that its owner cannot block a succession. */
static void install(struct vt_exec *x, const struct vt_hash *chain,
                    struct vt_attesters next, struct vt_view recoveries)
{
    const struct vt_tx_switch list = {.member_count = next.member_count,
                                      .members = next.members};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf accepted = VT_BUF_INIT(VT_TX_MAX);
    struct vt_attesters before;

    vt_attesters_load(x->store, chain, &before);
    accept_recoveries(before.recoveries, recoveries, &accepted, &next);
    vt_store_fail(x->store, accepted.failed);
    vt_attesters_save(x->store, chain, &next);
    vt_store_fail(x->store, vt_tx_switch_encode(&list, &payload));
    (void)vt_subchain_set_validators(x, chain, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    vt_buf_fini(&accepted);
}

/* ---- recoveries ---------------------------------------------------------- */

static int has_never_reported(const struct vt_attesters *known)
{
    return known->next_epoch == 0 && !known->is_appointed;
}

/* Whether the recovery may be older than all that successions have listed. Its
 * height then does not tell whether it came before an attestation or after. */
static int may_be_unreported(const struct vt_attesters *known, uint64_t epoch)
{
    return has_never_reported(known) ||
           (known->next_epoch > VT_SUCCESSION_WINDOW &&
            epoch < known->next_epoch - VT_SUCCESSION_WINDOW);
}

/* A recovery drops what was final only on the lost validators. If they attested
 * such a block, its transfers may have been paid here, while their senders have
 * the funds again on the subchain. Returns the height of the lowest such
 * recovery, or 0. `verified_height` is that of an appointment, or 0. */
static uint64_t find_too_low(struct vt_exec *x, const struct vt_hash *chain,
                             const struct vt_attesters *known,
                             struct vt_view recoveries,
                             uint64_t verified_height)
{
    uint64_t lowest = known->diverged_at;
    struct vt_recovery_point point;
    struct vt_exit_root attested;

    vt_exit_find_root(x->store, chain, &attested);
    while (vt_recovery_point_take(&recoveries, &point)) {
        const int is_verified = point.height <= verified_height &&
                                may_be_unreported(known, point.epoch);

        if (!is_verified && !is_listed(known->recoveries, &point) &&
            point.height <= attested.height &&
            (lowest == 0 || point.height < lowest)) {
            lowest = point.height;
        }
    }
    return lowest;
}

/* Returns the height of a recovery that began the same epoch as an accepted
 * one, or 0. No succession can replace that epoch, so the governors must. */
static uint64_t find_rival(struct vt_view accepted, struct vt_view recoveries)
{
    struct vt_recovery_point point;
    struct vt_recovery_point other;

    while (vt_recovery_point_take(&recoveries, &point)) {
        struct vt_view rest = accepted;

        while (vt_recovery_point_take(&rest, &other)) {
            if (other.epoch == point.epoch && !is_listed(accepted, &point)) {
                return point.height;
            }
        }
    }
    return 0;
}

static int has_good_signature(struct vt_exec *x, const struct vt_tx *tx)
{
    const struct vt_electorate *now = &x->block.now;
    uint8_t verdict = VT_BAD;

    if (now->verify != NULL) {
        vt_store_fail(x->store, now->verify(now->schemes, &tx, 1, &verdict));
    }
    return verdict == VT_GOOD;
}

/* It stops at the first bad signature, because the transaction is free. As in
 * vt_recovery_verify, a governor counts only under its own address. */
static int is_approved(struct vt_exec *x, const struct vt_attesters *known,
                       const struct vt_tx_succession *p, struct vt_view payload)
{
    uint8_t approved[VT_SWITCH_BITS] = {0};
    struct vt_view rest = p->signatures;
    uint32_t count = 0;
    struct vt_hash id;
    struct vt_tx approval;

    vt_header_id(p->header, &id);
    while (count < known->approvals &&
           vt_approval_take(&id, payload, &rest, &approval)) {
        const uint32_t index =
            vt_address_find(vt_address_list(known->governors),
                            (uint32_t)(known->governors.len / VT_ADDRESS_LEN),
                            &approval.sender);

        if (index == UINT32_MAX || vt_switch_bit(approved, index)) {
            continue;
        }
        if (!has_good_signature(x, &approval)) {
            return 0;
        }
        vt_switch_set_bit(approved, index);
        count++;
    }
    return count > 0 && count == known->approvals;
}

static uint32_t check_recovery(struct vt_exec *x,
                               const struct vt_attesters *known,
                               const struct vt_tx_succession *p)
{
    struct vt_recovery_point point = {.epoch = p->epoch};
    struct vt_tx_switch change;
    struct vt_header h;

    if (vt_header_decode(p->header, &h, NULL) != VT_OK ||
        !vt_header_is_recovery(&h) || !vt_hash_eq(&h.chain_id, &p->chain) ||
        p->epoch == 0 || h.epoch != p->epoch - 1 ||
        vt_tx_switch_decode(h.payload, &change) != VT_OK ||
        !vt_view_eq(change.members, p->members)) {
        return VT_TX_BAD_PAYLOAD;
    }
    point.height = h.height;
    vt_header_id(p->header, &point.block);
    if (!is_listed(p->recoveries, &point)) {
        return VT_TX_BAD_PAYLOAD;
    }
    /* Beyond the window, the list could lack an earlier recovery. */
    if (p->epoch - known->next_epoch >= VT_SUCCESSION_WINDOW) {
        return VT_TX_RECOVERY_UNAPPROVED;
    }
    return is_approved(x, known, p, h.payload) ? VT_TX_DONE
                                               : VT_TX_RECOVERY_UNAPPROVED;
}

/* ---- successions --------------------------------------------------------- */

struct ballot {
    struct vt_succession_vote vote;
    int is_voter, has_quorum;
    uint64_t too_low; /* as from find_too_low */
};

/* A vote counts alike with and without the recovery, which ends the payload. */
static void digest_of(const struct vt_tx *tx, const struct vt_tx_succession *p,
                      struct vt_hash *out)
{
    const size_t tail =
        2 * sizeof(uint32_t) + p->header.len + p->signatures.len;

    vt_hash_bytes("VTC/succession/1", tx->payload.ptr, tx->payload.len - tail,
                  out);
}

/* Counts this vote and the earlier ones. The quorum is always the known one, so
 * that voters cannot lower it for their own vote. */
static struct ballot count_votes(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_succession *p,
                                 const struct vt_attesters *known)
{
    struct vt_view voters = p->header.len > 0 ? p->members : known->members;
    struct ballot ballot = {.vote.epoch = p->epoch};
    struct vt_tally tally = {0};
    struct vt_switch_member member;

    digest_of(tx, p, &ballot.vote.digest);
    while (vt_switch_member_take(&voters, &member)) {
        struct vt_succession_vote vote = ballot.vote;
        struct vt_address address;

        vt_address_from_key(x->block.now.scheme, member.pk, &address);
        if (vt_address_eq(&address, &tx->sender)) {
            ballot.is_voter = 1;
        } else {
            vt_succession_vote_load(x->store, &p->chain, &address,
                                    p->epoch % VT_SUCCESSION_WINDOW, &vote);
        }
        vt_tally_add(&tally, member.weight,
                     vt_hash_eq(&vote.digest, &ballot.vote.digest));
    }
    ballot.has_quorum = vt_tally_is_quorum(&tally, known->quorum);
    return ballot;
}

/* A chain that has gone back may use an epoch's number again, so a validator
 * may replace its vote once to report that. */
static int has_voted(struct vt_exec *x, const struct vt_tx *tx,
                     const struct vt_tx_succession *p,
                     const struct vt_succession_vote *vote)
{
    struct vt_succession_vote last;

    return vt_succession_vote_load(x->store, &p->chain, &tx->sender,
                                   p->epoch % VT_SUCCESSION_WINDOW, &last) &&
           last.epoch >= p->epoch && (last.diverges || !vote->diverges);
}

static uint32_t check_succession(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_succession *p,
                                 struct ballot *ballot)
{
    struct vt_attesters known;
    const uint32_t code = find_known(x, &p->chain, &known);
    uint64_t too_low;

    if (code != VT_TX_DONE) {
        return code;
    }
    too_low = find_too_low(x, &p->chain, &known, p->recoveries, 0);
    if (too_low == 0 && p->epoch < known.next_epoch) {
        too_low = find_rival(known.recoveries, p->recoveries);
    }
    if (known.diverged_at != 0 || (too_low != 0 && p->header.len > 0)) {
        return VT_TX_RECOVERY_TOO_LOW;
    }
    /* Under older rules, a recovered chain went on attesting without a report,
     * so the first succession cannot tell which came first. */
    if (has_never_reported(&known)) {
        too_low = 0;
    }
    if (too_low == 0 && p->epoch < known.next_epoch) {
        return VT_TX_EPOCH_KNOWN;
    }
    *ballot = count_votes(x, tx, p, &known);
    ballot->too_low = too_low;
    ballot->vote.diverges = too_low != 0;
    if (!ballot->is_voter) {
        return VT_TX_NOT_MEMBER;
    }
    /* After another succession, the votes so far may have become a quorum. */
    if (!ballot->has_quorum && has_voted(x, tx, p, &ballot->vote)) {
        return VT_TX_VOUCHED;
    }
    return p->header.len > 0 ? check_recovery(x, &known, p) : VT_TX_DONE;
}

static void mark_diverged(struct vt_exec *x, const struct vt_hash *chain,
                          uint64_t height)
{
    struct vt_attesters known;

    vt_attesters_load(x->store, chain, &known);
    known.diverged_at = height;
    vt_attesters_save(x->store, chain, &known);
}

uint32_t vt_succession_admit(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_succession *p)
{
    struct ballot ballot;

    return check_succession(x, tx, p, &ballot);
}

uint32_t vt_succession_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_succession *p)
{
    return vt_succession_admit(x, tx, p);
}

uint32_t vt_succession_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_succession *p)
{
    const struct vt_attesters next = {.next_epoch = p->epoch + 1,
                                      .quorum = p->quorum,
                                      .approvals = p->approvals,
                                      .governor_count = p->governor_count,
                                      .governors = p->governors,
                                      .member_count = p->member_count,
                                      .members = p->members};
    struct ballot ballot;
    const uint32_t code = check_succession(x, tx, p, &ballot);

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_succession_vote_save(x->store, &p->chain, &tx->sender,
                            p->epoch % VT_SUCCESSION_WINDOW, &ballot.vote);
    if (ballot.has_quorum && ballot.too_low != 0) {
        mark_diverged(x, &p->chain, ballot.too_low);
    } else if (ballot.has_quorum) {
        install(x, &p->chain, next, p->recoveries);
    }
    return VT_TX_DONE;
}

/* ---- appointments -------------------------------------------------------- */

/* Returns the height from which attested states must be forgotten, or 0. A
 * foreign state that has paid something stays, so that it cannot keep false
 * validators in place. */
static uint64_t find_rewind(struct vt_exec *x, const struct vt_attesters *known,
                            const struct vt_tx_appointment *p)
{
    const uint64_t too_low =
        find_too_low(x, &p->chain, known, p->recoveries, p->verified_height);
    const uint64_t foreign = vt_exit_find_foreign(x, p);

    if (too_low != 0) {
        return foreign != 0 && foreign < too_low ? foreign : too_low;
    }
    return vt_exit_check_rewind(x, &p->chain, foreign) == VT_TX_DONE ? foreign
                                                                     : 0;
}

uint32_t vt_appointment_admit(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_appointment *p)
{
    struct vt_attesters known;
    uint32_t code = vt_require_governor(x, tx);
    uint64_t too_low;

    if (code != VT_TX_DONE ||
        (code = find_known(x, &p->chain, &known)) != VT_TX_DONE) {
        return code;
    }
    too_low = find_rewind(x, &known, p);
    if (too_low != 0) {
        return vt_exit_check_rewind(x, &p->chain, too_low);
    }
    /* The governors may correct any epoch, and their own appointment. */
    if (p->epoch >= known.next_epoch || known.is_appointed ||
        p->quorum != known.quorum || !vt_view_eq(p->members, known.members)) {
        return VT_TX_DONE;
    }
    too_low = vt_exit_find_foreign(x, p);
    return too_low != 0 ? vt_exit_check_rewind(x, &p->chain, too_low)
                        : VT_TX_EPOCH_KNOWN;
}

/* What these validators said before must neither keep them from speaking again
 * nor bring a dropped state back. */
static void forget_votes(struct vt_exec *x, const struct vt_hash *chain,
                         struct vt_view members, uint64_t too_low)
{
    struct vt_switch_member member;
    struct vt_succession_vote vote;
    struct vt_attestation last;
    struct vt_address address;

    while (vt_switch_member_take(&members, &member)) {
        vt_address_from_key(x->block.now.scheme, member.pk, &address);
        for (uint8_t i = 0; i < VT_SUCCESSION_WINDOW; i++) {
            if (vt_succession_vote_load(x->store, chain, &address, i, &vote)) {
                vt_succession_vote_delete(x->store, chain, &address, i);
            }
        }
        for (uint8_t i = 0; too_low != 0 && i < VT_VOUCHED_MAX; i++) {
            if (vt_attestation_load(x->store, chain, &address, i, &last) &&
                last.height >= too_low) {
                vt_attestation_delete(x->store, chain, &address, i);
            }
        }
    }
}

/* The appointed validators then tell the governors of this epoch in a
 * succession. */
uint32_t vt_appointment_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_appointment *p)
{
    const struct vt_attesters next = {.next_epoch = p->epoch,
                                      .is_appointed = 1,
                                      .quorum = p->quorum,
                                      .member_count = p->member_count,
                                      .members = p->members};
    const uint32_t code = vt_appointment_admit(x, tx, p);
    struct vt_motion motion = {0}; /* The votes are in a proposal. */
    struct vt_attesters known = {0};
    uint64_t too_low;

    if (code != VT_TX_DONE || !vt_motion_approve(x, tx, &motion)) {
        return code;
    }
    (void)find_known(x, &p->chain, &known);
    too_low = find_rewind(x, &known, p);
    forget_votes(x, &p->chain, known.members, too_low);
    forget_votes(x, &p->chain, p->members, too_low);
    if (too_low != 0) {
        vt_exit_rewind(x, &p->chain, too_low);
    }
    install(x, &p->chain, next, p->recoveries);
    return VT_TX_DONE;
}
