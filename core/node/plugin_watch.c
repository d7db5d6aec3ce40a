/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_watch.c - see plugin_watch.h.
 */
#include "node/plugin_watch.h"

#include "base/alloc.h"
#include "base/log.h"
#include "base/stall.h"
#include "base/status.h"
#include "identity/publishers.h"
#include "plugin/host.h"

#include <stdio.h>
#include <string.h>

#define EVERY_MS 1000u
#define MODULES_MAX 64u
#define WARN_MS (INT64_C(30) * 86400000)

struct watched {
    const struct vt_module *module;
    uint32_t metric;
    int is_bad, is_warned;
};

struct vt_plugin_watch {
    struct vt_publishers *publishers;
    const struct vt_registry *registry;
    char trouble[200]; /* of the folders, so that it is logged once */
    struct watched list[MODULES_MAX];
    size_t count;
};

static void refresh(struct vt_plugin_watch *w)
{
    struct vt_err err = VT_ERR_INIT;

    (void)vt_publishers_refresh(w->publishers, &err);
    if (strncmp(err.text, w->trouble, sizeof w->trouble - 1) != 0) {
        (void)snprintf(w->trouble, sizeof w->trouble, "%s", err.text);
        if (w->trouble[0] != '\0') {
            vt_log("plugin", VT_LOG_ERROR, "publishers are as before: %s",
                   w->trouble);
        }
    }
}

vt_status vt_plugin_watch_new(const struct vt_node_config *config,
                              struct vt_plugin_watch **out, struct vt_err *err)
{
    const char *const dirs[VT_PUBLISHERS_DIRS_MAX] = {VT_TRUSTDIR,
                                                      config->plugin_trusted};
    struct vt_plugin_watch *w = vt_alloc(sizeof *w);

    if (w == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for publishers");
    }
    if (vt_publishers_new(dirs, vt_clock_wall_ms, &w->publishers, err) !=
        VT_OK) {
        vt_free(w);
        return VT_E_NOMEM;
    }
    refresh(w);
    *out = w;
    return VT_OK;
}

void vt_plugin_watch_free(struct vt_plugin_watch *w)
{
    if (w != NULL) {
        vt_publishers_free(w->publishers);
        vt_free(w);
    }
}

struct vt_vouchers vt_plugin_watch_vouchers(struct vt_plugin_watch *w)
{
    struct vt_vouchers v = {.ctx = w->publishers,
                            .check = vt_publishers_check,
                            .standing = vt_publishers_standing};

    return v;
}

/* ---- while the node runs ------------------------------------------------- */

static struct watched *find(struct vt_plugin_watch *w,
                            const struct vt_module *module)
{
    struct watched *one = w->list;
    char labels[64];

    while (one < w->list + w->count && one->module != module) {
        one++;
    }
    if (one == w->list + w->count && w->count < MODULES_MAX) {
        (void)snprintf(labels, sizeof labels, "plugin=\"%s\"", module->stem);
        one->module = module;
        one->metric = vt_metric_gauge(
            "plugin_distrusted", labels,
            "1: its publisher expired or was revoked since it was loaded.");
        w->count++;
    }
    return one < w->list + w->count ? one : NULL;
}

static void warn_of_end(struct vt_plugin_watch *w, struct watched *one)
{
    const struct vt_origin *origin = &one->module->origin;
    int64_t left_ms =
        vt_publishers_until(w->publishers, origin->key) - vt_clock_wall_ms();

    if (left_ms > 0 && left_ms < WARN_MS && !one->is_warned) {
        vt_log("plugin", VT_LOG_WARN,
               "%s: publisher %s expires in %d days and this node will not "
               "load its plugins then: ask the publisher for a new %s.pub",
               one->module->stem, origin->publisher, (int)(left_ms / 86400000),
               origin->publisher);
    }
    one->is_warned = left_ms < WARN_MS;
}

static void on_module(void *ctx, const struct vt_module *module)
{
    struct vt_plugin_watch *w = ctx;
    struct watched *one;
    struct vt_err why = VT_ERR_INIT;
    int is_bad;

    if (module->origin.kind != VT_ORIGIN_PUBLISHER) {
        return;
    }
    one = find(w, module);
    is_bad = vt_module_standing(w->registry, module, &why) != VT_OK;
    if (one == NULL) {
        return;
    }
    if (is_bad && !one->is_bad) {
        vt_log("plugin", VT_LOG_ERROR,
               "%s; it runs until this node stops and is not loaded again",
               why.text);
    } else if (!is_bad && one->is_bad) {
        vt_log("plugin", VT_LOG_INFO, "%s: publisher %s is trusted again",
               module->file, module->origin.publisher);
    }
    one->is_bad = is_bad;
    vt_metric_set(one->metric, is_bad);
    warn_of_end(w, one);
}

static void on_clock(void *arg)
{
    struct vt_plugin_watch *w = arg;

    refresh(w);
    vt_registry_each(on_module, w);
    vt_stall_tick();
}

vt_status vt_plugin_watch_start(struct vt_plugin_watch *w, struct vt_loop *loop,
                                const struct vt_registry *registry)
{
    w->registry = registry;
    return vt_loop_every(loop, EVERY_MS, on_clock, w);
}
