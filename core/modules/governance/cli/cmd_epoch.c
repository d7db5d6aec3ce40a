/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_epoch.c - what decides a chain's blocks, now and later: chain switch.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/send.h"
#include "modules/governance/cli/changes.h"
#include "modules/governance/cli/members.h"
#include "modules/governance/cli/proposals.h"
#include "modules/governance/cli/protocol.h"
#include "modules/governance/proposal.h"

#include <inttypes.h>

/* Pages of 100 hold all that the most governors can keep open. */
#define PENDING_PAGES_MAX (VT_SWITCH_MEMBERS_MAX * VT_SUPPORTED_MAX / 100 + 1)
/* How much earlier than an explicit --at +N an equal proposal may be, besides a
 * tenth of N. It allows for the blocks between two governors' commands. */
#define JOIN_EARLIER_MAX 200u
/* The default number of blocks before readiness is counted. A busy chain gets
 * as many more as it makes in MARGIN_MS. */
#define MARGIN_MIN 120u
#define MARGIN_MAX 5000u
#define MARGIN_MS 5000u
#define SAMPLE_MS 200u

static int read_head(struct vt_cli *cli, uint64_t *out)
{
    SCOPED_JSON status = nullptr;
    const int code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);

    *out = vt_json_u64_or(status, "head_height", 0);
    return code;
}

static int default_height(struct vt_cli *cli, uint64_t *out)
{
    SCOPED_JSON params = vt_cli_ask_chain(cli, "chain.params");
    const struct vt_json *row =
        vt_json_named(vt_json_at(params, "parameters"), "chain.switch_freeze");
    uint64_t freeze = 0;
    uint64_t before;
    uint64_t margin;

    if (params == nullptr || read_head(cli, &before) != 0) {
        return cli->exit_code;
    }
    if (vt_typed_u64(vt_json_text_or(row, "value", ""), &freeze, nullptr) !=
        VT_OK) {
        return vt_cli_bad_input(
            cli, "this node does not show switch_freeze; give --at");
    }
    vt_sleep_ms(SAMPLE_MS);
    if (read_head(cli, out) != 0) {
        return cli->exit_code;
    }
    margin = MARGIN_MIN +
             (*out > before ? *out - before : 0) * (MARGIN_MS / SAMPLE_MS);
    *out += freeze + (margin < MARGIN_MAX ? margin : MARGIN_MAX);
    return 0;
}

int vt_cli_height(struct vt_cli *cli, const char *option, uint64_t *out)
{
    const char *at = vt_cli_text(cli, option);
    struct vt_err err = VT_ERR_INIT;
    char folded[VT_TYPED_SIZE] = "+";
    struct vt_tx_switch first;
    uint64_t head = 0;

    if (at[0] != '\0' &&
        (!vt_text_fold(vt_view_str(at), folded, sizeof folded) ||
         vt_typed_u64(folded, out, &err) != VT_OK ||
         *out > VT_CLI_HEIGHT_MAX)) {
        return vt_cli_bad_input(
            cli, "--%s '%.40s': give a height, or +N from now on%s", option, at,
            vt_ambiguity(&err));
    }
    if (folded[0] != '+') {
        return 0;
    }
    if (vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_SWITCH, &first)) {
        *out = first.at;
        return 0;
    }
    if (at[0] == '\0') {
        return default_height(cli, out);
    }
    if (read_head(cli, &head) != 0) {
        return cli->exit_code;
    }
    *out += head;
    return 0;
}

static int make_withdrawal(struct vt_cli *cli, struct vt_buf *payload)
{
    static const char *const others[] = {"to", "at", "options", "validators"};
    struct vt_tx_switch none = {.at = 0};

    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (vt_cli_text(cli, others[i])[0] != '\0') {
            return vt_cli_bad_input(
                cli, "--withdraw takes no other change: omit --%s", others[i]);
        }
    }
    return vt_tx_switch_encode(&none, payload) == VT_OK ? 0
                                                        : vt_cli_no_memory(cli);
}

static int make_switch(struct vt_cli *cli, struct vt_buf *payload)
{
    static const struct vt_cli_members none;
    struct vt_cli_members *members = vt_alloc(sizeof *members);
    SCOPED_BUF rows = VT_BUF_INIT(VT_SWITCH_OPTIONS_MAX);
    SCOPED_BUF name = VT_BUF_INIT(SIZE_MAX);
    struct vt_tx_switch p = {0};
    int code;

    if (members == NULL) {
        return vt_cli_no_memory(cli);
    }
    code = vt_cli_height(cli, "at", &p.at);
    if (code == 0) {
        code = vt_cli_members_read(cli, vt_cli_text(cli, "validators"), &none,
                                   members);
    }
    if (code == 0) {
        code = vt_cli_protocol(cli, &name, &rows);
    }
    if (code == 0 && name.len == 0 && members->count == 0) {
        code = vt_cli_bad_input(
            cli, "nothing would change: give --to, --options or --validators");
    }
    p.engine = vt_buf_view(&name);
    p.options = vt_buf_view(&rows);
    if (code == 0 && !vt_cli_switch_encode(p, members, payload)) {
        code = vt_cli_bad_input(
            cli, "--to, --options or --validators is malformed: give a plugin "
                 "name, `name = value` pairs, and names without spaces");
    }
    vt_free(members);
    return code;
}

