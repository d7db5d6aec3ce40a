/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_warnings.c - see tx_warnings.h.
 */
#include "cli/tx_warnings.h"

#include <vt/signature.h>

#include "api/codes.h"
#include "base/bytes.h"
#include "base/items.h"
#include "base/text.h"
#include "base/typed.h"
#include "cli/acting.h"
#include "cli/common.h"
#include "cli/node.h"
#include "cli/request_id.h"
#include "cli/table.h"
#include "ledger/module.h"
#include "modules/accounts/schema.h"
#include "modules/bank/schema.h"
#include "modules/certificates/schema.h"
#include "modules/compound/compound.h"
#include "modules/contracts/contracts.h"
#include "modules/governance/cli/changes.h"
#include "modules/governance/governance.h"
#include "modules/sponsor/schema.h"
#include "net/loop.h"

#include <string.h>
#include <strings.h>

#define DAY_MS UINT64_C(86400000)

/* Not every command that sends has the options of an envelope. */
static int has_option(const struct vt_cli *cli, const char *name)
{
    return vt_options_index(cli->options, name) >= 0 && vt_cli_given(cli, name);
}

/* ---- replaced keys ------------------------------------------------------- */

void vt_cli_key_advice(struct vt_cli *cli, const char *from, const char *to,
                       const struct vt_address *account,
                       const struct vt_address *there,
                       char out[VT_KEY_ADVICE_SIZE])
{
    SCOPED_JSON status = NULL;

    (void)vt_cli_chain_status(cli, from, &status);
    vt_cli_forget_error(cli);
    out[0] = '\0';
    if (vt_address_eq(account, there)) {
        (void)snprintf(out, VT_KEY_ADVICE_SIZE,
                       ". Its original key, which may be lost or stolen, still "
                       "rules on %.40s. To replace it, the owner runs "
                       "`vtchain account rotate` on the main chain once more",
                       to);
    } else if (vt_json_text_or(status, "parent", "")[0] == '\0') {
        /* A key on a subchain is no reason to doubt the one elsewhere. */
        (void)snprintf(out, VT_KEY_ADVICE_SIZE,
                       ". Unless the owner holds that key and replaces it, the "
                       "account has been taken over on %.40s, and somebody "
                       "else's key rules there",
                       to);
    }
}

int vt_cli_refuse_other_key(struct vt_cli *cli, const char *from,
                            const char *to, const struct vt_address *account,
                            const struct vt_address *there)
{
    const int is_keyed = vt_cli_has_request_id(cli);
    char advice[VT_KEY_ADVICE_SIZE];

    vt_cli_key_advice(cli, from, to, account, there, advice);
    return vt_cli_fail(
        cli, VT_EXIT_FAILED, "other_key",
        "%s, because the recipient has another key on %s than "
        "on %s%s. %s give --other-key if you trust the key on %s",
        is_keyed ? "this attempt was not sent" : "nothing was sent", to, from,
        advice,
        is_keyed ? "An earlier attempt may still run, so keep "
                   "the request id;"
                 : "Pay another address, or",
        to);
}

int vt_cli_unless_withheld(struct vt_cli *cli, int code)
{
    int64_t refusal = 0;

    (void)vt_json_get_i64(cli->details, "node.code", &refusal, NULL);
    if (code != 0 &&
        (refusal == VT_RPC_DENIED || refusal == VT_RPC_NOT_FOUND)) {
        vt_cli_forget_error(cli);
        return 0;
    }
    return code;
}

/* ---- recipients ---------------------------------------------------------- */

