/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_exit.c - chain archive, and the exit commands that show or change how
 * far a subchain has closed.
 */
#include "cli/commands.h"
#include "cli/node.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/moves/cli/exit_source.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"

/* ---- exit show ----------------------------------------------------------- */

static const char *phase_template(const struct vt_json *exit)
{
    static const char *const templates[][2] = {
        {"challenged", "{name} must attest a new state by {until_ms:date}, or "
                       "else it closes.\n"},
        {"closing", "{name} is closing. It takes transactions until "
                    "{due_ms:date}, and claims begin by {until_ms:date}.\n"},
        {"closed", "{name} is closed; `vtchain exit claim {name} ADDRESS` pays "
                   "its holders.\n"},
        {"archived", "{name} was archived without an exit.\n"}};

    for (size_t i = 0; i < sizeof templates / sizeof templates[0]; i++) {
        if (vt_json_text_is(exit, "phase", templates[i][0])) {
            return templates[i][1];
        }
    }
    return "{name} is open.\n";
}

static void print_details(const struct vt_json *exit)
{
    static const struct vt_column columns[] = {{"ASSET", "symbol", 0},
                                               {"LOCKED", "locked", 1},
                                               {"CLAIMED", "claimed", 1},
                                               {"LEFT", "left", 1}};

    if (vt_json_u64_or(exit, "diverged_at", 0) != 0) {
        vt_json_show(exit, "Its recovery at block {diverged_at} dropped "
                           "attested blocks, so transfers have stopped.\n");
    }
    if (vt_json_bool_or(exit, "keeps_running", 0)) {
        vt_json_show(exit, "Only its transfers have ended; its nodes go on.\n");
    }
    vt_json_show(exit, vt_json_u64_or(exit, "root_height", 0) == 0
                           ? "No state of it is attested.\n"
                           : "Its highest attested block is {root_height}, of "
                             "{root_time_ms:date}.\n");
    (void)vt_table_array(vt_json_at(exit, "escrow"), VT_COLUMNS(columns),
                         "Nothing is locked for it.", stdout);
    if (vt_json_u64_or(exit, "release_ms", 0) != 0) {
        vt_json_show(exit, "From {release_ms:date}, the governors can release "
                           "what is left without proofs.\n");
    }
    VT_JSON_FOR (asset, vt_json_at(exit, "escrow")) {
        if (vt_json_bool_or(asset, "released", 0)) {
            vt_json_show(asset, "They have begun to release {symbol}, so its "
                                "claims have ended.\n");
        }
    }
    VT_JSON_FOR (asset, vt_json_at(exit, "issued")) {
        vt_json_show(asset, "{supply} {symbol} have come from it.\n");
    }
}

static void print_exit(const struct vt_json *exit)
{
    vt_json_show(exit, phase_template(exit));
    print_details(exit);
}

static void print_dropped(const struct vt_json *exit)
{
    vt_json_show(exit, "{name} is closed, and this node does not serve it. To "
                       "pay its holders, `vtchain exit claim` needs --archive "
                       "FOLDER, --proofs FILE or --data NODE.ini.\n");
    print_details(exit);
}

/* Returns 1 if a claim needs proofs that the node cannot make. */
static int is_dropped(struct vt_cli *cli, const struct vt_exit_info *info)
{
    SCOPED_JSON status = NULL;

    if (cli->json || info->height == 0 ||
        !vt_json_text_is(info->json, "phase", "closed") ||
        vt_cli_chain_status(cli, info->name, &status) == 0) {
        return 0;
    }
    vt_cli_forget_error(cli);
    return 1;
}

static int vt_cmd_exit_show(struct vt_cli *cli)
{
    struct vt_exit_info info;
    const int code = vt_cli_exit_info(cli, &info);

    if (code != 0) {
        vt_json_free(info.json);
        return code;
    }
    return vt_cli_show(cli, info.json,
                       is_dropped(cli, &info) ? print_dropped : print_exit);
}

/* ---- closing ------------------------------------------------------------- */

/* It writes to stderr, also with --json, and never fails the command, which has
 * sent its transaction. */
static void tell_funds(struct vt_cli *cli)
{
    SCOPED_BUF text = VT_BUF_INIT(1u << 20);
    SCOPED_JSON exit = NULL;

    (void)vt_cli_query(cli, "exit.get", &exit,
                       AS_TEXT("name", vt_cli_arg(cli, 0)));
    vt_cli_forget_error(cli);
    VT_JSON_FOR (asset, vt_json_at(exit, "escrow")) {
        vt_json_expand(asset, "  {left} {symbol} are locked for it\n", &text);
    }
    VT_JSON_FOR (asset, vt_json_at(exit, "issued")) {
        vt_json_expand(asset, "  {supply} {symbol} have come from it\n", &text);
    }
    if (text.len == 0) {
        return;
    }
    if (vt_json_text_is(exit, "phase", "closing")) {
        vt_json_expand(exit, phase_template(exit), &text);
    }
    vt_json_expand(
        exit,
        "Holders can move their funds home while it runs. After that they "
        "claim them with `vtchain exit claim {name} ADDRESS`.\n",
        &text);
    (void)fprintf(stderr, "subchain %s has funds on %s:\n%s",
                  vt_cli_arg(cli, 0), vt_cli_chain(cli), vt_buf_text(&text));
}

