/* SPDX-License-Identifier: Apache-2.0
 *
 * local.c - the test chain of docs/contract-tests.md: the node's ledger and
 * virtual machine, without signatures, consensus or storage.
 */
#include "api/show.h"
#include "base/alloc.h"
#include "base/bech32.h"
#include "base/bytes.h"
#include "chain/setup.h"
#include "ledger/timer.h"
#include "modules/certificates/certificates.h"
#include "modules/contracts/cli/target.h"

#include <inttypes.h>

#define START_MS INT64_C(1800000000000)
#define FUNDS 1000000u
#define PIECE_BYTES 49152u
#define TRACE_MAX (64u << 20)
#define LOGS_MAX 1000u
#define WAIT_BLOCKS_MAX 10000u

static const char *const accounts[] = {"alice", "bob", "carol", "dave", "erin"};
#define ACCOUNTS (sizeof accounts / sizeof *accounts)
/* It also proposes the blocks, so that the emission changes no test's balance.
 */
#define REGISTRAR ACCOUNTS

struct local {
    struct vt_target target;
    struct vt_registry *registry;
    struct vt_setup *setup;
    struct vt_state *state;
    struct vt_exec_block block; /* the last one */
    struct vt_trace trace;      /* of the current step */
};

/* Storage keys sort by the text of an address. The sixth byte is the first
 * after the scheme that starts a Bech32 character: here a, c, d, e, f and g. */
static struct vt_address address_of(size_t account)
{
    static const uint8_t letters[] = {29, 24, 13, 25, 9, 8};

    return (struct vt_address){
        {VT_SCHEME_SCHNORR, 0, 0, 0, 0, (uint8_t)(letters[account] << 3)}};
}

static int find_account(struct vt_target *t, const char *name,
                        struct vt_address *out)
{
    (void)t;
    for (size_t i = 0; i < ACCOUNTS; i++) {
        if (strcmp(name, accounts[i]) == 0) {
            *out = address_of(i);
            return 1;
        }
    }
    return 0;
}

static int find_asset(struct vt_target *t, const char *name,
                      struct vt_cli_asset *out)
{
    for (int is_gas = 0; is_gas < 2; is_gas++) {
        const char *symbol = vt_rules_asset_name(t->rules, is_gas);

        if (name == NULL || strcmp(name, symbol) == 0) {
            *out = (struct vt_cli_asset){.id = is_gas ? vt_asset_gas
                                                      : vt_asset_token};
            (void)snprintf(out->symbol, sizeof out->symbol, "%s", symbol);
            (void)snprintf(out->label, sizeof out->label, "%s", symbol);
            return 0;
        }
    }
    return vt_cli_bad_input(t->cli,
                            "the test chain has the assets BVC and BVG; "
                            "register '%.40s' with the step `asset`",
                            name);
}

/* ---- outcomes ------------------------------------------------------------ */

/* Returns the next step of the trace that contains `mark`, or NULL. */
static struct vt_json *next_step(struct vt_view *steps, const char *mark)
{
    struct vt_json *step = NULL;

    while (steps->len > 0 && step == NULL) {
        const uint8_t *end = memchr(steps->ptr, '\n', steps->len);
        const size_t len =
            end == NULL ? steps->len : (size_t)(end + 1 - steps->ptr);

        if (memmem(steps->ptr, len, mark, strlen(mark)) != NULL) {
            (void)vt_json_parse(vt_view_of(steps->ptr, len), len, &step, NULL);
        }
        *steps = vt_view_of(steps->ptr + len, steps->len - len);
    }
    return step;
}

static int is_step(const struct vt_json *step, const char *name)
{
    return vt_json_text_is(step, "step", name);
}

static int end_outcome(struct local *l, uint32_t code, struct vt_view result,
                       struct vt_json **out)
{
    struct vt_view steps = vt_buf_view(&l->trace.steps);
    struct vt_json_maker m;
    struct vt_json *step;
    size_t count = 0;

