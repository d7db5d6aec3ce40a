/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_move.c - move send, move finish, move list: assets between two chains of
 * a node. Whoever wants one to arrive carries the proofs; the members vouch.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/node.h"
#include "cli/request_id.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/moves/cli/legs.h"
#include "modules/moves/moves.h"
#include "net/loop.h"

#include <inttypes.h>
#include <string.h>

#define LOOK_MS 100u

/* What `move send` sends, as its first chain names it. */
struct cargo {
    struct vt_cli_asset asset;
    char amount[64];
};

/* The two chains, and one thing on its way. */
struct journey {
    const char *from, *to; /* names */
    struct vt_hash from_id, to_id;
    uint64_t number, until_ms;
    int has_asked_from, has_asked_to; /* for the members' word */
    const struct cargo *cargo;        /* NULL in `move finish` */
    int is_sent;                      /* The amount has left `from`. */
    /* For a route of several legs: */
    const char *start; /* the first chain, once this leg begins elsewhere */
    const struct vt_address *sender;
    int is_midway, has_arrived;
    enum vt_cli_fate fate; /* of this leg's transaction */
};

/* ---- asking -------------------------------------------------------------- */

static int open_journey(struct vt_cli *cli, struct journey *j)
{
    *j = (struct journey){.from = vt_cli_text(cli, "chain"),
                          .to = vt_cli_text(cli, "to_chain")};
    return vt_cli_chain_id(cli, j->from, &j->from_id) != 0
               ? cli->exit_code
               : vt_cli_chain_id(cli, j->to, &j->to_id);
}

/* To one of the chains, about what is under way from or to the other. */
#define ABOUT(j, is_there)                                                     \
    AS_TEXT("chain", (is_there) ? (j)->to : (j)->from),                        \
        AS_HASH("id", (is_there) ? &(j)->from_id : &(j)->to_id)

static int ask_flag(struct vt_cli *cli, const struct journey *j, int is_there,
                    uint64_t height, const char *flag, int *out)
{
    SCOPED_JSON answer = NULL;
    struct vt_err err = VT_ERR_INIT;
    const int code = vt_cli_query(cli, "move.get", &answer, ABOUT(j, is_there),
                                  AS_NUMBER("number", j->number),
                                  AS_NUMBER("height", height));

    return code != 0 || vt_json_get_bool(answer, flag, out, &err) == VT_OK
               ? code
               : vt_cli_bad_answer(cli, "move.get", &err);
}

/* The row of this number, borrowed from rows; NULL: there is none. */
static const struct vt_json *row_of(const struct vt_json *rows, uint64_t number)
{
    VT_JSON_FOR (row, rows) {
        if (vt_json_u64_or(row, "number", UINT64_MAX) == number) {
            return row;
        }
    }
    return NULL;
}

/* ---- saying -------------------------------------------------------------- */

/* A step on one of the chains; quietly. */
static int say(struct vt_cli *cli, const char *chain,
               const struct vt_tx_move *p)
{
    const struct vt_cli_send send = {.chain = chain,
                                     .kind = VT_TX_MOVE,
                                     .is_free = p->act == VT_MOVE_CLAIM ||
                                                p->act == VT_MOVE_RETURN,
                                     .is_step = 1,
                                     .is_follow_up = 1};

    return vt_cli_send_as(cli, send, p);
}

/* Members vouch for a state that somebody asked to show. The fee is that of any
 * transaction. */
static int show(struct vt_cli *cli, const struct journey *j, int is_there)
{
    const struct vt_tx_move p = {.act = VT_MOVE_SHOW,
                                 .chain = is_there ? j->from_id : j->to_id};

    return say(cli, is_there ? j->to : j->from, &p);
}

/* The last step, with a proof of one chain's state on the other, once members
 * vouch for it there. */
