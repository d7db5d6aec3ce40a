/* SPDX-License-Identifier: Apache-2.0
 *
 * frame.c - admits a call to a package's code, runs it and ends it.
 */
#include "modules/contracts/frame.h"

#include "base/bytes.h"
#include "base/stall.h"
#include "base/status.h"
#include "modules/contracts/migration.h"

#define REASON_MAX                                                             \
    2048u /* Even if all of it is escaped, it fits the output.                 \
           */

void vt_put_failure(struct vt_buf *out, const char *error,
                    struct vt_view message)
{
    message.len = message.len < REASON_MAX ? message.len : REASON_MAX;
    vt_put_literal(out, "[\"");
    vt_put_literal(out, error);
    vt_put_literal(out, "\",");
    vt_put_json_text(out, message);
    vt_put_literal(out, ",\"\"]");
}

/* Returns 0 if the call has ended already. */
static int begin_end(struct vt_frame *f, uint32_t outcome)
{
    if (f->has_ended) {
        return 0;
    }
    f->has_ended = 1;
    f->outcome = outcome;
    vt_buf_clear(&f->output);
    return 1;
}

void vt_frame_fail(struct vt_frame *f, uint32_t outcome, const char *error,
                   struct vt_view message)
{
    if (begin_end(f, outcome)) {
        vt_put_failure(&f->output, error, message);
    }
}

/* The answer to a query is in no receipt, so it can name the cure. */
static const char *explain_long_output(const struct vt_frame *f)
{
    if (f->message->row != NULL) {
        return "a value has at most 32768 bytes";
    }
    return f->context->run->is_query
               ? "the output is longer than 16384 bytes; return it in pages, "
                 "as `items` and `next` (see contract-data.md in the manual)"
               : "the output is longer than 16384 bytes";
}

void vt_frame_end(struct vt_frame *f, uint32_t outcome, struct vt_view output)
{
    if (output.len > f->output.max) {
        vt_frame_fail(f, VT_OUT_LIMIT, "TooLarge",
                      vt_view_str(explain_long_output(f)));
    } else if (begin_end(f, outcome)) {
        (void)vt_buf_put(&f->output, output.ptr, output.len);
    }
}

int vt_frame_charge(struct vt_frame *f, uint64_t gas)
{
    if (f->x->store->failed != VT_OK || f->context->run->is_over) {
        vt_frame_fail(f, VT_OUT_LIMIT, "TooLarge",
                      vt_view_str("the transaction reads, writes, calls or "
                                  "emits more than its limits allow"));
    } else if (f->shown.gas < 0 || (uint64_t)f->shown.gas < gas) {
        vt_frame_fail(f, VT_OUT_NO_GAS, "OutOfGas",
                      vt_view_str("the call ran out of gas"));
    } else if (!f->has_ended) {
        f->shown.gas -= (int64_t)gas;
    }
    return !f->has_ended;
}

const struct vt_token *vt_frame_parse(struct vt_frame *f, struct vt_view text,
                                      struct vt_buf *tokens, struct vt_err *err)
{
    const struct vt_token *root;

    if (!vt_frame_charge(f, VT_GAS_JSON_BYTE * (uint64_t)text.len)) {
        return NULL;
    }
    (void)vt_tokens_parse(text, tokens, &root, err);
    vt_run_check_memory(f->x, tokens);
    return vt_frame_charge(f, VT_GAS_JSON_TOKEN * (tokens->len / sizeof *root))
               ? root
               : NULL;
}

int vt_frame_return(struct vt_frame *f, struct vt_checker *c,
                    const struct vt_token *result)
{
    const struct vt_type *type = f->method->result;

    vt_buf_clear(c->out);
    /* Only a null that was really returned may delete a row. */
    if (f->message->row != NULL && result == NULL) {
        (void)vt_err_set(c->err, VT_E_INVALID,
                         "%.*s returned nothing: return the new value, or null "
                         "(DELETE_ROW in Python) to delete the row",
                         VT_QUOTE(f->method->name));
        return 0;
    }
    if (type == NULL) {
        vt_put_literal(c->out, "null");
    }
    if (type == NULL ? result != NULL && result->kind != VT_TOKEN_NULL &&
                           !vt_check_fail(c, result, "nothing")
                     : !vt_check_value(c, type, result)) {
        (void)vt_err_wrap(c->err, "result of %.*s", VT_QUOTE(f->method->name));
        return 0;
    }
    if (vt_frame_charge(f, c->gas + VT_GAS_KEPT_BYTE * c->out->len)) {
        vt_frame_end(f, VT_OUT_DONE, vt_buf_view(c->out));
    }
    return 1;
}

