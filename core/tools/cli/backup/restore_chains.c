/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_chains.c - stages the chains of a restore. It never
 * changes a vote record: the mark in a restored log makes the node compare the
 * two and pause.
 */
#include "cli/backup/restore.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/items.h"
#include "chain/cut.h"
#include "chain/import.h"
#include "cli/backup/report.h"
#include "cli/backup/transfer.h"
#include "cli/backup/view.h"
#include "cli/plugins.h"
#include "cli/scoped.h"
#include "modules/subchains/subchains.h"

#include <inttypes.h>
#include <unistd.h>

#define FINGERPRINT_MAX (4u << 20)

/* ---- the list ------------------------------------------------------------ */

struct vt_restore_chain *vt_restore_find(const struct vt_restore *r,
                                         const struct vt_hash *id)
{
    for (size_t i = 0; i < r->count; i++) {
        if (vt_hash_eq(&r->chains[i]->id, id)) {
            return r->chains[i];
        }
    }
    return NULL;
}

static int has_name(const struct vt_restore *r, struct vt_view name)
{
    for (size_t i = 0; i < r->count; i++) {
        if (vt_view_eq(vt_view_str(r->chains[i]->name), name)) {
            return 1;
        }
    }
    return 0;
}

static vt_status add(struct vt_restore *r, struct vt_view name,
                     struct vt_restore_chain **out, struct vt_err *err)
{
    struct vt_restore_chain *c =
        r->count < VT_CHAINS_MAX ? vt_alloc(sizeof *c) : NULL;

    *out = c;
    if (c == NULL) {
        (void)vt_err_set(err, VT_E_LIMIT, "no memory, or more than %u chains",
                         VT_CHAINS_MAX);
        return VT_E_LIMIT;
    }
    (void)snprintf(c->name, sizeof c->name, "%.*s", (int)name.len,
                   (const char *)name.ptr);
    c->loss.obstacle = (struct vt_err)VT_ERR_INIT;
    vt_stopped_chain_init(&r->node, c->name, &c->files);
    r->chains[r->count++] = c;
    return VT_OK;
}

static void remove_last(struct vt_restore *r)
{
    struct vt_restore_chain *c = r->chains[--r->count];

    vt_restore_close_chain(c);
    vt_stopped_chain_fini(&c->files);
    if (c->has_new_ini) {
        vt_hosted_remove(&r->node.hosted, c->name, 0);
    }
    vt_free(c);
}

void vt_restore_free_chains(struct vt_restore *r)
{
    while (r->count > 0) {
        remove_last(r);
    }
}

/* ---- the INI ------------------------------------------------------------- */

/* The node adds its own limits, as when it takes a subchain at run time. */
static vt_status host(const struct vt_stopped_chain *chain,
                      struct vt_view genesis, struct vt_err *err)
{
    struct vt_setup *setup = NULL;
    struct vt_chain_entry entry = {0};
    struct vt_hash id;
    struct vt_hash params;
    struct vt_hosted_ask ask = {.name = chain->name,
                                .chain = &id,
                                .params = &params,
                                .ini = genesis,
                                .host_name = "vtchain",
                                .registry = chain->node->registry};
    vt_status status =
        vt_cli_setup(ask.registry, chain->ini, genesis, &setup, err);

    if (status == VT_OK) {
        ask.parent = setup->config->parent;
        status = vt_setup_id(setup, &id, &params, err);
    }
    if (status == VT_OK) {
        status = vt_hosted_install(&chain->node->hosted, &ask, &entry, err);
    }
    vt_hosted_entry_fini(&entry);
    vt_setup_free(setup);
    return status;
}

static vt_status provide_ini(struct vt_restore_chain *c, struct vt_view genesis,
                             struct vt_err *err)
{
    const struct vt_stopped_chain *chain = &c->files;
    char draft[VT_RESTORE_PATH_SIZE];
    int error;

