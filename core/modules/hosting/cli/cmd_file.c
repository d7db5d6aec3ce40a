/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_file.c - vtchain file: files that the data nodes keep.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/hosting/cli/files_inside.h"
#include "modules/hosting/cli/private.h"

#include <sys/stat.h>

#define DATE_MAX_MS INT64_C(253402300799000) /* the end of the year 9999 */

static const char *const rent_states[] = {"paid", "warning", "grace",
                                          "suspended", "erased"};

/* ---- describing a file --------------------------------------------------- */

static void put_gas(struct vt_json_maker *m, const struct vt_rules *rules,
                    const char *key, struct vt_amount amount)
{
    vt_json_put_amount(m, key, amount, rules->gas_decimals);
}

static void put_rent(struct vt_json_maker *m,
                     const struct vt_cli_hosting *hosting,
                     const struct vt_hosted_file *file)
{
    const struct vt_rules *rules = &hosting->rules;
    const struct vt_amount accrued = vt_cli_rent_accrued(hosting, file);
    const int64_t due_ms = vt_rent_due_ms(file);
    struct vt_amount left = {0, 0};
    struct vt_amount owed = {0, 0};
    char date[32];

    (void)!vt_amount_sub(file->deposit, accrued, &left);
    (void)!vt_amount_sub(accrued, file->deposit, &owed);
    vt_json_open_object(m, "rent");
    vt_json_put_text(m, "state",
                     rent_states[vt_rent_state(rules, file, hosting->time_ms)]);
    vt_json_put_text(m, "asset", rules->gas_name);
    put_gas(m, rules, "daily", vt_amount_u64(file->daily_rent));
    put_gas(m, rules, "deposit", left);
    put_gas(m, rules, "owed", owed);
    if (due_ms <= DATE_MAX_MS) {
        vt_cli_date(due_ms, date);
        vt_json_put_i64(m, "paid_until_ms", due_ms);
        vt_json_put_text(m, "paid_until", date);
    }
    vt_json_close(m);
}

/* `listed` is the file as the API describes it, with the chain's addresses. */
static void put_holders(struct vt_json_maker *m,
                        const struct vt_cli_hosting *hosting,
                        const struct vt_hosted_file *file,
                        const struct vt_json *listed)
{
    static const char *const states[] = {
        "current", "lapsed", "left", "uncertified", "lost", "unreachable"};

    vt_json_open_array(m, "holders");
    for (uint32_t i = 0; i < file->holder_count; i++) {
        const struct vt_address *node = &file->holders[i].node;

        vt_json_open_object(m, NULL);
        vt_json_put_members(m, vt_json_item(vt_json_at(listed, "holders"), i));
        vt_json_put_text(m, "state",
                         states[vt_cli_holder_state(hosting, file, node)]);
        for (size_t n = 0; n < hosting->registered_count; n++) {
            if (vt_address_eq(&hosting->nodes[n].account, node)) {
                vt_json_put_text(m, "url", hosting->nodes[n].url);
            }
        }
        vt_json_close(m);
    }
    vt_json_close(m);
}

static void put_file(struct vt_json_maker *m,
                     const struct vt_cli_hosting *hosting,
                     const struct vt_hosted_file *file,
                     const struct vt_json *listed)
{
    vt_json_put_hash(m, "id", &file->id);
    vt_json_put(m, "owner", vt_json_at(listed, "owner"));
    if (vt_file_has_subject(file)) {
        vt_json_put(m, "subject", vt_json_at(listed, "subject"));
    }
    vt_json_put_u64(m, "size", file->size);
    vt_json_put_hash(m, "root", &file->root);
    vt_json_put_bool(m, "is_private", file->is_private);
    vt_json_put_u64(m, "copies", file->copies);
    vt_json_put_u64(m, "held", vt_cli_copy_count(hosting, file));
    put_rent(m, hosting, file);
    put_holders(m, hosting, file, listed);
}

static void print_file(const struct vt_json *file)
{
    static const struct vt_column fields[] = {
        {"file", "id", 0},
        {"owner", "owner", 0},
        {"subject", "subject", 0},
        {"size (bytes)", "size", 0},
        {"root", "root", 0},
        {"private", "is_private", 0},
        {"copies paid for", "copies", 0},
        {"copies held", "held", 0},
        {"rent", "rent.state", 0},
        {"rent asset", "rent.asset", 0},
        {"rent per day", "rent.daily", 0},
        {"deposit", "rent.deposit", 0},
        {"owed", "rent.owed", 0},
        {"paid until (UTC)", "rent.paid_until", 0}};
    static const struct vt_column holders[] = {{"HOLDER", "node", 0},
                                               {"STATE", "state", 0},
                                               {"PERIOD", "period", 1},
                                               {"URL", "url", 0}};

    (void)vt_table_fields(file, VT_COLUMNS(fields), stdout);
    if (vt_json_count(vt_json_at(file, "holders")) > 0) {
        (void)putchar('\n');
        (void)vt_table_array(vt_json_at(file, "holders"), VT_COLUMNS(holders),
                             "", stdout);
    }
}

