/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_invoke.c - contract upload, deploy, upgrade, call and query for packages.
 * Whatever can be known to fail is refused before anything is paid.
 */
#include "modules/compound/compound.h"

#include "base/bytes.h"
#include "base/typed.h"
#include "cli/extension.h"
#include "cli/multisig/multisig.h"
#include "cli/run.h"
#include "cli/send.h"
#include "cli/term.h"
#include "modules/compound/cli/compound.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/pages.h"
#include "modules/contracts/cli/remote.h"
#include "modules/contracts/cli/sentence.h"
#include "modules/contracts/migration.h"

#include <inttypes.h>

struct job {
    struct vt_cli *cli;
    struct vt_target *chain;
    struct vt_cli_package package; /* to deploy or upgrade to */
    struct vt_interface *deployed; /* of the contract on the chain */
    const struct vt_declaration *method;
    struct vt_word_reader reader;
    const char *const *words; /* the method's arguments are among them */
    size_t word_count;
    struct vt_buf input;
    struct vt_invocation call;
    int may_migrate; /* in steps, after the upgrade */
};

static int begin(struct job *j, struct vt_cli *cli, enum vt_invoke_act act)
{
    int code;

    *j = (struct job){.cli = cli,
                      .words = cli->args,
                      .word_count = cli->arg_count,
                      .input = VT_BUF_INIT(VT_TX_MAX),
                      .call.payload.act = act};
    if (act != VT_INVOKE_DEPLOY &&
        vt_cli_address(cli, vt_cli_arg(cli, 0), &j->call.payload.contract) !=
            0) {
        return cli->exit_code;
    }
    code = vt_remote_open(cli, &j->chain);
    j->reader = vt_remote_reader(j->chain);
    return code;
}

static int end(struct job *j, int code)
{
    vt_target_close(j->chain);
    vt_cli_package_fini(&j->package);
    vt_interface_free(j->deployed);
    vt_buf_fini(&j->input);
    return code;
}

/* ---- arguments ----------------------------------------------------------- */

static int no_such_method(struct job *j, const struct vt_interface *interface,
                          const char *name)
{
    SCOPED_BUF names = VT_BUF_INIT(VT_INTERFACE_MAX);
    int code;

    vt_names_text(&interface->methods, &names);
    code =
        vt_cli_fail(j->cli, VT_EXIT_BAD_INPUT, "unknown_method",
                    "%.*s has no method '%.60s'; its methods are: %s",
                    VT_VIEW_ARGS(interface->name), name, vt_buf_text(&names));
    return code;
}

/* Checks each word alone, so that a word cannot pass for several arguments. */
static vt_status check_words(const struct job *j, size_t first,
                             struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0;
         status == VT_OK && i < j->method->count && first + i < j->word_count;
         i++) {
        const struct vt_typed_name *param = &j->method->members[i];
        SCOPED_BUF json = VT_BUF_INIT(VT_TX_MAX);
        SCOPED_BUF checked = VT_BUF_INIT(VT_TX_MAX);

        vt_word_to_json(&j->reader, param->type, j->words[first + i], &json);
        status = json.failed != VT_OK
                     ? json.failed
                     : vt_value_check(j->chain->rules, param->type,
                                      vt_buf_view(&json), &checked, err);
        if (status != VT_OK) {
            char plain[VT_TYPED_SIZE];

            /* For an ambiguous number, this replaces the reason. */
            (void)vt_typed_decimal(j->words[first + i],
                                   param->type != NULL &&
                                           param->type->kind == VT_TYPE_DECIMAL
                                       ? VT_TYPED_SIZE
                                       : 0,
                                   plain, err);
            (void)vt_err_wrap(err, "argument %.*s", VT_VIEW_ARGS(param->name));
        }
    }
    return status;
}

