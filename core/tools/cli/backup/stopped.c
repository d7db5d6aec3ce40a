/* SPDX-License-Identifier: Apache-2.0
 *
 * stopped.c - see stopped.h.
 */
#include "cli/backup/stopped.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"
#include "cli/backup/report.h"
#include "cli/extension.h"
#include "cli/plugins.h"
#include "cli/progress.h"
#include "node/disk.h"
#include "node/node.h"
#include "node/pins_marker.h"
#include "node/plugin_watch.h"

#include <errno.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

#define REPLAY_JOBS_MAX 1024u

/* ---- the node ------------------------------------------------------------ */

/* Files made by another user, such as root, would lock the node out. A volume
 * belongs to root, so there the lock file tells who the node's user is. */
static vt_status check_owner(const char *dir, struct vt_err *err)
{
    char lock[PATH_MAX];
    struct stat info;

    (void)snprintf(lock, sizeof lock, "%.4000s/lock", dir);
    return stat(dir, &info) == 0 &&
                   (info.st_uid != 0 || stat(lock, &info) == 0) &&
                   info.st_uid != geteuid()
               ? vt_err_set(err, VT_E_DENIED,
                            "%s belongs to user %lu; run this command as that "
                            "user, for example with `runuser -u vtchain --`",
                            dir, (unsigned long)info.st_uid)
               : VT_OK;
}

vt_status vt_stopped_lock(struct vt_stopped *node, struct vt_err *err)
{
    const char *dir = node->config->data_dir;
    const vt_status status = vt_node_lock(dir, &node->lock_fd, err);

    return status == VT_E_STATE
               ? vt_err_set(err, status,
                            "%s is in use; stop the node first. A running node "
                            "is backed up with `backup create --node`",
                            dir)
               : status;
}

static vt_status open_node(struct vt_cli *cli, const char *path, int locks,
                           struct vt_stopped *out, struct vt_err *err)
{
    char plugins[PATH_MAX] = "";
    vt_status status;

    *out = (struct vt_stopped){.cli = cli, .lock_fd = -1};
    vt_log_set_clock(vt_clock_wall_ms);
    (void)vt_log_set_levels(cli->verbose ? "info" : "error", NULL);
    if (vt_cli_plugin_path(cli, plugins) != 0) {
        return VT_E_INVALID;
    }
    if (vt_node_config_load(path, &out->config, err) != VT_OK) {
        return vt_err_wrap(err, "this is not a usable INI of a node");
    }
    out->recoveries = out->config->recoveries;
    status = check_owner(out->config->data_dir, err);
    if (status == VT_OK && locks) {
        status = vt_stopped_lock(out, err);
    }
    if (status == VT_OK) {
        status = vt_node_registry(out->config, plugins, &out->watch,
                                  &out->registry, err);
    }
    return status == VT_OK ? vt_hosted_open(out->config, &out->hosted, err)
                           : status;
}

vt_status vt_stopped_open(struct vt_cli *cli, const char *path,
                          struct vt_stopped *out, struct vt_err *err)
{
    return open_node(cli, path, 1, out, err);
}

vt_status vt_stopped_open_unlocked(struct vt_cli *cli, const char *path,
                                   struct vt_stopped *out, struct vt_err *err)
{
    return open_node(cli, path, 0, out, err);
}

void vt_stopped_close(struct vt_stopped *node)
{
    vt_registry_free(node->registry);
    vt_plugin_watch_free(node->watch);
    vt_node_config_free(node->config);
    if (node->lock_fd >= 0) {
        (void)close(node->lock_fd);
    }
}

/* ---- its chains ---------------------------------------------------------- */

void vt_stopped_chain_init(struct vt_stopped *node, const char *name,
                           struct vt_stopped_chain *out)
{
    const struct vt_node_config *config = node->config;

    *out =
        (struct vt_stopped_chain){.node = node, .name = name, .is_hosted = 1};
    (void)snprintf(out->ini, PATH_MAX, "%s/%.40s.ini", node->hosted.dir, name);
    for (size_t i = 0; i < config->chain_count; i++) {
        if (strcmp(config->chains[i].name, name) == 0) {
            (void)snprintf(out->ini, PATH_MAX, "%s", config->chains[i].path);
            out->is_hosted = 0;
        }
    }
    (void)snprintf(out->dir, PATH_MAX, "%.3900s/%.40s",
                   out->is_hosted ? node->hosted.dir : config->data_dir, name);
    (void)snprintf(out->staging, PATH_MAX, "%.4000s/staging", out->dir);
}

vt_status vt_stopped_setup(const struct vt_stopped_chain *chain,
                           const char *ini, struct vt_setup **out,
                           struct vt_err *err)
{
    const struct vt_setup_args args = {.config_path = ini,
                                       .host_name = "vtchain",
                                       .recoveries = chain->node->recoveries,
                                       .registry = chain->node->registry,
                                       .defers_pins =
                                           vt_pins_have_changed(chain->dir),
                                       .mono_ns = vt_clock_host_mono_ns,
                                       .wall_ms = vt_clock_host_wall_ms};
    vt_status status = vt_setup_new(&args, out, err);

