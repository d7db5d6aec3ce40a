/* SPDX-License-Identifier: Apache-2.0
 *
 * cursor_access.c - see cursor_access.h.
 *
 * A tombstone hides the cursors of other owners from a client that forgot their
 * name. It is an ordinary record whose scope and chain id have gone through
 * tombstone_key, so no release lists it or keeps blocks for it.
 */
#include "api/cursor_access.h"

#include "api/events/seen.h"
#include "base/bytes.h"
#include "base/log.h"

#include <inttypes.h>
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

static struct vt_hash own_scope(const struct vt_api_chain *chain,
                                const struct vt_caller *caller)
{
    return caller->is_trusted ? chain->id : scope_of(chain, caller->principal);
}

struct vt_cursor_access vt_cursor_access_of(struct vt_cursors *cursors,
                                            const struct vt_api_chain *chain,
                                            const struct vt_caller *caller)
{
    const uint32_t rights = vt_caller_rights(caller, chain->name);

    return (struct vt_cursor_access){
        .cursors = cursors,
        .chain = chain,
        .scopes = {own_scope(chain, caller), chain->id, scope_of(chain, "")},
        .caller = caller,
        .is_administrator = (rights & VT_RIGHT_ADMINISTER) != 0};
}

int vt_caller_may_own_cursors(const struct vt_caller *caller)
{
    return caller->is_trusted || caller->principal[0] != '\0';
}

int vt_cursor_is_service(const char *name)
{
    return strncmp(name, SERVICE_PREFIX, strlen(SERVICE_PREFIX)) == 0;
}

int vt_cursor_may_use(const struct vt_cursor_access *access, const char *name)
{
    return access->is_administrator || !vt_cursor_is_service(name);
}

static struct vt_hash tombstone_key(const struct vt_hash *scope)
{
    struct vt_hash key;

    vt_hash_bytes("VTC/cursor-tombstone/1", scope->b, sizeof scope->b, &key);
    return key;
}

static int has_tombstone(const struct vt_cursor_access *access,
                         const char *name)
{
    const struct vt_hash key = tombstone_key(&access->scopes[VT_SCOPE_OWN]);

    return vt_cursors_find(access->cursors, &key, name) != NULL;
}

static struct vt_cursor *find_in_scopes(const struct vt_cursor_access *access,
                                        const char *name)
{
    struct vt_cursor *cursor = NULL;

    for (size_t i = 0; i < VT_SCOPE_COUNT && cursor == NULL; i++) {
        cursor = vt_cursors_find(access->cursors, &access->scopes[i], name);
    }
    return cursor;
}

struct vt_cursor *vt_cursor_visible(const struct vt_cursor_access *access,
                                    const char *name)
{
    return has_tombstone(access, name)
               ? vt_cursors_find(access->cursors, &access->scopes[VT_SCOPE_OWN],
                                 name)
               : find_in_scopes(access, name);
}

struct vt_cursor *vt_cursor_listed(const struct vt_cursor_access *access,
                                   const char *name)
{
    return access->is_administrator ? find_in_scopes(access, name)
                                    : vt_cursor_visible(access, name);
}

static void warn_of_original(const struct vt_api_chain *chain,
                             const struct vt_cursor *original)
{
    vt_log("api", VT_LOG_WARN,
           "%s: cursor %s holds back pruning at height %" PRIu64
           ", and a client has copied or forgotten it. If its owner no longer "
           "uses it, call events.forget once with the right administer",
           chain->name, original->name, original->at.height);
}

/* Whether another record of this chain id, not the operator's, has its name. */
static int has_successor(struct vt_cursors *cursors,
                         const struct vt_hash *chain_id,
                         const struct vt_cursor *original)
{
    const struct vt_cursor *other = NULL;

    while ((other = vt_cursors_following(cursors, chain_id, other)) != NULL) {
        if (other != original && !vt_hash_eq(&other->chain, chain_id) &&
            strcmp(other->name, original->name) == 0) {
            return 1;
        }
    }
    return 0;
}

void vt_cursor_warn_of_originals(struct vt_cursors *cursors,
                                 const struct vt_api_chain *chain)
{
    const struct vt_caller local = {.is_trusted = 1, .has_admin_token = 1};
    const struct vt_cursor_access access =
        vt_cursor_access_of(cursors, chain, &local);
    const struct vt_hash tombstones = tombstone_key(&chain->id);
    const struct vt_cursor *cursor = NULL;

    while ((cursor = vt_cursors_following(cursors, &chain->id, cursor)) !=
           NULL) {
        const int is_operators = vt_hash_eq(&cursor->chain, &chain->id);

        /* An anonymous cursor beside a tombstone is usually a live copy. */
        if (find_in_scopes(&access, cursor->name) == cursor &&
            (has_successor(cursors, &chain->id, cursor) ||
             (is_operators && has_successor(cursors, &tombstones, cursor)))) {
            warn_of_original(chain, cursor);
        }
    }
}

