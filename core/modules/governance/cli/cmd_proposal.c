/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_proposal.c - proposal list, proposal show and proposal vote.
 */
#include "base/text.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/send.h"
#include "cli/table.h"
#include "modules/governance/cli/changes.h"
#include "modules/governance/cli/proposals.h"
#include "modules/governance/governance.h"

#include <inttypes.h>

static void add_cell(struct vt_table *table, const struct vt_json *proposal,
                     const char *template)
{
    SCOPED_BUF text = VT_BUF_INIT(1024);

    vt_json_expand(proposal, template, &text);
    vt_table_cell(table, vt_buf_text(&text));
}

static void print_list(const struct vt_json *answer)
{
    static const struct vt_column columns[] = {{"ID", "id", 1},
                                               {"STATE", "state", 0},
                                               {"VOTES", "", 0},
                                               {"OPEN UNTIL", "", 0},
                                               {"PROPOSAL", "summary", 0}};
    struct vt_table table;

    if (vt_json_count(vt_json_at(answer, "items")) == 0) {
        (void)puts("no proposals");
        return;
    }
    vt_table_init(&table, VT_COLUMNS(columns));
    VT_JSON_FOR (proposal, vt_json_at(answer, "items")) {
        add_cell(&table, proposal, "{id}");
        add_cell(&table, proposal, "{state}");
        add_cell(&table, proposal, "{approvals} of {needed}");
        add_cell(&table, proposal,
                 vt_json_text_is(proposal, "state", "open")
                     ? "{deadline_ms:date}"
                     : "");
        vt_table_row(&table, proposal);
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
    if (!vt_json_is_null(vt_json_at(answer, "next"))) {
        vt_json_show(answer, "older proposals: --before {next}\n");
    }
}

static int list(struct vt_cli *cli)
{
    struct vt_json *answer = NULL;

    (void)vt_cli_query(cli, "proposal.list", &answer,
                       AS_BOOL("pending", vt_cli_flag(cli, "pending")),
                       AS_NUMBER("count", vt_cli_u64(cli, "count")),
                       AS_NUMBER(vt_cli_given(cli, "before") ? "before" : NULL,
                                 vt_cli_u64(cli, "before")));
    return vt_cli_show(cli, answer, print_list);
}

static int read_id(struct vt_cli *cli, uint64_t *out)
{
    const char *typed = vt_cli_arg(cli, 1);

    return vt_typed_u64(typed, out, NULL) == VT_OK && *out > 0 &&
                   *out <= INT64_MAX
               ? 0
               : vt_cli_bad_input(cli,
                                  "'%.40s' is not the id of a proposal; "
                                  "`vtchain proposal list` shows them",
                                  typed);
}

static void print_proposal(const struct vt_json *proposal)
{
    static const struct vt_column votes[] = {{"GOVERNOR", "governor", 0},
                                             {"VOTE", "choice", 0},
                                             {"HEIGHT", "height", 1},
                                             {"STILL GOVERNS", "counts", 0}};
    SCOPED_BUF status = VT_BUF_INIT(1024);
    SCOPED_BUF changes = VT_BUF_INIT(SIZE_MAX);

    vt_cli_put_changes(proposal, &changes);
    vt_cli_proposal_status(proposal, &status);
    vt_json_show(proposal, "proposal {id}: {summary}\n"
                           "proposed by {proposer} in block {opened_height}\n");
    (void)printf("%s\n\n%s%s", vt_buf_text(&status), vt_buf_text(&changes),
                 changes.len > 0 ? "\n" : "");
    (void)vt_table_array(vt_json_at(proposal, "votes"), VT_COLUMNS(votes), "",
                         stdout);
    /* The summary may be cut, and leaves out details such as keys. */
    if (vt_json_at(proposal, "action") != NULL) {
        (void)puts("\nits transaction:");
        vt_cli_tx_members(vt_json_at(proposal, "action"), stdout);
    }
}

static int show(struct vt_cli *cli)
{
    SCOPED_JSON answer = NULL;
    SCOPED_JSON description = NULL;
    struct vt_json *both = NULL;
    struct vt_json_maker m;
    uint64_t id = 0;

    if (read_id(cli, &id) != 0 ||
        vt_cli_query(cli, "proposal.get", &answer, AS_NUMBER("proposal", id)) !=
            0) {
        return cli->exit_code;
    }
    if (vt_json_is_null(vt_json_at(answer, "proposal"))) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "no_proposal",
                           "chain %s has no proposal %" PRIu64
                           "; `vtchain proposal list` shows them",
                           vt_cli_chain(cli), id);
    }
    description = vt_cli_describe_proposal(cli, id);
    vt_json_begin(&m);
    vt_json_put_members(&m, vt_json_at(answer, "proposal"));
    if (description != NULL) {
        vt_json_put_members(&m, description);
    }
    return vt_json_end(&m, &both) == VT_OK
               ? vt_cli_show(cli, both, print_proposal)
               : vt_cli_no_memory(cli);
}

static int vote(struct vt_cli *cli)
{
    const int is_against = vt_cli_flag(cli, "against");
    const int withdraws = vt_cli_flag(cli, "withdraw");
    struct vt_tx_proposal_vote p = {.choice = VT_VOTE_APPROVE};

    if (is_against && withdraws) {
        return vt_cli_usage(cli, "give --against or --withdraw, not both");
    }
    if (is_against || withdraws) {
        p.choice = is_against ? VT_VOTE_AGAINST : VT_VOTE_WITHDRAW;
    }
    if (read_id(cli, &p.proposal) != 0) {
        return cli->exit_code;
    }
    if (p.choice == VT_VOTE_APPROVE) {
        vt_cli_preview_vote(cli, p.proposal);
    }
    return vt_cli_send(cli, VT_TX_PROPOSAL_VOTE, &p);
}

#define ID_ARG ARG("ID", "the id from `proposal list`")

const struct vt_cli_command vt_cli_proposal_commands[] = {
    {.path = "proposal list",
     .summary = "list the governors' proposals, newest first",
     .details = "Only the state `applied` means that a proposal took effect. "
                "Proposals need rule version 3.",
     .args = {CHAIN_ARG("CHAIN")},
     .options = {FLAG("pending", "list only open and scheduled proposals"),
                 COUNT("count", "50", "1..100", "proposals on a page"),
                 COUNT("before", "0", NULL, "list only lower ids")},
     .example = "vtchain proposal list main --pending",
     .run = list,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "proposal show",
     .summary = "show what a proposal changes, its rivals, votes and deadline",
     .args = {CHAIN_ARG("CHAIN"), ID_ARG},
     .example = "vtchain proposal show main 1",
     .run = show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "proposal vote",
     .summary = "approve a proposal, vote against it, or withdraw a vote",
     .details = "Only governors vote, and they pay no fee. A vote replaces the "
                "governor's earlier one on this proposal. An approval also "
                "withdraws that governor's approval of a rival proposal.",
     .args = {CHAIN_ARG("CHAIN"), ID_ARG},
     .options = {ENVELOPE, FLAG("against", "vote against the proposal"),
                 FLAG("withdraw", "withdraw your vote")},
     .example = "vtchain proposal vote main 1 --key alice",
     .run = vote,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