static int carry_proof(struct vt_cli *cli, struct journey *j, int is_back)
{
    struct vt_tx_move p = {.act = is_back ? VT_MOVE_RETURN : VT_MOVE_CLAIM,
                           .chain = is_back ? j->to_id : j->from_id,
                           .number = j->number};
    SCOPED_BUF proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_JSON answer = NULL;
    struct vt_err err = VT_ERR_INIT;
    int is_vouched = 0;

    if (vt_cli_query(cli, "move.proof", &answer, ABOUT(j, is_back),
                     AS_NUMBER("number", j->number),
                     AS_BOOL("arrived", is_back)) != 0) {
        return cli->exit_code;
    }
    if (vt_json_get_u64(answer, "height", &p.height, &err) != VT_OK ||
        vt_json_get_hex(answer, "proof", &proof, &err) != VT_OK) {
        return vt_cli_bad_answer(cli, "move.proof", &err);
    }
    if (ask_flag(cli, j, !is_back, p.height, "vouched", &is_vouched) != 0) {
        return cli->exit_code;
    }
    p.proof = vt_buf_view(&proof);
    return is_vouched ? say(cli, is_back ? j->from : j->to, &p) : 0;
}

/* ---- until it is over ---------------------------------------------------- */

/* "arrived", "returned", or NULL while it is under way. */
static int look(struct vt_cli *cli, struct journey *j, const char **out)
{
    struct vt_json *rows = NULL;
    const struct vt_json *row;
    struct vt_err err = VT_ERR_INIT;
    int is_over = 0;
    int code = ask_flag(cli, j, 1, 0, "arrived", &is_over);

    *out = is_over ? "arrived" : NULL;
    if (code != 0 || is_over) {
        return code;
    }
    code = vt_cli_query(cli, "move.list", &rows, ABOUT(j, 0));
    row = row_of(rows, j->number);
    if (j->number < vt_json_u64_or(rows, "[0].number", 0)) {
        vt_json_free(rows);
        code = vt_cli_query(cli, "move.list", &rows, ABOUT(j, 0),
                            AS_NUMBER("before", j->number + 1),
                            AS_NUMBER("count", 1));
        row = row_of(vt_json_at(rows, "items"), j->number);
    }
    if (code == 0 && row == NULL) {
        code = vt_cli_fail(
            cli, VT_EXIT_FAILED, "not_found",
            "there is no transfer from %.40s to %.40s with number %" PRIu64,
            j->from, j->to, j->number);
    } else if (code == 0 &&
               (vt_json_get_bool(row, "returned", &is_over, &err) != VT_OK ||
                vt_json_get_u64(row, "until_ms", &j->until_ms, &err) !=
                    VT_OK)) {
        code = vt_cli_bad_answer(cli, "move.list", &err);
    }
    *out = is_over ? "returned" : NULL;
    vt_json_free(rows);
    return code;
}

/* One step further. What another one did meanwhile is no failure. */
static int step(struct vt_cli *cli, struct journey *j)
{
    int is_back = (uint64_t)vt_clock_wall_ms() > j->until_ms;
    int *has_asked = is_back ? &j->has_asked_to : &j->has_asked_from;
    int code;

    if (is_back && !*has_asked) { /* a block later than its time */
        *has_asked = 1;
        return show(cli, j, 1);
    }
    code = carry_proof(cli, j, is_back);
    if (code != 0 && strcmp(cli->code, "not_found") == 0 && !*has_asked) {
        *has_asked = 1; /* the node was started since */
        return show(cli, j, is_back);
    }
    return strcmp(cli->code, "move_over") == 0 ||
                   strcmp(cli->code, "move_late") == 0 ||
                   strcmp(cli->code, "move_early") == 0 ||
                   strcmp(cli->code, "bad_proof") == 0 ||
                   strcmp(cli->code, "not_found") == 0
               ? 0
               : code;
}

static void put_cargo(struct vt_json_maker *m, const struct cargo *cargo)
{
    if (cargo != NULL) {
        vt_json_put_text(m, "amount", cargo->amount);
        vt_json_put_hash(m, "asset", &cargo->asset.id);
        vt_cli_put_symbol(m, &cargo->asset);
    }
}

