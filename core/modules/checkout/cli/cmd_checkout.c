/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_checkout.c - creates, shows and refunds checkouts. The schema has the
 * other commands.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "cli/link.h"
#include "cli/plugins.h"
#include "cli/send.h"
#include "modules/checkout/checkout.h"
#include "modules/custody/cli/lookup.h"
#include "modules/rates/cli/prices.h"
#include "modules/rates/rates.h"
#include "net/loop.h"

#include <string.h>

#define CLAIM_KEY_LEN 32u

static int read_text(struct vt_cli *cli, const char *what, const char *text,
                     char *out, size_t size)
{
    if (strlen(text) >= size ||
        (text[0] != '\0' && !vt_utf8_is_plain(vt_view_str(text)))) {
        return vt_cli_bad_input(
            cli, "%s must be one line of at most %zu bytes of UTF-8", what,
            size - 1);
    }
    memcpy(out, text, strlen(text) + 1);
    return 0;
}

static int read_name(struct vt_cli *cli, const char *what, const char *text,
                     char *out, size_t size)
{
    return text[0] == '\0' ? vt_cli_bad_input(cli, "%s is empty", what)
                           : read_text(cli, what, text, out, size);
}

static int ask_checkout(struct vt_cli *cli, const struct vt_address *merchant,
                        const char *reference, struct vt_json **out)
{
    if (vt_cli_query(cli, "checkout.get", out, AS_ADDRESS("merchant", merchant),
                     AS_TEXT("reference", reference)) != 0) {
        return cli->exit_code;
    }
    return vt_json_is_object(vt_json_at(*out, "value"))
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED,
                             vt_tx_code_name(VT_TX_NO_CHECKOUT), "'%.70s': %s",
                             reference, vt_tx_code_text(VT_TX_NO_CHECKOUT));
}

static int find_merchant(struct vt_cli *cli, struct vt_address *out)
{
    return vt_cli_key_or_address(
        cli, vt_cli_text(cli, vt_cli_given(cli, "account") ? "account" : "key"),
        out);
}

/* The part after # never reaches a server. */
static void put_link(struct vt_cli *cli, const struct vt_address *merchant,
                     const char *reference, struct vt_buf *out)
{
    char address[91] = "";

    (void)vt_address_format("vt", merchant, address);
    vt_cli_link_page(cli, "page", "/checkout/", out);
    (void)vt_buf_printf(out, "#/%s/%s/", vt_cli_chain(cli), address);
    vt_cli_link_text(reference, out);
}

/* ---- create -------------------------------------------------------------- */

static int read_terms(struct vt_cli *cli, struct vt_checkout_terms *out)
{
    const char *currency = vt_cli_arg(cli, 1);
    const char *url = vt_cli_text(cli, "return_url");
    struct vt_err err = VT_ERR_INIT;

    if (vt_typed_amount(vt_cli_arg(cli, 0), VT_PRICE_DECIMALS, &out->price,
                        &err) != VT_OK) {
        return vt_cli_bad_input(cli, "PRICE '%.60s': %s", vt_cli_arg(cli, 0),
                                err.text);
    }
    if (currency[0] == '\0' || !vt_symbol_is_good(vt_view_str(currency))) {
        return vt_cli_bad_input(
            cli, "CURRENCY '%.60s': write a code in capitals, such as USD",
            currency);
    }
    if (url[0] != '\0' && !vt_checkout_url_is_good(vt_view_str(url))) {
        return vt_cli_bad_input(cli, "--return-url must start with https:// or "
                                     "http://, and be ASCII without spaces");
    }
    return read_text(cli, "CURRENCY", currency, out->currency,
                     sizeof out->currency) != 0 ||
                   read_name(cli, "--reference", vt_cli_text(cli, "reference"),
                             out->reference, sizeof out->reference) != 0 ||
                   read_text(cli, "--shop", vt_cli_text(cli, "shop"), out->shop,
                             sizeof out->shop) != 0 ||
                   read_text(cli, "--description",
                             vt_cli_text(cli, "description"), out->description,
                             sizeof out->description) != 0 ||
                   read_text(cli, "--return-url", url, out->return_url,
                             sizeof out->return_url) != 0 ||
                   vt_cli_percent(cli, "tolerance", 1000, &out->tolerance) != 0
               ? cli->exit_code
               : 0;
}

