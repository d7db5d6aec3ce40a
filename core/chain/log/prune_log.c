/* SPDX-License-Identifier: Apache-2.0
 *
 * prune_log.c - see prune_log.h. Every key here begins with a height or an
 * epoch.
 */
#include "chain/log/prune_log.h"

#include "base/bytes.h"

#include <string.h>

/* Votes wait for the same lane, so a step is short. */
#define STEP_KEYS 4096u
#define STEP_BYTES (8u << 20)
#define ROLE_LEN 16u /* epoch and role, with which a guard's key begins */

static const struct {
    uint32_t space;
    int is_by_epoch;
} spaces[VT_PRUNED_SPACES] = {{VT_LOG_FINAL, 0}, {VT_LOG_BODY, 0},
                              {VT_LOG_STATE, 0}, {VT_LOG_SLOT, 1},
                              {VT_LOG_BATCH, 1}, {VT_LOG_GUARD, 1}};

struct walk {
    struct vt_writer *writer;
    uint32_t space;
    uint64_t end;
    struct vt_log_key *last; /* the key that was visited last */
    size_t keys, bytes;
    int has_more;
};

/* A guard refuses every position behind the last one of a role. That one stays,
 * so not even a node that somehow returns to an old epoch signs twice. */
static void delete_superseded(struct walk *walk, struct vt_view key)
{
    const struct vt_view last = vt_log_key_view(walk->last);

    if (last.len == key.len && key.len > ROLE_LEN && !vt_view_eq(last, key) &&
        memcmp(last.ptr, key.ptr, ROLE_LEN) == 0) {
        vt_writer_del(walk->writer, walk->space, last);
    }
}

static vt_status visit(void *ctx, struct vt_view key, struct vt_view value,
                       struct vt_err *err)
{
    struct walk *walk = ctx;

    (void)err;
    if (key.len < 8 || key.len > VT_LOG_KEY_MAX ||
        vt_get_u64be(key.ptr) >= walk->end) {
        return VT_E_NOTFOUND;
    }
    if (walk->keys >= STEP_KEYS || walk->bytes >= STEP_BYTES) {
        walk->has_more = 1;
        return VT_E_NOTFOUND;
    }
    if (walk->space == VT_LOG_GUARD) {
        delete_superseded(walk, key);
    } else {
        vt_writer_del(walk->writer, walk->space, key);
    }
    memcpy(walk->last->bytes, key.ptr, key.len);
    walk->last->len = key.len;
    walk->keys++;
    walk->bytes += value.len;
    return walk->writer->status;
}

vt_status vt_prune_log_step(struct vt_prune_log *prune, struct vt_writer *w)
{
    struct vt_prune_log next = *prune;
    struct walk walk = {.writer = w};

    vt_log_put_first(w, prune->first_height);
    for (size_t i = 0; i < VT_PRUNED_SPACES && w->status == VT_OK; i++) {
        walk.space = spaces[i].space;
        walk.end =
            spaces[i].is_by_epoch ? prune->first_epoch : prune->first_height;
        walk.last = &next.next[i];
        if (walk.end > 0) {
            w->status = vt_log_walk(w->store, walk.space,
                                    vt_log_key_view(&prune->next[i]), visit,
                                    &walk, w->err);
        }
    }
    next.has_more = walk.has_more;
    if (vt_writer_commit(w, VT_COMMIT_SYNC) == VT_OK) {
        *prune = next;
    }
    return w->status;
}
