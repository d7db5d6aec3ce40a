/* SPDX-License-Identifier: Apache-2.0
 *
 * query.c - what others may ask a chain.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/attest.h"
#include "chain/driver/driver.h"
#include "chain/params.h"
#include "chain/waiting.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/bank/changes.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"
#include "wire/request_queue.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define STALLED_WRITE_S 10u

static void count_money(const struct vt_chain *chain,
                        struct vt_chain_status *out)
{
    struct vt_account hole;

    out->emitted = vt_economy_emission(vt_epochs_rules(&chain->epochs),
                                       chain->ctx.genesis->header.time_ms,
                                       chain->ctx.tip.time_ms);
    if (vt_account_get(chain->ctx.tip.state, &vt_address_black_hole, &hole) ==
        VT_OK) {
        out->burned = hole.token;
    }
}

static void name_engine(const struct vt_chain *chain,
                        const struct vt_tx_switch *spec, char out[33])
{
    if (spec->engine.len > 0) {
        memcpy(out, spec->engine.ptr, spec->engine.len);
    } else {
        (void)snprintf(out, 33, "%s",
                       chain->epochs.current->parts->module->stem);
    }
}

static void tell_rival(const struct vt_chain *chain,
                       struct vt_chain_status *out)
{
    struct vt_tx_switch spec;
    struct vt_motion rival;

    if (vt_switch_rival_get(chain->ctx.tip.state, &rival) == VT_OK &&
        vt_tx_switch_decode(rival.payload, &spec) == VT_OK) {
        name_engine(chain, &spec, out->rival_engine);
        out->rival_at = spec.at;
        vt_tx_switch_digest(rival.payload, &out->rival_digest);
    }
}

static void tell_switch(const struct vt_chain *chain,
                        struct vt_chain_status *out)
{
    struct vt_tx_switch spec;

    if (vt_switch_get(chain->ctx.tip.state, &out->switching) != VT_OK ||
        vt_tx_switch_decode(out->switching.spec, &spec) != VT_OK) {
        memset(&out->switching, 0, sizeof out->switching);
        return;
    }
    name_engine(chain, &spec, out->switch_engine);
    vt_switch_count(&out->switching, &chain->epochs.current->electorate,
                    &out->switch_ready, &out->switch_total);
    out->switching.spec = vt_view_of(NULL, 0); /* the state may go */
    tell_rival(chain, out);
}

/* A store may wait minutes for its server before it reports a failure. */
static void describe_pause(const struct vt_chain *chain,
                           char out[VT_PAUSE_TEXT])
{
    const uint64_t waited_s =
        vt_journal_waited_ns(chain->disk.journal) / 1000000000u;

    vt_rejoin_describe(chain, out);
    if (waited_s >= STALLED_WRITE_S) {
        (void)snprintf(out, VT_PAUSE_TEXT,
                       "a write to the log has waited for %" PRIu64
                       " s; check the disk or the database server, and read "
                       "the node's log",
                       waited_s);
    } else if (out[0] == '\0' && chain->ctx.signing.is_stalled) {
        (void)snprintf(out, VT_PAUSE_TEXT,
                       "this validator does not vote while its signer is "
                       "unavailable; `vtchain status` shows the cause");
    }
}