/* Returns the answer of proposal.get, or NULL if the chain or the node has no
 * proposals. */
static struct vt_json *ask_proposal(struct vt_cli *cli,
                                    const struct vt_hash *digest)
{
    struct vt_json *answer = NULL;
    char hex[65];

    vt_hex_encode(digest->b, sizeof digest->b, hex);
    if (vt_cli_query(cli, "proposal.get", &answer, AS_TEXT("digest", hex)) !=
        0) {
        vt_cli_forget_error(cli);
    }
    return answer;
}

/* A switch that has passed late is scheduled at another height than its own. */
static int is_scheduled(struct vt_cli *cli, struct vt_view payload)
{
    SCOPED_JSON answer = NULL;
    struct vt_hash digest;

    vt_proposal_digest(VT_TX_SWITCH, payload, &digest);
    answer = ask_proposal(cli, &digest);
    return vt_json_text_is(answer, "proposal.state", "scheduled");
}

/* Whoever asks twice, because it takes long, must not put it off. */
static int check_instead(struct vt_cli *cli, const struct vt_json *status,
                         struct vt_view payload)
{
    struct vt_hash digest;
    char hex[65];
    int code = 0;

    vt_tx_switch_digest(payload, &digest);
    vt_hex_encode(digest.b, sizeof digest.b, hex);
    if (vt_json_text_is(status, "switch.phase", "scheduled") &&
        !vt_json_text_is(status, "switch.digest", hex) &&
        !is_scheduled(cli, payload)) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "switch_busy",
                           "a switch to %s after block %" PRIu64
                           " is already approved: --instead replaces it, "
                           "--withdraw cancels it",
                           vt_json_text_or(status, "switch.to", ""),
                           vt_json_u64_or(status, "switch.at", 0));
    }
    return code;
}

static struct vt_hash digest_at(struct vt_tx_switch p, uint64_t at)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_hash digest;

    p.at = at;
    (void)vt_tx_switch_encode(&p, &payload);
    vt_proposal_digest(VT_TX_SWITCH, vt_buf_view(&payload), &digest);
    return digest;
}

/* Whether the proposal from the API is open, and is this change at any height.
 */
static int is_equal(const struct vt_json *proposal,
                    const struct vt_tx_switch *p)
{
    const struct vt_hash ours =
        digest_at(*p, vt_json_u64_or(proposal, "at", 0));
    struct vt_hash theirs;

    return vt_json_text_is(proposal, "state", "open") &&
           vt_json_get_hash(proposal, "digest", &theirs, NULL) == VT_OK &&
           vt_hash_eq(&ours, &theirs);
}

/* Takes the height of the oldest equal proposal, since nobody can open an older
 * one to split the votes. No governor can put a change off by proposing it
 * first: a later height counts only against the default, which varies with the
 * load. Nor does it take one far before a height that the user has given. */
static void join_open(struct vt_cli *cli, uint64_t head, struct vt_tx_switch *p)
{
    const uint64_t asked = p->at;
    const uint64_t lead = asked > head ? asked - head : 0;
    const uint64_t earlier_max =
        vt_cli_given(cli, "at") ? JOIN_EARLIER_MAX + lead / 10 : UINT64_MAX;
    const uint64_t later_max = vt_cli_given(cli, "at") ? 0 : lead;
    uint64_t before = INT64_MAX;

    for (uint32_t i = 0; i < PENDING_PAGES_MAX && before != 0; i++) {
        SCOPED_JSON page = NULL;

        if (vt_cli_query(cli, "proposal.list", &page, AS_BOOL("pending", 1),
                         AS_NUMBER("count", 100),
                         AS_NUMBER(i > 0 ? "before" : NULL, before)) != 0) {
            vt_cli_forget_error(cli);
        }
        VT_JSON_FOR (proposal, vt_json_at(page, "items")) {
            const uint64_t at = vt_json_u64_or(proposal, "at", 0);
            const uint64_t id = vt_json_u64_or(proposal, "id", 0);

            if (!is_equal(proposal, p)) {
                continue;
            }
            if (at <= asked ? asked - at <= earlier_max
                            : at - asked <= later_max) {
                p->at = at;
            } else {
                vt_cli_note(
                    cli,
                    "proposal %" PRIu64
                    " makes the same change, but %s after block %" PRIu64
                    "; to approve that one instead, run `vtchain proposal vote "
                    "%s %" PRIu64 "`",
                    id, at > asked ? "only" : "already", at, vt_cli_chain(cli),
                    id);
            }
        }
        before = vt_json_u64_or(page, "next", 0);
    }
}

/* Returns the id of an equal proposal that others have passed without --key,
 * and that is scheduled or has begun this epoch; or 0. */
