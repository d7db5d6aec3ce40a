/* SPDX-License-Identifier: Apache-2.0
 *
 * clients.c - signs the actors' transactions and submits each to one node after
 * another, until it is final or refused.
 */
#include "ledger/request.h"
#include "modules/accounts/accounts.h"
#include "modules/moves/moves.h"
#include "sim/ledger/world.h"

#define RETRY_NS (700 * VT_SIM_MS)
#define PATIENCE_NS (120000 * VT_SIM_MS) /* after the faults are over */
#define GAS_LIMIT 20000000u
/* More than the governors add to any minimum fee while a transaction waits. */
#define FEE_MARGIN 1000u
#define CURRENT_KEY VT_LSIM_ACTORS /* as a signer */

struct vt_lsim_count *vt_lsim_count_of(struct lsim_world *w, uint16_t kind)
{
    for (uint32_t i = 0; i < VT_LSIM_KINDS; i++) {
        if (vt_lsim_kinds[i].number == kind) {
            return &w->result->kinds[i];
        }
    }
    return NULL;
}

static int is_open(const struct lsim_pending *p)
{
    return p->chain != NULL && p->code == VT_LSIM_NO_OUTCOME;
}

/* These say nothing about the transaction, or that it is on its way. */
static int is_transient(uint32_t code)
{
    return code == VT_TX_DONE || code == VT_TX_REPLAY ||
           code == VT_TX_NONCE_GAP || code == VT_TX_NODE_FAILURE ||
           code == VT_TX_REQUEST_REPEATED ||
           (code >= VT_TX_POOL_FULL && code <= VT_TX_POOL_UNDERPRICED);
}

static struct lsim_pending *find(struct lsim_world *w, const struct vt_hash *id)
{
    for (uint32_t i = 0; i < LSIM_PENDING_MAX; i++) {
        if (is_open(&w->pending[i]) && vt_hash_eq(&w->pending[i].tx.id, id)) {
            return &w->pending[i];
        }
    }
    return NULL;
}

static void on_submitted(void *ctx, const struct vt_hash *id, uint32_t code,
                         const char *text)
{
    struct lsim_pending *p = is_transient(code) ? NULL : find(ctx, id);

    (void)text;
    if (p != NULL) {
        p->refusal = code;
    }
}

/* Takes the fields of `tx`, which may borrow from the bytes that it replaces.
 */
static void sign(struct lsim_pending *p, struct vt_tx tx)
{
    struct sim_cluster *cluster = &p->chain->cluster;
    struct vt_buf old = p->raw;

    vt_buf_init(&p->raw, VT_TX_MAX);
    if (!(tx.raw.len > 0 && !vt_tx_has_request_id(&tx)
              ? vt_buf_put(&p->raw, tx.raw.ptr, tx.raw.len) == VT_OK
              : vt_sim_sign(cluster, &cluster->clients[p->signer], &tx,
                            &p->raw)) ||
        vt_tx_decode(vt_buf_view(&p->raw), &p->tx, NULL) != VT_OK) {
        p->chain->world->failed = VT_E_INTERNAL;
    }
    vt_buf_fini(&old);
}

/* Each retry of a request is another transaction, and only one may run. */
static void vary(struct lsim_pending *p)
{
    struct vt_tx tx = p->tx;

    if (vt_tx_has_request_id(&tx)) {
        tx.fee.lo++;
        sign(p, tx);
    }
}

static void submit(struct lsim_world *w, struct lsim_pending *p)
{
    const struct lsim_chain *c = p->chain;

    for (uint32_t i = 0; i < c->shown.nodes; i++) {
        const struct sim_node *node =
            &c->cluster.nodes[w->submission_count++ % c->shown.nodes];

        if (vt_lsim_is_current(c, node) && node->paused_until <= w->now_ns) {
            if (p->retry_ns != 0) {
                vary(p);
            }
            p->retry_ns = w->now_ns + RETRY_NS;
            vt_chain_submit(node->chain, vt_buf_view(&p->raw), on_submitted, w);
            return;
        }
    }
}

struct lsim_pending *vt_lsim_pending_of(struct lsim_chain *c,
                                        const struct vt_tx *tx)
{
    for (uint32_t i = 0; i < LSIM_PENDING_MAX; i++) {
        struct lsim_pending *p = &c->world->pending[i];

        if (is_open(p) &&
            (vt_tx_has_request_id(tx) && vt_tx_has_request_id(&p->tx)
                 ? vt_hash_eq(&p->tx.request_id, &tx->request_id)
                 : vt_hash_eq(&p->tx.id, &tx->id))) {
            return p;
        }
    }
    return NULL;
}

/* A transaction that one node refused can still run from another one's pool,
 * and then takes the nonce of its successor. */
