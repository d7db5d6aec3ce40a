/* SPDX-License-Identifier: Apache-2.0
 *
 * request.c - the operations of docs/contract-abi.md, on top of the functions
 * that every stable VM has.
 */
#include "modules/contracts/request.h"

#include "base/bytes.h"
#include "base/status.h"
#include "modules/bank/controls.h"

const struct vt_token *vt_request_take(struct vt_request *r)
{
    const struct vt_token *token = r->next;

    if (r->left == 0) {
        return NULL;
    }
    r->left--;
    r->next = vt_token_next(token);
    return token;
}

int vt_request_fail(struct vt_request *r, const char *error,
                    const char *message)
{
    r->error = error;
    (void)vt_err_set(&r->err, VT_E_INVALID, "%s", message);
    return 0;
}

static int is_absent(const struct vt_token *token)
{
    return token == NULL || token->kind == VT_TOKEN_NULL;
}

static const struct vt_token *take_kind(struct vt_request *r,
                                        enum vt_token_kind kind,
                                        const char *expected)
{
    const struct vt_token *token = vt_request_take(r);

    if (token != NULL && token->kind == kind) {
        return token;
    }
    (void)vt_check_fail(&r->check, token, expected);
    return NULL;
}

const struct vt_declaration *vt_request_declaration(
    struct vt_request *r, const struct vt_declarations *list,
    const char *expected)
{
    const struct vt_token *name = take_kind(r, VT_TOKEN_STRING, expected);
    const struct vt_declaration *d =
        name == NULL ? NULL : vt_declaration_find(list, name->text);

    r->check.gas += 4 * (uint64_t)list->count;
    if (name != NULL && d == NULL) {
        (void)vt_check_fail(&r->check, name, expected);
    }
    return d;
}

static int take_account(struct vt_request *r, uint8_t out[32])
{
    struct vt_address address;

    if (!vt_read_address(&r->check, vt_request_take(r), &address)) {
        return 0;
    }
    vt_run_account(&address, out);
    return 1;
}

static void answer_address(struct vt_request *r, const struct vt_address *a)
{
    r->check.gas += VT_GAS_REQUEST;
    vt_put_json_address(&r->f->answer, r->check.rules, a);
}

static void answer_address_or_null(struct vt_request *r,
                                   const struct vt_address *address)
{
    if (vt_address_eq(address, &vt_address_black_hole)) {
        vt_put_literal(&r->f->answer, "null");
    } else {
        answer_address(r, address);
    }
}

/* ---- the call itself ----------------------------------------------------- */

static int request_input(struct vt_request *r)
{
    (void)vt_buf_put(&r->f->answer, r->f->input.data, r->f->input.len);
    return 1;
}

static int request_return(struct vt_request *r)
{
    if (!vt_frame_return(r->f, &r->check, vt_request_take(r))) {
        vt_frame_fail(r->f, VT_OUT_REVERTED, "TypeError",
                      vt_view_str(r->err.text));
    }
    return 0;
}

static int request_fail(struct vt_request *r)
{
    struct vt_frame *f = r->f;

    for (int i = 0; i < 3; i++) {
        const struct vt_token *text = vt_request_take(r);

        vt_put_literal(&f->scratch, i == 0 ? "[" : ",");
        if (text != NULL && text->kind == VT_TOKEN_STRING) {
            vt_token_put_string(text, &f->scratch);
        } else {
            vt_put_literal(&f->scratch, i == 0 ? "\"Error\"" : "\"\"");
        }
    }
    vt_put_literal(&f->scratch, "]");
    if (f->scratch.failed != VT_OK) {
        vt_frame_fail(f, VT_OUT_REVERTED, "TooLarge",
                      vt_view_str("the message of the error is too long"));
    } else if (vt_frame_charge(f, VT_GAS_KEPT_BYTE * f->scratch.len)) {
        vt_frame_end(f, VT_OUT_REVERTED, vt_buf_view(&f->scratch));
    }
    return 0;
}

static int request_caller(struct vt_request *r)
{
    answer_address(r, &r->f->message->caller);
    return 1;
}

