/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_invoice.c - creates and pays invoices. The schema has the other commands.
 */
#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/link.h"
#include "cli/send.h"
#include "modules/exchange/cli/commands.h"
#include "modules/invoices/schema.h"
#include "net/loop.h"

#include <string.h>

static int read_reference(struct vt_cli *cli, const char *text,
                          struct vt_view *out)
{
    *out = vt_view_str(text);
    return out->len > 0 && out->len <= VT_REFERENCE_MAX &&
                   vt_utf8_is_plain(*out)
               ? 0
               : vt_cli_bad_input(
                     cli, "a reference is one line of 1 to %u bytes of UTF-8",
                     VT_REFERENCE_MAX);
}

static void put_link(struct vt_cli *cli, const char *merchant,
                     struct vt_buf *out)
{
    vt_cli_link_page(cli, "wallet", "/wallet/", out);
    (void)vt_buf_printf(out, "#/pay?chain=%s&merchant=%s&reference=",
                        vt_cli_chain(cli), merchant);
    vt_cli_link_text(vt_cli_text(cli, "reference"), out);
}

static int show_created(struct vt_cli *cli, const struct vt_json *outcome)
{
    SCOPED_BUF link = VT_BUF_INIT(VT_CLI_LINK_MAX);
    struct vt_address merchant = {{0}};
    char address[91] = "";

    (void)vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &merchant);
    (void)vt_address_format("vt", &merchant, address);
    put_link(cli, address, &link);
    vt_cli_note(cli,
                "the customer pays at this link, or with `vtchain invoices pay "
                "%s REFERENCE`",
                address);
    return vt_cli_say(cli,
                      vt_cli_object(cli, MEMBERS_OF(outcome),
                                    AS_TEXT("merchant", address),
                                    AS_TEXT("link", vt_buf_text(&link))),
                      "{link}\n");
}

static int cmd_create(struct vt_cli *cli)
{
    struct vt_tx_invoice_create p = {.expires_ms =
                                         (uint64_t)vt_clock_wall_ms() +
                                         vt_cli_u64(cli, "expires") / 1000000};
    SCOPED_JSON outcome = NULL;
    const struct vt_cli_send send = {
        .kind = VT_TX_INVOICE_CREATE, .is_step = 1, .outcome = &outcome};
    struct vt_tx_invoice_create first;
    int code;

    if (read_reference(cli, vt_cli_text(cli, "reference"), &p.reference) != 0 ||
        vt_cli_asset_amount(cli, vt_cli_arg(cli, 1), vt_cli_arg(cli, 0),
                            &p.asset, &p.amount) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_INVOICE_CREATE,
                             &first)) {
        p.expires_ms = first.expires_ms;
    }
    code = vt_cli_send_as(cli, send, &p);
    return outcome != NULL ? show_created(cli, outcome) : code;
}

/* The chain's own refusal, which comes before any quote is asked for. */
static uint32_t refusal_of(const char *state)
{
    return strcmp(state, "open") == 0        ? VT_TX_DONE
           : strcmp(state, "paid") == 0      ? VT_TX_INVOICE_PAID
           : strcmp(state, "cancelled") == 0 ? VT_TX_INVOICE_CANCELLED
           : strcmp(state, "expired") == 0   ? VT_TX_INVOICE_EXPIRED
                                             : VT_TX_NO_INVOICE;
}

static int ask_invoice(struct vt_cli *cli, const struct vt_address *merchant,
                       struct vt_cli_payment *p)
{
    SCOPED_JSON invoice = NULL;
    uint32_t refusal;

    if (vt_cli_look_up(cli, "invoices.get", &invoice,
                       AS_ADDRESS("merchant", merchant),
                       AS_TEXT("reference", vt_cli_arg(cli, 1))) != 0) {
        return cli->exit_code;
    }
    refusal = refusal_of(vt_json_text_or(invoice, "state", ""));
    /* The ledger answers a repeat, whose first attempt has paid the invoice. */
    if (refusal != VT_TX_DONE &&
        (invoice == NULL ||
         !vt_cli_request_id_is_used(cli, vt_cli_chain(cli)))) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, vt_tx_code_name(refusal),
                           "nothing was sent: %s", vt_tx_code_text(refusal));
    }
    return vt_cli_asset_get(cli, vt_json_text_or(invoice, "asset", ""),
                            &p->wanted) != 0
               ? cli->exit_code
               : vt_cli_amount(cli, vt_json_text_or(invoice, "amount", ""),
                               &p->wanted, &p->amount);
}

static int cmd_pay(struct vt_cli *cli)
{
    const char *merchant = vt_cli_arg(cli, 0);
    struct vt_cli_payment p = {.amount = {0, 0}};
    struct vt_tx_invoice_pay first;
    struct vt_tx_invoice_pay tx;
    int code = 0;

    if (vt_cli_key_or_address(cli, merchant, &tx.to) != 0 ||
        read_reference(cli, vt_cli_arg(cli, 1), &tx.reference) != 0 ||
        ask_invoice(cli, &tx.to, &p) != 0) {
        return cli->exit_code;
    }
    p.to = &tx.to;
    p.spent = p.wanted;
    if (vt_cli_given(cli, "with")) {
        code = vt_cli_asset_get(cli, vt_cli_text(cli, "with"), &p.spent);
    }
    if (code == 0 && vt_cli_request_first(cli, VT_CLI_MAIN_STEP,
                                          VT_TX_INVOICE_PAY, &first)) {
        p.first_limit = &first.limit;
    }
    code = code != 0 ? code : vt_cli_payment_agree(cli, &p);
    if (code != 0 || vt_cli_flag(cli, "quote")) {
        return code;
    }
    tx.asset = p.wanted.id;
    tx.amount = p.amount;
    tx.limit = p.limit;
    return vt_cli_trade_send(cli, VT_TX_INVOICE_PAY, &tx, &p.spent);
}

const struct vt_cli_command vt_cli_invoice_commands[] = {
    {.path = "invoices create",
     .summary = "ask for a payment, and print the link at which it is paid",
     .details = "The link opens the wallet, where the customer pays with any "
                "asset. An invoice is paid at most once, and a reference "
                "cannot be used again.",
     .args = {ARG("AMOUNT", "in whole units"),
              ARG("ASSET", "symbol, ISSUER/SYMBOL or id")},
     .options = {OPTION("reference", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL,
                        "TEXT", VT_COMPLETE_NONE,
                        "its public name, such as an order number"),
                 DURATION("expires", "1h", "1s..10000d",
                          "how long it can be paid"),
                 OPTION("wallet", VT_T_STRING, 0, "", "0..2000", "URL",
                        VT_COMPLETE_NONE,
                        "the wallet that your customers use; that of the "
                        "node's web service by default"),
                 TX_OPTIONS, ACTION_OPTIONS},
     .example =
         "vtchain invoices create 25 BVC --reference order-17 --key alice",
     .run = cmd_create,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "invoices pay",
     .summary = "pay an invoice with any asset",
     .args = {ARG("MERCHANT", "an address, or the name of a key"),
              ARG("REFERENCE", "the invoice's reference")},
     .options = {STRING("with", "ASSET",
                        "the asset that you spend; the invoice's by default"),
                 PAYMENT_OPTIONS},
     .example = "vtchain invoices pay alice order-17 --key bob",
     .run = cmd_pay,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
