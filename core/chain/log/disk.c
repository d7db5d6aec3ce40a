/* SPDX-License-Identifier: Apache-2.0
 *
 * disk.c - see disk.h.
 */
#include "chain/log/disk.h"

#include "base/bytes.h"
#include "base/status.h"

#include <string.h>

#define META_FORMAT "format"
#define META_CANONICAL "canonical"
#define FORMAT 1u
#define CANONICAL_MAX (8u << 20)

static void on_log_failure(void *ctx, const struct vt_err *err)
{
    vt_ctx_fail_with(ctx, "the log cannot be written", err);
}

static void on_log_done(void *ctx)
{
    vt_ctx_leave(ctx);
}

vt_status vt_disk_init(struct vt_disk *disk, struct vt_ctx *ctx)
{
    struct vt_journal_args journal = {.world = ctx->args.world,
                                      .log = &ctx->args.log,
                                      .signer = ctx->args.signer,
                                      .on_failure = on_log_failure,
                                      .on_done = on_log_done,
                                      .ctx = ctx};

    disk->ctx = ctx;
    disk->journal = vt_journal_new(&journal);
    disk->behind = vt_behind_new(ctx);
    disk->holds = vt_holds_new(ctx->args.config);
    return disk->journal == NULL || disk->behind == NULL || disk->holds == NULL
               ? VT_E_NOMEM
               : VT_OK;
}

void vt_disk_fini(struct vt_disk *disk)
{
    vt_journal_free(disk->journal);
    vt_behind_free(disk->behind);
    vt_holds_free(disk->holds);
    vt_guard_free(disk->guard);
    vt_vote_record_free(disk->votes);
}

void vt_disk_rebase(struct vt_disk *disk, const struct vt_checkpoint *point)
{
    vt_behind_reset(disk->behind, point);
    disk->base_height = point->tip.height;
    disk->first_height = point->tip.height;
}

/* ---- parameters ---------------------------------------------------------- */

static vt_status write_meta(struct vt_disk *disk, struct vt_err *err)
{
    struct vt_writer w = {.store = &disk->ctx->args.log,
                          .refusal = "the log does not take the parameters",
                          .err = err};
    uint8_t format[4];

    vt_put_u32(format, FORMAT);
    vt_writer_put(&w, VT_LOG_META, vt_view_str(META_FORMAT),
                  vt_view_of(format, sizeof format));
    vt_writer_put(&w, VT_LOG_META, vt_view_str(META_CANONICAL),
                  disk->ctx->args.canonical);
    return vt_writer_commit(&w, VT_COMMIT_SYNC);
}

static vt_status compare_meta(const struct vt_disk *disk,
                              const struct vt_buf *format,
                              const struct vt_buf *stored, struct vt_err *err)
{
    char diff[200];

    if (format->len != 4 || vt_get_u32(format->data) != FORMAT) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "the log was written in another format: use the "
                          "release that wrote it");
    }
    if (vt_view_eq(vt_buf_view(stored), disk->ctx->args.canonical)) {
        return VT_OK;
    }
    vt_chain_config_diff(disk->ctx->args.canonical, vt_buf_view(stored), diff,
                         sizeof diff);
    if (strncmp(diff, "plugin.", 7) == 0) { /* nobody typed that */
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "a plugin here is not as the chain was made with: "
                          "%s; install the release it had, and the new one "
                          "under another name: `vtchain chain switch --to "
                          "NAME` goes over to it",
                          diff);
    }
    /* With this status the node runs its other chains. */
    if (disk->ctx->args.config->parent[0] != '\0') {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "%s: parameters differ from those of the stored "
                          "chain: %s; put the value back, or move away the "
                          "data of an ended chain of this name",
                          disk->ctx->args.config->path, diff);
    }
    return vt_err_set(err, VT_E_INVALID,
                      "%s: parameters differ from those the chain was made "
                      "with: %s; put the chain's value back",
                      disk->ctx->args.config->path, diff);
}

static vt_status open_meta(struct vt_disk *disk, struct vt_err *err)
{
    struct vt_buf format = VT_BUF_INIT(64);
    struct vt_buf stored = VT_BUF_INIT(CANONICAL_MAX);
    vt_status status = vt_log_read(&disk->ctx->args.log, VT_LOG_META,
                                   vt_view_str(META_FORMAT), &format);

    if (status == VT_E_NOTFOUND) {
        status = write_meta(disk, err);
    } else if (status == VT_OK) {
        status = vt_log_read(&disk->ctx->args.log, VT_LOG_META,
                             vt_view_str(META_CANONICAL), &stored);
        status = status == VT_OK
                     ? compare_meta(disk, &format, &stored, err)
                     : vt_err_set(err, VT_E_CORRUPT,
                                  "the log has lost the chain's parameters");
    } else {
        (void)vt_err_set(err, status, "the log cannot be read: %s",
                         vt_status_text(status));
    }
    vt_buf_fini(&format);
    vt_buf_fini(&stored);
    return status;
}

vt_status vt_disk_open(struct vt_disk *disk, struct vt_base *base,
                       uint64_t *last, struct vt_err *err)
{
    uint64_t first = 0;
    vt_status status = open_meta(disk, err);

    if (status == VT_OK) {
        status = vt_restore_mark_read(&disk->ctx->args.log, &disk->mark, err);
    }
    if (status == VT_OK) {
        status = vt_base_read(&disk->ctx->args.log, base, err);
        disk->base_height = base->height;
    }
    if (status == VT_OK) {
        status = vt_log_first(&disk->ctx->args.log, &first, err);
        disk->first_height = first;
    }
    if (status == VT_OK) {
        status = vt_log_last_final(&disk->ctx->args.log, last, err);
        status = status == VT_E_NOTFOUND ? VT_OK : status;
    }
    return status;
}

int vt_disk_has_lost_blocks(const struct vt_disk *disk)
{
    const uint64_t tip = disk->ctx->tip.height;

    return tip < disk->mark.awaited_height || tip < disk->archived_height ||
           tip < disk->recorded_height;
}

uint64_t vt_disk_awaited_height(const struct vt_disk *disk)
{
    const uint64_t heights[] = {disk->mark.awaited_height,
                                disk->archived_height, disk->recorded_height,
                                disk->presumed_height};
    uint64_t highest = 0;

    for (size_t i = 0; i < sizeof heights / sizeof heights[0]; i++) {
        highest = heights[i] > highest ? heights[i] : highest;
    }
    return highest;
}

vt_status vt_disk_open_votes(struct vt_disk *disk, struct vt_err *err)
{
    const vt_status status =
        vt_vote_record_open(&disk->ctx->args, &disk->votes, err);

    vt_journal_keep_record(disk->journal, disk->votes);
    return status;
}

vt_status vt_disk_open_guard(struct vt_disk *disk, uint64_t epoch,
                             struct vt_err *err)
{
    vt_guard_free(disk->guard);
    disk->guard = NULL;
    return vt_guard_new(&disk->ctx->args.log, epoch, &disk->guard, err);
}
