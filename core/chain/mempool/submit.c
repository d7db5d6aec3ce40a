/* SPDX-License-Identifier: Apache-2.0
 *
 * submit.c - transactions on their way in: cheap checks at once, signatures in
 * batches on the pool, then the mempool.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/mempool/intake.h"
#include "ledger/request.h"
#include "modules/accounts/schema.h"
#include "modules/bank/bank.h"
#include "modules/governance/governance.h"
#include "modules/moves/schema.h"
#include "wire/compact.h"
#include "wire/listed.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define BATCH 256u
#define JOBS_MAX 4u
#define WAITING_MAX 65536u
#define GOSSIP_FRAME_MAX (1u << 20) /* a peer's frame */
/* As a peer: whoever relayed a batch does not answer for its contents. */
#define FROM_BATCH VT_PEER_ALL

struct arrival {
    struct vt_list list;
    struct vt_tx tx; /* borrows from raw */
    uint32_t peer;   /* VT_PEER_NONE: a client of this node */
    vt_submit_fn done;
    void *ctx;
    int is_verified; /* before it arrived */
    int is_accepted; /* and not yet answered */
    uint8_t raw[];
};

struct batch {
    struct vt_job job;
    struct vt_intake *in;
    const struct vt_schemes *schemes;
    struct vt_state *large; /* the tip, if it exceeds its cache */
    size_t count;
    int is_verified; /* the same in all its items */
    vt_status status;
    const struct vt_tx **txs; /* count each, behind the items */
    uint8_t *verdicts;
    struct arrival *items[];
};

static void reply(const struct arrival *a, uint32_t code, const char *text)
{
    if (a->done != NULL) {
        a->done(a->ctx, &a->tx.id, code, text);
    }
}

static void arrival_free(struct vt_intake *in, struct arrival *a)
{
    (void)vt_map_remove(in->unverified, a->tx.leaf.b);
    vt_free(a);
}

const struct vt_tx *vt_intake_find(const struct vt_intake *in,
                                   const uint8_t *short_id)
{
    const struct vt_tx *tx = vt_mempool_find(in->pool, short_id);

    return tx != NULL ? tx : vt_map_get(in->unverified, short_id);
}

/* ---- first look ---------------------------------------------------------- */

static uint32_t explain(struct vt_intake *in, const struct vt_tx *tx,
                        uint32_t code, char text[200])
{
    const struct vt_rules *rules = vt_epochs_rules(in->epochs);
    const char *gas = vt_rules_asset_name(rules, 1);
    uint32_t decimals = vt_rules_asset_decimals(rules, 1);
    struct vt_account account = {0};
    char have[64];
    char need[64];

    (void)vt_account_get(in->ctx->tip.state, &tx->sender, &account);
    vt_amount_format(account.gas, decimals, have);
    switch (code) {
    case VT_TX_REPLAY:
        (void)snprintf(text, 200,
                       "nonce %" PRIu64 " was used already, the account's "
                       "next one is %" PRIu64 ": this is a replay",
                       tx->nonce, account.nonce);
        break;
    case VT_TX_EXPIRED:
        (void)snprintf(text, 200,
                       "valid-until height %" PRIu64 " has passed, the chain "
                       "is at %" PRIu64,
                       tx->valid_until, in->ctx->tip.height);
        break;
    case VT_TX_TOO_LARGE:
        (void)snprintf(
            text, 200, "it has %zu bytes, %s takes %" PRIu64 " at most here",
            tx->raw.len, in->epochs->current->parts->module->desc.name,
            vt_epoch_tx_max(in->epochs->current, tx));
        break;
    case VT_TX_FEE_TOO_LOW:
        vt_amount_format(vt_tx_fee_min(rules, tx), decimals, need);
        vt_amount_format(tx->fee, decimals, have);
        (void)snprintf(text, 200, "fee %s %s is below the chain's minimum %s",
                       have, gas, need);
        break;
    case VT_TX_NO_FEE_FUNDS:
        vt_amount_format(tx->fee, decimals, need);
        (void)snprintf(text, 200, "not enough %s for the fee: have %s, need %s",
                       gas, have, need);
        break;
    default:
        (void)snprintf(text, 200, "%s", vt_tx_code_text(code));
        break;
    }
    return code;
}