/* A price in the asset itself needs no rate. */
static int read_offer(struct vt_cli *cli, char *item,
                      struct vt_tx_checkout_create *p,
                      struct vt_cli_asset *offered)
{
    struct vt_checkout_offer *offer = &p->offers[p->offer_count];
    const char *amount = NULL;
    char *equals = strchr(item, '=');
    SCOPED_JSON entry = NULL;
    struct vt_cli_asset asset;

    if (equals != NULL) {
        *equals = '\0';
        amount = equals + 1;
    }
    if (vt_cli_outside_asset(cli, item, &asset, &entry) != 0) {
        return cli->exit_code;
    }
    for (uint32_t i = 0; i < p->offer_count; i++) {
        if (vt_hash_eq(&p->offers[i].asset, &asset.id)) {
            return vt_cli_bad_input(cli, "--accept names %s twice", item);
        }
    }
    if (amount == NULL && strcmp(asset.symbol, p->terms.currency) == 0) {
        amount = vt_cli_arg(cli, 0);
    }
    offer->asset = asset.id;
    offered[p->offer_count++] = asset;
    return amount == NULL ? 0
                          : vt_cli_amount(cli, amount, &asset, &offer->amount);
}

static int read_offers(struct vt_cli *cli, struct vt_tx_checkout_create *p,
                       struct vt_cli_asset *offered)
{
    const char *list = vt_cli_text(cli, "accept");
    char item[200];

    while (vt_item_copy(&list, item, sizeof item) > 0) {
        if (p->offer_count == VT_CHECKOUT_ACCEPTED_MAX) {
            return vt_cli_bad_input(cli, "--accept takes at most %u assets",
                                    VT_CHECKOUT_ACCEPTED_MAX);
        }
        if (read_offer(cli, item, p, offered) != 0) {
            return cli->exit_code;
        }
    }
    return p->offer_count > 0
               ? 0
               : vt_cli_bad_input(cli, "--accept is empty; name outside "
                                       "assets, such as LTC,ETH");
}

/* Only a transaction that has run can be read back. */
static int has_run(struct vt_cli *cli)
{
    const char *stage = vt_cli_text(cli, "wait");

    return strcmp(stage, "final") == 0 || strcmp(stage, "executed") == 0;
}

/* The entry of a checkout's asset, or NULL. */
static const struct vt_json *asset_in(const struct vt_json *answer,
                                      const struct vt_hash *id)
{
    char hex[2 * VT_HASH_LEN + 1];

    vt_hex_encode(id->b, VT_HASH_LEN, hex);
    VT_JSON_FOR (asset, vt_json_at(answer, "value.assets")) {
        if (vt_json_text_is(asset, "asset", hex)) {
            return asset;
        }
    }
    return NULL;
}

static void note_created(struct vt_cli *cli, const struct vt_json *answer,
                         const struct vt_cli_asset *offered, uint32_t count)
{
    if (!vt_json_text_is(answer, "value.state", "open")) {
        vt_cli_note(cli,
                    "note: this checkout exists already, and its state is %s; "
                    "for a new one, give another --reference",
                    vt_json_text_or(answer, "value.state", ""));
        return;
    }
    for (uint32_t i = 0; i < count; i++) {
        const char *due =
            vt_json_text_or(asset_in(answer, &offered[i].id), "due", "0");

        if (strcmp(due, "0") != 0) {
            vt_cli_note(cli, "due: %s %s", due, offered[i].symbol);
        } else {
            vt_cli_note(cli,
                        "note: %s is left out, because it is paused or the "
                        "price is below its minimum",
                        offered[i].symbol);
        }
    }
}