enum vt_cli_recipient vt_cli_judge_payment(struct vt_cli *cli,
                                           const char *chain,
                                           const struct vt_address *from,
                                           const struct vt_address *to,
                                           const struct vt_hash *asset)
{
    static const enum vt_cli_recipient verdicts[] = {
        [VT_ADDRESS_KEY] = VT_RECIPIENT_GOOD,
        [VT_ADDRESS_CONTRACT] = VT_RECIPIENT_CONTRACT,
        [VT_ADDRESS_BURN] = VT_RECIPIENT_BURNS,
        [VT_ADDRESS_UNLISTED] = VT_RECIPIENT_UNLISTED,
        [VT_ADDRESS_RETIRED] = VT_RECIPIENT_RETIRED,
        [VT_ADDRESS_KEYLESS] = VT_RECIPIENT_KEYLESS};
    SCOPED_JSON answer = NULL;

    if (vt_address_eq(to, &vt_address_black_hole)) {
        return VT_RECIPIENT_BURNS;
    }
    if (vt_address_is_void(to)) {
        return VT_RECIPIENT_KEYLESS;
    }
    if (vt_cli_query(
            cli, "account.identify", &answer, AS_TEXT("chain", chain),
            AS_ADDRESS("address", to),
            AS_ADDRESS("caller", from != NULL ? from : to),
            AS_HASH("asset", asset != NULL ? asset : &vt_asset_token)) != 0) {
        vt_cli_forget_error(cli);
    }
    for (enum vt_address_kind kind = 0; kind <= VT_ADDRESS_KEYLESS; kind++) {
        if (vt_json_text_is(answer, "kind", vt_address_kind_name(kind))) {
            return kind == VT_ADDRESS_CONTRACT &&
                           !vt_json_bool_or(answer, "accepts", 1)
                       ? VT_RECIPIENT_DECLINES
                       : verdicts[kind];
        }
    }
    return VT_RECIPIENT_GOOD;
}

enum vt_cli_recipient vt_cli_judge_recipient(struct vt_cli *cli,
                                             const char *chain,
                                             const struct vt_address *to)
{
    return vt_cli_judge_payment(cli, chain, NULL, to, NULL);
}

const char *vt_cli_recipient_text(enum vt_cli_recipient verdict)
{
    static const char *const texts[] = {
        [VT_RECIPIENT_BURNS] = "the recipient is the burn address, so nobody "
                               "could spend what it gets",
        [VT_RECIPIENT_UNLISTED] =
            "the recipient cannot spend until the governors add its signature "
            "scheme to the chain, or it rotates to a scheme that the chain has",
        [VT_RECIPIENT_DECLINES] =
            "the recipient is a contract that does not accept plain payments; "
            "call one of its payable methods instead",
        [VT_RECIPIENT_CONTRACT] =
            "the recipient is a contract, which is not told of a plain "
            "payment and may have no way to return it",
        [VT_RECIPIENT_RETIRED] = "the recipient is a retired contract, from "
                                 "which only its last owner can collect",
        [VT_RECIPIENT_KEYLESS] = "the recipient has no key and no contract, so "
                                 "nobody could spend what it gets"};

    return texts[verdict];
}

static int report(struct vt_cli *cli, const char *chain,
                  enum vt_cli_recipient verdict, int may_stop)
{
    const char *text = vt_cli_recipient_text(verdict);
    const char *code = vt_tx_code_name(verdict == VT_RECIPIENT_DECLINES
                                           ? VT_TX_PAYMENT_DECLINED
                                           : VT_TX_DEAD_RECIPIENT);

    /* A repeat must get the outcome of the first transaction. */
    if (may_stop && verdict >= VT_RECIPIENT_DECLINES &&
        !vt_cli_request_is_repeat(cli, chain)) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, code,
                           "nothing was sent, because on chain %s %s (%s)",
                           chain, text, code);
    }
    if (text != NULL) {
        (void)fprintf(stderr, "warning: on chain %s, %s\n", chain, text);
    }
    return 0;
}

void vt_cli_warn_of_recipient(struct vt_cli *cli, const char *chain,
                              const struct vt_address *to)
{
    (void)report(cli, chain, vt_cli_judge_recipient(cli, chain, to), 0);
}

static int has_subchain_prefix(const char *typed)
{
    char text[VT_TYPED_SIZE];

    return vt_text_fold(vt_view_str(typed), text, sizeof text) &&
           strncasecmp(text, "vs1", 3) == 0;
}

const char *vt_cli_prefix_text(const struct vt_json *status, const char *typed)
{
    return has_subchain_prefix(typed) &&
                   vt_json_text_or(status, "parent", "")[0] == '\0'
               ? "the recipient's address starts with vs1, which is for a "
                 "subchain, so "
                 "its owner may never look for the payment here"
               : NULL;
}

