/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_losses.c - compares the restored chains with everything that knows of
 * final blocks, and with each other.
 */
#include "cli/backup/restore.h"

#include "base/bytes.h"
#include "chain/cut.h"
#include "chain/import.h"
#include "cli/backup/conflicts.h"
#include "modules/subchains/subchains.h"
#include "net/loop.h"
#include "node/vote_file.h"

#include <inttypes.h>

int vt_restore_has_loss(const struct vt_restore_chain *c)
{
    return c->loss.last > c->height || c->loss.forked != NULL ||
           c->loss.is_unknown;
}

void vt_restore_know(struct vt_restore_chain *c, uint64_t height,
                     const char *from)
{
    if (height > c->height && height > c->loss.last) {
        c->loss.last = height;
        if (!c->loss.is_unknown) {
            (void)snprintf(c->loss.known_from, sizeof c->loss.known_from, "%s",
                           from);
        }
    }
}

/* ---- sources ------------------------------------------------------------- */

/* The next block names the id, too, which helps where a source is pruned. */
static int read_id(struct vt_block_source *source, uint64_t height,
                   struct vt_hash *out)
{
    struct vt_err unused = VT_ERR_INIT;

    for (uint64_t at = height; at <= height + 1 && at <= source->last; at++) {
        struct vt_block *block = NULL;

        if (source->read(source, at, &block, NULL, &unused) == VT_OK) {
            *out = at == height ? block->id : block->header.parent;
            vt_block_unref(block);
            return 1;
        }
    }
    return 0;
}

void vt_restore_await(struct vt_restore_chain *c)
{
    struct vt_restore_mark found = {
        .awaited_height = c->loss.last,
        .custody_paused_ms = c->mark.custody_paused_ms,
        .custody_restored_ms = c->mark.custody_restored_ms,
        .awaited_since_ms = (uint64_t)vt_clock_wall_ms()};
    const struct vt_restore_mark *earlier = &c->mark;

    for (struct vt_block_source *s = c->sources; s != NULL; s = s->next) {
        if (s->mark.awaited_height == found.awaited_height) {
            earlier = &s->mark;
        }
        if (!s->has_failed && vt_hash_is_zero(&found.awaited_id)) {
            (void)read_id(s, found.awaited_height, &found.awaited_id);
        }
    }
    if (earlier->awaited_height == found.awaited_height) {
        found.awaited_since_ms = earlier->awaited_since_ms;
        if (!vt_hash_is_zero(&earlier->awaited_id)) {
            found.awaited_id = earlier->awaited_id;
        }
    }
    c->mark = found;
}

/* A block that either side lacks tells nothing. */
static int differs(const struct vt_restore_chain *c,
                   struct vt_block_source *source, uint64_t height)
{
    struct vt_err unused = VT_ERR_INIT;
    struct vt_block *ours = NULL;
    struct vt_hash theirs;
    const int result =
        height > 0 &&
        vt_chain_import_read(&c->stores.set.at[VT_STORE_LOG], height, &ours,
                             NULL, &unused) == VT_OK &&
        read_id(source, height, &theirs) && !vt_hash_eq(&ours->id, &theirs);

    vt_block_unref(ours);
    return result;
}

static void compare_source(struct vt_restore_chain *c,
                           struct vt_block_source *source)
{
    uint64_t high = source->last < c->height ? source->last : c->height;
    uint64_t low = 0;

    vt_restore_know(c, source->last, source->label);
    vt_restore_know(c, source->mark.awaited_height, "an earlier restore");
    if (source->mark.custody_paused_ms > c->mark.custody_paused_ms) {
        c->mark.custody_paused_ms = source->mark.custody_paused_ms;
    }
    if (source->mark.custody_restored_ms > c->mark.custody_restored_ms) {
        c->mark.custody_restored_ms = source->mark.custody_restored_ms;
    }
    if (c->loss.forked != NULL || !differs(c, source, high)) {
        return;
    }
    while (high - low > 1) {
        const uint64_t middle = low + (high - low) / 2;

        *(differs(c, source, middle) ? &high : &low) = middle;
    }
    c->loss.forked = source;
    c->loss.fork_height = high;
}

