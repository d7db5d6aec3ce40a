/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_show.c - app list, show, verify and fetch.
 */
#include "cli/cmd_module.h"
#include "modules/applications/cli/commands.h"
#include "modules/applications/cli/lookup.h"
#include "modules/contracts/cli/sdk.h"

#include <inttypes.h>
#include <string.h>

#define VERSIONS_SHOWN 20u
#define SENTENCE_SIZE 400u

/* ---- list ---------------------------------------------------------------- */

static void print_list(const struct vt_json *page)
{
    static const struct vt_column columns[] = {
        {"NAME", "application.name", 0},
        {"VERSION", "version.label", 0},
        {"STATE", "state", 0},
        {"PAUSED CONTRACTS", "paused_contracts", 1},
        {"USE FEE", "version.use_fee", 1},
        {"EARNED", "application.earned", 1},
        {"TITLE", "version.title", 0}};

    (void)vt_table_array(vt_json_at(page, "items"), VT_COLUMNS(columns),
                         "no applications", stdout);
}

int vt_cmd_app_list(struct vt_cli *cli)
{
    SCOPED_JSON page = NULL;
    struct vt_json_maker m;

    if (vt_cli_query(cli, "applications.list", &page, PAGE_PARAMS(cli)) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    vt_json_put(&m, "next", vt_json_at(page, "next"));
    vt_json_open_array(&m, "items");
    VT_JSON_FOR (item, vt_json_at(page, "items")) {
        SCOPED_JSON app = NULL;

        if (vt_app_status(cli, vt_json_text_or(item, "name", ""), 0, &app) !=
            0) {
            vt_json_free(vt_cli_made(cli, &m));
            return cli->exit_code;
        }
        vt_json_open_object(&m, nullptr);
        vt_json_put_members(&m, app);
        vt_json_put_u64(&m, "paused_contracts",
                        vt_json_count(vt_json_at(app, "paused")));
        vt_json_close(&m);
    }
    if (!vt_json_is_null(vt_json_at(page, "next"))) {
        vt_cli_note(cli, "there are more; continue with --after '%.512s'",
                    vt_json_text_or(page, "next", ""));
    }
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_list);
}

/* ---- show ---------------------------------------------------------------- */

/* What the state means, and what ends it. */
static void put_state(struct vt_json_maker *m, const struct vt_json *app)
{
    static const char pay[] =
        "anybody can run `vtchain app pay {application.name} --rent DAYS`";
    static const struct {
        const char *state, *why, *cure;
    } states[] = {
        {"rent_warning", "active; the rent ends at {rent_due_ms:date} UTC",
         pay},
        {"rent_grace",
         "in its grace period; it is suspended at {grace_end_ms:date} UTC",
         pay},
        {"rent_unpaid", "suspended; the rent ended at {rent_due_ms:date} UTC",
         pay},
        {"erased", "suspended; its bundle was erased",
         "the owner runs `vtchain app upgrade` in its folder"},
        {"no_certificate",
         "suspended; its certificate has expired or is revoked",
         "a registrar certifies the owner as a publisher; before rule version "
         "3, the owner then runs `vtchain app upgrade` in its folder"},
        {"retired", "retired by its owner",
         "the owner can run `vtchain app rollback {application.name} "
         "VERSION`"}};
    const char *meaning =
        vt_json_is_null(vt_json_at(app, "rent_due_ms"))
            ? "active"
            : "active; the rent is paid until {rent_due_ms:date} UTC";
    SCOPED_BUF why = VT_BUF_INIT(SENTENCE_SIZE);
    SCOPED_BUF cure = VT_BUF_INIT(SENTENCE_SIZE);

    for (size_t i = 0; i < sizeof states / sizeof *states; i++) {
        if (vt_app_is(app, states[i].state)) {
            meaning = states[i].why;
            vt_json_expand(app, states[i].cure, &cure);
        }
    }
    vt_json_expand(app, meaning, &why);
    if (!vt_json_is_null(vt_json_at(app, "paused"))) {
        vt_buf_printf(&why, "; a paused contract answers only views");
    }
    vt_json_put_text(m, "state_text", vt_buf_text(&why));
    if (cure.len > 0) {
        vt_json_put_text(m, "cure", vt_buf_text(&cure));
    }
}

static int put_versions(struct vt_cli *cli, const struct vt_json *app,
                        struct vt_json_maker *m)
{
    const uint64_t count = vt_json_u64_or(app, "application.versions", 0);
    int code = 0;

    vt_json_open_array(m, "versions");
    for (uint64_t i = 0; i < count && i < VERSIONS_SHOWN && code == 0; i++) {
        SCOPED_JSON version = NULL;

        code = vt_app_version(cli, vt_json_text_or(app, "application.name", ""),
                              count - i, &version);
        if (code == 0) {
            vt_json_put(m, NULL, version);
        }
    }
    vt_json_close(m);
    return code;
}

