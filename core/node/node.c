/* SPDX-License-Identifier: Apache-2.0
 *
 * node.c - order of making: configuration, key, plugins, loop, links, API,
 * chains; order of unmaking: API and links first, so that nobody asks for what
 * is going, then the chains, then their stores.
 */
#include "node/node.h"

#include "api/api.h"
#include "api/probes.h"
#include "base/alloc.h"
#include "base/cgroup.h"
#include "base/file.h"
#include "base/log.h"
#include "base/log_queue.h"
#include "base/status.h"
#include "identity/keyfile.h"
#include "identity/password.h"
#include "light/light.h"
#include "net/problems.h"
#include "node/health.h"
#include "node/hosted_files.h"
#include "node/hosted_settings.h"
#include "node/hosting.h"
#include "node/notify.h"
#include "node/plugin_search.h"
#include "node/plugin_watch.h"
#include "node/reload.h"
#include "node/restoring.h"
#include "node/scratch.h"
#include "node/services.h"
#include "node/settlements.h"
#include "node/trial.h"
#include "node/units.h"
#include "plugin/crash.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/resource.h>
#include <unistd.h>

#define POOL_JOBS_MAX 65536u
#define SIGNATURE_ENFORCED 2u /* [plugins] signature */
#define SIGNER_TIMEOUT_NS UINT64_C(5000000000)
#define PATH_LEN 4096u
/* An ordinary node's threads mostly wait for data nodes. */
#define LIGHT_THREADS 4u
#define LIGHT_JOBS_MAX 256u

struct node {
    struct vt_node_run run;
    struct vt_node_config *config;
    struct vt_plugin_watch *watch;
    struct vt_registry *registry;
    struct vt_secret *secret;
    struct vt_keyfile *keyfile;
    struct vt_node_key key;
    const struct vt_signature *scheme; /* of the key */
    int has_key;
    int lock_fd;
    struct vt_pool *pool, *low_pool; /* main chains' work, subchains' */
    struct vt_loop *loop;
    struct vt_links *links;
    struct vt_api *api;
    struct vt_units units;
    struct vt_hosting *hosting;
    void *modules[VT_MODULE_SERVICES_MAX]; /* the `self` of each service */
    struct vt_services services;
    struct vt_settlements settlements;
    struct vt_light *lights[VT_CHAINS_MAX]; /* instead, in an ordinary node */
    size_t light_count;
    struct vt_health *health;
    struct vt_probes *probes;
    struct vt_reload reload;
    struct vt_scratch scratch; /* a check runs on a copy of the data */
    char real_data_dir[PATH_LEN];
    int is_beside_node; /* a check, while another process has the data */
};

static int is_ordinary(const struct node *n)
{
    return n->config->role_bits == 0;
}

/* ---- what the node stands on --------------------------------------------- */

static vt_status refuse_shared_data(const char *dir, struct vt_err *err)
{
    return vt_err_set(err, VT_E_STATE,
                      "%s is used by another node: stop it or give this "
                      "one a [node] data folder of its own",
                      dir);
}

int vt_node_is_running(const char *data_dir)
{
    char path[PATH_LEN];
    int is_locked;
    int fd;

    (void)snprintf(path, sizeof path, "%.4000s/lock", data_dir);
    fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return 0;
    }
    is_locked = flock(fd, LOCK_SH | LOCK_NB) != 0;
    (void)close(fd);
    return is_locked;
}

/* Two processes on one folder would each undo what the other stored. */
vt_status vt_node_lock(const char *dir, int *out_fd, struct vt_err *err)
{
    char path[PATH_LEN];

    if (vt_dir_make(dir, err) != VT_OK) {
        return vt_err_wrap(err, "[node] data");
    }
    (void)snprintf(path, sizeof path, "%.4000s/lock", dir);
    *out_fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (*out_fd < 0) {
        return vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(errno));
    }
    if (flock(*out_fd, LOCK_EX | LOCK_NB) != 0) {
        return refuse_shared_data(dir, err);
    }
    return VT_OK;
}

