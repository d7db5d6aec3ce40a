/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_settlement.c - settlement list, settlement proof: what the node's
 * adapters to other ledgers have done.
 */
#include "cli/commands.h"

#include "cli/node.h"
#include "cli/table.h"
#include "identity/certs.h"

#define PROOF_MAX 1048576u

static int vt_cmd_settlement_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"NAME", "name", 0},
        {"CHAIN", "chain", 0},
        {"PLUGIN", "plugin", 0},
        {"BLOCK", "settled.height", 1},
        {"REFERENCE", "settled.reference", 0},
        {"TROUBLE", "trouble", 0}};

    return vt_cli_show_list(
        cli, "settlement.list", NULL, VT_COLUMNS(columns),
        "no settlements: see [settlements] of the node's INI");
}

static int save(struct vt_cli *cli, const struct vt_json *settled,
                const char *path)
{
    struct vt_buf proof = VT_BUF_INIT(PROOF_MAX);
    struct vt_err err = VT_ERR_INIT;
    vt_status status = vt_json_get_hex(settled, "proof", &proof, &err);
    int code = 0;

    if (status == VT_OK) {
        status = vt_pem_write_text(path, vt_buf_view(&proof), &err);
    }
    vt_buf_fini(&proof);
    if (status != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (cli->json) {
        code = vt_cli_emit(cli, vt_json_hold(settled));
    } else {
        (void)printf("%s: block %s of height %llu, %s\n", path,
                     vt_json_text_or(settled, "block", ""),
                     (unsigned long long)vt_json_u64_or(settled, "height", 0),
                     vt_json_text_or(settled, "reference", ""));
    }
    return code;
}

static int vt_cmd_settlement_proof(struct vt_cli *cli)
{
    const char *name = vt_cli_arg(cli, 0);
    struct vt_json *answer = NULL;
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
    vt_json_free(answer);
    return code;
}

const struct vt_cli_command vt_cli_settlement_commands[] = {
    {.path = "settlement list",
     .summary = "show which blocks external ledgers have recorded",
     .details =
         "Shows each adapter in [settlements] of the node's INI, with the last "
         "block that its ledger has permanently recorded and any error.",
     .example = "vtchain settlement list",
     .run = vt_cmd_settlement_list,
     .flags = VT_CLI_NEEDS_NODE},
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
