/* SPDX-License-Identifier: Apache-2.0
 *
 * settlements.c - see settlements.h.
 */
#include "node/settlements.h"

#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "ledger/module.h"
#include "net/loop.h"

#include <stdio.h>
#include <string.h>

static const struct vt_key own_keys[] = {
    {"chain", VT_T_STRING, 0, "main", "1..32",
     "Chain whose block ids are recorded on the external ledger.", "0.1"},
    {"every", VT_T_DURATION_NS, 0, "1h", "1s..1000h",
     "Interval between recorded blocks; an idle chain records none.", "0.1"},
    {"hosts", VT_T_STRING, 0, "", "0..180",
     "Hosts that the plugin may reach over HTTP, comma-separated: name or "
     "name:port.",
     "0.1"},
    {"fee_max", VT_T_UINT, 0, "0", NULL,
     "Maximum fee per recorded block, in smallest units of that ledger's "
     "asset.",
     "0.1"},
    {"isolation", VT_T_ENUM, 0, "none", "none|process",
     "Run the plugin in a sandboxed process without files, network or threads.",
     "0.1"},
    {"isolation_memory", VT_T_BYTES, 0, "512MiB", "64MiB..64GiB",
     "Memory limit of that process.", "0.1"},
    {"isolation_timeout", VT_T_DURATION_NS, 0, "10s", "50ms..10m",
     "Time limit for one call into that process, not counting its HTTP "
     "requests.",
     "0.1"},
};
enum {
    OWN_CHAIN,
    OWN_EVERY,
    OWN_HOSTS,
    OWN_FEE,
    OWN_ISOLATION,
    OWN_MEMORY,
    OWN_TIMEOUT
};
const struct vt_tab vt_settlement_own_keys = VT_TAB(own_keys);

static int is_isolated(const struct vt_settlement_run *run)
{
    return vt_options_u64(run->rows.own, OWN_ISOLATION) != 0;
}

/* ---- the plugin ---------------------------------------------------------- */

static vt_status load(struct vt_settlement_run *run,
                      const struct vt_rows_args *args, const char *stem,
                      struct vt_err *err)
{
    const struct vt_isolated_args isolated = {
        .registry = args->registry,
        .kind = VT_KIND_SETTLEMENT,
        .isolation = &run->isolation,
        .host_name = args->host_name,
        .chain_name = run->name,
        .mono_ns = vt_clock_host_mono_ns,
        .net = {vt_outside_ask, &run->outside},
        .stop = run->outside.stop};

    run->isolation.memory_max_bytes = vt_options_u64(run->rows.own, OWN_MEMORY);
    run->isolation.step_max_ns = vt_options_u64(run->rows.own, OWN_TIMEOUT);
    return is_isolated(run)
               ? vt_isolated_load(&isolated, stem, &run->module, err)
               : vt_registry_load(args->registry, stem, VT_KIND_SETTLEMENT,
                                  &run->module, err);
}

static vt_status make_host(struct vt_settlement_run *run,
                           const struct vt_rows_args *args, struct vt_err *err)
{
    const struct vt_host_args host = {.module = run->module,
                                      .kind = VT_KIND_SETTLEMENT,
                                      .host_name = args->host_name,
                                      .chain_name = run->name,
                                      .mono_ns = vt_clock_host_mono_ns,
                                      .wall_ms = vt_clock_host_wall_ms,
                                      .net = {vt_outside_ask, &run->outside}};
    vt_status status;

    if (run->module->isolated != NULL) {
        status = vt_isolated_set(run->module->isolated, &run->rows.cfg);
    } else {
        run->host = vt_host_new(&host);
        status = run->host == NULL ? VT_E_NOMEM : VT_OK;
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "no memory for a settlement");
}

/* ---- making one ---------------------------------------------------------- */

static vt_status make_dirs(struct vt_settlement_run *run, const char *data_dir,
                           struct vt_err *err)
{
    (void)snprintf(run->dir, sizeof run->dir, "%.3900s/settlements", data_dir);
    if (vt_dir_make(run->dir, err) != VT_OK) {
        return VT_E_IO;
    }
    (void)snprintf(run->dir, sizeof run->dir, "%.3900s/settlements/%.40s",
                   data_dir, run->name);
    return vt_dir_make(run->dir, err);
}

static vt_status make_settler(struct vt_settlement_run *run, struct vt_err *err)
{
    const struct vt_settler_args args = {
        .name = run->name,
        .table = run->module->settlement,
        .host = run->host != NULL ? run->host
                                  : vt_isolated_host(run->module->isolated),
        .cfg = &run->rows.cfg,
        .dir = run->dir,
        .stop = run->outside.stop,
        .every_ns = vt_options_u64(run->rows.own, OWN_EVERY),
        .fee_max = vt_options_u64(run->rows.own, OWN_FEE)};

    return vt_settler_new(&args, &run->settler, err);
}

/* It may be a subchain that this node takes later on, or a slip of the pen. */
static void tell_unknown_chain(const struct vt_settlement_run *run,
                               const struct vt_node_config *config)
{
    const char *chain = vt_options_text(run->rows.own, OWN_CHAIN);

    for (size_t i = 0; i < config->chain_count; i++) {
        if (strcmp(config->chains[i].name, chain) == 0) {
            return;
        }
    }
    vt_log("node", VT_LOG_WARN,
           "settlement %s: there is no chain %s in [chains]: it waits until "
           "this node runs one",
           run->name, chain);
}

