/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_exit_claim.c - exit claim and exit award: payments from a closed
 * subchain.
 */
#include "cli/commands.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx_warnings.h"
#include "modules/bank/schema.h"
#include "modules/moves/cli/exit_source.h"
#include "modules/moves/moves.h"

#include <inttypes.h>
#include <string.h>

struct claimer {
    struct vt_exit_info info;
    struct vt_tx_exit terms; /* all but the asset, the entry and the proof */
    struct vt_json_maker rows;
    char rival[128]; /* who was paid before, in place of an award's recipient */
    uint32_t held;   /* the first refusal that can end, or 0 */
};

static int read_proofs(struct vt_cli *cli, const struct claimer *c,
                       struct vt_json **out)
{
    const char *path = vt_cli_text(cli, "proofs");
    SCOPED_BUF text = VT_BUF_INIT(VT_EXIT_FILE_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_hash root;
    int error;

    if (path[0] == '\0') {
        return vt_cli_exit_gather(cli, &c->info, &c->terms.owner, 1, out);
    }
    error = vt_file_read(path, &text);
    if (error != 0) {
        return vt_cli_bad_input(cli, "%s: %s", path, strerror(error));
    }
    if (vt_json_parse(vt_buf_view(&text), VT_EXIT_FILE_MAX, out, &err) !=
            VT_OK ||
        vt_json_get_hash(*out, "root", &root, &err) != VT_OK) {
        return vt_cli_bad_input(
            cli, "%s is not a file of `vtchain exit save`: %s", path, err.text);
    }
    return vt_hash_eq(&root, &c->info.root)
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "outdated_proofs",
                             "%s has proofs for block %" PRIu64
                             ", but the exit root of %.40s is block %" PRIu64
                             "; get them from a node or with --archive",
                             path, vt_json_u64_or(*out, "height", 0),
                             c->info.name, c->info.height);
}

static int send_step(struct vt_cli *cli, uint16_t kind, const void *payload,
                     int is_free)
{
    const struct vt_cli_send send = {
        .kind = kind, .is_free = is_free, .is_step = 1, .is_follow_up = 1};

    return vt_cli_send_as(cli, send, payload);
}

/* The subchain's name for an asset may mislead, so the parent is asked. Gives
 * NULL for a deposit, which has the parent's label already. */
static struct vt_json *find_asset(struct vt_cli *cli, const struct claimer *c,
                                  const struct vt_json *claim)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_json *asset = NULL;
    struct vt_hash there;
    struct vt_hash here;

    if (vt_json_at(claim, "symbol") == NULL &&
        vt_json_get_hash(claim, "asset", &there, &err) == VT_OK) {
        here = there;
        if (vt_json_bool_or(claim, "issued", 0)) {
            vt_moved_asset(&c->info.id, &there, &here);
        }
        (void)vt_cli_query(cli, "asset.get", &asset, AS_HASH("asset", &here));
    }
    return asset;
}

/* What somebody else has claimed meanwhile is no failure. `paid_to` is NULL if
 * the ledger has no record of a recipient. */
static int put_row(struct vt_cli *cli, struct claimer *c, const char *kind,
                   const struct vt_json *claim, const char *state,
                   const char *paid_to)
{
    SCOPED_JSON asset = NULL;

    if (strcmp(cli->code, "move_over") == 0) {
        state = "paid_before";
        vt_cli_forget_error(cli);
    }
    if (cli->exit_code != 0) {
        return cli->exit_code;
    }
    asset = find_asset(cli, c, claim);
    vt_json_put_object(
        &c->rows, NULL, AS_TEXT("kind", kind),
        AS_TEXT("amount", vt_json_text_or(claim, "amount", "")),
        AS_TEXT("symbol",
                vt_json_label(asset != NULL ? asset : claim, "symbol")),
        AS_TEXT("state", state), IF_TEXT("paid_to", paid_to));
    return cli->exit_code;
}

/* The step of the exit for a withdrawal that its recipient cannot get. */
static struct vt_tx_exit redirect(const struct claimer *c, enum vt_exit_act act,
                                  const struct vt_json *claim,
                                  const struct vt_tx_exit *proofs)
{
    return (struct vt_tx_exit){.act = act,
                               .chain = c->info.id,
                               .number = vt_json_u64_or(claim, "number", 0),
                               .proof = proofs->proof,
                               .key_proof = proofs->key_proof,
                               .to = c->terms.to};
}

