/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_deploy.c - net init FILE: the passes of a run, and its answer.
 */
#include "base/alloc.h"
#include "cli/extension.h"
#include "cli/net/deploy.h"
#include "cli/paths.h"
#include "cli/plugins.h"
#include "net/loop.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define NOTES_MAX 1048576u
/* It outlasts [pages], as the wallets in the customers' browsers do. */
#define WALLET_RECORD VT_NET_ADMIN "/applied/wallet.origin"

/* ---- changes that need --confirm ----------------------------------------- */

static void find_changed_access(struct vt_deploy *run, struct vt_buf *out)
{
    for (size_t i = 0; i < run->file.chain_count; i++) {
        const struct vt_deployment_chain *chain = &run->file.chains[i];
        const char *before =
            vt_doc_value(&run->chains[i].applied, "channel", "access", "");

        if (!chain->is_listed && strcmp(before, "listed") == 0) {
            (void)vt_buf_printf(out,
                                "%s: this opens the listed chain %s, so that "
                                "anybody can read it and its whole history; "
                                "without `access = open` it stays closed.\n",
                                chain->where, chain->name);
        } else if (strcmp(before, "open") == 0 &&
                   vt_doc_find(&run->file.source, chain->section, "access") ==
                       NULL) {
            (void)vt_buf_printf(out,
                                "%s: this closes the open chain %s to clients "
                                "without a token and to other nodes; `access = "
                                "open` keeps it open.\n",
                                chain->where, chain->name);
        }
    }
}

static void find_moved_wallet(struct vt_deploy *run, struct vt_buf *out)
{
    const struct vt_doc_row *row =
        vt_doc_find(&run->file.source, "pages", "wallet_origin");
    const char *now = run->file.pages.wallet.origin;
    SCOPED_BUF before = VT_BUF_INIT(VT_NET_FILE_MAX);
    char path[PATH_MAX];

    if (row != NULL &&
        vt_file_read(vt_deploy_path(run, path, WALLET_RECORD), &before) == 0 &&
        strcmp(vt_buf_text(&before), now) != 0) {
        (void)vt_buf_printf(out,
                            "%s: this moves the wallet from %s to %s. Browsers "
                            "keep keys by origin, so every customer must "
                            "restore her wallet from its backup, and another "
                            "host name ends her passkeys.\n",
                            row->where, vt_buf_text(&before), now);
    }
}

static int record_wallet(struct vt_deploy *run)
{
    const struct vt_view origin = vt_view_str(run->file.pages.wallet.origin);
    char path[PATH_MAX];

    (void)vt_deploy_path(run, path, WALLET_RECORD);
    return origin.len == 0 || vt_deploy_file_is(path, origin)
               ? 0
               : vt_deploy_save(run, path, origin);
}

/* One refusal names all such changes, because one flag confirms them all. */
static int check_consequences(struct vt_deploy *run)
{
    struct vt_buf *grave = &run->grave;
    const int is_confirmed = vt_cli_flag(run->cli, "confirm");

    find_changed_access(run, grave);
    find_moved_wallet(run, grave);
    if (grave->failed != VT_OK) {
        return vt_cli_no_memory(run->cli);
    }
    if (grave->len > 0 && !is_confirmed && !vt_cli_flag(run->cli, "dry_run")) {
        /* An error is one line. */
        for (size_t i = 0; i < grave->len; i++) {
            grave->data[i] = grave->data[i] == '\n' ? ' ' : grave->data[i];
        }
        return vt_cli_fail(run->cli, VT_EXIT_FAILED, "unconfirmed",
                           "nothing has changed; if you mean the following, "
                           "repeat the command with --confirm. %.*s",
                           (int)grave->len - 1, vt_buf_text(grave));
    }
    if (grave->len > 0) {
        (void)vt_buf_printf(&run->warnings, "WARNING: %s%s", vt_buf_text(grave),
                            is_confirmed ? "" : "That needs --confirm.\n");
    }
    return 0;
}

/* ---- the folders --------------------------------------------------------- */

/* Frees what a pass has planned. */
static void forget_plan(struct vt_deploy *run)
{
    vt_deploy_chains_fini(run);
    vt_doc_fini(&run->files);
    vt_doc_fini(&run->grants);
}

/* Also forgets what it had to say. */
static void end_pass(struct vt_deploy *run)
{
    SCOPED_JSON changes = NULL;

    (void)vt_json_end(&run->changes, &changes);
    forget_plan(run);
    vt_buf_clear(&run->notes);
    memset(run->needs, 0, sizeof run->needs);
}

