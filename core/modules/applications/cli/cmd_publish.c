/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_publish.c - app publish, upgrade, rollback and retire.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/hooks.h"
#include "cli/table.h"
#include "modules/applications/applications.h"
#include "modules/applications/cli/commands.h"
#include "modules/applications/cli/release.h"
#include "modules/contracts/cli/commands.h"

/* ---- publishing ---------------------------------------------------------- */

static void print_release(const struct vt_json *release)
{
    static const struct vt_column fields[] = {{"application", "name", 0},
                                              {"version", "label", 0},
                                              {"number", "number", 0},
                                              {"bundle", "bundle", 0},
                                              {"source", "source", 0}};
    const struct vt_json *contracts = vt_json_at(release, "contracts");
    const struct vt_json *contract;
    const char *name = "";

    (void)vt_table_fields(release, VT_COLUMNS(fields), stdout);
    for (size_t i = 0; (contract = vt_json_member(contracts, i, &name)); i++) {
        (void)printf("contract     %s  %s\n",
                     vt_json_text_or(contract, "address", ""), name);
    }
}

static int show_release(const struct vt_release *r)
{
    const int has_result = !r->is_dry || r->costs == NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_text(&m, "name", r->manifest.name);
    vt_json_put_text(&m, "label", r->manifest.version);
    if (has_result) {
        vt_json_put_u64(&m, "number", r->number);
        vt_json_put_hash(&m, "bundle", &r->bundle.id);
        vt_release_put_contracts(r, &m);
    }
    if (has_result && r->source.archive.len > 0) {
        vt_json_put_hash(&m, "source", &r->source.id);
    }
    if (r->costs == NULL && !r->cli->request.is_repeated) {
        vt_cli_note(r->cli, "this version is current already");
    }
    if (r->costs == NULL) {
        vt_json_put_null(&m, "costs");
    } else {
        vt_json_put(&m, "costs", r->costs);
    }
    if (!has_result) {
        vt_cli_note(r->cli, "nothing was sent, because of --dry-run");
    }
    return vt_cli_show(r->cli, vt_cli_made(r->cli, &m), print_release);
}

static int release(struct vt_cli *cli, enum vt_release_mode mode)
{
    struct vt_release *r = vt_alloc(sizeof *r);
    int code = r == NULL ? vt_cli_no_memory(cli) : vt_cli_default_key(cli);

    if (r == NULL) {
        return code;
    }
    r->cli = cli;
    r->dir = cli->arg_count > 0 ? vt_cli_arg(cli, 0) : ".";
    r->sender = vt_cli_text(cli, "key");
    r->mode = mode;
    r->is_dry = vt_cli_flag(cli, "dry_run");
    code = code != 0 ? code : vt_release_run(r);
    code = code != 0 ? code : show_release(r);
    vt_release_fini(r);
    vt_free(r);
    return code;
}

int vt_cmd_app_publish(struct vt_cli *cli)
{
    return release(cli, VT_RELEASE_FIRST);
}

int vt_cmd_app_upgrade(struct vt_cli *cli)
{
    return release(cli, VT_RELEASE_UPGRADE);
}

/* ---- rolling back -------------------------------------------------------- */

struct rollback {
    struct vt_cli *cli;
    struct vt_target *target;
    const char *sender;
    char name[VT_APP_NAME_MAX + 1];
    struct vt_json *version, *index;
    struct vt_bundle bundle;
    int is_overtaken; /* It is a repeat, and another version is current now. */
};

static int choose_version(struct rollback *r)
{
    SCOPED_JSON app = NULL;
    const char *typed = vt_cli_arg(r->cli, 1);
    int code = vt_app_status(r->cli, r->name, 0, &app);
    const uint64_t current = vt_json_u64_or(app, "application.current", 0);
    struct vt_tx_app_select first;

    if (code == 0 &&
        vt_cli_request_first(r->cli, VT_CLI_MAIN_STEP, VT_TX_APP_SELECT,
                             &first) &&
        vt_view_eq(first.name, vt_view_str(r->name))) {
        r->is_overtaken = first.version != current;
        if (typed == NULL) {
            return vt_app_version(r->cli, r->name, first.version, &r->version);
        }
    }
    if (code == 0 && typed == NULL && current == 1) {
        code = vt_cli_usage(r->cli,
                            "%s has no version before its current one; name "
                            "one that `vtchain app show %s` lists",
                            r->name, r->name);
    }
    /* A retired application comes back with its newest version. */
    return code != 0 ? code
           : typed != NULL || current == 0
               ? vt_app_choose(r->cli, r->name, typed, &r->version)
               : vt_app_version(r->cli, r->name, current - 1, &r->version);
}

