/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.c - see changes.h.
 */
#include "modules/governance/cli/changes.h"

#include "base/text.h"
#include "cli/commands.h"
#include "cli/table.h"
#include "modules/governance/governance.h"

void vt_cli_put_reading(const struct vt_json *reading, const char *otherwise,
                        struct vt_buf *out)
{
    if (vt_json_is_null(reading)) {
        (void)vt_buf_printf(out, "%s", otherwise);
    } else if (vt_json_at(reading, "number") == nullptr) {
        vt_json_expand(reading, "{en}", out);
    } else {
        vt_json_expand(reading,
                       vt_json_text_is(reading, "en", "") ? "{number}"
                                                          : "{number} {en}",
                       out);
    }
}

/* Scripts read the third column, so it keeps the value of the INI file. */
void vt_cli_print_parameters(const struct vt_json *parameters)
{
    static const struct vt_column columns[] = {{"PARAMETER", "name", 0},
                                               {"CHANGEABLE", "governed", 0},
                                               {"VALUE", "value", 0},
                                               {"MEANING", "", 0}};
    struct vt_table table;

    vt_table_init(&table, VT_COLUMNS(columns));
    VT_JSON_FOR (row, parameters) {
        SCOPED_BUF meaning = VT_BUF_INIT(SIZE_MAX);

        (void)vt_buf_printf(&meaning, "%s",
                            vt_json_text_or(row, "meaning.en", ""));
        if (vt_json_at(row, "unit") != nullptr) {
            (void)vt_buf_printf(&meaning, ": ");
            vt_cli_put_reading(vt_json_at(row, "reading"), "", &meaning);
        }
        vt_table_cell(&table, vt_json_text_or(row, "name", ""));
        vt_table_cell(&table,
                      vt_json_bool_or(row, "governed", 0) ? "yes" : "no");
        vt_table_cell(&table, vt_json_text_or(row, "value", ""));
        vt_table_cell(&table, vt_buf_text(&meaning));
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
}

void vt_cli_put_changes(const struct vt_json *description, struct vt_buf *out)
{
    const struct vt_json *previous = vt_json_at(description, "previous");

    VT_JSON_FOR (change, vt_json_at(description, "changes")) {
        vt_json_expand(change, "{meaning.en}, {name}: ", out);
        vt_cli_put_reading(vt_json_at(change, "old"), "not set", out);
        (void)vt_buf_printf(out, " -> ");
        vt_cli_put_reading(vt_json_at(change, "new"), "removed", out);
        (void)vt_buf_printf(out, "\n");
    }
    if (previous != nullptr) {
        vt_json_expand(previous,
                       vt_json_at(previous, "proposal") != nullptr
                           ? "decided last, in proposal {proposal}: {summary}\n"
                           : "in force now: {summary}\n",
                       out);
    }
    VT_JSON_FOR (rival, vt_json_at(description, "rivals")) {
        vt_json_expand(rival, "if this passes, proposal {id} is {becomes}\n",
                       out);
    }
}

/* Light nodes and earlier releases lack the method. */
static struct vt_json *describe(struct vt_cli *cli,
                                struct vt_json_maker *params)
{
    struct vt_json *answer = nullptr;

    if (vt_cli_call(cli, "proposal.describe", params, 0, &answer) != 0) {
        vt_cli_forget_error(cli);
    }
    return answer;
}

struct vt_json *vt_cli_describe_proposal(struct vt_cli *cli, uint64_t id)
{
    struct vt_json_maker params;

    vt_cli_params(vt_cli_chain(cli), &params);
    vt_json_put_u64(&params, "proposal", id);
    return describe(cli, &params);
}

static void note_changes(struct vt_cli *cli, const struct vt_json *description)
{
    SCOPED_BUF text = VT_BUF_INIT(SIZE_MAX);
    struct vt_view rest;
    struct vt_view line;

    vt_cli_put_changes(description, &text);
    rest = vt_buf_view(&text);
    while (vt_text_next_line(&rest, &line)) {
        vt_cli_note(cli, "%.*s", (int)line.len, (const char *)line.ptr);
    }
}

static bool shows_notes(const struct vt_cli *cli)
{
    return !cli->quiet && !cli->json;
}

void vt_cli_preview_vote(struct vt_cli *cli, uint64_t id)
{
    SCOPED_JSON description =
        shows_notes(cli) ? vt_cli_describe_proposal(cli, id) : nullptr;

    note_changes(cli, description);
}

void vt_cli_preview_proposal(struct vt_cli *cli, const char *chain,
                             uint16_t kind, struct vt_view payload)
{
    SCOPED_JSON description = nullptr;
    struct vt_json_maker params;

    if (!shows_notes(cli)) {
        return;
    }
    vt_cli_params(chain, &params);
    vt_json_put_u64(&params, "kind", kind);
    vt_json_put_hex(&params, "payload", payload);
    description = describe(cli, &params);
    note_changes(cli, description);
}

void vt_cli_preview_switch(struct vt_cli *cli, struct vt_view payload)
{
    vt_cli_preview_proposal(cli, vt_cli_chain(cli), VT_TX_SWITCH, payload);
}
