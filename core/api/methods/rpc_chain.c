/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_chain.c - chain.status, tx.fee and block.get.
 */
#include "api/methods.h"

#include "api/archived.h"
#include "base/bytes.h"
#include "base/items.h"
#include "base/status.h"
#include "chain/restored.h"
#include "chain/stored.h"
#include "ledger/missing.h"
#include "ledger/rules.h"

#include <inttypes.h>

#define VT_API_IDS_MAX 10000u /* transactions of block.get, as ids */
#define VT_API_TXS_MAX 1000u  /* and decoded */

/* ---- chain.status -------------------------------------------------------- */

struct status_hop {
    struct vt_hop hop;
    struct vt_chain_status status;
    uint64_t custody_paused_ms, custody_restored_ms;
    int awaits_epoch;
    vt_status failed; /* nobody knows the status of a far chain */
    struct vt_err err;
};

/* Thread: chain, or pool for a far one. */
static vt_status get_status(const struct vt_api_chain *chain,
                            struct vt_chain_status *out, struct vt_err *err)
{
    if (chain->far != NULL) {
        return chain->far->status(chain->far_ctx, out, err);
    }
    vt_chain_get_status(chain->chain, out);
    return VT_OK;
}

static int ask_status(struct vt_hop *hop)
{
    struct status_hop *s = (struct status_hop *)hop;

    s->failed = get_status(hop->chain, &s->status, &s->err);
    if (hop->chain->far == NULL) {
        s->custody_paused_ms = vt_chain_custody_paused_ms(hop->chain->chain);
        s->custody_restored_ms =
            vt_chain_custody_restored_ms(hop->chain->chain);
        s->awaits_epoch = vt_chain_awaits_epoch(hop->chain->chain);
    }
    return 1;
}

/* What some governors want instead: null, or "nothing" to withdraw it. */
static void put_rival(struct vt_json_maker *m, const struct vt_chain_status *s)
{
    if (s->rival_engine[0] == '\0') {
        vt_json_put_null(m, "instead");
        return;
    }
    vt_json_open_object(m, "instead");
    vt_json_put_text(m, "to", s->rival_at == 0 ? "nothing" : s->rival_engine);
    vt_show_u64(m, "at", s->rival_at);
    vt_json_put_hash(m, "digest", &s->rival_digest);
    vt_json_close(m);
}

/* null when none is under way */
static void put_switch(struct vt_json_maker *m, const struct vt_chain_status *s)
{
    static const char *const phases[] = {"", "proposed", "scheduled",
                                         "sealing"};

    if (s->switching.phase == 0) {
        vt_json_put_null(m, "switch");
        return;
    }
    vt_json_open_object(m, "switch");
    vt_json_put_text(m, "phase", phases[s->switching.phase]);
    vt_json_put_text(m, "to", s->switch_engine);
    vt_show_u64(m, "at", s->switching.at);
    vt_show_u64(m, "since", s->switching.since);
    vt_json_put_hash(m, "digest", &s->switching.digest);
    vt_show_u64(m, "ready", s->switch_ready);
    vt_show_u64(m, "of", s->switch_total);
    put_rival(m, s);
    vt_json_close(m);
}

static void put_heights(struct vt_json_maker *m,
                        const struct vt_chain_status *s)
{
    vt_show_u64(m, "final_height", s->final_height);
    vt_show_u64(m, "executed_height", s->executed_height);
    vt_show_u64(m, "first_height", s->first_height);
    vt_show_u64(m, "head_height", s->head_height);
    vt_json_put_hash(m, "final_id", &s->final_id);
    vt_json_put_hash(m, "state_root", &s->state_root);
    vt_json_put_i64(m, "final_time_ms", s->final_time_ms);
    vt_show_u64(m, "epoch", s->epoch);
    vt_show_u64(m, "epoch_start", s->epoch_start);
    put_switch(m, s);
    vt_show_u64(m, "txs_total", s->txs_total);
    vt_show_u64(m, "evidence_count", s->evidence_count);
    vt_show_u64(m, "mempool_count", s->mempool_count);
    vt_show_u64(m, "mempool_bytes", s->mempool_bytes);
    vt_show_u64(m, "mempool_runnable", s->mempool_runnable);
}

static void put_members(struct vt_json_maker *m,
                        const struct vt_chain_status *s)
{
    vt_json_put_u64(m, "member_count", s->member_count);
    if (s->self == VT_PEER_NONE) {
        vt_json_put_null(m, "self");
    } else {
        vt_json_put_u64(m, "self", s->self);
    }
    vt_json_put_u64(m, "peers_up", s->peers_up);
    vt_json_put_bool(m, "syncing", s->syncing);
    vt_show_u64(m, "best_peer_height", s->best_peer_height);
    vt_json_put_bool(m, "halted", s->halted);
    vt_show_words(m, "halted_why", "halted_why_hex",
                  vt_view_of(s->halted_why, strlen(s->halted_why)));
}

