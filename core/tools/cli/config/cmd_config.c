/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_config.c - check INI files, print defaults, show effective values.
 */
#include "base/alloc.h"
#include "cli/commands.h"
#include "cli/config/config_file.h"
#include "cli/plugins.h"
#include "cli/term.h"
#include "config/chain_reading.h"
#include "config/dump.h"
#include "config/value.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FILES_MAX 128u
#define TEXT_MAX 1048576u
#define DUMP_MAX (32 * (size_t)TEXT_MAX)

/* ---- check --------------------------------------------------------------- */

struct checking {
    struct vt_cli *cli;
    struct vt_registry *registry;
    char plugin_path[PATH_MAX];
    struct vt_json_maker m;
    char *done[FILES_MAX]; /* real paths, so that a file is checked once */
    size_t done_count, file_count;
    unsigned problems;
};

static int seen_before(struct checking *c, const char *path)
{
    char real[PATH_MAX];

    if (realpath(path, real) == NULL || c->done_count == FILES_MAX) {
        return 0;
    }
    for (size_t i = 0; i < c->done_count; i++) {
        if (strcmp(c->done[i], real) == 0) {
            return 1;
        }
    }
    c->done[c->done_count] = vt_strdup(real);
    c->done_count += c->done[c->done_count] != NULL;
    return 0;
}

static void report_warnings(struct checking *c,
                            const struct vt_config_file *file)
{
    SCOPED_BUF all = VT_BUF_INIT(TEXT_MAX);

    vt_json_open_array(&c->m, "warnings");
    for (size_t i = 0; i < file->warnings.count; i++) {
        char clean[1100];

        (void)vt_text_clean(file->warnings.text[i], clean, sizeof clean);
        vt_json_put_text(&c->m, NULL, clean);
        (void)vt_buf_printf(&all, "%s%s", i == 0 ? "" : "; ", clean);
        if (strncmp(clean, file->path, strlen(file->path)) == 0) {
            vt_cli_note(c->cli, "warning: %s", clean);
        } else {
            vt_cli_note(c->cli, "%s: warning: %s", file->path, clean);
        }
    }
    vt_json_close(&c->m);
    if (all.len > 0) {
        vt_json_put_text(&c->m, "warning", vt_buf_text(&all));
    }
}

static void report(struct checking *c, const struct vt_config_file *file)
{
    const char *kind = file->chain != NULL ? "chain" : "node";

    vt_json_open_object(&c->m, NULL);
    vt_json_put_text(&c->m, "file", file->path);
    vt_json_put_text(&c->m, "kind", kind);
    report_warnings(c, file);
    vt_json_open_array(&c->m, "problems");
    for (size_t i = 0; i < file->problems.count; i++) {
        char clean[700];

        (void)vt_text_clean(file->problems.text[i], clean, sizeof clean);
        vt_json_put_text(&c->m, NULL, clean);
        if (!c->cli->json) {
            (void)fprintf(stderr, "%s\n", clean);
        }
    }
    vt_json_close(&c->m);
    vt_json_close(&c->m);
    if (file->problems.count == 0 && !c->cli->json) {
        (void)printf("%s: ok, a %s's configuration\n", file->path, kind);
    }
    c->problems += (unsigned)file->problems.count;
    c->file_count++;
}

/* Reads the file that a row of [chains] names, under the path by which the user
 * knows it. Returns NULL if it has been reported before or cannot be read. */
static struct vt_config_file *read_chain(struct checking *c,
                                         struct vt_config_file *node,
                                         const struct vt_config_row *row)
{
    const char *slash = strrchr(node->path, '/');
    const int is_relative = row->value[0] != '/' && slash != NULL;
    struct vt_config_file *chain;
    char path[2 * PATH_MAX];

    (void)snprintf(path, sizeof path, "%.*s%s",
                   is_relative ? (int)(slash - node->path) + 1 : 0, node->path,
                   row->value);
    if (access(path, R_OK) != 0) {
        vt_config_problem(node, "%s: chain '%s': cannot read %s", row->where,
                          row->key, path);
        return NULL;
    }
    if (seen_before(c, path)) {
        return NULL;
    }
    chain = vt_config_file_read(
        node->registry != NULL ? node->registry : c->registry, 0, path);
    node->out_of_memory |= chain == NULL;
    if (chain != NULL && chain->node != NULL) {
        vt_config_problem(
            chain, "%s: is a node's INI, but [chains] must name a chain's INI",
            path);
    }
    return chain;
}