/* A client's transfer of what it does not have is refused here already; in a
 * block it would cost the fee and do nothing. */
static uint32_t check_funds(struct vt_intake *in, const struct vt_tx *tx,
                            char text[200])
{
    struct vt_tx_transfer p;
    struct vt_asset_label label;
    struct vt_asset asset;
    struct vt_amount have;
    char have_text[64];
    char need_text[64];

    if (tx->kind != VT_TX_TRANSFER ||
        vt_tx_transfer_decode(tx->payload, &p) != VT_OK ||
        vt_asset_find(vt_epochs_rules(in->epochs), in->ctx->tip.state, &p.asset,
                      &asset) != VT_OK ||
        vt_balance_get(in->ctx->tip.state, &tx->sender, &p.asset, &have) !=
            VT_OK ||
        vt_amount_cmp(have, p.amount) >= 0 ||
        /* Most transfers are covered without the account's other forms. */
        vt_balance_total(vt_epochs_rules(in->epochs), in->ctx->tip.state,
                         &tx->sender, &p.asset, &have) != VT_OK ||
        vt_amount_cmp(have, p.amount) >= 0) {
        return VT_TX_DONE; /* fine, or for the ledger to say */
    }
    vt_asset_label(vt_epochs_rules(in->epochs), in->ctx->tip.state, &p.asset,
                   &asset, &label);
    vt_amount_format(have, asset.decimals, have_text);
    vt_amount_format(p.amount, asset.decimals, need_text);
    (void)snprintf(text, 200, "not enough %s: have %.50s, need %.50s",
                   label.text, have_text, need_text);
    return VT_TX_NO_FUNDS;
}

/* An operator's typing error, or a plugin that is missing, is told at once and
 * not by readiness that never comes. Who means others than this node asks one
 * of them. */
static uint32_t check_switch(struct vt_intake *in, const struct vt_tx *tx,
                             char text[200])
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_epoch *next = NULL;
    struct vt_tx_switch p;

    if (tx->kind != VT_TX_SWITCH ||
        vt_tx_switch_decode(tx->payload, &p) != VT_OK ||
        vt_epochs_try_next(in->epochs, p.at, tx->payload, &next, &err) ==
            VT_OK) {
        vt_epoch_free(next);
        return VT_TX_DONE;
    }
    (void)snprintf(text, 200, "%.199s", err.text);
    return VT_TX_SWITCH_UNABLE;
}

/* The list of k of n keys says itself which scheme they are of. */
static uint32_t check_scheme(struct vt_intake *in, const struct vt_tx *tx)
{
    const int is_listed = tx->scheme == VT_SCHEME_LISTED;
    const struct vt_signature *scheme;
    struct vt_listed who;

    if (is_listed && !vt_listed_decode(tx->pk, &who)) {
        return VT_TX_BAD_SIGNATURE;
    }
    scheme = vt_schemes_by_code(in->epochs->current->schemes,
                                is_listed ? who.scheme : tx->scheme);
    if (scheme == NULL) {
        return VT_TX_BAD_SCHEME;
    }
    return (is_listed ? who.key[0].len : tx->pk.len) == scheme->pk_len
               ? VT_TX_DONE
               : VT_TX_BAD_SIGNATURE;
}

/* Returns VT_TX_DONE for a transaction with a nonce. */
static uint32_t admit_request(const struct vt_intake *in,
                              const struct vt_tx *tx)
{
    struct vt_world *world = in->ctx->args.world;

    return vt_tx_has_request_id(tx) &&
                   vt_hash_eq(&tx->chain_id, &in->ctx->chain_id)
               ? vt_request_admit(vt_epochs_rules(in->epochs),
                                  in->ctx->tip.state, tx, in->ctx->tip.time_ms,
                                  world->ops->wall_ms(world))
               : VT_TX_DONE;
}

/* The last block of an idle chain may be old, so this reads the clock. */
struct vt_exec_block vt_intake_next_block(const struct vt_intake *in)
{
    struct vt_world *world = in->ctx->args.world;
    const struct vt_tip *tip = &in->ctx->tip;
    const int64_t now_ms = world->ops->wall_ms(world);

    return (struct vt_exec_block){
        .chain_id = in->ctx->chain_id,
        .height = tip->height + 1,
        .time_ms = now_ms > tip->time_ms ? now_ms : tip->time_ms + 1,
        .parent_time_ms = tip->time_ms,
        .now = in->epochs->current->electorate};
}