/* ---- admission ----------------------------------------------------------- */

static int refuse(struct vt_frame *f, const char *error, const char *message)
{
    vt_frame_fail(f, VT_OUT_REVERTED, error, vt_view_str(message));
    return 0;
}

static int obstruct(struct vt_frame *f, enum vt_obstacle_kind reason,
                    const char *error, const char *message)
{
    f->context->run->obstacle =
        (struct vt_obstacle){.reason = reason,
                             .subject = f->message->to,
                             .caller = f->message->caller};
    return refuse(f, error, message);
}

/* Without an interface, the earlier calls decide; with one, the method does. */
static int may_enter(const struct vt_frame *f)
{
    for (const struct vt_xctx *c = f->context->parent; c != NULL;
         c = c->parent) {
        if (vt_address_eq(&c->self, &f->context->self) &&
            !(f->interface == NULL
                  ? c->allows_reentry
                  : (f->method->flags & VT_METHOD_REENTRANT) != 0)) {
            return 0;
        }
    }
    return 1;
}

static int is_named(const struct vt_declaration *method, const char *name)
{
    return vt_view_eq(method->name, vt_view_str(name));
}

static int admit_method(struct vt_frame *f, const char *required)
{
    const struct vt_run_message *m = f->message;
    const uint32_t flags = f->method->flags;

    if (required != NULL && !is_named(f->method, required)) {
        return refuse(
            f, "NotAllowed",
            "a deployment runs only init, and an upgrade only migrate");
    }
    if (required == NULL &&
        (is_named(f->method, "init") || is_named(f->method, "migrate"))) {
        return refuse(f, "NotAllowed",
                      "only a deployment or an upgrade runs this method");
    }
    if (required == NULL && (flags & VT_METHOD_INTERNAL) != 0 &&
        !vt_address_eq(&m->caller, &m->to)) {
        return refuse(f, "NotAllowed",
                      "only the contract itself may call this method");
    }
    if ((flags & VT_METHOD_PAYABLE) == 0 && !vt_amount_is_zero(m->amount)) {
        return refuse(f, "NotPayable", "this method does not accept assets");
    }
    f->context->is_read_only |= (flags & VT_METHOD_VIEW) != 0;
    return 1;
}

/* A user may name an account in any form. What a contract passes on, also to
 * its own timers and converters, may be a key of its storage and must stay as
 * it is.
 */
static int is_users_input(const struct vt_frame *f)
{
    return f->x->rules->version >= VT_RULES_ADDRESSES &&
           f->context->parent == NULL && f->message->row == NULL &&
           !vt_address_eq(&f->message->caller, &f->message->to);
}

static int check_input(struct vt_frame *f, struct vt_view input)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_checker c = {.rules = f->x->rules,
                           .out = &f->input,
                           .err = &err,
                           .x = is_users_input(f) ? f->x : NULL};
    const struct vt_token *root = vt_frame_parse(f, input, &f->tokens, &err);
    int is_good;

    if (root == NULL) {
        return refuse(f, "TypeError", err.text);
    }
    is_good = vt_check_input(&c, f->interface, root, &f->method);
    if (!vt_frame_charge(f, c.gas + VT_GAS_JSON_BYTE * f->input.len)) {
        return 0;
    }
    if (!is_good) {
        return refuse(f, f->method == NULL ? "UnknownMethod" : "TypeError",
                      err.text);
    }
    f->shown.input = vt_buf_view(&f->input);
    return 1;
}

