/* SPDX-License-Identifier: Apache-2.0
 *
 * registry.c - where plugins are looked for, and which are loaded.
 */
#include "config.h"

#include "plugin/registry.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "plugin/crash.h"
#include "plugin/loader.h"
#include "plugin/search.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DIRS_MAX 3u
#define FILES_MAX 256u

/* Modules of the whole process: a file is mapped once and never unmapped. */
struct loaded {
    struct loaded *next;
    struct vt_module module;
    char stem[VT_STEM_MAX + 1];
    char file[PATH_MAX];
    int validate;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct loaded *all;
static struct loaded *noted; /* what other processes run for this one */
static const struct vt_builtin *builtins;

struct vt_registry {
    struct vt_registry_policy policy;
    char path[PATH_MAX], cache[PATH_MAX], native[PATH_MAX], records[PATH_MAX];
    const char *dirs[DIRS_MAX];
    size_t dir_count;
};

const char *vt_plugin_kind_name(enum vt_plugin_kind kind)
{
    static const char *const names[VT_KIND_COUNT] = {
        "consensus",  "storage", "signature", "engine",
        "settlement", "service", "signer"};

    return kind < VT_KIND_COUNT ? names[kind] : "unknown";
}

void vt_registry_set_builtins(const struct vt_builtin *list)
{
    builtins = list;
}

vt_status vt_registry_new(const struct vt_registry_policy *policy,
                          struct vt_registry **out, struct vt_err *err)
{
    struct vt_registry *r = vt_alloc(sizeof *r);
    const char *env;

    *out = NULL;
    if (r == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the registry");
    }
    if (policy->signature == 2 &&
        (policy->cache_dir == NULL || policy->cache_dir[0] == '\0')) {
        vt_free(r);
        return vt_err_set(err, VT_E_INVALID,
                          "[plugins] signature = enforce needs cache = on: "
                          "else a file could change after it was checked");
    }
    r->policy = *policy;
    if (policy->path != NULL && policy->path[0] != '\0') {
        if (policy->path[0] != '/' || strlen(policy->path) >= sizeof r->path) {
            vt_free(r);
            return vt_err_set(err, VT_E_INVALID,
                              "plugin path %s: give an absolute path",
                              policy->path);
        }
        (void)snprintf(r->path, sizeof r->path, "%s", policy->path);
        r->dirs[r->dir_count++] = r->path;
    }
    if (policy->cache_dir != NULL) {
        (void)snprintf(r->cache, sizeof r->cache, "%s", policy->cache_dir);
        r->policy.cache_dir = r->cache;
    }
    /* Generated code has no signature. */
    if (policy->native_dir != NULL && policy->signature != 2) {
        (void)snprintf(r->native, sizeof r->native, "%s", policy->native_dir);
    }
    r->policy.native_dir = r->native[0] == '\0' ? NULL : r->native;
    env = secure_getenv("VT_PLUGIN_PATH");
    if (env != NULL && env[0] == '/' && strcmp(env, r->path) != 0) {
        r->dirs[r->dir_count++] = env;
    }
    r->dirs[r->dir_count++] = VT_PLUGINDIR;
    *out = r;
    return VT_OK;
}

void vt_registry_free(struct vt_registry *registry)
{
    vt_free(registry);
}

const char *vt_registry_native_dir(const struct vt_registry *registry)
{
    return registry->policy.native_dir;
}

int vt_module_offers(const struct vt_module *m, enum vt_plugin_kind kind)
{
    const void *const tables[VT_KIND_COUNT] = {
        [VT_KIND_CONSENSUS] = m->consensus,
        [VT_KIND_STORAGE] = m->storage,
        [VT_KIND_SIGNATURE] = m->signature,
        [VT_KIND_ENGINE] = m->engine,
        [VT_KIND_SETTLEMENT] =
            m->settlement != NULL ? (const void *)m->settlement : m->adapter,
        [VT_KIND_SERVICE] = m->service,
        [VT_KIND_SIGNER] = m->signer};

    return (kind < VT_KIND_COUNT && tables[kind] != NULL) ||
           (kind == VT_KIND_ENGINE && m->vm != NULL);
}

vt_status vt_module_check_anchors(const struct vt_module *module,
                                  struct vt_err *err)
{
    return module->settlement != NULL
               ? VT_OK
               : vt_err_set(err, VT_E_UNSUPPORTED,
                            "plugin %s has no anchors, only deposits and "
                            "withdrawals: remove it from [settlements] and run "
                            "it with `vtchain settlement operate`",
                            module->stem);
}

enum vt_plugin_kind vt_module_kind(const struct vt_module *module)
{
    enum vt_plugin_kind kind = VT_KIND_CONSENSUS;

