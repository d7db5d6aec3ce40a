/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_apps.c - a deployment's assets and applications.
 */
#include "base/typed.h"
#include "cli/net/deploy.h"
#include "cli/paths.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define OPTIONS_MAX 16u
#define WORD_SIZE 1100u

/* All rows of an item's section, to see whether it has changed. */
static void put_section(const struct vt_deploy *run,
                        const struct vt_deployment_item *item,
                        struct vt_buf *out)
{
    VT_DOC_FOR (row, &run->file.source) {
        if (strcmp(row->section, item->section) == 0) {
            (void)vt_buf_printf(out, "%s = %s\n", row->key, row->value);
        }
    }
}

/* ---- assets -------------------------------------------------------------- */

struct registration {
    const char *words[OPTIONS_MAX + 6];
    char options[OPTIONS_MAX][WORD_SIZE];
};

/* The section's further keys are options of `asset register`. */
static void spell(const struct vt_deploy *run,
                  const struct vt_deployment_item *asset,
                  struct registration *out)
{
    size_t count = 0;

    *out = (struct registration){.words = {"asset", "register", asset->name,
                                           "--chain", asset->chain->name}};
    VT_DOC_FOR (row, &run->file.source) {
        if (!row->is_taken && strcmp(row->section, asset->section) == 0 &&
            count < OPTIONS_MAX) {
            char *option = out->options[count];

            (void)snprintf(option, WORD_SIZE, "--%s=%s", row->key, row->value);
            for (char *c = option; *c != '=' && *c != '\0'; c++) {
                *c = (char)(*c == '_' ? '-' : tolower((unsigned char)*c));
            }
            out->words[5 + count++] = option;
        }
    }
}

static int check_asset(struct vt_deploy *run,
                       const struct vt_deployment_item *asset)
{
    static const char *const key[] = {"--key", VT_DEPLOY_OPERATOR, NULL};
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    struct registration command;
    struct vt_err err = VT_ERR_INIT;
    struct vt_amount amount;
    struct vt_cli parsed;
    char path[PATH_MAX];

    spell(run, asset, &command);
    if (vt_cli_parse_words(&parsed, command.words, key, "") != 0) {
        (void)vt_cli_bad_input(run->cli,
                               "%s: [%s] has chain, supply and the options of "
                               "`vtchain asset register`: %s",
                               asset->where, asset->section, parsed.message);
    } else if (asset->supply != NULL &&
               vt_typed_amount(asset->supply->value,
                               (uint32_t)vt_cli_u64(&parsed, "decimals"),
                               &amount, &err) != VT_OK) {
        (void)vt_cli_bad_input(run->cli, "%s: %s", asset->supply->where,
                               err.text);
    }
    vt_cli_fini(&parsed);
    put_section(run, asset, &text);
    (void)vt_deploy_record(run, asset->chain, "asset-", asset->name, path);
    if (run->cli->exit_code == 0 && vt_deploy_exists(path) &&
        !vt_deploy_file_is(path, vt_buf_view(&text))) {
        return vt_cli_bad_input(run->cli,
                                "%s: the asset %s is registered, and its "
                                "section cannot change; %s has the rows to put "
                                "back. `vtchain asset issue` adds to a supply",
                                asset->where, asset->name, path);
    }
    return run->cli->exit_code;
}

int vt_deploy_asset(struct vt_deploy *run,
                    const struct vt_deployment_item *asset)
{
    const char *chain = asset->chain->name;
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    SCOPED_JSON known = NULL;
    struct registration command;
    char id[256];
    char path[PATH_MAX];

    if (vt_deploy_exists(
            vt_deploy_record(run, asset->chain, "asset-", asset->name, path))) {
        return 0;
    }
    (void)snprintf(id, sizeof id, "%s/%s", run->operator, asset->name);
    spell(run, asset, &command);
    (void)vt_deploy_run(run, &known, "asset", "show", id, "--chain", chain);
    if (vt_deploy_allow_missing(run) != 0 ||
        (known == NULL &&
         vt_deploy_step(run, chain, "register the asset %s", asset->name) &&
         vt_deploy_run_words(run, 1, command.words, NULL) != 0)) {
        return run->cli->exit_code;
    }
    /* The request id covers a transaction that an interrupted run left pending.
     */
    if (asset->supply != NULL &&
        strcmp(vt_json_text_or(known, "supply", "0"), "0") == 0 &&
        vt_deploy_step(run, chain, "issue %s %s", asset->supply->value,
                       asset->name) &&
        vt_deploy_sign(run, "asset", "issue", run->operator,
                       asset->supply->value, id, "--chain", chain,
                       "--request-id", asset->section) != 0) {
        return run->cli->exit_code;
    }
    put_section(run, asset, &text);
    return vt_deploy_save(run, path, vt_buf_view(&text));
}

