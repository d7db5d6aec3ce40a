/* SPDX-License-Identifier: Apache-2.0
 *
 * sources.c - the sources of sources.h that are files or objects.
 */
#include "cli/backup/sources.h"

#include "archive/reader.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/audit.h"
#include "chain/import.h"
#include "cli/backup/view.h"
#include "cli/scoped.h"
#include "node/restoring.h"

#include <inttypes.h>
#include <stdlib.h>

void vt_block_sources_free(struct vt_block_source *first)
{
    while (first != NULL) {
        struct vt_block_source *source = first;

        first = source->next;
        source->fini(source);
        vt_buf_fini(&source->genesis);
        vt_free(source);
    }
}

static vt_status hand_over(struct vt_block_source *source, vt_status status,
                           struct vt_block_source **out)
{
    const int has_news =
        source->last > 0 || source->mark.custody_restored_ms != 0;

    *out = status == VT_OK && has_news ? source : NULL;
    if (*out == NULL) {
        vt_block_sources_free(source);
    }
    return status;
}

static vt_status no_memory(struct vt_err *err)
{
    return vt_err_set(err, VT_E_NOMEM, "no memory for a source of blocks");
}

/* ---- the data that is replaced ------------------------------------------- */

/* The INI may name another storage plugin by now, so the setup is a shallow
 * copy with the plugin that the folder's name tells. */
struct old_data {
    struct vt_block_source source;
    char dir[PATH_MAX], plugin[VT_STORE_NAME_SIZE];
    struct vt_chain_config config;
    struct vt_setup setup;
    struct vt_stores stores;
};

static vt_status read_old(struct vt_block_source *source, uint64_t height,
                          struct vt_block **out, struct vt_buf *seal,
                          struct vt_err *err)
{
    const struct old_data *old = (struct old_data *)source;

    return vt_chain_import_read(&old->stores.set.at[VT_STORE_LOG], height, out,
                                seal, err);
}

static void fini_old(struct vt_block_source *source)
{
    vt_stores_fini(&((struct old_data *)source)->stores);
}

struct search {
    const char *preferred;
    char *plugin;
    unsigned long replaced; /* the highest number of such a folder */
};

static void note_folder(void *ctx, const char *name)
{
    struct search *s = ctx;

    if (strncmp(name, "log-", 4) == 0 && strchr(name, '.') == NULL &&
        strcmp(s->plugin, s->preferred) != 0) {
        (void)snprintf(s->plugin, VT_STORE_NAME_SIZE, "%.60s", name + 4);
    }
    if (strncmp(name, "replaced-", 9) == 0 &&
        strtoul(name + 9, NULL, 10) > s->replaced) {
        s->replaced = strtoul(name + 9, NULL, 10);
    }
}

/* A restore that was killed may have set the log aside already. */
static void find_old_log(const struct vt_stopped_chain *chain,
                         struct old_data *old)
{
    struct search search = {vt_store_plugin(chain->setup->config, VT_STORE_LOG),
                            old->plugin, 0};

    memcpy(old->dir, chain->dir, sizeof old->dir);
    (void)vt_dir_each(old->dir, "", note_folder, &search);
    for (unsigned long n = search.replaced;
         n > 0 && old->plugin[0] == '\0' &&
         vt_is_restoring(chain->node->config, VT_RESTORE_MOVING);
         n--) {
        (void)snprintf(old->dir, PATH_MAX, "%.3960s/replaced-%lu", chain->dir,
                       n);
        if (vt_dir_each(old->dir, "", note_folder, &search) != 0) {
            break;
        }
    }
}

static vt_status open_old(const struct vt_stopped_chain *chain,
                          struct old_data *old, struct vt_err *err)
{
    const struct vt_store *log = &old->stores.set.at[VT_STORE_LOG];
    vt_status status;

    old->config = *chain->setup->config;
    old->config.log_storage = old->plugin;
    old->setup = *chain->setup;
    old->setup.config = &old->config;
    old->stores = (struct vt_stores){
        .setup = &old->setup, .dir = old->dir, .is_dry_run = 1};
    status = vt_stores_open(&old->stores, VT_STORE_LOG, VT_STORE_LEDGER, err);
    if (status == VT_OK) {
        status =
            vt_audit_parameters(log, vt_buf_view(&old->setup.canonical), err);
    }
    if (status == VT_OK) {
        status = vt_restore_mark_read(log, &old->source.mark, err);
    }
    return status == VT_OK ? vt_chain_import_last(log, &old->source.last, err)
                           : status;
}

