/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_holds.c - account holds, and what other commands share of it.
 */
#include "modules/bank/cli/holds.h"

#include "base/utc.h"
#include "cli/commands.h"
#include "cli/scoped.h"
#include "cli/table.h"
#include "cli/tx.h"

#include <inttypes.h>
#include <string.h>

#define PAGES_MAX 10000u
#define HOLDS_MAX 100000u
#define LAST_DATE_MS UINT64_C(253402300799999) /* in the year 9999 */

int vt_cli_read_holds(struct vt_cli *cli, const struct vt_address *owner,
                      uint32_t pages_max, struct vt_json **out)
{
    SCOPED_JSON page = NULL;
    struct vt_json_maker all;
    uint64_t height = 0;
    size_t count = 0;
    int code = 0;

    vt_json_begin(&all);
    vt_json_open_array(&all, "items");
    for (uint32_t i = 0;
         code == 0 && (i == 0 || !vt_json_is_null(vt_json_at(page, "next")));
         i++) {
        SCOPED_JSON previous = page;
        const char *next = vt_json_text_or(previous, "next", NULL);

        page = NULL;
        code = i == pages_max || count > HOLDS_MAX
                   ? vt_cli_fail(cli, VT_EXIT_FAILED, "limit",
                                 "the holds have over %u items or %u pages; "
                                 "read them with the method account.holds",
                                 HOLDS_MAX, pages_max)
                   : vt_cli_query(cli, "account.holds", &page,
                                  AS_ADDRESS("address", owner),
                                  IF_TEXT("after", next));
        if (i == 0) {
            height = vt_json_u64_or(page, "height", 0);
        }
        VT_JSON_FOR (item, vt_json_at(page, "items")) {
            vt_json_put(&all, NULL, item);
            count++;
        }
    }
    vt_json_close(&all);
    vt_json_put_u64(&all, "height", height);
    *out = vt_cli_made(cli, &all);
    return code != 0 || *out != NULL ? code : cli->exit_code;
}

static const char *end_of(const struct vt_json *hold, char out[VT_UTC_SIZE])
{
    const uint64_t height = vt_json_u64_or(hold, "until_height", 0);
    const uint64_t time_ms = vt_json_u64_or(hold, "until_ms", 0);

    out[0] = '\0';
    if (height > 0) {
        (void)snprintf(out, VT_UTC_SIZE, "block %" PRIu64, height);
    } else if (time_ms > 0 && time_ms <= LAST_DATE_MS) {
        vt_utc_format((int64_t)time_ms, ' ', out)[VT_UTC_SECONDS_LEN] = '\0';
    }
    return out;
}

/* Anybody can register any symbol, so an issued asset is shown with its id. */
static const char *asset_of(const struct vt_json *hold, char *out, size_t size)
{
    struct vt_hash id = vt_asset_token;
    const int is_issued = vt_json_get_hash(hold, "asset", &id, NULL) == VT_OK &&
                          !vt_hash_eq(&id, &vt_asset_token) &&
                          !vt_hash_eq(&id, &vt_asset_gas);

    (void)snprintf(out, size, is_issued ? "%.70s (%.8s)" : "%.70s%.0s",
                   vt_json_label(hold, "symbol"),
                   vt_json_text_or(hold, "asset", ""));
    return out;
}

void vt_cli_print_holds(const struct vt_json *holds)
{
    static const struct vt_column columns[] = {{"HELD", "", 1},
                                               {"ASSET", "", 0},
                                               {"KIND", "", 0},
                                               {"UNTIL (UTC)", "", 0},
                                               {"RELEASE", "", 0}};
    struct vt_table table;

    vt_table_init(&table, VT_COLUMNS(columns));
    VT_JSON_FOR (hold, holds) {
        char end[VT_UTC_SIZE];
        char asset[96];

        vt_table_cell(&table, vt_json_text_or(hold, "amount", ""));
        vt_table_cell(&table, asset_of(hold, asset, sizeof asset));
        vt_table_cell(&table, vt_json_text_or(hold, "kind", ""));
        vt_table_cell(&table, end_of(hold, end));
        vt_table_cell(&table,
                      vt_json_text_or(hold, "command",
                                      vt_json_text_or(hold, "exit", "")));
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
}

static void print_list(const struct vt_json *list)
{
    if (vt_json_count(vt_json_at(list, "items")) == 0) {
        (void)puts("no holds");
    } else {
        vt_cli_print_holds(vt_json_at(list, "items"));
    }
}

static int cmd_account_holds(struct vt_cli *cli)
{
    SCOPED_JSON list = NULL;
    struct vt_address owner;

    return vt_cli_address(cli, vt_cli_arg(cli, 0), &owner) != 0 ||
                   vt_cli_read_holds(cli, &owner, PAGES_MAX, &list) != 0
               ? cli->exit_code
               : vt_cli_show(cli, vt_json_hold(list), print_list);
}

const struct vt_cli_command vt_cli_holds_commands[] = {
    {.path = "account holds",
     .summary = "list the funds that are held for an address, and how to "
                "release them",
     .details = "Orders, stakes, deposits for rent, transfers between chains "
                "and withdrawals hold funds that the balance does not include. "
                "Run the command that is shown with the owner's --key. A "
                "transfer is listed only if the node runs both chains.",
     .args = {ARG("ADDRESS", "vt1... or vs1...")},
     .options = {CHAIN},
     .example = "vtchain account holds " EXAMPLE_ADDRESS,
     .run = cmd_account_holds,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
