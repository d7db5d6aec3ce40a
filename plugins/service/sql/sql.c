/* SPDX-License-Identifier: Apache-2.0
 *
 * sql.c - the options and the descriptor of the SQL index.
 */
#include "indexer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct vt_sv {
    struct sql_indexer indexer;
};

enum {
    KEY_URL,
    KEY_FILE,
    KEY_FIRST_HEIGHT,
    KEY_TIMEOUT,
    KEY_RETAIN,
    KEY_CACHE
};
static const struct vt_key sql_keys[] = {
    {"url", VT_T_STRING, VT_KF_SECRET, "", "0..1000",
     "PostgreSQL URL, as postgresql://USER:PASSWORD@HOST/DATABASE; empty for "
     "SQLite.",
     "0.1"},
    {"file", VT_T_PATH, 0, "", NULL,
     "SQLite file; empty for SERVICE.sqlite in the node's data folder.", "0.1"},
    {"first_height", VT_T_UINT, 0, "0", NULL,
     "First block whose transactions and events are stored; balances are "
     "always complete.",
     "0.1"},
    {"timeout", VT_T_DURATION_NS, 0, "30s", "100ms..1h",
     "Wait for the server's answer, or for a lock on the file.", "0.1"},
    {"retain", VT_T_STRING, 0, "all", "1..40",
     "Which blocks stay: all, a time such as 30d, or a number such as 100000 "
     "blocks.",
     "0.3"},
    {"cache", VT_T_BYTES, 0, "64MiB", "1MiB..64GiB",
     "Memory for the pages of each SQLite file.", "0.3"},
};

/* Returns a string to free, or NULL if there is no memory. */
static char *concatenate(const char *first, const char *second)
{
    const size_t size = strlen(first) + strlen(second) + 1;
    char *both = malloc(size);

    if (both != NULL) {
        (void)snprintf(both, size, "%s%s", first, second);
    }
    return both;
}

static vt_status choose_database(const struct vt_cfg *cfg,
                                 const struct vt_sv_feed *feed,
                                 struct sql_database *db, struct vt_err *err)
{
    const char *url = sv_option(cfg, KEY_URL);
    const char *file = sv_option(cfg, KEY_FILE);
    const char *flaw = url[0] == '\0' ? NULL : sql_postgresql_check_url(url);

    if (flaw != NULL) {
        return sv_error(err, VT_E_INVALID, "url: %s", flaw);
    }
    if (url[0] != '\0' && file[0] != '\0') {
        return sv_error(err, VT_E_INVALID,
                        "url and file are both set; remove one of them");
    }
    if (url[0] == '\0' && file[0] == '\0' && feed->path[0] == '\0') {
        return sv_error(err, VT_E_INVALID,
                        "the node has no data folder; set file or url");
    }
    db->driver = url[0] != '\0' ? &sql_postgresql : &sql_sqlite;
    db->timeout_ms = cfg->u64(cfg, KEY_TIMEOUT) / SV_NS_PER_MS;
    db->cache_bytes = cfg->u64(cfg, KEY_CACHE);
    db->location = url[0] != '\0'    ? strdup(url)
                   : file[0] != '\0' ? strdup(file)
                                     : concatenate(feed->path, ".sqlite");
    return db->location != NULL ? VT_OK
                                : sv_error(err, VT_E_NOMEM, "out of memory");
}

static vt_status start(struct sql_indexer *x, const struct vt_host *host,
                       const struct vt_sv_feed *feed, struct vt_err *err)
{
    struct sv_worker *w = &x->worker;

    sv_worker_init(w, host, feed);
    x->db.worker = w;
    x->metric_height =
        sv_worker_gauge(w, "height", "Newest block in the database.");
    x->metric_lag = sv_worker_gauge(
        w, "lag_blocks", "Blocks that the database lacked at its last commit.");
    x->metric_transactions = sv_worker_counter(
        w, "transactions", "Transactions committed to the database.");
    return sv_worker_start(w, sql_indexer_run, x, err);
}

static vt_status sql_create(const struct vt_host *host,
                            const struct vt_cfg *cfg,
                            const struct vt_sv_feed *feed, struct vt_sv **out,
                            struct vt_err *err)
{
    struct vt_sv *sv;
    vt_status status;

    if (!VT_HAS(struct vt_sv_feed, feed, path)) {
        return sv_error(err, VT_E_UNSUPPORTED,
                        "this host cannot feed an index; update it");
    }
    sv = calloc(1, sizeof *sv);
    if (sv == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    sv->indexer.first_height = cfg->u64(cfg, KEY_FIRST_HEIGHT);
    status =
        sql_retention_parse(sv_option(cfg, KEY_RETAIN), &sv->indexer.retention)
            ? choose_database(cfg, feed, &sv->indexer.db, err)
            : sv_error(err, VT_E_INVALID,
                       "retain: write all, a time in s, m, h or d such as "
                       "30d, or a number such as 100000 blocks");
    if (status == VT_OK) {
        status = start(&sv->indexer, host, feed, err);
    }
    if (status != VT_OK) {
        free(sv->indexer.db.location);
        free(sv);
        return status;
    }
    *out = sv;
    return VT_OK;
}

static void sql_destroy(struct vt_sv *sv)
{
    if (sv != NULL) {
        sv_worker_stop(&sv->indexer.worker);
        free(sv->indexer.db.location);
        free(sv);
    }
}

static vt_status sql_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    return sv_worker_put(&sv->indexer.worker, event);
}

static const struct vt_service sql_base = {
    .size = VT_UPTO(struct vt_service, put),
    .flags = VT_SV_INDEX | VT_SV_POSTINGS,
    .create = sql_create,
    .destroy = sql_destroy,
    .put = sql_put,
};

static const struct vt_extension sql_table = {
    .size = VT_UPTO(struct vt_extension, cancel), .base = &sql_base};
static const struct vt_iface sql_ifaces[] = {{VT_IF_EXTENSION, &sql_table}};
static const struct vt_need sql_needs[] = {SV_WORKER_NEEDS};

VT_PLUGIN_DEFINE(sql) = {
    SV_DESCRIPTOR("sql"),
    .ifaces = VT_TAB(sql_ifaces),
    .needs = VT_TAB(sql_needs),
    .keys = VT_TAB(sql_keys),
};