static int print_end(struct vt_cli *cli, const struct journey *j,
                     const char *end)
{
    const char *via = j->start != NULL ? j->from : NULL;
    struct vt_json_maker m;
    char template[128];

    vt_json_begin(&m);
    vt_json_put_list(
        &m,
        VT_JSON_LIST(AS_TEXT("chain", via != NULL ? j->start : j->from),
                     AS_TEXT("to_chain", j->to), IF_TEXT("via", via),
                     AS_NUMBER("number", j->number), AS_TEXT("state", end)));
    put_cargo(&m, j->cargo);
    (void)snprintf(template, sizeof template,
                   "{chain} -> {to_chain}, number {number}%s: {state}%s\n",
                   via != NULL ? " from {via}" : "",
                   j->cargo != NULL ? " ({amount} {symbol})" : "");
    return vt_cli_say(cli, vt_cli_made(cli, &m), template);
}

static void add_to_error(struct vt_cli *cli, const char *text)
{
    const size_t len = strlen(cli->message);

    (void)snprintf(cli->message + len, sizeof cli->message - len, ". %s", text);
}

/* The members that the error has already keep their meaning. */
static int add_details(struct vt_cli *cli, const struct journey *j,
                       int has_number)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_list(
        &m, VT_JSON_LIST(MEMBERS_OF(cli->details),
                         AS_NUMBER(has_number ? "number" : NULL, j->number)));
    put_cargo(&m, j->cargo);
    return vt_cli_report(cli, cli->exit_code, &m);
}

/* Whatever went wrong, only `move finish` brings the amount further. `number`
 * is how that command is told the transfer. */
static void advise_finishing(struct vt_cli *cli, const struct journey *j,
                             const char *number)
{
    const int can_arrive = strcmp(cli->code, "move_undeliverable") != 0;
    char text[512];

    (void)snprintf(
        text, sizeof text,
        "The amount%s%s%s%s has left the account on %s, so do not "
        "send it again; `vtchain move finish %s --chain %s "
        "--to-chain %s` %srefunds it after its deadline",
        j->cargo != NULL ? " of " : "",
        j->cargo != NULL ? j->cargo->amount : "", j->cargo != NULL ? " " : "",
        j->cargo != NULL ? j->cargo->asset.label : "", j->from, number, j->from,
        j->to, can_arrive ? "completes the transfer, or " : "");
    add_to_error(cli, text);
}

/* The advice of a step that timed out is about that step, and would mislead. */
static int fail_unfinished(struct vt_cli *cli, const struct journey *j)
{
    char cause[sizeof cli->message];
    char code[sizeof cli->code];
    char number[24];

    memcpy(cause, cli->message, sizeof cause);
    memcpy(code, cli->code, sizeof code);
    (void)snprintf(number, sizeof number, "%" PRIu64, j->number);
    if (strcmp(code, "time_over") == 0) {
        (void)vt_cli_fail(cli, VT_EXIT_FAILED, code,
                          "transfer %s is still pending, because a chain has "
                          "stalled or too few validators of the subchain have "
                          "attested it",
                          number);
    } else {
        (void)vt_cli_fail(cli, cli->exit_code, code,
                          "transfer %s was not completed: %.300s", number,
                          cause);
    }
    advise_finishing(cli, j, number);
    return add_details(cli, j, 1);
}

/* Whoever sends wants the amount to arrive, so a refund is a failure. */
static int fail_returned(struct vt_cli *cli, const struct journey *j)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_list(&m, VT_JSON_LIST(AS_TEXT("chain", j->from),
                                      AS_TEXT("to_chain", j->to),
                                      AS_NUMBER("number", j->number),
                                      AS_TEXT("state", "returned")));
    put_cargo(&m, j->cargo);
    return vt_cli_report(
        cli,
        vt_cli_fail(cli, VT_EXIT_FAILED, "returned",
                    "transfer %" PRIu64 " did not reach %.40s, and the amount "
                    "was returned to the sender on %.40s%s",
                    j->number, j->to, j->from,
                    j->start != NULL
                        ? ""
                        : "; send it again, perhaps with a longer --within"),
        &m);
}

