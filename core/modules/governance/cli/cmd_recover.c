/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_recover.c - chain recover: drafts, signs and shows a recovery file.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/typed.h"
#include "chain/recovery.h"
#include "cli/commands.h"
#include "cli/tx.h"
#include "modules/governance/cli/members.h"

#include <string.h>
#include <unistd.h>

static int check_stalled(struct vt_cli *cli)
{
    SCOPED_JSON status = NULL;
    int code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);

    if (code == 0 && vt_json_bool_or(status, "quorum_reachable", 0) &&
        !vt_cli_flag(cli, "force")) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "has_quorum",
                           "chain %s still has a quorum; use `vtchain chain "
                           "remove-validator`, or --force if it cannot go on",
                           vt_cli_chain(cli));
    }
    return code;
}

static int put_validators(struct vt_cli *cli, struct vt_buf *out)
{
    struct vt_cli_members *lists = vt_alloc_array(2, sizeof *lists);
    int code = lists == NULL
                   ? vt_cli_no_memory(cli)
                   : vt_cli_members_of(cli, vt_cli_chain(cli), &lists[0]);

    if (code == 0) {
        code = vt_cli_members_read(cli, vt_cli_text(cli, "validators"),
                                   &lists[0], &lists[1]);
    }
    if (code == 0) {
        /* The node says what is wrong with the list. */
        (void)vt_cli_switch_encode((struct vt_tx_switch){.at = 0}, &lists[1],
                                   out);
    }
    vt_free(lists);
    return code;
}

static int draft(struct vt_cli *cli, const char *path, struct vt_recovery **out)
{
    SCOPED_BUF spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON answer = NULL;

    if (access(path, F_OK) == 0) {
        return vt_cli_bad_input(
            cli,
            "%s exists; leave out --validators to sign it, or name a new file",
            path);
    }
    if (check_stalled(cli) != 0 || put_validators(cli, &spec) != 0 ||
        vt_cli_query(cli, "chain.draft_recovery", &answer,
                     AS_HEX("raw", vt_buf_view(&spec))) != 0) {
        return cli->exit_code;
    }
    return vt_recovery_from_json(answer, out, &err) == VT_OK
               ? 0
               : vt_cli_bad_answer(cli, "chain.draft_recovery", &err);
}

/* Adds the approval of --key or --approval. A multisig account writes a request
 * for its signers instead, which sets *is_request. */
static int approve(struct vt_cli *cli, struct vt_recovery *r, int *is_request)
{
    const char *hex = vt_cli_text(cli, "approval");
    const size_t before = r->seal.len;
    SCOPED_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_view added;
    struct vt_tx tx;
    int code = 0;

    vt_recovery_approval(r->block, &tx);
    if (hex[0] == '\0') {
        code = vt_cli_tx_sign(cli, &tx, &raw);
        *is_request = vt_cli_given(cli, "unsigned");
    } else if (vt_buf_grow(&raw, strlen(hex) / 2) != NULL &&
               vt_typed_hex(vt_view_str(hex), raw.data, raw.len, &raw.len,
                            NULL) != VT_OK) {
        raw.len = 0;
    }
    (void)vt_buf_put_var(&r->seal, vt_buf_view(&raw));
    added = vt_view_of(r->seal.data + before, r->seal.len - before);
    return code != 0 || *is_request || vt_recovery_take(r->block, &added, &tx)
               ? code
               : vt_cli_bad_input(
                     cli, "--approval does not approve this recovery; give "
                          "what `vtchain tx combine` printed for it");
}

