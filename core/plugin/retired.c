/* SPDX-License-Identifier: Apache-2.0
 *
 * retired.c - see retired.h. The record is JSON, so that operators can compare
 * its blocks with other sources before they trust it.
 */
#include "config.h"

#include "plugin/retired.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "json/json_file.h"
#include "plugin/fault_model.h"
#include "plugin/loader.h"
#include "plugin/search.h"

#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FORMAT 1u
#define RECORD_MAX ((size_t)32 << 20)
#define NAME_SIZE 96u

struct stand_in {
    struct stand_in *next;
    struct vt_module module;
    struct vt_consensus table;
    struct vt_retired retired;
    struct vt_json *record; /* the module's strings point into it */
    struct vt_retired_end *ends;
    struct vt_key *keys;
    struct vt_need *needs;
    char path[PATH_MAX];
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct stand_in *all;

bool vt_plugin_may_retire(const char *id)
{
    static const char ours[] = "org.vtchain.";

    return strncmp(id, ours, strlen(ours)) != 0;
}

static void name_record(const char *stem, const char *chain,
                        char out[NAME_SIZE])
{
    (void)snprintf(out, NAME_SIZE, "%.32s.%.32s." VT_RETIRED, stem, chain);
}

/* ---- writing ------------------------------------------------------------- */

static void put_if_set(struct vt_json_maker *m, const char *key,
                       const char *text)
{
    if (text != nullptr) {
        vt_json_put_text(m, key, text);
    }
}

static void put_plugin(struct vt_json_maker *m, const struct vt_module *module)
{
    const struct vt_consensus *table = module->consensus;
    const struct vt_fault_model model = vt_fault_model_of(table);
    const struct vt_plugin *desc = &module->desc;

    vt_json_put_text(m, "plugin", module->stem);
    vt_json_put_text(m, "id", desc->id);
    vt_json_put_text(m, "version", desc->version);
    vt_json_put_u64(m, "protocol", desc->protocol);
    vt_json_put_u64(m, "finality", table->finality);
    vt_json_put_u64(m, "faults", model.is_declared ? model.faults : 0);
    vt_json_put_u64(m, "quorum", model.is_declared ? model.quorum : 0);
    vt_json_put_bool(m, "has_evidence", table->check_evidence != nullptr);
    vt_json_put_bool(m, "has_random", table->random != nullptr);
    vt_json_open_array(m, "needs");
    for (uint32_t i = 0; i < desc->needs.count; i++) {
        vt_json_put_text(m, nullptr, VT_AT(struct vt_need, desc->needs, i)->id);
    }
    vt_json_close(m);
    vt_json_open_array(m, "options");
    for (uint32_t i = 0; i < desc->keys.count; i++) {
        const struct vt_key *key = VT_AT(struct vt_key, desc->keys, i);

        vt_json_open_object(m, nullptr);
        vt_json_put_text(m, "name", key->name);
        vt_json_put_u64(m, "type", key->type);
        vt_json_put_u64(m, "flags", key->flags);
        put_if_set(m, "default", key->defval);
        put_if_set(m, "range", key->range);
        put_if_set(m, "since", key->since);
        vt_json_close(m);
    }
    vt_json_close(m);
}

static vt_status print(const struct vt_module *module,
                       const struct vt_retired *retired, struct vt_buf *out)
{
    struct vt_json *record = nullptr;
    struct vt_json_maker m;
    vt_status status;

    vt_json_begin(&m);
    vt_json_put_u64(&m, "format", FORMAT);
    vt_json_put_hash(&m, "chain_id", &retired->chain_id);
    vt_json_open_array(&m, "epochs");
    for (size_t i = 0; i < retired->count; i++) {
        vt_json_open_object(&m, nullptr);
        vt_json_put_u64(&m, "epoch", retired->ends[i].epoch);
        vt_json_put_u64(&m, "last_height", retired->ends[i].height);
        vt_json_put_hash(&m, "last_block", &retired->ends[i].id);
        vt_json_close(&m);
    }
    vt_json_close(&m);
    put_plugin(&m, module);
    status = vt_json_end(&m, &record);
    if (status == VT_OK) {
        status = vt_json_print(record, 1, out);
    }
    vt_json_free(record);
    return status;
}

vt_status vt_retired_save(const struct vt_registry *registry,
                          const struct vt_module *module, const char *chain,
                          const struct vt_retired *retired, struct vt_err *err)
{
    const char *dir = vt_registry_folder(registry, 0);
    struct vt_buf text = VT_BUF_INIT(RECORD_MAX);
    struct vt_buf old = VT_BUF_INIT(RECORD_MAX);
    char path[PATH_MAX];
    char name[NAME_SIZE];
    vt_status status =
        print(module, retired, &text) == VT_OK
            ? vt_dir_make(dir, err)
            : vt_err_set(err, VT_E_NOMEM, "no memory for a record");

    name_record(module->stem, chain, name);
    (void)snprintf(path, sizeof path, "%.3900s/%s", dir, name);
    if (status == VT_OK &&
        (vt_file_read(path, &old) != 0 ||
         !vt_view_eq(vt_buf_view(&old), vt_buf_view(&text)))) {
        status = vt_file_replace(path, &text, 0644, err);
    }
    vt_buf_fini(&text);
    vt_buf_fini(&old);
    return status;
}

/* ---- what stands in for the plugin's code -------------------------------- */

static vt_status create(const struct vt_host *, const struct vt_cfg *,
                        const struct vt_cs_start *, struct vt_cs **out,
                        struct vt_err *)
{
    static max_align_t instance;

