/* SPDX-License-Identifier: Apache-2.0
 *
 * protocol.c - see protocol.h. Before VT_RULES_KEPT_OPTIONS a switch replaces
 * all options, so the proposal then lists those that stay.
 */
#include "modules/governance/cli/protocol.h"

#include "cli/node.h"
#include "config/ini.h"
#include "modules/governance/governance.h"

#include <string.h>
#include <strings.h>

static vt_status stop_at_key(void *ctx, const char *, const char *key,
                             const char *, const char *, struct vt_err *)
{
    const char *const *wanted = ctx;

    return strcasecmp(key, *wanted) == 0 ? VT_E_STATE : VT_OK;
}

static bool is_typed(struct vt_cli *cli, const char *key)
{
    SCOPED_BUF ini = VT_BUF_INIT(SIZE_MAX);

    (void)vt_buf_printf(&ini, "[options]\n%s\n", vt_cli_rows(cli));
    return vt_ini_read_text("", vt_buf_text(&ini), ini.len, stop_at_key, &key,
                            nullptr) == VT_E_STATE;
}

static void keep_options(struct vt_cli *cli, const struct vt_json *params,
                         struct vt_buf *rows)
{
    VT_JSON_FOR (option, vt_json_at(params, "consensus.options")) {
        const char *key = vt_json_text_or(option, "name", "");

        if (!vt_json_bool_or(option, "is_default", 1) && !is_typed(cli, key)) {
            const char *value = vt_json_text_or(option, "value", "");

            vt_cli_note(cli, "the proposal keeps %s = %s", key, value);
            if (vt_json_u64_or(params, "rules", 0) < VT_RULES_KEPT_OPTIONS) {
                (void)vt_buf_printf(rows, "%s = %s\n", key, value);
            }
        }
    }
}

int vt_cli_protocol(struct vt_cli *cli, struct vt_buf *name,
                    struct vt_buf *rows)
{
    const char *to = vt_cli_text(cli, "to");
    const bool has_options = vt_cli_text(cli, "options")[0] != '\0';
    SCOPED_JSON params = nullptr;
    const char *current;

    if (to[0] == '\0' && !has_options) {
        return 0;
    }
    if (vt_cli_query(cli, "chain.params", &params,
                     AS_TEXT("chain", vt_cli_chain(cli))) != 0) {
        return cli->exit_code;
    }
    current = vt_json_text_or(params, "consensus.plugin", "");
    if (current[0] == '\0') {
        vt_cli_note(
            cli, "this node does not show the protocol in force, so --to is "
                 "needed, and options that are not given get their defaults");
    }
    (void)vt_buf_printf(name, "%s", to[0] != '\0' ? to : current);
    if (strcmp(vt_buf_text(name), current) == 0) {
        keep_options(cli, params, rows);
    }
    if (has_options) {
        (void)vt_buf_printf(rows, "%s\n", vt_cli_rows(cli));
    }
    return rows->failed == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "the options have more than %zu bytes",
                                  rows->max);
}
