/* SPDX-License-Identifier: Apache-2.0
 *
 * show.c - transactions, receipts and headers as JSON.
 */
#include "api/show.h"

#include "base/bytes.h"
#include "base/utf8.h"
#include "modules/bank/controls.h"
#include "modules/contracts/contracts.h"

#include <stdio.h>

#define EXACT_MAX (UINT64_C(1) << 53)
#define EVENT_TXS_MAX 1000u /* ids listed in one event */

void vt_show_u64(struct vt_json_maker *m, const char *key, uint64_t v)
{
    vt_describe_number(&(struct vt_describe){.json = m}, key, v);
}

static void show_time(struct vt_json_maker *m, const char *key, int64_t ms)
{
    int64_t max = (int64_t)EXACT_MAX;

    vt_json_put_i64(m, key, ms > max ? max : ms < -max ? -max : ms);
}

void vt_show_address(struct vt_json_maker *m, const char *key,
                     const struct vt_rules *rules,
                     const struct vt_address *address)
{
    vt_describe_address(&(struct vt_describe){.json = m, .rules = rules}, key,
                        *address);
}

void vt_show_words(struct vt_json_maker *m, const char *key,
                   const char *hex_key, struct vt_view text)
{
    if (vt_utf8_is_plain(text)) {
        vt_json_put_view(m, key, text);
    } else {
        vt_json_put_hex(m, hex_key, text);
    }
}

void vt_show_receipt(struct vt_json_maker *m, const struct vt_rules *rules,
                     const struct vt_receipt *r)
{
    vt_json_open_object(m, "receipt");
    vt_json_put_hash(m, "tx", &r->tx);
    vt_json_put_text(m, "code", vt_tx_code_name(r->code));
    vt_json_put_text(m, "text", vt_tx_code_text(r->code));
    vt_json_put_amount(m, "fee", r->fee, vt_rules_asset_decimals(rules, 1));
    vt_json_put_amount(m, "burned", r->burned,
                       vt_rules_asset_decimals(rules, 0));
    if (!vt_hash_is_zero(&r->result)) {
        vt_show_u64(m, "gas_used", r->gas_used);
        vt_json_put_hash(m, "result", &r->result);
    }
    vt_json_close(m);
}

void vt_show_symbol(struct vt_json_maker *m, const struct vt_rules *rules,
                    const struct vt_state *state, const struct vt_hash *id,
                    const struct vt_asset *asset)
{
    vt_describe_asset_symbol(&(struct vt_describe){m, rules, state, NULL},
                             "symbol", id, asset);
}

static void show_asset(const struct vt_describe *d, const struct vt_hash *id,
                       const struct vt_asset *asset,
                       const struct vt_address *issuer)
{
    struct vt_json_maker *m = d->json;
    const struct vt_rules *rules = d->rules;
    struct vt_asset_label label;

    vt_asset_label(rules, d->state, id, asset, &label);
    vt_json_put_hash(m, "id", id);
    vt_show_symbol(m, rules, d->state, id, asset);
    if (label.origin_name[0] != '\0') {
        vt_json_put_text(m, "origin_name", label.origin_name);
    }
    if (label.has_origin) {
        vt_json_put_hash(m, "source_chain", &label.source_chain);
        vt_json_put_hash(m, "source_asset", &label.source_asset);
    }
    vt_show_words(m, "name", "name_hex", vt_view_str(asset->name));
    vt_json_put_u64(m, "decimals", asset->decimals);
    if (vt_hash_eq(id, &vt_asset_gas) || vt_hash_eq(id, &vt_asset_token)) {
        vt_json_put_null(m, "issuer");
    } else {
        vt_show_address(m, "issuer", rules, issuer);
    }
    vt_json_put_amount(m, "supply", asset->supply, asset->decimals);
    vt_json_put_amount(m, "supply_max", asset->supply_max, asset->decimals);
}

void vt_show_controlled_asset(const struct vt_describe *d,
                              const struct vt_hash *id,
                              const struct vt_asset *asset,
                              const struct vt_asset_controls *controls)
{
    const int has_new_issuer =
        controls != NULL && vt_asset_is_home(id, asset) &&
        !vt_address_eq(&controls->issuer, &asset->issuer);

    show_asset(d, id, asset,
               has_new_issuer ? &controls->issuer : &asset->issuer);
    if (has_new_issuer) {
        vt_describe_address(d, "registered_by", asset->issuer);
    }
    if (controls != NULL) {
        vt_describe_asset_roles(d, controls);
    }
}

void vt_show_tx(struct vt_json_maker *m, const char *key,
                const struct vt_rules *rules, const struct vt_state *state,
                const struct vt_tx *tx)
{
    vt_describe_tx(&(struct vt_describe){m, rules, state, NULL}, key, tx);
}

/* ---- contracts ----------------------------------------------------------- */

