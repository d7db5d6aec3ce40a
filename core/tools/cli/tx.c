/* SPDX-License-Identifier: Apache-2.0
 *
 * tx.c - from arguments to signed bytes. Submitting is in tx_submit.c.
 */
#include "cli/tx.h"

#include "base/bytes.h"
#include "base/items.h"
#include "base/text.h"
#include "base/typed.h"
#include "cli/acting.h"
#include "cli/multisig/multisig.h"
#include "cli/paths.h"
#include "cli/service.h"
#include "cli/table.h"
#include "cli/tx_warnings.h"
#include "ledger/request.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/compound/cli/compound.h"
#include "modules/compound/compound.h"
#include "modules/contracts/contracts.h"
#include "modules/governance/amendment.h"
#include "modules/moves/moves.h"
#include "net/loop.h"
#include "wire/salt.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Only the chain knows the scheme of an Ethereum address's owner. Without its
 * answer the address stays as it is, which the ledger understands too. */
static void find_owner(struct vt_cli *cli, struct vt_address *address)
{
    SCOPED_JSON answer = NULL;
    struct vt_address owner;

    if (vt_options_index(cli->options, "chain") < 0) {
        return;
    }
    if (vt_cli_query(cli, "account.identify", &answer,
                     AS_ADDRESS("address", address)) != 0) {
        vt_cli_forget_error(cli);
    } else if (vt_address_parse(vt_json_text_or(answer, "address", ""), &owner,
                                NULL) == VT_OK) {
        address->b[0] = owner.b[0];
    }
}

int vt_cli_address(struct vt_cli *cli, const char *text, struct vt_address *out)
{
    struct vt_err err = VT_ERR_INIT;
    const int code = vt_cli_check(cli, vt_read_account(text, out, &err), &err);

    if (code == 0 && strncmp(text, "0x", 2) == 0) {
        find_owner(cli, out);
    }
    return code;
}

static int by_bytes(const void *a, const void *b)
{
    return memcmp(a, b, VT_ADDRESS_LEN);
}

int vt_cli_addresses(struct vt_cli *cli, const char *text, const char *what,
                     uint32_t max, struct vt_address *list, uint32_t *count)
{
    char address[VT_TYPED_SIZE];
    int code = 0;

    while (code == 0 && vt_item_copy(&text, address, sizeof address) > 0) {
        if (*count == max) {
            return vt_cli_bad_input(cli, "more than %u %s", max, what);
        }
        code = vt_cli_address(cli, address, &list[(*count)++]);
    }
    if (code == 0) {
        qsort(list, *count, sizeof *list, by_bytes);
    }
    for (uint32_t i = 1; i < *count && code == 0; i++) {
        if (vt_address_eq(&list[i - 1], &list[i])) {
            code = vt_cli_bad_input(cli, "an address is listed twice");
        }
    }
    return code;
}

int vt_cli_key_or_address(struct vt_cli *cli, const char *text,
                          struct vt_address *out)
{
    return vt_cli_signer_address(cli, text, out)
               ? 0
               : vt_cli_address(cli, text, out);
}

/* ISSUER/SYMBOL to the id. */
static int asset_of_issuer(struct vt_cli *cli, const char *name,
                           struct vt_hash *out)
{
    const char *slash = strchr(name, '/');
    char text[96];
    struct vt_address issuer;
    int code;

    (void)snprintf(text, sizeof text, "%.*s", (int)(slash - name), name);
    code = vt_cli_address(cli, text, &issuer);
    if (code != 0) {
        return code;
    }
    if (slash[1] == '\0' || strlen(slash + 1) > VT_SYMBOL_MAX) {
        return vt_cli_bad_input(
            cli, "asset '%.80s': a symbol has 1 to %u characters", name,
            VT_SYMBOL_MAX);
    }
    vt_asset_id(&issuer, vt_view_str(slash + 1), out);
    return 0;
}

int vt_cli_put_asset(struct vt_cli *cli, const char *name,
                     struct vt_json_maker *m)
{
    struct vt_hash id;