static int pass(struct vt_deploy *run)
{
    int code = vt_deploy_recall_hosts(run);

    code = code != 0 ? code : vt_deploy_keys(run);
    code = code != 0 ? code : vt_deploy_chains(run);
    for (size_t i = 0; i < run->file.inventory.count && code == 0; i++) {
        code = vt_deploy_host(run, i);
    }
    return code != 0 ? code : vt_deploy_kubernetes(run);
}

static int lock_admin(struct vt_deploy *run, int *lock)
{
    char path[PATH_MAX];

    if (*lock >= 0) {
        return 0;
    }
    *lock = open(vt_deploy_path(run, path, VT_NET_ADMIN),
                 O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (*lock >= 0 && flock(*lock, LOCK_EX | LOCK_NB) != 0) {
        return vt_cli_failed(run->cli,
                             "another command is changing %s; repeat this one "
                             "when that has ended",
                             run->dir);
    }
    if (vt_deploy_exists(
            vt_deploy_path(run, path, VT_NET_ADMIN "/" VT_NET_INVENTORY))) {
        return vt_cli_failed(run->cli,
                             "%s was written from --hosts; extend it with "
                             "`vtchain net add`, or choose another --out",
                             run->dir);
    }
    run->is_new =
        !vt_deploy_exists(vt_deploy_path(run, path, VT_NET_ADMIN "/main.ini"));
    return 0;
}

static int write_folders(struct vt_deploy *run, int *lock)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (lock_admin(run, lock) != 0 || vt_deploy_check_items(run) != 0 ||
        pass(run) != 0 || vt_deploy_check_abandon(run) != 0 ||
        vt_deploy_check_addresses(run) != 0 || check_consequences(run) != 0 ||
        vt_cli_flag(run->cli, "dry_run")) {
        return run->cli->exit_code;
    }
    end_pass(run);
    vt_json_begin_array(&run->changes);
    run->writes = 1;
    if (vt_path_make_parent(vt_deploy_path(run, path, VT_NET_ADMIN "/hosts/"),
                            &err) != VT_OK) {
        return vt_cli_fail_err(run->cli, &err);
    }
    return lock_admin(run, lock) != 0 || pass(run) != 0 ? run->cli->exit_code
                                                        : record_wallet(run);
}

/* A restart stays due until the node's uptime shows it. */
static void check_restart(struct vt_deploy *run, size_t host)
{
    SCOPED_JSON status = NULL;
    char path[PATH_MAX];
    struct stat mark;

    if (run->needs[host] >= VT_NEEDS_RESTART ||
        stat(vt_deploy_restart_mark(run, host, path), &mark) != 0) {
        return;
    }
    status = vt_deploy_status(run, host, nullptr);
    if (status == NULL ||
        vt_clock_wall_ms() - (int64_t)vt_json_u64_or(status, "uptime_ms", 0) <
            (int64_t)mark.st_mtim.tv_sec * 1000 +
                mark.st_mtim.tv_nsec / 1000000) {
        run->needs[host] = status == NULL ? VT_NEEDS_START : VT_NEEDS_RESTART;
    } else if (run->writes) {
        (void)unlink(path);
    }
}

/* ---- the answer ---------------------------------------------------------- */

/* A new folder is one line, not one for each of its files. */
static void print_changes(const struct vt_deploy *run,
                          const struct vt_json *changes)
{
    char last[VT_NET_HOST_TEXT] = "";

    VT_JSON_FOR (change, changes) {
        const char *action = vt_json_text_or(change, "action", "");
        const char *what = vt_json_text_or(change, "what", "");
        const size_t len = strcspn(what, "/") + 1;

        if (run->is_new) {
            continue;
        }
        if (strcmp(action, "create") == 0 && last[0] != '\0' &&
            strncmp(what, last, len) == 0) {
            (void)printf(" %s", what + len);
            continue;
        }
        (void)printf("%s%-7s %s",
                     change == vt_json_item(changes, 0) ? "" : "\n", action,
                     what);
        (void)snprintf(last, sizeof last, "%s",
                       strcmp(action, "create") == 0 ? what : "");
        VT_JSON_FOR (row, vt_json_at(change, "rows")) {
            (void)printf("\n          %s", vt_json_text_or(row, "", ""));
        }
    }
    if (run->is_new) {
        (void)printf("create  %s: " VT_NET_ADMIN " and %zu hosts\n", run->dir,
                     run->file.inventory.count);
    } else {
        (void)printf("%s\n", vt_json_count(changes) == 0
                                 ? "The folders are up to date."
                                 : "");
    }
}