static int check_input(struct job *j, const struct vt_interface *interface,
                       const char *name, size_t first)
{
    const struct vt_declaration *found = NULL;
    SCOPED_BUF text = VT_BUF_INIT(2 * (size_t)VT_TX_MAX);
    struct vt_err err = VT_ERR_INIT;
    vt_status status = check_words(j, first, &err);
    int code = 0;

    vt_words_to_json(&j->reader, name, j->method, j->words + first,
                     j->word_count - first, &text);
    if (status == VT_OK) {
        status = vt_input_check(j->chain->rules, interface, vt_buf_view(&text),
                                &found, &j->input, &err);
    }
    if (status == VT_E_INVALID && found != NULL) {
        (void)vt_err_set(&err, status, "too %s arguments",
                         j->word_count - first > found->count ? "many" : "few");
    }
    if (status != VT_OK) {
        vt_buf_clear(&text);
        vt_signature_text(j->method, &text);
        code = vt_cli_fail(j->cli, VT_EXIT_BAD_INPUT, "bad_arguments",
                           "%s; the method is %s",
                           status == VT_E_INVALID
                               ? err.text
                               : "the arguments do not fit into a transaction",
                           vt_buf_text(&text));
    }
    return code;
}

/* The words from number `first` on are the arguments of the method `name`. */
static int read_input(struct job *j, const struct vt_interface *interface,
                      const char *name, size_t first)
{
    int code = 0;

    if (interface == NULL) {
        code = vt_cli_raw_input(j->cli, first, &j->input);
    } else {
        j->method = vt_declaration_find(&interface->methods, vt_view_str(name));
        if (j->method != NULL) {
            code = check_input(j, interface, name, first);
        } else if (j->call.payload.act == VT_INVOKE_CALL ||
                   first < j->word_count) {
            code = no_such_method(j, interface, name);
        }
    }
    j->call.payload.input = vt_buf_view(&j->input);
    return code;
}

/* Reads the arguments of `init` or `migrate`. With a data version, `migrate`
 * may not run, and then it needs none. */
static int read_setup(struct job *j, const char *name, size_t first)
{
    const struct vt_interface *interface = j->package.interface;
    int code = 0;

    if (j->call.payload.act != VT_INVOKE_UPGRADE || interface == NULL ||
        interface->data_version == 0) {
        return read_input(j, interface, name, first);
    }
    j->method = vt_declaration_find(&interface->methods, vt_view_str(name));
    if (first < j->word_count) {
        code = read_input(j, interface, name, first);
    } else if (j->method != NULL) {
        (void)vt_buf_printf(&j->input, "[\"%s\"]", name);
    }
    /* `app dev` does not have the option. */
    if (vt_options_index(j->cli->options, "run_migrate") >= 0 &&
        vt_cli_flag(j->cli, "run_migrate")) {
        vt_upgrade_confirm(&j->input);
    }
    j->call.payload.input = vt_buf_view(&j->input);
    return code;
}

static int read_call(struct job *j, const struct vt_json *contract)
{
    if (vt_remote_interface(j->cli, contract, &j->deployed) != 0) {
        return j->cli->exit_code;
    }
    if (vt_json_text_is(contract, "status", "retired")) {
        return vt_cli_fail(j->cli, VT_EXIT_FAILED,
                           vt_tx_code_name(VT_TX_RETIRED), "%s",
                           vt_tx_code_text(VT_TX_RETIRED));
    }
    if (j->deployed == NULL) {
        return read_input(j, NULL, "", 1);
    }
    return j->cli->arg_count > 1
               ? read_input(j, j->deployed, vt_cli_arg(j->cli, 1), 2)
               : no_such_method(j, j->deployed, "");
}

/* Since the first call under this request id, the contract may have been
 * retired or have got another interface. */
static int read_call_or_repeat(struct job *j, const struct vt_json *contract)
{
    struct vt_cli *cli = j->cli;
    struct vt_tx_invoke first;

    if (!vt_cli_request_id_is_used(cli, vt_cli_chain(cli))) {
        return read_call(j, contract);
    }
    if (!vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_INVOKE, &first)) {
        first.input = vt_view_str("");
    }
    if (vt_words_spell(&j->reader, j->words + 1, j->word_count - 1,
                       first.input)) {
        (void)vt_buf_put(&j->input, first.input.ptr, first.input.len);
        j->call.payload.input = vt_buf_view(&j->input);
        return j->input.failed == VT_OK ? 0 : vt_cli_no_memory(cli);
    }
    return !vt_json_text_is(contract, "status", "retired")
               ? read_call(j, contract)
               : vt_cli_fail(
                     cli, VT_EXIT_FAILED, "request_conflict",
                     "a transaction has run under this --request-id, "
                     "and the contract is retired; its outcome is shown "
                     "only for arguments that are written as it has "
                     "them: '%.*s'",
                     (int)(first.input.len < 400 ? first.input.len : 400),
                     (const char *)first.input.ptr);
}

