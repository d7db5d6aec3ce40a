/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_rpc.c - calls any method of a node's API.
 */
#include "cli/commands.h"

#include "cli/node.h"

#include <errno.h>
#include <string.h>

#define PARAMS_MAX (4u << 20)
#define RESULT_MAX (256u << 20)

static int read_params(struct vt_cli *cli, const char *given,
                       struct vt_json **out)
{
    SCOPED_BUF text = VT_BUF_INIT(PARAMS_MAX);
    struct vt_err err = VT_ERR_INIT;
    int code = 0;

    if (strcmp(given, "-") != 0) {
        (void)vt_buf_put(&text, given, strlen(given));
    } else {
        text.failed = vt_file_read(NULL, &text) == EFBIG ? VT_E_LIMIT : VT_OK;
    }
    if (text.failed != VT_OK) {
        code = vt_cli_bad_input(cli, "PARAMS may have at most %u bytes",
                                PARAMS_MAX);
    } else if (vt_json_parse(vt_buf_view(&text), PARAMS_MAX, out, &err) !=
                   VT_OK ||
               !(vt_json_is_object(*out) || vt_json_is_array(*out))) {
        code = vt_cli_bad_input(cli,
                                "PARAMS: %s%sgive a JSON object or array, such "
                                "as '{\"chain\":\"main\"}'",
                                err.text, err.text[0] == '\0' ? "" : "; ");
    }
    return code;
}

static int call(struct vt_cli *cli, const struct vt_json *params,
                struct vt_json **out)
{
    struct vt_json_maker m;

    if (vt_json_is_object(params)) {
        vt_json_begin(&m);
        vt_json_put_members(&m, params);
    } else {
        vt_json_begin_array(&m);
        VT_JSON_FOR (param, params) {
            vt_json_put(&m, NULL, param);
        }
    }
    return vt_cli_call(cli, vt_cli_arg(cli, 0), &m, VT_CLI_RUN_WAIT_MS, out);
}

static int cmd_rpc(struct vt_cli *cli)
{
    SCOPED_BUF text = VT_BUF_INIT(RESULT_MAX);
    SCOPED_JSON params = NULL;
    SCOPED_JSON result = NULL;
    int code = read_params(cli, cli->arg_count > 1 ? vt_cli_arg(cli, 1) : "{}",
                           &params);

    if (code == 0) {
        code = call(cli, params, &result);
    }
    if (code == 0 && vt_json_print(result, !cli->json, &text) != VT_OK) {
        code = vt_cli_no_memory(cli);
    }
    if (code == 0) {
        (void)puts(vt_buf_text(&text));
    }
    return code;
}

const struct vt_cli_command vt_cli_rpc_commands[] = {
    {.path = "rpc",
     .summary = "call a JSON-RPC method of a node and print its result",
     .details = "The result is indented, or on one line with --json. `vtchain "
                "rpc rpc.discover` describes all methods.",
     .args = {ARG("METHOD", "name of the method, such as node.status"),
              OPTIONAL_ARG("PARAMS",
                           "a JSON object or array; - reads standard input")},
     .example = "vtchain rpc chain.status '{\"chain\":\"main\"}'",
     .run = cmd_rpc,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};