    while (kind < VT_KIND_SIGNER && !vt_module_offers(module, kind)) {
        kind++;
    }
    return kind;
}

static vt_status run_self_test(const struct vt_module *m, struct vt_err *err)
{
    struct vt_host_args args = {
        .module = m, .host_name = "self test", .chain_name = "self-test"};
    const struct vt_host *host;
    vt_status status;

    if (m->desc.self_test == NULL) {
        return VT_OK;
    }
    args.kind = vt_module_kind(m);
    host = vt_host_new(&args);
    if (host == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a self test");
    }
    status = m->desc.self_test(host, err);
    vt_host_free(host);
    if (status != VT_OK) {
        char why[160];

        (void)snprintf(why, sizeof why, "%s",
                       err != NULL && err->text[0] != '\0'
                           ? err->text
                           : vt_status_text(status));
        return vt_refuse(err, status, m->file, "self test",
                         "%s: install a matching release", why);
    }
    return VT_OK;
}

/* known has the hash and the origin of a file; NULL: there is none. */
static vt_status adopt(struct vt_registry *r, const struct vt_plugin *raw,
                       const char *stem, const char *file, int bounded,
                       const struct vt_module *known,
                       const struct vt_module **out, struct vt_err *err)
{
    struct loaded *item = vt_alloc(sizeof *item);
    vt_status status;

    if (item == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", file);
    }
    (void)snprintf(item->stem, sizeof item->stem, "%s", stem);
    (void)snprintf(item->file, sizeof item->file, "%s", file);
    item->module.stem = item->stem;
    item->module.file = item->file;
    item->module.is_builtin = known == NULL;
    item->module.origin.kind = VT_ORIGIN_BUILTIN;
    item->validate = (int)r->policy.validate;
    if (known != NULL) {
        memcpy(item->module.sha256, known->sha256, 32);
        item->module.origin = known->origin;
        vt_crash_note(stem, raw);
    }
    status = vt_descriptor_read(raw, stem, file, bounded, &item->module, err);
    if (status == VT_OK) {
        status = vt_module_agrees(&item->module, err);
        if (status == VT_OK) {
            status = run_self_test(&item->module, err);
        }
        if (status != VT_OK) {
            vt_descriptor_drop(&item->module);
        }
    }
    if (status != VT_OK) {
        vt_free(item);
        return status;
    }
    if (item->validate) {
        vt_validate_module(&item->module);
    }
    item->next = all;
    all = item;
    *out = &item->module;
    return VT_OK;
}

/* A registry that asks for publishers cannot use what another one has loaded
 * without asking, as `vtchain config check` does before its trial start. */
static const struct vt_module *find_loaded(const struct vt_registry *r,
                                           const char *file, const char *stem)
{
    for (struct loaded *item = all; item != NULL; item = item->next) {
        if (strcmp(item->file, file) == 0 && strcmp(item->stem, stem) == 0 &&
            item->validate == (int)r->policy.validate &&
            (item->module.origin.kind != VT_ORIGIN_UNASKED ||
             r->policy.vouchers.check == NULL)) {
            return &item->module;
        }
    }
    return NULL;
}

/* It stays for the chains that run with it, but no other one gets it. */
static vt_status still_good(const struct vt_registry *r,
                            const struct vt_module **module, struct vt_err *err)
{
    vt_status status = vt_policy_standing(&r->policy, *module, err);

    if (status != VT_OK) {
        *module = NULL;
    }
    return status;
}

static vt_status load_path(struct vt_registry *r, const char *path,
                           const struct vt_module **out, struct vt_err *err)
{
    char stem[VT_STEM_MAX + 1];
    const struct vt_plugin *raw = NULL;
    struct vt_module known = {.file = path};
    char *copy = NULL;
    vt_status status;

    if (!vt_stem_of_path(path, stem)) {
        return vt_refuse(err, VT_E_INVALID, path, "find",
                         "a plugin file is called NAME.so, with a NAME of a-z, "
                         "0-9 and _: rename it");
    }
    *out = find_loaded(r, path, stem);
    if (*out != NULL) {
        return r->policy.signature == 2 ? still_good(r, out, err) : VT_OK;
    }
    status = vt_file_check(&r->policy, path, err);
    if (status == VT_OK) {
        status = vt_file_copy(&r->policy, path, stem, &copy, &known, err);
    }
    if (status == VT_OK) {
        status = vt_file_open(copy, path, stem, &raw, err);
    }
    if (status == VT_OK) {
        status = adopt(r, raw, stem, path, 1, &known, out, err);
    }
    vt_free(copy);
    return status;
}

static const struct vt_plugin *find_builtin(const char *stem)
{
    char symbol[VT_STEM_MAX + 32];

    (void)snprintf(symbol, sizeof symbol, "%s_LTX_vt_plugin_v1", stem);
    for (const struct vt_builtin *b = builtins; b != NULL && b->name != NULL;
         b++) {
        if (strcmp(b->name, symbol) == 0) {
            return b->address;
        }
    }
    return NULL;
}

#define FOUND_MAX (PATH_MAX + VT_STEM_MAX + 8u)

static vt_status search_dirs(const struct vt_registry *r, const char *stem,
                             char path[FOUND_MAX], struct vt_err *err)
{
    char nearest[VT_PLUGIN_NAME_SIZE];
    char dirs[160] = "";

    for (size_t i = 0; i < r->dir_count; i++) {
        size_t used = strlen(dirs);

        (void)snprintf(path, FOUND_MAX, "%s/%s.so", r->dirs[i], stem);
        if (access(path, F_OK) == 0) {
            return VT_OK;
        }
        (void)snprintf(dirs + used, sizeof dirs - used, "%s%s",
                       used == 0 ? "" : ", ", r->dirs[i]);
    }
    vt_registry_suggest(r, stem, nearest);
    return vt_err_set(
        err, VT_E_NOTFOUND,
        "plugin %s: find: no %s.so in %s: %s%s%sinstall it or set "
        "[plugins] path",
        stem, stem, dirs, nearest[0] == '\0' ? "" : "did you mean '", nearest,
        nearest[0] == '\0' ? "" : "'? Otherwise ");
}

static vt_status check_stem(const char *stem, struct vt_err *err)
{
    return vt_stem_valid(stem)
               ? VT_OK
               : vt_err_set(
                     err, VT_E_INVALID,
                     "plugin %.40s: find: give a plugin name of a-z, "
                     "0-9 and _, or an installed plugin's id, not a file",
                     stem);
}

static vt_status load_stem(struct vt_registry *r, const char *stem,
                           const struct vt_module **out, struct vt_err *err)
{
    const struct vt_plugin *raw = NULL;
    char path[FOUND_MAX];
    vt_status status = check_stem(stem, err);

    if (status != VT_OK) {
        return status;
    }
    *out = find_loaded(r, "built in", stem);
    if (*out != NULL) {
        return VT_OK;
    }
    raw = find_builtin(stem);
    if (raw != NULL) {
        return adopt(r, raw, stem, "built in", 1, NULL, out, err);
    }
    status = search_dirs(r, stem, path, err);
    return status == VT_OK ? load_path(r, path, out, err) : status;
}

static vt_status find_file(struct vt_registry *r, const char *stem,
                           struct vt_plugin_file *out, struct vt_err *err)
{
    struct vt_module known = {.file = stem};
    char path[FOUND_MAX];
    char *copy = NULL;
    vt_status status = search_dirs(r, stem, path, err);

