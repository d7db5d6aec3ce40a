/* SPDX-License-Identifier: Apache-2.0
 *
 * checks.c - see checks.h.
 */
#include "archive/checks.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/stored.h"
#include "net/forks.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#define OTHER_SIDE "its archive"
#define CURE                                                                   \
    "nothing more is archived or pruned; restore the node from the archive, "  \
    "or give [archive] an empty folder or prefix, and restart"

struct comparison {
    struct vt_archive *archive;
    struct vt_series segments;
    uint64_t low; /* the first height of which the log has the id */
    struct vt_fork fork;
    int is_in_log;
};

/* The log's first block also names the one below it. */
static vt_status log_id(const struct comparison *c, uint64_t height,
                        struct vt_hash *out, struct vt_err *err)
{
    struct vt_chain *chain = c->archive->args.chain;
    const int is_below = height < vt_chain_first_height(chain);
    struct vt_block *block = NULL;
    const vt_status status =
        vt_stored_block(chain, height + (is_below ? 1 : 0), &block, NULL, err);

    if (status == VT_OK) {
        *out = is_below ? block->header.parent : block->id;
    }
    vt_block_unref(block);
    return status;
}

/* Compares the last archived block up to a height, if the log has that. Returns
 * VT_E_NOTFOUND if they differ, or if the log ends below the height. */
static vt_status agree_up_to(struct comparison *c, uint64_t height,
                             struct vt_err *err)
{
    struct vt_catalog *catalog = &c->archive->catalog;
    struct vt_cursor cursor = {.catalog = catalog, .reads_all = 1};
    struct vt_archived archived = {0};
    vt_status status = log_id(c, height, &c->fork.id, err);

    c->is_in_log = status == VT_OK;
    if (status != VT_OK) {
        return status;
    }
    status =
        vt_catalog_seek(catalog, &c->segments, height, &cursor.segment, err);
    if (status == VT_OK && cursor.segment.header.last < height) {
        height = cursor.segment.header.last;
        status = log_id(c, height, &c->fork.id, err);
    }
    if (status == VT_OK) {
        status = vt_segments_read(catalog, &cursor, height, &archived, err);
    }
    vt_cursor_fini(&cursor);
    /* A lost segment says nothing, and the blocks above it still decide. */
    if (status == VT_E_CORRUPT && height < c->segments.newest.last) {
        return VT_OK;
    }
    if (status != VT_OK) {
        return status == VT_E_NOTFOUND ? VT_OK : status;
    }
    c->fork.height = height;
    c->fork.other_id = archived.block->id;
    vt_archived_fini(&archived);
    return vt_hash_eq(&c->fork.id, &c->fork.other_id) ? VT_OK : VT_E_NOTFOUND;
}

/* Raises *agreed to the highest height up to which both agree. If that is not
 * the archive's last, `c` then describes the next one. */
static vt_status find_agreement(struct comparison *c, uint64_t *agreed,
                                struct vt_err *err)
{
    uint64_t high = c->segments.newest.last;
    uint64_t height = high;

    while (*agreed < high) {
        const vt_status status = agree_up_to(c, height, err);

        if (status != VT_OK && status != VT_E_NOTFOUND) {
            return status;
        }
        *agreed = status == VT_OK ? height : *agreed;
        high = status == VT_OK ? high : height - 1;
        height = high - (high - *agreed) / 2;
    }
    return *agreed < c->segments.newest.last ? agree_up_to(c, *agreed + 1, err)
                                             : VT_OK;
}

/* Blocks below the first difference are still the chain's. */
static void stop_at(struct vt_archive *a, const struct vt_fork *fork)
{
    a->is_forked = 1;
    a->catalog.refused_from = fork->is_first ? fork->height : 1;
    for (size_t i = 0; i < a->gap_count; i++) {
        a->gaps[i]->catalog.refused_from = a->catalog.refused_from;
    }
    vt_fork_report(vt_chain_conf(a->args.chain)->name, fork, CURE);
}

static void report_fork(struct comparison *c, uint64_t agreed)
{
    struct vt_archive *a = c->archive;
    struct vt_cursor cursor = {.reads_all = 1};
    struct vt_err err = VT_ERR_INIT;
    struct vt_archived archived;
    struct vt_hash below;

    c->fork.is_first = vt_segments_read(&a->catalog, &cursor, agreed + 1,
                                        &archived, &err) == VT_OK &&
                       log_id(c, agreed, &below, &err) == VT_OK &&
                       vt_hash_eq(&below, &archived.block->header.parent);
    vt_archived_fini(&archived);
    vt_cursor_fini(&cursor);
    stop_at(a, &c->fork);
}

/* ---- a fork below the log ------------------------------------------------ */

/* The log cannot show such a fork again after a start, so a file keeps it. */
struct note {
    uint8_t archive_id[16], height[8];
    struct vt_hash id, other_id;
};

static const char *note_path(const struct vt_archive *a, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.4000s/archive-fork", a->args.dir);
    return out;
}

static void save_note(struct vt_archive *a, const struct vt_fork *fork)
{
    const struct vt_contents contents = vt_catalog_contents(&a->catalog);
    struct note note = {.id = fork->id, .other_id = fork->other_id};
    struct vt_buf bytes = VT_BUF_INIT(sizeof note);
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    memcpy(note.archive_id, contents.archive_id, sizeof note.archive_id);
    vt_put_u64(note.height, fork->height);
    (void)vt_buf_put(&bytes, &note, sizeof note);
    if (vt_file_replace(note_path(a, path), &bytes, 0600, &err) != VT_OK) {
        vt_log("archive", VT_LOG_WARN,
               "a restart will forget the archive's fork: %s", err.text);
    }
    (void)vt_parent_sync(path);
    vt_buf_fini(&bytes);
}

