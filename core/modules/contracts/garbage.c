/* SPDX-License-Identifier: Apache-2.0
 *
 * garbage.c - reclaims abandoned uploads, unused files and the storage of
 * retired contracts, in a bounded number of steps in each block.
 */
#include "modules/contracts/garbage.h"

#include "base/bytes.h"
#include "modules/contracts/kept.h"
#include "modules/contracts/migration.h"

void vt_garbage_add(struct vt_exec *x, struct vt_garbage *item,
                    uint64_t delay_ms)
{
    struct vt_collector totals;

    vt_collector_load(x->store, &totals);
    item->due_ms = (uint64_t)x->block.time_ms + delay_ms;
    item->number = totals.next++;
    totals.waiting++;
    vt_collector_save(x->store, &totals);
    vt_garbage_save(x->store, item->due_ms, item->number, item);
}

void vt_garbage_keep_file(struct vt_exec *x, const struct vt_hash *id,
                          struct vt_code_file *file)
{
    struct vt_garbage item = {.what = VT_GARBAGE_FILE, .id = *id};

    if (file->references == 0) {
        vt_garbage_add(x, &item, VT_GARBAGE_GRACE_MS);
    }
    file->expires_ms = item.due_ms;
    vt_code_file_save(x->store, id, file);
}

void vt_garbage_count_use(struct vt_exec *x, const struct vt_hash *id,
                          int change)
{
    struct vt_code_file file;

    if (!vt_hash_is_zero(id) && vt_code_file_load(x->store, id, &file)) {
        file.references += (uint64_t)change;
        vt_garbage_keep_file(x, id, &file);
    }
}

static void drop_pieces(struct vt_exec *x, uint64_t number, uint32_t count)
{
    struct vt_garbage item = {
        .what = VT_GARBAGE_PIECES, .file_number = number, .pieces = count};

    vt_garbage_add(x, &item, 0);
}

void vt_garbage_drop_upload(struct vt_exec *x, const struct vt_address *sender,
                            const struct vt_hash *id,
                            const struct vt_code_upload *upload)
{
    vt_code_upload_delete(x->store, sender, id);
    drop_pieces(x, upload->number, upload->pieces);
}

/* An upload or a file that was used again since has another expiry. */
static void expire(struct vt_exec *x, const struct vt_garbage *item)
{
    struct vt_code_upload upload;
    struct vt_code_file file;

    if (item->what == VT_GARBAGE_UPLOAD &&
        vt_code_upload_load(x->store, &item->address, &item->id, &upload) &&
        upload.number == item->number) {
        vt_garbage_drop_upload(x, &item->address, &item->id, &upload);
    }
    if (item->what == VT_GARBAGE_FILE &&
        vt_code_file_load(x->store, &item->id, &file) &&
        file.expires_ms == item->due_ms && file.references == 0) {
        vt_code_file_delete(x->store, &item->id);
        drop_pieces(x, file.number, file.pieces);
    }
}

/* Returns the size of the entry that it deleted, or 0 if the item is done. */
static size_t delete_entry(struct vt_exec *x, struct vt_garbage *item)
{
    struct vt_view value = {NULL, 0};
    struct vt_scan scan;

    if (item->what == VT_GARBAGE_PIECES && item->pieces > 0) {
        vt_code_piece_load(x->store, item->file_number, --item->pieces, &value);
        vt_code_piece_delete(x->store, item->file_number, item->pieces);
        vt_garbage_save(x->store, item->due_ms, item->number, item);
    } else if (item->what == VT_GARBAGE_STORAGE) {
        vt_storage_seek(&item->address, value, VT_ADDRESS_LEN, &scan);
        if (vt_storage_next(x->store, &scan, &value)) {
            vt_storage_delete(x->store, &item->address,
                              vt_view_of(scan.key.bytes + VT_ADDRESS_LEN,
                                         scan.key.len - VT_ADDRESS_LEN));
        } else {
            const size_t size = vt_migration_collect(x, &item->address);

            return size > 0 ? size : vt_kept_timers_collect(x, &item->address);
        }
    }
    return value.len;
}

static void step(struct vt_exec *x, struct vt_garbage *item)
{
    const size_t size = delete_entry(x, item);
    struct vt_collector totals;

    if (size == 0) {
        vt_garbage_delete(x->store, item->due_ms, item->number);
        expire(x, item);
    }
    vt_collector_load(x->store, &totals);
    totals.waiting -= size == 0;
    totals.entries += size > 0;
    totals.bytes += size;
    vt_collector_save(x->store, &totals);
}

void vt_contracts_end_block(struct vt_exec *x)
{
    vt_kept_timers_review(x);
    for (uint32_t i = 0; x->rules->version >= 2 && i < VT_GARBAGE_STEPS; i++) {
        struct vt_garbage item;
        struct vt_scan scan;

        vt_garbage_seek(0, 0, 0, &scan);
        if (!vt_garbage_next(x->store, &scan, &item) ||
            item.due_ms > (uint64_t)x->block.time_ms) {
            return;
        }
        step(x, &item);
        vt_store_commit(x->store);
    }
}
