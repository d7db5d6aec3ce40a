/* SPDX-License-Identifier: Apache-2.0
 *
 * own.h - what a caller sees who has only the right `own` on a chain.
 *
 * A method is refused to her unless the section `own` of its schema has a rule
 * for it. docs/privacy.md states what she may see. Arguments are borrowed.
 * Thread: loop.
 */
#ifndef VT_API_OWN_OWN_H
#define VT_API_OWN_OWN_H

#include "api/chains.h"
#include "api/params.h"

#define VT_OWN_OTHER_ACCOUNT "it concerns another account"

struct vt_interfaces;

/* Who looks, and at which state. */
struct vt_own {
    /* NULL stands for any customer, and for a key that has yet to take its
     * account over. */
    const struct vt_address *account;
    const struct vt_address *key; /* that has signed in; may be NULL */
    const struct vt_state *state;
    const struct vt_node_config *config;
    struct vt_interfaces *interfaces;
};

/* Whether this is a form of her address, or with the second function a JSON
 * string with one. */
int vt_own_is(const struct vt_own *own, const struct vt_address *address);
int vt_own_is_at(const struct vt_own *own, const struct vt_json *json,
                 const char *path);
/* Reads the address that the previous function compares. */
bool vt_own_address_at(const struct vt_json *json, const char *path,
                       struct vt_address *out);
int vt_own_is_key(const struct vt_own *own, const struct vt_address *key);

/* ---- calls.c ------------------------------------------------------------- */

/* Applies the method's rule to the parameters. Returns 0 if it has failed the
 * call. */
int vt_own_admit(struct vt_call *call, struct vt_args *args, uint32_t rights);
/* Applies the rule to a call's response, which it may replace. Returns VT_OK;
 * VT_E_DENIED if she may not have it; VT_E_NOMEM. */
vt_status vt_own_trim_response(struct vt_call *call, struct vt_json **response);

/* ---- trim.c -------------------------------------------------------------- */

/* Adds the members of an object but those in a list that ends with NULL. */
void vt_own_put_except(struct vt_json_maker *m, const struct vt_json *object,
                       const char *const *names);
/* Adds an array with the items that have her address in one of two members. */
void vt_own_put_items(const struct vt_own *own, struct vt_json_maker *m,
                      const char *key, const struct vt_json *items,
                      const char *one, const char *other);
/* Appends her part of an event's data, or nothing if she has none;
 * events/watch.c must wake her for all that this can append. Returns
 * VT_OK, or another status if it cannot be built. */
vt_status vt_own_trim_event(const struct vt_own *own, const char *name,
                            struct vt_view data, struct vt_buf *out);

/* ---- contracts.c --------------------------------------------------------- */

/* A cache of parsed interfaces. Both functions take or return NULL. */
struct vt_interfaces *vt_interfaces_new(void);
void vt_interfaces_free(struct vt_interfaces *interfaces);
/* Whether the contract's present interface shows this event to customers. */
int vt_own_is_for_customers(const struct vt_own *own,
                            const struct vt_address *contract,
                            const char *event);

#endif
