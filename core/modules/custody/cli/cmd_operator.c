/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_operator.c - the commands that run with an operator's key and adapter.
 */
#include "base/bech32.h"
#include "base/bytes.h"
#include "base/log.h"
#include "modules/custody/cli/operator.h"
#include "modules/custody/cli/vault_args.h"
#include "net/loop.h"

#define TROUBLES_MAX ((size_t)1 << 20)

static int cmd_key(struct vt_cli *cli)
{
    struct vt_cli_adapter adapter;
    int code = vt_cli_adapter_open(cli, &adapter);

    if (code == 0) {
        char text[VT_BECH32_TEXT_MAX + 2 * VT_AD_KEY_MAX + 1];
        size_t len;

        (void)vt_address_format("vt", &adapter.key.account, text);
        len = strlen(text);
        text[len] = ':';
        vt_hex_encode(adapter.public_key.data, adapter.public_key.len,
                      text + len + 1);
        code = vt_cli_show_text(cli, "operator", text);
    }
    vt_cli_adapter_close(&adapter);
    return code;
}

static int deploy(struct vt_cli *cli, const struct vt_cli_adapter *adapter,
                  const struct vt_tx_custody_vault *terms)
{
    struct vt_view keys[VT_AD_KEYS_MAX];
    const struct vt_ad_vault vault = {
        .size = VT_UPTO(struct vt_ad_vault, locator),
        .threshold = terms->threshold,
        .keys = {keys, terms->operator_count, sizeof *keys}};
    SCOPED_BUF locator = VT_BUF_INIT(VT_AD_ID_MAX);
    struct vt_err err = VT_ERR_INIT;
    char text[2 * VT_AD_ID_MAX + 1];
    struct vt_sink sink;
    uint64_t tip;
    vt_status status;

    if (adapter->table->deploy == NULL) {
        return vt_cli_failed(cli, "a vault of this network needs no contract; "
                                  "run `vtchain settlement vault`");
    }
    for (uint32_t i = 0; i < terms->operator_count; i++) {
        keys[i] = terms->operators[i].key;
    }
    vt_buf_sink(&locator, &sink);
    status = adapter->table->tip(adapter->instance, &tip, &err);
    if (status == VT_OK) {
        status = adapter->table->deploy(adapter->instance, &vault, &sink, &err);
    }
    vt_hex_encode(locator.data, locator.len, text);
    return status == VT_OK ? vt_cli_show_text(cli, "locator", text)
                           : vt_cli_fail_err(cli, &err);
}

static int cmd_deploy(struct vt_cli *cli)
{
    struct vt_cli_vault_args args;
    struct vt_cli_adapter adapter;
    int code = vt_cli_vault_args(cli, &args);

    if (code != 0) {
        return code;
    }
    code = vt_cli_adapter_open(cli, &adapter);
    code = code != 0 ? code : deploy(cli, &adapter, &args.terms);
    vt_cli_adapter_close(&adapter);
    return code;
}

static int operate(struct vt_operator *op)
{
    const uint64_t every_ms = vt_cli_u64(op->cli, "every") / 1000000;
    const int is_once = vt_cli_flag(op->cli, "once");

    vt_catch_interrupts(0);
    vt_log_set_clock(vt_clock_wall_ms);
    while (!vt_interrupted) {
        vt_operator_round(op);
        if (op->has_acted) {
            continue;
        }
        if (is_once) {
            return op->troubles.len == 0
                       ? 0
                       : vt_cli_failed(op->cli, "%.*s",
                                       (int)op->troubles.len - 1,
                                       (const char *)op->troubles.data);
        }
        vt_sleep_ms(every_ms);
    }
    return 0;
}

static int cmd_operate(struct vt_cli *cli)
{
    struct vt_operator op = {
        .cli = cli,
        .bump_after_ms = vt_cli_u64(cli, "bump_after") / 1000000,
        .handover_ms = vt_cli_u64(cli, "handover") / 1000000,
        .audit_every_ms = vt_cli_u64(cli, "audit_every") / 1000000,
        .held = VT_BUF_INIT(VT_HELD_BYTES_MAX),
        .known_troubles = VT_BUF_INIT(TROUBLES_MAX),
        .troubles = VT_BUF_INIT(TROUBLES_MAX)};
    int code = vt_cli_adapter_open(cli, &op.adapter);

    code = code != 0 ? code : operate(&op);
    vt_cli_adapter_close(&op.adapter);
    vt_operator_fini(&op);
    vt_buf_fini(&op.known_troubles);
    vt_buf_fini(&op.held);
    vt_buf_fini(&op.troubles);
    return code;
}

const struct vt_cli_command vt_cli_operator_commands[] = {
    {.path = "settlement key",
     .summary =
         "print an operator's account and outside key, for the governors",
     .args = {NETWORK_ARG},
     .options = {ADAPTER_OPTIONS},
     .example = "vtchain settlement key litecoin --key alice",
     .run = cmd_key,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement deploy",
     .summary = "create a vault's contract, and print its locator",
     .details = "The operator's outside account pays for it.",
     .args = {VAULT_ARGS},
     .options = {ADAPTER_OPTIONS},
     .example =
         "vtchain settlement deploy ethereum " EXAMPLE_VAULT " --key alice",
     .run = cmd_deploy,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement operate",
     .summary = "run an operator of a network's vaults, until interrupted",
     .details = "Reports deposits, and approves, signs and sends withdrawals. "
                "It prints each of its transactions, and logs each trouble "
                "when it begins. It keeps no files.",
     .args = {NETWORK_ARG},
     .options = {DURATION("every", "10s", "10ms..10m",
                          "pause after a round without work"),
                 DURATION("bump_after", "30m", "0s..7d",
                          "when a payout that is not mined counts as stuck"),
                 DURATION("handover", "1m", "0s..1h",
                          "when the next operator sends a payout, too"),
                 DURATION("audit_every", "10m", "1s..1h",
                          "how often to count the vaults"),
                 FLAG("once", "stop when there is no more work, and fail if "
                              "there is a trouble"),
                 ADAPTER_OPTIONS, TIMEOUT},
     .example = "vtchain settlement operate litecoin --once --key alice",
     .run = cmd_operate,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
