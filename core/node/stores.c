/* SPDX-License-Identifier: Apache-2.0
 *
 * stores.c - see stores.h.
 */
#include "node/stores.h"

#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "node/disk.h"
#include "node/overlay.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define CHANGES_PLUGIN "segment"
#define CHANGES_FOLDER "%s.changes"

const char *vt_store_plugin(const struct vt_chain_config *config,
                            uint32_t index)
{
    const char *own = index == VT_STORE_LOG
                          ? config->log_storage
                          : config->ledger_storage[index - VT_STORE_LEDGER];

    return own[0] == '\0' ? config->storage : own;
}

const char *vt_store_name(const struct vt_chain_config *config, uint32_t index,
                          char out[VT_STORE_NAME_SIZE])
{
    (void)snprintf(out, VT_STORE_NAME_SIZE, "%s-%.60s",
                   index == VT_STORE_LOG ? "log" : "state",
                   vt_store_plugin(config, index));
    return out;
}

/* A log in memory leaves an empty folder. */
static int is_other_log(DIR *parent, const char *name)
{
    const int fd =
        strncmp(name, "log-", 4) == 0
            ? openat(dirfd(parent), name, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
            : -1;
    DIR *dir = fd < 0 ? NULL : fdopendir(fd);
    unsigned entries = 0;

    if (dir == NULL) {
        return 0;
    }
    while (entries < 3 && readdir(dir) != NULL) {
        entries++;
    }
    (void)closedir(dir);
    return entries > 2; /* besides . and .. */
}

int vt_stores_have_log(const struct vt_chain_config *config, const char *dir)
{
    char name[VT_STORE_NAME_SIZE];
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%.3900s/%s", dir,
                   vt_store_name(config, VT_STORE_LOG, name));
    return access(path, F_OK) == 0;
}

vt_status vt_stores_check_log(const struct vt_chain_config *config,
                              const char *dir, struct vt_err *err)
{
    DIR *folder = vt_stores_have_log(config, dir) ? NULL : opendir(dir);
    const struct dirent *entry;
    vt_status status = VT_OK;

    if (folder == NULL) {
        return VT_OK;
    }
    while (status == VT_OK && (entry = readdir(folder)) != NULL) {
        if (is_other_log(folder, entry->d_name)) {
            status = vt_err_set(
                err, VT_E_STATE,
                "chain %s: log_storage is %s, but the blocks are in the folder "
                "%s; set it back and use `vtchain db migrate`, or move that "
                "folder away to give them up",
                config->name, vt_store_plugin(config, VT_STORE_LOG),
                entry->d_name);
        }
    }
    (void)closedir(folder);
    return status;
}

/* Options and hosts outlive a reopen. */
static vt_status load_plugin(const struct vt_stores *stores, const char *stem,
                             struct vt_open_store *s, struct vt_err *err)
{
    const struct vt_setup *setup = stores->setup;
    const struct vt_parts_args *parts = &setup->parts_args;
    vt_status status = vt_registry_load(parts->registry, stem, VT_KIND_STORAGE,
                                        &s->module, err);

    if (status == VT_OK && !setup->defers_pins && s != &stores->changes) {
        status = vt_setup_permits(setup->config, s->module, err);
    }
    if (status == VT_OK && s->options == NULL) {
        status = vt_setup_options(setup, VT_KIND_STORAGE, stem, s->module,
                                  &s->options, err);
    }
    if (status == VT_OK && s->host == NULL) {
        const struct vt_host_args args = {.module = s->module,
                                          .kind = VT_KIND_STORAGE,
                                          .host_name = parts->host_name,
                                          .chain_name = setup->config->name,
                                          .schemes = &setup->schemes,
                                          .mono_ns = parts->mono_ns,
                                          .wall_ms = parts->wall_ms,
                                          .is_dry_run = stores->is_dry_run};

        s->host = vt_host_new(&args);
        if (s->host == NULL) {
            status = vt_err_set(err, VT_E_NOMEM, "no memory for a plugin");
        }
    }
    return status;
}

static vt_status open_db(struct vt_open_store *s, const char *dir,
                         struct vt_err *err)
{
    const vt_status status = vt_dir_make(dir, err);
    struct vt_cfg cfg;

    vt_options_cfg(s->options, &cfg);
    s->table = s->module->storage;
    return status == VT_OK ? s->table->open(s->host, &cfg, dir, &s->db, err)
                           : status;
}

/* Any other plugin may keep its data in a server, without saying so. */
static int stays_in_folder(const struct vt_module *module)
{
    return (module->storage->flags & VT_SF_VOLATILE) != 0 ||
           strcmp(module->desc.id, "org.vtchain.segment") == 0 ||
           strcmp(module->desc.id, "org.vtchain.leveldb") == 0;
}

/* Diverts the commits of an open store to a folder beside its own. Closes the
 * store if that fails. */
