/* SPDX-License-Identifier: Apache-2.0
 *
 * journey.c - see journey.h.
 */
#include "modules/moves/cli/journey.h"

#include "base/bytes.h"
#include "cli/acting.h"
#include "cli/commands.h"
#include "cli/multisig/multisig.h"
#include "cli/node.h"
#include "cli/table.h"
#include "cli/tx_warnings.h"
#include "ledger/state.h"
#include "modules/moves/cli/legs.h"
#include "modules/moves/moves.h"
#include "net/loop.h"

#include <inttypes.h>
#include <string.h>

#define LOOK_MS 100u
#define ASK_AGAIN_NS UINT64_C(2000000000)

/* ---- asking -------------------------------------------------------------- */

int vt_journey_open(struct vt_cli *cli, struct vt_journey *j)
{
    *j = (struct vt_journey){.from = vt_cli_text(cli, "chain"),
                             .to = vt_cli_text(cli, "to_chain")};
    return vt_cli_chain_id(cli, j->from, &j->from_id) != 0
               ? cli->exit_code
               : vt_cli_chain_id(cli, j->to, &j->to_id);
}

static int ask_flag(struct vt_cli *cli, const struct vt_journey *j,
                    int is_there, uint64_t height, const char *flag, int *out)
{
    SCOPED_JSON answer = NULL;
    struct vt_err err = VT_ERR_INIT;
    const int code = vt_cli_query(
        cli, "move.get", &answer, JOURNEY_ABOUT(j, is_there),
        AS_NUMBER("number", j->number), AS_NUMBER("height", height));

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

static int ask_next_number(struct vt_cli *cli, const struct vt_journey *j,
                           uint64_t *out)
{
    SCOPED_JSON answer = NULL;
    const int code = vt_cli_query(cli, "move.get", &answer, JOURNEY_ABOUT(j, 0),
                                  AS_NUMBER("number", 0));

    *out = vt_json_u64_or(answer, "next_outgoing", 0);
    return code;
}

/* The second look at the source tells a rollback from another sender's transfer
 * that has left and arrived between the questions. */
int vt_journey_is_number_used(struct vt_cli *cli, struct vt_journey *j,
                              int *out)
{
    uint64_t next = 0;

    *out = 0;
    if (ask_next_number(cli, j, &j->number) != 0 ||
        ask_flag(cli, j, 1, 0, "arrived", out) != 0 ||
        (*out && ask_next_number(cli, j, &next) != 0)) {
        return cli->exit_code;
    }
    *out = *out && next == j->number;
    return 0;
}

/* ---- the recipient's key ------------------------------------------------- */

/* Only its proof shows which key a transfer names, if any. */
static int read_needed_key(const struct vt_journey *j, struct vt_view proof,
                           struct vt_address *account, struct vt_address *out)
{
    struct vt_keyed_move keyed;
    struct vt_moved moved;
    struct vt_view value;
    struct vt_hash entry;
    struct vt_hash root;
    int is_present = 0;

    vt_keyed_move_key(&j->to_id, j->number, &entry);
    if (vt_state_proof_root(proof, &root) != VT_OK ||
        vt_state_check_proof(&root, VT_LEDGER_LOG, &entry, proof, &is_present,
                             &value) != VT_OK ||
        !is_present || vt_keyed_move_decode(value, &keyed) != VT_OK ||
        vt_moved_decode(keyed.transfer, &moved) != VT_OK) {
        return 0;
    }
    *account = moved.to;
    *out = keyed.key;
    return 1;
}

static int check_key(struct vt_cli *cli, struct vt_journey *j,
                     struct vt_view proof)
{
    char advice[VT_KEY_ADVICE_SIZE];
    struct vt_address account;
    struct vt_address needed;
    struct vt_address there;

    if (!read_needed_key(j, proof, &account, &needed) ||
        vt_cli_owner_key(cli, j->to, &account, &there) != 0) {
        vt_cli_forget_error(cli);
        return 0;
    }
    if (!vt_address_eq(&needed, &there)) {
        j->is_taken_over = !vt_address_eq(&account, &there);
        vt_cli_key_advice(cli, j->from, j->to, &account, &there, advice);
        return vt_cli_fail(cli, VT_EXIT_FAILED, "other_key",
                           "the recipient has another key on %s than it had on "
                           "%s when the transfer was sent%s",
                           j->to, j->from, advice);
    }
    return 0;
}

int vt_journey_check_key(struct vt_cli *cli, struct vt_journey *j)
{
    SCOPED_BUF proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_JSON answer = NULL;

    if (vt_cli_query(cli, "move.proof", &answer, JOURNEY_ABOUT(j, 0),
                     AS_NUMBER("number", j->number)) != 0 ||
        vt_json_get_hex(answer, "proof", &proof, NULL) != VT_OK) {
        vt_cli_forget_error(cli);
        return 0;
    }
    return check_key(cli, j, vt_buf_view(&proof));
}

/* ---- saying -------------------------------------------------------------- */

int vt_journey_send(struct vt_cli *cli, struct vt_cli_send send,
                    const void *record)
{
    const char *name = vt_cli_text(cli, "key");
    struct vt_cli_key key;
    struct vt_address owner;
    int code;

    if (!send.is_free || vt_cli_account_exists(cli, name)) {
        return vt_cli_send_as(cli, send, record);
    }
    code = vt_cli_key_open(cli, name, 0, &key);
    if (code == 0 && !vt_address_eq(&key.account, &key.file->address)) {
        code = vt_cli_owner_key(cli, send.chain, &key.account, &owner);
        if (code == 0 && !vt_address_eq(&owner, &key.file->address)) {
            key.account = key.file->address;
        }
    }
    send.key = &key;
    code = code != 0 ? code : vt_cli_send_as(cli, send, record);
    vt_cli_key_free(&key);
    return code;
}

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

    return vt_journey_send(cli, send, p);
}