    if (strchr(name, '/') != NULL) {
        int code = asset_of_issuer(cli, name, &id);

        if (code == 0) {
            vt_json_put_hash(m, "asset", &id);
        }
        return code;
    }
    if (vt_read_id(name, &id)) {
        vt_json_put_hash(m, "asset", &id);
    } else {
        vt_json_put_text(m, "asset", name);
    }
    return 0;
}

static int read_asset(struct vt_cli *cli, const struct vt_json *answer,
                      struct vt_cli_asset *out)
{
    struct vt_err err = VT_ERR_INIT;
    const char *symbol = "";
    uint64_t decimals = 0;

    if (vt_json_get_hash(answer, "id", &out->id, &err) != VT_OK ||
        vt_json_get_text(answer, "symbol", &symbol, &err) != VT_OK ||
        vt_json_get_u64(answer, "decimals", &decimals, &err) != VT_OK) {
        return vt_cli_bad_answer(cli, "asset.get", &err);
    }
    if (decimals > 18) {
        (void)vt_err_set(&err, VT_E_INVALID, "'decimals' is above 18");
        return vt_cli_bad_answer(cli, "asset.get", &err);
    }
    out->decimals = (uint32_t)decimals;
    (void)snprintf(out->symbol, sizeof out->symbol, "%s", symbol);
    (void)snprintf(out->label, sizeof out->label, "%s",
                   vt_json_label(answer, "symbol"));
    if (vt_json_get_hash(answer, "origin_chain", &out->origin_chain, NULL) !=
        VT_OK) {
        out->origin_chain = (struct vt_hash){{0}};
    }
    vt_cli_warn_of_closed_origin(answer);
    return 0;
}

void vt_cli_put_symbol(struct vt_json_maker *m,
                       const struct vt_cli_asset *asset)
{
    vt_json_put_text(m, "symbol", asset->symbol);
    if (!vt_asset_is_native(&asset->id) &&
        strpbrk(asset->label, "@#") != NULL) {
        vt_json_put_text(m, "label", asset->label);
    }
    if (!vt_hash_is_zero(&asset->origin_chain)) {
        vt_json_put_hash(m, "origin_chain", &asset->origin_chain);
    }
}

/* Tries the voucher of the parent's ISSUER/SYMBOL, or repeats the error. */
static int ask_voucher(struct vt_cli *cli, const char *name,
                       struct vt_json **out)
{
    SCOPED_JSON status = NULL;
    const char *parent;
    struct vt_hash chain;
    struct vt_hash id;

    vt_cli_forget_error(cli);
    (void)vt_cli_chain_status(cli, vt_cli_chain(cli), &status);
    parent = vt_json_text_or(status, "parent", "");
    if (parent[0] != '\0' && vt_cli_chain_id(cli, parent, &chain) == 0 &&
        asset_of_issuer(cli, name, &id) == 0) {
        vt_moved_asset(&chain, &id, &id);
        if (vt_cli_query(cli, "asset.get", out, AS_HASH("asset", &id)) == 0) {
            return 0;
        }
    }
    vt_cli_forget_error(cli);
    (void)asset_of_issuer(cli, name, &id);
    return vt_cli_query(cli, "asset.get", out, AS_HASH("asset", &id));
}

static int ask_asset(struct vt_cli *cli, const char *name,
                     struct vt_cli_asset *out)
{
    struct vt_json_maker m;
    SCOPED_JSON answer = NULL;
    int code;

    vt_cli_chain_params(cli, &m);
    code = vt_cli_put_asset(cli, name, &m);
    if (code != 0) {
        return vt_cli_report(cli, code, &m);
    }
    code = vt_cli_call(cli, "asset.get", &m, 0, &answer);
    if (code != 0 && strchr(name, '/') && strcmp(cli->code, "not_found") == 0) {
        code = ask_voucher(cli, name, &answer);
    }
    return code != 0 ? code : read_asset(cli, answer, out);
}

/* A native asset may have any name, so the name as typed is tried first. */
int vt_cli_asset_get(struct vt_cli *cli, const char *name,
                     struct vt_cli_asset *out)
{
    const int code = ask_asset(cli, name, out);
    char symbol[VT_TYPED_SIZE];