/* A return is for good, so the recipient's claim must not cause one while it
 * could still get the withdrawal. It keeps the failure of that claim. */
static int may_return(struct vt_cli *cli, const struct claimer *c,
                      const struct vt_json *claim)
{
    struct vt_json *details = vt_json_hold(cli->details);
    const int exit_code = cli->exit_code;
    char message[sizeof cli->message];
    char code[sizeof cli->code];
    struct vt_address sender;
    enum vt_cli_recipient verdict;
    int is_returnable;

    memcpy(message, cli->message, sizeof message);
    memcpy(code, cli->code, sizeof code);
    vt_cli_forget_error(cli);
    verdict = vt_cli_judge_recipient(cli, vt_cli_chain(cli), &c->terms.owner);
    is_returnable =
        (vt_read_account(vt_json_text_or(claim, "sender", ""), &sender, NULL) ==
             VT_OK &&
         vt_address_eq(&sender, &c->terms.owner)) ||
        (verdict != VT_RECIPIENT_GOOD && verdict != VT_RECIPIENT_CONTRACT);
    (void)vt_cli_fail(cli, exit_code, code, "%s", message);
    cli->details = details;
    return is_returnable;
}

static int settle_move(struct vt_cli *cli, struct claimer *c, const char *kind,
                       const struct vt_json *claim,
                       const struct vt_tx_exit *proofs)
{
    const struct vt_tx_exit back =
        redirect(c, VT_EXIT_RETURN_MOVE, claim, proofs);
    const struct vt_tx_move p = {
        .act = strcmp(kind, "deposit") == 0 ? VT_MOVE_RETURN : VT_MOVE_CLAIM,
        .chain = c->info.id,
        .height = c->info.height,
        .number = back.number,
        .proof = back.proof};

    if (send_step(cli, VT_TX_MOVE, &p, 1) != 0 &&
        strcmp(cli->code, "exit_key_unproven") == 0 &&
        may_return(cli, c, claim)) {
        vt_cli_forget_error(cli);
        (void)send_step(cli, VT_TX_EXIT, &back, 1);
    }
    return put_row(cli, c, kind, claim, "paid", NULL);
}

/* A withdrawal that somebody can receive needs no award, and is claimed. */
static int award_move(struct vt_cli *cli, struct claimer *c,
                      const struct vt_json *claim,
                      const struct vt_tx_exit *proofs)
{
    const struct vt_tx_exit p = redirect(c, VT_EXIT_AWARD_MOVE, claim, proofs);
    SCOPED_JSON status = NULL;

    if (send_step(cli, VT_TX_EXIT, &p, 0) == 0) {
        (void)vt_cli_query(cli, "move.get", &status, AS_HASH("id", &p.chain),
                           AS_NUMBER("number", p.number));
    } else if (strcmp(cli->code, "exit_has_key") == 0) {
        vt_cli_forget_error(cli);
        return settle_move(cli, c, "withdrawal", claim, proofs);
    }
    return put_row(cli, c, "withdrawal", claim,
                   status != NULL && vt_json_bool_or(status, "arrived", 0)
                       ? "paid"
                       : "pending",
                   NULL);
}

static int settle_entry(struct vt_cli *cli, struct claimer *c, const char *kind,
                        const struct vt_json *claim, const struct vt_tx_exit *p)
{
    SCOPED_JSON payout = NULL;
    const char *state = "paid";
    const char *paid_to;
    struct vt_address to;

    if (send_step(cli, VT_TX_EXIT, p, p->act == VT_EXIT_CLAIM) != 0) {
        if (strcmp(cli->code, "exit_paid") != 0) {
            return cli->exit_code;
        }
        vt_cli_forget_error(cli);
        state = "paid_before";
    }
    (void)vt_cli_look_up(
        cli, "moves.payout", &payout, AS_HASH("subchain", &p->chain),
        AS_HASH("entry", &p->entry), AS_ADDRESS("owner", &p->owner),
        AS_HASH("asset", &p->asset));
    paid_to = vt_json_text_or(payout, "to", NULL);
    if (p->act == VT_EXIT_AWARD && paid_to != NULL &&
        vt_read_account(paid_to, &to, NULL) == VT_OK &&
        !vt_address_eq(&to, &p->to)) {
        (void)snprintf(c->rival, sizeof c->rival, "%s", paid_to);
    }
    return put_row(cli, c, kind, claim, payout != NULL ? state : "pending",
                   paid_to);
}