static vt_status add_tombstone(const struct vt_cursor_access *access,
                               const struct vt_cursor *original)
{
    const struct vt_hash scope = tombstone_key(&access->scopes[VT_SCOPE_OWN]);
    const struct vt_hash chain_id = tombstone_key(&access->chain->id);
    struct vt_cursor *tombstone;
    const vt_status status = vt_cursors_add(
        access->cursors, &scope, original->name, &original->at, &tombstone);

    return status == VT_OK
               ? vt_cursors_set_chain(access->cursors, tombstone, &chain_id)
               : status;
}

static vt_status remove_tombstones(const struct vt_cursor_access *access,
                                   const char *name)
{
    const struct vt_hash key = tombstone_key(&access->chain->id);
    struct vt_cursor *tombstone =
        vt_cursors_following(access->cursors, &key, NULL);
    vt_status status = VT_OK;

    while (tombstone != NULL && status == VT_OK) {
        if (strcmp(tombstone->name, name) == 0) {
            status = vt_cursors_remove(access->cursors, tombstone);
        }
        tombstone = vt_cursors_following(access->cursors, &key, tombstone);
    }
    return status;
}

int vt_cursor_is_idle(struct vt_events *events, const struct vt_cursor *cursor)
{
    return !vt_cursor_is_service(cursor->name) &&
           !vt_events_is_followed(events, cursor);
}

vt_status vt_cursor_delete(const struct vt_cursor_access *access,
                           struct vt_cursor *cursor)
{
    const struct vt_cursor last = *cursor;
    const vt_status status = vt_cursors_remove(access->cursors, cursor);

    vt_cursor_resolve_fork(access->chain, &last);
    return status == VT_OK && find_in_scopes(access, last.name) == NULL
               ? remove_tombstones(access, last.name)
               : status;
}

vt_status vt_cursor_forget(const struct vt_cursor_access *access,
                           struct vt_events *events, struct vt_cursor *cursor)
{
    const struct vt_cursor last = *cursor;
    const struct vt_cursor *original;

    /* Deleting first makes room for the tombstone in a full table. */
    if (access->is_administrator ||
        vt_hash_eq(&cursor->chain, &access->scopes[VT_SCOPE_OWN])) {
        const vt_status status = vt_events_forget(events, cursor);

        vt_cursor_resolve_fork(access->chain, &last);
        if (status != VT_OK) {
            return status;
        }
    }
    original = find_in_scopes(access, last.name);
    if (original == NULL) {
        return remove_tombstones(access, last.name);
    }
    if (!has_tombstone(access, last.name)) {
        const vt_status status = add_tombstone(access, original);

        if (status != VT_OK) {
            return status;
        }
    }
    if (original == cursor) { /* otherwise the copy brought the warning */
        warn_of_original(access->chain, original);
    }
    return VT_OK;
}

/* The table is the node's, so a caller's cursors on all chains count. */
static bool has_share(const struct vt_cursor_access *access)
{
    const struct vt_api_node *node = access->chain->node;
    size_t held = 0;

    for (uint32_t i = 0; i < node->chain_count; i++) {
        const struct vt_hash scope = own_scope(node->chains[i], access->caller);

        held += vt_cursors_count(access->cursors, &scope);
    }
    return vt_has_share(vt_caller_claimant(access->caller).rank, held,
                        vt_cursors_count(access->cursors, nullptr),
                        VT_CURSORS_MAX);
}

vt_status vt_cursor_claim(const struct vt_cursor_access *access,
                          const char *name, struct vt_hash *scope)
{
    const struct vt_hash *chain_id = &access->scopes[VT_SCOPE_OPERATOR];
    const struct vt_cursor *seen = vt_cursor_visible(access, name);
    const int is_operators = seen != NULL ? vt_hash_eq(&seen->chain, chain_id)
                                          : vt_cursor_is_service(name);
    struct vt_cursor *copy;
    vt_status status;

    *scope = is_operators && access->is_administrator
                 ? *chain_id
                 : access->scopes[VT_SCOPE_OWN];
    if (seen != NULL && vt_hash_eq(&seen->chain, scope)) {
        return VT_OK;
    }
    if (!has_share(access)) {
        return VT_E_LIMIT;
    }
    if (seen == NULL) {
        return VT_OK;
    }
    status = vt_cursors_add(access->cursors, scope, name, &seen->at, &copy);
    if (status == VT_OK) {
        copy->is_sought = seen->is_sought;
        status = vt_cursors_set(access->cursors, copy, &seen->at, &seen->seen);
    }
    if (status != VT_OK) {
        return status;
    }
    warn_of_original(access->chain, seen);
    return vt_cursors_set_chain(access->cursors, copy, chain_id);
}