/* The exit root would not contain a later payment, so the parent would undo it.
 */
int vt_intake_is_closed(const struct vt_intake *in)
{
    const struct vt_ctx *ctx = in->ctx;
    struct vt_world *world = ctx->args.world;

    return ctx->closes_ms != 0 &&
           (vt_ctx_is_past_exit(ctx, ctx->tip.time_ms) ||
            vt_ctx_is_past_exit(ctx, world->ops->wall_ms(world)));
}

/* The node that has accepted a transaction keeps it, and its nonce, for as long
 * as a block can take it. So other nodes accept it even if it would now fail:
 * it then gets a receipt. An early claim of an exit waits until it is sent
 * again, because only then does it show whether this build can execute it. */
static uint32_t admit(const struct vt_intake *in, const struct vt_tx *tx,
                      int is_client)
{
    const struct vt_rules *rules = vt_epochs_rules(in->epochs);
    const struct vt_exec_block next = vt_intake_next_block(in);
    uint32_t code =
        vt_intake_is_closed(in) ? VT_TX_CHAIN_CLOSING : admit_request(in, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    code = vt_ledger_admit_to(rules, in->ctx->tip.state, &next, tx);
    if (is_client) {
        return vt_refusal_cause(in, tx, code);
    }
    if (code == VT_TX_DONE || code == VT_TX_EXIT_EARLY ||
        vt_tx_code_is_void(code)) {
        return code;
    }
    return vt_ledger_check_envelope(rules, in->ctx->tip.state, &next, tx);
}

/* A peer often repeats what is already in a block, so its transactions are
 * worth a search of the cache. A client's are nearly always new. */
static int must_wait_for_disk(const struct vt_intake *in,
                              const struct vt_tx *tx, int is_client)
{
    struct vt_hash key;

    if (!vt_state_exceeds_cache(in->ctx->tip.state)) {
        return 0;
    }
    if (is_client) {
        return 1;
    }
    vt_account_key(&tx->sender, &key);
    return !vt_state_is_cached(in->ctx->tip.state, VT_LEDGER_ASSET, &key);
}

static uint32_t first_look(struct vt_intake *in, const struct vt_tx *tx,
                           int is_client, char text[200])
{
    const struct vt_pooled *known = vt_mempool_get(in->pool, &tx->id);
    uint32_t code = tx->raw.len > vt_epoch_tx_max(in->epochs->current, tx)
                        ? VT_TX_TOO_LARGE
                        : check_scheme(in, tx);
    const uint32_t paused = vt_custody_pause_check(in, tx, text);

    if (paused != VT_TX_DONE) {
        return paused;
    }
    if (code == VT_TX_DONE && known != NULL &&
        vt_view_eq(known->tx.raw, tx->raw)) {
        code = admit_request(in, tx); /* It may have expired just now. */
        code = code == VT_TX_DONE ? VT_TX_POOL_KNOWN : code;
    } else if (code == VT_TX_DONE && must_wait_for_disk(in, tx, is_client)) {
        return code; /* it is judged after its signature */
    } else if (code == VT_TX_DONE) {
        code = admit(in, tx, is_client);
    }
    if (code == VT_TX_DONE) {
        return is_client ? check_funds(in, tx, text) : code;
    }
    return explain(in, tx, code, text);
}

/* ---- into the mempool ---------------------------------------------------- */

/* Live tentative blocks that hold tx. */
static uint32_t blocks_with(struct vt_intake *in, const struct vt_tx *tx)
{
    uint32_t count = 0;

    VT_LIST_FOR (item, &in->blocks->all) {
        const struct vt_candidate *c =
            VT_CONTAINER(item, struct vt_candidate, all);

        count += (uint32_t)(c->is_marked && vt_candidate_has_tx(c, &tx->id));
    }
    return count;
}

static uint32_t add(struct vt_intake *in, const struct vt_tx *tx,
                    struct vt_pooled **out)
{
    struct vt_mempool_arrival arrival = {.tx = tx,
                                         .now_ns = vt_ctx_now(in->ctx),
                                         .height = in->ctx->tip.height + 1,
                                         .final_ms = in->ctx->tip.time_ms,
                                         .back = vt_admission_back(in, tx),
                                         .needs_no_short_id =
                                             in->lanes != NULL};
    struct vt_account account;

    if (vt_account_get(in->ctx->tip.state, &tx->sender, &account) != VT_OK) {
        return VT_TX_NO_FUNDS;
    }
    arrival.base = account.nonce;
    arrival.in_blocks = blocks_with(in, tx);
    return vt_mempool_add(in->pool, &arrival, out);
}

void vt_submit_readd(struct vt_intake *in, const struct vt_block *block)
{
    if (vt_ctx_is_past_exit(in->ctx, in->ctx->tip.time_ms)) {
        return;
    }
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        struct vt_pooled *p;

        if (vt_mempool_get(in->pool, &block->txs[i].id) == NULL &&
            admit_request(in, &block->txs[i]) == VT_TX_DONE &&
            vt_intake_is_authorized(in, &block->txs[i])) {
            (void)add(in, &block->txs[i], &p);
        }
    }
}