/* A node may run a subchain without its parent, so only a likely typing error
 * counts. It is too late to correct one once the chain has data. */
static void check_parent(struct vt_config_file *file,
                         const struct vt_node_config *node)
{
    const struct vt_config_row *row =
        file->chain == nullptr || file->problems.count > 0
            ? nullptr
            : vt_sections_row(file->sections, "chain", "parent");
    const char *nearest = nullptr;
    char data[2 * PATH_MAX];

    for (size_t i = 0;
         row != nullptr && i < (node == nullptr ? 1 : node->chain_count); i++) {
        const char *name = node == nullptr ? "main" : node->chains[i].name;

        if (strcmp(name, row->value) == 0) {
            return;
        }
        if (strcmp(name, file->chain->name) != 0 && row->value[0] != '\0' &&
            vt_value_distance(row->value, name) <= 2) {
            nearest = name;
        }
    }
    if (nearest == nullptr) {
        return;
    }
    (void)snprintf(data, sizeof data, "%s/%s",
                   node == nullptr ? "" : node->data_dir, file->chain->name);
    (node == nullptr || access(data, F_OK) == 0 ? vt_config_warning
                                                : vt_config_problem)(
        file,
        "%s: no chain '%s' is known here to be the parent, did you mean '%s'?",
        row->where, row->value, nearest);
}

/* A node's INI brings the chains it names. Returns 0, or -1 without memory. */
static int check_one(struct checking *c, const char *path)
{
    struct vt_config_file *chains[VT_CHAINS_MAX];
    struct vt_config_file *file = vt_config_file_read(
        c->registry, !vt_cli_given(c->cli, "plugins"), path);
    size_t count = 0;
    size_t problems = 0;
    int code;

    if (file == NULL) {
        return -1;
    }
    for (const struct vt_config_row *row =
             file->node == NULL ? NULL : file->sections->rows;
         row != NULL && count < VT_CHAINS_MAX; row = row->next) {
        if (strcmp(row->section, "chains") == 0 &&
            (chains[count] = read_chain(c, file, row)) != NULL) {
            if (file->problems.count == 0) {
                check_parent(chains[count], file->node);
            }
            problems += chains[count++]->problems.count;
        }
    }
    check_parent(file, nullptr);
    /* The node would repeat the first of the problems. */
    if (problems + file->problems.count == 0 &&
        !vt_cli_flag(c->cli, "ini_only")) {
        vt_config_file_try(file, c->plugin_path);
    }
    vt_config_sort_problems(file);
    report(c, file);
    for (size_t i = 0; i < count; i++) {
        report(c, chains[i]);
        vt_config_file_free(chains[i]);
    }
    code = file->out_of_memory ? -1 : 0;
    vt_config_file_free(file);
    return code;
}

static int vt_cmd_config_check(struct vt_cli *cli)
{
    struct checking c = {.cli = cli};
    int code = vt_cli_plugin_path(cli, c.plugin_path);

    if (code != 0 || (code = vt_cli_registry(cli, &c.registry)) != 0) {
        return code;
    }
    vt_json_begin(&c.m);
    vt_json_open_array(&c.m, "files");
    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = seen_before(&c, cli->args[i]) ? 0 : check_one(&c, cli->args[i]);
    }
    vt_json_close(&c.m);
    vt_registry_free(c.registry);
    for (size_t i = 0; i < c.done_count; i++) {
        vt_free(c.done[i]);
    }
    if (code != 0) {
        code = vt_cli_no_memory(cli);
    } else if (c.problems > 0) {
        code = vt_cli_bad_input(cli, "%u problem%s in %zu file%s", c.problems,
                                c.problems == 1 ? "" : "s", c.file_count,
                                c.file_count == 1 ? "" : "s");
    }
    return vt_cli_report(cli, code, &c.m);
}