static void put_sentence(struct vt_json_maker *m, const char *key,
                         const char *hex_key, const char *text)
{
    if (text[0] == '\0') {
        vt_json_put_null(m, key);
    } else {
        vt_show_words(m, key, hex_key, vt_view_str(text));
    }
}

static void put_health(struct vt_json_maker *m, const struct vt_chain_status *s)
{
    const char *names = s->unreachable;
    const char *name;
    size_t len;

    vt_json_put_bool(m, "caught_up", !s->may_be_behind);
    vt_json_put_bool(m, "quorum_reachable", !s->lacks_quorum);
    vt_json_open_array(m, "validators_unreachable");
    while ((len = vt_item_next(&names, &name)) > 0) {
        vt_json_put_view(m, NULL, vt_view_of(name, len));
    }
    vt_json_close(m);
    put_sentence(m, "voting_paused", "voting_paused_hex", s->voting_paused);
    put_sentence(m, "switch_obstacle", "switch_obstacle_hex",
                 s->switch_obstacle);
    vt_json_put_bool(m, "awaits_decisions", s->awaits_decisions);
    if (s->has_parent_age) {
        vt_show_u64(m, "parent_age_ms", s->parent_age_ms);
        vt_json_put_bool(m, "parent_too_old", s->is_parent_too_old);
    }
    put_sentence(m, "upgrade_obstacle", "upgrade_obstacle_hex",
                 s->upgrade_obstacle);
    vt_json_put_bool(m, "rules_pinned", s->rules->is_pinned);
}

static void put_native(struct vt_json_maker *m, const struct vt_rules *rules,
                       int gas)
{
    uint32_t decimals = vt_rules_asset_decimals(rules, gas);

    vt_json_open_object(m, gas ? "gas" : "token");
    vt_json_put_text(m, "symbol", vt_rules_asset_name(rules, gas));
    vt_json_put_u64(m, "decimals", decimals);
    if (gas) {
        vt_json_put_amount(m, "fee_min", vt_rules_fee_min(rules), decimals);
    }
    vt_json_close(m);
}

static void put_fees(struct vt_json_maker *m, const struct vt_rules *rules)
{
    const struct fee_rules *fees = &rules->fees;
    const uint32_t decimals = rules->gas_decimals;

    vt_json_open_object(m, "fees");
    vt_json_put_amount(m, "transfer", vt_amount_u64(fees->transfer), decimals);
    vt_json_put_amount(m, "asset", vt_amount_u64(fees->asset), decimals);
    vt_json_put_amount(m, "contract", vt_amount_u64(fees->contract), decimals);
    vt_json_put_amount(m, "application", vt_amount_u64(fees->application),
                       decimals);
    vt_json_put_amount(m, "rent", vt_amount_u64(fees->rent), decimals);
    vt_json_put_u64(m, "data_share", fees->data_share);
    vt_json_put_u64(m, "data_reward", fees->data_reward);
    vt_json_put_i64(m, "period_ms", fees->period_ms);
    vt_json_put_i64(m, "warning_ms", fees->warning_ms);
    vt_json_put_i64(m, "grace_ms", fees->grace_ms);
    vt_json_close(m);
}

static void put_value(void *ctx, const char *name, int64_t value)
{
    vt_json_put_i64(ctx, name, value);
}

/* What the engine counts and measures on this node. */
static void put_engine(struct vt_json_maker *m, const struct vt_chain_status *s,
                       const char *chain)
{
    vt_json_open_object(m, "engine_values");
    vt_metric_of_plugin(s->engine_stem, chain, put_value, m);
    vt_json_close(m);
}