    if (code == 0 || code == VT_EXIT_UNREACHABLE ||
        !vt_text_fold(vt_view_str(name), symbol, sizeof symbol)) {
        return code;
    }
    for (char *c = symbol + (strchr(symbol, '/') ? strcspn(symbol, "/") : 0);
         *c != '\0' && *c != '@' && *c != '#'; c++) {
        *c = (char)toupper((uint8_t)*c);
    }
    if (strcmp(symbol, name) == 0) {
        return code;
    }
    vt_cli_forget_error(cli);
    return ask_asset(cli, symbol, out);
}

int vt_cli_amount(struct vt_cli *cli, const char *text,
                  const struct vt_cli_asset *asset, struct vt_amount *out)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_typed_amount(text, asset->decimals, out, &err) != VT_OK) {
        return vt_cli_bad_input(cli,
                                "amount '%.60s': %s (%s has %u decimal places)",
                                text, err.text, asset->label, asset->decimals);
    }
    if (vt_amount_is_zero(*out)) {
        return vt_cli_bad_input(cli, "amount '%.60s': must be above zero",
                                text);
    }
    return 0;
}

int vt_cli_asset_amount(struct vt_cli *cli, const char *name, const char *text,
                        struct vt_hash *id, struct vt_amount *out)
{
    char token[2 * VT_HASH_LEN + 1];
    struct vt_cli_asset asset = {.decimals = 0};
    int code;

    vt_hex_encode(vt_asset_token.b, VT_HASH_LEN, token);
    code = vt_cli_asset_get(cli, name == NULL ? token : name, &asset);
    if (id != NULL) {
        *id = asset.id;
    }
    return code != 0 ? code : vt_cli_amount(cli, text, &asset, out);
}

/* ---- the envelope -------------------------------------------------------- */

const char *vt_cli_gas_price(const struct vt_json *status)
{
    return vt_json_text_or(status, "gas_price", "0");
}

/* What its gas costs; what is left of it comes back. The gas limit of a kind
 * that is not metered may hold a salt. */
static void add_gas(const struct vt_json *status, uint32_t decimals,
                    struct vt_tx *tx)
{
    const char *price = vt_cli_gas_price(status);
    struct vt_amount sum;

    if (vt_tx_has_flag(tx, VT_KIND_METERED) &&
        vt_amount_parse(price, decimals, &sum, NULL) == VT_OK &&
        vt_amount_mul_u64(sum, tx->gas_limit, &sum)) {
        (void)!vt_amount_add(tx->fee, sum, &tx->fee);
    }
}

static uint32_t gas_decimals(const struct vt_json *status)
{
    const uint64_t decimals = vt_json_u64_or(status, "gas.decimals", 0);

    return decimals > 18 ? 18 : (uint32_t)decimals;
}

static uint64_t listed_price(const struct vt_json *status, const char *path)
{
    struct vt_amount price = {0, 0};

    (void)vt_json_get_amount(status, path, gas_decimals(status), &price, NULL);
    return price.lo;
}

void vt_cli_fee_rules(const struct vt_json *status, struct vt_rules *out)
{
    *out = (struct vt_rules){
        .version = (uint32_t)vt_json_u64_or(status, "rules", 1),
        .gas_decimals = gas_decimals(status),
        .fee_min = vt_amount_u64(listed_price(status, "gas.fee_min")),
        .fees = {.transfer = listed_price(status, "fees.transfer"),
                 .asset = listed_price(status, "fees.asset"),
                 .contract = listed_price(status, "fees.contract"),
                 .application = listed_price(status, "fees.application"),
                 .rent = listed_price(status, "fees.rent"),
                 .grace_ms =
                     (int64_t)vt_json_u64_or(status, "fees.grace_ms", 0)}};
}

struct vt_amount vt_cli_charge(const struct vt_json *status,
                               const struct vt_tx *tx)
{
    struct vt_rules rules;

    vt_cli_fee_rules(status, &rules);
    return vt_tx_charge(&rules, tx);
}