void vt_cli_warn_of_prefix(struct vt_cli *cli, const char *typed)
{
    SCOPED_JSON status = NULL;
    const char *text = NULL;

    if (has_subchain_prefix(typed) &&
        vt_cli_chain_status(cli, vt_cli_chain(cli), &status) == 0) {
        text = vt_cli_prefix_text(status, typed);
    }
    vt_cli_forget_error(cli);
    if (text != NULL) {
        (void)fprintf(stderr, "warning: on chain %s, %s\n", vt_cli_chain(cli),
                      text);
    }
}

/* Returns 0 if the payload has no such field of this size. */
static int read_field(const struct vt_record_type *record,
                      const union vt_any_record *payload, const char *name,
                      void *out, size_t size)
{
    for (uint32_t i = 0; i < record->field_count; i++) {
        const struct vt_field_type *field = &record->fields[i];

        if (strcmp(field->name, name) == 0 && field->size == size) {
            memcpy(out, payload->bytes + field->offset, size);
            return 1;
        }
    }
    return 0;
}

/* Every kind that pays on its own chain has the fields `to` and `asset`. A move
 * has the recipient of another chain, which its command checks. */
static int check_payment(struct vt_cli *cli, const char *chain,
                         const struct vt_tx *tx, int may_stop)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    struct vt_hash asset = vt_asset_token;
    union vt_any_record payload;
    struct vt_address to;

    if (type == NULL || (type->flags & VT_KIND_ACTION) == 0 ||
        vt_record_decode(type->record, tx->payload, &payload) != VT_OK ||
        !read_field(type->record, &payload, "to", &to, sizeof to)) {
        return 0;
    }
    /* The node refuses a rehearsed kind free of charge, and every address of
     * the sender's native scheme is a key's. */
    if ((type->flags & VT_KIND_REHEARSED) != 0 ||
        (to.b[0] == tx->sender.b[0] && to.b[0] != VT_SCHEME_SECP256K1)) {
        return 0;
    }
    (void)read_field(type->record, &payload, "asset", &asset, sizeof asset);
    return report(cli, chain,
                  vt_cli_judge_payment(cli, chain, &tx->sender, &to, &asset),
                  may_stop);
}

/* ---- retiring ------------------------------------------------------------ */

/* Returns the account of the contract that `tx` retires, or NULL. */
static struct vt_json *ask_retiring(struct vt_cli *cli, const char *chain,
                                    const struct vt_tx *tx,
                                    struct vt_tx_manage *p)
{
    struct vt_json *account = NULL;

    if (tx->kind == VT_TX_MANAGE &&
        vt_tx_manage_decode(tx->payload, p) == VT_OK &&
        p->act == VT_MANAGE_RETIRE &&
        vt_cli_query(cli, "account.get", &account, AS_TEXT("chain", chain),
                     AS_ADDRESS("address", &p->contract)) != 0) {
        vt_cli_forget_error(cli);
    }
    return account;
}

static void warn_of_empty_collection(struct vt_cli *cli, const char *chain,
                                     const struct vt_tx *tx)
{
    struct vt_tx_manage p;
    SCOPED_JSON account = ask_retiring(cli, chain, tx, &p);
    struct vt_hash asset;

    if (account == NULL || !has_option(cli, "asset") ||
        vt_json_bool_or(account, "incomplete", 0)) {
        return;
    }
    VT_JSON_FOR (balance, vt_json_at(account, "balances")) {
        if (vt_json_get_hash(balance, "asset", &asset, NULL) == VT_OK &&
            vt_hash_eq(&asset, &p.asset)) {
            return;
        }
    }
    (void)fputs("warning: the contract's balance has nothing of this asset to "
                "collect\n",
                stderr);
}

void vt_cli_warn_of_remains(struct vt_cli *cli, const char *chain,
                            struct vt_view raw)
{
    SCOPED_JSON account = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_tx_manage p;
    struct vt_tx tx;

