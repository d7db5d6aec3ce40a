/* SPDX-License-Identifier: Apache-2.0
 *
 * lease.c - see lease.h.
 */
#include "cli/signer/lease.h"

#include "base/file.h"
#include "base/status.h"
#include "net/loop.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

void vt_lease_init(struct vt_lease *lease, const char *path,
                   uint64_t duration_ns)
{
    *lease = (struct vt_lease){.duration_ns = duration_ns,
                               .expires_ns = vt_clock_mono_ns() + duration_ns};
    (void)snprintf(lease->path, sizeof lease->path, "%s", path);
    (void)vt_file_head(path, lease->holder, sizeof lease->holder);
}

static vt_status set_holder(struct vt_lease *lease, const char *session,
                            struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(sizeof lease->holder);
    vt_status status;

    (void)vt_buf_put(&text, session, VT_LEASE_SESSION_LEN);
    status = vt_file_replace(lease->path, &text, 0600, err);
    vt_buf_fini(&text);
    if (status != VT_OK) {
        return VT_E_IO;
    }
    memcpy(lease->holder, session, VT_LEASE_SESSION_LEN);
    return VT_OK;
}

vt_status vt_lease_acquire(struct vt_lease *lease, const char *session,
                           struct vt_err *err)
{
    if (strcmp(lease->holder, session) != 0) {
        if (lease->holder[0] != '\0' &&
            vt_clock_mono_ns() < lease->expires_ns) {
            return vt_err_set(err, VT_E_STATE,
                              "another process votes with this key; this one "
                              "takes over once that one has stopped");
        }
        if (set_holder(lease, session, err) != VT_OK) {
            return VT_E_IO;
        }
    }
    lease->expires_ns = vt_clock_mono_ns() + lease->duration_ns;
    return VT_OK;
}

void vt_lease_release(struct vt_lease *lease, const char *session)
{
    if (session[0] != '\0' && strcmp(lease->holder, session) == 0) {
        lease->holder[0] = '\0';
        (void)unlink(lease->path);
    }
}