static vt_status read_vote_record(const struct vt_restore *r,
                                  struct vt_restore_chain *c,
                                  struct vt_err *err)
{
    const struct vt_node_config *config = r->node.config;
    struct vt_chain_args args = vt_setup_chain_args(c->files.setup);
    struct vt_vote_file *file = NULL;
    vt_status status;

    args.log = c->stores.set.at[VT_STORE_LOG];
    status = vt_vote_file_open(config->key_file, config->data_dir, &args, &file,
                               err);
    if (status == VT_OK) {
        vt_restore_know(c, vt_vote_store_height(args.votes), "the vote record");
    }
    vt_vote_file_close(file);
    return status;
}

static vt_status find_own_losses(const struct vt_restore *r,
                                 struct vt_restore_chain *c, struct vt_err *err)
{
    for (struct vt_block_source *s = c->sources; s != NULL; s = s->next) {
        compare_source(c, s);
    }
    if (c->role != VT_RESTORE_STAGED) {
        return VT_OK;
    }
    vt_restore_know(c, c->mark.awaited_height, "an earlier restore");
    vt_restore_ask_indexes(r, c);
    return read_vote_record(r, c, err);
}

/* ---- across chains ------------------------------------------------------- */

static struct vt_restore_chain *find_named(const struct vt_restore *r,
                                           const char *name)
{
    for (size_t i = 0; i < r->count; i++) {
        if (strcmp(r->chains[i]->name, name) == 0) {
            return r->chains[i];
        }
    }
    return NULL;
}

/* If its parent goes back behind its registration, a subchain's data would come
 * to life when it is registered again. */
static vt_status drop_if_unregistered(struct vt_restore *r,
                                      struct vt_restore_chain *c,
                                      struct vt_err *err)
{
    struct vt_restore_chain *parent =
        find_named(r, c->files.setup->config->parent);
    struct vt_subchain registered;
    struct vt_state *state;
    uint64_t height;
    vt_status status;

    if (parent == NULL || parent->role != VT_RESTORE_STAGED) {
        return VT_OK;
    }
    status = vt_restore_open_chain(r, parent, err);
    if (status != VT_OK) {
        return status;
    }
    state = vt_chain_state(parent->chain, &height);
    status = vt_subchain_get(state, vt_view_str(c->name), &registered);
    vt_state_unref(state);
    if (status != VT_E_NOTFOUND) {
        return VT_OK;
    }
    c->role = VT_RESTORE_DROPPED;
    height = c->height;
    c->height = 0;
    vt_restore_know(c, height, "its data, whose registration is undone");
    vt_stores_fini(&c->stores);
    return vt_block_source_of_old_data(&c->files, &c->sources, err);
}

static int is_harmless(struct vt_restore *r, struct vt_restore_chain *c,
                       struct vt_restore_chain *other,
                       const struct vt_conflict *conflict)
{
    struct vt_err unused = VT_ERR_INIT;
    struct vt_state *state;
    uint64_t height;
    int result;

    if (c->role != VT_RESTORE_STAGED && other->role != VT_RESTORE_STAGED) {
        return 1;
    }
    if (conflict->kind == VT_CONFLICT_ANCHOR ||
        conflict->kind == VT_CONFLICT_FORK || c->role != VT_RESTORE_STAGED ||
        conflict->needed_height != other->height + 1 ||
        vt_restore_open_chain(r, c, &unused) != VT_OK) {
        return 0;
    }
    state = vt_chain_state(c->chain, &height);
    result = vt_restore_has_attested(r, other, state, conflict->needed_height);
    vt_state_unref(state);
    return result;
}

/* Executing a staged chain gives the root after its last block. */
static int has_other_root(struct vt_restore *r, struct vt_restore_chain *other,
                          const struct vt_conflict *conflict)
{
    struct vt_err unused = VT_ERR_INIT;
    struct vt_hash root = {{0}};
    uint64_t height = 0;

    if (other->role == VT_RESTORE_STAGED &&
        other->height == conflict->needed_height &&
        vt_restore_open_chain(r, other, &unused) == VT_OK) {
        struct vt_state *state = vt_chain_state(other->chain, &height);

        vt_state_root(state, &root);
        vt_state_unref(state);
    }
    if (height != conflict->needed_height) {
        vt_conflicts_note_not_compared(r->cli, conflict);
        return 0;
    }
    return !vt_hash_eq(&root, &conflict->root);
}