/* Members vouch for a state that somebody asked to show. The fee is that of any
 * transaction. */
static int show(struct vt_cli *cli, const struct vt_journey *j, int is_there)
{
    const struct vt_tx_move p = {.act = VT_MOVE_SHOW,
                                 .chain = is_there ? j->from_id : j->to_id};

    return say(cli, is_there ? j->to : j->from, &p);
}

/* The last step, with a proof of one chain's state on the other, once members
 * vouch for it there. */
static int carry_proof(struct vt_cli *cli, struct vt_journey *j, int is_back)
{
    struct vt_tx_move p = {.act = is_back ? VT_MOVE_RETURN : VT_MOVE_CLAIM,
                           .chain = is_back ? j->to_id : j->from_id,
                           .number = j->number};
    SCOPED_BUF proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_JSON answer = NULL;
    struct vt_err err = VT_ERR_INIT;
    int is_vouched = 0;

    if (vt_cli_query(cli, "move.proof", &answer, JOURNEY_ABOUT(j, is_back),
                     AS_NUMBER("number", j->number),
                     AS_BOOL("arrived", is_back)) != 0) {
        return cli->exit_code;
    }
    if (vt_json_get_u64(answer, "height", &p.height, &err) != VT_OK ||
        vt_json_get_hex(answer, "proof", &proof, &err) != VT_OK) {
        return vt_cli_bad_answer(cli, "move.proof", &err);
    }
    p.proof = vt_buf_view(&proof);
    if ((!is_back && check_key(cli, j, p.proof) != 0) ||
        ask_flag(cli, j, !is_back, p.height, "vouched", &is_vouched) != 0) {
        return cli->exit_code;
    }
    return is_vouched ? say(cli, is_back ? j->from : j->to, &p) : 0;
}

/* ---- until it is over ---------------------------------------------------- */