    if (status == VT_OK) {
        status = vt_file_check(&r->policy, path, err);
    }
    if (status == VT_OK) {
        status = vt_file_copy(&r->policy, path, stem, &copy, &known, err);
    }
    if (status == VT_OK) {
        (void)snprintf(out->path, sizeof out->path, "%s", copy);
        (void)snprintf(out->shown, sizeof out->shown, "%s", path);
        memcpy(out->sha256, known.sha256, sizeof out->sha256);
        out->origin = known.origin;
    }
    vt_free(copy);
    return status;
}

vt_status vt_registry_find(struct vt_registry *registry, const char *stem,
                           struct vt_plugin_file *out, struct vt_err *err)
{
    vt_status status = check_stem(stem, err);

    memset(out, 0, sizeof *out);
    out->validate = registry->policy.validate;
    if (status == VT_OK && find_builtin(stem) != NULL) {
        (void)snprintf(out->shown, sizeof out->shown, "built in");
        out->origin.kind = VT_ORIGIN_BUILTIN;
        return VT_OK;
    }
    if (status == VT_OK) {
        (void)pthread_mutex_lock(&lock);
        status = find_file(registry, stem, out, err);
        (void)pthread_mutex_unlock(&lock);
    }
    return status;
}

vt_status vt_registry_load(struct vt_registry *registry, const char *stem,
                           enum vt_plugin_kind kind,
                           const struct vt_module **out, struct vt_err *err)
{
    char name[VT_PLUGIN_NAME_SIZE];
    vt_status status;

    *out = NULL;
    stem = vt_registry_name(registry, stem, name);
    (void)pthread_mutex_lock(&lock);
    status = load_stem(registry, stem, out, err);
    (void)pthread_mutex_unlock(&lock);
    if (status == VT_OK && !vt_module_offers(*out, kind)) {
        status = vt_err_set(err, VT_E_UNSUPPORTED,
                            "%s: interfaces: plugin %s offers no %s: name "
                            "another plugin",
                            (*out)->file, stem, vt_plugin_kind_name(kind));
        *out = NULL;
    }
    return status;
}

vt_status vt_registry_load_file(struct vt_registry *registry, const char *path,
                                const struct vt_module **out,
                                struct vt_err *err)
{
    char real[PATH_MAX];
    vt_status status;

