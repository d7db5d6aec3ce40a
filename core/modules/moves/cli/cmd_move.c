/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_move.c - move send, move finish, move list: the commands for transfers
 * between two chains of a node.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/acting.h"
#include "cli/commands.h"
#include "cli/node.h"
#include "cli/request_id.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "cli/tx_warnings.h"
#include "modules/moves/cli/attested.h"
#include "modules/moves/cli/journey.h"
#include "modules/moves/cli/legs.h"
#include "modules/moves/moves.h"
#include "net/loop.h"

#include <inttypes.h>
#include <string.h>

/* ---- move finish --------------------------------------------------------- */

/* A node that does not run that parent cannot tell. */
static int note_if_closed(struct vt_cli *cli, const char *parent,
                          const char *subchain, const char **closed)
{
    SCOPED_JSON exit = NULL;

    if (vt_cli_query(cli, "exit.get", &exit, AS_TEXT("chain", parent),
                     AS_TEXT("name", subchain)) == VT_EXIT_UNREACHABLE) {
        return cli->exit_code;
    }
    vt_cli_forget_error(cli);
    if (vt_json_text_is(exit, "phase", "closed")) {
        *closed = subchain;
    }
    return 0;
}

static int vt_cmd_move_finish(struct vt_cli *cli)
{
    const char *text = vt_cli_arg(cli, 0);
    const char *from = vt_cli_text(cli, "chain");
    const char *to = vt_cli_text(cli, "to_chain");
    const char *closed = NULL;
    struct vt_journey j;
    int code;

    if (note_if_closed(cli, from, to, &closed) != 0 ||
        note_if_closed(cli, to, from, &closed) != 0) {
        return cli->exit_code;
    }
    code = vt_journey_open(cli, &j);
    code =
        code != 0 ? code : vt_cli_move_is_relayed(cli, from, to, &j.is_relayed);
    j.closed = closed;
    if (code != 0) {
        if (closed != NULL) {
            vt_journey_advise_exit(cli, &j);
        }
        return code;
    }
    return vt_typed_u64(text, &j.number, NULL) == VT_OK
               ? vt_journey_finish(cli, &j, 0)
               : vt_cli_bad_input(cli,
                                  "'%.40s' is not a transfer number; see "
                                  "`vtchain move list`",
                                  text);
}

/* ---- move send ----------------------------------------------------------- */

/* On a subchain, people mean its own token as often as the parent's. */
static int choose_asset(struct vt_cli *cli, struct vt_cli_asset *out)
{
    SCOPED_JSON status = NULL;

    if (vt_cli_given(cli, "asset")) {
        return vt_cli_asset_get(cli, vt_cli_text(cli, "asset"), out);
    }
    if (vt_cli_chain_status(cli, vt_cli_chain(cli), &status) != 0) {
        return cli->exit_code;
    }
    return vt_json_text_or(status, "parent", "")[0] == '\0'
               ? vt_cli_asset_get(
                     cli, vt_json_text_or(status, "token.symbol", ""), out)
               : vt_cli_usage(cli,
                              "a transfer from subchain %s needs --asset, "
                              "because it could mean the token of either "
                              "chain; `vtchain account show ADDRESS --chain "
                              "%s` lists what an account holds",
                              vt_cli_chain(cli), vt_cli_chain(cli));
}

static int read_order(struct vt_cli *cli, struct vt_tx_move *p,
                      struct vt_cargo *cargo)
{
    *p = (struct vt_tx_move){.act = VT_MOVE_SEND};
    if (vt_cli_address(cli, vt_cli_arg(cli, 0), &p->to) != 0 ||
        choose_asset(cli, &cargo->asset) != 0 ||
        vt_cli_amount(cli, vt_cli_arg(cli, 1), &cargo->asset, &p->amount) !=
            0) {
        return cli->exit_code;
    }
    p->asset = cargo->asset.id;
    vt_amount_format(p->amount, cargo->asset.decimals, cargo->amount);
    return 0;
}

/* A repeat has the deadline of the first attempt. */
static uint64_t choose_deadline(struct vt_cli *cli, int is_passed_on)
{
    struct vt_tx_move_onward onward;
    struct vt_tx_move send;

    if (is_passed_on
            ? vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_MOVE_ONWARD,
                                   &onward)
            : vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_MOVE, &send)) {
        return is_passed_on ? onward.until_ms : send.until_ms;
    }
    return (uint64_t)vt_clock_wall_ms() + vt_cli_u64(cli, "within") / 1000000;
}