    vt_outcome_begin(&m, code);
    vt_show_run(&m, "run", l->target.rules, result);
    vt_json_open_array(&m, "logs");
    while (count < LOGS_MAX && (step = next_step(&steps, "\"log\"")) != NULL) {
        if (is_step(step, "log")) {
            vt_json_put_text(&m, NULL, vt_json_text_or(step, "request[0]", ""));
            count++;
        }
        vt_json_free(step);
    }
    vt_buf_fini(&l->trace.steps);
    vt_buf_init(&l->trace.steps, TRACE_MAX);
    *out = vt_cli_made(l->target.cli, &m);
    return *out != NULL ? 0 : l->target.cli->exit_code;
}

static int ledger_failed(const struct local *l, vt_status status)
{
    return vt_cli_failed(l->target.cli, "the test chain failed: %s",
                         vt_status_text(status));
}

/* ---- blocks -------------------------------------------------------------- */

struct block {
    struct vt_tx *tx; /* NULL for an empty block */
    int64_t time_ms;
    int is_discarded;
    uint32_t code;
    struct vt_buf result;
};

static vt_status run_tx(struct local *l, struct vt_exec *exec, struct block *b)
{
    struct vt_account sender;
    const vt_status status = vt_account_get(l->state, &b->tx->sender, &sender);

    b->tx->version = VT_TX_VERSION;
    b->tx->scheme = VT_SCHEME_SCHNORR;
    b->tx->nonce = sender.nonce;
    return status == VT_OK ? vt_exec_tx(exec, b->tx, &b->code) : status;
}

static vt_status run_block(struct local *l, struct block *b)
{
    struct vt_exec_block next = l->block;
    const struct vt_receipt *receipts = NULL;
    struct vt_state *state = NULL;
    struct vt_exec *exec = NULL;
    struct vt_hash root;
    size_t count = 0;
    vt_status status;

    next.height++;
    next.parent_time_ms = next.time_ms;
    next.time_ms = b->time_ms;
    status = vt_exec_new(l->target.rules, l->state, &next, &exec);
    if (status == VT_OK) {
        vt_exec_trace(exec, &l->trace);
        status = b->tx == NULL ? VT_OK : run_tx(l, exec, b);
    }
    if (status == VT_OK) {
        status = vt_exec_finish(exec, &state, &receipts, &count, &root);
    }
    if (status == VT_OK && count > 0) {
        const struct vt_view result = vt_exec_results(exec)[0];

        status = vt_buf_put(&b->result, result.ptr, result.len);
    }
    vt_exec_free(exec);
    if (status == VT_OK && !b->is_discarded) {
        vt_state_unref(l->state);
        l->state = vt_state_ref(state);
        l->block = next;
    }
    vt_state_unref(state);
    return status;
}

/* Frees the payload, whose encoder may have failed. */
static int transact(struct local *l, struct vt_tx tx, struct vt_buf *payload,
                    int is_discarded, struct vt_json **outcome)
{
    struct block b = {.tx = &tx,
                      .time_ms = l->block.time_ms,
                      .is_discarded = is_discarded,
                      .result = VT_BUF_INIT(VT_RUN_RESULT_MAX)};
    vt_status status = payload->failed;
    int code;

    tx.payload = vt_buf_view(payload);
    if (status == VT_OK) {
        status = run_block(l, &b);
    }
    code = status == VT_OK
               ? end_outcome(l, b.code, vt_buf_view(&b.result), outcome)
               : ledger_failed(l, status);
    vt_buf_fini(&b.result);
    vt_buf_fini(payload);
    return code;
}

static int send(struct vt_target *t, const char *sender, uint16_t kind,
                struct vt_view payload, struct vt_json **outcome)
{
    struct vt_buf copy = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.kind = kind};

    (void)find_account(t, sender, &tx.sender);
    (void)vt_buf_put(&copy, payload.ptr, payload.len);
    return transact((struct local *)t, tx, &copy, 0, outcome);
}

/* ---- contracts ----------------------------------------------------------- */