/* Returns 1 after it has put the cause into the command's error. */
static int blame_rate(struct vt_cli *cli, const struct vt_hash *id,
                      const char *prefix, const char *name)
{
    const uint64_t now_ms = (uint64_t)vt_clock_wall_ms();
    const char *code = vt_tx_code_name(VT_TX_STALE_RATE);
    const int exit_code = cli->exit_code;
    SCOPED_JSON rate = NULL;

    if (vt_cli_look_up(cli, "rates.get", &rate, AS_HASH("asset", id)) != 0) {
        return 1;
    }
    if (strcmp(vt_json_text_or(rate, "price", "0"), "0") == 0) {
        (void)vt_cli_fail(
            cli, exit_code, code,
            "%s has never had a rate; have the feeders run `vtchain rates feed "
            "%s%s=PRICE`, or state the amounts with --accept SYMBOL=AMOUNT",
            name, prefix, name);
        return 1;
    }
    if (now_ms < vt_json_u64_or(rate, "from_ms", 0) ||
        now_ms >= vt_json_u64_or(rate, "until_ms", 0)) {
        (void)vt_cli_fail(cli, exit_code, code, "%s: %s", name,
                          vt_tx_code_text(VT_TX_STALE_RATE));
        return 1;
    }
    return 0;
}

/* The chain's refusal does not say which rate it lacks. */
static int explain_rates(struct vt_cli *cli,
                         const struct vt_tx_checkout_create *p,
                         const struct vt_cli_asset *offered)
{
    struct vt_hash currency;
    int is_found;

    if (!vt_currency_id(p->terms.currency, &currency)) {
        return vt_cli_fail(
            cli, cli->exit_code, vt_tx_code_name(VT_TX_STALE_RATE),
            "%s has no rate as a currency, whose code has three capitals; "
            "state the amounts with --accept SYMBOL=AMOUNT",
            p->terms.currency);
    }
    is_found =
        blame_rate(cli, &currency, VT_CURRENCY_PREFIX, p->terms.currency);
    for (uint32_t i = 0; i < p->offer_count && !is_found; i++) {
        is_found = vt_amount_is_zero(p->offers[i].amount) &&
                   blame_rate(cli, &offered[i].id, "", offered[i].symbol);
    }
    return cli->exit_code;
}

static int show_created(struct vt_cli *cli,
                        const struct vt_tx_checkout_create *p,
                        const struct vt_cli_asset *offered,
                        const struct vt_json *outcome)
{
    SCOPED_BUF link = VT_BUF_INIT(VT_CLI_LINK_MAX);
    SCOPED_JSON answer = NULL;
    struct vt_address merchant;

    if (find_merchant(cli, &merchant) != 0 ||
        (has_run(cli) &&
         ask_checkout(cli, &merchant, p->terms.reference, &answer) != 0)) {
        return cli->exit_code;
    }
    if (answer != NULL) {
        note_created(cli, answer, offered, p->offer_count);
    }
    put_link(cli, &merchant, p->terms.reference, &link);
    return vt_cli_say(cli,
                      vt_cli_object(cli, MEMBERS_OF(outcome),
                                    AS_TEXT("link", vt_buf_text(&link)),
                                    AS_JSON(answer != NULL ? "checkout" : NULL,
                                            vt_json_at(answer, "value"))),
                      "{link}\n");
}

static int cmd_create(struct vt_cli *cli)
{
    struct vt_tx_checkout_create p = {.lifetime_ms =
                                          vt_cli_u64(cli, "expires") / 1000000};
    SCOPED_JSON outcome = NULL;
    const struct vt_cli_send send = {
        .kind = VT_TX_CHECKOUT_CREATE, .is_step = 1, .outcome = &outcome};
    struct vt_cli_asset offered[VT_CHECKOUT_ACCEPTED_MAX];
    int code;

    if (read_terms(cli, &p.terms) != 0 || read_offers(cli, &p, offered) != 0) {
        return cli->exit_code;
    }
    code = vt_cli_send_as(cli, send, &p);
    if (code != 0 &&
        strcmp(cli->code, vt_tx_code_name(VT_TX_STALE_RATE)) == 0) {
        return explain_rates(cli, &p, offered);
    }
    return outcome != NULL ? show_created(cli, &p, offered, outcome) : code;
}

/* ---- show and list ------------------------------------------------------- */

static void print_table(const struct vt_json *rows,
                        const struct vt_column *columns, size_t count)
{
    if (vt_json_count(rows) > 0) {
        (void)putchar('\n');
        (void)vt_table_array(rows, columns, count, "", stdout);
    }
}

