/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_node.c - node.status, peer.list, chain.list: what the node knows without
 * asking a chain, so that it can say so while one hangs.
 */
#include "config.h"

#include "api/methods.h"

#include "api/methods/rpc_plugin.h"
#include "api/services/mount.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/items.h"
#include "base/utf8.h"
#include "net/problems.h"
#include "plugin/metrics.h"

#include <stdio.h>
#include <string.h>

#define PEERS_MAX (2 * VT_PEERS_MAX)
#define PLUGINS_MAX 64u

/* halted_why is listed too, unless it is NULL or a problem explains it. */
static void put_problems(struct vt_json_maker *m, const char *chain,
                         const char *halted_why)
{
    struct vt_problem problems[VT_CAUSE_COUNT];
    size_t count = vt_problems_list(chain, problems);
    char message[VT_PROBLEM_MESSAGE_MAX];

    if (halted_why != NULL && count < VT_CAUSE_COUNT &&
        !vt_problem_closes(chain) && !vt_problem_exists(VT_CAUSE_FORK, chain)) {
        struct vt_problem *halt = &problems[count++];

        halt->cause = VT_CAUSE_NOT_RUNNING;
        (void)snprintf(halt->message, sizeof halt->message, "halted: %s",
                       halted_why);
    }
    vt_json_open_array(m, "problems");
    for (size_t i = 0; i < count; i++) {
        vt_utf8_clean(vt_view_str(problems[i].message), message,
                      sizeof message);
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "cause", vt_cause_name(problems[i].cause));
        vt_json_put_text(m, "message", message);
        vt_json_put_text(m, "fix", vt_cause_fix(problems[i].cause));
        vt_json_close(m);
    }
    vt_json_close(m);
}

/* ---- peers --------------------------------------------------------------- */

static void put_peer(struct vt_json_maker *m, const struct vt_peer_info *p)
{
    vt_json_open_object(m, NULL);
    vt_show_words(m, "name", "name_hex", vt_view_str(p->name));
    vt_json_put_text(m, "address", p->address);
    vt_json_put_bool(m, "connected", p->connected);
    vt_show_u64(m, "bytes_in", p->bytes_in);
    vt_show_u64(m, "bytes_out", p->bytes_out);
    vt_show_u64(m, "frames_in", p->frames_in);
    vt_show_u64(m, "frames_out", p->frames_out);
    vt_json_put_i64(m, "score", p->score);
    vt_json_put_i64(m, "cert_expires_ms", p->cert_expires_ms);
    vt_show_words(m, "last_error", "last_error_hex",
                  vt_view_str(p->last_error));
    vt_json_close(m);
}

/* On links, or asked about chains that are far. */
static size_t list_peers(struct vt_api_node *node, struct vt_peer_info *out,
                         size_t max)
{
    uint32_t chains = node->chain_count;
    size_t count = 0;

    if (node->args.links != NULL) {
        return vt_links_peers(node->args.links, out, max);
    }
    for (uint32_t i = 0; i < chains; i++) {
        const struct vt_api_chain *chain = node->chains[i];

        if (chain->far != NULL) {
            count +=
                chain->far->peers(chain->far_ctx, out + count, max - count);
        }
    }
    return count;
}

void vt_compute_peer_list(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_peer_info *peers = vt_alloc_array(PEERS_MAX, sizeof *peers);
    size_t count =
        peers == NULL || !vt_caller_reads_all(&a->call->batch->caller)
            ? 0
            : list_peers(a->call->node, peers, PEERS_MAX);

    (void)args;
    for (size_t i = 0; i < count; i++) {
        put_peer(&a->json, &peers[i]);
    }
    vt_free(peers);
}

/* ---- chains -------------------------------------------------------------- */

/* Virtual machines that compile report through metrics of these names. */
static void put_compiler(struct vt_json_maker *m, const char *chain)
{
    static const struct {
        const char *key, *metric;
    } rows[] = {{"units", "compile_units"},
                {"units_done", "compile_units_done"},
                {"compiled", "compiled_modules_total"},
                {"failures", "compile_failures_total"}};
    int64_t value;

    if (!vt_metric_sum(chain, rows[0].metric, &value)) {
        return;
    }
    vt_json_open_object(m, "compiler");
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        (void)vt_metric_sum(chain, rows[i].metric, &value);
        vt_show_u64(m, rows[i].key, (uint64_t)value);
    }
    vt_json_close(m);
}