/* Returns VT_E_NOTFOUND if there is none. */
static vt_status read_note(const char *path, struct note *out,
                           struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(2 * sizeof *out);
    const int error = vt_file_read(path, &bytes);
    const int is_whole = error == 0 && bytes.len == sizeof *out;

    if (is_whole) {
        memcpy(out, bytes.data, sizeof *out);
    }
    vt_buf_fini(&bytes);
    if (is_whole || error == ENOENT) {
        return is_whole ? VT_OK : VT_E_NOTFOUND;
    }
    return vt_err_set(
        err, VT_E_IO,
        "%.100s records a fork and cannot be read; give [archive] an empty "
        "folder or prefix, and delete that file",
        path);
}

/* Stops at the noted fork, unless the archive or the chain has been replaced.
 * Returns as vt_checks_compare. */
static vt_status recall_fork(const struct comparison *c, struct vt_err *err)
{
    struct vt_archive *a = c->archive;
    const struct vt_contents contents = vt_catalog_contents(&a->catalog);
    struct vt_fork fork = {.effect = VT_FORK_STOPS_READER, .other = OTHER_SIDE};
    struct note note = {0};
    char path[PATH_MAX];
    vt_status status = read_note(note_path(a, path), &note, err);

    /* The note of another archive stays, because that one may come back. */
    if (status != VT_OK || memcmp(note.archive_id, contents.archive_id,
                                  sizeof note.archive_id) != 0) {
        return status == VT_E_NOTFOUND ? VT_OK : status;
    }
    fork.height = vt_get_u64(note.height);
    fork.id = note.id;
    fork.other_id = note.other_id;
    if (fork.height > c->low) {
        status = log_id(c, fork.height, &fork.id, err);
    }
    if (status == VT_OK && !vt_hash_eq(&fork.id, &fork.other_id)) {
        stop_at(a, &fork);
        return VT_E_NOTFOUND;
    }
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        return status;
    }
    (void)unlink(path);
    return VT_OK;
}

/* ---- the checks ---------------------------------------------------------- */

vt_status vt_checks_compare(struct vt_archive *a, struct vt_checks *checks,
                            struct vt_err *err)
{
    const uint64_t first = vt_chain_first_height(a->args.chain);
    struct comparison c = {
        .archive = a,
        .segments = vt_catalog_contents(&a->catalog).segments,
        .low = first > 1 ? first - 1 : 1,
        .fork = {.effect = VT_FORK_STOPS_READER, .other = OTHER_SIDE}};
    uint64_t agreed =
        checks->agreed_height < c.low ? c.low - 1 : checks->agreed_height;
    vt_status status;

    if (a->is_forked || checks->agreement != VT_AGREEMENT_OPEN) {
        return a->is_forked ? VT_E_NOTFOUND : VT_OK;
    }
    status = find_agreement(&c, &agreed, err);
    if (status == VT_E_NOTFOUND && c.is_in_log) {
        report_fork(&c, agreed);
        return status;
    }
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        return status;
    }
    if (recall_fork(&c, err) != VT_OK) {
        return a->is_forked ? VT_E_NOTFOUND : VT_E_IO;
    }
    checks->agreed_height = agreed >= c.low ? agreed : checks->agreed_height;
    if (status == VT_OK && agreed >= c.segments.newest.last) {
        checks->agreement = c.segments.count == 0 || agreed >= c.low
                                ? VT_AGREEMENT_FULL
                                : VT_AGREEMENT_UNKNOWN;
    }
    a->catalog.refused_from = 0;
    vt_fork_resolve(vt_chain_conf(a->args.chain)->name, c.fork.effect,
                    OTHER_SIDE);
    return checks->agreement == VT_AGREEMENT_OPEN ? VT_E_NOTFOUND : VT_OK;
}

vt_status vt_checks_follows(struct vt_archive *a, const struct vt_block *block,
                            struct vt_err *err)
{
    struct vt_fork fork = {.effect = VT_FORK_STOPS_READER,
                           .other = OTHER_SIDE,
                           .height = block->header.height - 1,
                           .id = block->header.parent};
    struct vt_cursor cursor = {.reads_all = 1};
    struct vt_archived below = {0};
    /* No archive has the genesis block. */
    const vt_status status =
        fork.height == 0
            ? VT_E_NOTFOUND
            : vt_archive_record(a, &cursor, fork.height, &below, err);

    if (status == VT_OK && !vt_hash_eq(&below.block->id, &fork.id)) {
        fork.other_id = below.block->id;
        save_note(a, &fork);
        stop_at(a, &fork);
    }
    vt_archived_fini(&below);
    vt_cursor_fini(&cursor);
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        return status;
    }
    return a->is_forked ? VT_E_NOTFOUND : VT_OK;
}

void vt_checks_stop(struct vt_archive *a, uint64_t height,
                    const struct vt_hash *id)
{
    const struct vt_fork fork = {.effect = VT_FORK_STOPS_READER,
                                 .other = OTHER_SIDE,
                                 .height = height,
                                 .id = *id};

    stop_at(a, &fork);
}

void vt_checks_limit(const struct vt_archive *a, const struct vt_checks *checks,
                     struct vt_archive_info *info)
{
    if (checks->agreement != VT_AGREEMENT_FULL &&
        info->last_height > checks->agreed_height) {
        info->last_height = checks->agreed_height;
    }
    if (a->is_forked || info->first_height > info->last_height) {
        info->first_height = info->last_height = 0;
    }
}