    *out = (struct vt_cs *)&instance;
    return VT_OK;
}

static void destroy(struct vt_cs *)
{
}

static vt_status step(struct vt_cs *, const struct vt_ev *, struct vt_out *)
{
    return VT_OK;
}

static vt_status digest(const struct vt_cs *, uint8_t out[32])
{
    memset(out, 0, 32);
    return VT_OK;
}

static vt_status check_proof(const struct vt_host *, const struct vt_cs_epoch *,
                             uint64_t, const uint8_t[32], struct vt_view,
                             uint32_t *, struct vt_err *err)
{
    return vt_err_set(err, VT_E_UNSUPPORTED,
                      "only the retired consensus plugin of its epoch can "
                      "verify this block; install it");
}

static vt_status check_evidence(const struct vt_host *,
                                const struct vt_cs_epoch *, uint32_t,
                                struct vt_view, struct vt_view, uint32_t *,
                                uint32_t *, struct vt_err *err)
{
    return vt_err_set(err, VT_E_UNSUPPORTED,
                      "only the retired consensus plugin of its epoch can "
                      "judge it; install it");
}

static vt_status draw(const struct vt_host *, const struct vt_cs_epoch *,
                      const struct vt_cs_header *, uint8_t[32], uint32_t *)
{
    return VT_E_UNSUPPORTED;
}

/* ---- reading ------------------------------------------------------------- */

static uint32_t number(const struct vt_json *json, const char *key)
{
    return (uint32_t)vt_json_u64_or(json, key, 0);
}

static bool read_ends(struct stand_in *s)
{
    const struct vt_json *list = vt_json_at(s->record, "epochs");
    const size_t count = vt_json_count(list);

    s->ends = vt_alloc_array(count + 1, sizeof *s->ends);
    s->retired.ends = s->ends;
    s->retired.count = count;
    for (size_t i = 0; s->ends != nullptr && i < count; i++) {
        const struct vt_json *item = vt_json_item(list, i);
        struct vt_retired_end *end = &s->ends[i];

        if (vt_json_get_u64(item, "epoch", &end->epoch, nullptr) != VT_OK ||
            vt_json_get_u64(item, "last_height", &end->height, nullptr) !=
                VT_OK ||
            vt_json_get_hash(item, "last_block", &end->id, nullptr) != VT_OK ||
            (i > 0 && end->epoch <= s->ends[i - 1].epoch)) {
            return false;
        }
    }
    return s->ends != nullptr && count > 0 &&
           vt_json_get_hash(s->record, "chain_id", &s->retired.chain_id,
                            nullptr) == VT_OK;
}

/* Whoever reads options with the table checks its rows. */
static bool read_tables(struct stand_in *s)
{
    const struct vt_json *keys = vt_json_at(s->record, "options");
    const struct vt_json *needs = vt_json_at(s->record, "needs");
    struct vt_plugin *desc = &s->module.desc;

    s->keys = vt_alloc_array(vt_json_count(keys) + 1, sizeof *s->keys);
    s->needs = vt_alloc_array(vt_json_count(needs) + 1, sizeof *s->needs);
    if (s->keys == nullptr || s->needs == nullptr) {
        return false;
    }
    desc->keys = (struct vt_tab){.ptr = s->keys,
                                 .count = (uint32_t)vt_json_count(keys),
                                 .stride = sizeof *s->keys};
    desc->needs = (struct vt_tab){.ptr = s->needs,
                                  .count = (uint32_t)vt_json_count(needs),
                                  .stride = sizeof *s->needs};
    for (uint32_t i = 0; i < desc->keys.count; i++) {
        const struct vt_json *key = vt_json_item(keys, i);

        s->keys[i] =
            (struct vt_key){.name = vt_json_text_or(key, "name", ""),
                            .type = number(key, "type"),
                            .flags = number(key, "flags"),
                            .defval = vt_json_text_or(key, "default", nullptr),
                            .range = vt_json_text_or(key, "range", nullptr),
                            .doc = "An option of a retired plugin.",
                            .since = vt_json_text_or(key, "since", nullptr)};
    }
    for (uint32_t i = 0; i < desc->needs.count; i++) {
        s->needs[i].id = vt_json_text_or(vt_json_item(needs, i), "", "");
    }
    return true;
}

static bool read_record(struct stand_in *s, const char *stem)
{
    const struct vt_json *record = s->record;
    struct vt_module *module = &s->module;

    s->table = (struct vt_consensus){
        .size = VT_UPTO(struct vt_consensus, exclusive_roles),
        .finality = number(record, "finality"),
        .create = create,
        .destroy = destroy,
        .step = step,
        .digest = digest,
        .check_proof = check_proof,
        .check_evidence = vt_json_bool_or(record, "has_evidence", 1)
                              ? check_evidence
                              : nullptr,
        .random = vt_json_bool_or(record, "has_random", 1) ? draw : nullptr,
        .faults = number(record, "faults"),
        .quorum = number(record, "quorum")};
    module->consensus = &s->table;
    module->file = s->path;
    module->stem = module->desc.name = vt_json_text_or(record, "plugin", "");
    module->desc.id = vt_json_text_or(record, "id", "");
    module->desc.version = vt_json_text_or(record, "version", "");
    module->desc.protocol = number(record, "protocol");
    return vt_json_u64_or(record, "format", 0) == FORMAT &&
           strcmp(module->stem, stem) == 0 &&
           vt_plugin_may_retire(module->desc.id) &&
           vt_fault_model_is_valid(&s->table) && read_ends(s) && read_tables(s);
}

/* Keeps s unless an equal one is known. Returns the one that is kept. */
static struct stand_in *keep(struct stand_in *s)
{
    struct stand_in *known;

