/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_settlement.c - settlement proof: saves what another ledger has recorded.
 */
#include "cli/commands.h"

#include "cli/node.h"
#include "cli/table.h"
#include "identity/certs.h"

#define PROOF_MAX 1048576u

static int save(struct vt_cli *cli, const struct vt_json *settled,
                const char *path)
{
    SCOPED_BUF proof = VT_BUF_INIT(PROOF_MAX);
    struct vt_err err = VT_ERR_INIT;

    if (vt_json_get_hex(settled, "proof", &proof, &err) != VT_OK ||
        vt_pem_write_text(path, vt_buf_view(&proof), &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (!cli->json) {
        (void)printf("%s: ", path);
    }
    return vt_cli_say(cli, vt_json_hold(settled),
                      "block {block} of height {height}, {reference}\n");
}

static int vt_cmd_settlement_proof(struct vt_cli *cli)
{
    const char *name = vt_cli_arg(cli, 0);
    SCOPED_JSON answer = NULL;
    const struct vt_json *one;
    int code = vt_cli_call(cli, "settlement.list", NULL, 0, &answer);

    if (code != 0) {
        return code;
    }
    one = vt_json_named(answer, name);
    if (one == NULL) {
        code = vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "not_found",
                           "the node has no settlement named %.60s: see "
                           "`vtchain settlement list`",
                           name);
    } else if (vt_json_is_null(vt_json_at(one, "settled"))) {
        code = vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "not_found",
                           "settlement %.60s: the external ledger has not "
                           "recorded a block yet",
                           name);
    } else {
        code = save(cli, vt_json_at(one, "settled"), vt_cli_arg(cli, 1));
    }
    return code;
}

const struct vt_cli_command vt_cli_settlement_commands[] = {
    {.path = "settlement proof",
     .summary = "save an external ledger's proof that it has recorded a block",
     .details = "Saves the proof for the last permanently recorded block. The "
                "plugin's README describes the file and how to verify it "
                "without VTChain. Older proofs are in settlements/NAME in the "
                "node's data folder.",
     .args = {ARG("NAME", "name of the settlement"),
              FILE_ARG("FILE", "file to write")},
     .example = "vtchain settlement proof notary block.tsr",
     .run = vt_cmd_settlement_proof,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
