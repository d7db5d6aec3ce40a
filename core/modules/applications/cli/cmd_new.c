/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_new.c - makes an application's folder from a template or a description.
 * The files come from the folder `applications` beside the contract SDKs, or
 * from an example application.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "cli/dev/devnet.h"
#include "cli/node.h"
#include "cli/table.h"
#include "json/json_file.h"
#include "modules/applications/cli/bundle.h"
#include "modules/applications/cli/commands.h"
#include "modules/applications/cli/description.h"
#include "modules/applications/cli/manifest.h"
#include "modules/contracts/cli/sdk.h"
#include "wire/names.h"
#include "wire/tx.h"

#include <ctype.h>
#include <stdlib.h>
#include <unistd.h>

#define TEXT_MAX VT_DESCRIPTION_OUTPUT_MAX
#define DESCRIBED "registry" /* the contract and the page of a description */

struct plan {
    struct vt_cli *cli;
    char root[PATH_MAX];        /* the folder of the templates */
    const char *kind;           /* names the contract and the page */
    const struct vt_json *json; /* the template's entry, or the description */
    const char *title;
    char symbol[VT_SYMBOL_MAX + 1]; /* "" unless it was chosen */
    char supply[64];
    char example[PATH_MAX]; /* The folder to copy, or "". */
    int is_from_sdk;        /* Each language's SDK has the contract. */
    struct vt_bundle files;
    struct vt_err err;
};

/* Only a template with a supply has `decimals`. */
static bool has_supply(const struct plan *p)
{
    return vt_json_at(p->json, "decimals") != NULL;
}

static unsigned decimals_of(const struct plan *p)
{
    return (unsigned)vt_json_u64_or(p->json, "decimals", 0);
}

static bool is_asset(const struct plan *p)
{
    return vt_json_at(p->json, "controls") != NULL;
}

/* The folder's name, as far as it fits the rule for names. */
static void choose_name(const char *dir, const char *fallback,
                        char out[VT_APP_NAME_MAX + 1])
{
    char real[PATH_MAX];
    const char *base = realpath(dir, real) == NULL ? "" : strrchr(real, '/');
    size_t len = 0;

    for (; *base != '\0' && len < VT_APP_NAME_MAX; base++) {
        const unsigned char c = (unsigned char)*base;

        if (isalpha(c) || (len > 0 && isdigit(c))) {
            out[len++] = (char)tolower(c);
        } else if (len > 0 && out[len - 1] != '-') {
            out[len++] = '-';
        }
    }
    (void)snprintf(out + len, VT_APP_NAME_MAX + 1 - len, "%s",
                   len == 0 ? fallback : "");
}

int vt_app_find_example(struct vt_cli *cli, const char *name,
                        char out[PATH_MAX])
{
    /* The second place is that of a source tree. */
    static const char *const places[] = {".", "../.."};
    char root[PATH_MAX];
    char path[2 * PATH_MAX];

    if (name[0] != '\0' && strpbrk(name, "./") == NULL &&
        vt_sdk_root(cli, root) == 0) {
        for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
            (void)snprintf(path, sizeof path, "%s/%s/configs/apps/%.64s", root,
                           places[i], name);
            if (realpath(path, out) != NULL) {
                return 1;
            }
        }
    }
    out[0] = '\0';
    return 0;
}

/* ---- the files ----------------------------------------------------------- */

static vt_status copy(struct plan *p, const char *folder, const char *ending,
                      const char *to)
{
    char from[VT_BUNDLE_PATH_MAX];

    (void)snprintf(from, sizeof from, "%s/%s.%s", folder, p->kind, ending);
    return vt_bundle_add_tree(&p->files, p->root, from, to, &p->err);
}

/* Frees the text. */
static vt_status add_text(struct plan *p, const char *path, struct vt_buf *text)
{
    const vt_status status =
        text->failed == VT_OK
            ? vt_bundle_add(&p->files, path, vt_buf_view(text), &p->err)
            : vt_err_set(&p->err, text->failed, "%s cannot be made: %s", path,
                         vt_status_text(text->failed));

    vt_buf_fini(text);
    return status;
}

/* Follows the section of the contract. The default symbol is the application's
 * name, so that a publisher's tokens usually differ. Publishing refuses a
 * clash.
 */
static void put_asset(const struct plan *p, const char *name,
                      struct vt_buf *text)
{
    char named[VT_SYMBOL_MAX + 1] = "";
    const char *symbol = p->symbol[0] != '\0' ? p->symbol : named;