/* ---- defaults ------------------------------------------------------------ */

/* The table of a section of the core, or of a plugin: STEM or KIND.STEM. */
static vt_status find_table(struct vt_registry *registry, const char *name,
                            char section[80], struct vt_tab *table,
                            struct vt_err *err)
{
    const struct vt_module *module = NULL;
    const char *known;
    const char *dot = strchr(name, '.');
    vt_status status;

    (void)snprintf(section, 80, "%s", name);
    for (uint32_t i = 0; (known = vt_config_any_table(i, table)) != NULL; i++) {
        if (strcmp(known, name) == 0) {
            return VT_OK;
        }
    }
    if (dot != nullptr && !vt_chain_is_plugin_section(name) &&
        strchr(dot + 1, '.') != nullptr) {
        dot = nullptr; /* It is a plugin's id. */
    }
    status =
        vt_cli_load_any(registry, dot == NULL ? name : dot + 1, &module, err);
    if (status == VT_OK) {
        (void)snprintf(section, 80, "%s.%s", vt_cli_module_kind(module),
                       module->stem);
        *table = module->desc.keys;
        if (dot != NULL && strcmp(section, name) != 0) {
            return vt_err_set(err, VT_E_NOTFOUND,
                              "no section [%.40s], did you mean '%s'?", name,
                              section);
        }
    }
    return status;
}

/* A stem that is no plugin's may be a section's name with a typo. */
static int no_table(struct vt_cli *cli, const char *name,
                    const struct vt_err *err)
{
    struct vt_cli_words among = {.count = 0};
    struct vt_tab table;
    const char *known;
    const char *nearest;

    for (uint32_t i = 0; (known = vt_config_any_table(i, &table)) != NULL;
         i++) {
        (void)snprintf(among.word[among.count++], VT_CLI_WORD_SIZE, "%s",
                       known);
    }
    nearest = vt_cli_nearest(name, &among);
    if (nearest != NULL && err->code == VT_E_NOTFOUND) {
        return vt_cli_bad_input(
            cli,
            "'%.40s' is neither a section nor a plugin, did you "
            "mean '%s'?",
            name, nearest);
    }
    return vt_cli_fail_err(cli, err);
}

static void put_table(struct vt_json_maker *m, const char *section,
                      struct vt_tab table)
{
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "section", section);
    vt_json_open_array(m, "keys");
    for (uint32_t i = 0; i < table.count; i++) {
        const struct vt_key *key = VT_AT(struct vt_key, table, i);

        vt_json_put_object(m, NULL, AS_TEXT("name", key->name),
                           AS_TEXT("type", vt_value_type_name(key->type)),
                           IF_TEXT("default", key->defval),
                           IF_TEXT("range", key->range),
                           AS_BOOL("required", key->flags & VT_KF_REQUIRED),
                           AS_BOOL("consensus", key->flags & VT_KF_CONSENSUS),
                           AS_TEXT("help", key->doc));
    }
    vt_json_close(m);
    vt_json_close(m);
}

static int print_defaults(struct vt_cli *cli, struct vt_registry *registry,
                          struct vt_json_maker *m, struct vt_buf *text)
{
    for (size_t i = 0; i < cli->arg_count; i++) {
        struct vt_err err = VT_ERR_INIT;
        struct vt_tab table;
        char section[80];

        if (find_table(registry, cli->args[i], section, &table, &err) !=
            VT_OK) {
            return no_table(cli, cli->args[i], &err);
        }
        put_table(m, section, table);
        (void)vt_buf_printf(text, "%s", i == 0 ? "" : "\n");
        if (vt_options_print(section, table, text) != VT_OK) {
            return vt_cli_no_memory(cli);
        }
    }
    return 0;
}