void vt_chain_get_status(const struct vt_chain *chain,
                         struct vt_chain_status *out)
{
    memset(out, 0, sizeof *out);
    (void)snprintf(out->name, sizeof out->name, "%s",
                   chain->ctx.args.config->name);
    (void)snprintf(out->engine, sizeof out->engine, "%s",
                   chain->epochs.current->parts->module->desc.id);
    (void)snprintf(out->engine_stem, sizeof out->engine_stem, "%.63s",
                   chain->epochs.current->parts->module->stem);
    out->chain_id = chain->ctx.chain_id;
    out->params = chain->ctx.params;
    out->final_height = chain->pipe.decided_height;
    out->executed_height = out->paced_height = chain->ctx.tip.height;
    if (chain->early_height != 0 &&
        chain->early_height == chain->ctx.tip.height &&
        vt_epochs_rules(&chain->epochs)->empty_block_ms != 0) {
        out->paced_height--;
    }
    out->has_volatile_log =
        (chain->ctx.args.log.table->flags & VT_SF_VOLATILE) != 0;
    out->first_height = chain->disk.first_height;
    out->head_height = chain->pipe.head_height > chain->ctx.tip.height
                           ? chain->pipe.head_height
                           : chain->ctx.tip.height;
    out->final_id = chain->ctx.tip.id;
    vt_state_root(chain->ctx.tip.state, &out->state_root);
    out->final_time_ms = chain->ctx.tip.time_ms;
    out->config = chain->epochs.current->config;
    out->rules = chain->epochs.current->rules;
    out->engine_options = chain->epochs.current->parts->options;
    out->electorate = &chain->epochs.current->electorate;
    out->envelope_max = vt_epoch_envelope_max(chain->epochs.current);
    out->epoch = chain->epochs.current->cs.epoch;
    out->epoch_start = chain->epochs.current->cs.start_height;
    tell_switch(chain, out);
    out->txs_total = chain->ctx.tip.txs_total;
    out->evidence_count = chain->duties.evidence.count;
    out->mempool_count = vt_mempool_count(chain->intake.pool);
    out->mempool_runnable = vt_mempool_backlog(chain->intake.pool);
    out->mempool_bytes = vt_mempool_bytes(chain->intake.pool);
    out->member_count = chain->engine.epoch.members.count;
    out->self = chain->engine.self;
    vt_quorum_status(&chain->sync, out);
    describe_pause(chain, out->voting_paused);
    out->has_lost_blocks = vt_disk_has_lost_blocks(&chain->disk);
    (void)snprintf(out->switch_obstacle, sizeof out->switch_obstacle, "%s",
                   chain->duties.readiness.obstacle.text);
    vt_gate_status(&chain->intake, out);
    out->is_upgrading = chain->duties.upgrade.version != 0;
    (void)snprintf(out->upgrade_obstacle, sizeof out->upgrade_obstacle, "%s",
                   chain->duties.upgrade.obstacle.text);
    count_money(chain, out);
    out->syncing = chain->sync.wanted > chain->pipe.decided_height + 1;
    out->halted = chain->ctx.is_halted;
    (void)snprintf(out->halted_why, sizeof out->halted_why, "%s",
                   chain->ctx.halted_why);
}

const struct vt_hash *vt_chain_id(const struct vt_chain *chain)
{
    return &chain->ctx.chain_id;
}

const struct vt_chain_config *vt_chain_conf(const struct vt_chain *chain)
{
    return chain->ctx.args.config;
}

struct vt_view vt_chain_genesis_params(const struct vt_chain *chain)
{
    return chain->ctx.args.canonical;
}

const struct vt_rules *vt_chain_rules(const struct vt_chain *chain)
{
    return chain->ctx.args.rules;
}

vt_status vt_chain_block(struct vt_chain *chain, uint64_t height,
                         struct vt_block **out, struct vt_buf *seal)
{
    struct vt_hash id;
    vt_status status;

    if (height > chain->ctx.tip.height) {
        return VT_E_NOTFOUND;
    }
    if (height == 0) {
        *out = vt_block_ref(chain->ctx.genesis);
        return VT_OK;
    }
    status = vt_log_read_final(&chain->ctx.args.log, height, &id, seal, NULL);
    if (status != VT_OK) {
        return status;
    }
    *out = chain->pipe.recent[height % VT_RECENT_BLOCKS];
    if (*out != NULL && (*out)->header.height == height) {
        (void)vt_block_ref(*out);
        return VT_OK;
    }
    return vt_log_read_block(&chain->ctx.args.log, height, &id, out, NULL);
}

vt_status vt_chain_block_by_id(struct vt_chain *chain, const struct vt_hash *id,
                               struct vt_block **out, struct vt_buf *seal)
{
    uint64_t height = 0;
    vt_status status = VT_OK;

    if (!vt_hash_eq(id, &chain->ctx.chain_id)) {
        status = vt_behind_find_block(chain->disk.behind, id, &height);
    }
    return status == VT_OK ? vt_chain_block(chain, height, out, seal) : status;
}

vt_status vt_chain_stored_block(const struct vt_chain *chain, uint64_t height,
                                struct vt_block **out)
{
    return vt_log_read_at(&chain->ctx.args.log, height, out, NULL, NULL);
}

enum vt_link vt_chain_validator(struct vt_chain *chain, uint32_t index,
                                uint64_t *out_height)
{
    const struct vt_peer_state *peer = vt_peer_get(&chain->sync, index);
    const struct vt_epoch *epoch = chain->epochs.current;
    struct vt_world *world = chain->ctx.args.world;

    *out_height = peer == NULL ? 0 : peer->final_height;
    return index == epoch->self ? VT_LINK_SELF
                                : world->ops->link(world, epoch->names[index]);
}