static int finish(struct vt_cli *cli, struct journey *j, int must_arrive)
{
    uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    const char *end = NULL;
    int code = look(cli, j, &end);

    j->is_sent |= code == 0;
    while (code == 0 && end == NULL && vt_clock_mono_ns() < end_ns) {
        cli->code[0] = '\0';
        code = step(cli, j);
        vt_sleep_ms(LOOK_MS);
        if (code == 0) {
            code = look(cli, j, &end);
        }
    }
    if (code == 0 && end == NULL) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "time_over", "timed out");
    }
    if (code != 0 || end == NULL) {
        j->has_arrived = 0;
        return j->is_sent ? fail_unfinished(cli, j) : code;
    }
    if (must_arrive && strcmp(end, "returned") == 0) {
        return fail_returned(cli, j);
    }
    j->has_arrived = strcmp(end, "arrived") == 0;
    return j->is_midway && j->has_arrived ? 0 : print_end(cli, j, end);
}

static int vt_cmd_move_finish(struct vt_cli *cli)
{
    const char *text = vt_cli_arg(cli, 0);
    struct journey j;

    if (open_journey(cli, &j) != 0) {
        return cli->exit_code;
    }
    return vt_typed_u64(text, &j.number, NULL) == VT_OK
               ? finish(cli, &j, 0)
               : vt_cli_bad_input(cli,
                                  "'%.40s' is not a transfer number; see "
                                  "`vtchain move list`",
                                  text);
}

/* ---- move send ----------------------------------------------------------- */

/* Everybody can read the deadline of a later leg in the first one. */
static int is_own(const struct vt_json *row, const struct journey *j)
{
    struct vt_address sender;

    return j->sender == NULL ||
           (vt_address_parse(vt_json_text_or(row, "sender", ""), &sender,
                             NULL) == VT_OK &&
            vt_address_eq(&sender, j->sender));
}

/* The newest that is what was sent. */
static int pick_number(const struct vt_json *rows, struct journey *j)
{
    for (size_t i = vt_json_count(rows); i-- > 0;) {
        const struct vt_json *row = vt_json_item(rows, i);

        if (vt_json_u64_or(row, "until_ms", 0) == j->until_ms &&
            is_own(row, j)) {
            j->number = vt_json_u64_or(row, "number", 0);
            return 1;
        }
    }
    return 0;
}

static int find_number(struct vt_cli *cli, struct journey *j)
{
    SCOPED_JSON newest = NULL;
    SCOPED_JSON all = NULL;
    struct vt_json_maker m;
    int code = vt_cli_query(cli, "move.list", &newest, ABOUT(j, 0));
    int found = pick_number(newest, j);

    /* A late repeat may be behind the newest page. */
    if (code == 0 && !found) {
        vt_cli_params(j->from, &m);
        vt_json_put_hash(&m, "id", &j->to_id);
        code = vt_cli_call_all(cli, "move.list", &m, "", &all);
        found = pick_number(all, j);
    }
    return code != 0 || found
               ? code
               : vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                             "the transfer was sent, but the node does not "
                             "list it");
}

static int read_order(struct vt_cli *cli, struct vt_tx_move *p,
                      struct cargo *cargo)
{
    struct vt_tx_move first;

    *p = (struct vt_tx_move){.act = VT_MOVE_SEND};
    if (vt_cli_address(cli, vt_cli_arg(cli, 0), &p->to) != 0 ||
        vt_cli_asset_get(cli, vt_cli_text(cli, "asset"), &cargo->asset) != 0 ||
        vt_cli_amount(cli, vt_cli_arg(cli, 1), &cargo->asset, &p->amount) !=
            0) {
        return cli->exit_code;
    }
    p->asset = cargo->asset.id;
    vt_amount_format(p->amount, cargo->asset.decimals, cargo->amount);
    p->until_ms =
        vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_MOVE, &first)
            ? first.until_ms
            : (uint64_t)vt_clock_wall_ms() +
                  vt_cli_u64(cli, "within") / 1000000;
    return 0;
}

