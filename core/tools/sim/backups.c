/* SPDX-License-Identifier: Apache-2.0
 *
 * backups.c - an operator who restores a node's data from a backup, and the
 * vote record by which the node notices it.
 */
#include "base/bytes.h"
#include "sim/cluster.h"

static vt_status save_record(void *ctx, struct vt_view record,
                             struct vt_err *err)
{
    struct sim_node *node = ctx;

    (void)err;
    if (vt_sim_disk_is_doomed(node->log)) {
        return VT_OK;
    }
    vt_buf_clear(&node->backup.record);
    return vt_buf_put(&node->backup.record, record.ptr, record.len);
}

const struct vt_vote_store *vt_sim_vote_store(struct sim_node *node)
{
    /* A record without votes: a first start is known to be one. */
    static const uint8_t unused[32];
    struct sim_backup *backup = &node->backup;

    if (backup->store.save == NULL) {
        vt_buf_init(&backup->record, VT_VOTE_RECORD_MAX);
        (void)vt_buf_put(&backup->record, unused, sizeof unused);
    }
    backup->store =
        (struct vt_vote_store){.stored = vt_buf_view(&backup->record),
                               .origin = VT_VOTES_CURRENT,
                               .save = save_record,
                               .ctx = node};
    return &backup->store;
}

static void take_backup(struct sim_node *node)
{
    if (node->backup.log == NULL) {
        node->backup.log = vt_sim_disk_new(NULL);
    }
    if (node->backup.log == NULL ||
        vt_sim_disk_copy(node->backup.log, node->log) != VT_OK) {
        node->cluster->failed = 1;
    }
}

void vt_sim_backup_fault(struct sim_cluster *c, const struct vt_sim_fault *f)
{
    for (uint32_t i = 0; i < c->args->nodes; i++) {
        struct sim_node *node = &c->nodes[i];

        if (!vt_sim_is_in(&f->set[0], i) || !node->up) {
            continue;
        }
        if (f->verb == VT_SIM_BACKUP) {
            take_backup(node);
        } else {
            node->backup.is_due = 1;
            node->backup.loses_record = f->verb == VT_SIM_REPLACE;
        }
    }
}

void vt_sim_restore(struct sim_node *node)
{
    if (!node->backup.is_due) {
        return;
    }
    node->backup.is_due = 0;
    node->final_height = 0;
    if (node->backup.loses_record) {
        vt_buf_clear(&node->backup.record);
    }
    if (vt_sim_disk_copy(node->log, node->backup.log) != VT_OK ||
        vt_sim_disk_copy(node->state, NULL) != VT_OK) {
        node->cluster->failed = 1;
    }
    vt_sim_say(node->cluster, "%s is restored", node->name);
}

void vt_sim_backup_fini(struct sim_backup *backup)
{
    vt_sim_disk_free(backup->log);
    vt_buf_fini(&backup->record);
}
