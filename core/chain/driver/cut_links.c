/* SPDX-License-Identifier: Apache-2.0
 *
 * cut_links.c - reads from its stores what each chain knows of the others.
 */
#include "chain/driver/cut_parts.h"

#include "base/alloc.h"
#include "base/bytes.h"

/* ---- reading the stores -------------------------------------------------- */

const struct vt_store *vt_cut_log_of(const struct vt_cut_member *m)
{
    return &m->chain->stores.at[VT_STORE_LOG];
}

static vt_status open_log(struct vt_cut_member *m, struct vt_err *err)
{
    struct vt_block *block = NULL;
    vt_status status = vt_log_last_final(vt_cut_log_of(m), &m->height, err);

    if (status == VT_E_NOTFOUND) {
        m->height = 0;
        return VT_OK;
    }
    if (status == VT_OK) {
        status = vt_log_first(vt_cut_log_of(m), &m->first_height, err);
    }
    if (status == VT_OK) {
        status = vt_log_read_at(vt_cut_log_of(m), m->height, &block, NULL, err);
    }
    if (status == VT_OK) {
        m->id = block->header.chain_id;
        m->scheme = block->header.proposer.b[0];
    }
    vt_block_unref(block);
    return status;
}

static vt_status open_state(struct vt_cut_member *m, struct vt_err *err)
{
    struct vt_checkpoint point = {0};
    vt_status status;

    m->pages.ledger = &m->chain->stores.at[VT_STORE_LEDGER];
    status = m->pages.ledger->db == NULL
                 ? VT_E_NOTFOUND
                 : vt_checkpoint_read(m->pages.ledger, &point);
    if (status == VT_E_NOTFOUND || (status == VT_OK && point.tip.height == 0)) {
        m->state = vt_state_new();
        return m->state == NULL ? VT_E_NOMEM : VT_OK;
    }
    if (status == VT_OK) {
        status = vt_pages_open(&m->pages, &point, err);
    }
    m->state = point.tip.state;
    m->state_height = point.tip.height;
    m->state_root = point.state_root;
    return status;
}

vt_status vt_cut_open_member(struct vt_cut_run *c, struct vt_cut_member *m)
{
    const vt_status status = open_log(m, c->err);

    return status == VT_OK ? open_state(m, c->err) : status;
}

void vt_cut_close_member(struct vt_cut_member *m)
{
    for (size_t i = 0; i < VT_CHAINS_MAX; i++) {
        vt_free(m->links[i].statements);
    }
    vt_cut_validators_fini(&m->validators);
    vt_state_unref(m->state);
    vt_pages_close(&m->pages);
}

vt_status vt_cut_root_at(const struct vt_cut_member *m, uint64_t height,
                         struct vt_hash *out, int *is_known, struct vt_err *err)
{
    struct vt_block *next = NULL;
    vt_status status = VT_OK;

    *is_known = height == m->state_height;
    *out = m->state_root;
    if (!*is_known && height < m->height && height + 1 >= m->first_height) {
        status = vt_log_read_at(vt_cut_log_of(m), height + 1, &next, NULL, err);
        *is_known = status == VT_OK;
        *out = *is_known ? next->header.state_root : *out;
    }
    vt_block_unref(next);
    return status;
}

enum vt_cut_outcome vt_cut_outcome_of(const struct vt_cut_member *m,
                                      const struct vt_tx *tx)
{
    struct vt_tx_status found = {0};

    if (m->pages.ledger->db == NULL ||
        vt_behind_find_stored_tx(m->pages.ledger, &tx->id, &found, NULL) !=
            VT_OK) {
        return VT_CUT_UNKNOWN;
    }
    return found.receipt.code == VT_TX_DONE ? VT_CUT_DONE : VT_CUT_FAILED;
}

