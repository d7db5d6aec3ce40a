/* SPDX-License-Identifier: Apache-2.0
 *
 * vote_record.h - a summary of a validator's votes, kept apart from its log.
 *
 * The log and the record both count the commits that held votes. A log with a
 * lower count was restored or emptied, and the record then tells which
 * positions must not be signed again. Private to core/chain. Everything runs on
 * the chain's thread unless it says otherwise.
 */
#ifndef VT_CHAIN_LOG_VOTE_RECORD_H
#define VT_CHAIN_LOG_VOTE_RECORD_H

#include "chain/chain.h"

/* The key of the count in the log's space VT_LOG_META. */
#define VT_LOG_VOTE_COUNT "votes"

/* What the log may lack. The numbers are stored, and grow with the risk. */
enum vt_vote_loss {
    VT_LOSS_NONE = 0,
    VT_LOSS_RECORDED = 1, /* votes are missing, and the record has them all */
    VT_LOSS_EMPTY = 2,    /* no log, no record: a first start or a new disk */
    VT_LOSS_UNKNOWN = 3,  /* no record can confirm that the log is complete */
    VT_LOSS_RESTORED = 4  /* it is from a backup, and no record has the rest */
};

struct vt_vote_record;

/* Compares args->votes with args->log. The first is borrowed until the record
 * is freed, which the caller does after a failure, too. Returns VT_OK,
 * VT_E_NOMEM, or the failure of the log or the store. Thread: init. */
vt_status vt_vote_record_open(const struct vt_chain_args *args,
                              struct vt_vote_record **out, struct vt_err *err);
/* Notes durably in a log that it may lack votes. Returns VT_OK or the store's
 * failure. Thread: any, while no chain uses the log. */
vt_status vt_vote_record_mark_restored(const struct vt_store *log,
                                       struct vt_err *err);
/* NULL is fine. */
void vt_vote_record_free(struct vt_vote_record *record);

/* VT_LOSS_NONE for NULL. */
enum vt_vote_loss vt_vote_record_loss(const struct vt_vote_record *record);
/* The highest block that this node had finalised before the loss; 0 for NULL.
 */
uint64_t vt_vote_record_height(const struct vt_vote_record *record);
/* Voting resumes. With `discard`, lost votes stop protecting their positions.
 * The next commit stores the change. */
void vt_vote_record_resume(struct vt_vote_record *record, int discard);
/* Whether signing message under this key of the guard could contradict a vote
 * that the log has lost. exclusive_roles is the engine's declaration. */
int vt_vote_record_forbids(const struct vt_vote_record *record,
                           uint64_t exclusive_roles, struct vt_view key,
                           const struct vt_hash *message);

/* For each commit the journal calls note for every entry, then stage, and save
 * once the commit is durable. stage returns the count that the commit must
 * carry. save returns the store's status, and may run on any thread. */
void vt_vote_record_note(struct vt_vote_record *record, uint32_t space,
                         struct vt_view key, struct vt_view value);
uint64_t vt_vote_record_stage(struct vt_vote_record *record);
vt_status vt_vote_record_save(const struct vt_vote_record *record,
                              struct vt_err *err);

#endif