static int show(struct vt_cli *cli, const struct vt_hash *id)
{
    struct vt_cli_hosting hosting;
    SCOPED_JSON listed = NULL;
    struct vt_hosted_file file;
    struct vt_json_maker m;

    if (vt_cli_hosting_ask(cli, &hosting) != 0 ||
        vt_cli_look_up(cli, "hosting.file", &listed, AS_HASH("id", id)) != 0 ||
        vt_cli_hosted_file_parse(cli, listed, hosting.rules.gas_decimals,
                                 &file) != 0) {
        return cli->exit_code;
    }
    vt_cli_ask_holders(cli, &hosting, &file);
    vt_json_begin(&m);
    put_file(&m, &hosting, &file, listed);
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_file);
}

static int cmd_file_show(struct vt_cli *cli)
{
    struct vt_hosted_file file;
    const int code = vt_cli_file_argument(cli, &file);

    return code != 0 ? code : show(cli, &file.id);
}

/* ---- list ---------------------------------------------------------------- */

static int read_account(struct vt_cli *cli, const char *option,
                        struct vt_address *out)
{
    return vt_cli_given(cli, option)
               ? vt_cli_key_or_address(cli, vt_cli_text(cli, option), out)
               : 0;
}

static int cmd_file_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"FILE", "id", 0},         {"BYTES", "size", 1},
        {"COPIES", "copies", 1},   {"HELD", "held", 1},
        {"RENT", "rent.state", 0}, {"PAID UNTIL", "rent.paid_until", 0}};
    struct vt_cli_hosting hosting;
    SCOPED_JSON items = NULL;
    struct vt_address owner;
    struct vt_address subject;
    struct vt_json_maker rows;
    int code = 0;

    if (vt_cli_hosting_ask(cli, &hosting) != 0 ||
        read_account(cli, "owner", &owner) != 0 ||
        read_account(cli, "subject", &subject) != 0 ||
        vt_cli_scan(cli, "hosting.files", &items, NO_MEMBERS) != 0) {
        return cli->exit_code;
    }
    vt_json_begin_array(&rows);
    for (size_t i = 0; code == 0 && i < vt_json_count(items); i++) {
        const struct vt_json *item = vt_json_item(items, i);
        struct vt_hosted_file file;

        code = vt_cli_hosted_file_parse(cli, item, hosting.rules.gas_decimals,
                                        &file);
        if (code == 0 && (file.copies > 0 || vt_cli_flag(cli, "erased")) &&
            (!vt_cli_given(cli, "owner") ||
             vt_address_eq(&owner, &file.owner)) &&
            (!vt_cli_given(cli, "subject") ||
             vt_address_eq(&subject, &file.subject))) {
            vt_cli_ask_holders(cli, &hosting, &file);
            vt_json_open_object(&rows, NULL);
            put_file(&rows, &hosting, &file, item);
            vt_json_close(&rows);
        }
    }
    return vt_cli_show_rows(cli, code, &rows, VT_COLUMNS(columns), "no files");
}

/* ---- put and get --------------------------------------------------------- */

static int show_quote(struct vt_cli *cli, const struct vt_cli_file_put *put)
{
    static const struct vt_column fields[] = {
        {"file", "id", 0},           {"size (bytes)", "size", 0},
        {"root", "root", 0},         {"copies", "copies", 0},
        {"rent asset", "asset", 0},  {"rent per day", "daily", 0},
        {"to deposit", "deposit", 0}};
    struct vt_cli_file_quote quote;
    struct vt_chunk_list list;
    struct vt_json_maker m;
    const int has_failed =
        vt_cli_file_hash(cli, put->name, put->source, &list) != 0 ||
        vt_cli_file_quote(cli, put, &list, &quote) != 0;

    vt_chunk_list_fini(&list);
    if (has_failed) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &quote.id);
    vt_json_put_u64(&m, "size", quote.store.size);
    vt_json_put_hash(&m, "root", &quote.store.root);
    vt_json_put_u64(&m, "copies", quote.store.copies);
    vt_json_put_text(&m, "asset", quote.rules.gas_name);
    put_gas(&m, &quote.rules, "daily", vt_amount_u64(quote.daily_rent));
    put_gas(&m, &quote.rules, "deposit", quote.store.deposit);
    return vt_cli_show_fields(cli, vt_cli_made(cli, &m), VT_COLUMNS(fields));
}

