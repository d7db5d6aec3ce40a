/* SPDX-License-Identifier: Apache-2.0
 *
 * steps.c - the steps of a test that act on the chain.
 */
#include "modules/contracts/cli/steps.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/typed.h"
#include "modules/contracts/cli/pages.h"
#include "modules/contracts/migration.h"

static void forget_outcomes(struct vt_tester *t)
{
    vt_json_free(t->last_tx);
    vt_json_free(t->last_run);
    t->last_tx = t->last_run = NULL;
    vt_buf_fini(&t->expected);
    vt_buf_fini(&t->got);
}

int vt_tester_begin(struct vt_tester *t, const char *file)
{
    forget_outcomes(t);
    vt_buf_init(&t->expected, VT_TEST_TEXT_MAX);
    vt_buf_init(&t->got, VT_TEST_TEXT_MAX);
    t->file = file;
    t->contract_count = t->asset_count = 0;
    return t->target->ops->reset == NULL ? 0 : t->target->ops->reset(t->target);
}

void vt_tester_fini(struct vt_tester *t)
{
    forget_outcomes(t);
    for (size_t i = 0; i < t->package_count; i++) {
        vt_cli_package_fini(t->packages[i].package);
        vt_free(t->packages[i].package);
        vt_free(t->packages[i].source);
    }
}

int vt_tester_package(struct vt_tester *t, const char *source,
                      const struct vt_cli_package **out)
{
    struct vt_cli *cli = t->target->cli;
    struct vt_cli_package *package;
    char *copy;
    int code;

    for (size_t i = 0; i < t->package_count; i++) {
        if (strcmp(t->packages[i].source, source) == 0) {
            *out = t->packages[i].package;
            return 0;
        }
    }
    if (t->package_count == VT_TEST_PACKAGES_MAX) {
        return vt_cli_bad_input(cli, "the tests use more than %u packages",
                                VT_TEST_PACKAGES_MAX);
    }
    package = vt_alloc(sizeof *package);
    copy = vt_strdup(source);
    if (package == NULL || copy == NULL) {
        vt_free(package);
        vt_free(copy);
        return vt_cli_no_memory(cli);
    }
    t->packages[t->package_count].source = copy;
    t->packages[t->package_count++].package = package;
    *out = package;
    code = vt_cli_package_open(t->target->cli, source, VT_REBUILD_IF_CHANGED,
                               package);
    return code != 0 || package->interface != NULL
               ? code
               : vt_cli_bad_input(cli, "%s: a test needs an interface", source);
}

/* ---- options ------------------------------------------------------------- */

static const char *sender_of(const struct vt_step *step)
{
    return step->option[VT_STEP_AS] != NULL ? step->option[VT_STEP_AS]
                                            : "alice";
}

int vt_tester_sender(struct vt_tester *t, const struct vt_step *step,
                     struct vt_address *out)
{
    return t->target->ops->find_account(t->target, sender_of(step), out)
               ? 0
               : vt_cli_bad_input(t->target->cli, "there is no account '%.64s'",
                                  sender_of(step));
}

static int read_amount(struct vt_tester *t, const struct vt_step *step,
                       const char *text, struct vt_hash *id,
                       struct vt_amount *out)
{
    struct vt_cli_asset asset;
    const int code = vt_tester_asset(t, step->option[VT_STEP_ASSET], &asset);

    if (code != 0) {
        return code;
    }
    *id = asset.id;
    return text == NULL || strcmp(text, "0") == 0
               ? 0
               : vt_cli_amount(t->target->cli, text, &asset, out);
}

static int read_gas(struct vt_tester *t, const char *text, uint64_t *out)
{
    struct vt_amount gas = {0, 0};

    if (text != NULL && (vt_typed_amount(text, 0, &gas, NULL) != VT_OK ||
                         gas.hi != 0 || gas.lo == 0)) {
        return vt_cli_bad_input(t->target->cli,
                                "--gas '%.40s' is not a positive number", text);
    }
    *out = gas.lo;
    return 0;
}