vt_status vt_cut_scan(struct vt_cut_run *c, struct vt_cut_member *m,
                      uint64_t above, vt_cut_visit_fn *visit)
{
    vt_status status = VT_OK;

    for (uint64_t h = above < m->first_height ? m->first_height : above + 1;
         h <= m->height && status == VT_OK; h++) {
        struct vt_block *block = NULL;

        status = vt_log_read_at(vt_cut_log_of(m), h, &block, NULL, c->err);
        for (uint32_t i = 0; status == VT_OK && i < block->header.tx_count;
             i++) {
            status = visit(c, m, &block->txs[i]);
        }
        vt_block_unref(block);
    }
    return status;
}

/* ---- who the subchains are ----------------------------------------------- */

/* Only its registration tells the id of a subchain that has no block yet. */
static vt_status adopt(struct vt_cut_run *c, const struct vt_cut_member *parent,
                       const struct vt_state *state,
                       const struct vt_tx_subchain *registration)
{
    for (struct vt_cut_member *m = c->members; m < c->members + c->count; m++) {
        if (m != parent && m->parent == NULL &&
            vt_view_eq(registration->name, vt_view_str(m->chain->name)) &&
            (m->height == 0 || vt_hash_eq(&m->id, &registration->chain))) {
            m->id = registration->chain;
            m->parent = parent;
            return vt_cut_validators_init(&m->validators, state, registration);
        }
    }
    return VT_OK;
}

static vt_status note_registration(struct vt_cut_run *c,
                                   struct vt_cut_member *m,
                                   const struct vt_tx *tx)
{
    struct vt_tx_subchain p;

    return tx->kind == VT_TX_SUBCHAIN &&
                   vt_tx_subchain_decode(tx->payload, &p) == VT_OK &&
                   p.act == VT_SUBCHAIN_REGISTER &&
                   vt_cut_outcome_of(m, tx) != VT_CUT_FAILED
               ? adopt(c, m, NULL, &p)
               : VT_OK;
}

vt_status vt_cut_find_subchains(struct vt_cut_run *c, struct vt_cut_member *m)
{
    struct vt_subchain registered;
    vt_status status = VT_OK;

    for (size_t i = 0; i < c->count && status == VT_OK; i++) {
        if (vt_subchain_get(m->state, vt_view_str(c->members[i].chain->name),
                            &registered) == VT_OK) {
            status = adopt(c, m, m->state, &registered.what);
        }
    }
    return status == VT_OK
               ? vt_cut_scan(c, m, m->state_height, note_registration)
               : status;
}

/* ---- what each chain knows of the others --------------------------------- */

static const struct vt_cut_member *find_other(const struct vt_cut_run *c,
                                              const struct vt_cut_member *m,
                                              const struct vt_hash *id)
{
    for (const struct vt_cut_member *o = c->members; o < c->members + c->count;
         o++) {
        if (o != m && !vt_hash_is_zero(id) && vt_hash_eq(&o->id, id)) {
            return o;
        }
    }
    return NULL;
}

/* A subchain's validators attest in both directions. */
static const struct vt_cut_validators *attesters_of(
    const struct vt_cut_member *m, const struct vt_cut_member *other)
{
    return m->parent != NULL ? &m->validators : &other->validators;
}

/* *out is NULL if the sender is not among the validators. */
static vt_status statements_of(struct vt_cut_link *link,
                               const struct vt_cut_validators *v,
                               const struct vt_tx *tx,
                               struct vt_cut_statements **out)
{
    *out = NULL;
    for (uint32_t i = 0; i < v->count; i++) {
        if (tx->form == VT_FORM_KEY && vt_view_eq(v->at[i].key, tx->pk)) {
            if (link->statements == NULL) {
                link->statements = vt_alloc(v->count * sizeof **out);
            }
            *out = link->statements == NULL ? NULL : &link->statements[i];
            return *out == NULL ? VT_E_NOMEM : VT_OK;
        }
    }
    return VT_OK;
}