/* What the columns RECEIVED and REFUNDED would hide. */
static void print_remarks(const struct vt_json *answer)
{
    VT_JSON_FOR (asset, vt_json_at(answer, "value.assets")) {
        if (vt_json_text_is(asset, "due", "0") &&
            !vt_json_text_is(asset, "refundable", "0")) {
            vt_json_show(
                asset,
                "{refundable} {symbol} does not count, because the checkout "
                "does not accept that asset; it can be refunded\n");
        }
    }
    VT_JSON_FOR (refund, vt_json_at(answer, "refunds")) {
        if (vt_json_text_is(refund, "state", "offered")) {
            vt_json_show(refund,
                         "REFUNDED includes '{name}' ({amount} {symbol}), "
                         "which is only offered: nobody has used its link\n");
        }
    }
}

static void print_checkout(const struct vt_json *answer)
{
    static const struct vt_column assets[] = {
        {"ASSET", "symbol", 0},    {"DUE", "due", 1},
        {"PENDING", "pending", 1}, {"RECEIVED", "received", 1},
        {"EXCESS", "excess", 1},   {"REFUNDED", "refunded", 1},
        {"TO PAY", "to_pay", 1},   {"ADDRESS", "address", 0}};
    static const struct vt_column payments[] = {
        {"PAYMENT", "amount", 1}, {"ASSET", "symbol", 0},
        {"STATE", "state", 0},    {"CONFIRMATIONS", "confirmations", 1},
        {"LATE", "late", 0},      {"TRANSACTION", "transaction", 0}};
    static const struct vt_column refunds[] = {
        {"REFUND", "name", 0},   {"AMOUNT", "amount", 1},
        {"ASSET", "symbol", 0},  {"STATE", "state", 0},
        {"PAYOUT", "payout", 1}, {"TO", "destination", 0}};

    vt_json_show(
        vt_json_at(answer, "value"),
        "reference  {reference}\nstate      {state}\n"
        "price      {price} {currency}\n"
        "created    {created_ms:date}\nexpires    {expires_ms:date}\n");
    print_table(vt_json_at(answer, "value.assets"), VT_COLUMNS(assets));
    print_remarks(answer);
    print_table(vt_json_at(answer, "payments"), VT_COLUMNS(payments));
    print_table(vt_json_at(answer, "refunds"), VT_COLUMNS(refunds));
}

static int cmd_show(struct vt_cli *cli)
{
    SCOPED_JSON answer = NULL;
    struct vt_address merchant;

    return vt_cli_key_or_address(cli, vt_cli_arg(cli, 0), &merchant) != 0 ||
                   ask_checkout(cli, &merchant, vt_cli_arg(cli, 1), &answer) !=
                       0
               ? cli->exit_code
               : vt_cli_show(cli, vt_json_hold(answer), print_checkout);
}

static void print_list(const struct vt_json *answer)
{
    static const struct vt_column columns[] = {{"NUMBER", "number", 1},
                                               {"REFERENCE", "reference", 0},
                                               {"PRICE", "price", 1},
                                               {"CURRENCY", "currency", 0},
                                               {"STATE", "state", 0}};

    (void)vt_table_array(vt_json_at(answer, "items"), VT_COLUMNS(columns),
                         "no checkouts", stdout);
    if (vt_json_u64_or(answer, "next", 0) != 0) {
        vt_json_show(answer, "for older ones, add --before {next}\n");
    }
}

static int cmd_list(struct vt_cli *cli)
{
    const uint64_t before = vt_cli_u64(cli, "before");
    struct vt_json *answer = NULL;
    struct vt_address merchant;

    return vt_cli_key_or_address(cli, vt_cli_arg(cli, 0), &merchant) != 0 ||
                   vt_cli_query(
                       cli, "checkout.list", &answer,
                       AS_ADDRESS("merchant", &merchant),
                       AS_NUMBER("count", vt_cli_u64(cli, "count")),
                       AS_NUMBER(before != 0 ? "before" : NULL, before)) != 0
               ? cli->exit_code
               : vt_cli_show(cli, answer, print_list);
}

/* ---- refund -------------------------------------------------------------- */

/* --asset, or else the only one that the customer has paid. */
static int choose_asset(struct vt_cli *cli, const struct vt_json *answer,
                        struct vt_cli_asset *out)
{
    const char *name = vt_cli_text(cli, "asset");
    size_t count = 0;