static int find_package(struct vt_tester *t, const struct vt_step *step,
                        const struct vt_cli_package **out)
{
    const char *from = step->option[VT_STEP_FROM];
    const char *slash = strrchr(t->file, '/');
    char path[PATH_MAX];
    size_t quotes;

    if (from == NULL) {
        return vt_tester_package(t, t->dir, out);
    }
    quotes = from[0] == '"';
    (void)snprintf(
        path, sizeof path, "%.*s%.*s",
        slash == NULL || from[quotes] == '/' ? 0 : (int)(slash + 1 - t->file),
        t->file, (int)(strlen(from) - 2 * quotes), from + quotes);
    return vt_tester_package(t, path, out);
}

/* ---- acting -------------------------------------------------------------- */

/* Takes the outcome over, also if `code` says that there is none. */
static int conclude(struct vt_tester *t, const struct vt_step *step, int code,
                    const struct vt_declaration *method,
                    struct vt_json *outcome)
{
    vt_json_free(t->last_run);
    t->last_run = outcome;
    if (step->verb != VT_VERB_ASK) {
        vt_json_free(t->last_tx);
        t->last_tx = vt_json_hold(outcome);
    }
    t->gas_used = vt_json_u64_or(outcome, "run.gas_used", 0);
    return code != 0 ? code : vt_check_outcome(t, step, method, outcome);
}

/* The result is the list of the items of all pages. */
static int ask_all(struct vt_tester *t, const struct vt_step *step,
                   const struct vt_interface *interface,
                   const struct vt_declaration *method,
                   const struct vt_invocation *call)
{
    const struct vt_declaration joined = {.result = vt_paged_items(method)};
    struct vt_json *outcome = NULL;
    struct vt_json_maker m;
    struct vt_pages pages;
    int code = vt_pages_read(t->target, interface, call, &pages);

    if (code == 0 && vt_outcome_is_done(pages.last)) {
        vt_outcome_begin(&m, VT_TX_DONE);
        vt_json_open_object(&m, "run");
        vt_json_put_hex(&m, "output", vt_buf_view(&pages.items));
        vt_json_put_u64(&m, "gas_used", pages.gas_used);
        vt_json_close(&m);
        outcome = vt_cli_made(t->target->cli, &m);
        code = outcome != NULL ? 0 : t->target->cli->exit_code;
    } else {
        outcome = vt_json_hold(pages.last);
    }
    vt_pages_fini(&pages);
    return conclude(t, step, code, &joined, outcome);
}

/* A migration that stops replaces the outcome, but the code stays upgraded. */
static int await_migration(struct vt_tester *t,
                           const struct vt_interface *interface,
                           const struct vt_address *address,
                           struct vt_json **outcome)
{
    struct vt_json *stopped = NULL;
    const int code =
        t->target->ops->await_migration(t->target, address, &stopped);

    for (size_t i = 0; i < t->contract_count; i++) {
        if (vt_address_eq(&t->contracts[i].address, address)) {
            t->contracts[i].interface = interface;
        }
    }
    if (stopped != NULL) {
        vt_json_free(*outcome);
        *outcome = stopped;
    }
    return code;
}

/* The arguments are sent unchecked, so that a test can expect a TypeError. */
static int invoke(struct vt_tester *t, const struct vt_step *step,
                  const struct vt_interface *interface, const char *name,
                  struct vt_tx_invoke payload)
{
    const struct vt_word_reader reader = vt_tester_reader(t);
    const struct vt_declaration *method =
        vt_declaration_find(&interface->methods, vt_view_str(name));
    const size_t first = payload.act == VT_INVOKE_CALL ? 2 : 1;
    struct vt_invocation call = {.sender = sender_of(step), .payload = payload};
    SCOPED_BUF input = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json *outcome = NULL;
    int code;