static vt_status add_overlay(struct vt_stores *stores, struct vt_open_store *s,
                             const char *dir, struct vt_err *err)
{
    struct vt_open_store *changes = &stores->changes;
    struct vt_store overlay = {NULL, NULL};
    char folder[PATH_MAX + 16];
    vt_status status = load_plugin(stores, CHANGES_PLUGIN, changes, err);

    (void)snprintf(folder, sizeof folder, CHANGES_FOLDER, dir);
    changes->db = NULL;
    if (status == VT_OK) {
        status = open_db(changes, folder, err);
    }
    if (status == VT_OK) {
        status = vt_overlay_new((struct vt_store){s->table, s->db},
                                (struct vt_store){changes->table, changes->db},
                                &overlay, err);
    }
    if (status != VT_OK) {
        if (changes->db != NULL) {
            changes->table->close(changes->db);
        }
        s->table->close(s->db);
        (void)vt_err_wrap(err,
                          "a check of %s keeps its writes in a temporary store",
                          s->module->stem);
    }
    s->table = overlay.table;
    s->db = overlay.db;
    return status;
}

/* A damaged state store is kept for whoever wants to look, in place of one that
 * was kept before. */
static vt_status set_aside(const char *chain, const char *dir,
                           struct vt_err *err)
{
    char to[PATH_MAX + 16];

    vt_log("node", VT_LOG_WARN,
           "%s: the state store is damaged and set aside as %s.damaged; it is "
           "rebuilt from the log: %s",
           chain, dir, err->text);
    (void)snprintf(to, sizeof to, CHANGES_FOLDER, dir);
    vt_dir_remove(to);
    (void)snprintf(to, sizeof to, "%s.damaged", dir);
    vt_dir_remove(to);
    return rename(dir, to) == 0
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s: %s", dir, strerror(errno));
}

static void dir_of(const struct vt_stores *stores, uint32_t index,
                   char dir[PATH_MAX])
{
    char name[VT_STORE_NAME_SIZE];

    (void)snprintf(dir, PATH_MAX, "%.3900s/%s", stores->dir,
                   vt_store_name(stores->setup->config, index, name));
}

static vt_status open_store(struct vt_stores *stores, uint32_t index,
                            struct vt_err *err)
{
    const struct vt_chain_config *config = stores->setup->config;
    struct vt_open_store *s = &stores->open[index];
    char dir[PATH_MAX];
    vt_status status =
        load_plugin(stores, vt_store_plugin(config, index), s, err);

    if (status != VT_OK || s->db != NULL) {
        return status;
    }
    dir_of(stores, index, dir);
    status = open_db(s, dir, err);
    if (status == VT_E_CORRUPT && index != VT_STORE_LOG &&
        stores->heals_state) {
        status =
            vt_chain_can_rebuild(&stores->set.at[VT_STORE_LOG])
                ? set_aside(config->name, dir, err)
                : vt_err_wrap(err, "the state store is damaged and the "
                                   "log is pruned: run `vtchain db repair`");
        status = status == VT_OK ? open_db(s, dir, err) : status;
    }
    return status == VT_OK && stores->is_copy && !stays_in_folder(s->module)
               ? add_overlay(stores, s, dir, err)
               : status;
}

vt_status vt_stores_open(struct vt_stores *stores, uint32_t first, uint32_t end,
                         struct vt_err *err)
{
    const struct vt_chain_config *config = stores->setup->config;

    for (uint32_t i = first; i < end; i++) {
        uint32_t same = i == VT_STORE_LOG ? i : VT_STORE_LEDGER;
        vt_status status;

        while (strcmp(vt_store_plugin(config, same),
                      vt_store_plugin(config, i)) != 0) {
            same++;
        }
        status = open_store(stores, same, err);
        if (status != VT_OK) {
            return status;
        }
        stores->set.at[i] =
            (struct vt_store){stores->open[same].table, stores->open[same].db};
    }
    return VT_OK;
}

int vt_stores_discard_damaged(struct vt_stores *stores)
{
    const struct vt_store *log = &stores->set.at[VT_STORE_LOG];
    int has_discarded = 0;

    if (!stores->heals_state || log->db == NULL || !vt_chain_can_rebuild(log)) {
        return 0;
    }
    for (uint32_t i = VT_STORE_LEDGER; i < VT_STORE_COUNT; i++) {
        struct vt_open_store *s = &stores->open[i];
        struct vt_err err = VT_ERR_INIT;
        char dir[PATH_MAX];

        if (s->db != NULL && s->table->verify(s->db, 1, &err) == VT_E_CORRUPT) {
            s->table->close(s->db);
            s->db = NULL;
            dir_of(stores, i, dir);
            has_discarded |=
                set_aside(stores->setup->config->name, dir, &err) == VT_OK;
        }
    }
    return has_discarded;
}

static void close_stores(struct vt_stores *stores, uint32_t kept_flags)
{
    for (uint32_t i = VT_STORE_COUNT; i-- > 0;) {
        struct vt_open_store *s = &stores->open[i];

        if (s->db != NULL && (s->table->flags & kept_flags) == 0) {
            s->table->close(s->db);
            s->db = NULL;
        }
    }
    memset(&stores->set, 0, sizeof stores->set);
}

void vt_stores_close(struct vt_stores *stores)
{
    close_stores(stores, VT_SF_VOLATILE);
}

void vt_stores_fini(struct vt_stores *stores)
{
    close_stores(stores, 0);
    for (uint32_t i = VT_STORE_COUNT; i-- > 0;) {
        vt_options_free(stores->open[i].options);
        vt_host_free(stores->open[i].host);
    }
    vt_options_free(stores->changes.options);
    vt_host_free(stores->changes.host);
    memset(stores->open, 0, sizeof stores->open);
    memset(&stores->changes, 0, sizeof stores->changes);
}
