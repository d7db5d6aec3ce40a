/* SPDX-License-Identifier: Apache-2.0
 *
 * answer.h - computed queries: methods that declare `compute`. Such a query is
 * one function that adds its result to an answer. This file does the rest:
 * the change of thread, the response around the result, errors and cleanup.
 *
 * A query borrows its arguments and keeps nothing. Thread: the query's.
 */
#ifndef VT_API_ANSWER_H
#define VT_API_ANSWER_H

#include "api/methods/paging.h"
#include "ledger/describe.h"
#include "ledger/store.h"

struct vt_answer {
    /* The result is open. That of a paged method opens with vt_answer_page. */
    struct vt_json_maker json;
    /* Writes to `json`. It has the state with `compute: state`. */
    struct vt_describe d;
    struct vt_paging page;
    /* NULL on the chain's thread. On the loop, a query may also fail through
     * the call, and must then return. */
    struct vt_call *call;
    /* A static name for `data.reason` of a failure, or NULL. */
    const char *reason;

    /* The rest is private. */
    struct vt_ledger_store store;
    int has_store;
    enum vt_rpc_code code; /* 0 unless the query has failed */
    char message[VT_API_MESSAGE_MAX];
};

typedef void vt_compute(struct vt_answer *a, const struct vt_args *args);

/* Makes the response an error, whatever the query adds before or after. */
void vt_answer_fail(struct vt_answer *a, enum vt_rpc_code code, const char *fmt,
                    ...) __attribute__((format(printf, 3, 4)));
/* Selects the page of a list of `total` items, and opens its array. Returns
 * the number of its first item; the page ends before a->page.end. */
uint64_t vt_answer_page(struct vt_answer *a, uint64_t total);
/* A store over the state, which the answer owns. A failed read fails the call.
 */
struct vt_ledger_store *vt_answer_store(struct vt_answer *a);

/* Adds an object with the fields of a schema's record, such as `market`. */
#define VT_ANSWER_RECORD(a, key, record, value)                                \
    (vt_json_open_object(&(a)->json, key),                                     \
     vt_##record##_describe(&(a)->d, value), vt_json_close(&(a)->json))

/* What the generator knows about a computed query. */
struct vt_computed {
    vt_compute *compute;
    enum { VT_ON_LOOP, VT_ON_CHAIN, VT_ON_BLOCKS } place;
    enum { VT_RESULT_OBJECT, VT_RESULT_ARRAY, VT_RESULT_PAGE } result;
    int ends_with_height;
};
/* Runs a query and ends the call, now or later. It may empty `args`.
 * Thread: loop. */
void vt_answer_call(struct vt_call *call, struct vt_args *args,
                    const struct vt_computed *query);

#endif