static int explain_refusal(struct vt_cli *cli, const struct vt_journey *j)
{
    char text[256];

    if (strcmp(cli->code, "no_funds") != 0) {
        return cli->exit_code;
    }
    (void)snprintf(text, sizeof text,
                   "The transfer needs %s %s on %s; --asset chooses the asset",
                   j->cargo->amount, j->cargo->asset.label, j->from);
    vt_journey_advise(cli, text);
    return vt_journey_add_details(cli, j, 0);
}

static int fail_number_used(struct vt_cli *cli, const struct vt_journey *j)
{
    return vt_cli_fail(
        cli, VT_EXIT_FAILED, "number_used",
        "%s has already paid transfer %" PRIu64 " from %s, whose history lacks "
        "it, so this amount cannot arrive. %s",
        j->to, j->number, j->from,
        j->is_sent ? "It was sent, and has used up that number"
                   : "It was not sent. Unless the node is behind, that chain "
                     "was rolled back; a smallest amount with --force uses up "
                     "the number");
}

static int choose_act(struct vt_cli *cli, const struct vt_move_leg *leg,
                      struct vt_tx_move *p)
{
    struct vt_address key;
    int is_replaced = 0;
    const int code =
        vt_cli_flag(cli, "other_key")
            ? vt_cli_ruling_key(cli, leg->from, &p->to, &is_replaced, &key)
            : 0;

    p->act = is_replaced ? VT_MOVE_SEND_ANY_KEY : VT_MOVE_SEND;
    return code;
}

/* The act depends on keys, which may have changed since the first
 * attempt under this request id. The id is spent, so the other act can only
 * fetch that attempt's outcome. */
static int send_either_act(struct vt_cli *cli, struct vt_cli_send send,
                           struct vt_tx_move p)
{
    if (vt_cli_send_as(cli, send, &p) == 0 ||
        strcmp(cli->code, "request_conflict") != 0) {
        return cli->exit_code;
    }
    vt_cli_forget_error(cli);
    p.act = p.act == VT_MOVE_SEND ? VT_MOVE_SEND_ANY_KEY : VT_MOVE_SEND;
    return vt_cli_send_as(cli, send, &p);
}

/* The first leg's transaction, if it orders the second leg too. */
static int send_onward(struct vt_cli *cli, struct vt_cli_send send,
                       const struct vt_move_leg *first,
                       const struct vt_tx_move *p, const struct vt_address *to)
{
    const struct vt_tx_move_onward order = {.parent = p->chain,
                                            .chain = first[1].to_id,
                                            .name = vt_view_str(first[1].to),
                                            .to = *to,
                                            .asset = p->asset,
                                            .amount = p->amount,
                                            .until_ms = p->until_ms};

    send.kind = VT_TX_MOVE_ONWARD;
    return vt_cli_send_as(cli, send, &order);
}

static void enter_leg(struct vt_journey *j, const struct vt_move_leg *leg)
{
    j->from = leg->from;
    j->to = leg->to;
    j->from_id = leg->from_id;
    j->to_id = leg->to_id;
    j->is_relayed = leg->is_relayed;
}

/* The parent has made this transfer, or else has sent the amount back. */
static int follow_second_leg(struct vt_cli *cli, struct vt_journey *j,
                             const struct vt_tx_move *p)
{
    j->fate = VT_FATE_OPEN;
    if (vt_journey_was_sent(cli, j, p, &j->is_sent) != 0) {
        return cli->exit_code;
    }
    if (j->is_sent) {
        return vt_journey_finish_sent(cli, j, p);
    }
    j->fate = VT_FATE_REFUSED;
    return vt_cli_fail(cli, VT_EXIT_FAILED, "returned",
                       "%s has refused to send the amount on to %s", j->from,
                       j->to);
}

/* Each leg has the request id on its own chain, so a repeat sends none twice.
 */
static int send_leg(struct vt_cli *cli, const struct vt_move_leg *leg,
                    struct vt_tx_move p, struct vt_journey *j)
{
    const struct vt_cli_send send = {.chain = leg->from,
                                     .kind = VT_TX_MOVE,
                                     .is_free = leg->is_free,
                                     .is_step = 1,
                                     .fate = &j->fate};
    const struct vt_address recipient = p.to;
    int is_number_used = 0;

