/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_exit.c - chain archive and the exit commands: closing a subchain, and
 * getting its holders' funds back on the parent.
 */
#include "cli/commands.h"
#include "cli/send.h"
#include "cli/table.h"
#include "modules/moves/cli/exit_source.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"

#include <inttypes.h>
#include <string.h>

#define FILE_MAX ((size_t)256 << 20)
#define FOLLOW_MS 1000u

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

static void print_exit(const struct vt_json *exit)
{
    static const struct vt_column columns[] = {{"ASSET", "symbol", 0},
                                               {"LOCKED", "locked", 1},
                                               {"CLAIMED", "claimed", 1},
                                               {"LEFT", "left", 1}};

    vt_json_show(exit, phase_template(exit));
    if (vt_json_u64_or(exit, "diverged_at", 0) != 0) {
        vt_json_show(exit, "Its recovery at block {diverged_at} dropped "
                           "attested blocks, so transfers have stopped.\n");
    }
    vt_json_show(exit, vt_json_u64_or(exit, "root_height", 0) == 0
                           ? "No state of it is attested.\n"
                           : "Its highest attested block is {root_height}, of "
                             "{root_time_ms:date}.\n");
    (void)vt_table_array(vt_json_at(exit, "escrow"), VT_COLUMNS(columns),
                         "Nothing is locked for it.", stdout);
    VT_JSON_FOR (asset, vt_json_at(exit, "issued")) {
        vt_json_show(asset, "{supply} {symbol} have come from it.\n");
    }
}

static int vt_cmd_exit_show(struct vt_cli *cli)
{
    struct vt_exit_info info;
    const int code = vt_cli_exit_info(cli, &info);

    if (code != 0) {
        vt_json_free(info.json);
        return code;
    }
    return vt_cli_show(cli, info.json, print_exit);
}

/* ---- closing ------------------------------------------------------------- */

/* It writes to stderr, also with --json, and never fails the command, because
 * a node of an older release does not know the method. */
static void tell_funds(struct vt_cli *cli, int is_sent)
{
    SCOPED_BUF text = VT_BUF_INIT(1u << 20);
    SCOPED_JSON exit = NULL;
    int has_exit;

    (void)vt_cli_query(cli, "exit.get", &exit,
                       AS_TEXT("name", vt_cli_arg(cli, 0)));
    vt_cli_forget_error(cli);
    has_exit = exit != NULL && vt_json_bool_or(exit, "has_exit", 0);
    if (exit == NULL || has_exit != is_sent) {
        return;
    }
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
        has_exit ? "Holders can move their funds home while it runs. After "
                   "that they claim them with `vtchain exit claim {name} "
                   "ADDRESS`.\n"
                 : "Archiving strands these funds, because this chain's rules "
                   "have no exit. Holders can claim them only after `vtchain "
                   "chain upgrade` and `vtchain exit request {name}`.\n",
        &text);
    (void)fprintf(stderr, "%ssubchain %s has funds on %s:\n%s",
                  has_exit ? "" : "warning: ", vt_cli_arg(cli, 0),
                  vt_cli_chain(cli), vt_buf_text(&text));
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
    tell_funds(cli, 0);
    code = vt_cli_send(cli, VT_TX_SUBCHAIN, &p);
    if (code == 0) {
        tell_funds(cli, 1);
    }
    return code;
}

static int send_act(struct vt_cli *cli, enum vt_exit_act act)
{
    struct vt_cli_send send = {.kind = VT_TX_EXIT};
    struct vt_exit_info info;
    int code = vt_cli_exit_info(cli, &info);
    const struct vt_tx_exit p = {.act = act, .chain = info.id};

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

/* ---- exit save ----------------------------------------------------------- */

struct saver {
    struct vt_address owners[VT_CLI_ARGS_MAX];
    size_t count;
    int has_saved, is_final;
    uint64_t height, later_from;
};

static int write_proofs(struct vt_cli *cli, const struct vt_exit_info *info,
                        const struct saver *s)
{
    SCOPED_BUF text = VT_BUF_INIT(FILE_MAX);
    SCOPED_JSON file = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_exit_gather(cli, info, s->owners, s->count, &file) != 0) {
        return cli->exit_code;
    }
    (void)vt_json_print(file, 1, &text);
    return vt_cli_check(
        cli, vt_file_replace(vt_cli_text(cli, "out"), &text, 0644, &err), &err);
}