/* ---- applications -------------------------------------------------------- */

static const char *copy_of(const struct vt_deploy *run,
                           const struct vt_deployment_item *app,
                           char out[PATH_MAX])
{
    return vt_deploy_path(run, out, VT_NET_ADMIN "/applications/%s", app->name);
}

static vt_status read_manifest(const char *dir, struct vt_doc *out,
                               struct vt_err *err)
{
    char path[PATH_MAX + 16];

    (void)snprintf(path, sizeof path, "%s/app.ini", dir);
    return vt_doc_read(out, path, vt_view_of(NULL, 0), err);
}

static int check_application(struct vt_deploy *run,
                             const struct vt_deployment_item *app)
{
    SCOPED_DOC manifest = {.first = NULL};
    SCOPED_JSON templates = NULL;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (app->folder == NULL) {
        return vt_deploy_run(run, &templates, "app", "new", "--list") != 0 ||
                       vt_json_named(templates, app->template->value) != NULL
                   ? run->cli->exit_code
                   : vt_cli_bad_input(run->cli,
                                      "%s: there is no template '%.40s'; "
                                      "`vtchain app new --list` shows them",
                                      app->template->where,
                                      app->template->value);
    }
    if (read_manifest(vt_deployment_file(&run->file, app->folder, path),
                      &manifest, &err) != VT_OK) {
        return vt_cli_bad_input(run->cli, "%s: %s", app->folder->where,
                                err.text);
    }
    return strcmp(vt_doc_value(&manifest, "application", "name", ""),
                  app->name) == 0
               ? 0
               : vt_cli_bad_input(run->cli,
                                  "%s: %s/app.ini must have `name = %s`, like "
                                  "this section",
                                  app->folder->where, path, app->name);
}

int vt_deploy_check_items(struct vt_deploy *run)
{
    int code = 0;

    for (size_t i = 0; i < run->file.asset_count && code == 0; i++) {
        code = check_asset(run, &run->file.assets[i]);
    }
    for (size_t i = 0; i < run->file.application_count && code == 0; i++) {
        code = check_application(run, &run->file.applications[i]);
    }
    return code;
}

/* The label in a folder's manifest, or "" if there is none. */
static void read_version(const char *dir, char out[128])
{
    SCOPED_DOC manifest = {.first = NULL};
    struct vt_err err = VT_ERR_INIT;

    (void)read_manifest(dir, &manifest, &err);
    (void)snprintf(out, 128, "%s",
                   vt_doc_value(&manifest, "application", "version", ""));
}

/* A template is copied once, and then belongs to the operator. */
static int copy_template(struct vt_deploy *run,
                         const struct vt_deployment_item *app, const char *copy)
{
    struct vt_err err = VT_ERR_INIT;
    char fresh[PATH_MAX];

    if (vt_deploy_exists(copy)) {
        return 0;
    }
    vt_dir_remove(vt_deploy_path(
        run, fresh, VT_NET_ADMIN "/applications/.new/%s", app->name));
    if (vt_path_make_parent(fresh, &err) != VT_OK) {
        return vt_cli_fail_err(run->cli, &err);
    }
    if (vt_deploy_run(run, NULL, "app", "new", fresh, "--template",
                      app->template->value) != 0) {
        return run->cli->exit_code;
    }
    return rename(fresh, copy) == 0
               ? 0
               : vt_cli_failed(run->cli, "%s: %s", copy, strerror(errno));
}

/* The copy of the same version stays below the new files, because an
 * interrupted `app publish` finds its deployments there. */
static int copy_folder(struct vt_deploy *run, const char *source,
                       const char *copy, const char *version)
{
    static const struct vt_doc none = {.first = NULL};
    const char *const argv[] = {"cp",   "-RT", "--no-preserve=mode",
                                source, copy,  NULL};
    struct vt_err err = VT_ERR_INIT;
    char copied[128];

    read_version(copy, copied);
    if (strcmp(copied, version) != 0) {
        vt_dir_remove(copy);
    }
    return vt_path_make_parent(copy, &err) == VT_OK
               ? vt_deploy_shell(run, argv, ".", &none)
               : vt_cli_fail_err(run->cli, &err);
}

static int has_version(const struct vt_json *app, const char *label)
{
    VT_JSON_FOR (version, vt_json_at(app, "versions")) {
        if (vt_json_text_is(version, "label", label)) {
            return 1;
        }
    }
    return 0;
}

/* Somebody else may have taken the name first, and customers must not be sent
 * there. One that this deployment has published may have changed hands. */