    enter_leg(j, leg);
    j->until_ms = p.until_ms;
    p.chain = j->to_id;
    p.asset = leg->asset;
    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): a route has one. */
    p.to = j->is_midway ? *j->sender : p.to;
    if (j->is_passed_on && !j->is_midway) {
        return follow_second_leg(cli, j, &p);
    }
    if (vt_journey_is_number_used(cli, j, &is_number_used) != 0) {
        return cli->exit_code;
    }
    if (is_number_used && !vt_cli_flag(cli, "force")) {
        return fail_number_used(cli, j);
    }
    if (choose_act(cli, leg, &p) != 0) {
        return cli->exit_code;
    }
    if ((j->is_passed_on ? send_onward(cli, send, leg, &p, &recipient)
                         : send_either_act(cli, send, p)) != 0) {
        return explain_refusal(cli, j);
    }
    if (vt_cli_flag(cli, "dry_run") || vt_cli_given(cli, "unsigned")) {
        return 0;
    }
    j->is_sent = 1;
    return is_number_used ? fail_number_used(cli, j)
                          : vt_journey_finish_sent(cli, j, &p);
}

/* Whether one transaction can order both legs. The parent's send always names
 * the recipient's key, and cannot be told to use up a number. */
static int can_pass_on(struct vt_cli *cli, const struct vt_move_legs *legs)
{
    return legs->count == 2 && legs->at[0].is_relayed &&
           legs->at[1].is_relayed && !vt_cli_flag(cli, "other_key") &&
           !vt_cli_flag(cli, "force");
}

static int check_second_number(struct vt_cli *cli,
                               const struct vt_move_legs *legs)
{
    struct vt_journey j = {0};
    int is_used = 0;

    enter_leg(&j, &legs->at[1]);
    if (vt_journey_is_number_used(cli, &j, &is_used) != 0) {
        return cli->exit_code;
    }
    return is_used ? fail_number_used(cli, &j) : 0;
}

/* Between the legs, the amount is in the sender's own account. */
static int find_sender(struct vt_cli *cli, const struct vt_move_legs *legs,
                       struct vt_address *out)
{
    const char *key = vt_cli_text(cli, "key");

    if (vt_cli_given(cli, "unsigned") && !can_pass_on(cli, legs)) {
        return vt_cli_usage(cli,
                            "this transfer takes %zu transactions, but "
                            "--unsigned writes one; send to your own account "
                            "with --to-chain %s, and on from there",
                            legs->count, legs->at[0].to);
    }
    return vt_cli_signer_address(cli, key, out)
               ? 0
               : vt_cli_bad_input(cli,
                                  "--key '%.60s' names no key that can be "
                                  "read; see `vtchain key list`",
                                  key);
}

/* Each chain has its own record of an account's keys. Where the sender's own
 * account has another key, that may be the one that was lost or stolen. */
static int check_own_key(struct vt_cli *cli, const struct vt_move_legs *legs,
                         const struct vt_address *to)
{
    struct vt_address sender;
    struct vt_address here;
    struct vt_address there;

    if (vt_cli_flag(cli, "other_key") ||
        !vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &sender)) {
        return 0;
    }
    for (size_t i = 0; i + !vt_address_eq(to, &sender) < legs->count; i++) {
        const struct vt_move_leg *leg = &legs->at[i];

        if (vt_cli_owner_key(cli, leg->from, &sender, &here) != 0 ||
            vt_cli_owner_key(cli, leg->to, &sender, &there) != 0) {
            return cli->exit_code;
        }
        if (!vt_address_eq(&here, &there)) {
            char advice[VT_KEY_ADVICE_SIZE];

            vt_cli_key_advice(cli, leg->from, leg->to, &sender, &there, advice);
            return vt_cli_fail(cli, VT_EXIT_FAILED, "other_key",
                               "nothing was sent, because your account has "
                               "another key on %s than on %s%s. Give "
                               "--other-key if you trust the key on %s",
                               leg->to, leg->from, advice, leg->to);
        }
    }
    return 0;
}

/* A key that the recipient has replaced on the way may still rule the account
 * on the destination. The ledger would refuse the arrival, but only after the
 * debit, and it sees only one leg of a route. */
