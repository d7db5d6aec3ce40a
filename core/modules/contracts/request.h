/* SPDX-License-Identifier: Apache-2.0
 *
 * request.h - one operation of a contract with an interface. Private to this
 * module; ownership and threads are as in frame.h.
 */
#ifndef VT_MODULES_CONTRACTS_REQUEST_H
#define VT_MODULES_CONTRACTS_REQUEST_H

#include "modules/contracts/frame.h"

struct vt_request {
    struct vt_frame *f;
    const struct vt_token *next; /* the first argument that was not taken */
    uint32_t left;
    struct vt_checker check; /* writes to the frame's scratch buffer at first */
    struct vt_err err;
    const char *error; /* "TypeError" at first; NULL if the answer holds one */
    struct vt_view old;
};

/* An operation writes its answer to f->answer; none stands for null. It returns
 * 0 after an error, and after the call has ended. */
typedef int vt_operation(struct vt_request *r);

/* Returns NULL if no argument is left. */
const struct vt_token *vt_request_take(struct vt_request *r);
/* Takes the name of a storage or an event. Returns NULL after an error. */
const struct vt_declaration *vt_request_declaration(
    struct vt_request *r, const struct vt_declarations *list,
    const char *expected);
/* Sets the error and returns 0. */
int vt_request_fail(struct vt_request *r, const char *error,
                    const char *message);

vt_operation vt_request_get, vt_request_put, vt_request_scan, vt_request_range;

/* indexes.c. These work as operations do, and use the answer as scratch space.
 * The first is called before a row gets this canonical value, or none. */
int vt_indexes_update(struct vt_request *r,
                      const struct vt_declaration *storage, struct vt_view key,
                      struct vt_view value);
int vt_index_add_row(struct vt_request *r, const struct vt_declaration *storage,
                     const struct vt_declaration *index, struct vt_view key,
                     struct vt_view value);
/* Writes the key of the row to which an entry of the index refers. */
struct vt_view vt_index_row_key(const struct vt_declaration *storage,
                                const struct vt_declaration *index,
                                struct vt_view entry,
                                uint8_t out[VT_STORAGE_KEY_MAX]);

/* Works as an operation, for a call of vt_address_ledger with this input. */
int vt_request_action(struct vt_request *r, const struct vt_run_message *m,
                      const struct vt_token *input);

#endif
