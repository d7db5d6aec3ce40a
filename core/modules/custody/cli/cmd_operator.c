/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_operator.c - the commands that run with an operator's key and adapter.
 */
#include "base/bech32.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/log_queue.h"
#include "cli/service.h"
#include "modules/custody/cli/operator.h"
#include "modules/custody/cli/plain.h"
#include "modules/custody/cli/recovery_file.h"
#include "modules/custody/cli/vault_args.h"
#include "net/loop.h"
#include "plugin/host.h"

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

/* ---- collect ------------------------------------------------------------- */

static int read_slot(struct vt_cli *cli, const struct vt_cli_adapter *adapter,
                     uint32_t *out)
{
    const char *name = vt_cli_arg(cli, 1);
    SCOPED_JSON address = NULL;
    struct vt_address account;

    *out = (uint32_t)vt_cli_u64(cli, "slot");
    if ((name != NULL) == vt_cli_given(cli, "slot")) {
        return vt_cli_usage(cli, "give either ACCOUNT or --slot");
    }
    if (name == NULL) {
        return 0;
    }
    if (vt_cli_key_or_address(cli, name, &account) != 0 ||
        vt_cli_look_up(
            cli, "custody.address", &address,
            AS_NUMBER("network", vt_json_u64_or(adapter->network, "number", 0)),
            AS_ADDRESS("account", &account)) != 0) {
        return cli->exit_code;
    }
    *out = (uint32_t)vt_json_u64_or(address, "slot", 0);
    return address != NULL
               ? 0
               : vt_cli_bad_input(
                     cli, "%.90s has no deposit address on this network", name);
}

static void note_funds(void *ctx, uint32_t slot)
{
    (void)slot;
    *(int *)ctx = 1;
}

