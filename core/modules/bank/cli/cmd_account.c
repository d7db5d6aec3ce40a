/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_account.c - balances of an address, on request with proofs checked here.
 */
#include "base/bytes.h"
#include "cli/commands.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "cli/tx_warnings.h"
#include "light/proof.h"
#include "modules/bank/cli/holds.h"

#include <inttypes.h>
#include <string.h>

/* Eight seconds, which outlast the pause before a regular empty block. */
#define WAIT_TICKS 160

static int ask_facts(struct vt_cli *cli, struct vt_proof_ground *out)
{
    struct vt_json *status = NULL;
    struct vt_err err = VT_ERR_INIT;
    uint64_t token = 0;
    uint64_t gas = 0;
    int code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);

    if (code != 0) {
        return code;
    }
    if (vt_json_get_hash(status, "chain_id", &out->chain_id, &err) != VT_OK ||
        vt_json_get_u64(status, "token.decimals", &token, &err) != VT_OK ||
        vt_json_get_u64(status, "gas.decimals", &gas, &err) != VT_OK) {
        code = vt_cli_bad_answer(cli, "chain.status", &err);
    }
    out->token_decimals = token > 18 ? 18 : (uint32_t)token;
    out->gas_decimals = gas > 18 ? 18 : (uint32_t)gas;
    vt_json_free(status);
    return code;
}

static int bad_proof(struct vt_cli *cli, const char *what, const char *why)
{
    return vt_cli_fail(cli, VT_EXIT_FAILED, "bad_proof",
                       "%s: the node's proof is invalid: %s; ask another node",
                       what, why);
}

static int failed_proof(struct vt_cli *cli, const char *method,
                        const char *what, const struct vt_err *err)
{
    return err->code == VT_E_CORRUPT ? bad_proof(cli, what, err->text)
                                     : vt_cli_bad_answer(cli, method, err);
}

static void put_question(struct vt_cli *cli, const char *address, int proof,
                         struct vt_json_maker *m)
{
    vt_cli_chain_params(cli, m);
    vt_json_put_text(m, "address", address);
    vt_json_put_bool(m, "proof", proof);
    if (vt_cli_given(cli, "height")) {
        vt_json_put_u64(m, "height", vt_cli_u64(cli, "height"));
    }
}

/* A valid proof of another height answers another question. */
static int check_height(struct vt_cli *cli, const char *what,
                        const struct vt_proven *p)
{
    const uint64_t height = vt_cli_u64(cli, "height");

    return !vt_cli_given(cli, "height") || p->block_height == height + 1 ||
                   (height == 0 && p->block_height == 0)
               ? 0
               : bad_proof(cli, what, "it is about another height");
}

/* Each asset but the native two is an entry of its own. */
static int check_balance(struct vt_cli *cli, const char *address_text,
                         const struct vt_address *address, const char *asset_id,
                         const struct vt_proof_ground *facts)
{
    struct vt_json_maker m;
    struct vt_json *answer = NULL;
    struct vt_cli_asset asset;
    struct vt_proven p;
    struct vt_err err = VT_ERR_INIT;
    int code = vt_cli_asset_get(cli, asset_id, &asset);

    if (code != 0) {
        return code;
    }
    put_question(cli, address_text, 1, &m);
    vt_json_put_text(&m, "asset", asset_id);
    code = vt_cli_call(cli, "balance.get", &m, 0, &answer);
    if (code != 0) {
        return code;
    }
    code = vt_proof_balance(answer, facts, address, &asset.id, asset.decimals,
                            &p, &err) == VT_OK
               ? check_height(cli, asset.label, &p)
               : failed_proof(cli, "balance.get", asset.label, &err);
    vt_proof_fini(&p);
    vt_json_free(answer);
    return code;
}

static int check_assets(struct vt_cli *cli, const struct vt_json *answer,
                        const struct vt_address *address,
                        const struct vt_proof_ground *facts)
{
    const struct vt_json *list = vt_json_at(answer, "balances");
    int code = 0;

    for (size_t i = 0; i < vt_json_count(list) && code == 0; i++) {
        const char *id = vt_json_text_or(vt_json_item(list, i), "asset", "");
        struct vt_hash hash;

        if (vt_hex_decode(id, strlen(id), hash.b, sizeof hash.b) == 0 &&
            !vt_hash_eq(&hash, &vt_asset_token) &&
            !vt_hash_eq(&hash, &vt_asset_gas)) {
            code = check_balance(cli, vt_cli_arg(cli, 0), address, id, facts);
        }
    }
    return code;
}