    if (vt_tx_decode(raw, &tx, &err) == VT_OK) {
        account = ask_retiring(cli, chain, &tx, &p);
    }
    VT_JSON_FOR (balance, vt_json_at(account, "balances")) {
        SCOPED_BUF line = VT_BUF_INIT(1024);

        vt_json_expand(balance,
                       "warning: the contract still holds {amount} {symbol}; ",
                       &line);
        vt_json_expand(
            account,
            "its owner collects that with `vtchain contract retire {address}",
            &line);
        vt_json_expand(balance, " --asset {asset}", &line);
        (void)fprintf(stderr, "%s --chain %s`\n", vt_buf_text(&line), chain);
    }
}

/* ---- assets -------------------------------------------------------------- */

void vt_cli_warn_of_closed_origin(const struct vt_json *asset)
{
    if (vt_json_bool_or(asset, "origin_closed", 0)) {
        (void)fprintf(stderr,
                      "warning: %s can no longer be redeemed, because the "
                      "chain that issued it has closed\n",
                      vt_json_label(asset, "symbol"));
    }
}

static void warn_if_not_frozen(struct vt_cli *cli, const char *chain,
                               const struct vt_tx *tx)
{
    struct vt_tx_asset_control p;
    SCOPED_JSON holder = NULL;

    if (tx->kind != VT_TX_ASSET_CONTROL ||
        vt_tx_asset_control_decode(tx->payload, &p) != VT_OK ||
        p.act != VT_DECISION_UNFREEZE) {
        return;
    }
    if (vt_cli_query(cli, "bank.holder", &holder, AS_TEXT("chain", chain),
                     AS_HASH("asset", &p.asset),
                     AS_ADDRESS("address", &p.address)) != 0) {
        vt_cli_forget_error(cli);
    } else if (!vt_json_bool_or(holder, "value.frozen", 0)) {
        (void)fprintf(stderr,
                      "warning: this account is not frozen on chain %s; "
                      "`vtchain asset decisions` lists those that are\n",
                      chain);
    }
}

/* ---- what a transaction replaces ----------------------------------------- */

struct replacing {
    struct vt_cli *cli;
    const char *chain;
    const struct vt_address *sender;
};

/* Returns NULL if the node does not tell. */
static struct vt_json *ask(const struct replacing *r, const char *method,
                           const char *name, const struct vt_address *address)
{
    struct vt_json *answer = NULL;

    if (vt_cli_query(r->cli, method, &answer, AS_TEXT("chain", r->chain),
                     AS_ADDRESS(name, address)) != 0) {
        vt_cli_forget_error(r->cli);
    }
    return answer;
}

/* A repeat changes nothing, so it replaces nothing either. */
static void warn(const struct replacing *r, const struct vt_json *json,
                 const char *template)
{
    SCOPED_BUF line = VT_BUF_INIT(SIZE_MAX);

    if (!vt_cli_request_is_repeat(r->cli, r->chain)) {
        vt_json_expand(json, template, &line);
        (void)fprintf(stderr, "warning: on chain %s, %s\n", r->chain,
                      vt_buf_text(&line));
    }
}

static bool has_address(const struct vt_json *json, const char *path,
                        const struct vt_address *address)
{
    struct vt_address found;

    return vt_address_parse(vt_json_text_or(json, path, ""), &found, NULL) ==
               VT_OK &&
           vt_address_eq(&found, address);
}

static bool has_text(const struct vt_json *json, const char *path)
{
    return vt_json_text_or(json, path, "")[0] != '\0';
}

static void warn_of_lost_roles(const struct replacing *r,
                               const struct vt_json *account,
                               struct vt_view roles)
{
    const char *held = vt_json_text_or(account, "roles", "");
    const char *role;

    for (size_t len; (len = vt_item_next(&held, &role)) > 0;) {
        if (!vt_list_has_name(roles, vt_view_of(role, len))) {
            warn(r, account,
                 "this replaces the roles {roles} of {address}, which loses "
                 "those that you do not name again");
            return;
        }
    }
}

