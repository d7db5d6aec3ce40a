/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.c - see changes.h.
 */
#include "modules/bank/changes.h"

#include "base/bytes.h"
#include "modules/bank/internal.h"

struct listing {
    const struct vt_state *parent;
    struct vt_buf *out;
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

/* The key starts with the owner. A write that changes nothing is left out. */
static void put_balance(const struct listing *l, struct vt_view key,
                        const struct vt_hash *asset, struct vt_amount amount)
{
    struct vt_bank_change change = {.asset = *asset, .amount = amount};
    struct vt_amount before;

    memcpy(&change.owner, key.ptr, VT_ADDRESS_LEN);
    if (vt_balance_get(l->parent, &change.owner, asset, &before) != VT_OK ||
        vt_amount_cmp(before, amount) != 0) {
        put(l->out, &change);
    }
}

/* A deleted entry has an empty value, which holds nothing. */
static void put_entry(void *ctx, const struct vt_record_type *record,
                      struct vt_view key, struct vt_view value)
{
    const struct listing *l = ctx;
    struct vt_bank_change change = {.is_supply = 1};
    struct vt_asset asset;

    if (record == &vt_account_record) {
        put_balance(l, key, &vt_asset_token,
                    vt_bank_holdings(value, &vt_asset_token));
        put_balance(l, key, &vt_asset_gas,
                    vt_bank_holdings(value, &vt_asset_gas));
    } else if (record == &vt_holding_record) {
        memcpy(&change.asset, key.ptr + VT_ADDRESS_LEN, VT_HASH_LEN);
        put_balance(l, key, &change.asset,
                    vt_bank_holdings(value, &change.asset));
    } else if (record == &vt_asset_record &&
               vt_asset_decode(value, &asset) == VT_OK) {
        memcpy(&change.asset, key.ptr, VT_HASH_LEN);
        change.amount = asset.supply;
        put(l->out, &change);
    }
}

void vt_bank_list_changes(const struct vt_exec *x, struct vt_buf *out)
{
    struct listing listing = {x->store->parent, out};

    vt_store_visit_assets(x->store, put_entry, &listing);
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