static void judge(struct vt_restore *r, const struct vt_conflict *conflict)
{
    struct vt_restore_chain *c = find_named(r, conflict->chain);
    struct vt_restore_chain *other = find_named(r, conflict->other);
    const int is_undecided = conflict->kind == VT_CONFLICT_NOT_COMPARED;
    const enum vt_conflict_kind kind =
        is_undecided ? VT_CONFLICT_FORK : conflict->kind;
    char from[VT_SOURCE_LABEL_SIZE];

    if (c == NULL || other == NULL ||
        (is_undecided && !has_other_root(r, other, conflict)) ||
        is_harmless(r, c, other, conflict)) {
        return;
    }
    (void)snprintf(from, sizeof from, "an %s on chain %s",
                   kind == VT_CONFLICT_ANCHOR ? "anchor" : "attestation",
                   c->name);
    vt_restore_know(other, conflict->needed_height, from);
    if (kind == VT_CONFLICT_FORK) {
        (void)vt_err_set(&r->imbalance, VT_E_CORRUPT,
                         "chain %s attests block %" PRIu64
                         " of another history of chain %s",
                         c->name, conflict->needed_height, other->name);
    } else if (kind != VT_CONFLICT_ANCHOR && kind != VT_CONFLICT_ATTESTATION &&
               r->imbalance.code != VT_E_CORRUPT) {
        other->loss.was_paid_against = 1;
        (void)vt_err_set(&r->imbalance, VT_E_STATE,
                         "chain %s has paid out a move against block %" PRIu64
                         " of chain %s, which ends at %" PRIu64,
                         c->name, conflict->needed_height, other->name,
                         other->height);
    }
}

/* The conflicts are judged afterwards, because that may open a chain. */
static void collect(void *ctx, const struct vt_conflict *conflict)
{
    struct vt_buf *list = ctx;
    const struct vt_conflict *all = (const void *)list->data;
    const size_t count = list->len / sizeof *all;

    if (count == 0 || all[count - 1].kind != conflict->kind ||
        all[count - 1].chain != conflict->chain ||
        all[count - 1].other != conflict->other) {
        (void)vt_buf_put(list, conflict, sizeof *conflict);
    }
}

static vt_status compare_chains(struct vt_restore *r, struct vt_err *err)
{
    struct vt_cut_chain chains[VT_CHAINS_MAX];
    struct vt_buf list = VT_BUF_INIT(VT_BACKUP_INDEX_MAX);
    const struct vt_conflict *all;
    size_t count = 0;
    vt_status status;

    for (size_t i = 0; i < r->count; i++) {
        const struct vt_restore_chain *c = r->chains[i];

        if (c->role == VT_RESTORE_STAGED || c->role == VT_RESTORE_KEPT) {
            chains[count++] = (struct vt_cut_chain){c->name, c->stores.set};
        }
    }
    status = vt_cut_check(chains, count, collect, &list, err);
    if (status == VT_OK && list.failed != VT_OK) {
        status =
            vt_err_set(err, list.failed, "no memory to compare the chains");
    }
    all = (const void *)list.data;
    for (size_t i = 0; status == VT_OK && i < list.len / sizeof *all; i++) {
        judge(r, &all[i]);
    }
    vt_buf_fini(&list);
    return status;
}

vt_status vt_restore_find_losses(struct vt_restore *r, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        struct vt_restore_chain *c = r->chains[i];

        if (c->role == VT_RESTORE_KEPT && c->files.is_hosted) {
            status = drop_if_unregistered(r, c, err);
        } else if (c->role == VT_RESTORE_STAGED ||
                   c->role == VT_RESTORE_ABSENT) {
            status = find_own_losses(r, c, err);
        }
    }
    return status == VT_OK ? compare_chains(r, err) : status;
}