    for (size_t len = 0; *name != '\0' && len < VT_SYMBOL_MAX; name++) {
        if (*name != '-') {
            named[len++] = (char)toupper((unsigned char)*name);
        }
    }
    (void)vt_buf_printf(
        text,
        "; The symbol below stands for the asset's id.\n"
        "init = %s\n\n"
        "; The first publication registers it. Controls can be given up later, "
        "but not added.\n"
        "[asset]\nsymbol   = %s\ndecimals = %u\nsupply   = %s\n"
        "controls = %s\n",
        symbol, symbol, decimals_of(p), p->supply,
        vt_json_text_or(p->json, "controls", ""));
}

static vt_status add_manifest(struct plan *p, const char *name)
{
    static const char *const drop[] = {NULL};
    struct vt_devnet_change changes[] = {
        {"application", "name", name, 0},
        {"application", "title", p->title, 0},
        {"use_fee", "exit_methods",
         vt_json_text_or(p->json, "exit_methods", ""), 0}};
    const int is_example = p->example[0] != '\0';
    SCOPED_BUF example = VT_BUF_INIT(TEXT_MAX);
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
    char path[PATH_MAX + 16];

    (void)snprintf(path, sizeof path, "%s/" VT_MANIFEST_FILE,
                   is_example ? p->example : p->root);
    text.failed = vt_file_read(path, &example) == 0
                      ? vt_devnet_ini(vt_buf_text(&example), changes,
                                      is_example ? 2 : 3, drop, &text)
                      : VT_E_IO;
    if (!is_example) {
        (void)vt_buf_printf(&text, "\n[contract.%s]\npath = contracts/%s\n",
                            p->kind, p->kind);
    }
    if (is_asset(p)) {
        put_asset(p, name, &text);
    } else if (has_supply(p)) {
        (void)vt_buf_printf(&text, "; The supply.\ninit = %s\n", p->supply);
    }
    return add_text(p, VT_MANIFEST_FILE, &text);
}

static vt_status add_generated(struct plan *p, const struct vt_description *d,
                               const char *source, const char *tests)
{
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);

    vt_description_put_contract(d, &text);
    if (add_text(p, source, &text) != VT_OK) {
        return p->err.code;
    }
    vt_description_put_tests(d, &text);
    if (add_text(p, tests, &text) != VT_OK) {
        return p->err.code;
    }
    text.failed = vt_json_print(p->json, 1, &text);
    return add_text(p, "web/description.json", &text);
}

/* `d` is NULL for a template. */
static vt_status add_contract(struct plan *p, const struct vt_description *d)
{
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
    char settings[VT_BUNDLE_PATH_MAX];
    char source[VT_BUNDLE_PATH_MAX];
    char tests[VT_BUNDLE_PATH_MAX];

    (void)snprintf(settings, sizeof settings, "contracts/%s/contract.ini",
                   p->kind);
    (void)snprintf(source, sizeof source, "contracts/%s/contract.js", p->kind);
    (void)snprintf(tests, sizeof tests, "contracts/%s/%s.test", p->kind,
                   p->kind);
    (void)vt_buf_printf(&text, "[contract]\nname = %s\nlanguage = javascript\n",
                        p->kind);
    if (add_text(p, settings, &text) != VT_OK) {
        return p->err.code;
    }
    if (d != NULL) {
        return add_generated(p, d, source, tests);
    }
    return copy(p, "contracts", "js", source) == VT_OK
               ? copy(p, "tests", "test", tests)
               : p->err.code;
}

/* `d` is NULL for a template. One file serves all languages. */
static vt_status add_wording(struct plan *p, const struct vt_description *d)
{
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
    char path[VT_BUNDLE_PATH_MAX];

    (void)snprintf(path, sizeof path, "contracts/%s/wording.ini", p->kind);
    if (d == NULL) {
        return copy(p, "wording", "ini", path);
    }
    vt_description_put_wording(d, &text);
    return add_text(p, path, &text);
}

/* A source tree also has the example's makefile and the tests of this project.
 */
static void add_from_example(void *ctx, const char *name)
{
    struct plan *p = ctx;
    const char *ending = strrchr(name, '.');

    if (p->err.code == VT_OK && name[0] != '.' &&
        strcmp(name, VT_MANIFEST_FILE) != 0 && strcmp(name, "tests") != 0 &&
        (ending == NULL || strcmp(ending, ".am") != 0)) {
        (void)vt_bundle_add_tree(&p->files, p->example, name, name, &p->err);
    }
}

