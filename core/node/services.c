/* SPDX-License-Identifier: Apache-2.0
 *
 * services.c - see services.h.
 */
#include "node/services.h"

#include "api/event_types.h"
#include "api/services/link.h"
#include "base/log.h"
#include "base/status.h"
#include "config/node_config.h"
#include "net/loop.h"
#include "plugin/service_check.h"

#include <stdio.h>
#include <string.h>

static const struct vt_key own_keys[] = {
    {"chains", VT_T_STRING, 0, "", "0..180",
     "Chains whose events it receives, comma-separated; empty for all. An "
     "index, or a service with methods or routes, takes one chain, or * for an "
     "instance on each.",
     "0.1"},
    {"events", VT_T_STRING, 0, "transaction", "1..100",
     "Event types: some of " VT_EVENT_TYPES ".", "0.1"},
    {"proof", VT_T_BOOL, 0, "off", NULL, "Include each transaction's proof.",
     "0.1"},
    {"rights", VT_T_STRING, 0, "*:read", "1..170",
     "For a service that calls the node: its rights outside a client's "
     "request, as in main:read+submit.",
     "0.3"},
};
enum { OWN_CHAINS, OWN_EVENTS, OWN_PROOF, OWN_RIGHTS };
const struct vt_tab vt_service_own_keys = VT_TAB(own_keys);

static int uses_api(const struct vt_service_run *run)
{
    return run->module->extension->start != NULL;
}

static int has_one_chain(const struct vt_service_run *run)
{
    return run->feed.is_index || run->feed.has_endpoints;
}

static int is_group(const struct vt_service_run *run)
{
    return has_one_chain(run) && strcmp(run->feed.chains, VT_EACH_CHAIN) == 0;
}

/* `chain` is "" unless the service is a group. The caller has checked that
 * there is room. The instance is listed also after a failure. */
static vt_status add_instance(struct vt_services *services,
                              const struct vt_service_run *run,
                              const char *chain, struct vt_err *err)
{
    struct vt_service_instance *instance =
        &services->instances[services->instance_count++];
    struct vt_host_args host = {.module = run->module,
                                .kind = VT_KIND_SERVICE,
                                .host_name = services->host_name,
                                .mono_ns = vt_clock_host_mono_ns,
                                .wall_ms = vt_clock_host_wall_ms};
    struct vt_feed_args feed = run->feed;
    vt_status status;

    instance->run = run;
    (void)snprintf(instance->chain, sizeof instance->chain, "%s", chain);
    feed.is_of_group = is_group(run);
    feed.chains = feed.is_of_group ? chain : feed.chains;
    status = vt_feed_new(services->feeds, &feed, &instance->feed, err);
    if (status != VT_OK) {
        return status;
    }
    host.chain_name = vt_feed_name(instance->feed);
    instance->host = vt_host_new(&host);
    return instance->host != NULL
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no memory for a service");
}

static vt_status start_instance(const struct vt_services *services,
                                struct vt_service_instance *instance,
                                struct vt_err *err)
{
    const struct vt_service_run *run = instance->run;
    const struct vt_service *table = run->module->service;
    vt_status status =
        table->create(instance->host, &run->rows.cfg,
                      vt_feed_door(instance->feed), &instance->sv, err);

    if (status == VT_OK && uses_api(run)) {
        const struct vt_mount mount = {
            .name = vt_feed_name(instance->feed),
            .chain = has_one_chain(run) && !is_group(run) ? run->feed.chains
                                                          : instance->chain,
            .table = run->module->extension,
            .sv = instance->sv};

        status = vt_service_link_start(
            services->rpc, &mount, vt_options_text(run->rows.own, OWN_RIGHTS),
            &instance->link, err);
    }
    if (status == VT_OK) {
        vt_feed_begin(instance->feed, table, instance->sv);
    } else {
        (void)vt_err_wrap(err, "service %s", run->module->stem);
    }
    return status;
}