static uint64_t find_passed(struct vt_cli *cli, const struct vt_json *status,
                            const struct vt_tx_switch *p)
{
    const int is_pending =
        vt_json_text_is(status, "switch.phase", "scheduled") ||
        vt_json_text_is(status, "switch.phase", "sealing");
    const struct vt_hash digest = digest_at(
        *p, is_pending ? vt_json_u64_or(status, "switch.at", 0)
                       : vt_json_u64_or(status, "epoch_start", 1) - 1);
    SCOPED_JSON answer = ask_proposal(cli, &digest);
    const struct vt_json *proposal = vt_json_at(answer, "proposal");
    struct vt_address voter;

    return vt_json_text_is(proposal, "state",
                           is_pending ? "scheduled" : "applied") &&
                   vt_json_u64_or(proposal, "needed", 0) > 1 &&
                   vt_cli_signer_address(cli, vt_cli_text(cli, "key"),
                                         &voter) &&
                   !vt_cli_proposal_has_vote(proposal, &voter, 0)
               ? vt_json_u64_or(proposal, "id", 0)
               : 0;
}

/* Governors who type the same command at different times get different
 * heights. A repeated request must stay as it was. */
static int may_join(struct vt_cli *cli, const struct vt_json *status)
{
    const char *at = vt_cli_text(cli, "at");
    char folded[VT_TYPED_SIZE];

    return vt_json_u64_or(status, "rules", 0) >= VT_RULES_PROPOSALS &&
           !cli->request.has_first &&
           (at[0] == '\0' ||
            (vt_text_fold(vt_view_str(at), folded, sizeof folded) &&
             folded[0] == '+'));
}

int vt_cli_switch_send(struct vt_cli *cli, struct vt_view payload,
                       int has_instead)
{
    const int replaces = has_instead && vt_cli_flag(cli, "instead");
    struct vt_tx_proposal_vote late = {.choice = VT_VOTE_APPROVE};
    SCOPED_BUF joined = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_JSON status = NULL;
    struct vt_tx_switch p;

    if (vt_cli_chain_status(cli, vt_cli_chain(cli), &status) != 0) {
        return cli->exit_code;
    }
    if (may_join(cli, status) && vt_tx_switch_decode(payload, &p) == VT_OK) {
        if (!replaces && !vt_cli_has_request_id(cli)) {
            late.proposal = find_passed(cli, status, &p);
        }
        if (late.proposal != 0) {
            return vt_cli_send(cli, VT_TX_PROPOSAL_VOTE, &late);
        }
        join_open(cli, vt_json_u64_or(status, "head_height", 0), &p);
        if (vt_tx_switch_encode(&p, &joined) != VT_OK) {
            return vt_cli_no_memory(cli);
        }
        payload = vt_buf_view(&joined);
    }
    if (has_instead && !replaces && check_instead(cli, status, payload) != 0) {
        return cli->exit_code;
    }
    vt_cli_preview_switch(cli, payload);
    return vt_cli_tx_send(cli, VT_TX_SWITCH, payload);
}

static int vt_cmd_chain_switch(struct vt_cli *cli)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);

    if (vt_cli_flag(cli, "withdraw")) {
        if (make_withdrawal(cli, &payload) != 0) {
            return cli->exit_code;
        }
        vt_cli_preview_switch(cli, vt_buf_view(&payload));
        return vt_cli_tx_send(cli, VT_TX_SWITCH, vt_buf_view(&payload));
    }
    return make_switch(cli, &payload) != 0
               ? cli->exit_code
               : vt_cli_switch_send(cli, vt_buf_view(&payload), 1);
}

const struct vt_cli_command vt_cli_switch_commands[] = {
    {.path = "chain switch",
     .summary =
         "change the consensus engine or validator set of a running chain",
     .details = "Proposes a consensus plugin, its options or a validator set, "
                "effective after a given height. If enough governors approve "
                "and two thirds of the new validators are ready, the chain "
                "switches without downtime; otherwise nothing changes. Until "
                "readiness is counted, the governors can replace or withdraw "
                "the proposal. `chain status` shows the progress.",
     .args = {CHAIN_ARG("CHAIN")},
     .options =
         {ENVELOPE,
          TEXT("to", "", "PLUGIN", VT_COMPLETE_CONSENSUS,
               "consensus plugin; the current one by default"),
          SWITCH_AT,
          STRING("options", "ROWS",
                 "options to change, `a = 1; b = 2`; if the plugin stays, so "
                 "do its other options"),
          OPTION("validators", VT_T_STRING, 0, "", NULL, "ROWS",
                 VT_COMPLETE_NONE,
                 "`name = public key[, weight]; ...`; unchanged by default"),
          FLAG("instead", "replace the approved switch"),
          FLAG("withdraw", "cancel the approved switch")},
     .example = "vtchain chain switch trade --to pbft --options 'window = 8' "
                "--key alice --fee 0.001",
     .run = vt_cmd_chain_switch,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
