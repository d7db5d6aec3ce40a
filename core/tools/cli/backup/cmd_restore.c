/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_restore.c - backup restore: its arguments, the decision about final
 * blocks that it cannot bring back, and its answer. restore.h has the steps.
 */
#include "cli/backup/commands.h"

#include "base/alloc.h"
#include "cli/backup/report.h"
#include "cli/backup/restore.h"
#include "cli/scoped.h"
#include "net/loop.h"
#include "node/restoring.h"

#include <inttypes.h>

#define POOL_JOBS_MAX 1024u

enum decision {
    GO_ON,    /* nothing is lost, or the user has accepted it */
    AWAIT,    /* the peers may have it, and the node waits for them */
    ASK,      /* for consent */
    UNSOUND,  /* no consent makes up for it */
    ABANDONED /* the same: the backup contradicts the survivor */
};

/* ---- arguments ----------------------------------------------------------- */

static int read_places(struct vt_restore *r, const char *option, int is_node)
{
    const char *list = vt_cli_text(r->cli, option);

    while (*(list += strspn(list, ", ")) != '\0') {
        const size_t len = strcspn(list, ",");
        struct vt_restore_place *place = &r->places[r->place_count];

        if (r->place_count == VT_RESTORE_PLACES_MAX ||
            len >= sizeof place->text) {
            return vt_cli_usage(r->cli,
                                "--archive and --survivor take at most %u "
                                "places of %u bytes",
                                VT_RESTORE_PLACES_MAX, PATH_MAX - 1);
        }
        memcpy(place->text, list, len);
        place->is_node = is_node;
        r->place_count++;
        list += len;
    }
    return 0;
}

static vt_status check_target(const struct vt_stopped_chain *chain,
                              const struct vt_backup_chain *saved,
                              struct vt_err *err)
{
    if (chain->is_hosted && !saved->is_hosted) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "it is not in [chains] of %s; add it, or restore the "
                          "others with --chain",
                          chain->node->config->path);
    }
    if (!vt_cli_flag(chain->node->cli, "replace") &&
        (vt_stopped_has(chain, VT_LOG_FOLDERS) ||
         vt_stopped_has(chain, VT_STATE_FOLDERS))) {
        return vt_err_set(err, VT_E_STATE,
                          "%s has data; --replace sets it aside", chain->dir);
    }
    return VT_OK;
}

static vt_status check_targets(struct vt_restore *r, struct vt_err *err)
{
    const struct vt_backup_file *file = r->series.files[0];
    size_t selected = 0;

    for (size_t i = 0; i < file->index.chain_count; i++) {
        const struct vt_backup_chain *saved = &file->index.chains[i];
        struct vt_stopped_chain chain;

        if (!vt_report_selects(r->cli, saved->name)) {
            continue;
        }
        vt_stopped_chain_init(&r->node, saved->name, &chain);
        if (check_target(&chain, saved, err) != VT_OK) {
            return vt_err_wrap(err, "chain %s", saved->name);
        }
        selected++;
    }
    return selected > 0 ? VT_OK : vt_report_no_chain(r->cli, file->path, err);
}

/* A slip of the pen must not pass for an archive without news. */
static vt_status check_places(const struct vt_restore *r, struct vt_err *err)
{
    for (size_t i = 0; i < r->place_count; i++) {
        const struct vt_restore_place *place = &r->places[i];

        if (!place->is_used) {
            return vt_err_set(
                err, VT_E_NOTFOUND,
                "--%s %.120s has none of these chains; check %s",
                place->is_node ? "survivor" : "archive", place->text,
                place->is_node ? "the address and your rights" : "its name");
        }
    }
    return VT_OK;
}

/* ---- the decision -------------------------------------------------------- */

/* Blocks are only undone if the validators go on without them. Only a staged
 * chain gets the mark that prevents this, which an absent one would need, as
 * would one against whose missing blocks a move was paid. The mark needs a
 * height, which an unreadable archive does not give. */
static int can_await(const struct vt_restore *r,
                     const struct vt_restore_chain *c)
{
    return r->node.config->peer_count > 0 &&
           !vt_cli_flag(r->cli, "no_roll_forward") && c->loss.forked == NULL &&
           !c->loss.is_unknown &&
           (c->role == VT_RESTORE_STAGED ||
            (c->role != VT_RESTORE_ABSENT && !c->loss.was_paid_against));
}

/* The first chain that has another history than its preferred survivor. */
static const struct vt_restore_chain *find_abandoned(const struct vt_restore *r)
{
    for (size_t i = 0; i < r->count; i++) {
        const struct vt_restore_chain *c = r->chains[i];

        if (c->loss.forked != NULL && c->loss.forked == c->sources &&
            c->sources->is_survivor) {
            return c;
        }
    }
    return NULL;
}