static int check_owner(struct vt_deploy *run,
                       const struct vt_deployment_item *app,
                       const struct vt_json *known, const char *copy)
{
    const char *text = vt_json_text_or(known, "application.owner", "");
    struct vt_err err = VT_ERR_INIT;
    struct vt_address governor;
    struct vt_address owner;

    return known == NULL || vt_deploy_exists(copy) ||
                   (vt_address_parse(text, &owner, &err) == VT_OK &&
                    vt_address_parse(run->operator, & governor, &err) ==
                        VT_OK &&
                    vt_address_eq(&owner, &governor))
               ? 0
               : vt_cli_failed(run->cli,
                               "%s: the application %s on %s belongs to %s, "
                               "not to the governor; choose another name",
                               app->where, app->name, app->chain->name, text);
}

static int publish(struct vt_deploy *run, const struct vt_deployment_item *app,
                   const char *copy)
{
    const char *chain = app->chain->name;
    SCOPED_JSON known = NULL;
    char source[PATH_MAX];
    char version[128];

    read_version(app->folder == NULL
                     ? copy
                     : vt_deployment_file(&run->file, app->folder, source),
                 version);
    (void)vt_deploy_run(run, &known, "app", "show", app->name, "--chain",
                        chain);
    if (vt_deploy_allow_missing(run) != 0 ||
        check_owner(run, app, known, copy) != 0 ||
        (known != NULL &&
         (version[0] == '\0' || has_version(known, version))) ||
        !vt_deploy_step(run, chain, "%s %s%s%s",
                        known == NULL ? "publish" : "upgrade", app->name,
                        version[0] == '\0' ? "" : " ", version)) {
        return run->cli->exit_code;
    }
    if ((app->folder == NULL ? copy_template(run, app, copy)
                             : copy_folder(run, source, copy, version)) != 0 ||
        vt_deploy_await_data_nodes(run, app->chain) != 0) {
        return run->cli->exit_code;
    }
    return vt_deploy_sign(run, "app", known == NULL ? "publish" : "upgrade",
                          copy, "--chain", chain);
}

static int run_setup(struct vt_deploy *run,
                     const struct vt_deployment_item *app, const char *copy)
{
    SCOPED_DOC variables = {.first = NULL};
    struct vt_err err = VT_ERR_INIT;
    char real[PATH_MAX];
    char path[PATH_MAX];
    char script[PATH_MAX + 16];
    const char *const argv[] = {"sh", script, NULL};

    VT_DOC_FOR (row, &run->file.source) {
        if (!row->is_taken && strcmp(row->section, app->section) == 0) {
            (void)snprintf(path, sizeof path, "APP_%s", row->key);
            for (char *c = path; *c != '\0'; c++) {
                *c = (char)toupper((unsigned char)*c);
            }
            vt_doc_set(&variables, "", path, "%s", row->value);
        }
    }
    if (realpath(vt_deploy_path(run, path, VT_NET_ADMIN "/keys"), real) ==
        NULL) {
        return vt_cli_failed(run->cli, "%s: %s", path, strerror(errno));
    }
    vt_doc_set(&variables, "", "APP_KEYS", "%s", real);
    if (realpath(copy, real) == NULL) {
        return vt_cli_failed(run->cli, "%s: %s", copy, strerror(errno));
    }
    vt_doc_set(&variables, "", "APP_SOURCE", "%s", real);
    vt_doc_set(&variables, "", "APP_CHAIN", "%s", app->chain->name);
    vt_doc_set(&variables, "", "APP_OPERATOR", VT_DEPLOY_OPERATOR);
    (void)snprintf(script, sizeof script, "%s/setup.sh", real);
    (void)vt_deploy_path(run, path, VT_NET_ADMIN "/applications/%s.work",
                         app->name);
    if (variables.has_failed) {
        return vt_cli_no_memory(run->cli);
    }
    return vt_dir_make(path, &err) == VT_OK
               ? vt_deploy_shell(run, argv, path, &variables)
               : vt_cli_fail_err(run->cli, &err);
}

/* The script runs again after a change of the version, itself or the section.
 */
int vt_deploy_application(struct vt_deploy *run,
                          const struct vt_deployment_item *app)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    char copy[PATH_MAX];
    char path[PATH_MAX + 16];
    char version[128];

    if (publish(run, app, copy_of(run, app, copy)) != 0) {
        return run->cli->exit_code;
    }
    read_version(copy, version);
    (void)vt_buf_printf(&text, "%s\n", version);
    put_section(run, app, &text);
    (void)snprintf(path, sizeof path, "%s/setup.sh", copy);
    if (vt_file_read(path, &text) == ENOENT ||
        vt_deploy_file_is(
            vt_deploy_record(run, app->chain, "application-", app->name, path),
            vt_buf_view(&text)) ||
        !vt_deploy_step(run, app->chain->name, "run setup.sh of %s",
                        app->name)) {
        return 0;
    }
    return run_setup(run, app, copy) != 0
               ? run->cli->exit_code
               : vt_deploy_save(run, path, vt_buf_view(&text));
}