/* Everything that a check opens afterwards sees only the copy. */
static vt_status use_copy_of_data(struct node *n, struct vt_err *err)
{
    struct vt_node_config *config = n->config;

    n->is_beside_node =
        !n->run.is_chain_file && vt_node_is_running(config->data_dir);
    if (n->is_beside_node && !n->run.is_config_check) {
        return refuse_shared_data(config->data_dir, err);
    }
    (void)snprintf(n->real_data_dir, sizeof n->real_data_dir, "%s",
                   config->data_dir);
    if (vt_scratch_new(&n->scratch, err) != VT_OK ||
        (!n->is_beside_node && !n->run.is_chain_file &&
         vt_scratch_copy_data(&n->scratch, config, err) != VT_OK)) {
        return err->code;
    }
    /* TMPDIR may be mounted noexec; only enforced signatures need the cache. */
    if (config->plugin_signature != SIGNATURE_ENFORCED) {
        config->plugin_cache = 0;
    }
    config->data_dir = n->scratch.dir;
    return VT_OK;
}

/* Clients must not take the descriptors that stores and peers need. */
static void limit_clients(struct vt_node_config *config)
{
    struct rlimit files;

    if (getrlimit(RLIMIT_NOFILE, &files) == 0 &&
        config->api_clients_max > files.rlim_cur / 2) {
        config->api_clients_max = (uint32_t)(files.rlim_cur / 2);
        vt_log("node", VT_LOG_WARN,
               "[api] clients is lowered to %" PRIu32
               ", half of the limit on file descriptors (ulimit -n)",
               config->api_clients_max);
    }
}

static vt_status load_config(struct node *n, struct vt_err *err)
{
    const char *path = n->run.config_path;
    vt_status status = n->run.is_chain_file
                           ? vt_node_config_for_chain(path, &n->config, err)
                           : vt_node_config_load(path, &n->config, err);

    if (status == VT_OK) {
        status = vt_log_set_levels(n->config->log_level, err);
        if (status != VT_OK) {
            (void)vt_err_wrap(err, "%s: [node] log", path);
        }
    }
    if (status == VT_OK && n->run.is_config_check) {
        status = vt_log_set_levels("warn", err);
    }
    if (status == VT_OK) {
        vt_sections_log_warnings(&n->config->sections);
        vt_hosted_raise_file_limit(n->config);
        limit_clients(n->config);
        status = vt_reload_init(&n->reload, n->config, err);
    }
    return status;
}

vt_status vt_node_registry(struct vt_node_config *config,
                           const char *plugin_path,
                           struct vt_plugin_watch **watch,
                           struct vt_registry **out, struct vt_err *err)
{
    char cache[PATH_LEN];
    char native[PATH_LEN];
    struct vt_registry_policy policy = {.path = config->plugin_path,
                                        .cache_dir = cache,
                                        .native_dir = native,
                                        .signature = config->plugin_signature,
                                        .validate = config->plugin_validate};
    vt_status status = vt_plugin_watch_new(config, watch, err);

    if (status != VT_OK) {
        return status;
    }
    policy.vouchers = vt_plugin_watch_vouchers(*watch);
    if (policy.path[0] == '\0') {
        policy.path = plugin_path;
    }
    (void)snprintf(cache, sizeof cache, "%.4000s/plugins", config->data_dir);
    (void)snprintf(native, sizeof native, "%.4000s/native", config->data_dir);
    if (config->plugin_cache == 0) {
        policy.native_dir = NULL;
        policy.cache_dir = NULL;
    } else if (vt_dir_make(cache, err) != VT_OK) {
        return VT_E_IO;
    }
    status = vt_registry_new(&policy, out, err);
    if (status == VT_OK) {
        vt_node_use_registry(config, *out);
    }
    return status;
}

