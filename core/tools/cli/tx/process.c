/* SPDX-License-Identifier: Apache-2.0
 *
 * process.c - see process.h.
 */
#include "cli/tx/process.h"

#include "base/utc.h"
#include "cli/node.h"
#include "cli/table.h"

struct vt_json *vt_cli_tx_process(struct vt_cli *cli, const struct vt_hash *id,
                                  bool is_brief)
{
    SCOPED_JSON answer = vt_cli_peek(cli, "tx.process", AS_HASH("id", id),
                                     AS_BOOL("brief", is_brief));
    const struct vt_json *process = vt_json_at(answer, "process");

    return vt_json_is_null(process) ? nullptr : vt_json_hold(process);
}

bool vt_cli_may_be_refunded(const struct vt_json *action)
{
    return vt_json_text_is(action, "kind", "move")
               ? vt_json_text_is(action, "act", "send") ||
                     vt_json_text_is(action, "act", "send_any_key")
               : vt_json_text_is(action, "kind", "move_onward") ||
                     vt_json_text_is(action, "kind", "checkout_refund") ||
                     vt_json_text_is(action, "kind", "checkout_claim") ||
                     vt_json_text_is(action, "kind", "withdraw");
}

const char *vt_cli_process_state(const struct vt_json *process)
{
    const char *state = vt_json_text_or(process, "state", "");

    return vt_json_bool_or(process, "uncertain", false) ? "unconfirmed"
           : strcmp(state, "under_way") == 0            ? "under way"
                                                        : state;
}

void vt_cli_print_process(const struct vt_json *process)
{
    static const struct vt_column columns[] = {{"TIME", "", 0},
                                               {"STEP", "", 0},
                                               {"CHAIN", "", 0},
                                               {"TRANSACTION", "", 0}};
    const struct vt_json *steps = vt_json_at(process, "steps");
    struct vt_table table;

    if (vt_json_is_null(process)) {
        return;
    }
    vt_json_show(process, "\n{title.en}: ");
    (void)fputs(vt_cli_process_state(process), stdout);
    vt_json_show(process, ". {text.en}\n");
    vt_table_init(&table, VT_COLUMNS(columns));
    VT_JSON_FOR (step, steps) {
        const uint64_t time_ms = vt_json_u64_or(step, "time_ms", 0);
        char time[VT_UTC_SIZE];

        vt_table_cell(&table, time_ms == 0
                                  ? nullptr
                                  : vt_utc_format((int64_t)time_ms, 'T', time));
        vt_table_cell(&table, vt_json_text_or(step, "text.en", nullptr));
        vt_table_cell(&table, vt_json_text_or(step, "chain", nullptr));
        vt_table_cell(
            &table,
            vt_json_text_or(step, "tx", vt_json_text_or(step, "outside", "")));
    }
    if (vt_json_count(steps) > 0) {
        (void)vt_table_print(&table, true, stdout);
    }
    vt_table_fini(&table);
}
