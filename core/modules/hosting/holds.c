/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - the deposits of files, and the reward pool, as holds, and the
 * index that finds an owner's files.
 */
#include "base/bytes.h"
#include "modules/hosting/private.h"

#include <string.h>

#define OLDER_FILES_AT_ONCE 4u

static const struct vt_hold_kind rent = {
    "rent", VT_HOLD_BY_HASH, "file erase {id}",
    "Its owner can erase the file at any time, and gets it back less the rent "
    "that is due."};
static const struct vt_hold_kind handed_rent = {
    "rent", VT_HOLD_BY_HASH, NULL,
    "The file has changed hands with its application. What is left comes back "
    "when the new owner erases it."};
static const struct vt_hold_kind reward_pool = {.name = "reward_pool"};

static void add_file(const struct vt_hosted_file *file, struct vt_holds *out)
{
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

static void seek_after(const struct vt_hash *id, struct vt_scan *out)
{
    vt_hosted_file_seek(id, 0, out);
    out->has_started = 1;
}

void vt_file_index_add(struct vt_exec *x, const struct vt_address *owner,
                       const struct vt_hash *id)
{
    struct vt_file_indexing indexing;
    struct vt_hosted_file file;
    struct vt_scan scan;

    if (x->rules->version < VT_RULES_ENDINGS) {
        return;
    }
    vt_owned_file_save(x->store, owner, id, id);
    vt_file_indexing_load(x->store, &indexing);
    if (indexing.is_complete) {
        return;
    }
    seek_after(&indexing.last, &scan);
    for (uint32_t i = 0; i < OLDER_FILES_AT_ONCE && !indexing.is_complete;
         i++) {
        if (vt_hosted_file_next(x->store, &scan, &file)) {
            vt_owned_file_save(x->store, &file.owner, &file.id, &file.id);
            indexing.last = file.id;
        } else {
            indexing.is_complete = 1;
        }
    }
    vt_file_indexing_save(x->store, &indexing);
}

static int is_after(const struct vt_hash *a, const struct vt_hash *b)
{
    return memcmp(a, b, sizeof *a) > 0;
}

/* Returns 0 if the page is full. */
static int list_file(struct vt_hold_search *search,
                     const struct vt_hosted_file *file)
{
    struct vt_holds holds = {0};

    add_file(file, &holds);
    if (vt_file_is_handed_over(search->store, file)) {
        holds.items[0].kind = &handed_rent;
    }
    return vt_hold_source_add(search, vt_view_of(file->id.b, VT_HASH_LEN),
                              &holds);
}

/* The owner's files as far as the index is complete, and then everybody's. Both
 * are one source in the order of ids, so a file that is indexed between two
 * pages is neither missed nor doubled. */
void vt_hosting_list_holds(struct vt_hold_search *search)
{
    struct vt_file_indexing indexing;
    struct vt_hosted_file file;
    struct vt_hash start = {{0}};
    struct vt_hash id;
    struct vt_scan scan;
    struct vt_view after;
    int has_room = vt_hold_source_begin(search, 1, &after);

    if (after.len == VT_HASH_LEN) {
        memcpy(start.b, after.ptr, after.len);
    }
    vt_file_indexing_load(search->store, &indexing);
    vt_owned_file_seek(&search->owner, &start, VT_ADDRESS_LEN, &scan);
    scan.has_started = 1;
    while (has_room && vt_owned_file_next(search->store, &scan, &id) &&
           (indexing.is_complete || !is_after(&id, &indexing.last)) &&
           vt_hosted_file_load(search->store, &id, &file)) {
        has_room = list_file(search, &file);
    }
    seek_after(is_after(&start, &indexing.last) ? &start : &indexing.last,
               &scan);
    while (has_room && !indexing.is_complete &&
           vt_hosted_file_next(search->store, &scan, &file)) {
        has_room = list_file(search, &file);
    }
}

uint32_t vt_hosting_take_exit(struct vt_exec *x, const struct vt_tx *as_owner,
                              struct vt_view kind, uint64_t number,
                              const struct vt_hash *hash)
{
    struct vt_hosted_file file;

    (void)number;
    return vt_view_eq(kind, vt_view_str(rent.name)) &&
                   vt_hosted_file_load(x->store, hash, &file) &&
                   vt_address_eq(&file.owner, &as_owner->sender)
               ? vt_file_erase_execute(x, as_owner, hash)
               : VT_TX_DONE;
}
