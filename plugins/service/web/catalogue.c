/* SPDX-License-Identifier: Apache-2.0
 *
 * catalogue.c - see catalogue.h.
 */
#include "catalogue.h"

#include "../common/schema.h"

#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define TIMEOUT_MS 5000u
#define RETRY_MS 500u

/* Returns NULL if there is no room. */
static const char *add(struct web_catalogue *c, const struct sql_driver *driver,
                       const char *location, size_t len)
{
    char *copy = c->count < WEB_DATABASES_MAX ? strndup(location, len) : NULL;

    if (copy != NULL) {
        c->databases[c->count++].db =
            (struct sql_database){.driver = driver,
                                  .worker = c->worker,
                                  .location = copy,
                                  .timeout_ms = TIMEOUT_MS,
                                  .is_reader = 1};
    }
    return copy;
}

vt_status web_catalogue_init(struct web_catalogue *c, const char *folder,
                             const char *urls, struct vt_err *err)
{
    c->folder = strdup(folder);
    if (c->folder == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    while (*urls != '\0') {
        const size_t len = strcspn(urls, " ");
        const char *url = add(c, &sql_postgresql, urls, len);
        const char *flaw = url == NULL ? "there are more than 64"
                                       : sql_postgresql_check_url(url);

        if (flaw != NULL) {
            return sv_error(err, VT_E_INVALID, "index_urls, URL %zu: %s",
                            c->count, flaw);
        }
        urls += len + strspn(urls + len, " ");
    }
    return VT_OK;
}

void web_catalogue_fini(struct web_catalogue *c)
{
    for (size_t i = 0; i < c->count; i++) {
        sql_close(&c->databases[i].db);
        free(c->databases[i].db.location);
    }
    free(c->folder);
}

static int is_known(const struct web_catalogue *c, const char *location)
{
    for (size_t i = 0; i < c->count; i++) {
        if (strcmp(c->databases[i].db.location, location) == 0) {
            return 1;
        }
    }
    return 0;
}

static void add_new_files(struct web_catalogue *c)
{
    DIR *folder = opendir(c->folder);
    const struct dirent *entry;

    if (folder == NULL) {
        return;
    }
    while ((entry = readdir(folder)) != NULL) {
        char path[PATH_MAX];

        (void)snprintf(path, sizeof path, "%s/%s", c->folder, entry->d_name);
        if (fnmatch("*.sqlite", entry->d_name, 0) == 0 && !is_known(c, path)) {
            (void)add(c, &sql_sqlite, path, strlen(path));
        }
    }
    (void)closedir(folder);
}

/* An error may name a file or a host, so browsers do not get it. */
void web_catalogue_close(struct sql_database *db)
{
    struct web_database *d = (struct web_database *)db;
    const struct sv_worker *w = db->worker;
    char line[SV_MESSAGE_SIZE + 64];

    sql_close(db);
    if (w->log != NULL && strcmp(d->logged, db->error) != 0) {
        memcpy(d->logged, db->error, sizeof d->logged);
        (void)snprintf(line, sizeof line, "an index in %s cannot be read: %s",
                       db->driver->name, db->error);
        w->log->put(w->host, VT_LOG_WARN, line, strcspn(line, "\n"));
    }
}

static int read_chain_id(struct web_database *d)
{
    char id[SQL_VALUE_SIZE];

    if (!sql_query(&d->db,
                   "SELECT id FROM indexed_chain "
                   "WHERE schema_version = " SQL_SCHEMA_VERSION,
                   id)) {
        return 0;
    }
    memcpy(d->chain_id, id, strlen(id) + 1);
    return id[0] != '\0' ||
           sql_fail(&d->db, "its schema version is not " SQL_SCHEMA_VERSION);
}

/* An operator may delete a file to have it written anew. */
static void close_if_replaced(struct web_database *d)
{
    struct stat about = {0};

    if (d->db.driver == &sql_sqlite &&
        (stat(d->db.location, &about) != 0 || about.st_ino != d->inode)) {
        sql_close(&d->db);
        d->inode = about.st_ino;
    }
}

/* The chain id stays known while the database is away. */
static void try_to_open(struct web_database *d)
{
    const uint64_t began_ms = sv_now_ms();

    close_if_replaced(d);
    if (d->db.connection != NULL || began_ms < d->retry_ms) {
        return;
    }
    if (d->db.driver->open(&d->db) && read_chain_id(d)) {
        d->logged[0] = '\0';
        return;
    }
    web_catalogue_close(&d->db);
    /* A server that hangs gets at most a tenth of the thread's time. */
    d->retry_ms = began_ms + RETRY_MS + 10 * (sv_now_ms() - began_ms);
}

static struct sql_database *find(struct web_catalogue *c, const char *chain_id,
                                 int opens_all)
{
    for (size_t i = 0; i < c->count; i++) {
        struct web_database *d = &c->databases[i];

        if (opens_all || strcmp(d->chain_id, chain_id) == 0) {
            try_to_open(d);
        }
        if (strcmp(d->chain_id, chain_id) == 0) {
            return &d->db;
        }
    }
    return NULL;
}

struct sql_database *web_catalogue_find(struct web_catalogue *c,
                                        const char *chain_id)
{
    struct sql_database *db = find(c, chain_id, 0);

    if (db == NULL) {
        add_new_files(c);
        db = find(c, chain_id, 1);
    }
    return db;
}