static int check_recipient_key(struct vt_cli *cli,
                               const struct vt_move_legs *legs,
                               const struct vt_address *to)
{
    const char *end = legs->at[legs->count - 1].to;
    struct vt_address here;
    struct vt_address there;
    int is_replaced = 0;

    for (size_t i = 0; i < legs->count && !vt_cli_flag(cli, "other_key"); i++) {
        if (vt_cli_ruling_key(cli, legs->at[i].from, to, &is_replaced, &here) !=
                0 ||
            vt_cli_owner_key(cli, end, to, &there) != 0) {
            return cli->exit_code;
        }
        if (is_replaced && !vt_address_eq(&here, &there)) {
            return vt_cli_refuse_other_key(cli, legs->at[i].from, end, to,
                                           &there);
        }
    }
    return 0;
}

/* Unless the validators do, --key must sign the claim on the destination, for
 * its account or, as vt_journey_send does, for its own address. */
static int check_claim_key(struct vt_cli *cli, const char *chain)
{
    const char *name = vt_cli_text(cli, "key");
    struct vt_address account;
    struct vt_address of_account;
    struct vt_address of_key;
    struct vt_address key;

    if (vt_cli_given(cli, "unsigned") || !vt_cli_key_address(cli, name, &key)) {
        return 0;
    }
    if (vt_cli_judge_recipient(cli, chain, &key) == VT_RECIPIENT_UNLISTED) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "bad_scheme",
                           "nothing was sent, because this key must also sign "
                           "on %s, which lacks its signature scheme; ask that "
                           "chain's governors to add it to chain.signatures",
                           chain);
    }
    if (vt_cli_acting_account(cli, name, &key, &account) != 0 ||
        vt_cli_owner_key(cli, chain, &account, &of_account) != 0 ||
        vt_cli_owner_key(cli, chain, &key, &of_key) != 0) {
        return cli->exit_code;
    }
    return vt_address_eq(&of_account, &key) || vt_address_eq(&of_key, &key)
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "not_signer",
                             "nothing was sent, because this key must also "
                             "sign on %s, where it has been replaced; unless "
                             "you hold the key that rules there and rotate "
                             "with it, send from another account",
                             chain);
}

static int check_keys(struct vt_cli *cli, const struct vt_move_legs *legs,
                      const struct vt_address *to)
{
    int code = check_own_key(cli, legs, to);

    for (size_t i = 0; code == 0 && i < legs->count; i++) {
        code =
            legs->at[i].is_relayed ? 0 : check_claim_key(cli, legs->at[i].to);
    }
    return code != 0 ? code : check_recipient_key(cli, legs, to);
}

static void advise_sending_on(struct vt_cli *cli, const char *where,
                              const struct vt_move_leg *leg)
{
    char asset[2 * VT_HASH_LEN + 1];
    char text[512];

    vt_hex_encode(leg->asset.b, VT_HASH_LEN, asset);
    (void)snprintf(text, sizeof text,
                   "%s in your own account on %s; send it on with `vtchain "
                   "move send %.90s %.60s --chain %s --to-chain %s --asset %s`",
                   where, leg->from, vt_cli_arg(cli, 0), vt_cli_arg(cli, 1),
                   leg->from, vt_cli_text(cli, "to_chain"), asset);
    vt_journey_advise(cli, text);
}

static void advise_of_way_back(struct vt_cli *cli, const struct vt_journey *j)
{
    char text[256];

    (void)snprintf(text, sizeof text,
                   "The parent sends the amount back to your account on %.40s, "
                   "unless a control stops that; see `vtchain move list "
                   "--chain %.40s --to-chain %.40s`",
                   j->start, j->from, j->start);
    vt_journey_advise(cli, text);
}

/* Tells the user where the amount is after a route has failed at this leg. To
 * send it on would pay twice if a later leg can still run, and with a request
 * id an earlier command may have sent one. */
static void explain_stop(struct vt_cli *cli, const struct vt_journey *j,
                         const struct vt_move_leg *leg)
{
    const int is_repeatable = vt_cli_has_request_id(cli);
    const int has_stayed = j->fate == VT_FATE_REFUSED ||
                           strcmp(cli->code, "returned") == 0 ||
                           (j->fate == VT_FATE_UNSENT && !is_repeatable);

    if (has_stayed && j->is_passed_on && !j->is_midway) {
        advise_of_way_back(cli, j);
    } else if (has_stayed) {
        if (j->start != NULL && strcmp(cli->code, "chain_closing") == 0) {
            vt_journey_advise(cli,
                              "The amount is now in your own account on the "
                              "parent");
        } else if (j->start != NULL) {
            advise_sending_on(cli, "The amount is now", leg);
        }
    } else if (j->is_passed_on && j->is_midway) {
        vt_journey_advise(cli,
                          "If this transfer arrives, the parent sends it on by "
                          "itself");
    } else if (is_repeatable) {
        vt_journey_advise(cli,
                          "To continue the route, run the same command again "
                          "with the same --request-id");
    } else if (j->is_midway) {
        advise_sending_on(cli, "Only if this transfer arrives, the amount is",
                          leg + 1);
    } else if (!j->is_sent) {
        vt_journey_advise(cli,
                          "This last transfer of the route may still arrive, "
                          "so do not send the amount again");
    }
}

