/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_pay.c - pays an application's use fee or its rent.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/send.h"
#include "ledger/rules.h"
#include "modules/applications/cli/commands.h"
#include "modules/applications/cli/lookup.h"
#include "modules/applications/cli/use_fee.h"
#include "modules/hosting/cli/files.h"

static int encode_use(struct vt_cli *cli, const struct vt_json *app,
                      uint32_t count, struct vt_buf *payload)
{
    const char *name = vt_json_text_or(app, "application.name", "");
    const char *each = vt_json_text_or(app, "version.use_fee", "0");
    const char *most = vt_cli_text(cli, "use_fee");
    struct vt_tx_app_pay p = {.name = vt_view_str(name), .count = count};
    struct vt_err err = VT_ERR_INIT;
    struct vt_amount price = {0, 0};
    SCOPED_JSON status = vt_cli_ask_chain(cli, "chain.status");
    struct vt_rules prices;

    if (status == NULL) {
        return cli->exit_code;
    }
    vt_cli_fee_rules(status, &prices);
    if (vt_typed_amount(most, prices.gas_decimals, &p.fee_max, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "--use-fee '%.60s': %s", most, err.text);
    }
    (void)vt_amount_parse(each, prices.gas_decimals, &price, NULL);
    /* The ledger answers a repeat, whose first attempt paid an older price. */
    if ((!vt_amount_mul_u64(price, count, &price) ||
         vt_amount_cmp(price, p.fee_max) > 0) &&
        !vt_cli_request_id_is_used(cli, vt_cli_chain(cli))) {
        return vt_cli_fail(cli, VT_EXIT_FAILED,
                           vt_tx_code_name(VT_TX_USE_FEE_TOO_HIGH),
                           "%s asks for %u times %s, which is above --use-fee "
                           "%.60s; nothing was sent",
                           name, count, each, most);
    }
    return vt_tx_app_pay_encode(&p, payload) == VT_OK ? 0
                                                      : vt_cli_no_memory(cli);
}

int vt_cli_use_fee(struct vt_cli *cli, const struct vt_address *contract,
                   struct vt_buf *payload)
{
    SCOPED_JSON app = NULL;
    int code = vt_app_of_contract(cli, contract, &app);

    if (code == 0) {
        code = app != NULL
                   ? encode_use(cli, app, 1, payload)
                   : vt_cli_fail(cli, VT_EXIT_FAILED,
                                 vt_tx_code_name(VT_TX_NO_APPLICATION),
                                 "this contract belongs to no application, so "
                                 "--use-fee cannot pay for it or for the "
                                 "contracts that it calls");
    }
    return code;
}

static int pay_rent(struct vt_cli *cli, const struct vt_json *app)
{
    struct vt_tx_file_rent p = {.amount = {0, 0}};
    struct vt_hosted_file bundle;

    (void)vt_json_get_hash(app, "bundle.id", &p.file, NULL);
    if (vt_cli_file_find(cli, &p.file, &bundle) != 0 ||
        vt_cli_file_rent(cli, &bundle, vt_cli_u64(cli, "rent"), &p.amount) !=
            0) {
        return cli->exit_code;
    }
    return vt_cli_send(cli, VT_TX_FILE_RENT, &p);
}

int vt_cmd_app_pay(struct vt_cli *cli)
{
    const int is_rent = vt_cli_given(cli, "rent");
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_JSON app = NULL;
    char name[VT_APP_NAME_MAX + 1];

    if (is_rent == vt_cli_given(cli, "use_fee") ||
        (is_rent && vt_cli_given(cli, "count"))) {
        return vt_cli_usage(cli, "give either --use-fee MAX, perhaps with "
                                 "--count, or --rent DAYS");
    }
    if (vt_app_name(cli, name) != 0 || vt_app_status(cli, name, 0, &app) != 0) {
        return cli->exit_code;
    }
    if (vt_app_is(app, "retired") &&
        !vt_cli_request_id_is_used(cli, vt_cli_chain(cli))) {
        return vt_cli_fail(cli, VT_EXIT_FAILED,
                           vt_tx_code_name(VT_TX_NO_APPLICATION),
                           "%s is retired, so there is nothing to pay", name);
    }
    if (is_rent) {
        return pay_rent(cli, app);
    }
    return encode_use(cli, app, (uint32_t)vt_cli_u64(cli, "count"), &payload) !=
                   0
               ? cli->exit_code
               : vt_cli_tx_send(cli, VT_TX_APP_PAY, vt_buf_view(&payload));
}