    if (access(chain->ini, F_OK) == 0) {
        return VT_OK;
    }
    if (chain->is_hosted) {
        c->has_new_ini = 1;
        return host(chain, genesis, err);
    }
    /* A second attempt would take half an INI for the operator's own. */
    (void)snprintf(draft, sizeof draft, "%s.restoring", chain->ini);
    (void)unlink(draft);
    error = vt_file_create(draft, genesis, 0644);
    if (error != 0) {
        return vt_err_set(err, VT_E_IO, "%s: %s", chain->ini, strerror(error));
    }
    if (vt_move_durably(draft, chain->ini, err) != VT_OK) {
        return VT_E_IO;
    }
    vt_cli_note(chain->node->cli,
                "wrote %s, with default settings for storage and limits",
                chain->ini);
    return VT_OK;
}

static vt_status load_ini(struct vt_restore_chain *c, struct vt_err *err)
{
    struct vt_hash params;
    const vt_status status = vt_stopped_load(&c->files, err);

    if (status != VT_OK) {
        return status;
    }
    if (vt_stopped_is_volatile(c->files.setup, VT_STORE_LOG)) {
        c->role = VT_RESTORE_IGNORED;
    }
    return vt_setup_id(c->files.setup, &c->id, &params, err);
}

/* ---- staging ------------------------------------------------------------- */

/* The staged stores of a killed restore serve only the same restore. */
static struct vt_hash fingerprint(const struct vt_restore *r,
                                  const struct vt_restore_chain *c)
{
    SCOPED_BUF all = VT_BUF_INIT(FINGERPRINT_MAX);
    struct vt_hash hash;

    (void)vt_buf_put(&all, r->series.files[0]->hash.b, VT_HASH_LEN);
    (void)vt_buf_printf(
        &all, "%d\n%s\n%s\n%s\n", vt_cli_flag(r->cli, "no_roll_forward"),
        vt_cli_text(r->cli, "chain"), vt_cli_text(r->cli, "archive"),
        vt_cli_text(r->cli, "survivor"));
    (void)vt_file_read(r->node.config->path, &all);
    (void)vt_file_read(c->files.ini, &all);
    vt_hash_plain(all.data, all.len, &hash);
    return hash;
}

static int is_staged(const struct vt_restore *r,
                     const struct vt_restore_chain *c)
{
    SCOPED_BUF stored = VT_BUF_INIT(VT_HASH_LEN);
    const struct vt_hash wanted = fingerprint(r, c);
    char path[VT_RESTORE_PATH_SIZE];

    return vt_file_read(vt_restore_fingerprint_path(c, path), &stored) == 0 &&
           vt_view_eq(vt_buf_view(&stored), vt_view_of(wanted.b, VT_HASH_LEN));
}

static vt_status open_stores(struct vt_restore_chain *c, const char *dir,
                             struct vt_err *err)
{
    const struct vt_store *log = &c->stores.set.at[VT_STORE_LOG];
    vt_status status;

    c->stores.setup = c->files.setup;
    c->stores.dir = dir;
    status = vt_stores_open(&c->stores, 0, VT_STORE_COUNT, err);
    if (status == VT_OK) {
        status = vt_restore_mark_read(log, &c->mark, err);
    }
    return status == VT_OK ? vt_chain_import_last(log, &c->height, err)
                           : status;
}

static vt_status open_staged(const struct vt_restore *r,
                             struct vt_restore_chain *c, int is_resumed,
                             struct vt_err *err)
{
    const struct vt_hash hash = fingerprint(r, c);
    vt_status status = open_stores(c, c->files.staging, err);
    char path[VT_RESTORE_PATH_SIZE];

    if (status == VT_OK && is_resumed) {
        vt_cli_note(r->cli,
                    "chain %s: going on from block %" PRIu64
                    " of the interrupted restore",
                    c->name, c->height);
    } else if (status == VT_OK) {
        status = vt_audit_mark_restored(&c->stores.set.at[VT_STORE_LOG], err);
    }
    if (status == VT_OK && !is_resumed) {
        /* Without it, the next attempt merely copies again. */
        (void)vt_file_create(vt_restore_fingerprint_path(c, path),
                             vt_view_of(hash.b, VT_HASH_LEN), 0600);
    }
    vt_restore_add_old_data(r, c);
    return status;
}

