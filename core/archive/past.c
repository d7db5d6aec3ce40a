/* SPDX-License-Identifier: Apache-2.0
 *
 * past.c - rebuilds the state of a past height: it loads the snapshot before
 * it, executes the blocks since then, and compares each root with the header
 * that proves it.
 */
#include "archive/inside.h"

#include "archive/snapshots.h"
#include "base/status.h"
#include "chain/stored.h"

#include <inttypes.h>

/* Snapshots of a steady state thus add an eighth to the blocks' own bytes. */
#define WORK_PER_SNAPSHOT_BYTE 8u
/* A snapshot is late by a few segments, and the state may have grown. */
#define REPLAY_SLACK 4u
#define REPLAY_WORK_MIN (UINT64_C(64) << 20)

uint64_t vt_snapshot_distance(const struct vt_archive_config *config,
                              uint64_t stored_bytes)
{
    const uint64_t work = WORK_PER_SNAPSHOT_BYTE * stored_bytes;

    return work > config->snapshot_after_bytes ? work
                                               : config->snapshot_after_bytes;
}

void vt_past_fini(struct vt_past *past)
{
    vt_state_unref(past->state);
    vt_block_unref(past->above);
    memset(past, 0, sizeof *past);
}

/* Reads the block that proves the state, and compares the roots. */
static vt_status prove(struct vt_archive *archive, struct vt_cursor *cursor,
                       struct vt_past *past, struct vt_err *err)
{
    struct vt_hash root;
    vt_status status;

    vt_block_unref(past->above);
    status = vt_archive_read(archive, cursor, past->height + 1, &past->above,
                             NULL, err);
    if (status != VT_OK) {
        return status;
    }
    vt_state_root(past->state, &root);
    return vt_hash_eq(&root, &past->above->header.state_root)
               ? VT_OK
               : vt_err_set(err, VT_E_CORRUPT,
                            "the rebuilt state after block %" PRIu64
                            " has another root than the chain's",
                            past->height);
}

static vt_status begin(struct vt_archive *archive, struct vt_cursor *cursor,
                       const struct vt_snapshot_info *snapshot,
                       struct vt_past *past, struct vt_err *err)
{
    struct vt_block *block = NULL;
    vt_status status;

    vt_past_fini(past);
    if (snapshot->plain_bytes > archive->config->state_max_bytes) {
        return vt_err_set(err, VT_E_LIMIT,
                          "that state has %" PRIu64
                          " bytes, more than this node's [archive] state_max",
                          snapshot->plain_bytes);
    }
    status =
        vt_archive_read(archive, cursor, snapshot->height, &block, NULL, err);
    if (status != VT_OK) {
        return status;
    }
    past->height = snapshot->height;
    past->time_ms = block->header.time_ms;
    vt_block_unref(block);
    status =
        snapshot->height == 0
            ? vt_rules_genesis(vt_chain_rules(archive->args.chain),
                               &past->state, err)
            : vt_snapshots_load(&archive->catalog, snapshot, &past->state, err);
    return status == VT_OK ? prove(archive, cursor, past, err) : status;
}

static vt_status find_id(void *archive, uint64_t height, struct vt_hash *out,
                         struct vt_err *err)
{
    struct vt_block *block = NULL;
    const vt_status status =
        vt_archive_block(archive, height, &block, NULL, err);

    if (status == VT_OK) {
        *out = block->id;
    }
    vt_block_unref(block);
    return status;
}

/* Executes the block above the state, and adds its work. */
static vt_status step(struct vt_archive *archive, struct vt_past *past,
                      uint64_t *work, struct vt_err *err)
{
    struct vt_chain *chain = archive->args.chain;
    const struct vt_block *block = past->above;
    const struct vt_receipt *receipts = NULL;
    struct vt_state *next = NULL;
    struct vt_exec *exec = NULL;
    struct vt_hash receipts_root;
    size_t count = 0;
    vt_status status = VT_OK;

    if (block == NULL) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "the archive lacks block %" PRIu64, past->height + 1);
    }
    if (archive->is_offline) {
        status = vt_stored_learn_epochs(chain, past->state, block->header.epoch,
                                        find_id, archive, err);
    }
    if (status != VT_OK) {
        return status;
    }
    status = vt_stored_execute(chain, block, past->state, past->time_ms, &exec);
    if (status == VT_OK) {
        status = vt_exec_finish(exec, &next, &receipts, &count, &receipts_root);
    }
    if (status == VT_OK && count == block->header.tx_count) {
        *work += vt_replay_work(block, receipts);
    }
    vt_exec_free(exec);
    if (status != VT_OK) {
        vt_state_unref(next);
        return vt_err_set(err, status == VT_E_NOMEM ? status : VT_E_CORRUPT,
                          "block %" PRIu64 " cannot be replayed: %s",
                          block->header.height, vt_status_text(status));
    }
    vt_state_unref(past->state);
    past->state = next;
    past->height = block->header.height;
    past->time_ms = block->header.time_ms;
    return VT_OK;
}