static int read_options(struct job *j, const char *caller)
{
    struct vt_cli *cli = j->cli;
    const char *value = vt_cli_text(cli, "value");
    const char *name = vt_cli_text(cli, "asset");
    struct vt_cli_asset asset;

    if ((caller[0] != '\0' &&
         vt_remote_address(j->chain, caller, &j->call.caller) != 0) ||
        j->chain->ops->find_asset(j->chain, name[0] == '\0' ? NULL : name,
                                  &asset) != 0) {
        return cli->exit_code;
    }
    j->call.gas = vt_cli_given(cli, "gas") ? vt_cli_u64(cli, "gas") : 0;
    j->call.payload.asset = asset.id;
    return strcmp(value, "0") == 0
               ? 0
               : vt_cli_amount(cli, value, &asset, &j->call.payload.amount);
}

/* ---- running ------------------------------------------------------------- */

/* The outcome's run becomes the error's details. */
static int fail_with(struct vt_cli *cli, const char *code, const char *before,
                     const char *after, const struct vt_json *outcome)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_VM_TEXT_MAX);
    struct vt_json_maker m;

    vt_cli_failure_text(outcome, vt_json_at(outcome, "run"), &text);
    (void)vt_cli_fail(cli, VT_EXIT_FAILED, code, "%s%.800s%s", before,
                      vt_buf_text(&text), after);
    vt_json_begin(&m);
    if (vt_json_at(outcome, "run") != NULL) {
        vt_json_put(&m, "run", vt_json_at(outcome, "run"));
    }
    return vt_cli_report(cli, VT_EXIT_FAILED, &m);
}

static int estimate_gas(struct job *j, const char *advice)
{
    SCOPED_JSON outcome = NULL;
    int code;

    j->call.mode = VT_MODE_SIMULATE;
    code = j->chain->ops->invoke(j->chain, &j->call, &outcome);
    if (code == 0 && !vt_outcome_is_done(outcome)) {
        return fail_with(j->cli, vt_json_text_or(outcome, "code", "failed"),
                         "the transaction would fail with ", advice, outcome);
    }
    j->call.gas = vt_cli_gas_estimate(j->cli, outcome);
    vt_cli_trace(j->cli, "the estimated gas limit is %" PRIu64, j->call.gas);
    return code;
}

/* A pass that the caller has bought already makes a payment unnecessary. */
static int lacks_pass(struct job *j, uint16_t fee_kind)
{
    union vt_any_record first;
    struct vt_invocation call = j->call;
    SCOPED_JSON outcome = NULL;
    int lacks;

    if (vt_cli_request_first(j->cli, VT_CLI_MAIN_STEP, fee_kind, &first)) {
        return 1;
    }
    if (vt_cli_request_id_is_used(j->cli, vt_cli_chain(j->cli))) {
        return 0;
    }
    call.mode = VT_MODE_SIMULATE;
    lacks = j->chain->ops->invoke(j->chain, &call, &outcome) != 0 ||
            vt_json_text_is(outcome, "run.error.name", "UseFee");
    vt_cli_forget_error(j->cli);
    return lacks;
}

/* The one answer of --json waits for the migration's end. */
static int follow_upgrade(struct job *j, const struct vt_json *outcome)
{
    int code = 0;

    (void)fflush(stdout);
    if (vt_json_text_is(outcome, "receipt.code", "done")) {
        code = vt_remote_finish_migration(j->chain, &j->call.payload.contract);
    }
    return code == 0 && j->cli->json
               ? vt_cli_emit(j->cli, vt_json_hold(outcome))
               : code;
}

