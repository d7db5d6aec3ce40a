/* SPDX-License-Identifier: Apache-2.0
 *
 * services.c - see services.h.
 */
#include "node/services.h"

#include "base/log.h"
#include "base/status.h"
#include "config/node_config.h"
#include "net/loop.h"

static const struct vt_key own_keys[] = {
    {"chains", VT_T_STRING, 0, "", "0..180",
     "Chains whose events it receives, comma-separated; empty for all.", "0.1"},
    {"events", VT_T_STRING, 0, "transaction", "1..60",
     "Event types: some of final, halted, transaction, participant, finding, "
     "timer.",
     "0.1"},
    {"proof", VT_T_BOOL, 0, "off", NULL, "Include each transaction's proof.",
     "0.1"},
};
enum { OWN_CHAINS, OWN_EVENTS, OWN_PROOF };
const struct vt_tab vt_service_own_keys = VT_TAB(own_keys);

static vt_status make_one(struct vt_service_run *run,
                          const struct vt_rows_args *args, struct vt_api *api,
                          const struct vt_service_entry *entry,
                          struct vt_err *err)
{
    struct vt_host_args host = {.kind = VT_KIND_SERVICE,
                                .host_name = args->host_name,
                                .chain_name = entry->name,
                                .mono_ns = vt_clock_host_mono_ns,
                                .wall_ms = vt_clock_host_wall_ms};
    struct vt_feed_args feed = {.name = entry->name};
    vt_status status = vt_registry_load(args->registry, entry->plugin,
                                        VT_KIND_SERVICE, &run->module, err);

    if (status != VT_OK) {
        return vt_err_wrap(err, "%s", entry->where);
    }
    status = vt_rows_own(&run->rows, entry, vt_service_own_keys,
                         args->config->dir, err);
    if (status == VT_OK) {
        status = vt_rows_plugin(&run->rows, entry, run->module,
                                args->config->dir, err);
    }
    if (status != VT_OK) {
        return status;
    }
    host.module = run->module;
    run->host = vt_host_new(&host);
    if (run->host == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a service");
    }
    feed.chains = vt_options_text(run->rows.own, OWN_CHAINS);
    feed.events = vt_options_text(run->rows.own, OWN_EVENTS);
    feed.wants_proof = vt_options_u64(run->rows.own, OWN_PROOF) != 0;
    feed.is_index = (run->module->service->flags & VT_SV_INDEX) != 0;
    if (feed.is_index && feed.chains[0] == '\0' &&
        args->config->chain_count > 0) {
        feed.chains = args->config->chains[0].name;
    }
    status = vt_feed_new(vt_api_feeds(api), &feed, &run->feed, err);
    return status == VT_OK ? VT_OK : vt_err_wrap(err, "%s", entry->where);
}

vt_status vt_services_make(struct vt_services *services,
                           const struct vt_rows_args *args, struct vt_api *api,
                           struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < args->config->service_count && status == VT_OK;
         i++) {
        const struct vt_service_entry *entry = &args->config->services[i];

        if (entry->use != VT_USE_SERVICE) {
            continue;
        }
        if (api == NULL) {
            return vt_err_set(
                err, VT_E_INVALID,
                "%s: services get what clients get: set [api] listen",
                entry->where);
        }
        status =
            make_one(&services->list[services->count++], args, api, entry, err);
        if (status == VT_E_DENIED) { /* the chains do not need it */
            vt_log("node", VT_LOG_ERROR, "service %s does not run: %s",
                   entry->name, err->text);
            services->count--;
            status = VT_OK;
        }
    }
    return status;
}

int vt_services_index(const struct vt_services *services, const char *chain)
{
    for (size_t i = 0; services != NULL && i < services->count; i++) {
        if (vt_feed_indexes(services->list[i].feed, chain)) {
            return 1;
        }
    }
    return 0;
}

vt_status vt_services_start(struct vt_services *services, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < services->count && status == VT_OK; i++) {
        struct vt_service_run *run = &services->list[i];
        const struct vt_service *table = run->module->service;

        status = table->create(run->host, &run->rows.cfg,
                               vt_feed_door(run->feed), &run->sv, err);
        if (status == VT_OK) {
            vt_feed_begin(run->feed, table, run->sv);
        } else {
            (void)vt_err_wrap(err, "service %s", run->module->stem);
        }
    }
    return status;
}

void vt_services_free(struct vt_services *services)
{
    for (size_t i = 0; i < services->count; i++) {
        struct vt_service_run *run = &services->list[i];

        if (run->sv != NULL) {
            run->module->service->destroy(run->sv);
        }
        vt_feed_free(run->feed);
        vt_host_free(run->host);
        vt_rows_free(&run->rows);
    }
    services->count = 0;
}