    if (name[0] != '\0') {
        return vt_cli_asset_get(cli, name, out);
    }
    VT_JSON_FOR (asset, vt_json_at(answer, "value.assets")) {
        if (!vt_json_text_is(asset, "received", "0")) {
            name = vt_json_text_or(asset, "asset", "");
            count++;
        }
    }
    if (count != 1) {
        return vt_cli_failed(
            cli, count == 0 ? "the checkout has no final payment to refund"
                            : "the checkout was paid in several assets; name "
                              "one with --asset");
    }
    return vt_cli_asset_get(cli, name, out);
}

static int read_refund(struct vt_cli *cli, const struct vt_json *answer,
                       struct vt_tx_checkout_refund *p)
{
    const char *amount = vt_cli_arg(cli, 1);
    const char *to = vt_cli_text(cli, "to");
    struct vt_cli_asset asset = {.decimals = 0};

    /* An unset variable in a script must not make a link instead. */
    if (vt_cli_given(cli, "to") &&
        (to[0] == '\0' || !vt_outside_text_is_good(vt_view_str(to)))) {
        return vt_cli_bad_input(cli, "--to '%.60s' is no outside address", to);
    }
    if (read_text(cli, "--to", to, p->destination, sizeof p->destination) !=
            0 ||
        read_name(cli, "--name", vt_cli_text(cli, "name"), p->refund,
                  sizeof p->refund) != 0 ||
        choose_asset(cli, answer, &asset) != 0 ||
        (vt_cli_given(cli, "max_fee") &&
         vt_cli_amount(cli, vt_cli_text(cli, "max_fee"), &asset, &p->fee_max) !=
             0)) {
        return cli->exit_code;
    }
    p->asset = asset.id;
    p->deducts_fee = vt_cli_flag(cli, "deduct_fee");
    p->portion = strcmp(amount, "excess") == 0 ? VT_PORTION_EXCESS
                 : strcmp(amount, "all") == 0  ? VT_PORTION_ALL
                                               : VT_PORTION_PART;
    return p->portion == VT_PORTION_PART
               ? vt_cli_amount(cli, amount, &asset, &p->amount)
               : 0;
}

/* Appends a new secret key to the link. It is stored nowhere else. */
static int make_claim_key(struct vt_cli *cli, struct vt_address *address,
                          struct vt_buf *link)
{
    const struct vt_signature *scheme;
    uint8_t seed[CLAIM_KEY_LEN];
    uint8_t secret[VT_TX_LARGE_PK_MAX];
    uint8_t key[VT_TX_LARGE_PK_MAX];
    char hex[2 * CLAIM_KEY_LEN + 1];

    if (vt_cli_has_request_id(cli) || vt_cli_flag(cli, "dry_run") ||
        vt_cli_given(cli, "unsigned") || vt_cli_given(cli, "add_to") ||
        !has_run(cli)) {
        return vt_cli_usage(
            cli, "a refund link is printed only by a command that sends at "
                 "once and waits, without --request-id; --name already makes a "
                 "repeat harmless. Otherwise give --to");
    }
    if (vt_cli_scheme(cli, "schnorr", &scheme) != 0) {
        return cli->exit_code;
    }
    if (scheme->seed_len != sizeof seed || scheme->sk_len > sizeof secret ||
        vt_random(seed, sizeof seed) != VT_OK ||
        scheme->keypair(seed, secret, key) != VT_OK) {
        return vt_cli_failed(cli, "no claim key could be made; try again");
    }
    vt_address_from_key(VT_SCHEME_SCHNORR, vt_view_of(key, scheme->pk_len),
                        address);
    vt_hex_encode(seed, sizeof seed, hex);
    (void)vt_buf_printf(link, "?claim=%s", hex);
    return 0;
}

static void note_offer(struct vt_cli *cli, const struct vt_json *refund)
{
    const char *amount = vt_json_text_or(refund, "amount", "");
    const char *symbol = vt_json_text_or(refund, "symbol", "");

    vt_cli_note(
        cli,
        "whoever has this link can claim %s %s; send it only to the customer",
        amount, symbol);
    if (vt_json_text_is(refund, "obstacle", "asset_paused")) {
        vt_cli_note(cli, "warning: the link does not work while %s is paused",
                    symbol);
    } else if (vt_json_text_is(refund, "obstacle", "no_funds")) {
        vt_cli_note(cli,
                    "warning: the link does not work until you hold %s %s and "
                    "%s %s for the outside fee; add funds, or revoke it and "
                    "refund under another --name with --deduct-fee",
                    amount, symbol, vt_json_text_or(refund, "fee_max", ""),
                    symbol);
    }
}

