/* SPDX-License-Identifier: Apache-2.0
 *
 * sign_out.c - see sign_out.h. A file holds two Unix times in milliseconds: the
 * tokens issued up to the first are void, and all have expired at the second.
 */
#include "api/sign_out.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define ALL "all"
#define RECORD_MAX 64U
#define SWEEP_FILES 256U /* in one call */
#define SWEEP_PAUSE_MS 600000
#define MONTH_MS INT64_C(2678400000)

struct record {
    int64_t ended_ms, until_ms;
};

static const char *path_of(const struct vt_sign_outs *outs, const char *name,
                           char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s/%.100s", outs->dir, name);
    return out;
}

static const char *path_of_owner(const struct vt_sign_outs *outs,
                                 const struct vt_hash *owner,
                                 char out[PATH_MAX])
{
    char name[2 * VT_HASH_LEN + 1];

    vt_hex_encode(owner->b, sizeof owner->b, name);
    return path_of(outs, name, out);
}

/* Returns 0 or an errno value. A file that a power cut has left empty, or that
 * cannot be read, ends what was issued before it was written. */
static int read_record(const char *path, struct record *out)
{
    char text[RECORD_MAX];
    char *end = text;
    struct stat file;

    if (stat(path, &file) != 0) {
        return errno;
    }
    if (vt_file_head(path, text, sizeof text) > 0) {
        out->ended_ms = strtoll(text, &end, 10);
        out->until_ms = strtoll(end, &end, 10);
    }
    if (end == text || *end != '\n') {
        out->ended_ms = ((int64_t)file.st_mtime + 1) * 1000;
        out->until_ms = out->ended_ms + MONTH_MS;
    }
    return 0;
}

static void print_record(struct record record, struct vt_buf *out)
{
    (void)vt_buf_printf(out, "%" PRId64 " %" PRId64 "\n", record.ended_ms,
                        record.until_ms);
}

void vt_sign_outs_init(struct vt_sign_outs *outs, const char *data_dir)
{
    struct record all = {0};
    char path[PATH_MAX];

    *outs = (struct vt_sign_outs){.all_ended_ms = -1};
    if (data_dir == NULL || data_dir[0] == '\0') {
        return;
    }
    (void)snprintf(outs->dir, sizeof outs->dir, "%.3900s/sign-outs", data_dir);
    if (read_record(path_of(outs, ALL, path), &all) == 0) {
        outs->all_ended_ms = all.ended_ms;
    }
}

void vt_sign_outs_fini(struct vt_sign_outs *outs)
{
    if (outs->sweep != NULL) {
        (void)closedir(outs->sweep);
        outs->sweep = NULL;
    }
}

vt_status vt_sign_outs_check(const struct vt_sign_outs *outs,
                             const struct vt_session *session,
                             struct vt_err *err)
{
    struct record record = {0};
    char path[PATH_MAX];
    const int error =
        outs->dir[0] == '\0'
            ? ENOENT
            : read_record(path_of_owner(outs, &session->owner, path), &record);

    if (error != 0 && error != ENOENT) {
        return vt_err_set(err, VT_E_STATE,
                          "the node cannot read its folder sign-outs: %s",
                          strerror(error));
    }
    if (error == 0 && session->issued_ms <= record.ended_ms) {
        return vt_err_set(err, VT_E_DENIED,
                          "the user has signed out; sign in again");
    }
    if (session->issued_ms <= outs->all_ended_ms) {
        return vt_err_set(err, VT_E_DENIED,
                          "the sign-in is older than the node's restore; sign "
                          "in again, and check this device's clock");
    }
    return VT_OK;
}

/* Nothing is synced, or strangers could keep the event loop waiting for the
 * disk. */
vt_status vt_sign_outs_add(struct vt_sign_outs *outs,
                           const struct vt_session *session, int is_known,
                           struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(RECORD_MAX);
    struct vt_err cause = VT_ERR_INIT;
    struct record record = {0};
    char path[PATH_MAX];
    const int is_new =
        read_record(path_of_owner(outs, &session->owner, path), &record) != 0;
    vt_status status;

    if (outs->dir[0] == '\0' ||
        (is_new && !is_known && outs->count >= VT_SIGN_OUTS_MAX)) {
        return vt_err_set(err, VT_E_LIMIT,
                          "the node has no room to record the sign-out, so the "
                          "token is still valid; try again later");
    }
    /* The calls of one batch share a check, which may be out of date. */
    if (session->issued_ms > record.ended_ms) {
        record.ended_ms = session->issued_ms;
    }
    if (session->until_ms > record.until_ms) {
        record.until_ms = session->until_ms;
    }
    print_record(record, &text);
    (void)mkdir(outs->dir, 0700);
    status = vt_file_write(path, &text, 0600, &cause);
    vt_buf_fini(&text);
    if (status != VT_OK) {
        vt_log("api", VT_LOG_WARN, "cannot record a sign-out: %s", cause.text);
        return vt_err_set(err, VT_E_IO,
                          "the node cannot record the sign-out; its log says "
                          "why");
    }
    outs->count += (uint32_t)is_new;
    return VT_OK;
}

static void sweep_file(struct vt_sign_outs *outs, const char *name,
                       int64_t now_ms)
{
    struct record record = {0};
    char path[PATH_MAX];

    if (name[0] == '.' || strcmp(name, ALL) == 0 ||
        read_record(path_of(outs, name, path), &record) != 0) {
        return;
    }
    if (record.until_ms >= now_ms || unlink(path) != 0) {
        outs->swept_count++;
    }
}

void vt_sign_outs_sweep(struct vt_sign_outs *outs, int64_t now_ms)
{
    if (outs->sweep == NULL && now_ms >= outs->next_sweep_ms) {
        outs->next_sweep_ms = now_ms + SWEEP_PAUSE_MS;
        outs->swept_count = 0;
        outs->sweep = opendir(outs->dir);
    }
    for (uint32_t i = 0; outs->sweep != NULL && i < SWEEP_FILES; i++) {
        const struct dirent *entry = readdir(outs->sweep);

        if (entry != NULL) {
            sweep_file(outs, entry->d_name, now_ms);
        } else {
            outs->count = outs->swept_count;
            vt_sign_outs_fini(outs);
        }
    }
}

vt_status vt_sign_outs_end_all(const char *data_dir, int64_t now_ms,
                               struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(RECORD_MAX);
    struct vt_sign_outs outs;
    char path[PATH_MAX];
    vt_status status;

    vt_sign_outs_init(&outs, data_dir);
    print_record((struct record){now_ms, INT64_MAX}, &text);
    status = vt_dir_make(outs.dir, err);
    if (status == VT_OK) {
        status = vt_file_replace(path_of(&outs, ALL, path), &text, 0600, err);
    }
    if (status == VT_OK) {
        (void)vt_parent_sync(path);
    }
    vt_buf_fini(&text);
    return status;
}