static int vt_cmd_move_send(struct vt_cli *cli)
{
    const char *start = vt_cli_text(cli, "chain");
    struct vt_move_legs legs = {0};
    struct vt_cargo cargo = {.amount = ""};
    struct vt_address sender;
    struct vt_tx_move p;
    struct vt_journey j;
    int code = vt_journey_open(cli, &j);
    int has_sender, is_passed_on;

    if (code != 0 || read_order(cli, &p, &cargo) != 0 ||
        vt_cli_move_legs(cli, j.from, j.to, &p.asset, &legs) != 0 ||
        (legs.count > 1 && find_sender(cli, &legs, &sender) != 0)) {
        return cli->exit_code;
    }
    is_passed_on = can_pass_on(cli, &legs);
    p.until_ms = choose_deadline(cli, is_passed_on);
    has_sender = legs.count > 1 ||
                 vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &sender);
    /* Only the last leg can be a deposit, and a repeat must tell its outcome.
     */
    if (!vt_cli_request_is_repeat(cli, start) &&
        (vt_cli_move_check_recipient(cli, &legs.at[legs.count - 1],
                                     has_sender ? &sender : NULL, &p.to) != 0 ||
         check_keys(cli, &legs, &p.to) != 0 ||
         vt_cli_move_check_open(cli, &legs) != 0 ||
         (is_passed_on && check_second_number(cli, &legs) != 0) ||
         vt_cli_move_check_attesters(cli, &legs.at[legs.count - 1]) != 0)) {
        return cli->exit_code;
    }
    if (legs.count > 1 && !is_passed_on && vt_cli_flag(cli, "dry_run")) {
        vt_cli_note(cli,
                    "this is the first of %zu transactions; it sends to your "
                    "own account on %s",
                    legs.count, legs.at[0].to);
    }
    for (size_t i = 0; i < legs.count && (i == 0 || j.has_arrived); i++) {
        j = (struct vt_journey){.cargo = &cargo,
                                .start = i > 0 ? start : NULL,
                                .sender = has_sender ? &sender : NULL,
                                .is_midway = i + 1 < legs.count,
                                .is_passed_on = is_passed_on};
        code = send_leg(cli, &legs.at[i], p, &j);
        if (code != 0 && legs.at[i].is_free &&
            strcmp(cli->code, "fee_too_low") == 0) {
            vt_journey_advise(
                cli, "It was sent without a fee, which needs the whole "
                     "amount in the account and an unused free send");
        }
        if (code != 0 && legs.count > 1) {
            explain_stop(cli, &j, &legs.at[i]);
        }
    }
    return code;
}

/* ---- move list ----------------------------------------------------------- */

/* Only the destination knows what has arrived. Once it has failed to answer,
 * it is not asked again. */
static const char *ask_state(struct vt_cli *cli, const struct vt_journey *j,
                             const struct vt_json *row, int *can_ask)
{
    SCOPED_JSON answer = NULL;

    if (vt_json_bool_or(row, "returned", 0)) {
        return "returned";
    }
    if (*can_ask &&
        vt_cli_query(cli, "move.get", &answer, JOURNEY_ABOUT(j, 1),
                     AS_NUMBER("number", vt_json_u64_or(row, "number", 0))) !=
            0) {
        vt_cli_note(cli, "%s cannot tell what has arrived: %s", j->to,
                    cli->message);
        vt_cli_forget_error(cli);
        *can_ask = 0;
    }
    if (!*can_ask) {
        return "unknown";
    }
    return vt_json_bool_or(answer, "arrived", 0) ? "arrived" : "pending";
}

/* Gives the code with which `move finish` would fail for the recipient's key,
 * or "", and tells people the reason. */