static int save(struct vt_cli *cli, const char *path,
                const struct vt_recovery *r)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_RECOVERY_FILE_MAX);
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON json = NULL;
    struct vt_json_maker m;
    int code = 0;

    vt_json_begin(&m);
    vt_recovery_to_json(r->block, vt_buf_view(&r->seal), &m);
    if (vt_json_end(&m, &json) != VT_OK ||
        vt_json_print(json, 1, &text) != VT_OK ||
        vt_buf_put_u8(&text, '\n') != VT_OK) {
        code = vt_cli_no_memory(cli);
    } else if (vt_file_replace(path, &text, 0644, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    return code;
}

/* Everything is read from the block, which is what the governors sign. */
static int show(struct vt_cli *cli, const struct vt_recovery *r)
{
    const struct vt_header *h = &r->block->header;
    SCOPED_JSON json = NULL;
    struct vt_json_maker m;
    struct vt_tx_switch spec;
    struct vt_view rest = vt_recovery_approvals(vt_buf_view(&r->seal));
    struct vt_tx tx;

    vt_json_begin(&m);
    vt_json_put_hash(&m, "recovery", &r->block->id);
    vt_json_put_hash(&m, "chain_id", &h->chain_id);
    vt_json_put_u64(&m, "last_height", h->height - 1);
    vt_json_put_hash(&m, "last_block", &h->parent);
    (void)vt_tx_switch_decode(h->payload, &spec);
    vt_json_open_object(&m, "switch");
    vt_tx_switch_describe(&(struct vt_describe){.json = &m}, &spec);
    vt_json_close(&m);
    vt_json_open_array(&m, "approvals");
    while (vt_recovery_take(r->block, &rest, &tx)) {
        vt_json_put_address(&m, NULL, &tx.sender);
    }
    vt_json_close(&m);
    if (cli->json) {
        return vt_cli_emit_made(cli, &m);
    }
    if (vt_json_end(&m, &json) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    vt_cli_tx_members(json, stdout);
    vt_cli_note(cli, "when enough governors have signed, copy the file into "
                     "the folder `recoveries` beside each node's INI file and "
                     "restart the node");
    vt_cli_note(cli, "for a subchain, signing binds its parent even if the "
                     "file is never installed: the validators that it names "
                     "can then release the locked funds");
    return VT_EXIT_OK;
}

static int recover(struct vt_cli *cli)
{
    const char *path = vt_cli_arg(cli, 1);
    const int is_draft = vt_cli_given(cli, "validators");
    const int signs = vt_cli_given(cli, "key") || vt_cli_given(cli, "approval");
    struct vt_recovery *r = NULL;
    struct vt_err err = VT_ERR_INIT;
    int is_request = 0;
    int code = is_draft ? draft(cli, path, &r)
               : vt_recovery_load(path, &r, &err) == VT_OK
                   ? 0
                   : vt_cli_fail_err(cli, &err);

    if (r == NULL) {
        return code;
    }
    if (code == 0 && is_draft) {
        code = save(cli, path, r);
    }
    if (code == 0 && signs) {
        code = approve(cli, r, &is_request);
    }
    if (code == 0 && signs && !is_request) {
        code = save(cli, path, r);
    }
    if (code == 0 && !is_request) {
        code = show(cli, r);
    }
    vt_recoveries_free(r);
    return code;
}

const struct vt_cli_command vt_cli_recover_commands[] = {
    {.path = "chain recover",
     .summary = "restart a chain whose validators have lost their quorum for "
                "good",
     .details =
         "With --validators, it drafts FILE from the newest final block of a "
         "surviving node. With --key, a governor signs FILE, which needs no "
         "node. With neither, it shows FILE. A node or light client follows "
         "the recovery only after its operator has installed the file. The "
         "parent of a subchain needs only the signatures, so sign no draft "
         "that you may abandon. The "
         "lost validators must never run again. Read the manual's page on "
         "recovery first.",
     .args = {CHAIN_ARG("CHAIN"),
              {"FILE", "the recovery file", 0, VT_COMPLETE_FILE}},
     .options = {TEXT("validators", "", "ROWS", VT_COMPLETE_NONE,
                      "the next validators: `name[ = public key[, weight]]; "
                      "...`"),
                 TEXT("key", "", "NAME", VT_COMPLETE_KEY,
                      "a governor's key, by name or path"),
                 KEYS, PASSWORD_FILE, PLUGINS,
                 PATH("unsigned", "FILE", VT_COMPLETE_FILE,
                      "for a multisig governor: write a file for `tx sign`"),
                 TEXT("approval", "", "HEX", VT_COMPLETE_NONE,
                      "add the approval that `tx combine` printed"),
                 FLAG("force", "draft although the node reaches a quorum")},
     .example = "vtchain chain recover main recovery.json --validators node1 "
                "--key alice",
     .run = recover,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};
