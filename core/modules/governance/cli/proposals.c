/* SPDX-License-Identifier: Apache-2.0
 *
 * proposals.c - see proposals.h.
 */
#include "modules/governance/cli/proposals.h"

#include "base/status.h"
#include "cli/commands.h"
#include "cli/table.h"
#include "config/ini.h"
#include "modules/governance/proposal.h"

#include <inttypes.h>
#include <string.h>

#define NEWEST_MAX 100u /* a page of proposal.list */

static void put_dissent(const struct vt_json *proposal, struct vt_buf *out)
{
    const int is_open = vt_json_text_is(proposal, "state", "open");
    uint32_t count = 0;

    VT_JSON_FOR (vote, vt_json_at(proposal, "votes")) {
        count += vt_json_text_is(vote, "choice", "against") &&
                 (!is_open || vt_json_bool_or(vote, "counts", 1));
    }
    if (count > 0) {
        (void)vt_buf_printf(out, ", %" PRIu32 " against", count);
    }
}

void vt_cli_proposal_status(const struct vt_json *proposal, struct vt_buf *out)
{
    const char *text = "no effect: proposal {id} is {state}";

    if (vt_json_text_is(proposal, "state", "applied")) {
        text = "took effect, proposal {id}, {approvals} of {needed} votes";
    } else if (vt_json_text_is(proposal, "state", "scheduled")) {
        text = "scheduled, proposal {id}, takes effect after block {at} if the "
               "validators are ready";
    } else if (vt_json_text_is(proposal, "state", "open")) {
        vt_json_expand(proposal, "{approvals} of {needed} votes", out);
        put_dissent(proposal, out);
        text = ", proposal {id}, open until {deadline_ms:date}";
    } else if (vt_json_text_is(proposal, "state", "rejected")) {
        vt_json_expand(proposal, "rejected, proposal {id}, {approvals} for",
                       out);
        put_dissent(proposal, out);
        return;
    }
    vt_json_expand(proposal, text, out);
}

static const struct vt_json *find_vote(const struct vt_json *proposal,
                                       const struct vt_address *voter,
                                       uint64_t since)
{
    struct vt_address address;

    VT_JSON_FOR (vote, vt_json_at(proposal, "votes")) {
        if (vt_address_parse(vt_json_text_or(vote, "governor", ""), &address,
                             NULL) == VT_OK &&
            vt_address_eq(&address, voter) &&
            vt_json_u64_or(vote, "height", 0) >= since) {
            return vote;
        }
    }
    return NULL;
}

int vt_cli_proposal_has_vote(const struct vt_json *proposal,
                             const struct vt_address *voter, uint64_t since)
{
    return find_vote(proposal, voter, since) != NULL;
}

/* An approval withdraws the governor's approval of a rival in the same block.
 */
static void put_withdrawals(struct vt_cli *cli, const char *chain,
                            const struct vt_address *voter, uint64_t height,
                            struct vt_buf *out)
{
    SCOPED_JSON page = NULL;

    if (vt_cli_query(cli, "proposal.list", &page, AS_TEXT("chain", chain),
                     AS_NUMBER("count", NEWEST_MAX)) != 0) {
        vt_cli_forget_error(cli);
    }
    VT_JSON_FOR (other, vt_json_at(page, "items")) {
        const struct vt_json *vote = find_vote(other, voter, height);

        if (vt_json_text_is(vote, "choice", "withdraw") &&
            vt_json_u64_or(vote, "height", 0) == height) {
            vt_json_expand(other,
                           "; your approval of its rival, proposal {id}, is "
                           "withdrawn",
                           out);
        }
    }
}

struct governor_changes {
    size_t named, removed;
};

static vt_status count_change(void *ctx, const char *section, const char *key,
                              const char *value, const char *where,
                              struct vt_err *err)
{
    struct governor_changes *changes = ctx;