static int settle(struct vt_cli *cli, struct claimer *c,
                  const struct vt_json *claim)
{
    const char *kind = vt_json_text_or(claim, "kind", "");
    const int is_move = vt_json_at(claim, "number") != NULL;
    SCOPED_BUF proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_BUF key = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_BUF holder = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_tx_exit p = c->terms;

    if (vt_json_get_hex(claim, "proof", &proof, &err) != VT_OK ||
        (vt_json_at(claim, "holder_proof") != NULL &&
         vt_json_get_hex(claim, "holder_proof", &holder, &err) != VT_OK) ||
        (vt_json_at(claim, "key_proof") != NULL &&
         vt_json_get_hex(claim, "key_proof", &key, &err) != VT_OK) ||
        (!is_move &&
         (vt_json_get_hash(claim, "entry", &p.entry, &err) != VT_OK ||
          vt_json_get_hash(claim, "asset", &p.asset, &err) != VT_OK))) {
        return vt_cli_bad_input(cli, "a proof is damaged: %s", err.text);
    }
    p.proof = vt_buf_view(&proof);
    p.holder_proof = vt_buf_view(&holder);
    p.key_proof = vt_buf_view(&key);
    if (is_move) {
        return p.act == VT_EXIT_AWARD && strcmp(kind, "withdrawal") == 0
                   ? award_move(cli, c, claim, &p)
                   : settle_move(cli, c, kind, claim, &p);
    }
    return settle_entry(cli, c, kind, claim, &p);
}

/* The controls of one asset, or the keys of a withdrawal, must not keep
 * an account from its other funds. */
static int pass_over_held(struct vt_cli *cli, struct claimer *c, int code)
{
    static const uint32_t refusals[] = {
        VT_TX_SENDER_FROZEN,    VT_TX_RECIPIENT_NOT_ALLOWED,
        VT_TX_TRANSFERS_PAUSED, VT_TX_EXIT_FROZEN,
        VT_TX_CONTROLS_MISSING, VT_TX_EXIT_OTHER_KEY,
        VT_TX_EXIT_KEY_UNPROVEN};

    for (size_t i = 0; code != 0 && i < sizeof refusals / sizeof *refusals;
         i++) {
        if (strcmp(cli->code, vt_tx_code_name(refusals[i])) == 0) {
            c->held = c->held == 0 ? refusals[i] : c->held;
            vt_cli_forget_error(cli);
            return 0;
        }
    }
    return code;
}

static int settle_all(struct vt_cli *cli, struct claimer *c,
                      const struct vt_json *file)
{
    const struct vt_json *claims = NULL;
    SCOPED_JSON deposits = NULL;
    int code = vt_cli_exit_deposits(cli, &c->info, &deposits);

    VT_JSON_FOR (row, deposits) {
        if (code == 0 && vt_cli_exit_is_open_deposit(row, &c->terms.owner) &&
            vt_json_u64_or(row, "number", 0) >= c->info.later_from) {
            code = settle_move(cli, c, "deposit", row, &c->terms);
        }
    }
    VT_JSON_FOR (account, vt_json_at(file, "accounts")) {
        struct vt_address address;

        if (vt_read_account(vt_json_text_or(account, "address", ""), &address,
                            NULL) == VT_OK &&
            vt_address_eq(&address, &c->terms.owner)) {
            claims = vt_json_at(account, "claims");
        }
    }
    VT_JSON_FOR (claim, claims) {
        code = code != 0 ? code : pass_over_held(cli, c, settle(cli, c, claim));
    }
    if (code == 0 && c->held != 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, vt_tx_code_name(c->held),
                           "some funds stay locked, and the others were "
                           "claimed: %s",
                           vt_tx_code_text(c->held));
    }
    if (code == 0 && c->rival[0] != '\0') {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "exit_paid",
                           "funds of %.100s were already paid to %s, so %.100s "
                           "cannot get those; your vote counts for any others",
                           vt_cli_arg(cli, 1), c->rival, vt_cli_arg(cli, 2));
    }
    return code != 0 || claims != NULL
               ? code
               : vt_cli_bad_input(cli,
                                  "%s has no proofs for %.100s; name that "
                                  "account in `vtchain exit save`",
                                  vt_cli_text(cli, "proofs"),
                                  vt_cli_arg(cli, 1));
}