/* The node starts even if the signer is absent. */
static vt_status open_signer(struct node *n, const struct vt_signature *scheme,
                             struct vt_view pin, struct vt_err *err)
{
    const struct vt_external_key_args args = {
        .uri = n->keyfile->signer,
        .key_file = n->keyfile->path,
        .pin = pin,
        .timeout_ns = SIGNER_TIMEOUT_NS,
        .scheme = scheme,
        .pk = {n->keyfile->pk, n->keyfile->pk_len}};
    const vt_status status =
        vt_external_key_open(n->registry, &args, &n->key.external, err);

    if (status != VT_OK || n->run.check_only) {
        return status;
    }
    vt_health_watch_signer(n->health, n->key.external);
    return vt_external_key_watch(n->key.external) == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no thread to watch the signer");
}

static vt_status unlock_key(struct node *n, const struct vt_module *module,
                            struct vt_err *err)
{
    const int is_linked = n->keyfile->signer[0] != '\0';
    const struct vt_password_args ask = {
        .file = n->config->key_password_file,
        .option = is_linked ? "[node] key_password =" : NULL,
        .is_pin = is_linked,
        .prompt = "Password of the node's key",
        .opens = vt_keyfile_opens,
        .key = n->keyfile};
    struct vt_secret *password = NULL;
    struct vt_view text = {NULL, 0};
    vt_status status = VT_OK;

    if (!n->keyfile->is_plain) {
        status = vt_password_read(&ask, &password, err);
        if (status == VT_OK) {
            text = vt_secret_view(password);
        }
    }
    if (status == VT_OK) {
        status = is_linked
                     ? open_signer(n, module->signature, text, err)
                     : vt_keyfile_unlock(n->keyfile, text, module->signature,
                                         &n->secret, err);
    }
    vt_secret_free(password);
    return status;
}

/* Without a key file the node observes. */
static vt_status open_key(struct node *n, struct vt_err *err)
{
    const struct vt_module *module = NULL;
    vt_status status = vt_keyfile_read(n->config->key_file, &n->keyfile, err);

    if (status == VT_E_NOTFOUND) {
        vt_log("node", VT_LOG_WARN,
               "no key file %s: this node runs as a non-validator",
               n->config->key_file);
        return VT_OK;
    }
    if (status == VT_OK) {
        status = vt_registry_load(n->registry, n->keyfile->scheme,
                                  VT_KIND_SIGNATURE, &module, err);
    }
    if (status == VT_OK && vt_tx_sizes_are_large(module->signature->pk_len,
                                                 module->signature->sig_max)) {
        status = vt_err_set(err, VT_E_INVALID,
                            "%s: keys of the scheme %s are too large for a "
                            "node; create one with the chain's first scheme",
                            n->keyfile->path, n->keyfile->scheme);
    }
    if (status == VT_OK) {
        status = unlock_key(n, module, err);
    }
    if (status == VT_OK) {
        (void)snprintf(n->key.scheme, sizeof n->key.scheme, "%s",
                       n->keyfile->scheme);
        n->key.sk = n->secret == NULL ? NULL : n->secret->bytes;
        n->key.pk.ptr = n->keyfile->pk;
        n->key.pk.len = n->keyfile->pk_len;
        n->key.path = n->run.check_only ? NULL : n->config->key_file;
        n->scheme = module->signature;
        n->has_key = 1;
    }
    return status;
}

/* ---- the parts ----------------------------------------------------------- */

static void on_chain_event(void *ctx, const struct vt_chain_event *event)
{
    struct node *n = ctx;

    vt_units_event(&n->units, event);
    vt_hosting_event(n->hosting, event);
    vt_settlements_event(&n->settlements, event);
    if (n->api != NULL) {
        vt_api_on_event(n->api, event);
    }
    if (event->type == VT_CHAIN_FINAL) {
        for (size_t i = 0; vt_module_services[i] != NULL; i++) {
            vt_module_services[i]->wake(n->modules[i]);
        }
    }
}