/* The answer, with what was proven instead of the bytes that prove it. */
static int add_verified(struct vt_cli *cli, const struct vt_json *answer,
                        const struct vt_proven *p, struct vt_json **out)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_members(&m, answer);
    vt_json_open_object(&m, "verified");
    vt_json_put_u64(&m, "block_height", p->block_height);
    vt_json_put_hash(&m, "block_id", &p->block_id);
    vt_json_put_hash(&m, "state_root", &p->state_root);
    vt_json_put_bool(&m, "exists", p->present);
    vt_json_close(&m);
    return vt_json_end(&m, out) == VT_OK ? 0 : vt_cli_no_memory(cli);
}

/* Replaces *account by the same with "verified". */
static int verify(struct vt_cli *cli, const struct vt_address *address,
                  struct vt_json **account)
{
    struct vt_proof_ground facts;
    struct vt_proven p;
    struct vt_account entry;
    struct vt_json *more = NULL;
    struct vt_err err = VT_ERR_INIT;
    int code = ask_facts(cli, &facts);

    if (code != 0) {
        return code;
    }
    if (vt_proof_account(*account, &facts, address, &p, &entry, &err) !=
        VT_OK) {
        code = failed_proof(cli, "account.get", "account", &err);
    }
    if (code == 0) {
        code = check_height(cli, "account", &p);
    }
    if (code == 0) {
        code = check_assets(cli, *account, address, &facts);
    }
    if (code == 0) {
        code = add_verified(cli, *account, &p, &more);
    }
    if (code == 0) {
        vt_json_free(*account);
        *account = more;
    }
    vt_proof_fini(&p);
    return code;
}

static int ask_number(struct vt_cli *cli, const char *method,
                      const uint64_t *height, const char *field, uint64_t *out)
{
    struct vt_json_maker m;
    struct vt_json *answer = NULL;
    int code;

    vt_cli_chain_params(cli, &m);
    if (height != NULL) {
        vt_json_put_u64(&m, "height", *height);
    }
    code = vt_cli_call(cli, method, &m, 0, &answer);
    *out = vt_json_u64_or(answer, field, 0);
    vt_json_free(answer);
    return code;
}

/* The state after a block is in the header of the next one, which an idle chain
 * makes a moment later: what was transferred just now can be proven then. */
static int wait_for_header(struct vt_cli *cli)
{
    uint64_t txs = 0;
    uint64_t height = 0;
    uint64_t now;
    int code =
        ask_number(cli, "chain.status", NULL, "executed_height", &height);

    if (code == 0 && height > 0) {
        code = ask_number(cli, "block.get", &height, "tx_count", &txs);
    }
    now = height;
    for (int i = 0; i < WAIT_TICKS && code == 0 && now == height &&
                    (txs > 0 || height == 0);
         i++) {
        vt_sleep_ms(50);
        code = ask_number(cli, "chain.status", NULL, "executed_height", &now);
    }
    return code == 0 && now == height && txs > 0 && !vt_cli_given(cli, "height")
               ? vt_cli_check_unproven(cli)
               : code;
}

static void print_controls(const struct vt_json *balances)
{
    VT_JSON_FOR (balance, balances) {
        if (vt_json_at(balance, "controls") != NULL) {
            vt_json_show(balance,
                         "{symbol}: its issuer has the controls {controls}\n");
        }
        if (vt_json_at(balance, "restriction") != NULL) {
            vt_json_show(balance, "{symbol}: cannot be spent ({restriction})");
            vt_json_show(balance, *vt_json_text_or(
                                      balance, "restriction_reason", "") == '\0'
                                      ? "\n"
                                      : ": {restriction_reason}\n");
        }
    }
}

static void print_account(const struct vt_json *account)
{
    static const struct vt_column fields[] = {
        {"address", "address", 0},
        {"nonce", "nonce", 0},
        {"next nonce", "next_nonce", 0},
        {"at height", "height", 0},
        {"proven by block", "verified.block_height", 0},
        {"block id", "verified.block_id", 0}};
    static const struct vt_column columns[] = {{"AMOUNT", "amount", 1},
                                               {"SYMBOL", "symbol", 0},
                                               {"ASSET", "asset", 0}};
    static const struct vt_column with_holds[] = {{"AVAILABLE", "amount", 1},
                                                  {"HELD", "held", 1},
                                                  {"SYMBOL", "symbol", 0},
                                                  {"ASSET", "asset", 0}};
    const struct vt_json *balances = vt_json_at(account, "balances");
    const struct vt_json *holds = vt_json_at(account, "holds.items");

    (void)vt_table_fields(account, VT_COLUMNS(fields), stdout);
    if (vt_json_count(holds) == 0) {
        (void)vt_table_array(balances, VT_COLUMNS(columns), "no balances",
                             stdout);
        print_controls(balances);
        return;
    }
    (void)vt_table_array(balances, VT_COLUMNS(with_holds),
                         "nothing is available", stdout);
    print_controls(balances);
    (void)putchar('\n');
    vt_cli_print_holds(holds);
}

