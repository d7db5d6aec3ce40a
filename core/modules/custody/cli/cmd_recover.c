/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_recover.c - the commands with which k operators empty a network's vaults
 * while the chain is down.
 */
#include "base/bytes.h"
#include "modules/custody/cli/recovery_plan.h"

#include <unistd.h>

struct job {
    struct vt_cli *cli;
    struct vt_recovery_plan plan;
    struct vt_cli_adapter adapter;
    const char **states;      /* a word for each payout */
    uint64_t unemptied_vault; /* has funds after all payouts, or 0 */
};

static int cmd_export(struct vt_cli *cli)
{
    const char *network = vt_cli_arg(cli, 0);
    const char *path = vt_cli_text(cli, "out");
    SCOPED_JSON json = NULL;
    const int code = vt_cli_given(cli, "stopped")
                         ? vt_recovery_file_extract(
                               cli, vt_cli_text(cli, "stopped"), network, &json)
                         : vt_recovery_file_fetch(cli, network, &json);

    if (code != 0 || vt_recovery_file_save(cli, path, json) != 0) {
        return cli->exit_code;
    }
    return vt_cli_say(
        cli,
        vt_cli_object(
            cli, AS_TEXT("file", path),
            AS_NUMBER("vaults", vt_json_count(vt_json_at(json, "vaults")))),
        "wrote {file}; export again after each new vault or asset\n");
}

/* ---- showing a plan ------------------------------------------------------ */

static uint32_t signature_count(const struct vt_planned_payout *p)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < VT_AD_KEYS_MAX; i++) {
        count += p->signatures[i].len > 0;
    }
    return count;
}

static void put_payout(struct vt_json_maker *m,
                       const struct vt_planned_payout *p, const char *state)
{
    const uint32_t decimals = p->is_in_units ? 0 : p->decimals;

    vt_json_open_object(m, NULL);
    vt_json_put_list(
        m,
        VT_JSON_LIST(AS_NUMBER("vault", vt_json_u64_or(p->json, "vault", 0)),
                     AS_TEXT("symbol", vt_json_text_or(p->json, "symbol", "")),
                     AS_TEXT("token", p->payout.token),
                     AS_NUMBER("coins", p->payout.coins.count),
                     AS_NUMBER("signatures", signature_count(p)),
                     AS_NUMBER("threshold", p->payout.vault->threshold),
                     AS_TEXT("unit", p->is_in_units ? "smallest" : "whole"),
                     IF_TEXT("state", state)));
    vt_json_put_amount(m, "amount", p->amount, decimals);
    vt_json_put_amount(m, "fee", p->fee, decimals);
    vt_json_close(m);
}

static struct vt_json *describe(const struct job *job)
{
    const struct vt_recovery_plan *plan = &job->plan;
    const struct vt_hash id = vt_recovery_plan_id(plan);
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_hash(&m, "plan", &id);
    vt_json_put_hash(&m, "chain_id", &plan->file.chain_id);
    vt_json_put_text(
        &m, "network",
        vt_json_text_or(plan->file.network, "ledger.identity", ""));
    vt_json_put_text(&m, "to", plan->to);
    vt_json_open_array(&m, "payouts");
    for (size_t i = 0; i < plan->count; i++) {
        put_payout(&m, &plan->payouts[i], job->states[i]);
    }
    vt_json_close(&m);
    vt_json_put(&m, "left", vt_json_at(plan->json, "terms.left"));
    return vt_cli_made(job->cli, &m);
}

static void print_to(const struct vt_json *json, FILE *to)
{
    static const struct vt_column fields[] = {{"plan", "plan", 0},
                                              {"chain", "chain_id", 0},
                                              {"network", "network", 0},
                                              {"pays to", "to", 0}};
    static const struct vt_column payouts[] = {
        {"VAULT", "vault", 1},       {"AMOUNT", "amount", 1},
        {"UNIT", "unit", 0},         {"ASSET", "symbol", 0},
        {"FEE", "fee", 1},           {"COINS", "coins", 1},
        {"SIGNED", "signatures", 1}, {"NEEDED", "threshold", 1},
        {"STATE", "state", 0},       {"TOKEN", "token", 0}};
    static const struct vt_column left[] = {{"VAULT", "vault", 1},
                                            {"NOT PAID", "symbol", 0},
                                            {"TOKEN", "token", 0},
                                            {"REASON", "reason", 0}};

    (void)vt_table_fields(json, VT_COLUMNS(fields), to);
    (void)vt_table_array(vt_json_at(json, "payouts"), VT_COLUMNS(payouts),
                         "no funds to pay out", to);
    if (vt_json_count(vt_json_at(json, "left")) > 0) {
        (void)vt_table_array(vt_json_at(json, "left"), VT_COLUMNS(left), "",
                             to);
    }
}

