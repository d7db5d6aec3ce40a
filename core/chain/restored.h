/* SPDX-License-Identifier: Apache-2.0
 *
 * restored.h - what `backup restore` leaves in a log for the node that starts
 * on it. Arguments are borrowed. docs/backup.md explains both pauses.
 */
#ifndef VT_CHAIN_RESTORED_H
#define VT_CHAIN_RESTORED_H

#include "chain/chain.h"

#define VT_RESTORE_MARK_KEY "restored"
#define VT_RESTORE_MARK_LEN 64u

struct vt_restore_mark {
    /* A final block that the log lacks. A validator waits for it. */
    uint64_t awaited_height;
    uint64_t custody_paused_ms; /* Unix time; 0 if custody is not paused */
    struct vt_hash awaited_id;  /* zero if the restore could not read it */
    uint64_t awaited_since_ms;  /* Unix time at which that block existed */
    /* When a restore last may have undone payouts; or 0. It stays after the
     * pause, because their signatures never expire. */
    uint64_t custody_restored_ms;
};

void vt_restore_mark_encode(const struct vt_restore_mark *mark,
                            uint8_t out[VT_RESTORE_MARK_LEN]);

/* ---- Thread: any, while no running chain uses the log -------------------- */

/* A log without a mark gives zeros. Returns VT_OK or the store's failure. */
vt_status vt_restore_mark_read(const struct vt_store *log,
                               struct vt_restore_mark *out, struct vt_err *err);
/* Returns VT_OK once the mark is durable, or the store's failure. */
vt_status vt_restore_mark_write(const struct vt_store *log,
                                const struct vt_restore_mark *mark,
                                struct vt_err *err);
/* The highest block that a stored vote record knows to be final, or 0. */
uint64_t vt_vote_store_height(const struct vt_vote_store *store);

/* Whether a transaction or one of its actions has one of these kinds. The names
 * end with NULL, and may be those of a module that the build lacks. */
int vt_tx_has_kind(const struct vt_tx *tx, const char *const *names);

/* ---- Thread: the chain's ------------------------------------------------- */

/* Before the start: a validator that has lost data does not vote until
 * vt_chain_await_archived has been called. */
void vt_chain_expect_archive(struct vt_chain *chain);
/* Gives the newest block of the node's own archive, or the height 0 if there is
 * none to wait for. A node that has lost data awaits it and tells its peers,
 * unless the operator has given up the other histories since the block's time.
 * Returns 1 if a validator was still waiting for this call. Nothing is stored.
 */
int vt_chain_await_archived(struct vt_chain *chain, uint64_t height,
                            int64_t time_ms);

/* Before the start: lets a waiting validator name the peer that it waits for.
 * The function leaves `out` alone if that peer has gone. */
typedef void vt_peer_namer(void *ctx, uint32_t peer, char out[65]);
void vt_chain_set_peer_namer(struct vt_chain *chain, vt_peer_namer *namer,
                             void *ctx);

/* Whether voting is paused, and blocks alone will not end that. */
int vt_chain_awaits_epoch(const struct vt_chain *chain);

uint64_t vt_chain_custody_paused_ms(const struct vt_chain *chain);
uint64_t vt_chain_custody_restored_ms(const struct vt_chain *chain);
/* Returns VT_OK; VT_E_NOTFOUND if custody is not paused; VT_E_STATE while the
 * chain is halted or between epochs. */
vt_status vt_chain_resume_custody(struct vt_chain *chain);

#endif