static void print_version(const struct vt_json *version)
{
    static const struct vt_column fields[] = {
        {"version", "label", 0},
        {"title", "title", 0},
        {"use fee", "use_fee", 0},
        {"data nodes' %", "provider_share", 0},
        {"exit methods", "exit_methods", 0},
        {"bundle", "bundle", 0}};

    (void)vt_table_fields(version, VT_COLUMNS(fields), stdout);
    vt_json_show(version, vt_json_u64_or(version, "use_period_ms", 0) > 0
                              ? "the fee buys   {use_period_ms:duration}\n"
                              : "the fee buys   one call\n");
    VT_JSON_FOR (contract, vt_json_at(version, "contracts")) {
        vt_json_show(contract, "contract       {}\n");
    }
}

static void print_app(const struct vt_json *app)
{
    static const struct vt_column fields[] = {
        {"application", "application.name", 0},
        {"owner", "application.owner", 0},
        {"offered to", "offered_to", 0},
        {"state", "state_text", 0},
        {"cure", "cure", 0},
        {"use fees paid", "application.earned", 0}};
    static const struct vt_column columns[] = {{"NUMBER", "number", 1},
                                               {"VERSION", "label", 0},
                                               {"USE FEE", "use_fee", 1},
                                               {"BUNDLE", "bundle", 0}};

    (void)vt_table_fields(app, VT_COLUMNS(fields), stdout);
    if (!vt_app_is(app, "retired")) {
        print_version(vt_json_at(app, "version"));
    }
    (void)putchar('\n');
    (void)vt_table_array(vt_json_at(app, "versions"), VT_COLUMNS(columns), "",
                         stdout);
}

static int show_app(struct vt_cli *cli, const char *name)
{
    SCOPED_JSON app = NULL;
    struct vt_json_maker m;
    int code = vt_app_status(cli, name, 0, &app);

    if (code == 0) {
        vt_json_begin(&m);
        vt_json_put_members(&m, app);
        put_state(&m, app);
        code = put_versions(cli, app, &m);
        code = code != 0 ? vt_cli_report(cli, code, &m)
                         : vt_cli_show(cli, vt_cli_made(cli, &m), print_app);
    }
    return code;
}

/* The commands of modules take the parts of a key as their arguments. */
static int with_key(struct vt_cli *cli, const char *name, const char *number,
                    int (*run)(struct vt_cli *cli, const char *method))
{
    const char *typed[] = {cli->args[0], cli->args[1]};
    const size_t count = cli->arg_count;
    int code;

    cli->args[0] = number;
    cli->args[1] = name;
    cli->arg_count = count < 2 ? 2 : count;
    code = run(cli, "applications.version");
    memcpy((void *)cli->args, (const void *)typed, sizeof typed);
    cli->arg_count = count;
    return code;
}

int vt_cmd_app_show(struct vt_cli *cli)
{
    struct vt_json *version = NULL;
    char name[VT_APP_NAME_MAX + 1];
    char number[24];

    if (vt_app_name(cli, name) != 0) {
        return cli->exit_code;
    }
    if (cli->arg_count == 1 && !vt_cli_flag(cli, "proof")) {
        return show_app(cli, name);
    }
    if (vt_app_choose(cli, name, vt_cli_arg(cli, 1), &version) != 0) {
        return cli->exit_code;
    }
    if (!vt_cli_flag(cli, "proof")) {
        return vt_cli_show(cli, version, print_version);
    }
    (void)snprintf(number, sizeof number, "%" PRIu64,
                   vt_json_u64_or(version, "number", 0));
    vt_json_free(version);
    vt_cli_note(cli,
                "`vtchain app verify %s %s FILE --genesis FILE` checks this",
                name, number);
    return with_key(cli, name, number, vt_cli_module_query);
}

int vt_cmd_app_verify(struct vt_cli *cli)
{
    return with_key(cli, vt_cli_arg(cli, 0), vt_cli_arg(cli, 1),
                    vt_cli_module_verify);
}

/* ---- fetch --------------------------------------------------------------- */

static int extract(struct vt_cli *cli, const struct vt_json *version,
                   const struct vt_bundle *bundle, const char *dir)
{
    static const struct vt_column fields[] = {{"application", "name", 0},
                                              {"version", "label", 0},
                                              {"folder", "dir", 0},
                                              {"files", "files", 0}};
    struct vt_err err = VT_ERR_INIT;

    if (vt_project_make_folder(cli, dir) != 0) {
        return cli->exit_code;
    }
    if (vt_bundle_extract(bundle, dir, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return vt_cli_show_object(cli, fields, MEMBERS_OF(version),
                              AS_TEXT("dir", dir),
                              AS_NUMBER("files", bundle->count));
}

int vt_cmd_app_fetch(struct vt_cli *cli)
{
    const int is_source = vt_cli_flag(cli, "source");
    const char *dir = vt_cli_text(cli, "out");
    SCOPED_JSON version = NULL;
    SCOPED_JSON index = NULL;
    struct vt_bundle bundle = {0};
    char name[VT_APP_NAME_MAX + 1];
    int code;

    if (vt_app_name(cli, name) != 0 ||
        vt_app_choose(cli, name, vt_cli_arg(cli, 1), &version) != 0 ||
        vt_app_download(cli, version, is_source ? "source" : "bundle",
                        &bundle) != 0 ||
        (!is_source && vt_app_index(cli, version, &bundle, &index) != 0)) {
        code = cli->exit_code;
    } else {
        code = extract(cli, version, &bundle, dir[0] == '\0' ? name : dir);
    }
    vt_bundle_fini(&bundle);
    return code;
}