static void review_chain(void *ctx, struct vt_chain *chain)
{
    struct node *n = ctx;

    vt_hosting_review(n->hosting, chain);
    vt_settlements_review(&n->settlements, chain);
}

static void on_hangup(void *arg)
{
    struct node *n = arg;

    n->reload.links = n->links;
    n->reload.lights = n->lights;
    n->reload.light_count = n->light_count;
    vt_reload_run(&n->reload);
}

static vt_status make_network(struct node *n, struct vt_err *err)
{
    struct vt_links_args links = {.loop = NULL, .config = n->config};
    struct vt_api_args api = {.config = n->config, .registry = n->registry};
    vt_status status = vt_loop_new(&n->loop, err);

    /* Early, so that a SIGHUP during a long replay is served afterwards. */
    if (status == VT_OK && !n->run.check_only) {
        status = vt_loop_on_signal(n->loop, SIGHUP, on_hangup, n);
    }
    links.loop = n->loop;
    if (status == VT_OK && !is_ordinary(n) &&
        (n->config->listen[0] != '\0' || n->config->peer_count > 0)) {
        status = vt_links_new(&links, &n->links, err);
    }
    vt_settlements_door(&n->settlements, &api.settlements);
    memcpy(api.modules, n->modules, sizeof api.modules);
    api.loop = n->loop;
    api.links = n->links;
    if (n->hosting != NULL) {
        vt_hosting_door(n->hosting, &api.hosting);
    }
    if (status == VT_OK && n->config->api_listen[0] != '\0') {
        status = vt_api_new(&api, &n->api, err);
    }
    return status;
}

/* A plugin that is not trusted, or has become another one than the chain was
 * made with, takes its chains out, not the others. */
static vt_status make_listed(struct node *n, struct vt_err *err)
{
    struct vt_err denied = VT_ERR_INIT; /* the first one */
    vt_status status = VT_OK;

    for (size_t i = 0; i < n->config->chain_count && status == VT_OK; i++) {
        const struct vt_chain_entry *entry = &n->config->chains[i];

        status = vt_units_make(&n->units, entry, 0, err);
        if ((status == VT_E_DENIED || status == VT_E_UNSUPPORTED) &&
            !n->run.check_only) {
            vt_problem_report(VT_CAUSE_NOT_RUNNING, entry->name, "%s",
                              err->text);
            denied = denied.code == VT_OK ? *err : denied;
            status = VT_OK;
        }
    }
    if (status == VT_OK && n->units.count + n->units.closed_count == 0 &&
        denied.code != VT_OK) {
        *err = denied;
        status = denied.code;
    }
    return status;
}

/* Another reason why a chain of the INI cannot be opened keeps the node from
 * starting. One that was taken at run time fails only itself, and a check. */
static vt_status make_all(struct node *n, struct vt_err *err)
{
    struct vt_chain_entry hosted[VT_CHAINS_MAX];
    size_t count = vt_hosting_chains(n->hosting, hosted, VT_CHAINS_MAX);
    vt_status status = make_listed(n, err);

    for (size_t i = 0; i < count; i++) {
        struct vt_err why = VT_ERR_INIT;

        if (status == VT_OK &&
            (vt_hosted_check_files(n->config, i + 1, &why) != VT_OK ||
             vt_units_make(&n->units, &hosted[i], 1, &why) != VT_OK)) {
            vt_hosting_refuse(n->hosting, hosted[i].name, why.text);
            if (n->run.check_only) {
                status = vt_err_set(err, why.code, "subchain %s: %s",
                                    hosted[i].name, why.text);
            }
        }
        vt_hosted_entry_fini(&hosted[i]);
    }
    return status;
}