    for (uint32_t i = 0;
         args.defers_pins && status == VT_OK && i < VT_STORE_COUNT; i++) {
        const struct vt_chain_config *config = (*out)->config;
        const struct vt_module *module = NULL;

        status = vt_registry_load(args.registry, vt_store_plugin(config, i),
                                  VT_KIND_STORAGE, &module, err);
        if (status == VT_OK) {
            status = vt_pins_permit(chain->dir, config, module, err);
        }
    }
    return status;
}

vt_status vt_stopped_load(struct vt_stopped_chain *chain, struct vt_err *err)
{
    const vt_status status =
        vt_stopped_setup(chain, chain->ini, &chain->setup, err);

    chain->stores.setup = chain->setup;
    chain->stores.dir = chain->dir;
    return status;
}

void vt_stopped_chain_fini(struct vt_stopped_chain *chain)
{
    vt_stores_fini(&chain->stores);
    vt_setup_free(chain->setup);
    vt_dir_remove(chain->staging);
}

int vt_stopped_is_volatile(const struct vt_setup *setup, uint32_t index)
{
    const struct vt_module *module = NULL;
    struct vt_err err = VT_ERR_INIT;

    return vt_registry_load(setup->parts_args.registry,
                            vt_store_plugin(setup->config, index),
                            VT_KIND_STORAGE, &module, &err) == VT_OK &&
           (module->storage->flags & VT_SF_VOLATILE) != 0;
}

static int has_log(const struct vt_stopped_chain *chain)
{
    char name[VT_STORE_NAME_SIZE];

    (void)vt_store_name(chain->setup->config, VT_STORE_LOG, name);
    if (vt_stores_have_log(chain->setup->config, chain->dir) &&
        !vt_stopped_is_volatile(chain->setup, VT_STORE_LOG)) {
        return 1;
    }
    vt_cli_note(chain->node->cli, "chain %s is left out: %s/%s holds no log",
                chain->name, chain->dir, name);
    return 0;
}

vt_status vt_stopped_each(struct vt_stopped *node,
                          vt_status (*fn)(void *ctx,
                                          struct vt_stopped_chain *chain,
                                          struct vt_err *err),
                          void *ctx, struct vt_err *err)
{
    const struct vt_node_config *config = node->config;
    struct vt_chain_entry hosted[VT_CHAINS_MAX];
    const size_t count = vt_hosted_list(&node->hosted, hosted, VT_CHAINS_MAX);
    vt_status status = VT_OK;
    size_t visited = 0;

    for (size_t i = 0; i < config->chain_count + count && status == VT_OK;
         i++) {
        const int is_hosted = i >= config->chain_count;
        const char *name = is_hosted ? hosted[i - config->chain_count].name
                                     : config->chains[i].name;
        struct vt_stopped_chain chain;

        vt_stopped_chain_init(node, name, &chain);
        if (chain.is_hosted != is_hosted ||
            !vt_report_selects(node->cli, name)) {
            continue;
        }
        status = vt_stopped_load(&chain, err);
        if (status == VT_OK) {
            status = vt_stores_check_log(chain.setup->config, chain.dir, err);
        }
        if (status == VT_OK && has_log(&chain)) {
            status = fn(ctx, &chain, err);
            visited++;
        }
        if (status != VT_OK) {
            (void)vt_err_wrap(err, "chain %s", name);
        }
        vt_stopped_chain_fini(&chain);
    }
    for (size_t i = 0; i < count; i++) {
        vt_hosted_entry_fini(&hosted[i]);
    }
    return status == VT_OK && visited == 0
               ? vt_report_no_chain(node->cli, config->data_dir, err)
               : status;
}

static void ignore_event(void *ctx, const struct vt_chain_event *event)
{
    (void)ctx;
    (void)event;
}

vt_status vt_stopped_replay(const struct vt_stopped_chain *chain,
                            vt_stopped_unit_fn *fn, void *ctx,
                            struct vt_err *err)
{
    const struct vt_stopped *node = chain->node;
    struct vt_pool *pool = vt_pool_new(1, REPLAY_JOBS_MAX);
    struct vt_progress progress;
    struct vt_unit *unit = NULL;
    const struct vt_unit_args args = {
        .name = chain->name,
        .config_path = chain->ini,
        .data_dir =
            chain->is_hosted ? node->hosted.dir : node->config->data_dir,
        .host_name = "vtchain",
        .node_name = node->config->name,
        .recoveries = node->recoveries,
        .registry = node->registry,
        .pool = pool,
        .low_pool = pool,
        .keeps_history = (node->config->role_bits & VT_ROLE_COORDINATOR) != 0,
        .keeps_postings = (node->config->role_bits & VT_ROLE_DATA) != 0 ||
                          vt_node_has_service(node->config),
        .monitor = &node->config->monitor,
        .node = fn == NULL ? NULL : node->config,
        .on_event = ignore_event,
        .on_replay = vt_report_blocks,
        .ctx = &progress};
    vt_status status;