static void note_holds(const struct vt_cli *cli, const struct vt_json *account,
                       int is_proven)
{
    const struct vt_json *holds = vt_json_at(account, "holds");

    if (holds != NULL && vt_json_is_null(holds)) {
        vt_cli_note(cli, "holds are not shown, because a light node cannot "
                         "prove them; ask a full node for `account holds`");
    } else if (!vt_json_is_null(vt_json_at(holds, "next"))) {
        vt_cli_note(cli, "there may be more holds than are shown; `vtchain "
                         "account holds` lists all");
    }
    if (is_proven && vt_json_count(vt_json_at(holds, "items")) > 0) {
        vt_cli_note(cli, "the proof covers the available amounts, but not the "
                         "holds");
    }
}

/* Nodes of earlier releases refuse the parameter `holds`. */
static int ask_account(struct vt_cli *cli, int proof, struct vt_json **out)
{
    struct vt_json_maker m;
    int code;

    put_question(cli, vt_cli_arg(cli, 0), proof, &m);
    vt_json_put_bool(&m, "holds", 1);
    code = vt_cli_call_all(cli, "account.get", &m, "balances", out);
    if (code != VT_EXIT_BAD_INPUT) {
        return code;
    }
    vt_cli_forget_error(cli);
    put_question(cli, vt_cli_arg(cli, 0), proof, &m);
    return vt_cli_call_all(cli, "account.get", &m, "balances", out);
}

/* These come from the newest state without a proof. A node may withhold them.
 */
static void print_standing(struct vt_cli *cli, const struct vt_address *address)
{
    SCOPED_JSON policy = NULL;
    SCOPED_JSON keys = NULL;

    (void)vt_cli_query(cli, "permissions.get", &policy,
                       AS_ADDRESS("address", address));
    vt_cli_forget_error(cli);
    (void)vt_cli_query(cli, "account.keys", &keys,
                       AS_ADDRESS("address", address));
    vt_cli_forget_error(cli);
    if (vt_json_bool_or(policy, "account.revoked_on_main", 0)) {
        (void)puts("It is revoked on the main chain, which holds here too.");
    } else if (vt_json_text_is(policy, "account.status", "revoked") ||
               vt_json_text_is(policy, "account.status", "expired")) {
        vt_json_show(policy, "It has no roles, because its certificate is "
                             "{account.status}.\n");
    }
    if (keys != NULL &&
        !vt_json_text_is(keys, "key", vt_json_text_or(keys, "address", ""))) {
        vt_json_show(keys, "Its key was replaced by {key}.\n");
    }
}

static int vt_cmd_account_show(struct vt_cli *cli)
{
    int proof = vt_cli_flag(cli, "proof");
    struct vt_address address;
    struct vt_json *account = NULL;
    int code = vt_cli_address(cli, vt_cli_arg(cli, 0), &address);

    if (code == 0 && proof) {
        code = wait_for_header(cli);
    }
    if (code != 0) {
        return code;
    }
    code = ask_account(cli, proof, &account);
    if (code == 0 && proof) {
        code = verify(cli, &address, &account);
    }
    if (code == 0) {
        note_holds(cli, account, proof);
        /* Checking a proof has looked up each asset, which warns too. */
        VT_JSON_FOR (balance, proof ? NULL : vt_json_at(account, "balances")) {
            vt_cli_warn_of_closed_origin(balance);
        }
        code = vt_cli_show(cli, account, print_account);
        if (code == 0 && !cli->json && !vt_cli_given(cli, "height")) {
            print_standing(cli, &address);
        }
        return code;
    }
    vt_json_free(account);
    return code;
}

const struct vt_cli_command vt_cli_account_commands[] = {
    {.path = "account show",
     .summary = "show the balances and holds of an address",
     .args = {ARG("ADDRESS", "vt1... or vs1...")},
     .options = {CHAIN, FLAG("proof", "request proofs and verify them locally"),
                 COUNT("height", "0", NULL,
                       "show the state after this block, not the newest; a "
                       "past one needs an archive")},
     .example = "vtchain account show " EXAMPLE_ADDRESS " --proof",
     .run = vt_cmd_account_show,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