static vt_status make_units(struct node *n, struct vt_err *err)
{
    struct vt_units_args args = {.unit = {.host_name = n->run.host_name,
                                          .node_name = n->config->name,
                                          .registry = n->registry,
                                          .key = n->has_key ? &n->key : NULL,
                                          .links = n->links,
                                          .on_event = on_chain_event,
                                          .ctx = n},
                                 .loop = n->loop,
                                 .api = n->api,
                                 .review = review_chain,
                                 .config = n->config};
    uint32_t roles = 0;
    vt_status status = vt_roles_parse(n->config->roles, &roles, err);

    if (status != VT_OK) {
        return status;
    }
    args.unit.keeps_history = (roles & VT_ROLE_COORDINATOR) != 0;
    n->pool = vt_pool_new(n->config->workers, POOL_JOBS_MAX);
    n->low_pool = vt_pool_new_low(n->config->workers, POOL_JOBS_MAX);
    if (n->pool == NULL || n->low_pool == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for worker threads");
    }
    args.unit.keeps_postings =
        (roles & VT_ROLE_DATA) != 0 || vt_node_has_service(n->config);
    /* Half is left for blocks, stores, clients and subchains. */
    args.unit.memory_bytes =
        vt_memory_limit() / 2 /
        (n->config->chain_count > 0 ? n->config->chain_count : 1);
    args.unit.services = &n->services;
    args.unit.may_wait = !n->run.check_only;
    args.unit.is_dry_run = n->run.check_only;
    args.unit.pool = n->pool;
    args.unit.low_pool = n->low_pool;
    args.unit.main_chains = vt_main_chains_new();
    vt_units_init(&n->units, &args);
    return args.unit.main_chains == NULL
               ? vt_err_set(err, VT_E_NOMEM, "no memory for the chains")
               : make_all(n, err);
}

static vt_status make_hosting(struct node *n, struct vt_err *err)
{
    struct vt_hosting_args args = {.config = n->config,
                                   .host_name = n->run.host_name,
                                   .registry = n->registry,
                                   .units = &n->units};
    /* A mistake would otherwise show only when a subchain is joined. */
    const vt_status status =
        vt_hosted_settings_check(n->config, n->registry, NULL, NULL, err);

    return status == VT_OK ? vt_hosting_new(&args, &n->hosting, err) : status;
}

static vt_status make_light(struct node *n, const struct vt_chain_entry *entry,
                            struct vt_err *err)
{
    struct vt_light_args args = {.name = entry->name,
                                 .config_path = entry->path,
                                 .host_name = n->run.host_name,
                                 .registry = n->registry,
                                 .node = n->config};
    struct vt_light *light;
    vt_status status = vt_light_new(&args, &light, err);

    if (status != VT_OK) {
        return status;
    }
    n->lights[n->light_count++] = light;
    return vt_light_attach(light, n->api, n->pool);
}

static vt_status make_lights(struct node *n, struct vt_err *err)
{
    vt_status status = VT_OK;

    if (n->api == NULL) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: a light client (role ordinary) exists to serve "
                          "its API: set [api] listen",
                          n->run.config_path);
    }
    n->pool = vt_pool_new(LIGHT_THREADS, LIGHT_JOBS_MAX);
    if (n->pool == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for worker threads");
    }
    for (size_t i = 0; i < n->config->chain_count && status == VT_OK; i++) {
        status = make_light(n, &n->config->chains[i], err);
    }
    return status;
}

static vt_status make_services(struct node *n, struct vt_err *err)
{
    const struct vt_rows_args args = {.config = n->config,
                                      .registry = n->registry,
                                      .host_name = n->run.host_name};
    vt_status status = vt_services_make(&n->services, &args, n->api, err);

    if (status == VT_OK) {
        status = vt_settlements_make(&n->settlements, &args, err);
    }
    if (status == VT_OK && n->settlements.count > 0 && is_ordinary(n)) {
        status = vt_err_set(err, VT_E_INVALID,
                            "%s: [settlements] need a full node, but this one "
                            "is a light client (role ordinary)",
                            n->run.config_path);
    }
    return status;
}

