/* SPDX-License-Identifier: Apache-2.0
 *
 * archived.h - lets a hop go on from the chain's thread to this node's archive.
 */
#ifndef VT_API_ARCHIVED_H
#define VT_API_ARCHIVED_H

#include "api/pruned.h"
#include "archive/archive.h"

/* A member of a job that may ask the archive. It starts zeroed. */
struct vt_archive_job {
    struct vt_hop *hop;
    /* Runs on a thread of the archive, and returns as the archive did. */
    vt_status (*read)(struct vt_archive_job *job, struct vt_archive *archive);
    vt_status status;
    struct vt_err err;
    int is_absent; /* the archive is complete, and the id is not in it */
};

/* Whether the archive may have what the chain lacks. Thread: any. */
int vt_api_has_archived(const struct vt_api_chain *chain);
/* Where a read of a block waits. If it may go on to the archive, which can be
 * far away, a caller may have several under way. */
struct vt_turns *vt_api_block_turns(struct vt_api_chain *chain);
/* The same after a look-up of a transaction that ended in this way. */
int vt_api_is_tx_archived(const struct vt_api_chain *chain, vt_status status,
                          const struct vt_tx_status *where);
/* As vt_archive_find, for a job's `read`. It sets `where` if it succeeds. */
vt_status vt_api_find_archived_tx(struct vt_archive_job *job,
                                  struct vt_archive *archive,
                                  const struct vt_hash *id,
                                  struct vt_archived *out,
                                  struct vt_tx_status *where);
/* Returns what the hop's `ask` must return. Thread: the chain's. */
int vt_api_ask_archive(struct vt_hop *hop, struct vt_archive_job *job,
                       enum vt_archive_lane lane,
                       vt_status (*read)(struct vt_archive_job *job,
                                         struct vt_archive *archive));
/* Returns 1 after failing the call because the archive could not answer. "Not
 * found" is left to the caller. Thread: loop. */
int vt_call_fail_archive(struct vt_call *call,
                         const struct vt_archive_job *job);

#endif