    if (vt_tester_sender(t, step, &call.caller) != 0 ||
        read_gas(t, step->option[VT_STEP_GAS], &call.gas) != 0 ||
        read_amount(t, step, step->option[VT_STEP_VALUE], &call.payload.asset,
                    &call.payload.amount) != 0) {
        return t->target->cli->exit_code;
    }
    if (step->verb == VT_VERB_ASK) {
        call.mode = vt_ask_mode(method, call.payload.amount);
    }
    if (payload.act == VT_INVOKE_CALL || method != NULL || step->count > 1) {
        vt_words_to_json(&reader, name, method, step->words + first,
                         step->count - first, &input);
    }
    if (step->option[VT_STEP_RUN_MIGRATE] != NULL &&
        interface->data_version > 0) {
        vt_upgrade_confirm(&input);
    }
    call.payload.input = vt_buf_view(&input);
    if (step->option[VT_STEP_ALL] != NULL) {
        return ask_all(t, step, interface, method, &call);
    }
    code = input.failed == VT_OK
               ? t->target->ops->invoke(t->target, &call, &outcome)
               : vt_cli_bad_input(t->target->cli, "the arguments do not fit "
                                                  "into a transaction");
    if (code == 0 && payload.act == VT_INVOKE_UPGRADE &&
        vt_outcome_is_done(outcome)) {
        code = await_migration(t, interface, &payload.contract, &outcome);
    }
    return conclude(t, step, code, method, outcome);
}

/* Returns NULL with the command's error set. */
static const struct vt_cli_package *upload(struct vt_tester *t,
                                           const struct vt_step *step)
{
    const struct vt_cli_package *package = NULL;
    struct vt_address sender;

    return vt_tester_sender(t, step, &sender) == 0 &&
                   find_package(t, step, &package) == 0 &&
                   t->target->ops->upload(t->target, sender_of(step),
                                          package) == 0
               ? package
               : NULL;
}

static int deploy(struct vt_tester *t, const struct vt_step *step)
{
    const struct vt_word_reader reader = vt_tester_reader(t);
    struct vt_test_contract contract = {.name = step->words[0]};
    const struct vt_cli_package *package = NULL;
    int code;

    if (reader.find(t, contract.name, &contract.address)) {
        return vt_cli_bad_input(t->target->cli, "the name '%.64s' is taken",
                                contract.name);
    }
    if (t->contract_count == VT_TEST_CONTRACTS_MAX) {
        return vt_cli_bad_input(t->target->cli,
                                "a test has at most %u contracts",
                                VT_TEST_CONTRACTS_MAX);
    }
    package = upload(t, step);
    if (package == NULL) {
        return t->target->cli->exit_code;
    }
    contract.interface = package->interface;
    code = invoke(
        t, step, package->interface, "init",
        (struct vt_tx_invoke){.act = VT_INVOKE_DEPLOY, .code = package->id});
    if (code == 0 && vt_outcome_is_done(t->last_tx) &&
        vt_address_parse(vt_json_text_or(t->last_tx, "run.contract", ""),
                         &contract.address, NULL) == VT_OK) {
        t->contracts[t->contract_count++] = contract;
    }
    return code;
}

static int upgrade(struct vt_tester *t, const struct vt_step *step,
                   struct vt_test_contract *contract)
{
    const struct vt_cli_package *package = upload(t, step);

    if (package == NULL) {
        return t->target->cli->exit_code;
    }
    return invoke(t, step, package->interface, "migrate",
                  (struct vt_tx_invoke){.act = VT_INVOKE_UPGRADE,
                                        .code = package->id,
                                        .contract = contract->address});
}

int vt_tester_send(struct vt_tester *t, const struct vt_step *step,
                   uint16_t kind, const void *record)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json *outcome = NULL;
    struct vt_address sender;
    int code = vt_tester_sender(t, step, &sender);

    (void)vt_record_encode(vt_tx_type_find(kind)->record, record, &payload);
    if (code == 0) {
        code = t->target->ops->send(t->target, sender_of(step), kind,
                                    vt_buf_view(&payload), &outcome);
    }
    return conclude(t, step, code, NULL, outcome);
}

