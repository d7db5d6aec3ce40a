/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_hash.c - the hashes of nodes; see tree_page.h. New nodes are listed
 * breadth first and hashed from the end of that list, because the nodes of one
 * depth do not depend on each other.
 */
#include "base/hash_batch.h"
#include "ledger/tree_page.h"

#define VALUE_TAG "VTC/value/1"
#define LEAF_TAG "VTC/leaf/1"
#define INNER_TAG "VTC/node/1"
#define USUAL_TASKS 256u

void vt_leaf_hash(const struct vt_hash *key, struct vt_view value,
                  struct vt_hash *out)
{
    struct vt_hash both[2] = {*key};

    vt_hash_bytes(VALUE_TAG, value.ptr, value.len, &both[1]);
    vt_hash_bytes(LEAF_TAG, both, sizeof both, out);
}

void vt_inner_hash(const struct vt_hash *left, const struct vt_hash *right,
                   struct vt_hash *out)
{
    vt_hash_pair(INNER_TAG, left, right, out);
}

struct task {
    struct vt_node *node;
    struct vt_node *link; /* It gets the same hash, unless it is NULL. */
    unsigned depth;
};

struct plan {
    struct vt_buf leaves, inner; /* tasks */
};

static struct task *tasks_of(const struct vt_buf *list)
{
    return (void *)list->data;
}

static size_t count_of(const struct vt_buf *list)
{
    return list->len / sizeof(struct task);
}

/* Lists the unhashed ones among subtrees that follow each other. */
static void list_subtrees(struct plan *plan, void *first, size_t len,
                          unsigned depth)
{
    for (size_t at = 0; at < len;) {
        struct task task = {(void *)((uint8_t *)first + at), NULL, depth};
        struct task *place;

        at += task.node->size;
        if (!task.node->is_unhashed) {
            continue;
        }
        place = (void *)vt_buf_grow(
            (task.node->kind & VT_NODE_LEAF) ? &plan->leaves : &plan->inner,
            sizeof task);
        if (vt_node_link(task.node) != NULL) {
            task.link = task.node;
            task.node = task.link->new_root;
            task.link->is_unhashed = 0;
        }
        task.node->is_unhashed = 0;
        if (place != NULL) {
            *place = task;
        }
    }
}

static void finish(struct vt_hash_batch *batch, const struct task *tasks,
                   size_t count)
{
    vt_hash_batch_flush(batch);
    for (size_t i = 0; i < count; i++) {
        if (tasks[i].link != NULL) {
            tasks[i].link->hash = tasks[i].node->hash;
        }
    }
}

static void hash_leaves(const struct task *tasks, size_t count)
{
    struct vt_hash_batch batch;

    vt_hash_batch_init(&batch, VALUE_TAG);
    for (size_t i = 0; i < count; i++) {
        const struct vt_view value = vt_node_value(tasks[i].node);

        vt_hash_batch_add(&batch, value.ptr, value.len, &tasks[i].node->hash);
    }
    vt_hash_batch_flush(&batch);
    vt_hash_batch_init(&batch, LEAF_TAG);
    for (size_t i = 0; i < count; i++) {
        struct vt_node *leaf = tasks[i].node;

        vt_hash_batch_add_pair(&batch, vt_node_key(leaf), &leaf->hash,
                               &leaf->hash);
    }
    finish(&batch, tasks, count);
}

static const struct vt_hash *child_hash(const struct vt_node *node, int right)
{
    static const struct vt_hash empty;
    const struct vt_node *child = vt_node_child(node, right);

    return child == NULL ? &empty : &child->hash;
}

static void hash_inner(const struct task *tasks, size_t count)
{
    struct vt_hash_batch batch;
    size_t end = count; /* of the current depth */

    vt_hash_batch_init(&batch, INNER_TAG);
    for (size_t i = count; i-- > 0;) {
        struct vt_node *node = tasks[i].node;

        vt_hash_batch_add_pair(&batch, child_hash(node, 0), child_hash(node, 1),
                               &node->hash);
        if (i == 0 || tasks[i - 1].depth != tasks[i].depth) {
            finish(&batch, tasks + i, end - i);
            end = i;
        }
    }
}

void vt_nodes_hash(struct vt_buf *nodes, size_t at)
{
    struct plan plan = {VT_BUF_INIT(SIZE_MAX), VT_BUF_INIT(SIZE_MAX)};

    if (nodes->failed != VT_OK || at == nodes->len) {
        return;
    }
    /* Most plans then need no further allocation. */
    (void)vt_buf_reserve(&plan.leaves, USUAL_TASKS * sizeof(struct task));
    (void)vt_buf_reserve(&plan.inner, USUAL_TASKS * sizeof(struct task));
    list_subtrees(&plan, nodes->data + at, nodes->len - at, 0);
    for (size_t i = 0; i < count_of(&plan.inner); i++) {
        const struct task task = tasks_of(&plan.inner)[i];

        list_subtrees(&plan, task.node + 1, task.node->size - sizeof *task.node,
                      task.depth + 1);
    }
    if (plan.leaves.failed == VT_OK && plan.inner.failed == VT_OK) {
        hash_leaves(tasks_of(&plan.leaves), count_of(&plan.leaves));
        hash_inner(tasks_of(&plan.inner), count_of(&plan.inner));
    } else {
        nodes->failed = VT_E_NOMEM;
    }
    vt_buf_fini(&plan.leaves);
    vt_buf_fini(&plan.inner);
}