static void print(const struct vt_json *json)
{
    print_to(json, stdout);
}

/* ---- what the steps share ------------------------------------------------ */

static int read_plan(struct job *job, const char *path)
{
    if (vt_recovery_plan_read(job->cli, path, &job->plan) != 0) {
        return job->cli->exit_code;
    }
    job->states = vt_recovery_file_alloc(&job->plan.file, job->plan.count,
                                         sizeof *job->states);
    return job->states != NULL ? 0 : vt_cli_no_memory(job->cli);
}

static int open_adapter(struct job *job, const struct vt_recovery_file *file,
                        int needs_node)
{
    struct vt_cli_adapter *a = &job->adapter;
    struct vt_err err = VT_ERR_INIT;
    uint64_t tip;

    if (vt_cli_adapter_open_offline(job->cli, file->network, &file->chain_id,
                                    a) != 0) {
        return job->cli->exit_code;
    }
    return !needs_node || a->table->tip(a->instance, &tip, &err) == VT_OK
               ? 0
               : vt_cli_failed(job->cli, "cannot use the outside node: %s",
                               err.text);
}

static int fail_payout(const struct job *job, size_t index,
                       const struct vt_err *err)
{
    return vt_cli_failed(job->cli, "payout %zu of the plan: %s", index + 1,
                         err->text);
}

static int run(struct vt_cli *cli, int (*step)(struct job *job))
{
    struct job job = {.cli = cli};
    const int code = step(&job);

    vt_cli_adapter_close(&job.adapter);
    vt_recovery_plan_free(&job.plan);
    return code;
}

/* ---- plan ---------------------------------------------------------------- */

static int write_plan(struct job *job, struct vt_recovery_file *file,
                      const char *to, const char *path)
{
    struct vt_cli *cli = job->cli;
    SCOPED_JSON terms = NULL;
    SCOPED_JSON plan = NULL;

    if (open_adapter(job, file, 1) != 0 ||
        vt_recovery_plan_make(cli, &job->adapter, file, to, &terms) != 0) {
        return cli->exit_code;
    }
    plan = vt_cli_object(cli, AS_TEXT("format", VT_PLAN_FORMAT),
                         AS_JSON("terms", terms));
    return plan != NULL ? vt_recovery_json_write(cli, path, plan)
                        : cli->exit_code;
}

/* An existing plan may have signatures, so it is never replaced. */
static int plan_from(struct job *job, struct vt_recovery_file *file)
{
    struct vt_cli *cli = job->cli;
    const char *to = vt_cli_arg(cli, 1);
    const char *path = vt_cli_text(cli, "out");
    const int exists = access(path, F_OK) == 0;

    if (strlen(to) >= VT_AD_TEXT_SIZE ||
        !vt_outside_address_is_good(&file->ledger, to)) {
        return vt_cli_bad_input(
            cli, "'%.130s' is no address of %s, or has a wrong checksum", to,
            vt_json_text_or(file->network, "ledger.name", ""));
    }
    if ((!exists && write_plan(job, file, to, path) != 0) ||
        read_plan(job, path) != 0) {
        return cli->exit_code;
    }
    if (strcmp(job->plan.to, to) != 0 ||
        !vt_json_equal(job->plan.file.json, file->json)) {
        return vt_cli_bad_input(cli, "%s is another plan; give a new --out",
                                path);
    }
    if (exists) {
        vt_cli_note(
            cli,
            "%s exists and stays as it is; to search again, give a new --out",
            path);
    }
    return vt_cli_show(cli, describe(job), print);
}