static int is_used_request(const void *in, const struct vt_pooled *p)
{
    return admit_request(in, &p->tx) != VT_TX_DONE;
}

void vt_submit_drop_used_requests(struct vt_intake *in)
{
    vt_mempool_remove_if(in->pool, is_used_request, in);
}

/* ---- signatures ---------------------------------------------------------- */

static void batch_run(struct vt_job *job)
{
    struct batch *b = VT_CONTAINER(job, struct batch, job);

    if (b->is_verified) {
        memset(b->verdicts, VT_GOOD, b->count);
    } else {
        b->status = vt_txs_verify(b->schemes, b->txs, b->count, b->verdicts);
    }
    if (b->status == VT_OK && b->large != NULL) {
        vt_ledger_prefetch(b->large, b->txs, b->verdicts, b->count);
    }
}

/* An unpayable transaction must not keep its place from one that bids no more.
 */
static void drop_unpayable_rival(struct vt_intake *in, const struct vt_tx *tx)
{
    const struct vt_pooled *old =
        vt_mempool_at(in->pool, vt_tx_queue(tx), tx->nonce);

    if (old != NULL && !vt_hash_eq(&old->tx.id, &tx->id)) {
        (void)vt_unpayable_drop(in, old);
    }
}

/* A decision that the chain has yet to apply may undo a refusal. */
static uint32_t review_refusal(struct vt_intake *in, const struct vt_tx *tx,
                               uint32_t code, char text[200])
{
    if (code == VT_TX_POOL_KNOWN || code == VT_TX_REPLAY ||
        code == VT_TX_REQUEST_REPEATED) {
        return code;
    }
    if (vt_gate_may_undo(in, code)) {
        (void)snprintf(text, 200,
                       "the chain has yet to apply the decisions of its "
                       "parent; try again");
        return VT_TX_POOL_FULL;
    }
    return code == VT_TX_NOT_SIGNER &&
                   vt_gate_admit(in, tx) == VT_TX_KEY_NOT_PUBLISHED
               ? explain(in, tx, VT_TX_KEY_NOT_PUBLISHED, text)
               : code;
}

/* With a large state the first look may have read nothing. */
static void settle(const struct batch *b, struct arrival *a, uint8_t verdict)
{
    struct vt_intake *in = b->in;
    struct vt_pooled *p = NULL;
    char text[200] = "";
    uint32_t code = VT_TX_BAD_SIGNATURE;

    if (verdict != VT_GOOD && a->peer != VT_PEER_NONE &&
        a->peer != FROM_BATCH) {
        vt_ctx_penalize(in->ctx, a->peer,
                        "sent a transaction whose signature does not fit");
    }
    if (verdict == VT_GOOD) {
        code = admit(in, &a->tx, a->peer == VT_PEER_NONE);
        if (code != VT_TX_DONE && a->peer == VT_PEER_NONE &&
            !vt_is_validator(&in->epochs->current->electorate, &a->tx.sender)) {
            code = review_refusal(in, &a->tx, code, text);
        }
    }
    if (code == VT_TX_DONE) {
        code = vt_gate_admit(in, &a->tx);
    }
    if (code == VT_TX_DONE && a->peer == VT_PEER_NONE && b->large != NULL) {
        code = check_funds(in, &a->tx, text);
    }
    if (code == VT_TX_DONE && a->peer == VT_PEER_NONE) {
        code = check_switch(in, &a->tx, text);
    }
    if (code == VT_TX_DONE) {
        drop_unpayable_rival(in, &a->tx);
        code = add(in, &a->tx, &p);
    }
    if (code == VT_TX_DONE && a->peer != FROM_BATCH &&
        a->peer >= in->engine->epoch.members.count) {
        vt_gossip_client(in, p);
    }
    if (code != VT_TX_DONE && text[0] == '\0') {
        (void)explain(in, &a->tx, code, text);
    }
    a->is_accepted = code == VT_TX_DONE;
    if (code == VT_TX_POOL_KNOWN && a->done != NULL) {
        /* Under a request id, what waits may be an earlier attempt. */
        a->done(a->ctx, &p->tx.id, code, text);
    } else if (!a->is_accepted) {
        reply(a, code, text);
    }
}