    vt_progress_begin_logged(&progress, node->cli, "replaying", 0, "blocks");
    status = pool == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory for threads")
                          : vt_unit_new(&args, &unit, err);
    vt_progress_end(&progress);
    if (status == VT_OK && fn != NULL) {
        status = fn(ctx, unit, err);
    }
    vt_pool_free(pool);
    vt_unit_free(unit);
    return status;
}

int vt_stopped_has_custody(struct vt_chain *chain)
{
    uint64_t height;
    struct vt_state *state = vt_chain_state(chain, &height);
    int result = 0;

    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        result |= vt_cli_extensions[i]->has_custody != NULL &&
                  vt_cli_extensions[i]->has_custody(state);
    }
    vt_state_unref(state);
    return result;
}

/* ---- replacing stores ---------------------------------------------------- */

vt_status vt_move_durably(const char *from, const char *to, struct vt_err *err)
{
    return rename(from, to) == 0 && vt_parent_sync(to) == 0 &&
                   vt_parent_sync(from) == 0
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s cannot be moved: %s", from,
                            strerror(errno));
}

/* An action on each entry of a folder that matches. */
struct matches {
    struct vt_stopped_chain *chain;
    const char *pattern;
    vt_status (*act)(struct vt_stopped_chain *chain, const char *name,
                     struct vt_err *err); /* NULL: they are counted */
    struct vt_err *err;
    vt_status status;
    size_t count;
};

static void visit(void *ctx, const char *name)
{
    struct matches *m = ctx;

    if (m->status == VT_OK && fnmatch(m->pattern, name, 0) == 0) {
        m->count++;
        m->status = m->act == NULL ? VT_OK : m->act(m->chain, name, m->err);
    }
}

static vt_status each_match(const char *dir, struct matches *m)
{
    const int error = vt_dir_each(dir, "", visit, m);

    return error == 0
               ? m->status
               : vt_err_set(m->err, VT_E_IO, "%s: %s", dir, strerror(error));
}

int vt_stopped_has(const struct vt_stopped_chain *chain, const char *pattern)
{
    struct matches m = {.pattern = pattern};

    (void)each_match(chain->dir, &m);
    return m.count > 0;
}

vt_status vt_stopped_stage(const struct vt_stopped_chain *chain,
                           struct vt_err *err)
{
    vt_dir_remove(chain->staging);
    if (vt_dir_make(chain->dir, err) != VT_OK) {
        return VT_E_IO;
    }
    return vt_parent_sync(chain->dir) == 0 && mkdir(chain->staging, 0700) == 0
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s: %s", chain->staging,
                            strerror(errno));
}

static vt_status move_entry(const char *from_dir, const char *to_dir,
                            const char *name, struct vt_err *err)
{
    char from[PATH_MAX];
    char to[PATH_MAX];

    (void)snprintf(from, sizeof from, "%.3990s/%.100s", from_dir, name);
    (void)snprintf(to, sizeof to, "%.3990s/%.100s", to_dir, name);
    return vt_move_durably(from, to, err);
}

static vt_status set_aside(struct vt_stopped_chain *chain, const char *name,
                           struct vt_err *err)
{
    char path[PATH_MAX];

    for (unsigned n = 1; chain->replaced[0] == '\0'; n++) {
        (void)snprintf(path, sizeof path, "%.3960s/replaced-%u", chain->dir, n);
        if (mkdir(path, 0700) == 0 && vt_parent_sync(path) == 0) {
            memcpy(chain->replaced, path, sizeof path);
        } else if (errno != EEXIST) {
            return vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(errno));
        }
    }
    return move_entry(chain->dir, chain->replaced, name, err);
}

vt_status vt_stopped_set_aside(struct vt_stopped_chain *chain,
                               const char *pattern, struct vt_err *err)
{
    struct matches m = {
        .chain = chain, .pattern = pattern, .act = set_aside, .err = err};

    return each_match(chain->dir, &m);
}

static vt_status install(struct vt_stopped_chain *chain, const char *name,
                         struct vt_err *err)
{
    const vt_status status = vt_stopped_set_aside(chain, name, err);

    return status == VT_OK ? move_entry(chain->staging, chain->dir, name, err)
                           : status;
}

vt_status vt_stopped_install(struct vt_stopped_chain *chain, struct vt_err *err)
{
    struct matches m = {.chain = chain,
                        .pattern = VT_STATE_FOLDERS,
                        .act = install,
                        .err = err};
    const vt_status status = each_match(chain->staging, &m);

    m.pattern = VT_LOG_FOLDERS;
    return status == VT_OK ? each_match(chain->staging, &m) : status;
}