static int plan(struct job *job)
{
    const char *path = vt_cli_arg(job->cli, 0);
    struct vt_recovery_file file = {.json = NULL};
    SCOPED_JSON json = NULL;
    int code = vt_recovery_json_read(job->cli, path, &json);

    code =
        code != 0 ? code : vt_recovery_file_decode(job->cli, path, json, &file);
    code = code != 0 ? code : plan_from(job, &file);
    vt_recovery_file_free(&file);
    return code;
}

/* ---- sign ---------------------------------------------------------------- */

static const char open_state[] = "open";
static const char *const state_names[] = {[VT_PLAN_OPEN] = open_state,
                                          [VT_PLAN_DONE] = "done",
                                          [VT_PLAN_OUTDATED] = "outdated"};

static vt_status check_fee(const struct job *job,
                           const struct vt_planned_payout *p,
                           struct vt_err *err)
{
    const uint64_t factor = vt_cli_u64(job->cli, "max_fee_factor");
    struct vt_amount most = {0, 0};
    char text[64];
    const vt_status status =
        job->plan.file.has_coins
            ? vt_recovery_ask_fee(&job->adapter, &p->payout, &most, err)
            : VT_OK;

    if (status != VT_OK || !vt_amount_mul_u64(most, factor, &most) ||
        vt_amount_cmp(p->fee, most) <= 0) {
        return status;
    }
    vt_amount_format(p->fee, p->decimals, text);
    return vt_err_set(err, VT_E_DENIED,
                      "its fee of %s is over %u times the outside node's "
                      "estimate; to accept it, raise --max-fee-factor",
                      text, (unsigned)factor);
}

static uint32_t own_place(const struct job *job, size_t index)
{
    return vt_recovery_place(job->plan.payouts[index].payout.vault,
                             vt_buf_view(&job->adapter.public_key));
}

/* The plan's decimals decide which amounts a signer sees. */
static vt_status review_offline(struct job *job, struct vt_planned_payout *p,
                                struct vt_err *err)
{
    const vt_status status = vt_cli_adapter_check_decimals(
        &job->adapter, p->payout.vault, p->payout.token, p->decimals, err);

    p->is_in_units = status != VT_OK;
    return status == VT_E_INVALID ? status : VT_OK;
}

/* Compares the payouts with the outside ledger. */
static int review(struct job *job, int is_offline)
{
    int has_key = 0;

    for (size_t i = 0; i < job->plan.count; i++) {
        struct vt_planned_payout *p = &job->plan.payouts[i];
        enum vt_plan_state state = VT_PLAN_OPEN;
        struct vt_err err = VT_ERR_INIT;

        if (is_offline ? review_offline(job, p, &err) != VT_OK
                       : (vt_recovery_ask_state(&job->adapter, p, &state,
                                                &err) != VT_OK ||
                          (state == VT_PLAN_OPEN &&
                           check_fee(job, p, &err) != VT_OK))) {
            return fail_payout(job, i, &err);
        }
        job->states[i] = state_names[state];
        has_key |= own_place(job, i) != UINT32_MAX;
    }
    return has_key || job->plan.count == 0
               ? 0
               : vt_cli_bad_input(job->cli,
                                  "no vault that pays in this plan has your "
                                  "outside key; give the --key, --payout-key "
                                  "or --payout-signer of `settlement operate`");
}

