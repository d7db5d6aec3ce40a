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
#include "chain/cut.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/driver/driver.h"
#include "config/node_config.h"
#include "modules/anchors/schema.h"
#include "modules/moves/attesters.h"
#include "modules/moves/moves.h"

/* How many numbers after the last send are tried where blocks are pruned. */
#define PRUNED_ARRIVALS_MAX 1024U

struct validator {
    struct vt_view key;
    uint64_t weight;
};

/* One validator's statements about the other chain in the blocks above the
 * checkpoint. A height of 0 leaves it to the checkpoint. */
struct statements {
    struct vt_attestation attested[VT_VOUCHED_MAX];
    struct vt_anchor anchor;
};

/* A subchain's validators, as its parent knows them. */
struct validators {
    struct vt_buf list; /* from which the keys borrow */
    struct validator *at;
    uint32_t count;
    uint8_t quorum;
};

/* What one chain knows of another. */
struct link {
    struct vt_vouched attested; /* the highest state */
    uint64_t sends;
    struct statements *statements; /* NULL, or one for each validator */
};

struct member {
    const struct vt_cut_chain *chain;
    struct vt_hash id; /* zero while it is unknown */
    uint64_t first_height, height, state_height;
    uint8_t scheme;
    struct vt_pages pages;
    struct vt_state *state;
    const struct member *parent;
    struct validators validators;
    struct link links[VT_CHAINS_MAX];
};

struct check {
    struct member *members;
    size_t count;
    vt_conflict_fn *report;
    void *ctx;
    struct vt_err *err;
    struct vt_conflict conflict; /* of the pair whose moves are being named */
    const struct member *other;  /* of that pair */
};

/* ---- what a state tells -------------------------------------------------- */

/* After a recovery that the parent has stopped all moves for, the attested
 * blocks are known to be gone. */
static struct vt_vouched highest_attested(const struct vt_state *state,
                                          const struct vt_hash *other)
{
    struct vt_vouched highest = {0};
    struct vt_attesters known;
    struct vt_exit_root root;
    struct vt_vouched vouched;

    if (vt_attesters_get(state, other, &known) == VT_OK &&
        known.diverged_at != 0) {
        return highest;
    }
    if (vt_exit_root_get(state, other, &root) == VT_OK) {
        highest = (struct vt_vouched){root.height, root.time_ms, root.state};
    }
    for (uint64_t i = 0; i < VT_VOUCHED_MAX; i++) {
        if (vt_vouched_get(state, other, i, &vouched) == VT_OK &&
            vouched.height > highest.height) {
            highest = vouched;
        }
    }
    return highest;
}

static void validators_fini(struct validators *v)
{
    vt_buf_fini(&v->list);
    vt_free(v->at);
}

/* The state is NULL for a registration that it does not have yet. */
static vt_status validators_init(struct validators *v,
                                 const struct vt_state *state,
                                 const struct vt_tx_subchain *registration)
{
    struct vt_tx_switch founders = {0};
    struct vt_switch_member member;
    struct vt_attesters known;
    struct vt_view rest;

    if (state == NULL ||
        vt_attesters_get(state, &registration->chain, &known) != VT_OK) {
        (void)vt_tx_switch_decode(registration->members, &founders);
        known = (struct vt_attesters){
            .members = founders.members,
            .member_count = founders.member_count,
            .quorum = vt_registered_quorum(registration->plugins)};
    }
    *v = (struct validators){
        .list = VT_BUF_INIT(VT_TX_MAX),
        .at = vt_alloc((known.member_count + 1) * sizeof *v->at),
        .quorum = known.quorum};
    if (v->at == NULL ||
        vt_buf_put(&v->list, known.members.ptr, known.members.len) != VT_OK) {
        return VT_E_NOMEM;
    }
    for (rest = vt_buf_view(&v->list);
         v->count < known.member_count && vt_switch_member_take(&rest, &member);
         v->count++) {
        v->at[v->count] = (struct validator){member.pk, member.weight};
    }
    return VT_OK;
}

/* Gives the highest anchor that more than a third of the weight has reached.
 * `newer` may be NULL. */
