/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_context.c - context set, use, list and remove: saved nodes and
 * credentials.
 */
#include "api/endpoint.h"
#include "cli/commands.h"
#include "cli/contexts.h"
#include "cli/table.h"

#include <string.h>

static void put_context(void *maker, const struct vt_context *context,
                        int is_current)
{
    vt_json_open_object(maker, NULL);
    vt_json_put_text(maker, "name", context->name);
    vt_json_put_bool(maker, "current", is_current);
    vt_json_put_text(maker, "node", context->node);
    vt_json_put_text(maker, "keys", context->keys);
    for (size_t i = 0; i < VT_CLIENT_FILES; i++) {
        vt_json_put_text(maker, vt_context_file_keys[i], context->files[i]);
    }
    vt_json_close(maker);
}

static int vt_cmd_context_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"NAME", "name", 0},
                                               {"CURRENT", "current", 0},
                                               {"NODE", "node", 0},
                                               {"TOKEN", "token_file", 0},
                                               {"CERTIFICATE", "tls_cert", 0}};
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker maker;
    int code;

    vt_json_begin_array(&maker);
    code = vt_cli_check(cli, vt_contexts_each(put_context, &maker, &err), &err);
    return vt_cli_show_rows(cli, code, &maker, VT_COLUMNS(columns),
                            "no contexts");
}

/* Making a client checks an endpoint and the files without connecting. */
static vt_status check_nodes(struct vt_client_args args, struct vt_err *err)
{
    const char *nodes = args.endpoint;
    const int is_list = vt_endpoint_is_list(nodes);
    char node[VT_ENDPOINT_MAX];
    vt_status status;

    if (is_list && strlen(nodes) >= sizeof node) {
        return vt_err_set(err, VT_E_INVALID,
                          "a list of nodes has at most %zu characters",
                          sizeof node - 1);
    }
    do {
        struct vt_client *client = NULL;

        if (is_list) {
            (void)vt_item_copy(&nodes, node, sizeof node);
            nodes += strspn(nodes, ", ");
            args.endpoint = node;
        }
        status = vt_client_new(&args, &client, err);
        vt_client_free(client);
    } while (is_list && status == VT_OK && *nodes != '\0');
    return status;
}

static int vt_cmd_context_set(struct vt_cli *cli)
{
    struct vt_context context = {.name = ""};
    struct vt_client_args args = {.endpoint = vt_cli_arg(cli, 1)};
    struct vt_err err = VT_ERR_INIT;

    if (strlen(vt_cli_arg(cli, 0)) > VT_CONTEXT_NAME_MAX) {
        return vt_cli_bad_input(cli,
                                "a context's name has at most %u characters",
                                VT_CONTEXT_NAME_MAX);
    }
    (void)snprintf(context.name, sizeof context.name, "%s", vt_cli_arg(cli, 0));
    (void)snprintf(context.node, sizeof context.node, "%s", args.endpoint);
    (void)snprintf(context.keys, sizeof context.keys, "%s",
                   vt_cli_text(cli, "keys"));
    for (size_t i = 0; i < VT_CLIENT_FILES; i++) {
        args.files[i] = vt_cli_text(cli, vt_context_file_keys[i]);
        (void)snprintf(context.files[i], sizeof context.files[i], "%s",
                       args.files[i]);
    }
    if (check_nodes(args, &err) != VT_OK ||
        vt_context_save(&context, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return vt_cmd_context_list(cli);
}

static int vt_cmd_context_use(struct vt_cli *cli)
{
    struct vt_context context;
    struct vt_err err = VT_ERR_INIT;

    if (vt_context_load(vt_cli_arg(cli, 0), &context, &err) != VT_OK ||
        vt_context_save(&context, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return vt_cmd_context_list(cli);
}

static int vt_cmd_context_remove(struct vt_cli *cli)
{
    struct vt_context context;
    struct vt_err err = VT_ERR_INIT;

    if (vt_context_load(vt_cli_arg(cli, 0), &context, &err) != VT_OK ||
        vt_context_remove(context.name, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return vt_cmd_context_list(cli);
}

const struct vt_cli_command vt_cli_context_commands[] = {
    {.path = "context set",
     .summary = "save a node with its credentials and make it current",
     .details =
         "Saves the paths given with --token-file, --tls-ca, --tls-cert, "
         "--tls-key and --tls-password-file. They are used for this node only. "
         "Of several nodes, commands ask the first healthy one, and the others "
         "for files and archives.",
     .args = {ARG("NAME", "name of the context"),
              ARG("ENDPOINT", "the node's API, or several with commas")},
     .options = {KEYS},
     .example = "vtchain context set local https://localhost:7201",
     .run = vt_cmd_context_set},
    {.path = "context use",
     .summary = "make a saved context the current one",
     .args = {ARG("NAME", "name of the context")},
     .example = "vtchain context use local",
     .run = vt_cmd_context_use},
    {.path = "context list",
     .summary = "list the saved contexts",
     .example = "vtchain context list",
     .run = vt_cmd_context_list},
    {.path = "context remove",
     .summary = "remove a saved context",
     .args = {ARG("NAME", "name of the context")},
     .example = "vtchain context remove local",
     .run = vt_cmd_context_remove},
    {0}};