static vt_status make(struct node *n, struct vt_err *err)
{
    vt_status status = load_config(n, err);

    if (status == VT_OK) {
        status = vt_health_open_probes(n->config, n->run.check_only, &n->probes,
                                       err);
    }
    if (status == VT_OK) {
        status = n->run.check_only
                     ? use_copy_of_data(n, err)
                     : vt_node_lock(n->config->data_dir, &n->lock_fd, err);
    }
    if (status == VT_OK) {
        status = vt_check_restored(n->config, err);
    }
    if (status == VT_OK) {
        status = vt_health_new(n->config, &n->health, err);
    }
    if (status == VT_OK) {
        status = vt_node_registry(n->config, n->run.plugin_path, &n->watch,
                                  &n->registry, err);
    }
    if (status == VT_OK && n->run.check_only) {
        vt_node_find_records(n->registry, n->real_data_dir);
    }
    if (status == VT_OK && !is_ordinary(n) && !n->run.is_chain_file) {
        status = open_key(n, err);
    }
    if (status == VT_OK && !is_ordinary(n)) {
        status = make_hosting(n, err);
    }
    for (size_t i = 0; vt_module_services[i] != NULL && status == VT_OK; i++) {
        const struct vt_signer signer = {n->scheme, n->key.sk, n->key.pk,
                                         n->key.external};

        status = vt_module_services[i]->create(
            n->config, n->has_key ? &signer : NULL, &n->modules[i], err);
    }
    if (status == VT_OK) {
        status = make_network(n, err);
    }
    if (status == VT_OK) {
        status = make_services(n, err);
        vt_sections_log_warnings(&n->config->sections);
    }
    if (status != VT_OK) {
        return status;
    }
    return is_ordinary(n) ? make_lights(n, err) : make_units(n, err);
}

/* A check ends here, so it asks for what only a start would find. */
static vt_status finish_check(struct node *n, struct vt_err *err)
{
    vt_status status = vt_trial_network(n->config, n->links, err);

    if (status == VT_OK && !n->run.is_chain_file) {
        status = vt_trial_find_logs(n->real_data_dir, &n->units, err);
    }
    return status == VT_OK && n->is_beside_node
               ? vt_trial_compare_chains(n->real_data_dir, &n->units, err)
               : status;
}

/* ---- running ------------------------------------------------------------- */

static void on_signal(void *arg)
{
    struct node *n = arg;

    vt_log("node", VT_LOG_INFO, "stopping");
    vt_notify("STOPPING=1");
    vt_health_report_to(n->health, NULL, NULL);
    vt_probes_report(n->probes, VT_PROBE_STOPPING, 0);
    if (n->api != NULL) {
        vt_api_stop(n->api);
    }
    if (n->links != NULL) {
        vt_links_stop(n->links);
    }
    vt_loop_stop(n->loop);
}

static vt_status start(struct node *n, struct vt_err *err)
{
    vt_status status = vt_loop_on_signal(n->loop, SIGTERM, on_signal, n);

    if (status == VT_OK) {
        status = vt_loop_on_signal(n->loop, SIGINT, on_signal, n);
    }
    if (status == VT_OK) {
        status = vt_plugin_watch_start(n->watch, n->loop, n->registry);
    }
    vt_trial_note_chains(n->lock_fd, &n->units);
    /* looked at once the hosting starts, last of all: it needs the loop */
    for (size_t i = 0; i < n->units.count; i++) {
        review_chain(n, vt_unit_chain(n->units.list[i]));
    }
    if (status == VT_OK) {
        status = vt_units_start(&n->units, err);
    }
    if (status == VT_OK && n->links != NULL) {
        status = vt_links_start(n->links, err);
    }
    if (status == VT_OK && n->api != NULL) {
        status = vt_api_start(n->api, err);
    }
    if (status == VT_OK) {
        status = vt_services_start(&n->services, err);
    }
    if (status == VT_OK) {
        status = vt_settlements_start(&n->settlements, err);
    }
    for (size_t i = 0; vt_module_services[i] != NULL && status == VT_OK; i++) {
        status = vt_module_services[i]->start(n->modules[i], n->api, err);
    }
    if (status == VT_OK) {
        vt_health_report_to(n->health, n->probes, n->api);
        status = vt_health_start(n->health, n->loop,
                                 is_ordinary(n) ? NULL : &n->units, err);
    }
    return status == VT_OK && n->hosting != NULL
               ? vt_hosting_start(n->hosting, err)
               : status;
}