static int request_context(struct vt_request *r)
{
    struct vt_frame *f = r->f;
    struct vt_buf *out = &f->answer;

    r->check.gas += 2 * (uint64_t)VT_GAS_REQUEST;
    vt_put_literal(out, "[");
    answer_address(r, &f->context->self);
    vt_put_literal(out, ",");
    answer_address_or_null(r, &f->contract->owner);
    vt_put_literal(out, ",");
    vt_put_json_int(out, (int64_t)f->x->block.height);
    vt_put_literal(out, ",");
    vt_put_json_int(out, f->x->block.time_ms);
    vt_put_literal(out, ",");
    vt_put_json_hex(out, vt_view_of(f->x->block.chain_id.b, VT_HASH_LEN));
    vt_put_literal(out, ",");
    vt_put_json_asset(out, r->check.rules, &f->message->asset);
    vt_put_literal(out, ",");
    vt_put_json_amount(out, f->message->amount);
    vt_put_literal(out, "]");
    return 1;
}

static int request_log(struct vt_request *r)
{
    return take_kind(r, VT_TOKEN_STRING, "a string") != NULL;
}

/* ---- accounts ------------------------------------------------------------ */

static int request_balance(struct vt_request *r)
{
    uint8_t account[32];
    uint8_t word[32];
    struct vt_amount amount;
    struct vt_hash asset;

    if (!take_account(r, account) ||
        !vt_read_asset(&r->check, vt_request_take(r), &asset) ||
        vt_frame_host.balance(&r->f->shown, account, asset.b, word) != VT_OK) {
        return 0;
    }
    (void)vt_run_read_amount(word, &amount);
    vt_put_json_amount(&r->f->answer, amount);
    return 1;
}

static int request_assets(struct vt_request *r)
{
    struct vt_buf *out = &r->f->answer;

    r->check.gas += VT_GAS_REQUEST;
    vt_put_literal(out, "[");
    vt_put_json_asset(out, r->check.rules, &vt_asset_token);
    vt_put_literal(out, ",");
    vt_put_json_asset(out, r->check.rules, &vt_asset_gas);
    vt_put_literal(out, "]");
    return 1;
}

static int lacks_funds(struct vt_request *r)
{
    return vt_request_fail(r, "InsufficientFunds",
                           "the contract does not have that much of the asset");
}

static int request_transfer(struct vt_request *r)
{
    struct vt_address to;
    struct vt_amount amount;
    struct vt_hash asset;
    uint32_t code = VT_TX_DONE;

    return vt_read_address(&r->check, vt_request_take(r), &to) &&
           vt_read_amount(&r->check, vt_request_take(r), &amount) &&
           vt_read_asset(&r->check, vt_request_take(r), &asset) &&
           vt_frame_transfer(r->f, &to, &asset, amount, &code) &&
           (code == VT_TX_DONE ||
            (vt_code_is_restriction(code)
                 ? vt_request_fail(r, "AssetRestricted", vt_tx_code_text(code))
                 : lacks_funds(r)));
}

static int request_roles(struct vt_request *r)
{
    struct vt_buf *out = &r->f->answer;
    uint8_t account[32];
    struct vt_view roles;

    if (!take_account(r, account) ||
        vt_frame_host.roles(&r->f->shown, account, &roles) != VT_OK) {
        return 0;
    }
    vt_put_literal(out, roles.len > 0 ? "[\"" : "[");
    for (size_t i = 0; i < roles.len; i++) {
        (void)(roles.ptr[i] == ',' ? vt_buf_put(out, "\",\"", 3)
                                   : vt_buf_put_u8(out, roles.ptr[i]));
    }
    vt_put_literal(out, roles.len > 0 ? "\"]" : "]");
    return 1;
}

/* ---- other contracts ----------------------------------------------------- */

/* A string is the raw input, in hexadecimal, of a callee without an interface.
 */
static int take_message(struct vt_request *r, struct vt_run_message *m,
                        int *has_limit)
{
    const struct vt_token *token;
    uint64_t gas = INT64_MAX;

    if (!vt_read_address(&r->check, vt_request_take(r), &m->to)) {
        return 0;
    }
    token = vt_request_take(r);
    if (token != NULL && token->kind == VT_TOKEN_ARRAY) {
        m->input = token->text;
    } else if (vt_read_bytes(&r->check, token)) {
        m->input = vt_buf_view(r->check.out);
    } else {
        return vt_check_fail(&r->check, token, "[\"method\", argument...]");
    }
    token = vt_request_take(r);
    if ((!is_absent(token) && !vt_read_amount(&r->check, token, &m->amount)) ||
        !vt_read_asset(&r->check, vt_request_take(r), &m->asset)) {
        return 0;
    }
    token = vt_request_take(r);
    *has_limit = !is_absent(token);
    if (*has_limit && !vt_read_count(&r->check, token, &gas)) {
        return 0;
    }
    m->gas = (int64_t)gas;
    return 1;
}