    (void)pthread_mutex_lock(&lock);
    known = all;
    while (known != nullptr && (strcmp(known->path, s->path) != 0 ||
                                !vt_json_equal(known->record, s->record))) {
        known = known->next;
    }
    if (known == nullptr) {
        s->next = all;
        known = all = s;
    }
    (void)pthread_mutex_unlock(&lock);
    return known;
}

static void stand_in_free(struct stand_in *s)
{
    if (s != nullptr) {
        vt_json_free(s->record);
        vt_free(s->ends);
        vt_free(s->keys);
        vt_free(s->needs);
        vt_free(s);
    }
}

vt_status vt_retired_load(const struct vt_registry *registry, const char *stem,
                          const char *chain, const struct vt_module **out,
                          struct vt_err *err)
{
    struct stand_in *s = vt_alloc(sizeof *s);
    char name[NAME_SIZE];
    vt_status status = VT_E_NOTFOUND;

    if (s != nullptr && chain != nullptr && vt_stem_valid(stem)) {
        (void)snprintf(s->module.origin.why, sizeof s->module.origin.why,
                       "%.199s", err->text);
        name_record(stem, chain, name);
        status = vt_registry_find_record(registry, name, s->path,
                                         sizeof s->path, err);
        if (status == VT_E_NOTFOUND && err->code == VT_E_NOTFOUND) {
            const size_t used = strlen(err->text);

            (void)snprintf(err->text + used, sizeof err->text - used,
                           ". If the chain has left it, put a node's "
                           "data/" VT_RETIRED "/%s there instead",
                           name);
        }
    }
    if (status == VT_OK &&
        (vt_json_load(s->path, RECORD_MAX, &s->record, nullptr) != VT_OK ||
         !read_record(s, stem))) {
        status = vt_refuse(err, VT_E_INVALID, s->path, "read",
                           "it is not the record of a retired plugin; copy it "
                           "again from a node of the chain");
    }
    *out = status == VT_OK ? &keep(s)->module : nullptr;
    if (*out == nullptr || *out != &s->module) {
        stand_in_free(s);
    } else {
        vt_log("plugin", VT_LOG_WARN,
               "%s is not loaded, so %s is trusted for the blocks that it has "
               "decided, up to %llu",
               stem, s->path,
               (unsigned long long)s->ends[s->retired.count - 1].height);
    }
    return status == VT_OK ? VT_OK : err->code;
}

const struct vt_retired *vt_retired_of(const struct vt_consensus *table)
{
    return table != nullptr && table->create == create
               ? &((const struct stand_in *)(const void *)((const char *)table -
                                                           offsetof(
                                                               struct stand_in,
                                                               table)))
                      ->retired
               : nullptr;
}

static uint64_t last_height_of(struct vt_registry *registry, const char *file,
                               const char *chain,
                               const struct vt_hash *chain_id)
{
    struct vt_err err = VT_ERR_INIT;
    const struct vt_retired *retired;
    const struct vt_module *module = nullptr;
    struct vt_plugin_file plugin;
    char stem[VT_PLUGIN_NAME_SIZE];

    (void)snprintf(stem, sizeof stem, "%.*s", (int)strcspn(file, "."), file);
    if (vt_registry_find(registry, stem, &plugin, &err) != VT_OK) {
        (void)vt_retired_load(registry, stem, chain, &module, &err);
    }
    retired = module == nullptr ? nullptr : vt_retired_of(module->consensus);
    return retired != nullptr && vt_hash_eq(&retired->chain_id, chain_id)
               ? retired->ends[retired->count - 1].height
               : 0;
}

uint64_t vt_retired_last_height(struct vt_registry *registry, const char *chain,
                                const struct vt_hash *chain_id)
{
    char pattern[NAME_SIZE];
    const char *dir;
    uint64_t last = 0;

    name_record("*", chain, pattern);
    for (size_t i = 0; (dir = vt_registry_folder(registry, i)) != nullptr;
         i++) {
        DIR *folder = opendir(dir);
        const struct dirent *entry;

        while (folder != nullptr && (entry = readdir(folder)) != nullptr) {
            const uint64_t height =
                fnmatch(pattern, entry->d_name, 0) == 0
                    ? last_height_of(registry, entry->d_name, chain, chain_id)
                    : 0;

            last = height > last ? height : last;
        }
        if (folder != nullptr) {
            (void)closedir(folder);
        }
    }
    return last;
}

static int by_epoch(const void *key, const void *item)
{
    const uint64_t epoch = *(const uint64_t *)key;
    const struct vt_retired_end *end = item;

    return (epoch > end->epoch) - (epoch < end->epoch);
}

const struct vt_retired_end *vt_retired_end(const struct vt_retired *retired,
                                            uint64_t epoch)
{
    return bsearch(&epoch, retired->ends, retired->count, sizeof *retired->ends,
                   by_epoch);
}