/* "arrived", "returned", or NULL while it is under way. */
static int look(struct vt_cli *cli, struct vt_journey *j, const char **out)
{
    struct vt_json *rows = NULL;
    const struct vt_json *row;
    struct vt_err err = VT_ERR_INIT;
    int is_over = 0;
    uint64_t next = 0;
    int code = ask_flag(cli, j, 1, 0, "arrived", &is_over);

    *out = is_over ? "arrived" : NULL;
    if (code != 0 || is_over) {
        return code;
    }
    code = vt_cli_query(cli, "move.list", &rows, JOURNEY_ABOUT(j, 0));
    row = row_of(rows, j->number);
    if (code == 0 && row == NULL) {
        code = ask_next_number(cli, j, &next);
    }
    if (code == 0 && j->number < next) {
        vt_json_free(rows);
        code = vt_cli_query(cli, "move.list", &rows, JOURNEY_ABOUT(j, 0),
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

/* One step further. What another one did meanwhile is no failure, and neither
 * is a state that is older than the transfer or than its asset's controls. */
static int step(struct vt_cli *cli, struct vt_journey *j)
{
    int is_back = (uint64_t)vt_clock_wall_ms() > j->until_ms;
    int *has_asked = is_back ? &j->has_asked_to : &j->has_asked_from;
    int code = 0;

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
                   strcmp(cli->code, "not_vouched") == 0 ||
                   strcmp(cli->code, "controls_missing") == 0 ||
                   strcmp(cli->code, "not_found") == 0
               ? 0
               : code;
}

/* Whether only this key's help has failed, which the validators do not need. */
static int can_wait(const struct vt_cli *cli, const struct vt_journey *j)
{
    static const char *const codes[] = {"not_signer", "bad_scheme",
                                        "no_fee_funds", "may_not_transact"};

    for (size_t i = 0; j->is_relayed && i < sizeof codes / sizeof *codes; i++) {
        if (strcmp(cli->code, codes[i]) == 0) {
            return 1;
        }
    }
    return 0;
}

/* The node keeps few states, so transfers to other chains may have displaced
 * the one that was attested for this transfer. Asking costs a fee, and a key
 * that cannot pay it may still succeed by waiting. */
static void ask_again(struct vt_cli *cli, struct vt_journey *j)
{
    if (j->has_asked_from || j->has_asked_to) {
        return;
    }
    j->has_asked_from = 1;
    if (show(cli, j, 0) != 0) {
        vt_cli_note(cli, "a new attestation could not be requested on %s: %s",
                    j->from, cli->message);
        vt_cli_forget_error(cli);
    }
}

static void put_cargo(struct vt_json_maker *m, const struct vt_cargo *cargo)
{
    if (cargo != NULL) {
        vt_json_put_text(m, "amount", cargo->amount);
        vt_json_put_hash(m, "asset", &cargo->asset.id);
        vt_cli_put_symbol(m, &cargo->asset);
    }
}

static int print_end(struct vt_cli *cli, const struct vt_journey *j,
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

void vt_journey_advise(struct vt_cli *cli, const char *text)
{
    const size_t len = strlen(cli->message);

    (void)snprintf(cli->message + len, sizeof cli->message - len, ". %s", text);
}

/* The members that the error has already keep their meaning. */
int vt_journey_add_details(struct vt_cli *cli, const struct vt_journey *j,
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

/* `number` is how `move finish` is told the transfer. */
void vt_journey_advise_finishing(struct vt_cli *cli, const struct vt_journey *j,
                                 const char *number)
{
    const int can_arrive =
        !j->is_taken_over && strcmp(cli->code, "move_undeliverable") != 0;
    const int needs_other_key = strcmp(cli->code, "not_signer") == 0 ||
                                strcmp(cli->code, "bad_scheme") == 0;
    char text[640];

    (void)snprintf(
        text, sizeof text,
        "The amount%s%s%s%s has left the account on %s, so do not "
        "send it again; `vtchain move finish %s --chain %s "
        "--to-chain %s` %s%srefunds it after its deadline%s",
        j->cargo != NULL ? " of " : "",
        j->cargo != NULL ? j->cargo->amount : "", j->cargo != NULL ? " " : "",
        j->cargo != NULL ? j->cargo->asset.label : "", j->from, number, j->from,
        j->to, needs_other_key ? "with another account's key " : "",
        can_arrive ? "completes the transfer, or " : "",
        j->is_relayed ? ". The validators also do that by themselves" : "");
    vt_journey_advise(cli, text);
}

void vt_journey_advise_exit(struct vt_cli *cli, const struct vt_journey *j)
{
    const char *parent = strcmp(j->closed, j->to) == 0 ? j->from : j->to;
    char text[512];

    (void)snprintf(text, sizeof text,
                   "The subchain is closed; `vtchain exit claim %s ACCOUNT "
                   "--chain %s` pays out what its parent has locked for a "
                   "pending transfer",
                   j->closed, parent);
    vt_journey_advise(cli, text);
}

/* The advice of a step that timed out is about that step, and would mislead. */
static int fail_unfinished(struct vt_cli *cli, const struct vt_journey *j)
{
    char cause[sizeof cli->message];
    char code[sizeof cli->code];
    char number[24];

    memcpy(cause, cli->message, sizeof cause);
    memcpy(code, cli->code, sizeof code);
    (void)snprintf(number, sizeof number, "%" PRIu64, j->number);
    if (strcmp(code, "time_over") == 0) {
        (void)vt_cli_fail(
            cli, j->closed != NULL ? VT_EXIT_FAILED : VT_EXIT_PENDING, code,
            "transfer %s is still pending, because a chain has "
            "stalled or too few validators of the subchain have "
            "attested it",
            number);
    } else {
        (void)vt_cli_fail(cli, cli->exit_code, code,
                          "transfer %s was not completed: %.600s", number,
                          cause);
    }
    if (j->closed != NULL) {
        vt_journey_advise_exit(cli, j);
    } else {
        vt_journey_advise_finishing(cli, j, number);
    }
    return vt_journey_add_details(cli, j, 1);
}

/* Whoever sends wants the amount to arrive, so a refund is a failure. */
static int fail_returned(struct vt_cli *cli, const struct vt_journey *j)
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

int vt_journey_finish(struct vt_cli *cli, struct vt_journey *j, int must_arrive)
{
    uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    const uint64_t ask_ns = vt_clock_mono_ns() + ASK_AGAIN_NS;
    const char *end = NULL;
    int code = look(cli, j, &end);

    j->is_sent |= code == 0;
    while (code == 0 && end == NULL && vt_clock_mono_ns() < end_ns) {
        vt_cli_forget_error(cli);
        if (j->cargo == NULL && vt_clock_mono_ns() >= ask_ns) {
            ask_again(cli, j);
        }
        code = step(cli, j);
        vt_sleep_ms(LOOK_MS);
        if (code == 0 || can_wait(cli, j)) {
            vt_cli_forget_error(cli);
            code = look(cli, j, &end);
        }
    }
    if (code == 0 && end == NULL) {
        code = vt_cli_time_over(cli, "timed out");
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