static void explain_needs(struct vt_deploy *run)
{
    static const char *const advice[] = {
        [VT_NEEDS_COPY] = "Copy these folders; their nodes need no restart:",
        [VT_NEEDS_RESTART] =
            "Copy these folders, and restart their nodes one at a time:",
        [VT_NEEDS_START] = "Copy these folders, and run `vtchain node "
                           "FOLDER/node.ini` on their hosts:"};

    for (unsigned need = VT_NEEDS_COPY; need <= VT_NEEDS_START; need++) {
        const char *head = advice[need];

        for (size_t i = 0; i < run->file.inventory.count; i++) {
            if (run->needs[i] == need) {
                (void)vt_buf_printf(&run->notes, "%s %s", head,
                                    run->file.inventory.hosts[i].name);
                head = "";
            }
        }
        (void)vt_buf_printf(&run->notes, "%s", head[0] == '\0' ? "\n" : "");
    }
}

static void explain_tolerance(struct vt_deploy *run)
{
    for (size_t i = 0; i < run->file.chain_count; i++) {
        const struct vt_deployment_chain *chain = &run->file.chains[i];

        vt_net_explain_tolerance(
            chain->name, run->chains[i].quorum,
            (size_t)__builtin_popcountll(chain->validators), &run->warnings);
        if (__builtin_popcountll(chain->hosts & run->file.data_hosts) == 1) {
            (void)vt_buf_printf(&run->warnings,
                                "WARNING: %s has one data node, so its hosted "
                                "files survive no loss of that host.\n",
                                chain->name);
        }
    }
}

static void explain(struct vt_deploy *run)
{
    const struct vt_deployment *d = &run->file;

    explain_needs(run);
    explain_tolerance(run);
    for (size_t i = 0; i < d->inventory.count; i++) {
        if (run->needs[i] == VT_NEEDS_START) {
            vt_net_explain_request(&d->inventory.hosts[i], &run->notes);
        }
    }
    if (!run->writes) {
        (void)vt_buf_printf(&run->notes,
                            "This was a dry run; nothing has changed.\n");
        return;
    }
    if (run->is_incomplete) {
        (void)vt_buf_printf(&run->notes, "Repeat this command for the steps "
                                         "that wait; --wait 10m waits for the "
                                         "nodes.\n");
    }
    if (run->is_new) {
        vt_net_explain_admin(run->dir, d->name, &d->inventory, &run->notes);
    }
    if (!run->is_incomplete && d->pages.hosts != 0) {
        (void)vt_buf_printf(&run->notes, "Wallet: %s/wallet/\n",
                            d->pages.wallet.origin);
        for (size_t i = 0; i < d->application_count; i++) {
            (void)vt_buf_printf(&run->notes, "%s: %s/apps/#/%s/%s\n",
                                d->applications[i].name, d->pages.site.origin,
                                d->applications[i].chain->name,
                                d->applications[i].name);
        }
    }
}

static int answer(struct vt_deploy *run, const struct vt_json *changes)
{
    static const char *const needs[] = {"nothing", "copy", "restart", "start"};
    SCOPED_JSON steps = NULL;
    struct vt_json_maker m;

    (void)vt_json_end(&run->steps, &steps);
    vt_json_begin(&m);
    vt_json_put_bool(&m, "dry_run", !run->writes);
    vt_json_put_bool(&m, "complete", !run->is_incomplete);
    vt_json_put(&m, "changes", changes);
    vt_json_put(&m, "steps", steps);
    vt_json_open_array(&m, "hosts");
    for (size_t i = 0; i < run->file.inventory.count; i++) {
        vt_json_open_object(&m, NULL);
        vt_net_put_host(&m, run->dir, &run->file.inventory.hosts[i]);
        vt_json_put_text(&m, "needs", needs[run->needs[i]]);
        vt_json_close(&m);
    }
    vt_json_close(&m);
    vt_json_put_text(&m, "next", vt_buf_text(&run->notes));
    if (!run->cli->json && run->notes.len > 0) {
        (void)printf("\n%s", vt_buf_text(&run->notes));
    }
    return vt_cli_report(run->cli, run->cli->exit_code, &m);
}