static int vt_cmd_chain_archive(struct vt_cli *cli)
{
    const struct vt_tx_subchain p = {.act = VT_SUBCHAIN_ARCHIVE,
                                     .name = vt_view_str(vt_cli_arg(cli, 0))};
    int code;

    if (p.name.len == 0 || p.name.len > VT_CHAIN_NAME_MAX ||
        !vt_chain_name_is_good(p.name)) {
        return vt_cli_bad_input(cli,
                                "a chain has a name of lowercase letters, "
                                "digits and hyphens that starts with a letter");
    }
    code = vt_cli_send(cli, VT_TX_SUBCHAIN, &p);
    if (code == 0) {
        tell_funds(cli);
    }
    return code;
}

static int send_act(struct vt_cli *cli, enum vt_exit_act act)
{
    struct vt_cli_send send = {.kind = VT_TX_EXIT};
    struct vt_exit_info info;
    int code = vt_cli_exit_info(cli, &info);
    const struct vt_tx_exit p = {
        .act = act,
        .chain = info.id,
        .until_ms = act == VT_EXIT_CANCEL || act == VT_EXIT_EXTEND
                        ? vt_json_u64_or(info.json, "until_ms", 0)
                        : 0};

    if (code == 0) {
        send.is_free = act == VT_EXIT_REQUEST && !vt_cli_given(cli, "fee") &&
                       vt_json_u64_or(info.json, "until_ms", 0) == 0;
        code = vt_cli_send_as(cli, send, &p);
    }
    vt_json_free(info.json);
    return code;
}

static int vt_cmd_exit_request(struct vt_cli *cli)
{
    return send_act(cli, VT_EXIT_REQUEST);
}

static int vt_cmd_exit_close(struct vt_cli *cli)
{
    return send_act(cli, VT_EXIT_CLOSE);
}

static int vt_cmd_exit_cancel(struct vt_cli *cli)
{
    return send_act(cli, VT_EXIT_CANCEL);
}

static int vt_cmd_exit_extend(struct vt_cli *cli)
{
    return send_act(cli, VT_EXIT_EXTEND);
}

static int vt_cmd_exit_release(struct vt_cli *cli)
{
    struct vt_exit_info info;
    const int code = vt_cli_exit_info(cli, &info);
    struct vt_tx_exit p = {.act = VT_EXIT_RELEASE, .chain = info.id};

    vt_json_free(info.json);
    if (code != 0 ||
        vt_cli_key_or_address(cli, vt_cli_arg(cli, 1), &p.to) != 0 ||
        vt_cli_asset_amount(cli, vt_cli_arg(cli, 3), vt_cli_arg(cli, 2),
                            &p.asset, &p.amount) != 0) {
        return cli->exit_code;
    }
    return vt_cli_send(cli, VT_TX_EXIT, &p);
}

const struct vt_cli_command vt_cli_exit_commands[] = {
    {.path = "exit show",
     .summary = "show a subchain's exit, and what is locked for it",
     .args = {EXIT_SUBCHAIN},
     .options = {CHAIN},
     .example = "vtchain exit show gold",
     .run = vt_cmd_exit_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit request",
     .summary = "close a subchain unless its validators show that it runs",
     .details =
         "They must attest a new state within [exits] challenge. Anybody "
         "may ask, once in that time without a fee. This also opens the "
         "exit of a subchain that was archived under older rules.",
     .args = {EXIT_SUBCHAIN},
     .options = {TX_OPTIONS},
     .example = "vtchain exit request gold --key bob",
     .run = vt_cmd_exit_request,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit close",
     .summary = "vote as a governor of the parent to close a subchain",
     .details = "Once enough governors agree, it winds down as after `chain "
                "archive`.",
     .args = {EXIT_SUBCHAIN},
     .options = {TX_OPTIONS},
     .example = "vtchain exit close gold --key alice",
     .run = vt_cmd_exit_close,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit cancel",
     .summary = "vote as a governor of the parent to cancel an exit request",
     .details = "This saves a subchain that runs but cannot attest. Anybody "
                "may ask again.",
     .args = {EXIT_SUBCHAIN},
     .options = {TX_OPTIONS},
     .example = "vtchain exit cancel gold --key alice",
     .run = vt_cmd_exit_cancel,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit extend",
     .summary = "vote as a governor of the parent to extend an exit request",
     .details = "The deadline moves by [exits] challenge, for example until "
                "`chain appoint` has passed.",
     .args = {EXIT_SUBCHAIN},
     .options = {TX_OPTIONS},
     .example = "vtchain exit extend gold --key alice",
     .run = vt_cmd_exit_extend,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit release",
     .summary = "vote as a governor to pay out funds that no proof has claimed",
     .details =
         "This is possible once the subchain has been closed for [exits] "
         "claim_period. The first release of an asset ends all claims "
         "for it, and each recipient gets one release of an asset.",
     .args = {EXIT_SUBCHAIN, ARG("TO", "an address, or the name of a key"),
              ARG("AMOUNT", "in whole units, such as 12.5"),
              ARG("ASSET", "a label such as BVC, an id, or ISSUER/SYMBOL")},
     .options = {TX_OPTIONS},
     .example = "vtchain exit release gold bob 12.5 BVC --key alice",
     .run = vt_cmd_exit_release,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain archive",
     .summary = "permanently shut down a subchain that you registered",
     .details = "If no funds depend on it, every node stops it once the "
                "transaction is final. Otherwise it winds down first, and its "
                "holders then use `exit claim`. The stored data is kept.",
     .args = {EXIT_SUBCHAIN},
     .options = {TX_OPTIONS},
     .example = "vtchain chain archive gold --key alice",
     .run = vt_cmd_chain_archive,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