static void put_chain(struct vt_api_chain *chain, struct vt_json_maker *m)
{
    struct vt_snap snap;

    vt_api_snap(chain, &snap);
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "name", chain->name);
    vt_json_put_hash(m, "id", &chain->id);
    vt_json_put_text(m, "parent", chain->config->parent);
    vt_json_put_text(m, "engine", snap.status.engine);
    vt_show_u64(m, "height", snap.status.executed_height);
    vt_json_put_u64(m, "members", snap.status.member_count);
    vt_json_put_text(m, "role",
                     snap.status.self == VT_PEER_NONE ? "observer" : "member");
    /* The node may be ready without a subchain, and then gives no reason. */
    put_problems(m, chain->name,
                 snap.status.halted && chain->config->parent[0] != '\0'
                     ? snap.status.halted_why
                     : NULL);
    put_compiler(m, chain->name);
    vt_json_close(m);
    vt_api_snap_fini(&snap);
}

void vt_compute_chain_list(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_api_node *node = a->call->node;

    (void)args;
    for (uint32_t i = 0; i < node->chain_count; i++) {
        if (vt_caller_sees(&a->call->batch->caller, node->chains[i]->name)) {
            put_chain(node->chains[i], &a->json);
        }
    }
}

/* A chain that has just been opened is hidden until its policy is read. */
static int lacks_other_chain(struct vt_api_node *node,
                             const struct vt_caller *caller)
{
    for (uint32_t i = 0; i < node->chain_count; i++) {
        const char *name = node->chains[i]->name;

        if (!vt_caller_sees(caller, name) &&
            vt_caller_meets_outage(caller, name)) {
            return 1;
        }
    }
    return 0;
}

/* A chain's policy cannot be read during its outage. So only a caller whose
 * rights need no policy learns the name; others learn that one is missing. */
static void put_unavailable(struct vt_api_node *node,
                            const struct vt_caller *caller,
                            struct vt_json_maker *m)
{
    char name[VT_PROBLEM_CHAIN_SIZE] = "";
    int is_complete = 1;

    vt_json_open_array(m, "unavailable_chains");
    while (vt_api_next_closed(node, name)) {
        if (!vt_caller_may_have_rights(caller, name)) {
            continue;
        }
        is_complete = 0;
        if (vt_caller_sees(caller, name)) {
            vt_json_open_object(m, NULL);
            vt_json_put_text(m, "name", name);
            put_problems(m, name, NULL);
            vt_json_close(m);
        }
    }
    vt_json_close(m);
    vt_json_put_bool(m, "chains_complete",
                     is_complete && !lacks_other_chain(node, caller));
}

/* ---- the node ------------------------------------------------------------ */

struct plugin_row {
    const char *kind;
    char stem[64];
};

struct plugin_list {
    struct plugin_row rows[PLUGINS_MAX];
    size_t count;
};

static void add_plugin(struct plugin_list *list, const char *kind,
                       const char *stem)
{
    for (size_t i = 0; i < list->count; i++) {
        if (strcmp(list->rows[i].kind, kind) == 0 &&
            strcmp(list->rows[i].stem, stem) == 0) {
            return;
        }
    }
    if (list->count < PLUGINS_MAX) {
        struct plugin_row *row = &list->rows[list->count++];

        row->kind = kind;
        (void)snprintf(row->stem, sizeof row->stem, "%s", stem);
    }
}

static void add_plugins(struct plugin_list *list, const char *consensus,
                        const struct vt_chain_config *config)
{
    struct vt_plugin_use uses[VT_PLUGIN_USES_MAX];
    const size_t count = vt_chain_config_plugins(config, uses);

    add_plugin(list, "consensus", consensus);
    for (size_t i = 0; i < count; i++) {
        add_plugin(list, uses[i].kind, uses[i].stem);
    }
}

/* Those that came after genesis. A light node has no status that names them. */
static void add_current(struct plugin_list *list, struct vt_api_chain *chain)
{
    struct vt_snap snap;

    vt_api_snap(chain, &snap);
    if (snap.status.config != NULL) {
        add_plugins(list, snap.status.engine_stem, snap.status.config);
    }
    vt_api_snap_fini(&snap);
}

static void add_services(struct plugin_list *list,
                         const struct vt_node_config *config)
{
    for (size_t i = 0; i < config->service_count; i++) {
        const struct vt_service_entry *entry = &config->services[i];

        add_plugin(list,
                   entry->use == VT_USE_SERVICE ? "service" : "settlement",
                   entry->plugin);
    }
}

