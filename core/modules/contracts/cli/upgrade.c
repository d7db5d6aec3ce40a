/* SPDX-License-Identifier: Apache-2.0
 *
 * upgrade.c - checks an upgrade before anything is paid, and follows the
 * migration that it starts.
 */
#include "base/bytes.h"
#include "cli/run.h"
#include "modules/contracts/cli/remote.h"

#include <inttypes.h>

#define POLL_MS 250u
#define POLLS_PER_NOTE 8u
#define IDLE_POLLS_MAX 480u

int vt_interface_uses_data(const struct vt_interface *interface)
{
    int uses = interface != NULL && interface->data_version > 0;

    for (uint32_t i = 0; interface != NULL && i < interface->storage.count;
         i++) {
        uses |= interface->storage.items[i].index_count > 0;
    }
    return uses;
}

/* ---- checking ------------------------------------------------------------ */

struct asker {
    struct vt_cli *cli;
    const struct vt_address *contract;
    int code;
};

static int is_empty(void *ctx, const struct vt_declaration *storage)
{
    struct asker *asker = ctx;
    SCOPED_JSON page = NULL;
    struct vt_json_maker m;

    if (asker->code == 0) {
        vt_remote_params(asker->cli, asker->contract, &m);
        vt_json_put_view(&m, "storage", storage->name);
        asker->code = vt_cli_call(asker->cli, "contract.storage", &m, 0, &page);
    }
    return vt_json_count(vt_json_at(page, "items")) == 0;
}

static int is_package(const struct vt_json *json, const char *path,
                      const struct vt_cli_package *package)
{
    struct vt_hash id;

    return vt_json_get_hash(json, path, &id, NULL) == VT_OK &&
           vt_hash_eq(&id, &package->id);
}

int vt_remote_check_upgrade(struct vt_target *t,
                            const struct vt_upgrade_check *check)
{
    struct asker asker = {t->cli, check->address, 0};
    struct vt_upgrade upgrade = {
        .old = check->deployed,
        .next = check->package->interface,
        .versions = vt_json_u64_or(check->contract, "version", 1),
        .is_same_package =
            is_package(check->contract, "package", check->package),
        .is_empty = is_empty,
        .ctx = &asker};
    struct vt_err err = VT_ERR_INIT;
    uint32_t refusal;

    VT_JSON_FOR (version, vt_json_at(check->contract, "versions")) {
        if (is_package(version, "code", check->package)) {
            upgrade.former_version = vt_json_u64_or(version, "number", 0);
        }
    }
    refusal = vt_upgrade_judge(&upgrade, &err);
    if (asker.code != 0) {
        return asker.code;
    }
    if (upgrade.runs_migrate && check->is_restoring) {
        return vt_cli_fail(t->cli, VT_EXIT_FAILED,
                           vt_tx_code_name(VT_TX_BAD_MIGRATION),
                           "restoring this code would run its migrate again");
    }
    if (refusal == VT_TX_DONE && !upgrade.runs_migrate &&
        !check->is_restoring &&
        vt_declaration_find(&upgrade.next->methods, vt_view_str("migrate")) !=
            NULL) {
        vt_cli_note(t->cli, "migrate does not run, because data_version stays "
                            "the same");
    }
    if (refusal == VT_TX_BAD_MIGRATION && !check->is_forced) {
        return vt_cli_fail(t->cli, VT_EXIT_FAILED, vt_tx_code_name(refusal),
                           "%s", err.text);
    }
    return refusal == VT_TX_DONE || check->is_forced
               ? 0
               : vt_cli_fail(t->cli, VT_EXIT_FAILED, vt_tx_code_name(refusal),
                             "%s; %s", err.text, vt_tx_code_text(refusal));
}

/* ---- following ----------------------------------------------------------- */

static void note_counts(struct vt_cli *cli, const struct vt_json *contract)
{
    const uint64_t skipped = vt_json_u64_or(contract, "skipped_rows", 0);
    const uint64_t deleted = vt_json_u64_or(contract, "deleted_rows", 0);

    if (deleted > 0) {
        vt_cli_note(cli, "the last migration has deleted %" PRIu64 " row%s",
                    deleted, deleted == 1 ? "" : "s");
    }
    if (skipped > 0) {
        vt_cli_note(cli,
                    "the last migration has skipped %" PRIu64
                    " rows, whose keys have other types than declared",
                    skipped);
    }
}

int vt_remote_await_migration(struct vt_target *t,
                              const struct vt_address *contract,
                              struct vt_json **outcome)
{
    uint64_t rows = 0;

    for (uint32_t polls = 0, idle = 0; idle < IDLE_POLLS_MAX; polls++) {
        SCOPED_JSON answer = NULL;
        const struct vt_json *migration;
        struct vt_json_maker m;

        if (vt_cli_query(t->cli, "contract.get", &answer,
                         AS_ADDRESS("address", contract)) != 0) {
            return t->cli->exit_code;
        }
        migration = vt_json_at(answer, "migration");
        if (migration == NULL) {
            note_counts(t->cli, answer);
            return 0;
        }
        if (vt_json_text_is(migration, "status", "stopped")) {
            vt_outcome_begin(&m, VT_TX_RUN_REVERTED);
            vt_json_put(&m, "run", migration);
            *outcome = vt_cli_made(t->cli, &m);
            return *outcome != NULL ? 0 : t->cli->exit_code;
        }
        idle = vt_json_u64_or(migration, "rows", 0) == rows ? idle + 1 : 0;
        rows = vt_json_u64_or(migration, "rows", 0);
        if (polls % POLLS_PER_NOTE == 0) {
            vt_cli_note(t->cli, "migrating: %" PRIu64 " rows are done%s", rows,
                        polls == 0
                            ? "; the chain goes on if you stop this command"
                            : "");
        }
        vt_sleep_ms(POLL_MS);
    }
    return vt_cli_fail(
        t->cli, VT_EXIT_FAILED, vt_tx_code_name(VT_TX_MIGRATING),
        "the code is upgraded, but its migration has not advanced for two "
        "minutes; `vtchain contract show` tells how far it is");
}

int vt_remote_finish_migration(struct vt_target *t,
                               const struct vt_address *contract)
{
    SCOPED_JSON outcome = NULL;
    SCOPED_BUF text = VT_BUF_INIT(VT_VM_TEXT_MAX);
    struct vt_json_maker m;
    const int code = vt_remote_await_migration(t, contract, &outcome);
    const struct vt_json *migration = vt_json_at(outcome, "run");

    if (code != 0 || migration == NULL) {
        return code;
    }
    (void)vt_buf_printf(&text, "%s", vt_json_text_or(migration, "task", "?"));
    if (vt_json_at(migration, "row") != NULL) {
        (void)vt_json_print(vt_json_at(migration, "row"), 0, &text);
    }
    (void)vt_buf_printf(&text, " with ");
    vt_cli_failure_text(outcome, migration, &text);
    (void)vt_cli_fail(
        t->cli, VT_EXIT_FAILED, "migration_stopped",
        "the migration has stopped at %.700s; the contract cannot be called "
        "until you remove the cause and run `vtchain contract resume`, or "
        "`vtchain contract upgrade` with the same data_version and no "
        "arguments; both continue there",
        vt_buf_text(&text));
    vt_json_begin(&m);
    vt_json_put(&m, "migration", migration);
    return vt_cli_report(t->cli, VT_EXIT_FAILED, &m);
}