static int admit_typed(struct vt_frame *f)
{
    static const char *const methods[] = {NULL, "init", "migrate"};
    static const char *const inputs[] = {"", "[\"init\"]", "[\"migrate\"]"};
    const struct vt_translator *translator = f->message->translator;
    const char *required = methods[f->message->kind];
    struct vt_view input = f->message->input;

    if (required != NULL && (input.len == 0 || f->message->skips_migrate)) {
        if (f->message->skips_migrate ||
            vt_declaration_find(&f->interface->methods,
                                vt_view_str(required)) == NULL) {
            vt_frame_end(f, VT_OUT_DONE, vt_view_str("null"));
            return 0;
        }
        input = vt_view_str(inputs[f->message->kind]);
    }
    return (translator == NULL || translator->read(f, &input)) &&
           check_input(f, input) && admit_method(f, required);
}

static int apply_guard(struct vt_frame *f, const struct vt_refusal *refusal)
{
    return obstruct(f,
                    strcmp(refusal->name, "UseFee") == 0
                        ? VT_OBSTACLE_USE_FEE
                        : VT_OBSTACLE_SUSPENDED,
                    refusal->name, refusal->message);
}

static int passes_guards(struct vt_frame *f)
{
    const struct vt_run_message *m = f->message;
    const struct vt_refusal *refusal =
        m->kind != VT_CALL_PLAIN || f->context->is_read_only
            ? NULL
            : vt_exec_guard_call(f->x, &m->caller, &m->to,
                                 f->method == NULL ? vt_view_of(NULL, 0)
                                                   : f->method->name);

    if (refusal != NULL && refusal->spares_withdrawals &&
        f->x->rules->version >= VT_RULES_ADDRESSES &&
        vt_amount_is_zero(m->amount)) {
        f->deferred = refusal;
        return 1;
    }
    return refusal == NULL || apply_guard(f, refusal);
}

static int admit(struct vt_frame *f, const struct vt_deployment *deployment)
{
    struct vt_view input;

    if (f->message->row != NULL) {
        return vt_frame_begin_row(f, &input) && check_input(f, input);
    }
    if (f->interface != NULL && !admit_typed(f)) {
        return 0;
    }
    if (f->message->kind == VT_CALL_PLAIN &&
        vt_contract_is_migrating(f->x, &f->message->to)) {
        return obstruct(f, VT_OBSTACLE_PAUSED, "Migrating",
                        "the contract is migrating its data; `vtchain contract "
                        "show` tells how far it is");
    }
    if (vt_run_is_paused(f->context, deployment, f->message->kind)) {
        return obstruct(f, VT_OBSTACLE_PAUSED, "Paused",
                        "the contract is paused");
    }
    if (!passes_guards(f)) {
        return 0;
    }
    return may_enter(f) ||
           refuse(
               f, "Reentry",
               "the contract is running already and does not allow re-entry");
}

/* ---- running ------------------------------------------------------------- */

static void show(struct vt_frame *f)
{
    const struct vt_run_message *m = f->message;
    const struct vt_exec_block *block = &f->x->block;

    f->shown = (struct vt_vm_frame){.size = VT_UPTO(struct vt_vm_frame, input),
                                    .kind = m->kind,
                                    .depth = f->context->depth,
                                    .gas = m->gas,
                                    .height = block->height,
                                    .time_ms = block->time_ms,
                                    .input = m->input};
    memcpy(f->shown.chain, block->chain_id.b, sizeof f->shown.chain);
    memcpy(f->shown.asset, m->asset.b, sizeof f->shown.asset);
    vt_run_account(&block->proposer, f->shown.proposer);
    vt_run_account(&m->to, f->shown.self);
    vt_run_account(&m->caller, f->shown.caller);
    vt_run_amount(m->amount, f->shown.amount_be);
}

static void execute(struct vt_frame *f, const struct vt_ready *ready)
{
    const struct vt_trace *trace = f->x->trace;
    const int64_t gas = f->shown.gas;

    f->shown.flags = (f->context->is_read_only ? VT_VM_READ_ONLY : 0) |
                     (trace != NULL ? VT_VM_SIMULATED : 0) |
                     (trace != NULL && trace->interpret ? VT_VM_INTERPRET : 0);
    vt_stall_enter(f->machine->stable->bytecode);
    vt_store_fail(f->x->store,
                  f->machine->stable->execute(f->machine->vm, ready->code,
                                              &vt_frame_host, &f->shown));
    vt_stall_leave();
    vt_store_fail(f->x->store, f->shown.gas > gas ? VT_E_INTERNAL : VT_OK);
    (void)vt_frame_host.finish(&f->shown, VT_OUT_DONE, vt_view_of(NULL, 0));
}