static void put_plugins(struct vt_api_node *node,
                        const struct vt_caller *caller, struct vt_json_maker *m)
{
    uint32_t count = node->chain_count;
    struct plugin_list list = {.count = 0};

    for (uint32_t i = 0; i < count; i++) {
        if (vt_caller_reads(caller, node->chains[i]->name)) {
            const struct vt_chain_config *genesis = node->chains[i]->config;

            add_plugins(&list, genesis->consensus, genesis);
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        if (vt_caller_reads(caller, node->chains[i]->name)) {
            add_current(&list, node->chains[i]);
        }
    }
    if (vt_caller_reads_all(caller)) {
        add_services(&list, node->args.config);
    }
    vt_json_open_array(m, "plugins");
    for (size_t i = 0; i < list.count; i++) {
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "kind", list.rows[i].kind);
        vt_json_put_text(m, "stem", list.rows[i].stem);
        vt_show_plugin_trouble(m, node, list.rows[i].stem);
        vt_json_close(m);
    }
    vt_json_close(m);
}

/* "consensus, data" as an array. */
static void put_roles(struct vt_json_maker *m, const char *roles)
{
    const char *role;
    size_t len;

    vt_json_open_array(m, "roles");
    while ((len = vt_item_next(&roles, &role)) > 0) {
        vt_json_put_view(m, NULL, vt_view_of(role, len));
    }
    vt_json_close(m);
}

/* Null for a node without links. */
static void put_certificate(const struct vt_api_node *node,
                            struct vt_json_maker *m)
{
    char warning[VT_CERT_WARNING_TEXT];
    struct vt_cert_info own;

    if (node->args.links == NULL ||
        !vt_links_own_cert(node->args.links, &own)) {
        vt_json_put_null(m, "certificate");
        return;
    }
    vt_links_cert_warning(node->args.links, warning);
    vt_json_open_object(m, "certificate");
    vt_json_put_text(m, "serial", own.serial);
    vt_json_put_text(m, "issuer", own.issuer);
    vt_json_put_i64(m, "expires_ms", own.not_after_ms);
    vt_json_put_text(m, "warning", warning);
    vt_json_put_text(m, "crl_warning", vt_links_crl_warning(node->args.links));
    vt_json_close(m);
}

static const char *option_of(const struct vt_service_entry *service,
                             const char *key)
{
    for (size_t i = 0; i < service->row_count; i++) {
        if (strcmp(service->rows[i]->key, key) == 0) {
            return service->rows[i]->value;
        }
    }
    return "";
}

/* The plugin ABI has no way to ask the web service, so this reads its options.
 */
static void put_site(const struct vt_node_config *config,
                     struct vt_json_maker *m)
{
    for (size_t i = 0; i < config->service_count; i++) {
        const struct vt_service_entry *service = &config->services[i];
        const char *origin = option_of(service, "origin");
        const char *listen = option_of(service, "listen");
        char site[256];

        if (strcmp(service->plugin, "web") == 0) {
            (void)snprintf(site, sizeof site, "http%s://%s",
                           option_of(service, "certificate")[0] ? "s" : "",
                           listen[0] != '\0' ? listen : "127.0.0.1:7217");
            vt_json_put_text(m, "site", origin[0] != '\0' ? origin : site);
            return;
        }
    }
}

void vt_compute_node_status(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_api_node *node = a->call->node;
    const struct vt_caller *caller = &a->call->batch->caller;
    struct vt_json_maker *m = &a->json;
    char trouble[400];

    vt_caller_trouble(caller, trouble);
    vt_json_put_text(m, "name", node->args.config->name);
    vt_json_put_text(m, "version", PACKAGE_VERSION);
    put_roles(m, node->args.config->roles);
    vt_json_put_bool(m, "ready", trouble[0] == '\0');
    if (trouble[0] == '\0') {
        vt_json_put_null(m, "reason");
    } else {
        vt_show_words(m, "reason", "reason_hex", vt_view_str(trouble));
    }
    vt_json_put_u64(m, "uptime_ms",
                    (vt_clock_mono_ns() - node->started_ns) / 1000000);
    put_site(node->args.config, m);
    if (vt_caller_reads_all(caller)) { /* they may name peers */
        put_problems(m, VT_WHOLE_NODE, NULL);
    }
    put_certificate(node, m);
    /* Before the list, so that a chain that opens meanwhile is not missed. */
    put_unavailable(node, caller, m);
    vt_json_open_array(m, "chains");
    vt_compute_chain_list(a, args);
    vt_json_close(m);
    vt_json_open_array(m, "peers");
    vt_compute_peer_list(a, args);
    vt_json_close(m);
    put_plugins(node, caller, m);
}

void vt_rpc_rpc_discover(struct vt_call *call, struct vt_args *args)
{
    (void)args;
    vt_mounts_discover(call, vt_openrpc);
}
