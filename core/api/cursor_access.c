/* SPDX-License-Identifier: Apache-2.0
 *
 * cursor_access.c - see cursor_access.h.
 */
#include "api/cursor_access.h"

#include "base/bytes.h"
#include "base/log.h"

#include <string.h>

#define SERVICE_PREFIX "service."

static struct vt_hash scope_of(const struct vt_api_chain *chain,
                               const char *principal)
{
    const struct vt_view parts[] = {vt_view_of(chain->id.b, sizeof chain->id.b),
                                    vt_view_str(principal)};
    struct vt_hash scope;

    vt_hash_tagged("VTC/cursor-owner/1", parts, 2, &scope);
    return scope;
}

struct vt_cursor_access vt_cursor_access_of(struct vt_cursors *cursors,
                                            const struct vt_api_chain *chain,
                                            const struct vt_caller *caller)
{
    const int is_operator = caller->is_trusted && caller->principal[0] == '\0';
    const uint32_t rights = vt_caller_rights(caller, chain->name);

    return (struct vt_cursor_access){
        .cursors = cursors,
        .scopes = {is_operator ? chain->id : scope_of(chain, caller->principal),
                   chain->id, scope_of(chain, "")},
        .is_administrator = (rights & VT_RIGHT_ADMINISTER) != 0};
}

static int is_service(const char *name)
{
    return strncmp(name, SERVICE_PREFIX, strlen(SERVICE_PREFIX)) == 0;
}

int vt_cursor_may_use(const struct vt_cursor_access *access, const char *name)
{
    return access->is_administrator || !is_service(name);
}

struct vt_cursor *vt_cursor_visible(const struct vt_cursor_access *access,
                                    const char *name)
{
    struct vt_cursor *cursor = NULL;

    for (size_t i = 0; i < VT_SCOPE_COUNT && cursor == NULL; i++) {
        cursor = vt_cursors_find(access->cursors, &access->scopes[i], name);
    }
    return cursor;
}

int vt_cursor_may_delete(const struct vt_cursor_access *access,
                         const struct vt_cursor *cursor)
{
    return access->is_administrator ||
           vt_hash_eq(&cursor->chain, &access->scopes[VT_SCOPE_OWN]);
}

vt_status vt_cursor_claim(const struct vt_cursor_access *access,
                          const char *name, struct vt_hash *scope)
{
    const struct vt_hash *chain_id = &access->scopes[VT_SCOPE_OPERATOR];
    const struct vt_cursor *seen = vt_cursor_visible(access, name);
    const int is_operators =
        seen != NULL ? vt_hash_eq(&seen->chain, chain_id) : is_service(name);
    struct vt_cursor *copy;
    vt_status status;

    *scope = is_operators && access->is_administrator
                 ? *chain_id
                 : access->scopes[VT_SCOPE_OWN];
    if (seen == NULL || vt_hash_eq(&seen->chain, scope)) {
        return VT_OK;
    }
    status = vt_cursors_add(access->cursors, scope, name, &seen->at, &copy);
    if (status != VT_OK) {
        return status;
    }
    vt_log(
        "api", VT_LOG_INFO,
        "cursor %s was copied for a client that does not own it. The original "
        "holds back pruning; if it is unused, delete it with events.forget",
        name);
    return vt_cursors_set_chain(access->cursors, copy, chain_id);
}
