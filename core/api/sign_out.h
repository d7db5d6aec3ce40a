/* SPDX-License-Identifier: Apache-2.0
 *
 * sign_out.h - the sign-ins that have ended before their tokens expire.
 *
 * The folder DATA/sign-outs has a file for each owner that has signed out, with
 * the time up to which its tokens are void. The file `all` applies to every
 * owner. Arguments are borrowed. Thread: one at a time.
 */
#ifndef VT_API_SIGN_OUT_H
#define VT_API_SIGN_OUT_H

#include "base/hash.h"
#include "base/status.h"

#include <dirent.h>
#include <limits.h>

/* Anybody can make keys and sign them out, so their records are limited. */
#define VT_SIGN_OUTS_MAX 16384U

struct vt_session {
    struct vt_hash owner;
    int64_t issued_ms;
    int64_t until_ms; /* by when it and its owner's earlier ones expire */
};

struct vt_sign_outs {
    char dir[PATH_MAX - 128]; /* "" on a node without a data folder */
    int64_t all_ended_ms;
    DIR *sweep; /* owned; NULL between two passes */
    int64_t next_sweep_ms;
    uint32_t count, swept_count; /* of the files, and of those in this pass */
};

void vt_sign_outs_init(struct vt_sign_outs *outs, const char *data_dir);
void vt_sign_outs_fini(struct vt_sign_outs *outs);
/* Returns VT_OK; VT_E_DENIED if the session has ended; VT_E_STATE if that
 * cannot be read. The text is for the client. */
vt_status vt_sign_outs_check(const struct vt_sign_outs *outs,
                             const struct vt_session *session,
                             struct vt_err *err);
/* Ends a session that has passed the check, and its owner's earlier ones. The
 * limit does not apply to a known owner. Returns VT_OK, VT_E_LIMIT or VT_E_IO,
 * with a text for the client. */
vt_status vt_sign_outs_add(struct vt_sign_outs *outs,
                           const struct vt_session *session, int is_known,
                           struct vt_err *err);
/* Deletes some of the expired records. Call it every second. */
void vt_sign_outs_sweep(struct vt_sign_outs *outs, int64_t now_ms);
/* Durably ends all sessions of a stopped node. Returns VT_OK or VT_E_IO. */
vt_status vt_sign_outs_end_all(const char *data_dir, int64_t now_ms,
                               struct vt_err *err);

#endif