/* Replaces the file if the parent has accepted a newer state. */
static int refresh(struct vt_cli *cli, struct saver *s)
{
    struct vt_exit_info info;
    int code = vt_cli_exit_info(cli, &info);

    if (code == 0 && (!s->has_saved || info.height != s->height ||
                      info.later_from != s->later_from)) {
        code = write_proofs(cli, &info, s);
    }
    if (code == 0) {
        s->has_saved = 1;
        s->height = info.height;
        s->later_from = info.later_from;
        s->is_final = vt_json_text_is(info.json, "phase", "closed");
    }
    vt_json_free(info.json);
    return code;
}

/* A failure keeps the last file, and is reported once until a success. */
static void follow(struct vt_cli *cli, struct saver *s)
{
    int is_failing = 0;

    vt_catch_interrupts(0);
    while (!s->is_final && !vt_interrupted) {
        const int was_failing = is_failing;

        vt_sleep_ms(FOLLOW_MS);
        is_failing = refresh(cli, s) != 0;
        if (is_failing && !was_failing) {
            (void)fprintf(stderr, "warning: the proofs may be outdated: %s\n",
                          cli->message);
        }
        vt_cli_forget_error(cli);
    }
}

static int vt_cmd_exit_save(struct vt_cli *cli)
{
    struct saver s = {.count = 0};
    int code = 0;

    for (; code == 0 && s.count + 1 < cli->arg_count; s.count++) {
        code = vt_cli_key_or_address(cli, vt_cli_arg(cli, s.count + 1),
                                     &s.owners[s.count]);
    }
    if (code != 0 || refresh(cli, &s) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_flag(cli, "follow")) {
        follow(cli, &s);
    }
    return vt_cli_say(
        cli,
        vt_cli_object(cli, AS_TEXT("file", vt_cli_text(cli, "out")),
                      AS_NUMBER("height", s.height),
                      AS_BOOL("final", s.is_final)),
        s.is_final
            ? "{file} has the proofs for the exit root, block {height}.\n"
            : "{file} has the proofs for block {height}. They count "
              "until a later block is attested.\n");
}

/* ---- exit claim and exit award ------------------------------------------- */

struct claimer {
    struct vt_exit_info info;
    struct vt_tx_exit terms; /* all but the asset, the entry and the proof */
    struct vt_json_maker rows;
};

