/* SPDX-License-Identifier: Apache-2.0
 *
 * indexed.c - see indexed.h.
 */
#include "api/events/indexed.h"

#include "api/events/subs.h"
#include "api/pruned.h"
#include "api/show.h"
#include "api/show_posting.h"
#include "base/bytes.h"
#include "json/json_line.h"
#include "ledger/rules.h"
#include "modules/bank/changes.h"
#include "modules/contracts/changes.h"

#define CHANGES_PER_EVENT 200u
#define STORAGE_BYTES_PER_EVENT 32768u /* and one more change */

static void begin(struct vt_json_maker *m, const struct vt_api_chain *chain,
                  uint64_t height)
{
    vt_json_put_text(m, "chain", chain->name);
    vt_show_u64(m, "height", height);
}

void vt_indexed_start(struct vt_api_chain *chain, uint64_t height,
                      struct vt_buf *out)
{
    const uint64_t first_posted = vt_api_first_posted(chain);
    struct vt_json_line line;
    struct vt_json_maker *m = vt_json_line_begin(&line, out);
    struct vt_snap snap;
    struct vt_retention retention;

    vt_api_snap(chain, &snap);
    vt_api_retention(chain, &retention);
    begin(m, chain, height);
    vt_json_put_hash(m, "chain_id", &chain->id);
    vt_show_u64(m, "first_height", retention.complete_from);
    vt_show_u64(m, "postings_from", first_posted > 1 ? first_posted : 0);
    vt_show_u64(m, "tip_height", snap.status.executed_height);
    vt_json_put_hash(m, "tip_id", &snap.status.final_id);
    vt_json_put_bool(m, "fills_gaps", 1);
    vt_json_put_bool(m, "volatile", snap.status.has_volatile_log);
    vt_json_put_bool(m, "alone",
                     snap.status.member_count == 1 && snap.status.self == 0 &&
                         snap.status.peers_up == 0);
    vt_json_line_end(&line);
    vt_api_snap_fini(&snap);
}

static void put_change(struct vt_json_maker *m, const struct vt_rules *rules,
                       const struct vt_state *state,
                       const struct vt_bank_change *change,
                       struct vt_asset *asset)
{
    vt_json_open_object(m, NULL);
    if (change->is_supply) {
        struct vt_asset_controls controls;
        const int has_controls =
            vt_asset_controls_get(state, &change->asset, &controls) == VT_OK;

        asset->supply = change->amount;
        vt_show_controlled_asset(&(struct vt_describe){m, rules, state, NULL},
                                 &change->asset, asset,
                                 has_controls ? &controls : NULL);
        if (vt_asset_is_native(&change->asset)) {
            vt_json_put_null(m, "supply"); /* The state has no such entry. */
        }
    } else {
        vt_show_address(m, "address", rules, &change->owner);
        vt_json_put_hash(m, "asset", &change->asset);
        vt_json_put_amount(m, "amount", change->amount, asset->decimals);
        vt_json_put_amount(m, "units", change->amount, 0);
    }
    vt_json_close(m);
}

/* An asset has its supply after the block, and the rest from the newest state.
 * A block that changes its issuer lists it again. */
static void put_changes(struct vt_json_maker *m, struct vt_api_chain *chain,
                        struct vt_view list, int wants_supplies)
{
    struct vt_bank_change change;
    struct vt_asset asset;
    struct vt_snap snap;

    vt_api_snap(chain, &snap);
    vt_json_open_array(m, wants_supplies ? "assets" : "balances");
    while (m->failed == VT_OK && vt_bank_change_take(&list, &change)) {
        if (change.is_supply != wants_supplies) {
            continue;
        }
        m->failed =
            vt_asset_find(chain->rules, snap.state, &change.asset, &asset);
        put_change(m, chain->rules, snap.state, &change, &asset);
    }
    vt_json_close(m);
    vt_api_snap_fini(&snap);
}

static void put_writer(struct vt_json_maker *m, const struct vt_header *header,
                       struct vt_posting_origin writer)
{
    if (writer.kind == VT_POSTED_BY_TRANSACTION) {
        vt_json_put_text(m, "origin", "transaction");
        vt_json_put_u64(m, "index", writer.index);
    } else if (writer.kind == VT_POSTED_BY_TIMER) {
        vt_json_put_text(m, "origin", "timer");
        vt_json_put_u64(m, "index", (uint64_t)header->tx_count + writer.index);
    } else {
        vt_json_put_text(m, "origin",
                         writer.index == VT_MIGRATION_WRITER_INDEX ? "migration"
                                                                   : "block");
    }
}

static void put_storage(struct vt_json_maker *m, const struct vt_rules *rules,
                        const struct vt_header *header, struct vt_view *list)
{
    const size_t whole = list->len;
    struct vt_storage_change change;
    struct vt_hash entry;

    vt_json_open_array(m, "storage");
    while (whole - list->len < STORAGE_BYTES_PER_EVENT &&
           vt_storage_change_take(list, &change)) {
        vt_storage_key(&change.contract, change.key, &entry);
        vt_json_open_object(m, NULL);
        vt_json_put_hash(m, "entry", &entry);
        vt_show_address(m, "contract", rules, &change.contract);
        vt_json_put_hex(m, "key_hex", change.key);
        put_writer(m, header, change.writer);
        if (change.value.len > 0 && !vt_show_value(m, "value", change.value)) {
            vt_json_put_hex(m, "value_hex", change.value);
        }
        vt_json_close(m);
    }
    vt_json_close(m);
}

void vt_indexed_balances(struct vt_api_chain *chain,
                         const struct vt_header *header, struct vt_view *list,
                         struct vt_buf *out)
{
    struct vt_view part = vt_view_of(list->ptr, 0);
    struct vt_json_line line;
    struct vt_json_maker *m = vt_json_line_begin(&line, out);

    while (part.len < (size_t)CHANGES_PER_EVENT * VT_BANK_CHANGE_LEN &&
           part.len < list->len &&
           list->ptr[part.len] != VT_STORAGE_CHANGES_MARK) {
        part.len += VT_BANK_CHANGE_LEN;
    }
    part.len = part.len < list->len ? part.len : list->len;
    *list = vt_view_of(list->ptr + part.len, list->len - part.len);
    begin(m, chain, header->height);
    put_changes(m, chain, part, 0);
    put_changes(m, chain, part, 1);
    if (list->len > 0 && list->ptr[0] == VT_STORAGE_CHANGES_MARK) {
        put_storage(m, chain->rules, header, list);
    }
    vt_json_line_end(&line);
}

void vt_indexed_block(struct vt_api_chain *chain, const struct vt_block *block,
                      int lacks_postings, struct vt_buf *out)
{
    struct vt_json_line line;
    struct vt_json_maker *m = vt_json_line_begin(&line, out);

    begin(m, chain, block->header.height);
    vt_show_u64(m, "tip_height", vt_events_newest(chain));
    if (lacks_postings) {
        vt_json_put_bool(m, "lacks_postings", 1);
    }
    vt_show_address(m, "burn_address", chain->rules, &vt_address_black_hole);
    vt_json_put_hash(m, "token", &vt_asset_token);
    vt_json_put_amount(m, "emitted",
                       vt_economy_emission(chain->rules,
                                           chain->rules->genesis_time_ms,
                                           block->header.time_ms),
                       vt_rules_asset_decimals(chain->rules, 1));
    vt_json_open_object(m, "header");
    vt_show_header(m, chain->rules, &block->header, &block->id);
    vt_json_close(m);
    vt_json_line_end(&line);
}