/* Returns what the same words would refund now under a new name. It is NULL for
 * a stated amount, and borrowed from the answer. */
static const char *note_earlier(struct vt_cli *cli,
                                const struct vt_tx_checkout_refund *p,
                                const struct vt_json *answer)
{
    const struct vt_json *asset = asset_in(answer, &p->asset);
    const char *owed =
        p->portion == VT_PORTION_PART
            ? NULL
            : vt_json_text_or(asset,
                              p->portion == VT_PORTION_EXCESS ? "excess"
                                                              : "refundable",
                              "0");

    vt_cli_note(cli,
                "note: this is the earlier refund '%s', and nothing more is "
                "refunded; another --name makes a new one",
                p->refund);
    if (owed != NULL && strcmp(owed, "0") != 0) {
        vt_cli_note(cli, "warning: %s %s is still owed", owed,
                    vt_json_text_or(asset, "symbol", ""));
    }
    return owed;
}

/* A shop that holds only this payment cannot pay the outside fee on top. */
static int explain_funds(struct vt_cli *cli,
                         const struct vt_tx_checkout_refund *p)
{
    const int exit_code = cli->exit_code;
    char refusal[sizeof cli->message];
    SCOPED_JSON quote = NULL;

    memcpy(refusal, cli->message, sizeof refusal);
    if (vt_cli_quote(cli, &p->asset, NULL, NULL, &quote) != 0) {
        return cli->exit_code;
    }
    return vt_cli_fail(cli, exit_code, vt_tx_code_name(VT_TX_NO_FUNDS),
                       "%.600s; besides its amount, a refund needs the limit "
                       "of the outside fee, by default about %s %s; add funds, "
                       "or take the fee from the amount with --deduct-fee",
                       refusal, vt_json_text_or(quote, "fee_limit", "?"),
                       vt_json_text_or(quote, "symbol", ""));
}

static int show_refund(struct vt_cli *cli, const struct vt_address *merchant,
                       const struct vt_tx_checkout_refund *p, int is_earlier,
                       const struct vt_json *outcome, const char *link)
{
    SCOPED_JSON answer = NULL;
    const struct vt_json *refund;
    const char *owed;

    if (ask_checkout(cli, merchant, p->reference, &answer) != 0) {
        return cli->exit_code;
    }
    refund = vt_json_named(vt_json_at(answer, "refunds"), p->refund);
    if (vt_json_text_is(refund, "state", "failed") ||
        vt_json_text_is(refund, "state", "cancelled")) {
        return vt_cli_failed(cli,
                             "the refund '%s' has ended as %s; to try again, "
                             "give another --name",
                             p->refund, vt_json_text_or(refund, "state", ""));
    }
    owed = is_earlier ? note_earlier(cli, p, answer) : NULL;
    if (vt_json_text_is(refund, "state", "offered")) {
        note_offer(cli, refund);
    } else {
        link = NULL;
    }
    return vt_cli_say(
        cli,
        vt_cli_object(cli, MEMBERS_OF(outcome), AS_JSON("refund", refund),
                      AS_BOOL("earlier", is_earlier), IF_TEXT("owed", owed),
                      IF_TEXT("link", link)),
        link != NULL ? "{link}\n"
                     : "{refund.amount} {refund.symbol} to "
                       "{refund.destination}: {refund.state}\n");
}