/* Their pages are in memory by now, but not in this processor's cache. */
static void prefetch_senders(const struct batch *b, size_t first)
{
    struct vt_hash keys[VT_READ_AHEAD_MAX];
    size_t count = 0;

    for (size_t i = first; i < b->count && i < first + VT_READ_AHEAD_MAX; i++) {
        if (b->verdicts[i] == VT_GOOD) {
            vt_account_key(&b->txs[i]->sender, &keys[count++]);
        }
    }
    vt_state_read_ahead(b->in->ctx->tip.state, VT_LEDGER_ASSET, keys, count);
}

static void batch_done(struct vt_job *job)
{
    struct batch *b = VT_CONTAINER(job, struct batch, job);
    struct vt_intake *in = b->in;

    in->jobs--;
    in->verifying_count -= b->count;
    for (size_t i = 0; i < b->count; i++) {
        if (!vt_ctx_is_open(in->ctx)) {
            reply(b->items[i], VT_TX_POOL_FULL, "the chain is not running");
        } else if (b->status != VT_OK) {
            reply(b->items[i], VT_TX_POOL_FULL, vt_status_text(b->status));
        } else {
            if (b->large != NULL && i % VT_READ_AHEAD_MAX == 0) {
                prefetch_senders(b, i);
            }
            settle(b, b->items[i], b->verdicts[i]);
        }
    }
    /* Replies in quick succession wake the API's thread only once. */
    for (size_t i = 0; i < b->count; i++) {
        if (b->items[i]->is_accepted) {
            reply(b->items[i], VT_TX_DONE, "");
        }
    }
    for (size_t i = 0; i < b->count; i++) {
        arrival_free(in, b->items[i]);
    }
    vt_state_unref(b->large);
    vt_free(b);
    vt_ctx_dirty(in->ctx);
}

static struct batch *batch_new(size_t capacity)
{
    struct batch *b =
        vt_alloc(sizeof *b + capacity * (sizeof(struct arrival *) +
                                         sizeof(const struct vt_tx *) + 1));

    if (b != NULL) {
        b->txs = (void *)(b->items + capacity);
        b->verdicts = (uint8_t *)(b->txs + capacity);
    }
    return b;
}

static void start_batch(struct vt_intake *in)
{
    size_t capacity = in->waiting_count < BATCH ? in->waiting_count : BATCH;
    struct batch *b = batch_new(capacity);

    if (b == NULL) {
        return; /* the next flush tries again */
    }
    b->in = in;
    b->schemes = in->epochs->current->schemes;
    if (vt_state_exceeds_cache(in->ctx->tip.state)) {
        b->large = vt_state_ref(in->ctx->tip.state);
    }
    VT_LIST_FOR (item, &in->waiting) {
        struct arrival *a = VT_CONTAINER(item, struct arrival, list);

        if (b->count == capacity ||
            (b->count > 0 && a->is_verified != b->is_verified)) {
            break;
        }
        b->is_verified = a->is_verified;
        b->items[b->count] = a;
        b->txs[b->count] = &a->tx;
        b->count++;
    }
    b->job.is_short = b->count <= VT_SHORT_TXS && b->large == NULL;
    in->jobs++;
    if (vt_ctx_run(in->ctx, VT_LANE_POOL, &b->job, VT_STAGE_VERIFY, batch_run,
                   batch_done) != VT_OK) {
        in->jobs--;
        vt_state_unref(b->large);
        vt_free(b);
        return;
    }
    in->verifying_count += b->count;
    for (size_t i = 0; i < b->count; i++) {
        vt_list_remove(&b->items[i]->list);
        in->waiting_count--;
        in->waiting_bytes -= b->items[i]->tx.raw.len;
    }
}