void vt_show_machines(struct vt_json_maker *m, const struct vt_rules *rules)
{
    const struct vt_machines *machines = vt_rules_machines(rules);
    const struct vt_machine *machine = vt_machines_at(machines, 0);

    if (machine == NULL) {
        vt_json_put_null(m, "contracts");
        return;
    }
    vt_json_open_object(m, "contracts");
    vt_json_put_amount(m, "gas_price", vt_amount_u64(vt_rules_gas_price(rules)),
                       vt_rules_asset_decimals(rules, 1));
    vt_show_u64(m, "block_gas", vt_rules_block_gas(rules));
    vt_json_open_array(m, "engines");
    for (uint32_t i = 0; machine != NULL;
         machine = vt_machines_at(machines, ++i)) {
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "bytecode", vt_machine_bytecode(machine));
        vt_show_u64(m, "revision", machine->revision);
        vt_json_put_bool(m, "packages",
                         machine->stable != NULL &&
                             machine->stable->load != NULL);
        vt_json_close(m);
    }
    vt_json_close(m);
    vt_json_close(m);
}

/* ---- headers ------------------------------------------------------------- */

void vt_show_header(struct vt_json_maker *m, const struct vt_rules *rules,
                    const struct vt_header *h, const struct vt_hash *id)
{
    vt_json_put_u64(m, "version", h->version);
    vt_show_u64(m, "height", h->height);
    vt_json_put_hash(m, "id", id);
    vt_json_put_hash(m, "parent", &h->parent);
    vt_json_put_hash(m, "chain_id", &h->chain_id);
    vt_show_u64(m, "epoch", h->epoch);
    show_time(m, "time_ms", h->time_ms);
    vt_show_address(m, "proposer", rules, &h->proposer);
    vt_json_put_u64(m, "proposer_index", h->proposer_index);
    vt_json_put_u64(m, "tx_count", h->tx_count);
    vt_json_put_hash(m, "body_root", &h->body_root);
    vt_show_u64(m, "exec_height", h->exec_height);
    vt_json_put_hash(m, "state_root", &h->state_root);
    vt_json_put_hash(m, "receipts_root", &h->receipts_root);
    vt_json_open_object(m, "ledger_roots");
    for (uint32_t i = 0; i < VT_LEDGER_COUNT; i++) {
        vt_json_put_hash(m, vt_ledger_names[i], &h->ledger_root[i]);
    }
    vt_json_close(m);
    vt_json_put_hash(m, "params", &h->params);
    vt_json_put_hex(m, "payload", h->payload);
    vt_json_put_hex(m, "handoff", h->handoff);
}

void vt_show_proof_head(struct vt_json_maker *m, int stage,
                        const struct vt_placed *placed)
{
    const struct vt_tx *tx = &placed->block->txs[placed->index];

    vt_json_put_text(m, "stage", vt_api_stage_names[stage]);
    vt_json_put_hash(m, "id", &tx->id);
    vt_json_put_hex(m, "tx", tx->raw);
}

void vt_show_placed(struct vt_json_maker *m, const char *key,
                    const struct vt_placed *placed)
{
    struct vt_hash path[64];
    size_t count = 0;

    if (vt_block_tx_path(placed->block, placed->index, path, &count) != VT_OK) {
        m->failed = VT_E_NOMEM;
        return;
    }
    vt_json_open_object(m, key);
    vt_json_put_hex(m, "header", placed->block->raw_header);
    vt_json_put_hex(m, "seal", placed->seal);
    vt_json_put_u64(m, "index", placed->index);
    vt_json_open_array(m, "path");
    for (size_t i = 0; i < count; i++) {
        vt_json_put_hash(m, NULL, &path[i]);
    }
    vt_json_close(m);
    vt_json_close(m);
}

/* ---- events -------------------------------------------------------------- */

void vt_show_line(struct vt_json_maker *m, struct vt_buf *out)
{
    struct vt_json *json = NULL;
    vt_status status = vt_json_end(m, &json);

    if (status == VT_OK) {
        (void)vt_json_print(json, 0, out);
    } else {
        out->failed = status;
    }
    vt_json_free(json);
}

void vt_show_final(const struct vt_api_chain *chain,
                   const struct vt_block *block, struct vt_buf *out)
{
    const struct vt_header *h = &block->header;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_text(&m, "chain", chain->name);
    vt_show_u64(&m, "height", h->height);
    vt_json_put_hash(&m, "id", &block->id);
    vt_json_put_hash(&m, "block", &block->id);
    vt_json_put_i64(&m, "time_ms", h->time_ms);
    vt_json_put_u64(&m, "tx_count", h->tx_count);
    vt_json_open_array(&m, "txs");
    for (uint32_t i = 0; i < h->tx_count && i < EVENT_TXS_MAX; i++) {
        vt_json_put_hash(&m, NULL, &block->txs[i].id);
    }
    vt_json_close(&m);
    vt_show_line(&m, out);
}

void vt_show_halted(const struct vt_api_chain *chain, uint64_t height,
                    const char *why, struct vt_buf *out)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_text(&m, "chain", chain->name);
    vt_show_u64(&m, "height", height);
    vt_show_words(&m, "text", "text_hex", vt_view_str(why));
    vt_show_line(&m, out);
}