static int cmd_refund(struct vt_cli *cli)
{
    struct vt_tx_checkout_refund p = {.portion = 0};
    SCOPED_BUF link = VT_BUF_INIT(VT_CLI_LINK_MAX);
    SCOPED_JSON answer = NULL;
    SCOPED_JSON outcome = NULL;
    const struct vt_cli_send send = {.kind = VT_TX_CHECKOUT_REFUND,
                                     .is_step = has_run(cli),
                                     .outcome = has_run(cli) ? &outcome : NULL};
    struct vt_address merchant;
    int code;

    if (read_name(cli, "REFERENCE", vt_cli_arg(cli, 0), p.reference,
                  sizeof p.reference) != 0 ||
        find_merchant(cli, &merchant) != 0 ||
        ask_checkout(cli, &merchant, p.reference, &answer) != 0 ||
        read_refund(cli, answer, &p) != 0) {
        return cli->exit_code;
    }
    put_link(cli, &merchant, p.reference, &link);
    if (p.destination[0] == '\0' &&
        make_claim_key(cli, &p.claimant, &link) != 0) {
        return cli->exit_code;
    }
    code = vt_cli_send_as(cli, send, &p);
    if (code != 0 && !p.deducts_fee && p.destination[0] != '\0' &&
        strcmp(cli->code, vt_tx_code_name(VT_TX_NO_FUNDS)) == 0) {
        return explain_funds(cli, &p);
    }
    return outcome != NULL
               ? show_refund(cli, &merchant, &p,
                             vt_json_named(vt_json_at(answer, "refunds"),
                                           p.refund) != NULL,
                             outcome, vt_buf_text(&link))
               : code;
}

#define PAGE                                                                   \
    OPTION("page", VT_T_STRING, 0, "", "0..2000", "URL", VT_COMPLETE_NONE,     \
           "the payment page that your customers use; that of the node's web " \
           "service by default")
#define MERCHANT_ARG ARG("MERCHANT", "an address, or the name of a key")
#define REFERENCE_ARG ARG("REFERENCE", "the merchant's name for the checkout")

const struct vt_cli_command vt_cli_checkout_commands[] = {
    {.path = "checkout create",
     .summary = "ask for a payment from an outside wallet, and print its link",
     .details = "The amounts are fixed at the live rates, unless you state "
                "them. Repeating the command prints the same link, also after "
                "the expiry. All texts are public.",
     .args = {ARG("PRICE", "in whole units of the currency"),
              ARG("CURRENCY", "a code that the feeders report, such as USD")},
     .options = {OPTION("reference", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL,
                        "TEXT", VT_COMPLETE_NONE,
                        "its public name, such as an order number"),
                 OPTION("accept", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL,
                        "LIST", VT_COMPLETE_NONE,
                        "outside assets, each as SYMBOL or SYMBOL=AMOUNT"),
                 DURATION("expires", "15m", "1s..30d",
                          "how long the amounts are valid"),
                 PERCENT("tolerance", "0",
                         "how much of the price may be missing, up to 10"),
                 STRING("shop", "TEXT", "the name that the page shows"),
                 STRING("description", "TEXT", "what is sold"),
                 STRING("return_url", "URL", "the link back to the shop"), PAGE,
                 TX_OPTIONS, ACTION_OPTIONS},
     .example = "vtchain checkout create 25 USD --accept LTC,ETH --reference "
                "order-17 --key alice",
     .run = cmd_create,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "checkout show",
     .summary = "show a checkout with its payments and refunds",
     .args = {MERCHANT_ARG, REFERENCE_ARG},
     .options = {CHAIN, KEYS},
     .example = "vtchain checkout show alice order-17",
     .run = cmd_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "checkout list",
     .summary = "list the checkouts of a merchant, newest first",
     .args = {MERCHANT_ARG},
     .options = {COUNT("count", "50", "1..100", "how many to list"),
                 COUNT("before", "0", NULL,
                       "list those below this number; 0 starts at the newest"),
                 CHAIN, KEYS},
     .example = "vtchain checkout list alice",
     .run = cmd_list,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "checkout refund",
     .summary = "pay back what a checkout has received",
     .details = "Without --to, it prints a secret link at which the customer "
                "enters the address. Repeating the command pays nothing more, "
                "but replaces a link that was not used.",
     .args = {REFERENCE_ARG,
              ARG("AMOUNT", "in whole units of the asset, or excess, or all")},
     .options = {STRING("to", "ADDRESS", "the customer's outside address"),
                 TEXT("name", "refund", "TEXT", VT_COMPLETE_NONE,
                      "your name for the refund; a further one needs another"),
                 STRING("asset", "ASSET",
                        "the asset, if the customer has paid several"),
                 STRING("max_fee", "AMOUNT",
                        "most that the outside fee may be; twice the "
                        "operators' quote by default"),
                 FLAG("deduct_fee", "send the customer that much less"), PAGE,
                 TX_OPTIONS, ACTION_OPTIONS},
     .example = "vtchain checkout refund order-17 excess --key alice",
     .run = cmd_refund,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