/* With an action `before`, the gas is estimated for both together. */
static int send(struct job *j, const struct vt_action *before)
{
    struct vt_cli *cli = j->cli;
    SCOPED_JSON outcome = NULL;
    /* An action in a file may depend on those before it. */
    const int is_deferred =
        vt_cli_makes_action(cli) && vt_cli_given(cli, "add_to");
    struct vt_cli_send tx = {
        .kind = VT_TX_INVOKE,
        .key = vt_remote_key(j->chain, vt_cli_text(cli, "key")),
        .outcome = &outcome,
        .is_step = j->may_migrate && cli->json,
        .before = before};
    int code;

    if (!is_deferred && before == NULL && !vt_cli_given(cli, "gas") &&
        !vt_cli_request_id_is_used(cli, vt_cli_chain(cli)) &&
        estimate_gas(j, "; nothing was sent (--gas sends it anyway)") != 0) {
        return cli->exit_code;
    }
    tx.gas = j->call.gas;
    code = j->chain->ops->submit != NULL
               ? j->chain->ops->submit(j->chain, &j->call, tx)
               : vt_cli_send_as(cli, tx, &j->call.payload);
    if (code == 0 && j->call.payload.act == VT_INVOKE_DEPLOY &&
        vt_json_at(outcome, "contract") != NULL) {
        vt_cli_remember_contract(cli, vt_cli_arg(cli, 0),
                                 vt_json_text_or(outcome, "contract", ""));
    }
    return code == 0 && j->may_migrate && outcome != NULL
               ? follow_upgrade(j, outcome)
               : code;
}

static int send_with_use_fee(struct job *j, const struct vt_cli_extension *e)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    int code = e->call_fee.encode(j->cli, &j->call.payload.contract, &payload);

    return code != 0
               ? code
               : send(j, &(struct vt_action){.kind = e->call_fee.kind,
                                             .payload = vt_buf_view(&payload)});
}

int vt_cmd_package_call(struct vt_cli *cli, const struct vt_json *contract)
{
    struct job j;

    if (begin(&j, cli, VT_INVOKE_CALL) != 0 ||
        read_call_or_repeat(&j, contract) != 0 ||
        read_options(&j, vt_cli_text(cli, "key")) != 0) {
        return end(&j, cli->exit_code);
    }
    if (j.method != NULL && (j.method->flags & VT_METHOD_VIEW) != 0) {
        vt_cli_note(cli, "this method only reads; `vtchain contract query` "
                         "runs it without a transaction");
    }
    if (j.method != NULL) {
        vt_sentence_print(j.chain, vt_json_at(contract, "interface"), j.method,
                          &j.call);
    }
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        const struct vt_cli_extension *e = vt_cli_extensions[i];

        if (e->call_fee.option != NULL &&
            vt_cli_given(cli, e->call_fee.option) &&
            (vt_cli_given(cli, "add_to") || lacks_pass(&j, e->call_fee.kind))) {
            return end(&j, send_with_use_fee(&j, e));
        }
    }
    return end(&j, send(&j, NULL));
}

static void print_answer(const struct vt_json *run)
{
    static const struct vt_column fields[] = {{"gas used", "gas_used", 0},
                                              {"gas limit", "gas_estimate", 0},
                                              {"height", "height", 0},
                                              {"time (UTC)", "time", 0},
                                              {"output", "output", 0}};
    SCOPED_BUF time = VT_BUF_INIT(64);
    SCOPED_JSON shown = NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_members(&m, run);
    if (vt_json_at(run, "time_ms") != NULL) {
        vt_json_expand(run, "{time_ms:date}", &time);
        vt_json_put_text(&m, "time", vt_buf_text(&time));
    }
    vt_cli_print_run(vt_json_end(&m, &shown) == VT_OK ? shown : run, run,
                     VT_COLUMNS(fields));
}

static void print_items(const struct vt_json *answer)
{
    static char clean[8 * VT_RUN_OUTPUT_MAX];
    SCOPED_BUF line = VT_BUF_INIT(sizeof clean);

    VT_JSON_FOR (item, vt_json_at(answer, "result")) {
        vt_buf_clear(&line);
        (void)vt_json_print(item, 0, &line);
        (void)puts(vt_text_clean(vt_buf_text(&line), clean, sizeof clean));
    }
}

