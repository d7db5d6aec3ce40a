/* SPDX-License-Identifier: Apache-2.0
 *
 * notes.c - what operators see of deposits and payouts that are not final. One
 * operator's word is enough, because a note only informs.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

/* The part of a note's key that names the network, the account and the slot. */
#define SLOT_PREFIX (sizeof(uint32_t) + VT_ADDRESS_LEN + sizeof(uint32_t))
#define SIBLINGS_READ_MAX 16u

static void remove_note(struct vt_exec *x, uint32_t network,
                        const struct vt_address *account, uint32_t slot,
                        struct vt_view name)
{
    struct vt_network_tally tally;
    struct vt_outside_note note;

    if (vt_outside_note_load(x->store, network, account, slot, name, &note)) {
        vt_outside_note_delete(x->store, network, account, slot, name);
        vt_network_tally_load(x->store, network, &tally);
        tally.notes--;
        vt_network_tally_save(x->store, network, &tally);
    }
}

/* Funds change their name when they are collected, or when their transaction is
 * replaced, so those in no block are recognised by their slot, token and
 * amount. */
static uint64_t first_seen(struct vt_exec *x, uint32_t network,
                           const struct vt_address *account, uint32_t slot,
                           struct vt_view name, const char *token,
                           struct vt_amount units)
{
    uint64_t seen_ms = (uint64_t)x->block.time_ms;
    struct vt_outside_note other;
    struct vt_scan scan;

    vt_outside_note_seek(network, account, slot, vt_view_str(""), SLOT_PREFIX,
                         &scan);
    for (uint32_t i = 0; slot != 0 && i < SIBLINGS_READ_MAX &&
                         vt_outside_note_next(x->store, &scan, &other);
         i++) {
        if (other.seen_ms < seen_ms && strcmp(other.note.token, token) == 0 &&
            vt_amount_cmp(other.note.units, units) == 0 &&
            (other.note.outside_height == 0 ||
             vt_view_eq(other.note.name, name))) {
            seen_ms = other.seen_ms;
        }
    }
    return seen_ms;
}

uint64_t vt_note_end_deposit(struct vt_exec *x, const struct vt_stray *funds)
{
    const uint64_t seen_ms =
        first_seen(x, funds->network, &funds->account, funds->slot, funds->coin,
                   funds->token, funds->units);

    if (funds->slot != 0) {
        remove_note(x, funds->network, &funds->account, funds->slot,
                    funds->coin);
    }
    return seen_ms < funds->time_ms ? seen_ms : funds->time_ms;
}

void vt_note_end_payout(struct vt_exec *x, const struct vt_payout *payout)
{
    uint8_t name[8];

    vt_put_u64(name, payout->number);
    remove_note(x, payout->network, &payout->owner, 0,
                vt_view_of(name, sizeof name));
}

int vt_note_says_undone(struct vt_exec *x, const struct vt_payout *payout)
{
    struct vt_outside_note note;
    uint8_t name[8];

    vt_put_u64(name, payout->number);
    return vt_outside_note_load(x->store, payout->network, &payout->owner, 0,
                                vt_view_of(name, sizeof name), &note) &&
           note.note.reason == VT_NOTE_UNDONE;
}

int vt_is_undone_change(struct vt_exec *x, uint32_t network,
                        struct vt_view coin)
{
    struct vt_recent_payout recent;
    struct vt_outside_note one;
    struct vt_scan scan;
    int is_found = 0;

    vt_outside_note_seek(network, &(struct vt_address){{0}}, 0, vt_view_str(""),
                         sizeof network, &scan);
    while (!is_found && vt_outside_note_next(x->store, &scan, &one)) {
        if (one.note.reason != VT_NOTE_UNDONE || one.note.slot != 0 ||
            !vt_recent_payout_load(x->store, network,
                                   vt_get_u64(one.note.name.ptr), &recent)) {
            continue;
        }
        for (uint32_t i = 0; i < recent.change_count; i++) {
            is_found |= vt_view_eq(recent.change[i].id, coin);
        }
    }
    return is_found;
}