static int collect(struct vt_cli *cli, const struct vt_cli_adapter *adapter,
                   const struct vt_recovery_file *file, uint32_t slot)
{
    int has_funds = 0;
    const struct vt_plain_search search = {
        .adapter = adapter,
        .vault = vt_recovery_file_vault_of(file, slot),
        .token = vt_cli_text(cli, "token"),
        .only_slot = slot,
        .on_slot = note_funds,
        .ctx = &has_funds,
        .patience_ns = vt_cli_u64(cli, "wait")};
    struct vt_err err = VT_ERR_INIT;
    uint32_t dust_count;

    if (file->has_coins) {
        return vt_cli_failed(
            cli, "deposits on this network go straight into the vault");
    }
    if (search.vault == NULL || slot == search.vault->first_slot) {
        return vt_cli_bad_input(cli, "no account has slot %u", slot);
    }
    if (vt_plain_collect_all(&search, &dust_count, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return vt_cli_say(
        cli,
        vt_cli_object(cli, AS_NUMBER("slot", slot),
                      AS_BOOL("collected", has_funds)),
        has_funds ? "collected from slot {slot}; the operators report it once "
                    "it is final\n"
                  : "the plain address of slot {slot} holds none of that\n");
}

static int cmd_collect(struct vt_cli *cli)
{
    const char *network = vt_cli_arg(cli, 0);
    struct vt_recovery_file file = {.json = NULL};
    struct vt_cli_adapter adapter;
    SCOPED_JSON json = NULL;
    uint32_t slot = 0;
    const int has_failed =
        vt_cli_adapter_open(cli, &adapter) != 0 ||
        read_slot(cli, &adapter, &slot) != 0 ||
        vt_recovery_file_fetch(cli, network, &json) != 0 ||
        vt_recovery_file_decode(cli, network, json, &file) != 0;
    const int code =
        has_failed ? cli->exit_code : collect(cli, &adapter, &file, slot);

    vt_recovery_file_free(&file);
    vt_cli_adapter_close(&adapter);
    return code;
}

/* ---- operate ------------------------------------------------------------- */

/* What surrounds an operator's rounds. */
struct shift {
    struct vt_operator *op;
    struct vt_cli_service *service;
    uint32_t tip, read_height; /* metrics */
    char file_trouble[1100];   /* with --recovery-file; "" if there is none */
};

static void declare_metrics(struct shift *s)
{
    char labels[VT_SERVICE_LABELS_SIZE];

    vt_cli_service_labels(s->op->cli, "network", vt_cli_arg(s->op->cli, 0),
                          labels);
    s->tip = vt_metric_gauge("operator_outside_tip", labels,
                             "The newest block of the outside node.");
    s->read_height =
        vt_metric_gauge("operator_read_height", labels,
                        "The last outside block that it has read.");
    vt_metric_set(
        vt_metric_gauge("operator_depth", labels,
                        "The confirmations that make a block final."),
        (int64_t)vt_json_u64_or(s->op->adapter.network, "ledger.depth", 0));
}

static void update_recovery_file(struct shift *s)
{
    struct vt_cli *cli = s->op->cli;
    SCOPED_JSON json = NULL;
    char trouble[sizeof s->file_trouble] = "";

    if (vt_recovery_file_fetch(cli, vt_cli_arg(cli, 0), &json) != 0 ||
        vt_recovery_file_save(cli, vt_cli_text(cli, "recovery_file"), json) !=
            0) {
        (void)snprintf(trouble, sizeof trouble,
                       "cannot update the recovery file: %s", cli->message);
        vt_cli_forget_error(cli);
    }
    if (trouble[0] != '\0' && strcmp(trouble, s->file_trouble) != 0) {
        vt_log("operator", VT_LOG_WARN, "%s", trouble);
    }
    memcpy(s->file_trouble, trouble, sizeof trouble);
}

static void work_round(struct shift *s)
{
    struct vt_operator *op = s->op;
    uint32_t troubles = 0;

    vt_operator_round(op);
    if (vt_cli_given(op->cli, "recovery_file") && !vt_interrupted) {
        update_recovery_file(s);
    }
    for (size_t i = 0; i < op->troubles.len; i++) {
        troubles += op->troubles.data[i] == '\n';
    }
    vt_metric_set(s->tip, (int64_t)op->tip);
    vt_metric_set(s->read_height, (int64_t)op->reading.height);
    vt_cli_service_end_round(s->service,
                             troubles + (s->file_trouble[0] != '\0'));
}

static int report_troubles(const struct shift *s)
{
    const struct vt_operator *op = s->op;
    SCOPED_BUF line = VT_BUF_INIT(2 * TROUBLES_MAX);

    /* An error is one line. */
    for (size_t i = 0; i + 1 < op->troubles.len; i++) {
        const uint8_t *at = &op->troubles.data[i];

        (void)(*at == '\n' ? vt_buf_put(&line, "; ", 2)
                           : vt_buf_put(&line, at, 1));
    }
    if (op->troubles.len > 0) {
        return vt_cli_failed(op->cli, "%.*s", (int)line.len,
                             (const char *)line.data);
    }
    return s->file_trouble[0] == '\0'
               ? 0
               : vt_cli_failed(op->cli, "%s", s->file_trouble);
}

static int operate(struct vt_operator *op)
{
    const uint64_t every_ms = vt_cli_u64(op->cli, "every") / 1000000;
    struct shift s = {.op = op};
    int code;

    vt_catch_interrupts(0);
    vt_log_set_clock(vt_clock_wall_ms);
    vt_log_use_queue();
    declare_metrics(&s);
    code = vt_cli_service_open(op->cli, "operator", &op->adapter.key.account,
                               &s.service);
    while (code == 0 && !vt_interrupted) {
        work_round(&s);
        if (op->has_acted || vt_interrupted) {
            continue;
        }
        if (vt_cli_flag(op->cli, "once")) {
            code = report_troubles(&s);
            break;
        }
        vt_sleep_ms(every_ms);
    }
    vt_cli_service_close(s.service);
    return code;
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
                "when it begins. It needs no files of its own.",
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
                 PATH("recovery_file", "FILE", VT_COMPLETE_FILE,
                      "keep this file of `settlement export` up to date"),
                 METRICS, ADAPTER_OPTIONS, TIMEOUT},
     .example = "vtchain settlement operate litecoin --once --key alice",
     .run = cmd_operate,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement collect",
     .summary = "move funds from a plain deposit address into its vault",
     .details = "Operators leave an unlisted token or a too small amount "
                "there. Once it is in the vault, its account can claim it. The "
                "operator's outside account pays for the move.",
     .args = {NETWORK_ARG,
              OPTIONAL_ARG("ACCOUNT", "an address, or the name of a key")},
     .options = {STRING("token", "ADDRESS",
                        "the token's contract; the network's coin by default"),
                 COUNT("slot", "0", "0..1000000",
                       "a slot instead of the account's newest"),
                 DURATION("wait", "10m", "1s..1d",
                          "how long to wait until it is mined"),
                 ADAPTER_OPTIONS},
     .example = "vtchain settlement collect ethereum bob --key alice",
     .run = cmd_collect,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