/* ---- one instance per chain ---------------------------------------------- */

static int has_instance(const struct vt_services *services,
                        const struct vt_service_run *run, const char *chain)
{
    for (size_t i = 0; i < services->instance_count; i++) {
        if (services->instances[i].run == run &&
            strcmp(services->instances[i].chain, chain) == 0) {
            return 1;
        }
    }
    return 0;
}

static void start_for_chain(struct vt_services *services,
                            const struct vt_service_run *run, const char *chain)
{
    const size_t at = services->instance_count;
    struct vt_err err = VT_ERR_INIT;

    if (at == VT_FEEDS_MAX) {
        services->is_full = 1;
        vt_log(
            "node", VT_LOG_ERROR,
            "chain %s and later ones get no service: %u services have started "
            "since the node did; a restart frees those of ended chains",
            chain, VT_FEEDS_MAX);
    } else if (add_instance(services, run, chain, &err) != VT_OK ||
               start_instance(services, &services->instances[at], &err) !=
                   VT_OK) {
        vt_log("node", VT_LOG_ERROR, "chain %s gets no instance of %s: %s",
               chain, run->feed.name, err.text);
    }
}

static void on_chain(void *ctx, const char *chain)
{
    struct vt_services *services = ctx;

    for (size_t i = 0; i < services->count && !services->is_full; i++) {
        const struct vt_service_run *run = &services->list[i];

        if (is_group(run) && !has_instance(services, run, chain)) {
            start_for_chain(services, run, chain);
        }
    }
}

/* ---- configuration ------------------------------------------------------- */

/* Other sections have this option, so "unknown key" would not explain much. */
static int asks_for_isolation(const struct vt_service_entry *entry,
                              struct vt_tab plugin_keys)
{
    int asks = 0;

    for (size_t i = 0; i < entry->row_count; i++) {
        asks |= strcmp(entry->rows[i]->key, "isolation") == 0;
    }
    for (uint32_t i = 0; i < plugin_keys.count; i++) {
        asks &= strcmp(VT_AT(struct vt_key, plugin_keys, i)->name,
                       "isolation") != 0;
    }
    return asks;
}

static int filters_accounts(const struct vt_service_entry *entry)
{
    int filters = 0;

    for (size_t i = 0; i < entry->row_count; i++) {
        if (strcmp(entry->rows[i]->key, "accounts") == 0) {
            filters = entry->rows[i]->value[0] != '\0';
        }
    }
    return filters;
}

static vt_status check_api_use(const struct vt_service_run *run,
                               struct vt_err *err)
{
    struct vt_grant grant = {.kind = VT_GRANT_TOKEN};
    uint32_t unused;

    (void)snprintf(grant.rights, sizeof grant.rights, "%s",
                   vt_options_text(run->rows.own, OWN_RIGHTS));
    if (vt_grant_rights(&grant, "", &unused, err) == VT_E_INVALID) {
        return vt_err_wrap(err, "[service.%s] rights", run->feed.name);
    }
    return vt_endpoints_check(run->module->extension->endpoints, err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "plugin %s", run->module->stem);
}

vt_status vt_service_configure(struct vt_service_run *run,
                               const struct vt_service_entry *entry,
                               const struct vt_node_config *config,
                               struct vt_err *err)
{
    const struct vt_module *module = run->module;
    struct vt_tab keys = vt_service_own_keys;
    vt_status status;