static int act_on_contract(struct vt_tester *t, const struct vt_step *step)
{
    struct vt_test_contract *contract = NULL;
    struct vt_tx_manage manage = {
        .act = step->verb == VT_VERB_PAUSE    ? VT_MANAGE_PAUSE
               : step->verb == VT_VERB_RESUME ? VT_MANAGE_RESUME
                                              : VT_MANAGE_RETIRE};
    const int code = vt_tester_contract(t, step->words[0], &contract);

    if (code != 0 || step->verb == VT_VERB_UPGRADE) {
        return code != 0 ? code : upgrade(t, step, contract);
    }
    if (step->verb == VT_VERB_CALL || step->verb == VT_VERB_ASK) {
        return invoke(t, step, contract->interface, step->words[1],
                      (struct vt_tx_invoke){.act = VT_INVOKE_CALL,
                                            .contract = contract->address});
    }
    manage.contract = contract->address;
    return vt_tester_send(t, step, VT_TX_MANAGE, &manage);
}

static int pay(struct vt_tester *t, const struct vt_step *step)
{
    struct vt_tx_transfer transfer = {.amount = {0, 0}};

    if (vt_tester_address(t, step->words[0], &transfer.to) != 0 ||
        read_amount(t, step, step->words[1], &transfer.asset,
                    &transfer.amount) != 0) {
        return t->target->cli->exit_code;
    }
    return vt_tester_send(t, step, VT_TX_TRANSFER, &transfer);
}

static int let_time_pass(struct vt_tester *t, const struct vt_step *step)
{
    struct vt_json *outcome = NULL;
    struct vt_err err = VT_ERR_INIT;
    int64_t ns = 0;
    int code = vt_cli_check(t->target->cli,
                            vt_typed_duration(step->words[0], &ns, &err), &err);

    if (code == 0) {
        code =
            t->target->ops->wait(t->target, (uint64_t)ns / 1000000, &outcome);
    }
    return conclude(t, step, code, NULL, outcome);
}

static int grant(struct vt_tester *t, const struct vt_step *step)
{
    SCOPED_BUF roles = VT_BUF_INIT(VT_TEST_TEXT_MAX);
    struct vt_json *outcome = NULL;
    struct vt_address account;
    int code;

    if (t->target->ops->grant == NULL) {
        return vt_cli_bad_input(t->target->cli,
                                "`roles` does not work with --on-chain");
    }
    code = vt_tester_address(t, step->words[0], &account);
    for (size_t i = 1; i < step->count; i++) {
        (void)vt_buf_printf(&roles, "%s%s", i > 1 ? "," : "", step->words[i]);
    }
    if (code == 0) {
        code = t->target->ops->grant(t->target, &account, vt_buf_view(&roles),
                                     &outcome);
    }
    return conclude(t, step, code, NULL, outcome);
}

int vt_tester_step(struct vt_tester *t, const struct vt_step *step)
{
    t->gas_used = 0;
    vt_buf_clear(&t->expected);
    vt_buf_clear(&t->got);
    switch (step->verb) {
    case VT_VERB_DEPLOY:
        return deploy(t, step);
    case VT_VERB_UPGRADE:
    case VT_VERB_CALL:
    case VT_VERB_ASK:
    case VT_VERB_PAUSE:
    case VT_VERB_RESUME:
    case VT_VERB_RETIRE:
        return act_on_contract(t, step);
    case VT_VERB_SEND:
        return pay(t, step);
    case VT_VERB_WAIT:
        return let_time_pass(t, step);
    case VT_VERB_ROLES:
        return grant(t, step);
    case VT_VERB_ASSET:
    case VT_VERB_ISSUE:
    case VT_VERB_CONTROL:
    case VT_VERB_CLAWBACK:
        return vt_asset_step(t, step);
    default:
        return vt_check_step(t, step);
    }
}