struct reading {
    struct job *job;
    struct vt_pages pages;
    int is_mixed;
};

static int read_pages(struct vt_cli *cli, void *context, struct vt_json **out,
                      int *is_mixed)
{
    struct reading *r = context;
    struct vt_err err = VT_ERR_INIT;

    vt_pages_fini(&r->pages);
    if (vt_pages_read(r->job->chain, r->job->deployed, &r->job->call,
                      &r->pages) != 0) {
        return cli->exit_code;
    }
    if (!vt_outcome_is_done(r->pages.last)) {
        return fail_with(cli, "contract_failed", "the contract failed with ",
                         "", r->pages.last);
    }
    *is_mixed = r->is_mixed =
        vt_json_u64_or(r->pages.last, "run.height", 0) != r->pages.first_height;
    return vt_json_parse(vt_buf_view(&r->pages.items), VT_PAGES_BYTES_MAX, out,
                         &err) == VT_OK
               ? 0
               : vt_cli_bad_answer(cli, "contract.ask", &err);
}

static int ask_all(struct job *j)
{
    struct reading r = {.job = j, .pages.items = VT_BUF_INIT(0)};
    SCOPED_JSON items = NULL;
    int code = vt_cli_read_at_one_height(j->cli, read_pages, &r, &items);

    if (code == 0) {
        code = vt_cli_show(
            j->cli,
            vt_cli_object(j->cli, AS_JSON("result", items),
                          AS_NUMBER("pages", r.pages.count),
                          AS_NUMBER("gas_used", r.pages.gas_used),
                          AS_NUMBER("height", r.pages.first_height),
                          AS_BOOL("consistent",
                                  !r.is_mixed || !vt_cli_allows_stale(j->cli))),
            print_items);
    }
    vt_pages_fini(&r.pages);
    return code;
}

int vt_cmd_package_ask(struct vt_cli *cli, const struct vt_json *contract)
{
    const char *caller =
        vt_cli_text(cli, vt_cli_given(cli, "caller") ? "caller" : "key");
    SCOPED_JSON outcome = NULL;
    struct vt_json_maker m;
    struct job j;

    if (begin(&j, cli, VT_INVOKE_CALL) != 0 || read_call(&j, contract) != 0 ||
        read_options(&j, caller) != 0) {
        return end(&j, cli->exit_code);
    }
    j.call.mode = vt_ask_mode(j.method, j.call.payload.amount);
    if (vt_cli_flag(cli, "all")) {
        return end(&j, ask_all(&j));
    }
    if (j.chain->ops->invoke(j.chain, &j.call, &outcome) != 0) {
        return end(&j, cli->exit_code);
    }
    if (!vt_outcome_is_done(outcome)) {
        return end(&j, fail_with(cli, "contract_failed",
                                 "the contract failed with ", "", outcome));
    }
    vt_json_begin(&m);
    vt_json_put_members(&m, vt_json_at(outcome, "run"));
    if (j.call.mode == VT_MODE_SIMULATE) {
        vt_json_put_u64(&m, "gas_estimate",
                        vt_json_u64_or(outcome, "gas_estimate", 0));
        vt_json_put_u64(&m, "height", vt_json_u64_or(outcome, "height", 0));
        vt_json_put_u64(&m, "time_ms", vt_json_u64_or(outcome, "time_ms", 0));
        vt_cli_note(cli, "this was a simulation; `vtchain contract call` makes "
                         "its changes");
    } else if (vt_paged_items(j.method) != NULL &&
               !vt_json_is_null(vt_json_at(outcome, "run.result.next"))) {
        vt_cli_note(cli, "there are more pages; --all reads them");
    }
    return end(&j, vt_cli_show(cli, vt_cli_made(cli, &m), print_answer));
}

/* ---- deploying ----------------------------------------------------------- */