/* Rewrites what a callee without an interface has left in the answer. */
static void answer_raw(struct vt_frame *f, uint32_t outcome)
{
    vt_buf_clear(&f->scratch);
    (void)vt_buf_put(&f->scratch, f->answer.data, f->answer.len);
    vt_buf_clear(&f->answer);
    if (outcome == VT_OUT_DONE) {
        vt_put_json_hex(&f->answer, vt_buf_view(&f->scratch));
    } else if (outcome == VT_OUT_REVERTED) {
        vt_put_failure(&f->answer, "Error", vt_buf_view(&f->scratch));
    } else {
        vt_put_failure(&f->answer,
                       outcome == VT_OUT_NO_GAS ? "OutOfGas" : "Trap",
                       vt_view_str(vt_outcome_text(outcome)));
    }
}

static int request_call(struct vt_request *r)
{
    struct vt_frame *f = r->f;
    const struct vt_token *address = r->next;
    struct vt_run_message m = {0};
    uint32_t outcome;
    int has_limit = 0;

    if (!take_message(r, &m, &has_limit) || !vt_frame_charge(f, VT_GAS_READ)) {
        return 0;
    }
    if (vt_address_eq(&m.to, &vt_address_ledger)) {
        return vt_request_action(r, &m, vt_token_next(address));
    }
    if (f->context->is_read_only && !vt_amount_is_zero(m.amount)) {
        return vt_request_fail(r, "ReadOnly",
                               "a view or a query cannot send assets");
    }
    if (!vt_run_can_call(f->x, &m.to)) {
        (void)vt_run_count_account(f->context);
        return vt_request_fail(r, "NoContract",
                               "there is no contract at this address");
    }
    (void)vt_frame_call(f, &m);
    outcome = (uint32_t)m.result.outcome;
    if (outcome == VT_OUT_NO_FUNDS) {
        return lacks_funds(r);
    }
    if (!m.is_json) {
        answer_raw(f, outcome);
    }
    if (outcome > VT_OUT_REVERTED && !has_limit) {
        vt_frame_end(f, outcome, vt_buf_view(&f->answer));
    }
    r->error = NULL;
    return outcome == VT_OUT_DONE;
}

/* ---- events and timers --------------------------------------------------- */

static int request_emit(struct vt_request *r)
{
    const struct vt_declaration *event = vt_request_declaration(
        r, &r->f->interface->events, "the name of an event");
    struct vt_buf *data = r->check.out;

    if (event == NULL) {
        return 0;
    }
    vt_put_literal(data, "[");
    vt_put_json_text(data, event->name);
    vt_put_literal(data, ",");
    if (!vt_check_members(&r->check, event, r->next, r->left, 1)) {
        return 0;
    }
    vt_put_literal(data, "]");
    return vt_frame_emit(r->f, (struct vt_tab){event->topic.b, 1, VT_HASH_LEN},
                         vt_buf_view(data));
}

static int request_schedule(struct vt_request *r)
{
    struct vt_frame *f = r->f;
    const struct vt_declaration *method;
    const struct vt_token *input;
    uint64_t time_ms;
    uint64_t gas;
    uint64_t id;

    if (!vt_read_count(&r->check, vt_request_take(r), &time_ms)) {
        return 0;
    }
    input = take_kind(r, VT_TOKEN_ARRAY, "[\"method\", argument...]");
    if (input == NULL ||
        !vt_check_input(&r->check, f->interface, input, &method) ||
        !vt_read_count(&r->check, vt_request_take(r), &gas)) {
        return 0;
    }
    if (f->scratch.len > VT_TIMER_INPUT_MAX ||
        gas > vt_timer_gas_max(f->x->rules)) {
        return vt_request_fail(
            r, "TooLarge",
            "a timer has at most 960 bytes of input and half of a block's gas");
    }
    if (vt_frame_host.schedule(&f->shown, (int64_t)time_ms,
                               vt_buf_view(&f->scratch), (int64_t)gas,
                               &id) != VT_OK) {
        return 0;
    }
    vt_put_json_int(&f->answer, (int64_t)id);
    return id != 0 || vt_request_fail(r, "InsufficientFunds",
                                      "the contract has too little of the gas "
                                      "asset to prepay the timer");
}

