/* SPDX-License-Identifier: Apache-2.0
 *
 * sent.c - finds the transfer that `move send` has made, and completes it.
 */
#include "cli/node.h"
#include "modules/moves/cli/journey.h"
#include "modules/moves/moves.h"

static int has_address(const struct vt_json *row, const char *member,
                       const struct vt_address *expected)
{
    struct vt_address address;

    return vt_address_parse(vt_json_text_or(row, member, ""), &address, NULL) ==
               VT_OK &&
           vt_address_eq(&address, expected);
}

/* A receipt has no number, so a transfer is known by all that it says. */
static int is_as_sent(const struct vt_json *row, const struct vt_journey *j,
                      const struct vt_tx_move *p)
{
    struct vt_hash listed = {{0}};
    struct vt_hash asset;

    (void)vt_json_get_hash(row, "asset", &listed, NULL);
    asset = listed;
    if (vt_json_bool_or(row, "home", 0)) {
        vt_moved_asset(&j->to_id, &listed, &asset);
    }
    return vt_json_u64_or(row, "until_ms", 0) == p->until_ms &&
           vt_hash_eq(&asset, &p->asset) &&
           vt_json_text_is(row, "amount", j->cargo->amount) &&
           has_address(row, "to", &p->to) &&
           (j->sender == NULL || has_address(row, "sender", j->sender));
}

/* Sets j->number to the newest of the rows that are as sent. */
static int pick_number(const struct vt_json *rows, struct vt_journey *j,
                       const struct vt_tx_move *p)
{
    int is_found = 0;

    VT_JSON_FOR (row, rows) {
        if (is_as_sent(row, j, p)) {
            j->number = vt_json_u64_or(row, "number", 0);
            is_found = 1;
        }
    }
    return is_found;
}

/* Gives rows that have the transfer if there is one. The caller frees them. */
static int ask_rows(struct vt_cli *cli, struct vt_journey *j,
                    const struct vt_tx_move *p, struct vt_json **rows)
{
    struct vt_json_maker m;
    int code = vt_cli_query(cli, "move.list", rows, JOURNEY_ABOUT(j, 0));

    /* A late repeat may be behind the newest page. */
    if (code == 0 && !pick_number(*rows, j, p)) {
        vt_json_free(*rows);
        *rows = NULL;
        vt_cli_params(j->from, &m);
        vt_json_put_hash(&m, "id", &j->to_id);
        code = vt_cli_call_all(cli, "move.list", &m, "", rows);
    }
    return code;
}

static int find_number(struct vt_cli *cli, struct vt_journey *j,
                       const struct vt_tx_move *p, struct vt_json **rows)
{
    const int code = ask_rows(cli, j, p, rows);

    return code != 0 || pick_number(*rows, j, p)
               ? code
               : vt_cli_fail(cli, VT_EXIT_PENDING, "not_found",
                             "the transfer was sent, but the node does not "
                             "list it");
}

int vt_journey_was_sent(struct vt_cli *cli, struct vt_journey *j,
                        const struct vt_tx_move *p, int *out)
{
    SCOPED_JSON rows = NULL;
    const int code = ask_rows(cli, j, p, &rows);

    *out = code == 0 && pick_number(rows, j, p);
    return code;
}

/* Equal commands that start in the same millisecond make equal transfers. Any
 * of them may be this one, so it has arrived only when all have. */
int vt_journey_finish_sent(struct vt_cli *cli, struct vt_journey *j,
                           const struct vt_tx_move *p)
{
    SCOPED_JSON rows = NULL;

    if (find_number(cli, j, p, &rows) != 0) {
        vt_journey_advise_finishing(cli, j, "NUMBER");
        vt_journey_advise(cli, "`vtchain move list` shows the number");
        return vt_journey_add_details(cli, j, 0);
    }
    VT_JSON_FOR (row, rows) {
        struct vt_journey equal = *j;

        equal.number = vt_json_u64_or(row, "number", 0);
        equal.is_midway = 1; /* It prints no outcome. */
        if (equal.number != j->number && is_as_sent(row, j, p) &&
            vt_journey_finish(cli, &equal, 1) != 0) {
            return cli->exit_code;
        }
    }
    return vt_journey_finish(cli, j, 1);
}
