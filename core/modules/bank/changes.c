/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.c - see changes.h.
 */
#include "modules/bank/changes.h"

#include "base/bytes.h"
#include "ledger/store_writes.h"
#include "modules/bank/internal.h"

struct listing {
    vt_change_handler *handle;
    void *ctx;
};

static void put(struct vt_buf *out, const struct vt_bank_change *change)
{
    (void)vt_buf_put_u8(out, (uint8_t)change->is_supply);
    (void)vt_buf_put(out, &change->owner, VT_ADDRESS_LEN);
    (void)vt_buf_put(out, &change->asset, VT_HASH_LEN);
    (void)vt_buf_put_amount(out, change->amount);
}

int vt_bank_change_take(struct vt_view *list, struct vt_bank_change *out)
{
    struct vt_rd rd;

    if (list->len < VT_BANK_CHANGE_LEN) {
        return 0;
    }
    vt_rd_init(&rd, *list);
    out->is_supply = vt_rd_u8(&rd);
    vt_rd_copy(&rd, &out->owner, VT_ADDRESS_LEN);
    vt_rd_copy(&rd, &out->asset, VT_HASH_LEN);
    out->amount = vt_rd_amount(&rd);
    *list = vt_view_of(list->ptr + VT_BANK_CHANGE_LEN,
                       list->len - VT_BANK_CHANGE_LEN);
    return 1;
}

/* The entry is an account for a native asset, and otherwise a holding. */
static struct vt_amount balance_in(struct vt_view entry,
                                   const struct vt_hash *asset)
{
    struct vt_account account = {0};
    struct vt_holding holding = {0};

    if (!vt_asset_is_native(asset)) {
        (void)vt_holding_decode(entry, &holding);
        return holding.amount;
    }
    (void)vt_account_decode(entry, &account);
    return vt_hash_eq(asset, &vt_asset_gas) ? account.gas : account.token;
}

/* The key starts with the owner. A write that changes nothing is left out. */
static void visit_balance(const struct listing *l, struct vt_view key,
                          const struct vt_hash *asset, struct vt_view before,
                          struct vt_view after)
{
    const struct vt_amount earlier = balance_in(before, asset);
    struct vt_bank_change change = {.asset = *asset,
                                    .amount = balance_in(after, asset)};

    memcpy(&change.owner, key.ptr, VT_ADDRESS_LEN);
    if (vt_amount_cmp(earlier, change.amount) != 0) {
        l->handle(l->ctx, &change, earlier);
    }
}

/* An absent entry has an empty value, which holds nothing. */
static void visit_entry(void *ctx, const struct vt_record_type *record,
                        struct vt_view key, struct vt_view before,
                        struct vt_view after)
{
    const struct listing *l = ctx;
    struct vt_bank_change change = {.is_supply = 1};
    struct vt_asset asset;

    if (record == &vt_account_record) {
        visit_balance(l, key, &vt_asset_token, before, after);
        visit_balance(l, key, &vt_asset_gas, before, after);
    } else if (record == &vt_holding_record) {
        memcpy(&change.asset, key.ptr + VT_ADDRESS_LEN, VT_HASH_LEN);
        visit_balance(l, key, &change.asset, before, after);
    } else if (record == &vt_asset_record &&
               vt_asset_decode(after, &asset) == VT_OK) {
        memcpy(&change.asset, key.ptr, VT_HASH_LEN);
        change.amount = asset.supply;
        l->handle(l->ctx, &change,
                  vt_asset_decode(before, &asset) == VT_OK ? asset.supply
                                                           : vt_amount_u64(0));
    }
}

void vt_bank_visit_changes(const struct vt_exec *x, vt_change_handler *handle,
                           void *ctx)
{
    vt_store_visit_assets(x->store, visit_entry,
                          &(struct listing){handle, ctx});
}

static void list_change(void *out, const struct vt_bank_change *change,
                        struct vt_amount before)
{
    (void)before;
    put(out, change);
}

struct issuer_listing {
    const struct vt_state *before;
    struct vt_buf *out;
};

/* An asset with a new issuer is listed with the supply that it had before the
 * block. One that the block has registered is listed anyway. */
static void list_new_issuer(void *ctx, struct vt_view key, struct vt_view value,
                            struct vt_posting_origin writer)
{
    const struct issuer_listing *l = ctx;
    struct vt_bank_change change = {.is_supply = 1};
    struct vt_asset_controls before;
    struct vt_asset_controls after;
    struct vt_asset asset;

    (void)writer;
    memcpy(&change.asset, key.ptr, VT_HASH_LEN);
    if (vt_asset_controls_decode(value, &after) != VT_OK ||
        vt_asset_get(l->before, &change.asset, &asset) != VT_OK) {
        return;
    }
    if (vt_asset_controls_get(l->before, &change.asset, &before) != VT_OK ||
        !vt_address_eq(&before.issuer, &after.issuer)) {
        change.amount = asset.supply;
        put(l->out, &change);
    }
}

void vt_bank_list_changes(const struct vt_exec *x, struct vt_buf *out)
{
    /* These come first, so that a change of the supply replaces them. */
    vt_store_visit_writes(x->store, &vt_asset_controls_record, list_new_issuer,
                          &(struct issuer_listing){x->store->parent, out});
    vt_bank_visit_changes(x, list_change, out);
}

void vt_bank_list_genesis(const struct vt_rules *rules, struct vt_buf *out)
{
    put(out, &(struct vt_bank_change){.is_supply = 1, .asset = vt_asset_token});
    put(out, &(struct vt_bank_change){.is_supply = 1, .asset = vt_asset_gas});
    for (size_t i = 0; i < rules->genesis_count; i++) {
        const struct genesis_row *row = &rules->genesis[i];

        put(out, &(struct vt_bank_change){0, row->address, vt_asset_token,
                                          row->token});
        put(out,
            &(struct vt_bank_change){0, row->address, vt_asset_gas, row->gas});
    }
}

static void post_allocation(const struct vt_address *to, struct vt_hash asset,
                            struct vt_amount amount, struct vt_buf *out)
{
    if (!vt_amount_is_zero(amount)) {
        vt_posting_put(out, &(struct vt_posting){.from = VT_SUPPLY,
                                                 .to = vt_party_at(to, amount),
                                                 .asset = asset,
                                                 .amount = amount,
                                                 .cause = VT_CAUSE(GENESIS)});
    }
}

void vt_bank_post_genesis(const struct vt_rules *rules, struct vt_buf *out)
{
    for (size_t i = 0; i < rules->genesis_count; i++) {
        const struct genesis_row *row = &rules->genesis[i];

        post_allocation(&row->address, vt_asset_token, row->token, out);
        post_allocation(&row->address, vt_asset_gas, row->gas, out);
    }
}