static vt_status copy_backup(struct vt_restore *r, struct vt_restore_chain *c,
                             const struct vt_backup_chain *saved,
                             struct vt_transfer *transfer, struct vt_err *err)
{
    struct vt_audit audit;
    vt_status status = vt_report_audit(r->cli, &transfer->from, &audit, err);

    if (status == VT_OK && vt_report_damage(&audit, err) != VT_OK) {
        return vt_err_wrap(err, "the backup is damaged");
    }
    status = status == VT_OK ? provide_ini(c, saved->genesis, err) : status;
    status = status == VT_OK ? load_ini(c, err) : status;
    if (status != VT_OK) {
        return status;
    }
    transfer->setup = c->files.setup;
    status = vt_audit_parameters(&transfer->from.at[VT_STORE_LOG],
                                 vt_buf_view(&c->files.setup->canonical), err);
    return status == VT_OK && c->role == VT_RESTORE_STAGED
               ? vt_transfer_run(transfer, &c->files, err)
               : status;
}

static vt_status stage_backup(struct vt_restore *r, struct vt_restore_chain *c,
                              const struct vt_backup_chain *saved,
                              struct vt_err *err)
{
    const int is_resumed = is_staged(r, c);
    struct vt_transfer transfer = {.has_log = 1, .has_state = 1};
    struct vt_backup_view *view =
        vt_backup_view_new(&r->series, c->name, &transfer.from);
    vt_status status =
        view == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory for a backup")
        : is_resumed ? load_ini(c, err)
                     : copy_backup(r, c, saved, &transfer, err);

    status = vt_backup_view_explain(view, status, err);
    vt_backup_view_free(view);
    c->backup_height = c->height = saved->height;
    if (status != VT_OK || c->role != VT_RESTORE_STAGED) {
        return status;
    }
    status = vt_restore_add_sources(r, c, err);
    return status == VT_OK ? open_staged(r, c, is_resumed, err) : status;
}

static vt_status stage_genesis(const struct vt_restore *r,
                               struct vt_restore_chain *c, struct vt_err *err)
{
    const int is_resumed = is_staged(r, c);
    const vt_status status =
        is_resumed ? VT_OK : vt_stopped_stage(&c->files, err);

    return status == VT_OK ? open_staged(r, c, is_resumed, err) : status;
}

/* A chain that is not restored must not prevent the restore of another. */
static void keep(struct vt_restore *r, struct vt_restore_chain *c)
{
    struct vt_err why = VT_ERR_INIT;

    c->role = VT_RESTORE_KEPT;
    c->stores.is_dry_run = 1;
    if (load_ini(c, &why) != VT_OK ||
        (c->role == VT_RESTORE_KEPT &&
         open_stores(c, c->files.dir, &why) != VT_OK)) {
        vt_cli_note(r->cli, "chain %s is not compared with the others: %s",
                    c->name, why.text);
    }
    if (why.code != VT_OK || c->role != VT_RESTORE_KEPT) {
        remove_last(r);
    }
}

/* A chain of the node that the backup or --chain leaves out. A subchain without
 * data waits until its parent has reached its registration. */
static vt_status add_other(struct vt_restore *r, const char *name,
                           struct vt_err *err)
{
    struct vt_restore_chain *c = NULL;
    vt_status status;

    if (has_name(r, vt_view_str(name))) {
        return VT_OK;
    }
    status = add(r, vt_view_str(name), &c, err);
    if (status != VT_OK) {
        return status;
    }
    if (vt_stopped_has(&c->files, VT_LOG_FOLDERS)) {
        keep(r, c);
        return VT_OK;
    }
    if (!c->files.is_hosted && vt_report_selects(r->cli, name) &&
        access(c->files.ini, F_OK) == 0) {
        status = load_ini(c, err);
        status = status == VT_OK ? vt_restore_add_sources(r, c, err) : status;
    }
    if (status == VT_OK && c->sources != NULL && c->role == VT_RESTORE_STAGED) {
        return stage_genesis(r, c, err);
    }
    remove_last(r);
    return status;
}