static int request_cancel(struct vt_request *r)
{
    uint64_t id;

    return vt_read_count(&r->check, vt_request_take(r), &id) &&
           vt_frame_host.cancel(&r->f->shown, id) == VT_OK;
}

/* ---- cryptography -------------------------------------------------------- */

/* Returns 0 for an unknown name. */
static uint32_t hash_named(struct vt_view name, int has_sm3)
{
    if (vt_view_eq(name, vt_view_str("sha256"))) {
        return VT_VM_SHA256;
    }
    if (vt_view_eq(name, vt_view_str("keccak256"))) {
        return VT_VM_KECCAK256;
    }
    return has_sm3 && vt_view_eq(name, vt_view_str("sm3")) ? VT_VM_SM3 : 0;
}

static int request_hash(struct vt_request *r)
{
    const int has_sm3 = r->f->x->rules->version >= VT_RULES_SCHEMES;
    /* Contracts can read this text, so it is part of the rules. */
    const char *expected = has_sm3 ? "\"sha256\", \"keccak256\" or \"sm3\""
                                   : "\"sha256\" or \"keccak256\"";
    const struct vt_token *name = take_kind(r, VT_TOKEN_STRING, expected);
    uint8_t hash[32];
    uint32_t algorithm;

    if (name == NULL) {
        return 0;
    }
    algorithm = hash_named(name->text, has_sm3);
    if (algorithm == 0) {
        return vt_check_fail(&r->check, name, expected);
    }
    if (!vt_read_bytes(&r->check, vt_request_take(r)) ||
        vt_frame_host.hash(&r->f->shown, algorithm, vt_buf_view(r->check.out),
                           hash) != VT_OK) {
        return 0;
    }
    vt_put_json_hex(&r->f->answer, vt_view_of(hash, sizeof hash));
    return 1;
}

static int request_verify(struct vt_request *r)
{
    const struct vt_token *scheme =
        take_kind(r, VT_TOKEN_STRING, "the name of a signature scheme");
    struct vt_buf *bytes = r->check.out;
    struct vt_address signer;
    uint8_t account[32];
    size_t ends[3];

    for (size_t i = 0; i < 3; i++) {
        if (scheme == NULL || !vt_read_bytes(&r->check, vt_request_take(r))) {
            return 0;
        }
        ends[i] = bytes->len;
    }
    if (ends[1] - ends[0] != VT_HASH_LEN) {
        return vt_request_fail(r, "TypeError",
                               "the signed message must be a hash of 32 bytes");
    }
    if (vt_frame_host.verify(
            &r->f->shown, scheme->text, vt_view_of(bytes->data, ends[0]),
            vt_view_of(bytes->data + ends[0], VT_HASH_LEN),
            vt_view_of(bytes->data + ends[1], ends[2] - ends[1]),
            account) != VT_OK) {
        return 0;
    }
    (void)vt_run_read_account(account, &signer);
    answer_address_or_null(r, &signer);
    return 1;
}

/* ---- dispatch ------------------------------------------------------------ */

enum { READS, WRITES, UNTRACED };

/* The index is the operation's number. */
static const struct operation {
    const char *name;
    vt_operation *run;
    int kind;
} operations[] = {{"input", request_input, UNTRACED},
                  {"return", request_return, UNTRACED},
                  {"fail", request_fail, UNTRACED},
                  {"get", vt_request_get, READS},
                  {"put", vt_request_put, WRITES},
                  {"scan", vt_request_scan, READS},
                  {"caller", request_caller, READS},
                  {"context", request_context, READS},
                  {"balance", request_balance, READS},
                  {"transfer", request_transfer, WRITES},
                  {"call", request_call, UNTRACED},
                  {"emit", request_emit, WRITES},
                  {"schedule", request_schedule, WRITES},
                  {"cancel", request_cancel, WRITES},
                  {"hash", request_hash, READS},
                  {"verify", request_verify, READS},
                  {"roles", request_roles, READS},
                  {"log", request_log, READS},
                  {"assets", request_assets, READS},
                  {"range", vt_request_range, READS}};