/* The default asset is not that of `tx send`, so the user may mean another. */
static int explain_refusal(struct vt_cli *cli, const struct journey *j)
{
    char text[256];

    if (strcmp(cli->code, "no_funds") != 0) {
        return cli->exit_code;
    }
    (void)snprintf(text, sizeof text,
                   "The transfer needs %s %s on %s; --asset chooses the asset",
                   j->cargo->amount, j->cargo->asset.label, j->from);
    add_to_error(cli, text);
    return add_details(cli, j, 0);
}

/* Each leg has the request id on its own chain, so a repeat sends none twice.
 */
static int send_leg(struct vt_cli *cli, const struct vt_move_leg *leg,
                    struct vt_tx_move p, struct journey *j)
{
    const struct vt_cli_send send = {.chain = leg->from,
                                     .kind = VT_TX_MOVE,
                                     .is_free = leg->is_free,
                                     .is_step = 1,
                                     .fate = &j->fate};

    j->from = leg->from;
    j->to = leg->to;
    j->until_ms = p.until_ms;
    if (vt_cli_chain_id(cli, j->from, &j->from_id) != 0 ||
        vt_cli_chain_id(cli, j->to, &j->to_id) != 0) {
        return cli->exit_code;
    }
    p.chain = j->to_id;
    p.asset = leg->asset;
    p.to = j->is_midway ? *j->sender : p.to;
    if (vt_cli_send_as(cli, send, &p) != 0) {
        return explain_refusal(cli, j);
    }
    if (vt_cli_flag(cli, "dry_run") || vt_cli_given(cli, "unsigned")) {
        return 0;
    }
    j->is_sent = 1;
    if (find_number(cli, j) != 0) {
        advise_finishing(cli, j, "NUMBER");
        add_to_error(cli, "`vtchain move list` shows the number");
        return add_details(cli, j, 0);
    }
    return finish(cli, j, 1);
}

/* Between the legs, the amount is in the sender's own account. */
static int find_sender(struct vt_cli *cli, const struct vt_move_legs *legs,
                       struct vt_address *out)
{
    const char *key = vt_cli_text(cli, "key");