static vt_status add_others(struct vt_restore *r, struct vt_err *err)
{
    const struct vt_node_config *config = r->node.config;
    struct vt_chain_entry hosted[VT_CHAINS_MAX];
    const size_t count = vt_hosted_list(&r->node.hosted, hosted, VT_CHAINS_MAX);
    vt_status status = VT_OK;

    for (size_t i = 0; i < config->chain_count && status == VT_OK; i++) {
        status = add_other(r, config->chains[i].name, err);
    }
    for (size_t i = 0; i < count; i++) {
        status = status == VT_OK ? add_other(r, hosted[i].name, err) : status;
        vt_hosted_entry_fini(&hosted[i]);
    }
    return status;
}

vt_status vt_restore_stage(struct vt_restore *r, struct vt_err *err)
{
    const struct vt_backup_index *index = &r->series.files[0]->index;

    for (size_t i = 0; i < index->chain_count; i++) {
        const struct vt_backup_chain *saved = &index->chains[i];
        struct vt_restore_chain *c = NULL;
        vt_status status;

        if (!vt_report_selects(r->cli, saved->name)) {
            continue;
        }
        status = add(r, vt_view_str(saved->name), &c, err);
        status = status == VT_OK ? stage_backup(r, c, saved, err) : status;
        if (status != VT_OK) {
            (void)vt_err_wrap(err, "chain %s", saved->name);
            return status;
        }
    }
    if (index->omitted[0] != '\0' && !vt_cli_given(r->cli, "chain")) {
        vt_cli_note(r->cli,
                    "this backup was made with --chain, and lacks the chains "
                    "%.200s",
                    index->omitted);
    }
    return add_others(r, err);
}

/* ---- subchains that the backup lacks ------------------------------------- */

static vt_status stage_subchain(struct vt_restore *r,
                                struct vt_restore_chain *c,
                                const struct vt_subchain *registered,
                                struct vt_err *err)
{
    struct vt_view genesis = registered->what.ini;
    vt_status status;

    for (const struct vt_block_source *s = c->sources; s != NULL; s = s->next) {
        genesis = genesis.len > 0 ? genesis : vt_buf_view(&s->genesis);
    }
    if (genesis.len == 0 && access(c->files.ini, F_OK) != 0) {
        vt_cli_note(r->cli,
                    "chain %s is registered without its genesis file; copy "
                    "that to %s, and restore again",
                    c->name, c->files.ini);
        return VT_OK;
    }
    c->role = VT_RESTORE_STAGED;
    status = provide_ini(c, genesis, err);
    status = status == VT_OK ? load_ini(c, err) : status;
    if (status == VT_OK && !vt_hash_eq(&c->id, &registered->what.chain)) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s makes another chain than the registered one",
                          c->files.ini);
    }
    return status == VT_OK && c->role == VT_RESTORE_STAGED
               ? stage_genesis(r, c, err)
               : status;
}

/* Whether a later backup has the subchain, or a source has a later block. */
static int has_later_blocks(const struct vt_restore *r,
                            const struct vt_restore_chain *c)
{
    const uint64_t time_ms = r->series.files[0]->index.time_ms;
    int result = 0;

    for (struct vt_block_source *s = c->sources; s != NULL && !result;
         s = s->next) {
        struct vt_err unused = VT_ERR_INIT;
        struct vt_block *block = NULL;

        result = !s->is_remote ||
                 (s->read(s, s->last, &block, NULL, &unused) == VT_OK &&
                  (uint64_t)block->header.time_ms > time_ms);
        vt_block_unref(block);
    }
    return result;
}