static int runs_package(struct rollback *r, const struct vt_code_change *change,
                        int *out)
{
    SCOPED_JSON contract = NULL;
    struct vt_hash package = {{0}};
    int code = vt_cli_query(r->cli, "contract.get", &contract,
                            AS_ADDRESS("address", change->contract));

    (void)vt_json_get_hash(contract, "package", &package, NULL);
    *out = vt_hash_eq(&package, &change->package->id);
    return code;
}

/* No migration runs: that of the old code was written for still older data. */
static int restore(struct rollback *r, const char *name,
                   const struct vt_json *entry, int is_trial)
{
    struct vt_cli_package package;
    struct vt_address address;
    const struct vt_code_change change = {.name = name,
                                          .sender = r->sender,
                                          .package = &package,
                                          .contract = &address};
    char path[VT_BUNDLE_PATH_MAX];
    int is_done = 0;
    int code;

    vt_app_package_path(name, path);
    code = vt_cli_package_parse(
        r->cli, path, vt_bundle_find(&r->bundle, path)->bytes, &package);
    if (code != 0 ||
        vt_cli_address(r->cli, vt_json_text_or(entry, "address", ""),
                       &address) != 0 ||
        runs_package(r, &change, &is_done) != 0) {
        code = r->cli->exit_code;
    } else if (!is_done && is_trial) {
        code = vt_code_change_check(r->target, &change);
    } else if (!is_done) {
        vt_cli_note(r->cli, "restoring the code of contract %s", name);
        code = vt_remote_upload(r->target, r->sender, &package);
        code = code != 0 ? code
                         : vt_code_change_send(r->target, &change, &address);
    }
    vt_cli_package_fini(&package);
    return code;
}

static int restore_all(struct rollback *r, int is_trial)
{
    const struct vt_json *contracts = vt_json_at(r->index, "contracts");
    const struct vt_json *entry;
    const char *name = "";
    int code = 0;

    for (size_t i = 0;
         code == 0 && (entry = vt_json_member(contracts, i, &name)); i++) {
        code = restore(r, name, entry, is_trial);
    }
    return code;
}

static int check_code(struct rollback *r)
{
    if (vt_app_download(r->cli, r->version, "bundle", &r->bundle) == 0 &&
        vt_app_index(r->cli, r->version, &r->bundle, &r->index) == 0 &&
        restore_all(r, 1) == 0) {
        return 0;
    }
    vt_cli_note(r->cli, "--keep-contracts rolls back all but their code");
    return r->cli->exit_code;
}

/* The version is selected first, because the chain may refuse that. */
static int roll_back(struct rollback *r)
{
    static const struct vt_column fields[] = {{"application", "name", 0},
                                              {"version", "label", 0},
                                              {"number", "number", 0}};
    const struct vt_tx_app_select p = {
        vt_view_str(r->name),
        (uint32_t)vt_json_u64_or(r->version, "number", 0)};
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    int code;

    (void)vt_tx_app_select_encode(&p, &payload);
    code = vt_release_send(r->target, r->sender, VT_TX_APP_SELECT, &payload);
    if (code == 0 && (code = restore_all(r, 0)) != 0) {
        vt_cli_note(r->cli, "`vtchain app rollback %s %s` continues this",
                    r->name, vt_json_text_or(r->version, "label", ""));
    }
    return code != 0 ? code
                     : vt_cli_show_fields(r->cli, vt_json_hold(r->version),
                                          VT_COLUMNS(fields));
}

int vt_cmd_app_rollback(struct vt_cli *cli)
{
    struct rollback r = {.cli = cli};
    int code = vt_cli_default_key(cli);

    r.sender = vt_cli_text(cli, "key");
    if (code != 0 || vt_app_name(cli, r.name) != 0 || choose_version(&r) != 0 ||
        vt_remote_open(cli, &r.target) != 0 ||
        (!vt_cli_flag(cli, "keep_contracts") && !r.is_overtaken &&
         check_code(&r) != 0)) {
        code = cli->exit_code;
    } else {
        code = roll_back(&r);
    }
    vt_target_close(r.target);
    vt_bundle_fini(&r.bundle);
    vt_json_free(r.version);
    vt_json_free(r.index);
    return code;
}

int vt_cli_read_app(struct vt_cli_form *form, const char *text, void *out)
{
    char *name = vt_arena_alloc(&form->arena, VT_APP_NAME_MAX + 1);

    (void)text; /* It is the first argument. */
    if (name == NULL || vt_app_name(form->cli, name) != 0) {
        return name == NULL ? vt_cli_no_memory(form->cli)
                            : form->cli->exit_code;
    }
    *(struct vt_view *)out = vt_view_str(name);
    return 0;
}

int vt_cli_read_prepaid_app(struct vt_cli_form *form, const char *text,
                            void *out)
{
    struct vt_view name = {0};

    if (vt_read_id(text, out)) {
        return 0;
    }
    if (vt_cli_read_app(form, text, &name) != 0) {
        return form->cli->exit_code;
    }
    *(struct vt_hash *)out = vt_prepaid_own_id(name);
    return 0;
}