static vt_status replay(struct vt_archive *archive, struct vt_cursor *cursor,
                        const struct vt_snapshot_info *snapshot,
                        struct vt_past *past, uint64_t height,
                        struct vt_err *err)
{
    const uint64_t usual =
        vt_snapshot_distance(archive->config, snapshot->stored_bytes) +
        archive->config->segment_bytes;
    vt_status status = VT_OK;
    uint64_t work = 0;

    while (status == VT_OK && past->height < height) {
        if (archive->is_stopping) {
            return vt_err_set(err, VT_E_STATE, "the chain is stopping");
        }
        if (!archive->is_offline &&
            work > REPLAY_SLACK * usual + REPLAY_WORK_MIN) {
            return vt_err_set(err, VT_E_LIMIT,
                              "the archive's last snapshot before it, at "
                              "height %" PRIu64 ", is too far away",
                              snapshot->height);
        }
        status = step(archive, past, &work, err);
        if (status == VT_OK) {
            status = prove(archive, cursor, past, err);
        }
    }
    return status;
}

vt_status vt_past_reach(struct vt_archive *archive, struct vt_past *past,
                        uint64_t height, struct vt_err *err)
{
    struct vt_snapshot_info snapshot;
    struct vt_cursor cursor = {0};
    vt_status status =
        vt_snapshots_find(&archive->catalog, height, &snapshot, err);

    if (status == VT_OK && (past->state == NULL || past->height > height ||
                            past->height < snapshot.height)) {
        status = begin(archive, &cursor, &snapshot, past, err);
    }
    if (status == VT_OK) {
        status = replay(archive, &cursor, &snapshot, past, height, err);
    }
    if (status != VT_OK) {
        vt_past_fini(past);
    }
    vt_cursor_fini(&cursor);
    return status;
}

/* The known root takes the place of the header above, which may be missing. If
 * the block itself is missing too, it may have been empty and changed nothing.
 */
static vt_status reach_root(struct vt_archive *archive, struct vt_past *past,
                            uint64_t height, const struct vt_hash *root,
                            struct vt_err *err)
{
    uint64_t last = height + 1;
    uint64_t work = 0;
    struct vt_hash found;
    vt_status status = find_id(archive, last, &found, err);

    while (status == VT_E_NOTFOUND && last >= height && last > 1) {
        status = find_id(archive, --last, &found, err);
    }
    if (status == VT_OK) {
        status = vt_past_reach(archive, past, last - 1, err);
    }
    if (status == VT_OK && last <= height) {
        status = step(archive, past, &work, err);
    }
    if (status != VT_OK) {
        return status;
    }
    vt_state_root(past->state, &found);
    return vt_hash_eq(&found, root)
               ? VT_OK
               : vt_err_set(err, last < height ? VT_E_NOTFOUND : VT_E_CORRUPT,
                            "the state after block %" PRIu64
                            " is not the attested one",
                            past->height);
}

vt_status vt_archive_rebuild(struct vt_chain *chain, struct vt_archive *archive,
                             uint64_t height, const struct vt_hash *root,
                             struct vt_state **out, struct vt_err *err)
{
    static const struct vt_archive_config no_config;
    struct vt_archive log_only = {.args.chain = chain, .config = &no_config};
    struct vt_archive *source = archive == NULL ? &log_only : archive;
    struct vt_contents contents;
    struct vt_past past = {0};
    vt_status status = VT_OK;

    (void)pthread_mutex_init(&log_only.catalog.lock, NULL);
    source->is_offline = 1;
    if (archive != NULL) {
        status = vt_catalog_scan(&archive->catalog, &contents, err);
        vt_catalog_publish(&archive->catalog, &contents);
    }
    if (status == VT_OK && archive != NULL) {
        struct vt_gap *gap;
        uint64_t since;
        uint64_t next;

        status = vt_gaps_survey(archive, UINT64_MAX, &since, &gap, &next, err);
    }
    if (status == VT_OK) {
        status = reach_root(source, &past, height, root, err);
    }
    *out = status == VT_OK ? vt_state_ref(past.state) : NULL;
    vt_past_fini(&past);
    (void)pthread_mutex_destroy(&log_only.catalog.lock);
    return status;
}
