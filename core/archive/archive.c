/* SPDX-License-Identifier: Apache-2.0
 *
 * archive.c - the life cycle of an archive, and its answers.
 */
#include "archive/archive.h"

#include "archive/checks.h"
#include "archive/inside.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/queue.h"
#include "base/status.h"
#include "chain/restored.h"
#include "chain/stored.h"
#include "wire/archive_note.h"

#include <stdio.h>
#include <time.h>

#define READERS 2u
#define PAST_KEPT_NS UINT64_C(60000000000)
#define NS_PER_S UINT64_C(1000000000)

/* ---- options ------------------------------------------------------------- */

static int is_wildcard(const char *listen)
{
    return strncmp(listen, "0.0.0.0:", 8) == 0 ||
           strncmp(listen, "[::]:", 5) == 0;
}

/* It stays empty for a node whose API others cannot reach. */
static vt_status choose_url(const struct vt_node_config *config,
                            struct vt_archive_info *self, struct vt_err *err)
{
    const char *address =
        config->api_public[0] != '\0' ? config->api_public : config->api_listen;

    if (config->archive.url[0] != '\0') {
        (void)snprintf(self->api, sizeof self->api, "%s", config->archive.url);
        return vt_archive_url_ok(vt_view_str(self->api))
                   ? VT_OK
                   : vt_err_set(err, VT_E_INVALID,
                                "[archive] url must be http[s]://HOST:PORT");
    }
    (void)snprintf(self->api, sizeof self->api, "http%s://%s",
                   config->api_cert_file[0] != '\0' ? "s" : "", address);
    if (is_wildcard(address) || !vt_archive_url_ok(vt_view_str(self->api))) {
        self->api[0] = '\0';
    }
    return VT_OK;
}

vt_status vt_archive_new_bucket(struct vt_archive *a, struct vt_bucket **out,
                                struct vt_err *err)
{
    const struct vt_archive_config *config = a->config;

    if ((a->args.config->role_bits & VT_ROLE_DATA) == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "only a data node keeps an [archive]; add data to "
                          "[node] roles");
    }
    if (config->folder[0] != '\0' && config->s3[0] != '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "[archive] has both folder and s3; keep one");
    }
    return config->folder[0] != '\0'
               ? vt_folder_new(config->folder, out, err)
               : vt_s3_new(config, &a->is_stopping, out, err);
}

/* ---- life cycle ---------------------------------------------------------- */

vt_status vt_archive_new(const struct vt_archive_args *args,
                         struct vt_archive **out, struct vt_err *err)
{
    const struct vt_archive_config *config = &args->config->archive;
    struct vt_bucket *bucket = NULL;
    struct vt_archive *a;

    *out = NULL;
    if (config->folder[0] == '\0' && config->s3[0] == '\0') {
        return VT_OK;
    }
    a = vt_alloc(sizeof *a);
    if (a == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an archive");
    }
    a->args = *args;
    a->config = config;
    (void)snprintf(a->self.name, sizeof a->self.name, "%s", args->config->name);
    if (choose_url(args->config, &a->self, err) != VT_OK ||
        vt_archive_new_bucket(a, &bucket, err) != VT_OK) {
        vt_free(a);
        return vt_err_wrap(err, "%s", args->config->path);
    }
    vt_catalog_init(&a->catalog, bucket, vt_chain_id(args->chain));
    (void)pthread_mutex_init(&a->lock, NULL);
    vt_cond_init(&a->wake);
    /* Nothing is pruned before the archive says what it has. */
    (void)vt_chain_hold(args->chain, VT_ARCHIVER_HOLD, 0);
    vt_chain_expect_archive(args->chain);
    *out = a;
    return VT_OK;
}

