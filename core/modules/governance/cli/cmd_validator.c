/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_validator.c - chain add-validator, remove-validator: a switch to the same
 * engine with one member more or less, and who that leaves. Also chain
 * resume-voting.
 */
#include "base/alloc.h"
#include "cli/commands.h"
#include "cli/tx.h"
#include "modules/governance/cli/members.h"
#include "modules/governance/cli/protocol.h"

#include <inttypes.h>
#include <string.h>

static void preview(const struct vt_cli *cli,
                    const struct vt_cli_members *members, uint64_t at)
{
    SCOPED_BUF names = VT_BUF_INIT(65536);

    for (uint32_t i = 0; i < members->count; i++) {
        (void)vt_buf_printf(&names, " %s", members->list[i].name);
    }
    vt_cli_note(cli,
                "from height %" PRIu64
                ", %u validators will validate %s:%s; the governors must "
                "approve, and two thirds of these validators must be ready",
                at + 1, members->count, vt_cli_chain(cli), vt_buf_text(&names));
}

/* Not an error, because the node may be started later. */
static void warn_if_absent(struct vt_cli *cli, const char *name)
{
    SCOPED_JSON node = vt_cli_ask(cli, "node.status", NULL);
    const struct vt_json *peer = vt_json_named(vt_json_at(node, "peers"), name);

    if (node != NULL && !vt_json_text_is(node, "name", name) &&
        !vt_json_bool_or(peer, "connected", 0)) {
        vt_cli_note(
            cli,
            "warning: this node shows no connected peer named %s; the change "
            "is called off if the validators cannot form a quorum",
            name);
    }
}

static int change(struct vt_cli *cli, int is_new, struct vt_cli_members *now,
                  struct vt_cli_members *known)
{
    const char *who = vt_cli_arg(cli, 1);
    uint32_t at;
    int code;

    if (is_new) {
        code = vt_cli_members_of(cli, vt_cli_text(cli, "keys_from"), known);
        return code != 0
                   ? code
                   : vt_cli_members_add(cli, who, strlen(who), known, now);
    }
    at = vt_cli_members_find(now, who);
    if (at == UINT32_MAX || now->count == 1) {
        return vt_cli_bad_input(cli,
                                at == UINT32_MAX
                                    ? "%s is not a validator of the chain"
                                    : "%s is the only validator",
                                who);
    }
    now->count--;
    memmove(&now->list[at], &now->list[at + 1],
            (now->count - at) * sizeof now->list[0]);
    return 0;
}

static int run(struct vt_cli *cli, int is_new)
{
    /* The second list is for the validators of --keys-from. */
    struct vt_cli_members *now = vt_alloc_array(2, sizeof *now);
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    uint64_t at = 0;
    int code;

    if (now == NULL) {
        return vt_cli_no_memory(cli);
    }
    code = vt_cli_members_of(cli, vt_cli_chain(cli), now);
    if (code == 0) {
        code = vt_cli_height(cli, "at", &at);
    }
    if (code == 0) {
        code = change(cli, is_new, now, now + 1);
    }
    if (code == 0 &&
        !vt_cli_switch_encode((struct vt_tx_switch){.at = at}, now, &payload)) {
        code =
            vt_cli_bad_input(cli, "a validator's key or weight is malformed");
    }
    if (code == 0) {
        preview(cli, now, at);
        if (is_new) {
            warn_if_absent(cli, now->list[now->count - 1].name);
        }
        code = vt_cli_switch_send(cli, vt_buf_view(&payload), 0);
    }
    vt_free(now);
    return code;
}

static int vt_cmd_chain_add_validator(struct vt_cli *cli)
{
    return run(cli, 1);
}

static int vt_cmd_chain_remove_validator(struct vt_cli *cli)
{
    return run(cli, 0);
}

static int vt_cmd_chain_resume_voting(struct vt_cli *cli)
{
    SCOPED_JSON answer = NULL;

    if (vt_cli_query(cli, "chain.resume_voting", &answer,
                     AS_BOOL("discard_record",
                             vt_cli_flag(cli, "discard_record"))) != 0 ||
        cli->json) {
        return vt_cli_show(cli, vt_json_hold(answer), NULL);
    }
    (void)printf("voting on %s %s\n", vt_cli_chain(cli),
                 vt_json_bool_or(answer, "resumed", 0) ? "has resumed"
                                                       : "was not paused");
    return VT_EXIT_OK;
}

const struct vt_cli_command vt_cli_voting_commands[] = {
    {.path = "chain resume-voting",
     .summary = "let a validator vote again after its data was restored",
     .details =
         "A validator whose data folder was emptied, copied or restored does "
         "not vote until that is safe, and then resumes by itself. Start the "
         "missing validators first. Use this command only if they cannot come "
         "back, or if you know that the folder lacks no vote: otherwise the "
         "validator can undo final transactions or lose stake. Votes in its "
         "vote record stay protected unless you discard the record.",
     .args = {CHAIN_ARG("NAME")},
     .options = {FLAG("discard_record",
                      "give up lost blocks, and allow votes that "
                      "contradict lost ones")},
     .example = "vtchain chain resume-voting main",
     .run = vt_cmd_chain_resume_voting,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};

const struct vt_cli_command vt_cli_validator_commands[] = {
    {.path = "chain add-validator",
     .summary = "add a validator to a chain, effective after a given height",
     .details = "Proposes a `chain switch` to the current validators plus this "
                "one, and shows the resulting set. On a subchain, the node "
                "must already run it: use `chain add-node` first.",
     .args = {CHAIN_ARG("CHAIN"),
              ARG("NODE", "`NAME = PUBLIC KEY[, WEIGHT]`, or the name of a "
                          "validator of --keys-from")},
     .options = {ENVELOPE, SWITCH_AT,
                 TEXT("keys_from", "main", "CHAIN", VT_COMPLETE_CHAIN,
                      "chain in which to look up the validator's key")},
     .example = "vtchain chain add-validator gold node4 --key alice",
     .run = vt_cmd_chain_add_validator,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain remove-validator",
     .summary =
         "remove a validator from a chain, effective after a given height",
     .args = {CHAIN_ARG("CHAIN"), ARG("NODE", "name of the validator")},
     .options = {ENVELOPE, SWITCH_AT},
     .example = "vtchain chain remove-validator gold node3 --key alice",
     .run = vt_cmd_chain_remove_validator,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