static int claim_account(struct vt_cli *cli, struct claimer *c)
{
    static const struct vt_column columns[] = {{"KIND", "kind", 0},
                                               {"AMOUNT", "amount", 1},
                                               {"ASSET", "symbol", 0},
                                               {"STATE", "state", 0},
                                               {"PAID TO", "paid_to", 0}};
    SCOPED_JSON file = NULL;

    if (vt_cli_flag(cli, "dry_run") || vt_cli_given(cli, "nonce")) {
        return vt_cli_usage(cli, "this command sends several transactions, so "
                                 "--dry-run and --nonce do not apply");
    }
    if (vt_cli_key_or_address(cli, vt_cli_arg(cli, 1), &c->terms.owner) != 0 ||
        vt_cli_exit_info(cli, &c->info) != 0) {
        return cli->exit_code;
    }
    if (!vt_json_text_is(c->info.json, "phase", "closed")) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "exit_early",
                           "%.40s is not closed; see `vtchain exit show`, and "
                           "`vtchain exit request` if it has stopped",
                           c->info.name);
    }
    c->terms.chain = c->info.id;
    if (read_proofs(cli, c, &file) != 0) {
        return cli->exit_code;
    }
    vt_json_begin_array(&c->rows);
    return vt_cli_show_rows(cli, settle_all(cli, c, file), &c->rows,
                            VT_COLUMNS(columns),
                            "this account has nothing to claim");
}

static int vt_cmd_exit_claim(struct vt_cli *cli)
{
    struct claimer c = {.terms.act = VT_EXIT_CLAIM};
    const int code = claim_account(cli, &c);

    vt_json_free(c.info.json);
    return code;
}

static int vt_cmd_exit_award(struct vt_cli *cli)
{
    struct claimer c = {.terms.act = VT_EXIT_AWARD};
    int code = vt_cli_key_or_address(cli, vt_cli_arg(cli, 2), &c.terms.to);

    code = code != 0 ? code : claim_account(cli, &c);
    vt_json_free(c.info.json);
    return code;
}

#define PROOFS                                                                 \
    PATH("proofs", "FILE", VT_COMPLETE_FILE, "a file from `exit save`")

const struct vt_cli_command vt_cli_exit_claim_commands[] = {
    {.path = "exit claim",
     .summary = "pay an account all that it had on a closed subchain",
     .details = "This covers balances, holds and unfinished transfers. Any key "
                "may sign, and needs no funds. Without --proofs, --archive or "
                "--data, the "
                "node must still run the subchain.",
     .args = {EXIT_SUBCHAIN,
              ARG("ACCOUNT", "an address, or the name of a key")},
     .options = {TX_OPTIONS, PROOFS, EXIT_SOURCES},
     .example = "vtchain exit claim gold bob --proofs bob.exit --key bob",
     .run = vt_cmd_exit_claim,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit award",
     .summary = "vote as a governor on who gets the funds of a keyless account",
     .details = "A contract on a closed subchain cannot claim, and neither can "
                "a key of a scheme that the parent lacks. Its funds are "
                "paid once enough governors of the parent name one recipient.",
     .args = {EXIT_SUBCHAIN, ARG("ACCOUNT", "the keyless address"),
              ARG("TO", "the recipient on the parent")},
     .options = {TX_OPTIONS, PROOFS, EXIT_SOURCES},
     .example = "vtchain exit award gold " EXAMPLE_ADDRESS " bob --key alice",
     .run = vt_cmd_exit_award,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