/* Whether the note is about something that can still be on its way. */
static uint32_t check_subject(struct vt_exec *x,
                              const struct vt_tx_report_note *p)
{
    struct vt_deposit_slot slot;
    struct vt_payout payout;
    uint64_t number;

    if (p->slot != 0) {
        if (!vt_deposit_slot_load(x->store, p->network, p->slot, &slot) ||
            !vt_address_eq(&slot.account, &p->account)) {
            return VT_TX_BAD_REPORT;
        }
        return vt_deposit_mark_load(x->store, p->network, p->name, &number) &&
                       p->reason != VT_NOTE_UNDONE
                   ? VT_TX_REPORTED
                   : VT_TX_DONE;
    }
    return p->name.len == sizeof number &&
                   vt_own_payout_load(x->store, &p->account,
                                      vt_get_u64(p->name.ptr), &payout) &&
                   payout.network == p->network &&
                   (payout.state <= VT_PAYOUT_STARTED ||
                    p->reason == VT_NOTE_UNDONE)
               ? VT_TX_DONE
               : VT_TX_NO_PAYOUT;
}

static int is_same(const struct vt_tx_report_note *a,
                   const struct vt_tx_report_note *b)
{
    return a->reason == b->reason && a->outside_height == b->outside_height &&
           vt_amount_cmp(a->units, b->units) == 0 &&
           strcmp(a->token, b->token) == 0 &&
           strcmp(a->reference, b->reference) == 0 &&
           strcmp(a->problem, b->problem) == 0;
}

/* Outside nodes differ for a while, and operators that corrected each other at
 * once would pay a fee for every round. A block is news to all of them. */
static int may_change(const struct vt_exec *x, const struct vt_custody *c,
                      const struct vt_tx *tx, const struct vt_outside_note *old,
                      const struct vt_tx_report_note *p)
{
    return !is_same(&old->note, p) &&
           (vt_address_eq(&old->reporter, &tx->sender) ||
            p->outside_height > old->note.outside_height ||
            vt_operator_index(&c->vault, &old->reporter) == UINT32_MAX ||
            (uint64_t)x->block.time_ms >= old->time_ms + VT_NOTE_OWNED_MS);
}

static uint32_t count_note(struct vt_exec *x, uint32_t network)
{
    struct vt_network_tally tally;

    vt_network_tally_load(x->store, network, &tally);
    if (tally.notes++ >= VT_NOTES_MAX) {
        return VT_TX_CUSTODY_FULL;
    }
    vt_network_tally_save(x->store, network, &tally);
    return VT_TX_DONE;
}

uint32_t vt_report_note_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_report_note *p)
{
    struct vt_outside_note note;
    struct vt_custody c;
    int exists;
    uint32_t code =
        vt_require_operator(vt_custody_load(x, p->network, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    exists = vt_outside_note_load(x->store, p->network, &p->account, p->slot,
                                  p->name, &note);
    if (exists ? !may_change(x, &c, tx, &note, p)
               : p->reason == VT_NOTE_ENDED) {
        return VT_TX_REPORTED;
    }
    if (p->reason == VT_NOTE_ENDED) {
        remove_note(x, p->network, &p->account, p->slot, p->name);
        return VT_TX_DONE;
    }
    code = check_subject(x, p);
    code = code != VT_TX_DONE || exists ? code : count_note(x, p->network);
    if (code != VT_TX_DONE) {
        return code;
    }
    if (!exists || p->slot != 0) {
        note.seen_ms = first_seen(x, p->network, &p->account, p->slot, p->name,
                                  p->token, p->units);
    }
    note.note = *p;
    note.reporter = tx->sender;
    note.time_ms = (uint64_t)x->block.time_ms;
    vt_outside_note_save(x->store, p->network, &p->account, p->slot, p->name,
                         &note);
    return VT_TX_DONE;
}