static int read_proofs(struct vt_cli *cli, const struct claimer *c,
                       struct vt_json **out)
{
    const char *path = vt_cli_text(cli, "proofs");
    SCOPED_BUF text = VT_BUF_INIT(FILE_MAX);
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
    if (vt_json_parse(vt_buf_view(&text), FILE_MAX, out, &err) != VT_OK ||
        vt_json_get_hash(*out, "root", &root, &err) != VT_OK) {
        return vt_cli_bad_input(
            cli, "%s is not a file of `vtchain exit save`: %s", path, err.text);
    }
    return vt_hash_eq(&root, &c->info.root)
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "outdated_proofs",
                             "%s has proofs for block %" PRIu64
                             ", but the exit root of %.40s is block %" PRIu64
                             "; get them from a node or with --data",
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

/* What somebody else has claimed meanwhile is no failure. */
static int put_row(struct vt_cli *cli, struct claimer *c, const char *kind,
                   const struct vt_json *claim, const char *state)
{
    SCOPED_JSON asset = NULL;

    if (strcmp(cli->code, "exit_paid") == 0 ||
        strcmp(cli->code, "move_over") == 0) {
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
        AS_TEXT("state", state));
    return cli->exit_code;
}

static int settle_move(struct vt_cli *cli, struct claimer *c, const char *kind,
                       const struct vt_json *claim, struct vt_view proof)
{
    const struct vt_tx_move p = {
        .act = strcmp(kind, "deposit") == 0 ? VT_MOVE_RETURN : VT_MOVE_CLAIM,
        .chain = c->info.id,
        .height = c->info.height,
        .number = vt_json_u64_or(claim, "number", 0),
        .proof = proof};

    (void)send_step(cli, VT_TX_MOVE, &p, 1);
    return put_row(cli, c, kind, claim, "paid");
}

static int settle(struct vt_cli *cli, struct claimer *c,
                  const struct vt_json *claim)
{
    const char *kind = vt_json_text_or(claim, "kind", "");
    const int is_move = vt_json_at(claim, "number") != NULL;
    SCOPED_BUF proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_JSON payout = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_tx_exit p = c->terms;

    if (vt_json_get_hex(claim, "proof", &proof, &err) != VT_OK ||
        (!is_move &&
         (vt_json_get_hash(claim, "entry", &p.entry, &err) != VT_OK ||
          vt_json_get_hash(claim, "asset", &p.asset, &err) != VT_OK))) {
        return vt_cli_bad_input(cli, "a proof is damaged: %s", err.text);
    }
    p.proof = vt_buf_view(&proof);
    if (is_move) {
        return settle_move(cli, c, kind, claim, p.proof);
    }
    if (send_step(cli, VT_TX_EXIT, &p, p.act == VT_EXIT_CLAIM) == 0) {
        (void)vt_cli_look_up(
            cli, "moves.payout", &payout, AS_HASH("subchain", &p.chain),
            AS_HASH("entry", &p.entry), AS_ADDRESS("owner", &p.owner),
            AS_HASH("asset", &p.asset));
    }
    return put_row(cli, c, kind, claim, payout != NULL ? "paid" : "pending");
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
            code = settle_move(cli, c, "deposit", row, vt_view_of(NULL, 0));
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
        code = code != 0 ? code : settle(cli, c, claim);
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
                                               {"STATE", "state", 0}};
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

/* clang-format off */
#define SUBCHAIN {"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN}
/* clang-format on */
#define DATA                                                                   \
    PATH("data", "FILE", VT_COMPLETE_FILE,                                     \
         "INI of a node that no longer runs the subchain; the proofs are "     \
         "built from its data and its archive"),                               \
        PATH("genesis", "FILE", VT_COMPLETE_FILE,                              \
             "with --data: the genesis file of a private subchain")
#define PROOFS                                                                 \
    PATH("proofs", "FILE", VT_COMPLETE_FILE, "a file from `exit save`")

const struct vt_cli_command vt_cli_exit_commands[] = {
    {.path = "exit show",
     .summary = "show a subchain's exit, and what is locked for it",
     .args = {SUBCHAIN},
     .options = {CHAIN},
     .example = "vtchain exit show gold",
     .run = vt_cmd_exit_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit save",
     .summary = "save the proofs with which accounts claim from a subchain",
     .details = "Only proofs for the last attested state count, so keep the "
                "file current with --follow. It holds no secret.",
     .args = {SUBCHAIN, ARGS("ACCOUNT", "an address, or the name of a key")},
     .options = {CHAIN, KEYS, REQUIRED_FILE("out", "the file to replace"), DATA,
                 FLAG("follow", "keep the file current until the subchain is "
                                "closed"),
                 PLUGINS},
     .example = "vtchain exit save gold bob --out bob.exit",
     .run = vt_cmd_exit_save,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit request",
     .summary = "close a subchain unless its validators show that it runs",
     .details =
         "They must attest a new state within [exits] challenge. Anybody "
         "may ask, once in that time without a fee. This also opens the "
         "exit of a subchain that was archived under older rules.",
     .args = {SUBCHAIN},
     .options = {TX_OPTIONS},
     .example = "vtchain exit request gold --key bob",
     .run = vt_cmd_exit_request,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit close",
     .summary = "vote as a governor of the parent to close a subchain",
     .details = "Once enough governors agree, it winds down as after `chain "
                "archive`.",
     .args = {SUBCHAIN},
     .options = {TX_OPTIONS},
     .example = "vtchain exit close gold --key alice",
     .run = vt_cmd_exit_close,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit claim",
     .summary = "pay an account all that it had on a closed subchain",
     .details = "This covers balances, holds and unfinished transfers. Any key "
                "may sign, and needs no funds. Without --proofs or --data, the "
                "node must still run the subchain.",
     .args = {SUBCHAIN, ARG("ACCOUNT", "an address, or the name of a key")},
     .options = {TX_OPTIONS, PROOFS, DATA},
     .example = "vtchain exit claim gold bob --proofs bob.exit --key bob",
     .run = vt_cmd_exit_claim,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exit award",
     .summary = "vote as a governor on who gets the funds of a keyless account",
     .details = "A contract on a closed subchain cannot claim. Its funds are "
                "paid once enough governors of the parent name one recipient.",
     .args = {SUBCHAIN, ARG("ACCOUNT", "the contract's address"),
              ARG("TO", "the recipient on the parent")},
     .options = {TX_OPTIONS, PROOFS, DATA},
     .example = "vtchain exit award gold " EXAMPLE_ADDRESS " bob --key alice",
     .run = vt_cmd_exit_award,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain archive",
     .summary = "permanently shut down a subchain that you registered",
     .details = "If no funds depend on it, every node stops it once the "
                "transaction is final. Otherwise it winds down first, and its "
                "holders then use `exit claim`. The stored data is kept.",
     .args = {SUBCHAIN},
     .options = {TX_OPTIONS},
     .example = "vtchain chain archive gold --key alice",
     .run = vt_cmd_chain_archive,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