static int upload_file(struct local *l, const struct vt_buf *file)
{
    const struct vt_tx tx = {.kind = VT_TX_UPLOAD,
                             .sender = address_of(REGISTRAR)};
    const uint64_t height = l->block.height;
    struct vt_tx_upload piece = {.size = (uint32_t)file->len};
    int code = 0;

    vt_hash_plain(file->data, file->len, &piece.file);
    for (; piece.offset < piece.size && code == 0;
         piece.offset += PIECE_BYTES) {
        const size_t left = piece.size - piece.offset;
        struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
        SCOPED_JSON outcome = NULL;

        piece.data = vt_view_of(file->data + piece.offset,
                                left < PIECE_BYTES ? left : PIECE_BYTES);
        (void)vt_tx_upload_encode(&piece, &payload);
        code = transact(l, tx, &payload, 0, &outcome);
        if (code == 0 && !vt_outcome_is_done(outcome)) {
            code = vt_cli_failed(l->target.cli, "the upload failed: %s",
                                 vt_json_text_or(outcome, "text", ""));
        }
    }
    l->block.height = height; /* Heights must not depend on the code's size. */
    return code;
}

static int upload(struct vt_target *t, const char *sender,
                  const struct vt_cli_package *package)
{
    const int code = upload_file((struct local *)t, &package->runtime);

    (void)sender;
    return code != 0 ? code : upload_file((struct local *)t, &package->bytes);
}

static int query(struct local *l, const struct vt_invocation *call,
                 uint64_t gas, struct vt_json **outcome)
{
    const struct vt_contract_question question = {.contract =
                                                      call->payload.contract,
                                                  .caller = call->caller,
                                                  .input = call->payload.input,
                                                  .gas = gas,
                                                  .height = l->block.height,
                                                  .time_ms = l->block.time_ms,
                                                  .trace = &l->trace};
    SCOPED_BUF result = VT_BUF_INIT(VT_RUN_RESULT_MAX);
    struct vt_run_result run;
    vt_status status =
        vt_contract_ask(l->target.rules, l->state, &question, &result);
    int code;

    if (status == VT_OK) {
        status = vt_run_result_decode(vt_buf_view(&result), &run);
    }
    if (status == VT_OK || status == VT_E_NOTFOUND) {
        code = end_outcome(
            l, status == VT_OK ? vt_query_code(run.outcome) : VT_TX_NO_CONTRACT,
            vt_buf_view(&result), outcome);
    } else {
        code = ledger_failed(l, status);
    }
    return code;
}

static int invoke(struct vt_target *t, const struct vt_invocation *call,
                  struct vt_json **outcome)
{
    const struct vt_tx tx = {
        .kind = call->kind != 0 ? call->kind : VT_TX_INVOKE,
        .sender = call->caller,
        .gas_limit = call->gas != 0 ? call->gas : VT_CONTRACT_BLOCK_GAS};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    if (call->mode == VT_MODE_QUERY) {
        return query((struct local *)t, call, tx.gas_limit, outcome);
    }
    if (call->kind != 0) {
        (void)vt_buf_put(&payload, call->payload.input.ptr,
                         call->payload.input.len);
    } else if (vt_tx_invoke_encode(&call->payload, &payload) != VT_OK) {
        vt_buf_fini(&payload);
        return vt_cli_bad_input(t->cli,
                                "the arguments do not fit into a transaction");
    }
    return transact((struct local *)t, tx, &payload,
                    call->mode == VT_MODE_SIMULATE, outcome);
}

