/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_stake.c - stake, votes and candidates: who becomes a member of a chain.
 */
#include "base/bytes.h"
#include "cli/commands.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/staking/staking.h"

#include <string.h>

static int send_amount(struct vt_cli *cli, uint16_t kind)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_amount amount = {0, 0};
    int code = 0;

    if (vt_cli_arg(cli, 0) != NULL) {
        code =
            vt_cli_asset_amount(cli, NULL, vt_cli_arg(cli, 0), NULL, &amount);
    }
    return code != 0
               ? code
               : vt_cli_tx_send_encoded(
                     cli, kind, vt_tx_stake_encode(amount, &payload), &payload);
}

static int vt_cmd_stake_add(struct vt_cli *cli)
{
    return send_amount(cli, VT_TX_STAKE);
}

static int vt_cmd_stake_withdraw(struct vt_cli *cli)
{
    return send_amount(cli, VT_TX_UNSTAKE);
}

static int vt_cmd_stake_vote(struct vt_cli *cli)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_address to = vt_address_black_hole;
    int code = 0;

    if (strcmp(vt_cli_arg(cli, 0), "none") != 0) {
        code = vt_cli_address(cli, vt_cli_arg(cli, 0), &to);
    }
    return code != 0 ? code
                     : vt_cli_tx_send_encoded(cli, VT_TX_VOTE,
                                              vt_tx_vote_encode(&to, &payload),
                                              &payload);
}

static int send_candidate(struct vt_cli *cli, struct vt_view name)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    return vt_cli_tx_send_encoded(
        cli, VT_TX_CANDIDATE, vt_tx_candidate_encode(name, &payload), &payload);
}

static int vt_cmd_stake_stand(struct vt_cli *cli)
{
    struct vt_view name = vt_view_str(vt_cli_arg(cli, 0));

    if (!vt_member_name_is_good(name)) {
        return vt_cli_bad_input(
            cli,
            "NAME '%.70s': give the name in the node's certificate, 1 to %u "
            "printable characters without spaces",
            vt_cli_arg(cli, 0), VT_MEMBER_NAME_MAX);
    }
    return send_candidate(cli, name);
}

static int vt_cmd_stake_resign(struct vt_cli *cli)
{
    return send_candidate(cli, vt_view_of(NULL, 0));
}

/* ---- questions ----------------------------------------------------------- */

static void print_stake(const struct vt_json *stake)
{
    static const struct vt_column fields[] = {{"address", "address", 0},
                                              {"staked", "staked", 0},
                                              {"counts for", "vote", 0}};
    static const struct vt_column leaving[] = {{"LEAVING", "amount", 1},
                                               {"FREE AT", "free_at", 1}};

    (void)vt_table_fields(stake, VT_COLUMNS(fields), stdout);
    (void)vt_table_array(vt_json_at(stake, "leaving"), VT_COLUMNS(leaving),
                         "nothing is on its way out", stdout);
}

static int vt_cmd_stake_show(struct vt_cli *cli)
{
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    vt_json_put_text(&m, "address", vt_cli_arg(cli, 0));
    return vt_cli_show(cli, vt_cli_ask(cli, "stake.get", &m), print_stake);
}

static int vt_cmd_stake_candidates(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"NAME", "name", 0},       {"VOTES", "votes", 1},
        {"OWN", "own", 1},         {"OFFENCES", "offences", 1},
        {"SLASHED", "slashed", 1}, {"NO SEAT UNTIL EPOCH", "jailed_until", 1},
        {"ADDRESS", "address", 0}};

    return vt_cli_show_chain_list(cli, "stake.candidates", VT_COLUMNS(columns),
                                  "no candidates");
}

const struct vt_cli_command vt_cli_stake_commands[] = {
    {.path = "stake add",
     .summary = "stake tokens for validator elections",
     .details =
         "On a chain with an [election], stake counts for the candidate that "
         "its owner votes for; a candidate's own stake counts for itself. A "
         "validator's stake is partly slashed for proven misbehaviour.",
     .args = {ARG("AMOUNT", "in whole tokens, such as 12.5")},
     .options = {TX_OPTIONS},
     .example = "vtchain stake add 1000 --key alice --chain trade",
     .run = vt_cmd_stake_add,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "stake withdraw",
     .summary = "start unbonding stake, and collect stake that has unbonded",
     .args = {OPTIONAL_ARG("AMOUNT",
                           "whole tokens to unbond; omit it to only collect")},
     .options = {TX_OPTIONS},
     .example = "vtchain stake withdraw 500 --key alice --chain trade",
     .run = vt_cmd_stake_withdraw,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "stake vote",
     .summary = "vote for a validator candidate with your stake",
     .args = {ARG("CANDIDATE", "address of a candidate, or none")},
     .options = {TX_OPTIONS},
     .example =
         "vtchain stake vote " EXAMPLE_ADDRESS " --key alice --chain trade",
     .run = vt_cmd_stake_vote,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "stake stand",
     .alias = "stake register",
     .summary = "register a node as a validator candidate",
     .details = "Sign with the node's own key, which will also sign its votes. "
                "The node must run the chain and have at least candidate_stake "
                "of its own.",
     .args = {ARG("NAME", "name of the node, as in its certificate")},
     .options = {TX_OPTIONS},
     .example = "vtchain stake register node5 --key alice "
                "--chain trade",
     .run = vt_cmd_stake_stand,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "stake resign",
     .alias = "stake unregister",
     .summary = "withdraw a validator candidacy",
     .options = {TX_OPTIONS},
     .example = "vtchain stake unregister --key alice "
                "--chain trade",
     .run = vt_cmd_stake_resign,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "stake show",
     .summary = "show the stake, vote and unbonding stake of an address",
     .args = {ARG("ADDRESS", "vt1... or vs1...")},
     .options = {CHAIN},
     .example = "vtchain stake show " EXAMPLE_ADDRESS " --chain trade",
     .run = vt_cmd_stake_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "stake candidates",
     .summary = "list the validator candidates and their votes",
     .options = {CHAIN},
     .example = "vtchain stake candidates --chain trade",
     .run = vt_cmd_stake_candidates,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