/* What brought a transaction furthest; NULL: nothing yet. */
static const struct vt_candidate *furthest(const struct vt_chain *chain,
                                           const struct vt_hash *tx)
{
    const struct vt_candidate *best = NULL;

    VT_LIST_FOR (item, &chain->pipe.blocks.all) {
        const struct vt_candidate *c =
            VT_CONTAINER(item, struct vt_candidate, all);

        if (c->reached > (best == NULL ? 0 : best->reached) &&
            vt_candidate_has_tx(c, tx)) {
            best = c;
        }
    }
    return best;
}

vt_status vt_chain_tx_stage(struct vt_chain *chain, const struct vt_hash *id,
                            uint32_t *stage, uint32_t *index,
                            struct vt_block **out, struct vt_buf *proof)
{
    const struct vt_candidate *c = furthest(chain, id);
    uint32_t at = 0;

    if (c == NULL) {
        return VT_E_NOTFOUND;
    }
    while (!vt_hash_eq(&c->block->txs[at].id, id)) {
        at++; /* it is there */
    }
    *stage = c->reached;
    *index = at;
    *out = vt_block_ref(c->block);
    return vt_buf_put(proof, c->reached_by.ptr, c->reached_by.len);
}

int vt_chain_may_lag(const struct vt_chain *chain)
{
    return chain->ctx.is_halted || !chain->sync.quorum.is_caught_up ||
           chain->rejoin.lacks_block;
}

vt_status vt_chain_tx(struct vt_chain *chain, const struct vt_hash *id,
                      struct vt_tx_status *out)
{
    vt_status status;

    memset(out, 0, sizeof *out);
    if (vt_mempool_get(chain->intake.pool, id) != NULL) {
        const struct vt_candidate *c = furthest(chain, id);

        out->where = VT_TX_WAITING;
        out->stage = c == NULL ? 0 : c->reached;
        return VT_OK;
    }
    status = vt_behind_find_tx(chain->disk.behind, id, out, NULL);
    if (status == VT_OK) {
        out->where = VT_TX_FINAL;
    } else {
        out->may_lag = vt_chain_may_lag(chain);
    }
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

const struct vt_hash *vt_chain_waiting(const struct vt_chain *chain,
                                       const struct vt_address *sender,
                                       const struct vt_hash *request_id)
{
    const struct vt_pooled *p;
    struct vt_address queue;

    vt_request_queue(sender, request_id, &queue);
    p = vt_mempool_at(chain->intake.pool, &queue, VT_TX_NO_NONCE);
    return p == NULL ? NULL : &p->tx.id;
}

const struct vt_tx *vt_chain_waiting_tx(const struct vt_chain *chain,
                                        const struct vt_hash *id)
{
    const struct vt_pooled *p = vt_mempool_get(chain->intake.pool, id);

    return p == NULL ? NULL : &p->tx;
}

const struct vt_tx *vt_chain_next_waiting(const struct vt_chain *chain,
                                          size_t *position)
{
    const struct vt_pooled *p = vt_mempool_next(chain->intake.pool, position);

    return p == NULL ? NULL : &p->tx;
}

vt_status vt_chain_history(const struct vt_chain *chain,
                           const struct vt_concern *concern,
                           struct vt_history_place before,
                           struct vt_history_row *rows, size_t max,
                           size_t *out_count)
{
    *out_count = 0;
    return chain->ctx.args.keeps_history
               ? vt_behind_history(chain->disk.behind, concern, before, rows,
                                   max, out_count)
               : VT_E_UNSUPPORTED;
}

static int was_executed(const struct vt_chain *chain,
                        enum vt_ledger_kind ledger, uint64_t height)
{
    struct vt_retention retention;

