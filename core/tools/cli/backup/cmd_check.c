/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_check.c - db check, and db repair, which acts on what it finds.
 */
#include "cli/backup/commands.h"

#include "chain/restored.h"
#include "cli/backup/report.h"
#include "cli/backup/stopped.h"
#include "net/loop.h"

#include <inttypes.h>

struct check {
    struct vt_json_maker answer;
    struct vt_err damage; /* of the last chain that has any */
};

/* A store that refuses to open as corrupt is a finding, not a failure. */
static vt_status examine(struct vt_stopped_chain *chain, struct vt_audit *audit,
                         struct vt_err *err)
{
    const struct vt_store *log = &chain->stores.set.at[VT_STORE_LOG];
    struct vt_err opened[2] = {VT_ERR_INIT, VT_ERR_INIT};
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < 2; i++) {
        status = vt_stores_open(&chain->stores, i,
                                i == 0 ? VT_STORE_LEDGER : VT_STORE_COUNT, err);
        if (status == VT_E_CORRUPT) {
            opened[i] = *err;
        } else if (status != VT_OK) {
            return status;
        }
    }
    status = log->db == NULL
                 ? VT_OK
                 : vt_audit_parameters(
                       log, vt_buf_view(&chain->setup->canonical), err);
    if (status == VT_OK) {
        status =
            vt_report_audit(chain->node->cli, &chain->stores.set, audit, err);
    }
    audit->log = opened[0].code != VT_OK ? opened[0] : audit->log;
    audit->state = opened[1].code != VT_OK ? opened[1] : audit->state;
    return status;
}

static void open_row(struct check *c, const struct vt_stopped_chain *chain,
                     const struct vt_audit *audit)
{
    vt_json_open_object(&c->answer, NULL);
    vt_json_put_text(&c->answer, "name", chain->name);
    vt_report_put_audit(&c->answer, audit);
}

static vt_status check_chain(void *ctx, struct vt_stopped_chain *chain,
                             struct vt_err *err)
{
    struct check *c = ctx;
    struct vt_audit audit = {0};
    vt_status status;

    chain->stores.is_dry_run = 1;
    status = examine(chain, &audit, err);
    if (status == VT_OK) {
        open_row(c, chain, &audit);
        vt_json_close(&c->answer);
        if (vt_report_damage(&audit, &c->damage) != VT_OK) {
            (void)vt_err_wrap(&c->damage, "chain %s", chain->name);
        }
    }
    return status;
}

/* ---- repairing ----------------------------------------------------------- */

static int drops_blocks(const struct vt_audit *audit)
{
    return audit->whole_height == 0 || audit->whole_height < audit->height;
}

/* Such a repair undoes final blocks, as a restore with --accept-loss does. */
static int is_loss_final(const struct vt_stopped_chain *chain,
                         const struct vt_audit *audit)
{
    return chain->node->config->peer_count == 0 && drops_blocks(audit);
}

/* The mark of a restore outlives the blocks. A damaged one may have had a
 * pause, so it becomes one. */
static vt_status stage_mark(const struct vt_stopped_chain *chain,
                            const struct vt_audit *audit,
                            const struct vt_store *to, struct vt_err *err)
{
    const struct vt_store *from = &chain->stores.set.at[VT_STORE_LOG];
    struct vt_err unused = VT_ERR_INIT;
    struct vt_restore_mark mark = {0};
    const int is_damaged =
        from->db != NULL && vt_restore_mark_read(from, &mark, &unused) != VT_OK;

    if (is_damaged) {
        mark = (struct vt_restore_mark){0};
    }
    if (is_damaged || is_loss_final(chain, audit)) {
        mark.custody_paused_ms = (uint64_t)vt_clock_wall_ms();
        mark.custody_restored_ms = mark.custody_paused_ms;
    }
    return vt_restore_mark_write(to, &mark, err);
}

static vt_status stage_log(struct vt_stopped_chain *chain,
                           const struct vt_audit *audit, struct vt_err *err)
{
    struct vt_stores staged = {.setup = chain->setup, .dir = chain->staging};
    const struct vt_store *to = &staged.set.at[VT_STORE_LOG];
    vt_status status = vt_stopped_stage(chain, err);

    if (status == VT_OK) {
        status = vt_stores_open(&staged, VT_STORE_LOG, VT_STORE_LEDGER, err);
    }
    if (status == VT_OK) {
        status = audit->whole_height == 0
                     ? vt_audit_mark_restored(to, err)
                     : vt_audit_salvage(&chain->stores.set.at[VT_STORE_LOG],
                                        audit, to, err);
    }
    status = status == VT_OK ? stage_mark(chain, audit, to, err) : status;
    vt_stores_fini(&staged);
    return status;
}

/* Lowers audit->whole_height to what the new log holds. */
static vt_status save_log(struct vt_stopped_chain *chain,
                          struct vt_audit *audit, struct vt_err *err)
{
    const struct vt_stopped *node = chain->node;
    vt_status status = stage_log(chain, audit, err);

