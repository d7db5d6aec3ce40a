/* SPDX-License-Identifier: Apache-2.0
 *
 * epochs.h - the part of a chain that knows its epochs: who decides from which
 * height on, and by which rules. Private to core/chain. One thread; jobs may
 * read, because no epoch begins while one runs.
 */
#ifndef VT_CHAIN_EPOCH_EPOCHS_H
#define VT_CHAIN_EPOCH_EPOCHS_H

#include "chain/epoch/epoch.h"
#include "chain/epoch/follow.h"
#include "chain/log/disk.h"

#include <pthread.h>

struct vt_epochs {
    struct vt_ctx *ctx;
    const struct vt_disk *disk;
    struct vt_epoch_ground ground;
    struct vt_judge judge; /* tells the ledger whether evidence convicts */
    /* Replays call the judge outside of any job, while an epoch may begin. */
    pthread_rwlock_t lock;
    struct vt_epoch **list; /* all so far */
    size_t count, cap;
    struct vt_epoch *current;      /* the last of them */
    const struct vt_epoch *pinned; /* the last that met its pins, or NULL */
};

/* The ledger rules of the current epoch. All parts get them here. */
static inline const struct vt_rules *vt_epochs_rules(
    const struct vt_epochs *epochs)
{
    return epochs->current->rules;
}

/* ---- list.c -------------------------------------------------------------- */
void vt_epochs_init(struct vt_epochs *epochs, struct vt_disk *disk);
/* The part of init that a list needs which only follows headers. The caller
 * adds the chain id and the hash of the parameters. */
void vt_epochs_ground(struct vt_epochs *epochs,
                      const struct vt_chain_args *args);
void vt_epochs_fini(struct vt_epochs *epochs);
/* Takes the epoch over and ends the one before. Returns VT_OK, VT_E_NOMEM. */
vt_status vt_epochs_push(struct vt_epochs *epochs, struct vt_epoch *epoch,
                         struct vt_err *err);
/* The epoch after the last one, if the tip's state has it and the tip is its
 * parent or above. Returns VT_OK, VT_E_NOTFOUND. */
vt_status vt_epochs_push_next(struct vt_epochs *epochs, struct vt_err *err);
/* The epochs that the tip's state knows, up to the one its next block is in.
 * Thread: init, or the chain's while no job runs. */
vt_status vt_handover_load(struct vt_epochs *epochs, struct vt_err *err);
/* Returns what the engine would say if governors proposed this epoch. */
vt_status vt_epoch_try_as_proposal(const struct vt_epoch *epoch,
                                   struct vt_err *err);
/* Could this node run the epoch after height at that a SWITCH's payload
 * describes? The caller frees it; the plugin stays loaded. */
vt_status vt_epochs_try_next(const struct vt_epochs *epochs, uint64_t at,
                             struct vt_view spec, struct vt_epoch **out,
                             struct vt_err *err);
/* Begins to execute a block of the current epoch. Thread: any. */
vt_status vt_epochs_exec(const struct vt_epochs *epochs,
                         const struct vt_header *header,
                         struct vt_state *parent, int64_t parent_time_ms,
                         struct vt_exec **out);
/* The same in any epoch of the list. */
vt_status vt_epochs_exec_in(const struct vt_epochs *epochs,
                            const struct vt_epoch *epoch,
                            const struct vt_header *header,
                            struct vt_state *parent, int64_t parent_time_ms,
                            struct vt_exec **out);
/* What that execution knows of its block. It borrows from the header. */
vt_status vt_epochs_context(const struct vt_epochs *epochs,
                            const struct vt_epoch *epoch,
                            const struct vt_header *header,
                            int64_t parent_time_ms, struct vt_exec_block *out);
/* Does seal make header final? end: last height of the current epoch, 0 when
 * it is not known. Returns VT_OK, VT_E_CORRUPT, what the engine's check_proof()
 * says. Thread: any, while jobs of this chain run. */
vt_status vt_seal_check(const struct vt_epochs *epochs, uint64_t end,
                        const struct vt_header *header,
                        const struct vt_hash *id, struct vt_view seal,
                        struct vt_err *err);