static int sign_payout(struct job *job, size_t index)
{
    struct vt_planned_payout *p = &job->plan.payouts[index];
    SCOPED_BUF signature = VT_BUF_INIT(VT_AD_SIGNATURE_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_sink sink;
    const void *copy;

    vt_buf_sink(&signature, &sink);
    if (job->adapter.table->sign(job->adapter.instance, &p->payout, &sink,
                                 &err) != VT_OK) {
        return fail_payout(job, index, &err);
    }
    copy = vt_arena_dup(&job->plan.file.arena, signature.data, signature.len);
    if (copy == NULL) {
        return vt_cli_no_memory(job->cli);
    }
    p->signatures[own_place(job, index)] = vt_view_of(copy, signature.len);
    return 0;
}

static int confirm(const struct job *job)
{
    SCOPED_JSON json = describe(job);

    if (json == NULL) {
        return job->cli->exit_code;
    }
    print_to(json, stderr);
    return vt_cli_confirm(
               job->cli,
               "Sign the open payouts? Signatures cannot be taken back.") == 0
               ? 0
               : vt_cli_fail(job->cli, VT_EXIT_FAILED, "declined",
                             "nothing was signed");
}

static int sign(struct job *job)
{
    struct vt_cli *cli = job->cli;
    const char *path = vt_cli_arg(cli, 0);
    const int is_offline = vt_cli_flag(cli, "offline");

    if (read_plan(job, path) != 0) {
        return cli->exit_code;
    }
    if (strcmp(job->plan.to, vt_cli_arg(cli, 1)) != 0) {
        return vt_cli_bad_input(
            cli, "%s pays to another address than %.130s; nothing was signed",
            path, vt_cli_arg(cli, 1));
    }
    if (open_adapter(job, &job->plan.file, !is_offline) != 0 ||
        review(job, is_offline) != 0 ||
        (!vt_cli_flag(cli, "yes") && confirm(job) != 0)) {
        return cli->exit_code;
    }
    for (size_t i = 0; i < job->plan.count; i++) {
        if (job->states[i] == open_state && own_place(job, i) != UINT32_MAX &&
            sign_payout(job, i) != 0) {
            return cli->exit_code;
        }
    }
    return vt_recovery_plan_write(cli, &job->plan, path) != 0
               ? cli->exit_code
               : vt_cli_show(cli, describe(job), print);
}

/* ---- send ---------------------------------------------------------------- */

static vt_status send_payout(struct job *job, size_t index, struct vt_err *err)
{
    const struct vt_planned_payout *p = &job->plan.payouts[index];
    const struct vt_tab signatures = {
        p->signatures, p->payout.vault->keys.count, sizeof *p->signatures};
    enum vt_plan_state state;
    vt_status status = vt_recovery_ask_state(&job->adapter, p, &state, err);

    job->states[index] = status == VT_OK ? state_names[state] : "failed";
    if (status != VT_OK || state == VT_PLAN_DONE) {
        return status;
    }
    if (state == VT_PLAN_OUTDATED) {
        return vt_err_set(err, VT_E_STATE,
                          "the vault's funds have changed, or the recipient "
                          "has refused them; make a new plan");
    }
    status = job->adapter.table->send(job->adapter.instance, &p->payout,
                                      signatures, err);
    job->states[index] = status == VT_OK        ? "sent"
                         : status == VT_E_STATE ? "unsigned"
                                                : "failed";
    return status;
}

/* Coins are also gone if a payout of the chain has spent them, and its change
 * is then in a vault. Nothing tells which of the plan's payouts were mined. */
static int check_emptied(struct job *job)
{
    uint64_t vault;

    for (size_t i = 0; i < job->plan.count; i++) {
        if (job->states[i] != state_names[VT_PLAN_DONE]) {
            return 0;
        }
    }
    if (vt_recovery_find_remains(job->cli, &job->adapter, &job->plan, &vault) !=
        0) {
        return job->cli->exit_code;
    }
    for (size_t i = 0; i < job->plan.count && vault != 0; i++) {
        job->states[i] = state_names[VT_PLAN_OUTDATED];
    }
    job->unemptied_vault = vault;
    return 0;
}

static int judge_sending(const struct job *job, size_t failed,
                         const struct vt_err *err)
{
    if (failed != SIZE_MAX) {
        return fail_payout(job, failed, err);
    }
    return job->unemptied_vault == 0
               ? 0
               : vt_cli_failed(job->cli,
                               "the plan is outdated: its coins are spent, but "
                               "vault %u holds others, such as the change of a "
                               "withdrawal; make a new plan",
                               (unsigned)job->unemptied_vault);
}

/* A payout that fails does not hold up the others. */
static int send_all(struct job *job)
{
    struct vt_err first = VT_ERR_INIT;
    size_t failed = SIZE_MAX;
    SCOPED_JSON json = NULL;
    struct vt_json_maker m;

    for (size_t i = 0; i < job->plan.count; i++) {
        struct vt_err err = VT_ERR_INIT;

        if (send_payout(job, i, &err) != VT_OK && failed == SIZE_MAX) {
            failed = i;
            first = err;
        }
    }
    if (job->plan.file.has_coins && check_emptied(job) != 0) {
        return job->cli->exit_code;
    }
    json = describe(job);
    if (json == NULL) {
        return job->cli->exit_code;
    }
    if (!job->cli->json) {
        print(json);
    }
    vt_json_begin(&m);
    vt_json_put_members(&m, json);
    return vt_cli_report(job->cli, judge_sending(job, failed, &first), &m);
}

static int merge_and_send(struct job *job)
{
    int code = read_plan(job, vt_cli_arg(job->cli, 0));

    for (size_t i = 1; i < job->cli->arg_count && code == 0; i++) {
        code = vt_recovery_plan_merge(job->cli, &job->plan,
                                      vt_cli_arg(job->cli, i));
    }
    code = code != 0 ? code : open_adapter(job, &job->plan.file, 1);
    return code != 0 ? code : send_all(job);
}

static int cmd_plan(struct vt_cli *cli)
{
    return run(cli, plan);
}

static int cmd_sign(struct vt_cli *cli)
{
    return run(cli, sign);
}

static int cmd_send(struct vt_cli *cli)
{
    return run(cli, merge_and_send);
}

#define EXAMPLE_PAYEE "0x1212121212121212121212121212121212121212"

const struct vt_cli_command vt_cli_custody_recover_commands[] = {
    {.path = "settlement export",
     .summary = "write what a recovery of a network's vaults needs to a file",
     .details = "The file has the chain's id, the vaults with their keys and "
                "slots, and the assets. It holds no secret.",
     .args = {NETWORK_ARG},
     .options =
         {REQUIRED_FILE("out", "the recovery file"),
          PATH("stopped", "FILE", VT_COMPLETE_FILE,
               "read the data of the stopped node that has this INI file"),
          CHAIN, PLUGINS},
     .example = "vtchain settlement export litecoin --out recovery.json",
     .run = cmd_export,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement recover plan",
     .summary = "plan to pay all funds of a network's vaults to one address",
     .details = "Needs an outside node, but no node of the chain. Any key will "
                "do, but its outside account pays to collect funds from plain "
                "addresses. An existing plan is only shown.",
     .args = {FILE_ARG("FILE", "the recovery file, from `settlement export`"),
              ARG("ADDRESS", "the outside address that gets the funds")},
     .options =
         {REQUIRED_FILE("out", "the plan"),
          COUNT(
              "look_ahead", "1000", "0..1000000",
              "slots to search after the last one that is known or has funds"),
          COUNT("fee_factor", "2", "1..1000",
                "with coins: the fee, as a multiple of the outside node's "
                "estimate"),
          STRING("tokens", "LIST",
                 "tokens to recover besides the chain's assets"),
          FLAG("no_collect", "leave the funds at plain addresses"),
          FLAG("collect_dust", "also collect amounts below an asset's minimum"),
          DURATION("wait", "30m", "1s..1d",
                   "how long to wait for an asset's collections"),
          OFFLINE_ADAPTER_OPTIONS},
     .example = "vtchain settlement recover plan recovery.json " EXAMPLE_PAYEE
                " --out plan.json --key alice",
     .run = cmd_plan},
    {.path = "settlement recover sign",
     .summary = "check a plan and add an operator's signatures to its file",
     .details = "It compares the plan with the outside ledger, shows it, and "
                "asks before it signs.",
     .args = {FILE_ARG("PLAN", "the plan, or a copy of it"),
              ARG("ADDRESS", "the address that the operators have agreed on")},
     .options =
         {COUNT(
              "max_fee_factor", "10", "1..1000000",
              "the highest fee, as a multiple of the outside node's estimate"),
          FLAG("offline", "do not compare the plan with the outside ledger"),
          FLAG("yes", "sign without asking"), OFFLINE_ADAPTER_OPTIONS},
     .example = "vtchain settlement recover sign plan.json " EXAMPLE_PAYEE
                " --key alice",
     .run = cmd_sign},
    {.path = "settlement recover send",
     .summary = "send the payouts of a plan that enough operators have signed",
     .details = "Repeat it until each payout is done. Any key will do, but "
                "with accounts its outside account pays the gas.",
     .args = {{"PLAN", "the plan, or several copies with different signatures",
               VT_ARG_MANY, VT_COMPLETE_FILE}},
     .options = {OFFLINE_ADAPTER_OPTIONS},
     .example = "vtchain settlement recover send plan.json --key alice",
     .run = cmd_send},
    {0}};
