/* SPDX-License-Identifier: Apache-2.0
 *
 * hosted_files.c - see hosted_files.h.
 */
#include "node/hosted_files.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "chain/setup.h"
#include "config/chain_config.h"
#include "config/ini.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"
#include "node/hosted_settings.h"
#include "node/unit.h"
#include "plugin/fault_model.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#define PATH_LEN 4096u
#define INI_MAX (VT_SUBCHAIN_INI_MAX + 1024u)
#define CHAIN_FILES 10u  /* that a chain with the default stores keeps open */
#define OTHER_FILES 128u /* for peers, clients and the node itself */

vt_status vt_hosted_open(const struct vt_node_config *config,
                         struct vt_hosted_files *out, struct vt_err *err)
{
    out->config = config;
    (void)snprintf(out->dir, sizeof out->dir, "%.3800s/subchains",
                   config->data_dir);
    return vt_dir_make(out->dir, err);
}

static const char *path_of(const struct vt_hosted_files *files,
                           const char *name, const char *end,
                           char out[PATH_LEN])
{
    (void)snprintf(out, PATH_LEN, "%s/%.40s.%s", files->dir, name, end);
    return out;
}

int vt_hosted_runs(const struct vt_hosted_files *files, const char *name,
                   char out_parent[33])
{
    struct vt_chain_config *config = NULL;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_LEN];

    out_parent[0] = '\0';
    if (access(path_of(files, name, "ini", path), F_OK) != 0) {
        return 0;
    }
    if (vt_chain_config_load(path, &config, &err) == VT_OK) {
        (void)snprintf(out_parent, 33, "%s", config->parent);
        vt_chain_config_free(config);
    }
    return 1;
}

int vt_hosted_is_left(const struct vt_hosted_files *files, const char *name)
{
    char path[PATH_LEN];

    return access(path_of(files, name, "left", path), F_OK) == 0;
}

/* ---- the list ------------------------------------------------------------ */

static int is_ini(const struct dirent *entry)
{
    size_t len = strlen(entry->d_name);

    return len > 4 && strcmp(entry->d_name + len - 4, ".ini") == 0 &&
           vt_chain_name_is_good(
               vt_view_of((const uint8_t *)entry->d_name, len - 4));
}

static int fill_entry(const struct vt_hosted_files *files, const char *name,
                      struct vt_chain_entry *out)
{
    char path[PATH_LEN];

    out->name = vt_strdup(name);
    out->path = vt_strdup(path_of(files, name, "ini", path));
    if (out->name == NULL || out->path == NULL) {
        vt_hosted_entry_fini(out);
        return 0;
    }
    return 1;
}

void vt_hosted_entry_fini(struct vt_chain_entry *entry)
{
    vt_free(entry->name);
    vt_free(entry->path);
    memset(entry, 0, sizeof *entry);
}

size_t vt_hosted_list(const struct vt_hosted_files *files,
                      struct vt_chain_entry *out, size_t max)
{
    struct dirent **found = NULL;
    int count = scandir(files->dir, &found, is_ini, alphasort);
    size_t filled = 0;

    for (int i = 0; i < count; i++) {
        found[i]->d_name[strlen(found[i]->d_name) - 4] = '\0';
        if (filled < max) {
            filled += (size_t)fill_entry(files, found[i]->d_name, &out[filled]);
        }
        free(found[i]); /* discouraged: scandir's */
    }
    free(found); /* discouraged: scandir's */
    return filled;
}

/* ---- open files ---------------------------------------------------------- */

static rlim_t files_of(const struct vt_node_config *config, size_t subchains)
{
    return (config->chain_count + subchains) * CHAIN_FILES + OTHER_FILES;
}

/* Clients may take half of the limit, and a busy chain opens more files. */
void vt_hosted_raise_file_limit(const struct vt_node_config *config)
{
    const rlim_t wanted = 2 * files_of(config, config->subchains_max);
    struct rlimit limit;

    if (getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < wanted) {
        limit.rlim_cur = wanted < limit.rlim_max ? wanted : limit.rlim_max;
        (void)setrlimit(RLIMIT_NOFILE, &limit);
    }
}

vt_status vt_hosted_check_files(const struct vt_node_config *config,
                                size_t count, struct vt_err *err)
{
    struct rlimit limit;

    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 ||
        limit.rlim_cur >= files_of(config, count)) {
        return VT_OK;
    }
    return vt_err_set(
        err, VT_E_LIMIT,
        "the limit of %" PRIu64 " open files is too low for %zu subchains: "
        "raise it to %" PRIu64 " (`ulimit -n`, or LimitNOFILE) and restart "
        "the node",
        (uint64_t)limit.rlim_cur, count,
        (uint64_t)(2 * files_of(config, count > config->subchains_max
                                            ? count
                                            : config->subchains_max)));
}