void vt_submit_flush(struct vt_intake *in)
{
    struct vt_world *world = in->ctx->args.world;
    uint32_t jobs = in->jobs;

    in->spare_ns =
        vt_list_empty(&in->waiting) ? 0 : world->ops->spare_at(world);
    while (!vt_list_empty(&in->waiting) && in->spare_ns == 0 &&
           in->jobs < JOBS_MAX) {
        start_batch(in);
        if (in->jobs == jobs) {
            break;
        }
        jobs = in->jobs;
    }
    vt_gossip_flush(in);
}

void vt_submit_tick(struct vt_intake *in, uint64_t now_ns)
{
    if (in->spare_ns != 0 && in->spare_ns <= now_ns) {
        vt_ctx_dirty(in->ctx);
    }
}

/* ---- ways in ------------------------------------------------------------- */

static void arrive(struct vt_intake *in, const struct vt_tx *tx, uint32_t peer,
                   int is_verified, vt_submit_fn done, void *ctx)
{
    struct arrival *a = NULL;

    if (in->waiting_count < WAITING_MAX &&
        in->waiting_bytes + tx->raw.len <=
            in->ctx->args.config->mempool_max_bytes) {
        a = vt_alloc(sizeof *a + tx->raw.len);
    }
    if (a == NULL) {
        if (done != NULL) {
            done(ctx, &tx->id, VT_TX_POOL_FULL,
                 "more transactions arrive than this node can check");
        }
        return;
    }
    memcpy(a->raw, tx->raw.ptr, tx->raw.len);
    vt_tx_rebase(tx, a->raw, &a->tx);
    a->peer = peer;
    a->is_verified = is_verified;
    a->done = done;
    a->ctx = ctx;
    if (in->lanes == NULL) { /* With lanes, no block is rebuilt from ids. */
        (void)vt_map_put(in->unverified, a->tx.leaf.b, &a->tx, NULL);
    }
    vt_list_append(&in->waiting, &a->list);
    in->waiting_count++;
    in->waiting_bytes += tx->raw.len;
    vt_ctx_dirty(in->ctx);
}

void vt_submit(struct vt_intake *in, struct vt_view raw, int is_own,
               vt_submit_fn done, void *ctx)
{
    static const struct vt_hash nothing;
    struct vt_err err = VT_ERR_INIT;
    char text[200] = "";
    struct vt_tx tx;
    uint32_t code;

    if (!vt_ctx_is_open(in->ctx)) {
        done(ctx, &nothing, VT_TX_POOL_FULL,
             in->ctx->is_halted ? "the chain is halted"
                                : "the chain is not running");
        return;
    }
    if (vt_tx_decode(raw, &tx, &err) != VT_OK) {
        done(ctx, &nothing, VT_TX_BAD_ENCODING, err.text);
        return;
    }
    if (!vt_schemes_accept(in->epochs->current->schemes, &tx)) {
        done(ctx, &nothing, VT_TX_BAD_ENCODING,
             "transaction version 3 is not known before rule version 3; see "
             "`vtchain chain upgrade`");
        return;
    }
    if (!is_own) {
        vt_gate_update(in);
    }
    code = first_look(in, &tx, 1, text);
    if (!is_own) {
        code = code == VT_TX_DONE ? vt_admission_check(in, &tx)
                                  : review_refusal(in, &tx, code, text);
    }
    if (code != VT_TX_DONE) {
        done(ctx, &tx.id, code, text[0] != '\0' ? text : vt_tx_code_text(code));
    } else {
        arrive(in, &tx, VT_PEER_NONE, 0, done, ctx);
    }
    vt_ctx_leave(in->ctx);
}

static void arrive_relayed(struct vt_intake *in, const struct vt_tx *tx,
                           uint32_t peer, int is_verified)
{
    char text[200] = "";

    /* The peer is not to blame for a newer envelope: this node may be behind
     * an upgrade. */
    if (vt_schemes_accept(in->epochs->current->schemes, tx) &&
        first_look(in, tx, 0, text) == VT_TX_DONE) {
        arrive(in, tx, peer, is_verified, NULL, NULL);
    }
}

