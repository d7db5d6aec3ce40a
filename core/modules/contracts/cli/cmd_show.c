/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_show.c - contract show for packages: the interface, the storage and
 * the timers.
 */
#include "base/bytes.h"
#include "cli/cmd_module.h"
#include "cli/run.h"
#include "cli/term.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/remote.h"
#include "modules/contracts/cli/tools.h"

#define TEXT_MAX (8 * (size_t)VT_STORAGE_VALUE_MAX)

/* Names and types are identifiers, so they are safe on a terminal. */
static void print_declarations(const char *title,
                               const struct vt_declarations *list)
{
    static const char *const flags[] = {"view",     "payable", "reentrant",
                                        "internal", "enum",    "unique"};
    SCOPED_BUF text = VT_BUF_INIT(TEXT_MAX);

    for (uint32_t i = 0; i < list->count; i++) {
        vt_buf_clear(&text);
        vt_signature_text(&list->items[i], &text);
        for (unsigned bit = 0; bit < sizeof flags / sizeof *flags; bit++) {
            if ((list->items[i].flags & 1u << bit) != 0) {
                (void)vt_buf_printf(&text, " [%s]", flags[bit]);
            }
        }
        (void)printf("%-7s  %s\n", i == 0 ? title : "", vt_buf_text(&text));
    }
}

static void print_tools(const struct vt_json *tools)
{
    if (vt_json_count(tools) == 0) {
        return;
    }
    (void)puts("\nbuilt with, as its deployer states:");
    VT_JSON_FOR (tool, tools) {
        (void)printf("  %s %s\n", vt_json_text_or(tool, "name", ""),
                     vt_json_text_or(tool, "version", ""));
    }
}

void vt_cli_print_interface(const struct vt_interface *interface)
{
    SCOPED_BUF errors = VT_BUF_INIT(TEXT_MAX);

    if (interface == NULL) {
        return;
    }
    (void)printf("\n%.*s\n", VT_VIEW_ARGS(interface->name));
    print_declarations("methods", &interface->methods);
    print_declarations("storage", &interface->storage);
    for (uint32_t i = 0; i < interface->storage.count; i++) {
        const struct vt_declaration *storage = &interface->storage.items[i];

        print_declarations(
            "indexes",
            &(struct vt_declarations){storage->indexes, storage->index_count});
    }
    print_declarations("events", &interface->events);
    print_declarations("types", &interface->types);
    if (interface->errors.count > 0) {
        vt_names_text(&interface->errors, &errors);
        (void)printf("errors   %s\n", vt_buf_text(&errors));
    }
}

static void print_migration(const struct vt_json *migration)
{
    static const struct vt_column fields[] = {
        {"migration", "status", 0}, {"began in", "since", 0},
        {"rows done", "rows", 0},   {"gas used", "gas_used", 0},
        {"working on", "task", 0},  {"at key", "row", 0}};

    if (migration != NULL) {
        (void)putchar('\n');
        vt_cli_print_run(migration, migration, VT_COLUMNS(fields));
    }
}

int vt_cmd_package_show(struct vt_cli *cli, const struct vt_json *contract)
{
    static const struct vt_column fields[] = {
        {"contract", "contract", 0},
        {"status", "status", 0},
        {"owner", "owner", 0},
        {"offered to", "offered_to", 0},
        {"language", "interface.language", 0},
        {"bytecode", "bytecode", 0},
        {"package", "package", 0},
        {"runtime", "runtime", 0},
        {"published in", "since", 0},
        {"version", "version", 0},
        {"data version", "interface.data_version", 0},
        {"skipped rows", "skipped_rows", 0},
        {"deleted rows", "deleted_rows", 0},
        {"balance", "balance", 0},
        {"last timer", "last_timer.id", 0},
        {"  ran in", "last_timer.height", 0}};
    SCOPED_JSON tools = vt_tools_of(vt_json_at(contract, "interface"));
    struct vt_interface *interface = NULL;
    int code;

    if (cli->json) {
        return vt_cli_emit_object(cli, MEMBERS_OF(contract),
                                  AS_JSON("tools", tools));
    }
    code = vt_remote_interface(cli, contract, &interface);
    if (code == 0) {
        vt_cli_print_run(contract, vt_json_at(contract, "last_timer"),
                         VT_COLUMNS(fields));
        print_migration(vt_json_at(contract, "migration"));
        vt_cli_print_interface(interface);
        print_tools(tools);
    }
    vt_interface_free(interface);
    return code;
}

/* ---- storage ------------------------------------------------------------- */

static void put_member(const struct vt_json *item, const char *key,
                       const char *hex_key, struct vt_buf *out)
{
    if (vt_json_at(item, key) != NULL) {
        (void)vt_json_print(vt_json_at(item, key), 0, out);
    } else {
        (void)vt_buf_printf(out, "0x%s", vt_json_text_or(item, hex_key, ""));
    }
}

