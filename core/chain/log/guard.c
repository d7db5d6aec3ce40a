/* SPDX-License-Identifier: Apache-2.0
 *
 * guard.c - per role a ring of the last signed positions, in order.
 */
#include "chain/log/guard.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/status.h"
#include "chain/log/logstore.h"
#include "chain/rules.h"

#include <string.h>

struct signed_at {
    uint64_t major, minor;
    struct vt_hash message;
};

/* Most have few positions in an epoch: the ring grows up to VT_GUARD_KEEP. */
struct role {
    struct signed_at *ring;
    size_t first, count, cap;
};

struct vt_guard {
    uint64_t epoch;
    struct vt_map *roles; /* number as it is in memory -> struct role */
};

static int order(const struct signed_at *s, uint64_t major, uint64_t minor)
{
    if (s->major != major) {
        return s->major < major ? -1 : 1;
    }
    return s->minor < minor ? -1 : s->minor > minor;
}

static struct signed_at *at_index(const struct role *role, size_t i)
{
    return &role->ring[(role->first + i) % role->cap];
}

/* The record of a position, or NULL. */
static struct signed_at *find(const struct role *role, uint64_t major,
                              uint64_t minor)
{
    size_t lo = 0;
    size_t hi = role->count;

    while (lo < hi) {
        size_t mid = lo + (hi - lo) / 2;
        int cmp = order(at_index(role, mid), major, minor);

        if (cmp == 0) {
            return at_index(role, mid);
        }
        if (cmp < 0) {
            lo = mid + 1;
        } else {
            hi = mid;
        }
    }
    return NULL;
}

/* Made when it is new; NULL: no memory, or one too many. */
static struct role *role_of(struct vt_guard *guard, uint32_t number)
{
    struct role *role = vt_map_get(guard->roles, &number);

    if (role != NULL) {
        return role;
    }
    role = vt_alloc(sizeof *role);
    if (role != NULL &&
        vt_map_put(guard->roles, &number, role, NULL) != VT_OK) {
        vt_free(role);
        return NULL;
    }
    return role;
}

/* Appends; *dropped gets the record that left the ring, if any. Returns 1 when
 * one left, 0 when none, -1 when out of memory. */
static int append(struct role *role, const struct signed_at *fresh,
                  struct signed_at *dropped)
{
    int left = 0;

    if (role->count < VT_GUARD_KEEP) { /* nothing was dropped yet */
        struct signed_at *ring =
            vt_grow(role->ring, sizeof *ring, role->count, &role->cap, 8);

        if (ring == NULL) {
            return -1;
        }
        role->ring = ring;
    } else {
        *dropped = *at_index(role, 0);
        role->first = (role->first + 1) % VT_GUARD_KEEP;
        role->count--;
        left = 1;
    }
    *at_index(role, role->count) = *fresh;
    role->count++;
    return left;
}

static vt_status unreadable(vt_status status, struct vt_err *err)
{
    return vt_err_set(err, status,
                      "the record of what this node signed cannot be "
                      "read: do not start it again with this key before "
                      "the others have moved on");
}

static vt_status load_one(void *ctx, struct vt_view key, struct vt_view value,
                          struct vt_err *err)
{
    struct vt_guard *guard = ctx;
    struct signed_at fresh;
    struct signed_at dropped;
    struct role *role;
    uint64_t number;

    if (key.len != 32 || vt_get_u64be(key.ptr) != guard->epoch) {
        return VT_E_NOTFOUND;
    }
    number = vt_get_u64be(key.ptr + 8);
    if (number > UINT32_MAX || value.len != 32) {
        return unreadable(VT_E_CORRUPT, err);
    }
    fresh.major = vt_get_u64be(key.ptr + 16);
    fresh.minor = vt_get_u64be(key.ptr + 24);
    memcpy(fresh.message.b, value.ptr, 32);
    /* keys come in order, so the ring stays sorted */
    role = role_of(guard, (uint32_t)number);
    return role == NULL || append(role, &fresh, &dropped) < 0
               ? unreadable(VT_E_NOMEM, err)
               : VT_OK;
}

vt_status vt_guard_new(const struct vt_store *log, uint64_t epoch,
                       struct vt_guard **out, struct vt_err *err)
{
    static const uint8_t seed[16]; /* roles are not chosen by strangers */
    struct vt_guard *guard = vt_alloc(sizeof *guard);
    struct vt_log_key from;
    vt_status status;

    if (guard != NULL) {
        guard->roles = vt_map_new(sizeof(uint32_t), VT_GUARD_ROLES_MAX, seed);
    }
    if (guard == NULL || guard->roles == NULL) {
        vt_guard_free(guard);
        return vt_err_set(err, VT_E_NOMEM, "no memory for the signing guard");
    }
    guard->epoch = epoch;
    vt_log_key_guard(epoch, 0, 0, 0, &from);
    status = vt_log_walk(log, VT_LOG_GUARD, vt_log_key_view(&from), load_one,
                         guard, err);
    if (status != VT_OK) {
        vt_guard_free(guard);
        return status;
    }
    *out = guard;
    return VT_OK;
}

void vt_guard_free(struct vt_guard *guard)
{
    size_t pos = 0;
    void *role;

    if (guard == NULL) {
        return;
    }
    while (guard->roles != NULL &&
           vt_map_next(guard->roles, &pos, NULL, &role)) {
        vt_free(((struct role *)role)->ring);
        vt_free(role);
    }
    vt_map_free(guard->roles);
    vt_free(guard);
}

vt_status vt_guard_allow(struct vt_guard *guard, struct vt_journal *journal,
                         const struct vt_guard_position *at,
                         const struct vt_hash *message)
{
    struct role *role = role_of(guard, at->role);
    struct signed_at *old;
    struct signed_at fresh = {at->major, at->minor, *message};
    struct signed_at dropped;
    struct vt_log_key key;
    vt_status status;
    int left;

    if (role == NULL) {
        return VT_E_LIMIT;
    }
    old = find(role, at->major, at->minor);
    if (old != NULL && vt_hash_eq(&old->message, message)) {
        return VT_OK;
    }
    if (old != NULL && vt_chain_rule_guards()) {
        return VT_E_DENIED;
    }
    if (role->count > 0 && vt_chain_rule_guards() &&
        order(at_index(role, role->count - 1), at->major, at->minor) > 0) {
        return VT_E_DENIED;
    }
    vt_log_key_guard(guard->epoch, at->role, at->major, at->minor, &key);
    status = vt_journal_put(journal, VT_LOG_GUARD, vt_log_key_view(&key),
                            vt_view_of(message->b, 32));
    if (status != VT_OK) {
        return status;
    }
    left = append(role, &fresh, &dropped);
    if (left < 0) {
        return VT_E_NOMEM;
    }
    if (left > 0) {
        vt_log_key_guard(guard->epoch, at->role, dropped.major, dropped.minor,
                         &key);
        status = vt_journal_del(journal, VT_LOG_GUARD, vt_log_key_view(&key));
    }
    return status;
}