static int has_lost_its_nonce(const struct lsim_pending *p)
{
    struct vt_account account;

    if (vt_tx_has_request_id(&p->tx)) {
        return 0;
    }
    vt_account_load(p->chain->shown.store, &p->tx.sender, &account);
    return account.nonce > p->tx.nonce;
}

static void attend(struct lsim_world *w, struct lsim_pending *p)
{
    struct vt_lsim_chain *c = &p->chain->shown;
    const char *kind = vt_tx_kind_name(p->tx.kind);

    if (p->refusal != VT_TX_DONE) {
        p->code = p->refusal;
        vt_lsim_count_of(w, p->tx.kind)->failed++;
        vt_lsim_count_of(w, p->tx.kind)->refused++;
        vt_lsim_say(w, "  %s refuses %s: %s", c->name, kind,
                    vt_tx_code_name(p->code));
    } else if (c->is_closed || has_lost_its_nonce(p)) {
        p->code = VT_TX_REPLAY;
    } else if (w->now_ns > p->give_up_ns) {
        vt_lsim_violation(c,
                          "stuck transaction: %s on %s is neither final nor "
                          "refused",
                          kind, c->name);
    } else if (w->now_ns >= p->retry_ns) {
        submit(w, p);
    }
}

void vt_lsim_clients_tick(struct lsim_world *w)
{
    for (uint32_t i = 0; i < LSIM_PENDING_MAX && !vt_lsim_is_over(w); i++) {
        if (is_open(&w->pending[i])) {
            attend(w, &w->pending[i]);
        }
    }
}

/* ---- signing ------------------------------------------------------------- */

/* Transactions that overlap have request ids, so that the refusal of one leaves
 * no gap in the nonces. */
static void set_guard(struct lsim_chain *c, int overlaps, struct vt_tx *tx)
{
    struct vt_account account;

    if (overlaps) {
        tx->version = VT_TX_VERSION_3;
        tx->guard = VT_GUARD_RANDOM_ID;
        vt_put_u64(tx->request_id.b, ++c->world->request_count);
        tx->expires_ms =
            vt_lsim_now_ms(&c->shown) + VT_RANDOM_ID_LIFETIME_MS / 2;
    } else {
        vt_account_load(&c->store, &tx->sender, &account);
        tx->version = VT_TX_VERSION;
        tx->nonce = account.nonce;
    }
}

static struct lsim_pending *free_place(struct lsim_world *w)
{
    while (!vt_lsim_is_over(w)) {
        for (uint32_t i = 0; i < LSIM_PENDING_MAX; i++) {
            if (!is_open(&w->pending[i])) {
                return &w->pending[i];
            }
        }
        vt_lsim_tick(w);
    }
    return NULL;
}

static enum vt_lsim_actor key_of(struct lsim_chain *c,
                                 enum vt_lsim_actor account)
{
    /* An idle subchain learns of a new key only when it is used, and under
     * older rules never. */
    struct lsim_chain *home =
        c->args.rules >= VT_RULES_DECISIONS ? c->world->chains : c;
    struct vt_account_keys keys;

    vt_keys_of(&home->store, &c->shown.actors[account], &keys);
    return (enum vt_lsim_actor)vt_address_find(c->shown.actors, VT_LSIM_ACTORS,
                                               &keys.key);
}

/* Takes the kind and the payload from `tx`, or a whole envelope in tx.raw. */
static uint32_t transmit(struct lsim_chain *c, enum vt_lsim_actor sender,
                         enum vt_lsim_actor signer, struct vt_tx tx, int waits)
{
    struct lsim_world *w = c->world;
    struct lsim_pending *p = free_place(w);
    const uint64_t calm_ns = w->scenario->sim.plan.calm_ns;

    if (p == NULL || c->shown.is_closed) {
        return VT_LSIM_NO_OUTCOME;
    }
    tx.chain_id = c->shown.id;
    tx.sender = c->shown.actors[sender];
    tx.gas_limit = vt_tx_has_flag(&tx, VT_KIND_METERED) ? GAS_LIMIT : 0;
    tx.fee = vt_amount_add_or_max(vt_tx_fee_min(c->shown.rules, &tx),
                                  vt_amount_u64(tx.gas_limit + FEE_MARGIN));
    if (c->shown.pays_fee_min) {
        tx.fee = vt_amount_u64(c->shown.fee_min);
    }
    set_guard(c, !waits && tx.raw.len == 0, &tx);
    signer = signer == CURRENT_KEY ? key_of(c, sender) : signer;
    if (signer != sender) {
        tx.version = VT_TX_VERSION_3;
        tx.form = VT_FORM_ACCOUNT;
    }
    vt_buf_fini(&p->raw);
    *p = (struct lsim_pending){.chain = c,
                               .raw = VT_BUF_INIT(VT_TX_MAX),
                               .signer = signer,
                               .code = VT_LSIM_NO_OUTCOME,
                               .give_up_ns =
                                   (w->now_ns > calm_ns ? w->now_ns : calm_ns) +
                                   PATIENCE_NS};
    p->known_parent_height = vt_lsim_common_parent_height(c);
    sign(p, tx);
    if (w->failed != VT_OK) {
        return VT_LSIM_NO_OUTCOME;
    }
    submit(w, p);
    while (waits && is_open(p) && !vt_lsim_is_over(w)) {
        vt_lsim_tick(w);
    }
    return p->code;
}

