/* SPDX-License-Identifier: Apache-2.0
 *
 * dryrun.h - DRAFT service "x.dryrun/1": the host only examines a store.
 *
 * A storage plugin that keeps data outside its folder, as in a database server,
 * asks for this service in open(). If it is granted, nothing outside the folder
 * may change, even if the process is killed, and the store must hold no lock
 * that keeps its owner out. A store that does not exist yet counts as empty.
 *
 * The host commits nothing to such a store, and takes no checkpoint. The folder
 * is a temporary copy, an empty one, or the original. A plugin that keeps
 * everything in its folder needs no dry run.
 */
#ifndef VT_DRYRUN_H
#define VT_DRYRUN_H

#include <vt/host.h>

VT_BEGIN_DECLS

#define VT_SVC_DRY_RUN "x.dryrun/1"

/* Only its presence counts, so list it as an optional need. The host owns it.
 */
struct vt_svc_dry_run {
    uint32_t size;
    uint32_t reserved;
};

VT_END_DECLS
#endif