static int cmd_file_put(struct vt_cli *cli)
{
    struct vt_file_source source = {0};
    struct vt_cli_key key = {0};
    struct vt_cli_private_put *private_put = NULL;
    struct vt_cli_file_put put = {.name = vt_cli_arg(cli, 0),
                                  .source = &source,
                                  .copies = (uint32_t)vt_cli_u64(cli, "copies"),
                                  .days = vt_cli_u64(cli, "days"),
                                  .key = &key,
                                  .step = VT_CLI_MAIN_STEP};
    struct vt_err err = VT_ERR_INIT;
    struct vt_cli_hosting hosting;
    struct vt_hosted_file file;
    /* A node that cannot help is reported before a large file is hashed. */
    int code = vt_cli_hosting_ask(cli, &hosting);

    if (code == 0 && vt_file_source_open(put.name, &source, &err) != VT_OK) {
        code = vt_cli_bad_input(cli, "%s", err.text);
    }
    if (code == 0) {
        code = vt_cli_private_put_begin(cli, &put, &private_put);
    }
    if (code == 0 && vt_cli_flag(cli, "dry_run")) {
        code = show_quote(cli, &put);
    } else if (code == 0) {
        code = vt_cli_file_put(cli, &put, &file);
        code = code != 0 ? code
                         : vt_cli_private_put_grant(cli, private_put, &file.id);
        code = code != 0 ? code : show(cli, &file.id);
    }
    vt_cli_private_put_free(private_put);
    vt_cli_key_free(&key);
    vt_file_source_close(&source);
    return code;
}

/* Writes the file to a path, or to stdout for "-". */
static int deliver(struct vt_cli *cli, const struct vt_hosted_file *file,
                   const char *path, uint64_t *size)
{
    *size = file->size;
    /* The download says that a file was erased, with or without a grant. */
    if (file->copies > 0 && file->is_private) {
        return vt_cli_private_get(cli, file, path, size);
    }
    if (!file->is_private && vt_cli_given(cli, "key")) {
        vt_cli_note(cli, "the file is not private, so it is not decrypted");
    }
    return vt_cli_file_save(cli, file, NULL, path);
}

static int cmd_file_get(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {{"saved", "path", 0},
                                              {"size (bytes)", "size", 0}};
    const char *path = vt_cli_arg(cli, 1);
    struct vt_json_maker m;
    const struct vt_describe d = {.json = &m};
    struct vt_hosted_file file;
    uint64_t size = 0;
    struct stat st;

    if (vt_cli_file_argument(cli, &file) != 0) {
        return cli->exit_code;
    }
    if (strcmp(path, "-") == 0) {
        return cli->json
                   ? vt_cli_usage(cli, "--json needs a path in place of -")
                   : deliver(cli, &file, path, &size);
    }
    if (stat(path, &st) == 0 &&
        (!S_ISREG(st.st_mode) || !vt_cli_flag(cli, "force"))) {
        return vt_cli_bad_input(cli, "%s %s", path,
                                S_ISREG(st.st_mode)
                                    ? "exists; --force replaces it"
                                    : "is not a regular file; name a new one, "
                                      "or - for standard output");
    }
    if (deliver(cli, &file, path, &size) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &file.id);
    vt_describe_text(&d, "path", vt_view_str(path));
    vt_json_put_u64(&m, "size", size);
    return vt_cli_show_fields(cli, vt_cli_made(cli, &m), VT_COLUMNS(fields));
}

/* ---- rent and erase ------------------------------------------------------ */

static int rent_to_pay(struct vt_cli *cli, const struct vt_hosted_file *file,
                       struct vt_amount *out)
{
    const char *typed = vt_cli_text(cli, "amount");
    struct vt_err err = VT_ERR_INIT;
    struct vt_cli_hosting hosting;

    if (!vt_cli_given(cli, "amount")) {
        return vt_cli_file_rent(cli, file, vt_cli_u64(cli, "days"), out);
    }
    if (vt_cli_hosting_ask(cli, &hosting) != 0) {
        return cli->exit_code;
    }
    return vt_typed_amount(typed, hosting.rules.gas_decimals, out, &err) ==
                   VT_OK
               ? 0
               : vt_cli_bad_input(cli, "--amount '%.60s': %s%s", typed,
                                  err.text, vt_ambiguity(&err));
}