static uint32_t encode_and_transmit(struct vt_lsim_chain *c,
                                    enum vt_lsim_actor sender,
                                    enum vt_lsim_actor signer, uint16_t kind,
                                    const void *record, int waits)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    (void)vt_record_encode(vt_tx_type_find(kind)->record, record, &payload);
    code = transmit(
        vt_lsim_inside(c), sender, signer,
        (struct vt_tx){.kind = kind, .payload = vt_buf_view(&payload)}, waits);
    vt_buf_fini(&payload);
    return code;
}

uint32_t vt_lsim_send(struct vt_lsim_chain *c, enum vt_lsim_actor sender,
                      uint16_t kind, const void *payload)
{
    return encode_and_transmit(c, sender, CURRENT_KEY, kind, payload, 1);
}

uint32_t vt_lsim_send_by(struct vt_lsim_chain *c, enum vt_lsim_actor sender,
                         enum vt_lsim_actor signer, uint16_t kind,
                         const void *payload)
{
    return encode_and_transmit(c, sender, signer, kind, payload, 1);
}

void vt_lsim_post(struct vt_lsim_chain *c, enum vt_lsim_actor sender,
                  uint16_t kind, const void *payload)
{
    (void)encode_and_transmit(c, sender, CURRENT_KEY, kind, payload, 0);
}

uint32_t vt_lsim_offer(struct vt_lsim_chain *c, enum vt_lsim_actor sender,
                       uint16_t kind, const void *payload)
{
    struct lsim_world *w = vt_lsim_inside(c)->world;
    const enum vt_lsim_twist twist = w->twist;
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.kind = kind};
    uint32_t code;

    w->twist = VT_TWIST_NONE;
    (void)vt_record_encode(vt_tx_type_find(kind)->record, payload, &bytes);
    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        if (vt_lsim_parts[i]->wrap != NULL) {
            vt_lsim_parts[i]->wrap(c, &tx, &bytes);
        }
    }
    bytes.len -= twist == VT_TWIST_TRUNCATED && bytes.len > 0;
    tx.payload = vt_buf_view(&bytes);
    code = transmit(vt_lsim_inside(c),
                    twist == VT_TWIST_STRANGER ? VT_DAVE : sender, CURRENT_KEY,
                    tx, twist != VT_TWIST_NO_WAIT);
    vt_buf_fini(&bytes);
    return code;
}

uint32_t vt_lsim_submit(struct vt_lsim_chain *c, struct vt_view raw,
                        int is_offer)
{
    struct lsim_chain *inside = vt_lsim_inside(c);

    return transmit(inside, VT_ALICE, VT_ALICE, (struct vt_tx){.raw = raw},
                    !is_offer || inside->world->twist != VT_TWIST_NO_WAIT);
}

void vt_lsim_settle(struct vt_lsim_chain *c)
{
    struct lsim_world *w = vt_lsim_inside(c)->world;

    for (uint32_t i = 0; i < LSIM_PENDING_MAX; i++) {
        while (is_open(&w->pending[i]) && !vt_lsim_is_over(w)) {
            vt_lsim_tick(w);
        }
    }
}

/* Alice votes last. With three governors, Bob votes before her. */
static void vote_first(struct vt_lsim_chain *c, uint16_t kind,
                       const void *payload)
{
    if (c->governors > 1) {
        vt_lsim_settle(c); /* A rival that passes would supersede it. */
        (void)vt_lsim_send(c, VT_BOB, kind, payload);
    }
}

uint32_t vt_lsim_decide(struct vt_lsim_chain *c, uint16_t kind,
                        const void *payload)
{
    vote_first(c, kind, payload);
    return vt_lsim_send(c, VT_ALICE, kind, payload);
}

uint32_t vt_lsim_propose(struct vt_lsim_chain *c, uint16_t kind,
                         const void *payload)
{
    vote_first(c, kind, payload);
    return vt_lsim_offer(c, VT_ALICE, kind, payload);
}