/* Prints the changes of the last pass, and adds them to `all`. */
static void take_changes(struct vt_deploy *run, struct vt_json_maker *all)
{
    SCOPED_JSON changes = NULL;

    (void)vt_json_end(&run->changes, &changes);
    vt_json_begin_array(&run->changes);
    if (!run->cli->json) {
        print_changes(run, changes);
    }
    VT_JSON_FOR (change, changes) {
        vt_json_put(all, NULL, change);
    }
}

/* A host that was relieved leaves the folders, and then the read policies. */
static int run_steps(struct vt_deploy *run, struct vt_json_maker *changes)
{
    int code = vt_deploy_steps(run);

    while (code == 0 && run->has_relieved) {
        run->has_relieved = false;
        forget_plan(run);
        code = pass(run);
        take_changes(run, changes);
        code = code != 0 ? code : vt_deploy_steps(run);
    }
    return code;
}

/* The folders have changed even if a step fails, so the answer comes anyway. */
static int finish(struct vt_deploy *run)
{
    struct vt_cli *cli = run->cli;
    SCOPED_JSON changes = NULL;
    struct vt_json_maker all;
    struct vt_cli failed;

    vt_json_begin_array(&all);
    take_changes(run, &all);
    vt_json_begin_array(&run->steps);
    if (vt_cli_u64(cli, "wait") > 0) {
        run->deadline_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "wait");
    }
    run->is_incomplete |= run_steps(run, &all) != 0;
    (void)vt_json_end(&all, &changes);
    failed = *cli;
    vt_cli_forget_error(cli);
    for (size_t i = 0; i < run->file.inventory.count; i++) {
        check_restart(run, i);
    }
    explain(run);
    (void)vt_buf_printf(&run->notes, "%s", vt_buf_text(&run->warnings));
    if (failed.exit_code != 0) {
        (void)vt_cli_fail(cli, failed.exit_code, failed.code, "%s",
                          failed.message);
    } else if (run->is_incomplete && run->writes) {
        vt_cli_pending(cli, "some steps still wait; repeat the command");
    }
    return answer(run, changes);
}

/* ---- the command --------------------------------------------------------- */

static int make_scratch(struct vt_deploy *run)
{
    const char *base = secure_getenv("TMPDIR");
    char real[PATH_MAX];

    if (realpath(base == NULL || base[0] == '\0' ? "/tmp" : base, real) !=
        NULL) {
        (void)snprintf(run->scratch, sizeof run->scratch,
                       "%.3000s/vtchain-XXXXXX", real);
    }
    if (mkdtemp(run->scratch) != NULL) {
        return 0;
    }
    run->scratch[0] = '\0';
    return vt_cli_failed(run->cli, "no temporary folder: %s; set TMPDIR",
                         strerror(errno));
}

int vt_cmd_net_deploy(struct vt_cli *cli)
{
    struct vt_deploy *run = vt_alloc(sizeof *run);
    int lock = -1;
    int code;

    if (run == NULL) {
        return vt_cli_no_memory(cli);
    }
    run->cli = cli;
    run->dir = vt_cli_text(cli, "out");
    run->notes = (struct vt_buf)VT_BUF_INIT(NOTES_MAX);
    run->warnings = run->grave = run->notes;
    vt_json_begin_array(&run->changes);
    code = vt_deployment_read(cli, vt_cli_arg(cli, 0), &run->file);
    code = code != 0 ? code : vt_cli_registry(cli, &run->registry);
    for (size_t i = 0; code == 0 && vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->net_expand != NULL) {
            code = vt_cli_extensions[i]->net_expand(run);
        }
    }
    code = code != 0 ? code : make_scratch(run);
    code = code != 0 ? code : write_folders(run, &lock);
    if (code == 0) {
        vt_catch_interrupts(0);
        code = finish(run);
    }
    end_pass(run);
    if (run->scratch[0] != '\0') {
        vt_dir_remove(run->scratch);
    }
    if (lock >= 0) {
        (void)close(lock);
    }
    vt_buf_fini(&run->notes);
    vt_buf_fini(&run->warnings);
    vt_buf_fini(&run->grave);
    vt_json_free(run->subchains);
    vt_cli_ca_close(&run->ca);
    vt_doc_fini(&run->file.source);
    vt_registry_free(run->registry);
    vt_free(run);
    return code;
}