static int is_known(const struct vt_frame *f, uint32_t number)
{
    return number < sizeof operations / sizeof operations[0] &&
           (operations[number].run != vt_request_range ||
            f->x->rules->version >= VT_RULES_CONTRACT_DATA);
}

static int acts_outside_storage(const struct operation *operation)
{
    return operation->run == request_call ||
           (operation->kind == WRITES && operation->run != vt_request_put);
}

/* *text is emptied unless it is JSON. */
static int perform(struct vt_request *r, const struct operation *operation,
                   struct vt_view *text)
{
    struct vt_frame *f = r->f;
    const struct vt_token *root = vt_frame_parse(f, *text, &f->tokens, &r->err);

    if (root == NULL) {
        text->len = 0;
        return 0;
    }
    if (root->kind != VT_TOKEN_ARRAY) {
        return vt_check_fail(&r->check, root, "a list");
    }
    if (operation->kind == WRITES && f->context->is_read_only) {
        return vt_request_fail(r, "ReadOnly",
                               "a view or a query cannot change anything");
    }
    if (f->message->row != NULL && acts_outside_storage(operation)) {
        return vt_request_fail(r, "NotAllowed",
                               "a converter cannot transfer, call, emit, "
                               "schedule or cancel");
    }
    r->next = root + 1;
    r->left = root->count;
    return operation->run(r);
}

static int conclude(struct vt_request *r, int is_good)
{
    struct vt_frame *f = r->f;

    vt_run_check_memory(f->x, &f->scratch);
    vt_run_check_memory(f->x, &f->answer);
    /* Failed work is paid for too, or it could be repeated for nothing. */
    r->check.gas +=
        VT_GAS_READ_BYTE * f->answer.len + VT_GAS_JSON_BYTE * f->scratch.len;
    if (f->answer.failed != VT_OK || f->scratch.failed != VT_OK) {
        is_good = vt_request_fail(
            r, "TooLarge", "a request or an answer has at most 65536 bytes");
    }
    if (!is_good && r->error != NULL) {
        r->check.gas += VT_GAS_ERROR;
        vt_buf_clear(&f->answer);
        vt_put_failure(&f->answer, r->error, vt_view_str(r->err.text));
    } else if (f->answer.len == 0) {
        vt_put_literal(&f->answer, "null");
    }
    return is_good;
}

vt_status vt_frame_request(struct vt_vm_frame *frame, uint32_t operation,
                           struct vt_view request, uint32_t *verdict,
                           struct vt_view *answer)
{
    struct vt_frame *f = (struct vt_frame *)frame;
    struct vt_request r = {
        .f = f,
        .check = {.rules = f->x->rules, .out = &f->scratch, .err = &r.err},
        .err = VT_ERR_INIT,
        .error = "TypeError"};
    struct vt_trace_step step = {.gas = frame->gas, .request = request};

    *verdict = VT_BAD;
    *answer = vt_view_of(NULL, 0);
    if (f->interface == NULL || !is_known(f, operation)) {
        vt_frame_fail(
            f, VT_OUT_TRAP, "Trap",
            vt_view_str(
                "the operation is unknown, or the contract has no interface"));
        return VT_E_STATE;
    }
    if (!vt_frame_charge(f, VT_GAS_REQUEST)) {
        return VT_E_STATE;
    }
    vt_buf_clear(&f->answer);
    vt_buf_clear(&f->scratch);
    step.has_failed =
        !conclude(&r, perform(&r, &operations[operation], &step.request));
    if (!vt_frame_charge(f, r.check.gas)) {
        return VT_E_STATE;
    }
    *verdict = step.has_failed ? VT_BAD : VT_GOOD;
    *answer = step.answer = vt_buf_view(&f->answer);
    if (operations[operation].kind != UNTRACED) {
        step.name = operations[operation].name;
        step.old = r.old;
        vt_trace_request(f, &step);
    }
    return VT_OK;
}