static void tell_status(struct vt_hop *hop)
{
    const struct status_hop *asked = (struct status_hop *)hop;
    const struct vt_chain_status *s = &asked->status;
    const struct vt_rules *rules = s->rules;
    struct vt_call *call = hop->call;
    struct vt_json_maker m;

    if (asked->failed != VT_OK) {
        vt_call_fail(call, VT_RPC_BUSY, "%s", asked->err.text);
        return;
    }
    vt_call_begin_object(call, &m);
    vt_json_put_text(&m, "name", hop->chain->name);
    vt_json_put_text(&m, "engine", s->engine);
    vt_json_put_text(&m, "parent", hop->chain->config->parent);
    vt_json_put_hash(&m, "chain_id", &s->chain_id);
    vt_json_put_hash(&m, "params", &s->params);
    vt_json_put_u64(&m, "rules", vt_rules_version(rules));
    put_heights(&m, s);
    vt_show_retention(&m, hop->chain);
    put_members(&m, s);
    put_health(&m, s);
    if (asked->awaits_epoch) {
        vt_json_put_bool(&m, "awaits_epoch", 1);
    }
    if (asked->custody_paused_ms != 0) {
        vt_json_put_u64(&m, "custody_paused_ms", asked->custody_paused_ms);
    }
    if (asked->custody_restored_ms != 0) {
        vt_json_put_u64(&m, "custody_restored_ms", asked->custody_restored_ms);
    }
    vt_json_put_amount(&m, "emitted", s->emitted,
                       vt_rules_asset_decimals(rules, 1));
    vt_json_put_amount(&m, "burned", s->burned,
                       vt_rules_asset_decimals(rules, 0));
    put_native(&m, rules, 0);
    put_native(&m, rules, 1);
    vt_show_machines(&m, rules);
    if (vt_rules_version(rules) >= 2) {
        vt_json_put_amount(&m, "gas_price",
                           vt_amount_u64(vt_rules_gas_price(rules)),
                           vt_rules_asset_decimals(rules, 1));
        put_fees(&m, rules);
    }
    put_engine(&m, s, hop->chain->name);
    vt_call_end(call, &m);
}

void vt_rpc_chain_status(struct vt_call *call, struct vt_args *args)
{
    struct status_hop job = {.hop = {.ask = ask_status, .tell = tell_status},
                             .err = VT_ERR_INIT};

    vt_call_send(call, args->chain, &job.hop, sizeof job);
}

/* ---- tx.fee -------------------------------------------------------------- */

static void put_fee(struct vt_json_maker *m, const struct vt_rules *rules,
                    const struct vt_tx *tx, uint64_t signatures)
{
    const struct vt_amount gas = vt_tx_gas_price(rules, tx, tx->gas_limit);
    const struct vt_amount charge = vt_tx_charge(rules, tx);
    struct vt_amount base = {0, 0};
    struct vt_amount fee;

    /* The range of fee_min rules out an overflow. */
    (void)!vt_amount_mul_u64(rules->fee_min,
                             vt_tx_fee_times(tx) + signatures - 1, &base);
    fee = vt_amount_add_or_max(vt_amount_add_or_max(base, gas), charge);
    vt_json_put_amount(m, "fee", fee, rules->gas_decimals);
    vt_json_put_amount(m, "base", base, rules->gas_decimals);
    vt_json_put_amount(m, "gas", gas, rules->gas_decimals);
    vt_json_put_amount(m, "charge", charge, rules->gas_decimals);
    vt_json_put_amount(m, "units", fee, 0);
}

int vt_tx_fee_knows_kind(struct vt_call *call, const struct vt_args *args)
{
    const uint16_t kind = (uint16_t)args->kind;
    const struct vt_missing_module *missing = vt_missing_kind(kind);

    if (vt_tx_kind_name(kind) == NULL) {
        vt_call_fail_param(call, "kind", "a kind from the reference",
                           missing != NULL
                               ? vt_tx_code_text(missing->code)
                               : "this node knows no transaction of this kind");
        return 0;
    }
    return 1;
}

/* A light node learns the rules in force only with the status. */
void vt_compute_tx_fee(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_tx tx = {.kind = (uint16_t)args->kind,
                             .gas_limit = args->gas,
                             .payload = vt_buf_view(&args->payload)};
    struct vt_err err = VT_ERR_INIT;
    struct vt_chain_status status;

    if (get_status(args->chain, &status, &err) == VT_OK) {
        put_fee(&a->json, status.rules, &tx, args->signatures);
    } else {
        vt_answer_fail(a, VT_RPC_BUSY, "%s", err.text);
    }
}

/* ---- block.get ----------------------------------------------------------- */

struct block_hop {
    struct vt_hop hop;
    int by_id, is_newest;
    struct vt_hash id;
    uint64_t height;
    int may_lag; /* behind the block that is asked for */
    uint64_t first, count;
    int wants_txs;
    vt_status status;
    struct vt_block *block;
    struct vt_buf seal, proof;
    struct vt_archive_job archive;
};

static vt_status read_block(struct vt_archive_job *job,
                            struct vt_archive *archive)
{
    struct block_hop *b = (struct block_hop *)job->hop;
    struct vt_archived found = {0};
    vt_status status;

    vt_buf_clear(&b->seal);
    status = b->by_id ? vt_archive_find(archive, &b->id, &found, NULL,
                                        &job->is_absent, &job->err)
                      : vt_archive_block(archive, b->height, &b->block,
                                         &b->seal, &job->err);
    if (found.block != NULL) {
        b->block = vt_block_ref(found.block);
        status = vt_buf_put(&b->seal, found.seal.ptr, found.seal.len);
    }
    if (status == VT_OK) {
        b->status = vt_stored_short_seal(job->hop->chain->chain, b->block,
                                         vt_buf_view(&b->seal), &b->proof);
    }
    vt_archived_fini(&found);
    return status;
}

