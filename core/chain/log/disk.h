/* SPDX-License-Identifier: Apache-2.0
 *
 * disk.h - the part of a chain that is on disk: the log with its journal and
 * its records of votes, and the state stores. Private to core/chain.
 */
#ifndef VT_CHAIN_LOG_DISK_H
#define VT_CHAIN_LOG_DISK_H

#include "chain/context.h"
#include "chain/log/backfill_rows.h"
#include "chain/log/balances.h"
#include "chain/log/base.h"
#include "chain/log/behind.h"
#include "chain/log/guard.h"
#include "chain/log/history.h"
#include "chain/log/holds.h"
#include "chain/log/inspect.h"
#include "chain/log/journal.h"
#include "chain/log/logstore.h"
#include "chain/log/migration.h"
#include "chain/log/postings.h"
#include "chain/log/prune_log.h"
#include "chain/log/prune_rows.h"
#include "chain/restored.h"

struct vt_disk {
    struct vt_ctx *ctx;
    struct vt_journal *journal;
    struct vt_guard *guard;
    struct vt_vote_record *votes; /* NULL: none is kept */
    struct vt_restore_mark mark;
    /* The newest block of its archive, if the node began with lost data. */
    uint64_t archived_height;
    /* The block of the vote record, while going on would undo it; or 0. */
    uint64_t recorded_height;
    /* A block that a silent archive may hold, or 0; see rejoin.c. */
    uint64_t presumed_height;
    struct vt_behind *behind;
    uint64_t base_height; /* the log begins there; 0: genesis (base.h) */
    /* The base, or where pruning or a backfill has come. Any thread reads it.
     */
    _Atomic uint64_t first_height;
    struct vt_holds *holds;
};

/* Whether the log ends before a block that this node knows to have been final.
 */
int vt_disk_has_lost_blocks(const struct vt_disk *disk);

/* The final block without which no validator that has lost data may vote. */
uint64_t vt_disk_awaited_height(const struct vt_disk *disk);

/* Returns VT_OK, VT_E_NOMEM. vt_disk_fini() follows a failure, too. */
vt_status vt_disk_init(struct vt_disk *disk, struct vt_ctx *ctx);
void vt_disk_fini(struct vt_disk *disk);
/* Checks the log's parameters, and finds where it begins and ends. Errors are
 * those of vt_chain_open(). Thread: init, also for votes. */
vt_status vt_disk_open(struct vt_disk *disk, struct vt_base *base,
                       uint64_t *last, struct vt_err *err);
vt_status vt_disk_open_votes(struct vt_disk *disk, struct vt_err *err);
/* Replaces the guard with that of this epoch. */
vt_status vt_disk_open_guard(struct vt_disk *disk, uint64_t epoch,
                             struct vt_err *err);
/* The stores were made anew from a snapshot at this point. */
void vt_disk_rebase(struct vt_disk *disk, const struct vt_checkpoint *point);

#endif
