/* SPDX-License-Identifier: Apache-2.0
 *
 * The plugin's descriptor and options, and opening and closing a store.
 */
#include "maintenance.h"

#include <vt/dryrun.h>
#include <vt/plugin.h>

#include "tx.h"
#include "writer.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NS_PER_MS 1000000u
#define DRY_RUN_SIZE VT_UPTO(struct vt_svc_dry_run, reserved)

enum { KEY_URL, KEY_READERS, KEY_TIMEOUT, KEY_RETRY };
static const struct vt_key postgres_keys[] = {
    {"url", VT_T_STRING, VT_KF_SECRET, "", "0..1000",
     "The database, as "
     "postgresql://USER@HOST:PORT,HOST:PORT/DATABASE?KEY=VALUE.",
     "0.1"},
    {"readers", VT_T_UINT, 0, "4", "1..64",
     "Most connections for reading that one store opens.", "0.1"},
    {"timeout", VT_T_DURATION_NS, 0, "10s", "100ms..1h",
     "Silence of the server after which a connection is replaced.", "0.1"},
    {"retry", VT_T_DURATION_NS, 0, "2m", "0s..24h",
     "How long a read or a commit tries to reconnect before it fails.", "0.1"},
};

static void postgres_close(struct vt_db *db)
{
    if (db == NULL) {
        return;
    }
    for (size_t i = 0; db->readers != NULL && i < db->reader_count; i++) {
        pg_disconnect(&db->readers[i].connection);
    }
    pg_disconnect(&db->writer);
    pg_marker_close(&db->marker);
    (void)pthread_cond_destroy(&db->reader_freed);
    (void)pthread_mutex_destroy(&db->lock);
    if (db->url != NULL) {
        explicit_bzero(db->url, strlen(db->url));
    }
    free(db->url);
    free(db->dir);
    free(db->readers);
    free(db);
}

static struct vt_db *new_store(const struct vt_host *host,
                               const struct vt_cfg *cfg, const char *dir)
{
    const struct vt_view url = cfg->bytes(cfg, KEY_URL);
    struct vt_db *db = calloc(1, sizeof *db);

    if (db == NULL) {
        return NULL;
    }
    db->host = host;
    db->log =
        host->service(host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, enabled));
    db->is_dry_run = host->service(host, VT_SVC_DRY_RUN, DRY_RUN_SIZE) != NULL;
    db->timeout_ms = (int)(cfg->u64(cfg, KEY_TIMEOUT) / NS_PER_MS);
    db->retry_ms = cfg->u64(cfg, KEY_RETRY) / NS_PER_MS;
    db->reader_count = (size_t)cfg->u64(cfg, KEY_READERS);
    db->marker.fd = -1;
    db->marker.dir_fd = -1;
    (void)pthread_mutex_init(&db->lock, NULL);
    (void)pthread_cond_init(&db->reader_freed, NULL);
    db->readers = calloc(db->reader_count, sizeof *db->readers);
    db->dir = strdup(dir);
    db->url = strndup(url.len > 0 ? (const char *)url.ptr : "", url.len);
    if (db->readers == NULL || db->dir == NULL || db->url == NULL) {
        postgres_close(db);
        return NULL;
    }
    return db;
}

static vt_status start(struct vt_db *db, struct vt_err *err)
{
    const char *problem = pg_url_problem(db->url);
    vt_status status;

    if (problem != NULL) {
        return pg_fail(err, VT_E_INVALID, "[storage.postgres] url", "%s",
                       problem);
    }
    status = pg_marker_open(&db->marker, db->dir, err);
    if (status == VT_OK) {
        status = pg_random(&db->token, err);
    }
    return status == VT_OK ? pg_writer_open(db, err) : status;
}

static vt_status postgres_open(const struct vt_host *host,
                               const struct vt_cfg *cfg, const char *dir,
                               struct vt_db **out, struct vt_err *err)
{
    struct vt_db *db = new_store(host, cfg, dir);
    vt_status status;

    if (db == NULL) {
        return pg_fail(err, VT_E_NOMEM, dir, "no memory to open a store");
    }
    status = start(db, err);
    if (status != VT_OK) {
        postgres_close(db);
        return status;
    }
    *out = db;
    return VT_OK;
}

static vt_status postgres_stats(struct vt_db *db, struct vt_sink *out)
{
    char text[200];
    const int len =
        snprintf(text, sizeof text,
                 "commits %" PRIu64 " total\nreads %" PRIu64 " total\n"
                 "retries %" PRIu64 " total\nresolved %" PRIu64 " commits\n",
                 atomic_load(&db->number), atomic_load(&db->reads),
                 atomic_load(&db->retries), atomic_load(&db->resolved));

    return out->write(out, text, (size_t)len);
}

static const struct vt_storage postgres_table = {
    .size = VT_UPTO(struct vt_storage, stats),
    .key_max = PG_KEY_MAX,
    .spaces_max = PG_SPACES,
    .value_max = PG_VALUE_MAX,
    .batch_max = PG_BATCH_MAX,
    .open = postgres_open,
    .close = postgres_close,
    .begin = pg_tx_begin,
    .get = pg_tx_get,
    .put = pg_tx_put,
    .del = pg_tx_del,
    .cursor = pg_cursor_open,
    .seek = pg_cursor_seek,
    .step = pg_cursor_step,
    .cursor_close = pg_cursor_close,
    .commit = pg_tx_commit,
    .abort = pg_tx_abort,
    .checkpoint = pg_checkpoint,
    .verify = pg_verify,
    .stats = postgres_stats,
};

static const struct vt_iface postgres_ifaces[] = {
    {VT_IF_STORAGE, &postgres_table}};
static const struct vt_need postgres_needs[] = {
    {VT_SVC_LOG, VT_UPTO(struct vt_svc_log, enabled), 1},
    {VT_SVC_DRY_RUN, DRY_RUN_SIZE, 1}};

VT_PLUGIN_DEFINE(postgres) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 0,
    .protocol = 1,
    .id = "org.vtchain.postgres",
    .name = "postgres",
    .version = "0.4.0",
    .vendor = "VTChain",
    .license = "Apache-2.0",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(postgres_ifaces),
    .needs = VT_TAB(postgres_needs),
    .keys = VT_TAB(postgres_keys),
};