void vt_submit_frame(struct vt_intake *in, uint32_t peer,
                     struct vt_view payload)
{
    struct vt_rd rd;
    uint32_t count;

    if (payload.len > GOSSIP_FRAME_MAX) {
        vt_ctx_penalize(in->ctx, peer, "too many transactions in a frame");
        return;
    }
    vt_gate_update(in); /* A frame without transactions asks only for this. */
    vt_rd_init(&rd, payload);
    count = vt_rd_u32(&rd);
    for (uint32_t i = 0; i < count && !rd.failed; i++) {
        struct vt_view raw = vt_rd_var(&rd, VT_TX_MAX);
        struct vt_tx tx;

        if (rd.failed) {
            break;
        }
        if (vt_tx_decode(raw, &tx, NULL) != VT_OK) {
            vt_ctx_penalize(in->ctx, peer, "sent a malformed transaction");
            return;
        }
        arrive_relayed(in, &tx, peer, 0);
    }
    if (!vt_rd_end(&rd)) {
        vt_ctx_penalize(in->ctx, peer, "sent malformed transactions");
    }
}

void vt_submit_adopt(struct vt_intake *in, const struct vt_candidate *batch)
{
    for (uint32_t i = 0; i < batch->block->header.tx_count; i++) {
        arrive_relayed(in, &batch->block->txs[i], FROM_BATCH,
                       batch->stage == VT_BLOCK_GOOD);
    }
}

void vt_submit_drop_all(struct vt_intake *in)
{
    while (!vt_list_empty(&in->waiting)) {
        struct arrival *a =
            VT_CONTAINER(in->waiting.next, struct arrival, list);

        vt_list_remove(&a->list);
        reply(a, VT_TX_POOL_FULL, "the chain is stopping");
        arrival_free(in, a);
    }
    in->waiting_count = 0;
    in->waiting_bytes = 0;
}

uint64_t vt_submit_next_nonce(const struct vt_intake *in,
                              const struct vt_address *sender)
{
    struct vt_account account;

    if (vt_account_get(in->ctx->tip.state, sender, &account) != VT_OK) {
        return 0;
    }
    if (vt_unpayable_holds(in, sender, account.nonce)) {
        return account.nonce;
    }
    return vt_batched_next_nonce(
        in, sender, vt_mempool_next_nonce(in->pool, sender, account.nonce));
}

uint64_t vt_submit_deadline(const struct vt_intake *in)
{
    uint64_t at =
        vt_mempool_count(in->pool) > 0 ? in->regossip_at_ns : UINT64_MAX;

    at = in->adopt_at_ns < at ? in->adopt_at_ns : at;
    at = in->own.due_ns < at ? in->own.due_ns : at;
    return in->spare_ns != 0 && in->spare_ns < at ? in->spare_ns : at;
}

vt_status vt_intake_init(struct vt_intake *in, struct vt_engine *engine,
                         const struct vt_blocks *blocks)
{
    const struct vt_chain_config *config = engine->ctx->args.config;
    struct vt_mempool_limits limits = {.bytes_max = config->mempool_max_bytes,
                                       .count_max = config->mempool_max_count,
                                       .per_sender_max =
                                           config->mempool_per_sender};

    in->ctx = engine->ctx;
    in->epochs = engine->epochs;
    in->engine = engine;
    in->blocks = blocks;
    in->adopt_at_ns = in->own.due_ns = UINT64_MAX;
    vt_list_init(&in->waiting);
    vt_list_init(&in->gate.waiters);
    vt_list_init(&in->gate.next_waiters);
    vt_buf_init(&in->all.frame, VT_FRAME_MAX);
    in->pool = vt_mempool_new(&limits, in->ctx->args.seed);
    in->unverified = vt_map_new(VT_SHORT_ID_LEN, WAITING_MAX + JOBS_MAX * BATCH,
                                in->ctx->args.seed);
    return in->pool == NULL || in->unverified == NULL ? VT_E_NOMEM : VT_OK;
}

void vt_intake_fini(struct vt_intake *in)
{
    vt_submit_drop_all(in);
    vt_map_free(in->unverified);
    vt_mempool_free(in->pool);
    vt_lanes_free(in->lanes);
    vt_buf_fini(&in->all.frame);
}