/* As typed, or the least the chain takes for such a transaction. */
static int choose_fee(struct vt_cli *cli, const struct vt_json *status,
                      const char *fee, struct vt_tx *tx)
{
    const uint32_t decimals = gas_decimals(status);
    const char *least = vt_json_text_or(status, "gas.fee_min", "0");
    struct vt_err err = VT_ERR_INIT;

    if (tx->kind == VT_TX_PROPOSAL_VOTE ||
        (tx->kind == VT_TX_SWITCH &&
         vt_json_u64_or(status, "rules", 1) >= VT_RULES_GOVERNED)) {
        least = "0"; /* Governors pay no fee. */
    }
    if (vt_typed_amount(fee[0] == '\0' ? least : fee, decimals, &tx->fee,
                        &err) != VT_OK) {
        return vt_cli_bad_input(cli, "--fee '%.60s': %s", fee, err.text);
    }
    if (fee[0] == '\0') { /* too large a sum is for the chain to refuse */
        (void)!vt_amount_mul_u64(tx->fee, vt_tx_fee_times(tx), &tx->fee);
        add_gas(status, decimals, tx);
        tx->fee = vt_amount_add_or_max(tx->fee, vt_cli_charge(status, tx));
    }
    return 0;
}

static int has_old_rules(const struct vt_json *status)
{
    return vt_json_u64_or(status, "rules", 1) < VT_RULES_REQUEST_IDS;
}

int vt_cli_check_rules(struct vt_cli *cli, const char *chain,
                       const struct vt_json *status)
{
    return !has_old_rules(status) ||
                   strcmp(cli->command->path, "chain upgrade") == 0
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "old_rules",
                             "chain %s still has rule version %" PRIu64
                             ", which this command does not support; the chain "
                             "moves on by itself once all its validators run "
                             "this release, unless its governors have pinned "
                             "the version (see `vtchain chain upgrade`)",
                             chain, vt_json_u64_or(status, "rules", 1));
}

/* *is_known is 0 while the node has not caught up. */
static int ask_nonce(struct vt_cli *cli, const struct vt_cli_send *send,
                     struct vt_tx *tx, int *is_known)
{
    struct vt_json_maker m;
    struct vt_json *account = NULL;
    struct vt_err err = VT_ERR_INIT;
    char address[91] = "";
    int code;

    (void)vt_address_format("vt", &tx->sender, address);
    vt_cli_params(send->chain, &m);
    vt_json_put_text(&m, "address", address);
    code = vt_cli_call(cli, "account.get", &m, 0, &account);
    *is_known = code == 0 && vt_json_bool_or(account, "caught_up", 1);
    if (*is_known &&
        vt_json_get_u64(account, "next_nonce", &tx->nonce, &err) != VT_OK) {
        code = vt_cli_bad_answer(cli, "account.get", &err);
    }
    vt_json_free(account);
    return code;
}

static int await_nonce(struct vt_cli *cli, const struct vt_cli_send *send,
                       struct vt_tx *tx)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    int is_known = 0;
    int code = ask_nonce(cli, send, tx, &is_known);

    if (code == 0 && !is_known) {
        vt_cli_note(cli, "waiting for the node to catch up");
    }
    while (code == 0 && !is_known && vt_clock_mono_ns() < end_ns) {
        vt_sleep_ms(100);
        code = ask_nonce(cli, send, tx, &is_known);
    }
    if (code != 0 || is_known) {
        return code;
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "not_caught_up",
                       "the node has not caught up with chain %s, so nothing "
                       "was sent; use another node, or run `vtchain doctor`",
                       send->chain);
}

/* The salt keeps two equal payments with one nonce from counting as one. */
static int use_nonce(struct vt_cli *cli, const struct vt_cli_send *send,
                     const struct vt_json *status, struct vt_tx *tx)
{
    const int has_options = vt_cli_wants_nonce(cli);
    const uint64_t blocks = has_options ? vt_cli_u64(cli, "valid_for") : 0;
    const char *typed = has_options && vt_cli_given(cli, "nonce")
                            ? vt_cli_text(cli, "nonce")
                            : "next";
    uint64_t bits = 0;

    if (vt_random(&bits, sizeof bits) != VT_OK) {
        return vt_cli_failed(cli, "the system gives no random numbers");
    }
    tx->valid_until =
        blocks == 0 ? 0 : vt_json_u64_or(status, "final_height", 0) + blocks;
    vt_salt_apply(tx, vt_salt_from_bits(bits),
                  vt_tx_has_flag(tx, VT_KIND_METERED));
    if (strcmp(typed, "next") == 0) {
        return await_nonce(cli, send, tx);
    }
    return vt_typed_u64(typed, &tx->nonce, NULL) == VT_OK
               ? 0
               : vt_cli_usage(cli, "--nonce '%.40s': give a number, or `next`",
                              typed);
}