/* These options ask for exactly one transaction, so no piece may be sent. */
static int upload(struct job *j)
{
    struct vt_cli *cli = j->cli;
    const char *key = vt_cli_text(cli, "key");
    const struct vt_hash *runtime = &j->package.parts.runtime;
    int has_package = 0;
    int has_runtime = vt_hash_is_zero(runtime);

    if (j->chain->ops->submit != NULL ||
        (!vt_cli_flag(cli, "dry_run") && !vt_cli_given(cli, "nonce") &&
         !vt_cli_given(cli, "unsigned") && !vt_cli_account_exists(cli, key))) {
        return j->chain->ops->upload(j->chain, key, &j->package);
    }
    if (vt_remote_has_file(j->chain, &j->package.id, &has_package) != 0 ||
        (!has_runtime &&
         vt_remote_has_file(j->chain, runtime, &has_runtime) != 0)) {
        return cli->exit_code;
    }
    return has_package && has_runtime
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED,
                             vt_tx_code_name(VT_TX_NO_FILE),
                             "with --dry-run, --nonce or a multisig account, "
                             "the code must be on the chain: run `vtchain "
                             "contract upload %s` with any key first",
                             j->package.path);
}

/* The path is argument number `at`. */
static int prepare(struct job *j, size_t at, const char *method)
{
    if (vt_cli_package_open(j->cli, vt_cli_arg(j->cli, at),
                            VT_REBUILD_IF_CHANGED, &j->package) != 0 ||
        read_setup(j, method, at + 1) != 0) {
        return j->cli->exit_code;
    }
    j->call.payload.code = j->package.id;
    return read_options(j, vt_cli_text(j->cli, "key"));
}

int vt_cmd_package_deploy(struct vt_cli *cli)
{
    struct job j;

    if (vt_cli_default_key(cli) != 0) {
        return cli->exit_code;
    }
    return end(&j, begin(&j, cli, VT_INVOKE_DEPLOY) != 0 ||
                           prepare(&j, 0, "init") != 0 ||
                           vt_cli_check_redeployment(cli) != 0 ||
                           upload(&j) != 0
                       ? cli->exit_code
                       : send(&j, NULL));
}

static int check_owner(struct job *j, const struct vt_json *contract)
{
    const char *owner = vt_json_text_or(contract, "owner", NULL);
    struct vt_address address;
    uint32_t refusal = VT_TX_DONE;

    if (owner == NULL) {
        refusal = VT_TX_SEALED;
    } else if (vt_address_parse(owner, &address, NULL) != VT_OK ||
               !vt_address_eq(&address, &j->call.caller)) {
        refusal = VT_TX_NOT_PUBLISHER;
    }
    return refusal == VT_TX_DONE
               ? 0
               : vt_cli_fail(j->cli, VT_EXIT_FAILED, vt_tx_code_name(refusal),
                             "%s", vt_tx_code_text(refusal));
}

static int check_upgrade(struct job *j, int is_restoring, int is_forced)
{
    SCOPED_JSON contract = NULL;
    struct vt_view input = j->call.payload.input;
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_query(j->cli, "contract.get", &contract,
                     AS_ADDRESS("address", &j->call.payload.contract)) != 0 ||
        vt_remote_interface(j->cli, contract, &j->deployed) != 0 ||
        (!is_forced && check_owner(j, contract) != 0)) {
        return j->cli->exit_code;
    }
    if (j->deployed == NULL || j->package.interface == NULL) {
        return 0;
    }
    if (!is_forced && vt_upgrade_judge_input(j->deployed, j->package.interface,
                                             &input, &err) != VT_TX_DONE) {
        return vt_cli_fail(j->cli, VT_EXIT_FAILED,
                           vt_tx_code_name(VT_TX_BAD_MIGRATION), "%s",
                           err.text);
    }
    return vt_remote_check_upgrade(
        j->chain, &(struct vt_upgrade_check){&j->call.payload.contract,
                                             contract, j->deployed, &j->package,
                                             is_restoring, is_forced});
}

int vt_cmd_package_upgrade(struct vt_cli *cli)
{
    struct job j;

    if (vt_cli_default_key(cli) != 0 || vt_cli_recall_contract(cli) != 0) {
        return cli->exit_code;
    }
    if (begin(&j, cli, VT_INVOKE_UPGRADE) != 0 ||
        prepare(&j, 1, "migrate") != 0) {
        return end(&j, cli->exit_code);
    }
    /* Under a request id that is used, the upgrade is shown but not repeated.
     */
    if (check_upgrade(&j, 0,
                      vt_cli_request_id_is_used(cli, vt_cli_chain(cli)) ||
                          vt_cli_given(cli, "gas")) != 0) {
        return end(&j, cli->exit_code);
    }
    j.may_migrate = vt_interface_uses_data(j.deployed) ||
                    vt_interface_uses_data(j.package.interface);
    return end(&j, upload(&j) != 0 ? cli->exit_code : send(&j, NULL));
}

