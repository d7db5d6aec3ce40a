/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin.h - the parts of a consensus plugin that do not depend on its
 * protocol: the descriptor, creating an instance, declaring gauges and reading
 * events.
 */
#ifndef VT_CONSENSUS_COMMON_PLUGIN_H
#define VT_CONSENSUS_COMMON_PLUGIN_H

#include <vt/consensus.h>
#include <vt/plugin.h>

#include "common/text.h"

#include <stdlib.h>

/* The fields of struct vt_plugin that are equal in all these plugins, and its
 * three tables. */
#define CS_PLUGIN_FIELDS(iface_rows, need_rows, key_rows)                      \
    .magic = VT_PLUGIN_MAGIC, .size = VT_UPTO(struct vt_plugin, self_test),    \
    .abi_major = VT_ABI_MAJOR, .abi_minor = 0, .flags = VT_PF_DETERMINISTIC,   \
    .vendor = "VTChain", .license = "Apache-2.0",                              \
    .url = "https://vtchain.org", .build = "", .ifaces = VT_TAB(iface_rows),   \
    .needs = VT_TAB(need_rows), .keys = VT_TAB(key_rows)

/* ---- creating an instance ------------------------------------------------ */

/* fill() receives `size` zeroed bytes. If it fails, destroy() receives the
 * instance as fill() left it. */
struct cs_factory {
    size_t size;
    vt_status (*fill)(struct vt_cs *cs, const struct vt_host *host,
                      const struct vt_cfg *cfg, const struct vt_cs_start *start,
                      struct vt_err *err);
    void (*destroy)(struct vt_cs *cs);
};

/* Implements vt_consensus.create: the caller owns *out, which is NULL after a
 * failure. Returns VT_OK, VT_E_NOMEM or the error of fill(). */
static inline vt_status cs_create(const struct cs_factory *factory,
                                  const struct vt_host *host,
                                  const struct vt_cfg *cfg,
                                  const struct vt_cs_start *start,
                                  struct vt_cs **out, struct vt_err *err)
{
    struct vt_cs *cs = calloc(1, factory->size);
    vt_status status;

    *out = NULL;
    if (cs == NULL) {
        return cs_fail(err, VT_E_NOMEM, "no memory for the engine");
    }
    status = factory->fill(cs, host, cfg, start, err);
    if (status != VT_OK) {
        factory->destroy(cs);
        return status;
    }
    *out = cs;
    return VT_OK;
}

struct cs_gauge {
    const char *name, *unit, *help;
};

/* Stores one handle per gauge for cs_emit_gauges(). The handles are left as
 * they are if the host offers no metrics. */
static inline void cs_declare_gauges(const struct vt_host *host,
                                     const struct cs_gauge *gauges,
                                     uint32_t *handles, uint32_t count)
{
    const struct vt_svc_metrics *m = host->service(
        host, VT_SVC_METRICS, VT_UPTO(struct vt_svc_metrics, gauge));

    for (uint32_t i = 0; m != NULL && i < count; i++) {
        handles[i] =
            m->gauge(host, gauges[i].name, gauges[i].unit, gauges[i].help);
    }
}

/* ---- events -------------------------------------------------------------- */

/* Casts an event to the struct T that its type selects. */
#define CS_AS(T, ev) ((const T *)(const void *)(ev))

/* The result of a step for an event that the plugin does not know. */
static inline vt_status cs_unknown_event(const struct vt_ev *ev)
{
    return (ev->type & VT_EV_CRITICAL) != 0 ? VT_E_UNSUPPORTED : VT_OK;
}

#endif