    vt_holds_describe(chain->disk.holds, &retention);
    return height >= retention.executed_from[ledger];
}

vt_status vt_chain_balances(const struct vt_chain *chain, uint64_t height,
                            struct vt_buf *out)
{
    if (!chain->ctx.args.keeps_balances) {
        return VT_E_UNSUPPORTED;
    }
    if (height == 0) {
        vt_bank_list_genesis(chain->ctx.args.rules, out);
        return out->failed;
    }
    return !was_executed(chain, VT_LEDGER_ASSET, height) ||
                   height > chain->ctx.tip.height
               ? VT_E_NOTFOUND
               : vt_behind_balances(chain->disk.behind, height, out);
}

vt_status vt_chain_postings(const struct vt_chain *chain, uint64_t height,
                            struct vt_buf *out)
{
    return vt_behind_postings(chain->disk.behind, height, out);
}

uint64_t vt_chain_first_posted(const struct vt_chain *chain)
{
    return vt_behind_first_posted(chain->disk.behind);
}

vt_status vt_chain_statement(const struct vt_chain *chain,
                             const struct vt_statement_query *query,
                             struct vt_statement *out)
{
    return vt_behind_statement(chain->disk.behind, query, out);
}

vt_status vt_chain_posting_path(const struct vt_chain *chain, uint64_t height,
                                uint64_t blocks, uint64_t *number,
                                struct vt_merkle_branch *out)
{
    return vt_behind_posting_path(chain->disk.behind, height, blocks, number,
                                  out);
}

vt_status vt_chain_posted_assets(const struct vt_chain *chain,
                                 const struct vt_address *address,
                                 struct vt_hash after,
                                 struct vt_posted_assets *out)
{
    return vt_behind_posted_assets(chain->disk.behind, address, after, out);
}

vt_status vt_chain_timers(const struct vt_chain *chain, uint64_t height,
                          struct vt_buf *out)
{
    return height == 0 || was_executed(chain, VT_LEDGER_CONTRACT, height)
               ? vt_behind_timers(chain->disk.behind, height, out)
               : VT_E_NOTFOUND;
}

struct vt_state *vt_chain_state(const struct vt_chain *chain,
                                uint64_t *out_height)
{
    *out_height = chain->ctx.tip.height;
    return vt_state_reader(chain->ctx.tip.state);
}

vt_status vt_chain_census(const struct vt_chain *chain,
                          void (*on_asset)(void *ctx, const struct vt_hash *id),
                          void *ctx)
{
    struct vt_census census = {.on_asset = on_asset, .ctx = ctx};

    return vt_behind_census(chain->disk.behind, &census);
}

struct vt_state *vt_chain_proven(const struct vt_chain *chain,
                                 struct vt_block **out_block)
{
    const uint64_t height = chain->ctx.tip.height;

    *out_block = NULL;
    if (height == 0) { /* it has the state it begins with */
        *out_block = vt_block_ref(chain->ctx.genesis);
        return vt_state_ref(chain->ctx.tip.state);
    }
    if (chain->ctx.tip.below == NULL) {
        return NULL;
    }
    /* who steps remembers the block: no look into the log at each of them */
    *out_block = vt_block_ref(chain->pipe.recent[height % VT_RECENT_BLOCKS]);
    return vt_state_reader(chain->ctx.tip.below);
}

vt_status vt_chain_check_header(const struct vt_chain *chain,
                                const struct vt_block *parent,
                                const struct vt_block *block,
                                struct vt_err *err)
{
    const struct vt_cs_header header =
        vt_engine_header(&block->header, &block->id);
    const struct vt_epoch *epoch;
    struct vt_cs_header below;
    uint32_t verdict = VT_BAD;
    vt_status status;

    if (header.epoch >= chain->epochs.count) {
        return vt_err_set(err, VT_E_CORRUPT, "header is of an epoch to come");
    }
    epoch = chain->epochs.list[header.epoch];
    if (epoch->parts->consensus->check_header == NULL ||
        vt_header_is_recovery(&block->header)) {
        return VT_OK;
    }
    if (parent != NULL) {
        below = vt_engine_header(&parent->header, &parent->id);
    }
    status = epoch->parts->consensus->check_header(
        epoch->parts->host, &epoch->cs, parent == NULL ? NULL : &below, &header,
        &verdict, err);
    if (status != VT_OK || verdict == VT_GOOD) {
        return status;
    }
    return vt_err_set(err, VT_E_INVALID, "the engine's bytes in it are wrong");
}

vt_status vt_chain_check_seal(const struct vt_chain *chain,
                              const struct vt_header *header,
                              const struct vt_hash *id, struct vt_view seal,
                              struct vt_err *err)
{
    return vt_seal_check(&chain->epochs, vt_handover_end(&chain->epochs),
                         header, id, seal, err);
}

vt_status vt_chain_check_stage(const struct vt_chain *chain, uint32_t stage,
                               const struct vt_block *block,
                               struct vt_view proof, struct vt_err *err)
{
    return vt_epoch_stage(chain->epochs.current, stage, &block->header,
                          &block->id, proof, err);
}

vt_status vt_chain_short_seal(const struct vt_chain *chain,
                              const struct vt_header *header,
                              const struct vt_hash *id, struct vt_view seal,
                              struct vt_buf *out)
{
    return header->epoch < chain->epochs.count
               ? vt_epoch_shorten(chain->epochs.list[header->epoch],
                                  header->height, id, seal, out)
               : vt_buf_put(out, seal.ptr, seal.len);
}

int vt_chain_convinces(const struct vt_chain *chain,
                       const struct vt_header *header, const struct vt_hash *id,
                       struct vt_view seal)
{
    struct vt_err err = VT_ERR_INIT;