static void warn_of_enrollment(const struct replacing *r,
                               const struct vt_tx_enrollment *p)
{
    SCOPED_JSON answer = ask(r, "permissions.get", "address", &p->account);
    const struct vt_json *account = vt_json_at(answer, "account");

    if (!vt_json_text_is(account, "status", "valid")) {
        return;
    }
    warn_of_lost_roles(r, account, p->roles);
    /* The spare day covers a difference between the clocks. */
    if (vt_json_u64_or(account, "not_after_ms", 0) >
        (uint64_t)vt_clock_wall_ms() + (p->days + 1) * DAY_MS) {
        warn(r, account,
             "this shortens a certificate that is valid until "
             "{not_after_ms:date} UTC; --days sets the new term");
    }
}

static void warn_of_binding(const struct replacing *r,
                            const struct vt_tx_participant *p)
{
    SCOPED_JSON answer = ask(r, "permissions.get", "address", &p->account);
    const struct vt_json *account = vt_json_at(answer, "account");
    struct vt_hash bound;

    if (!vt_json_text_is(account, "status", "valid") ||
        vt_json_get_hash(account, "certificate", &bound, NULL) != VT_OK) {
        return;
    }
    warn_of_lost_roles(r, account, p->roles);
    if (vt_json_bool_or(account, "publisher", 0) &&
        (p->roles.len == 0 || !vt_hash_eq(&bound, &p->certificate))) {
        warn(r, account,
             "this replaces a publisher's certificate; the applications of "
             "{address} run only while it has one with the role `application`");
    }
}

static void warn_of_sponsorship(const struct replacing *r)
{
    SCOPED_JSON terms = ask(r, "sponsor.get", "sponsor", r->sender);
    SCOPED_JSON named = NULL;

    if (!has_text(terms, "value.budget")) {
        return;
    }
    warn(r, terms,
         vt_json_text_is(terms, "value.role", "*")
             ? "this ends your offer to anybody, with {value.budget} left"
         : has_text(terms, "value.role")
             ? "this ends your offer to the role {value.role}, with "
               "{value.budget} left"
             : "this ends your earlier offer, with {value.budget} left");
    named = ask(r, "sponsor.accounts", "sponsor", r->sender);
    VT_JSON_FOR (account, vt_json_at(named, "value.accounts")) {
        warn(r, account,
             "you stop paying for {}, unless the new offer covers it");
    }
}

static void warn_of_guardians(const struct replacing *r,
                              const struct vt_tx_guardians_set *p)
{
    SCOPED_JSON keys = ask(r, "account.keys", "address", r->sender);

    VT_JSON_FOR (guardian, vt_json_at(keys, "guardians")) {
        bool stays = false;

        for (uint32_t i = 0; i < p->count; i++) {
            stays |= has_address(guardian, "address",
                                 &vt_address_list(p->guardians)[i]);
        }
        if (!stays) {
            warn(r, guardian, "this removes the guardian {address}");
        }
        if (has_text(guardian, "approves")) {
            warn(r, guardian,
                 "this ends the recovery in which {address} has approved the "
                 "key {approves}");
        }
    }
    if (p->count > 0 && vt_json_u64_or(keys, "threshold", 0) > 0 &&
        (vt_json_u64_or(keys, "threshold", 0) != p->threshold ||
         vt_json_u64_or(keys, "delay_ms", 0) != p->delay_ms)) {
        warn(r, keys,
             "this replaces the guardians' threshold of {threshold} and delay "
             "of {delay_ms:duration}");
    }
}

static void warn_of_approval(const struct replacing *r,
                             const struct vt_tx_recovery_approve *p)
{
    SCOPED_JSON keys = ask(r, "account.keys", "address", &p->account);

    VT_JSON_FOR (guardian, vt_json_at(keys, "guardians")) {
        if (has_address(guardian, "address", r->sender) &&
            has_text(guardian, "approves") &&
            !has_address(guardian, "approves", &p->key)) {
            warn(r, guardian,
                 "this withdraws your approval of the key {approves}");
        }
    }
}