static int vt_cmd_config_defaults(struct vt_cli *cli)
{
    SCOPED_BUF text = VT_BUF_INIT(TEXT_MAX);
    struct vt_registry *registry = NULL;
    struct vt_json_maker m;
    SCOPED_JSON made = NULL;
    int code = vt_cli_registry(cli, &registry);

    if (code != 0) {
        return code;
    }
    vt_json_begin_array(&m);
    code = print_defaults(cli, registry, &m, &text);
    vt_registry_free(registry);
    (void)vt_json_end(&m, &made);
    if (code == 0 && cli->json) {
        return vt_cli_emit(cli, vt_json_hold(made));
    }
    if (code == 0) {
        (void)fwrite(text.data, 1, text.len, stdout);
    }
    return code;
}

/* ---- dump ---------------------------------------------------------------- */

static void put_entry(void *m, const struct vt_dump_entry *entry)
{
    vt_json_put_object(
        m, NULL, AS_TEXT("section", entry->section), AS_TEXT("key", entry->key),
        AS_TEXT("value", entry->value), AS_TEXT("origin", entry->origin));
}

static int dump_file(struct vt_cli *cli, const struct vt_config_file *file)
{
    const struct vt_dump dump = {file->sections, file->plugins,
                                 file->plugin_count};
    SCOPED_BUF text = VT_BUF_INIT(DUMP_MAX);
    struct vt_json_maker m;
    int code = VT_EXIT_OK;

    if (cli->json) {
        vt_json_begin_array(&m);
        vt_dump_each(&dump, put_entry, &m);
        return vt_cli_report(cli, VT_EXIT_OK, &m);
    }
    if (vt_dump_text(&dump, &text) == VT_OK) {
        (void)fwrite(text.data, 1, text.len, stdout);
    } else {
        code = vt_cli_no_memory(cli);
    }
    return code;
}

static int vt_cmd_config_dump(struct vt_cli *cli)
{
    const char *path = vt_cli_arg(cli, 0);
    struct vt_registry *registry = NULL;
    struct vt_config_file *file = NULL;
    int code = vt_cli_registry(cli, &registry);

    if (code != 0) {
        return code;
    }
    file = vt_config_file_read(registry, !vt_cli_given(cli, "plugins"), path);
    if (file == NULL) {
        code = vt_cli_no_memory(cli);
    } else if (file->problems.count > 0) {
        code = vt_cli_bad_input(
            cli, "%s (`vtchain config check %s` lists all problems)",
            file->problems.text[0], path);
    } else {
        code = dump_file(cli, file);
    }
    vt_config_file_free(file);
    vt_registry_free(registry);
    return code;
}

const struct vt_cli_command vt_cli_config_commands[] = {
    {.path = "config check",
     .summary = "check node and chain INI files and list all problems",
     .details =
         "Reads each file, the chains that a node's INI names and the "
         "sections of their plugins. If they have no problem, it opens "
         "everything as the node would, on a temporary copy of the data, "
         "and reports the node's warnings or its refusal. It changes "
         "nothing, and works beside a running node.",
     .args = {{"FILE", "an INI file", VT_ARG_MANY, VT_COMPLETE_FILE}},
     .options = {PLUGINS,
                 FLAG("ini_only", "leave out the trial start, as on a machine "
                                  "without the node's keys and data")},
     .example = "vtchain config check node.ini",
     .run = vt_cmd_config_check},
    {.path = "config defaults",
     .summary = "print a section with all keys, defaults and comments",
     .args = {{"SECTION", "a section of a node's or chain's INI, or a plugin",
               VT_ARG_MANY, VT_COMPLETE_SECTION}},
     .options = {PLUGINS},
     .example = "vtchain config defaults node network",
     .run = vt_cmd_config_defaults},
    {.path = "config dump",
     .summary = "print the effective values of an INI file and their origins",
     .args = {FILE_ARG("FILE", "an INI file")},
     .options = {PLUGINS},
     .example = "vtchain config dump node.ini",
     .run = vt_cmd_config_dump},
    {0}};
