/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment_store.h - the requests to join an application, in an SQLite file.
 *
 * The store never knows whether a request is approved; only the chain does. A
 * request's `stage` says which of the operator's lists shows it.
 *
 * Thread: one at a time.
 */
#ifndef WEB_ENROLMENT_STORE_H
#define WEB_ENROLMENT_STORE_H

#include "../common/database.h"

#include <jansson.h>

struct web_store {
    struct sql_database db; /* The owner sets `worker` and `location`. */
    uint64_t unfiled_max;
};

/* The texts are borrowed and checked. One that a function does not use is "".
 */
struct web_store_args {
    const char *chain_id, *account;
    const char *source; /* a number that stands for the client's network */
    const char *application, *name, *contact, *roles;
    const char *id, *reason, *stage, *search, *from;
};

/* Returns a new answer; JSON's false if no request has the id; or NULL, with
 * the reason in db.error. */
typedef json_t *web_store_fn(struct web_store *store,
                             const struct web_store_args *args);

/* Creates the file, for its owner only, and its folder. Returns 0 with the
 * reason in db.error. sql_close ends it. */
int web_store_open(struct web_store *store);

/* These concern the request of args->account. */
web_store_fn web_store_get, web_store_apply, web_store_withdraw;
/* These concern all requests of the chain. */
web_store_fn web_store_list, web_store_decline, web_store_file, web_store_erase,
    web_store_erase_similar;

#endif