static const struct vt_restore_chain *find_unknown(const struct vt_restore *r)
{
    for (size_t i = 0; i < r->count; i++) {
        if (r->chains[i]->loss.is_unknown) {
            return r->chains[i];
        }
    }
    return NULL;
}

static enum decision decide(const struct vt_restore *r)
{
    enum decision decision = GO_ON;

    if (find_abandoned(r) != NULL) {
        return ABANDONED;
    }
    for (size_t i = 0; i < r->count && decision != ASK; i++) {
        if (vt_restore_has_loss(r->chains[i])) {
            decision = can_await(r, r->chains[i]) ? AWAIT : ASK;
        }
    }
    decision = vt_cli_flag(r->cli, "accept_loss") ? GO_ON : decision;
    return r->imbalance.code == VT_E_CORRUPT ||
                   (r->imbalance.code != VT_OK && decision != AWAIT)
               ? UNSOUND
               : decision;
}

/* Only a running node or the node's own log shows that no later block existed.
 * Backups and archives lag behind. */
static int is_tip_known(const struct vt_restore_chain *c)
{
    for (const struct vt_block_source *s = c->sources; s != NULL; s = s->next) {
        if ((s->is_survivor || s->is_replaced) && s->last >= c->height) {
            return !vt_restore_has_loss(c);
        }
    }
    return 0;
}

/* Consent is enough, because only another node may know of the loss. Peers
 * probably have the blocks above an unknown tip, but not the pause that a
 * damaged log may have held. */
static int needs_pause(const struct vt_restore *r,
                       const struct vt_restore_chain *c)
{
    return c->role == VT_RESTORE_STAGED &&
           (vt_cli_flag(r->cli, "accept_loss") ||
            vt_cli_flag(r->cli, "pause_custody") ||
            (!is_tip_known(c) &&
             (r->node.config->peer_count == 0 || c->has_damaged_log)));
}

static void set_mark(const struct vt_restore *r, struct vt_restore_chain *c,
                     enum decision decision)
{
    const uint64_t now_ms = (uint64_t)vt_clock_wall_ms();

    if (decision == AWAIT && c->loss.last > c->height) {
        vt_restore_await(c);
    } else {
        c->mark = (struct vt_restore_mark){
            .custody_paused_ms = c->mark.custody_paused_ms,
            .custody_restored_ms = c->mark.custody_restored_ms};
    }
    c->has_consent = vt_cli_flag(r->cli, "accept_loss");
    /* Also without custody, which the lost blocks may have set up. */
    if (needs_pause(r, c) || !is_tip_known(c)) {
        c->mark.custody_restored_ms = now_ms;
    }
    if (needs_pause(r, c) && vt_stopped_has_custody(c->chain)) {
        c->mark.custody_paused_ms = now_ms;
    }
    if (decision == AWAIT && c->role == VT_RESTORE_DROPPED) {
        c->role = VT_RESTORE_KEPT;
    }
}

/* ---- the answer ---------------------------------------------------------- */

static int is_listed(const struct vt_restore_chain *c)
{
    return c->role == VT_RESTORE_STAGED || vt_restore_has_loss(c) ||
           c->is_left ||
           (c->role == VT_RESTORE_IGNORED && c->files.setup != NULL);
}

/* The sources are closed before the stores are replaced, so the losses are
 * listed first: one object for each chain. */
static struct vt_json *list_losses(struct vt_restore *r, const char *key)
{
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    for (size_t i = 0; i < r->count; i++) {
        vt_json_open_object(&m, NULL);
        vt_json_put_text(&m, "name", r->chains[i]->name);
        if (vt_restore_has_loss(r->chains[i])) {
            vt_restore_put_undone(r->chains[i], key, &m);
        }
        vt_json_close(&m);
    }
    return vt_cli_made(r->cli, &m);
}

static void put_row(const struct vt_restore_chain *c,
                    const struct vt_json *loss, int is_done,
                    struct vt_json_maker *m)
{
    static const char *const results[] = {[VT_RESTORE_STAGED] = "restored",
                                          [VT_RESTORE_KEPT] = "unchanged",
                                          [VT_RESTORE_DROPPED] = "removed",
                                          [VT_RESTORE_ABSENT] = "absent",
                                          [VT_RESTORE_IGNORED] =
                                              "log_in_memory"};

