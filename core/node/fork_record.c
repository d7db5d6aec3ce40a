/* SPDX-License-Identifier: Apache-2.0
 *
 * fork_record.c - see fork_record.h.
 */
#include "node/fork_record.h"

#include <vt/consensus.h>

#include "base/file.h"
#include "json/json_file.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#define TEXT_MAX 4096u

static const char *path_in(const char *dir, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.4000s/fork.json", dir);
    return out;
}

static vt_status read_stop(const struct vt_json *json,
                           struct vt_fork_evidence *out, struct vt_err *err)
{
    struct vt_fork *fork = &out->fork;
    vt_status status = vt_json_get_u64(json, "stop.height", &fork->height, err);

    if (status == VT_OK) {
        status = vt_json_get_hash(json, "stop.id", &fork->id, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_hash(json, "stop.other_id", &fork->other_id, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_i64(json, "stop.time_ms", &out->time_ms, err);
    }
    fork->effect = VT_FORK_STOPS_CHAIN;
    fork->is_first = vt_json_bool_or(json, "stop.first", 0);
    (void)snprintf(fork->other, sizeof fork->other, "%s",
                   vt_json_text_or(json, "stop.other", "a peer"));
    out->peer = VT_PEER_NONE;
    return status;
}

vt_status vt_fork_record_load(const char *dir, struct vt_fork_record *out,
                              struct vt_err *err)
{
    struct vt_json *json = NULL;
    char path[PATH_MAX];
    vt_status status;

    *out = (struct vt_fork_record){0};
    if (access(path_in(dir, path), F_OK) != 0 && errno == ENOENT) {
        return VT_OK;
    }
    status = vt_json_load(path, TEXT_MAX, &json, err);
    if (status == VT_OK) {
        status = vt_json_get_i64(json, "abandoned_ms", &out->abandoned_ms, err);
    }
    if (status == VT_OK && vt_json_at(json, "stop") != NULL) {
        status = read_stop(json, &out->stop, err);
    }
    vt_json_free(json);
    return status == VT_OK
               ? VT_OK
               : vt_err_wrap(err,
                             "%s, the record of a fork, is unusable; delete it "
                             "if this node has the agreed history",
                             path);
}

vt_status vt_fork_record_save(const char *dir,
                              const struct vt_fork_record *record,
                              struct vt_err *err)
{
    const struct vt_fork *fork = &record->stop.fork;
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
    struct vt_json *json = NULL;
    struct vt_json_maker m;
    char path[PATH_MAX];
    vt_status status;

    vt_json_begin(&m);
    vt_json_put_i64(&m, "abandoned_ms", record->abandoned_ms);
    if (fork->height != 0) {
        vt_json_open_object(&m, "stop");
        vt_json_put_u64(&m, "height", fork->height);
        vt_json_put_bool(&m, "first", fork->is_first);
        vt_json_put_hash(&m, "id", &fork->id);
        vt_json_put_text(&m, "other", fork->other);
        vt_json_put_hash(&m, "other_id", &fork->other_id);
        vt_json_put_i64(&m, "time_ms", record->stop.time_ms);
        vt_json_close(&m);
    }
    status = vt_json_end(&m, &json);
    if (status == VT_OK) {
        status = vt_json_print(json, 1, &text);
    }
    status = status == VT_OK
                 ? vt_file_replace(path_in(dir, path), &text, 0644, err)
                 : vt_err_set(err, status, "the record of a fork: %s",
                              vt_status_text(status));
    vt_json_free(json);
    vt_buf_fini(&text);
    return status;
}

vt_status vt_fork_record_keep(const char *dir, int64_t now_ms,
                              struct vt_fork *out, struct vt_err *err)
{
    struct vt_fork_record record;
    const vt_status status = vt_fork_record_load(dir, &record, err);
    /* The other side's clock may have been ahead. */
    const int64_t until_ms =
        record.stop.time_ms > now_ms ? record.stop.time_ms : now_ms;

    if (status != VT_OK) {
        return status;
    }
    *out = record.stop.fork;
    record.stop = (struct vt_fork_evidence){0};
    if (until_ms > record.abandoned_ms) {
        record.abandoned_ms = until_ms;
    }
    return vt_fork_record_save(dir, &record, err);
}