static vt_status make_one(struct vt_settlement_run *run,
                          const struct vt_rows_args *args,
                          const struct vt_service_entry *entry,
                          struct vt_err *err)
{
    const char *dir = args->config->dir;
    vt_status status;

    run->name = entry->name;
    if (strspn(run->name, "abcdefghijklmnopqrstuvwxyz0123456789-") !=
        strlen(run->name)) { /* it is a folder, too */
        return vt_err_set(err, VT_E_INVALID,
                          "%s: settlement '%.40s': a name consists of "
                          "lowercase letters, digits and hyphens",
                          entry->where, run->name);
    }
    status = vt_rows_own(&run->rows, entry, vt_settlement_own_keys, dir, err);
    if (status != VT_OK) {
        return status;
    }
    tell_unknown_chain(run, args->config);
    run->outside.hosts = vt_options_text(run->rows.own, OWN_HOSTS);
    status = load(run, args, entry->plugin, err);
    if (status == VT_OK) {
        status = vt_module_check_anchors(run->module, err);
    }
    if (status != VT_OK) {
        return vt_err_wrap(err, "%s", entry->where);
    }
    status = vt_rows_plugin(&run->rows, entry, run->module, dir, err);
    if (status == VT_OK) {
        status = make_host(run, args, err);
    }
    if (status == VT_OK) {
        status = make_dirs(run, args->config->data_dir, err);
    }
    return status == VT_OK ? make_settler(run, err) : status;
}

static void free_one(struct vt_settlement_run *run)
{
    vt_settler_free(run->settler);
    vt_host_free(run->host);
    if (run->module != NULL) {
        vt_isolated_free(run->module->isolated);
    }
    vt_rows_free(&run->rows);
    memset(run, 0, sizeof *run);
}

/* ---- all of them --------------------------------------------------------- */

vt_status vt_settlements_make(struct vt_settlements *s,
                              const struct vt_rows_args *args,
                              struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < args->config->service_count && status == VT_OK;
         i++) {
        const struct vt_service_entry *entry = &args->config->services[i];
        struct vt_settlement_run *run = &s->list[s->count];

        if (entry->use != VT_USE_SETTLEMENT) {
            continue;
        }
        s->count++;
        run->outside.stop = &s->is_stopping;
        status = make_one(run, args, entry, err);
        if (status == VT_E_DENIED) { /* the chains do not need it */
            vt_log("node", VT_LOG_ERROR, "settlement %s does not run: %s",
                   entry->name, err->text);
            free_one(run);
            s->count--;
            status = VT_OK;
        }
    }
    return status;
}

vt_status vt_settlements_start(struct vt_settlements *s, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < s->count && status == VT_OK; i++) {
        status = vt_settler_start(s->list[i].settler, err);
    }
    return status;
}

void vt_settlements_free(struct vt_settlements *s)
{
    s->is_stopping = 1;
    for (size_t i = 0; i < s->count; i++) {
        free_one(&s->list[i]);
    }
    s->count = 0;
}

static int settles(const struct vt_settlement_run *run,
                   const struct vt_chain *chain)
{
    return strcmp(vt_options_text(run->rows.own, OWN_CHAIN),
                  vt_chain_conf(chain)->name) == 0;
}

static void tell(struct vt_settlements *s, const struct vt_chain *chain,
                 const struct vt_block *block, bool is_idle)
{
    for (size_t i = 0; i < s->count; i++) {
        const struct vt_settlement_run *run = &s->list[i];

        if (settles(run, chain)) {
            vt_settler_on_block(run->settler, block, is_idle);
        }
    }
}

void vt_settlements_event(struct vt_settlements *s,
                          const struct vt_chain_event *event)
{
    if (event->type == VT_CHAIN_FINAL) {
        tell(s, event->chain, event->block,
             event->exec->rules->empty_block_ms != 0 &&
                 !event->exec->has_activity);
    }
}

void vt_settlements_review(struct vt_settlements *s, struct vt_chain *chain)
{
    struct vt_chain_status now;
    struct vt_block *block;

    for (size_t i = 0; i < s->count; i++) {
        if (settles(&s->list[i], chain)) {
            vt_settler_compare(s->list[i].settler, chain);
        }
    }
    vt_chain_get_status(chain, &now);
    if (s->count > 0 && now.executed_height > 0 &&
        vt_chain_block(chain, now.executed_height, &block, NULL) == VT_OK) {
        tell(s, chain, block, false);
        vt_block_unref(block);
    }
}

/* ---- the API ------------------------------------------------------------- */

static void list(void *ctx, struct vt_json_maker *m)
{
    const struct vt_settlements *s = ctx;

    for (size_t i = 0; i < s->count; i++) {
        const struct vt_settlement_run *run = &s->list[i];

        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "name", run->name);
        vt_json_put_text(m, "plugin", run->module->desc.id);
        vt_json_put_text(m, "chain", vt_options_text(run->rows.own, OWN_CHAIN));
        vt_json_put_text(m, "isolation", is_isolated(run) ? "process" : "none");
        vt_settler_show(run->settler, m);
        vt_json_close(m);
    }
}

void vt_settlements_door(struct vt_settlements *settlements,
                         struct vt_api_settlements *out)
{
    out->ctx = settlements;
    out->list = list;
}
