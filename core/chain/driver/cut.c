/* SPDX-License-Identifier: Apache-2.0
 *
 * cut.c - see chain/cut.h.
 *
 * Every arrival, refund and exit needs a proof against an attested state. So a
 * cut is consistent if each chain has the highest block that another one has
 * attested or anchored. The checkpoint tells that height, and the transactions
 * of the blocks above it may raise it. Their receipts may not be stored yet, so
 * attestations are counted as the rules count them: neither a forged claim nor
 * a single validator can make a good cut fail.
 */
#include "chain/driver/cut_parts.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

/* How many numbers after the last send are tried where blocks are pruned. */
#define PRUNED_ARRIVALS_MAX 1024U

/* ---- conflicts ----------------------------------------------------------- */

static void report_move(const struct vt_cut_run *c, enum vt_conflict_kind kind,
                        uint64_t number, const struct vt_moved *moved)
{
    struct vt_conflict conflict = c->conflict;

    conflict.kind = kind;
    conflict.number = number;
    if (moved != NULL) {
        conflict.has_move = 1;
        conflict.sender = moved->sender;
        conflict.to = moved->to;
        conflict.amount = moved->amount;
        conflict.decimals = moved->decimals;
        conflict.symbol = moved->symbol;
    }
    c->report(c->ctx, &conflict);
}

static vt_status name_move(struct vt_cut_run *c, struct vt_cut_member *m,
                           const struct vt_tx *tx)
{
    struct vt_moved moved;
    struct vt_tx_move p;
    struct vt_hash root;

    if (tx->kind != VT_TX_MOVE || vt_tx_move_decode(tx->payload, &p) != VT_OK ||
        (p.act != VT_MOVE_CLAIM && p.act != VT_MOVE_RETURN) ||
        !vt_hash_eq(&p.chain, &c->other->id) || p.height <= c->other->height ||
        p.height > c->conflict.needed_height ||
        vt_cut_outcome_of(m, tx) == VT_CUT_FAILED) {
        return VT_OK;
    }
    if (p.act == VT_MOVE_RETURN) {
        report_move(c, VT_CONFLICT_REFUND, p.number,
                    vt_moved_get(m->state, &p.chain, p.number, &moved) == VT_OK
                        ? &moved
                        : NULL);
    } else if (p.number >= c->other->links[m - c->members].sends &&
               vt_state_proof_root(p.proof, &root) == VT_OK &&
               vt_moved_claimed(&root, &m->id, &p, &moved) == VT_OK) {
        report_move(c, VT_CONFLICT_ARRIVAL, p.number, &moved);
    }
    return VT_OK;
}

static vt_status report_missing(struct vt_cut_run *c, struct vt_cut_member *m)
{
    const struct vt_hash *other = &c->other->id;
    const uint64_t sends = c->other->links[m - c->members].sends;
    struct vt_moved_arrived arrived;
    struct vt_exit_status exit;
    vt_status status;

    for (uint64_t n = 0; m->first_height > 1 && n < PRUNED_ARRIVALS_MAX; n++) {
        if (vt_moved_arrived_get(m->state, other, sends + n, &arrived) ==
                VT_OK &&
            arrived.height < m->first_height) {
            report_move(c, VT_CONFLICT_ARRIVAL, sends + n, NULL);
        }
    }
    status = vt_cut_scan(c, m, 0, name_move);
    c->conflict.kind = vt_exit_status_get(m->state, other, &exit) == VT_OK &&
                               exit.phase == VT_EXIT_CLOSED
                           ? VT_CONFLICT_EXIT
                           : VT_CONFLICT_ATTESTATION;
    c->report(c->ctx, &c->conflict);
    return status;
}

static vt_status compare_roots(struct vt_cut_run *c,
                               const struct vt_vouched *state)
{
    struct vt_hash root;
    vt_status status;
    int is_known;

    if (state->height == 0) {
        return VT_OK;
    }
    status = vt_cut_root_at(c->other, state->height, &root, &is_known, c->err);
    if (status == VT_OK && !(is_known && vt_hash_eq(&root, &state->state))) {
        c->conflict.kind =
            is_known ? VT_CONFLICT_FORK : VT_CONFLICT_NOT_COMPARED;
        c->conflict.root = state->state;
        c->report(c->ctx, &c->conflict);
    }
    return status;
}

/* A block may be anchored before it is final. */
static vt_status check_anchor(struct vt_cut_run *c,
                              const struct vt_cut_member *m,
                              const struct vt_cut_link *link)
{
    const struct vt_cut_member *other = c->other;
    struct vt_err unused = VT_ERR_INIT;
    struct vt_block *block = NULL;
    struct vt_anchor anchor;
    const vt_status status =
        vt_cut_highest_anchored(m->state, &other->id, &other->validators,
                                m->scheme, link->statements, &anchor);

    if (anchor.height > other->height &&
        vt_log_read_block(vt_cut_log_of(other), anchor.height, &anchor.id,
                          &block, &unused) != VT_OK) {
        c->conflict.kind = VT_CONFLICT_ANCHOR;
        c->conflict.needed_height = anchor.height;
        c->report(c->ctx, &c->conflict);
    }
    vt_block_unref(block);
    return status;
}

static vt_status check_links(struct vt_cut_run *c, struct vt_cut_member *m)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < c->count && status == VT_OK; i++) {
        const struct vt_cut_link *link = &m->links[i];
        const struct vt_cut_member *other = &c->members[i];

        c->other = other;
        c->conflict =
            (struct vt_conflict){.chain = m->chain->name,
                                 .other = other->chain->name,
                                 .needed_height = link->attested.height,
                                 .other_height = other->height};
        status = link->attested.height > other->height
                     ? report_missing(c, m)
                     : compare_roots(c, &link->attested);
        if (status == VT_OK && other->parent == m && m->parent == NULL) {
            status = check_anchor(c, m, link);
        }
    }
    return status;
}

/* ---- the check ----------------------------------------------------------- */

static vt_status for_each(struct vt_cut_run *c,
                          vt_status (*step)(struct vt_cut_run *c,
                                            struct vt_cut_member *m))
{
    for (struct vt_cut_member *m = c->members; m < c->members + c->count; m++) {
        vt_status status = step(c, m);

        status = status == VT_OK ? vt_state_failure(m->state) : status;
        if (status != VT_OK) {
            return vt_err_set(c->err,
                              status == VT_E_NOTFOUND ? VT_E_CORRUPT : status,
                              "chain %s cannot be compared with the others: %s",
                              m->chain->name, vt_status_text(status));
        }
    }
    return VT_OK;
}

vt_status vt_cut_check(const struct vt_cut_chain *chains, size_t count,
                       vt_conflict_fn *report, void *ctx, struct vt_err *err)
{
    struct vt_cut_run c = {
        .count = count, .report = report, .ctx = ctx, .err = err};
    vt_status status;

    if (count < 2) {
        return VT_OK;
    }
    c.members =
        count > VT_CHAINS_MAX ? NULL : vt_alloc(count * sizeof *c.members);
    if (c.members == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory to compare %zu chains",
                          count);
    }
    for (size_t i = 0; i < count; i++) {
        c.members[i].chain = &chains[i];
    }
    status = for_each(&c, vt_cut_open_member);
    status = status == VT_OK ? for_each(&c, vt_cut_find_subchains) : status;
    status = status == VT_OK ? for_each(&c, vt_cut_find_links) : status;
    status = status == VT_OK ? for_each(&c, check_links) : status;
    for (size_t i = 0; i < count; i++) {
        vt_cut_close_member(&c.members[i]);
    }
    vt_free(c.members);
    return status;
}
