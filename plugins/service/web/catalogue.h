/* SPDX-License-Identifier: Apache-2.0
 *
 * catalogue.h - finds the database that indexes a chain. Each database names
 * its own chain, so the options need not. Thread: one at a time.
 */
#ifndef WEB_CATALOGUE_H
#define WEB_CATALOGUE_H

#include "../common/database.h"

#include <sys/types.h>

#define WEB_DATABASES_MAX 64u

struct web_database {
    struct sql_database db;        /* first, so that it leads here */
    char chain_id[SQL_VALUE_SIZE]; /* "" until it has been read */
    uint64_t retry_ms;             /* when it may be opened again */
    ino_t inode;                   /* of the file that is open */
    char logged[SV_MESSAGE_SIZE];  /* the newest error in the log */
};

/* It starts as zero, except for `worker`. */
struct web_catalogue {
    const struct sv_worker *worker;
    char *folder;
    struct web_database databases[WEB_DATABASES_MAX];
    size_t count;
};

/* Copies the options index_folder ("" for none) and index_urls. Returns VT_OK,
 * VT_E_INVALID or VT_E_NOMEM; web_catalogue_fini follows in every case. */
vt_status web_catalogue_init(struct web_catalogue *c, const char *folder,
                             const char *urls, struct vt_err *err);
void web_catalogue_fini(struct web_catalogue *c);

/* Returns the chain's database, or NULL if there is none. One that is closed
 * has failed, and the log says why. */
struct sql_database *web_catalogue_find(struct web_catalogue *c,
                                        const char *chain_id);
/* Closes a database that was found and has failed, and logs its error. */
void web_catalogue_close(struct sql_database *db);

#endif