/* An example has the kit's files unless it brings its own. */
static void add_from_kit(void *ctx, const char *name)
{
    struct plan *p = ctx;
    char from[VT_BUNDLE_PATH_MAX];
    char to[VT_BUNDLE_PATH_MAX];

    (void)snprintf(from, sizeof from, "kit/%.100s", name);
    (void)snprintf(to, sizeof to, "web/%.100s", name);
    if (p->err.code == VT_OK && name[0] != '.' &&
        vt_bundle_find(&p->files, to) == NULL) {
        (void)vt_bundle_add_tree(&p->files, p->root, from, to, &p->err);
    }
}

static vt_status add_each(struct plan *p, const char *dir,
                          void (*add)(void *ctx, const char *name))
{
    const int error = vt_dir_each(dir, "", add, p);

    return error == 0
               ? p->err.code
               : vt_err_set(&p->err, VT_E_IO, "%s: %s", dir, strerror(error));
}

static vt_status add_sources(struct plan *p, const struct vt_description *d)
{
    char kit[PATH_MAX + 8];
    const int is_example = p->example[0] != '\0';

    (void)snprintf(kit, sizeof kit, "%s/kit", p->root);
    if ((is_example ? add_each(p, p->example, add_from_example)
                    : copy(p, "pages", "js", "web/app.js")) != VT_OK ||
        add_each(p, kit, add_from_kit) != VT_OK) {
        return p->err.code;
    }
    if (is_example || add_wording(p, d) != VT_OK) {
        return p->err.code;
    }
    return p->is_from_sdk ? VT_OK : add_contract(p, d);
}

static vt_status write_files(struct plan *p, const struct vt_description *d,
                             const char *dir, const char *name)
{
    if (add_manifest(p, name) != VT_OK ||
        vt_bundle_add(&p->files, ".gitignore", vt_view_str("build/\n"),
                      &p->err) != VT_OK ||
        add_sources(p, d) != VT_OK) {
        return p->err.code;
    }
    return vt_bundle_extract(&p->files, dir, &p->err);
}

static int copy_from_sdk(const struct plan *p, const char *dir)
{
    char contracts[PATH_MAX];
    char own[PATH_MAX];

    if (vt_sdk_path(p->cli, contracts, dir, "contracts") != 0 ||
        vt_sdk_path(p->cli, own, contracts, p->kind) != 0 ||
        vt_project_make_folder(p->cli, contracts) != 0) {
        return p->cli->exit_code;
    }
    return vt_project_create(p->cli, own, vt_cli_text(p->cli, "language"),
                             p->kind);
}

/* ---- the command --------------------------------------------------------- */

static int choose_title(struct plan *p)
{
    const char *own = vt_json_text_or(
        p->json, "title.en", vt_json_text_or(p->json, "title", "Registry"));

    p->title =
        vt_cli_given(p->cli, "title") ? vt_cli_text(p->cli, "title") : own;
    if (p->title[strspn(p->title, " ")] == '\0' ||
        strlen(p->title) > VT_APP_TITLE_MAX ||
        !vt_utf8_is_plain(vt_view_str(p->title)) ||
        strpbrk(p->title, ";#") != NULL) {
        return vt_cli_bad_input(
            p->cli,
            "a title is one line of 1 to %u bytes without "
            "; and #, which start a comment in the manifest",
            VT_APP_TITLE_MAX);
    }
    return 0;
}

static int choose_token(struct plan *p)
{
    struct vt_cli *cli = p->cli;
    const char *symbol = vt_cli_text(cli, "symbol");
    const char *supply = vt_cli_text(cli, "supply");
    struct vt_amount units;

    if ((vt_cli_given(cli, "symbol") && !is_asset(p)) ||
        (vt_cli_given(cli, "supply") && !has_supply(p))) {
        return vt_cli_usage(cli, "only the template asset takes --symbol, and "
                                 "only asset and token take --supply");
    }
    if (strlen(symbol) > VT_SYMBOL_MAX ||
        (symbol[0] != '\0' && !vt_symbol_is_good(vt_view_str(symbol)))) {
        return vt_cli_bad_input(cli,
                                "a symbol has 1 to %u of A-Z and 0-9, and "
                                "starts with a letter",
                                VT_SYMBOL_MAX);
    }
    if (vt_typed_amount(supply, decimals_of(p), &units, &p->err) != VT_OK) {
        return vt_cli_bad_input(cli, "supply '%.60s': %s", supply, p->err.text);
    }
    (void)snprintf(p->symbol, sizeof p->symbol, "%s", symbol);
    (void)vt_amount_format(units, decimals_of(p), p->supply);
    return 0;
}

static void count_source(void *count, const char *name)
{
    *(size_t *)count += name[0] != '.' && strcmp(name, "build") != 0;
}

