/* SPDX-License-Identifier: Apache-2.0
 *
 * isolate.h - a consensus or settlement plugin in processes of its own, behind
 * the same table as one that is mapped here. This process never maps its file.
 *
 *   load -> set -> create, step, checks ... -> free
 *
 * The instance has a process for itself. The pure functions, which any thread
 * may call, go to others, so that what crashes there does not end the instance.
 * A process that dies, hangs or answers nonsense is ended and named in one log
 * line; step() then returns a failure, a check that got no answer is tried once
 * more.
 */
#ifndef VT_ISOLATE_ISOLATE_H
#define VT_ISOLATE_ISOLATE_H

#include "plugin/host.h"

struct vt_isolated;

struct vt_isolation {
    uint64_t memory_max_bytes; /* of each process, plugin files not counted */
    uint64_t step_max_ns;      /* for one answer */
    /* Stems of the chain's signature schemes, for vt.crypto/1; borrowed. */
    const char *const *schemes;
    uint32_t scheme_count;
    int accepts_version_3; /* as in struct vt_schemes */
};

struct vt_isolated_args {
    struct vt_registry *registry;
    enum vt_plugin_kind kind; /* consensus or settlement */
    const struct vt_isolation *isolation;
    const char *host_name,
        *chain_name;                /* borrowed as long as the plugin runs */
    uint64_t (*mono_ns)(void *ctx); /* called with NULL */
    struct vt_net_door net;  /* of a settlement; asked on the caller's thread */
    const _Atomic int *stop; /* not 0: nobody waits for it any more; or NULL */
};

/* Starts a process that maps the plugin and says what it is. The module lives
 * until vt_isolated_free(module->isolated). Returns as vt_registry_load, and
 * VT_E_NOTFOUND without the program, VT_E_IO when the process was lost. Thread:
 * any. */
vt_status vt_isolated_load(const struct vt_isolated_args *args,
                           const char *stem, const struct vt_module **out,
                           struct vt_err *err);
/* The options that create() and the checks see; once, before any of them.
 * Returns VT_OK, VT_E_NOMEM, VT_E_LIMIT. */
vt_status vt_isolated_set(struct vt_isolated *isolated,
                          const struct vt_cfg *cfg);
/* What its functions are to be called with. */
const struct vt_host *vt_isolated_host(const struct vt_isolated *isolated);
/* Ends all its processes. Nobody calls its functions any more; NULL is fine. */
void vt_isolated_free(struct vt_isolated *isolated);

/* Why the last instance or attempt to make one was lost; "" when it was not.
 * Thread: the instance's. */
const char *vt_isolated_why(const struct vt_isolated *isolated);

#endif