static int has_quorum(const struct vt_cut_member *m,
                      const struct vt_cut_link *link,
                      const struct vt_cut_validators *v, const struct vt_tx *tx,
                      const struct vt_tx_move *p, const struct vt_hash *digest)
{
    const uint8_t slot = p->height % VT_VOUCHED_MAX;
    struct vt_tally tally = {0};
    struct vt_address address;

    for (uint32_t i = 0; i < v->count; i++) {
        struct vt_attestation last = link->statements[i].attested[slot];

        if (last.height == 0) {
            vt_address_from_key(tx->scheme, v->at[i].key, &address);
            (void)vt_attestation_get(m->state, &p->chain, &address, slot,
                                     &last);
        }
        vt_tally_add(&tally, v->at[i].weight, vt_hash_eq(&last.digest, digest));
    }
    return vt_tally_is_quorum(&tally, v->quorum);
}

/* No mempool admits a stranger's attestation. So an unknown sender means that
 * the validators have changed, and its attestation counts alone. */
static vt_status note_attestation(const struct vt_cut_member *m,
                                  struct vt_cut_link *link,
                                  const struct vt_cut_validators *v,
                                  const struct vt_tx *tx,
                                  const struct vt_tx_move *p)
{
    struct vt_attestation said = {.height = p->height};
    struct vt_cut_statements *own;
    const vt_status status = statements_of(link, v, tx, &own);

    vt_hash_tagged("VTC/vouch/1", &tx->payload, 1, &said.digest);
    if (own != NULL) {
        own->attested[p->height % VT_VOUCHED_MAX] = said;
    }
    if (p->height > link->attested.height &&
        (own == NULL || has_quorum(m, link, v, tx, p, &said.digest))) {
        link->attested = (struct vt_vouched){p->height, p->time_ms, p->state};
    }
    return status;
}

static vt_status note_move(struct vt_cut_run *c, struct vt_cut_member *m,
                           const struct vt_tx *tx, const struct vt_tx_move *p)
{
    const struct vt_cut_member *other = find_other(c, m, &p->chain);
    const enum vt_cut_outcome outcome =
        other == NULL ? VT_CUT_FAILED : vt_cut_outcome_of(m, tx);
    struct vt_cut_link *link;

    if (outcome == VT_CUT_FAILED || p->act == VT_MOVE_SHOW) {
        return VT_OK;
    }
    link = &m->links[other - c->members];
    if (p->act == VT_MOVE_VOUCH) {
        return note_attestation(m, link, attesters_of(m, other), tx, p);
    }
    if (vt_move_is_send(p)) {
        link->sends++;
    } else if (outcome == VT_CUT_DONE && p->height > link->attested.height &&
               p->height > other->height) {
        link->attested = (struct vt_vouched){.height = p->height};
    }
    return VT_OK;
}

static vt_status note_statement(struct vt_cut_run *c, struct vt_cut_member *m,
                                const struct vt_tx *tx)
{
    const struct vt_cut_member *other = NULL;
    struct vt_cut_statements *own = NULL;
    struct vt_tx_anchor anchor;
    struct vt_tx_move move;
    vt_status status = VT_OK;

    if (tx->kind == VT_TX_MOVE &&
        vt_tx_move_decode(tx->payload, &move) == VT_OK) {
        return note_move(c, m, tx, &move);
    }
    if (tx->kind == VT_TX_ANCHOR &&
        vt_tx_anchor_decode(tx->payload, &anchor) == VT_OK) {
        other = find_other(c, m, &anchor.chain);
    }
    if (other != NULL && other->parent == m && m->parent == NULL) {
        status = statements_of(&m->links[other - c->members],
                               &other->validators, tx, &own);
    }
    if (own != NULL && anchor.height > own->anchor.height) {
        own->anchor = (struct vt_anchor){anchor.height, anchor.id, 0};
        m->scheme = tx->scheme;
    }
    return status;
}

vt_status vt_cut_find_links(struct vt_cut_run *c, struct vt_cut_member *m)
{
    for (size_t i = 0; i < c->count; i++) {
        const struct vt_hash *other = &c->members[i].id;

        m->links[i].attested = vt_cut_highest_attested(m->state, other);
        (void)vt_moved_count_get(m->state, other, 0, &m->links[i].sends);
    }
    return vt_cut_scan(c, m, m->state_height, note_statement);
}