static void ask_obstacle(struct vt_cli *cli, struct vt_journey j,
                         const struct vt_json *row, char out[sizeof cli->code])
{
    j.number = vt_json_u64_or(row, "number", 0);
    if (vt_journey_check_key(cli, &j) != 0) {
        vt_cli_note(cli, "transfer %" PRIu64 " is pending, because %s",
                    j.number, cli->message);
    }
    memcpy(out, cli->code, sizeof cli->code);
    vt_cli_forget_error(cli);
}

static int vt_cmd_move_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"NUMBER", "number", 1},
                                               {"SENDER", "sender", 0},
                                               {"TO", "to", 0},
                                               {"AMOUNT", "amount", 1},
                                               {"ASSET", "symbol", 0},
                                               {"STATE", "state", 0},
                                               {"DEADLINE", "deadline", 0}};
    SCOPED_JSON rows = NULL;
    int can_ask = 1;
    struct vt_journey j;
    struct vt_json_maker m;
    int code = vt_journey_open(cli, &j);

    if (code != 0) {
        return code;
    }
    vt_cli_chain_params(cli, &m);
    vt_json_put_hash(&m, "id", &j.to_id);
    if (vt_cli_call_all(cli, "move.list", &m, "", &rows) != 0) {
        return cli->exit_code;
    }
    vt_json_begin_array(&m);
    VT_JSON_FOR (row, rows) {
        const char *state = ask_state(cli, &j, row, &can_ask);
        char reason[sizeof cli->code] = "";
        char deadline[32];

        if (strcmp(state, "pending") == 0) {
            ask_obstacle(cli, j, row, reason);
        }
        vt_cli_date((int64_t)vt_json_u64_or(row, "until_ms", 0), deadline);
        vt_json_put_object(
            &m, NULL, MEMBERS_OF(row), AS_TEXT("state", state),
            AS_TEXT("deadline", deadline),
            IF_TEXT("reason", reason[0] != '\0' ? reason : NULL));
    }
    return vt_cli_show_rows(cli, 0, &m, VT_COLUMNS(columns),
                            "nothing left this chain for that one");
}

#define TO_CHAIN                                                               \
    OPTION("to_chain", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL, "NAME",        \
           VT_COMPLETE_CHAIN, "destination chain")

const struct vt_cli_command vt_cli_move_commands[] = {
    {.path = "move send",
     .summary = "transfer an amount to an account on another chain",
     .details =
         "The amount is locked on --chain and arrives on --to-chain as an "
         "asset labelled SYMBOL@CHAIN. The way between two "
         "subchains leads through your own account on their parent. "
         "Sending it back burns that asset and "
         "unlocks the original. The subchain's validators complete each "
         "transfer, even if this command ends early. One that times out is "
         "refunded, and the command "
         "then fails. The node must run both chains, and the subchain must be "
         "registered (`chain create`).",
     .args = {ARG("TO", "recipient's address on the destination chain"),
              ARG("AMOUNT", "in whole units, such as 12.5")},
     .options = {TX_OPTIONS, TO_CHAIN,
                 STRING("asset", "ASSET",
                        "a label such as BVC or GLD@gold, an id, or "
                        "ISSUER/SYMBOL; the token by default, but required on "
                        "a subchain"),
                 DURATION("within", "1h", "1s..720h",
                          "time after which the transfer is refunded"),
                 FLAG("other_key",
                      "send although another key rules the account there"),
                 FLAG("force", "send although a rollback has reused the "
                               "transfer's number, and lose the amount")},
     .example =
         "vtchain move send " EXAMPLE_ADDRESS " 5 --to-chain gold --key alice",
     .run = vt_cmd_move_send,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "move finish",
     .summary = "complete a pending cross-chain transfer, or refund it after "
                "its timeout",
     .details =
         "The validators do this by themselves, unless one of the chains "
         "has rule version 3. Any account can do it, and pays a fee "
         "only if it must ask for a new attestation.",
     .args = {ARG("NUMBER", "transfer number from `move list`")},
     .options = {TX_OPTIONS, TO_CHAIN},
     .example = "vtchain move finish 3 --to-chain gold --key alice",
     .run = vt_cmd_move_finish,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "move list",
     .summary = "list the cross-chain transfers from one chain to another",
     .options = {CHAIN, TO_CHAIN},
     .example = "vtchain move list --to-chain gold",
     .run = vt_cmd_move_list,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