void vt_cli_print_storage(const struct vt_json *page)
{
    static char clean[TEXT_MAX];
    const struct vt_json *items = vt_json_at(page, "items");
    SCOPED_BUF line = VT_BUF_INIT(TEXT_MAX);

    VT_JSON_FOR (item, items) {
        const struct vt_json *key = vt_json_at(item, "key");

        vt_buf_clear(&line);
        if (key == NULL || vt_json_count(key) > 0) {
            put_member(item, "key", "key_hex", &line);
            (void)vt_buf_printf(&line, "  ");
        }
        put_member(item, "value", "value_hex", &line);
        (void)puts(vt_text_clean(vt_buf_text(&line), clean, sizeof clean));
    }
    if (vt_json_count(items) == 0) {
        (void)puts("no entries");
    }
}

int vt_cli_storage_key(struct vt_target *chain,
                       const struct vt_interface *interface,
                       struct vt_json **key)
{
    const struct vt_word_reader reader = vt_remote_reader(chain);
    struct vt_cli *cli = chain->cli;
    const struct vt_declaration *storage = vt_declaration_find(
        &interface->storage, vt_view_str(vt_cli_arg(cli, 1)));
    SCOPED_BUF text = VT_BUF_INIT(TEXT_MAX);
    struct vt_err err = VT_ERR_INIT;
    int code;

    if (storage == NULL) {
        vt_names_text(&interface->storage, &text);
        code = vt_cli_bad_input(cli, "%.*s has no storage '%.60s'; it has: %s",
                                VT_VIEW_ARGS(interface->name),
                                vt_cli_arg(cli, 1), vt_buf_text(&text));
    } else {
        vt_words_to_json(&reader, NULL, storage, cli->args + 2,
                         cli->arg_count - 2, &text);
        code = vt_cli_check(
            cli, vt_json_parse(vt_buf_view(&text), text.len, key, &err), &err);
    }
    return code;
}

int vt_cli_show_with_cursor(struct vt_cli *cli, const struct vt_json *page,
                            void (*print)(const struct vt_json *page))
{
    const int code = vt_cli_show(cli, vt_json_hold(page), print);
    char next[2 * VT_ENTRY_KEY_MAX + 1];

    if (!vt_json_is_null(vt_json_at(page, "next"))) {
        (void)fflush(stdout);
        vt_cli_note(cli, "there are more; continue with --after '%s'",
                    vt_json_shown(vt_json_at(page, "next"), next, sizeof next));
    }
    return code;
}

static int show_page(struct vt_cli *cli, const struct vt_json *prefix)
{
    SCOPED_JSON page = NULL;

    (void)vt_cli_query(cli, "contract.storage", &page,
                       AS_TEXT("address", vt_cli_arg(cli, 0)),
                       AS_TEXT("storage", vt_cli_arg(cli, 1)),
                       AS_JSON("prefix", prefix), PAGE_PARAMS(cli));
    return vt_cli_show_with_cursor(cli, page, vt_cli_print_storage);
}

int vt_cli_no_named_storage(struct vt_cli *cli)
{
    return vt_cli_bad_input(cli, "this contract has no named storage: it has "
                                 "no interface, or it is retired");
}

int vt_cmd_package_storage(struct vt_cli *cli, const struct vt_json *contract)
{
    struct vt_interface *interface = NULL;
    struct vt_target *chain = NULL;
    SCOPED_JSON prefix = NULL;
    int code = vt_remote_interface(cli, contract, &interface);

    if (code == 0 && interface == NULL) {
        return vt_cli_no_named_storage(cli);
    }
    if (code == 0) {
        code = vt_remote_open(cli, &chain);
    }
    if (code == 0) {
        code = vt_cli_storage_key(chain, interface, &prefix);
    }
    if (code == 0) {
        code = show_page(cli, prefix);
    }
    vt_target_close(chain);
    vt_interface_free(interface);
    return code;
}

/* ---- timers -------------------------------------------------------------- */

static void print_timers(const struct vt_json *page)
{
    static const struct vt_column columns[] = {
        {"DUE (UTC)", "due_ms", 0},    {"ID", "id", 1},
        {"STATUS", "status", 0},       {"REASON", "reason", 0},
        {"SUBJECT", "subject", 0},     {"AUTOMATIC", "automatic", 0},
        {"RETRY FEE", "retry_fee", 1}, {"INPUT", "input", 0},
        {"ERROR", "error", 0}};
    const struct vt_json *items = vt_json_at(page, "items");
    SCOPED_BUF due = VT_BUF_INIT(TEXT_MAX);
    struct vt_table table;

    if (vt_json_count(items) == 0) {
        (void)puts("no timers");
        return;
    }
    vt_table_init(&table, VT_COLUMNS(columns));
    VT_JSON_FOR (item, items) {
        vt_buf_clear(&due);
        vt_json_expand(item, "{due_ms:date}", &due);
        vt_table_cell(&table, vt_buf_text(&due));
        vt_table_row(&table, item);
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
}

int vt_cmd_contract_timers(struct vt_cli *cli)
{
    SCOPED_JSON page = NULL;

    if (vt_cli_recall_contract(cli) != 0 ||
        vt_cli_query(cli, "contract.timers", &page,
                     AS_TEXT("address", vt_cli_arg(cli, 0)),
                     PAGE_PARAMS(cli)) != 0) {
        return cli->exit_code;
    }
    return vt_cli_show_with_cursor(cli, page, print_timers);
}