/* Asks the engine of its epoch whether evidence convicts, and whom. Returns
 * VT_OK; VT_E_NOTFOUND when there was no such epoch; else what the engine could
 * not do. Thread: any, while no epoch begins. */
vt_status vt_evidence_judge(const struct vt_epochs *epochs,
                            const struct vt_tx_evidence *evidence, int *is_good,
                            uint32_t *member, struct vt_err *err);
/* Address of a member: where fees and emission go. */
int vt_member_address(const struct vt_epochs *epochs, uint32_t index,
                      struct vt_address *out);
/* Whether the engine announces blocks before it decides them. */
int vt_head_is_used(const struct vt_epochs *epochs);

/* ---- pins.c -------------------------------------------------------------- */
/* Do this node's plugins meet the [publishers] of an epoch that it is about to
 * run? Returns VT_OK, or VT_E_DENIED with the cure. */
vt_status vt_epochs_check_pins(const struct vt_epochs *epochs,
                               const struct vt_epoch *epoch,
                               struct vt_err *err);
/* The same for an epoch that begins. It remembers a success, and only warns
 * before [chain] publishers_epoch. */
vt_status vt_epochs_enforce_pins(struct vt_epochs *epochs,
                                 const struct vt_epoch *epoch,
                                 struct vt_err *err);

/* ---- retire.c ------------------------------------------------------------ */
/* Whether a record stands in for the epoch's plugin. */
bool vt_epochs_is_retired(const struct vt_epochs *epochs, uint64_t epoch);
/* Whether the chain leaves a vendor's plugin between these two epochs. */
bool vt_epoch_retires(const struct vt_epoch *epoch,
                      const struct vt_epoch *next);
/* Returns VT_E_UNSUPPORTED if such a record does not end this epoch. */
vt_status vt_epoch_check_record(const struct vt_epoch *epoch,
                                struct vt_err *err);
/* Whether such a record ends the epoch with this block. */
bool vt_epoch_ends_by_record(const struct vt_epoch *epoch, uint64_t height,
                             const struct vt_hash *id);
/* Whether blocks above this height need a retired plugin to be verified. */
bool vt_epochs_need_snapshot(const struct vt_epochs *epochs,
                             uint64_t decided_height);
/* Returns VT_E_UNSUPPORTED if new blocks may still need a retired plugin. */
vt_status vt_epochs_check_judges(const struct vt_epochs *epochs,
                                 struct vt_err *err);
/* Saves a record of each loaded plugin that the chain has left. */
void vt_epochs_record_retired(const struct vt_epochs *epochs);

/* ---- border.c ------------------------------------------------------------ */
/* Is a block on this parent above the end of its epoch? Such a tail is empty
 * and never final. */
int vt_handover_is_tail(const struct vt_epochs *epochs,
                        const struct vt_state *parent, uint64_t height);
/* Last height of the current epoch, 0 while none is agreed that nothing can
 * stop any more. The tip's state knows it `switch_freeze` heights before. */
uint64_t vt_handover_end(const struct vt_epochs *epochs);
/* What a header of this height, on a parent with this state, carries as its
 * handoff, appended to out: nothing, unless an epoch begins or ends there. */
vt_status vt_handover_handoff(const struct vt_epochs *epochs,
                              const struct vt_state *parent, uint64_t height,
                              struct vt_buf *out);
/* NULL, or what is wrong with a header's handoff. */
const char *vt_handover_fault(const struct vt_epochs *epochs,
                              const struct vt_state *parent,
                              const struct vt_header *h);
/* Appends of a later epoch: var last header before it, var handoff of its first
 * one. Returns VT_OK; VT_E_NOTFOUND when it has no block yet. Thread: any,
 * while jobs of this chain run. */
vt_status vt_border_read(const struct vt_epochs *epochs, uint64_t epoch,
                         struct vt_buf *out);
/* Id of the last block before an epoch that begins at this height. */
vt_status vt_border_parent(const struct vt_epochs *epochs, uint64_t epoch,
                           uint64_t start, struct vt_hash *out,
                           struct vt_err *err);

#endif