static void warn_of_limit(const struct replacing *r,
                          const struct vt_address *key)
{
    SCOPED_JSON keys = ask(r, "account.keys", "address", r->sender);

    VT_JSON_FOR (terms, vt_json_at(keys, "limited_keys")) {
        if (!has_address(terms, "key", key) ||
            vt_json_u64_or(terms, "expires_ms", 0) <
                (uint64_t)vt_clock_wall_ms()) {
            continue;
        }
        warn(r, terms,
             "this replaces the key's terms, which last until "
             "{expires_ms:date} UTC");
        VT_JSON_FOR (budget, vt_json_at(terms, "budgets")) {
            warn(r, budget,
                 has_text(budget, "amount")
                     ? "this ends its budget with {amount} {symbol} left"
                     : "this ends its budget with {units} units of {asset} "
                       "left");
        }
    }
}

static void warn_of_offer(const struct replacing *r,
                          const struct vt_address *key)
{
    SCOPED_JSON keys = ask(r, "account.keys", "address", r->sender);

    /* Whoever withdraws an offer needs no warning of that. */
    if (vt_address_eq(key, &(struct vt_address){})) {
        return;
    }
    if (has_text(keys, "offered") && !has_address(keys, "offered", key)) {
        warn(r, keys, "this withdraws the offer to the key {offered}");
    }
    if (vt_json_count(vt_json_at(keys, "guardians")) > 0 ||
        vt_json_count(vt_json_at(keys, "limited_keys")) > 0) {
        warn(r, keys,
             "the account's guardians and limited keys end when the new key "
             "accepts");
    }
}

static void warn_of_replacement(struct vt_cli *cli, const char *chain,
                                const struct vt_tx *tx)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    const struct replacing r = {cli, chain, &tx->sender};
    union vt_any_record record;
    const void *p = &record;

    if (type == NULL ||
        vt_record_decode(type->record, tx->payload, &record) != VT_OK) {
        return;
    }
    switch (tx->kind) {
    case VT_TX_ENROLLMENT:
        warn_of_enrollment(&r, p);
        break;
    case VT_TX_PARTICIPANT:
        warn_of_binding(&r, p);
        break;
    case VT_TX_SPONSOR:
    case VT_TX_SPONSOR_OFFER:
        warn_of_sponsorship(&r);
        break;
    case VT_TX_GUARDIANS_SET:
        warn_of_guardians(&r, p);
        break;
    case VT_TX_RECOVERY_APPROVE:
        warn_of_approval(&r, p);
        break;
    case VT_TX_KEY_LIMIT:
        warn_of_limit(&r, &((const struct vt_tx_key_limit *)p)->key);
        break;
    case VT_TX_KEY_OFFER:
        warn_of_offer(&r, p);
        break;
    default:
        /* Only proposals have a summary, but an owner's act is not one. */
        if (type->summary != NULL &&
            (tx->kind != VT_TX_MANAGE ||
             ((const struct vt_tx_manage *)p)->as_governor)) {
            vt_cli_preview_proposal(cli, chain, tx->kind, tx->payload);
        }
    }
}

/* Bytes that run later may find a contract at the address. A metered
 * transaction has been simulated, unless --gas sends it anyway. */
static int runs_untried(const struct vt_cli *cli, const struct vt_tx *tx)
{
    return !vt_tx_has_flag(tx, VT_KIND_METERED) &&
           !has_option(cli, "dry_run") && !has_option(cli, "unsigned") &&
           !has_option(cli, "nonce");
}

int vt_cli_warn_of_loss(struct vt_cli *cli, const char *chain,
                        const struct vt_tx *tx)
{
    struct vt_tx_compound compound;
    struct vt_tx action;

    if (check_payment(cli, chain, tx, runs_untried(cli, tx)) != 0) {
        return cli->exit_code;
    }
    if (tx->kind == VT_TX_COMPOUND &&
        vt_tx_compound_decode(tx->payload, &compound) == VT_OK) {
        while (vt_compound_take(tx, &compound.actions, &action)) {
            if (check_payment(cli, chain, &action, 0) != 0) {
                return cli->exit_code;
            }
            warn_of_replacement(cli, chain, &action);
        }
    }
    warn_of_replacement(cli, chain, tx);
    warn_of_empty_collection(cli, chain, tx);
    warn_if_not_frozen(cli, chain, tx);
    return 0;
}