vt_status vt_archive_start(struct vt_archive *a, struct vt_err *err)
{
    int is_running;

    if (a == NULL) {
        return VT_OK;
    }
    (void)pthread_mutex_lock(&a->lock);
    a->lanes[VT_ARCHIVE_BLOCKS] = vt_pool_new_low(READERS, VT_ARCHIVE_JOBS_MAX);
    a->lanes[VT_ARCHIVE_STATES] =
        vt_pool_new_serial("vt-past", VT_ARCHIVE_JOBS_MAX, 1);
    a->archiver = vt_pool_new_serial("vt-archiver", 1, 0);
    is_running = a->lanes[VT_ARCHIVE_BLOCKS] != NULL &&
                 a->lanes[VT_ARCHIVE_STATES] != NULL && a->archiver != NULL &&
                 vt_pool_submit(a->archiver, vt_archiver_run, a) == VT_OK;
    (void)pthread_mutex_unlock(&a->lock);
    return is_running
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no threads for an archive");
}

void vt_archive_stop(struct vt_archive *a)
{
    if (a == NULL || a->is_stopping) {
        return;
    }
    (void)pthread_mutex_lock(&a->lock);
    a->is_stopping = 1;
    (void)pthread_cond_broadcast(&a->wake);
    (void)pthread_mutex_unlock(&a->lock);
    vt_pool_free(a->archiver);
    for (int lane = 0; lane < VT_ARCHIVE_LANES; lane++) {
        vt_pool_free(a->lanes[lane]);
    }
    vt_past_fini(&a->past);
}

void vt_archive_free(struct vt_archive *a)
{
    if (a != NULL) {
        vt_gaps_free(a);
        vt_catalog_fini(&a->catalog);
        (void)pthread_cond_destroy(&a->wake);
        (void)pthread_mutex_destroy(&a->lock);
        vt_free(a);
    }
}

void vt_archive_pause(struct vt_archive *a, uint64_t ns)
{
    const uint64_t end_ns = vt_clock_mono_ns() + ns;
    const struct timespec end = {(time_t)(end_ns / NS_PER_S),
                                 (long)(end_ns % NS_PER_S)};
    struct vt_past unused = {0};

    (void)pthread_mutex_lock(&a->lock);
    while (!a->is_stopping &&
           pthread_cond_timedwait(&a->wake, &a->lock, &end) == 0) {
        /* The wake-up was spurious. */
    }
    if (vt_clock_mono_ns() - a->past_used_ns > PAST_KEPT_NS) {
        unused = a->past;
        a->past = (struct vt_past){0};
    }
    (void)pthread_mutex_unlock(&a->lock);
    vt_past_fini(&unused);
}

/* ---- answers ------------------------------------------------------------- */

vt_status vt_archive_submit(struct vt_archive *a, enum vt_archive_lane lane,
                            void (*fn)(void *arg), void *arg)
{
    vt_status status = VT_E_STATE;

    (void)pthread_mutex_lock(&a->lock);
    if (!a->is_stopping && a->lanes[lane] != NULL) {
        status = vt_pool_submit(a->lanes[lane], fn, arg);
    }
    (void)pthread_mutex_unlock(&a->lock);
    return status;
}

uint64_t vt_archive_log_begin(const struct vt_archive *a)
{
    struct vt_retention retention;

    vt_chain_retention(a->args.chain, &retention);
    return retention.complete_from;
}

vt_status vt_archive_record(struct vt_archive *a, struct vt_cursor *cursor,
                            uint64_t height, struct vt_archived *out,
                            struct vt_err *err)
{
    const vt_status status = vt_segments_read(vt_gaps_catalog_of(a, height),
                                              cursor, height, out, err);

    if (status == VT_E_CORRUPT) {
        a->is_suspect = 1;
    }
    return status;
}

vt_status vt_archive_fetch(struct vt_archive *a, struct vt_fetch *fetch,
                           struct vt_draft *draft, struct vt_err *err)
{
    struct vt_history_query query = {.purpose = "archive",
                                     .height = fetch->height,
                                     .last_height = fetch->last};
    struct vt_buf record = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    const struct vt_archived *found;
    vt_status status = VT_OK;