static int read_storage(struct vt_target *t, const struct vt_address *contract,
                        const struct vt_declaration *storage,
                        struct vt_view key, struct vt_buf *out)
{
    SCOPED_BUF encoded = VT_BUF_INIT(VT_STORAGE_KEY_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_view value;
    const int code = vt_cli_check(
        t->cli, vt_storage_key_encode(t->rules, storage, key, &encoded, &err),
        &err);

    if (code != 0 || vt_storage_get(((struct local *)t)->state, contract,
                                    vt_buf_view(&encoded), &value) != VT_OK) {
        value = vt_view_str("null");
    }
    (void)vt_buf_put(out, value.ptr, value.len);
    return code;
}

static int balance(struct vt_target *t, const struct vt_address *owner,
                   const struct vt_cli_asset *asset, struct vt_amount *out)
{
    const struct local *l = (const struct local *)t;
    const vt_status status = vt_balance_get(l->state, owner, &asset->id, out);

    return status == VT_OK ? 0 : ledger_failed(l, status);
}

/* ---- time and roles ------------------------------------------------------ */

/* Timers have no receipts, so the trace tells whether one of them failed. */
static int end_wait(struct local *l, struct vt_json **outcome)
{
    struct vt_view steps = vt_buf_view(&l->trace.steps);
    struct vt_run_result run = {.is_json = vt_view_str("\1")};
    SCOPED_BUF output = VT_BUF_INIT(VT_RUN_OUTPUT_MAX);
    SCOPED_BUF result = VT_BUF_INIT(VT_RUN_RESULT_MAX);
    struct vt_json *step;

    while (result.len == 0 && (step = next_step(&steps, "\"end\"")) != NULL) {
        if (is_step(step, "end") && vt_json_u64_or(step, "depth", 0) == 0 &&
            vt_json_u64_or(step, "outcome", 0) != VT_OUT_DONE) {
            run.outcome = (uint32_t)vt_json_u64_or(step, "outcome", 0);
            run.gas_used = vt_json_u64_or(step, "gas_used", 0);
            (void)vt_json_print(vt_json_at(step, "output"), 0, &output);
            run.output = vt_buf_view(&output);
            (void)vt_run_result_encode(&run, &result);
        }
        vt_json_free(step);
    }
    return end_outcome(l, vt_query_code(run.outcome), vt_buf_view(&result),
                       outcome);
}

/* Each timer gets a block at its own time, as on a chain that is not busy. */
static int wait(struct vt_target *t, uint64_t ms, struct vt_json **outcome)
{
    struct local *l = (struct local *)t;
    const int64_t end_ms = l->block.time_ms + (int64_t)ms;
    int64_t due_ms = vt_timers_next(l->state);

    for (unsigned i = 0; i < WAIT_BLOCKS_MAX; i++) {
        struct block b = {.time_ms = due_ms == 0 || due_ms > end_ms ? end_ms
                                     : due_ms > l->block.time_ms
                                         ? due_ms
                                         : l->block.time_ms};
        const vt_status status = run_block(l, &b);

        if (status != VT_OK) {
            return ledger_failed(l, status);
        }
        due_ms = vt_timers_next(l->state);
        if (b.time_ms == end_ms && (due_ms == 0 || due_ms > end_ms)) {
            return end_wait(l, outcome);
        }
    }
    return vt_cli_bad_input(t->cli,
                            "timers still run after %u blocks; wait for a "
                            "shorter time",
                            WAIT_BLOCKS_MAX);
}

/* No time passes, so no other timer becomes due. */
static int await_migration(struct vt_target *t,
                           const struct vt_address *contract,
                           struct vt_json **outcome)
{
    struct local *l = (struct local *)t;
    SCOPED_BUF result = VT_BUF_INIT(VT_RUN_RESULT_MAX);
    struct vt_contract_migration migration;

    while (vt_contract_migration_get(l->state, contract, &migration) == VT_OK) {
        struct block b = {.time_ms = l->block.time_ms};
        vt_status status;

        if (migration.error.len > 0) {
            (void)vt_run_result_encode(
                &(struct vt_run_result){.outcome = VT_OUT_REVERTED,
                                        .output = migration.error,
                                        .is_json = vt_view_str("\1")},
                &result);
            return end_outcome(l, VT_TX_RUN_REVERTED, vt_buf_view(&result),
                               outcome);
        }
        vt_buf_clear(&l->trace.steps);
        status = run_block(l, &b);
        if (status != VT_OK) {
            return ledger_failed(l, status);
        }
    }
    vt_buf_clear(&l->trace.steps);
    return 0;
}

static int grant(struct vt_target *t, const struct vt_address *account,
                 struct vt_view roles, struct vt_json **outcome)
{
    const struct vt_tx_certificate certificate = {.state = VT_CERTIFICATE_GOOD,
                                                  .id = {{1}},
                                                  .not_after_ms = INT64_MAX,
                                                  .name =
                                                      vt_view_str("tester")};
    const struct vt_tx_participant binding = {*account, certificate.id, roles};
    struct vt_tx tx = {.kind = VT_TX_CERTIFICATE,
                       .sender = address_of(REGISTRAR)};
    struct local *l = (struct local *)t;
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_JSON recorded = NULL;