/* The folder `build` may stay, because its records let a publication that has
 * failed go on with the asset and the contracts that it has made. */
static int make_folder(struct vt_cli *cli, const char *dir)
{
    size_t count = 0;

    return vt_dir_each(dir, "", count_source, &count) == 0 && count == 0
               ? 0
               : vt_project_make_folder(cli, dir);
}

static int create(struct plan *p, const struct vt_description *d)
{
    struct vt_cli *cli = p->cli;
    const char *dir = vt_cli_arg(cli, 0);
    char name[VT_APP_NAME_MAX + 1];

    if (!p->is_from_sdk &&
        strcmp(vt_cli_text(cli, "language"), "javascript") != 0) {
        return vt_cli_usage(
            cli, "only the templates counter and token take --language");
    }
    if (choose_title(p) != 0 || choose_token(p) != 0 ||
        make_folder(cli, dir) != 0 ||
        (p->is_from_sdk && copy_from_sdk(p, dir) != 0)) {
        return cli->exit_code;
    }
    choose_name(dir, p->kind, name);
    if (write_files(p, d, dir, name) != VT_OK) {
        return vt_cli_fail_err(cli, &p->err);
    }
    vt_cli_note(cli, "`vtchain app dev %s` runs it", dir);
    return vt_cli_show_text(cli, "name", name);
}

static int from_description(struct plan *p, const char *path)
{
    struct vt_description *d = vt_alloc(sizeof *d);
    struct vt_json *json = NULL;
    int code;

    if (d == NULL) {
        return vt_cli_no_memory(p->cli);
    }
    if (vt_json_load(strcmp(path, "-") == 0 ? NULL : path,
                     VT_DESCRIPTION_BYTES_MAX, &json, &p->err) != VT_OK) {
        code = vt_cli_bad_input(p->cli, "%s", p->err.text);
    } else if (vt_description_read(json, d, &p->err) != VT_OK) {
        code = vt_cli_bad_input(p->cli, "%s: %s", path, p->err.text);
    } else {
        p->kind = DESCRIBED;
        p->json = json;
        code = create(p, d);
    }
    vt_json_free(json);
    vt_free(d);
    return code;
}

static int from_template(struct plan *p, const struct vt_json *templates)
{
    char path[PATH_MAX + VT_BUNDLE_PATH_MAX];

    p->kind = vt_cli_text(p->cli, "template");
    p->json = vt_json_named(templates, p->kind);
    if (p->json == NULL) {
        return vt_cli_usage(p->cli,
                            "there is no template '%.40s'; `vtchain app new "
                            "--list` shows them",
                            p->kind);
    }
    (void)snprintf(path, sizeof path, "%s/contracts/%s.js", p->root, p->kind);
    p->is_from_sdk = !vt_app_find_example(p->cli, p->kind, p->example) &&
                     access(path, F_OK) != 0;
    return create(p, NULL);
}

static void print_templates(const struct vt_json *templates)
{
    static const struct vt_column columns[] = {
        {"TEMPLATE", "name", 0}, {"PURPOSE", "description.en", 0}};

    (void)vt_table_array(templates, VT_COLUMNS(columns), "", stdout);
}

static int run(struct plan *p)
{
    struct vt_json *templates = NULL;
    char path[PATH_MAX];
    int code;

    if (vt_sdk_root(p->cli, path) != 0 ||
        vt_sdk_path(p->cli, p->root, path, "applications") != 0 ||
        vt_sdk_path(p->cli, path, p->root, "templates.json") != 0) {
        return p->cli->exit_code;
    }
    if (vt_cli_given(p->cli, "describe")) {
        return from_description(p, vt_cli_text(p->cli, "describe"));
    }
    if (vt_json_load(path, TEXT_MAX, &templates, &p->err) != VT_OK) {
        return vt_cli_fail_err(p->cli, &p->err);
    }
    if (vt_cli_flag(p->cli, "list")) {
        return vt_cli_show(p->cli, templates, print_templates);
    }
    code = from_template(p, templates);
    vt_json_free(templates);
    return code;
}

int vt_cmd_app_new(struct vt_cli *cli)
{
    struct plan p = {.cli = cli, .err = VT_ERR_INIT};
    const int is_list = vt_cli_flag(cli, "list");
    const int choices =
        is_list + vt_cli_given(cli, "template") + vt_cli_given(cli, "describe");
    int code;

    if (choices > 1 || is_list != (cli->arg_count == 0)) {
        return vt_cli_usage(cli, "give DIR with at most one of --template and "
                                 "--describe, or give only --list");
    }
    code = run(&p);
    vt_bundle_fini(&p.files);
    return code;
}