    return header->epoch < chain->epochs.count &&
           vt_epoch_seal(chain->epochs.list[header->epoch],
                         vt_handover_end(&chain->epochs), header->height, id,
                         seal, VT_SEAL_FULL_OR_SHORT, &err) == VT_OK;
}

void vt_chain_digest(const struct vt_chain *chain, struct vt_hash *out)
{
    struct vt_hash parts[3];
    struct vt_view views[3];

    memset(parts, 0, sizeof parts);
    if (chain->engine.cs != NULL) {
        (void)chain->engine.table->digest(chain->engine.cs, parts[0].b);
    }
    parts[1] = chain->ctx.tip.id;
    vt_state_root(chain->ctx.tip.state, &parts[2]);
    for (int i = 0; i < 3; i++) {
        views[i].ptr = parts[i].b;
        views[i].len = 32;
    }
    vt_hash_tagged("VTC/digest/1", views, 3, out);
}

vt_status vt_chain_epoch(const struct vt_chain *chain, uint64_t epoch,
                         struct vt_epoch_info *out)
{
    const struct vt_epoch *e;
    uint64_t recovered_at;

    if (epoch >= chain->epochs.count) {
        return VT_E_NOTFOUND;
    }
    e = chain->epochs.list[epoch];
    out->epoch = e->cs.epoch;
    out->start_height = e->cs.start_height;
    out->engine = e->parts->module->desc.id;
    out->version = e->parts->module->desc.version;
    out->protocol = e->parts->module->desc.protocol;
    out->rules = vt_rules_version(e->rules);
    out->is_recovered =
        vt_recovered_get(chain->ctx.tip.state, epoch, &recovered_at) == VT_OK;
    memcpy(out->parent.b, e->cs.parent, sizeof out->parent.b);
    out->member_count = e->cs.members.count;
    out->member_names = (const char *const *)e->names;
    out->member_keys = e->pks;
    out->member_weights = e->weights;
    out->attestation_quorum = e->electorate.quorum;
    return VT_OK;
}

vt_status vt_chain_border(const struct vt_chain *chain, uint64_t epoch,
                          struct vt_buf *out)
{
    return epoch == 0 || epoch >= chain->epochs.count
               ? VT_E_NOTFOUND
               : vt_border_read(&chain->epochs, epoch, out);
}

vt_status vt_chain_evidence(const struct vt_chain *chain, size_t index,
                            struct vt_evidence_info *out)
{
    const struct vt_evidence_record *r;
    const struct vt_epoch *epoch;

    if (index >= chain->duties.evidence.count) {
        return VT_E_NOTFOUND;
    }
    r = &chain->duties.evidence.records[index];
    epoch = chain->epochs.list[r->epoch];
    out->epoch = r->epoch;
    out->member = r->member;
    out->kind = r->kind;
    out->name =
        r->member < epoch->cs.members.count ? epoch->names[r->member] : "?";
    out->engine = epoch->parts->module->desc.id;
    out->seen_ms = r->seen_ms;
    out->count = r->count;
    out->is_verified = r->is_convicting;
    out->a = vt_view_of(r->items, r->a_len);
    out->b = vt_view_of(r->items + r->a_len, r->b_len);
    return VT_OK;
}

const struct vt_skewed_proposal *vt_timestamp_skew(const struct vt_chain *chain)
{
    return chain->pipe.skewed.is_confirmed &&
                   chain->pipe.skewed.epoch == chain->engine.epoch.epoch
               ? &chain->pipe.skewed
               : NULL;
}