    if (roles.len > 0 && !vt_roles_are_good(roles)) {
        return vt_cli_bad_input(t->cli, "a role consists of a-z, 0-9, _ and -");
    }
    /* From the second time on this fails, because the certificate is known. */
    (void)vt_tx_certificate_encode(&certificate, &payload);
    if (transact(l, tx, &payload, 0, &recorded) != 0) {
        return t->cli->exit_code;
    }
    l->block.height--;
    tx.kind = VT_TX_PARTICIPANT;
    (void)vt_tx_participant_encode(&binding, &payload);
    return transact(l, tx, &payload, 0, outcome);
}

/* ---- life cycle ---------------------------------------------------------- */

static int reset(struct vt_target *t)
{
    struct local *l = (struct local *)t;
    struct vt_err err = VT_ERR_INIT;

    vt_state_unref(l->state);
    l->state = NULL;
    vt_buf_clear(&l->trace.steps);
    l->block = (struct vt_exec_block){.time_ms = START_MS,
                                      .proposer = address_of(REGISTRAR)};
    return vt_cli_check(t->cli, vt_rules_genesis(t->rules, &l->state, &err),
                        &err);
}

static void close_local(struct vt_target *t)
{
    struct local *l = (struct local *)t;

    vt_buf_fini(&l->trace.steps);
    vt_state_unref(l->state);
    vt_setup_free(l->setup);
    vt_registry_free(l->registry);
    vt_free(l);
}

static void write_genesis(struct vt_buf *text)
{
    struct vt_address address = address_of(REGISTRAR);
    char name[VT_BECH32_TEXT_MAX];

    (void)vt_address_format("vt", &address, name);
    (void)vt_buf_printf(
        text,
        "[chain]\nname = test\nrules = %u\nconsensus = pbft\n"
        "engines = " VT_SDK_BYTECODE "%s\ngenesis_time = %" PRId64 "\n"
        "[engine." VT_SDK_BYTECODE "]\nmode = dynamic\n"
        "[contracts]\nblock_gas = %u\n"
        "[economy]\ntoken_supply = %zu\ntoken_decimals = 0\ngas_decimals = 0\n"
        "burn_rate = 0\n"
        "[validators]\nnode1 = "
        "ecd5536b71bdb1dea5352e86539ffa573a5ec28020e1a8a10310b30fb024b5ff\n"
        "[registrars]\nregistrar = %s\n[genesis]\n",
        VT_RULES_NEWEST, vt_target_adapter.engines, START_MS,
        VT_CONTRACT_BLOCK_GAS, FUNDS * ACCOUNTS, name);
    for (size_t i = 0; i < ACCOUNTS; i++) {
        address = address_of(i);
        (void)vt_address_format("vt", &address, name);
        (void)vt_buf_printf(text, "%s = %u BVC\n%s = %u BVG\n", name, FUNDS,
                            name, FUNDS);
    }
}

int vt_local_open(struct vt_cli *cli, struct vt_target **out)
{
    static const struct vt_target_ops ops = {
        close_local, find_account,    find_asset, upload, invoke,
        send,        read_storage,    balance,    wait,   grant,
        reset,       await_migration, NULL};
    struct local *l = vt_alloc(sizeof *l);
    SCOPED_BUF text = VT_BUF_INIT(4096);
    struct vt_err err = VT_ERR_INIT;
    int code;

    *out = (struct vt_target *)l;
    if (l == NULL) {
        return vt_cli_no_memory(cli);
    }
    l->target =
        (struct vt_target){.ops = vt_target_adapter.wrap(&ops), .cli = cli};
    vt_buf_init(&l->trace.steps, TRACE_MAX);
    write_genesis(&text);
    code = vt_cli_registry(cli, &l->registry);
    if (code == 0 &&
        vt_cli_setup(l->registry, "the test chain", vt_buf_view(&text),
                     &l->setup, &err) != VT_OK) {
        code = vt_cli_failed(cli, "%s", err.text);
    }
    if (code != 0) {
        return code;
    }
    l->target.rules = l->setup->rules;
    return reset(&l->target);
}