uint64_t vt_cli_gas_estimate(struct vt_cli *cli, const struct vt_json *outcome)
{
    uint64_t salt = 0;

    /* use_nonce reports a system without random numbers. */
    if (vt_cli_wants_nonce(cli) && vt_cli_u64(cli, "valid_for") != 0) {
        (void)vt_random(&salt, sizeof salt);
    }
    return vt_salt_estimate(vt_json_u64_or(outcome, "gas_estimate", 0),
                            vt_json_u64_or(outcome, "gas_used", 0), salt);
}

/* Gives `tx`, which has its sender, the chain id, the fee, and a nonce or a
 * request id. `chain upgrade` needs a nonce under old rules. */
static int fill(struct vt_cli *cli, const struct vt_cli_send *send,
                const char *fee, int is_ordered, struct vt_tx *tx)
{
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON status = NULL;

    if (vt_cli_chain_status(cli, send->chain, &status) != 0 ||
        vt_cli_check_rules(cli, send->chain, status) != 0) {
        return cli->exit_code;
    }
    if (vt_json_get_hash(status, "chain_id", &tx->chain_id, &err) != VT_OK) {
        return vt_cli_bad_answer(cli, "chain.status", &err);
    }
    if (!vt_tx_has_request_id(tx) && (is_ordered || has_old_rules(status))
            ? use_nonce(cli, send, status, tx) != 0
            : vt_cli_request_complete(cli, send->chain, status, tx) != 0) {
        return cli->exit_code;
    }
    return !send->is_free && choose_fee(cli, status, fee, tx) != 0
               ? cli->exit_code
               : vt_cli_warn_of_loss(cli, send->chain, tx);
}

static int fill_by_options(struct vt_cli *cli, const struct vt_cli_send *send,
                           struct vt_tx *tx)
{
    if (vt_cli_has_request_id(cli) && !send->is_follow_up) {
        vt_cli_request_id_apply(cli, VT_CLI_MAIN_STEP, tx);
    }
    return fill(cli, send, vt_cli_text(cli, "fee"), vt_cli_wants_nonce(cli),
                tx);
}

static int encode(struct vt_cli *cli, const struct vt_tx *tx,
                  struct vt_buf *bytes)
{
    return vt_tx_encode_unsigned(tx, bytes) == VT_OK
               ? 0
               : vt_cli_bad_input(cli,
                                  "the transaction does not fit into %u bytes",
                                  VT_TX_MAX);
}

int vt_cli_tx_append_signature(struct vt_cli *cli, const struct vt_cli_key *key,
                               struct vt_buf *bytes)
{
    const struct vt_signer signer = vt_cli_key_signer(key);
    struct vt_err err = VT_ERR_INIT;

    return vt_signer_sign_tx(&signer, bytes, &err) == VT_OK
               ? 0
               : vt_cli_failed(cli, "%s", err.text);
}

static void print_raw(const struct vt_json *tx)
{
    (void)puts(vt_json_text_or(tx, "raw", ""));
}

int vt_cli_tx_print(struct vt_cli *cli, struct vt_view raw)
{
    struct vt_json_maker m;
    struct vt_tx tx;
    struct vt_err err = VT_ERR_INIT;

    if (vt_tx_decode(raw, &tx, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &tx.id);
    vt_json_put_hex(&m, "raw", raw);
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_raw);
}