int vt_cmd_package_upload(struct vt_cli *cli)
{
    char id[2 * VT_HASH_LEN + 1];
    struct job j;

    if (vt_cli_default_key(cli) != 0) {
        return cli->exit_code;
    }
    if (begin(&j, cli, VT_INVOKE_DEPLOY) != 0 ||
        vt_cli_package_open(cli, vt_cli_arg(cli, 0), VT_REBUILD_IF_CHANGED,
                            &j.package) != 0 ||
        vt_remote_upload(j.chain, vt_cli_text(cli, "key"), &j.package) != 0) {
        return end(&j, cli->exit_code);
    }
    vt_hex_encode(j.package.id.b, VT_HASH_LEN, id);
    return end(&j, vt_cli_show_text(cli, "package", id));
}

/* ---- steps of other commands --------------------------------------------- */

/* The job borrows the target and the package. */
static int begin_change(struct job *j, struct vt_target *t,
                        const struct vt_code_change *change)
{
    const struct vt_interface *interface = change->package->interface;
    const int is_new = change->contract == NULL;

    *j = (struct job){
        .cli = t->cli,
        .chain = t,
        .package = *change->package,
        .reader = change->reader,
        .words = change->words,
        .word_count = change->word_count,
        .input = VT_BUF_INIT(VT_TX_MAX),
        .call = {
            .sender = change->sender,
            .payload = {.act = is_new ? VT_INVOKE_DEPLOY : VT_INVOKE_UPGRADE,
                        .code = change->package->id,
                        .contract =
                            is_new ? vt_address_black_hole : *change->contract,
                        .asset = vt_asset_token}}};
    if (vt_remote_address(t, change->sender, &j->call.caller) != 0) {
        return t->cli->exit_code;
    }
    if (interface == NULL && change->word_count > 0) {
        return vt_cli_bad_input(t->cli, "it has no interface for arguments");
    }
    return interface == NULL || change->method == NULL
               ? 0
               : read_setup(j, change->method, 0);
}

static int end_change(struct job *j, const struct vt_code_change *change,
                      int code)
{
    struct vt_cli *cli = j->cli;
    char why[sizeof cli->message];

    if (code != 0) {
        memcpy(why, cli->message, sizeof why);
        (void)snprintf(cli->message, sizeof cli->message,
                       "contract %.60s: %.900s", change->name, why);
    }
    vt_interface_free(j->deployed);
    vt_buf_fini(&j->input);
    return code;
}

int vt_code_change_check(struct vt_target *t,
                         const struct vt_code_change *change)
{
    struct job j;
    int code = begin_change(&j, t, change);

    if (code == 0 && change->contract != NULL) {
        code = check_upgrade(&j, change->method == NULL, 0);
    }
    return end_change(&j, change, code);
}

int vt_code_change_send(struct vt_target *t,
                        const struct vt_code_change *change,
                        struct vt_address *out)
{
    SCOPED_JSON outcome = NULL;
    struct job j;
    int code = begin_change(&j, t, change);

    code = code != 0 ? code : estimate_gas(&j, "");
    j.call.mode = VT_MODE_SEND;
    code = code != 0 ? code : t->ops->invoke(t, &j.call, &outcome);
    if (code == 0 && !vt_outcome_is_done(outcome)) {
        return end_change(&j, change,
                          fail_with(t->cli,
                                    vt_json_text_or(outcome, "code", "failed"),
                                    "it failed with ", "", outcome));
    }
    if (code == 0 && change->contract == NULL) {
        code = vt_cli_address(
            t->cli, vt_json_text_or(outcome, "run.contract", ""), out);
    } else if (code == 0) {
        code = vt_remote_finish_migration(t, change->contract);
    }
    return end_change(&j, change, code);
}