    vt_json_open_object(m, NULL);
    vt_json_put_members(m, loss);
    vt_json_put_text(m, "result",
                     c->is_left ? "left"
                     : is_done  ? results[c->role]
                                : "unchanged");
    vt_json_put_u64(m, "backup_height", c->backup_height);
    vt_json_put_u64(m, "height", c->height);
    vt_report_put_text(m, "replaced", c->files.replaced);
    vt_json_put_bool(m, "custody_paused",
                     is_done && c->mark.custody_paused_ms != 0);
    vt_json_close(m);
}

static void advise(const struct vt_restore *r, enum decision decision)
{
    int has_loss = 0;

    for (size_t i = 0; i < r->count; i++) {
        has_loss |= vt_restore_has_loss(r->chains[i]);
        if (r->chains[i]->mark.custody_paused_ms != 0) {
            vt_cli_note(r->cli,
                        "custody on %s is paused; start the node and the "
                        "operators, then run `vtchain settlement reconcile`",
                        r->chains[i]->name);
        }
    }
    if (decision == AWAIT) {
        vt_cli_note(r->cli,
                    "a validator will not vote until it has the awaited blocks "
                    "from its peers; if none has them, restore again with "
                    "--replace --accept-loss");
        return;
    }
    if (has_loss) {
        vt_cli_note(r->cli, "archives, indexes and nodes that hold the undone "
                            "blocks are of another history now; replace them, "
                            "and restore such a node with --survivor");
    }
    vt_cli_note(r->cli, "a validator will pause its voting until it cannot "
                        "contradict its earlier votes; `vtchain chain status` "
                        "shows what it waits for");
}

static vt_status refuse(struct vt_restore *r, enum decision decision)
{
    const struct vt_restore_chain *c = find_abandoned(r);
    const struct vt_restore_chain *unknown = find_unknown(r);

    if (c != NULL) {
        (void)vt_cli_fail(r->cli, VT_EXIT_FAILED, "other_history",
                          "chain %s would have another history than %s, from "
                          "block %" PRIu64 " or below. Begin with an earlier "
                          "backup (--number), or with a backup of that node",
                          c->name, c->sources->label, c->loss.fork_height);
    } else if (decision == UNSOUND) {
        (void)vt_cli_fail(r->cli, VT_EXIT_FAILED, "inconsistent",
                          "the restore would create money: %s. Restore all "
                          "chains together, name an --archive or --survivor "
                          "that has that block, or begin with an earlier "
                          "backup (--number)",
                          r->imbalance.text);
    } else if (unknown != NULL) {
        (void)vt_cli_fail(
            r->cli, VT_EXIT_FAILED, "undoes_blocks",
            "the archive of chain %s cannot be read and may have "
            "later final blocks, so no chain was changed. Make it "
            "readable, remove [archive] from the INI if a running "
            "peer has all blocks, or consent with --accept-loss",
            unknown->name);
    } else {
        (void)vt_cli_fail(
            r->cli, VT_EXIT_FAILED, "undoes_blocks",
            "the restore would undo final blocks, so no chain was "
            "changed. Name an --archive or --survivor that has "
            "them, or consent with --accept-loss");
    }
    return VT_E_STATE;
}

static vt_status conclude(struct vt_restore *r, struct vt_json_maker *answer,
                          struct vt_err *err)
{
    const enum decision decision = decide(r);
    const char *key = decision == AWAIT ? "awaited" : "undone";
    SCOPED_JSON losses = list_losses(r, key);
    vt_status status = VT_OK;

    if (losses == NULL) {
        return VT_E_NOMEM;
    }
    if (!r->cli->json) {
        vt_restore_print_undone(losses, key);
    }
    if (decision != GO_ON && decision != AWAIT) {
        status = refuse(r, decision);
    }
    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        set_mark(r, r->chains[i], decision);
    }
    status = status == VT_OK ? vt_restore_install(r, err) : status;
    for (size_t i = 0; i < r->count; i++) {
        if (is_listed(r->chains[i])) {
            put_row(r->chains[i], vt_json_item(losses, i), status == VT_OK,
                    answer);
        }
    }
    if (status == VT_OK) {
        advise(r, decision);
    }
    return status;
}

/* ---- the command --------------------------------------------------------- */

static vt_status prepare(struct vt_restore *r, struct vt_err *err)
{
    vt_status status = vt_restore_stage(r, err);

    status = status == VT_OK ? vt_restore_roll_forward(r, err) : status;
    status = status == VT_OK ? check_places(r, err) : status;
    status = status == VT_OK ? vt_restore_find_losses(r, err) : status;
    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        if (needs_pause(r, r->chains[i])) {
            status = vt_restore_open_chain(r, r->chains[i], err);
        }
    }
    return status;
}