    (void)key, (void)where, (void)err;
    if (strcmp(section, "governors") == 0) {
        changes->named += value[0] != '\0';
        changes->removed += value[0] == '\0';
    }
    return VT_OK;
}

/* The node refuses a name that is unknown or given twice, so counting is
 * enough. */
int vt_cli_leaves_no_governor(struct vt_cli *cli, const char *chain,
                              const char *amendment)
{
    static const char section[] = "governors.";
    struct governor_changes changes = {0};
    SCOPED_JSON answer = NULL;
    size_t present = 0;

    (void)vt_ini_read_text("", amendment, strlen(amendment), count_change,
                           &changes, NULL);
    if (changes.named > 0 || changes.removed == 0) {
        return 0;
    }
    if (vt_cli_query(cli, "chain.params", &answer, AS_TEXT("chain", chain)) !=
        0) {
        vt_cli_forget_error(cli);
    }
    VT_JSON_FOR (row, vt_json_at(answer, "parameters")) {
        present += strncmp(vt_json_text_or(row, "name", ""), section,
                           strlen(section)) == 0;
    }
    return changes.removed == present;
}

/* Payments and calls are frequent and are never votes, so they cost no query.
 */
static int may_be_vote(const struct vt_tx *tx)
{
    return tx->kind != VT_TX_TRANSFER && !vt_tx_has_flag(tx, VT_KIND_METERED);
}

void vt_cli_put_decision(struct vt_cli *cli, const char *chain,
                         struct vt_view raw, uint64_t height,
                         struct vt_json_maker *m)
{
    SCOPED_BUF text = VT_BUF_INIT(1024);
    SCOPED_JSON answer = NULL;
    const struct vt_json *proposal;
    struct vt_err err = VT_ERR_INIT;
    struct vt_tx_proposal_vote vote;
    struct vt_json_maker params;
    struct vt_hash digest;
    struct vt_tx tx;

    if (vt_tx_decode(raw, &tx, &err) != VT_OK || !may_be_vote(&tx)) {
        return;
    }
    vt_cli_params(chain, &params);
    if (tx.kind == VT_TX_PROPOSAL_VOTE &&
        vt_tx_proposal_vote_decode(tx.payload, &vote) == VT_OK) {
        vt_json_put_u64(&params, "proposal", vote.proposal);
    } else {
        vt_proposal_digest(tx.kind, tx.payload, &digest);
        vt_json_put_hash(&params, "digest", &digest);
    }
    if (vt_cli_call(cli, "proposal.get", &params, 0, &answer) != 0) {
        vt_cli_forget_error(cli);
        if (tx.kind == VT_TX_PROPOSAL_VOTE) {
            vt_cli_pending(cli, "the vote is recorded, but this node cannot "
                                "say whether it has decided");
        }
        return;
    }
    proposal = vt_json_at(answer, "proposal");
    /* An older vote belongs to an earlier decision with the same payload. */
    if (vt_cli_proposal_has_vote(proposal, &tx.sender, height)) {
        const struct vt_json *own = find_vote(proposal, &tx.sender, height);

        vt_cli_proposal_status(proposal, &text);
        if (vt_json_text_is(proposal, "state", "open") &&
            !vt_json_text_is(own, "choice", "withdraw")) {
            vt_cli_pending(cli, "the vote is recorded, but the proposal needs "
                                "more; see `vtchain proposal list`");
        }
        if (vt_json_text_is(own, "choice", "approve")) {
            put_withdrawals(cli, chain, &tx.sender, height, &text);
            if (vt_cli_leaves_no_governor(
                    cli, chain,
                    vt_json_text_or(proposal, "action.amendment", ""))) {
                (void)vt_buf_printf(&text, "; " VT_NO_GOVERNOR_STAYS);
            }
        }
        vt_json_put_bool(m, "took_effect",
                         vt_json_text_is(proposal, "state", "applied"));
        vt_json_put_text(m, "decision", vt_buf_text(&text));
        vt_json_put(m, "proposal", proposal);
    }
}