vt_status vt_block_source_of_old_data(const struct vt_stopped_chain *chain,
                                      struct vt_block_source **out,
                                      struct vt_err *err)
{
    struct old_data *old = vt_alloc(sizeof *old);

    *out = NULL;
    if (old == NULL) {
        return no_memory(err);
    }
    old->source = (struct vt_block_source){.label = "the replaced data",
                                           .is_replaced = 1,
                                           .read = read_old,
                                           .fini = fini_old};
    find_old_log(chain, old);
    return hand_over(&old->source,
                     old->plugin[0] == '\0' ? VT_OK : open_old(chain, old, err),
                     out);
}

/* ---- later backups ------------------------------------------------------- */

/* One backup is open at a time. An older one may have blocks that the node had
 * pruned by the next. */
struct later_backups {
    struct vt_block_source source;
    const struct vt_stopped_chain *chain;
    const struct vt_repository *repository;
    struct vt_buf list; /* of struct later, the oldest first */
    struct vt_series series;
    struct vt_backup_view *view;
    struct vt_store_set stores;
};

struct later {
    uint64_t number, height;
};

static void close_backup(struct later_backups *b)
{
    vt_backup_view_free(b->view);
    vt_series_close(&b->series);
    b->view = NULL;
    b->series = (struct vt_series){0};
}

static vt_status read_backup(const struct later_backups *b, uint64_t height,
                             struct vt_block **out, struct vt_buf *seal,
                             struct vt_err *err)
{
    const size_t before = seal == NULL ? 0 : seal->len;
    const vt_status status =
        b->view == NULL ? VT_E_NOTFOUND
                        : vt_chain_import_read(&b->stores.at[VT_STORE_LOG],
                                               height, out, seal, err);

    if (status != VT_OK && seal != NULL) {
        seal->len = before;
    }
    return vt_backup_view_explain(b->view, status, err);
}

static vt_status open_backup(struct later_backups *b, uint64_t number,
                             struct vt_err *err)
{
    vt_status status;

    close_backup(b);
    status = vt_series_open(b->repository, number, &b->series, err);
    if (status != VT_OK) {
        return status;
    }
    b->view = vt_backup_view_new(&b->series, b->chain->name, &b->stores);
    return b->view == NULL ? no_memory(err) : VT_OK;
}

static vt_status read_later(struct vt_block_source *source, uint64_t height,
                            struct vt_block **out, struct vt_buf *seal,
                            struct vt_err *err)
{
    struct later_backups *b = (struct later_backups *)source;
    const struct later *list = (const void *)b->list.data;
    vt_status status = read_backup(b, height, out, seal, err);

    for (size_t i = b->list.len / sizeof *list; i-- > 0 && status != VT_OK;) {
        if (list[i].height < height) {
            continue;
        }
        status = open_backup(b, list[i].number, err);
        if (status == VT_OK) {
            status = read_backup(b, height, out, seal, err);
        }
    }
    return status;
}

/* Takes the mark of the newest backup that can be read. */
static void read_later_mark(struct later_backups *b)
{
    const struct later *list = (const void *)b->list.data;
    struct vt_err unused = VT_ERR_INIT;
    struct vt_restore_mark mark;

    for (size_t i = b->list.len / sizeof *list; i-- > 0;) {
        if (open_backup(b, list[i].number, &unused) == VT_OK &&
            vt_restore_mark_read(&b->stores.at[VT_STORE_LOG], &mark, &unused) ==
                VT_OK) {
            b->source.mark.custody_paused_ms = mark.custody_paused_ms;
            b->source.mark.custody_restored_ms = mark.custody_restored_ms;
            break;
        }
    }
    close_backup(b);
}

static void fini_later(struct vt_block_source *source)
{
    close_backup((struct later_backups *)source);
    vt_buf_fini(&((struct later_backups *)source)->list);
}