static int ask_block(struct vt_hop *hop)
{
    struct block_hop *b = (struct block_hop *)hop;
    struct vt_chain *chain = hop->chain->chain;
    struct vt_chain_status status;

    vt_chain_get_status(chain, &status);
    /* A client may wait for a block that no peer has yet. */
    b->may_lag = vt_chain_may_lag(chain) &&
                 (b->by_id || b->height <= status.best_peer_height);
    if (b->is_newest) {
        b->height = status.executed_height;
    }
    b->status = b->by_id
                    ? vt_chain_block_by_id(chain, &b->id, &b->block, &b->seal)
                    : vt_chain_block(chain, b->height, &b->block, &b->seal);
    if (b->status == VT_OK) {
        b->status = vt_chain_short_seal(chain, &b->block->header, &b->block->id,
                                        vt_buf_view(&b->seal), &b->proof);
    }
    return b->status == VT_E_NOTFOUND && vt_api_has_archived(hop->chain)
               ? vt_api_ask_archive(hop, &b->archive, VT_ARCHIVE_BLOCKS,
                                    read_block)
               : 1;
}

static void put_txs(struct vt_json_maker *m, struct block_hop *b)
{
    struct vt_api_chain *chain = b->hop.chain;
    uint64_t total = b->block->header.tx_count;
    struct vt_snap snap;

    vt_api_snap(chain, &snap);
    vt_json_open_array(m, "txs");
    for (uint64_t i = b->first; i < total && i - b->first < b->count; i++) {
        if (b->wants_txs) {
            vt_show_tx(m, NULL, chain->rules, snap.state, &b->block->txs[i]);
        } else {
            vt_json_put_hash(m, NULL, &b->block->txs[i].id);
        }
    }
    vt_json_close(m);
    vt_api_snap_fini(&snap);
}

static void tell_block(struct vt_hop *hop)
{
    struct block_hop *b = (struct block_hop *)hop;
    struct vt_call *call = hop->call;
    const uint64_t height = b->by_id ? VT_HEIGHT_UNKNOWN : b->height;
    struct vt_json_maker m;

    if (vt_call_fail_archive(call, &b->archive)) {
        return;
    }
    if (b->status == VT_E_NOTFOUND && !b->archive.is_absent &&
        vt_api_is_block_pruned(hop->chain, height)) {
        vt_call_fail_pruned(call, hop->chain, height);
        return;
    }
    if (b->status == VT_E_NOTFOUND && b->may_lag) {
        vt_call_fail_lagging(call, "block");
        return;
    }
    if (b->status == VT_E_NOTFOUND && b->by_id) {
        vt_call_fail(call, VT_RPC_NOT_FOUND,
                     "this node has no final block with that id");
        return;
    }
    if (b->status == VT_E_NOTFOUND) {
        vt_call_fail(call, VT_RPC_NOT_FOUND,
                     "height %" PRIu64 " is not final here", b->height);
        return;
    }
    if (b->status != VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL,
                     "the block cannot be read (status %d); see the node's log",
                     (int)b->status);
        return;
    }
    vt_call_begin_object(call, &m);
    vt_show_header(&m, hop->chain->rules, &b->block->header, &b->block->id);
    vt_json_put_u64(&m, "size_bytes", b->block->raw.len);
    vt_json_put_hex(&m, "header", b->block->raw_header);
    vt_json_put_hex(&m, "seal", vt_buf_view(&b->seal));
    vt_json_put_hex(&m, "proof", vt_buf_view(&b->proof));
    put_txs(&m, b);
    vt_call_end(call, &m);
}

static void free_block(struct vt_hop *hop)
{
    struct block_hop *b = (struct block_hop *)hop;

    vt_block_unref(b->block);
    vt_buf_fini(&b->seal);
    vt_buf_fini(&b->proof);
}

void vt_rpc_block_get(struct vt_call *call, struct vt_args *args)
{
    const uint64_t max = args->txs ? VT_API_TXS_MAX : VT_API_IDS_MAX;
    struct block_hop job = {
        .hop = {.ask = ask_block, .tell = tell_block, .release = free_block},
        .by_id = args->has_id,
        .is_newest = !args->has_id && !args->has_height,
        .id = args->id,
        .height = args->height,
        .first = args->first,
        .count = !args->has_count || args->count > max ? max : args->count,
        .wants_txs = args->txs,
        .seal = VT_BUF_INIT(VT_SEAL_MAX),
        .proof = VT_BUF_INIT(VT_SEAL_MAX)};

    if (args->has_height && args->has_id) {
        vt_call_fail_param(call, "id",
                           "height or id, or neither for the newest",
                           "'height' and 'id' are both given: give one");
        return;
    }
    job.hop.turns = vt_api_block_turns(args->chain);
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