static vt_status highest_anchored(const struct vt_state *state,
                                  const struct vt_hash *other,
                                  const struct validators *v, uint8_t scheme,
                                  const struct statements *newer,
                                  struct vt_anchor *out)
{
    struct vt_anchor *last = vt_alloc((v->count + 1) * sizeof *last);
    struct vt_address address;
    uint64_t total = 0;

    *out = (struct vt_anchor){0};
    if (last == NULL) {
        return VT_E_NOMEM;
    }
    for (uint32_t i = 0; i < v->count; i++) {
        vt_address_from_key(scheme, v->at[i].key, &address);
        (void)vt_anchor_get(state, other, &address, &last[i]);
        if (newer != NULL && newer[i].anchor.height > last[i].height) {
            last[i] = newer[i].anchor;
        }
        total += v->at[i].weight;
    }
    for (uint32_t i = 0; i < v->count; i++) {
        uint64_t weight = 0;

        for (uint32_t k = 0; k < v->count; k++) {
            weight += last[k].height >= last[i].height ? v->at[k].weight : 0;
        }
        if (weight > total / 3 && last[i].height > out->height) {
            *out = last[i];
        }
    }
    vt_free(last);
    return VT_OK;
}

void vt_chain_reliance(const struct vt_chain *chain,
                       const struct vt_hash *other, struct vt_reliance *out)
{
    struct vt_state *state = vt_state_reader(chain->ctx.tip.state);
    struct vt_anchor anchor = {0};
    struct validators validators = {0};
    struct vt_subchain registered;
    struct vt_view name;

    *out = (struct vt_reliance){0};
    if (state == NULL) {
        return;
    }
    if (vt_subchain_by_id_get(state, other, &name) == VT_OK &&
        vt_subchain_get(state, name, &registered) == VT_OK &&
        validators_init(&validators, state, &registered.what) == VT_OK) {
        (void)highest_anchored(state, other, &validators,
                               chain->epochs.current->electorate.scheme, NULL,
                               &anchor);
    }
    out->attested = highest_attested(state, other).height;
    out->anchored = anchor.height;
    validators_fini(&validators);
    vt_state_unref(state);
}

void vt_chain_extent(const struct vt_chain *chain, struct vt_reliance *out)
{
    const uint64_t height = chain->ctx.tip.height;
    const uint64_t head = chain->pipe.head_height;

    *out = (struct vt_reliance){height, head > height ? head : height};
}

/* ---- reading the stores -------------------------------------------------- */

static const struct vt_store *log_of(const struct member *m)
{
    return &m->chain->stores.at[VT_STORE_LOG];
}

static vt_status open_log(struct member *m, struct vt_err *err)
{
    struct vt_block *block = NULL;
    vt_status status = vt_log_last_final(log_of(m), &m->height, err);

    if (status == VT_E_NOTFOUND) {
        m->height = 0;
        return VT_OK;
    }
    if (status == VT_OK) {
        status = vt_log_first(log_of(m), &m->first_height, err);
    }
    if (status == VT_OK) {
        status = vt_log_read_at(log_of(m), m->height, &block, NULL, err);
    }
    if (status == VT_OK) {
        m->id = block->header.chain_id;
        m->scheme = block->header.proposer.b[0];
    }
    vt_block_unref(block);
    return status;
}

static vt_status open_state(struct member *m, struct vt_err *err)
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
    return status;
}

enum outcome { FAILED, UNKNOWN, DONE };

static enum outcome outcome_of(const struct member *m, const struct vt_tx *tx)
{
    struct vt_tx_status found = {0};

    if (m->pages.ledger->db == NULL ||
        vt_behind_find_stored_tx(m->pages.ledger, &tx->id, &found, NULL) !=
            VT_OK) {
        return UNKNOWN;
    }
    return found.receipt.code == VT_TX_DONE ? DONE : FAILED;
}

typedef vt_status visit_fn(struct check *c, struct member *m,
                           const struct vt_tx *tx);

