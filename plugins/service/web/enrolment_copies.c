/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment_copies.c - see enrolment_copies.h.
 */
#include "enrolment_copies.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DRAFT ".draft" /* Backups skip names with a leading dot. */
#define COPY_SIZE 16384u
#define NAME_SIZE 32u

#define TRIGGER(event, ids)                                                    \
    ("CREATE TRIGGER IF NOT EXISTS after_" event " AFTER " event               \
     " ON requests BEGIN INSERT INTO uncopied VALUES " ids "; END")

struct folder {
    struct sql_database *db;
    char path[PATH_MAX];
    int fd;
    int is_good;
};

static int fail(struct folder *f, const char *name)
{
    return sql_fail(f->db, "%s/%s: %s", f->path, name, strerror(errno));
}

/* The transaction keeps out a node that stands by with the same store. */
static int begin(struct sql_database *db, struct folder *f)
{
    *f = (struct folder){.db = db, .is_good = 1};
    (void)snprintf(f->path, sizeof f->path, "%s.copies", db->location);
    (void)mkdir(f->path, 0700);
    f->fd = open(f->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return f->fd >= 0 ? sql_run(db, db->driver->begin, NULL, 0) : fail(f, "");
}

/* After a failure, closing the database rolls the transaction back. */
static int end(struct folder *f, int is_done)
{
    if (f->fd >= 0) {
        (void)close(f->fd);
    }
    return is_done && sql_run(f->db, "COMMIT", NULL, 0);
}

/* ---- writing ------------------------------------------------------------- */

static int write_copy(const struct folder *f, const char *name,
                      const char *text)
{
    const size_t len = strlen(text);
    const int fd =
        openat(f->fd, DRAFT, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    const int is_written =
        fd >= 0 && write(fd, text, len) == (ssize_t)len && fsync(fd) == 0;

    if (fd >= 0) {
        (void)close(fd);
    }
    return is_written && renameat(f->fd, DRAFT, f->fd, name) == 0;
}

static void on_uncopied(void *folder, const char *const v[SQL_COLUMNS_MAX])
{
    struct folder *f = folder;
    char name[NAME_SIZE];

    (void)snprintf(name, sizeof name, "%s.json", v[0]);
    if (f->is_good &&
        !(v[1] != NULL ? write_copy(f, name, v[1])
                       : unlinkat(f->fd, name, 0) == 0 || errno == ENOENT)) {
        f->is_good = fail(f, name);
    }
}

static int catch_up(struct folder *f)
{
    static const char statement[] =
        "SELECT DISTINCT u.id, (SELECT json_array(id, chain_id, application, "
        "account, name, contact, roles, source, stage, reason, is_kept) "
        "FROM requests WHERE id = u.id) FROM uncopied AS u";
    const struct sql_reader reader = {on_uncopied, f};

    (void)unlinkat(f->fd, DRAFT, 0);
    return sql_select(f->db, statement, NULL, 0, &reader) && f->is_good &&
           (fsync(f->fd) == 0 || fail(f, "")) &&
           sql_run(f->db, "DELETE FROM uncopied", NULL, 0);
}

int web_copies_update(struct sql_database *db)
{
    struct folder f;
    const int is_done = begin(db, &f) && catch_up(&f);

    return end(&f, is_done);
}

/* ---- opening ------------------------------------------------------------- */

static int is_copy(const struct dirent *entry)
{
    const size_t digits = strspn(entry->d_name, "0123456789");

    return digits > 0 && digits < 19 &&
           strcmp(entry->d_name + digits, ".json") == 0;
}

/* A backup may have caught a request and its successor; the later one stays. */
static int load(struct folder *f, const char *name)
{
    static const char statement[] =
        "INSERT OR REPLACE INTO requests (id, chain_id, application, account, "
        "name, contact, roles, source, stage, reason, is_kept) VALUES ("
        "json_extract(?1, '$[0]'), json_extract(?1, '$[1]'), "
        "json_extract(?1, '$[2]'), json_extract(?1, '$[3]'), "
        "json_extract(?1, '$[4]'), json_extract(?1, '$[5]'), "
        "json_extract(?1, '$[6]'), json_extract(?1, '$[7]'), "
        "json_extract(?1, '$[8]'), json_extract(?1, '$[9]'), "
        "json_extract(?1, '$[10]'))";
    const int fd = openat(f->fd, name, O_RDONLY | O_CLOEXEC);
    char text[COPY_SIZE];
    const ssize_t len = fd < 0 ? -1 : read(fd, text, sizeof text - 1);
    const int is_read = len >= 0 || fail(f, name);

    if (fd >= 0) {
        (void)close(fd);
    }
    text[len < 0 ? 0 : len] = '\0';
    return is_read && (SQL_RUN(f->db, statement, text) ||
                       sql_fail(f->db, "%s/%s is no request; move it away",
                                f->path, name));
}

static int compare(struct folder *f)
{
    struct dirent **entries = NULL;
    const int count = scandir(f->path, &entries, is_copy, alphasort);
    char any[SQL_VALUE_SIZE];
    int ok = (count >= 0 || fail(f, "")) &&
             sql_query(f->db, "SELECT id FROM requests LIMIT 1", any) &&
             sql_run(f->db, "CREATE TEMP TABLE found (id INTEGER)", NULL, 0);

    for (int i = 0; i < count; i++) {
        const char *name = entries[i]->d_name;

        ok = ok && (any[0] != '\0' || load(f, name)) &&
             SQL_RUN(f->db, "INSERT INTO found VALUES (CAST(?1 AS INTEGER))",
                     name);
        free(entries[i]);
    }
    free((void *)entries);
    return ok && sql_run(f->db, "DELETE FROM uncopied", NULL, 0) &&
           sql_run(f->db,
                   "INSERT INTO uncopied SELECT id FROM (SELECT id FROM found "
                   "UNION ALL SELECT id FROM requests) GROUP BY id "
                   "HAVING count(*) = 1",
                   NULL, 0);
}

int web_copies_open(struct sql_database *db)
{
    static const char *const setup[] = {
        "CREATE TABLE IF NOT EXISTS uncopied (id INTEGER NOT NULL)",
        TRIGGER("insert", "(new.id)"), TRIGGER("delete", "(old.id)"),
        TRIGGER("update", "(old.id), (new.id)")};
    struct folder f;
    int ok = begin(db, &f);

    for (size_t i = 0; ok && i < sizeof setup / sizeof *setup; i++) {
        ok = sql_run(db, setup[i], NULL, 0);
    }
    /* An erasure that a crash has interrupted must not be loaded again. */
    ok = ok && catch_up(&f) && compare(&f) && catch_up(&f);
    return end(&f, ok);
}