    if (status == VT_E_CORRUPT && audit->whole_height > 0) {
        audit->whole_height = 0; /* what the blocks stand on is damaged */
        status = stage_log(chain, audit, err);
    }
    if (status == VT_OK && is_loss_final(chain, audit) &&
        !vt_cli_flag(node->cli, "force")) {
        return vt_err_set(err, VT_E_STATE,
                          "the blocks after %" PRIu64 " would be lost, and the "
                          "node has no [peers] to fetch them from; restore a "
                          "backup, or accept the loss with --force",
                          audit->whole_height);
    }
    return status;
}

static vt_status note_custody(void *ctx, const struct vt_unit *unit,
                              struct vt_err *err)
{
    (void)err;
    *(int *)ctx = vt_stopped_has_custody(vt_unit_chain(unit));
    return VT_OK;
}

/* Only the replay shows whether the pause of stage_mark is needed. */
static vt_status replay_after_loss(struct vt_stopped_chain *chain,
                                   struct vt_err *err)
{
    const struct vt_store *log = &chain->stores.set.at[VT_STORE_LOG];
    struct vt_restore_mark mark;
    int has_custody = 0;
    vt_status status =
        vt_stopped_replay(chain, note_custody, &has_custody, err);

    if (status != VT_OK) {
        return status;
    }
    if (has_custody) {
        vt_cli_note(chain->node->cli,
                    "custody on %s is paused; start the node and the "
                    "operators, then run `vtchain settlement reconcile`",
                    chain->name);
        return VT_OK;
    }
    status = vt_stores_open(&chain->stores, VT_STORE_LOG, VT_STORE_LEDGER, err);
    status = status == VT_OK ? vt_restore_mark_read(log, &mark, err) : status;
    mark.custody_paused_ms = 0;
    return status == VT_OK ? vt_restore_mark_write(log, &mark, err) : status;
}

/* The state goes first: after a kill, a start or a second repair rebuilds it.
 */
static vt_status mend(struct vt_stopped_chain *chain, struct vt_audit *audit,
                      const char **result, struct vt_err *err)
{
    const int needs_log = audit->log.code != VT_OK || !audit->is_replayable;
    vt_status status = VT_OK;
    int loses_blocks;

    if (!audit->is_replayable &&
        (audit->state.code != VT_OK || audit->whole_height < audit->height)) {
        audit->whole_height = 0;
    }
    if (needs_log) {
        status = save_log(chain, audit, err);
    }
    loses_blocks = needs_log && drops_blocks(audit);
    vt_stores_close(&chain->stores);
    if (status == VT_OK && (loses_blocks || audit->state.code != VT_OK)) {
        status = vt_stopped_set_aside(chain, VT_STATE_FOLDERS, err);
    }
    if (status == VT_OK && needs_log) {
        status = vt_stopped_install(chain, err);
    }
    *result = loses_blocks ? "needs_peers" : "repaired";
    if (status == VT_OK && needs_log && is_loss_final(chain, audit)) {
        return replay_after_loss(chain, err);
    }
    return status == VT_OK ? vt_stopped_replay(chain, NULL, NULL, err) : status;
}

static vt_status repair_chain(void *ctx, struct vt_stopped_chain *chain,
                              struct vt_err *err)
{
    struct check *c = ctx;
    struct vt_audit audit = {0};
    const char *result = "whole";
    vt_status status = examine(chain, &audit, err);

    if (status != VT_OK) {
        return status;
    }
    open_row(c, chain, &audit);
    if (vt_report_damage(&audit, NULL) != VT_OK) {
        status = mend(chain, &audit, &result, err);
    }
    vt_json_put_text(&c->answer, "result", status == VT_OK ? result : "failed");
    vt_json_put_u64(&c->answer, "kept_height", audit.whole_height);
    vt_report_put_text(&c->answer, "replaced", chain->replaced);
    vt_json_close(&c->answer);
    if (status == VT_OK && strcmp(result, "needs_peers") == 0) {
        vt_cli_note(chain->node->cli,
                    "start the node; it fetches chain %s after block %" PRIu64
                    " from its peers",
                    chain->name, audit.whole_height);
    }
    return status;
}

/* ---- the commands -------------------------------------------------------- */

static vt_status run(struct vt_cli *cli, int repairs, struct check *c,
                     struct vt_err *err)
{
    struct vt_stopped node;
    vt_status status = vt_stopped_open(cli, vt_cli_arg(cli, 0), &node, err);

    vt_json_begin(&c->answer);
    vt_json_open_array(&c->answer, "chains");
    if (status == VT_OK) {
        status = vt_stopped_each(&node, repairs ? repair_chain : check_chain, c,
                                 err);
    }
    vt_stopped_close(&node);
    return status;
}

int vt_cmd_db_check(struct vt_cli *cli)
{
    struct check c = {.damage = VT_ERR_INIT};
    struct vt_err err = VT_ERR_INIT;
    const vt_status status = run(cli, 0, &c, &err);

    return vt_report_end_audits(cli, status, &err, &c.answer, &c.damage,
                                "run `vtchain db repair`");
}

int vt_cmd_db_repair(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"CHAIN", "name", 0},
                                               {"RESULT", "result", 0},
                                               {"HEIGHT", "kept_height", 1},
                                               {"OLD DATA", "replaced", 0}};
    struct check c = {.damage = VT_ERR_INIT};
    struct vt_err err = VT_ERR_INIT;
    const vt_status status = run(cli, 1, &c, &err);

    return vt_report_end(cli, status, &err, &c.answer, VT_COLUMNS(columns));
}