static int print_request(struct vt_cli *cli, struct vt_view tx_bytes,
                         const char *path)
{
    struct vt_json_maker m;
    struct vt_hash id;

    vt_tx_sign_hash(tx_bytes, &id);
    if (!cli->json) {
        vt_cli_note(cli,
                    "%s needs signatures: each signer runs `vtchain tx sign %s "
                    "--key NAME --out FILE`",
                    path, path);
        return VT_EXIT_OK;
    }
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &id);
    vt_json_put_text(&m, "file", path);
    return vt_cli_emit_made(cli, &m);
}

/* Nobody signs for several keys alone. */
static int send_by_account(struct vt_cli *cli, const struct vt_cli_send *send,
                           struct vt_tx *tx, struct vt_buf *bytes)
{
    const char *path = vt_cli_text(cli, "unsigned");
    struct vt_cli_account account;
    struct vt_address sender;
    int code;

    if (path[0] == '\0') {
        return vt_cli_usage(cli,
                            "'%.60s' is a multisig account: use --unsigned "
                            "FILE to write the transaction for its signers",
                            vt_cli_text(cli, "key"));
    }
    code = vt_cli_account_read(cli, vt_cli_text(cli, "key"), &account);
    if (code == 0) {
        code = vt_cli_acting_account(cli, vt_cli_text(cli, "key"),
                                     &account.address, &sender);
    }
    if (code == 0) {
        tx->scheme = account.code;
        tx->pk = vt_view_of(account.pk, account.pk_len);
        vt_tx_set_sender(tx, send == NULL ? NULL : &sender);
        code = send == NULL ? 0 : fill_by_options(cli, send, tx);
    }
    if (code == 0) {
        code = encode(cli, tx, bytes);
    }
    if (code == 0) {
        code = vt_cli_request_write(cli, path, &account, vt_buf_view(bytes));
    }
    return code != 0 ? code : print_request(cli, vt_buf_view(bytes), path);
}

static void end_turn(int turn)
{
    if (turn >= 0) {
        (void)close(turn);
    }
}

/* The turn keeps other commands on this machine from taking the same nonce. */
static int send_in_turn(struct vt_cli *cli, const struct vt_cli_send *send,
                        struct vt_cli_key *key, struct vt_tx *tx,
                        struct vt_buf *bytes)
{
    const int is_dry = vt_cli_flag(cli, "dry_run");
    const int turn = !is_dry && vt_cli_wants_nonce(cli)
                         ? vt_cli_key_turn(cli, vt_cli_text(cli, "key"))
                         : -1;
    int code = fill_by_options(cli, send, tx);

    if (code == 0) {
        code = encode(cli, tx, bytes);
    }
    if (code == 0) {
        code = vt_cli_tx_append_signature(cli, key, bytes);
    }
    vt_cli_key_free(key); /* not while somebody waits */
    if (code == 0) {
        code = is_dry ? vt_cli_tx_print(cli, vt_buf_view(bytes))
                      : vt_cli_tx_submit(cli, send, vt_buf_view(bytes),
                                         vt_tx_has_request_id(tx));
    }
    end_turn(turn);
    return code;
}

void vt_cli_tx_set_sender(const struct vt_cli_key *key, struct vt_tx *tx)
{
    if (key->scheme != NULL &&
        vt_tx_sizes_are_large(key->scheme->pk_len, key->scheme->sig_max)) {
        tx->version = VT_TX_VERSION_3;
    }
    tx->scheme = key->file->address.b[0];
    tx->pk = vt_view_of(key->file->pk, key->file->pk_len);
    vt_tx_set_sender(tx, &key->account);
}

static int send_by_key(struct vt_cli *cli, const struct vt_cli_send *send,
                       struct vt_tx *tx, struct vt_buf *bytes)
{
    struct vt_cli_key key;
    int code = 0;

    if (vt_cli_given(cli, "unsigned")) {
        return vt_cli_usage(
            cli, "--unsigned needs a multisig account, but '%.60s' is not one",
            vt_cli_text(cli, "key"));
    }
    if (send != NULL && send->key != NULL) {
        key = *send->key;
        *send->key = (struct vt_cli_key){0};
    } else {
        code = vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, &key);
    }
    if (code == 0) {
        key.account = send == NULL ? key.file->address : key.account;
        vt_cli_tx_set_sender(&key, tx);
        code = send == NULL ? encode(cli, tx, bytes)
                            : send_in_turn(cli, send, &key, tx, bytes);
    }
    if (code == 0 && send == NULL) {
        code = vt_cli_tx_append_signature(cli, &key, bytes);
    }
    vt_cli_key_free(&key);
    return code;
}