    if (vt_cli_given(cli, "unsigned")) {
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
    add_to_error(cli, text);
}

/* Tells the user where the amount is after a route has failed at this leg. To
 * send it on would pay twice if a later leg can still run, and with a request
 * id an earlier command may have sent one. */
static void explain_stop(struct vt_cli *cli, const struct journey *j,
                         const struct vt_move_leg *leg)
{
    const int is_repeatable = vt_cli_has_request_id(cli);
    const int has_stayed = j->fate == VT_FATE_REFUSED ||
                           strcmp(cli->code, "returned") == 0 ||
                           (j->fate == VT_FATE_UNSENT && !is_repeatable);

    if (has_stayed) {
        if (j->start != NULL && strcmp(cli->code, "chain_closing") == 0) {
            add_to_error(cli, "The amount is now in your own account on the "
                              "parent");
        } else if (j->start != NULL) {
            advise_sending_on(cli, "The amount is now", leg);
        }
    } else if (is_repeatable) {
        add_to_error(cli, "To continue the route, run the same command again "
                          "with the same --request-id");
    } else if (j->is_midway) {
        advise_sending_on(cli, "Only if this transfer arrives, the amount is",
                          leg + 1);
    } else if (!j->is_sent) {
        add_to_error(cli, "This last transfer of the route may still arrive, "
                          "so do not send the amount again");
    }
}

static int vt_cmd_move_send(struct vt_cli *cli)
{
    const char *start = vt_cli_text(cli, "chain");
    struct vt_move_legs legs = {0};
    struct cargo cargo = {.amount = ""};
    struct vt_address sender;
    struct vt_tx_move first;
    struct vt_tx_move p;
    struct journey j;
    int code = open_journey(cli, &j);

    if (code != 0 || read_order(cli, &p, &cargo) != 0 ||
        vt_cli_move_legs(cli, j.from, j.to, &p.asset, &legs) != 0 ||
        (legs.count > 1 && find_sender(cli, &legs, &sender) != 0)) {
        return cli->exit_code;
    }
    /* Only the last leg can be a deposit, and a repeat must tell its outcome.
     */
    if (!vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_MOVE, &first) &&
        (vt_cli_move_check_recipient(cli, j.to, &p.to) != 0 ||
         vt_cli_move_check_open(cli, &legs) != 0 ||
         vt_cli_move_check_attesters(cli, &legs.at[legs.count - 1]) != 0)) {
        return cli->exit_code;
    }
    if (legs.count > 1 && vt_cli_flag(cli, "dry_run")) {
        vt_cli_note(cli,
                    "this is the first of %zu transactions; it sends to your "
                    "own account on %s",
                    legs.count, legs.at[0].to);
    }
    for (size_t i = 0; i < legs.count && (i == 0 || j.has_arrived); i++) {
        j = (struct journey){.cargo = &cargo,
                             .start = i > 0 ? start : NULL,
                             .sender = legs.count > 1 ? &sender : NULL,
                             .is_midway = i + 1 < legs.count};
        code = send_leg(cli, &legs.at[i], p, &j);
        if (code != 0 && legs.at[i].is_free &&
            strcmp(cli->code, "fee_too_low") == 0) {
            add_to_error(cli,
                         "It was sent without a fee, which needs the whole "
                         "amount in the account and an unused free send");
        }
        if (code != 0 && legs.count > 1) {
            explain_stop(cli, &j, &legs.at[i]);
        }
    }
    return code;
}

/* ---- move list ----------------------------------------------------------- */

static int vt_cmd_move_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"NUMBER", "number", 1},
                                               {"SENDER", "sender", 0},
                                               {"TO", "to", 0},
                                               {"AMOUNT", "amount", 1},
                                               {"ASSET", "symbol", 0},
                                               {"RETURNED", "returned", 0},
                                               {"UNTIL (MS)", "until_ms", 1}};
    struct journey j;
    struct vt_json_maker m;
    int code = open_journey(cli, &j);

    if (code != 0) {
        return code;
    }
    vt_cli_chain_params(cli, &m);
    vt_json_put_hash(&m, "id", &j.to_id);
    return vt_cli_show_list(cli, "move.list", &m, VT_COLUMNS(columns),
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
         "asset labelled SYMBOL@CHAIN. From rule version 3, the way between "
         "two "
         "subchains leads through your own account on their parent. "
         "Sending it back burns that asset and "
         "unlocks the original. The subchain's validators attest each "
         "transfer. A transfer that times out is refunded, and the command "
         "then fails. The node must run both chains, and the subchain must be "
         "registered (`chain create`).",
     .args = {ARG("TO", "recipient's address on the destination chain"),
              ARG("AMOUNT", "in whole units, such as 12.5")},
     .options = {TX_OPTIONS, TO_CHAIN,
                 TEXT("asset", "BVC", "ASSET", VT_COMPLETE_NONE,
                      "a label such as BVC or GLD@gold, an id, or "
                      "ISSUER/SYMBOL"),
                 DURATION("within", "1h", "1s..720h",
                          "time after which the transfer is refunded")},
     .example =
         "vtchain move send " EXAMPLE_ADDRESS " 5 --to-chain gold --key alice",
     .run = vt_cmd_move_send,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "move finish",
     .summary = "complete a pending cross-chain transfer, or refund it after "
                "its timeout",
     .details = "Any account can do this. The remaining steps cost no fee.",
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
