/* SPDX-License-Identifier: Apache-2.0
 *
 * protocol.c - see protocol.h. A switch replaces all options, so the proposal
 * lists those that stay, where the other governors also see them.
 */
#include "modules/governance/cli/protocol.h"

#include "cli/node.h"
#include "cli/plugins.h"
#include "config/ini.h"

#include <string.h>
#include <strings.h>

struct search {
    const char *id;
    struct vt_buf *name;
};

static int take_if_named(void *ctx, const char *,
                         const struct vt_module *module, const struct vt_err *)
{
    const struct search *search = ctx;
    const bool is_named =
        module != nullptr && strcmp(module->desc.id, search->id) == 0;

    if (is_named) {
        (void)vt_buf_printf(search->name, "%s", module->stem);
    }
    return is_named;
}

/* `chain status` prints a plugin's id, but a switch has its name. */
static int find_name(struct vt_cli *cli, const char *id, struct vt_buf *name)
{
    struct vt_registry *registry = nullptr;

    if (vt_cli_registry(cli, &registry) != 0) {
        return cli->exit_code;
    }
    (void)vt_registry_list(registry, take_if_named, &(struct search){id, name},
                           nullptr);
    vt_registry_free(registry);
    return name->len > 0
               ? 0
               : vt_cli_bad_input(cli,
                                  "--to '%.100s': no plugin here has this id; "
                                  "give a plugin name, which is that of its "
                                  "file without .so",
                                  id);
}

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
            (void)vt_buf_printf(rows, "%s = %s\n", key, value);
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
    if (strchr(to, '.') == nullptr) {
        (void)vt_buf_printf(name, "%s", to[0] != '\0' ? to : current);
    } else if (find_name(cli, to, name) != 0) {
        return cli->exit_code;
    }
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