    fetch->answer =
        vt_history_query(vt_history_of(a->args.chain), &query, &found, NULL);
    fetch->missing = query.missing_height;
    if (fetch->answer != VT_HISTORY_FOUND) {
        return VT_OK;
    }
    if (draft->first == 0 && !fetch->has_nothing_below) {
        status = vt_checks_follows(a, found->block, err);
    }
    vt_archived_encode(found, &record);
    if (status == VT_OK && record.failed == VT_OK) {
        vt_draft_add(draft, fetch->height, vt_buf_view(&record),
                     vt_replay_work(found->block, found->receipts));
    } else {
        fetch->answer = VT_HISTORY_PENDING;
    }
    vt_history_release(found);
    vt_buf_fini(&record);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

/* The log comes first: a block leaves it only once the archive has it. */
vt_status vt_archive_read(struct vt_archive *a, struct vt_cursor *cursor,
                          uint64_t height, struct vt_block **out,
                          struct vt_buf *seal, struct vt_err *err)
{
    struct vt_archived archived;
    vt_status status = vt_stored_block(a->args.chain, height, out, seal, err);

    if (status != VT_E_NOTFOUND) {
        return status;
    }
    status = vt_archive_record(a, cursor, height, &archived, err);
    if (status == VT_OK && seal != NULL &&
        vt_buf_put(seal, archived.seal.ptr, archived.seal.len) != VT_OK) {
        status = vt_err_set(err, VT_E_NOMEM, "no memory for a seal");
    }
    *out = status == VT_OK ? vt_block_ref(archived.block) : NULL;
    vt_archived_fini(&archived);
    return status;
}

vt_status vt_archive_block(struct vt_archive *a, uint64_t height,
                           struct vt_block **out, struct vt_buf *seal,
                           struct vt_err *err)
{
    struct vt_cursor cursor = {0};
    const vt_status status =
        vt_archive_read(a, &cursor, height, out, seal, err);

    vt_cursor_fini(&cursor);
    return status;
}

vt_status vt_archive_find(struct vt_archive *a, const struct vt_hash *id,
                          struct vt_archived *out, uint32_t *index,
                          int *is_certain, struct vt_err *err)
{
    const struct vt_series before = vt_catalog_contents(&a->catalog).segments;
    const uint64_t since = a->since;
    vt_status status = vt_segments_find(&a->catalog, id, out, index, err);
    const uint64_t refused = a->catalog.refused_from;

    for (size_t i = 0; i < a->gap_count && status == VT_E_NOTFOUND; i++) {
        status = vt_segments_find(&a->gaps[i]->catalog, id, out, index, err);
    }
    if (status == VT_E_CORRUPT) {
        a->is_suspect = 1;
    }
    *is_certain =
        status == VT_E_NOTFOUND && since == 1 && a->since == 1 &&
        (refused == 0 || refused >= vt_archive_log_begin(a)) &&
        before.newest.last + 1 >= vt_archive_log_begin(a) &&
        vt_catalog_contents(&a->catalog).segments.count >= before.count;
    return status;
}

vt_status vt_archive_state(struct vt_archive *a, uint64_t height,
                           struct vt_state **out, struct vt_block **above,
                           struct vt_err *err)
{
    struct vt_past past;
    vt_status status;

    (void)pthread_mutex_lock(&a->lock);
    past = a->past;
    a->past = (struct vt_past){0};
    (void)pthread_mutex_unlock(&a->lock);
    status = vt_past_reach(a, &past, height, err);
    *out = status == VT_OK ? vt_state_ref(past.state) : NULL;
    *above = status == VT_OK ? vt_block_ref(past.above) : NULL;
    (void)pthread_mutex_lock(&a->lock);
    a->past = past;
    a->past_used_ns = vt_clock_mono_ns();
    (void)pthread_mutex_unlock(&a->lock);
    return status;
}