    *out = NULL;
    if (realpath(path, real) == NULL) {
        return vt_refuse(err, VT_E_NOTFOUND, path, "find", "%s",
                         strerror(errno));
    }
    (void)pthread_mutex_lock(&lock);
    status = load_path(registry, real, out, err);
    (void)pthread_mutex_unlock(&lock);
    return status;
}

vt_status vt_registry_inspect(const struct vt_registry *registry,
                              const char *path, struct vt_module *out,
                              struct vt_err *err)
{
    struct vt_registry_policy policy = registry->policy;
    char stem[VT_STEM_MAX + 1];
    char real[PATH_MAX];
    char *copy = NULL;
    vt_status status;

    memset(out, 0, sizeof *out);
    out->file = path;
    if (realpath(path, real) == NULL || !vt_stem_of_path(real, stem)) {
        return vt_refuse(err, VT_E_NOTFOUND, path, "find",
                         "not a plugin file NAME.so");
    }
    policy.cache_dir = NULL;
    status = vt_file_check(&policy, real, err);
    if (status == VT_OK) {
        status = vt_file_copy(&policy, real, stem, &copy, out, err);
    }
    vt_free(copy);
    return status == VT_OK ? vt_policy_standing(&policy, out, err) : status;
}

vt_status vt_registry_add(struct vt_registry *registry,
                          const struct vt_plugin *desc,
                          const struct vt_module **out, struct vt_err *err)
{
    vt_status status;

    *out = NULL;
    (void)pthread_mutex_lock(&lock);
    status = adopt(registry, desc, desc->name, "built in", 0, NULL, out, err);
    (void)pthread_mutex_unlock(&lock);
    return status;
}

vt_status vt_module_standing(const struct vt_registry *registry,
                             const struct vt_module *module, struct vt_err *err)
{
    return vt_policy_standing(&registry->policy, module, err);
}

static int is_noted(const struct vt_module *module)
{
    const struct loaded *item = noted;

    while (item != NULL && (strcmp(item->file, module->file) != 0 ||
                            memcmp(item->module.sha256, module->sha256,
                                   sizeof module->sha256) != 0)) {
        item = item->next;
    }
    return item != NULL;
}

/* A copy: the module goes with the engine that used it. */
static struct loaded *copy_of(const struct vt_module *module)
{
    struct loaded *item = vt_alloc(sizeof *item);