/* A fault of the backup is reported before one of the node. */
static vt_status restore(struct vt_restore *r, const struct vt_err *node_error,
                         struct vt_json_maker *answer, struct vt_err *err)
{
    struct vt_cli *cli = r->cli;
    vt_status status = vt_report_open_series(cli, &r->series, err);

    if (status == VT_E_CORRUPT) {
        (void)vt_err_wrap(err, "copy the backup again, or choose an earlier "
                               "one with --number");
    }
    if (status == VT_OK) {
        vt_json_put_u64(answer, "number", r->series.files[0]->index.number);
    }
    if (status == VT_OK && node_error->code != VT_OK) {
        status = vt_err_set(err, node_error->code, "%s", node_error->text);
    }
    status = status == VT_OK ? check_targets(r, err) : status;
    if (status == VT_OK) {
        status = vt_restore_files_stage(&r->files, &r->node, &r->series, answer,
                                        err);
    }
    vt_json_open_array(answer, "chains");
    status = status == VT_OK ? prepare(r, err) : status;
    return status == VT_OK ? conclude(r, answer, err) : status;
}

static int lacks_log(struct vt_restore *r, const char *name)
{
    struct vt_stopped_chain chain;

    vt_stopped_chain_init(&r->node, name, &chain);
    return vt_report_selects(r->cli, name) &&
           !vt_stopped_has(&chain, VT_LOG_FOLDERS);
}

static int lacks_chains(struct vt_restore *r)
{
    const struct vt_node_config *config = r->node.config;
    struct vt_chain_entry hosted[VT_CHAINS_MAX];
    const size_t count = vt_hosted_list(&r->node.hosted, hosted, VT_CHAINS_MAX);
    int result = 0;

    for (size_t i = 0; i < config->chain_count; i++) {
        result |= lacks_log(r, config->chains[i].name);
    }
    for (size_t i = 0; i < count; i++) {
        result |= lacks_log(r, hosted[i].name);
        vt_hosted_entry_fini(&hosted[i]);
    }
    return result;
}

/* The data folder is marked before anything else can fail. A failure lifts the
 * mark only from a node that could start before, and has all its chains. */
static vt_status run(struct vt_restore *r, struct vt_json_maker *answer,
                     struct vt_err *err)
{
    struct vt_err node_error = VT_ERR_INIT;
    vt_status status =
        vt_stopped_open(r->cli, vt_cli_arg(r->cli, 1), &r->node, &node_error);
    const struct vt_node_config *config = r->node.config;
    const int is_locked =
        status == VT_OK || (r->node.lock_fd >= 0 && status != VT_E_STATE);
    const int is_repeated =
        is_locked && vt_is_restoring(config, VT_RESTORE_BEGUN);

    node_error.code = status;
    if (!is_locked) {
        return restore(r, &node_error, answer, err);
    }
    if (vt_set_restoring(config, VT_RESTORE_BEGUN, 1, err) != VT_OK) {
        return VT_E_IO;
    }
    status = restore(r, &node_error, answer, err);
    if (status == VT_OK) {
        return vt_set_restoring(config, VT_RESTORE_BEGUN, 0, err);
    }
    if (is_repeated || lacks_chains(r)) {
        vt_cli_note(r->cli,
                    "the node will not start until a restore has finished");
    } else {
        (void)vt_set_restoring(config, VT_RESTORE_BEGUN, 0, &node_error);
    }
    return status;
}

int vt_cmd_backup_restore(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"CHAIN", "name", 0},
        {"RESULT", "result", 0},
        {"BACKUP AT", "backup_height", 1},
        {"HEIGHT", "height", 1},
        {"OLD DATA", "replaced", 0}};
    struct vt_restore *r = vt_alloc(sizeof *r);
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker answer;
    vt_status status;

    if (r == NULL) {
        return vt_cli_no_memory(cli);
    }
    r->cli = cli;
    r->node.lock_fd = -1;
    r->imbalance = err;
    if (read_places(r, "archive", 0) != 0 ||
        read_places(r, "survivor", 1) != 0 ||
        (r->pool = vt_pool_new(1, POOL_JOBS_MAX)) == NULL) {
        vt_free(r);
        return cli->exit_code != 0 ? cli->exit_code : vt_cli_no_memory(cli);
    }
    vt_json_begin(&answer);
    status = run(r, &answer, &err);
    vt_restore_free_chains(r);
    vt_json_close(&answer);
    vt_json_open_object(&answer, "files"); /* vt_report_end closes it. */
    vt_restore_files_fini(&r->files, &answer);
    vt_pool_free(r->pool);
    vt_stopped_close(&r->node);
    vt_series_close(&r->series);
    vt_free(r);
    return vt_report_end(cli, status, &err, &answer, VT_COLUMNS(columns));
}
