/* SPDX-License-Identifier: Apache-2.0
 *
 * each.c - one command for several chains: `--chain main,trade`. Each gets a
 * transaction of its own, which is done there or not; the answer says where.
 */
#include "cli/cli.h"

#include "cli/node.h"
#include "cli/request_id.h"
#include "cli/table.h"

#include <stdio.h>
#include <string.h>

#define NAME_MAX_BYTES 33u

int vt_cli_is_for_each(const struct vt_cli *cli)
{
    return (cli->command->flags & VT_CLI_FOR_EACH) != 0 &&
           strchr(vt_cli_text(cli, "chain"), ',') != NULL;
}

/* What became of it on one chain, as a row. */
static int run_on(struct vt_cli *cli, const char *name, struct vt_json_maker *m)
{
    struct vt_cli_each each = {.chain = name};
    int code;

    cli->each = &each;
    vt_cli_forget_error(cli);
    code = vt_cli_run(cli);
    if (code == VT_EXIT_OK && each.answer != NULL) {
        vt_json_put(m, NULL, each.answer);
    } else {
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "chain", name);
        vt_json_put_object(m, "error", AS_TEXT("code", cli->code),
                           AS_TEXT("message", cli->message));
        vt_json_close(m);
    }
    vt_json_free(each.answer);
    vt_json_free(cli->details);
    cli->details = NULL;
    cli->each = NULL;
    return code;
}

struct tally {
    unsigned count, refused, pending;
};

/* One after the other: no chain waits for another one. */
static void run_all(struct vt_cli *cli, struct vt_json_maker *m,
                    struct tally *tally)
{
    const char *list = vt_cli_text(cli, "chain");
    int is_json = cli->json;
    char name[NAME_MAX_BYTES];

    cli->json = 1;
    vt_json_open_array(m, "chains");
    while (vt_item_copy(&list, name, sizeof name) > 0) {
        const int code = run_on(cli, name, m);

        tally->refused += code != VT_EXIT_OK && code != VT_EXIT_PENDING;
        tally->pending += code == VT_EXIT_PENDING;
        tally->count++;
    }
    vt_json_close(m);
    cli->json = is_json;
}

static void print_rows(const struct vt_json *rows)
{
    static const struct vt_column columns[] = {{"CHAIN", "chain", 0},
                                               {"STAGE", "stage", 0},
                                               {"HEIGHT", "height", 1},
                                               {"TRANSACTION", "id", 0},
                                               {"REFUSED", "error.message", 0}};

    (void)vt_table_array(rows, columns, sizeof columns / sizeof *columns, "",
                         stdout);
}

int vt_cli_run_for_each(struct vt_cli *cli)
{
    struct vt_json_maker m;
    struct vt_json *made = NULL;
    struct tally tally = {0};

    vt_json_begin(&m);
    run_all(cli, &m, &tally);
    if (vt_json_end(&m, &made) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    if (!cli->json) {
        print_rows(vt_json_at(made, "chains"));
    }
    if (tally.refused + tally.pending == 0) {
        if (cli->json) {
            return vt_cli_emit(cli, made);
        }
        vt_json_free(made);
        return VT_EXIT_OK;
    }
    cli->details = made;
    if (tally.pending > 0) {
        return vt_cli_time_over(cli,
                                "the outcome is not known yet on %u of %u "
                                "chains, and %u rejected the transaction",
                                tally.pending, tally.count, tally.refused);
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "refused_by_some",
                       "%u of %u chains rejected the transaction; %s",
                       tally.refused, tally.count,
                       tally.refused == tally.count ? "none accepted it"
                                                    : "the others accepted it");
}
