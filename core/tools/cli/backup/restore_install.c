/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_install.c - opens the staged chains, and moves them into place.
 */
#include "cli/backup/restore.h"

#include "base/file.h"
#include "chain/import.h"
#include "cli/backup/report.h"
#include "cli/progress.h"
#include "net/loop.h"
#include "node/fork_record.h"
#include "node/pins_marker.h"
#include "node/restoring.h"

#include <unistd.h>

void vt_restore_close_chain(struct vt_restore_chain *c)
{
    vt_block_sources_free(c->sources);
    vt_chain_free(c->chain);
    vt_runner_free(c->runner);
    vt_stores_fini(&c->stores);
    c->sources = NULL;
    c->chain = NULL;
    c->runner = NULL;
}

const char *vt_restore_fingerprint_path(const struct vt_restore_chain *c,
                                        char out[VT_RESTORE_PATH_SIZE])
{
    (void)snprintf(out, VT_RESTORE_PATH_SIZE, "%s/fingerprint",
                   c->files.staging);
    return out;
}

vt_status vt_restore_open_chain(struct vt_restore *r,
                                struct vt_restore_chain *c, struct vt_err *err)
{
    const struct vt_runner_args runner = {.name = c->name, .pool = r->pool};
    const struct vt_store *stores = c->stores.set.at;
    struct vt_chain_args args = vt_setup_chain_args(c->files.setup);
    struct vt_progress progress;
    vt_status status;

    if (c->chain != NULL) {
        return VT_OK;
    }
    status =
        c->runner != NULL ? VT_OK : vt_runner_new(&runner, &c->runner, err);
    if (status == VT_OK && vt_random(args.seed, sizeof args.seed) != VT_OK) {
        status = vt_err_set(err, VT_E_IO, "no random numbers");
    }
    if (status != VT_OK) {
        return status;
    }
    args.world = vt_runner_world(c->runner);
    args.log = stores[VT_STORE_LOG];
    memcpy(args.ledger, &stores[VT_STORE_LEDGER], sizeof args.ledger);
    vt_chain_import_adopt_indexes(&args);
    vt_progress_begin_logged(&progress, r->cli, "replaying", 0, "blocks");
    status = vt_chain_new(&args, &c->chain, err);
    if (status == VT_OK) {
        status = vt_chain_open(c->chain, vt_report_blocks, &progress, err);
    }
    vt_progress_end(&progress);
    if (status != VT_OK) {
        vt_chain_free(c->chain);
        c->chain = NULL;
    }
    return status;
}

/* A node that returns with the undone blocks must not stop this one. But a
 * chain that has stopped at a fork stays so if the restore undoes nothing. */
static vt_status abandon_others(const struct vt_restore_chain *c,
                                struct vt_err *err)
{
    struct vt_fork_record record;
    struct vt_fork unused;
    const vt_status status = vt_fork_record_load(c->files.dir, &record, err);

    return status == VT_OK &&
                   (record.stop.fork.height == 0 || vt_restore_has_loss(c))
               ? vt_fork_record_keep(c->files.dir, vt_clock_wall_ms(), &unused,
                                     err)
               : status;
}

static vt_status finish_staged(struct vt_restore_chain *c, struct vt_err *err)
{
    struct vt_chain_status now;
    char path[VT_RESTORE_PATH_SIZE];

    if (c->has_consent && abandon_others(c, err) != VT_OK) {
        return err->code;
    }
    if (c->chain != NULL) {
        vt_chain_get_status(c->chain, &now);
        vt_pins_note_change(c->files.dir, c->files.setup->config, now.config);
    }
    (void)unlink(vt_restore_fingerprint_path(c, path));
    if (vt_parent_sync(path) != 0) {
        return vt_err_set(err, VT_E_IO, "%s cannot be removed", path);
    }
    return vt_restore_mark_write(&c->stores.set.at[VT_STORE_LOG], &c->mark,
                                 err);
}

static vt_status replace_stores(struct vt_restore_chain *c, struct vt_err *err)
{
    struct vt_stopped_chain *files = &c->files;
    vt_status status = vt_stopped_set_aside(files, VT_LOG_FOLDERS, err);

    if (status == VT_OK) {
        status = vt_stopped_set_aside(files, VT_STATE_FOLDERS, err);
    }
    c->has_new_ini = c->role == VT_RESTORE_DROPPED; /* So it is removed. */
    return status == VT_OK && c->role == VT_RESTORE_STAGED
               ? vt_stopped_install(files, err)
               : status;
}

vt_status vt_restore_install(struct vt_restore *r, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        if (r->chains[i]->role == VT_RESTORE_STAGED) {
            status = finish_staged(r->chains[i], err);
        }
        vt_restore_close_chain(r->chains[i]);
    }
    status =
        status == VT_OK ? vt_restore_files_install(&r->files, err) : status;
    if (status == VT_OK) {
        status = vt_set_restoring(r->node.config, VT_RESTORE_MOVING, 1, err);
    }
    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        struct vt_restore_chain *c = r->chains[i];

        if (c->role == VT_RESTORE_STAGED || c->role == VT_RESTORE_DROPPED) {
            status = replace_stores(c, err);
        } else {
            c->has_new_ini = 0;
        }
    }
    return status == VT_OK
               ? vt_set_restoring(r->node.config, VT_RESTORE_MOVING, 0, err)
               : status;
}
