/* SPDX-License-Identifier: Apache-2.0
 *
 * cursor_access.h - which cursors a caller sees, and which it may change.
 *
 * A cursor is stored under a scope that stands for its owner: a token, a
 * certificate, or the operator, which means trusted local clients and services.
 * Releases up to 0.3.0 also stored cursors of anonymous clients. Cursors are
 * borrowed from their table. Thread: loop.
 */
#ifndef VT_API_CURSOR_ACCESS_H
#define VT_API_CURSOR_ACCESS_H

#include "api/auth.h"
#include "api/cursors.h"

/* In the order in which a name is looked up. */
enum { VT_SCOPE_OWN, VT_SCOPE_OPERATOR, VT_SCOPE_ANONYMOUS, VT_SCOPE_COUNT };

struct vt_events;

struct vt_cursor_access {
    const struct vt_api_chain *chain;
    struct vt_cursors *cursors;
    struct vt_hash scopes[VT_SCOPE_COUNT]; /* the first may equal another */
    const struct vt_caller *caller;
    int is_administrator;
};

struct vt_cursor_access vt_cursor_access_of(struct vt_cursors *cursors,
                                            const struct vt_api_chain *chain,
                                            const struct vt_caller *caller);

#define VT_CURSOR_ANONYMOUS_TEXT                                               \
    "a cursor needs a token or client certificate; without one, resume with "  \
    "Last-Event-ID"
/* Anonymous clients cannot be told apart, so they would share their cursors. */
int vt_caller_may_own_cursors(const struct vt_caller *caller);
int vt_cursor_is_service(const char *name);
/* Returns 0 for a service's name, unless the caller is an administrator. */
int vt_cursor_may_use(const struct vt_cursor_access *access, const char *name);
/* The cursor that the caller sees under this name, or NULL. */
struct vt_cursor *vt_cursor_visible(const struct vt_cursor_access *access,
                                    const char *name);
/* The same for listing and forgetting. An administrator also gets a cursor
 * whose name it has forgotten, since it must be able to delete that one too. */
struct vt_cursor *vt_cursor_listed(const struct vt_cursor_access *access,
                                   const char *name);
/* Deletes a listed cursor if the caller may, and durably hides other owners'
 * cursors of its name from the caller. Returns VT_OK, VT_E_LIMIT, VT_E_IO. */
vt_status vt_cursor_forget(const struct vt_cursor_access *access,
                           struct vt_events *events, struct vt_cursor *cursor);
/* Whether it belongs neither to a service nor to a connected subscriber. */
int vt_cursor_is_idle(struct vt_events *events, const struct vt_cursor *cursor);
/* Deletes an idle cursor of any owner. Returns VT_OK, VT_E_IO. */
vt_status vt_cursor_delete(const struct vt_cursor_access *access,
                           struct vt_cursor *cursor);
/* Logs a warning for each cursor that another client has copied or forgotten.
 */
void vt_cursor_warn_of_originals(struct vt_cursors *cursors,
                                 const struct vt_api_chain *chain);
/* Gives the scope in which the caller may create or advance a name that it may
 * use. Another owner's visible cursor is first copied there, so that a client
 * misses no event when it gets a token or its node is exposed. Returns VT_OK;
 * VT_E_LIMIT if the cursor would be new and the caller has its share of the
 * table; VT_E_IO. */
vt_status vt_cursor_claim(const struct vt_cursor_access *access,
                          const char *name, struct vt_hash *scope);

#endif