/* Their questions come back before the API goes. */
static void unmake_lights(struct node *n)
{
    for (size_t i = 0; i < n->light_count; i++) {
        vt_light_stop(n->lights[i]);
    }
    vt_pool_free(n->pool);
    n->pool = NULL;
}

static void unmake(struct node *n)
{
    vt_health_free(n->health);
    if (n->light_count > 0) {
        unmake_lights(n);
    }
    for (size_t i = 0; vt_module_services[i] != NULL; i++) {
        vt_module_services[i]->stop(n->modules[i]);
    }
    vt_hosting_stop(n->hosting);
    vt_units_stop(&n->units);
    vt_services_free(&n->services);
    vt_settlements_free(&n->settlements);
    vt_api_free(n->api);
    vt_links_free(n->links);
    vt_pool_free(n->pool);
    vt_pool_free(n->low_pool);
    vt_units_free(&n->units);
    vt_main_chains_free(n->units.args.unit.main_chains);
    vt_hosting_free(n->hosting);
    for (size_t i = 0; vt_module_services[i] != NULL; i++) {
        vt_module_services[i]->destroy(n->modules[i]);
    }
    for (size_t i = n->light_count; i-- > 0;) {
        vt_light_free(n->lights[i]);
    }
    vt_loop_free(n->loop);
    vt_secret_free(n->secret);
    vt_external_key_close(n->key.external);
    vt_keyfile_free(n->keyfile);
    vt_registry_free(n->registry);
    vt_plugin_watch_free(n->watch);
    if (n->lock_fd >= 0) {
        (void)close(n->lock_fd);
    }
    vt_probes_free(n->probes);
    vt_reload_fini(&n->reload);
    vt_scratch_free(&n->scratch);
    vt_node_config_free(n->config);
}

static void end_at_once(int number)
{
    _exit(128 + number);
}

vt_status vt_node_main(const struct vt_node_run *run, struct vt_err *err)
{
    struct node n = {.run = *run, .lock_fd = -1};
    vt_status status;

    vt_log_set_clock(vt_clock_wall_ms);
    vt_log_use_queue();
    vt_crash_watch();
    vt_alloc_tune(vt_usable_cores());
    /* A write beyond the limit on file sizes must fail like any other. */
    (void)signal(SIGXFSZ, SIG_IGN);
    if (!run->check_only) {
        (void)signal(SIGHUP, SIG_IGN); /* until the loop takes it */
    }
    /* The first process of a container gets only the signals that it handles.
     */
    if (getpid() == 1) {
        (void)signal(SIGTERM, end_at_once);
        (void)signal(SIGINT, end_at_once);
    }
    status = make(&n, err);
    if (status == VT_OK && run->check_only) {
        status = finish_check(&n, err);
    }
    if (status != VT_OK) {
        vt_scratch_translate(&n.scratch, n.real_data_dir, err);
    }
    if (status == VT_OK && !run->check_only) {
        status = start(&n, err);
        if (status == VT_OK) {
            vt_log("node", VT_LOG_INFO,
                   "%s runs %zu chains, others reach it at %s, clients at %s",
                   n.config->name, n.units.count + n.light_count,
                   n.config->listen[0] == '\0' ? "no address"
                                               : n.config->listen,
                   n.config->api_listen[0] == '\0' ? "no address"
                                                   : n.config->api_listen);
            vt_notify("READY=1");
            vt_loop_run(n.loop);
        } else {
            on_signal(&n);
        }
    }
    unmake(&n);
    if (status == VT_OK && !run->check_only) {
        vt_log("node", VT_LOG_INFO, "stopped");
    }
    vt_log_flush();
    return status;
}
