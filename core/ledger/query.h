/* SPDX-License-Identifier: Apache-2.0
 *
 * query.h - the `queries` of the schemas: look-ups and paged scans of the
 * state.
 *
 * Arguments are borrowed. Bad input is VT_E_INVALID, and `err` then names the
 * parameter. Results are added to the open object of `d`. Thread: any.
 */
#ifndef VT_LEDGER_QUERY_H
#define VT_LEDGER_QUERY_H

#include "ledger/describe.h"
#include "ledger/index.h"

struct vt_query {
    const char *method; /* "notary.get" */
    uint32_t since;     /* the rule version that introduced it */
    int is_scan;
    const struct vt_entry_type *entry;
    /* The whole key, or the prefix of a scan. A NULL name ends the list. */
    const struct vt_field_type *parts;
    uint32_t hex_parts; /* a bit for each part that is given in hexadecimal */
    void (*describe)(const struct vt_describe *d, const void *value);
};

/* Returns NULL if no schema declares this method. */
const struct vt_query *vt_query_find(const char *method);

/* A number, hash, address or text. `number` is the length of the last three. */
struct vt_field_value {
    uint64_t number;
    struct vt_view bytes; /* borrows from the text or from the two below */
    struct vt_hash hash;
    struct vt_address address;
};
vt_status vt_field_parse(const struct vt_field_type *field, const char *text,
                         struct vt_field_value *out, struct vt_err *err);

/* Builds the key from the parameters that are named after its parts. */
vt_status vt_query_key(const struct vt_query *query,
                       const struct vt_json *params, struct vt_entry_key *out,
                       struct vt_err *err);
/* Adds `value`, which is null if d->state has no such entry. In this and the
 * next function, a failed read fails the JSON maker. */
void vt_query_get(const struct vt_query *query, const struct vt_entry_key *key,
                  const struct vt_describe *d);
/* Adds `items` and `next`. `after` is NULL or the `next` of an earlier page. */
void vt_query_scan(const struct vt_query *query,
                   const struct vt_entry_key *prefix,
                   const struct vt_view *after, uint64_t count,
                   const struct vt_describe *d);
/* Adds the `value` that `key` and `proof` of an answer prove under a state
 * root. Returns VT_E_CORRUPT if it proves nothing about this key. */
vt_status vt_query_verify(const struct vt_query *query,
                          const struct vt_entry_key *key,
                          const struct vt_json *answer,
                          const struct vt_hash *root,
                          const struct vt_describe *d, struct vt_err *err);

#endif
