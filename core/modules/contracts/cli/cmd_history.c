/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_history.c - contract history: the changes of one stored key. The node
 * knows the key's type, and the web service reads the changes from the index.
 */
#include "base/bytes.h"
#include "cli/node.h"
#include "cli/table.h"
#include "cli/term.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/remote.h"

#include <inttypes.h>

#define ANSWER_MAX (16u << 20)
#define CURSOR_DIGITS_MAX 18u

static int write_path(struct vt_cli *cli, const struct vt_json *status,
                      const struct vt_hash *entry, struct vt_buf *out)
{
    const char *after = vt_cli_text(cli, "after");

    if (after[strspn(after, "0123456789")] != '\0' ||
        strlen(after) > CURSOR_DIGITS_MAX) {
        return vt_cli_bad_input(
            cli, "--after '%.40s' is not the cursor of an earlier page", after);
    }
    (void)vt_buf_printf(out, "/index/%s/changes?count=%" PRIu64 "%s%s&entry=",
                        vt_json_text_or(status, "name", ""),
                        vt_cli_u64(cli, "count"),
                        after[0] != '\0' ? "&from=" : "", after);
    for (size_t i = 0; i < sizeof entry->b; i++) {
        (void)vt_buf_printf(out, "%02x", entry->b[i]);
    }
    return out->failed == VT_OK ? 0 : vt_cli_no_memory(cli);
}

/* The token goes along, so a node can name only a port of this machine. */
static const char *find_explorer(struct vt_cli *cli,
                                 char site[VT_CLI_SITE_SIZE])
{
    static const char own[] = "http://127.0.0.1:";
    const char *port = site + sizeof own - 1;

    if (vt_cli_given(cli, "explorer")) {
        return vt_cli_text(cli, "explorer");
    }
    vt_cli_site(cli, site);
    return strncmp(site, own, sizeof own - 1) == 0 &&
                   port[strspn(port, "0123456789")] == '\0'
               ? site
               : "127.0.0.1:7217";
}

static int ask_index(struct vt_cli *cli, const char *explorer, const char *path,
                     struct vt_json **out)
{
    SCOPED_BUF body = VT_BUF_INIT(ANSWER_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_client *client = NULL;
    vt_status status;
    long http;

    if (vt_cli_connect_named(cli, explorer, &client) != 0) {
        return cli->exit_code;
    }
    status = vt_client_request(client, path, vt_view_of(NULL, 0), &body, &err);
    http = vt_client_http_status(client);
    vt_client_free(client);
    if (status != VT_OK) {
        return vt_cli_fail(cli, VT_EXIT_UNREACHABLE, "unreachable",
                           "no web service answers at %s; give the explorer's "
                           "address with --explorer. The cause: %s",
                           explorer, err.text);
    }
    status = vt_json_parse(vt_buf_view(&body), body.len, out, NULL);
    return status == VT_OK && http == 200
               ? 0
               : vt_cli_failed(
                     cli, "the index at %s answered HTTP %ld: %.300s%s",
                     explorer, http,
                     vt_json_text_or(*out, "error",
                                     "--explorer must name a web service"),
                     http == 401 || http == 403
                         ? "; give a token with --token-file"
                         : "");
}

static void print_change(const struct vt_json *item)
{
    static char clean[8 * (size_t)VT_STORAGE_VALUE_MAX];
    SCOPED_BUF line = VT_BUF_INIT(sizeof clean);
    const char *hex = vt_json_text_or(item, "value_hex", NULL);

    vt_json_expand(item, "block {height}  {time_ms:date}  {origin}", &line);
    (void)vt_buf_printf(&line, " %s", vt_json_text_or(item, "tx", ""));
    (void)puts(vt_text_clean(vt_buf_text(&line), clean, sizeof clean));
    vt_buf_clear(&line);
    if (vt_json_bool_or(item, "deleted", 0)) {
        (void)vt_buf_printf(&line, "deleted");
    } else if (hex != NULL) {
        (void)vt_buf_printf(&line, "0x%s", hex);
    } else {
        (void)vt_json_print(vt_json_at(item, "value"), 0, &line);
    }
    (void)printf("  %s\n",
                 vt_text_clean(vt_buf_text(&line), clean, sizeof clean));
}

static void print_page(const struct vt_json *page)
{
    const struct vt_json *items = vt_json_at(page, "items");
    const uint64_t first = vt_json_u64_or(page, "complete_from", 0);
    const uint64_t last = vt_json_u64_or(page, "height", 0);

    VT_JSON_FOR (item, items) {
        print_change(item);
    }
    if (vt_json_count(items) == 0) {
        (void)puts("no changes");
    }
    if (first > last) {
        (void)printf("The index is complete only from block %" PRIu64
                     ", which it has not reached.\n",
                     first);
        return;
    }
    (void)printf("The index is complete from block %" PRIu64
                 " to block %" PRIu64 "%s.\n",
                 first, last,
                 vt_json_bool_or(page, "covers_deployment", 0)
                     ? ""
                     : "; the contract is older, so changes may be missing");
}

static int show_history(struct vt_cli *cli, const struct vt_json *contract,
                        const struct vt_hash *entry)
{
    SCOPED_BUF path = VT_BUF_INIT(512);
    SCOPED_JSON status = NULL;
    SCOPED_JSON page = NULL;
    SCOPED_JSON shown = NULL;
    char site[VT_CLI_SITE_SIZE];
    const char *explorer = find_explorer(cli, site);

    if (vt_cli_chain_status(cli, vt_cli_chain(cli), &status) != 0 ||
        write_path(cli, status, entry, &path) != 0 ||
        ask_index(cli, explorer, vt_buf_text(&path), &page) != 0) {
        return cli->exit_code;
    }
    if (!vt_json_text_is(page, "chain_id",
                         vt_json_text_or(status, "chain_id", ""))) {
        return vt_cli_failed(cli,
                             "the index at %s belongs to another chain than "
                             "the node's; give the right --explorer",
                             explorer);
    }
    shown = vt_cli_object(
        cli, MEMBERS_OF(page),
        AS_HEX("entry", vt_view_of(entry->b, sizeof entry->b)),
        AS_BOOL("covers_deployment", vt_json_u64_or(page, "complete_from", 0) <=
                                         vt_json_u64_or(contract, "since", 0)));
    return vt_cli_show_with_cursor(cli, shown, print_page);
}

int vt_cmd_package_history(struct vt_cli *cli, const struct vt_json *contract)
{
    SCOPED_BUF key = VT_BUF_INIT(VT_STORAGE_KEY_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_address address;
    struct vt_hash entry;

    if (vt_cli_whole_key(cli, contract, &key) != 0 ||
        vt_cli_check(cli, vt_address_read(vt_cli_arg(cli, 0), &address, &err),
                     &err) != 0) {
        return cli->exit_code;
    }
    vt_storage_key(&address, vt_buf_view(&key), &entry);
    return show_history(cli, contract, &entry);
}