    if (item == NULL) {
        return NULL;
    }
    (void)snprintf(item->stem, sizeof item->stem, "%s", module->stem);
    (void)snprintf(item->file, sizeof item->file, "%s", module->file);
    item->module.stem = item->stem;
    item->module.file = item->file;
    item->module.is_builtin = module->is_builtin;
    item->module.origin = module->origin;
    memcpy(item->module.sha256, module->sha256, sizeof module->sha256);
    item->module.desc.protocol = module->desc.protocol;
    item->module.desc.id = vt_strdup(module->desc.id);
    item->module.desc.version = vt_strdup(module->desc.version);
    if (item->module.desc.id == NULL || item->module.desc.version == NULL) {
        vt_free((void *)(uintptr_t)item->module.desc.id);
        vt_free((void *)(uintptr_t)item->module.desc.version);
        vt_free(item);
        return NULL;
    }
    return item;
}

vt_status vt_registry_note(const struct vt_module *module)
{
    struct loaded *item;
    vt_status status = VT_OK;

    (void)pthread_mutex_lock(&lock);
    if (!is_noted(module)) {
        item = copy_of(module);
        if (item == NULL) {
            status = VT_E_NOMEM;
        } else {
            item->next = noted;
            noted = item;
        }
    }
    (void)pthread_mutex_unlock(&lock);
    return status;
}

void vt_registry_each(void (*fn)(void *ctx, const struct vt_module *module),
                      void *ctx)
{
    const struct loaded *lists[2];

    (void)pthread_mutex_lock(&lock);
    lists[0] = all;
    lists[1] = noted;
    (void)pthread_mutex_unlock(&lock);
    for (size_t i = 0; i < 2; i++) {
        for (const struct loaded *item = lists[i]; item != NULL;
             item = item->next) { /* none ever goes */
            fn(ctx, &item->module);
        }
    }
}

static int by_name(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static size_t read_dir(const char *dir, char *names[FILES_MAX])
{
    DIR *d = opendir(dir);
    struct dirent *entry;
    size_t count = 0;

    while (d != NULL && (entry = readdir(d)) != NULL && count < FILES_MAX) {
        size_t len = strlen(entry->d_name);

        if (len > 3 && strcmp(entry->d_name + len - 3, ".so") == 0) {
            names[count] = vt_strdup(entry->d_name);
            count += names[count] != NULL;
        }
    }
    if (d != NULL) {
        (void)closedir(d);
    }
    qsort(names, count, sizeof names[0], by_name);
    return count;
}

void vt_registry_walk(const struct vt_registry *registry,
                      vt_registry_walk_fn fn, void *ctx)
{
    char stem[VT_STEM_MAX + 1];

    for (const struct vt_builtin *b = builtins; b != NULL && b->name != NULL;
         b++) {
        (void)snprintf(stem, sizeof stem, "%.*s",
                       (int)(strstr(b->name, "_LTX_") - b->name), b->name);
        fn(ctx, stem, nullptr, b->address);
    }
    for (size_t i = 0; i < registry->dir_count; i++) {
        char *names[FILES_MAX];
        size_t count = read_dir(registry->dirs[i], names);

        for (size_t k = 0; k < count; k++) {
            char path[2 * PATH_MAX];

            (void)snprintf(path, sizeof path, "%s/%s", registry->dirs[i],
                           names[k]);
            names[k][strlen(names[k]) - strlen(".so")] = '\0';
            fn(ctx, names[k], path, nullptr);
            vt_free(names[k]);
        }
    }
}

struct listing {
    struct vt_registry *registry;
    vt_registry_list_fn fn;
    void *ctx;
    bool is_ended;
};

static void list_one(void *ctx, const char *name, const char *path,
                     const struct vt_plugin *)
{
    struct listing *l = ctx;
    struct vt_err why = VT_ERR_INIT;
    const struct vt_module *module = NULL;

    if (l->is_ended) {
        return;
    }
    (void)pthread_mutex_lock(&lock);
    (void)(path == nullptr ? load_stem(l->registry, name, &module, &why)
                           : load_path(l->registry, path, &module, &why));
    (void)pthread_mutex_unlock(&lock);
    l->is_ended =
        l->fn(l->ctx, path == nullptr ? "built in" : path, module, &why) != 0;
}

vt_status vt_registry_list(struct vt_registry *registry, vt_registry_list_fn fn,
                           void *ctx, struct vt_err *)
{
    vt_registry_walk(registry, list_one,
                     &(struct listing){registry, fn, ctx, false});
    return VT_OK;
}

void vt_registry_set_records(struct vt_registry *registry, const char *dir)
{
    (void)snprintf(registry->records, sizeof registry->records, "%s", dir);
}

const char *vt_registry_folder(const struct vt_registry *registry, size_t index)
{
    if (index > registry->dir_count) {
        return nullptr;
    }
    return index == 0 ? registry->records : registry->dirs[index - 1];
}

vt_status vt_registry_find_record(const struct vt_registry *registry,
                                  const char *name, char *path, size_t size,
                                  struct vt_err *err)
{
    for (size_t i = 0; i <= registry->dir_count; i++) {
        const char *dir = vt_registry_folder(registry, i);

        (void)snprintf(path, size, "%s/%s", dir, name);
        if (dir[0] != '\0' && access(path, F_OK) == 0) {
            return vt_file_check(&registry->policy, path, err);
        }
    }
    return VT_E_NOTFOUND;
}