/* Without `send`, the transaction is complete and is only signed. */
static int make(struct vt_cli *cli, const struct vt_cli_send *send,
                struct vt_tx *tx, struct vt_buf *bytes)
{
    return vt_cli_account_exists(cli, vt_cli_text(cli, "key"))
               ? send_by_account(cli, send, tx, bytes)
               : send_by_key(cli, send, tx, bytes);
}

int vt_cli_tx_sign(struct vt_cli *cli, struct vt_tx *tx, struct vt_buf *out)
{
    return make(cli, NULL, tx, out);
}

int vt_cli_tx_send_as(struct vt_cli *cli, const struct vt_cli_send *send)
{
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .kind = send->kind,
                       .payload = send->payload,
                       .gas_limit = send->gas};
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    int code = vt_cli_request_id_check(cli);

    if (code == 0) {
        code = send->kind != VT_TX_COMPOUND &&
                       (send->before != NULL || vt_cli_makes_action(cli))
                   ? vt_cli_action_send(cli, send)
                   : make(cli, send, &tx, &bytes);
    }
    vt_buf_fini(&bytes);
    return code;
}

/* Request ids have no order, so steps that do not wait for each other have
 * nonces, up to the one that is waited for. */
int vt_cli_tx_step(struct vt_cli *cli, const struct vt_cli_send *send,
                   struct vt_json **answer)
{
    const char *step = cli->request.step;
    const int has_key = vt_cli_has_request_id(cli);
    const int is_ordered =
        !has_key && (answer == NULL || cli->request.has_queued ||
                     cli->request.wants_nonces);
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .kind = send->kind,
                       .payload = send->payload,
                       .gas_limit = send->gas};
    SCOPED_BUF bytes = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_JSON outcome = NULL;
    int has_failed;
    int turn;

    if (vt_cli_request_id_check(cli) != 0) {
        return cli->exit_code;
    }
    vt_cli_tx_set_sender(send->key, &tx);
    vt_cli_name_step(cli, NULL);
    if (has_key) {
        vt_cli_request_id_apply(cli, step, &tx);
    }
    turn = is_ordered ? vt_cli_key_turn(cli, send->key->file->path) : -1;
    has_failed =
        fill(cli, send, "", is_ordered, &tx) != 0 ||
        encode(cli, &tx, &bytes) != 0 ||
        vt_cli_tx_append_signature(cli, send->key, &bytes) != 0 ||
        (!has_key && vt_cli_tx_hand_in(cli, send, vt_buf_view(&bytes)) != 0);
    end_turn(turn);
    cli->request.has_queued = is_ordered && answer == NULL;
    if (has_failed || (!cli->request.has_queued &&
                       vt_cli_tx_await(cli, send, vt_buf_view(&bytes), !has_key,
                                       &outcome) != 0)) {
        return cli->exit_code;
    }
    vt_cli_service_count_transaction();
    if (step != NULL && strcmp(step, VT_CLI_MAIN_STEP) == 0) {
        vt_cli_note_repeat(cli, outcome);
    }
    if (answer != NULL) {
        *answer = vt_json_hold(outcome);
    }
    return 0;
}

int vt_cli_tx_send(struct vt_cli *cli, uint16_t kind, struct vt_view payload)
{
    const struct vt_cli_send send = {
        .chain = vt_cli_chain(cli), .kind = kind, .payload = payload};

    return vt_cli_tx_send_as(cli, &send);
}

int vt_cli_tx_send_encoded(struct vt_cli *cli, uint16_t kind, vt_status encoded,
                           struct vt_buf *payload)
{
    const int code = encoded == VT_OK
                         ? vt_cli_tx_send(cli, kind, vt_buf_view(payload))
                         : vt_cli_no_memory(cli);

    vt_buf_fini(payload);
    return code;
}