/* `start` is the length of the block's postings before the call. */
static int has_paid_caller(const struct vt_frame *f, size_t start)
{
    const struct vt_buf *all = &f->x->store->postings;
    struct vt_posting posting;
    struct vt_view rest;

    if (all->len <= start) {
        return 0;
    }
    rest = vt_view_of(all->data + start, all->len - start);
    while (vt_posting_take(&rest, &posting)) {
        if (vt_party_is(&posting.to, &f->message->caller)) {
            return 1;
        }
    }
    return 0;
}

/* Only the code knows which of its methods return deposits, so the effect of a
 * call decides. A lack of gas or a trap keeps its own error. */
static void judge_withdrawal(struct vt_frame *f, size_t start)
{
    if (f->outcome != VT_OUT_DONE || !has_paid_caller(f, start)) {
        f->has_ended = f->outcome > VT_OUT_REVERTED;
        (void)apply_guard(f, f->deferred);
    }
}

static void release(struct vt_frame *f)
{
    struct vt_buf *buffers[] = {&f->input,   &f->output, &f->answer,
                                &f->scratch, &f->tokens, &f->stored_tokens};

    for (size_t i = 0; i < sizeof buffers / sizeof buffers[0]; i++) {
        vt_run_check_memory(f->x, buffers[i]);
        vt_buf_fini(buffers[i]);
    }
}

void vt_frame_run(struct vt_xctx *context, const struct vt_contract *contract,
                  const struct vt_deployment *deployment,
                  struct vt_run_message *message, struct vt_sink *output)
{
    struct vt_exec *x = context->run->x;
    struct vt_frame f = {
        .context = context,
        .x = x,
        .message = message,
        .contract = contract,
        .machine = vt_machines_find(x->rules->machines, contract->bytecode),
        .input = VT_BUF_INIT(VT_VM_TEXT_MAX),
        .output = VT_BUF_INIT(message->row == NULL ? VT_RUN_OUTPUT_MAX
                                                   : VT_STORAGE_VALUE_MAX),
        .answer = VT_BUF_INIT(VT_VM_TEXT_MAX),
        .scratch = VT_BUF_INIT(VT_VM_TEXT_MAX),
        .tokens = VT_TOKENS_INIT,
        .stored_tokens = VT_TOKENS_INIT};
    const size_t posted = x->store->postings.len;
    const struct vt_ready *ready;
    int is_admitted;

    context->is_stable = 1;
    show(&f);
    ready = vt_frame_load(&f, &deployment->runtime);
    f.interface = ready == NULL ? NULL : ready->interface;
    is_admitted = ready != NULL && admit(&f, deployment);
    vt_trace_call(&f);
    if (is_admitted) {
        execute(&f, ready);
    }
    if (is_admitted && f.deferred != NULL) {
        judge_withdrawal(&f, posted);
    }
    if (is_admitted && message->row != NULL && f.outcome == VT_OUT_DONE) {
        vt_frame_end_row(&f);
    }
    if (f.method != NULL && message->translator != NULL &&
        f.outcome == VT_OUT_DONE) {
        message->translator->write(&f);
    }
    if (f.outcome > VT_OUT_REVERTED) {
        f.shown.gas = 0;
    }
    message->result.outcome = (int32_t)f.outcome;
    message->result.gas_left = f.shown.gas;
    message->is_json =
        f.interface != NULL ||
        (f.outcome != VT_OUT_DONE &&
         (!is_admitted || f.deferred != NULL || f.outcome > VT_OUT_REVERTED));
    vt_trace_end(&f);
    vt_run_deliver(context, message, vt_buf_view(&f.output), output);
    if (ready != NULL) {
        vt_machines_give_back(x->rules->machines, ready);
    }
    release(&f);
}
