/* SPDX-License-Identifier: Apache-2.0
 *
 * lease.h - which process may vote with a key.
 *
 * The guard alone would let two nodes take turns, although neither knows what
 * the other has voted for. So one process holds the key until it has been
 * silent for the lease's duration. Thread: one at a time.
 */
#ifndef VT_CLI_SIGNER_LEASE_H
#define VT_CLI_SIGNER_LEASE_H

#include <vt/types.h>

#include <limits.h>

#define VT_LEASE_SESSION_LEN 32u /* hexadecimal digits */

struct vt_lease {
    char path[PATH_MAX]; /* keeps the holder across restarts */
    char holder[VT_LEASE_SESSION_LEN + 1]; /* "" for none */
    uint64_t duration_ns, expires_ns;
};

/* A holder from before a restart gets a full lease from now. */
void vt_lease_init(struct vt_lease *lease, const char *path,
                   uint64_t duration_ns);
/* Grants or renews the lease. Returns VT_OK; VT_E_STATE while another session
 * holds it; VT_E_IO. */
vt_status vt_lease_acquire(struct vt_lease *lease, const char *session,
                           struct vt_err *err);
/* Does nothing unless the session is the holder. */
void vt_lease_release(struct vt_lease *lease, const char *session);

#endif