static int cmd_file_rent(struct vt_cli *cli)
{
    struct vt_tx_file_rent p = {0};
    struct vt_hosted_file file;

    if (vt_cli_given(cli, "days") && vt_cli_given(cli, "amount")) {
        return vt_cli_usage(cli, "give either --days or --amount");
    }
    if (vt_cli_file_argument(cli, &file) != 0) {
        return cli->exit_code;
    }
    if (file.copies == 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "erased",
                           "the file was erased, so it needs no rent");
    }
    p.file = file.id;
    return rent_to_pay(cli, &file, &p.amount) != 0
               ? cli->exit_code
               : vt_cli_send(cli, VT_TX_FILE_RENT, &p);
}

const struct vt_cli_command vt_cli_file_commands[] = {
    {.path = "file put",
     .summary = "store a file on the data nodes",
     .details = "Lists the file on the chain, deposits its rent, uploads it, "
                "and waits until the copies are proven. Whoever may read the "
                "chain can download it, so use --readers or --private for a "
                "secret. Repeating the command resumes, and "
                "deposits only what is missing; that also changes the copies.",
     .args = {FILE_ARG("FILE", "a regular file of 1 byte to 64 GiB")},
     .options = {CHAIN, KEY, KEYS, PASSWORD_FILE,
                 COUNT("copies", "0", "0..8",
                       "data nodes that keep it; 0 is three, or all if there "
                       "are fewer"),
                 COUNT("days", "30", "1..36500", "days of rent to deposit"),
                 STRING("readers", "LIST",
                        "encrypt it for the owner and these addresses or keys"),
                 FLAG("private", "encrypt it for the owner alone"),
                 TEXT("subject", "", "ACCOUNT", VT_COMPLETE_KEY,
                      "encrypt it for the owner and the person whom it is "
                      "about, who alone chooses other readers"),
                 REQUEST_ID,
                 FLAG("dry_run", "print the id and the rent, and send nothing"),
                 DURATION("timeout", "30s", "1ms..60s",
                          "how long to wait for the next copy"),
                 PLUGINS},
     .example = "vtchain file put report.pdf --copies 2 --days 90 --key alice",
     .run = cmd_file_put,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "file get",
     .summary = "download a file and verify it",
     .details =
         "Each chunk is verified against the file's id, and fetched from "
         "another holder if it is wrong. The download goes to FILE.part "
         "first; repeating the command resumes it, unless it is decrypted.",
     .args = {FILE_ID_ARG, FILE_ARG("FILE", "file to write, or - for stdout")},
     .options = {CHAIN, FLAG("force", "replace an existing file"),
                 TEXT("key", "", "NAME", VT_COMPLETE_KEY,
                      "a reader's key, for a private file"),
                 KEYS, PASSWORD_FILE, PLUGINS,
                 FLAG("encrypted", "do not decrypt a private file")},
     .example = "vtchain file get " EXAMPLE_FILE_ID " copy.pdf",
     .run = cmd_file_get,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "file list",
     .summary = "list the hosted files of a chain",
     .options = {CHAIN,
                 TEXT("owner", "", "ACCOUNT", VT_COMPLETE_KEY,
                      "only those of this address or key"),
                 TEXT("subject", "", "ACCOUNT", VT_COMPLETE_KEY,
                      "only those about this address or key"),
                 KEYS, FLAG("erased", "include erased files")},
     .example = "vtchain file list --owner alice",
     .run = cmd_file_list,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "file show",
     .summary = "show a file's holders and the state of its rent",
     .args = {FILE_ID_ARG},
     .options = {CHAIN},
     .example = "vtchain file show " EXAMPLE_FILE_ID,
     .run = cmd_file_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "file rent",
     .summary = "add to the deposit of anybody's file",
     .details =
         "With --days, it also pays what the file owes. A payment ends a "
         "suspension. The owner gets the rest on erasing the file.",
     .args = {FILE_ID_ARG},
     .options = {TX_OPTIONS, ACTION_OPTIONS,
                 COUNT("days", "30", "1..36500", "days of rent to add"),
                 STRING("amount", "AMOUNT",
                        "whole units of the gas asset to add instead")},
     .example = "vtchain file rent " EXAMPLE_FILE_ID " --days 30 --key bob",
     .run = cmd_file_rent,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