static void add_later(struct later_backups *b, uint64_t number)
{
    const struct vt_cli *cli = b->chain->node->cli;
    const struct vt_backup_chain *saved = NULL;
    struct vt_backup_file *file = NULL;
    struct vt_err why = VT_ERR_INIT;

    if (vt_backup_open(b->repository, number, &file, &why) == VT_OK) {
        saved = vt_backup_find(&file->index, b->chain->name);
    } else {
        vt_cli_note(cli, "backup %" PRIu64 " is passed over: %s", number,
                    why.text);
    }
    if (saved != NULL) {
        const struct later later = {number, saved->height};

        (void)vt_buf_put(&b->list, &later, sizeof later);
        vt_buf_clear(&b->source.genesis);
        (void)vt_buf_put(&b->source.genesis, saved->genesis.ptr,
                         saved->genesis.len);
    }
    if (saved != NULL && saved->height >= b->source.last) {
        b->source.last = saved->height;
        (void)snprintf(b->source.label, sizeof b->source.label,
                       "backup %" PRIu64, number);
    }
    vt_backup_close(file);
}

vt_status vt_block_source_of_later_backups(const struct vt_stopped_chain *chain,
                                           const struct vt_series *series,
                                           struct vt_block_source **out,
                                           struct vt_err *err)
{
    const uint64_t number = series->files[0]->index.number;
    SCOPED_BUF numbers = VT_BUF_INIT(VT_BACKUP_INDEX_MAX);
    struct later_backups *b = vt_alloc(sizeof *b);
    vt_status status;

    *out = NULL;
    if (b == NULL) {
        return no_memory(err);
    }
    b->source =
        (struct vt_block_source){.genesis = VT_BUF_INIT(VT_CHAIN_SHARED_MAX),
                                 .read = read_later,
                                 .fini = fini_later};
    b->chain = chain;
    b->repository = series->owned;
    vt_buf_init(&b->list, VT_BACKUP_INDEX_MAX);
    status = vt_backup_numbers(b->repository, &numbers, err);
    for (size_t at = 0; status == VT_OK && at < numbers.len;
         at += sizeof number) {
        uint64_t later;

        memcpy(&later, numbers.data + at, sizeof later);
        if (later > number) {
            add_later(b, later);
        }
    }
    read_later_mark(b);
    return hand_over(&b->source,
                     b->list.failed == VT_OK ? status : no_memory(err), out);
}

/* ---- archives ------------------------------------------------------------ */

struct archive {
    struct vt_block_source source;
    char place[PATH_MAX];
    struct vt_archive_config config;
    struct vt_archive_reader *reader;
};

static vt_status read_archive(struct vt_block_source *source, uint64_t height,
                              struct vt_block **out, struct vt_buf *seal,
                              struct vt_err *err)
{
    struct vt_archived archived;
    vt_status status = vt_archive_reader_read(
        ((struct archive *)source)->reader, height, &archived, err);

    if (status == VT_OK && seal != NULL &&
        vt_buf_put(seal, archived.seal.ptr, archived.seal.len) != VT_OK) {
        status = no_memory(err);
    }
    *out = status == VT_OK ? vt_block_ref(archived.block) : NULL;
    vt_archived_fini(&archived);
    return status;
}

static void fini_archive(struct vt_block_source *source)
{
    vt_archive_reader_close(((struct archive *)source)->reader);
}

vt_status vt_block_source_of_archive(const char *place,
                                     const struct vt_archive_config *access,
                                     const struct vt_hash *chain_id,
                                     struct vt_block_source **out,
                                     struct vt_err *err)
{
    struct archive *a = vt_alloc(sizeof *a);
    const int is_s3 = strstr(place, "://") != NULL;
    char *none;

    *out = NULL;
    if (a == NULL) {
        return no_memory(err);
    }
    a->source = (struct vt_block_source){
        .is_remote = 1, .read = read_archive, .fini = fini_archive};
    (void)snprintf(a->source.label, sizeof a->source.label,
                   "the archive %.140s", place);
    (void)snprintf(a->place, sizeof a->place, "%s", place);
    none = a->place + strlen(a->place);
    a->config = *access;
    a->config.s3 = is_s3 ? a->place : none;
    a->config.folder = is_s3 ? none : a->place;
    return hand_over(&a->source,
                     vt_archive_reader_open(&a->config, chain_id, &a->reader,
                                            &a->source.last, err),
                     out);
}