/* ---- one more ------------------------------------------------------------ */

static vt_status check_count(const struct vt_hosted_files *files,
                             struct vt_err *err)
{
    struct vt_chain_entry entries[VT_CHAINS_MAX];
    size_t count = vt_hosted_list(files, entries, VT_CHAINS_MAX);

    for (size_t i = 0; i < count; i++) {
        vt_hosted_entry_fini(&entries[i]);
    }
    if (count >= files->config->subchains_max) {
        return vt_err_set(err, VT_E_LIMIT,
                          "there are %zu already: leave one, or raise "
                          "[subchains] max in the node's INI",
                          count);
    }
    return vt_hosted_check_files(files->config, count + 1, err);
}

/* What everybody needs of the INI, and limits of our own. */
static vt_status make_text(const struct vt_hosted_files *files,
                           const struct vt_hosted_ask *ask, struct vt_buf *out,
                           struct vt_err *err)
{
    vt_status status = vt_chain_config_shared(
        ask->name, (const char *)ask->ini.ptr, ask->ini.len, out, err);

    /* The bound on the owner's part does not apply to the node's settings. */
    out->max += VT_INI_FILE_MAX;
    return status == VT_OK ? vt_hosted_settings_put(files->config, out)
                           : status;
}

/* Does the INI make the chain that is registered? */
static vt_status check_setup(const struct vt_hosted_ask *ask,
                             const struct vt_setup *setup, struct vt_err *err)
{
    struct vt_hash chain;
    struct vt_hash params;
    vt_status status = vt_setup_id(setup, &chain, &params, err);

    if (status != VT_OK) {
        return status;
    }
    if (strcmp(setup->config->name, ask->name) != 0 ||
        strcmp(setup->config->parent, ask->parent) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "its INI is of chain %s below '%s', not of %s below "
                          "%s",
                          setup->config->name, setup->config->parent, ask->name,
                          ask->parent);
    }
    if (!vt_hash_eq(&chain, ask->chain) || !vt_hash_eq(&params, ask->params)) {
        return vt_err_set(err, VT_E_INVALID,
                          "its INI makes another chain than the one that is "
                          "registered: ask its owner, or look for another "
                          "release of its plugins");
    }
    if (ask->registration != NULL &&
        !vt_registration_is_genuine(
            ask->parent_state, ask->registration, setup->config,
            (uint8_t)vt_attestation_quorum(setup->parts->consensus))) {
        return vt_err_set(
            err, VT_E_INVALID,
            "its registration names other validators, weights or another "
            "quorum than its genesis file, so others could take its funds; its "
            "owner must register a new subchain with `vtchain chain create`");
    }
    return VT_OK;
}

static vt_status try_text(const struct vt_hosted_ask *ask,
                          const struct vt_buf *text, struct vt_err *err)
{
    struct vt_setup_args args = {.config_path = ask->name,
                                 .config_text = vt_buf_view(text),
                                 .host_name = ask->host_name,
                                 .registry = ask->registry,
                                 .mono_ns = vt_clock_host_mono_ns,
                                 .wall_ms = vt_clock_host_wall_ms};
    struct vt_setup *setup = NULL;
    vt_status status = vt_setup_new(&args, &setup, err);

    if (status == VT_OK) {
        status = check_setup(ask, setup, err);
    }
    vt_setup_free(setup);
    return status;
}

vt_status vt_hosted_install(const struct vt_hosted_files *files,
                            const struct vt_hosted_ask *ask,
                            struct vt_chain_entry *out, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(INI_MAX);
    char path[PATH_LEN];
    vt_status status = check_count(files, err);

    if (status == VT_OK && ask->ini.len == 0) {
        status = vt_err_set(err, VT_E_NOTFOUND,
                            "it is registered without its INI: ask its owner "
                            "for it and `vtchain chain join %s --genesis FILE`",
                            ask->name);
    }
    if (status == VT_OK) {
        status = make_text(files, ask, &text, err);
    }
    if (status == VT_OK) {
        status = try_text(ask, &text, err);
    }
    if (status == VT_OK) {
        status = vt_file_replace(path_of(files, ask->name, "ini", path), &text,
                                 0600, err);
    }
    if (status == VT_OK) {
        (void)unlink(path_of(files, ask->name, "left", path));
        status = fill_entry(files, ask->name, out) ? VT_OK : VT_E_NOMEM;
    }
    vt_buf_fini(&text);
    return status;
}

void vt_hosted_remove(const struct vt_hosted_files *files, const char *name,
                      int is_left)
{
    char path[PATH_LEN];

    (void)unlink(path_of(files, name, "ini", path));
    if (is_left) {
        (void)vt_file_create(path_of(files, name, "left", path),
                             vt_view_of(NULL, 0), 0600);
    }
}