/* Visits the transactions of the blocks above a height that the log has. */
static vt_status scan(struct check *c, struct member *m, uint64_t above,
                      visit_fn *visit)
{
    vt_status status = VT_OK;

    for (uint64_t h = above < m->first_height ? m->first_height : above + 1;
         h <= m->height && status == VT_OK; h++) {
        struct vt_block *block = NULL;

        status = vt_log_read_at(log_of(m), h, &block, NULL, c->err);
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
static vt_status adopt(struct check *c, const struct member *parent,
                       const struct vt_state *state,
                       const struct vt_tx_subchain *registration)
{
    for (struct member *m = c->members; m < c->members + c->count; m++) {
        if (m != parent && m->parent == NULL &&
            vt_view_eq(registration->name, vt_view_str(m->chain->name)) &&
            (m->height == 0 || vt_hash_eq(&m->id, &registration->chain))) {
            m->id = registration->chain;
            m->parent = parent;
            return validators_init(&m->validators, state, registration);
        }
    }
    return VT_OK;
}

static vt_status note_registration(struct check *c, struct member *m,
                                   const struct vt_tx *tx)
{
    struct vt_tx_subchain p;

    return tx->kind == VT_TX_SUBCHAIN &&
                   vt_tx_subchain_decode(tx->payload, &p) == VT_OK &&
                   p.act == VT_SUBCHAIN_REGISTER && outcome_of(m, tx) != FAILED
               ? adopt(c, m, NULL, &p)
               : VT_OK;
}

static vt_status find_subchains(struct check *c, struct member *m)
{
    struct vt_subchain registered;
    vt_status status = VT_OK;

    for (size_t i = 0; i < c->count && status == VT_OK; i++) {
        if (vt_subchain_get(m->state, vt_view_str(c->members[i].chain->name),
                            &registered) == VT_OK) {
            status = adopt(c, m, m->state, &registered.what);
        }
    }
    return status == VT_OK ? scan(c, m, m->state_height, note_registration)
                           : status;
}

/* ---- what each chain knows of the others --------------------------------- */

static const struct member *find_other(const struct check *c,
                                       const struct member *m,
                                       const struct vt_hash *id)
{
    for (const struct member *o = c->members; o < c->members + c->count; o++) {
        if (o != m && !vt_hash_is_zero(id) && vt_hash_eq(&o->id, id)) {
            return o;
        }
    }
    return NULL;
}

/* A subchain's validators attest in both directions. */
static const struct validators *attesters_of(const struct member *m,
                                             const struct member *other)
{
    return m->parent != NULL ? &m->validators : &other->validators;
}

/* *out is NULL if the sender is not among the validators. */
static vt_status statements_of(struct link *link, const struct validators *v,
                               const struct vt_tx *tx, struct statements **out)
{
    *out = NULL;
    for (uint32_t i = 0; i < v->count; i++) {
        if (vt_view_eq(v->at[i].key, tx->pk)) {
            if (link->statements == NULL) {
                link->statements = vt_alloc(v->count * sizeof **out);
            }
            *out = link->statements == NULL ? NULL : &link->statements[i];
            return *out == NULL ? VT_E_NOMEM : VT_OK;
        }
    }
    return VT_OK;
}

static int has_quorum(const struct member *m, const struct link *link,
                      const struct validators *v, const struct vt_tx *tx,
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
static vt_status note_attestation(const struct member *m, struct link *link,
                                  const struct validators *v,
                                  const struct vt_tx *tx,
                                  const struct vt_tx_move *p)
{
    struct vt_attestation said = {.height = p->height};
    struct statements *own;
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

static vt_status note_move(struct check *c, struct member *m,
                           const struct vt_tx *tx, const struct vt_tx_move *p)
{
    const struct member *other = find_other(c, m, &p->chain);
    const enum outcome outcome = other == NULL ? FAILED : outcome_of(m, tx);
    struct link *link;

    if (outcome == FAILED || p->act == VT_MOVE_SHOW) {
        return VT_OK;
    }
    link = &m->links[other - c->members];
    if (p->act == VT_MOVE_VOUCH) {
        return note_attestation(m, link, attesters_of(m, other), tx, p);
    }
    if (p->act == VT_MOVE_SEND) {
        link->sends++;
    } else if (outcome == DONE && p->height > link->attested.height &&
               p->height > other->height) {
        link->attested = (struct vt_vouched){.height = p->height};
    }
    return VT_OK;
}

static vt_status note_statement(struct check *c, struct member *m,
                                const struct vt_tx *tx)
{
    const struct member *other = NULL;
    struct statements *own = NULL;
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

static vt_status find_links(struct check *c, struct member *m)
{
    for (size_t i = 0; i < c->count; i++) {
        const struct vt_hash *other = &c->members[i].id;

        m->links[i].attested = highest_attested(m->state, other);
        (void)vt_moved_count_get(m->state, other, 0, &m->links[i].sends);
    }
    return scan(c, m, m->state_height, note_statement);
}

/* ---- conflicts ----------------------------------------------------------- */

static void report_move(const struct check *c, enum vt_conflict_kind kind,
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

static vt_status name_move(struct check *c, struct member *m,
                           const struct vt_tx *tx)
{
    struct vt_moved moved;
    struct vt_tx_move p;
    struct vt_hash root;

    if (tx->kind != VT_TX_MOVE || vt_tx_move_decode(tx->payload, &p) != VT_OK ||
        (p.act != VT_MOVE_CLAIM && p.act != VT_MOVE_RETURN) ||
        !vt_hash_eq(&p.chain, &c->other->id) || p.height <= c->other->height ||
        p.height > c->conflict.needed_height || outcome_of(m, tx) == FAILED) {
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

static vt_status report_missing(struct check *c, struct member *m)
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
    status = scan(c, m, 0, name_move);
    c->conflict.kind = vt_exit_status_get(m->state, other, &exit) == VT_OK &&
                               exit.phase == VT_EXIT_CLOSED
                           ? VT_CONFLICT_EXIT
                           : VT_CONFLICT_ATTESTATION;
    c->report(c->ctx, &c->conflict);
    return status;
}

/* The root of a state stands in the header of the next block. */
static vt_status compare_roots(struct check *c, const struct vt_vouched *state)
{
    const struct member *other = c->other;
    struct vt_block *next = NULL;
    vt_status status;

    if (state->height == 0 || state->height >= other->height ||
        state->height + 1 < other->first_height) {
        return VT_OK;
    }
    status =
        vt_log_read_at(log_of(other), state->height + 1, &next, NULL, c->err);
    if (status == VT_OK &&
        !vt_hash_eq(&next->header.state_root, &state->state)) {
        c->conflict.kind = VT_CONFLICT_FORK;
        c->report(c->ctx, &c->conflict);
    }
    vt_block_unref(next);
    return status;
}

/* A block may be anchored before it is final. */
static vt_status check_anchor(struct check *c, const struct member *m,
                              const struct link *link)
{
    const struct member *other = c->other;
    struct vt_err unused = VT_ERR_INIT;
    struct vt_block *block = NULL;
    struct vt_anchor anchor;
    const vt_status status =
        highest_anchored(m->state, &other->id, &other->validators, m->scheme,
                         link->statements, &anchor);

    if (anchor.height > other->height &&
        vt_log_read_block(log_of(other), anchor.height, &anchor.id, &block,
                          &unused) != VT_OK) {
        c->conflict.kind = VT_CONFLICT_ANCHOR;
        c->conflict.needed_height = anchor.height;
        c->report(c->ctx, &c->conflict);
    }
    vt_block_unref(block);
    return status;
}

static vt_status check_links(struct check *c, struct member *m)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < c->count && status == VT_OK; i++) {
        const struct link *link = &m->links[i];
        const struct member *other = &c->members[i];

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

static vt_status open_member(struct check *c, struct member *m)
{
    const vt_status status = open_log(m, c->err);

    return status == VT_OK ? open_state(m, c->err) : status;
}

static void close_member(struct member *m)
{
    for (size_t i = 0; i < VT_CHAINS_MAX; i++) {
        vt_free(m->links[i].statements);
    }
    validators_fini(&m->validators);
    vt_state_unref(m->state);
    vt_pages_close(&m->pages);
}

static vt_status for_each(struct check *c,
                          vt_status (*step)(struct check *c, struct member *m))
{
    for (struct member *m = c->members; m < c->members + c->count; m++) {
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
    struct check c = {.count = count, .report = report, .ctx = ctx, .err = err};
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
    status = for_each(&c, open_member);
    status = status == VT_OK ? for_each(&c, find_subchains) : status;
    status = status == VT_OK ? for_each(&c, find_links) : status;
    status = status == VT_OK ? for_each(&c, check_links) : status;
    for (size_t i = 0; i < count; i++) {
        close_member(&c.members[i]);
    }
    vt_free(c.members);
    return status;
}