    if (asks_for_isolation(entry, module->desc.keys)) {
        return vt_err_set(
            err, VT_E_INVALID,
            "%s: a service cannot be sandboxed; remove isolation from "
            "[service.%s], and run it on a node that does not validate",
            entry->where, entry->name);
    }
    /* A plugin that makes no calls may have its own option called rights. */
    keys.count = uses_api(run) ? keys.count : OWN_RIGHTS;
    status = vt_rows_own(&run->rows, entry, keys, config->dir, err);
    if (status == VT_OK) {
        status = vt_rows_plugin(&run->rows, entry, module, config->dir, err);
    }
    if (status != VT_OK) {
        return status;
    }
    run->feed = (struct vt_feed_args){
        .name = entry->name,
        .chains = vt_options_text(run->rows.own, OWN_CHAINS),
        .events = vt_options_text(run->rows.own, OWN_EVENTS),
        .wants_proof = vt_options_u64(run->rows.own, OWN_PROOF) != 0,
        .filters_accounts = filters_accounts(entry),
        .is_index = (module->service->flags & VT_SV_INDEX) != 0,
        .indexes_postings = (module->service->flags & VT_SV_POSTINGS) != 0,
        .has_endpoints =
            uses_api(run) && module->extension->endpoints.count > 0};
    status = vt_feed_args_check(&run->feed, err);
    if (status == VT_OK && uses_api(run)) {
        status = check_api_use(run, err);
    }
    return status == VT_OK ? VT_OK : vt_err_wrap(err, "%s", entry->where);
}

/* ---- all services -------------------------------------------------------- */

static vt_status make_one(struct vt_services *services,
                          const struct vt_rows_args *args,
                          const struct vt_service_entry *entry,
                          struct vt_err *err)
{
    struct vt_service_run *run = &services->list[services->count++];
    vt_status status = vt_registry_load(args->registry, entry->plugin,
                                        VT_KIND_SERVICE, &run->module, err);

    if (status != VT_OK) {
        return vt_err_wrap(err, "%s", entry->where);
    }
    status = vt_service_configure(run, entry, args->config, err);
    if (status == VT_OK && run->module->service->check != NULL &&
        run->module->service->check(&run->rows.cfg, err) != VT_OK) {
        (void)vt_err_wrap(err, "%s: [service.%s]", entry->where, entry->name);
        status = VT_E_INVALID;
    }
    if (status != VT_OK || is_group(run)) {
        return status;
    }
    if (has_one_chain(run) && run->feed.chains[0] == '\0' &&
        args->config->chain_count > 0) {
        run->feed.chains = args->config->chains[0].name;
    }
    status = add_instance(services, run, "", err);
    return status == VT_OK ? VT_OK : vt_err_wrap(err, "%s", entry->where);
}

vt_status vt_services_make(struct vt_services *services,
                           const struct vt_rows_args *args, struct vt_api *api,
                           struct vt_err *err)
{
    vt_status status = VT_OK;

    services->feeds = api == NULL ? NULL : vt_api_feeds(api);
    services->rpc = api == NULL ? NULL : vt_api_rpc(api);
    services->host_name = args->host_name;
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
        status = make_one(services, args, entry, err);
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
        const struct vt_service_run *run = &services->list[i];

        if (run->feed.is_index &&
            (is_group(run) || strcmp(run->feed.chains, chain) == 0)) {
            return 1;
        }
    }
    return 0;
}

vt_status vt_services_start(struct vt_services *services, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < services->instance_count && status == VT_OK; i++) {
        status = start_instance(services, &services->instances[i], err);
    }
    if (services->count > 0) {
        services->feeds->on_chain = on_chain;
        services->feeds->ctx = services;
    }
    return status;
}

void vt_services_free(struct vt_services *services)
{
    if (services->instance_count > 0) {
        vt_service_links_stop(services->rpc);
    }
    for (size_t i = 0; i < services->instance_count; i++) {
        struct vt_service_instance *instance = &services->instances[i];

        if (instance->sv != NULL) {
            instance->run->module->service->destroy(instance->sv);
        }
        vt_service_link_free(instance->link);
        vt_feed_free(instance->feed);
        vt_host_free(instance->host);
    }
    for (size_t i = 0; i < services->count; i++) {
        vt_rows_free(&services->list[i].rows);
    }
    services->count = services->instance_count = 0;
}
