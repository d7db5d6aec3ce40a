/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - the deposits of files, and the reward pool, as holds.
 */
#include "modules/hosting/private.h"

static const struct vt_hold_kind rent = {
    "rent", VT_HOLD_BY_HASH, "file erase {id}",
    "Its owner can erase the file at any time, and gets it back less the rent "
    "that is due."};
static const struct vt_hold_kind reward_pool = {.name = "reward_pool"};

static void add_file(const void *record, struct vt_holds *out)
{
    const struct vt_hosted_file *file = record;

    vt_holds_add(out, (struct vt_hold){.kind = &rent,
                                       .beneficiary = file->owner,
                                       .asset = vt_asset_gas,
                                       .amount = file->deposit,
                                       .hash = file->id});
}

void vt_hosting_holds(const struct vt_stored_entry *entry, struct vt_holds *out)
{
    struct vt_hosted_file file;
    struct vt_amount pool;

    if (entry->ledger != VT_LEDGER_ASSET) {
        return;
    }
    if (vt_hosted_file_decode(entry->value, &file) == VT_OK) {
        add_file(&file, out);
    } else if (vt_reward_pool_decode(entry->value, &pool) == VT_OK) {
        vt_holds_add(out, (struct vt_hold){.kind = &reward_pool,
                                           .asset = vt_asset_gas,
                                           .amount = pool});
    }
}

void vt_hosting_list_holds(struct vt_hold_search *search)
{
    struct vt_scan scan;

    vt_hosted_file_seek(&(struct vt_hash){{0}}, 0, &scan);
    vt_hold_source_scan(search, &scan, add_file);
}