/* The node may have joined again what its backup has as left. */
static int stays_left(const struct vt_restore *r, struct vt_restore_chain *c)
{
    const int is_marked = vt_hosted_is_left(&r->node.hosted, c->name);

    if (!is_marked && !vt_restore_files_has_left(&r->files, c->name)) {
        return 0;
    }
    if (!is_marked && has_later_blocks(r, c)) {
        vt_cli_note(r->cli,
                    "chain %s was left before the backup, but has later "
                    "blocks; `vtchain chain leave` leaves it again",
                    c->name);
        return 0;
    }
    c->is_left = 1;
    if (c->sources != NULL) {
        vt_cli_note(r->cli,
                    "chain %s is not restored, because this node has left it; "
                    "%s has its blocks up to %" PRIu64,
                    c->name, c->sources->label, c->sources->last);
    }
    vt_restore_close_chain(c);
    return 1;
}

int vt_restore_is_own_backup(const struct vt_restore *r)
{
    return strcmp(r->series.files[0]->index.node, r->node.config->name) == 0;
}

static int was_omitted(const struct vt_restore *r, const char *name)
{
    const char *list = r->series.files[0]->index.omitted;
    const char *item;
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        const struct vt_view omitted = vt_view_of(item, len);

        if (vt_view_eq(omitted, vt_view_str(name)) ||
            vt_view_eq(omitted, vt_view_str(VT_ANY_CHAIN))) {
            return 1;
        }
    }
    return 0;
}

/* Only its own backup shows that the node did without a subchain. */
static int did_without(const struct vt_restore *r,
                       const struct vt_restore_chain *c,
                       const struct vt_restore_chain *parent,
                       const struct vt_subchain *registered)
{
    if (c->sources != NULL || c->loss.is_unknown ||
        !vt_restore_is_own_backup(r) || was_omitted(r, c->name) ||
        registered->since > parent->backup_height) {
        return 0;
    }
    vt_cli_note(
        r->cli,
        "chain %s is not restored, because this node's backup lacks it; "
        "if the node ran it, restore again with an --archive or "
        "--survivor that has it",
        c->name);
    return 1;
}

/* A subchain of which nothing is left stays in the list, because the node would
 * begin it anew. If its parent relies on its blocks, it is staged without them,
 * so that it is compared with the parent and can await them. */
vt_status vt_restore_add_subchain(struct vt_restore *r,
                                  const struct vt_restore_chain *parent,
                                  const struct vt_subchain *registered,
                                  uint64_t attested, struct vt_err *err)
{
    struct vt_restore_chain *c = NULL;
    struct vt_reliance relied;
    vt_status status;

    if (vt_cli_text(r->cli, "chain")[0] != '\0' || registered->is_archived ||
        has_name(r, registered->what.name) ||
        !vt_subchain_admits(registered, vt_view_str(r->node.config->name))) {
        return VT_OK;
    }
    status = add(r, registered->what.name, &c, err);
    if (status != VT_OK) {
        return status;
    }
    if (vt_stopped_has(&c->files, VT_LOG_FOLDERS)) {
        remove_last(r);
        return VT_OK;
    }
    c->role = VT_RESTORE_ABSENT;
    c->id = registered->what.chain;
    status = vt_restore_add_sources(r, c, err);
    vt_chain_reliance(parent->chain, &c->id, &relied);
    if (status == VT_OK &&
        (stays_left(r, c) || did_without(r, c, parent, registered))) {
        c->role = VT_RESTORE_IGNORED;
        c->loss.is_unknown = 0;
    } else if (status == VT_OK &&
               (c->sources != NULL || attested > 0 || relied.attested > 0 ||
                relied.anchored > 0)) {
        status = stage_subchain(r, c, registered, err);
    }
    if (c->role == VT_RESTORE_ABSENT) {
        vt_restore_know(c, relied.attested, "an attestation on its parent");
        vt_restore_know(c, relied.anchored, "an anchor on its parent");
    }
    if (status != VT_OK) {
        (void)vt_err_wrap(err, "chain %s", c->name);
    }
    return status;
}
